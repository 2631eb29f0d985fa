// A run again with one of its documents changed: what comes out otherwise is due to that. Only what has to do with the document need be
// compiled, so that a question about one cluster costs no more in an input of a thousand.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "commands/compile.h"

namespace pvg {

// The same document in two runs.
struct DocumentPair {
  const Document* before;
  const Document* after;
};

// The documents that the program of a run is made of.
[[nodiscard]] std::vector<const Document*> documents_of(const Run& run);

// Numbers the documents of runs from 0, with one number for all that have to do with each other: resources that are linked, over others
// too, the ConfigMaps that they name, and the pairs. What a resource becomes depends on no other number but the RenderConfig's.
using DocumentGroups = std::map<const Document*, std::size_t>;
[[nodiscard]] DocumentGroups document_groups(const std::vector<const Run*>& runs, const std::vector<DocumentPair>& pairs = {});

// Compiles some documents of a run, one of them changed; nothing when that cannot be done. For `only_kind`, see compile().
[[nodiscard]] std::optional<Run> compiled_with(const std::vector<Source>& sources, const CompileOptions& options, const Run& run,
                                               const std::vector<const Document*>& documents, const Document* changed,
                                               const std::function<void(Value& root)>& change, std::string_view only_kind = {});

}  // namespace pvg
