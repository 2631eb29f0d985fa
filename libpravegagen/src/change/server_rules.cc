// The rules for a server's version, its ZooKeeper metadata and the options that are fixed once it has data.
#include <algorithm>
#include <array>
#include <utility>

#include "catalog/bookie_directories.h"
#include "catalog/immutable_options.h"
#include "catalog/property_value.h"
#include "change/comparison.h"
#include "change/volumes.h"
#include "compare/workload_change.h"
#include "graph/images.h"
#include "model/zookeeper_ports.h"
#include "program/kinds.h"
#include "resources/component.h"
#include "resources/version.h"
#include "resources/zookeeper_image.h"
#include "rules/operator_status.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

using effective::ServerConfig;
using effective::Setting;

// Other rules compare what these properties determine: the ensemble, the path of the ledgers and long-term storage.
constexpr auto kComparedElsewhere = std::to_array<std::string_view>(
    {"azure.", "bookkeeper.ledger.path", "bookkeeper.zk.connect.uri", "controller.zk.connect.uri", "extendeds3.", "filesystem.", "gcp.",
     "hdfs.", "metadataServiceUri", "pravegaservice.storage.", "pravegaservice.zk.connect.uri", "s3.", "zkLedgersRootPath"});

FieldPath option_field(Product product, std::string_view name) {
  if (product == Product::zookeeper) return FieldPath{"spec", "config", "additionalConfig"} / name;
  return (product == Product::pravega ? FieldPath{"spec", "pravega", "options"} : FieldPath{"spec", "options"}) / name;
}

std::string option_value(const Setting& setting) {
  if (setting.origin.kind != effective::Origin::Kind::image) return "\"" + setting.value + "\"";
  return setting.value.empty() ? "unset" : "the default \"" + setting.value + "\"";
}

std::string_view stated_zookeeper_version(const ComparedObject& workload) {
  return at(workload.tree, {"metadata", "annotations"}).text_at(kZookeeperVersionAnnotation);
}

class ServerRules {
 public:
  ServerRules(const Server& before, const Server& after, Comparison& comparison)
      : old_(before.config),
        new_(after.config),
        old_workload_(before.workload),
        workload_(after.workload),
        comparison_(comparison),
        is_recorded_(before.is_recorded) {}

  void check_version() {
    const OperatorStatus status = upstream_status();
    const FieldPath field = new_.component == Component::zookeeper ? FieldPath{"spec", "image", "tag"} : FieldPath{"spec", "version"};
    if (comparison_.input.mode == Mode::operators) {
      const std::string_view move = segment_store_move(status, new_.version);
      if (!move.empty() && new_.component == Component::segment_store) {
        report({Verdict::uncertain, Code::version_by_status, "", std::string(move), "let pravega-operator perform this upgrade", field});
      }
      if (auto refusal = version_refusal(status, new_.version)) {
        return report({Verdict::forbidden, refusal->code, "", std::move(refusal->message), std::move(refusal->hint), field});
      }
    }
    const std::optional<std::string> lowest = lowest_safe_version(status);
    if (!lowest) return;
    std::string running = *lowest;
    std::string desired = new_.version;
    // If either side states its ZooKeeper version, the two tags cannot be compared with each other. An unchanged statement can be outdated,
    // so tags that show a version still count then.
    const std::string_view old_stated = stated_zookeeper_version(old_workload_);
    const std::string_view new_stated = stated_zookeeper_version(workload_);
    const bool tags_count = old_stated == new_stated && running.starts_with("3.") && desired.starts_with("3.");
    if ((!old_stated.empty() || !new_stated.empty()) && !tags_count) {
      running = zookeeper_version(old_stated, running);
      desired = zookeeper_version(new_stated, desired);
    }
    const auto before = normalize_version(running);
    const auto after = normalize_version(desired);
    if (!before || !after || !is_version_below(*after, *before)) return;
    report({Verdict::forbidden, Code::downgrade, "",
            concat({"downgrading the cluster from version ", *before, " to ", *after,
                    " is not supported, because the older version might not read data that the newer one wrote"}),
            "keep version " + running + ", or upgrade to a later version", field});
  }

