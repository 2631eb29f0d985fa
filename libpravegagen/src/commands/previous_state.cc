#include "commands/previous_state.h"

#include <algorithm>
#include <utility>

#include "commands/overlay.h"
#include "commands/previous_manifests.h"
#include "compare/object_shapes.h"
#include "graph/object_view.h"
#include "guard/permits.h"
#include "health/live_query.h"
#include "health/live_state.h"
#include "live/views.h"
#include "plan/bookie_heirs.h"
#include "plan/live_claims.h"
#include "plan/restart.h"
#include "resources/limits.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Without a flag, the previous input has the mode that its RenderConfig sets, or else the mode of the new input.
DecodedInput read_previous(const std::vector<Source>& sources, std::size_t new_count, const PreviousFiles& files, const Run& now,
                           CompileOptions& options, Diagnostics& problems) {
  options.runs = true;
  if (options.old_mode) options.mode = options.old_mode;
  const Compilation compilation{sources, options, problems};
  const auto read = [&] { return decode(files.has_resources ? files.input : parse(compilation, new_count), compilation); };
  DecodedInput input = read();
  const bool is_stated = options.mode || input.config.spec.mode;
  options.mode = is_stated ? input.mode : now.mode;
  if (options.mode == input.mode) return input;
  problems = Diagnostics();
  return read();
}

// With these errors the objects are incomplete or ambiguous.
bool spoils_objects(const Diagnostic& problem) {
  return problem.severity == Severity::error && (problem.code == Code::duplicate_in_outcome || problem.code == Code::bad_overlay);
}

std::vector<ComparedObject> input_config_maps(const Run& run) {
  std::vector<ComparedObject> out;
  for (const InputConfigMap& map : run.program.config_maps)
    out.push_back({"v1", "ConfigMap", map.namespace_, map.name, nullptr, map.document->root});
  return out;
}

void set_namespace(const std::string& namespace_, std::vector<ComparedObject>& objects) {
  for (ComparedObject& object : objects) object.namespace_ = namespace_;
}

bool has_only_namespace(const Run& run, std::string_view namespace_) {
  bool result = true;
  for_each_resource(run.program, [&](const auto& resource) { result = result && resource.namespace_ == namespace_; });
  return result;
}

void read_previous_input(const std::vector<Source>& sources, std::size_t new_count, const PreviousFiles& files, const Run& now,
                         CompileOptions options, PreviousState& state, Diagnostics& diagnostics) {
  Diagnostics problems;
  Run& run = state.run;
  DecodedInput input = read_previous(sources, new_count, files, now, options, problems);
  input.platform.tool = now.platform.tool;  // The annotations for a tool are not a change.
  const bool is_usable = compile_despite_rules(std::move(input), {sources, options, problems}, run);
  for (const Diagnostic& problem : problems.all()) {
    if (problem.severity != Severity::error) continue;
    if (!is_usable && (run.graph.nodes.empty() || spoils_objects(problem))) diagnostics.add(problem);
    if (is_usable && !state.ignored_error) state.ignored_error = problem;
  }
  if (is_usable) check_shared_overlays(run, now, diagnostics);
  // A comparison needs only the trees and the roles of the old objects.
  run.model = {};
  state.before = compared_objects(run.graph, state.after);
  for (Node& node : run.graph.nodes) node.object = {};
  state.context = input_config_maps(run);
  for_each_resource(run.program, [&](const auto& resource) {
    const Value& root = resource.document->root;
    if (root.find("status") == nullptr) return;
    state.context.push_back(
        {std::string(root.text_at("apiVersion")), std::string(root.text_at("kind")), resource.namespace_, resource.name, nullptr, root});
  });
  // Operator mode renders a resource without a namespace into "default", while hardened mode leaves the namespace open. That is not a move.
  const std::string open = now.mode == Mode::hardened ? "" : "default";
  if (run.mode != now.mode && has_only_namespace(now, open) && has_only_namespace(run, open.empty() ? "default" : "")) {
    set_namespace(open, state.before);
    set_namespace(open, state.context);
    for (ComparedObject& object : state.before) {
      Value& metadata = *object.tree.find("metadata");
      metadata.erase("namespace");
      if (!open.empty()) metadata.set("namespace", open);
    }
  }
}

