// The passes of a run, in order, for what the commands are made of. Each is a pure function; what can no longer change is said
// between them.
#pragma once

#include <cstddef>
#include <vector>

#include "commands/commands.h"
#include "graph/graph.h"
#include "model/model.h"
#include "model/platform.h"
#include "program/link.h"
#include "program/render_config_read.h"
#include "resources/resource.h"
#include "survival/survival.h"
#include "survival/survival_stack.h"

namespace pvg {

// One run of the compiler: what was read, how it is to be seen, what it means, what is decided, and the objects that are made of it. Each
// command turns it into its answer.
struct Run {
  std::vector<Document> documents;
  RunConfig config;
  Platform platform;
  Mode mode = Mode::operators;
  bool is_running = false;  // CompileOptions::runs. The server rules do not apply to the old side of a comparison.
  OverlayFunction overlay;
  std::vector<std::string> overlays;
  Program program;  // points into the documents
  Links links;
  Model model;
  Graph graph;
};

// Bytes to documents to decoded resources. Nothing is filled in yet; the tree of each document stays as it was read.
// The run's own sources are those from `begin` to `end`; others stand in the list only for messages that name both.
[[nodiscard]] Run read(const std::vector<Source>& sources, const CompileOptions& options, Diagnostics& diagnostics, std::size_t begin = 0,
                       std::size_t end = static_cast<std::size_t>(-1));

// Likewise, of documents that were read and perhaps changed.
[[nodiscard]] Run read_again(std::vector<Document> documents, const std::vector<Source>& sources, const CompileOptions& options,
                             Diagnostics& diagnostics);

// Rules see the resources as the user wrote them; linking joins them; defaulting completes them. After this the specs do not
// change.
void complete(const std::vector<Source>& sources, const CompileOptions& options, Run& run, Diagnostics& diagnostics);

// Whether the specs can be compiled although there may be errors: a misspelt field or property takes nothing from the others, so what is
// wrong with their outcome is told in the same run.
[[nodiscard]] bool is_readable(const Diagnostics& diagnostics);

// Readable specs to objects in the order of their application.
void compile(Run& run, Diagnostics& diagnostics);

// Runs only the server rules, on a complete run that is not compiled. It ignores the fields that have an error, so that the problems of the
// other fields are reported in the same run.
void check_servers_only(const std::vector<Source>& sources, const CompileOptions& options, const Run& run, Diagnostics& diagnostics);

// All of these passes, as far as they can go. The graph is only of use when there was no error.
[[nodiscard]] Run compiled(const std::vector<Source>& sources, const CompileOptions& options, Diagnostics& diagnostics,
                           std::size_t begin = 0, std::size_t end = static_cast<std::size_t>(-1));

// The last word on the diagnostics: severity as asked for, and their order. After an error a run has no objects.
void conclude(const CompileOptions& options, Diagnostics& diagnostics);
void conclude(const CompileOptions& options, Run& run, Diagnostics& diagnostics);

using Stacks = std::vector<survival::NamedStack>;
[[nodiscard]] Stacks stacks_of(const Run& run);

// What the objects are, without what is in them.
[[nodiscard]] std::vector<RenderedObject> rendered_objects(const Graph& graph);

// The resources with every default filled in. The run must be complete.
[[nodiscard]] Value::List filled_resources(const Run& run);

}  // namespace pvg