  [[nodiscard]] OperatorStatus upstream_status() const {
    Document resource;
    const ClusterName cluster = cluster_of(workload_);
    for (const KnownKind& kind : {kPravegaCluster, kBookkeeperCluster}) {
      const ComparedObject* found = comparison_.old_context.find({api_version_of(kind), cluster.kind, cluster.namespace_, cluster.name});
      if (found != nullptr && !is_recorded_) resource.root = found->tree;
    }
    return operator_status(resource);
  }

  // Returns nothing if any version is safe.
  [[nodiscard]] std::optional<std::string> lowest_safe_version(const OperatorStatus& status) const {
    // An upgrade that has not finished can be rolled back. If the current version never ran, only the record counts.
    const std::vector<const ComparedObject*>& workloads = comparison_.clusters.at(cluster_of(workload_)).before;
    const bool is_unfinished =
        status.last_good_version.empty()
            ? std::any_of(workloads.begin(), workloads.end(), [&](const auto* one) { return comparison_.input.is_rolling_out(*one); })
            : status.is_between_versions() && new_.version == status.last_good_version;
    if (!is_recorded_ && comparison_.never_ran(workload_)) return std::nullopt;
    std::string running(is_version_below(old_.version, status.current_version) ? status.current_version : old_.version);
    if (!is_recorded_ && is_unfinished) {
      running = status.last_good_version.empty() && stated_zookeeper_version(workload_).empty() ? version_before_rollout(workloads) : "";
      if (running.empty() || !stated_zookeeper_version(old_workload_).empty()) return std::nullopt;
    }
    return running;
  }

  // Returns the version to which an unfinished rollout can return, or an empty string if neither an old pod nor a record shows it.
  [[nodiscard]] std::string version_before_rollout(const std::vector<const ComparedObject*>& workloads) const {
    const std::vector<ComparedObject>& live = comparison_.input.before.context;
    std::string lowest = old_.version;
    for (const ComparedObject* workload : workloads) {
      const ComparedObject* current = comparison_.old_context.find(*workload);
      if (current == nullptr) return {};
      std::vector<std::string> versions = {comparison_.old_server(*workload).config.version};
      bool is_known = !comparison_.input.is_rolling_out(*workload);
      if (const Value record = find_record(*workload, live); !record.is_null()) {
        versions.emplace_back(record.text_at("version"));
        is_known = true;
      }
      for (const ComparedObject* pod : workload_pods(*workload, comparison_.old_context)) {
        const Value* container = effective::pod_server_container(pod->tree);
        if (container == nullptr) continue;
        versions.push_back(parse_image(container->text_at("image")).tag);
        is_known = is_known || versions.back() != versions.front() ||
                   at(pod->tree, {"metadata", "labels", "controller-revision-hash"}) != at(current->tree, {"status", "updateRevision"});
      }
      for (const std::string& version : versions) {
        if (!is_known || !normalize_version(version)) return {};
        if (is_version_below(version, lowest)) lowest = version;
      }
    }
    return lowest;
  }

  void check_sources() {
    if (old_.unread == new_.unread) return;
    const auto listed = [](const std::vector<std::string>& sources) { return sources.empty() ? "none" : join(sources, ", "); };
    report({Verdict::uncertain, Code::immutable_option, "sources",
            concat({"the sources of environment variables that pravegagen cannot read change from ", listed(old_.unread), " to ",
                    listed(new_.unread), ", so a setting that locates the existing data might change unnoticed"}),
            "add the ConfigMap to the input; or check that variables such as PRAVEGA_CLUSTER_NAME and NFS_MOUNT keep their values",
            new_.component == Component::bookie ? FieldPath{"spec", "envVars"} : FieldPath()});
  }