void read_previous_files(const std::vector<Source>& sources, std::size_t new_count, const Run& now, const CompileOptions& options,
                         PreviousState& state, Diagnostics& diagnostics) {
  PreviousFiles files = sort_previous_files(sources, new_count);
  for (const Diagnostic& problem : files.problems.all()) {
    if (problem.severity == Severity::error) diagnostics.add(problem);
  }
  if (files.problems.has_errors()) return;
  if (files.manifests.empty()) return read_previous_input(sources, new_count, files, now, options, state, diagnostics);
  Diagnostics problems;
  if (files.has_resources) read_previous_input(sources, new_count, files, now, options, state, problems);
  // Complete manifests show what runs, even if this release cannot compile their input.
  if (!has_manifests_of_input(files)) {
    for (const Diagnostic& problem : problems.all()) diagnostics.add(problem);
  }
  if (problems.has_errors()) {
    state.before.clear();
    state.context.clear();
    state.run = Run();
  }
  state.ignored_error.reset();
  use_manifests(std::move(files.manifests), now, options, state);
}

// Whether the installer would remove spec.replicas by applying a manifest without it.
bool installer_owns_count(const Value& live) {
  if (!ObjectView(live).owners().empty()) return false;
  bool is_applied = ObjectView(live).annotation(kLastAppliedAnnotation).find("\"replicas\":") != std::string_view::npos;
  for (const Value& entry : items(at(live, {"metadata", "managedFields"}))) {
    if (at(entry, {"fieldsV1", "f:spec", "f:replicas"}).is_null()) continue;
    if (entry.text_at("manager") == "autoscaler") return false;
    is_applied = is_applied || (entry.text_at("operation") == "Apply" && entry.text_at("manager") != "pravegagen");
  }
  return is_applied;
}

// The count of an autoscaled workload is a difference until a plan has taken it from the installer.
void restore_installed_counts(PreviousState& state) {
  const ObjectIndex context(state.context);
  for (ComparedObject& object : state.before) {
    const ComparedObject* live = is_workload(object) ? context.find(object) : nullptr;
    if (live != nullptr && at(object.tree, "spec").is_map() && installer_owns_count(live->tree))
      object.tree.find("spec")->set("replicas", WorkloadView(live).replicas());
  }
}

// Returns what this release renders from the whole previous input.
std::vector<ComparedObject> previous_input_objects(const PreviousState& state) {
  std::vector<ComparedObject> out = state.recompiled;
  const ObjectIndex recompiled(state.recompiled);
  for (const ComparedObject& object : state.before) {
    if (object.node != nullptr && recompiled.find(object) == nullptr) out.push_back(object);
  }
  return out;
}

// Plans have work for each replica, so a mistyped count would exhaust the memory.
void check_replica_limit(const std::vector<ComparedObject>& objects, Diagnostics& diagnostics) {
  for (const ComparedObject& object : objects) {
    if (!exceeds_replica_limit(object.tree)) continue;
    Diagnostic problem;
    problem.code = Code::too_large;
    problem.message = concat({"the current ", title_of(object), " exceeds the limit of ", std::to_string(limits::kReplicas), " replicas"});
    problem.hint = "set its spec.replicas to the number of pods that exist, in the previous manifests or with `kubectl scale`";
    diagnostics.add(std::move(problem));
  }
}

}  // namespace

bool compile_despite_rules(DecodedInput input, const Compilation& compilation, Run& run) {
  const bool is_decoded = is_readable(compilation.diagnostics);
  if (is_decoded) {
    run = compile(std::move(input), compilation, Build::despite_rules);
  } else {
    static_cast<DecodedInput&>(run) = std::move(input);
  }
  return !run.graph.nodes.empty() && std::ranges::none_of(compilation.diagnostics.all(), spoils_objects);
}

