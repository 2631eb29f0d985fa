# External clients need a list, because Pravega without authentication admits only its own namespace.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bk:3181
  externalAccess: {enabled: true, type: NodePort}
  trustedNetwork: true
