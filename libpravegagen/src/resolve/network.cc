#include "resolve/network.h"

#include <map>
#include <string_view>
#include "resources/ports.h"

#include "model/zookeeper_ports.h"
#include "program/address.h"
#include "resolve/hardened_metrics.h"
#include "resolve/pod_parts.h"
#include "resources/object_names.h"
#include "resources/spec_access.h"
#include "text/trim.h"

namespace pvg {

namespace {

using Peers = std::vector<NetworkPeerModel>;
using Ports = std::vector<NetworkPortModel>;
using Rules = std::vector<NetworkRuleModel>;

constexpr std::int32_t kHttps = 443;
constexpr std::int32_t kApiServer = 6443;
constexpr std::int32_t kIstioTunnel = 15008;
constexpr std::int32_t kIstiod = 15012;
constexpr std::string_view kIstioProbeSource = "169.254.7.127/32";  // In ambient mode, the kubelet's probes come from this address.
constexpr std::int32_t kLinkerdTunnel = 4143;
constexpr std::int32_t kLinkerdIdentity = 8080;
constexpr std::int32_t kLinkerdDestination = 8086;
constexpr std::int32_t kLinkerdPolicy = 8090;

NetworkPortModel tcp(std::int32_t port) { return {port, "TCP"}; }

// Pods of a workload, seen from a namespace.
NetworkPeerModel pods(const WorkloadModel& workload, std::string_view from) {
  NetworkPeerModel peer;
  if (workload.namespace_ != from) peer.namespace_ = workload.namespace_;
  peer.pods = workload.labels.target;
  return peer;
}

NetworkPeerModel any_namespace() {
  NetworkPeerModel peer;
  peer.any_namespace = true;
  return peer;
}

// Any user can give a label to a pod, but cannot choose to run it in one of these namespaces.
NetworkPeerModel monitoring_namespaces() {
  const Value names = Value::list({"cattle-monitoring-system", "gke-gmp-system", "gmp-system", "kube-system", "monitoring", "observability",
                                   "openshift-user-workload-monitoring", "prometheus"});
  const Value expression = Value::map({{"key", "kubernetes.io/metadata.name"}, {"operator", "In"}, {"values", names}});
  NetworkPeerModel peer;
  peer.verbatim = Value::map({{"namespaceSelector", Value::map({{"matchExpressions", Value::list({expression})}})}});
  return peer;
}

// The default policies work under both meshes, unless the RenderConfig names one.
bool admits_mesh(const Platform& platform, Mesh mesh) {
  return platform.mesh == mesh || (platform.mesh == Mesh::none && platform.network_policies == NetworkPolicies::by_default);
}

NetworkRuleModel control_plane(Mesh mesh) {
  if (mesh == Mesh::istio) return {{}, {tcp(kIstiod)}};
  Peers peers;
  for (const char* component : {"destination", "identity"}) {
    peers.emplace_back(any_namespace()).pods = {{"linkerd.io/control-plane-component", component}};
  }
  return {std::move(peers), {tcp(kLinkerdIdentity), tcp(kLinkerdDestination), tcp(kLinkerdPolicy)}};
}

void allow_mesh_egress(const Platform& platform, Rules& egress) {
  const Ports tunnels = tunnel_ports(platform);
  for (NetworkRuleModel& rule : egress) {
    if (!rule.ports.empty() && rule.ports.front().number != kDnsPort) rule.ports.insert(rule.ports.end(), tunnels.begin(), tunnels.end());
  }
  egress.push_back(control_plane(platform.mesh));
}

NetworkPeerModel listed_peer(const NetworkPolicyPeer& written) {
  NetworkPeerModel peer;
  peer.verbatim = Value(Value::Map());
  if (written.ip_block) {
    Value block = Value::map({{"cidr", normal_cidr(value_or_empty(written.ip_block->cidr))}});
    Value::List except;
    for (const std::string& range : value_or_empty(written.ip_block->except)) except.emplace_back(normal_cidr(range));
    if (!except.empty()) block.set("except", Value(std::move(except)));
    peer.verbatim.set("ipBlock", std::move(block));
  }
  const auto copy = [&](std::string_view key, const std::optional<Value>& selector) {
    if (selector) peer.verbatim.set(key, detail::pass_through(selector, "LabelSelector", PassThroughAge::current));
  };
  copy("namespaceSelector", written.namespace_selector);
  copy("podSelector", written.pod_selector);
  return peer;
}

// Names are looked up wherever the cluster's DNS is. A policy sees the port of its pods, not that of its Service.
NetworkRuleModel dns() { return {{}, {{kDnsPort, "TCP"}, {kDnsPort, "UDP"}, {kOpenshiftDnsPort, "TCP"}, {kOpenshiftDnsPort, "UDP"}}}; }

// What is named by address alone may be anywhere.
Ports ports_of(const std::optional<std::string>& addresses, std::int32_t otherwise) {
  Ports out;
  for (const Address& address : parse_addresses(value_or_empty(addresses))) {
    const NetworkPortModel port = tcp(address.port.value_or(otherwise));
    const auto same = [&](const NetworkPortModel& p) { return p.number == port.number; };
    if (std::none_of(out.begin(), out.end(), same)) out.push_back(port);
  }
  return out;
}

// By what no label of the user's can change.
NetworkPeerModel size_job_pods(const ZookeeperSizeJobModel& job) {
  NetworkPeerModel peer;
  for (const char* key : {"app.kubernetes.io/component", "app.kubernetes.io/instance", "app.kubernetes.io/name"}) {
    peer.pods.set(key, job.labels.at(key));
  }
  return peer;
}

// A Job of `plan` or `teardown`. By no instance: the set of bookies that it takes away may be in the program no more.
void add_job(std::string_view component, const std::string& its_namespace, std::string_view here, Peers& peers) {
  NetworkPeerModel peer;
  if (its_namespace != here) peer.namespace_ = its_namespace;
  peer.pods = {{"app.kubernetes.io/component", std::string(component)}};
  const auto same = [&](const NetworkPeerModel& p) { return p.namespace_ == peer.namespace_ && p.pods == peer.pods; };
  if (std::none_of(peers.begin(), peers.end(), same)) peers.push_back(std::move(peer));
}

NetworkPeerModel admin_pod(const PravegaResource& resource, std::string_view here) {
  NetworkPeerModel peer;
  if (resource.namespace_ != here) peer.namespace_ = resource.namespace_;
  peer.pods = {{"app.kubernetes.io/component", std::string(names::kAdminPod)},
               {"app.kubernetes.io/instance", resource.name},
               {"app.kubernetes.io/name", "pravega"}};
  return peer;
}

// A policy of a workload's own pods, which may always look names up.
NetworkPolicyModel& policy_of(WorkloadModel& workload) {
  NetworkPolicyModel& policy = workload.network_policy.emplace();
  policy.name = names::network_policy(workload.budget.name.empty() ? workload.name : workload.budget.name);
  policy.egress.push_back(dns());
  return policy;
}

// After a BookkeeperCluster is renamed, its previous bookies keep running until their ledgers have moved. The new input cannot name them,
// and their policy cannot name the new bookies, so the rules select all bookies of a namespace.
void select_all_bookies(Rules& rules) {
  for (NetworkRuleModel& rule : rules) {
    Peers distinct;
    for (NetworkPeerModel& peer : rule.peers) {
      const auto name = peer.pods.find("bookkeeper_cluster");
      const bool has_name = name != peer.pods.end();
      if (has_name) peer.pods.erase(name);
      const auto is_same = [&](const NetworkPeerModel& other) { return other.namespace_ == peer.namespace_ && other.pods == peer.pods; };
      if (!has_name || std::ranges::none_of(distinct, is_same)) distinct.push_back(std::move(peer));
    }
    rule.peers = std::move(distinct);
  }
}

// The program beside the model that was made of it.
class Network {
 public:
  Network(const Program& program, const Links& links, const Platform& platform, Model& model)
      : program_(program), links_(links), platform_(platform), model_(model) {
    for (BookieModel& set : model.bookkeeper) first_sets_.emplace(set.workload.origin, &set);
  }

