// Reads previously rendered manifests as the old side of a comparison. Unlike a previous input, they show what an earlier release rendered.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "commands/previous_state.h"

namespace pvg {

// The documents of the old side, sorted by their purpose.
struct PreviousFiles {
  std::vector<Document> input;            // The custom resources, their RenderConfig and RenderMatrix, and the ConfigMaps.
  std::vector<ComparedObject> manifests;  // All objects except pravegagen's own kinds.
  bool has_resources = false;
  Diagnostics problems;
};

// Returns the name of a source without its directory.
[[nodiscard]] std::string_view file_name(const Source& source);

// Sorts the sources from `begin` on. The result is empty unless they contain the rendered workload of a server.
[[nodiscard]] PreviousFiles sort_previous_files(const std::vector<Source>& sources, std::size_t begin);

// Whether the manifests contain a server of each custom resource of the previous input.
[[nodiscard]] bool has_manifests_of_input(const PreviousFiles& files);

// Adds the manifests to `state.before`, where they replace the objects that were compiled from the previous input of the same clusters.
void use_manifests(std::vector<ComparedObject> manifests, const Run& now, const CompileOptions& options, PreviousState& state);

}  // namespace pvg
