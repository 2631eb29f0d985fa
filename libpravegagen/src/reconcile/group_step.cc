#include "reconcile/group_step.h"

#include <algorithm>
#include <utility>

#include "catalog/secrets.h"
#include "execution/writes.h"
#include "operations/live_fields.h"
#include "program/metadata.h"
#include "reconcile/group_pass.h"
#include "reconcile/ownership.h"
#include "reconcile/resource_status.h"
#include "reconcile/server_health.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

// An upstream operator that starts again drops our status fields, or restores its finalizer.
std::optional<NextStep> yield_to_upstream(const GroupPass& pass) {
  for (const GroupMember& member : pass.group) {
    if (!at(member.resource, {"status", "observedGeneration"}).is_null() && !has_upstream_finalizer(member.resource)) continue;
    Snapshot deployments;
    pass.space.answers.read({"apps/v1", "Deployment", {}, {}, Tolerate::not_found_or_forbidden, {}, {}, "WATCH_NAMESPACE"}, deployments);
    if (!deployments.is_complete()) return incomplete_step(std::move(deployments));
    std::ranges::copy_if(pass.space.objects, std::back_inserter(deployments.objects),
                         [](const auto& one) { return one.kind == "Deployment"; });
    const std::string name = upstream_operator(member.resource, deployments.objects);
    if (name.empty()) continue;
    NextStep out = blocked_step("UpstreamOperatorRunning",
                                concat({"The upstream operator in Deployment ", name, " manages ", resource_title(member.resource),
                                        ", so pravegagen changes nothing. To hand the cluster over, scale that Deployment to 0"}));
    out.events.push_back(event_about(member.resource, "Warning", out.reason, out.message));
    return out;
  }
  return std::nullopt;
}

void pause(const GroupPass& pass, NextStep& step) {
  if (step.state != State::blocked) step.reason = "Paused";
  step.state = State::blocked;
  step.message += concat({step.message.empty() ? "" : ". ", "The annotation pravegagen.io/paused stops all changes"});
  step.progress = pass.progress;
}

void add_events(const GroupPass& pass, const Value& resource, const Value& status, NextStep& step) {
  const Value updated = Value::map({{"status", status}});
  const Value& stalled = condition_of(updated, "Stalled");
  step.is_stalled = step.is_stalled || is_condition_true(updated, "Stalled");
  if (is_condition_true(updated, "Stalled") && stalled.text_at("reason") != condition_of(resource, "Stalled").text_at("reason")) {
    step.events.push_back(event_about(resource, "Warning", stalled.text_at("reason"), stalled.text_at("message")));
  }
  if (is_condition_true(updated, "Ready") && !is_condition_true(resource, "Ready")) {
    step.events.push_back(event_about(resource, "Normal", "Ready", "The cluster matches the spec, and all pods are ready"));
  }
  for (const Value& finding : items(at(step.plan, "findings"))) {
    if (step.state == State::write && finding.text_at("verdict") == "notCompared" && finding.text_at("object") == resource_title(resource))
      step.events.push_back(event_about(resource, "Warning", "NotCompared", finding.text_at("message")));
  }
  if (at(resource, {"status", "observedGeneration"}) == at(status, "observedGeneration") || step.reason == "OutdatedCRD") return;
  for (const Diagnostic& one : pass.diagnostics.all()) {
    // The owners that this warning describes are removed from the PVCs.
    if (!one.location || one.code == Code::live_object || pass.sources[one.location->source].name != resource_title(resource)) continue;
    step.events.push_back(event_about(resource, "Warning", code_text(one.code), diagnostic_text(pass, one)));
  }
}

// The status comes before the other writes. If a resource has changed since it was read, its patch fails, and the step ends there.
// A finished update writes the records on the PVCs first, because a user can delete the cluster as soon as it is Ready.
void report(const GroupPass& pass, NextStep& step) {
  Value::List writes;
  if (step.state == State::done && write_failure(pass).empty()) std::swap(writes, step.writes);
  bool is_announced = step.state != State::write;
  for (std::size_t i = 0; i < pass.group.size(); ++i) {
    const Value& resource = pass.group[i].resource;
    Value status = resource_status(resource, step, pass.own ? *pass.own : pass.live, pass.space.now);
    const Value& record = pass.records.empty() ? at(resource, {"status", "pravegagen"}) : pass.records[i];
    if (!record.empty()) status.set("pravegagen", record);
    add_events(pass, resource, status, step);
    if (!is_announced && affects(step.action.text_at("component"), resource)) {
      step.events.push_back(event_about(resource, "Normal", "Updating", step.action.text_at("what")));
      is_announced = true;
    }
    Value patch = merge_patch(at(resource, "status"), status);
    // The CRD of an earlier release drops controllerUri, so a patch for that field alone would be repeated indefinitely.
    const bool only_adds_uri =
        members(patch).size() == 1 && patch.find("controllerUri") != nullptr && at(resource, {"status", "controllerUri"}).is_null();
    if (patch.empty() || only_adds_uri) continue;
    writes.push_back(patch_write(resource, Value::map({{"status", std::move(patch)}}), true));
    writes.back().set("subresource", "status");
  }
  for (Value& write : step.writes) writes.push_back(std::move(write));
  step.writes = std::move(writes);
}

