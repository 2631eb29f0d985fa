apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    controllerReplicas: 1
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: tier2}}}
