# Applies the manifests that `pravegagen render --for=flux -o dir=PATH` generated and `flux push artifact --path=PATH` pushed.
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata:
  name: pravega
  namespace: flux-system
spec:
  interval: 5m
  url: oci://registry.example.com/manifests/pravega
  ref: {tag: latest}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: pravega
  namespace: flux-system
spec:
  interval: 10m
  sourceRef: {kind: OCIRepository, name: pravega}
  path: ./
  prune: true          # An annotation protects bookies, ZooKeeper and the generated PersistentVolumeClaim from pruning.
  wait: false          # Wait only for the workloads in healthChecks, not for every object.
  timeout: 3m          # Flux applies the next commit, such as a revert, only after this wait. The rollout continues regardless.
  retryInterval: 30s
  healthChecks:
    - {apiVersion: apps/v1, kind: StatefulSet, name: zookeeper, namespace: streams}
    - {apiVersion: apps/v1, kind: StatefulSet, name: bookkeeper-bookie, namespace: streams}
    - {apiVersion: apps/v1, kind: StatefulSet, name: pravega-cluster-pravega-segment-store, namespace: streams}
    - {apiVersion: apps/v1, kind: Deployment, name: pravega-cluster-pravega-controller, namespace: streams}
