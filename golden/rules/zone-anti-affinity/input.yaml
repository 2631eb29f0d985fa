# One bookie per zone leaves no zone for the fourth bookie.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {zones: [a, b, c]}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec:
  zookeeperUri: zk-client:2181
  envVars: bookie-variables
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {component: bookie}}}
