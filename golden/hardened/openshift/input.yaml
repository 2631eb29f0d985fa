# OpenShift gives each namespace its users, looks for DNS on another port behind the Service, and Prometheus finds what has its release.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  fixedUsers: false
  networkPolicy: {enabled: true, clients: [{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8}}], apiServer: ["fd00::1/128", "192.168.49.2/32:8443"]}
  monitoring: {podMonitor: true, labels: {release: kube-prometheus-stack}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: streams}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec: {metrics: {provider: prometheus}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: streams}
spec:
  externalAccess: {enabled: true, type: NodePort}
  trustedNetwork: true
  pravega:
    metrics: {provider: prometheus}
    options: {controller.retention.bucket.count: "8"}
    longtermStorage: {filesystem: {persistentVolumeClaim: {claimName: long-term}}}
