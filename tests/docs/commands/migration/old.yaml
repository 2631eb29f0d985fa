apiVersion: pravega.pravega.io/v1alpha1
kind: PravegaCluster
metadata: {name: pravega}
spec:
  version: 0.6.1
  zookeeperUri: zookeeper-client:2181
  bookkeeper: {replicas: 3}
  pravega:
    controllerReplicas: 1
    segmentStoreReplicas: 1
    tier2: {filesystem: {persistentVolumeClaim: {claimName: pravega-tier2}}}
