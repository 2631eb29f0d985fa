#include "commands/finding_reports.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "commands/trial.h"
#include "compare/tree_difference.h"
#include "plan/conflicts.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// A field that differs between the previous and the new input.
struct ChangedField {
  DocumentPair documents;
  FieldPath path;
};

std::vector<DocumentPair> pairs_of(const Program& before, const Program& after) {
  std::vector<DocumentPair> out;
  const auto match = [&](const auto& old_list, const auto& list) {
    const ResourceIndex index(list);
    for (const auto& old : old_list) {
      if (const auto* same = index.find(old.namespace_, old.name)) out.push_back({old.document, same->document});
    }
  };
  match(before.zookeeper, after.zookeeper);
  match(before.bookkeeper, after.bookkeeper);
  match(before.pravega, after.pravega);
  match(before.config_maps, after.config_maps);
  return out;
}

// The name, the namespace and the fields that the API server adds do not become part of a rendered object.
bool is_effective(const FieldPath& path) {
  const auto* first = path.empty() ? nullptr : std::get_if<std::string>(&path.parts().front());
  if (first == nullptr) return false;
  if (*first != "metadata") return *first == "spec" || *first == "data";
  const auto* second = path.parts().size() < 2 ? nullptr : std::get_if<std::string>(&path.parts()[1]);
  return second != nullptr && (*second == "labels" || *second == "annotations" || *second == "uid");
}

// Adds the members of an object that is added or removed as a whole, innermost first.
void add_members(const DocumentPair& documents, const Value& value, const FieldPath& path, std::vector<ChangedField>& out) {
  if (!value.is_map()) return;
  for (const Member& member : value.members()) {
    const FieldPath below = path / std::string_view(member.key);
    add_members(documents, member.value, below, out);
    out.push_back({documents, below});
  }
}

void add_changed_fields(const DocumentPair& documents, std::vector<ChangedField>& out) {
  for (FieldPath& path : differences(documents.before->root, documents.after->root)) {
    if (!is_effective(path)) continue;
    const Found now = locate(documents.after->root, path);
    const Found was = locate(documents.before->root, path);
    if (now.whole != was.whole) add_members(documents, now.whole ? *now.value : *was.value, path, out);
    out.push_back({documents, std::move(path)});
  }
}

// Resources that depend on each other in either input, and on nothing else except the RenderConfig.
struct ChangedGroup {
  std::vector<const Document*> documents;  // Of the new input.
  std::vector<ChangedField> fields;
  PreviousState state;                // Only the old objects of this group.
  std::vector<std::size_t> findings;  // The indexes of the findings that have no location yet.
};

Diagnostic finding_at(const change::Finding& finding, const Document* document, FieldPath path) {
  const Severity severity = finding.verdict >= change::Verdict::needs_plan ? Severity::error : Severity::warning;
  if (document == nullptr) return {finding.code, severity, {}, {}, finding.message, finding.hint, {}, false};
  return diagnostic_at(*document, severity, finding.code, std::move(path), finding.message, finding.hint);
}

bool is_below(const FieldPath& path, const FieldPath& parent) {
  return path.parts().size() >= parent.parts().size() && std::equal(parent.parts().begin(), parent.parts().end(), path.parts().begin());
}

// Returns the changed field at or below the one that usually causes the finding, if there is exactly one. Of an object that is added or
// removed as a whole, the object is returned.
const ChangedField* usual_cause(const change::Finding& finding, const std::vector<ChangedField>& fields) {
  const ChangedField* cause = nullptr;
  for (const ChangedField& field : fields) {
    if (finding.field.empty() || field.documents.after != finding.resource || !is_below(field.path, finding.field)) continue;
    if (field.path == finding.field || cause != nullptr) return field.path == finding.field ? &field : nullptr;
    cause = &field;
  }
  return cause;
}

// A list whose length changes is one changed field, so the finding's own field in one of its entries is more precise.
bool is_in_entry_of(const change::Finding& finding, const ChangedField& list) {
  const std::size_t depth = list.path.parts().size();
  if (list.documents.after != finding.resource || finding.field.parts().size() <= depth) return false;
  return is_below(finding.field, list.path) && std::holds_alternative<std::size_t>(finding.field.parts()[depth]);
}

// Restores one field at a time and compares again. A finding that disappears is caused by that field.
void locate_by_trials(const std::vector<Source>& sources, const CompileOptions& options, const Run& now, ChangedGroup& group,
                      const std::vector<change::Finding>& findings, std::vector<Diagnostic>& out) {
  // The limit bounds the time for inputs that were rewritten completely.
  constexpr std::size_t kMostTrials = 400;
  for (std::size_t i = 0; i < std::min(group.fields.size(), kMostTrials) && !group.findings.empty(); ++i) {
    const ChangedField& field = group.fields[i];
    const std::optional<Run> trial = compiled_with(sources, options, now, group.documents, field.documents.after,
                                                   [&](Value& root) { copy_at(field.documents.before->root, root, field.path); });
    if (!trial) continue;
    const std::vector<ComparedObject> after = compared_objects(trial->graph);
    const std::vector<change::Finding> left = change_findings(group.state, *trial, after, filled_differences(group.state.before, after));
    std::erase_if(group.findings, [&](std::size_t index) {
      if (std::any_of(left.begin(), left.end(), [&](const change::Finding& one) { return one.is_same(findings[index]); })) return false;
      if (!is_in_entry_of(findings[index], field)) out[index] = finding_at(findings[index], field.documents.after, field.path);
      return true;
    });
  }
}

