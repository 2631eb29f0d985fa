// The way from one input to another, or from what a cluster has: stages of commands.
#include "commands/plan.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "catalog/masked_diagnostics.h"
#include "catalog/secrets.h"
#include "commands/default_zookeeper.h"
#include "commands/finding_reports.h"
#include "commands/graph.h"
#include "commands/tree_text.h"
#include "compare/workload_change.h"
#include "effective/rendered_servers.h"
#include "health/live_query.h"
#include "health/live_state.h"
#include "operations/action_json.h"
#include "operations/steps.h"
#include "plan/conflicts.h"
#include "plan/passes.h"
#include "plan/replacement.h"
#include "plan/restart.h"
#include "plan/rollout.h"
#include "plan/server_jobs.h"
#include "plan/storage_recovery.h"
#include "printers/stage_script.h"
#include "printers/stage_text.h"
#include "printers/stage_workflow.h"
#include "program/defaults.h"
#include "program/metadata.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/json_writer.h"
#include "value/sink.h"

namespace pvg {

namespace {

// Nobody reads a script before it runs, so half a plan is none.
bool is_executed(OutputFormat format) { return format == OutputFormat::script || format == OutputFormat::workflow; }

// A plan handles some findings itself. The others become blockers, warnings or notes.
void report_findings(std::vector<change::Finding> findings, FindingReports& reports, Stages& stages, Diagnostics& diagnostics) {
  using change::Verdict;
  std::erase_if(findings, [&](const change::Finding& finding) {
    const bool is_accepted = reports.accepts(finding);
    if (is_accepted && finding.verdict == Verdict::data_loss) stages.notes.push_back(accepted_note(finding.object, finding.message));
    if (finding.verdict == Verdict::not_compared) stages.notes.push_back(finding.object + ": " + finding.message + ".");
    return is_accepted || (finding.verdict != Verdict::uncertain && finding.verdict < Verdict::data_loss);
  });
  std::vector<Diagnostic> located = reports.locate(findings);
  for (std::size_t i = 0; i < findings.size(); ++i) {
    change::Finding& finding = findings[i];
    if (finding.verdict == Verdict::uncertain) {
      diagnostics.add(std::move(located[i]));
      continue;
    }
    stages.blockers.push_back({finding.verdict == Verdict::data_loss ? Risk::data_loss : Risk::forbidden, finding.code, finding.object,
                               located[i].path.text(), std::move(finding.message), std::move(finding.hint), located[i].location,
                               finding.cluster.namespace_});
  }
}

Value findings_value(const std::vector<change::Finding>& findings) {
  Value::List out;
  for (const change::Finding& finding : findings) {
    out.push_back(Value::map({{"verdict", change::verdict_text(finding.verdict)},
                              {"code", code_text(finding.code)},
                              {"object", finding.object},
                              {"message", masked_message(finding.message)}}));
  }
  return out;
}

void explain_pool(const BookiePool& pool, FindingReports& reports, Plan& plan) {
  if (pool.is_replaced) {
    reports.accepts(rename_key(pool.cluster.name), pool.cluster.namespace_);
    reports.accepts(rename_key(pool.replacement), pool.cluster.namespace_);
  }
  if (pool.is_replaced || pool.replacement.empty()) return;
  const std::string fact = concat(
      {"BookkeeperCluster \"", pool.cluster.name, "\" stores the same ledgers as \"", pool.replacement, "\" but is not in the input"});
  const std::string move = "move its ledgers and then delete it, pass --accept " +
                           reports.shared_names().unique(rename_key(pool.cluster.name), pool.cluster.namespace_);
  const auto is_rename = [&](const change::Finding& finding) {
    return finding.key() == rename_key(pool.replacement) && finding.cluster.namespace_ == pool.cluster.namespace_;
  };
  if (pool.has_peers) std::erase_if(plan.findings, is_rename);
  for (change::Finding& finding : plan.findings) {
    if (!is_rename(finding)) continue;
    finding.message = fact + ", so it has either been renamed or omitted";
    finding.hint = "to keep it, add it to the input; to " + move;
    return;
  }
  plan.stages.notes.push_back(concat({fact, ", so this plan does not change it. To ", move, "."}));
}

// The base of a matrix is usually smaller than its environments, so a forgotten flag would scale a cluster down.
std::optional<Blocker> missing_environment(const Run& run, const CompileOptions& options) {
  if (run.program.matrix == nullptr || options.environment) return std::nullopt;
  const std::string_view name = metadata_text(run.program.matrix->root, "name");
  return Blocker{Risk::data_loss,
                 Code::no_environment,
                 concat({"RenderMatrix/", name.empty() ? "matrix" : name}),
                 {},
                 "the plan removes pods or PersistentVolumeClaims, but no environment is selected",
                 "pass --environment=NAME",
                 Location{run.program.matrix->source, locate(run.program.matrix->root, {"kind"}).span}};
}

void add_namespaces(const SharedNames& shared, Stages& stages) {
  for (Blocker& blocker : stages.blockers) blocker.object = shared.unique(blocker.object, blocker.namespace_);
}

// Blockers and notes quote addresses, which can contain credentials.
void mask_sentences(Stages& stages) {
  for (Blocker& blocker : stages.blockers) {
    for (std::string* text : {&blocker.message, &blocker.hint}) *text = masked_message(*text);
  }
  for (std::string& note : stages.notes) note = masked_message(note);
}

void report_blockers(const Stages& stages, Diagnostics& diagnostics) {
  for (const Blocker& blocker : stages.blockers) {
    Diagnostic problem;
    problem.code = blocker.code;
    problem.location = blocker.location;
    problem.message = std::string(risk_text(blocker.risk)) + ": " + blocker.object + ": " +
                      (blocker.path.empty() ? "" : blocker.path + ": ") + blocker.message;
    problem.hint =
        blocker.hint +
        (blocker.risk == Risk::data_loss ? concat({"; if ", accept_condition(blocker.code), ", pass --accept ", blocker.name()}) : "");
    diagnostics.add(std::move(problem));
  }
}

// Whether volumes of an earlier time wait for the sets.
bool has_claims(const std::vector<ComparedObject>& sets, const std::vector<ComparedObject>& state) {
  const LiveState live(state);
  return std::any_of(sets.begin(), sets.end(), [&](const ComparedObject& set) { return live.pods_with_claims(set, 0) > 0; });
}

// A plan does not wait for an expansion, because some storage drivers complete it only when the pod restarts.
void note_small_claims(const std::vector<ComparedObject>& rendered, const LiveState& live, Stages& stages) {
  const auto check = [&](const ComparedObject* claim) {
    if (claim == nullptr) return;
    const Value& capacity = at(claim->tree, {"status", "capacity", "storage"});
    const Value& request = at(claim->tree, {"spec", "resources", "requests", "storage"});
    if (!is_growth({ChangeKind::changed, {}, {}, capacity, request})) return;
    stages.notes.push_back(concat({"PersistentVolumeClaim/", claim->name, " has ", capacity.string(), " of the requested ",
                                   request.string(), ". Run `pravegagen status` to see the state of its expansion."}));
  };
  for (const ComparedObject& object : rendered) {
    if (object.kind == "PersistentVolumeClaim") check(live.find(object));
    for (ServerPod pod{object, object.kind == "StatefulSet" ? live.pods_with_claims(object, 0) : 0}; pod.ordinal-- > 0;) {
      for (const std::string& claim : pod.claims()) check(pod.live_claim(live, claim));
    }
  }
}

void add_state_notes(const PreviousState& state, OldState old, Stages& stages) {
  if (is_operator(state.manager)) {
    stages.notes.emplace_back(
        "An operator manages this cluster and would undo this plan, which can interrupt a decommission. Edit the custom resources in the "
        "cluster instead, or stop the operator first.");
  }
  stages.notes.insert(stages.notes.end(), state.notes.begin(), state.notes.end());
  if (old == OldState::live) note_small_claims(state.after, LiveState(state.context), stages);
}

std::string ignored_error_note(const std::vector<Source>& sources, const Diagnostic& error) {
  Diagnostics ignored;
  ignored.add(error);
  return "The previous input does not pass validation (" + masked_diagnostics(sources, ignored).all().front().message +
         "). This plan assumes that the cluster runs it anyway. If it was rendered in another mode, pass --old-mode.";
}

// Moves the objects out of `state`, and the differences out of `plan`.
RolloutInput rollout_input(const CompileOptions& options, const Run& now, OldState old, PreviousState& state, Plan& plan) {
  RolloutInput input;
  input.restart = options.restart;
  input.replace = options.replace;
  input.accepted = options.accepted;
  for (const change::Finding& finding : plan.findings) {
    const bool moves_data = finding.code == Code::moved_storage || finding.relocates_data;
    if (moves_data && finding.verdict == change::Verdict::data_loss) input.moved_storage.push_back(finding.cluster);
  }
  input.before = std::move(state.before);
  input.after = std::move(state.after);
  input.differences = std::move(plan.differences);
  input.done_jobs = std::move(state.done_jobs);
  if (old == OldState::live) input.state = std::move(state.context);
  input.clusters = cluster_names(now.program);
  input.clusters.insert(input.clusters.end(), state.replaced_bookies.begin(), state.replaced_bookies.end());
  return input;
}

std::string written(const Stages& stages, const Platform& platform, std::string_view purpose, OutputFormat format) {
  if (format == OutputFormat::text) return stages_text(stages);
  if (format == OutputFormat::script) return stages_script(stages, purpose);
  if (format == OutputFormat::workflow) return tree_text(stages_workflow(stages, platform), OutputFormat::yaml);
  return tree_text(stages_value(stages), format);
}

// Each command repeats its bash functions, so the text is larger than all other data of a plan. It is written one stage at a time.
std::string plan_json(const Plan& plan, const CompileOptions& options) {
  constexpr std::size_t kLongestPart = 8 << 20;
  const Value outline = plan_value(plan, false);
  std::string out;
  JsonWriter json(out);
  const auto write_stage = [&](const Value& stage) {
    write_in_order(json, stage);
    if (!options.take_output || out.size() < kLongestPart) return;
    json.flush();
    options.take_output(out);
    out.clear();
  };
  json.begin_map();
  for (const Member& member : outline.members()) {
    json.key(member.key);
    if (member.key != "stages") {
      write_in_order(json, member.value);
      continue;
    }
    json.begin_list();
    for_each_stage_value(plan.stages, write_stage);
    json.end_list();
  }
  json.end_map();
  out += '\n';
  return out;
}

// Text and HTML mask their secrets, and a Workflow has no rollback.
Value::List unmasked_manifests(const Stages& stages, OutputFormat format) {
  Value::List out;
  if (format == OutputFormat::text || format == OutputFormat::html) return out;
  const auto add = [&](const std::vector<Action>& actions) {
    for (const Action& action : actions) {
      if (const op::Manifests* manifests = action.manifests()) out.push_back(manifests->objects);
    }
  };
  for (const Stage& stage : stages.stages) {
    add(stage.actions);
    add(stage.gates);
    if (format != OutputFormat::workflow) add(stage.rollback);
  }
  return out;
}

// The image of the ensemble in the input, else that of an ensemble of which nothing is said.
std::string zookeeper_image(const ZookeeperResource* linked, const Platform& platform) {
  ZookeeperResource some;
  if (linked == nullptr) apply_defaults(some, Mode::hardened);
  const ZookeeperImage image = (linked == nullptr ? some : *linked).spec.image.value_or(ZookeeperImage());
  return image_on(platform, image.repository.value_or(""), image.tag.value_or(""));
}

// Where long-term data is that no object of ours has: empty when one does.
std::string storage_outside(const PravegaResource& resource, const ObjectIndex& objects) {
  const LongTermStorage storage = value_or_empty(pravega_of(resource).longterm_storage);
  const auto bucket = [](const auto& place) { return "the bucket " + value_or_empty(place.bucket); };
  if (storage.ecs) return bucket(*storage.ecs);
  if (storage.s3) return bucket(*storage.s3);
  if (storage.gcp) return bucket(*storage.gcp);
  if (storage.azure) return "the Azure Blob container " + value_or_empty(storage.azure->container);
  if (storage.hdfs) return masked_message(value_or_empty(storage.hdfs->uri)) + value_or_empty(storage.hdfs->root);
  if (storage.custom) return "the location set in spec.pravega.longtermStorage.custom";
  if (!storage.filesystem || !storage.filesystem->persistent_volume_claim) return {};
  const std::string_view claim = storage.filesystem->persistent_volume_claim->text_at("claimName");
  const bool is_ours = objects.find({ObjectKind::claim, resource.namespace_, claim}) != nullptr;
  return claim.empty() || is_ours ? std::string() : "PersistentVolumeClaim " + std::string(claim);
}

}  // namespace

std::vector<ClusterMetadata> cluster_metadata(const Run& run, const std::vector<ComparedObject>& objects) {
  std::map<const Document*, const ComparedObject*> workloads;  // one of each resource
  for (const ComparedObject& object : objects) {
    if (is_workload(object)) workloads.emplace(object.node->origin, &object);
  }
  effective::RenderedServers servers(run.graph);
  const ObjectIndex index(objects);
  std::vector<ClusterMetadata> out;
  for (std::size_t i = 0; i < run.program.pravega.size(); ++i) {
    const PravegaResource& resource = run.program.pravega[i];
    const ZookeeperResource* linked = run.links.pravega[i].zookeeper;
    const std::string image = zookeeper_image(linked, run.platform);
    const ComparedObject* ensemble = linked == nullptr ? nullptr : workloads[linked->document];
    const bool is_beside = ensemble != nullptr && ensemble->namespace_ == resource.namespace_;
    out.push_back({resource.name, resource.namespace_, resource.spec.zookeeper_uri.value_or(""), image, storage_outside(resource, index),
                   ensemble, is_beside ? ensemble : workloads[resource.document]});
    const BookkeeperResource* bookkeeper = run.links.pravega[i].bookkeeper;
    const EffectiveSettings& store = servers.settings(resource.document, Component::segment_store);
    if (bookkeeper == nullptr || !store.sets_ledger_path) continue;
    // A path that these bookies do not use can belong to another cluster.
    const std::string& used = servers.settings(bookkeeper->document, Component::bookie).ledger_path;
    if (used.empty() || used == store.ledger_path) out.back().ledgers = store.ledger_path;
  }
  return out;
}

void complete_plan(const std::vector<Source>& sources, const CompileOptions& options, const Run& now, OldState old, PreviousState& state,
                   Plan& plan, Diagnostics& diagnostics) {
  Stages& stages = plan.stages;
  for (const ComparedObject& object : state.conflicts) stages.blockers.push_back(conflict_with(object));
  const std::vector<StorageRecovery> recoveries = find_recoveries(state.after, plan.volumes, state.context, stages.blockers);
  if (!stages.blockers.empty()) return;
  if (old == OldState::live && state.before.empty() && !has_claims(state.after, state.context)) {
    check_first_installation(state.after, state.context, stages, diagnostics);
    if (diagnostics.has_errors()) return;
  }
  plan.findings = change_findings(state, now, state.after, plan.differences);
  FindingReports reports(sources, options, state, now);
  stages.accepts_missing_pods = reports.accepts(std::string(kAcceptMissingPods));
  add_state_notes(state, old, stages);
  for (const BookiePool& pool : state.pools) explain_pool(pool, reports, plan);
  report_findings(plan.findings, reports, stages, diagnostics);
  if (state.ignored_error) stages.notes.push_back(ignored_error_note(sources, *state.ignored_error));

  std::vector<Expected> images = assumed_images(state);
  RolloutInput input = rollout_input(options, now, old, state, plan);
  for (const StorageRecovery& recovery : recoveries) {
    for (const ComparedObject& set : recovery.stores) omit_with_pods(set, input);
  }
  check_restart(input, diagnostics);
  check_replaced_pods(input, diagnostics);
  std::optional<Blocker> no_environment = missing_environment(now, options);
  if (no_environment && reports.accepts(no_environment->name())) no_environment.reset();
  if (state.owner.tool == Tool::kubectl) state.owner.tool = now.platform.tool;
  if (!diagnostics.has_errors()) {
    plan.records = plan_update({input, now.platform, old == OldState::live, state.owner, state.foreign, state.pools, recoveries,
                                std::move(images), std::move(no_environment), [&] { return cluster_metadata(now, input.after); },
                                [&](const Blocker& blocker) { return reports.accepts(blocker.name(), blocker.namespace_); }},
                               stages);
  }
  reports.report_unused(diagnostics);
  add_namespaces(reports.shared_names(), stages);
  for (const std::string& key : options.accepted) {
    if (key != kAcceptMissingPods && reports.has_matched(key)) plan.accepted.push_back(key);
  }
  mask_sentences(stages);
  plan.differences = std::move(input.differences);
}

Value plan_value(const Plan& plan, bool with_stages) {
  Value tree = stages_value(plan.stages, with_stages);
  tree.set("findings", findings_value(plan.findings));
  Value::List records;
  for (const Action& action : plan.records) records.push_back(action_value(action));
  if (!records.empty()) tree.set("records", std::move(records));
  if (!plan.accepted.empty()) tree.set("accepted", plan.accepted);
  return tree;
}

CompileResult plan_change(const std::vector<Source>& sources, std::size_t new_count, OldState old, const CompileOptions& options,
                          OutputFormat format, std::size_t& blockers) {
  CompileResult result;
  Run now = compile({sources, options, result.diagnostics}, 0, new_count);
  if (format != OutputFormat::html) now.model = {};  // Only the diagram needs the model.
  PreviousState state;
  Plan plan;
  if (!result.diagnostics.has_errors()) state = previous_state(sources, new_count, old, now, options, result.diagnostics);
  const std::vector<Expected> images = assumed_images(state);
  if (!result.diagnostics.has_errors()) {
    plan.differences = filled_differences(state.before, state.after);
    if (!volumes_to_recover(state.after, state.context).empty())
      plan.volumes = read_objects(sources, new_count, sources.size(), result.diagnostics);
    complete_plan(sources, options, now, old, state, plan, result.diagnostics);
  }
  const Stages& stages = plan.stages;
  if (is_executed(format)) report_blockers(stages, result.diagnostics);
  if (format == OutputFormat::workflow) check_workflow_size(stages, now.platform, now.graph, result.diagnostics);
  finalize_diagnostics(options, result.diagnostics);
  warn_of_hidden_switch(images, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  blockers = stages.blockers.size();
  result.unmasked = unmasked_manifests(stages, format);
  if (format == OutputFormat::html) {
    // In a plan that is not blocked, every data loss was acknowledged. The loss that --replace risks is not among the findings.
    const auto accepts_lost_entries = [](const std::string& key) { return key.starts_with(code_text(Code::last_replica)); };
    const bool loses_data = std::ranges::count(plan.findings, change::Verdict::data_loss, &change::Finding::verdict) > 0 ||
                            (!options.replace.empty() && std::ranges::any_of(options.accepted, accepts_lost_entries));
    result.output = page_of(now, {stages, plan.differences, masked_diagnostics(sources, result.diagnostics), sources, loses_data});
  } else if (format == OutputFormat::text || is_executed(format)) {
    result.output = written(stages, now.platform, "Updates the clusters to match the rendered manifests, one stage at a time.", format);
  } else {
    result.output = format == OutputFormat::json ? plan_json(plan, options) : tree_text(plan_value(plan), format);
  }
  return result;
}

Diagnostics plan_problems(const std::vector<Source>& sources, std::size_t new_count, const CompileOptions& options) {
  Diagnostics out;
  const Run now = compile({sources, options, out}, 0, new_count);
  PreviousState state;
  if (!out.has_errors()) state = previous_state(sources, new_count, OldState::resources, now, options, out);
  if (!out.has_errors()) {
    Plan plan{filled_differences(state.before, state.after)};
    complete_plan(sources, options, now, OldState::resources, state, plan, out);
    report_blockers(plan.stages, out);
  }
  finalize_diagnostics(options, out);
  return out;
}

Stages teardown_stages(const Run& run, std::vector<ComparedObject>* live, const CompileOptions& options, TeardownScope scope,
                       Diagnostics& diagnostics) {
  std::vector<ComparedObject> none;
  std::vector<ComparedObject>& known = live == nullptr ? none : *live;
  std::vector<ComparedObject> objects = compared_objects(run.graph);
  const std::vector<std::string> notes = omit_unreadable(known, objects, diagnostics);
  settle_namespaces(objects, known, diagnostics);
  Stages stages = teardown({objects, cluster_metadata(run, objects), scope == TeardownScope::data, live, options.accepted, run.platform,
                            unrendered_objects(objects, known), scope == TeardownScope::workloads});
  stages.notes.insert(stages.notes.end(), notes.begin(), notes.end());
  const SharedNames shared({}, objects);
  shared.reject_ambiguous(options.accepted, diagnostics);
  add_namespaces(shared, stages);
  const std::optional<Blocker> blocker = missing_environment(run, options);
  if (blocker && std::ranges::count(options.accepted, blocker->name()) == 0) {
    stages.blockers.push_back(*blocker);
    stages.stages.clear();
  }
  return stages;
}

CompileResult plan_teardown(const std::vector<Source>& sources, std::size_t input_count, const CompileOptions& options, TeardownScope scope,
                            OutputFormat format, std::size_t& blockers) {
  CompileResult result;
  CompileOptions running = options;
  running.runs = true;  // The rules for a server's configuration must not prevent its removal.
  const Run run = compile({sources, running, result.diagnostics}, 0, input_count);
  refuse_blank(sources, input_count, result.diagnostics);
  std::vector<ComparedObject> live = read_objects(sources, input_count, sources.size(), result.diagnostics);
  Stages stages;
  if (!result.diagnostics.has_errors()) {
    stages = teardown_stages(run, input_count < sources.size() ? &live : nullptr, options, scope, result.diagnostics);
  }
  if (is_executed(format)) report_blockers(stages, result.diagnostics);
  if (format == OutputFormat::workflow) check_workflow_size(stages, run.platform, run.graph, result.diagnostics);
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  blockers = stages.blockers.size();
  result.unmasked = unmasked_manifests(stages, format);
  result.output = written(stages, run.platform, "Tears down the clusters, one stage at a time.", format);
  return result;
}

}  // namespace pvg
