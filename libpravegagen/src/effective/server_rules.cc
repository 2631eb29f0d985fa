#include "effective/server_rules.h"

#include <algorithm>
#include <list>
#include <map>
#include <tuple>
#include <utility>

#include "effective/server_checks.h"
#include "kubernetes/encode.h"
#include "resources/ports.h"
#include "rules/rule_tools.h"
#include "text/trim.h"
#include "value/quantity.h"
#include "value/tree_builder.h"

namespace pvg::effective {

namespace {

// Returns the parts of a pod template that the server rules read. Building the tree of the whole template would double their cost.
kube::PodTemplate server_parts(const kube::PodTemplate& pod) {
  kube::PodTemplate out;
  out.merged = pod.merged;
  if (!pod.merged.is_null()) return out;
  out.spec.volumes = pod.spec.volumes;
  out.spec.containers = pod.spec.containers;
  for (auto& item : out.spec.containers) {
    auto* container = std::get_if<kube::Container>(&item);
    if (container == nullptr) continue;
    container->startup_probe = container->liveness_probe = std::nullopt;
    container->pre_stop = {};
    container->security_context = {};
  }
  // Only the init container that writes the argument file has variables.
  for (const auto& item : pod.spec.init_containers) {
    const auto* container = std::get_if<kube::Container>(&item);
    if (container != nullptr && !container->env.empty()) out.spec.init_containers.push_back(item);
  }
  return out;
}

Value server_tree(const kube::Object& object) {
  kube::Object part;
  if (const auto* set = std::get_if<kube::StatefulSet>(&object)) {
    auto& copy = part.emplace<kube::StatefulSet>();
    copy.pod = server_parts(set->pod);
    copy.claim_templates = set->claim_templates;
  } else if (const auto* deployment = std::get_if<kube::Deployment>(&object)) {
    part.emplace<kube::Deployment>().pod = server_parts(deployment->pod);
  } else if (const auto* map = std::get_if<kube::ConfigMap>(&object)) {
    part.emplace<kube::ConfigMap>().data = map->data;
  } else {
    part = object;
  }
  TreeBuilder tree;
  kube::encode(tree, part);
  return tree.take();
}

// Returns false if the server has only generated values, which need no check.
bool has_input_to_check(const ServerInput& input, Component component, const RunFacts& run) {
  // The operators' own defaults overfill the journal volume, and leave the controller without a heap size.
  if (run.mode == Mode::operators && (component == Component::bookie || component == Component::controller)) return true;
  for (const Value* part :
       {&input.custom_storage, &input.jvm_lists, &input.env, &input.pod_template, &input.typed_config, &input.mounts, &input.storage}) {
    if (!part->empty()) return true;
  }
  if (!input.env_vars.empty() && !run.program.config_maps.empty()) return true;
  for (const Member& option : members(input.options)) {
    const FoundProperty found = component == Component::bookie ? FoundProperty() : find_property(Product::pravega, option.key);
    if (!found || is_read_by(*found.property, component)) return true;
  }
  // The sizes that hardened mode derives fit into any limit that is not tiny.
  const std::optional<std::int64_t> limit = memory::limit_in(input.resources);
  return limit && (run.mode == Mode::hardened ? *limit < 256 * kMebi : component == Component::zookeeper);
}

// Finds the workloads of a resource and the objects that they refer to. An object becomes a tree only when a server needs it.
class RenderedServers {
 public:
  explicit RenderedServers(const Graph& graph) {
    for (const Node& node : graph.nodes) {
      const std::string_view kind = kube::kind(node.object);
      const kube::ObjectMeta& meta = kube::metadata(node.object);
      if (kind == "ConfigMap" || kind == "Secret") sources_.emplace(Key(meta.name, kind, meta.namespace_), &node);
      if (node.role == Role::workload && (kind == "StatefulSet" || kind == "Deployment")) workloads_.emplace(node.origin, &node);
      if (node.role == Role::certificate && node.component == Component::segment_store) certificates_.emplace(node.origin, &node);
      has_policies_ = has_policies_ || node.role == Role::network_policy;
    }
  }

  [[nodiscard]] std::vector<const Node*> workloads_of(const Document* resource) const {
    std::vector<const Node*> out;
    for (auto [next, end] = workloads_.equal_range(resource); next != end; ++next) out.push_back(next->second);
    return out;
  }

