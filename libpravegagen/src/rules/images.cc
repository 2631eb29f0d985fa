// Rules about images and releases: versions, tags, what came with a later release.
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "resources/bookkeeper_image.h"
#include "resources/version.h"
#include "resources/zookeeper_image.h"
#include "rules/rule_tools.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

// The operators take a `v` in front of a version, and the public images have no such tag.
void check_public_tag(const std::optional<std::string>& version, const std::optional<std::string>& repository, std::string_view of_default,
                      PathMaker path, DecodeContext& context) {
  const std::string& tag = value_or_empty(version);
  if (!tag.starts_with('v') || !normalize_version(tag)) return;
  if (!value_or_empty(repository).empty() && *repository != of_default) return;
  context.warning(Code::unknown_release, path(), "the public image has no tag " + quoted(tag) + "; its tags do not start with \"v\"",
                  set_hint_at(path(), yaml_string(tag.substr(1))));
}

// 0.3 to 0.13 were looked at; what a newer server wants is not known.
void check_release(const std::optional<std::string>& version, PathMaker path, DecodeContext& context) {
  const auto normal = normalize_version(value_or_empty(version));
  if (!normal || is_version_below(*normal, "0.14.0")) return;
  context.warning(Code::unknown_release, path(), "this version is newer than 0.13, the latest Pravega release that pravegagen knows",
                  "check its release notes for changed options and ports");
}

void check_tag(const std::optional<std::string>& tag, PathMaker path, DecodeContext& context) {
  if (value_or_empty(tag) != "latest") return;
  context.warning(Code::floating_tag, path(), "the tag \"latest\" is mutable, so pods of the same cluster can run different images",
                  "use the tag of a specific version");
}

void warn_untested(const FieldPath& path, std::string_view tested, std::string_view field, std::string_view value, DecodeContext& context) {
  context.warning(Code::unknown_release, path,
                  concat({"hardened mode is tested with ", tested, ", so its start scripts and probes might not work with this version"}),
                  set_hint(field, value) + ", or test this version and waive the warning");
}

void check_apache_version(const BookkeeperResource& resource, DecodeContext& context) {
  const BookkeeperClusterSpec& spec = resource.spec;
  const std::string& version = value_or_empty(spec.version);
  const FieldPath path = field_path<&BookkeeperClusterSpec::version>();
  const std::string hint = set_hint("version", kMaintainedBookkeeper);
  if (version.empty() || is_version_below(version, "4.17.0")) {
    context.error(Code::unsupported_version, path,
                  (version.empty() ? "no complete version is set" : quoted(version) + " is not supported") +
                      "; with the apache/bookkeeper image, spec.version must be a BookKeeper version, 4.17.2 or later",
                  hint);
  } else if (is_version_below(version, "4.17.2")) {
    // These releases combine ZooKeeper 3.8 with commons-cli 1.2. Existing bookies with DbLedgerStorage start without that client.
    const std::string problem = "the ZooKeeper command-line client of apache/bookkeeper 4.17.0 and 4.17.1 does not work, so the bookies ";
    if (UserSettings(resource).property("ledgerStorageClass") != nullptr) {
      context.warning(Code::unsupported_version, path, problem + "of a new cluster do not start", hint);
    } else {
      context.error(Code::unsupported_version, path, problem + "do not start", hint);
    }
  } else if (normalize_version(version) && !is_version_below(version, "4.18.0")) {
    warn_untested(path, "apache/bookkeeper 4.17", "version", kMaintainedBookkeeper, context);
  }
}

}  // namespace

// ValidatePravegaVersion.
void version(const PravegaResource& resource, DecodeContext& context) {
  check_version(resource.spec.version, &field_path<&PravegaClusterSpec::version>, context);
}

void image(const PravegaResource& resource, DecodeContext& context) {
  check_repository(value_or_empty(pravega_of(resource).image).repository, &pravega_path<&PravegaSpec::image, &PravegaImage::repository>,
                   context);
}

void version_annotations(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  const auto check = [&](const TextMap& annotations, PathMaker path) {
    if (!annotations.contains("pravega.version")) return;
    context.warning(Code::replaced_value, path() / "pravega.version",
                    "the operator uses this annotation to track the version of each pod, and your value overrides the operator's",
                    "remove this annotation");
  };
  check(value_or_empty(pravega.controller_pod_annotations), &pravega_path<&PravegaSpec::controller_pod_annotations>);
  check(value_or_empty(pravega.segment_store_pod_annotations), &pravega_path<&PravegaSpec::segment_store_pod_annotations>);
}

void pravega_release(const PravegaResource& resource, DecodeContext& context) {
  check_release(resource.spec.version, &field_path<&PravegaClusterSpec::version>, context);
  check_public_tag(resource.spec.version, value_or_empty(pravega_of(resource).image).repository, "pravega/pravega",
                   &field_path<&PravegaClusterSpec::version>, context);
}

