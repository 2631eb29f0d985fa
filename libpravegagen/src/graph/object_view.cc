#include "graph/object_view.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "resources/limits.h"

namespace pvg {

namespace {

std::string text_at(const Value& value, std::string_view key) { return std::string(value.text_at(key)); }

TextMap texts_at(const Value& value, std::string_view key) {
  TextMap out;
  const Value& map = at(value, key);
  if (!map.is_map()) return out;
  for (const Member& member : map.members()) {
    if (member.value.is_string()) out.set(member.key, member.value.string());
  }
  return out;
}

kube::ObjectMeta read_metadata(const Value& object) {
  const Value& metadata = at(object, "metadata");
  kube::ObjectMeta out;
  out.name = text_at(metadata, "name");
  out.namespace_ = text_at(metadata, "namespace");
  out.labels = texts_at(metadata, "labels");
  out.annotations = texts_at(metadata, "annotations");
  return out;
}

std::optional<std::int32_t> number_at(const Value& value, std::string_view key) {
  const Value& number = at(value, key);
  if (number.kind() != Kind::integer) return std::nullopt;
  constexpr std::int64_t kMost = std::numeric_limits<std::int32_t>::max();
  return static_cast<std::int32_t>(std::clamp<std::int64_t>(number.integer(), -1, kMost));
}

kube::Object service_view(const Value& object) {
  kube::Service service;
  service.metadata = read_metadata(object);
  service.cluster_ip = text_at(at(object, "spec"), "clusterIP");
  service.load_balancer_ip = text_at(at(object, "spec"), "loadBalancerIP");
  const Value& ports = at(at(object, "spec"), "ports");
  if (!ports.is_list()) return service;
  for (const Value& port : ports.items()) {
    const std::string protocol = text_at(port, "protocol");
    service.ports.push_back(
        {text_at(port, "name"), number_at(port, "port").value_or(0), protocol.empty() ? "TCP" : protocol, {}, number_at(port, "nodePort")});
    if (const std::optional<std::int32_t> number = number_at(port, "targetPort")) service.ports.back().target_port = *number;
    if (at(port, "targetPort").is_string()) service.ports.back().target_port = text_at(port, "targetPort");
  }
  return service;
}

// The template counts as it is written, which is what `merged` is for.
kube::PodTemplate pod_of(const Value& spec) {
  kube::PodTemplate pod;
  const Value& written = at(spec, "template");
  pod.metadata = read_metadata(written);
  pod.merged = written.is_map() ? written : Value(Value::Map());
  return pod;
}

kube::Object set_view(const Value& object) {
  const Value& spec = at(object, "spec");
  kube::StatefulSet set;
  set.metadata = read_metadata(object);
  set.service_name = text_at(spec, "serviceName");
  set.replicas = number_at(spec, "replicas");
  set.selector = texts_at(at(spec, "selector"), "matchLabels");
  set.pod = pod_of(spec);
  const Value& claims = at(spec, "volumeClaimTemplates");
  if (!claims.is_list()) return set;
  for (const Value& claim : claims.items()) set.claim_templates.push_back({read_metadata(claim), at(claim, "spec"), false});
  return set;
}

kube::Object deployment_view(const Value& object) {
  const Value& spec = at(object, "spec");
  kube::Deployment deployment;
  deployment.metadata = read_metadata(object);
  deployment.replicas = number_at(spec, "replicas");
  deployment.selector = texts_at(at(spec, "selector"), "matchLabels");
  deployment.pod = pod_of(spec);
  return deployment;
}

}  // namespace

kube::Object object_view(const Value& object) {
  const std::string_view kind = object.text_at("kind");
  const std::string_view version = object.text_at("apiVersion");
  const auto is = [&]<typename T>(const T*) { return kind == T::kKind && version == T::kApiVersion; };
  if (is(static_cast<const kube::StatefulSet*>(nullptr))) return set_view(object);
  if (is(static_cast<const kube::Deployment*>(nullptr))) return deployment_view(object);
  if (is(static_cast<const kube::Service*>(nullptr))) return service_view(object);
  if (is(static_cast<const kube::ConfigMap*>(nullptr))) return kube::ConfigMap{read_metadata(object), texts_at(object, "data")};
  if (is(static_cast<const kube::Secret*>(nullptr))) return kube::Secret{read_metadata(object), texts_at(object, "stringData")};
  if (is(static_cast<const kube::Job*>(nullptr))) return kube::Job{read_metadata(object), {}, {}, pod_of(at(object, "spec"))};
  return kube::OtherObject{std::string(version), std::string(kind), read_metadata(object), Value()};
}

bool exceeds_replica_limit(const Value& object) {
  const std::string_view kind = object.text_at("kind");
  const Value& replicas = at(object, {"spec", "replicas"});
  return (kind == "StatefulSet" || kind == "Deployment") && replicas.kind() == Kind::integer && replicas.integer() > limits::kReplicas;
}

}  // namespace pvg
