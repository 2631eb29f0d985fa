# Zones, nodes, a mirror with digests, labels, priority classes, Argo CD.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {mode: hardened, zones: [a, b, c], nodes: 6, for: argocd, commonLabels: {team: x}, commonAnnotations: {owner: streams-team}, images: {registry: mirror.example.com, pullSecrets: [reg], digests: {"pravega/pravega:0.13.0": "sha256:0000000000000000000000000000000000000000000000000000000000000000"}}, priorityClasses: {bookie: high}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
spec: {image: {repository: pravega/zookeeper, tag: 0.2.15}}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec: {}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec: {}
