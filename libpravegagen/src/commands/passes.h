// The passes of the compiler. Each takes the result of the previous one and adds its own part. compile.cc calls them in order.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "commands/commands.h"
#include "effective/policies.h"
#include "graph/graph.h"
#include "model/model.h"
#include "model/platform.h"
#include "program/link.h"
#include "program/render_config_read.h"
#include "resources/resource.h"

namespace pvg {

// The arguments that all passes and checks share.
struct Compilation {
  const std::vector<Source>& sources;
  const CompileOptions& options;
  Diagnostics& diagnostics;
};

// The custom resources as the user wrote them, each with its namespace.
struct DecodedInput {
  std::vector<Document> documents;
  RunConfig config;
  Platform platform;
  Mode mode = Mode::operators;
  Program program;  // It points into the documents.
};

struct LinkedInput : DecodedInput {
  Links links;
};

struct ResolvedInput : LinkedInput {
  Model model;
  // A partial model has one kind of custom resource. Its graph lacks everything that depends on other objects: NetworkPolicies, monitoring
  // objects, the subjects of role bindings, the order for Argo CD and kpt, and the effect of overlays.
  bool is_partial = false;
};

// The result of a compilation. Each command turns it into its output. The graph is complete only if there was no error.
struct Run : ResolvedInput {
  Graph graph;
  std::optional<Graph> before_overlays;  // It is set only for the checks of a new input that has overlays.
  std::vector<effective::BlockedFlow> blocked_flows = {};
  // The passes and checks share the configurations that they have read. Reset it when the workloads change.
  mutable std::unique_ptr<effective::RenderedServers> read_servers = {};

  [[nodiscard]] effective::RenderedServers& servers() const;
  [[nodiscard]] ClaimedObjects claimed_objects() const;
};

// Parses the sources from `begin` to `end`. The other sources belong to the other side of a comparison.
[[nodiscard]] std::vector<Document> parse(const Compilation& compilation, std::size_t begin = 0, std::size_t end = SIZE_MAX);
[[nodiscard]] DecodedInput decode(std::vector<Document> documents, const Compilation& compilation);
[[nodiscard]] LinkedInput link(DecodedInput input, const Compilation& compilation);
void apply_defaults(LinkedInput& input);
[[nodiscard]] ResolvedInput resolve(LinkedInput input, std::string_view only_kind = {});
[[nodiscard]] Run build(ResolvedInput input, const Compilation& compilation);

}  // namespace pvg
