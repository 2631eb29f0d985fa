# Access from outside by load balancers.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec: {}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec: {}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  externalAccess: {enabled: true, domainName: example.com}
  trustedNetwork: true
  reservedPortList: ["12346", "012348"]
  pravega:
    segmentStoreSvcAnnotations: {lb.example.com/internal: "true"}
    segmentStoreLoadBalancerIP: 10.0.0.9
---
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}
