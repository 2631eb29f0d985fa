#include "plan/first_policy.h"

#include <algorithm>
#include <string>

#include "compare/workload_change.h"
#include "live/views.h"
#include "model/placement.h"
#include "operations/steps.h"
#include "plan/bookie_heirs.h"
#include "plan/references.h"
#include "plan/teardown_checks.h"
#include "text/trim.h"

namespace pvg {

namespace {

const Value& labels_of_pods(const ComparedObject& object) {
  return object.kind == ObjectKind::pod ? ObjectView(object).labels() : WorkloadView(object).pod_template().labels();
}

// Returns a rendered StatefulSet whose pods the policy is generated for, if that StatefulSet already exists.
const ComparedObject* running_servers(const ComparedObject& policy, const RolloutInput& input) {
  const auto found = std::ranges::find_if(input.after, [&](const ComparedObject& set) {
    return set.kind == ObjectKind::stateful_set && set.node->origin == policy.node->origin &&
           set.node->component == policy.node->component && std::ranges::any_of(input.before, [&](const ComparedObject& old) {
             return old.name == set.name && object_key(old) == object_key(set);
           });
  });
  return found == input.after.end() ? nullptr : &*found;
}

bool restricts_ingress(const ComparedObject& policy, const ComparedObject& servers) {
  if (policy.kind != ObjectKind::network_policy || policy.namespace_ != servers.namespace_) return false;
  const Value::List& types = items(at(policy.tree, {"spec", "policyTypes"}));
  return (types.empty() || std::ranges::count(types, Value("Ingress")) > 0) &&
         placement::selects(at(policy.tree, {"spec", "podSelector"}), labels_of_pods(servers));
}

// The plan does not read the labels of namespaces, so it trusts a selector that needs them.
bool selects_namespace(const Value& selector, const std::string& name) {
  constexpr std::string_view kName = "kubernetes.io/metadata.name";
  const bool needs_labels =
      std::ranges::any_of(members(at(selector, "matchLabels")), [&](const Member& label) { return label.key != kName; }) ||
      std::ranges::any_of(items(at(selector, "matchExpressions")), [&](const Value& one) { return one.text_at("key") != kName; });
  return needs_labels || placement::selects(selector, Value::map({{kName, name}}));
}

bool policy_admits(const ComparedObject& policy, const ComparedObject& user, const std::string& port) {
  const auto is_used_port = [&](const Value& one) {
    const bool is_one_number = at(one, "port").kind() == Kind::integer && one.find("endPort") == nullptr;
    return !is_one_number || std::to_string(integer_at(one, {"port"})) == port;
  };
  const Value& pod = user.kind == ObjectKind::pod ? user.tree : WorkloadView(user).pod_template().tree();
  const auto selects_user = [&](const Value& peer) {
    // The plan does not read the addresses of the nodes, so it trusts any range.
    if (at(pod, {"spec", "hostNetwork"}) == Value(true)) return peer.find("ipBlock") != nullptr;
    const Value& namespaces = at(peer, "namespaceSelector");
    const bool has_namespace = namespaces.is_null() ? user.namespace_ == policy.namespace_ : selects_namespace(namespaces, user.namespace_);
    const Value& pods = at(peer, "podSelector");
    return peer.find("ipBlock") == nullptr && has_namespace && (pods.is_null() || placement::selects(pods, labels_of_pods(user)));
  };
  return std::ranges::any_of(items(at(policy.tree, {"spec", "ingress"})), [&](const Value& rule) {
    const Value::List& ports = items(at(rule, "ports"));
    const Value::List& peers = items(at(rule, "from"));
    return (ports.empty() || std::ranges::any_of(ports, is_used_port)) && (peers.empty() || std::ranges::any_of(peers, selects_user));
  });
}

// The pods of a workload or a Job are found through that object.
bool is_running_client(const ComparedObject& object) {
  if (object.kind != ObjectKind::pod) return can_use_objects(object) && replicas_of(object) != 0;

  const auto is_listed_kind = [](const Value& owner) {
    return owner.text_at("kind") == ObjectKind::stateful_set || owner.text_at("kind") == "ReplicaSet" ||
           owner.text_at("kind") == ObjectKind::job;
  };
  return !PodView(object).has_ended() && labels_of_pods(object).text_at("app.kubernetes.io/managed-by") != "pravegagen" &&
         std::ranges::none_of(ObjectView(object).owners(), is_listed_kind);
}

std::vector<std::string> blocked_users(const ComparedObject& policy, const ComparedObject& servers, const RolloutInput& input) {
  const UserSearch search(servers, input.after, input.state);
  const ObjectIndex before(input.before);
  std::vector<std::string> out;
  for (const ComparedObject& user : input.state) {
    if (!is_running_client(user) || before.find(user) != nullptr) continue;
    const auto is_blocked = [&](const std::string& port) { return !port.empty() && !policy_admits(policy, user, port); };
    if (std::ranges::any_of(search.used_ports(user), is_blocked)) out.push_back(title_of(user));
  }
  return out;
}

}  // namespace

std::vector<ComparedObject> first_policies(const RolloutInput& input) {
  std::vector<ComparedObject> out;
  if (input.state.empty() || input.before.empty()) return out;
  const ObjectIndex after(input.after);
  for (const ObjectDifference& difference : input.differences) {
    if (difference.kind == ChangeKind::removed || difference.object.kind != ObjectKind::network_policy) continue;
    const ComparedObject& policy = *after.find(difference.object);
    const bool is_internal = policy.node->component == Component::zookeeper || policy.node->component == Component::bookie;
    const ComparedObject* servers = is_internal ? running_servers(policy, input) : nullptr;
    if (servers == nullptr || !restricts_ingress(policy, *servers)) continue;
    // The generated policies are in `before`, and the user's own are in `state`.
    const auto is_restricting = [&](const ComparedObject& live) { return restricts_ingress(live, *servers); };
    if (std::ranges::none_of(input.before, is_restricting) && std::ranges::none_of(input.state, is_restricting)) out.push_back(policy);
  }
  return out;
}

void check_first_policies(const std::vector<ComparedObject>& policies, const RolloutInput& input, Stages& stages) {
  for (const ComparedObject& policy : policies) {
    const ComparedObject& servers = *running_servers(policy, input);
    const bool is_ensemble = policy.node->component == Component::zookeeper;
    const std::vector<std::string> users = blocked_users(policy, servers, input);
    if (users.empty()) {
      stages.notes.push_back(concat({title_of(policy), " is the first NetworkPolicy of these pods. If ",
                                     is_ensemble ? "an application outside the input uses ZooKeeper, list it in spec.networkPolicyPeers."
                                                 : "Prometheus scrapes them, list it in spec.networkPolicy.metrics of the RenderConfig."}));
      continue;
    }
    stages.blockers.push_back(
        {Risk::forbidden, Code::blocked_user, concat({cluster_of(servers).kind, "/", cluster_of(servers).name}),
         is_ensemble ? "spec.networkPolicyPeers" : "",
         concat({"the new ", title_of(policy), " would block these users, which are not in the input: ", join(users, ", ")}),
         concat({is_ensemble ? "select their pods in spec.networkPolicyPeers (with hostNetwork, their nodes)"
                             : "add their custom resources to the input",
                 ", or admit them in your own NetworkPolicy first, or set spec.networkPolicy.enabled to false in the RenderConfig"})});
  }
}

std::vector<Stage> postpone_first_policies(const std::vector<ComparedObject>& policies, std::vector<ClusterMetadata> metadata,
                                           const Platform& platform, RolloutInput& input) {
  std::vector<Stage> out;
  std::vector<const ComparedObject*> postponed;
  const TeardownInput search{input.after, std::move(metadata), false, &input.state, {}, platform};
  for (const ComparedObject& policy : policies) {
    if (policy.node->component != Component::zookeeper || !at(policy.node->origin->root, {"spec", "networkPolicyPeers"}).is_null())
      continue;
    const ComparedObject& ensemble = *running_servers(policy, input);
    const ComparedObject job = other_clusters_jobs({&ensemble}, search, GuardedStep::first_policy).front();
    Stage& stage = out.emplace_back();
    stage.title = "Close the ports of ZooKeeper \"" + ensemble.name + "\", unless another cluster uses it";
    steps::run_job(job, "lists the clusters under /pravega", std::chrono::minutes(30), stage.actions);
    stage.actions.push_back(steps::apply({&policy}));
    stage.actions.push_back(steps::remove(job));
    postponed.push_back(&policy);
  }
  for (const ComparedObject* policy : postponed) {
    std::erase_if(input.after, [&](const ComparedObject& one) { return object_key(one) == object_key(*policy); });
    std::erase_if(input.differences, [&](const ObjectDifference& one) { return object_key(one.object) == object_key(*policy); });
  }
  return out;
}

std::vector<Stage> delete_policies_first(RolloutInput& input) {
  const auto adds_workload = [](const ObjectDifference& one) { return one.kind == ChangeKind::added && is_workload(one.object); };
  if (std::ranges::none_of(input.differences, adds_workload)) return {};
  Stage stage;
  stage.title = "Delete the NetworkPolicies that would block the new pods";
  std::erase_if(input.differences, [&](const ObjectDifference& one) {
    const ComparedObject& policy = one.object;
    if (one.kind != ChangeKind::removed || is_policy_of_move(policy)) return false;
    const auto is_restricted = [&](const ComparedObject& servers) { return is_workload(servers) && restricts_ingress(policy, servers); };
    if (std::ranges::none_of(input.after, is_restricted)) return false;
    stage.actions.push_back(steps::remove(policy));
    return true;
  });
  if (stage.actions.empty()) return {};
  stage.disrupt("A pod without a NetworkPolicy accepts connections from every pod.");
  return {std::move(stage)};
}

}  // namespace pvg
