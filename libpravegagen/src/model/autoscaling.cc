#include "model/autoscaling.h"

#include "resources/object_names.h"
#include "value/quantity.h"

namespace pvg::hardened {

namespace {

// The load must last for the whole window before the first step.
Value one_pod_per(std::int32_t period_seconds, std::int32_t window_seconds) {
  const Value policy = Value::map({{"periodSeconds", period_seconds}, {"type", "Pods"}, {"value", std::int32_t{1}}});
  return Value::map({{"policies", Value::list({policy})}, {"stabilizationWindowSeconds", window_seconds}});
}

// Only the server's container counts, because the CPU usage of a sidecar does not show the server's load.
void autoscale(const ScalerRange& range, std::string_view kind, std::string_view container, const Value& behavior,
               WorkloadModel& workload) {
  const Value target = Value::map({{"averageUtilization", range.cpu}, {"type", "Utilization"}});
  const Value usage = Value::map({{"container", container}, {"name", "cpu"}, {"target", target}});
  workload.replicas = range.max;
  workload.autoscaler = {range.min, range.max, Value::map({{"apiVersion", "apps/v1"}, {"kind", kind}, {"name", workload.name}}),
                         Value::map({{"containerResource", usage}, {"type", "ContainerResource"}}), behavior};
}

}  // namespace

// The clients of a removed controller only reconnect.
void autoscale_controller(const Platform& platform, WorkloadModel& workload) {
  if (!platform.controller_scaler) return;
  autoscale(*platform.controller_scaler, "Deployment", names::kControllerContainer, Value::map({{"scaleDown", one_pod_per(60, 300)}}),
            workload);
}

// Each step moves segment containers. Their recovery uses CPU, as a restart does, and must not cause the next step.
void autoscale_segment_store(const Platform& platform, WorkloadModel& workload) {
  if (!platform.segment_store_scaler) return;
  autoscale(*platform.segment_store_scaler, "StatefulSet", names::kSegmentStoreContainer,
            Value::map({{"scaleDown", one_pod_per(600, 1800)}, {"scaleUp", one_pod_per(300, 180)}}), workload);
}

// The total write rate does not depend on the number of bookies, so the count converges. A scale-down has the slowest pace that the API
// allows.
std::optional<AutoscalerModel> bookie_autoscaler(const Platform& platform, std::string_view cluster) {
  if (!platform.bookie_scaler) return std::nullopt;
  const BookieAutoscalerConfig& config = *platform.bookie_scaler;
  const std::string rate = Quantity::parse(config.write_rate.value_or("")).value_or(Quantity::of_bytes(0)).text();
  const Value pods = Value::map({{"metric", Value::map({{"name", "bookie_write_bytes_per_second"}})},
                                 {"target", Value::map({{"averageValue", rate}, {"type", "AverageValue"}})}});
  Value down = one_pod_per(1800, 3600);
  down.set("selectPolicy", config.scale_down.value_or(false) ? "Max" : "Disabled");
  return AutoscalerModel{config.min.value_or(1), config.max.value_or(1),
                         Value::map({{"apiVersion", "bookkeeper.pravega.io/v1alpha1"}, {"kind", "BookkeeperCluster"}, {"name", cluster}}),
                         Value::map({{"pods", pods}, {"type", "Pods"}}),
                         Value::map({{"scaleDown", down}, {"scaleUp", one_pod_per(300, 300)}})};
}

}  // namespace pvg::hardened
