#include "apply/operations.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "apply/target.h"
#include "apply/waits.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace cli {

namespace {

using pvg::Value;

// The default is the field manager of `kubectl apply --server-side`, so that users can alternate between the two commands.
std::string field_manager_of(const Value& action) {
  const std::string_view manager = action.text_at("fieldManager");
  return std::string(manager.empty() ? "kubectl" : manager);
}

Session::Words server_side_apply(const std::string& manager) {
  return {"apply", "--server-side", "--force-conflicts", "--field-manager=" + manager, "-f", "-"};
}

void apply_manifests(Session& session, const Value& action) {
  std::string_view namespace_;
  for (const Value& manifest : items(at(action, "manifests"))) {
    if (namespace_.empty()) namespace_ = at(manifest, "metadata").text_at("namespace");
  }
  const Value list = Value::map({{"apiVersion", "v1"}, {"kind", "List"}, {"items", at(action, "manifests")}});
  session.run(namespace_, server_side_apply(field_manager_of(action)), compact_json(list));
}

// Returns the fields that a command would store, or a null value if the API server rejects the command. The annotation of a rolling restart
// is ignored, because removing it would restart the pods again.
Value dry_run_fields(const Target& target, Session::Words words, const std::string& manifest) {
  words.insert(words.end(), {"--dry-run=server", "-o", "json"});
  Session::Reply reply = target.session.retry(target.namespace_, words, manifest);
  if (reply.failure) return {};
  const Value object = parse_json(std::move(reply.output));
  Value spec = at(object, "spec");
  if (!at(spec, {"template", "metadata", "annotations"}).is_null()) {
    Value& metadata = *spec.find("template")->find("metadata");
    Value& annotations = *metadata.find("annotations");
    erase_if(annotations.members(), [](const pvg::Member& member) { return member.key.ends_with("restartedAt"); });
    if (annotations.empty()) metadata.erase("annotations");
  }
  return Value::list({at(object, {"metadata", "labels"}), at(object, "data"), std::move(spec), at(object, "rules")});
}

// Makes `manager` the only owner of the object's fields, so that a later apply removes the fields that its manifest no longer sets.
void remove_other_field_managers(const Target& target, const std::string& manager) {
  for (const Value& object : target.session.get(target.namespace_, {target.argument(), "--show-managed-fields"})) {
    const Value::List& entries = items(at(object, {"metadata", "managedFields"}));
    Value patch = Value::list({});
    for (std::size_t i = entries.size(); i-- > 0;) {
      const bool is_own = entries[i].text_at("manager") == manager && entries[i].text_at("operation") == "Apply";
      if (is_own || entries[i].text_at("subresource") == "status") continue;
      // The API server sorts the entries by time, so an index can refer to another entry by now.
      const std::string path = "/metadata/managedFields/" + std::to_string(i);
      patch.push_back(Value::map({{"op", "test"}, {"path", path + "/manager"}, {"value", entries[i].text_at("manager")}}));
      patch.push_back(Value::map({{"op", "remove"}, {"path", path}}));
    }
    // If this patch fails, the object is still up to date, and its next update repeats the cleanup.
    if (!patch.empty())
      static_cast<void>(target.session.attempt(target.namespace_, {"patch", target.argument(), "--type=json", "-p", compact_json(patch)}));
  }
}

void change_object(const Target& target, const Value& action) {
  Session& session = target.session;
  const std::string manager = field_manager_of(action);
  const Value& manifest = items(at(action, "manifests")).front();
  const std::string text = compact_json(manifest);
  const Value live = target.get();
  const Value& replicas = at(live, {"spec", "replicas"});
  if (!replicas.is_null() && at(manifest, {"spec", "replicas"}).is_null()) {
    // A replica count without an owner would be reset to 1, so its ownership is first given to another field manager.
    const Value count = Value::map({{"apiVersion", at(manifest, "apiVersion")},
                                    {"kind", target.kind},
                                    {"metadata", Value::map({{"name", target.name}})},
                                    {"spec", Value::map({{"replicas", replicas}})}});
    session.run(target.namespace_, server_side_apply("autoscaler"), compact_json(count));
    session.run(target.namespace_, server_side_apply(manager), text);
    return;
  }
  // An apply keeps the fields of other managers, and a replace removes them. An admission webhook can set immutable fields when an object
  // is created: the common one, loadBalancerClass, is copied, and for any other the rejected replace is skipped.
  Value replacement = manifest;
  const Value& balancer_class = at(live, {"spec", "loadBalancerClass"});
  if (!balancer_class.is_null() && at(manifest, "spec").text_at("type") == "LoadBalancer" &&
      at(manifest, {"spec", "loadBalancerClass"}).is_null()) {
    replacement.find("spec")->set("loadBalancerClass", balancer_class);
  }
  const Session::Words replace = {"replace", "-f", "-"};
  const Value replaced = dry_run_fields(target, replace, compact_json(replacement));
  if (!replaced.is_null() && !(replaced == dry_run_fields(target, server_side_apply(manager), text))) {
    session.run(target.namespace_, replace, compact_json(replacement));
  }
  session.run(target.namespace_, server_side_apply(manager), text);
  remove_other_field_managers(target, manager);
}

// The object's UID distinguishes it from a replacement that a controller creates with the same name.
void delete_live_object(Target target, const Value& live, std::string_view cascade) {
  target.name = at(live, "metadata").text_at("name");
  target.uid = at(live, "metadata").text_at("uid");
  target.session.run(target.namespace_,
                     {"delete", target.argument(), "--cascade=" + std::string(cascade), "--wait=false", "--ignore-not-found"});
  wait_until_deleted(std::move(target));
}

void delete_objects(const Target& target, const Value& action) {
  const bool has_pods = target.kind == "StatefulSet" || target.kind == "Deployment" || target.kind == "Job";
  const std::string_view cascade = action.text_at("operation") == "orphan" ? "orphan" : has_pods ? "foreground" : "background";
  if (!target.name.empty()) {
    const Value live = target.find();
    if (live.is_null()) return;
    if (at(action, "wait") == Value(false)) {
      Session::Words words = {"delete", target.argument(), "--wait=false", "--ignore-not-found"};
      if (at(action, "force") == Value(true)) words.insert(words.end(), {"--force", "--grace-period=0"});
      target.session.run(target.namespace_, words);
    } else {
      delete_live_object(target, live, cascade);
    }
    return;
  }
  const std::string selector = pvg::join(label_arguments(at(action, "labels")), ",");
  if (selector.empty()) throw std::logic_error("a delete action has neither a name nor labels");
  for (const Value& live : target.session.get(target.namespace_, {target.type, "-l", selector})) delete_live_object(target, live, cascade);
}

// The plan has its own step that waits for the last pod to be deleted.
void scale_workload(const Target& workload, std::int64_t replicas) {
  for (std::int64_t count = integer_at(workload.get(), {"spec", "replicas"}); count != replicas;) {
    count = std::max(count - 1, replicas);
    workload.session.run(workload.namespace_, {"scale", workload.argument(), "--replicas=" + std::to_string(count)});
    if (count != replicas && workload.kind == "StatefulSet") wait_until_deleted(workload.pod(count));
  }
}

void replace_outdated_pods(const Target& set, const Value& action) {
  const std::string revision = latest_revision(set);
  const std::int64_t first = integer_at(action, {"first"});
  for (std::int64_t i = 0; i < integer_at(action, {"replicas"}); ++i) {
    const Target pod = set.pod(first == 0 ? i : first - i);
    const Value live = pod.find();
    if (!live.is_null() && pod_revision(live) != revision) delete_live_object(pod, live, "background");
    wait_until_pod_is_ready(pod);
  }
}

void delete_broken_pods(const Target& set, const Value& action) {
  const std::string revision = latest_revision(set);
  for (std::int64_t i = 0; i < integer_at(action, {"replicas"}); ++i) {
    const Target pod = set.pod(i);
    const Value live = pod.find();
    if (live.is_null() || is_being_deleted(live) || is_pod_ready(live) || pod_revision(live) == revision) continue;
    set.session.run(pod.namespace_, {"delete", pod.argument(), "--wait=false", "--ignore-not-found"});
  }
}

void exec_script(const Target& pod, const Value& action) {
  const Session::Reply reply = pod.session.attempt(pod.namespace_, {"exec", pod.argument(), "-c", std::string(action.text_at("container")),
                                                                    "--", "bash", "-c", std::string(action.text_at("script"))});
  if (!reply.failure) return;
  pod.session.display().print_output(reply.output + reply.errors);
  throw Stopped(kCannotReadOrWrite, "the command in " + pod.title() + " failed; see its output above");
}

void patch_object(const Target& target, const Value& patch) {
  target.session.run(target.namespace_, {"patch", target.argument(), "--type=merge", "-p", compact_json(patch)});
}

void patch_metadata(const Target& target, std::string_view field, const Value& entries) {
  patch_object(target, Value::map({{"metadata", Value::map({{field, entries}})}}));
}

// The annotation lists the pods that existed when the restart began, so that an interrupted restart does not restart a pod twice.
void restart_workload(const Target& workload) {
  constexpr std::string_view kAnnotation = "pravegagen.io/restart";
  const Value live = workload.get();
  if (workload.kind != "StatefulSet") {
    workload.session.run(workload.namespace_, {"rollout", "restart", workload.argument()});
    return;
  }
  const std::int64_t replicas = integer_at(live, {"spec", "replicas"});
  const std::string generation = std::to_string(integer_at(live, {"metadata", "generation"}));
  std::string old_pods(at(live, {"metadata", "annotations"}).text_at(kAnnotation));
  if (pvg::split(old_pods, ' ').front() != generation) {
    old_pods = generation;
    for (std::int64_t i = 0; i < replicas; ++i) old_pods.append(" ").append(at(workload.pod(i).find(), "metadata").text_at("uid"));
    patch_metadata(workload, "annotations", Value::map({{kAnnotation, old_pods}}));
  }
  for (std::int64_t i = replicas - 1; i >= 0; --i) {
    const Target pod = workload.pod(i);
    const Value found = pod.find();
    const bool is_old = !found.is_null() && std::ranges::count(pvg::split(old_pods, ' '), at(found, "metadata").text_at("uid")) > 0;
    // A deletion bypasses the PodDisruptionBudget, and another pod can have failed since the restart began.
    for (std::int64_t j = 0; j < replicas && is_old && is_pod_ready(found); ++j) wait_until_pod_is_ready(workload.pod(j));
    if (is_old) delete_live_object(pod, found, "background");
    wait_until_pod_is_ready(pod);
    workload.session.sleep(std::chrono::seconds(integer_at(live, {"spec", "minReadySeconds"})));
  }
}

}  // namespace

