# Users in the input, together with those of a password file.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    passwordAuthSecret: other-users
    serverUser: servers
    users:
    - {name: servers, passwordSecret: servers, admin: true}
    - {name: orders@example.com, passwordSecret: teams, passwordKey: orders, write: [orders, orders.v2], read: [prices/events]}
    - {name: suspended, passwordSecret: teams, passwordKey: suspended}
  pravega: {longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: tier2}}}}
