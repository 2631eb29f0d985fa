#include "effective/graph_rules.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <set>
#include <tuple>

#include "graph/audit_addresses.h"
#include "graph/audit_pod.h"
#include "graph/budgets.h"
#include "graph/write_node.h"
#include "model/container_references.h"
#include "program/metadata.h"
#include "resolve/network.h"
#include "resources/limits.h"
#include "resources/object_names.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

std::string_view used_account(const kube::PodTemplate& pod) {
  const std::string_view name = pod.merged.is_null() ? pod.spec.service_account_name : at(pod.merged, "spec").text_at("serviceAccountName");
  return name.empty() ? "default" : name;
}

bool allows_get(const Value& role, std::string_view resource, std::string_view name) {
  const auto lists = [](const Value& list, std::string_view item) { return std::ranges::count(items(list), Value(item)) > 0; };
  return std::ranges::any_of(items(at(role, "rules")), [&](const Value& rule) {
    const auto covers = [&](std::string_view key, std::string_view item) {
      return lists(at(rule, key), item) || lists(at(rule, key), "*");
    };
    const Value& names = at(rule, "resourceNames");
    return covers("verbs", "get") && covers("resources", resource) && (names.empty() || lists(names, name));
  });
}

std::string_view purpose_text(Purpose purpose) {
  switch (purpose) {
    case Purpose::dns: return "DNS";
    case Purpose::zookeeper: return "ZooKeeper";
    case Purpose::storage: return "long-term storage";
    case Purpose::metrics: return "the metrics server";
    case Purpose::proxy: return "the proxy";
    case Purpose::api_server: return "the Kubernetes API server";
    default: return "a server outside the input";
  }
}

// Checks the images, and the references to containers.
// Sidecars that a webhook injects are not known here, so a missing container is only a warning.
void check_containers(const kube::PodTemplate& pod, detail::Findings& findings) {
  const kube::PodSpec merged = detail::pod_view(at(pod.merged, "spec"));
  const kube::PodSpec& spec = pod.merged.is_null() ? pod.spec : merged;
  std::vector<std::string> names;
  std::vector<const Value*> references;
  const auto collect = [&](const auto& part) {
    if (const Value* written = std::get_if<Value>(&part)) std::ranges::copy(resource_references(*written), std::back_inserter(references));
  };
  for (const auto* list : {&spec.containers, &spec.init_containers}) {
    for (const kube::OrUser<kube::Container>& container : *list) {
      detail::audit_image(container, findings);
      const auto* generated = std::get_if<kube::Container>(&container);
      names.emplace_back(generated != nullptr ? std::string_view(generated->name) : std::get<Value>(container).text_at("name"));
      collect(container);
      if (generated != nullptr) std::ranges::for_each(generated->env, collect);
    }
  }
  std::ranges::for_each(spec.volumes, collect);
  const auto check = [&](std::string_view name, const detail::PathOf& path, std::string_view effect) {
    if (name.empty() || std::ranges::count(names, name) > 0) return;
    findings.warning(Code::refused_value, path(),
                     concat({"the pods of ", findings.object_text(), " have no container ", quoted(name), ", so ", effect}),
                     concat({"use one of their containers (", join(names, ", "), "); if a webhook injects this one, waive this warning"}));
  };
  for (const Value* reference : references) {
    check(reference->text_at("containerName"), [&] { return findings.path_to(*reference, "containerName"); }, "they do not start");
  }
  const auto check_annotation = [&](std::string_view key) {
    check(annotated_container(key), [&] { return findings.path_to_key(key); }, "this profile is rejected or ignored");
  };
  for (const auto& annotation : pod.metadata.annotations) check_annotation(annotation.first);
  for (const Member& annotation : members(at(pod.merged, {"metadata", "annotations"}))) {
    if (!pod.metadata.annotations.contains(annotation.key)) check_annotation(annotation.key);
  }
}

