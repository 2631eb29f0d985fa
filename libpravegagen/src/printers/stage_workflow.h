// Stages as an Argo Workflow: a step for each, run one after the other by an image with bash and kubectl; before what disturbs a
// cluster it waits until somebody lets it go on. The commands are those of the script (stage_script.h).
#pragma once

#include "model/platform.h"
#include "operations/stages.h"

namespace pvg {

[[nodiscard]] Value stages_workflow(const Stages& stages, const Platform& platform);

}  // namespace pvg
