#include "plan/pod_checks.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "change/comparison.h"
#include "health/server_settings.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "text/trim.h"

namespace pvg {

namespace {

class PodChecks {
 public:
  PodChecks(const RolloutInput& input, const LiveState& live) : input_(input), live_(live), before_(input.before), after_(input.after) {}

  void add(Action& action, Stage& stage) {
    Preconditions& required = action.preconditions;
    if (action.is<op::Delete>() && action.object.kind == "Pod") required.asks_servers = !required.ready_pods.empty();
    const ComparedObject* set = action.object.kind == "StatefulSet" ? after_.find(named_object(action.object)) : nullptr;
    if (set == nullptr) return;
    const bool stops_ready_pods = action.is<op::ReplacePods>() || action.is<op::Restart>();
    if (stops_ready_pods || action.is<op::DeleteBrokenPods>())
      required.keeps_claims = std::ranges::count(input_.accepted, code_text(Code::terminating_claims) + "=" + title_of(*set)) == 0;
    const bool is_ensemble = set->node->component == Component::zookeeper;
    if (is_ensemble && removes_pods(action) && !required.ready_pods.empty()) required.asks_servers = true;
    if (!stops_ready_pods || server_container(*set) == nullptr) return;
    required.asks_servers = true;
    std::int64_t count = required.replicas.empty() ? 0 : required.replicas.front();
    for (const ReadyPods& peer : required.ready_pods) count += peer.replicas;
    if (is_ensemble && count == 2)
      stage.disrupt("A ZooKeeper ensemble of two members has no quorum while one of them restarts, so writes pause.");
    if (!is_bookies(*set)) return;
    constexpr std::int64_t kDefaultOfPravega = 3;
    const std::optional<std::int64_t> size = ensemble_size(*set);
    required.ensemble_size = size.value_or(kDefaultOfPravega);
    if (size && count > 1 && count <= *size) {
      stage.disrupt(concat({"A ledger needs ", std::to_string(*size),
                            " writable bookies, and there is no spare one, so writes pause while each bookie restarts."}));
    }
  }

 private:
  static bool removes_pods(const Action& action) {
    if (const auto* patch = std::get_if<op::Patch>(&action.operation)) return patch->scales_down_to.has_value();
    const std::vector<std::int64_t>& counts = action.preconditions.replicas;
    return action.is<op::Change>() && !counts.empty() && counts.back() < counts.front();
  }

  [[nodiscard]] effective::ServerConfig running_config(const ComparedObject& set) const {
    return change::server_config(set, {&before_, &live_.index(), &after_});
  }

  // The segment stores that run now decide, even if they are not in the input.
  std::optional<std::int64_t> ensemble_size(const ComparedObject& bookies) {
    if (!sizes_) {
      sizes_.emplace();
      for (const ComparedObject& set : input_.state.empty() ? input_.before : input_.state) {
        const Value* container = set.kind == "StatefulSet" ? server_container(set) : nullptr;
        if (container == nullptr || container->text_at("name") != names::kSegmentStoreContainer) continue;
        const effective::ServerConfig config = running_config(set);
        sizes_->emplace(set.namespace_ + config.ledger_path.value, static_cast<std::int64_t>(config.amount("bookkeeper.ensemble.size")));
      }
    }
    const auto found = sizes_->find(bookies.namespace_ + running_config(bookies).ledger_path.value);
    return found == sizes_->end() ? std::nullopt : std::optional(found->second);
  }

  const RolloutInput& input_;
  const LiveState& live_;
  ObjectIndex before_;
  ObjectIndex after_;
  std::optional<std::map<std::string, std::int64_t>> sizes_;  // By namespace and ledger path.
};

}  // namespace

void add_pod_checks(const RolloutInput& input, const LiveState& live, Stages& stages) {
  PodChecks checks(input, live);
  for (Stage& stage : stages.stages) {
    for (std::vector<Action>* actions : {&stage.actions, &stage.gates}) {
      for (Action& action : *actions) checks.add(action, stage);
    }
    Stage undone;  // A rollback does not wait for the other zones, so its preconditions do not show how many bookies there are.
    for (Action& action : stage.rollback) checks.add(action, undone);
  }
}

}  // namespace pvg
