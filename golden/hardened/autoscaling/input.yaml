# Autoscalers decide about the number of pods: Services and permissions are made for as many as there may be.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}
  autoscaling: {controller: {min: 2, max: 5}, segmentStore: {min: 3, max: 6, cpu: 60}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec: {}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec: {}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  externalAccess: {enabled: true}
  trustedNetwork: true
  pravega: {segmentStoreReplicas: 3, options: {pravegaservice.container.count: "4"}}