void bookkeeper_release(const BookkeeperResource& resource, DecodeContext& context) {
  if (is_apache_bookkeeper(resource.spec)) return;
  check_release(resource.spec.version, &field_path<&BookkeeperClusterSpec::version>, context);
  check_public_tag(resource.spec.version, value_or_empty(value_or_empty(resource.spec.image).image_spec).repository, "pravega/bookkeeper",
                   &field_path<&BookkeeperClusterSpec::version>, context);
}

void ensemble_image(const ZookeeperResource& resource, DecodeContext& context) {
  const ZookeeperImage& image = value_or_empty(resource.spec.image);
  const std::string& repository = value_or_empty(image.repository);
  const std::string& tag = value_or_empty(image.tag);
  check_tag(image.tag, &field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::tag>, context);
  if (context.mode() == Mode::hardened) return;  // check_zookeeper_defects() rejects these inputs.
  if (repository == kOfficialZookeeper && tag.empty()) {
    context.warning(Code::unknown_release, field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::repository>(),
                    "the official zookeeper image needs an explicit tag, because the default tag is for the pravega/zookeeper image",
                    set_hint("spec.image.tag", kMaintainedZookeeper));
  } else if (repository.empty() && !tag.empty() && tag != "latest" && is_official_zookeeper(kOfficialZookeeper, tag)) {
    context.warning(Code::unknown_release, field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::tag>(),
                    "the default repository, pravega/zookeeper, has no tag " + quoted(tag),
                    "set `spec.image.repository: zookeeper` to use the official image");
  }
}

// The operator's start, probes and preStop are programs of its own image (docker/bin).
void official_image(const ZookeeperResource& resource, DecodeContext& context) {
  if (!is_official_zookeeper(resource.spec)) return;
  context.warning(Code::unsupported_version, field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::repository>(),
                  "operator mode needs scripts that the official zookeeper image does not contain, so the ZooKeeper pods would not start",
                  "use hardened mode (`--mode hardened`), or use the pravega/zookeeper image");
}

// The probes ask the servers' REST interfaces for health, which answer since this version, those of bookies since 0.7.
void supported_version(const PravegaResource& resource, DecodeContext& context) {
  const std::string& version = value_or_empty(resource.spec.version);
  if (version.empty() || !normalize_version(version) || !is_version_below(version, "0.10.0")) return;
  context.error(Code::unsupported_version, field_path<&PravegaClusterSpec::version>(),
                "hardened mode requires Pravega 0.10 or later, because its probes use health endpoints that older versions do not have",
                "set `version: 0.13.0` for a new cluster; for a running cluster, use `--mode operator` until it is upgraded");
}

void supported_version(const BookkeeperResource& resource, DecodeContext& context) {
  const std::string& version = value_or_empty(resource.spec.version);
  if (is_apache_bookkeeper(resource.spec)) {
    check_apache_version(resource, context);
    return;
  }
  if (version.empty() || !normalize_version(version) || !is_version_below(version, "0.10.0")) return;
  if (!is_version_below(version, "0.7.0")) {
    warn_untested(field_path<&BookkeeperClusterSpec::version>(), "pravega/bookkeeper 0.10 to 0.13", "version", "0.13.0", context);
    return;
  }
  context.error(
      Code::unsupported_version, field_path<&BookkeeperClusterSpec::version>(),
      "hardened mode requires pravega/bookkeeper 0.7 or later, because its probes use a readiness endpoint that older versions do not have",
      "set `version: 0.13.0` for a new cluster; for a running cluster, use `--mode operator` until it is upgraded");
}

void ensemble_distribution(const ZookeeperResource& resource, DecodeContext& context) {
  const ZookeeperImage& image = value_or_empty(resource.spec.image);
  const std::string& repository = value_or_empty(image.repository);
  const std::string& tag = value_or_empty(image.tag);
  const bool is_official = is_official_zookeeper(resource.spec);
  const bool is_recognized = repository.empty() || repository == kOfficialZookeeper || repository.ends_with("library/zookeeper") ||
                             repository.ends_with("pravega/zookeeper") || tag.empty() || tag.find("0.2.") != std::string::npos;
  if (is_recognized || image.distribution) return;
  const FieldPath path = field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::repository>();
  if (repository.find("bitnami") != std::string::npos || repository.find("cp-zookeeper") != std::string::npos) {
    context.warning(
        Code::unknown_release, path,
        "Bitnami's and Confluent's images have their own scripts and directories and are not supported, so the pods may not start",
        concat({"use the official image, `zookeeper:", kMaintainedZookeeper,
                "`; if this image is a copy of that one or of pravega/zookeeper, state which in spec.image.distribution"}));
    return;
  }
  context.warning(Code::unknown_release, path,
                  concat({"this image is assumed to be a copy of ", is_official ? "the official zookeeper image" : "pravega/zookeeper",
                          "; if it has different scripts or directories, the pods do not start"}),
                  is_official ? "also set `distribution: official` to confirm this"
                              : "also set `distribution: pravega` to confirm this; the other value is official");
}

