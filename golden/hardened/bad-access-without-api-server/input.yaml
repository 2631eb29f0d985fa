# A policy that would cut the segment stores off from their own Services.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {networkPolicy: {enabled: true, clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec: {zookeeperUri: "zk:2181", bookkeeperUri: "bk:3181", externalAccess: {enabled: true}, trustedNetwork: true}
