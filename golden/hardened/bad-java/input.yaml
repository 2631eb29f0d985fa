# Sizes that leave nothing to derive the other from, and options that the Java of the image does not start with.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: no-heap, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: a}}}
    segmentStoreResources: {limits: {memory: 4Gi}}
    segmentStoreJVMOptions: ["-XX:MaxDirectMemorySize=6g"]
    controllerResources: {limits: {memory: 2Gi}}
    controllerjvmOptions: [-Xms2g, "-Xlog:gc*:file=gc.log"]
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: beyond, namespace: streams}
spec:
  zookeeperUri: zk:2181
  envVars: owner
  resources: {limits: {memory: 2Gi}}
  jvmOptions: {extraOpts: [-Xmx8g]}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: apache, namespace: streams}
spec:
  zookeeperUri: zk:2181
  envVars: owner
  image: {imageSpec: {repository: apache/bookkeeper, pullPolicy: IfNotPresent}}
  version: 4.17.3
  jvmOptions: {gcOpts: ["-XX:+UseZGC", "-XX:+AggressiveOpts"]}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: flags, namespace: streams}
spec:
  pod: {env: [{name: SERVER_JVMFLAGS, value: "-Xss1m -XX:+PrintGCTimeStamps"}]}
