apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk}
spec: {pod: {nodeSelector: {topology.kubernetes.io/zone: west-a}}}
