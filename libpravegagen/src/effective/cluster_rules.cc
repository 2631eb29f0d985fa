// Rules about settings that must agree with a replica count or with the servers of another resource.
#include <algorithm>

#include "catalog/immutable_options.h"
#include "effective/server_checks.h"
#include "resources/spec_access.h"
#include "rules/links.h"
#include "rules/rule_tools.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg::effective {

namespace {

constexpr std::string_view kEnsembleSize = "bookkeeper.ensemble.size";
constexpr std::string_view kLedgerPath = "bookkeeper.ledger.path";
constexpr std::string_view kImageLedgerPath = "/pravega/pravega-cluster/bookkeeper/ledgers";
constexpr std::string_view kMoreContainers =
    "; or, for a new cluster, increase the options controller.container.count and pravegaservice.container.count";

struct PravegaRules {
  const RunFacts& run;
  const PravegaResource& pravega;
  std::span<const ActiveProperty> properties;
  RenderedServers& servers;
  const AutoscalingConfig& scaling = value_or_empty(run.config.spec.autoscaling);

  [[nodiscard]] std::int64_t number(std::string_view key) const {
    const Property& property = *find_property(Product::pravega, key).property;
    const auto set = std::ranges::find(properties, key, [](const ActiveProperty& one) { return std::string_view(one.setting->name); });
    const std::optional<double> value = set == properties.end() ? std::nullopt : property_operand(property, set->setting->value).number;
    return static_cast<std::int64_t>(value ? *value : *property_operand(property, default_in_image(property)).number);
  }

  [[nodiscard]] std::string called(std::string_view key) const { return rules::option_in_release(key, pravega, run.mode); }

  void report_field(const Document& document, FieldPath path, Severity severity, Code code, std::string message, std::string hint) const {
    run.diagnostics.add(diagnostic_at(document, severity, code, std::move(path), std::move(message), std::move(hint)));
  }

  // Reports at the place that sets the property, or else at the place where it can be set.
  void report_key(std::string_view key, Severity severity, Code code, std::string message, std::string hint) const {
    if (const ActiveProperty* given = given_property(properties, key))
      return report_property(run, *given, severity, code, message, std::move(hint));
    report_field(*pravega.document, pravega_options_path() / key, severity, code, std::move(message), std::move(hint));
  }

  void retention_buckets() const {
    constexpr std::string_view kKey = "controller.retention.bucket.count";
    const std::int64_t controllers = pravega_of(pravega).controller_replicas.value_or(2);
    // With the default of two controllers and one bucket, the second controller is the standby for retention.
    if ((controllers <= 2 && given_property(properties, kKey) == nullptr) || number(kKey) >= controllers) return;
    const std::string buckets = std::to_string(number(kKey));
    report_key(
        kKey, Severity::warning, Code::idle_controllers,
        concat({"the retention bucket count is ", buckets, ", so only ", buckets, " of the ", std::to_string(controllers),
                " controllers can run retention; the count cannot be changed later"}),
        set_hint(kKey, yaml_string(std::to_string(4 * controllers))) + " (4 to 8 buckets per controller) before the cluster first starts");
  }

  void idle_segment_stores() const {
    const std::int64_t containers = number("pravegaservice.container.count");
    const std::string count = std::to_string(containers);
    if (const std::int64_t stores = pravega_of(pravega).segment_store_replicas.value_or(3); stores > containers) {
      report_field(*pravega.document, pravega_path<&PravegaSpec::segment_store_replicas>(), Severity::warning, Code::idle_controllers,
                   concat({"the segment container count is ", count, ", so only ", count, " of the ", std::to_string(stores),
                           " segment stores have work"}),
                   concat({"reduce segmentStoreReplicas", kMoreContainers}));
    }
    if (scaling.segment_store && scaling.segment_store->max > containers) {
      report_field(*run.config.document, {"spec", "autoscaling", "segmentStore", "max"}, Severity::warning, Code::idle_controllers,
                   concat({"PravegaCluster ", quoted(pravega.name), " has only ", count,
                           " segment containers, so at most that many segment stores have work"}),
                   concat({"reduce max to ", count, kMoreContainers}));
    }
  }

