#include "components/components.h"
#include "components/pod.h"

namespace pvg {

void add_autoscaler(const AutoscalerModel& model, const std::string& name, const WorkloadModel& workload, Component component,
                    Graph& graph) {
  kube::OtherObject scaler;
  scaler.api_version = "autoscaling/v2";
  scaler.kind = "HorizontalPodAutoscaler";
  scaler.metadata = build::metadata(name, workload, workload.labels.object);
  scaler.spec = Value::map({{"behavior", model.behavior},
                            {"maxReplicas", model.max},
                            {"metrics", Value::list({model.metric})},
                            {"minReplicas", model.min},
                            {"scaleTargetRef", model.target}});
  graph.add(component, Role::autoscaler, workload.origin, std::move(scaler));
}

}  // namespace pvg
