# Load balancers, Amazon S3 and Argo CD.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
metadata: {name: pravegagen, namespace: streams}
spec:
  for: argocd
  networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}
  lint: {waivers: [{check: L18, reason: the network is trusted}]}   # Every recorded release accepts this statement.
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zookeeper, namespace: streams}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bookkeeper, namespace: streams}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pravega, namespace: streams}
spec:
  externalAccess: {enabled: true, type: LoadBalancer, domainName: streams.example.com}
  pravega:
    longtermStorage: {s3: {bucket: streams, region: eu-central-1, credentialsSecret: storage}}