  // The bookies register in their ensemble, and the segment stores look in theirs.
  void same_ensemble(const BookkeeperResource& bookkeeper) const {
    const auto address_of = [&](const auto& resource, Component component) -> const std::string& {
      const bool has_own_settings = servers.has_read(resource.document, component);
      return has_own_settings ? servers.settings(resource.document, component).ledger_ensemble
                              : value_or_empty(resource.spec.zookeeper_uri);
    };
    const std::string& searched = address_of(pravega, Component::segment_store);
    const std::string& registered = address_of(bookkeeper, Component::bookie);
    if (searched.empty() || registered.empty() || (searched == registered && pravega.namespace_ == bookkeeper.namespace_)) return;
    const MetadataPlace stores{ensemble_at({{}, searched}, pravega.namespace_), {}};
    // With TLS on only one side, the ports of one ensemble differ.
    const MetadataPlace bookies{ensemble_at({{}, registered}, bookkeeper.namespace_), {}, true};
    if (match_ensembles(stores, bookies) != Match::different) return;
    const auto is_rendered = [&](const MetadataPlace& place) {
      return std::ranges::any_of(run.program.zookeeper,
                                 [&](const auto& one) { return names_zookeeper(place.ensemble, {one.name, one.namespace_}); });
    };
    // An address outside the input can be the same ensemble under another name.
    const bool is_certain = is_rendered(stores) && is_rendered(bookies);
    report_field(*bookkeeper.document, field_path<&BookkeeperClusterSpec::zookeeper_uri>(), is_certain ? run.harm() : Severity::warning,
                 Code::different_ensembles,
                 concat({"the bookies register in ZooKeeper at ", registered, ", but PravegaCluster ", quoted(pravega.name),
                         " looks for them at ", searched, searched == registered ? " in another namespace" : ""}),
                 concat({"set spec.zookeeperUri of both resources to the same ", is_certain ? "ZooKeeper ensemble" : "address"}));
  }

  // Other BookkeeperClusters can store the same ledgers.
  [[nodiscard]] std::int64_t other_bookies(const BookkeeperResource& linked) const {
    const IndexedServer* stores = run.program.bookkeeper.size() > 1 ? servers.indexed(pravega.document, Component::segment_store) : nullptr;
    if (stores == nullptr) return 0;
    const RelatedServers pools = servers.index().bookies_of(*stores);
    std::int64_t count = 0;
    for (const IndexedServer* pool : pools.servers) {
      if (pools.is_certain && pool->node->origin != linked.document) count += servers.bookie_count(pool->node->origin).value_or(0);
    }
    return count;
  }

  // With as many bookies as the ensemble size, the first lost bookie cannot be replaced.
  void bookie_count(const BookkeeperResource& bookkeeper) const {
    const std::int64_t ensemble = number(kEnsembleSize);
    const std::int64_t bookies = servers.bookie_count(bookkeeper.document).value_or(ensemble + 1);
    const bool is_autoscaled = run.mode == Mode::hardened && scaling.bookie;
    if (is_autoscaled) autoscaled_bookies(ensemble);
    if (bookies > ensemble || bookies + other_bookies(bookkeeper) > ensemble) return;
    const std::string count = std::to_string(bookies);
    const std::string has =
        concat({"BookkeeperCluster ", quoted(bookkeeper.name), " has only ", count, bookies == 1 ? " bookie" : " bookies"});
    const std::string more = std::to_string(ensemble + 1);
    if (bookies < ensemble) {
      report_key(kEnsembleSize, run.harm(), Code::too_few_bookies,
                 concat({"the ensemble size is ", std::to_string(ensemble), ", but ", has, ", so the segment stores cannot write"}),
                 concat({"increase the BookkeeperCluster's spec.replicas to ", more, ", or set ", called(kEnsembleSize), ", ",
                         called("bookkeeper.write.quorum.size"), " and ", called("bookkeeper.ack.quorum.size"), " to \"", count, "\""}));
    } else if (run.platform.nodes != 1 && !is_autoscaled) {
      report_field(*bookkeeper.document, field_path<&BookkeeperClusterSpec::replicas>(), Severity::warning, Code::too_few_bookies,
                   has + ", the same as the ensemble size, so writes stop whenever one bookie is down", set_hint("replicas", more));
    }
  }

