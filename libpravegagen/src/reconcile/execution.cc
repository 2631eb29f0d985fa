#include "reconcile/execution.h"

#include <algorithm>
#include <utility>

#include "compare/live_objects.h"
#include "compare/object_shapes.h"
#include "compare/server_defaults.h"
#include "plan/restart.h"
#include "plan/stage_text.h"
#include "program/metadata.h"
#include "reconcile/conditions.h"
#include "reconcile/writes.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

// Evaluates one action. Verdict::finished means that this action is complete.
class ActionRun {
 public:
  ActionRun(Value& action, const std::vector<ComparedObject>& live, bool accepts_missing_pods)
      : action_(action), live_(live), target_(at(action, "object")), accepts_missing_pods_(accepts_missing_pods) {
    object_ = find(target_.text_at("kind"), target_.text_at("namespace"), target_.text_at("name"));
    const std::string_view uid = target_.text_at("uid");
    if (!uid.empty() && uid != metadata_text(object_, "uid")) object_ = Value();
  }

  // Whether the action must be evaluated again after its writes.
  [[nodiscard]] bool repeats() const { return repeats_; }
  [[nodiscard]] bool is_gone() const { return object_.is_null() || is_being_deleted(object_); }

  Outcome run() {
    const std::string operation(action_.text_at("operation"));
    if (operation == "apply") return apply();
    if (operation == "delete" || operation == "orphan") return target_.text_at("name").empty() ? delete_all() : remove();
    if (action_.text_at("until") == "deleted") return object_.is_null() ? Outcome() : await_deletion();
    if (object_.is_null()) return without_object(operation);
    if (operation == "change") return change();
    if (operation == "scale") return scale();
    if (operation == "patch") return write(patch_write(object_, at(action_, "patch")));
    if (operation == "label") return write(metadata_write(object_, "labels", at(action_, "labels")));
    if (operation == "exec") return exec();
    if (operation == "restart") return restart();
    if (operation == "replacePods" || operation == "deleteBrokenPods") return replace_pods(operation == "deleteBrokenPods");
    return await_condition();
  }

 private:
  [[nodiscard]] Value find(std::string_view kind, std::string_view namespace_, std::string_view name) const {
    for (const ComparedObject& object : live_) {
      if (object.name == name && object.kind == kind && (namespace_.empty() || object.namespace_ == namespace_)) return object.tree;
    }
    return {};
  }

  [[nodiscard]] std::string pod_name(std::int64_t ordinal) const { return concat({target_.text_at("name"), "-", std::to_string(ordinal)}); }
  [[nodiscard]] Value pod(std::int64_t ordinal) const { return find("Pod", target_.text_at("namespace"), pod_name(ordinal)); }
  [[nodiscard]] std::string title() const { return concat({target_.text_at("kind"), "/", target_.text_at("name")}); }

  static Outcome write(Value request) {
    Outcome out{Verdict::write};
    out.writes.push_back(std::move(request));
    return out;
  }
  Outcome write_and_repeat(Value request) {
    repeats_ = true;
    return write(std::move(request));
  }
  static Outcome await(std::string state) { return state.empty() ? Outcome() : Outcome{Verdict::wait, std::move(state)}; }
  [[nodiscard]] Outcome await_pod(std::int64_t ordinal) const { return await("Pod/" + pod_name(ordinal) + " is not ready"); }

  // The UID distinguishes the object from a replacement that a controller creates with the same name.
  void remember_uid() { action_.find("object")->set("uid", metadata_text(object_, "uid")); }
  Outcome await_deletion() {
    remember_uid();
    return await(title() + " still exists");
  }

  [[nodiscard]] Outcome without_object(std::string_view operation) const {
    // A teardown that runs again patches objects that it has already deleted.
    if (operation == "label" || (operation == "patch" && target_.text_at("uid").empty())) return {};
    return {target_.text_at("kind") == "Pod" ? Verdict::wait : Verdict::outdated, title() + " does not exist"};
  }

  [[nodiscard]] Outcome apply() const {
    Outcome out{Verdict::write};
    for (const Value& manifest : items(at(action_, "manifests"))) {
      const std::string_view name = metadata_text(manifest, "name");
      if (is_being_deleted(find(manifest.text_at("kind"), metadata_text(manifest, "namespace"), name))) {
        return await(concat({"The previous ", manifest.text_at("kind"), "/", name, " is still being deleted"}));
      }
      out.writes.push_back(apply_write(manifest, action_.text_at("fieldManager")));
    }
    return out;
  }

