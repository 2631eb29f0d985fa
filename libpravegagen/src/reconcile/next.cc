#include "reconcile/next.h"

#include <algorithm>
#include <utility>

#include "commands/plan.h"
#include "compare/object_shapes.h"
#include "compare/ownership.h"
#include "compare/workload_change.h"
#include "execution/conditions.h"
#include "model/checksum.h"
#include "operations/live_fields.h"
#include "plan/owners.h"
#include "plan/restart.h"
#include "plan/storage_recovery.h"
#include "program/metadata.h"
#include "reconcile/approval.h"
#include "reconcile/resource_status.h"
#include "reconcile/tolerance.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

using reconcile::NextStep;
using reconcile::State;

// The upstream operators put the UID of the custom resource into their objects. Removing it would recreate their StatefulSets.
void keep_operator_marks(const Value& live, Value& rendered) {
  Value* metadata = rendered.find("metadata");
  if (metadata == nullptr) return;
  const Value& owners = at(live, {"metadata", "ownerReferences"});
  if (metadata->find("ownerReferences") == nullptr && !owners.is_null()) metadata->set("ownerReferences", owners);
  for (const std::string_view label : {"owner-rv", "uid"}) {
    const Value& value = at(live, {"metadata", "labels", label});
    if (!value.is_null() && metadata->find("labels") != nullptr) metadata->find("labels")->set(label, value);
  }
  if (items(at(rendered, {"spec", "volumeClaimTemplates"})).empty()) return;
  for (Value& claim : member_at(rendered, "spec.volumeClaimTemplates")->items()) {
    for (const Value& old : items(at(live, {"spec", "volumeClaimTemplates"}))) {
      if (metadata_text(old, "name") == metadata_text(claim, "name")) keep_operator_marks(old, claim);
    }
  }
}

// Owner references are copied from live objects, whose keys a client can have reordered.
std::string canonical_text(Value object) {
  if (items(at(object, {"metadata", "ownerReferences"})).empty()) return compact_json(object);
  for (Value& owner : member_at(object, "metadata.ownerReferences")->items()) {
    Value ordered;
    for (const std::string_view key : {"apiVersion", "kind", "name", "uid", "controller", "blockOwnerDeletion"}) {
      if (const Value* field = owner.find(key)) ordered.set(key, *field);
    }
    owner = std::move(ordered);
  }
  return compact_json(object);
}

bool only_scales_bookies(const Plan& plan) {
  const auto is_harmless = [](const Stage& stage) {
    return stage.risk == Risk::none || stage.component == component_text(Component::bookie);
  };
  const auto is_count = [](const FieldChange& field) { return field.path == "spec.replicas" || field.path.starts_with("metadata."); };
  return std::ranges::all_of(plan.stages.stages, is_harmless) && std::ranges::all_of(plan.differences, [&](const ObjectDifference& one) {
           const bool affects_pods = is_workload(one.object) || one.object.kind == "Service" || one.object.kind == "Certificate";
           return !affects_pods || std::ranges::all_of(one.fields, is_count);
         });
}

class Stepper {
 public:
  Stepper(NextInput input, Diagnostics& diagnostics) : input_(std::move(input)), diagnostics_(diagnostics), progress_(input_.progress) {
    input_.seen.policy.accepts_missing_pods = std::ranges::count(input_.options.accepted, kAcceptMissingPods) > 0;
    std::string text;
    for (const ComparedObject& object : input_.rendered) text += canonical_text(object.tree);
    rendered_digest_ = checksum(text);
    const CompileOptions& options = input_.options;
    const std::string target = checksum(concat({rendered_digest_, input_.request_id, join(options.restart, ","), ";",
                                                join(options.replace, ","), ";", join(options.accepted, ",")}));
    if (progress_.text_at("target") != target) progress_ = Value::map({{"target", target}, {"tolerated", input_.tolerated}});
    plan_ = execution::Execution(at(progress_, "execution"));
  }

  NextStep step() {
    const std::string_view origin = find_origin(input_.seen.live, input_.rendered);
    Value shortfalls = reconcile::shortfalls_of(input_.rendered, input_.seen.live);
    reconcile::note_stored_content(input_.seen.live, progress_);
    std::optional<NextStep> out = plan_.tasks().empty() && progress_.find("completes") == nullptr ? std::nullopt : continue_plan();
    if (!out || is_due_for_new_plan(*out)) out = start_plan();
    out->origin = origin;
    out->shortfalls = std::move(shortfalls);
    out->approval = std::move(input_.approval);
    if (out->state == State::read) return std::move(*out);
    if (out->state == State::write) reconcile::note_writes(outcome_.writes, progress_);
    progress_.set("execution", out->state == State::done ? Value() : plan_.saved());
    const bool is_past_replacement = !out->action.is_null() && !execution::is_replacement(out->action) && !plan_.has_replacement();
    if (is_past_replacement && !input_.options.replace.empty()) progress_.set("replaced", true);
    out->has_replaced_pods = has_replaced_pods();
    out->tolerated = at(progress_, "tolerated");
    out->progress = std::move(progress_);
    return std::move(*out);
  }

