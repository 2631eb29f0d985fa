// Polls the cluster until a condition of a plan is met, and shows what is still missing.
#pragma once

#include <string>

#include "apply/target.h"

namespace cli {

// Performs a `wait` action. Throws Stopped if a Job fails, or if pods make no progress for a long time.
void wait_for_condition(const Target& target, const pvg::Value& action);

// Waits until the object no longer exists, or until another object has its name.
void wait_until_deleted(Target target);

void wait_until_pod_is_ready(const Target& pod);

// Waits until the StatefulSet controller has seen the latest change, and returns the name of the latest revision.
[[nodiscard]] std::string latest_revision(const Target& set);

}  // namespace cli
