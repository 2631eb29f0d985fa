apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  certManager:
    issuerRef: {name: ca}
    keyStorePassword: {secretName: key-stores}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec: {image: {repository: zookeeper, tag: 3.9.6}, tls: {secretName: zk-tls}}
