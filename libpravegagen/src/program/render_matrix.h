// A RenderMatrix lists the environments of one input, each with its settings. --environment selects one, and a fleet renders all.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "schema/table.h"
#include "text/diagnostic.h"
#include "text/source.h"

namespace pvg {

struct MatrixEnvironment {
  std::optional<std::string> name;
  std::optional<TextList> settings;  // "KIND[/NAME].path=value" (settings.h)
};

struct RenderMatrixSpec {
  std::optional<std::vector<MatrixEnvironment>> environments;
};

template <>
const Table& table_of<MatrixEnvironment>();
template <>
const Table& table_of<RenderMatrixSpec>();

// The environments of the one RenderMatrix in the source; none when there is an error. No two have one name.
[[nodiscard]] std::vector<MatrixEnvironment> read_render_matrix(const Source& source, Diagnostics& diagnostics);

// Returns the environments of the RenderMatrix in the sources, or none if it is missing or invalid.
[[nodiscard]] std::vector<MatrixEnvironment> matrix_environments(const std::vector<Source>& sources);

// Parses valid sources once and omits the RenderMatrix, so that the time to compile one environment does not grow with their number.
[[nodiscard]] std::vector<Source> without_matrix(std::vector<Source> sources);

// Returns the settings of the named environment of the RenderMatrix in the sources. `first_source` is the index of the first source in
// diagnostics. If the sources have no RenderMatrix, it returns `fallback`, or reports an error if that is null.
[[nodiscard]] TextList environment_settings(const std::vector<Source>& sources, std::size_t first_source, const std::string& name,
                                            const TextList* fallback, Diagnostics& diagnostics);

}  // namespace pvg
