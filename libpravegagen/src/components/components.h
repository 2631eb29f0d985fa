// The builders: each adds the objects of one component to the graph. They assemble what the model decided.
#pragma once

#include "graph/graph.h"
#include "model/model.h"

namespace pvg {

void add_zookeeper(const ZookeeperModel& model, Graph& graph);
void add_bookie(const BookieModel& model, Graph& graph);
// `bookie` is the finished pod template of these bookies.
void add_auto_recovery(const BookieModel& bookies, const kube::PodTemplate& bookie, Graph& graph);
[[nodiscard]] kube::PodTemplate auto_recovery_pod(const BookieModel& bookies, const Value& bookie);
void add_segment_store(const SegmentStoreModel& model, Graph& graph);
void add_controller(const ControllerModel& model, Graph& graph);

// The logging configuration that controller and segment store share.
void add_logging(const ConfigModel& logging, const WorkloadModel& workload, Graph& graph);
void add_agent(const ConfigModel& agent, const WorkloadModel& workload, Graph& graph);

// The Secret of what was written inline.
void add_inline_secrets(const ConfigModel& secrets, const WorkloadModel& workload, Graph& graph);

// The servers must already be in the graph.
void add_streams(const StreamsModel& model, Graph& graph);
// Gives the Job the file that the segment stores have at `path`.
void add_trust_store(const Value& store_template, std::string_view path, Value& job_spec);

// What is made on request; nothing when the workload has none.
void add_network_policy(const WorkloadModel& workload, Component component, Graph& graph);
// `peers_key` is "from" for an ingress rule, and "to" for an egress rule.
[[nodiscard]] Value policy_rule(const NetworkRuleModel& model, std::string_view peers_key);
// Returns the spec of a NetworkPolicy that selects no pod. A tool does not delete a policy that is protected from pruning, so the output
// overwrites such a policy with this spec instead of omitting it.
[[nodiscard]] Value inactive_policy_spec();
void add_certificate(const WorkloadModel& workload, Component component, Graph& graph);
void add_ca(const CaModel& model, Graph& graph);
void add_autoscaler(const AutoscalerModel& model, const std::string& name, const WorkloadModel& workload, Component component,
                    Graph& graph);
// Objects of the Prometheus operator and of Grafana.
void add_monitoring(const MonitoringModel& model, Graph& graph);

// All components of a run.
[[nodiscard]] Graph build_graph(const Model& model);

}  // namespace pvg
