#include "apply/update.h"

#include <utility>

#include "apply/transport.h"
#include "compare/foreign_fields.h"
#include "execution/writes.h"
#include "plan/sync_tool.h"
#include "program/metadata.h"
#include "value/json_writer.h"

namespace cli {

namespace {

using pvg::Value;

constexpr int kConflictRetries = 5;

std::string manager_or_default(const std::string& manager) { return manager.empty() ? "kubectl" : manager; }

// Returns the fields that a command would store, or a null value if the API server rejects the command. The annotation of a rolling restart
// is ignored, because removing it would restart the pods again.
Value dry_run_fields(Session& session, const pvg::ObjectRef& target, Session::Words words, const Value& manifest) {
  words.emplace_back("--dry-run=server");
  Session::Reply reply = session.retry(target.namespace_, words, compact_json(manifest));
  if (reply.failure) return {};
  const Value object = parse_json(std::move(reply.output));
  Value spec = at(object, "spec");
  if (!at(spec, {"template", "metadata", "annotations"}).is_null()) {
    Value& metadata = *spec.find("template")->find("metadata");
    Value& annotations = *metadata.find("annotations");
    erase_if(annotations.members(), [](const pvg::Member& member) { return member.key.ends_with("restartedAt"); });
    if (annotations.empty()) metadata.erase("annotations");
  }
  return Value::list(
      {at(object, {"metadata", "labels"}), at(object, "data"), at(object, "binaryData"), std::move(spec), at(object, "rules")});
}

// Copies the live annotations that the update does not change. Returns whether it removes any.
bool keep_annotations(const pvg::execution::Write& write, Value& replacement) {
  Value annotations = at(replacement, {"metadata", "annotations"});
  bool removes = false;
  for (const pvg::Member& old : members(at(write.live, {"metadata", "annotations"}))) {
    const Value* change = at(write.difference, {"metadata", "annotations"}).find(old.key);
    if (change == nullptr && old.key != pvg::kLastAppliedAnnotation) annotations.set(old.key, old.value);
    removes = removes || (change != nullptr && change->is_null());
  }
  if (!annotations.is_null()) replacement.find("metadata")->set("annotations", std::move(annotations));
  return removes;
}

bool is_newer_with_same_content(const Value& current, const Value& previous) {
  return metadata_text(current, "uid") == metadata_text(previous, "uid") && content_digest(current) == content_digest(previous) &&
         metadata_text(current, "resourceVersion") != metadata_text(previous, "resourceVersion");
}

// Makes `manager` the only owner of the rendered fields, so that a later apply removes the fields that its manifest no longer sets.
void remove_other_installers(Session& session, const pvg::ObjectRef& target, const std::string& manager, bool is_autoscaled) {
  for (const Value& object : session.get(target.namespace_, {kubectl_argument(target), "--show-managed-fields"})) {
    const Value::List& entries = items(at(object, {"metadata", "managedFields"}));
    Value patch = Value::list({});
    for (std::size_t i = entries.size(); i-- > 0;) {
      const bool is_own = entries[i].text_at("manager") == manager && entries[i].text_at("operation") == "Apply";
      if (is_own || (is_autoscaled && entries[i].text_at("manager") == "autoscaler") || !is_installer(entries[i])) continue;
      // The API server sorts the entries by time, so an index can refer to another entry by now.
      const std::string path = "/metadata/managedFields/" + std::to_string(i);
      patch.push_back(Value::map({{"op", "test"}, {"path", path + "/manager"}, {"value", entries[i].text_at("manager")}}));
      patch.push_back(Value::map({{"op", "remove"}, {"path", path}}));
    }
    // If this patch fails, the object is still up to date, and its next update repeats the cleanup.
    if (!patch.empty())
      static_cast<void>(session.attempt(target.namespace_, {"patch", kubectl_argument(target), "--type=json", "-p", compact_json(patch)}));
  }
}

}  // namespace

Session::Words server_side_apply(const std::string& field_manager) {
  return {"apply", "--server-side", "--force-conflicts", "--field-manager=" + manager_or_default(field_manager), "-f", "-", "-o", "json"};
}

Session::Reply update_object(Session& session, const pvg::execution::Write& write) {
  const pvg::ObjectRef target = reference_of(write.live);
  const Session::Words apply = server_side_apply(write.field_manager);
  const Value& manifest = write.body;
  // Each request requires the version that the previous one stored. The first requires the version on which the executor decided.
  Value live = write.live;
  const auto send = [&](const Session::Words& words, const Value& body) {
    Session::Reply reply = session.send(target.namespace_, words, compact_json(with_preconditions(live, body, true)));
    if (!reply.failure) live = parse_json(reply.output);
    return reply;
  };

  const Value& replicas = at(write.live, {"spec", "replicas"});
  const bool is_autoscaled = !replicas.is_null() && at(manifest, {"spec", "replicas"}).is_null();
  if (is_autoscaled) {
    // A replica count without an owner would be reset to 1, so its ownership is first given to another field manager.
    const Value count = Value::map({{"apiVersion", target.api_version},
                                    {"kind", target.kind},
                                    {"metadata", Value::map({{"name", target.name}})},
                                    {"spec", Value::map({{"replicas", replicas}})}});
    if (Session::Reply reply = send(server_side_apply("autoscaler"), count); reply.failure) return reply;
  }

  // An apply keeps the fields of previous installers, and a replace removes them. If an admission webhook has set an immutable field, the
  // replace is rejected and skipped.
  Value replacement = with_kept_fields(write.live, manifest);
  if (is_autoscaled) replacement.find("spec")->set("replicas", replicas);
  const bool removes_annotation = keep_annotations(write, replacement);
  const Session::Words replace = {"replace", "-f", "-", "-o", "json"};
  const Value replaced = write.difference.is_null() ? Value() : dry_run_fields(session, target, replace, replacement);
  const bool is_replaced = !replaced.is_null() && (removes_annotation || !(replaced == dry_run_fields(session, target, apply, manifest)));
  if (is_replaced) {
    if (Session::Reply reply = send(replace, replacement); reply.failure) return reply;
  }
  Session::Reply reply = send(apply, manifest);
  // A controller answers the replace with a status update, which conflicts with the apply. The executor cannot retry that apply, because
  // its preconditions describe the object before the replace.
  for (int i = 0; is_replaced && reply.failure && i < kConflictRetries; ++i) {
    Value current = Transport(session).find(target);
    if (!is_newer_with_same_content(current, live)) break;
    live = std::move(current);
    reply = send(apply, manifest);
  }
  // If the replace was rejected, the entries of the other installers still show which fields a later update must remove.
  if (!reply.failure && (write.difference.is_null() || !replaced.is_null()))
    remove_other_installers(session, target, manager_or_default(write.field_manager), is_autoscaled);
  return reply;
}

}  // namespace cli
