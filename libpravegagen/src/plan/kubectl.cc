#include "plan/kubectl.h"

#include <algorithm>
#include <utility>

#include "compare/workload_change.h"
#include "model/scripts.h"
#include "model/shell_template.h"
#include "resources/object_names.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::kubectl {

namespace {

// What kubectl fails to tell must not pass for an answer, so it is assigned first: that ends a script.

// An apply keeps the fields that other tools have set, so the object is first replaced if that gives a different result. The annotation of
// a rolling restart does not count. A replace can conflict with a controller, so it is retried. The API server rejects it if an admission
// webhook has set an immutable field; the object is then only applied. Finally, the other field managers are removed, so that a later apply
// removes the fields that its manifest no longer sets.
constexpr std::string_view kChange =
#include "shell/plan-update.sh.inc"
    ;

// The AWS Load Balancer Controller sets this immutable field in every new LoadBalancer Service.
constexpr std::string_view kKeepLoadBalancerClass =
#include "shell/plan-keep-load-balancer-class.sh.inc"
    ;

constexpr std::string_view kCopyHelmRelease =
#include "shell/plan-copy-helm-release.sh.inc"
    ;

constexpr std::string_view kWaitForReadyPod =
#include "shell/plan-wait-for-ready-pod.sh.inc"
    ;

// A field that nobody has any more goes, and a workload that does not say how many pods it has gets one.
constexpr std::string_view kChangeButCount =
#include "shell/plan-update-keeping-replicas.sh.inc"
    ;

constexpr std::string_view kScaleDown =
#include "shell/plan-scale-down.sh.inc"
    ;

constexpr std::string_view kEnded =
#include "shell/plan-wait-for-job.sh.inc"
    ;

constexpr std::string_view kWasComplete =
#include "shell/plan-check-job.sh.inc"
    ;

constexpr std::string_view kRevision =
#include "shell/plan-read-revision.sh.inc"
    ;

// The next pod has the same name, which a delete that waits may take for the old one.
constexpr std::string_view kReplacePods =
#include "shell/plan-replace-pods.sh.inc"
    ;

constexpr std::string_view kPodState =
#include "shell/plan-pod-state.sh.inc"
    ;

// Without waiting, as in kReplacePods.
constexpr std::string_view kDeleteBroken =
#include "shell/plan-delete-broken-pods.sh.inc"
    ;

// Where nothing is ready, nothing is lost.
constexpr std::string_view kNoneMissing =
#include "shell/plan-wait-for-pods.sh.inc"
    ;

// A stage is a function of a script, or a script of its own.
constexpr std::string_view kSkipIfGone =
#include "shell/plan-skip-if-deleted.sh.inc"
    ;

constexpr std::string_view kApplyFlags = "--server-side --force-conflicts";

std::string in_namespace(std::string_view namespace_) {
  return namespace_.empty() ? std::string("kubectl") : "kubectl -n " + scripts::quoted(namespace_);
}

std::string run(std::string_view text, const ComparedObject& object, ShellWords words = {}) {
  words.insert(words.end(), {{"__KUBECTL__", in_namespace(object.namespace_)},
                             {"__NAME__", scripts::quoted(name_of(object))},
                             {"__SET__", scripts::quoted(object.name)},
                             {"__FLAGS__", std::string(kApplyFlags)}});
  return shell_command(text, words);
}

Step step(Operation operation, const ComparedObject& object, Value details = {}) {
  return {operation, object.api_version, object.kind, object.namespace_, object.name, {}, std::move(details)};
}

ComparedObject core_object(std::string_view namespace_, std::string_view kind, std::string name) {
  return {"v1", std::string(kind), std::string(namespace_), std::move(name), nullptr, {}};
}

ComparedObject claim_of(std::string_view namespace_, std::string_view claim) {
  return core_object(namespace_, "PersistentVolumeClaim", std::string(claim));
}

ComparedObject pod_of(const ComparedObject& set, std::int64_t ordinal) {
  return core_object(set.namespace_, "Pod", names::pod(set.name, static_cast<std::int32_t>(ordinal)));
}

// "a=b", for each label.
std::vector<std::string> label_words(const Value& labels) {
  std::vector<std::string> out;
  for (const Member& label : labels.members()) out.push_back(label.key + "=" + (label.value.is_string() ? label.value.string() : ""));
  return out;
}

// A command that reads nothing.
Action action(std::string what, std::string command, Step step) { return {std::move(what), std::move(command), {}, {}, std::move(step)}; }

Action remove_all(std::string what, const ComparedObject& kind, const Value& labels) {
  std::string selector;
  for (const std::string& label : label_words(labels)) selector.append(selector.empty() ? "" : ",").append(label);
  return action(std::move(what), command(kind.namespace_, {"delete", lower_case(kind.kind), "-l", selector}),
                step(Operation::remove, kind, Value::map({{"labels", labels}})));
}

Value until(std::string_view condition) { return Value::map({{"until", condition}}); }
Value until(std::string_view condition, std::int64_t replicas) { return Value::map({{"until", condition}, {"replicas", replicas}}); }
Value until_complete() { return Value::map({{"until", "Complete"}, {"failed", "Failed"}}); }

std::string pod_count(std::int64_t count) { return std::to_string(count) + (count == 1 ? " pod" : " pods"); }

// A field of the status.
Action wait_for_count(const ComparedObject& workload, std::int64_t replicas, std::string_view field, std::string what) {
  const std::string condition = "--for=jsonpath={.status." + std::string(field) + "}=" + std::to_string(replicas);
  return action(std::move(what), command(workload.namespace_, {"wait", condition, name_of(workload), "--timeout=30m"}),
                step(Operation::wait, workload, until(field, replicas)));
}

}  // namespace