bool perform_action(Session& session, const Value& action) {
  const std::string_view operation = action.text_at("operation");
  const Target target(session, at(action, "object"));
  if (operation == "skipIfGone") {
    const Value live = target.find();
    return !live.is_null() && !is_being_deleted(live);
  }
  if (operation == "apply") {
    apply_manifests(session, action);
  } else if (operation == "change") {
    change_object(target, action);
  } else if (operation == "delete" || operation == "orphan") {
    delete_objects(target, action);
  } else if (operation == "scale") {
    scale_workload(target, integer_at(action, {"replicas"}));
  } else if (operation == "patch") {
    // A teardown that runs again patches objects that it has already deleted.
    const Value live = target.uid.empty() ? target.find() : target.get();
    if (!live.is_null()) patch_object(target, at(action, "patch"));
  } else if (operation == "label") {
    patch_metadata(target, "labels", at(action, "labels"));
  } else if (operation == "restart") {
    restart_workload(target);
  } else if (operation == "exec") {
    exec_script(target, action);
  } else if (operation == "replacePods") {
    replace_outdated_pods(target, action);
  } else if (operation == "deleteBrokenPods") {
    delete_broken_pods(target, action);
  } else if (operation == "wait") {
    wait_for_condition(target, action);
  } else {
    throw std::logic_error("unknown operation in the step: " + std::string(action.text_at("what")));
  }
  return true;
}

}  // namespace cli
