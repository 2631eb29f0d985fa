# The controllers and the segment stores have different segment container counts.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bookies:3181
  pravega:
    options:
      controller.container.count: "8"
      pravegaservice.container.count: "6"
