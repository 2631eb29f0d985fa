# TLS from clients to controllers and segment stores, and from all components to ZooKeeper. Requires cert-manager,
# and a Secret `key-stores` with the key store password in the key `password`.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
metadata: {name: pravegagen, namespace: streams}
spec:
  certManager: {keyStorePassword: {secretName: key-stores, key: password}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zookeeper, namespace: streams}
spec:
  image: {repository: zookeeper, tag: 3.9.6}
  replicas: 3
  tls: {secretName: zookeeper-tls}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bookkeeper, namespace: streams}
spec:
  image: {imageSpec: {repository: apache/bookkeeper, pullPolicy: IfNotPresent}}
  version: 4.17.3
  replicas: 4
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: streams}
spec:
  tls: {static: {controllerSecret: controller-tls, segmentStoreSecret: segment-store-tls}}
  pravega:
    segmentStoreReplicas: 3
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: long-term-storage}}}
    options:
      pravegaservice.container.count: "6"
      controller.container.count: "6"
      controller.retention.bucket.count: "8"
      bookkeeper.ensemble.size: "3"
      bookkeeper.write.quorum.size: "3"
      bookkeeper.ack.quorum.size: "3"
