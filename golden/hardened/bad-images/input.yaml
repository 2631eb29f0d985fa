apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: old, namespace: streams}
spec:
  image: {repository: zookeeper, tag: 3.7.2}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: untagged, namespace: streams}
spec:
  image: {repository: zookeeper}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: elsewhere, namespace: streams}
spec:
  image: {tag: 3.9.6}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec:
  zookeeperUri: old-client:2181
  image: {imageSpec: {repository: apache/bookkeeper, pullPolicy: IfNotPresent}}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: early, namespace: streams}
spec:
  zookeeperUri: old-client:2181
  version: 4.17.1
  image: {imageSpec: {repository: apache/bookkeeper, pullPolicy: IfNotPresent}}
