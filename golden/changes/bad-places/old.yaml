# What runs.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec: {replicas: 5, image: {tag: 0.2.15}}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec:
  version: 0.13.0
  zookeeperUri: zk-client:2181
  replicas: 5
  labels: {team: red}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  version: 0.13.0
  zookeeperUri: zk-client:2181
  pravega:
    options: {controller.retention.bucket.count: "8"}
    segmentStorePodLabels: {team: red}
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: tier2}}}
