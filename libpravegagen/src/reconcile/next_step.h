// The answer that a client gets: what to read or write, or why there is nothing to do.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcile/answers.h"
#include "reconcile/execution.h"

namespace pvg::reconcile {

enum class State : std::uint8_t { read, write, wait, done, blocked };

struct NextStep {
  State state = State::done;
  std::string reason = {};  // One word for a condition, such as "JobFailed".
  std::string message = {};
  std::string_view origin = {};
  Value action = {};  // The current entry of action_list().
  Value::List reads = {};
  Value::List writes = {};
  Value::List events = {};
  Value progress = {};
  Value plan = {};

  std::vector<std::string> components = {};  // The components of the current and all later stages. An empty name stands for all.
  std::int64_t waited_seconds = 0;           // For how long a wait for pods has made no progress.
  bool has_finished_plan = false;            // A plan for this input is complete, including any requested restart or replacement.
  // The digests of differences that came back after a plan had removed them, for example because an admission webhook changes the object.
  // Planning them again would never end.
  Value tolerated = {};
};

// Returns the step for a snapshot that is not complete.
[[nodiscard]] NextStep incomplete_step(Snapshot snapshot);

// Advances the actions that `progress` contains. Returns nothing if they have finished or are outdated; `verdict` says which.
[[nodiscard]] std::optional<NextStep> continue_plan(Value& progress, const std::vector<ComparedObject>& live, bool accepts_missing_pods,
                                                    std::int64_t now, Verdict& verdict);

[[nodiscard]] Value step_value(NextStep step);

// Converts a time such as 2026-01-02T03:04:05Z to seconds since 1970.
[[nodiscard]] std::optional<std::int64_t> seconds_of(std::string_view time);

}  // namespace pvg::reconcile