  void check_ensemble() {
    const Match match = match_ensembles(old_, new_);
    if (match == Match::same) return;
    const auto address = [](const Setting& written) { return written.known && !written.secret ? written.value : written.reference; };
    const std::string before = address(old_.ensemble.written);
    Finding finding{match == Match::unknown ? Verdict::uncertain : Verdict::data_loss,
                    Code::moved_storage,
                    "ensemble " + before,
                    concat({"the ZooKeeper address changes from ", before, " to ", address(new_.ensemble.written),
                            ": a different ensemble does not have the cluster's metadata, so the cluster would start empty"}),
                    "set spec.zookeeperUri back to " + before + "; pravegagen cannot check whether both addresses reach the same ensemble",
                    {"spec", "zookeeperUri"}};
    report(std::move(finding));
  }

  void check_ledger_path() {
    const bool is_bookie = new_.component == Component::bookie;
    if (!differs(old_.ledger_path, new_.ledger_path, "the ZooKeeper path of the ledgers")) return;
    Finding finding{
        Verdict::data_loss,
        Code::immutable_option,
        "ledger path",
        concat({"the ZooKeeper path of the ledgers changes from ", old_.ledger_path.value, " to ", new_.ledger_path.value, ", so the ",
                is_bookie ? "bookies" : "segment stores", " would not find the existing ledgers"}),
        is_bookie ? "keep the values of PRAVEGA_CLUSTER_NAME, PRAVEGA_PATH and BK_CLUSTER_NAME: leave the PravegaCluster that uses these "
                    "bookies in the input under its name, or set them in the ConfigMap that spec.envVars references"
                  : "restore the previous value of the option bookkeeper.ledger.path",
        is_bookie ? FieldPath() : option_field(Product::pravega, "bookkeeper.ledger.path")};
    finding.relocates_data = true;
    report(std::move(finding));
  }

  void check_options() {
    for (const Property& property : properties_of(new_.product)) {
      if (is_compared_option(property, new_.component)) check_option(property);
    }
  }

  // A member reads its snapshots and transaction logs under the same limit as requests.
  void check_buffer_limit() {
    constexpr std::string_view kLimit = "jute.maxbuffer";
    const std::int64_t before = old_.integer(kLimit);
    if (new_.integer(kLimit) >= before || !new_.unread.empty()) return;
    report({Verdict::uncertain, Code::lower_limit, std::string(kLimit),
            concat({"jute.maxbuffer falls from ", std::to_string(before), " to ", std::to_string(new_.integer(kLimit)),
                    ", so a member cannot start if its data files contain a larger znode, even a deleted one"}),
            "keep -Djute.maxbuffer=" + std::to_string(before) + " in SERVER_JVMFLAGS, unless no znode has ever exceeded the new limit",
            FieldPath{"spec", "pod", "env"}});
  }

  void check_tls_removal() {
    if (!old_.tls || new_.tls) return;
    report({Verdict::prefers_plan, Code::tls_step, "removal",
            "if you apply this change without a plan, the servers stop accepting TLS while their clients still use it",
            "run `pravegagen apply`, which switches the clients in the input to plain text first"});
  }

  // Members restart one at a time, so members of the old and the new step must be able to communicate.
  void check_quorum_tls() {
    const auto step = [](const ServerConfig& config) {
      const int unified = config.is_enabled("portUnification") ? 1 : 0;
      return config.is_enabled("sslQuorum") ? 3 - unified : unified;
    };
    if (std::max(step(old_), step(new_)) - std::min(step(old_), step(new_)) < 2) return;
    report({Verdict::forbidden,
            Code::tls_step,
            "",
            "the quorum TLS mode changes by more than one step: restarted ZooKeeper servers could not communicate with the others, so the "
            "ensemble would lose quorum during the rollout",
            "change spec.tls.quorum by one step per rollout; the steps are plain, accept, prefer and require, in either direction",
            {"spec", "tls", "quorum"}});
  }

