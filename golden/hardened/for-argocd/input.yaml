# Waves, none of which waits for a later one, a link to the controllers, and leave for definitions that come with the same sync.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {for: argocd, monitoring: {podMonitor: true}, autoscaling: {controller: {min: 2, max: 3, cpu: 70}},
  networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk.elsewhere:2181
  bookkeeperUri: bk.elsewhere:3181
  externalAccess: {enabled: true, type: LoadBalancer, domainName: example.com, nodePorts: {rest: 30008}}
  trustedNetwork: true
  pravega:
    segmentStoreReplicas: 1
    controllerReplicas: 1
    metrics: {provider: prometheus}
    longtermStorage: {filesystem: {persistentVolumeClaimTemplate: {storageClassName: shared, resources: {requests: {storage: 1Ti}}}}}
