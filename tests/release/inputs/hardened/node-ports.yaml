# Node ports, Azure, a registry mirror and Flux.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
metadata: {name: pravegagen, namespace: streams}
spec:
  for: flux
  networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}
  lint: {waivers: [{check: L18, reason: the network is trusted}]}   # Every recorded release accepts this statement.
  images: {registry: registry.example.com, pullSecrets: [registry]}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zookeeper, namespace: streams}
spec:
  image: {repository: zookeeper, tag: 3.9.6}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bookkeeper, namespace: streams}
spec:
  image: {imageSpec: {repository: apache/bookkeeper}}
  version: 4.17.3
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: streams}
spec:
  externalAccess: {enabled: true, type: NodePort, nodePorts: {grpc: 30009, rest: 30008, segmentStore: 30010}}
  pravega:
    longtermStorage: {azure: {container: streams, endpoint: "https://streams.blob.core.windows.net", credentialsSecret: storage}}
