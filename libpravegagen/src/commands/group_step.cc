#include "commands/group_step.h"

#include <algorithm>
#include <utility>

#include "commands/next.h"
#include "commands/plan.h"
#include "commands/status.h"
#include "model/checksum.h"
#include "plan/kubectl.h"
#include "program/metadata.h"
#include "reconcile/conditions.h"
#include "reconcile/ownership.h"
#include "reconcile/requests.h"
#include "reconcile/resource_status.h"
#include "reconcile/writes.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

namespace {

NextStep blocked_step(std::string reason, std::string message) {
  return {.state = State::blocked, .reason = std::move(reason), .message = std::move(message)};
}

Value event_about(const Value& resource, std::string_view type, std::string_view reason, std::string_view message) {
  return Value::map({{"object", reference_to(resource)}, {"type", type}, {"reason", reason}, {"message", message}});
}

class GroupReconciler {
 public:
  GroupReconciler(const ResourceGroup& group, const NamespaceState& space)
      : group_(group), space_(space), id_(group_id(group)), progress_(space.answers.progress("progress/" + id_)), live_(space.objects) {}

  NextStep step() {
    if (std::optional<NextStep> out = yield_to_upstream()) return std::move(*out);
    const bool is_paused = std::ranges::count(annotation_values(group_, "paused"), "true") > 0;
    const bool is_deleting = std::ranges::any_of(group_, [](const GroupMember& member) { return is_being_deleted(member.resource); });
    if (!is_paused || space_.is_terminating) {
      Value::List writes = release_claims(group_, space_.objects);
      if (writes.empty()) writes = finalizer_writes(group_, space_.is_terminating && is_deleting);
      if (!writes.empty()) return {.state = State::write, .writes = std::move(writes), .progress = progress_};
    }
    // Kubernetes deletes everything in the namespace, and rejects new objects.
    if (space_.is_terminating) return {};
    NextStep out = is_deleting ? delete_members() : update();
    if (out.state == State::read) return out;
    if (out.reason == "ReadFailed") {
      out.progress = progress_;
      if (out.state == State::wait) return out;
    }
    if (is_paused) out.writes = {};
    if (is_paused && out.state != State::done) pause(out);
    // These writes change the resources, so they cannot follow a write of the status.
    if (out.state == State::write && out.action.is_null()) return out;
    const std::string_view failure = space_.answers.text("failure/" + id_);
    if (out.state == State::write && !failure.empty()) {
      out.reason = "WriteFailed";
      out.message += concat({" failed: ", failure});
    }
    report(out);
    return out;
  }

 private:
  [[nodiscard]] static bool has_record(const GroupMember& member) { return !recorded(member.resource, "mode").is_null(); }

