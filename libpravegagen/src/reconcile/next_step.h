// The answer that a client gets: what to read or write, or why there is nothing to do.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcile/answers.h"

namespace pvg::reconcile {

enum class State : std::uint8_t { read, write, wait, done, blocked };

struct NextStep {
  State state = State::done;
  std::string reason = {};  // One word for a condition, such as "JobFailed".
  std::string message = {};
  std::string_view origin = {};
  Value action = {};  // The fields of the current stage, and the description of the current action in `what`.
  Value::List reads = {};
  Value::List writes = {};
  Value::List events = {};
  Value progress = {};
  Value plan = {};

  std::vector<std::string> components = {};  // The components of the current and all later stages. An empty name stands for all.
  std::int64_t waited_seconds = 0;           // For how long a wait has made no progress.
  std::vector<std::string> miscounted = {};  // The components with a workload that is missing or has the wrong replica count.
  bool is_stalled = false;                   // The operator has reported the condition Stalled.
  bool has_finished_plan = false;            // A plan for this input is complete, including any requested restart or replacement.
  Value tolerated = {};                      // The digests of the tolerated differences (tolerance.h).
};

// Returns the step for a snapshot that is not complete.
[[nodiscard]] NextStep incomplete_step(Snapshot snapshot);

[[nodiscard]] Value step_value(NextStep step);

// Converts a time such as 2026-01-02T03:04:05Z to seconds since 1970.
[[nodiscard]] std::optional<std::int64_t> seconds_of(std::string_view time);

}  // namespace pvg::reconcile