  void zookeeper(std::size_t i) {
    ZookeeperModel& model = model_.zookeeper[i];
    WorkloadModel& workload = model.workload;
    const ZookeeperResource* resource = &program_.zookeeper[i];
    const std::string_view here = workload.namespace_;
    const ZookeeperPorts ports = zookeeper_ports(model.ports);
    Peers clients = {pods(workload, here)};
    if (model.size_job) clients.push_back(size_job_pods(*model.size_job));
    add_job(names::kZookeeperCheckJob, workload.namespace_, here, clients);
    for (std::size_t b = 0; b < program_.bookkeeper.size(); ++b) {
      if (links_.bookkeeper[b].zookeeper != resource) continue;
      clients.push_back(pods(bookies(b), here));
      if (first_set(b).auto_recovery) clients.push_back(pods(*first_set(b).auto_recovery, here));
      add_job(names::kBookieCopiesJob, bookies(b).namespace_, here, clients);
      add_job(names::kBookieDecommissionJob, bookies(b).namespace_, here, clients);
    }
    for (std::size_t p = 0; p < program_.pravega.size(); ++p) {
      if (links_.pravega[p].zookeeper != resource) continue;
      clients.push_back(pods(model_.pravega[p].segment_store.workload, here));
      clients.push_back(pods(model_.pravega[p].controller.workload, here));
      add_job(names::kMetadataRemovalJob, program_.pravega[p].namespace_, here, clients);
      clients.push_back(admin_pod(program_.pravega[p], here));
    }
    NetworkPolicyModel& policy = policy_of(workload);
    const std::vector<NetworkPolicyPeer>& listed = value_or_empty(resource->spec.network_policy_peers);
    for (const NetworkPolicyPeer& peer : listed) clients.push_back(listed_peer(peer));
    // A Service that is exposed outside the cluster accepts any client, unless the user lists the clients.
    const bool is_outside = !model.external_services.empty() || !model.client.type.empty();
    if (is_outside && listed.empty() && is_complete()) clients.clear();
    const Peers members = {pods(workload, here)};
    policy.ingress = {{clients, with_tunnels({tcp(ports.client)})}, {members, {tcp(ports.quorum), tcp(ports.leader_election)}}};
    if (ports.metrics != 0) add_scrapers(MetricsPort::harmless, ports.metrics, policy.ingress);
    if (!model.admin_server.type.empty()) policy.ingress.push_back({{}, {tcp(ports.admin_server)}});
    policy.egress.push_back({members, {tcp(ports.client), tcp(ports.quorum), tcp(ports.leader_election)}});
  }

