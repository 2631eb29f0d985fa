# The ZookeeperCluster that Apache's Solr operator creates for a SolrCloud named "example" with `zookeeperRef: {provided: {}}`.
# The Solr operator fills in the defaults of zookeeper-operator 0.2.15.
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata:
  name: example-solrcloud-zookeeper
  labels: {solr-cloud: example, technology: zookeeper}
spec:
  image: {repository: pravega/zookeeper, tag: 0.2.15, pullPolicy: IfNotPresent}
  labels: {app: example-solrcloud-zookeeper, release: example-solrcloud-zookeeper, solr-cloud: example, technology: zookeeper}
  replicas: 3
  ports:
  - {name: client, containerPort: 2181}
  - {name: quorum, containerPort: 2888}
  - {name: leader-election, containerPort: 3888}
  - {name: metrics, containerPort: 7000}
  - {name: admin-server, containerPort: 8080}
  pod:
    labels: {app: example-solrcloud-zookeeper, release: example-solrcloud-zookeeper}
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 20
          podAffinityTerm:
            labelSelector: {matchExpressions: [{key: app, operator: In, values: [example-solrcloud-zookeeper]}]}
            topologyKey: kubernetes.io/hostname
    resources: {}
    terminationGracePeriodSeconds: 30
    serviceAccountName: default
  adminServerService: {}
  clientService: {}
  headlessService: {}
  storageType: ephemeral
  ephemeral: {emptydirvolumesource: {}}
  config:
    initLimit: 10
    tickTime: 2000
    syncLimit: 2
    globalOutstandingLimit: 1000
    preAllocSize: 65536
    snapCount: 10000
    commitLogCount: 500
    snapSizeLimitInKb: 4194304
    maxClientCnxns: 60
    minSessionTimeout: 4000
    maxSessionTimeout: 40000
    autoPurgeSnapRetainCount: 3
    autoPurgePurgeInterval: 1
  probes:
    readinessProbe: {initialDelaySeconds: 10, periodSeconds: 10, failureThreshold: 3, successThreshold: 1, timeoutSeconds: 10}
    livenessProbe: {initialDelaySeconds: 10, periodSeconds: 10, failureThreshold: 3, successThreshold: 0, timeoutSeconds: 10}
  maxUnavailableReplicas: 1
