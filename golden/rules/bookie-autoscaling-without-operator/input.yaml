apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  autoscaling:
    bookie: {min: 4, max: 6, writeRate: 50Mi}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk}
spec: {zookeeperUri: "zk-client:2181", metrics: {provider: prometheus}}
