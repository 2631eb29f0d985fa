# Places of data that are not written among the options; the last one is only written elsewhere.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: bucket, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {custom: {env: {TIER2_STORAGE: S3}, options: {s3.bucket: b}}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: root, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {custom: {env: {TIER2_STORAGE: HDFS, HDFS_ROOT: /b}}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: endpoint, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {s3: {bucket: c, role: r, endpoint: "https://b.example.com"}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: listed, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: listed}}}
    segmentStoreJVMOptions: [-Dbookkeeper.ledger.path=/pravega/b/bookkeeper/ledgers]
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: same, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: same}}}
    segmentStoreJVMOptions: [-Dbookkeeper.ledger.path=/a/b/c/ledgers]
