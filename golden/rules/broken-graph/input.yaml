# The pod template changes a label that the Services select. ZooKeeper's policy cannot admit bookies whose namespace is not known.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {networkPolicy: {enabled: true}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: other, namespace: coordination}
spec:
  networkPolicyPeers: [{podSelector: {}}]
  podTemplate: {metadata: {labels: {kind: database}}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: coordination}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk}
spec:
  envVars: bookie-variables
  zookeeperUri: zk-0.zk-headless.coordination:2181,zk-1.zk-headless.coordination:2181
