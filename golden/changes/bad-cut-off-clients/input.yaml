# Hardened mode closes the cluster to other namespaces, and gives its segment stores the agent.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  version: 0.13.0
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bk:3181
  pravega:
    segmentStoreReplicas: 3
    segmentStoreResources: {limits: {cpu: "2", memory: 8Gi}}
    segmentStoreJVMOptions: [-Xmx2g, "-XX:MaxDirectMemorySize=3g"]
    options: {pravegaservice.cache.size.max: "1073741824"}
    longtermStorage: {hdfs: {uri: "hdfs://namenode:8020/", root: /pravega, replicationFactor: 3}}
