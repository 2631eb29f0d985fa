#include "components/components.h"

namespace pvg {

Graph build_graph(const Model& model) {
  Graph graph;
  for (const ZookeeperModel& zookeeper : model.zookeeper) add_zookeeper(zookeeper, graph);
  for (const BookieModel& bookie : model.bookkeeper) add_bookie(bookie, graph);
  for (const PravegaModel& pravega : model.pravega) {
    if (pravega.logging) add_logging(*pravega.logging, pravega.controller.workload, graph);
    if (pravega.agent) add_agent(*pravega.agent, pravega.controller.workload, graph);
    if (pravega.inline_secrets) add_inline_secrets(*pravega.inline_secrets, pravega.controller.workload, graph);
    add_segment_store(pravega.segment_store, graph);
    add_controller(pravega.controller, graph);
    if (pravega.streams) add_streams(*pravega.streams, graph);
  }
  for_each_workload(model, [&](Component component, const WorkloadModel& workload) {
    add_network_policy(workload, component, graph);
    add_certificate(workload, component, graph);
    if (workload.autoscaler) add_autoscaler(*workload.autoscaler, workload.name, workload, component, graph);
  });
  for (const CaModel& ca : model.cas) add_ca(ca, graph);
  return graph;
}

}  // namespace pvg
