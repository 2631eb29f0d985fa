// The image of a ZookeeperCluster without spec.image, in hardened mode. It is the official image, but up to release 0.2.0 it was
// pravega/zookeeper. The same input can therefore describe a running ensemble with either image.
//
// The fields inside spec.image still default to pravega/zookeeper, because the CRD stores that repository in every spec.image.
#pragma once

#include <vector>

#include "commands/previous_state.h"
#include "operations/stages.h"

namespace pvg {

// Sets the default image. An input that was prepared for pravega/zookeeper keeps that image, so that it can describe a running cluster.
void choose_zookeeper_image(DecodedInput& input);

// Requires spec.image if a mirror, a digest, a pod template or an overlay would apply to another image than the default one.
void check_default_zookeeper(const Run& run, const Compilation& compilation);

// Returns the StatefulSets for which the old side only assumes the default image. A plan is wrong if one runs the previous default.
[[nodiscard]] std::vector<Expected> assumed_images(const PreviousState& state);

// Warns that a comparison with a previous input can omit the switch. Call it after finalize_diagnostics(): the input is not at fault, so
// the warning does not fail --strict.
void warn_of_hidden_switch(const std::vector<Expected>& assumed, Diagnostics& diagnostics);

}  // namespace pvg
