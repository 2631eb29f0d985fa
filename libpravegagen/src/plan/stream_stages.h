// The stages that run the streams Job. They come last, because the Job needs the new servers, and because its failure must not delay them.
#pragma once

#include <vector>

#include "health/live_state.h"
#include "plan/rollout.h"

namespace pvg {

// Removes the differences of the streams Jobs and their ConfigMaps from the input, and returns the stages that resolve them.
[[nodiscard]] std::vector<Stage> take_stream_stages(RolloutInput& input, const LiveState& live);

}  // namespace pvg
