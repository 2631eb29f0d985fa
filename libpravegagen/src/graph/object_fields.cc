#include "graph/object_fields.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "schema/pass_through.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The types above those of schema/kubernetes_types.h, as of k8s.io/api 0.35. An object is named by its apiVersion and kind. A member is
// "NAME" or "NAME:TYPE". A list has the type of its items.
struct OuterType {
  std::string_view name;
  std::string_view members;
};

constexpr OuterType kOuterTypes[] = {
    {"apps/v1/StatefulSet", "apiVersion kind metadata:ObjectMeta spec:StatefulSetSpec status"},
    {"StatefulSetSpec",
     "minReadySeconds ordinals:Ordinals persistentVolumeClaimRetentionPolicy:RetentionPolicy podManagementPolicy replicas "
     "revisionHistoryLimit selector:LabelSelector serviceName template:PodTemplateSpec updateStrategy:SetStrategy "
     "volumeClaimTemplates:v1/PersistentVolumeClaim"},
    {"Ordinals", "start"},
    {"RetentionPolicy", "whenDeleted whenScaled"},
    {"SetStrategy", "rollingUpdate:SetRollingUpdate type"},
    {"SetRollingUpdate", "maxUnavailable partition"},
    {"apps/v1/Deployment", "apiVersion kind metadata:ObjectMeta spec:DeploymentSpec status"},
    {"DeploymentSpec",
     "minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector:LabelSelector strategy:DeploymentStrategy "
     "template:PodTemplateSpec"},
    {"DeploymentStrategy", "rollingUpdate:DeploymentRollingUpdate type"},
    {"DeploymentRollingUpdate", "maxSurge maxUnavailable"},
    {"apps/v1/DaemonSet", "apiVersion kind metadata:ObjectMeta spec:DaemonSetSpec status"},
    {"DaemonSetSpec",
     "minReadySeconds revisionHistoryLimit selector:LabelSelector template:PodTemplateSpec updateStrategy:DeploymentStrategy"},
    {"batch/v1/Job", "apiVersion kind metadata:ObjectMeta spec:JobSpec status"},
    {"JobSpec",
     "activeDeadlineSeconds backoffLimit backoffLimitPerIndex completionMode completions managedBy manualSelector maxFailedIndexes "
     "parallelism podFailurePolicy podReplacementPolicy selector:LabelSelector successPolicy suspend template:PodTemplateSpec "
     "ttlSecondsAfterFinished"},
    {"policy/v1/PodDisruptionBudget", "apiVersion kind metadata:ObjectMeta spec:BudgetSpec status"},
    {"BudgetSpec", "maxUnavailable minAvailable selector:LabelSelector unhealthyPodEvictionPolicy"},
    {"v1/Service", "apiVersion kind metadata:ObjectMeta spec:ServiceSpec status"},
    {"ServiceSpec",
     "allocateLoadBalancerNodePorts clusterIP clusterIPs externalIPs externalName externalTrafficPolicy healthCheckNodePort "
     "internalTrafficPolicy ipFamilies ipFamilyPolicy loadBalancerClass loadBalancerIP loadBalancerSourceRanges ports:ServicePort "
     "publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig trafficDistribution type"},
    {"ServicePort", "appProtocol name nodePort port protocol targetPort"},
    {"v1/PersistentVolumeClaim", "apiVersion kind metadata:ObjectMeta spec:PersistentVolumeClaimSpec status"},
    {"v1/ServiceAccount", "apiVersion automountServiceAccountToken imagePullSecrets kind metadata:ObjectMeta secrets"},
    {"v1/ConfigMap", "apiVersion binaryData data immutable kind metadata:ObjectMeta"},
    {"v1/Secret", "apiVersion data immutable kind metadata:ObjectMeta stringData type"},
    {"networking.k8s.io/v1/NetworkPolicy", "apiVersion kind metadata:ObjectMeta spec:NetworkPolicySpec"},
    {"NetworkPolicySpec", "egress ingress podSelector:LabelSelector policyTypes"},
    {"autoscaling/v2/HorizontalPodAutoscaler", "apiVersion kind metadata:ObjectMeta spec:AutoscalerSpec status"},
    {"AutoscalerSpec", "behavior maxReplicas metrics minReplicas scaleTargetRef"},
};

void check_outer_value(const Value& value, std::string_view type, const Path& path, DecodeContext& context) {
  const auto* const outer = std::ranges::find(kOuterTypes, type, &OuterType::name);
  if (outer == std::end(kOuterTypes)) {
    if (is_pass_through_type(type)) check_pass_through(value, type, path, context);
    return;
  }
  for (std::size_t i = 0; i < items(value).size(); ++i) check_outer_value(value.items()[i], type, path / i, context);
  const std::vector<std::string_view> entries = split(outer->members, ' ');
  std::vector<std::string_view> known;
  for (const std::string_view entry : entries) known.push_back(entry.substr(0, entry.find(':')));
  for (const Member& member : members(value)) {
    const Path below = path / std::string_view(member.key);
    const auto index = static_cast<std::size_t>(std::ranges::find(known, member.key) - known.begin());
    if (index == known.size()) {
      const std::string_view near = nearest(member.key, known);
      context.warning(Code::unknown_field, below.own(), "unknown field; the API server rejects or ignores it",
                      near.empty() ? "" : "did you mean " + quoted(near) + "?");
    } else if (entries[index] != known[index]) {
      check_outer_value(member.value, entries[index].substr(known[index].size() + 1), below, context);
    }
  }
  if (type == "BudgetSpec" && value.find("minAvailable") != nullptr && value.find("maxUnavailable") != nullptr) {
    context.error(Code::refused_value, path.own(),
                  "minAvailable and maxUnavailable are both set, so the API server would reject the object",
                  "to use minAvailable, also write `maxUnavailable: null` in the overlay");
  }
}

}  // namespace

void check_object_fields(const Value& object, DecodeContext& context) {
  const Path root;
  check_outer_value(object, concat({object.text_at("apiVersion"), "/", object.text_at("kind")}), root, context);
}

}  // namespace pvg
