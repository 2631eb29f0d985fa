// One pass of the operator over a group: the state that its update or deletion shares with the status report.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reconcile/acknowledgments.h"
#include "reconcile/continuation.h"
#include "reconcile/group_step.h"
#include "text/diagnostic.h"

namespace pvg::reconcile {

struct GroupPass {
  const ResourceGroup& group;
  const NamespaceState& space;
  Value progress;
  std::vector<ComparedObject> live;

  // collect_inputs() sets the next four members.
  std::string mode = {};
  std::vector<Source> sources = {};
  std::string input_digest = {};
  std::string unscaled_digest = {};  // The same digest without the number of bookies.

  std::optional<std::vector<ComparedObject>> own = {};  // If it is set, only these live objects count for the status.
  Value health = {};                                    // The latest answers of the servers (server_health.h).
  bool has_queried_servers = false;                     // The answers are from this pass.
  Diagnostics diagnostics = {};
  Value::List records = {};  // The new status.pravegagen of each member. The list is empty if they do not change.
};

// The operator has no fixed time limit: each resource has its own, and reports it in the condition Stalled.
[[nodiscard]] inline Observation observation_of(const GroupPass& pass) {
  return {pass.live, pass.space.answers, seconds_of(pass.space.now).value_or(0), {.stall_seconds = 0}};
}

// Returns the name of the ConfigMap with the environment variables of a resource, or an empty string.
[[nodiscard]] std::string_view variables_name(const Value& resource);

// The inputs are the resources, the ConfigMaps that they name, and the RenderConfig.
void collect_inputs(GroupPass& pass);

// Returns the acknowledgments of each member, and adds their valid values to `accepted`. It requires collect_inputs().
std::vector<Acknowledgments> acknowledgments_of(const GroupPass& pass, std::vector<std::string>& accepted);

[[nodiscard]] std::string diagnostic_text(const GroupPass& pass, const Diagnostic& diagnostic);

[[nodiscard]] Value event_about(const Value& resource, std::string_view type, std::string_view reason, std::string_view message);

// Returns the error of the previous step's write, or an empty string.
[[nodiscard]] inline std::string_view write_failure(const GroupPass& pass) {
  return pass.space.answers.text("failure/" + group_id(pass.group));
}

[[nodiscard]] inline NextStep blocked_step(std::string reason, std::string message) {
  return {.state = State::blocked, .reason = std::move(reason), .message = std::move(message)};
}

// Returns the step that reports the first error of the diagnostics.
[[nodiscard]] NextStep invalid_step(const GroupPass& pass);

[[nodiscard]] NextStep update_group(GroupPass& pass);

// Deletes the data of the members that are being deleted, if they request it, and then removes their finalizers.
[[nodiscard]] NextStep delete_members(GroupPass& pass);

}  // namespace pvg::reconcile
