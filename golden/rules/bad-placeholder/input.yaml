# The bucket of `pravegagen init` has not been replaced.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bookies:3181
  pravega:
    longtermStorage:
      s3: {bucket: example-streams, region: eu-central-1, credentialsSecret: s3}
