# Health checks for the three custom resources. Use this file if you apply the custom resources themselves and an operator writes their
# status. For rendered manifests, use pravega.yaml instead. `wait: true` makes Flux evaluate the expressions.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: pravega-resources
  namespace: flux-system
spec:
  interval: 10m
  sourceRef: {kind: GitRepository, name: flux-system}
  path: ./clusters
  prune: false         # A renamed custom resource would otherwise be deleted, together with its servers.
  wait: true
  timeout: 3m          # Flux applies the next commit, such as a revert, only after this wait. The operator continues regardless.
  retryInterval: 30s
  # Flux itself waits for observedGeneration. The upstream operators do not set Stalled, Reconciling and Ready.
  healthCheckExprs:
    - apiVersion: pravega.pravega.io/v1beta1
      kind: PravegaCluster
      inProgress: &inProgress >-
        !has(status.conditions) || !status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True') &&
        status.conditions.exists(c, c.type in ['Reconciling', 'Upgrading', 'RollbackInProgress'] && c.status == 'True')
      failed: &failed status.conditions.exists(c, c.type in ['Stalled', 'Error'] && c.status == 'True')
      current: &current >-
        status.conditions.exists(c, c.type == 'PodsReady' && c.status == 'True') &&
        status.conditions.all(c, c.type != 'Ready' || c.status == 'True')
    - {apiVersion: bookkeeper.pravega.io/v1alpha1, kind: BookkeeperCluster, inProgress: *inProgress, failed: *failed, current: *current}
    - {apiVersion: zookeeper.pravega.io/v1beta1, kind: ZookeeperCluster, inProgress: *inProgress, failed: *failed, current: *current}
