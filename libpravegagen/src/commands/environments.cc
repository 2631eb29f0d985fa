#include "commands/environments.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "commands/compile.h"
#include "program/render_matrix.h"
#include "program/settings.h"
#include "text/trim.h"

namespace pvg {

namespace {

bool is_about_unused_setting(const Diagnostic& one) {
  constexpr Code kCodes[] = {Code::ignored_value, Code::replaced_value, Code::property_without_effect};
  return one.location && std::ranges::count(kCodes, one.code) > 0;
}

// The errors of an environment are reported when it is selected.
std::vector<EnvironmentClaims> render_others(const std::vector<Source>& sources, const CompileOptions& options) {
  const std::vector<Source> base = without_matrix(sources);
  std::vector<EnvironmentClaims> out;
  for (const MatrixEnvironment& environment : matrix_environments(sources)) {
    if (environment.name == options.environment) continue;
    Diagnostics ignored;
    const std::vector<Source> changed = with_settings(base, value_or_empty(environment.settings), ignored);
    const Run run = compile({changed, options, ignored});
    out.push_back({value_or_empty(environment.name), claims_of(run.claimed_objects()), {}});
    for (const Diagnostic& one : ignored.all()) {
      if (one.location && is_about_unused_setting(one)) out.back().unused_settings.push_back(*one.location);
    }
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

void protect_shared_settings(const std::vector<Source>& sources, const CompileOptions& options, Diagnostics& diagnostics) {
  if (!options.other_environments) return;
  for (std::size_t i = 0; i < diagnostics.all().size(); ++i) {
    const Diagnostic& one = diagnostics.all()[i];
    if (!one.location || !is_about_unused_setting(one)) continue;
    const Location place = *one.location;
    if (sources[place.source].is_in_settings(place.span)) continue;
    const auto is_same = [&](const Location& other) { return other.source == place.source && other.span == place.span; };
    const auto may_use = [&](const EnvironmentClaims& other) { return std::ranges::none_of(other.unused_settings, is_same); };
    if (std::ranges::none_of(options.other_environments(), may_use)) continue;
    diagnostics.set_hint(i, concat({"keep the base, which other environments share, and use the settings of this environment, where "
                                    "PATH=null removes a field: ",
                                    one.hint}));
  }
}

}  // namespace pvg
