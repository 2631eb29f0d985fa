# Options that exceed the limits of Azure's append blobs.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bookies:3181
  pravega:
    options:
      writer.rollover.size.bytes.max: "134217728"
      writer.flush.size.bytes.max: "67108864"
    longtermStorage:
      azure: {container: streams, endpoint: "https://acme.blob.core.windows.net", credentialsSecret: storage}
