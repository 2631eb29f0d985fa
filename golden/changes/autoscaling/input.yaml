# The number of segment stores is left to an autoscaler.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: tier2}}}
---
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {autoscaling: {segmentStore: {min: 3, max: 4}}}
