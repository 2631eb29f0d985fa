# Images that are pinned by digests, with a mirror. The user's own containers stay as they are, which is told.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  podSecurity: baseline
  images:
    registry: mirror.example.com
    digests:
      pravega/zookeeper:0.2.15: sha256:1111111111111111111111111111111111111111111111111111111111111111
      r.example.com/side:1: sha256:2222222222222222222222222222222222222222222222222222222222222222
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec:
  image: {repository: pravega/zookeeper, tag: 0.2.15}
  podTemplate:
    spec:
      containers:
      - {name: side, image: r.example.com/side:1}
      - {name: other, image: r.example.com/other:1}
