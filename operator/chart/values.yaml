image:
  # Build the image with scripts/images, and push it to a registry that your nodes can reach.
  repository: pravegagen-operator
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The namespaces to manage. If the list is empty, the operator manages all namespaces.
watchNamespaces: []
# With watchNamespaces, also grant the cluster-wide permissions. The operator needs them for NFS long-term storage (a PersistentVolume),
# for external access by NodePort (a ClusterRole), and to detect an upstream operator that runs in another namespace.
clusterWideAccess: false
# The operator leaves a new resource alone while an upstream operator watches it. It looks for one in the namespace of the resource and in
# these namespaces. If the list is empty, it looks in all namespaces, so any user who can create a Deployment can delay new clusters.
upstreamNamespaces: []

# One replica is active. The others take over when it stops.
replicas: 1
# Memory in MiB that the library can use to reconcile one namespace. Up to four namespaces are reconciled at a time.
memoryLimit: 128
resources:
  requests: {cpu: 50m, memory: 192Mi}
  limits: {memory: 1Gi}
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
