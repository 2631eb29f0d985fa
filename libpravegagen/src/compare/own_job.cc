#include "compare/own_job.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

void remove_claim_mounts(const std::vector<std::string>& claims, Value& pod) {
  const auto is_claim = [&](const Value& use) { return std::ranges::count(claims, use.text_at("name")) > 0; };
  for (const char* list : {"initContainers", "containers"}) {
    if (!at(pod, list).is_list()) continue;
    for (Value& container : pod.find(list)->items()) {
      for (const char* uses : {"volumeMounts", "volumeDevices"}) {
        if (at(container, uses).is_list()) erase_if(container.find(uses)->items(), is_claim);
      }
    }
  }
}

// Such a volume belongs to a sidecar, which the copy lacks.
void remove_unmounted_secrets(Value& pod) {
  if (!at(pod, "volumes").is_list()) return;
  std::vector<std::string> mounted;
  for (const char* list : {"initContainers", "containers"}) {
    for (const Value& container : items(at(pod, list))) {
      for (const Value& mount : items(at(container, "volumeMounts"))) mounted.emplace_back(mount.text_at("name"));
    }
  }
  erase_if(pod.find("volumes")->items(), [&](const Value& volume) {
    const bool can_have_secret = volume.find("secret") != nullptr || volume.find("projected") != nullptr;
    return can_have_secret && std::ranges::count(mounted, volume.text_at("name")) == 0;
  });
}

void lower_requests(Value& pod) {
  for (const char* list : {"initContainers", "containers"}) {
    if (!at(pod, list).is_list()) continue;
    for (Value& container : pod.find(list)->items()) {
      for (const auto& [resource, most] : {std::pair("cpu", "250m"), std::pair("memory", "1Gi")}) {
        if (!is_growth({ChangeKind::changed, {}, {}, most, at(container, {"resources", "requests", resource})})) continue;
        member_at(container, "resources.requests")->set(resource, most);
      }
    }
  }
}

}  // namespace

std::string own_job_name(std::string_view instance, std::string_view suffix) {
  return concat({instance.substr(0, names::kLongestJobName - suffix.size()), suffix});
}

ComparedObject own_job(const ComparedObject& workload, OwnJob job) {
  std::string name = own_job_name(job.instance, job.suffix);
  const Value labels = Value::map({{"app.kubernetes.io/component", job.component},
                                   {"app.kubernetes.io/instance", job.instance},
                                   {"app.kubernetes.io/managed-by", "pravegagen"},
                                   {kNotBackedUpLabel, "true"}});
  Value metadata = Value::map({{"labels", labels}, {"name", name}});
  if (!workload.namespace_.empty()) metadata.set("namespace", workload.namespace_);
  job.spec.set("template", job_pod(at(workload.tree, {"spec", "template"}), job.role, job.container, labels));
  Value tree = Value::map({{"apiVersion", "batch/v1"}, {"kind", "Job"}, {"metadata", std::move(metadata)}, {"spec", std::move(job.spec)}});
  return {"batch/v1", "Job", workload.namespace_, std::move(name), nullptr, std::move(tree)};
}

void reduce_to_client(const ComparedObject& set, Value& pod) {
  remove_claim_mounts(claim_templates(set), pod);
  remove_unmounted_secrets(pod);
  lower_requests(pod);
}

}  // namespace pvg
