// The update of a group of custom resources, and the record of it in their status.
#include <algorithm>
#include <utility>

#include "commands/autoscaled_bookies.h"
#include "commands/previous_state.h"
#include "commands/status.h"
#include "execution/writes.h"
#include "health/server_settings.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/server_jobs.h"
#include "plan/volume_record.h"
#include "program/metadata.h"
#include "reconcile/group_pass.h"
#include "reconcile/next.h"
#include "reconcile/ownership.h"
#include "reconcile/repair.h"
#include "reconcile/requests.h"
#include "reconcile/resource_status.h"
#include "reconcile/server_health.h"
#include "reconcile/watched_inputs.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

namespace {

bool has_record(const GroupMember& member) { return !recorded(member.resource, "mode").is_null(); }

std::vector<Stage> stream_check_stages(const Run& run) {
  std::vector<Stage> out;
  for (const Value& tree : stream_check_jobs(run)) {
    const ComparedObject job{"batch/v1", "Job", std::string(metadata_text(tree, "namespace")), std::string(metadata_text(tree, "name")),
                             nullptr,    tree};
    Stage& stage = out.emplace_back();
    stage.title = "Check that a stream can be created";
    stage.component = component_text(Component::controller);
    steps::run_job(job, "creates and deletes a test stream", std::chrono::minutes(30), stage.actions);
    stage.actions.push_back(steps::remove_with_pods(job));
  }
  return out;
}

// Resources are created one at a time. Bookies that started before their PravegaCluster existed would register under the wrong path.
template <typename Predicate>
std::optional<NextStep> await_pravega(const GroupPass& pass, const std::vector<ComparedObject>& rendered, Predicate runs) {
  const auto warning = std::ranges::find(pass.diagnostics.all(), Code::ledger_path_unknown, &Diagnostic::code);
  const auto is_new_bookie = [&](const ComparedObject& one) {
    return is_workload(one) && one.node->component == Component::bookie && !runs(one);
  };
  if (pass.mode != "hardened" || warning == pass.diagnostics.all().end() || std::ranges::none_of(rendered, is_new_bookie))
    return std::nullopt;
  return NextStep{
      .state = State::wait, .reason = "WaitingForPravegaCluster", .message = diagnostic_text(pass, *warning), .components = {"bookie"}};
}

// The garbage collector usually deletes the objects of a previous resource soon, so the conflict stalls the group only after its timeout.
NextStep conflict_step(const GroupPass& pass, const std::string& conflict) {
  const std::int64_t now = observation_of(pass).now;
  const std::int64_t since = pass.progress.find("conflictSince") == nullptr ? now : integer_at(pass.progress, {"conflictSince"});
  return {.state = State::wait,
          .reason = "Conflict",
          .message = conflict + ". Wait until that object is deleted, or rename the resource",
          .progress = Value::map({{"conflictSince", since}}),
          .waited_seconds = now - since};
}

// The step has no progress, so the next step plans again and finds the marks.
NextStep request_step(Value::List marks, NextStep planned) {
  std::vector<std::string>& components = planned.components;
  const std::string title = "Prepare the requested restart";
  const Value action = Value::map({{"title", title}, {"what", title}, {"component", components.empty() ? "" : components.front()}});
  return {.state = State::write,
          .reason = "Updating",
          .message = title,
          .action = action,
          .writes = std::move(marks),
          .components = std::move(components),
          .shortfalls = std::move(planned.shortfalls)};
}

void add_volume_records(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live, NextStep& step) {
  // The stream check is the last stage, and it runs again after every restart of the operator. These writes therefore wait for its end.
  if (step.state == State::wait && step.action.text_at("component") == component_text(Component::controller)) return;
  const ObjectIndex index(live);
  for (const Action& action : record_volumes(rendered, live)) {
    const ComparedObject* claim = index.find(named_object(action.object));
    const auto* change = std::get_if<op::Patch>(&action.operation);
    if (claim != nullptr && change != nullptr) step.writes.push_back(patch_write(claim->tree, change->patch));
  }
}

// Most errors leave the other objects of the group as they were, so those can still be repaired.
NextStep repair_invalid_group(GroupPass& pass) {
  NextStep out = invalid_step(pass);
  if (std::ranges::none_of(pass.group, has_record)) return out;
  const CompileOptions options;
  Diagnostics reported;
  const Compilation compilation{pass.sources, options, reported};
  Run run;
  if (!compile_despite_rules(decode(parse(compilation), compilation), compilation, run)) return out;
  std::vector<ComparedObject> rendered = compared_objects(run.graph);
  Snapshot snapshot;
  pass.space.answers.read_for(rendered, snapshot);
  if (!snapshot.missing.empty()) return incomplete_step(std::move(snapshot));
  if (!snapshot.is_complete()) return out;
  pass.live = std::move(snapshot.objects);
  static_cast<void>(set_owners(rendered, pass.live));
  add_repairs(pass, rendered, false, out);
  return out;
}

// The scale subresource reports this selector to a HorizontalPodAutoscaler.
Value scale_selector(const Value& resource) {
  const std::string_view kind = resource.text_at("kind");
  if (kind == "PravegaCluster") return {};
  return concat(
      {kind == "ZookeeperCluster" ? "kind=ZookeeperMember,app=" : "component=bookie,bookkeeper_cluster=", metadata_text(resource, "name")});
}

// The scale subresource needs spec.replicas, which a GitOps repository must omit. Removing the field keeps the current bookies.
Value::List missing_count_writes(const GroupPass& pass, std::int64_t least) {
  Value::List out;
  for (const GroupMember& member : pass.group) {
    const Value& resource = member.resource;
    if (resource.text_at("kind") != "BookkeeperCluster" || integer_at(resource, {"spec", "replicas"}) > 0) continue;
    const std::int64_t count = std::max(least, integer_at(resource, {"status", "replicas"}));
    out.push_back(patch_write(resource, Value::map({{"spec", Value::map({{"replicas", count}})}}), true));
  }
  return out;
}

// Whether the cluster has matched this input before, apart from a bookie count that an autoscaler sets.
bool is_only_autoscaled(const GroupPass& pass) {
  return std::ranges::all_of(
      pass.group, [&](const GroupMember& one) { return recorded(one.resource, "unscaledInput") == Value(pass.unscaled_digest); });
}

// An autoscaler sees only the write rate, which is also low while writes fail. A removal that has begun continues, because its Jobs check
// the bookies themselves.
std::optional<NextStep> await_bookie_health(const GroupPass& pass, const std::vector<ComparedObject>& rendered) {
  if (!is_only_autoscaled(pass)) return std::nullopt;
  const LiveState live(pass.live);
  for (const ComparedObject& set : rendered) {
    const ComparedObject* same = is_bookies(set) ? live.find(set) : nullptr;
    if (same == nullptr || desired_replicas(same->tree) <= desired_replicas(set.tree)) continue;
    const Value& serving = at(pass.health, {"resources", resource_title(set.node->origin->root)});
    if (serving.text_at("status") == "True" || ServerPod{*same, desired_replicas(same->tree) - 1}.live_job(live, "drain") != nullptr)
      continue;
    return NextStep{
        .state = State::wait,
        .reason = "WaitingForBookies",
        .message = concat({"The autoscaler removes a bookie only while the condition Serving is true. ", serving.text_at("message")}),
        .components = {"bookie"}};
  }
  return std::nullopt;
}

bool are_all_ready(const GroupPass& pass, NextStep step) {
  step.serving = members(at(pass.health, "resources"));
  return std::ranges::all_of(pass.group, [&](const GroupMember& member) {
    return is_condition_true(Value::map({{"status", resource_status(member.resource, step, *pass.own, pass.space.now)}}), "Ready");
  });
}

std::string way_out(const std::vector<Acknowledgments>& acknowledgments) {
  for (const Acknowledgments& one : acknowledgments) {
    for (const std::string& value : one.used()) {
      if (value.starts_with(kAcceptMissingPods)) return used_acknowledgment_text(value);
    }
  }
  return "If the pod or its server stays down, the annotation pravegagen.io/accept=missing-pods continues the plan";
}

// Returns the new status.pravegagen of a member.
Value record_for(const GroupPass& pass, const GroupMember& member, const std::vector<ComparedObject>& rendered, const NextStep& step,
                 bool is_settled, const Value& handled) {
  Value record = at(member.resource, {"status", "pravegagen"});
  const bool is_done = step.state == State::done;
  Value::List servers;
  for (const std::size_t other : member.dependencies) servers.push_back(resource_title(pass.group[other].resource));
  record.set("mode", pass.mode);
  record.set("uses", std::move(servers));
  record.set("input", is_settled || is_done ? Value(pass.input_digest) : Value());
  const bool has_autoscaler = pass.mode == "hardened" && !at(pass.space.config, {"autoscaling", "bookie"}).is_null();
  record.set("unscaledInput", has_autoscaler && (is_done || is_only_autoscaled(pass)) ? Value(pass.unscaled_digest) : Value());
  record.set("handled", handled);
  record.set("selector", scale_selector(member.resource));
  record.set("objects", inventory_of(member.resource, rendered, pass.live, is_done));
  record.set("approval", step.approval);
  if (is_done || !(is_settled || is_only_autoscaled(pass))) record.find("approval")->erase("scope");
  if (is_done) record.set("tolerated", step.tolerated);
  erase_if(record.members(), [](const Member& entry) { return entry.value.empty(); });
  return record;
}

}  // namespace

