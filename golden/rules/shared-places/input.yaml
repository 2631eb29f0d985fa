# Two stacks of one name, as one has them in two namespaces. They share an ensemble, a bucket and a domain.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: one}
spec: {replicas: 3}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: one}
spec: {version: 0.13.0, zookeeperUri: "zk-client.one:2181"}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: two}
spec: {version: 0.13.0, zookeeperUri: "zk-client.one:2181"}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: one}
spec:
  version: 0.13.0
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  externalAccess: {enabled: true, type: LoadBalancer, domainName: streams.example.org}
  trustedNetwork: true
  pravega: {longtermStorage: {s3: {bucket: streams, region: eu-west-1, credentialsSecret: keys}}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: two}
spec:
  version: 0.13.0
  zookeeperUri: zk-client.one.svc.cluster.local:2181
  bookkeeperUri: bk-bookie-headless:3181
  externalAccess: {enabled: true, type: LoadBalancer, domainName: streams.example.org}
  trustedNetwork: true
  pravega: {longtermStorage: {s3: {bucket: streams, region: eu-west-1, credentialsSecret: keys}}}
---
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}
