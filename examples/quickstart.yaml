# A Pravega deployment in the namespace "streams", with three custom resources: ZooKeeper, BookKeeper and Pravega.
# Omitted fields have defaults. Run `pravegagen default examples/quickstart.yaml` to see them.

# ZooKeeper stores the metadata of BookKeeper and Pravega. To use an existing ensemble (version 3.5 or later), remove
# this document and set spec.zookeeperUri of the other two to its address.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata:
  name: zookeeper
  namespace: streams
spec:
  replicas: 3                    # use an odd number: 3 members tolerate one failure, 5 tolerate two
  persistence:
    spec:
      resources:
        requests:
          storage: 20Gi
---
# BookKeeper stores recent writes until Pravega has moved them to long-term storage.
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata:
  name: bookkeeper
  namespace: streams
spec:
  replicas: 4                    # each entry has 3 replicas; with a fourth bookie, writes continue if one fails
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {cpu: "2", memory: 4Gi}
  jvmOptions:
    memoryOpts: [-Xms1g, -Xmx1g, "-XX:MaxDirectMemorySize=2g"]
  storage:
    ledgerVolumeClaimTemplate:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 10Gi}}
    journalVolumeClaimTemplate:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 10Gi}}
    indexVolumeClaimTemplate:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 10Gi}}
---
# Controllers manage streams. Segment stores serve reads and writes.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata:
  name: pravega-cluster          # part of the ZooKeeper path of the ledgers, so it cannot change later
  namespace: streams
spec:
  version: 0.13.0
  bookkeeperUri: bookkeeper-bookie-headless:3181
  pravega:
    controllerReplicas: 2
    controllerResources:
      requests: {cpu: 500m, memory: 1Gi}
      limits: {cpu: "1", memory: 2Gi}
    segmentStoreReplicas: 3
    # The memory limit must exceed heap plus direct memory. The cache is part of the direct memory.
    segmentStoreResources:
      requests: {cpu: "1", memory: 4Gi}
      limits: {cpu: "2", memory: 8Gi}
    segmentStoreJVMOptions: ["-Xmx2g", "-XX:MaxDirectMemorySize=4g"]
    options:
      pravegaservice.cache.size.max: "2147483648"
      controller.retention.bucket.count: "8"   # 4 per controller; cannot change after the first start
    longtermStorage:
      filesystem:
        persistentVolumeClaim:
          claimName: pravega-tier2   # an existing PersistentVolumeClaim with the access mode ReadWriteMany
