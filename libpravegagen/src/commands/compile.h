// The main path of the compiler.
#pragma once

#include <cstddef>
#include <vector>

#include "commands/passes.h"
#include "survival/survival_stack.h"

namespace pvg {

// When the objects are built. `despite_rules` is for an input that runs already, although a newer rule rejects it. `trial` builds the same
// objects as `if_valid`, but skips the checks whose only result is a diagnostic.
enum class Build : std::uint8_t { if_valid, trial, despite_rules, never };

// A trial can pass `only_kind` to get the partial model of that kind of custom resource.
[[nodiscard]] Run compile(DecodedInput input, const Compilation& compilation, Build when = Build::if_valid,
                          std::string_view only_kind = {});

// Parses, decodes and compiles the sources from `begin` to `end`.
[[nodiscard]] Run compile(const Compilation& compilation, std::size_t begin = 0, std::size_t end = SIZE_MAX);

// Whether the specs can be built. A misspelled field or property does not affect the others, so their problems appear in the same run.
[[nodiscard]] bool is_readable(const Diagnostics& diagnostics);

// Applies the waivers and --strict, and sorts the diagnostics. Each command calls it last.
void finalize_diagnostics(const CompileOptions& options, Diagnostics& diagnostics);

using Stacks = std::vector<survival::NamedStack>;
[[nodiscard]] Stacks stacks_of(const Run& run);

// Describes the objects without their content.
[[nodiscard]] std::vector<RenderedObject> rendered_objects(const Graph& graph);

// Returns the custom resources with their defaults.
[[nodiscard]] Value::List filled_resources(const Run& run);

}  // namespace pvg