  // The patch starts from the live object without the fields that the cluster has chosen, so it does not touch those.
  [[nodiscard]] Outcome change() const {
    if (items(at(action_, "manifests")).empty()) return {Verdict::outdated};
    const Value& manifest = items(at(action_, "manifests")).front();
    Value current = object_;
    strip_server_fields(current, manifest);
    current.find("metadata")->erase("finalizers");
    // The annotation stays if the restart is still to come. Otherwise, this change replaces all pods, which completes the restart.
    if (Value* annotations = member_at(current, "metadata.annotations");
        annotations != nullptr && action_.find("precedesRestart") != nullptr) {
      annotations->erase(kRestartAnnotation);
    }
    if (metadata_text(manifest, "namespace").empty()) current.find("metadata")->erase("namespace");
    const auto as_list = [&](const Value& tree) {
      return std::vector<ComparedObject>{
          {std::string(target_.text_at("apiVersion")), std::string(target_.text_at("kind")), {}, {}, nullptr, tree}};
    };
    if (filled_differences(as_list(current), as_list(manifest)).empty()) return {};
    return write(patch_write(object_, merge_patch(current, manifest), true, action_.text_at("fieldManager")));
  }

  Outcome remove() {
    if (object_.is_null()) return {};
    const std::string_view kind = target_.text_at("kind");
    const bool has_pods = kind == "StatefulSet" || kind == "Deployment" || kind == "Job";
    Value request = delete_write(object_, action_.text_at("operation") == "orphan" ? "Orphan" : has_pods ? "Foreground" : "Background");
    if (at(action_, "force") == Value(true)) request.set("gracePeriodSeconds", std::int32_t{0});
    if (at(action_, "wait") == Value(false)) return write(std::move(request));
    if (is_being_deleted(object_)) return await_deletion();
    remember_uid();
    return write_and_repeat(std::move(request));
  }

  Outcome delete_all() {
    const Value::Map& selector = members(at(action_, "labels"));
    Outcome out;
    for (const ComparedObject& object : live_) {
      const auto matches = [&](const Member& label) { return at(object.tree, {"metadata", "labels", label.key}) == label.value; };
      const bool is_in_namespace = target_.text_at("namespace").empty() || object.namespace_ == target_.text_at("namespace");
      if (object.kind != target_.text_at("kind") || !is_in_namespace || selector.empty() || !std::ranges::all_of(selector, matches))
        continue;
      if (!is_being_deleted(object.tree)) return write_and_repeat(delete_write(object.tree, "Background"));
      out = await(object.kind + "/" + object.name + " still exists");
    }
    return out;
  }

  Outcome scale() {
    const std::int64_t wanted = integer_at(action_, {"replicas"});
    const std::int64_t current = integer_at(object_, {"spec", "replicas"});
    if (current == wanted) return {};
    if (target_.text_at("kind") == "StatefulSet" && !pod(current).is_null()) return await("Pod/" + pod_name(current) + " still exists");
    const std::int64_t next = std::max(current - 1, wanted);
    repeats_ = next != wanted;
    return write(patch_write(object_, Value::map({{"spec", Value::map({{"replicas", next}})}}), true));
  }

  [[nodiscard]] Outcome exec() const {
    return write(Value::map({{"verb", "exec"},
                             {"object", reference_to(object_)},
                             {"container", action_.text_at("container")},
                             {"command", Value::list({"bash", "-c", action_.text_at("script")})}}));
  }

  // A deletion bypasses the PodDisruptionBudget, so a ready pod is deleted only while all other pods are ready.
  Outcome delete_pod(const Value& one) {
    for (std::int64_t i = 0; i < integer_at(object_, {"spec", "replicas"}) && is_pod_ready(one) && !accepts_missing_pods_; ++i) {
      if (!is_pod_ready(pod(i))) return await_pod(i);
    }
    return write_and_repeat(delete_write(one, "Background"));
  }

  Outcome replace_pods(bool only_broken) {
    if (std::string state = observation_state(object_); !state.empty()) return await(std::move(state));
    const std::int64_t first = integer_at(action_, {"first"});
    for (std::int64_t i = 0; i < integer_at(action_, {"replicas"}); ++i) {
      const std::int64_t ordinal = first == 0 ? i : first - i;
      const Value one = pod(ordinal);
      const bool is_outdated =
          !one.is_null() && !is_being_deleted(one) && pod_revision(one) != at(object_, "status").text_at("updateRevision");
      if (is_outdated && !(only_broken && is_pod_ready(one))) {
        // A replacement can have the old revision again, so each broken pod is deleted only once.
        const std::string key = "deleted" + std::to_string(ordinal);
        if (only_broken && action_.find(key) != nullptr) continue;
        if (only_broken) action_.set(key, true);
        return delete_pod(one);
      }
      if (!only_broken && !is_pod_ready(one)) return await_pod(ordinal);
    }
    return {};
  }