  void bookkeeper(std::size_t i) {
    const BookkeeperResource& resource = program_.bookkeeper[i];
    BookieModel& model = first_set(i);
    WorkloadModel& workload = model.workload;
    const std::string_view here = workload.namespace_;
    Peers clients = {pods(workload, here)};
    if (model.auto_recovery) clients.push_back(pods(*model.auto_recovery, here));
    for (std::size_t p = 0; p < program_.pravega.size(); ++p) {
      if (links_.pravega[p].bookkeeper == &resource) {
        clients.push_back(pods(model_.pravega[p].segment_store.workload, here));
        clients.push_back(admin_pod(program_.pravega[p], here));
      }
    }
    NetworkPolicyModel& policy = policy_of(workload);
    Peers jobs;
    add_job(names::kBookieDecommissionJob, workload.namespace_, here, jobs);
    Ports job_ports = {tcp(model.port)};
    if (model.http_port) job_ports.push_back(tcp(*model.http_port));
    policy.ingress = {{clients, with_tunnels({tcp(model.port)})}, {std::move(jobs), with_tunnels(std::move(job_ports))}};
    const bool has_scrapers = is_complete() && is_scraped(resource.spec.metrics);
    if (has_scrapers) add_scrapers(MetricsPort::sensitive, model.http_port.value_or(0), policy.ingress);
    policy.egress.push_back({{pods(workload, here)}, {tcp(model.port)}});
    add_zookeeper(links_.bookkeeper[i].zookeeper, resource.spec.zookeeper_uri, here, policy.egress);
    if (!model.auto_recovery) return;

    // AutoRecovery makes the same connections as a bookie, and only Prometheus connects to it.
    NetworkPolicyModel& recovery = policy_of(*model.auto_recovery);
    recovery.egress = policy.egress;
    if (has_scrapers) add_scrapers(MetricsPort::sensitive, model.http_port.value_or(0), recovery.ingress);
  }