NextStep update_group(GroupPass& pass) {
  if (!pass.space.config_problem.empty()) return blocked_step("InvalidSpec", pass.space.config_problem);
  // The API server drops the fields that the CRDs of the upstream operators lack.
  if (std::ranges::any_of(pass.group, [](const GroupMember& one) {
        return has_our_status(one.resource) && at(one.resource, {"status", "observedGeneration"}).is_null();
      })) {
    return blocked_step("OutdatedCRD", "The installed CRD cannot store the status. Replace it with the CRD from the operator's Helm chart");
  }
  collect_inputs(pass);
  CompileOptions options;
  const Run run = compile({pass.sources, options, pass.diagnostics});
  if (pass.diagnostics.has_errors()) return repair_invalid_group(pass);
  if (autoscales_bookies(run)) {
    Value::List writes = missing_count_writes(pass, value_or_empty(run.platform.bookie_scaler).min.value_or(1));
    if (!writes.empty()) return {.state = State::write, .writes = std::move(writes), .progress = pass.progress};
  }
  std::vector<ComparedObject> rendered = compared_objects(run.graph);
  Snapshot snapshot;
  pass.space.answers.read_for(rendered, snapshot);
  if (!snapshot.is_complete()) return incomplete_step(std::move(snapshot));
  std::vector<WatchedInputs> watched = read_watched_inputs(pass.group, rendered, pass.space.answers, snapshot);
  if (!snapshot.is_complete()) return incomplete_step(std::move(snapshot));
  Value::List requests;  // One entry for each member.
  for (std::size_t i = 0; i < pass.group.size(); ++i) {
    requests.push_back(written_requests(pass.group[i].resource));
    if (!watched[i].digests.empty()) requests.back().set(kWatchedInputsKey, watched[i].digests);
  }
  pass.live = std::move(snapshot.objects);
  const std::string conflict = set_owners(rendered, pass.live);
  pass.own = own_objects(rendered, pass.live);
  if (Value::List queries = update_health(pass, run); !queries.empty()) return {.state = State::read, .reads = std::move(queries)};
  const ObjectIndex index(pass.live);
  const auto runs = [&](const ComparedObject& object) { return is_workload(object) && index.find(object) != nullptr; };
  // A settled cluster has matched this input before, so nobody has requested a new difference. A cluster that runs before pravegagen has
  // recorded anything about it counts as settled, so that it does not restart just because of the new operator.
  bool is_settled = true;
  for (std::size_t i = 0; i < pass.group.size(); ++i) {
    const Value& resource = pass.group[i].resource;
    const bool is_running = std::ranges::any_of(rendered, [&](const ComparedObject& one) {
      return runs(one) && resource_title(one.node->origin->root) == resource_title(resource);
    });
    is_settled = is_settled && (has_record(pass.group[i]) ? recorded(resource, "input") == Value(pass.input_digest)
                                                          : is_running && annotation_values(pass.group, "mode").empty());
    if (has_record(pass.group[i]) && is_running) add_pending_requests(resource, requests[i], options.restart, options.replace);
    if (!is_running) watched[i] = {};
    options.restart.insert(options.restart.end(), watched[i].restart.begin(), watched[i].restart.end());
  }
  // A plan whose writes succeed reaches its next wait within moments, and it can be in the middle of recreating an object.
  const auto with_repairs = [&](NextStep step) {
    if (step.shortfalls.is_null()) step.shortfalls = shortfalls_of(rendered, pass.live);
    if (!step.shortfalls.empty() && (step.state != State::write || !write_failure(pass).empty()))
      add_repairs(pass, rendered, is_settled && std::ranges::all_of(pass.group, has_record), step);
    if (step.writes.empty() && step.reason != "Conflict") add_volume_records(rendered, pass.live, step);
    return step;
  };
  if (!conflict.empty()) return with_repairs(conflict_step(pass, conflict));
  if (std::optional<NextStep> out = await_pravega(pass, rendered, runs)) return with_repairs(std::move(*out));
  if (std::string scaler = is_settled ? competing_autoscaler(rendered, pass.live) : ""; !scaler.empty())
    return with_repairs(blocked_step("Conflict", std::move(scaler)));
  if (std::optional<NextStep> out = is_settled ? std::nullopt : await_bookie_health(pass, rendered)) return with_repairs(std::move(*out));
  if (std::string request = missing_input_approval(watched, annotation_values(pass.group, "approve")); !request.empty())
    return with_repairs(blocked_step("ApprovalRequired", std::move(request)));
  const std::vector<Acknowledgments> acknowledgments = acknowledgments_of(pass, options.accepted);
  Value::List marks = mode_marks(rendered, pass.live, run.mode == Mode::operators);
  Value::List restarts = restart_marks(options.restart, rendered, pass.live);
  NextInput input{pass.sources, options, run, rendered, observation_of(pass), pass.progress};
  input.requires_approval = is_settled || is_only_autoscaled(pass);
  input.approves_bookie_count = !is_settled;
  if (!input.requires_approval && run.mode == Mode::hardened) input.checks = stream_check_stages(run);
  input.tolerated = recorded(pass.group.front().resource, "tolerated");
  input.approval = recorded(pass.group.front().resource, "approval");
  input.approvals = annotation_values(pass.group, "approve");
  if (!options.restart.empty() || !options.replace.empty()) input.request_id = compact_json(requests);
  NextStep out = next_step(std::move(input), pass.diagnostics);
  if (pass.diagnostics.has_errors()) return with_repairs(invalid_step(pass));
  if (out.state == State::read || out.reason == "ReadFailed") return out;
  if (!at(out.plan, "blockers").empty()) {
    for (const Acknowledgments& one : acknowledgments) {
      for (const std::string& value : one.used()) out.message += ". " + used_acknowledgment_text(value);
    }
    return with_repairs(std::move(out));
  }
  if (!out.warning.empty()) out.events.push_back(event_about(pass.group.front().resource, "Warning", "ServersNotQueried", out.warning));
  if (out.awaits_missing_pod) out.message += ". " + way_out(acknowledgments);
  const bool has_recovered = out.state == State::done && !options.accepted.empty() && are_all_ready(pass, out);
  for (std::size_t i = 0; i < pass.group.size(); ++i) {
    const GroupMember& member = pass.group[i];
    const bool is_new = !has_record(member);
    const Value handled = handled_requests(member.resource, requests[i], is_new || restarts.empty(), is_new || out.has_replaced_pods);
    pass.records.push_back(record_for(pass, member, rendered, out, is_settled, handled));
    const Value accepted = acknowledgments[i].record(at(out.plan, "accepted"), out.state == State::done, has_recovered);
    pass.records.back().set("accepted", accepted);
    for (const Member& one : members(accepted)) {
      if (out.state == State::done && at(recorded(member.resource, "accepted"), one.key) != one.value)
        out.events.push_back(event_about(member.resource, "Normal", "AcknowledgmentUsed", used_acknowledgment_text(one.key)));
    }
  }
  // The plan can need another approval, which replaces the approval of a new input.
  const bool is_approved = std::ranges::any_of(watched, [](const WatchedInputs& one) { return !one.risk.empty(); });
  if (!options.restart.empty() && (out.state != State::blocked || is_approved)) return request_step(std::move(restarts), std::move(out));
  if (out.state != State::done) return with_repairs(std::move(out));
  out.progress = {};  // From here on, the status records what is complete.
  Snapshot permissions;
  out.writes = unused_permission_writes(pass.group, rendered, pass.space.answers, permissions);
  if (!permissions.is_complete()) return incomplete_step(std::move(permissions));
  for (Value& mark : marks) out.writes.push_back(std::move(mark));
  add_volume_records(rendered, pass.live, out);
  return out;
}

}  // namespace pvg::reconcile
