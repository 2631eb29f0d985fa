// Makes a plan write the objects of a Helm release as Helm does, so that the next `helm upgrade` accepts them.
#pragma once

#include "operations/stages.h"
#include "plan/rollout.h"

namespace pvg {

// Adds Helm's ownership label and annotations to the rendered objects in the stages, and applies them with Helm's field manager. Helm 3
// and 4 refuse to adopt an object without that metadata, and Helm 4 refuses to change a field that another manager owns.
void keep_helm_ownership(const RolloutInput& input, Stages& stages);

}  // namespace pvg
