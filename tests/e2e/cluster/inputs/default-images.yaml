# A small deployment with the images of the Pravega project.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {nodes: 1}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
spec:
  replicas: 1
  image: {repository: pravega/zookeeper, tag: 0.2.15}
  pod: {resources: {requests: {cpu: 50m, memory: 512Mi}, limits: {memory: 512Mi}}}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk}
spec:
  replicas: 3
  options: {ledgerDirectories: "/bk/ledgers-0,/bk/ledgers-1"}
  resources: {requests: {cpu: 10m, memory: 896Mi}, limits: {memory: 896Mi}}
  jvmOptions: {memoryOpts: [-Xmx256m, "-XX:MaxDirectMemorySize=256m"], gcOpts: ["-XX:+UseSerialGC"]}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv}
spec:
  pravega:
    controllerReplicas: 1
    controllerResources: {requests: {cpu: 10m, memory: 768Mi}, limits: {memory: 768Mi}}
    segmentStoreReplicas: 1
    segmentStoreResources: {requests: {cpu: 10m, memory: 1408Mi}, limits: {memory: 1408Mi}}
    segmentStoreJVMOptions: [-Xmx512m, "-XX:MaxDirectMemorySize=640m"]
    options:
      bookkeeper.ensemble.size: "3"
      bookkeeper.write.quorum.size: "3"
      bookkeeper.ack.quorum.size: "2"
      pravegaservice.container.count: "2"
      controller.container.count: "2"
    longtermStorage:
      filesystem:
        persistentVolumeClaimTemplate: {storageClassName: standard, accessModes: [ReadWriteMany], resources: {requests: {storage: 10Gi}}}
