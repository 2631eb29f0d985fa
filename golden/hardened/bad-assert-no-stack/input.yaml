# An assertion for bookies without their PravegaCluster.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  assert:
    survives: {zookeeperMembers: 1}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec: {}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec: {envVars: variables}
