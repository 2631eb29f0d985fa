// What the benchmarks compile.
#pragma once

#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "text/source.h"

namespace pvg::bench {

// ZooKeeper, BookKeeper and Pravega: the stack that all figures are about.
inline std::vector<Source> stack() {
  std::ifstream file(PVG_TESTS_DIR "/parity/cases/stack-zk-bk-pravega/input.yaml", std::ios::binary);
  return {{"input.yaml", std::string(std::istreambuf_iterator<char>(file), {})}};
}

// A Pravega cluster with a Service for each of so many segment stores.
inline std::vector<Source> external_access(long segment_stores, const std::string& version = "0.13.0") {
  return {{"input.yaml", R"(apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  lint: {waivers: [{check: L18, reason: both modes accept this statement of a trusted network}]}
  networkPolicy: {clients: [{ipBlock: {cidr: 10.0.0.0/8}}]}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: streams}
spec:
  version: )" + version + R"(
  zookeeperUri: zookeeper-client:2181
  bookkeeperUri: bookkeeper-bookie-headless:3181
  externalAccess: {enabled: true, type: LoadBalancer, domainName: example.com}
  pravega:
    segmentStoreReplicas: )" +
                             std::to_string(segment_stores) + R"(
    segmentStoreResources:
      limits: {cpu: '2', memory: 8Gi}
      requests: {cpu: '1', memory: 4Gi}
    segmentStoreJVMOptions: [-Xmx2g, '-XX:MaxDirectMemorySize=3g']
    options: {pravegaservice.cache.size.max: '1073741824'}
)"}};
}

// The same with as many bookies.
inline Source large_stack(long replicas, const std::string& version) {
  Source source = external_access(replicas, version)[0];
  source.text += R"(---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bookkeeper, namespace: streams}
spec: {zookeeperUri: 'zookeeper-client:2181', version: )" +
                 version + ", replicas: " + std::to_string(replicas) + "}\n";
  return source;
}

}  // namespace pvg::bench
