#include "plan/start_settings.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "compare/object_shapes.h"
#include "model/job_pod.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/gates.h"
#include "plan/server_jobs.h"
#include "text/trim.h"

namespace pvg {

namespace {

void set_or_erase(std::string_view key, Value value, Value& object) {
  if (!value.empty()) {
    object.set(key, std::move(value));
  } else if (!at(object, key).empty()) {
    object.erase(key);
  }
}

// A mirror adds a host and a path before the name, and Docker Hub's official images have no organization.
bool is_same_image_elsewhere(std::string_view one, std::string_view other) {
  const std::vector<std::string_view> first = split(one, '/');
  const std::vector<std::string_view> second = split(other, '/');
  const auto parts = std::min<std::ptrdiff_t>({2, std::ssize(first), std::ssize(second)});
  return std::equal(first.rbegin(), first.rbegin() + parts, second.rbegin());
}

void adopt_registry(const Value& wanted, Value& container) {
  for (const std::string_view list : {"initContainers", "containers"}) {
    for (const Value& other : items(at(wanted, list))) {
      if (is_same_image_elsewhere(container.text_at("image"), other.text_at("image"))) container.set("image", at(other, "image"));
    }
  }
}

// The Jobs that remove the last bookies of a zone follow another zone.
const ComparedObject* successor_of(const ComparedObject& old, const RolloutInput& input, const ObjectIndex& after) {
  if (const ComparedObject* same = after.find(old)) return same;
  const std::string key = peer_key(old);
  const auto peer = std::ranges::find(input.after, key, peer_key);
  return key.empty() || peer == input.after.end() ? nullptr : &*peer;
}

}  // namespace

void adopt_start_settings(const Value& wanted, Value& pod) {
  for (const std::string_view field : {"nodeSelector", "tolerations"}) set_or_erase(field, at(wanted, field), pod);
  Value affinity = at(pod, "affinity");
  set_or_erase("nodeAffinity", at(wanted, {"affinity", "nodeAffinity"}), affinity);
  set_or_erase("affinity", std::move(affinity), pod);
  // An image of the previous version can still need the previous Secrets.
  Value::List secrets = items(at(pod, "imagePullSecrets"));
  for (const Value& secret : items(at(wanted, "imagePullSecrets"))) {
    if (std::ranges::count(std::as_const(secrets), secret) == 0) secrets.push_back(secret);
  }
  set_or_erase("imagePullSecrets", std::move(secrets), pod);
  for (const std::string_view list : {"initContainers", "containers"}) {
    if (!at(pod, list).is_list()) continue;
    for (Value& container : pod.find(list)->items()) adopt_registry(wanted, container);
  }
}

void update_job_start_settings(const RolloutInput& input, Stages& stages) {
  const std::vector<Value*> jobs = planned_jobs(stages);
  if (jobs.empty()) return;
  const ObjectIndex before(input.before);
  const ObjectIndex after(input.after);
  for (Value* job : jobs) {
    const std::string set(at(*job, {"metadata", "labels"}).text_at("app.kubernetes.io/instance"));
    const ComparedObject* old = before.find(named_object({"apps/v1", "StatefulSet", reference_of(*job).namespace_, set}));
    const ComparedObject* wanted = old == nullptr ? nullptr : successor_of(*old, input, after);
    if (wanted == nullptr) continue;
    const Value model = job_pod(at(wanted->tree, {"spec", "template"}), JobRole::server_copy, {}, {});
    adopt_start_settings(at(model, "spec"), *member_at(*job, "spec.template.spec"));
  }
}

}  // namespace pvg