  // The result is valid until the next call.
  [[nodiscard]] std::optional<ServerConfig> config_of(const Node& workload) {
    trees_.clear();
    const std::string& namespace_ = kube::metadata(workload.object).namespace_;
    std::optional<ServerConfig> config =
        server_config(tree(workload), namespace_, [&](std::string_view kind, std::string_view name) -> const Value* {
          const auto found = sources_.find(Key(name, kind, namespace_));
          return found == sources_.end() ? nullptr : &tree(*found->second);
        });
    if (config && config->component == Component::bookie) disks_.emplace(workload.origin, bookie_disks(*config));
    if (config && config->component == Component::segment_store) writers_.emplace(workload.origin, ledger_writers(*config));
    return config;
  }

  [[nodiscard]] Value segment_store_certificate(const Document* resource) {
    const auto found = certificates_.find(resource);
    return found == certificates_.end() ? Value() : tree(*found->second);
  }

  [[nodiscard]] bool has_policies() const { return has_policies_; }

  // Whether config_of() has read the bookies or segment stores of this resource.
  [[nodiscard]] bool has_read(const Document* resource) const { return disks_.contains(resource) || writers_.contains(resource); }

  // `pravega` is null if the input does not contain the cluster that writes to the bookies.
  [[nodiscard]] Capacity capacity_of(const Document* bookkeeper, const Document* pravega) {
    Capacity out;
    for (const Document* resource : {bookkeeper, pravega}) {
      for (const Node* workload : workloads_of(resource)) {
        const auto* set = std::get_if<kube::StatefulSet>(&workload->object);
        if (set == nullptr || (!has_read(resource) && !config_of(*workload))) continue;
        if (resource == bookkeeper) out.bookies += set->replicas.value_or(1);
      }
    }
    if (disks_.contains(bookkeeper)) out.disks = disks_.at(bookkeeper);
    if (writers_.contains(pravega)) out.writers = writers_.at(pravega);
    return out;
  }

 private:
  using Key = std::tuple<std::string_view, std::string_view, std::string_view>;

  const Value& tree(const Node& node) { return node.overlaid.is_null() ? trees_.emplace_back(server_tree(node.object)) : node.overlaid; }

