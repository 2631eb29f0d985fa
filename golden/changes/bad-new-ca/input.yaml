# Without issuerRef, a generated CA would replace the one that the clients trust.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  certManager:
    keyStorePassword: {secretName: key-stores}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec: {image: {repository: zookeeper, tag: 3.9.6}, tls: {secretName: zk-tls}}