// Kubernetes deletes a failed Job after its TTL, and a new plan would then repeat the failure.
void keep_failed_job(const GroupPass& pass, NextStep& step) {
  constexpr std::int64_t kMarginSeconds = 240;
  const ComparedObject* job = ObjectIndex(pass.live).find({"batch/v1", "Job", std::string(pass.space.name), step.failed_job, nullptr, {}});
  if (job == nullptr || at(job->tree, {"spec", "ttlSecondsAfterFinished"}).is_null()) return;
  const std::int64_t now = observation_of(pass).now;
  const std::int64_t age = now - seconds_of(condition_of(job->tree, "Failed").text_at("lastTransitionTime")).value_or(now);
  if (integer_at(job->tree, {"spec", "ttlSecondsAfterFinished"}) > age + kMarginSeconds) return;
  const Value spec = Value::map({{"ttlSecondsAfterFinished", age + 3 * kMarginSeconds}});
  step.writes.push_back(patch_write(job->tree, Value::map({{"spec", spec}})));
}

NextStep decide(GroupPass& pass) {
  const ResourceGroup& group = pass.group;
  const NamespaceState& space = pass.space;
  const std::int64_t failed_reads = integer_at(pass.progress, {"failedReads"});
  pass.progress.erase("failedReads");
  if (std::optional<NextStep> out = yield_to_upstream(pass)) return std::move(*out);
  const bool is_paused = std::ranges::count(annotation_values(group, "paused"), "true") > 0;
  const bool is_deleting = std::ranges::any_of(group, [](const GroupMember& member) { return is_being_deleted(member.resource); });
  // Even a paused group releases its PVCs, because deleting its resource would otherwise delete them.
  Value::List writes = release_claims(group, space.objects);
  // One finalizer protects all PVCs until they are released. If the API server rejects it, that must not delay their release.
  if ((writes.empty() || write_failure(pass).empty()) && (!is_paused || space.is_terminating)) {
    const bool releases_resources = space.is_terminating && is_deleting;
    Value::List finalizers = finalizer_writes(group, space.objects, releases_resources);
    if (!finalizers.empty()) writes = std::move(finalizers);
  }
  // This precedes the release of the resources, because only they show that the user wants the data deleted.
  if (Value::List storage = space.is_terminating ? release_storage(group, space.objects) : Value::List(); !storage.empty())
    writes = std::move(storage);
  if (!writes.empty()) return {.state = State::write, .writes = std::move(writes), .progress = pass.progress};
  // Kubernetes deletes everything in the namespace, and rejects new objects.
  if (space.is_terminating) return {};
  NextStep out = is_deleting ? delete_members(pass) : update_group(pass);
  if (out.state == State::read) return out;
  if (out.reason == "ReadFailed") {
    out.progress = pass.progress;
    constexpr std::int64_t kSilentRetries = 5;
    out.progress.set("failedReads", failed_reads + 1);
    if (out.state == State::wait && failed_reads < kSilentRetries) return out;
    out.state = State::blocked;
  }
  if (!out.failed_job.empty()) keep_failed_job(pass, out);
  if (is_paused) out.writes = out.events = {};
  if (is_paused && out.state != State::done) pause(pass, out);
  // These writes change the resources, so they cannot follow a write of the status.
  if (out.state == State::write && out.action.is_null()) return out;
  const std::string failure = masked_message(write_failure(pass));
  if (out.state == State::write && !failure.empty()) {
    out.reason = "WriteFailed";
    out.message += concat({" failed: ", failure});
  } else if (out.has_repairs && !failure.empty()) {
    out.message = concat({"A repair has failed: ", failure, ". ", out.message});
  }
  out.serving = members(at(pass.health, "resources"));
  report(pass, out);
  // No object changes when the servers recover, so the client must ask again soon.
  if (out.state == State::done && stops_writes(pass.health)) out.state = State::wait;
  return out;
}

}  // namespace

NextStep group_step(const ResourceGroup& group, const NamespaceState& space) {
  GroupPass pass{group, space, space.answers.progress("progress/" + group_id(group)), space.objects};
  pass.health = at(pass.progress, "health");
  pass.progress.erase("health");
  NextStep out = decide(pass);
  // The next pass has no progress and no failure, so a pass that used them does not predict it.
  out.is_idle = out.state == State::done && out.writes.empty() && out.events.empty() && pass.has_queried_servers && pass.progress.empty() &&
                write_failure(pass).empty();
  if (!pass.health.is_null() && out.state != State::read) out.progress.set("health", std::move(pass.health));
  return out;
}

}  // namespace pvg::reconcile
