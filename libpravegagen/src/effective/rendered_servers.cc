#include "effective/rendered_servers.h"

#include <algorithm>

#include "kubernetes/encode.h"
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

Value server_tree(const Node& node) {
  if (!node.overlaid.is_null()) return node.overlaid;
  const kube::Object& object = node.object;
  kube::Object part;
  if (const auto* set = std::get_if<kube::StatefulSet>(&object)) {
    auto& copy = part.emplace<kube::StatefulSet>();
    copy.pod = server_parts(set->pod);
    copy.service_name = set->service_name;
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

// A PVC matters only as the way to its PersistentVolume.
bool is_source(const Node& node, std::string_view kind) {
  if (const auto* claim = std::get_if<kube::PersistentVolumeClaim>(&node.object)) return claim->spec.find("volumeName") != nullptr;
  return kind == "ConfigMap" || kind == "Secret" || node.role == Role::claim || node.role == Role::volume;
}

void add_segment_store_values(const ServerConfig& server, EffectiveSettings& out) {
  out.ledgers = ledger_quorums(server);
  out.sets_ledger_path = !server.text("bookkeeper.ledger.path").empty();
  out.segment_containers = server.integer("pravegaservice.container.count");
  out.cache_bytes = server.integer("pravegaservice.cache.size.max");
  out.cache_target_percent = server.integer("pravegaservice.cache.utilization.percent.target");
}

EffectiveSettings typed_values(const ServerConfig& server) {
  EffectiveSettings out;
  out.unread_sources = server.unread.size();
  out.heap = server.memory.heap;
  out.memory_limit = server.memory_limit;
  out.has_tls = server.tls;
  out.has_authentication = server.authentication;
  if (server.ensemble.written.origin.kind != Origin::Kind::image)
    out.ledger_ensemble = server.component == Component::segment_store ? server.text(kLedgerEnsembleOption) : server.ensemble.written.value;
  if (server.unread.empty() || server.component != Component::bookie) out.ledger_path = server.ledger_path.value;
  if (server.component == Component::zookeeper) {
    out.outstanding_requests = server.integer("globalOutstandingLimit");
  } else if (server.component == Component::bookie) {
    out.exports_prometheus =
        server.is_enabled("enableStatistics") && server.text("statsProviderClass").ends_with(".PrometheusMetricsProvider");
    out.has_auto_recovery = server.is_enabled("autoRecoveryDaemonEnabled");
    out.read_only_disk_usage = server.amount("diskUsageThreshold");
  } else if (server.component == Component::controller) {
    out.exports_prometheus = server.is_enabled("controller.metrics.prometheus.enable");
  } else {
    add_segment_store_values(server, out);
  }
  return out;
}

bool has_egress_rules(const Node& policy) {
  const auto* generated = std::get_if<kube::OtherObject>(&policy.object);
  const Value& spec = policy.overlaid.is_null() && generated != nullptr ? generated->spec : at(policy.overlaid, "spec");
  return !at(spec, "egress").empty() || std::ranges::count(items(at(spec, "policyTypes")), Value("Egress")) > 0;
}

}  // namespace

RenderedServers::RenderedServers(const Graph& graph) {
  for (const Node& node : graph.nodes) {
    const std::string_view kind = kube::kind(node.object);
    const kube::ObjectMeta& meta = kube::metadata(node.object);
    if (is_source(node, kind)) sources_.try_emplace({meta.name, kind, meta.namespace_}, &node);
    if (node.role == Role::workload && (kind == "StatefulSet" || kind == "Deployment")) {
      workloads_.emplace(Server(node.origin, node.component), &node);
      if (row_of(node.component).is_server && node.component != Component::zookeeper) clients_.emplace_back(node.origin, node.component);
    }
    if (node.role == Role::certificate && node.component == Component::segment_store) certificates_.emplace(node.origin, &node);
    if (node.role == Role::network_policy && !restricts_egress_) restricts_egress_ = has_egress_rules(node);
  }
  for (const Node& node : graph.generated_sources) {
    const kube::ObjectMeta& meta = kube::metadata(node.object);
    sources_.try_emplace({meta.name, kube::kind(node.object), meta.namespace_}, &node);
  }
}

std::vector<const Node*> RenderedServers::workloads_of(const Document* resource, Component component) const {
  std::vector<const Node*> out;
  for (auto [next, end] = workloads_.equal_range({resource, component}); next != end; ++next) out.push_back(next->second);
  return out;
}

std::shared_ptr<const RenderedServer> RenderedServers::read(const Node& workload) {
  constexpr std::size_t kMostRecent = 16;
  if (const auto known = recent_.find(&workload); known != recent_.end()) return known->second;
  if (recent_.size() >= kMostRecent) recent_.clear();
  std::list<Value> trees;
  const std::string& namespace_ = kube::metadata(workload.object).namespace_;
  const auto find = [&](std::string_view kind, std::string_view name) -> const Value* {
    const auto found = sources_.find({name, kind, kind == "PersistentVolume" ? std::string_view() : namespace_});
    return found == sources_.end() ? nullptr : &trees.emplace_back(server_tree(*found->second));
  };
  std::optional<ServerConfig> config = server_config(trees.emplace_back(server_tree(workload)), namespace_, find);
  if (!config || config->component != workload.component) return nullptr;
  settings_.emplace(Server(workload.origin, workload.component), typed_values(*config));
  if (config->component == Component::bookie) disks_.emplace(workload.origin, bookie_disks(*config));
  if (config->component == Component::segment_store) writers_.emplace(workload.origin, ledger_writers(*config));
  return recent_[&workload] = std::make_shared<const RenderedServer>(RenderedServer{std::move(trees), std::move(*config)});
}

const IndexedServer* RenderedServers::indexed(const Document* resource, Component component) {
  const auto [entry, is_new] = indexed_.try_emplace({resource, component}, nullptr);
  if (!is_new) return entry->second;
  for (const Node* workload : workloads_of(resource, component)) {
    const kube::ObjectMeta& meta = kube::metadata(workload->object);
    if (const auto server = read(*workload)) return entry->second = &index_.add({server->config, {meta.name, meta.namespace_}, workload});
  }
  return nullptr;
}

const ServerIndex& RenderedServers::index() {
  for (const auto& [resource, component] : std::exchange(clients_, {})) static_cast<void>(indexed(resource, component));
  return index_;
}

const EffectiveSettings& RenderedServers::settings(const Document* resource, Component component) {
  for (const Node* workload : workloads_of(resource, component)) {
    if (has_read(resource, component) || read(*workload)) break;
  }
  return settings_[{resource, component}];
}

std::optional<std::int64_t> RenderedServers::bookie_count(const Document* bookkeeper) const {
  std::optional<std::int64_t> out;
  for (const Node* workload : workloads_of(bookkeeper, Component::bookie)) {
    const auto* set = std::get_if<kube::StatefulSet>(&workload->object);
    if (set == nullptr) continue;
    if (!set->replicas) return std::nullopt;
    out = out.value_or(0) + *set->replicas;
  }
  return out;
}

Capacity RenderedServers::capacity_of(const Document* bookkeeper, const Document* pravega) {
  static_cast<void>(settings(bookkeeper, Component::bookie));
  static_cast<void>(settings(pravega, Component::segment_store));
  return {disks_[bookkeeper], writers_[pravega], bookie_count(bookkeeper).value_or(1)};
}

Value RenderedServers::segment_store_certificate(const Document* resource) const {
  const auto found = certificates_.find(resource);
  return found == certificates_.end() ? Value() : server_tree(*found->second);
}

DeploymentSettings settings_of(const Program& program, RenderedServers& servers) {
  DeploymentSettings out;
  for (const ZookeeperResource& one : program.zookeeper) out.zookeeper.push_back(servers.settings(one.document, Component::zookeeper));
  for (const BookkeeperResource& one : program.bookkeeper) out.bookies.push_back(servers.settings(one.document, Component::bookie));
  for (const PravegaResource& one : program.pravega) {
    out.segment_stores.push_back(servers.settings(one.document, Component::segment_store));
    out.controllers.push_back(servers.settings(one.document, Component::controller));
  }
  return out;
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