  // Each member stores the names and ports of all members in zoo.cfg.dynamic on its volume, and only a reconfiguration rewrites that file.
  void check_member_addresses() {
    const ZookeeperPorts before = zookeeper_ports(at(*old_.container, "ports"));
    const ZookeeperPorts after = zookeeper_ports(at(*new_.container, "ports"));
    const auto check = [&](std::string_view name, std::int32_t was, std::int32_t is) {
      if (was == is || was == 0 || is == 0) return;
      report({Verdict::forbidden,
              Code::immutable_option,
              std::string(name),
              concat({"the ZooKeeper ", name, " port cannot change from ", std::to_string(was), " to ", std::to_string(is),
                      ": the members keep the old port in their dynamic configuration, so the rollout would never finish"}),
              concat({"in spec.ports, set the containerPort of \"", name, "\" back to ", std::to_string(was)}),
              {"spec", "ports"}});
    };
    if (old_.headless_service != new_.headless_service) {
      report({Verdict::forbidden, Code::immutable_option, "serviceName",
              concat({"the ZooKeeper members cannot move from the headless Service ", old_.headless_service, " to ", new_.headless_service,
                      ": a restarted member would look for the others under names that they do not have yet"}),
              "keep the previous spec.serviceName of the StatefulSet"});
    }
    check("client", old_.client_port, new_.client_port);
    check("quorum", before.quorum, after.quorum);
    check("leader-election", before.leader_election, after.leader_election);
  }

 private:
  void report(Finding finding) { comparison_.report_cluster(workload_, std::move(finding)); }

  // Returns whether two known values differ. A value that is known only by its reference is unchanged if nothing can have changed it.
  bool differs(const Setting& before, const Setting& after, std::string_view name) {
    if (before.known && after.known) return before.value != after.value;
    if (before.known == after.known && before.reference == after.reference) return false;
    report({Verdict::not_compared, Code::immutable_option, std::string(name),
            concat({name, " could not be compared, because ", before.known ? after.reference : before.reference,
                    " is not available; if the value changes, the servers will not find their existing data"}),
            "check that the value stays the same"});
    return false;
  }

  void check_option(const Property& property) {
    const std::string key(property.key());
    if (old_.property(key) == nullptr && new_.property(key) == nullptr) return;
    const Setting before = old_.property_or_default(key);
    const Setting after = new_.property_or_default(key);
    if (!differs(before, after, "the option " + key)) return;
    const std::optional<double> number = property_operand(property, before.value).number;
    if (number && number == property_operand(property, after.value).number) return;  // The value has only another spelling.
    if (key == kLedgerStorageOption && is_same_ledger_storage(before.value, after.value)) return;
    const std::string name(after.found.alias != nullptr ? after.found.alias->name() : key);
    const bool is_certain = property.immutable != Immutable::unknown;
    const bool is_secret = property.secret || before.secret || after.secret;
    Finding finding{is_certain ? Verdict::data_loss : Verdict::uncertain,
                    Code::immutable_option,
                    key,
                    concat({"the option ", name, is_certain ? " cannot change" : " changes",
                            is_secret ? "" : " from " + option_value(before) + " to " + option_value(after), ": "}),
                    before.origin.kind == effective::Origin::Kind::image ? "remove the option " + name
                    : is_secret                                          ? "restore the previous value of " + name
                                                                         : concat({"set `", name, ": \"", before.value, "\"`"}),
                    option_field(new_.product, name)};
    if (key == kLedgerDirectories.option) {
      if (!explain_directories(property, before.value, after.value, finding)) return;
    } else if (key == "dataLogDir") {
      explain_log_directory(finding);
    } else if (key == kLedgerStorageOption) {
      finding.message += "the new storage implementation cannot read the bookies' existing data, so ledger recovery can lose entries";
      finding.hint += concat({"; or ", kNewBookies});
    } else {
      finding.message += !is_certain ? "the existing data might not be found or readable afterward"
                         : property.immutable == Immutable::data
                             ? "it determines where data is stored, so the existing data would not be found"
                             : "it is immutable after the cluster's first start";
    }
    report(std::move(finding));
  }

