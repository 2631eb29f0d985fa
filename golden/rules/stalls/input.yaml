# Settings that fail when another server is slow or moves.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk}
spec:
  zookeeperUri: zk-client:2181
  options: {zkTimeout: "120000"}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv}
spec:
  pravega:
    segmentStoreHandover: false
    segmentStoreJVMOptions: [-Dnetworkaddress.cache.ttl=1, -Dpravegaservice.zk.connect.sessionTimeout.milliseconds=90000]
    options:
      bookkeeper.ack.quorum.size: "2"
      controller.zk.connect.session.timeout.milliseconds: "2000"
