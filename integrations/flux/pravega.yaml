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
  wait: true           # Wait for every object, so that a failed streams Job fails the Kustomization.
  timeout: 3m          # Flux applies the next commit, such as a revert, only after this wait. The rollout continues regardless.
  retryInterval: 30s
