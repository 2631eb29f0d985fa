// What a run would change: its objects beside those of another run, or beside those that a cluster has.
#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <utility>

#include "commands/default_zookeeper.h"
#include "commands/diff.h"
#include "commands/finding_reports.h"
#include "commands/tree_text.h"
#include "compare/difference_text.h"
#include "compare/live_objects.h"
#include "compare/object_shapes.h"
#include "compare/server_defaults.h"
#include "graph/write_node.h"
#include "live/jobs.h"
#include "live/ownership.h"
#include "plan/bookie_heirs.h"
#include "program/documents.h"
#include "text/trim.h"

namespace pvg {

namespace {

std::string written(const std::vector<ObjectDifference>& differences, OutputFormat format, Value::List& unmasked) {
  if (format == OutputFormat::text) return differences_text(differences);
  if (format == OutputFormat::patch) return tree_text(unmasked.emplace_back(differences_patches(differences)), OutputFormat::json);
  return tree_text(differences_value(differences), format);
}

// Of two sets of objects that both came from a server.
void read_both(const std::vector<Source>& sources, std::size_t new_count, std::vector<ComparedObject>& before,
               std::vector<ComparedObject>& after, Diagnostics& diagnostics) {
  before = read_objects(sources, new_count, sources.size(), diagnostics);
  after = read_objects(sources, 0, new_count, diagnostics);
  const ObjectIndex wanted(after);
  for (ComparedObject& object : before) {
    const ComparedObject* same = wanted.find(object);
    strip_server_fields(object.tree, same == nullptr ? Value() : same->tree);
  }
  for (ComparedObject& object : after) strip_server_fields(object.tree, Value(object.tree));
}

}  // namespace

std::vector<ClusterName> cluster_names(const Program& program) {
  std::vector<ClusterName> out;
  for_each_resource(program, [&](const auto& resource) {
    out.push_back({std::string(resource.document->root.text_at("kind")), resource.namespace_, resource.name});
  });
  return out;
}

bool refuse_blank(const std::vector<Source>& sources, std::size_t begin, Diagnostics& diagnostics) {
  bool found = false;
  for (std::size_t i = begin; i < sources.size(); ++i) {
    if (!trim(sources[i].text).empty()) continue;
    found = true;
    diagnostics.add({Code::nothing_to_render,
                     Severity::error,
                     {},
                     {},
                     std::string(sources[i].name) + " is empty, which usually means that the command that produced it failed",
                     "check the error output of that command",
                     {},
                     false});
  }
  return found;
}

std::string settle_namespaces(const std::vector<ComparedObject>& wanted, std::vector<ComparedObject>& live, Diagnostics& diagnostics) {
  const auto has_none = [](const ComparedObject& object) { return object.namespace_.empty(); };
  if (!std::all_of(wanted.begin(), wanted.end(), has_none)) return {};
  std::set<std::string> namespaces;
  for (const ComparedObject& object : live) {
    if (!object.namespace_.empty()) namespaces.insert(object.namespace_);
  }
  if (namespaces.size() > 1) {
    Diagnostic problem;
    problem.code = Code::no_namespace;
    problem.message = "the live objects are in several namespaces (" + *namespaces.begin() + ", " + *std::next(namespaces.begin()) +
                      (namespaces.size() > 2 ? ", ...)" : ")") + ", but the custom resources do not specify one";
    problem.hint = "set metadata.namespace or pass --namespace";
    diagnostics.add(std::move(problem));
  }
  for (ComparedObject& object : live) {
    object.namespace_.clear();
    if (Value* metadata = object.tree.find("metadata")) metadata->erase("namespace");
  }
  return namespaces.empty() ? std::string() : *namespaces.begin();
}

LiveSide live_side(std::vector<ComparedObject> live, const std::vector<std::string>& accepted, std::vector<ComparedObject>& wanted,
                   Diagnostics& diagnostics) {
  LiveSide side;
  side.namespace_ = settle_namespaces(wanted, live, diagnostics);
  side.pools = other_pools(live, wanted, accepted);
  std::vector<ClusterName> replaced;
  for (const BookiePool& pool : side.pools) {
    if (pool.is_replaced) replaced.push_back(pool.cluster);
  }
  const Ownership ownership(wanted, live, replaced);
  const ObjectIndex rendered(wanted);
  for (const ComparedObject& object : live) {
    const Standing standing = ownership.of(object);
    if (standing == Standing::conflict) side.conflicts.push_back(object);
    if (standing == Standing::foreign) side.foreign.push_back(object);
    if (standing == Standing::conflict || standing == Standing::foreign) continue;
    const bool has_state = is_workload(object) || object.kind == "PersistentVolumeClaim" || object.kind == "Job" ||
                           object.kind == "ConfigMap" || object.kind == "Pod" || is_our_resource(object.tree);
    if (has_state) side.state.push_back(object);
    const ComparedObject* same = rendered.find(object);
    if (same == nullptr && standing != Standing::own) continue;
    Value& tree = side.objects.emplace_back(object).tree;
    strip_server_fields(tree, same == nullptr ? Value() : same->tree);
    if (same == nullptr || standing != Standing::borrowed) continue;
    // A plan changes only the size of such a PVC and, as zookeeper-operator does, the pull secrets of such a ServiceAccount.
    Value kept = tree;
    for (const std::string_view key : {"imagePullSecrets", "spec"}) {
      if (const Value* value = same->tree.find(key)) kept.set(key, *value);
    }
    wanted[static_cast<std::size_t>(same - wanted.data())].tree = std::move(kept);
  }
  const ObjectIndex there(side.objects);
  const auto is_missed = [&](const ComparedObject& object) { return !is_deleted_when_done(object) || there.find(object) != nullptr; };
  const auto done = std::stable_partition(wanted.begin(), wanted.end(), is_missed);
  side.done_jobs.assign(std::make_move_iterator(done), std::make_move_iterator(wanted.end()));
  wanted.erase(done, wanted.end());
  return side;
}

CompileResult difference(const std::vector<Source>& sources, std::size_t new_count, OldState old, const CompileOptions& options,
                         OutputFormat format, std::size_t& count) {
  CompileResult result;
  PreviousState state;
  Run now;
  if (old == OldState::objects) {
    read_both(sources, new_count, state.before, state.after, result.diagnostics);
  } else {
    now = compile({sources, options, result.diagnostics}, 0, new_count);
    if (!result.diagnostics.has_errors()) state = previous_state(sources, new_count, old, now, options, result.diagnostics);
  }
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  const std::vector<ObjectDifference> differences = filled_differences(state.before, state.after);
  if (old != OldState::objects) warn_of_unsafe_changes(sources, options, state, now, differences, result.diagnostics);
  warn_of_hidden_switch(assumed_images(state), result.diagnostics);
  count = differences.size();
  result.output = written(differences, format, result.unmasked);
  return result;
}

}  // namespace pvg