 private:
  [[nodiscard]] bool has_finished() const { return progress_.find("finished") != nullptr; }
  [[nodiscard]] bool has_replaced_pods() const { return has_finished() || progress_.find("replaced") != nullptr; }
  [[nodiscard]] bool has_requests() const {
    return (!has_finished() && !input_.options.restart.empty()) || (!has_replaced_pods() && !input_.options.replace.empty());
  }

  // A workload has the annotation from the request for a restart until its end.
  [[nodiscard]] bool has_marked_workload() const {
    const ObjectIndex live(input_.seen.live);
    return std::ranges::any_of(input_.rendered, [&](const ComparedObject& object) {
      const ComparedObject* same = is_workload(object) ? live.find(object) : nullptr;
      return same != nullptr && !at(same->tree, {"metadata", "annotations"}).text_at(kRestartAnnotation).empty();
    });
  }

  [[nodiscard]] bool has_unobserved_workload() const {
    return std::ranges::any_of(input_.seen.live, [](const ComparedObject& object) {
      return is_workload(object) && has_our_marks(object.tree) && !is_met(execution::check_observed(object.tree));
    });
  }

  std::optional<NextStep> continue_plan() {
    std::optional<NextStep> out = reconcile::continue_plan(plan_, input_.seen, outcome_);
    if (outcome_.verdict == execution::Verdict::finished) progress_.set("finished", true);
    progress_.erase("completes");
    if (out && plan_.tasks().empty()) progress_.set("completes", true);  // The writes of this step are the last ones of the plan.
    return out;
  }

  [[nodiscard]] bool awaits_job() const { return !plan_.tasks().empty() && plan_.tasks().front().action.is<op::AwaitJob>(); }

  // Only a new plan notices changes to the cluster, such as a deleted ConfigMap that the awaited pods need. A replacement is not planned
  // again, because that could delete the new volumes of a pod that starts slowly. A new plan cannot help a server whose pod is ready, and
  // its checks would count as progress.
  [[nodiscard]] bool is_due_for_new_plan(const NextStep& step) const {
    constexpr std::int64_t kSeconds = 120;
    return step.waited_seconds >= kSeconds && input_.seen.now - integer_at(progress_, {"planned"}) >= kSeconds && !has_requests() &&
           !awaits_job() && !outcome_.awaits_server;
  }

  NextStep start_plan() {
    plan_.start(Stages());
    CompileOptions options = input_.options;
    if (has_finished()) options.restart = {};
    if (has_replaced_pods()) options.replace = {};
    if (input_.run.mode == Mode::operators) {
      const ObjectIndex live(input_.seen.live);
      for (ComparedObject& object : input_.rendered) {
        if (const ComparedObject* same = live.find(object)) keep_operator_marks(same->tree, object.tree);
      }
    }
    const bool has_restart = has_requests() || has_marked_workload();
    const std::vector<ComparedObject> rendered = input_.rendered;
    PreviousState state = live_state(input_.seen.live, std::move(input_.rendered), options, diagnostics_);
    if (diagnostics_.has_errors()) return {};
    Plan plan{filled_differences(state.before, state.after)};
    reconcile::Tolerated tolerated =
        reconcile::remove_tolerated(plan.differences, state.after, input_.seen.live, input_.tolerated, progress_);
    if (tolerated.is_replica_count)
      return {.state = State::blocked, .reason = "Conflict", .message = std::move(tolerated.description), .is_count_contested = true};
    reconcile::Snapshot volumes;
    for (const std::string& name : volumes_to_recover(state.after, state.context)) input_.seen.answers.read_volume(name, volumes);
    if (!volumes.is_complete()) return incomplete_step(std::move(volumes));
    plan.volumes = std::move(volumes.objects);
    reconcile::Snapshot users;
    input_.seen.answers.read_users(plan.differences, users);
    for (ComparedObject& pod : users.objects) state.context.push_back(std::move(pod));
    complete_plan(input_.sources, options, input_.run, OldState::live, state, plan, diagnostics_);
    if (diagnostics_.has_errors()) return {};
    std::vector<Stage>& stages = plan.stages.stages;
    if (!has_finished() && plan.stages.blockers.empty()) stages.insert(stages.end(), input_.checks.begin(), input_.checks.end());
    // A requested restart needs no approval, but it does not approve other changes to the pods.
    const auto restarts_pods = [](const ObjectDifference& one) { return is_workload(one.object) || one.object.kind == "Certificate"; };
    const bool is_requested = (has_restart && std::ranges::none_of(plan.differences, restarts_pods)) ||
                              (input_.approves_bookie_count && only_scales_bookies(plan));
    if (!users.is_complete()) return incomplete_step(std::move(users));
    const bool is_unrequested = input_.requires_approval || reconcile::is_still_pending(plan, rendered, input_.approval);
    NextStep out = first_step(plan, is_unrequested && !is_requested);
    if (out.reason == "ApprovalRequired") {
      // After an edit, the objects that it has changed need no approval of their own.
      if (input_.requires_approval) reconcile::set_pending(plan, rendered, input_.approval);
    } else if (plan.stages.blockers.empty() && !(is_unrequested && is_requested) && input_.approval.is_map()) {
      input_.approval.erase("pending");
    }
    if (out.state == State::done) out.message = std::move(tolerated.description);
    out.plan = plan_value(plan);
    return out;
  }

