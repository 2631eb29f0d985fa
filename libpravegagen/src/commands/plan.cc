// The way from one input to another, or from what a cluster has: stages of commands.
#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "commands/diff.h"
#include "commands/graph.h"
#include "commands/tree_text.h"
#include "compare/spec_change.h"
#include "model/security.h"
#include "plan/bookie_heirs.h"
#include "plan/restart.h"
#include "plan/rollout.h"
#include "plan/scale_advice.h"
#include "plan/server_change.h"
#include "plan/stage_script.h"
#include "plan/stage_text.h"
#include "plan/stage_workflow.h"
#include "plan/teardown.h"
#include "program/defaults.h"
#include "program/kinds.h"
#include "resources/spec_access.h"
#include "topology/change_page.h"

namespace pvg {

namespace {

// Nobody reads a script before it runs, so half a plan is none.
bool is_executed(OutputFormat format) { return format == OutputFormat::script || format == OutputFormat::workflow; }

// "PravegaCluster/pravega", which a place is in.
std::string resource_at(const Run& run, const std::optional<Location>& location) {
  std::string out;
  for_each_resource(run.program, [&](const auto& resource) {
    const Span span = locate(resource.document->root, {}).span;
    const bool is_it =
        location && location->source == resource.document->source && location->span.begin >= span.begin && location->span.begin <= span.end;
    if (is_it) out = std::string(resource.document->root.text_at("kind")) + "/" + resource.name;
  });
  return out;
}

// What the resources themselves must not change; what is only to be known stays a warning. Bookies may get another name: the plan moves
// what they keep.
void check_resources(const Run& before, const Run& after, bool moves_bookies, Stages& stages, Diagnostics& diagnostics) {
  for (const SpecChange& change : spec_changes({before.program, before.links}, {after.program, after.links}, after.mode)) {
    const Diagnostic& diagnostic = change.diagnostic;
    const Run& run = diagnostic.severity == Severity::warning ? before : after;
    if (moves_bookies && diagnostic.code == Code::resource_gone &&
        resource_at(run, diagnostic.location).starts_with(kBookkeeperCluster.kind)) {
      continue;
    }
    if (diagnostic.severity == Severity::warning) {
      diagnostics.add(change.labeled());
      continue;
    }
    stages.blockers.push_back({change.loses_data ? Risk::data_loss : Risk::forbidden, diagnostic.code,
                               resource_at(after, diagnostic.location), diagnostic.path.text(), diagnostic.message, diagnostic.hint,
                               diagnostic.location});
  }
}

// Somebody has seen to the data that would be lost. What a server refuses stays refused.
void accept(const std::vector<std::string>& accepted, Stages& stages, Diagnostics& diagnostics) {
  std::set<std::string> unused(accepted.begin(), accepted.end());
  std::erase_if(stages.blockers, [&](const Blocker& blocker) {
    if (blocker.risk != Risk::data_loss || std::count(accepted.begin(), accepted.end(), blocker.name()) == 0) return false;
    unused.erase(blocker.name());
    stages.notes.push_back("You acknowledged this data loss with --accept: " + blocker.object + ": " + blocker.message + ".");
    return true;
  });
  for (const std::string& name : unused) {
    Diagnostic problem;
    problem.code = Code::ignored_value;
    problem.severity = Severity::warning;
    problem.message = "--accept " + name + " does not match any data-loss finding, so it is ignored";
    problem.hint = "remove the flag, or copy its value exactly as `pravegagen plan` prints it";
    diagnostics.add(std::move(problem));
  }
}

void report_blockers(const Stages& stages, Diagnostics& diagnostics) {
  for (const Blocker& blocker : stages.blockers) {
    Diagnostic problem;
    problem.code = blocker.code;
    problem.location = blocker.location;
    problem.message = std::string(risk_text(blocker.risk)) + ": " + blocker.object + ": " +
                      (blocker.path.empty() ? "" : blocker.path + ": ") + blocker.message;
    problem.hint = blocker.hint + (blocker.risk == Risk::data_loss
                                       ? "; if you have already migrated the data, or accept losing it, pass --accept " + blocker.name()
                                       : "");
    diagnostics.add(std::move(problem));
  }
}

// Whether volumes of an earlier time wait for the sets.
bool has_claims(const std::vector<ComparedObject>& sets, const std::vector<ComparedObject>& state) {
  const LiveState live(state);
  return std::any_of(sets.begin(), sets.end(), [&](const ComparedObject& set) { return live.pods_with_claims(set, 0) > 0; });
}

// So that no command depends on where kubectl is pointed at. Where it means nothing to a kind, kubectl passes over it.
void name_namespace(const std::string& namespace_, std::vector<ComparedObject>& objects) {
  if (namespace_.empty()) return;
  for (ComparedObject& object : objects) object.namespace_ = namespace_;
}

// A tool that has objects of its own undoes the stages, or comes to the end without their waits.
std::string pause_for(Tool tool) {
  const std::string merge = " After the last stage, merge the change and then ";
  switch (tool) {
    case Tool::argocd:
      return "Argo CD would revert these stages, so disable automated sync first (argocd app set APP --sync-policy manual)." + merge +
             "restore the previous sync policy.";
    case Tool::flux:
      return "Flux would revert these stages, so suspend it first (flux suspend kustomization NAME)." + merge +
             "resume Flux (flux resume kustomization NAME).";
    case Tool::helm:
      return "These stages do not update the Helm release. After the last stage, run `helm upgrade` with the same input. That upgrade can "
             "fail with ownership conflicts on objects that the stages created or changed; see the Helm flags --take-ownership and (Helm "
             "4) --force-conflicts.";
    case Tool::kubectl:
    case Tool::kpt:
    case Tool::applyset: return {};
  }
  return {};
}

std::string written(const Stages& stages, std::string_view purpose, OutputFormat format) {
  if (format == OutputFormat::text) return stages_text(stages);
  if (format == OutputFormat::script) return stages_script(stages, purpose);
  if (format == OutputFormat::workflow) return tree_text(stages_workflow(stages), OutputFormat::yaml);
  return tree_text(stages_value(stages), format);
}

// The image of the ensemble in the input, else that of an ensemble of which nothing is said.
std::string zookeeper_image(const ZookeeperResource* linked, const Platform& platform) {
  ZookeeperResource some;
  if (linked == nullptr) apply_defaults(some, Mode::hardened);
  const ZookeeperImage image = (linked == nullptr ? some : *linked).spec.image.value_or(ZookeeperImage());
  return image_on(platform, image.repository.value_or(""), image.tag.value_or(""));
}

// Where long-term data is that no object of ours has: empty when one does.
std::string storage_outside(const PravegaResource& resource, const std::vector<ComparedObject>& objects) {
  const LongTermStorage storage = value_or_empty(pravega_of(resource).longterm_storage);
  const auto bucket = [](const auto& place) { return "the bucket " + value_or_empty(place.bucket); };
  if (storage.ecs) return bucket(*storage.ecs);
  if (storage.s3) return bucket(*storage.s3);
  if (storage.gcp) return bucket(*storage.gcp);
  if (storage.azure) return "the Azure Blob container " + value_or_empty(storage.azure->container);
  if (storage.hdfs) return value_or_empty(storage.hdfs->uri) + value_or_empty(storage.hdfs->root);
  if (storage.custom) return "the location set in spec.pravega.longtermStorage.custom";
  if (!storage.filesystem || !storage.filesystem->persistent_volume_claim) return {};
  const std::string_view claim = storage.filesystem->persistent_volume_claim->text_at("claimName");
  const bool is_ours = std::any_of(objects.begin(), objects.end(), [&](const ComparedObject& object) {
    return object.kind == "PersistentVolumeClaim" && object.name == claim && object.namespace_ == resource.namespace_;
  });
  return claim.empty() || is_ours ? std::string() : "PersistentVolumeClaim " + std::string(claim);
}

std::vector<ClusterMetadata> metadata_of(const Run& run, const std::vector<ComparedObject>& objects) {
  std::map<const Document*, const ComparedObject*> workloads;  // one of each resource
  for (const ComparedObject& object : objects) {
    if (is_workload(object)) workloads.emplace(object.node->origin, &object);
  }
  std::vector<ClusterMetadata> out;
  for (std::size_t i = 0; i < run.program.pravega.size(); ++i) {
    const PravegaResource& resource = run.program.pravega[i];
    const ZookeeperResource* linked = run.links.pravega[i].zookeeper;
    const std::string image = zookeeper_image(linked, run.platform);
    const ComparedObject* ensemble = linked == nullptr ? nullptr : workloads[linked->document];
    const bool is_beside = ensemble != nullptr && ensemble->namespace_ == resource.namespace_;
    out.push_back({resource.name, resource.namespace_, resource.spec.zookeeper_uri.value_or(""), image, "IfNotPresent",
                   security::pod_context_without_volumes(run.platform), storage_outside(resource, objects), ensemble,
                   is_beside ? ensemble : workloads[resource.document]});
    if (run.links.pravega[i].bookkeeper != nullptr) out.back().ledgers = ledger_path_option(pravega_of(resource)).value.value_or("");
  }
  return out;
}

}  // namespace

CompileResult plan_change(const std::vector<Source>& sources, std::size_t new_count, OldState old, const CompileOptions& options,
                          OutputFormat format, std::size_t& blockers) {
  CompileResult result;
  Run now = compiled(sources, options, result.diagnostics, 0, new_count);
  RolloutInput input;
  input.restart = options.restart;
  input.replace = options.replace;
  input.accepted = options.accepted;
  input.after = compared_objects(now.graph);
  Run was;
  std::vector<ClusterName> replaced;
  Stages stages;
  if (result.diagnostics.has_errors()) {
    conclude(options, result.diagnostics);
    return result;
  }
  if (old == OldState::live) {
    LiveSide live = live_side(sources, new_count, sources.size(), now.program, input.after, result.diagnostics);
    if (live.objects.empty() && !result.diagnostics.has_errors() && !has_claims(input.after, live.state)) {
      Diagnostic nothing;
      nothing.code = Code::nothing_to_render;
      nothing.message =
          "the live state contains no objects of the clusters in the input, so the plan would be a new installation and could overwrite "
          "running clusters";
      nothing.hint = "check that kubectl queried the right namespace; for a first installation, omit --live and --from-cluster";
      result.diagnostics.add(std::move(nothing));
    }
    input.before = std::move(live.objects);
    input.done_jobs = std::move(live.done_jobs);
    input.state = std::move(live.state);
    for (auto* objects : {&input.before, &input.after, &input.done_jobs, &input.state}) name_namespace(live.namespace_, *objects);
    check_servers(input.before, input.after, LiveState(input.state), stages);
  } else if (sources.size() > new_count) {
    CompileOptions old_options = options;
    old_options.mode = options.old_mode ? *options.old_mode : now.mode;
    old_options.runs = true;
    // The old input runs, so its warnings are nothing new.
    Diagnostics problems;
    was = read(sources, old_options, problems, new_count);
    was.platform.tool = now.platform.tool;  // what is written for a tool alone is no change
    complete(sources, old_options, was, problems);
    if (is_readable(problems)) compile(was, problems);
    for (const Diagnostic& problem : problems.all()) {
      if (problem.severity == Severity::error) result.diagnostics.add(problem);
    }
    input.before = compared_objects(was.graph);
    replaced = replaced_bookies(input.before, input.after, LiveState(input.state));
    if (!problems.has_errors()) check_resources(was, now, !replaced.empty(), stages, result.diagnostics);
    check_ledger_owner(input.before, input.after, stages);
  }
  if (!result.diagnostics.has_errors()) check_restart(input, result.diagnostics);
  input.clusters = cluster_names(now.program);
  std::move(replaced.begin(), replaced.end(), std::back_inserter(input.clusters));
  if (!result.diagnostics.has_errors()) {
    Stages more = rollout(input);
    std::move(more.blockers.begin(), more.blockers.end(), std::back_inserter(stages.blockers));
    std::move(more.notes.begin(), more.notes.end(), std::back_inserter(stages.notes));
    accept(options.accepted, stages, result.diagnostics);
    stages.expected = std::move(more.expected);
    stages.clusters = std::move(more.clusters);
    if (stages.blockers.empty()) stages.stages = std::move(more.stages);
    const std::string pause = input.before.empty() || stages.stages.empty() ? std::string() : pause_for(now.platform.tool);
    if (!pause.empty()) stages.notes.insert(stages.notes.begin(), pause);
    if (is_executed(format)) report_blockers(stages, result.diagnostics);
  }
  conclude(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  blockers = stages.blockers.size();
  if (format == OutputFormat::html) {
    const std::vector<ObjectDifference> differences = filled_differences(std::move(input.before), std::move(input.after));
    result.output = page_of(now, topology::stages_html(stages) + topology::differences_html(differences));
  } else {
    result.output = written(stages, "Updates the clusters to match the rendered manifests, one stage at a time.", format);
  }
  return result;
}

CompileResult plan_teardown(const std::vector<Source>& sources, const CompileOptions& options, bool delete_data, OutputFormat format) {
  CompileResult result;
  const Run run = compiled(sources, options, result.diagnostics);
  conclude(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  const std::vector<ComparedObject> objects = compared_objects(run.graph);
  const Stages stages = teardown({objects, metadata_of(run, objects), delete_data});
  result.output = written(stages, "Tears down the clusters, one stage at a time.", format);
  return result;
}

CompileResult advise_scale(const std::vector<Source>& sources, const CompileOptions& options, std::string_view target,
                           OutputFormat format) {
  CompileResult result;
  const std::optional<ScaleTarget> wanted = parse_scale_target(target);
  if (!wanted) {
    result.diagnostics.add({Code::unknown_question,
                            Severity::error,
                            {},
                            {},
                            "\"" + std::string(target) + "\" is not a valid scaling target",
                            "specify a node count, such as 9, or a write throughput, such as 600Mi/s",
                            {},
                            false});
    return result;
  }
  const Run run = compiled(sources, options, result.diagnostics);
  const Stacks stacks = result.diagnostics.has_errors() ? Stacks() : stacks_of(run);
  if (stacks.empty() && !result.diagnostics.has_errors()) {
    result.diagnostics.add({Code::promise_unclear,
                            Severity::error,
                            {},
                            {},
                            "scaling advice requires a PravegaCluster, but the input has none",
                            "add the PravegaCluster to the input, together with its BookkeeperCluster and ZookeeperCluster",
                            {},
                            false});
  }
  conclude(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  std::vector<ScaleAdvice> advice;
  for (std::size_t i = 0; i < stacks.size(); ++i) {
    const auto& pravega = run.program.pravega[i].spec.pravega;
    advice.push_back(scale_advice(stacks[i], segment_containers(value_or_empty(pravega)), *wanted));
  }
  result.output = format == OutputFormat::text ? advice_text(advice) : tree_text(advice_value(advice), format);
  return result;
}

}  // namespace pvg
