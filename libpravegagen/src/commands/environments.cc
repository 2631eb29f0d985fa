#include "commands/environments.h"

#include <memory>
#include <optional>
#include <utility>

#include "commands/compile.h"
#include "program/render_matrix.h"
#include "program/settings.h"

namespace pvg {

namespace {

// The errors of an environment are reported when it is selected.
std::vector<EnvironmentClaims> render_others(const std::vector<Source>& sources, const CompileOptions& options) {
  std::vector<EnvironmentClaims> out;
  for (const MatrixEnvironment& environment : matrix_environments(sources)) {
    if (environment.name == options.environment) continue;
    Diagnostics ignored;
    const std::vector<Source> changed = with_settings(sources, value_or_empty(environment.settings), ignored);
    const Run run = compile({changed, options, ignored});
    out.push_back({value_or_empty(environment.name), claims_of(run.claimed_objects())});
  }
  return out;
}

}  // namespace

OtherEnvironments other_environments(std::vector<Source> sources, CompileOptions options) {
  struct State {
    std::vector<Source> sources;
    CompileOptions options;
    std::optional<std::vector<EnvironmentClaims>> claims;
  };
  options.runs = true;
  const auto state = std::make_shared<State>(State{std::move(sources), std::move(options), std::nullopt});
  return [state]() -> const std::vector<EnvironmentClaims>& {
    std::optional<std::vector<EnvironmentClaims>>& claims = state->claims;
    if (!claims) claims = render_others(state->sources, state->options);
    return *claims;
  };
}

}  // namespace pvg
