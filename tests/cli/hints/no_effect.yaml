# Inputs for test_no_effect.py. Each case starts with a comment "Case" or "Case in operator mode".
# Case: fields that another setting turns off or overrides.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  namespace: other
  compat: "0.1"
  minDomains: 3
  assert: {survives: {writes: true}}
  monitoring: {labels: {team: data}}
  networkPolicy: {apiServer: [192.0.2.9/32], clients: []}
  jobs: {podLabels: {app.kubernetes.io/instance: mine}}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: s}
spec:
  image: {repository: zookeeper, tag: 3.9.6}
  kubernetesClusterDomain: corp.test
  networkPolicyPeers: [{podSelector: {}}]
  probes: {livenessProbe: {successThreshold: 2}}
  pod:
    createServiceAccount: false
    env: [{name: ZOO_TICK_TIME, value: "4000"}, {name: SEED_NODE, value: seed}]
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: s}
spec:
  upgradeTimeout: 20
  blockOwnerDeletion: false
  runAsPrivilegedUser: true
  serviceAccountName: mine
  serviceAccountAnnotations: {team: data}
  autoRecovery: false
  metrics: {provider: prometheus, prefix: bookies, host: graphite, port: 2003}
  options: {ledgerSubPath: data, autoRecoveryDaemonEnabled: "true"}
  resources: {limits: {memory: 4Gi}}
  podTemplate: {spec: {containers: [{name: bookie, resources: {limits: {memory: 6Gi}}}]}}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: s}
spec:
  reservedPortList: ["12346"]
  trustedNetwork: true
  tls: {dnsNames: {controller: [streams.example.com]}}
  externalAccess: {enabled: true, type: NodePort, loadBalancerClass: example.com/lb, nodePorts: {grpc: 30009, rest: 30008}}
  pravega:
    controllerExtServiceType: ClusterIP
    metrics: {provider: prometheus, prefix: streams}
    segmentStoreSecret: {mountPath: /secret}
    options: {pravegaservice.clusterName: events}
    longtermStorage:
      ecs: {configUri: "http://ecs:9020?identity=me&secretKey=${KEY}", bucket: b, prefix: p, credentials: ecs}
# Case: clients without a NetworkPolicy.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  networkPolicy: {enabled: false}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: s}
spec:
  networkPolicyPeers: [{podSelector: {}}]
# Case: a standalone ensemble.
apiVersion: pravegagen.io/v1alpha1
kind: RenderConfig
spec:
  networkPolicy: {enabled: true, clients: []}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: s}
spec:
  storageType: ephemeral
  persistence: {spec: {resources: {requests: {storage: 1Gi}}}}
# Case: a leftover acknowledgment, and a trusted network without an external Service.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: s}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  trustedNetwork: true
  scopes: [{name: orders, streams: [{name: events, retention: {time: 30d, acknowledgeDataLoss: 7d to 1d}}]}]
# Case: options that override the storage location.
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: s}
spec:
  zookeeperUri: zk:2181
  bookkeeperUri: bk:3181
  pravega:
    options: {s3.bucket: used, s3.prefix: used/, pravegaservice.containerCount: "8", pravegaservice.container.count: "8"}
    longtermStorage:
      s3: {bucket: unused, prefix: unused/, region: eu-west-1, credentialsSecret: s3}
# Case in operator mode
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: s}
spec:
  probes: {livenessProbe: {successThreshold: 2}}
  storageType: ephemeral
  persistence: {spec: {resources: {requests: {storage: 1Gi}}}}
