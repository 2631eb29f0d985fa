# The only segment store is not rescheduled from a lost node, and the bookies leave no node for it.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  nodes: 4
  assert: {survives: {nodes: 1}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv}
spec:
  pravega:
    segmentStoreReplicas: 1
    segmentStorePodAffinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {component: bookie}}}
