apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  scopes:
  - name: orders
    streams:
    - {name: clicks, scaling: {segments: 2, eventsPerSecond: 1000}}
    - {name: kept, scaling: {segments: 2, eventsPerSecond: 1000}}
    - {name: removed}
  - {name: billing, streams: [{name: invoices}]}
