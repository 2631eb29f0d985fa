# An Application whose commits the hook carries out. With the operator, remove `plugin`. For plain rendering, remove `parameters`.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: streams, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: main
    path: clusters/streams
    plugin:
      name: pravegagen
      parameters: [{name: hookImage, string: "registry.example.com/pravegagen:0.4.0"}]
  destination: {server: "https://kubernetes.default.svc", namespace: streams}
  syncPolicy:
    automated: {prune: true, selfHeal: true}
    # With PruneLast, a rejected commit deletes nothing.
    syncOptions: [CreateNamespace=true, PruneLast=true]
    # Each retry takes the latest commit, so a revert replaces a failing sync. The hook continues where it stopped.
    retry: {limit: -1, refresh: true, backoff: {duration: 10s, factor: 2, maxDuration: 1m}}
