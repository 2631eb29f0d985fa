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
// "NAME" or "NAME:TYPE". The prefix "[]" of a type stands for a list, and "{}" for a map.
struct OuterType {
  std::string_view name;
  std::string_view members;
};

constexpr OuterType kOuterTypes[] = {
    {"apps/v1/StatefulSet", "apiVersion kind metadata:ObjectMeta spec:StatefulSetSpec status"},
    {"StatefulSetSpec",
     "minReadySeconds:int ordinals:Ordinals persistentVolumeClaimRetentionPolicy:RetentionPolicy podManagementPolicy:string replicas:int "
     "revisionHistoryLimit:int selector:LabelSelector serviceName:string template:PodTemplateSpec updateStrategy:SetStrategy "
     "volumeClaimTemplates:[]v1/PersistentVolumeClaim"},
    {"Ordinals", "start:int"},
    {"RetentionPolicy", "whenDeleted:string whenScaled:string"},
    {"SetStrategy", "rollingUpdate:SetRollingUpdate type:string"},
    {"SetRollingUpdate", "maxUnavailable:IntOrString partition:int"},
    {"apps/v1/Deployment", "apiVersion kind metadata:ObjectMeta spec:DeploymentSpec status"},
    {"DeploymentSpec",
     "minReadySeconds:int paused:bool progressDeadlineSeconds:int replicas:int revisionHistoryLimit:int selector:LabelSelector "
     "strategy:DeploymentStrategy template:PodTemplateSpec"},
    {"DeploymentStrategy", "rollingUpdate:DeploymentRollingUpdate type:string"},
    {"DeploymentRollingUpdate", "maxSurge:IntOrString maxUnavailable:IntOrString"},
    {"apps/v1/DaemonSet", "apiVersion kind metadata:ObjectMeta spec:DaemonSetSpec status"},
    {"DaemonSetSpec",
     "minReadySeconds:int revisionHistoryLimit:int selector:LabelSelector template:PodTemplateSpec updateStrategy:DeploymentStrategy"},
    {"batch/v1/Job", "apiVersion kind metadata:ObjectMeta spec:JobSpec status"},
    {"JobSpec",
     "activeDeadlineSeconds:int backoffLimit:int backoffLimitPerIndex:int completionMode:string completions:int managedBy:string "
     "manualSelector:bool maxFailedIndexes:int parallelism:int podFailurePolicy:object podReplacementPolicy:string selector:LabelSelector "
     "successPolicy:object suspend:bool template:PodTemplateSpec ttlSecondsAfterFinished:int"},
    {"policy/v1/PodDisruptionBudget", "apiVersion kind metadata:ObjectMeta spec:BudgetSpec status"},
    {"BudgetSpec", "maxUnavailable:IntOrString minAvailable:IntOrString selector:LabelSelector unhealthyPodEvictionPolicy:string"},
    {"v1/Service", "apiVersion kind metadata:ObjectMeta spec:ServiceSpec status"},
    {"ServiceSpec",
     "allocateLoadBalancerNodePorts:bool clusterIP:string clusterIPs:[]string externalIPs:[]string externalName:string "
     "externalTrafficPolicy:string healthCheckNodePort:int internalTrafficPolicy:string ipFamilies:[]string ipFamilyPolicy:string "
     "loadBalancerClass:string loadBalancerIP:string loadBalancerSourceRanges:[]string ports:[]ServicePort publishNotReadyAddresses:bool "
     "selector:{}string sessionAffinity:string sessionAffinityConfig:object trafficDistribution:string type:string"},
    {"ServicePort", "appProtocol:string name:string nodePort:int port:int protocol:string targetPort:IntOrString"},
    {"v1/PersistentVolumeClaim", "apiVersion kind metadata:ObjectMeta spec:PersistentVolumeClaimSpec status"},
    {"v1/ServiceAccount",
     "apiVersion automountServiceAccountToken:bool imagePullSecrets:[]object kind metadata:ObjectMeta secrets:[]object"},
    {"v1/ConfigMap", "apiVersion binaryData:{}string data:{}string immutable:bool kind metadata:ObjectMeta"},
    {"v1/Secret", "apiVersion data:{}string immutable:bool kind metadata:ObjectMeta stringData:{}string type:string"},
    {"networking.k8s.io/v1/NetworkPolicy", "apiVersion kind metadata:ObjectMeta spec:NetworkPolicySpec"},
    {"NetworkPolicySpec", "egress:[]object ingress:[]object podSelector:LabelSelector policyTypes:[]string"},
    {"autoscaling/v2/HorizontalPodAutoscaler", "apiVersion kind metadata:ObjectMeta spec:AutoscalerSpec status"},
    {"AutoscalerSpec", "behavior:object maxReplicas:int metrics:[]object minReplicas:int scaleTargetRef:object"},
};

// Returns a description of the type if the value does not have it.
std::string_view expected_instead(const Value& value, std::string_view type, bool is_struct) {
  const bool is_integer = value.kind() == Kind::integer;
  if (type == "int") return is_integer ? "" : "an integer";
  if (type == "bool") return value.kind() == Kind::boolean ? "" : "a boolean";
  if (type == "string") return value.is_string() ? "" : "a string";
  if (type == "IntOrString") return is_integer || value.is_string() ? "" : "an integer or a string";
  if (type.starts_with("[]")) return value.is_list() ? "" : "a list";
  return (is_struct || type == "object" || type.starts_with("{}")) && !value.is_map() ? "an object" : "";
}

void check_outer_value(const Value& value, std::string_view type, const Path& path, DecodeContext& context) {
  const auto* const outer = std::ranges::find(kOuterTypes, type, &OuterType::name);
  if (const std::string_view expected = expected_instead(value, type, outer != std::end(kOuterTypes)); !expected.empty()) {
    return context.error(Code::wrong_type, path.own(), concat({"expected ", expected, ", got ", kind_text(value.kind())}),
                         type == "string" ? "convert it with std.toString()" : concat({"set it to ", expected, " in the overlay"}));
  }
  if (type.starts_with("[]") || type.starts_with("{}")) {
    for (std::size_t i = 0; i < items(value).size(); ++i) check_outer_value(value.items()[i], type.substr(2), path / i, context);
    for (const Member& member : members(value))
      check_outer_value(member.value, type.substr(2), path / std::string_view(member.key), context);
    return;
  }
  if (outer == std::end(kOuterTypes)) {
    if (is_pass_through_type(type)) check_pass_through(value, type, path, context);
    return;
  }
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
