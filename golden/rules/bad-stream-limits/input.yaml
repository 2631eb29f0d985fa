apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  scopes:
  - name: orders
    streams:
    - {name: huge, scaling: {segments: 1000000000}}
    - {name: large, scaling: {segments: 1001}}
    - {name: bursts, scaling: {eventsPerSecond: 10, scaleFactor: 2147483647}}
    - {name: brief, retention: {time: 1ms}}
    - {name: usual, scaling: {segments: 49}, retention: {time: 1m}}