std::string name_of(const ComparedObject& object) { return lower_case(object.kind) + "/" + object.name; }
std::string title_of(const ComparedObject& object) { return object.kind + "/" + object.name; }

std::string command(std::string_view namespace_, std::initializer_list<std::string_view> words) {
  std::string out = in_namespace(namespace_);
  for (const std::string_view word : words) out.append(" ").append(scripts::quoted(word));
  return out;
}

Action apply(std::string_view namespace_, std::string what, std::vector<Value> manifests) {
  return {"Apply " + std::move(what),
          in_namespace(namespace_) + " apply " + std::string(kApplyFlags) + " -f -",
          std::move(manifests),
          {},
          {Operation::apply}};
}

Action change(const ComparedObject& object, Value manifest) {
  const Value& spec = at(manifest, "spec");
  const bool keeps_class = spec.text_at("type") == "LoadBalancer" && spec.find("loadBalancerClass") == nullptr;
  std::string text = run(kChange, object, {{"__KEEP_FIELDS__\n", keeps_class ? run(kKeepLoadBalancerClass, object) + "\n" : ""}});
  return {"Update " + title_of(object), std::move(text), {std::move(manifest)}, {}, step(Operation::change, object)};
}

Action change_but_count(const ComparedObject& workload, Value manifest) {
  const Value head = Value::map({{"apiVersion", workload.api_version},
                                 {"kind", workload.kind},
                                 {"metadata", Value::map({{"name", workload.name}})},
                                 {"spec", Value(Value::Map())}});
  std::string text = compact_json(head);
  text.resize(text.size() - std::string_view("{}}").size());
  return {"Update " + title_of(workload) + ", keeping its current replica count",
          run(kChangeButCount, workload, {{"__HEAD__", scripts::quoted(text)}}),
          {std::move(manifest)},
          {},
          step(Operation::change, workload)};
}

Action remove(const ComparedObject& object) {
  return action("Delete " + title_of(object), command(object.namespace_, {"delete", name_of(object), "--ignore-not-found"}),
                step(Operation::remove, object));
}

Action remove_with_pods(const ComparedObject& object) {
  return action("Delete " + title_of(object) + " and its pods",
                command(object.namespace_, {"delete", name_of(object), "--cascade=foreground", "--ignore-not-found"}),
                step(Operation::remove, object));
}

Action remove_alone(const ComparedObject& object) {
  return action("Delete " + title_of(object) + " without deleting its pods or PVCs",
                command(object.namespace_, {"delete", name_of(object), "--cascade=orphan", "--ignore-not-found"}),
                step(Operation::orphan, object));
}

Action remove_claim(std::string_view namespace_, std::string_view claim) { return remove(claim_of(namespace_, claim)); }

Action request_claim_removal(std::string_view namespace_, std::string_view claim) {
  const ComparedObject object = claim_of(namespace_, claim);
  return action("Mark " + title_of(object) + " for deletion",
                command(namespace_, {"delete", name_of(object), "--ignore-not-found", "--wait=false"}),
                step(Operation::remove, object, Value::map({{"wait", false}})));
}

Action delete_pod(const ComparedObject& set, std::int64_t ordinal, bool force) {
  const ComparedObject pod = pod_of(set, ordinal);
  Value details = Value::map({{"wait", false}});
  if (force) details.set("force", true);
  return action(
      (force ? "Force-delete " : "Delete ") + title_of(pod),
      command(pod.namespace_, {"delete", name_of(pod), "--ignore-not-found", "--wait=false"}) + (force ? " --force --grace-period=0" : ""),
      step(Operation::remove, pod, std::move(details)));
}