PreviousState live_state(std::vector<ComparedObject> objects, std::vector<ComparedObject> rendered, const CompileOptions& options,
                         Diagnostics& diagnostics) {
  PreviousState state;
  state.after = std::move(rendered);
  state.notes = omit_unreadable(objects, state.after, diagnostics);
  state.owner = keep_tracking(objects, state.after);
  LiveSide live = live_side(std::move(objects), options.accepted, state.after, diagnostics);
  state.before = std::move(live.objects);
  state.context = std::move(live.state);
  state.done_jobs = std::move(live.done_jobs);
  state.conflicts = std::move(live.conflicts);
  state.foreign = std::move(live.foreign);
  state.pools = std::move(live.pools);
  for (BookiePool& pool : state.pools) {
    if (!live.namespace_.empty()) pool.cluster.namespace_ = live.namespace_;
  }
  // The record of an unfinished change is not a difference. A plan finds it in the context and continues it.
  for (ComparedObject& object : state.before) {
    if (Value* annotations = is_workload(object) ? member_at(object.tree, "metadata.annotations") : nullptr) {
      for (const std::string_view key : {kRestartAnnotation, kResizingAnnotation, guard::kPermitReplicas, guard::kPermitFromReplicas}) {
        annotations->erase(key);
      }
    }
  }
  // With an explicit namespace, no command of a plan depends on kubectl's context.
  for (auto* list : {&state.before, &state.after, &state.context, &state.done_jobs, &state.foreign}) {
    if (!live.namespace_.empty()) set_namespace(live.namespace_, *list);
  }
  restore_installed_counts(state);
  check_replica_limit(state.before, diagnostics);
  accept_live_claims(state.before, state.after, LiveState(state.context), state.notes);
  state.manager = find_manager(state.before, state.after);
  keep_owners(state.before, state.after);
  state.replaced_bookies = replaced_bookies(state.before, state.after, LiveState(state.context));
  return state;
}

PreviousState previous_state(const std::vector<Source>& sources, std::size_t new_count, OldState old, const Run& now,
                             const CompileOptions& options, Diagnostics& diagnostics) {
  PreviousState state;
  state.after = compared_objects(now.graph);
  if (refuse_blank(sources, new_count, diagnostics)) return state;
  if (old == OldState::live) {
    // In a short text, selecting the objects costs more than keeping them all.
    const bool is_long = std::ranges::any_of(sources, [](const Source& source) { return source.text.size() > kSmallLiveText; });
    LiveScope scope = is_long ? LiveScope(state.after) : LiveScope();
    std::vector<ComparedObject> objects = read_objects(sources, new_count, sources.size(), diagnostics, is_long ? &scope : nullptr);
    if (diagnostics.has_errors()) return state;
    return live_state(std::move(objects), std::move(state.after), options, diagnostics);
  }
  if (sources.size() > new_count) read_previous_files(sources, new_count, now, options, state, diagnostics);
  check_replica_limit(state.before, diagnostics);
  state.replaced_bookies = replaced_bookies(state.before, state.after, LiveState(state.context));
  return state;
}

std::vector<change::Finding> change_findings(const PreviousState& state, const Run& now, const std::vector<ComparedObject>& after,
                                             const std::vector<ObjectDifference>& differences) {
  if (state.before.empty() && state.context.empty()) return {};
  std::vector<ComparedObject> config_maps = input_config_maps(now);
  for (ComparedObject& map : config_maps) {
    if (map.namespace_.empty() && !after.empty()) map.namespace_ = after.front().namespace_;
  }
  const LiveState live(state.context);
  const auto compare = [&](const std::vector<ComparedObject>& before, const std::vector<ObjectDifference>& changes) {
    return change::findings({{before, state.context},
                             {after, config_maps},
                             changes,
                             state.replaced_bookies,
                             [&](const ComparedObject& workload) { return live.is_rolling_out(workload); },
                             now.mode});
  };
  std::vector<change::Finding> of_manifests = compare(state.before, differences);
  if (state.recompiled.empty()) return of_manifests;
  // Manifests can be incomplete or outdated, so they only add to the findings of the previous input.
  const std::vector<ComparedObject> input = previous_input_objects(state);
  std::vector<change::Finding> out = compare(input, filled_differences(input, after));
  for (change::Finding& finding : of_manifests) {
    const auto is_same = [&](const change::Finding& other) { return other.is_same(finding); };
    const auto is_of_cluster = [&](const ComparedObject& object) { return cluster_of(object) == finding.cluster; };
    const bool is_checked_by_input = finding.code == Code::old_input_unusable && std::ranges::any_of(input, is_of_cluster);
    if (!is_checked_by_input && std::ranges::none_of(out, is_same)) out.push_back(std::move(finding));
  }
  return out;
}

}  // namespace pvg