// The AWS SDK asks the node's metadata service last, after these sources.
bool needs_node_credentials(const ServerConfig& store) {
  if (store.storage.type != "S3" || !store.is_enabled("s3.connect.config.assumeRole.enable") || !store.unread.empty()) return false;
  const Setting key = store.property_or_default("s3.connect.config.access.key");
  const auto is_set = [&](std::string_view variable) { return store.variable(variable) != nullptr; };
  constexpr auto kVariables =
      std::to_array<std::string_view>({"AWS_ACCESS_KEY_ID", "AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_PROFILE", "AWS_CONFIG_FILE",
                                       "AWS_SHARED_CREDENTIALS_FILE", "AWS_CONTAINER_CREDENTIALS_FULL_URI"});
  return key.known && key.value.empty() && std::ranges::none_of(kVariables, is_set) &&
         store.system_property("aws.webIdentityTokenFile").empty();
}

Mesh requested_mesh(const Value& pod_metadata) {
  for (const std::string_view kind : {"labels", "annotations"}) {
    const Value& entries = at(pod_metadata, kind);
    if (entries.text_at("sidecar.istio.io/inject") == "true" || entries.text_at("sidecar.istio.io/nativeSidecar") == "true" ||
        entries.text_at("istio.io/dataplane-mode") == "ambient")
      return Mesh::istio;
    if (entries.text_at("linkerd.io/inject") == "enabled" ||
        entries.text_at("config.alpha.linkerd.io/proxy-enable-native-sidecar") == "true")
      return Mesh::linkerd;
  }
  return Mesh::none;
}

bool has_tunnel(const Value& policy_spec, Mesh mesh) {
  return std::ranges::any_of(items(at(policy_spec, "egress")), [&](const Value& rule) {
    return std::ranges::any_of(items(at(rule, "ports")),
                               [&](const Value& port) { return integer_at(port, {"port"}) == tunnel_port(mesh); });
  });
}

class GraphRules {
 public:
  GraphRules(const Graph& graph, RenderedServers& servers, Mode mode, Diagnostics& diagnostics)
      : graph_(graph), servers_(servers), mode_(mode), diagnostics_(diagnostics) {}

  void check_objects() {
    for (const Node& node : graph_.nodes) {
      detail::Findings findings(node, mode_, diagnostics_);
      if (const kube::PodTemplate* pod = pod_template_of(node)) check_containers(*pod, findings);
      audit_addresses(node, findings);
      if (node.component == Component::segment_store && node.role == Role::workload) check_node_credentials(node);
      if (node.role == Role::network_policy && node.overlaid.is_null()) check_mesh(node);
      const bool is_edited_workload = !node.overlaid.is_null() && node.role == Role::workload;
      if (is_edited_workload) check_references(node);
      if (is_edited_workload && node.component == Component::zookeeper) check_ensemble_size(node);
      if (node.role == Role::autoscaler && node.component == Component::segment_store) autoscalers_.emplace(node.origin, &node);
      if (const auto* service = std::get_if<kube::Service>(&node.object)) check_selector(node, service->selector);
      if (const auto* budget = std::get_if<kube::PodDisruptionBudget>(&node.object)) check_selector(node, budget->selector);
      if (node.component == Component::segment_store && node.role == Role::external_service) exposed_.insert(node.origin);
    }
    if (exposed_.empty()) return;
    for (const Node& node : graph_.nodes) {
      if (node.component == Component::segment_store && node.role == Role::workload && exposed_.contains(node.origin))
        check_published(node);
    }
  }

  void report(const BlockedFlow& blocked) {
    const Flow& flow = blocked.flow;
    const std::string port =
        flow.connection.port == 0 ? "" : concat({" on port ", std::to_string(flow.connection.port), "/", flow.connection.protocol});
    if (blocked.policy == nullptr) {
      return warn(*flow.service, Code::broken_edge,
                  concat({node_title(*flow.from), " connects to ", node_title(*flow.service), port,
                          ", but that Service does not forward this port to a pod"}),
                  "change the port of the Service and the address in the server's configuration together");
    }
    const std::string target = flow.to != nullptr ? node_title(*flow.to) : std::string(purpose_text(flow.connection.purpose));
    const std::string message =
        concat({node_title(*blocked.policy), " blocks the connections from ", node_title(*flow.from), " to ", target, port});
    if (const Node* server = blocked.on_host_network; server != nullptr && blocked.policy->overlaid.is_null()) {
      if (!on_host_network_.insert(server).second) return;
      detail::Findings findings(*server, mode_, diagnostics_);
      return findings.error(
          Code::unlisted_nodes, findings.path_to_key("hostNetwork"),
          concat({"with hostNetwork, the pods of ", node_title(*server), " have the addresses of their nodes, so ", message}),
          "set spec.networkPolicy.nodes in the RenderConfig to the address ranges of your nodes, such as [10.0.0.0/16]; or remove "
          "hostNetwork");
    }
    if (blocked.policy->overlaid.is_null()) {
      return warn(*flow.from, Code::blocked_connection, message + ", unless both are applied to the same namespace",
                  "set metadata.namespace, or pass --namespace");
    }
    warn(*blocked.policy, Code::blocked_connection, message,
         concat({"add a rule to its spec.", blocked.is_ingress ? "ingress" : "egress",
                 "; if a policy outside the input allows them, waive this warning"}));
  }

