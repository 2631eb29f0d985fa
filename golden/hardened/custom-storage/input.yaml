# A storage of the image's own, with variables and options that are there already.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pr, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  pravega:
    options: {myfs.root: /a, myfs.user: pravega, controller.retention.bucket.count: "8"}
    longtermStorage:
      custom:
        env: {TIER2_STORAGE: MYFS, ZK_URL: "other:2181", JAVA_OPTS: -Xmx1g}
        options: {myfs.root: /b, myfs.user: pravega}
