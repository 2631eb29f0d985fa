# The relevant fields of a live cluster with four bookies on three nodes.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: bookkeeper-bookie, namespace: streams, labels: {bookkeeper_cluster: bookkeeper}}
  spec: {replicas: 4, template: {metadata: {labels: {bookkeeper_cluster: bookkeeper}}}}
  status: {replicas: 4, updatedReplicas: 4, readyReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata: {name: bookkeeper-bookie-3, namespace: streams, labels: {bookkeeper_cluster: bookkeeper}}
  status:
    phase: Pending
    conditions:
    - type: PodScheduled
      status: "False"
      reason: Unschedulable
      message: "0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules."
