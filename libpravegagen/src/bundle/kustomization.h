// The files of a folder for kustomize that needs no plugins: a base, and components for what other teams switch on and off.
#pragma once

#include <vector>

#include "bundle/variant.h"
#include "value/value.h"

namespace pvg {

// With the kustomization at the top, which takes the components that the run has, the objects are those of the run. `resources` are the
// run's, with every default filled in. Empty when the run has errors. The default NetworkPolicies belong to the base, unless the input
// turns them off.
[[nodiscard]] std::vector<BundleFile> kustomization_files(const MakeVariant& make, const std::vector<Value>& resources,
                                                          bool has_default_policies);

}  // namespace pvg
