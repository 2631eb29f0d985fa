apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zookeeper}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bookkeeper}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega}
spec:
  tls: {static: {controllerSecret: controller-tls, segmentStoreSecret: segment-store-tls}}
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    serverUser: servers
    users: [{name: servers, passwordSecret: servers, admin: true}]
  pravega:
    options: {controller.retention.bucket.count: "8"}
    longtermStorage:
      filesystem:
        persistentVolumeClaimTemplate: {resources: {requests: {storage: 20Gi}}}