 private:
  void warn(const Node& node, Code code, std::string message, std::string hint) {
    detail::Findings(node, mode_, diagnostics_).warning(code, {"metadata", "name"}, std::move(message), std::move(hint));
  }

  // Returns the objects of this kind and name, by namespace.
  const std::map<std::string_view, const Node*>& named(std::string_view kind, std::string_view name) {
    if (by_name_.empty()) {
      for (const Node& node : graph_.nodes) {
        const kube::ObjectMeta& meta = kube::metadata(node.object);
        by_name_[concat({kube::kind(node.object), "/", meta.name})].emplace(meta.namespace_, &node);
      }
    }
    return by_name_[concat({kind, "/", name})];
  }

  // Only an overlay can move a workload away from its objects. broken_edges() reports those that it has removed.
  void check_references(const Node& workload) {
    for_each_reference(workload.overlaid, kube::metadata(workload.object).namespace_, [&](const Reference& one) {
      const bool is_needed = one.type == EdgeType::mounts || one.type == EdgeType::reads || one.type == EdgeType::runs_as;
      if (!is_needed || one.is_optional) return;
      const auto& found = named(one.kind, one.name);
      if (found.contains(one.namespace_) ||
          std::ranges::none_of(found, [&](const auto& entry) { return entry.second->origin == workload.origin; }))
        return;
      warn(workload, Code::broken_edge,
           concat({node_title(workload), " needs ", one.kind, "/", one.name, ", which is rendered only in another namespace"}),
           "set metadata.namespace of the custom resource, so that all of its objects move together");
    });
  }

  // The members, their clients and the size Job all get the size of the ensemble from the custom resource.
  void check_ensemble_size(const Node& workload) {
    constexpr std::int64_t kDefaultSize = 3;
    const auto* set = std::get_if<kube::StatefulSet>(&workload.object);
    if (set == nullptr || set->metadata.name != at(workload.origin->root, "metadata").text_at("name")) return;
    const std::int64_t written = integer_at(workload.origin->root, {"spec", "replicas"});
    const std::int64_t size = written > 0 ? written : kDefaultSize;
    const std::int64_t replicas = set->replicas.value_or(0);
    if (replicas == 0 || replicas == size) return;
    warn(workload, Code::broken_edge,
         concat({"the replica count of ", node_title(workload), " is ", std::to_string(replicas),
                 ", but its member lists are generated for an ensemble of ", std::to_string(size)}),
         "set the count in spec.replicas of the ZookeeperCluster");
  }

  // A pod template can replace a label that the workload's own selector lacks. broken_edges() reports the same mistake in an overlay.
  void check_selector(const Node& node, const TextMap& selector) {
    if (!node.overlaid.is_null() || node.role == Role::external_service || mode_ != Mode::hardened) return;
    for (const Node* workload : servers_.workloads_of(node.origin, node.component)) {
      const auto* set = std::get_if<kube::StatefulSet>(&workload->object);
      if (set == nullptr || set->pod.merged.is_null() || !workload->overlaid.is_null()) continue;
      for (const auto& [key, value] : selector) {
        if (set->selector.contains(key) || at(set->pod.merged, {"metadata", "labels"}).text_at(key) == value) continue;
        warn(node, Code::broken_edge, concat({node_title(node), " does not select the pods of ", node_title(*workload)}),
             concat({"remove the label ", quoted(key), " from the pod template"}));
      }
    }
  }

