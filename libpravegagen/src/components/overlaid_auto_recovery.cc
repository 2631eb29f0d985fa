#include "components/overlaid_auto_recovery.h"

#include <algorithm>

#include "components/components.h"
#include "graph/object_view.h"
#include "graph/write_node.h"
#include "resolve/hardened_auto_recovery.h"
#include "resources/bookkeeper_cluster.h"

namespace pvg {

namespace {

Node* find_workload(Graph& graph, Component component, const WorkloadModel& workload) {
  const auto found = std::ranges::find_if(graph.nodes, [&](const Node& node) {
    const bool has_place = node.origin == workload.origin && node.component == component && node.role == Role::workload;
    return has_place && kube::metadata(node.object).name == workload.name;
  });
  return found == graph.nodes.end() ? nullptr : &*found;
}

// AutoRecovery inherits an overlay's changes to the bookies' pod template, unless an overlay has edited its own template.
void inherit_template(const BookieModel& bookies, Graph& graph) {
  const Node* set = find_workload(graph, Component::bookie, bookies.workload);
  Node* deployment = find_workload(graph, Component::auto_recovery, *bookies.auto_recovery);
  if (set == nullptr || deployment == nullptr || set->overlaid.is_null()) return;
  const Value& bookie = at(set->overlaid, {"spec", "template"});
  const auto is_bookie = [](const Value& container) { return is_server_container(container.text_at("name")); };
  if (std::ranges::none_of(items(at(bookie, {"spec", "containers"})), is_bookie)) return;
  if (deployment->overlaid.is_null()) {
    std::get<kube::Deployment>(deployment->object).pod = auto_recovery_pod(bookies, bookie);
    return;
  }
  Graph generated;
  add_bookie(bookies, generated);
  const Value original = tree_of(*find_workload(generated, Component::auto_recovery, *bookies.auto_recovery));
  if (!(at(deployment->overlaid, {"spec", "template"}) == at(original, {"spec", "template"}))) return;
  deployment->overlaid.find("spec")->set("template", auto_recovery_pod(bookies, bookie).merged);
  deployment->object = object_view(deployment->overlaid);
}

// Returns the bookies' ConfigMap if an overlay has replaced the generated value of autoRecoveryDaemonEnabled.
Node* config_with_own_choice(const BookieModel& bookies, Graph& graph) {
  const auto found = std::ranges::find_if(graph.nodes, [&](const Node& node) {
    const Value& data = at(node.overlaid, "data");
    const bool is_config = node.origin == bookies.workload.origin && data.find(kSeparateAutoRecovery) != nullptr;
    return is_config && data.text_at(kEmbeddedAutoRecovery) != hardened::kReplacedByDeployment;
  });
  return found == graph.nodes.end() ? nullptr : &*found;
}

}  // namespace

void update_auto_recovery(BookieModel& bookies, Graph& graph) {
  Node* config = config_with_own_choice(bookies, graph);
  if (config == nullptr) {
    if (bookies.auto_recovery) inherit_template(bookies, graph);
    return;
  }
  config->overlaid.find("data")->erase(kSeparateAutoRecovery);
  config->object = object_view(config->overlaid);
  if (!bookies.auto_recovery) return;
  // An overlay can have added the user's own Deployment, which lacks our labels.
  const std::string app = bookies.auto_recovery->labels.selector.at("app");
  std::erase_if(graph.nodes, [&](const Node& node) {
    const bool is_generated = node.overlaid.is_null() || at(node.overlaid, {"metadata", "labels"}).text_at("app") == app;
    return node.component == Component::auto_recovery && node.origin == bookies.workload.origin && is_generated;
  });
  bookies.auto_recovery.reset();
}

}  // namespace pvg
