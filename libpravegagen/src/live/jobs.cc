#include "live/jobs.h"

#include <array>
#include <string>

#include "compare/own_job.h"
#include "live/views.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

struct PlanJobName {
  std::string_view purpose;  // The end of the name.
  bool has_ordinal;          // The ordinal of a pod precedes the purpose.
};

constexpr auto kPlanJobNames = std::to_array<PlanJobName>({{"-metadata-removal", false},
                                                           {"-users", false},
                                                           {"-recovery-delay", false},
                                                           {"-drain", true},
                                                           {"-decommission", true},
                                                           {"-retire", true},
                                                           {"-restore", true},
                                                           {"-recover", true},
                                                           {"-check", true}});

// Returns the purpose, or an empty text if no plan gives this name to a Job of the instance.
std::string_view plan_job_purpose(std::string_view name, std::string_view instance) {
  for (const auto& [purpose, has_ordinal] : kPlanJobNames) {
    if (!name.ends_with(purpose)) continue;
    const std::string ordinal = has_ordinal ? "-" + std::to_string(ordinal_of(name.substr(0, name.size() - purpose.size()))) : "";
    if (name == own_job_name(instance, concat({ordinal, purpose}))) return purpose;
  }
  return {};
}

}  // namespace

bool is_deleted_when_done(const ComparedObject& object) {
  if (object.kind != ObjectKind::job) return false;
  return !at(object.tree, {"spec", "ttlSecondsAfterFinished"}).is_null() ||
         ObjectView(object).annotation("helm.sh/hook-delete-policy").contains("hook-succeeded");
}

std::optional<ClusterName> cluster_of_plan_job(const ComparedObject& object) {
  const ObjectView job(object);
  if (object.kind != ObjectKind::job || job.label("app.kubernetes.io/managed-by") != "pravegagen") return std::nullopt;
  const std::string_view instance = job.label("app.kubernetes.io/instance");
  const std::string_view component = job.label("app.kubernetes.io/component");
  const std::string_view purpose = plan_job_purpose(object.name, instance);
  if (purpose.empty()) return std::nullopt;
  const auto cluster = [&](std::string_view kind, std::string_view name) {
    return ClusterName{std::string(kind), object.namespace_, std::string(name)};
  };
  if (component == names::kBookieCopiesJob || component == names::kBookieDecommissionJob)
    return cluster("BookkeeperCluster", instance.substr(0, instance.rfind("-bookie")));
  if (component != names::kMetadataRemovalJob && component != names::kZookeeperCheckJob) return std::nullopt;
  return cluster(purpose == "-metadata-removal" ? "PravegaCluster" : "ZookeeperCluster", instance);
}

}  // namespace pvg