Action remove_claims(const ComparedObject& set, const Value& labels) {
  return remove_all("Delete any remaining PVCs of " + title_of(set) + ", such as those left by a scale-down", claim_of(set.namespace_, {}),
                    labels);
}

Action remove_pods(const ComparedObject& job) {
  return remove_all("Delete the pods of " + title_of(job) + " to release the PVC that they mount", core_object(job.namespace_, "Pod", {}),
                    Value::map({{"job-name", job.name}}));
}

Action grow_claim(std::string_view namespace_, std::string_view claim, std::string_view size) {
  const Value patch = Value::map({{"spec", Value::map({{"resources", Value::map({{"requests", Value::map({{"storage", size}})}})}})}});
  const ComparedObject object = claim_of(namespace_, claim);
  return action("Expand " + title_of(object) + " to " + std::string(size),
                command(namespace_, {"patch", name_of(object), "--type=merge", "-p", compact_json(patch)}),
                step(Operation::patch, object, Value::map({{"patch", patch}})));
}

Action label_pod(const ComparedObject& set, std::int64_t ordinal, const Value& labels) {
  const ComparedObject pod = pod_of(set, ordinal);
  std::string words;
  for (const std::string& label : label_words(labels)) words += " " + scripts::quoted(label);
  return action("Label " + title_of(pod) + " to match the new selector",
                command(pod.namespace_, {"label", name_of(pod), "--overwrite"}) + words,
                step(Operation::label, pod, Value::map({{"labels", labels}})));
}

Action exec(const ComparedObject& set, std::int64_t ordinal, std::string_view container, std::string what, const std::string& script) {
  const ComparedObject pod = pod_of(set, ordinal);
  return action(std::move(what), command(pod.namespace_, {"exec", name_of(pod), "-c", container, "--", "bash", "-c", script}),
                step(Operation::exec, pod, Value::map({{"container", container}, {"script", script}})));
}

Action scale(const ComparedObject& set, std::int64_t replicas) {
  const std::string count = std::to_string(replicas);
  return action("Scale " + title_of(set) + " to " + pod_count(replicas),
                command(set.namespace_, {"scale", name_of(set), "--replicas=" + count}),
                step(Operation::scale, set, Value::map({{"replicas", replicas}})));
}

Action scale_down(const ComparedObject& set, std::int64_t replicas) {
  const std::string count = std::to_string(replicas);
  return action("Scale " + title_of(set) + " to " + pod_count(replicas) + ", removing one pod at a time",
                run(kScaleDown, set, {{"__REPLICAS__", count}}), step(Operation::scale, set, Value::map({{"replicas", replicas}})));
}

void run_job(const ComparedObject& job, std::string_view purpose, std::chrono::minutes patience, std::vector<Action>& actions) {
  // With its pods, which may still be at work.
  Action old = remove_with_pods(job);
  old.what = "Delete " + title_of(job) + " if a previous run left it behind";
  actions.push_back(std::move(old));
  actions.push_back(apply(job.namespace_, {}, {job.tree}));
  actions.back().what = concat({"Run ", title_of(job), " (", purpose, ")"});
  const std::string seconds = std::to_string(std::chrono::seconds(patience).count());
  actions.push_back({"Wait for " + title_of(job) + " to complete",
                     run(kEnded, job, {{"__SECONDS__", seconds}}),
                     {},
                     command(job.namespace_, {"wait", "--for=condition=complete", name_of(job),
                                              "--timeout=" + (patience.count() % 60 == 0 ? std::to_string(patience.count() / 60) + "h"
                                                                                         : std::to_string(patience.count()) + "m")}),
                     step(Operation::wait, job, until_complete())});
}

Action was_complete(const ComparedObject& job, std::string_view claim) {
  return {"Check that " + title_of(job) + " has completed",
          run(kWasComplete, job, {{"__CLAIM__", scripts::quoted(name_of(claim_of(job.namespace_, claim)))}}),
          {},
          command(job.namespace_, {"get", name_of(job)}),
          step(Operation::wait, job, until_complete())};
}

Action rolled_out(const ComparedObject& workload) {
  constexpr std::int64_t kLeast = 30;
  constexpr std::int64_t kEach = 10;
  const std::int64_t minutes = std::max(kLeast, kEach * replicas_of(workload).value_or(1));
  return action("Wait for all pods of " + title_of(workload) + " to be up-to-date and ready",
                command(workload.namespace_, {"rollout", "status", name_of(workload), "--timeout=" + std::to_string(minutes) + "m"}),
                step(Operation::wait, workload, until("rolledOut")));
}

