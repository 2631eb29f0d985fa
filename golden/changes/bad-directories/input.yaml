# Directories in which a server would not find what it has.
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: counted, namespace: streams}
spec:
  zookeeperUri: zk:2181
  envVars: owner
  options:
    ledgerStorageClass: org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage
    ledgerDirectories: /bk/l0,/bk/l1,/bk/l2
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: parted, namespace: streams}
spec:
  zookeeperUri: zk:2181
  envVars: owner
  options: {ledgerDirectories: "/bk/l0,/bk/l1"}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: crowded, namespace: streams}
spec:
  zookeeperUri: zk:2181
  envVars: owner
  options: {ledgerDirectories: "/bk/l0,/bk/l1"}
  storage: {layout: shared}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: logged, namespace: streams}
spec:
  replicas: 3
  config: {additionalConfig: {dataLogDir: /data/log}}
