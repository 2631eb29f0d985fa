# Settings under which a volume fills up, or under which controllers have no retention work.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk1, namespace: streams}
spec: {config: {autoPurgePurgeInterval: 0}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk2, namespace: streams}
spec: {config: {autoPurgePurgeInterval: 720}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk3, namespace: streams}
spec: {config: {autoPurgeSnapRetainCount: 500}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv4, namespace: streams}
spec: {zookeeperUri: "zk1-client:2181", bookkeeperUri: "bk4:3181", pravega: {controllerReplicas: 3}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv5, namespace: streams}
spec: {zookeeperUri: "zk1-client:2181", bookkeeperUri: "bk5:3181", pravega: {options: {controller.retention.bucket.count: "1"}}}
---
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {ipFamilies: [IPv6]}