// Gives each group its objects of the old side. `group_of` returns null for a document without findings.
void distribute_objects(const PreviousState& state, const std::function<ChangedGroup*(const Document*)>& group_of) {
  std::map<ClusterName, const Document*> origins;  // A previously rendered manifest has no node.
  for (const ComparedObject& object : state.recompiled) origins.emplace(cluster_of(object), object.node->origin);
  const ObjectIndex recompiled(state.recompiled);
  for (const ComparedObject& object : state.before) {
    const ComparedObject* compiled = object.node == nullptr ? recompiled.find(object) : &object;
    const Document* origin = compiled == nullptr ? origins[cluster_of(object)] : compiled->node->origin;
    if (ChangedGroup* group = origin == nullptr ? nullptr : group_of(origin)) group->state.before.push_back(object);
  }
  for (const ComparedObject& object : state.recompiled) {
    if (ChangedGroup* group = object.node->origin == nullptr ? nullptr : group_of(object.node->origin))
      group->state.recompiled.push_back(object);
  }
}

}  // namespace

FindingReports::FindingReports(const std::vector<Source>& sources, const CompileOptions& options, const PreviousState& state,
                               const Run& now)
    : sources_(sources),
      options_(options),
      state_(state),
      now_(now),
      unused_(options.accepted.begin(), options.accepted.end()),
      shared_names_(state.before, state.after) {}

std::vector<Diagnostic> FindingReports::locate(const std::vector<change::Finding>& findings) const {
  const Run& before = state_.run;
  std::vector<Diagnostic> out;
  for (const change::Finding& finding : findings) {
    const bool is_set = finding.resource != nullptr && !finding.field.empty() &&
                        (before.program.has_resources() || pvg::locate(finding.resource->root, finding.field).whole);
    out.push_back(finding_at(finding, finding.resource, is_set ? finding.field : FieldPath{"metadata", "name"}));
    if (!is_set && !before.program.has_resources()) out.back().path = {};
  }
  if (findings.empty() || !before.program.has_resources()) return out;
  const std::vector<DocumentPair> pairs = pairs_of(before.program, now_.program);
  const DocumentGroups numbers = document_groups({&before, &now_}, pairs);
  std::map<std::size_t, ChangedGroup> groups;
  for (std::size_t i = 0; i < findings.size(); ++i) {
    if (findings[i].code != Code::resource_gone && findings[i].resource != nullptr)
      groups[numbers.at(findings[i].resource)].findings.push_back(i);
  }
  const auto group_of = [&](const Document* document) {
    const auto found = groups.find(numbers.at(document));
    return found == groups.end() ? nullptr : &found->second;
  };
  for (const Document* document : documents_of(now_)) {
    if (ChangedGroup* group = group_of(document)) group->documents.push_back(document);
  }
  for (const DocumentPair& pair : pairs) {
    if (ChangedGroup* group = group_of(pair.after)) add_changed_fields(pair, group->fields);
  }
  distribute_objects(state_, group_of);
  const DocumentPair configs = {before.program.render_config, now_.program.render_config};
  for (auto& entry : groups) {
    ChangedGroup& group = entry.second;
    std::erase_if(group.findings, [&](std::size_t index) {
      const ChangedField* cause = usual_cause(findings[index], group.fields);
      if (cause != nullptr) out[index] = finding_at(findings[index], cause->documents.after, cause->path);
      return cause != nullptr;
    });
    if (configs.after != nullptr) group.documents.push_back(configs.after);
    if (configs.after != nullptr && configs.before != nullptr) add_changed_fields(configs, group.fields);
    group.state.context = state_.context;
    group.state.replaced_bookies = state_.replaced_bookies;
    locate_by_trials(sources_, options_, now_, group, findings, out);
    group = {};
  }
  return out;
}

bool FindingReports::accepts(const std::string& key, std::string_view namespace_) {
  unused_.erase(key);
  unused_.erase(with_namespace(key, namespace_));
  return is_accepted(options_.accepted, key, namespace_);
}

bool FindingReports::accepts(const change::Finding& finding) {
  if (finding.verdict != change::Verdict::data_loss && finding.verdict != change::Verdict::needs_plan) return false;
  bool has_match = accepts(finding.key(), finding.cluster.namespace_);
  for (const std::string& alias : finding.aliases) has_match = accepts(alias, finding.cluster.namespace_) || has_match;
  return has_match;
}

void FindingReports::report_unused(Diagnostics& diagnostics) const {
  shared_names_.reject_ambiguous(options_.accepted, diagnostics);
  for (const std::string& key : unused_) {
    diagnostics.add({Code::ignored_value,
                     Severity::warning,
                     {},
                     {},
                     "--accept " + key + " does not match any finding that can be accepted, so it is ignored",
                     "remove the flag, or copy its value exactly as it is printed with the finding",
                     {},
                     false});
  }
}

void warn_of_unsafe_changes(const std::vector<Source>& sources, const CompileOptions& options, const PreviousState& state, const Run& now,
                            const std::vector<ObjectDifference>& differences, Diagnostics& diagnostics) {
  std::vector<change::Finding> findings = change_findings(state, now, state.after, differences);
  std::erase_if(findings, [](const change::Finding& finding) { return finding.verdict < change::Verdict::data_loss; });
  for (Diagnostic& diagnostic : FindingReports(sources, options, state, now).locate(findings)) {
    diagnostic.severity = Severity::warning;
    diagnostics.add(std::move(diagnostic));
  }
  for (const ComparedObject& object : state.conflicts) {
    const Blocker conflict = conflict_with(object);
    diagnostics.add({conflict.code, Severity::warning, {}, {}, conflict.object + ": " + conflict.message, conflict.hint, {}, false});
  }
  diagnostics.sort();
}

}  // namespace pvg
