# Users that Pravega's password file cannot contain, and servers without a user of their own.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: names, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    serverUser: servers
    users:
    - {name: servers, passwordSecret: servers, admin: true, read: [orders]}
    - {name: "a:b", passwordSecret: team-0}
    - {name: "it's \"me\"", passwordSecret: team-1}
    - {name: jürgen, passwordSecret: team-2}
    - {name: "..", passwordSecret: team-3}
    - {name: servers, passwordSecret: teams, read: ["*", "a b"], write: ["a,READ;prn::*", _system, ""]}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: fields, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    users:
    - {name: inline, password: hunter2-inline}
    - {passwordSecret: Teams, passwordKey: a/b, scopes: [orders]}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: no-server-user, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    users: [{name: orders, passwordSecret: teams}]
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: unknown-server-user, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    serverUser: server
    users: [{name: servers, passwordSecret: teams, admin: true}]
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: limited-server-user, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    serverUser: servers
    users: [{name: servers, passwordSecret: teams, write: [orders]}]
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: slips, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  scopes: [{name: fraud}]
  authentication:
    enabled: true
    controllerTokenSecret: servers
    segmentStoreTokenSecret: servers
    serverUser: servers
    users:
    - {name: servers, passwordSecret: servers, admin: true}
    - {name: audit, passwordSecret: servers, read: [fruad]}