  std::map<Key, const Node*> sources_;
  std::multimap<const Document*, const Node*> workloads_;
  std::multimap<const Document*, const Node*> certificates_;
  bool has_policies_ = false;
  std::list<Value> trees_;
  std::map<const Document*, BookieDisks> disks_;
  std::map<const Document*, LedgerWriters> writers_;
};

// A property that reaches a server by another route than the resource's options.
struct IndirectOption {
  std::string name;
  std::string value;
  Cause cause;
  bool secret;
};

// A rule of rules/ that reads the resource's options. It stays there because a CRD or an operator's webhook mirrors it.
template <typename Spec>
struct OptionRule {
  void (*check)(const Resource<Spec>& resource, DecodeContext& context);
  bool is_hardened_only;
  std::string_view subjects;  // The rule reads the properties whose names contain one of these words.
};

constexpr OptionRule<PravegaClusterSpec> kPravegaOptionRules[] = {
    {rules::cache_size, false, "pravegaservice.cache.size.max"},
    {rules::container_counts, false, ".container.count .containerCount"},
    {rules::idle_segment_stores, true, "pravegaservice.container"},
    {rules::listener_port, false, kSegmentStorePortOption},
    {rules::metrics_without_reporter, false, "metrics."},
    {rules::probed_pravega_options, true, "pravegaservice.rest.listener."},
    {rules::quorums, false, "bookkeeper.ensemble.size .quorum."},
    {rules::retention_buckets, true, "controller.retention.bucket"},
    {rules::rolling_storage, false, "pravegaservice.storage.layout"},
    {rules::single_acknowledgement, false, "bookkeeper.ack.quorum.size bookkeeper.bkAckQuorumSize"},
    {rules::tls_switched_off, true,
     "controller.security.tls.enable pravegaservice.security.tls.enable .tlsEnabled pravegaservice.enableTls"},
};
constexpr OptionRule<BookkeeperClusterSpec> kBookieOptionRules[] = {
    {rules::absolute_paths, false, "Directories"},
    {rules::bookie_identity, false, "useHostNameAsBookieID"},
    {rules::bookie_racks, false, "enforceMinNumRacksPerWriteQuorum ensemblePlacementPolicy"},
    {rules::decided_options, true, "tlsProviderFactoryClass tlsClientAuthentication"},
    {rules::early_recovery, false, "lostBookieRecoveryDelay"},
    {rules::missing_provider, false, "statsProviderClass"},
    {rules::probed_bookie_options, true, "httpServerEnabled httpServerPort"},
};
constexpr OptionRule<ZookeeperClusterSpec> kZookeeperOptionRules[] = {{rules::decided_lines, true, "ssl ortUnification serverCnxnFactory"}};

template <typename T>
T& filled_in(std::optional<T>& value) {
  return value ? *value : value.emplace();
}

// Runs the rules on a copy of the resource that has the indirect options among its own, and reports at the place of each option's cause.
template <typename Spec>
void check_indirect_options(const Resource<Spec>& copy, std::span<const OptionRule<Spec>> list, const Value& written,
                            const std::vector<IndirectOption>& options, const RunFacts& run) {
  for (const OptionRule<Spec>& rule : list) {
    const auto subject = std::ranges::find_if(options, [&](const IndirectOption& option) {
      return std::ranges::any_of(split(rule.subjects, ' '),
                                 [&](std::string_view word) { return option.name.find(word) != std::string::npos; });
    });
    if (subject == options.end() || (rule.is_hardened_only && run.mode != Mode::hardened)) continue;
    const Source no_text;
    Diagnostics found;
    DecodeContext context(*copy.document, no_text, run.mode, UnknownFields::standard, found, {}, run.has_one_node);
    rule.check(copy, context);
    for (const Diagnostic& problem : found.all()) {
      const std::string* name = std::get_if<std::string>(&problem.path.parts().back());
      const auto own = std::ranges::find_if(options, [&](const IndirectOption& option) { return name != nullptr && option.name == *name; });
      if (own == options.end() && (name == nullptr || written.find(*name) != nullptr)) {
        run.diagnostics.add(problem);
      } else {
        const IndirectOption& option = own != options.end() ? *own : *subject;
        // An overlay that contradicts a generated setting can also change the objects that depend on it.
        const bool is_overlay = option.cause.route == Cause::Route::overlay;
        report(run, option.cause, is_overlay && problem.code == Code::forbidden_property ? Severity::warning : problem.severity,
               problem.code, is_overlay ? problem.message : option.name + ": " + problem.message, problem.hint, option.secret);
      }
    }
  }
}

class ServerRules {
 public:
  ServerRules(const RunFacts& run, const Graph& graph, const Graph* before_overlays) : run_(run), servers_(graph) {
    if (before_overlays != nullptr) before_overlays_.emplace(*before_overlays);
  }

  void check_all() {
    for (const ZookeeperResource& resource : run_.program.zookeeper) {
      if (!check_servers_of(*resource.document, nullptr)) continue;
      ZookeeperResource copy = resource;
      add_indirect(filled_in(filled_in(copy.spec.config).additional_config));
      check_indirect_options<ZookeeperClusterSpec>(copy, kZookeeperOptionRules, *options_, indirect_, run_);
    }
    for (std::size_t i = 0; i < run_.program.bookkeeper.size(); ++i) {
      const BookkeeperResource& resource = run_.program.bookkeeper[i];
      if (!check_servers_of(*resource.document, run_.links.bookkeeper[i].zookeeper)) continue;
      BookkeeperResource copy = resource;
      add_indirect(filled_in(copy.spec.options));
      check_indirect_options<BookkeeperClusterSpec>(copy, kBookieOptionRules, *options_, indirect_, run_);
    }
    for (std::size_t i = 0; i < run_.program.pravega.size(); ++i) {
      const PravegaResource& resource = run_.program.pravega[i];
      if (!check_servers_of(*resource.document, run_.links.pravega[i].zookeeper)) continue;
      PravegaResource copy = resource;
      TextMap& options = filled_in(filled_in(copy.spec.pravega).options);
      const std::optional<std::int32_t> port = segment_store_port(options);
      add_indirect(options);
      check_indirect_options<PravegaClusterSpec>(copy, kPravegaOptionRules, *options_, indirect_, run_);
      if (segment_store_port(options) && segment_store_port(options) != port) report_moved_port();
    }
    for (std::size_t i = 0; i < run_.program.bookkeeper.size(); ++i) {
      const Document* bookkeeper = run_.program.bookkeeper[i].document;
      const PravegaResource* linked = run_.links.bookkeeper[i].pravega;
      const Document* pravega = linked != nullptr ? linked->document : nullptr;
      if (servers_.has_read(bookkeeper) || servers_.has_read(pravega))
        check_capacity(run_, *bookkeeper, servers_.capacity_of(bookkeeper, pravega));
    }
  }