  // No policy opens the metadata service, because it would give the node's permissions to the pods. A ServiceAccount that
  // is not generated can have a role.
  void check_node_credentials(const Node& workload) {
    const kube::PodTemplate* pod = pod_template_of(workload);
    if (!servers_.restricts_egress() || pod == nullptr) return;
    const std::shared_ptr<const RenderedServer> server = servers_.read(workload);
    if (!server || !needs_node_credentials(server->config)) return;
    const Node* account = generated(workload, "ServiceAccount", used_account(*pod));
    const auto is_role = [](const auto& annotation) { return annotation.first.ends_with("/role-arn"); };
    if (account == nullptr || std::ranges::any_of(kube::metadata(account->object).annotations, is_role)) return;
    detail::Findings findings(workload, mode_, diagnostics_);
    findings.warning(
        Code::blocked_connection, findings.path_to_key("longtermStorage"),
        "the segment stores need the node's AWS credentials to assume the S3 role, but their NetworkPolicy blocks the instance "
        "metadata service, so no segment container starts",
        "set s3.credentialsSecret, or annotate their ServiceAccount with eks.amazonaws.com/role-arn; or allow 169.254.169.254/32 on "
        "port 80 in your own NetworkPolicy, and waive this warning");
  }

  // A mesh can also inject its sidecars into a whole namespace, which the input does not show.
  void check_mesh(const Node& policy) {
    const Value& spec = std::get<kube::OtherObject>(policy.object).spec;
    const std::vector<const Node*> workloads = servers_.workloads_of(policy.origin, policy.component);
    if (at(spec, "egress").empty() || workloads.empty() || with_blocked_mesh_.contains(policy.origin)) return;
    const Mesh mesh = requested_mesh(at(tree_of(*workloads.front()), {"spec", "template", "metadata"}));
    if (mesh == Mesh::none || has_tunnel(spec, mesh)) return;
    with_blocked_mesh_.insert(policy.origin);
    warn(policy, Code::blocked_connection,
         concat(
             {"the pods of ", node_title(*workloads.front()), " join a service mesh, but ", node_title(policy), " blocks its connections"}),
         concat({"set spec.networkPolicy.mesh to ", mesh == Mesh::istio ? "istio" : "linkerd",
                 " in the RenderConfig; if your own NetworkPolicy allows these connections, waive this warning"}));
  }

  // A segment store reads its published address from the Service that has the name of its pod.
  void check_published(const Node& workload) {
    const auto* set = std::get_if<kube::StatefulSet>(&workload.object);
    const bool has_overlays = !graph_.generated_sources.empty();
    if (set == nullptr || (set->pod.merged.is_null() && !has_overlays)) return;
    const std::shared_ptr<const RenderedServer> server = servers_.read(workload);
    if (!server || !server->config.external_access) return;
    const Node* autoscaler = autoscalers_.contains(workload.origin) ? autoscalers_.at(workload.origin) : nullptr;
    const std::int64_t most = autoscaler == nullptr ? 0 : integer_at(tree_of(*autoscaler), {"spec", "maxReplicas"});
    const std::int64_t count = std::min(std::max<std::int64_t>(set->replicas.value_or(1), most), limits::kReplicas);
    const bool is_edited = !workload.overlaid.is_null() || (autoscaler != nullptr && !autoscaler->overlaid.is_null());
    const std::string_view field =
        autoscaler == nullptr ? "spec.pravega.segmentStoreReplicas" : "spec.autoscaling.segmentStore.max of the RenderConfig";
    std::string pod;
    for (std::int32_t ordinal = 0; ordinal < count; ++ordinal) {
      pod = names::pod(set->metadata.name, ordinal);
      if (!is_edited || named("Service", pod).contains(set->metadata.namespace_)) continue;
      return warn(workload, Code::broken_edge,
                  concat({"the segment store ", pod, " has no external Service, so it has no address to publish"}),
                  concat({"set the count in ", field, ", which also generates the Services and their RBAC permissions"}));
    }
    if (mode_ == Mode::hardened && count > 0) check_permissions(workload, *set, pod);
  }