void ensemble_version(const ZookeeperResource& resource, DecodeContext& context) {
  const ZookeeperImage& image = value_or_empty(resource.spec.image);
  const std::string& tag = value_or_empty(image.tag);
  const std::string_view in_tag = zookeeper_version({}, tag);
  constexpr PathMaker kPath = &field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::version>;
  if (!image.version) {
    if (!in_tag.empty() || tag.empty() || tag == "latest" || !is_official_zookeeper(resource.spec)) return;
    context.warning(Code::unknown_release, field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::tag>(),
                    "this tag does not show the ZooKeeper version, so a current version is assumed and downgrades might not be detected",
                    concat({"also set `version: ", kMaintainedZookeeper, "`, or the version that the image contains"}));
  } else if (!image.version->starts_with("3.") || normalize_version(*image.version) != image.version) {
    context.error(Code::bad_version, kPath(), quoted(*image.version) + " is not a ZooKeeper version, which has the form 3.MINOR.PATCH",
                  set_hint("version", kMaintainedZookeeper) + ", or the version that the image contains");
  } else if (is_version_below(*image.version, "3.5.0") && !is_official_zookeeper(resource.spec)) {
    context.error(Code::bad_version, kPath(),
                  "ZooKeeper " + *image.version + " cannot change the members of an ensemble, which requires 3.5 or later",
                  set_hint("version", kMaintainedZookeeper) + ", or the version that the image contains");
  } else if (tag.starts_with("3.") && !in_tag.empty() && !(*image.version + ".").starts_with(concat({in_tag, "."}))) {
    context.warning(Code::unknown_release, kPath(), concat({"this version overrides the version that the tag shows, ", in_tag}),
                    "remove this field, unless the tag is not a ZooKeeper version");
  }
}

// Up to 0.2.10, pravega/zookeeper keeps the program that removes a member in the home directory of root.
void supported_ensemble_image(const ZookeeperResource& resource, DecodeContext& context) {
  const ZookeeperImage& image = value_or_empty(resource.spec.image);
  const std::string& repository = value_or_empty(image.repository);
  const std::string& tag = value_or_empty(image.tag);
  if (image.distribution == "official" && (repository.empty() || tag.empty())) {
    context.error(Code::missing_field, field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::distribution>(),
                  "the default repository and tag are those of pravega/zookeeper, so the pods would not start with this distribution",
                  "also set spec.image.repository and spec.image.tag, such as zookeeper and 3.9.6");
    return;
  }
  if (is_official_zookeeper(resource.spec)) {
    // A tag of the official image that starts with another number is old too, unless the user says that the image is a rebuild.
    const std::string_view version =
        image.version || image.distribution ? zookeeper_version(image) : std::string_view(tag).substr(0, tag.find('-'));
    const char* field = image.version ? "version" : "tag";
    if (!is_zookeeper_below(version, "3.8.0")) {
      if (normalize_version(concat({version, ".0"})) && !is_zookeeper_below(version, "3.10.0"))
        warn_untested(field_path<&ZookeeperClusterSpec::image>() / field, "ZooKeeper 3.8 and 3.9", field, kMaintainedZookeeper, context);
      return;
    }
    context.error(Code::unsupported_version, field_path<&ZookeeperClusterSpec::image>() / field,
                  "hardened mode requires ZooKeeper 3.8 or later; older versions are end of life", set_hint(field, kMaintainedZookeeper));
    return;
  }
  if (!repository.empty() && !repository.ends_with("pravega/zookeeper")) return;
  if (tag.empty() || !normalize_version(tag) || !is_version_below(tag, "0.2.15")) return;
  if (!is_version_below(tag, "0.2.11")) {
    warn_untested(field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::tag>(), "pravega/zookeeper 0.2.15", "tag", "0.2.15", context);
    return;
  }
  context.error(Code::unsupported_version, field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::tag>(),
                "hardened mode requires pravega/zookeeper 0.2.11 or later; older images must run as root", "set `tag: 0.2.15`");
}