  void autoscaled_bookies(std::int64_t ensemble) const {
    const std::int64_t min = scaling.bookie->min.value_or(0);
    const std::int64_t max = scaling.bookie->max.value_or(0);
    const std::int64_t writers = number("pravegaservice.container.count") * ensemble;
    if (min < 1 || max < 1) return;  // The schema reports these.
    if (min <= ensemble) {
      // This was accepted for an ensemble size outside `options`, and such a cluster works while all bookies are up.
      const ActiveProperty* given = given_property(properties, kEnsembleSize);
      report_field(
          *run.config.document, {"spec", "autoscaling", "bookie", "min"},
          given != nullptr && given->cause.route != Cause::Route::option ? Severity::warning : Severity::error, Code::too_few_bookies,
          concat({"must be greater than the ensemble size (", std::to_string(ensemble), "), or writes stop whenever one bookie is down"}),
          "increase min");
    } else if (max > min && writers > 0 && writers < max) {
      report_field(*run.config.document, {"spec", "autoscaling", "bookie", "max"}, Severity::warning, Code::idle_controllers,
                   concat({"at most ", std::to_string(writers), " bookies receive writes (segment containers x ensemble size)"}),
                   "reduce max");
    }
  }

  // The default path of the segment stores contains their cluster name, which an option can replace.
  void ledger_path_from_name(const BookkeeperResource& bookkeeper) const {
    const ActiveProperty* name = given_property(properties, kClusterNameOption);
    if (name == nullptr || name->setting->value == pravega.name) return;
    const std::string& searched = servers.settings(pravega.document, Component::segment_store).ledger_path;
    const std::string& used = servers.settings(bookkeeper.document, Component::bookie).ledger_path;
    if (searched.empty() || used.empty() || searched == used) return;
    report_property(run, *name, is_set(bookkeeper.spec.env_vars) ? Severity::warning : run.harm(), Code::ledger_path_mismatch,
                    concat({"with this cluster name, the segment stores look for ledgers in ", searched, ", but BookkeeperCluster ",
                            quoted(bookkeeper.name), " uses ", used}),
                    concat({"if the cluster has data, keep the name with which it first started, and set the option ", called(kLedgerPath),
                            " to the path of its ledgers; for a new cluster, remove this option and set metadata.name"}));
  }

  // The bookies' image builds the path from three variables. Hardened mode derives them from `options`.
  void ledger_path(const BookkeeperResource& bookkeeper) const {
    const ActiveProperty* given = given_property(properties, kLedgerPath);
    if (given == nullptr || given->setting->value.empty()) return ledger_path_from_name(bookkeeper);
    const std::string& used = servers.settings(bookkeeper.document, Component::bookie).ledger_path;
    if (used.empty() || used == given->setting->value) return;
    const bool is_hardened = run.mode == Mode::hardened;
    const bool is_unsupported = is_hardened && ledger_path_variables(given->setting->value).empty();
    report_property(
        run, *given, is_set(bookkeeper.spec.env_vars) ? Severity::warning : run.harm(), Code::ledger_path_mismatch,
        concat({"the segment stores would find no ledgers at this path, because BookkeeperCluster ", quoted(bookkeeper.name),
                is_unsupported ? " supports only paths with three parts before /ledgers" : " uses " + used}),
        is_unsupported ? "remove this option, or use a path such as /pravega/my-cluster/bookkeeper/ledgers" : "set this option to " + used);
  }

  void rack_script(const BookkeeperResource& bookkeeper) const {
    const ActiveProperty* enforced = given_property(properties, "bookkeeper.write.quorum.racks.minimumCount.enable");
    if (enforced == nullptr || bookkeeper.spec.rack_awareness ||
        servers.settings(pravega.document, Component::segment_store).ledgers.racks == 0 ||
        given_property(properties, "bookkeeper.networkTopology.script.location") != nullptr) {
      return;
    }
    report_property(run, *enforced, Severity::warning, Code::rack_script_missing,
                    "this option requires replicas on different racks, but no racks are configured, so the last octet of each bookie's IP "
                    "address is used as its rack",
                    "set spec.rackAwareness.zones in the BookkeeperCluster (hardened mode only); or set the option "
                    "bookkeeper.networkTopology.script.location to the path of your own topology script");
  }