  void check_permissions(const Node& workload, const kube::StatefulSet& set, const std::string& last_pod) {
    constexpr std::string_view kEffect = ", so the segment stores cannot read their external addresses";
    if (at(set.pod.merged, {"spec", "automountServiceAccountToken"}) == Value(false)) {
      warn(workload, Code::missing_permission, concat({node_title(workload), " mounts no ServiceAccount token", kEffect}),
           "remove automountServiceAccountToken from the pod template");
    }
    const std::string_view account = used_account(set.pod);
    const auto is_used = [&](const Value& subject) {
      const bool has_namespace = subject.find("namespace") == nullptr || subject.text_at("namespace") == set.metadata.namespace_;
      return subject.text_at("kind") != "ServiceAccount" || (subject.text_at("name") == account && has_namespace);
    };
    const std::string_view cluster = at(workload.origin->root, "metadata").text_at("name");
    const std::string name = names::segment_store_account(cluster);
    const Node* local = generated(workload, "RoleBinding", name);
    if (local != nullptr && kube::metadata(local->object).namespace_ != set.metadata.namespace_) {
      warn(*local, Code::missing_permission, concat({node_title(*local), " is in another namespace", kEffect}),
           "set metadata.namespace of the custom resource, so that all of its objects move together");
    }
    const std::string cluster_role = names::segment_store_cluster_role(set.metadata.namespace_, cluster);
    for (const Node* binding : {local, generated(workload, "ClusterRoleBinding", cluster_role)}) {
      if (binding == nullptr || std::ranges::any_of(items(at(tree_of(*binding), "subjects")), is_used)) continue;
      warn(*binding, Code::missing_permission, concat({node_title(*binding), " does not name ServiceAccount ", quoted(account), kEffect}),
           "add that ServiceAccount to the subjects, or set it in spec.pravega.segmentStoreServiceAccountName");
    }
    for (const auto& [role, resource] :
         {std::pair(generated(workload, "Role", name), "services"), {generated(workload, "ClusterRole", cluster_role), "nodes"}}) {
      if (role == nullptr || allows_get(tree_of(*role), resource, last_pod)) continue;
      warn(role->overlaid.is_null() ? workload : *role, Code::missing_permission,
           concat({node_title(*role), " does not let ", last_pod, " get ", resource, ", so that pod cannot read its external address"}),
           role->overlaid.is_null() ? "set the count in spec.pravega.segmentStoreReplicas" : "keep the generated rules in the overlay");
    }
  }

  // Returns the object of the workload's custom resource, in any namespace.
  const Node* generated(const Node& workload, std::string_view kind, std::string_view name) {
    const auto& found = named(kind, name);
    const auto here = found.find(kube::metadata(workload.object).namespace_);
    if (here != found.end()) return here->second;
    const auto moved = std::ranges::find(found, workload.origin, [](const auto& entry) { return entry.second->origin; });
    return moved == found.end() ? nullptr : moved->second;
  }

  const Graph& graph_;
  RenderedServers& servers_;
  Mode mode_;
  Diagnostics& diagnostics_;
  std::set<const Document*> exposed_;
  std::set<const Document*> with_blocked_mesh_;
  std::set<const Node*> on_host_network_;
  std::map<const Document*, const Node*> autoscalers_;  // Those of the segment stores.
  std::map<std::string, std::map<std::string_view, const Node*>> by_name_;
};

}  // namespace

void bind_used_accounts(Graph& graph, const RenderedServers& servers) {
  for (Node& node : graph.nodes) {
    if (node.role != Role::permission_binding) continue;
    const std::vector<const Node*> users = servers.workloads_of(node.origin, node.component);
    const kube::PodTemplate* pod = users.empty() ? nullptr : pod_template_of(*users.front());
    if (pod == nullptr) continue;
    if (auto* binding = std::get_if<kube::RoleBinding>(&node.object)) binding->account = used_account(*pod);
    if (auto* binding = std::get_if<kube::ClusterRoleBinding>(&node.object)) binding->account = used_account(*pod);
  }
}

void check_graph(const Graph& graph, RenderedServers& servers, const std::vector<BlockedFlow>& blocked, Mode mode,
                 Diagnostics& diagnostics) {
  check_budgets(graph, mode, diagnostics);
  if (diagnostics.has_errors()) return;  // The other findings would mostly repeat an error in an object.
  GraphRules rules(graph, servers, mode, diagnostics);
  rules.check_objects();
  for (const BlockedFlow& flow : blocked) rules.report(flow);
}

}  // namespace pvg::effective