  void segment_store(std::size_t i) {
    const PravegaResource& resource = program_.pravega[i];
    const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
    SegmentStoreModel& model = model_.pravega[i].segment_store;
    const ControllerModel& controller = model_.pravega[i].controller;
    const std::string_view here = model.workload.namespace_;
    const bool is_outside = !model.external_services.empty();
    NetworkPolicyModel& policy = policy_of(model.workload);
    policy.ingress = {{clients(i, is_outside), with_tunnels({tcp(model.port)})}};
    if (model.rest_port) add_scrapers(MetricsPort::sensitive, *model.rest_port, policy.ingress);
    policy.egress.push_back({{pods(controller.workload, here)}, {tcp(controller.grpc_port)}});
    add_segment_stores(model, here, policy.egress);
    add_bookies(i, here, policy.egress);
    add_zookeeper(links_.pravega[i].zookeeper, resource.spec.zookeeper_uri, here, policy.egress);
    // effective/policies.h allows the storage and the metrics server. The connections of a custom binding are not known.
    if (value_or_empty(pravega.longterm_storage).custom) policy.egress.push_back({});
    if (!is_outside) return;
    Peers usual;
    for (const AddressRange& range : platform_.api_server) {
      NetworkPeerModel peer = {"", false, {}, range.cidr};
      if (range.port) {
        policy.egress.push_back({{std::move(peer)}, {tcp(*range.port)}});
      } else {
        usual.push_back(std::move(peer));
      }
    }
    if (!usual.empty()) policy.egress.push_back({usual, {tcp(kHttps), tcp(kApiServer)}});
  }

  void controller(std::size_t i) {
    const PravegaResource& resource = program_.pravega[i];
    ControllerModel& model = model_.pravega[i].controller;
    const std::string_view here = model.workload.namespace_;
    NetworkPolicyModel& policy = policy_of(model.workload);
    policy.ingress = {{clients(i, model.external_service.has_value()), with_tunnels({tcp(model.rest_port), tcp(model.grpc_port)})}};
    if (is_complete() && is_scraped(value_or_empty(resource.spec.pravega).metrics))
      add_scrapers(MetricsPort::sensitive, model.rest_port, policy.ingress);
    if (!model.peer_service.empty()) policy.egress.push_back({{pods(model.workload, here)}, {tcp(model.rest_port)}});
    add_segment_stores(model_.pravega[i].segment_store, here, policy.egress);
    add_zookeeper(links_.pravega[i].zookeeper, resource.spec.zookeeper_uri, here, policy.egress);
  }

 private:
  [[nodiscard]] bool is_complete() const { return platform_.network_policies == NetworkPolicies::complete; }

  [[nodiscard]] Ports with_tunnels(Ports ports) const {
    for (NetworkPortModel& tunnel : tunnel_ports(platform_)) ports.push_back(std::move(tunnel));
    return ports;
  }

  // Without a list, the clients are the pods of the same namespace. effective/default_clients.h opens a cluster that has authentication.
  [[nodiscard]] Peers clients(std::size_t i, bool from_outside) const {
    const PravegaModel& pravega = model_.pravega[i];
    if (!platform_.client_peers && from_outside) return {};
    const std::string& here = pravega.controller.workload.namespace_;
    Peers out = {pods(pravega.controller.workload, here), pods(pravega.segment_store.workload, here)};
    add_job(names::kStreamCheckJob, here, here, out);
    out.push_back(admin_pod(program_.pravega[i], here));
    if (!platform_.client_peers) out.emplace_back();
    for (const NetworkPolicyPeer& peer : value_or_empty(platform_.client_peers)) out.push_back(listed_peer(peer));
    return out;
  }

  void add_scrapers(MetricsPort kind, std::int32_t port, Rules& ingress) const {
    Peers peers = scrapers(platform_, kind);
    if (!peers.empty()) ingress.push_back({std::move(peers), {tcp(port)}});  // A rule without peers would allow everyone.
  }

  // The first set stands for all sets of a cluster: they share their labels, and their policy is made with it.
  BookieModel& first_set(std::size_t i) { return *first_sets_.at(program_.bookkeeper[i].document); }
  const WorkloadModel& bookies(std::size_t i) { return first_set(i).workload; }

  // With external access they publish an address outside, to one another and to the controller too.
  static void add_segment_stores(const SegmentStoreModel& model, std::string_view here, Rules& egress) {
    Ports ports = {tcp(model.port)};
    if (model.external_services.empty()) {
      egress.push_back({{pods(model.workload, here)}, ports});
      return;
    }
    if (model.external_services.front().type == "NodePort") {
      egress.push_back({});  // the port is the node's choice
      return;
    }
    for (const ExternalServiceModel& service : model.external_services) {
      if (service.port != model.port) ports.push_back(tcp(service.port));
    }
    egress.push_back({{}, ports});
  }

