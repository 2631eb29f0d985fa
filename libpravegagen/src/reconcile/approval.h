// A risky change that no spec has requested needs an approval, which is valid for one plan.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "commands/plan.h"

namespace pvg::reconcile {

// Returns the message that requests an approval, or an empty string if the plan can run. `given` are the digests that users have set.
//
// The caller stores `record`. Its member `digest` is the last approval that was used. Its member `scope` describes the approved plan, so
// that the rest of that plan can run after a restart. The caller removes the scope when the cluster matches its input.
[[nodiscard]] std::string missing_approval(const Plan& plan, std::string_view rendered_digest, const std::vector<std::string>& given,
                                           Value& record);

// While an approval is missing, the record's member `pending` lists the affected objects. An edit of a spec consents only to the objects
// whose manifest it changes, so this returns whether the plan still affects one of the others.
[[nodiscard]] bool is_still_pending(const Plan& plan, const std::vector<ComparedObject>& rendered, const Value& record);
void set_pending(const Plan& plan, const std::vector<ComparedObject>& rendered, Value& record);

}  // namespace pvg::reconcile
