#include "graph/graph.h"

#include <algorithm>
#include <tuple>

#include "text/ascii.h"
#include "text/trim.h"

namespace pvg {

std::string_view role_text(Role role) {
  switch (role) {
    case Role::service_account: return "serviceAccount";
    case Role::permission: return "role";
    case Role::permission_binding: return "roleBinding";
    case Role::config_map: return "configMap";
    case Role::variables: return "variables";
    case Role::logging: return "logging";
    case Role::agent: return "agent";
    case Role::topology: return "topology";
    case Role::users: return "users";
    case Role::streams: return "streams";
    case Role::secret: return "secret";
    case Role::volume: return "volume";
    case Role::claim: return "claim";
    case Role::service: return "service";
    case Role::headless_service: return "headlessService";
    case Role::admin_service: return "adminService";
    case Role::external_service: return "externalService";
    case Role::disruption_budget: return "disruptionBudget";
    case Role::network_policy: return "networkPolicy";
    case Role::self_signed_issuer: return "selfSignedIssuer";
    case Role::ca: return "ca";
    case Role::issuer: return "issuer";
    case Role::certificate: return "certificate";
    case Role::autoscaler: return "autoscaler";
    case Role::size_job: return "sizeJob";
    case Role::workload: return "workload";
    case Role::streams_job: return "streamsJob";
    case Role::pod_monitor: return "podMonitor";
    case Role::alerts: return "alerts";
    case Role::dashboard: return "dashboard";
  }
  return {};
}

namespace {

// Accounts, configuration, claims, Services, policies, budgets, ZooKeeper's size, workloads, their scalers, streams, monitoring.
int rank(Role role) {
  switch (role) {
    case Role::service_account:
    case Role::permission:
    case Role::permission_binding: return 0;
    case Role::config_map:
    case Role::variables:
    case Role::topology:
    case Role::users:
    case Role::streams:
    case Role::secret:
    case Role::self_signed_issuer:
    case Role::ca:
    case Role::issuer:
    case Role::certificate:
    case Role::agent:
    case Role::logging: return 1;
    case Role::volume: return 2;
    case Role::claim: return 3;
    case Role::service:
    case Role::headless_service:
    case Role::admin_service:
    case Role::external_service: return 4;
    case Role::network_policy: return 5;
    case Role::disruption_budget: return 6;
    case Role::size_job: return 7;
    case Role::workload: return 8;
    case Role::autoscaler: return 9;
    case Role::streams_job: return 10;
    // Of kinds that a cluster may lack: at the end, so that all else is there when they are refused.
    case Role::pod_monitor:
    case Role::alerts:
    case Role::dashboard: return 11;
  }
  return 12;
}

// "pod-2" before "pod-10": numbers within names count as numbers, so that a longer list grows at its end.
bool natural_less(std::string_view a, std::string_view b) {
  const auto digits = [&](std::string_view text) {
    return static_cast<std::size_t>(std::find_if_not(text.begin(), text.end(), is_digit) - text.begin());
  };
  while (!a.empty() && !b.empty()) {
    const std::size_t a_digits = digits(a);
    const std::size_t b_digits = digits(b);
    if (a_digits != 0 && b_digits != 0) {
      if (a_digits != b_digits) return a_digits < b_digits;
      const int order = a.substr(0, a_digits).compare(b.substr(0, b_digits));
      if (order != 0) return order < 0;
      a.remove_prefix(a_digits);
      b.remove_prefix(b_digits);
    } else {
      if (a.front() != b.front()) return a.front() < b.front();
      a.remove_prefix(1);
      b.remove_prefix(1);
    }
  }
  return a.size() < b.size();
}

}  // namespace

std::string node_title(const Node& node) { return concat({kube::kind(node.object), "/", kube::metadata(node.object).name}); }

void order(Graph& graph) {
  graph.nodes.sort([](const Node& a, const Node& b) {
    const auto key = [](const Node& node) { return std::tuple(rank(node.role), node.component); };
    if (key(a) != key(b)) return key(a) < key(b);
    const kube::ObjectMeta& x = kube::metadata(a.object);
    const kube::ObjectMeta& y = kube::metadata(b.object);
    if (x.namespace_ != y.namespace_) return x.namespace_ < y.namespace_;
    return natural_less(x.name, y.name);
  });
}

}  // namespace pvg
