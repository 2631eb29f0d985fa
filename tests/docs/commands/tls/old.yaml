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
  pravega:
    options: {controller.retention.bucket.count: "8"}
    longtermStorage:
      filesystem:
        persistentVolumeClaimTemplate: {resources: {requests: {storage: 20Gi}}}