  void shared_bookies(const BookkeeperResource& bookkeeper, const PravegaResource& first) const {
    const EffectiveSettings& own = servers.settings(pravega.document, Component::segment_store);
    if (own.sets_ledger_path && own.ledger_path == servers.settings(first.document, Component::segment_store).ledger_path) return;
    report_field(*pravega.document, field_path<&PravegaClusterSpec::bookkeeper_uri>(), run.harm(), Code::shared_bookkeeper,
                 concat({"BookkeeperCluster ", quoted(bookkeeper.name), " already stores the ledgers of PravegaCluster ",
                         quoted(first.name), ", and cannot serve a second cluster with a different ledger path"}),
                 concat({"give each PravegaCluster its own BookkeeperCluster; or, for new clusters, set the option ", called(kLedgerPath),
                         " to ", kImageLedgerPath, " in both PravegaClusters"}));
  }
};

// Without the name of the Pravega cluster, the bookies keep their metadata where no segment store looks.
void check_cluster_name(const RunFacts& run, const BookkeeperResource& bookkeeper, const PravegaResource* pravega,
                        RenderedServers& servers) {
  const bool is_hardened = run.mode == Mode::hardened;
  if (!trim(value_or_empty(bookkeeper.spec.env_vars)).empty() || (pravega != nullptr && is_hardened)) return;
  if (pravega != nullptr && servers.settings(pravega->document, Component::segment_store).ledger_path == kImageLedgerPath) return;
  if (servers.has_read(bookkeeper.document, Component::bookie) &&
      servers.settings(bookkeeper.document, Component::bookie).ledger_path != kImageLedgerPath)
    return;
  run.diagnostics.add(diagnostic_at(
      *bookkeeper.document, Severity::warning, Code::ledger_path_unknown, field_path<&BookkeeperClusterSpec::env_vars>(),
      "PRAVEGA_CLUSTER_NAME is not set, so the bookies register in ZooKeeper under the default name \"pravega-cluster\"; a Pravega cluster "
      "with another name cannot find them",
      concat({is_hardened ? "add the PravegaCluster to the input; or " : "",
              "set spec.envVars to a ConfigMap in which PRAVEGA_CLUSTER_NAME is the name of the PravegaCluster"})));
}

// The data of the bookies and of long-term storage outlives such a member, but is useless without its metadata. Operator mode has only the
// warning of rules/volumes.cc.
void check_metadata_volume(const RunFacts& run, const ZookeeperResource* zookeeper, const RenderedServers& servers) {
  if (run.mode != Mode::hardened || zookeeper == nullptr) return;
  const Value& type = at(zookeeper->document->root, {"spec", "storageType"});
  if (!type.is_string() || !equal_ignoring_case(type.string(), "ephemeral")) return;
  for (const Node* workload : servers.workloads_of(zookeeper->document, Component::zookeeper)) {
    const auto* set = std::get_if<kube::StatefulSet>(&workload->object);
    if (set == nullptr || set->replicas != 1) continue;
    report_certain_loss(run, {Cause::Route::field, zookeeper->document, &type}, Code::lost_data,
                        "the only ZooKeeper member has no persistent volume, so all streams and ledgers are lost when its pod is replaced",
                        "set `storageType: persistence` in a new cluster; a running ensemble needs at least three replicas");
  }
}

}  // namespace

void check_pravega_cluster(const RunFacts& run, std::size_t index, std::span<const ActiveProperty> properties, RenderedServers& servers) {
  const PravegaRules rules{run, run.program.pravega[index], properties, servers};
  check_placeholders(run, rules.pravega, servers);
  check_metadata_volume(run, run.links.pravega[index].zookeeper, servers);
  if (run.mode == Mode::hardened) {
    rules.retention_buckets();
    rules.idle_segment_stores();
  }
  const BookkeeperResource* bookkeeper = bookies_used_by(run.program, run.links, index, run.mode);
  if (bookkeeper == nullptr) return;
  rules.same_ensemble(*bookkeeper);
  rules.bookie_count(*bookkeeper);
  rules.rack_script(*bookkeeper);
  const PravegaResource* first = run.links.bookkeeper[static_cast<std::size_t>(bookkeeper - run.program.bookkeeper.data())].pravega;
  if (run.links.pravega[index].bookkeeper != nullptr && first != &rules.pravega) return rules.shared_bookies(*bookkeeper, *first);
  rules.ledger_path(*bookkeeper);
}

void check_bookkeeper_clusters(const RunFacts& run, RenderedServers& servers) {
  for (std::size_t i = 0; i < run.program.bookkeeper.size(); ++i) {
    const BookkeeperResource& bookkeeper = run.program.bookkeeper[i];
    const PravegaResource* linked = run.links.bookkeeper[i].pravega;
    const Document* pravega = linked != nullptr ? linked->document : nullptr;
    check_cluster_name(run, bookkeeper, linked, servers);
    check_metadata_volume(run, run.links.bookkeeper[i].zookeeper, servers);
    if (servers.has_read(bookkeeper.document, Component::bookie) ||
        (linked != nullptr && servers.has_read(pravega, Component::segment_store))) {
      check_capacity(run, *bookkeeper.document, servers.capacity_of(bookkeeper.document, pravega));
    }
  }
}

}  // namespace pvg::effective
