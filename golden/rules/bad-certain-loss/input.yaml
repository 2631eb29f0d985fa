# Options with which a cluster loses data although nothing fails.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bookies:3181
  pravega:
    options:
      pravegaservice.dataLog.impl.name: INMEMORY
      storage.appends.enable: "false"
    longtermStorage:
      azure: {container: streams, endpoint: "https://acme.blob.core.windows.net", credentialsSecret: storage}
