# External clients connect through NodePort Services, without load balancers. Every node needs an ExternalIP address.
# Authentication is off, so restrict the ports 30009 to 30012 with a firewall.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
metadata: {name: pravegagen, namespace: streams}
spec:
  networkPolicy:
    clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]   # This namespace, the external clients and the nodes.
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zookeeper, namespace: streams}
spec:
  image: {repository: zookeeper, tag: 3.9.6}
  replicas: 3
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
  externalAccess: {enabled: true, type: NodePort, nodePorts: {grpc: 30009, segmentStore: 30010}}
  trustedNetwork: true   # The firewall admits only trusted clients.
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
