# An option with which S3 rejects the chunks of transactions.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bookies:3181
  pravega:
    options:
      storage.defrag.inline.enable: "true"
    longtermStorage:
      s3: {bucket: acme-streams, region: eu-central-1, credentialsSecret: storage}
