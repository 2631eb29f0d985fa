# Certificates of cert-manager, for servers that are reached from outside too.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}
  clusterDomain: k8s.example.com
  certManager: {issuerRef: {name: ca, kind: ClusterIssuer}, keyStorePassword: {secretName: key-stores, key: jks}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  externalAccess: {enabled: true, domainName: example.com}
  trustedNetwork: true
  tls: {static: {controllerSecret: pv-controller-tls, segmentStoreSecret: pv-segment-store-tls}}