// Storages by META-INF/services of Pravega's bindings. A server of 0.10 finds no reporter among what is set for Prometheus, and
// StatsProviderImpl refuses to start without one.
void newer_features(const PravegaResource& resource, DecodeContext& context) {
  const std::string_view version = version_or_default(resource.spec.version, row<&PravegaClusterSpec::version>().facts, context.mode());
  const PravegaSpec& pravega = pravega_of(resource);
  const LongTermStorage& storage = value_or_empty(pravega.longterm_storage);
  const auto check = [&](bool used, const char* feature, std::string_view since, PathMaker path) {
    if (!used || !is_version_below(version, since)) return;
    const std::string release(since.substr(0, since.rfind('.')));
    context.error(Code::unsupported_version, path(),
                  std::string(feature) + " requires Pravega " + release + " or later, but the version is " + std::string(version),
                  "upgrade spec.version to " + std::string(since) + " or later before you use " + feature);
  };
  check(storage.s3.has_value(), "S3 storage", "0.11.0", &pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::s3>);
  check(storage.azure.has_value(), "Azure storage", "0.13.0", &pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::azure>);
  check(storage.gcp.has_value(), "GCP storage", "0.13.0", &pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::gcp>);
  check(is_scraped(pravega.metrics), "the Prometheus provider", "0.11.0", &pravega_path<&PravegaSpec::metrics, &MetricsSpec::provider>);
}

// ValidateBookkeeperVersion.
void version(const BookkeeperResource& resource, DecodeContext& context) {
  check_version(resource.spec.version, &field_path<&BookkeeperClusterSpec::version>, context);
}

// BookkeeperImageSpec.withDefaults.
void image(const BookkeeperResource& resource, DecodeContext& context) {
  const BookkeeperImageSpec& image = value_or_empty(value_or_empty(resource.spec.image).image_spec);
  check_repository(image.repository,
                   &field_path<&BookkeeperClusterSpec::image, &BookkeeperImage::image_spec, &BookkeeperImageSpec::repository>, context);
  // bookkeeper-operator's CRD requires the policy. A policy with an invalid value has its own error.
  const Value& written = at(resource.document->root, {"spec", "image", "imageSpec"});
  if (context.mode() == Mode::operators && written.is_map() && at(written, "pullPolicy").is_null()) {
    context.error(Code::missing_field,
                  field_path<&BookkeeperClusterSpec::image, &BookkeeperImage::image_spec, &BookkeeperImageSpec::pull_policy>(),
                  "this field is required");
  }
  if (value_or_empty(image.tag).empty()) return;
  context.warning(Code::ignored_value, field_path<&BookkeeperClusterSpec::image, &BookkeeperImage::image_spec, &BookkeeperImageSpec::tag>(),
                  "this tag is ignored because spec.version sets the image tag", "remove this field and use spec.version");
}

// The entry point of Pravega's image (docker/bookkeeper/entrypoint.sh) makes servers, ledger path and bookie id of the variables that
// both modes render; that of Apache's knows none of them, and waits for ZooKeeper for ever.
void entry_point(const BookkeeperResource& resource, DecodeContext& context) {
  if (!is_apache_bookkeeper(resource.spec)) return;
  context.warning(Code::unsupported_version,
                  field_path<&BookkeeperClusterSpec::image, &BookkeeperImage::image_spec, &BookkeeperImageSpec::repository>(),
                  "operator mode does not configure the ZooKeeper address or ledger path for the apache/bookkeeper image, so the bookies "
                  "would not start",
                  "use hardened mode (`--mode hardened`), or use the pravega/bookkeeper image");
}

// AnnotationsForBookie: the user's annotations win.
void version_annotation(const BookkeeperResource& resource, DecodeContext& context) {
  if (!value_or_empty(resource.spec.annotations).contains("bookkeeper.version")) return;
  context.warning(Code::replaced_value, field_path<&BookkeeperClusterSpec::annotations>() / "bookkeeper.version",
                  "the operator uses this annotation to track the version of each pod, and your value overrides the operator's",
                  "remove this annotation");
}

// MakeServiceAccount, and the controller, which makes no account named default.
void pull_secrets(const ZookeeperResource& resource, DecodeContext& context) {
  const ZookeeperPodPolicy& pod = value_or_empty(resource.spec.pod);
  const std::string& account = value_or_empty(pod.service_account_name);
  if (!pod.image_pull_secrets || pod.image_pull_secrets->empty() || (!account.empty() && account != "default")) return;
  context.warning(Code::ignored_value, field_path<&ZookeeperClusterSpec::pod, &ZookeeperPodPolicy::image_pull_secrets>(),
                  "operator mode ignores these pull secrets when the pods use the default ServiceAccount",
                  "set spec.pod.serviceAccountName to a name other than \"default\"");
}

void image(const ZookeeperResource& resource, DecodeContext& context) {
  check_repository(value_or_empty(resource.spec.image).repository, &field_path<&ZookeeperClusterSpec::image, &ZookeeperImage::repository>,
                   context);
}

}  // namespace pvg::rules
