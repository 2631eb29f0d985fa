# The controllers' NetworkPolicy cannot recognize segment stores on the host network by their labels.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec: {podSecurity: privileged}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  zookeeperUri: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
  bookkeeperUri: bk:3181
  pravega:
    segmentStorePodTemplate: {spec: {hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet}}