  // The annotation lists the pods that existed when the restart began, so that an interrupted restart does not restart a pod twice.
  Outcome restart() {
    const std::string generation = std::to_string(integer_at(object_, {"metadata", "generation"}));
    const std::string_view state = at(object_, {"metadata", "annotations"}).text_at(kRestartAnnotation);
    if (target_.text_at("kind") != "StatefulSet") {
      if (state == kRestartStarted) return {};
      const auto annotated = [](std::string_view key, std::string_view value) {
        return Value::map({{"metadata", Value::map({{"annotations", Value::map({{key, value}})}})}});
      };
      Value patch = state.empty() ? Value(Value::Map()) : annotated(kRestartAnnotation, kRestartStarted);
      patch.set("spec", Value::map({{"template", annotated("kubectl.kubernetes.io/restartedAt", "generation " + generation)}}));
      return write(patch_write(object_, std::move(patch)));
    }
    const std::int64_t replicas = integer_at(object_, {"spec", "replicas"});
    const std::vector<std::string_view> old_pods = split(state, ' ');
    if (old_pods.front() != generation) {
      std::string record = generation;
      for (std::int64_t i = 0; i < replicas; ++i) record.append(" ").append(metadata_text(pod(i), "uid"));
      return write_and_repeat(metadata_write(object_, "annotations", Value::map({{kRestartAnnotation, std::move(record)}})));
    }
    std::int64_t ready = 0;
    for (std::int64_t i = 0; i < replicas; ++i) ready += is_pod_ready(pod(i)) ? 1 : 0;
    for (std::int64_t i = replicas - 1; i >= 0; --i) {
      const Value one = pod(i);
      const bool is_old = !one.is_null() && !is_being_deleted(one) && std::ranges::count(old_pods, metadata_text(one, "uid")) > 0;
      if (is_old) return delete_pod(one);
      if (!is_pod_ready(one)) return await_pod(i);
      if (integer_at(object_, {"status", "availableReplicas"}) < ready) return await("A pod has not been ready for minReadySeconds yet");
    }
    return {};
  }

  [[nodiscard]] Outcome await_condition() const {
    if (action_.find("failed") != nullptr && is_condition_true(object_, action_.text_at("failed"))) {
      return {Verdict::failed, title() + " has failed. Read its log and fix the cause, then delete the Job to run it again"};
    }
    return await(unmet_condition(action_, object_, [&] {
      std::vector<Value> pods;
      for (std::int64_t i = 0; i < integer_at(action_, {"replicas"}); ++i) pods.push_back(pod(i));
      return pods;
    }));
  }

  Value& action_;
  const std::vector<ComparedObject>& live_;
  Value target_;
  Value object_;  // Null if the object does not exist, or if its UID differs from the UID in the plan.
  bool accepts_missing_pods_;
  bool repeats_ = false;
};

void mark_changes_of(const Value& restarted, Value::List& actions) {
  for (Value& action : actions) {
    const auto is_same = [&](std::string_view key) { return at(action, "object").text_at(key) == restarted.text_at(key); };
    if (action.text_at("operation") == "change" && is_same("kind") && is_same("namespace") && is_same("name"))
      action.set("precedesRestart", true);
  }
}

}  // namespace

Value::List action_list(const Stages& stages) {
  Value::List out;
  const Value plan = stages_value(stages);
  for (const Value& stage : items(at(plan, "stages"))) {
    for (const std::string_view list : {"actions", "gates"}) {
      for (Value action : items(at(stage, list))) {
        action.erase("command");
        for (const std::string_view member : {"number", "title", "component", "risk"}) action.set(member, at(stage, member));
        if (action.text_at("operation") == "restart") mark_changes_of(at(action, "object"), out);
        out.push_back(std::move(action));
      }
    }
  }
  return out;
}

Outcome advance(Value::List& actions, const std::vector<ComparedObject>& live, bool accepts_missing_pods) {
  Value skipped_stage;
  Outcome out;
  std::size_t complete = 0;
  while (complete < actions.size() && out.verdict == Verdict::finished) {
    Value& action = actions[complete];
    ActionRun run(action, live, accepts_missing_pods);
    const bool is_condition = action.text_at("operation") == "skipIfGone";
    if (is_condition && run.is_gone()) skipped_stage = at(action, "number");
    const bool is_skipped =
        is_condition || at(action, "number") == skipped_stage || (accepts_missing_pods && action.text_at("until") == "noneMissing");
    if (!is_skipped) out = run.run();
    out.action = action;
    if (out.verdict == Verdict::finished || (out.verdict == Verdict::write && !run.repeats())) ++complete;
  }
  std::size_t index = 0;
  erase_if(actions, [&](const Value& /*action*/) { return index++ < complete; });
  return out;
}

}  // namespace pvg::reconcile