Action all_updated(const ComparedObject& set, std::int64_t replicas) {
  return wait_for_count(set, replicas, "updatedReplicas", "Wait for " + title_of(set) + " to have " + pod_count(replicas) + " up-to-date");
}

Action all_ready(const ComparedObject& set, std::int64_t replicas) {
  return wait_for_count(set, replicas, "readyReplicas", "Wait for " + title_of(set) + " to have " + pod_count(replicas) + " ready");
}

Action only(const ComparedObject& workload, std::int64_t replicas) {
  return wait_for_count(workload, replicas, "replicas", "Wait for " + title_of(workload) + " to scale down to " + pod_count(replicas));
}

Action pod_gone(const ComparedObject& set, std::int64_t ordinal) {
  const ComparedObject pod = pod_of(set, ordinal);
  return action("Wait for " + title_of(pod) + " to be deleted",
                command(pod.namespace_, {"wait", "--for=delete", name_of(pod), "--timeout=30m"}),
                step(Operation::wait, pod, until("deleted")));
}

Action pod_ready(const ComparedObject& set, std::int64_t ordinal) {
  const ComparedObject pod = pod_of(set, ordinal);
  return {"Wait for " + title_of(pod) + " to be ready",
          run(kWaitForReadyPod, pod),
          {},
          command(pod.namespace_, {"wait", "--for=condition=Ready", name_of(pod), "--timeout=30m"}),
          step(Operation::wait, pod, until("Ready"))};
}

Action replace_pods(const ComparedObject& set, std::int64_t replicas, PodOrder order) {
  const bool last_first = order == PodOrder::last_first;
  const std::int64_t first = last_first ? replicas - 1 : 0;
  const ShellWords words = {
      {"__FIRST__", std::to_string(first)}, {"__REPLICAS__", std::to_string(replicas)}, {"__STEP__", last_first ? "-1" : "1"}};
  return action(
      "Replace the outdated pods of " + title_of(set) + " one at a time, " + (last_first ? "highest" : "lowest") + " ordinal first",
      run(kRevision, set) + "\n" + run(kReplacePods, set, words),
      step(Operation::replace_pods, set, Value::map({{"replicas", replicas}, {"first", first}})));
}

Action delete_broken(const ComparedObject& set, std::int64_t replicas) {
  return {"Delete any pods of " + title_of(set) + " that are outdated and not ready, because they would block the rollout",
          run(kRevision, set) + "\n" +
              run(kDeleteBroken, set, {{"__REPLICAS__", std::to_string(replicas)}, {"__POD_STATE__", run(kPodState, set)}}),
          {},
          command(set.namespace_, {"get", "pods"}),
          step(Operation::remove_broken_pods, set, Value::map({{"replicas", replicas}}))};
}

Action skip_if_gone(const ComparedObject& object, std::string_view why) {
  return {"Skip the rest of this stage if " + title_of(object) + " is already deleted (" + std::string(why) + ")",
          run(kSkipIfGone, object),
          {},
          command(object.namespace_, {"get", name_of(object)}),
          step(Operation::skip_if_gone, object)};
}

Action none_missing(const ComparedObject& set, std::int64_t replicas) {
  return {"Wait for all pods of " + title_of(set) + " to be ready (ignoring pods broken by its latest rollout)",
          run(kNoneMissing, set, {{"__REPLICAS__", std::to_string(replicas)}, {"__POD_STATE__", run(kPodState, set)}}),
          {},
          command(set.namespace_, {"get", name_of(set)}),
          step(Operation::wait, set, until("noneMissing", replicas))};
}

void set_field_manager(Action& action, std::string_view manager) {
  action.step.details.set("fieldManager", manager);
  const auto replace_all = [&](std::string_view old, const std::string& text) {
    for (std::size_t at = 0; (at = action.command.find(old, at)) != std::string::npos; at += text.size()) {
      action.command.replace(at, old.size(), text);
    }
  };
  replace_all(kApplyFlags, concat({kApplyFlags, " --field-manager=", manager}));
  replace_all("\"kubectl/Apply/", concat({"\"", manager, "/Apply/"}));
}

void copy_helm_release(const ComparedObject& source, Action& action) {
  action.command = run(kCopyHelmRelease, source, {{"__COMMAND__", action.command}});
}

}  // namespace pvg::kubectl
