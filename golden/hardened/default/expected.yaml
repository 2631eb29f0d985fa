apiVersion: v1
kind: List
items:
- apiVersion: zookeeper.pravega.io/v1beta1
  kind: ZookeeperCluster
  metadata:
    name: zk
    namespace: streams
  spec:
    image:
      repository: zookeeper
      tag: 3.9.6
      pullPolicy: IfNotPresent
    labels: {}
    replicas: 3
    ports:
    - containerPort: 2181
      name: client
    - containerPort: 2888
      name: quorum
    - containerPort: 3888
      name: leader-election
    - containerPort: 7000
      name: metrics
    - containerPort: 8080
      name: admin-server
    pod:
      labels: {}
      createServiceAccount: true
    adminServerService:
      external: false
    clientService:
      type: ClusterIP
    triggerRollingRestart: false
    headlessService: {}
    config:
      initLimit: 10
      tickTime: 2000
      syncLimit: 2
      globalOutstandingLimit: 1000
      preAllocSize: 65536
      snapCount: 10000
      commitLogCount: 500
      snapSizeLimitInKb: 4194304
      maxCnxns: 0
      maxClientCnxns: 60
      minSessionTimeout: 4000
      maxSessionTimeout: 40000
      autoPurgeSnapRetainCount: 3
      autoPurgePurgeInterval: 1
      quorumListenOnAllIPs: false
    probes: {}
    maxUnavailableReplicas: 1
- apiVersion: bookkeeper.pravega.io/v1alpha1
  kind: BookkeeperCluster
  metadata:
    name: bk
    namespace: streams
  spec:
    zookeeperUri: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
    image:
      imageSpec:
        repository: pravega/bookkeeper
        pullPolicy: IfNotPresent
    replicas: 4
    maxUnavailableBookkeeperReplicas: 1
    storage:
      layout: perDirectory
    autoRecovery: true
    probes: {}
    options: {}
    jvmOptions:
      memoryOpts: []
      gcOpts: []
      gcLoggingOpts: []
      extraOpts: []
    version: 0.13.0
    blockOwnerDeletion: true
    labels: {}
    annotations: {}
    headlessSvcNameSuffix: bookie-headless
    upgradeTimeout: 10
- apiVersion: pravega.pravega.io/v1beta1
  kind: PravegaCluster
  metadata:
    name: pv
    namespace: streams
  spec:
    zookeeperUri: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
    externalAccess:
      enabled: false
    authentication:
      enabled: false
    version: 0.13.0
    bookkeeperUri: bk-bookie-headless:3181
    pravega:
      controllerReplicas: 2
      segmentStoreReplicas: 3
      maxUnavailableSegmentStoreReplicas: 1
      maxUnavailableControllerReplicas: 1
      debugLogging: false
      image:
        repository: pravega/pravega
        pullPolicy: IfNotPresent
      options:
        bookkeeper.ack.quorum.size: "3"
        bookkeeper.ensemble.size: "3"
        bookkeeper.write.quorum.size: "3"
        controller.container.count: "4"
        pravegaservice.container.count: "4"
      controllerjvmOptions: []
      segmentStoreJVMOptions: []
      longtermStorage: {}
      segmentStoreSecret: {}
      controllerSvcAnnotations: {}
      controllerPodLabels: {}
      controllerPodAnnotations: {}
      segmentStoreSvcAnnotations: {}
      segmentStorePodLabels: {}
      segmentStorePodAnnotations: {}
      rollbacktimeout: 10
      controllerSvcNameSuffix: pravega-controller
      segmentStoreStsNameSuffix: pravega-segment-store
      segmentStoreHeadlessSvcNameSuffix: pravega-segmentstore-headless
      controllerProbes: {}
      segmentStoreProbes: {}