 private:
  void add_indirect(TextMap& options) const {
    for (const IndirectOption& option : indirect_) options.set(option.name, option.value);
  }

  // An overlay can change the Services too.
  void report_moved_port() const {
    const Cause& cause = std::ranges::find(indirect_, kSegmentStorePortOption, &IndirectOption::name)->cause;
    if (cause.route == Cause::Route::overlay) return;
    report(run_, cause, run_.mode == Mode::hardened ? Severity::error : Severity::warning, Code::forbidden_property,
           "the Services use the listener port from spec.pravega.options, so with this port the segment stores would be unreachable",
           "set " + std::string(kSegmentStorePortOption) + " in spec.pravega.options instead");
  }

  // Returns whether a property took an indirect route.
  bool check_servers_of(const Document& resource, const ZookeeperResource* zookeeper) {
    indirect_.clear();
    const Node* previous = nullptr;
    for (const Node* workload : servers_.workloads_of(&resource)) {
      const ServerInput input = server_input(resource, workload->component);
      // Without overlays, the bookies of all zones have the same configuration.
      if (!before_overlays_ &&
          (!has_input_to_check(input, workload->component, run_) || (previous != nullptr && previous->component == workload->component)))
        continue;
      previous = workload;
      options_ = &input.options;
      const std::optional<ServerConfig> config = servers_.config_of(*workload);
      if (!config || config->component != workload->component) continue;
      const std::optional<ServerConfig> before = before_overlays_ ? config_before_overlays(*workload) : std::nullopt;
      if (before_overlays_ && !before) continue;  // An overlay added this workload.
      const CheckedServer server{*config, before ? &*before : nullptr, *workload, input, run_};
      const std::vector<ActiveProperty> properties = check_properties(server);
      check_relations(server, properties);
      check_jvm(server);
      check_stalls(server, properties, zookeeper);
      check_pod(server);
      check_zookeeper_capacity(server);
      if (config->component == Component::segment_store) {
        check_published_address(server, servers_.segment_store_certificate(&resource), servers_.has_policies());
        check_credentials_plugin(server);
        check_storage_limits(server, properties);
      }
      for (const auto& [setting, cause] : properties) {
        if (!cause || cause.route == Cause::Route::option || cause.route == Cause::Route::field || !setting->reference.empty()) continue;
        indirect_.push_back({setting->spelling, setting->value, cause, setting->secret});
      }
    }
    return !indirect_.empty();
  }

  // An overlay can rename a workload.
  std::optional<ServerConfig> config_before_overlays(const Node& workload) {
    const Node* original = nullptr;
    for (const Node* candidate : before_overlays_->workloads_of(workload.origin)) {
      if (candidate->component != workload.component) continue;
      if (original == nullptr || kube::metadata(candidate->object).name == kube::metadata(workload.object).name) original = candidate;
    }
    return original != nullptr ? before_overlays_->config_of(*original) : std::nullopt;
  }

  const RunFacts& run_;
  RenderedServers servers_;
  std::optional<RenderedServers> before_overlays_;
  std::vector<IndirectOption> indirect_;  // Of the current resource.
  const Value* options_ = nullptr;        // The options that the current resource's document contains.
};

}  // namespace

void check_server_rules(const RunFacts& run, const Graph& graph, const Graph* before_overlays) {
  ServerRules(run, graph, before_overlays).check_all();
}

std::vector<Capacity> capacities(const Program& program, const Links& links, const Graph& graph) {
  RenderedServers servers(graph);
  std::vector<Capacity> out;
  for (std::size_t i = 0; i < program.pravega.size(); ++i) {
    const BookkeeperResource* bookkeeper = links.pravega[i].bookkeeper;
    out.push_back(bookkeeper != nullptr ? servers.capacity_of(bookkeeper->document, program.pravega[i].document) : Capacity());
  }
  return out;
}

}  // namespace pvg::effective
