// What the conversion of PravegaCluster v1alpha1 has to say: pravega-operator 0.4.5, pkg/controller/pravega/bookie.go
// and pkg/webhook/webhook.go, pkg/apis/pravega/v1alpha1 withDefaults.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "program/convert_v1alpha1.h"
#include "resources/object_names.h"
#include "resources/spec_access.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::v1alpha1 {

namespace {

bool is_given(const std::optional<std::string>& text) { return !value_or_empty(text).empty(); }

// Also when it is something else than a text, which has been reported.
bool is_written(const DecodeContext& context, const FieldPath& path) {
  const Found found = locate(context.document().root, path);
  return found.whole && !found.value->is_null() && !(found.value->is_string() && found.value->string().empty());
}

// The three members may be in the image or below imageSpec; which of two counts would depend on the operator.
template <auto... Members>
void check_image(const Image& image, DecodeContext& context) {
  const ImageSpec& inner = value_or_empty(image.image_spec);
  const auto check = [&](bool twice, PathMaker path) {
    if (!twice) return;
    context.error(Code::misplaced_value, path(),
                  "this field is set in both image and image.imageSpec; the operator version decides which value is used",
                  "remove one of the two");
  };
  check(is_given(image.repository) && is_given(inner.repository), &field_path<Members..., &Image::image_spec, &ImageSpec::repository>);
  check(is_given(image.tag) && is_given(inner.tag), &field_path<Members..., &Image::image_spec, &ImageSpec::tag>);
  check(is_given(image.pull_policy) && is_given(inner.pull_policy), &field_path<Members..., &Image::image_spec, &ImageSpec::pull_policy>);
}

void check_images(const ClusterSpec& spec, DecodeContext& context) {
  check_image<&ClusterSpec::pravega, &Pravega::image>(value_or_empty(value_or_empty(spec.pravega).image), context);
  check_image<&ClusterSpec::bookkeeper, &Bookkeeper::image>(value_or_empty(value_or_empty(spec.bookkeeper).image), context);
}

// mutatePravegaVersion takes Pravega's tag when there is no version, and drops it else.
void check_version(const ClusterSpec& spec, DecodeContext& context) {
  const Image& image = value_or_empty(value_or_empty(spec.pravega).image);
  const ImageSpec& inner = value_or_empty(image.image_spec);
  const bool has_tag = is_given(image.tag) || is_given(inner.tag);
  const FieldPath path = field_path<&ClusterSpec::version>();
  if (is_written(context, path)) {
    const auto check = [&](const std::optional<std::string>& tag, PathMaker tag_path) {
      if (!is_given(tag)) return;
      context.warning(Code::ignored_value, tag_path(), "this tag is ignored because spec.version sets the image tag", "remove this field");
    };
    check(image.tag, &field_path<&ClusterSpec::pravega, &Pravega::image, &Image::tag>);
    check(inner.tag, &field_path<&ClusterSpec::pravega, &Pravega::image, &Image::image_spec, &ImageSpec::tag>);
  } else if (!has_tag) {
    context.warning(Code::changed_default, path,
                    "no version is set; the v1alpha1 operators defaulted to " +
                        std::string(row<&ClusterSpec::version>().facts.operator_default) +
                        ", but the converted resource defaults to a different version",
                    "set spec.version to the version that the cluster runs or should run");
  }
}

// Hardened mode takes the address from the input, or says that there is none.
void check_zookeeper(DecodeContext& context) {
  const FieldPath path = field_path<&ClusterSpec::zookeeper_uri>();
  if (context.mode() == Mode::hardened || is_written(context, path)) return;
  context.warning(Code::changed_default, path,
                  "this address is not set, and its default changed: pravega-operator up to 0.4.5 used zk-client:2181, later versions use "
                  "zookeeper-client:2181",
                  "set spec.zookeeperUri to the HOST:PORT of your ZooKeeper client Service");
}

// withDefaults.
void check_numbers(const ClusterSpec& spec, DecodeContext& context) {
  const auto check = [&](const std::optional<std::int32_t>& given, PathMaker path, std::int32_t least) {
    if (!given || *given >= least) return;
    context.warning(
        Code::replaced_value, path(),
        std::to_string(*given) + " is converted to " + std::to_string(least) + ", the minimum that the v1alpha1 operators enforced",
        set_hint_at(path(), std::to_string(least)));
  };
  const Pravega& pravega = value_or_empty(spec.pravega);
  check(value_or_empty(spec.bookkeeper).replicas, &field_path<&ClusterSpec::bookkeeper, &Bookkeeper::replicas>, kFewestBookies);
  check(pravega.controller_replicas, &field_path<&ClusterSpec::pravega, &Pravega::controller_replicas>, kFewestServers);
  check(pravega.segment_store_replicas, &field_path<&ClusterSpec::pravega, &Pravega::segment_store_replicas>, kFewestServers);
}

// Where makeBookiePodSpec mounted the three claims, whatever the options said.
struct MountedDirectory {
  std::string_view option;
  std::string_view mount;
  bool is_forced = false;  // the image keeps its data at the mount, whatever the option says
};
constexpr std::array kMountedDirectories = {MountedDirectory{"journalDirectories", "/bk/journal"},
                                            MountedDirectory{"ledgerDirectories", "/bk/ledgers"},
                                            MountedDirectory{"indexDirectories", "/bk/index", true}};

// Today each directory is a mount, so data inside the one that there was would be behind another one, and out of sight.
void check_directories(const ClusterSpec& spec, DecodeContext& context) {
  const TextMap& options = value_or_empty(value_or_empty(spec.bookkeeper).options);
  for (const MountedDirectory& which : kMountedDirectories) {
    const std::optional<std::string_view> text = option(options, which.option);
    if (!text || *text == which.mount) continue;
    const std::vector<std::string_view> paths = split(*text, ',');
    const bool has_data = std::any_of(paths.begin(), paths.end(), [&](std::string_view path) {
      return (std::string(trim(path)) + "/").starts_with(std::string(which.mount) + "/");
    });
    if (!has_data && !which.is_forced) continue;
    context.error(Code::unfound_data, field_path<&ClusterSpec::bookkeeper, &Bookkeeper::options>() / which.option,
                  "the conversion changes the mount path of the bookies' volume from " + std::string(which.mount) + " to " + quoted(*text) +
                      ", so existing bookies would not find their data",
                  "for an existing cluster, move the data to " + std::string(which.mount) +
                      " and remove this option; for a new cluster, use a BookkeeperCluster instead");
  }
}

// LabelsForBookie: a StatefulSet's selector cannot change.
void check_live(DecodeContext& context) {
  const Value* metadata = context.document().root.find("metadata");
  const std::string_view name = metadata != nullptr ? metadata->text_at("name") : std::string_view();
  const std::string set = names::bookie(name);
  context.warning(Code::live_object, {"metadata", "name"},
                  "the running v1alpha1 StatefulSet " + set +
                      " must be recreated because its immutable selector changes; also, deleting the PravegaCluster would delete the "
                      "bookies' PersistentVolumeClaims",
                  "before applying, remove the ownerReferences from those PersistentVolumeClaims, then delete the StatefulSet");
}

}  // namespace

void check_conversion(const ClusterSpec& spec, bool live, DecodeContext& context) {
  check_images(spec, context);
  check_version(spec, context);
  check_zookeeper(context);
  check_numbers(spec, context);
  check_directories(spec, context);
  if (live) check_live(context);
}

bool exists_in_v1beta1(const FieldPath& path) {
  const Table* table = &table_of<PravegaClusterSpec>();
  const std::vector<PathPart>& parts = path.parts();
  for (const char* renamed : {"bookkeeperUri", "jvmOptions", "longtermStorage"}) {
    if (!parts.empty() && parts.back() == PathPart(renamed)) return false;
  }
  for (std::size_t i = 1; i < parts.size(); ++i) {
    const std::string* name = std::get_if<std::string>(&parts[i]);
    if (name == nullptr) continue;
    if (i == 1 && *name == "bookkeeper") {
      table = &table_of<BookkeeperClusterSpec>();
      continue;
    }
    const Field* field = table == nullptr ? nullptr : table->find(*name == "tier2" ? "longtermStorage" : *name);
    if (field == nullptr) return false;
    table = field->table == nullptr ? nullptr : &field->table();
  }
  return parts.size() > 1 && parts.front() == PathPart("spec");
}

}  // namespace pvg::v1alpha1
