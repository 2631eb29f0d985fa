# What the operator replaces or ignores without a word.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  version: 0.13.0
  externalAccess: {enabled: false, type: NodePort, domainName: example.com}
  tls: {static: {controllerSecret: c}}
  pravega:
    debugLogging: true
    maxUnavailableSegmentStoreReplicas: 0
    segmentStoreReplicas: 1
    segmentStoreResources: {limits: {cpu: "2", memory: 4Gi}}
    segmentStoreJVMOptions: [-Xmx1g, "-XX:MaxDirectMemorySize=2g"]
    longtermStorage: {hdfs: {uri: "hdfs://nn:8020/", root: /x, replicationFactor: 5}}
    options: {pravegaservice.cache.size.max: "1073741824", metrics.prefix: "my cluster",
              pravega.client.auth.token: c2VjcmV0}
