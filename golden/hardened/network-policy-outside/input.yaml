# Policies of servers that are reached from outside, whose ensemble is elsewhere.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  networkPolicy: {enabled: true, clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}], apiServer: [10.0.0.1/32, "fd00::1/128"]}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec: {zookeeperUri: "zk.example.com:2182", metrics: {provider: graphite, host: graphite.example.com, port: 2003}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk.example.com:2182
  externalAccess: {enabled: true}
  trustedNetwork: true
  pravega:
    metrics: {provider: statsd, host: statsd.example.com}
    segmentStoreLoadBalancerIP: 10.0.0.9
