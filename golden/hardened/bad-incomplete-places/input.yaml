# Places that the segment stores would wait for, or not find.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: ecs, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {ecs: {credentials: keys}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: ecs-key, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {ecs: {bucket: b, configUri: "https://ecs:9021?identity=u%26secretKey=hunter2"}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: hdfs, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {hdfs: {root: /pravega}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: s3, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {s3: {bucket: b, role: r, endpoint: "minio:9000"}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: named, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  externalAccess: {enabled: true, type: NodePort}
  pravega:
    controllerReplicas: 1
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: a}}}
    segmentStoreSvcAnnotations: {external-dns.alpha.kubernetes.io/hostname: a.example.com}
