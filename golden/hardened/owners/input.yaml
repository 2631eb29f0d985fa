# Objects that are owned by the resource they are made of; claims, and what belongs to no namespace, are not.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {ownerReferences: true, networkPolicy: {clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}]}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams, uid: 0a}
spec: {}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams, uid: 0b}
spec: {}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams, uid: 0c}
spec: {externalAccess: {enabled: true, type: NodePort}, trustedNetwork: true}