  void add_bookies(std::size_t pravega, std::string_view here, Rules& egress) {
    const BookkeeperResource* linked = links_.pravega[pravega].bookkeeper;
    if (linked == nullptr) {
      const Ports ports = ports_of(program_.pravega[pravega].spec.bookkeeper_uri, kBookiePort);
      egress.push_back({{}, ports.empty() ? Ports{tcp(kBookiePort)} : ports});
      return;
    }
    const auto index = static_cast<std::size_t>(linked - program_.bookkeeper.data());
    const BookieModel& set = first_set(index);
    egress.push_back({{pods(set.workload, here)}, {tcp(set.port)}});
  }

  void add_zookeeper(const ZookeeperResource* linked, const std::optional<std::string>& uri, std::string_view here, Rules& egress) {
    if (linked == nullptr) {
      const Ports ports = ports_of(uri, kZookeeperClientPort);
      egress.push_back({{}, ports.empty() ? Ports{tcp(kZookeeperClientPort)} : ports});
      return;
    }
    const ZookeeperModel& model = model_.zookeeper[static_cast<std::size_t>(linked - program_.zookeeper.data())];
    egress.push_back({{pods(model.workload, here)}, {tcp(zookeeper_ports(model.ports).client)}});
  }

  const Program& program_;
  const Links& links_;
  const Platform& platform_;
  Model& model_;
  std::map<const Document*, BookieModel*> first_sets_;  // by the resources of the bookies
};

}  // namespace

void resolve_network(const Program& program, const Links& links, const Platform& platform, Model& model) {
  Network network(program, links, platform, model);
  for (std::size_t i = 0; i < program.zookeeper.size(); ++i) network.zookeeper(i);
  for (std::size_t i = 0; i < program.bookkeeper.size(); ++i) network.bookkeeper(i);
  for (std::size_t i = 0; i < program.pravega.size(); ++i) {
    network.segment_store(i);
    network.controller(i);
  }
}

void resolve_policies(const Program& program, const Links& links, const Platform& platform, Model& model) {
  const bool is_disabled = platform.network_policies == NetworkPolicies::none;
  if (is_disabled && !platform.protects_servers()) return;
  resolve_network(program, links, platform, model);
  const bool is_default = platform.network_policies == NetworkPolicies::by_default;
  for_each_workload(model, [&](Component component, WorkloadModel& workload) {
    if (is_disabled && component != Component::zookeeper && component != Component::bookie) workload.network_policy.reset();
    if (!workload.network_policy) return;
    NetworkPolicyModel& policy = *workload.network_policy;
    policy.is_inactive = is_disabled;
    select_all_bookies(policy.ingress);
    select_all_bookies(policy.egress);
    if (admits_mesh(platform, Mesh::istio))
      policy.ingress.push_back({{NetworkPeerModel{"", false, {}, std::string(kIstioProbeSource)}}, {}});
    if (is_default) {
      policy.egress.clear();
    } else if (platform.mesh != Mesh::none) {
      allow_mesh_egress(platform, policy.egress);
    }
  });
}

std::int32_t tunnel_port(Mesh mesh) { return mesh == Mesh::istio ? kIstioTunnel : kLinkerdTunnel; }

std::vector<NetworkPortModel> tunnel_ports(const Platform& platform) {
  Ports out;
  for (const Mesh mesh : {Mesh::linkerd, Mesh::istio}) {
    if (admits_mesh(platform, mesh)) out.push_back(tcp(tunnel_port(mesh)));
  }
  return out;
}

std::vector<NetworkPeerModel> scrapers(const Platform& platform, MetricsPort port) {
  Peers out;
  for (const NetworkPolicyPeer& peer : value_or_empty(platform.metrics_peers)) out.push_back(listed_peer(peer));
  if (platform.metrics_peers) return out;
  if (port == MetricsPort::harmless) return {any_namespace()};
  NetworkPeerModel prometheus;
  prometheus.pods = {{"app.kubernetes.io/name", "prometheus"}};
  return {monitoring_namespaces(), prometheus};
}

}  // namespace pvg
