#include "commands/trial.h"

#include <algorithm>
#include <utility>

#include "resources/spec_access.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Each document leads to another of its group, and the last of them stands for the group.
class Joiner {
 public:
  void join(const Document* one, const Document* other) {
    one = last(one);
    other = last(other);
    if (one != other) next_.emplace(one, other);
  }

  // Towards what others share, so that the ways stay short.
  void join_linked(const Run& run) {
    const ResourceIndex<InputConfigMap> config_maps(run.program.config_maps);
    const auto link = [&](const auto& resource, const auto* linked) {
      if (linked != nullptr) join(resource.document, linked->document);
    };
    for (std::size_t i = 0; i < run.program.bookkeeper.size(); ++i) {
      const BookkeeperResource& resource = run.program.bookkeeper[i];
      link(resource, run.links.bookkeeper[i].zookeeper);
      link(resource, config_maps.find(resource.namespace_, trim(value_or_empty(resource.spec.env_vars))));
    }
    for (std::size_t i = 0; i < run.program.pravega.size(); ++i) {
      link(run.program.pravega[i], run.links.pravega[i].zookeeper);
      link(run.program.pravega[i], run.links.pravega[i].bookkeeper);
    }
  }

  [[nodiscard]] const Document* last(const Document* document) const {
    for (auto next = next_.find(document); next != next_.end(); next = next_.find(document)) document = next->second;
    return document;
  }

 private:
  std::map<const Document*, const Document*> next_;
};

}  // namespace

std::vector<const Document*> documents_of(const Run& run) {
  std::vector<const Document*> out;
  for_each_resource(run.program, [&](const auto& resource) { out.push_back(resource.document); });
  for (const InputConfigMap& map : run.program.config_maps) out.push_back(map.document);
  if (run.program.render_config != nullptr) out.push_back(run.program.render_config);
  return out;
}

DocumentGroups document_groups(const std::vector<const Run*>& runs, const std::vector<DocumentPair>& pairs) {
  Joiner joiner;
  for (const Run* run : runs) joiner.join_linked(*run);
  for (const DocumentPair& pair : pairs) joiner.join(pair.before, pair.after);
  DocumentGroups numbers;  // first of those that stand for a group
  DocumentGroups out;
  for (const Run* run : runs) {
    for (const Document* document : documents_of(*run)) {
      out.emplace(document, numbers.emplace(joiner.last(document), numbers.size()).first->second);
    }
  }
  return out;
}

std::optional<Run> compiled_with(const std::vector<Source>& sources, const CompileOptions& options, const Run& run,
                                 const std::vector<const Document*>& documents, const Document* changed,
                                 const std::function<void(Value& root)>& change, std::string_view only_kind) {
  std::vector<Document> copies;
  for (const Document* document : documents) {
    copies.push_back(*document);
    if (document == changed) change(copies.back().root);
  }
  CompileOptions same = options;
  same.mode = run.mode;
  Diagnostics unheard;
  const Compilation compilation{sources, same, unheard};
  Run out = compile(decode(std::move(copies), compilation), compilation, Build::trial, only_kind);
  const bool has_failed_overlay = std::ranges::count(unheard.all(), Code::bad_overlay, &Diagnostic::code) > 0;
  if (out.graph.nodes.empty() || has_failed_overlay) return std::nullopt;
  return out;
}

}  // namespace pvg
