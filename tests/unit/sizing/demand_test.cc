#include "sizing/demand.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "text/diagnostic.h"
#include "text/source.h"
#include "value/reader.h"

namespace pvg {
namespace {

Demand demand(const std::string& yaml) {
  std::vector<Document> documents;
  Diagnostics problems;
  read_documents(Source{"objects.yaml", yaml}, 0, documents, problems);
  EXPECT_TRUE(problems.all().empty());
  std::vector<Value> objects;
  for (Document& document : documents) objects.push_back(document.root);
  return demand_of(objects, Program());
}

TEST(Demand, OfAPodIsThatOfItsHungriestMoment) {
  const Demand found = demand(R"(kind: Deployment
metadata: {name: a}
spec:
  replicas: 2
  template:
    spec:
      initContainers:
      - {name: once, resources: {requests: {cpu: 2, memory: 10Mi}}}
      - {name: sidecar, restartPolicy: Always, resources: {requests: {cpu: 100m, memory: 10Mi}}}
      containers:
      - {name: server, resources: {limits: {cpu: 500m, memory: 1Gi}}}
      - {name: unlimited}
)");
  EXPECT_EQ(found.milli_cpu, 4000);
  EXPECT_EQ(found.memory, (std::int64_t{1034} << 20) * 2);
  EXPECT_EQ(found.nodes, 1);
}

TEST(Demand, OfWhatScalesIsWhatItBeginsWith) {
  EXPECT_EQ(demand(R"(kind: Deployment
metadata: {name: a}
spec: {template: {spec: {containers: [{name: s, resources: {requests: {cpu: 1}}}]}}}
---
kind: HorizontalPodAutoscaler
spec: {minReplicas: 3, maxReplicas: 9, scaleTargetRef: {kind: Deployment, name: a}}
)")
                .milli_cpu,
            3000);
}

TEST(Demand, NodesOfZonesAddUp) {
  const auto set = [](const std::string& name, const std::string& zone) {
    return "---\nkind: StatefulSet\nmetadata: {name: " + name + "}\nspec: {replicas: 2, template: {metadata: {labels: {a: b}}, spec: {" +
           (zone.empty() ? "" : "nodeSelector: {topology.kubernetes.io/zone: " + zone + "}, ") +
           "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
           "[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {a: b}}}]}}}}}\n";
  };
  EXPECT_EQ(demand(set("x", "one") + set("y", "two")).nodes, 4);
  EXPECT_EQ(demand(set("x", "") + set("y", "")).nodes, 4);  // The term selects the pods of both.
}

TEST(Demand, NeverOverflows) {
  const Demand found = demand(R"(kind: StatefulSet
metadata: {name: a}
spec: {replicas: 1000, template: {spec: {containers: [{name: s, resources: {requests: {memory: 7Ei, cpu: 9E}}}]}}}
)");
  EXPECT_GT(found.memory, 0);
  EXPECT_FALSE(demand_text(found).empty());
  EXPECT_TRUE(demand_value(found).is_map());
}

}  // namespace
}  // namespace pvg
