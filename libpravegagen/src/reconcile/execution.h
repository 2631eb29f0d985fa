// Carries out the actions of a plan without a clock or a connection: it compares them with the live objects and returns the next writes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "plan/stages.h"

namespace pvg::reconcile {

// Returns the actions and gates of all stages as one list, in the form of docs/plan.schema.json. Each entry also has the number, title,
// component and risk of its stage.
[[nodiscard]] Value::List action_list(const Stages& stages);

enum class Verdict : std::uint8_t {
  finished,  // No action remains.
  write,
  wait,
  failed,    // A Job has failed.
  outdated,  // An object of the plan was deleted or replaced, so a new plan is needed.
};

struct Outcome {
  Verdict verdict = Verdict::finished;
  std::string detail = {};  // The reason for a wait or a failure.
  Value::List writes = {};
  Value action = {};  // The action that the outcome is about.
};

// Removes the actions that are complete, or that are complete once the returned writes have succeeded.
[[nodiscard]] Outcome advance(Value::List& actions, const std::vector<ComparedObject>& live, bool accepts_missing_pods);

}  // namespace pvg::reconcile