  NextStep first_step(const Plan& planned, bool requires_approval) {
    const Stages& plan = planned.stages;
    if (!plan.blockers.empty()) {
      const Blocker& first = plan.blockers.front();
      const bool loses_data = first.risk == Risk::data_loss;
      return {.state = State::blocked,
              .reason = loses_data                           ? "DataLoss"
                        : first.code == Code::foreign_object ? "Conflict"
                                                             : "Forbidden",
              .message = concat(
                  {first.object, ": ", first.message, " [", loses_data ? first.name() : code_text(first.code), "]. Hint: ", first.hint})};
    }
    if (plan.stages.empty()) {
      progress_.set("finished", true);
      return {};
    }
    std::string request =
        requires_approval ? reconcile::missing_approval(planned, rendered_digest_, input_.approvals, input_.approval) : "";
    // Until its controller has seen a change, the status of a workload does not show whether its pods are outdated.
    if (!request.empty() && planned.differences.empty() && has_unobserved_workload())
      return {.state = State::wait, .reason = "Updating", .message = "Kubernetes has not started to roll out the change"};
    if (!request.empty()) return {.state = State::blocked, .reason = "ApprovalRequired", .message = std::move(request)};
    progress_.set("planned", input_.seen.now);
    plan_.start(plan);
    std::optional<NextStep> out = continue_plan();
    // Nothing has been written yet, so the next call can plan again. A new plan would run a failed Job again instead of reporting it.
    if (out && plan_.has_replacement()) out->action.set("replacement", true);
    if (!out || (out->state != State::write && !awaits_job())) plan_.start(Stages());
    if (!out)
      return outcome_.verdict == execution::Verdict::finished
                 ? NextStep()
                 : NextStep{.state = State::blocked, .reason = "Conflict", .message = outcome_.detail};
    return std::move(*out);
  }

  NextInput input_;
  Diagnostics& diagnostics_;
  Value progress_;
  execution::Execution plan_;
  execution::Outcome outcome_;
  std::string rendered_digest_;
};

// A status that pravegagen computed does not show that an upstream operator runs the cluster.
Run compile_for_next(const Compilation& compilation, std::size_t input_count) {
  DecodedInput input = decode(parse(compilation, 0, input_count), compilation);
  for_each_resource(input.program,
                    [](auto& resource) { resource.live = resource.live && !reconcile::has_our_status(resource.document->root); });
  return compile(std::move(input), compilation);
}

Value::List resource_statuses(const Run& run, const NextStep& step, const std::vector<ComparedObject>& live, std::string_view now) {
  Value::List out;
  for_each_resource(run.program, [&](const auto& resource) {
    Value tree = resource.document->root;
    tree.find("metadata")->set("namespace", resource.namespace_);
    Value entry = Value::map({{"kind", tree.text_at("kind")}, {"name", resource.name}});
    if (!resource.namespace_.empty()) entry.set("namespace", resource.namespace_);
    entry.set("status", reconcile::resource_status(tree, step, live, now));
    out.push_back(std::move(entry));
  });
  return out;
}

}  // namespace

NextStep next_step(NextInput input, Diagnostics& diagnostics) { return Stepper(std::move(input), diagnostics).step(); }

CompileResult next(const std::vector<Source>& sources, std::size_t input_count, const CompileOptions& options, std::string_view now) {
  CompileResult result;
  const Run run = compile_for_next({sources, options, result.diagnostics}, input_count);
  reconcile::Answers answers(sources, input_count, result.diagnostics);
  reconcile::Snapshot snapshot;
  std::vector<ComparedObject> rendered;
  if (!result.diagnostics.has_errors()) rendered = compared_objects(run.graph);
  answers.read_for(rendered, snapshot);
  Value progress = answers.progress("progress");
  NextStep step;
  Value::List statuses;
  if (!snapshot.is_complete()) {
    step = incomplete_step(std::move(snapshot));
    if (step.state != State::read) step.progress = std::move(progress);
  } else if (!result.diagnostics.has_errors()) {
    step = next_step({sources,
                      options,
                      run,
                      std::move(rendered),
                      {snapshot.objects, answers, reconcile::seconds_of(now).value_or(0)},
                      std::move(progress)},
                     result.diagnostics);
    if (step.state != State::read) statuses = resource_statuses(run, step, snapshot.objects, now);
  }
  finalize_diagnostics(options, result.diagnostics);
  Value out = step_value(std::move(step));
  if (!statuses.empty()) out.set("statuses", std::move(statuses));
  result.output = compact_json(out) + "\n";
  return result;
}

}  // namespace pvg