  // An upstream operator that starts again drops our status fields, or restores its finalizer.
  std::optional<NextStep> yield_to_upstream() const {
    for (const GroupMember& member : group_) {
      if (!at(member.resource, {"status", "observedGeneration"}).is_null() && !has_upstream_finalizer(member.resource)) continue;
      Snapshot deployments;
      space_.answers.read({"apps/v1", "Deployment", {}, {}, Tolerate::not_found_or_forbidden}, deployments);
      if (!deployments.is_complete()) return incomplete_step(std::move(deployments));
      std::ranges::copy_if(space_.objects, std::back_inserter(deployments.objects),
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

  void pause(NextStep& step) const {
    if (step.state != State::blocked) step.reason = "Paused";
    step.state = State::blocked;
    step.message += concat({step.message.empty() ? "" : ". ", "The annotation pravegagen.io/paused stops all changes"});
    step.progress = progress_;
  }

  [[nodiscard]] std::string choose_mode() const {
    if (const std::vector<std::string> modes = annotation_values(group_, "mode"); !modes.empty()) return modes.front();
    if (const std::string_view mode = space_.config.text_at("mode"); !mode.empty()) return std::string(mode);
    for (const std::string_view mode : {"operator", "hardened"}) {
      if (std::ranges::any_of(group_, [&](const GroupMember& member) { return recorded(member.resource, "mode") == Value(mode); }))
        return std::string(mode);
    }
    return comes_from_upstream(group_, space_.objects) ? "operator" : "hardened";
  }

  // The inputs are the resources, the ConfigMaps that they name, and the RenderConfig.
  void collect_inputs() {
    mode_ = choose_mode();
    Value config = space_.config;
    config.set("mode", mode_);
    std::string specs = compact_json(config);
    const auto add = [&](const Value& document) { sources_.push_back({resource_title(document), compact_json(document)}); };
    for (const GroupMember& member : group_) {
      const Value document = input_document(member.resource);
      const Value& spec = at(document, "spec");
      add(document);
      specs += concat({metadata_text(document, "uid"), compact_json(spec)});
      for (const ComparedObject& map : space_.objects) {
        const bool is_named =
            map.name == trim(spec.text_at("envVars")) || map.name == trim(at(spec, "pravega").text_at("segmentStoreEnvVars"));
        if (map.kind != "ConfigMap" || !is_named || std::ranges::count(sources_, resource_title(map.tree), &Source::name) > 0) continue;
        add(Value::map({{"apiVersion", "v1"},
                        {"kind", "ConfigMap"},
                        {"metadata", Value::map({{"name", map.name}, {"namespace", map.namespace_}})},
                        {"data", at(map.tree, "data")}}));
        specs += sources_.back().text;
      }
    }
    sources_.push_back(
        {"RenderConfig", compact_json(Value::map({{"apiVersion", kRenderConfigVersion}, {"kind", kRenderConfigKind}, {"spec", config}}))});
    input_digest_ = checksum(specs);
  }

  [[nodiscard]] std::string diagnostic_text(const Diagnostic& one) const {
    return concat({one.location ? sources_[one.location->source].name + ": " : "", one.path.text(), one.path.empty() ? "" : ": ",
                   one.message, " [", code_text(one.code), "]", one.hint.empty() ? "" : ". Hint: ", one.hint});
  }

  [[nodiscard]] NextStep invalid_step() const {
    const auto first = std::ranges::find(diagnostics_.all(), Severity::error, &Diagnostic::severity);
    const std::size_t others = diagnostics_.error_count() - 1;
    return blocked_step("InvalidSpec", diagnostic_text(*first) + (others == 0 ? "" : ". Other errors: " + std::to_string(others)));
  }

  static std::vector<Stage> stream_check_stages(const Run& run) {
    std::vector<Stage> out;
    for (const Value& tree : stream_check_jobs(run)) {
      const ComparedObject job{"batch/v1", "Job", std::string(metadata_text(tree, "namespace")), std::string(metadata_text(tree, "name")),
                               nullptr,    tree};
      Stage& stage = out.emplace_back();
      stage.title = "Check that a stream can be created";
      stage.component = component_text(Component::controller);
      kubectl::run_job(job, "creates and deletes a test stream", {}, stage.actions);
      stage.actions.push_back(kubectl::remove_with_pods(job));
    }
    return out;
  }

  NextStep update() {
    if (!space_.config_problem.empty()) return blocked_step("InvalidSpec", space_.config_problem);
    // The API server drops the fields that the CRDs of the upstream operators lack.
    if (std::ranges::any_of(group_, [](const GroupMember& one) {
          return has_our_status(one.resource) && at(one.resource, {"status", "observedGeneration"}).is_null();
        })) {
      return blocked_step("OutdatedCRD", "The installed CRD cannot store the status. Apply the output of `pravegagen crd`");
    }
    collect_inputs();
    CompileOptions options;
    const Run run = compiled(sources_, options, diagnostics_);
    if (diagnostics_.has_errors()) return invalid_step();
    std::vector<ComparedObject> rendered = compared_objects(run.graph);
    Snapshot snapshot;
    space_.answers.read_for(rendered, snapshot);
    for (const GroupMember& member : group_) requests_.push_back(requests_of(member.resource, space_.answers, snapshot));
    if (!snapshot.is_complete()) return incomplete_step(std::move(snapshot));
    live_ = std::move(snapshot.objects);
    if (const std::string conflict = set_owners(rendered, live_); !conflict.empty()) {
      return {
          .state = State::wait, .reason = "Conflict", .message = conflict + ". Wait until that object is deleted, or rename the resource"};
    }
    const ObjectIndex index(live_);
    const auto runs = [&](const ComparedObject& object) { return is_workload(object) && index.find(object) != nullptr; };
    if (std::optional<NextStep> out = await_pravega(rendered, runs)) return std::move(*out);
    // A cluster that runs before pravegagen has recorded anything about it must not restart just because of the new operator.
    is_settled_ = true;
    for (std::size_t i = 0; i < group_.size(); ++i) {
      const Value& resource = group_[i].resource;
      const bool is_running = std::ranges::any_of(rendered, [&](const ComparedObject& one) {
        return runs(one) && resource_title(one.node->origin->root) == resource_title(resource);
      });
      is_settled_ = is_settled_ && (has_record(group_[i]) ? recorded(resource, "input") == Value(input_digest_)
                                                          : is_running && annotation_values(group_, "mode").empty());
      if (has_record(group_[i]) && is_running) add_pending_requests(resource, requests_[i], options.restart, options.replace);
    }
    options.accepted = annotation_values(group_, "accept");
    Value::List marks = mode_marks(rendered, live_, run.mode == Mode::operators);
    NextInput input{sources_, options, run, std::move(rendered), live_, progress_, seconds_of(space_.now).value_or(0)};
    if (!is_settled_ && run.mode == Mode::hardened) input.checks = stream_check_stages(run);
    input.tolerated = recorded(group_.front().resource, "tolerated");
    input.requires_approval = is_settled_;
    input.approvals = annotation_values(group_, "approve");
    if (!options.restart.empty() || !options.replace.empty()) input.request_id = compact_json(requests_);
    NextStep out = next_step(std::move(input), diagnostics_);
    if (diagnostics_.has_errors()) return invalid_step();
    has_plan_ = out.reason != "DataLoss" && out.reason != "Forbidden";
    if (out.state != State::done) return out;
    out.progress = {};  // From here on, the status records what is complete.
    out.writes = std::move(marks);
    return out;
  }

  // Resources are created one at a time. Bookies that started before their PravegaCluster existed would register under the wrong path.
  template <typename Predicate>
  std::optional<NextStep> await_pravega(const std::vector<ComparedObject>& rendered, Predicate runs) const {
    const auto warning = std::ranges::find(diagnostics_.all(), Code::ledger_path_unknown, &Diagnostic::code);
    const auto is_new_bookie = [&](const ComparedObject& one) {
      return is_workload(one) && one.node->component == Component::bookie && !runs(one);
    };
    if (mode_ != "hardened" || warning == diagnostics_.all().end() || std::ranges::none_of(rendered, is_new_bookie)) return std::nullopt;
    return NextStep{
        .state = State::wait, .reason = "WaitingForPravegaCluster", .message = diagnostic_text(*warning), .components = {"bookie"}};
  }

  NextStep delete_members() {
    if (std::string obstacle = deletion_obstacle(group_); !obstacle.empty()) return blocked_step("DeletionBlocked", std::move(obstacle));
    std::vector<std::string> titles;
    for (std::size_t i = 0; i < group_.size(); ++i) {
      if (is_being_deleted(group_[i].resource) && deletes_data(group_, i)) titles.push_back(resource_title(group_[i].resource));
    }
    std::optional<NextStep> out = titles.empty() ? std::nullopt : tear_down(titles);
    return out ? std::move(*out) : NextStep{.state = State::write, .writes = finalizer_writes(group_, true)};
  }

  // Returns nothing when the teardown is complete.
  std::optional<NextStep> tear_down(const std::vector<std::string>& titles) {
    collect_inputs();
    CompileOptions options;
    options.runs = true;
    Run run = read(sources_, options, diagnostics_);
    if (!compile_despite_rules(sources_, options, run, diagnostics_)) return invalid_step();
    const std::vector<ComparedObject> rendered = compared_objects(run.graph);
    Snapshot snapshot;
    space_.answers.read_for(rendered, snapshot);
    if (!snapshot.is_complete()) return incomplete_step(std::move(snapshot));
    live_ = std::move(snapshot.objects);
    Value progress = progress_;
    const std::string target = "delete " + join(titles, ",");
    if (progress.text_at("target") != target || progress.find("actions") == nullptr) {
      TeardownInput input{rendered, cluster_metadata(run, rendered), true};
      const auto is_kept = [&](const ComparedObject& object) {
        return std::ranges::count(titles, resource_title(object.node->origin->root)) == 0;
      };
      std::erase_if(input.objects, is_kept);
      keep_owned(input.objects, live_);
      std::erase_if(input.metadata, [&](const ClusterMetadata& one) {
        return std::ranges::none_of(input.objects, [&](const ComparedObject& object) {
          return resource_title(object.node->origin->root) == "PravegaCluster/" + one.cluster;
        });
      });
      for (const ClusterMetadata& metadata : input.metadata) {
        if (metadata.ensemble == nullptr || !is_kept(*metadata.ensemble)) continue;
        const ComparedObject* ensemble = ObjectIndex(live_).find(*metadata.ensemble);
        if (ensemble != nullptr && !is_being_deleted(ensemble->tree)) continue;
        return blocked_step(
            "DeletionBlocked",
            concat({"ZooKeeper has stopped, for example because of a foreground deletion, so the metadata of PravegaCluster/",
                    metadata.cluster,
                    " cannot be deleted. Set pravegagen.io/delete-data on the ZookeeperCluster to delete all of its data, or remove that "
                    "annotation to keep all data"}));
      }
      progress = Value::map({{"target", target}, {"actions", action_list(teardown(input))}});
    }
    Verdict verdict{};
    std::optional<NextStep> out = continue_plan(progress, live_, false, seconds_of(space_.now).value_or(0), verdict);
    if (verdict == Verdict::outdated) return NextStep{.state = State::wait, .reason = "Deleting", .message = "The teardown starts again"};
    if (!out) return out;
    if (out->state != State::blocked) out->reason = "Deleting";
    out->progress = std::move(progress);
    return out;
  }

  // Returns the new status.pravegagen of a member. None of it describes a plan.
  [[nodiscard]] Value record_for(std::size_t index, const NextStep& step) const {
    const GroupMember& member = group_[index];
    Value record = at(member.resource, {"status", "pravegagen"});
    if (!has_plan_) return record;
    const bool is_done = step.state == State::done;
    Value::List servers;
    for (const std::size_t other : member.dependencies) servers.push_back(resource_title(group_[other].resource));
    record.set("mode", mode_);
    record.set("uses", std::move(servers));
    record.set("input", is_settled_ || is_done ? Value(input_digest_) : Value());
    record.set("handled", handled_requests(member.resource, requests_[index], step.has_finished_plan || !has_record(member)));
    if (is_done) record.set("tolerated", step.tolerated);
    erase_if(record.members(), [](const Member& entry) { return entry.value.empty(); });
    return record;
  }

  void add_events(const Value& resource, const Value& status, NextStep& step) const {
    const Value updated = Value::map({{"status", status}});
    const Value& stalled = condition_of(updated, "Stalled");
    if (is_condition_true(updated, "Stalled") && stalled.text_at("reason") != condition_of(resource, "Stalled").text_at("reason")) {
      step.events.push_back(event_about(resource, "Warning", stalled.text_at("reason"), stalled.text_at("message")));
    }
    if (is_condition_true(updated, "Ready") && !is_condition_true(resource, "Ready")) {
      step.events.push_back(event_about(resource, "Normal", "Ready", "The cluster matches the spec, and all pods are ready"));
    }
    if (at(resource, {"status", "observedGeneration"}) == at(status, "observedGeneration") || step.reason == "OutdatedCRD") return;
    for (const Diagnostic& one : diagnostics_.all()) {
      // The owners that this warning describes are removed from the PVCs.
      if (!one.location || one.code == Code::live_object || sources_[one.location->source].name != resource_title(resource)) continue;
      step.events.push_back(event_about(resource, "Warning", code_text(one.code), diagnostic_text(one)));
    }
  }

  // The status comes before the other writes. If a resource has changed since it was read, its patch fails, and the step ends there.
  void report(NextStep& step) const {
    Value::List writes;
    bool is_announced = step.state != State::write;
    for (std::size_t i = 0; i < group_.size(); ++i) {
      const Value& resource = group_[i].resource;
      Value status = resource_status(resource, step, live_, space_.now);
      if (Value record = record_for(i, step); !record.empty()) status.set("pravegagen", std::move(record));
      add_events(resource, status, step);
      if (!is_announced && affects(step.action.text_at("component"), resource)) {
        step.events.push_back(event_about(resource, "Normal", "Updating", step.action.text_at("what")));
        is_announced = true;
      }
      Value patch = merge_patch(at(resource, "status"), status);
      if (patch.empty()) continue;
      writes.push_back(patch_write(resource, Value::map({{"status", std::move(patch)}}), true));
      writes.back().set("subresource", "status");
    }
    for (Value& write : step.writes) writes.push_back(std::move(write));
    step.writes = std::move(writes);
  }

  const ResourceGroup& group_;
  const NamespaceState& space_;
  std::string id_;
  Value progress_;
  std::vector<Source> sources_;
  Diagnostics diagnostics_;
  std::vector<ComparedObject> live_;
  std::string mode_;
  std::string input_digest_;
  bool is_settled_ = false;  // The cluster has matched this input before, so a new difference was not requested.
  bool has_plan_ = false;    // The input is valid, and its plan has no blocker.
  Value::List requests_;     // One entry for each member.
};

}  // namespace

NextStep group_step(const ResourceGroup& group, const NamespaceState& space) { return GroupReconciler(group, space).step(); }

}  // namespace pvg::reconcile