  void explain_log_directory(Finding& finding) const {
    finding.message += "ZooKeeper does not move its transaction log, so the servers would not find their latest transactions";
    const std::size_t before = claim_templates(old_workload_).size();
    const std::size_t after = claim_templates(workload_).size();
    if (before != after && before > 0 && after > 0) {
      finding.field = {"spec", "persistence", "dataLogVolumeClaimTemplate"};
      finding.hint = concat({before < after ? "remove" : "restore", " spec.persistence.dataLogVolumeClaimTemplate"});
      if (before > after) finding.verdict = Verdict::forbidden;  // A member does not start without its log.
    }
    if (before <= after) finding.hint += "; or move the log files, as described under \"Transaction log volume\" in the manual";
  }

  // Completes the finding about the ledger directories. Returns false if the change needs none.
  bool explain_directories(const Property& property, const std::string& before, const std::string& after, Finding& finding) const {
    const bool counts_directories = new_.text(kLedgerStorageOption) == kDbLedgerStorage;
    if (!only_adds_directories(property, before, after)) {
      finding.message += "existing ledger directories cannot be removed, renamed or reordered";
      if (!counts_directories) finding.hint += "; or, to add directories, list \"" + before + "\" first and append the new ones";
    } else if (counts_directories) {
      finding.message += "DbLedgerStorage uses the number of directories to locate a ledger, so existing ledgers would not be found";
      finding.hint += concat({"; or ", kNewBookies});
    } else {
      finding.verdict = Verdict::needs_plan;
      finding.message += "a bookie does not start with an additional directory unless allowStorageExpansion is enabled";
      finding.hint = "run `pravegagen apply`, which enables that option while the bookies restart";
      // A new volumeClaimTemplate has its own finding, which also asks for a plan.
      return !new_.is_enabled("allowStorageExpansion") && claim_templates(old_workload_) == claim_templates(workload_);
    }
    return true;
  }

  const ServerConfig& old_;
  const ServerConfig& new_;
  const ComparedObject& old_workload_;
  const ComparedObject& workload_;
  Comparison& comparison_;
  bool is_recorded_;
};

}  // namespace

bool is_compared_option(const Property& property, Component component) {
  if (property.immutable == Immutable::no || property.is_prefix() || property.effect == Effect::dead) return false;
  const PropertyReader other = component == Component::controller ? PropertyReader::segment_store : PropertyReader::controller;
  const auto covers = [&](std::string_view prefix) { return property.key().starts_with(prefix); };
  return property.reader != other && std::none_of(kComparedElsewhere.begin(), kComparedElsewhere.end(), covers);
}

void check_version(const Server& before, const Server& after, Comparison& comparison) {
  ServerRules(before, after, comparison).check_version();
}

void check_server(const Server& before, const Server& after, bool is_in_place, Comparison& comparison) {
  const Component component = after.config.component;
  if (before.config.component != component) return;
  ServerRules rules(before, after, comparison);
  rules.check_version();
  rules.check_sources();
  if (component == Component::zookeeper || component == Component::bookie) rules.check_tls_removal();
  if (component == Component::zookeeper) {
    rules.check_quorum_tls();
    rules.check_buffer_limit();
    rules.check_member_addresses();
  } else {
    rules.check_ensemble();
    if (component != Component::controller) rules.check_ledger_path();
  }
  // New bookies can store ledgers differently, because a plan copies the ledgers to them.
  if (!is_in_place && component == Component::bookie) return;
  rules.check_options();
  check_storage(before, after, comparison);
  check_file_owner(before, after, comparison);
}

}  // namespace pvg::change
