// Checks the final objects against the size limits of the API server, of a client-side apply and of a container's process.
#pragma once

#include <cstddef>

#include "graph/graph.h"
#include "model/platform.h"
#include "schema/context.h"
#include "text/diagnostic.h"

namespace pvg {

inline constexpr std::size_t kMostDataBytes = 1 << 20;  // The limit for the values of a ConfigMap or a Secret.

// Whether the object and its annotations fit into the annotation that a client-side apply adds.
[[nodiscard]] bool fits_client_side_apply(const Value& object);

// Returns the path of the deepest part that has most of the bytes.
[[nodiscard]] FieldPath largest_part(const Value& value, const FieldPath& path = {});

// An error points at the field that contributes the most text. `config` is the RenderConfig, or nullptr.
void audit_sizes(const Graph& graph, const Document* config, Tool tool, Mode mode, Diagnostics& diagnostics);

}  // namespace pvg
