// The sizes of `pravegagen init`: init('production', zones=['a', 'b', 'c']) returns the mixins config, zookeeper, bookkeeper and cluster.
// They contain everything of that file except names, the namespace, long-term storage and the example team. `name` starts the names of
// the Secrets.
// tests/cli/jsonnet compares the two.
local sizes = {
  laptop: {
    member: { count: 1, cpu: '50m', memory: '512Mi', volume: '1Gi' },
    bookie: { count: 1, cpu: '100m', memory: '896Mi', journal: '4Gi', ledgers: '4Gi', index: '2Gi' },
    controller: { count: 1, cpu: '100m', memory: '768Mi' },
    store: { count: 1, cpu: '200m', memory: '2304Mi' },
    containers: 1,
    buckets: 4,
    replicas: 1,
    nodes: 1,
  },
  small: {
    member: { count: 3, cpu: '100m', memory: '1Gi', volume: '10Gi' },
    bookie: { count: 3, perZone: 1, cpu: '500m', memory: '2Gi', journal: '20Gi', ledgers: '50Gi', index: '5Gi' },
    controller: { count: 2, cpu: '250m', memory: '1Gi' },
    store: { count: 2, cpu: '500m', memory: '3Gi' },
    containers: 8,
    buckets: 8,
    replicas: 2,
    nodes: 3,
  },
  production: {
    member: { count: 3, cpu: '250m', memory: '2Gi', volume: '20Gi' },
    bookie: { count: 4, perZone: 2, cpu: 1, memory: '4Gi', journal: '50Gi', ledgers: '200Gi', index: '20Gi' },
    controller: { count: 2, cpu: '500m', memory: '2Gi' },
    store: { count: 4, cpu: 1, memory: '8Gi' },
    containers: 16,
    buckets: 8,
    replicas: 3,
  },
};

local resources(pod) = { requests: { cpu: pod.cpu, memory: pod.memory }, limits: { memory: pod.memory } };
local claim(size) = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: size } } };
local when(condition, fields) = if condition then fields else {};

// Returns an object that merges at every level.
local mixin(object) =
  { [key]+: mixin(object[key]) for key in std.objectFields(object) if std.isObject(object[key]) }
  + { [key]: object[key] for key in std.objectFields(object) if !std.isObject(object[key]) };

// Pravega's image runs only on amd64 nodes.
local onAmd64 = { spec: { nodeSelector: { 'kubernetes.io/arch': 'amd64' } } };

local networkPolicy = {
  enabled: true,
  clients: [{ podSelector: {} }],
  metrics: [{
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'monitoring' } },
    podSelector: { matchLabels: { 'app.kubernetes.io/name': 'prometheus' } },
  }],
};

local security(name) = {
  tls: { static: { controllerSecret: name + '-controller-tls', segmentStoreSecret: name + '-segment-store-tls' } },
  authentication: {
    enabled: true,
    controllerTokenSecret: name + '-servers',
    segmentStoreTokenSecret: name + '-servers',
    serverUser: 'servers',
    users: [{ name: 'servers', passwordSecret: name + '-servers', admin: true }],
  },
};

function(size, zones=[], name='pravega')
  assert std.objectHas(sizes, size) : 'the size must be laptop, small or production, got ' + std.toString(size);
  assert zones == [] || (size != 'laptop' && std.length(zones) >= 3) : 'zones requires the size small or production, and three or more zones';
  local s = sizes[size];
  local isLaptop = size == 'laptop';
  local isProduction = size == 'production';
  local metrics = when(isProduction, { metrics: { provider: 'prometheus' } });
  // The recovery of a ledger needs a zone that the ledger does not use.
  local replicas = std.toString(if std.length(zones) == 3 then 2 else s.replicas);
  local options = {
    'pravegaservice.container.count': std.toString(s.containers),
    'controller.container.count': std.toString(s.containers),
    'controller.retention.bucket.count': std.toString(s.buckets),
    'bookkeeper.ensemble.size': replicas,
    'bookkeeper.write.quorum.size': replicas,
    'bookkeeper.ack.quorum.size': replicas,
  };
  {
    config: mixin({
      spec: { ipFamilies: ['IPv4'] }
            + when(zones == [] && 'nodes' in s, { nodes: s.nodes })
            + when(zones != [], { zones: zones, minDomains: 3 })
            + when(isProduction, { certManager: { keyStorePassword: { secretName: name + '-servers', key: 'keyStorePassword' } } })
            + when(!isLaptop, {
              'assert': { survives: { [if zones == [] then 'nodes' else 'zones']: 1, writes: true } },
              networkPolicy: networkPolicy,
            }),
    }),
    zookeeper: mixin({
      spec: {
        image: { repository: 'zookeeper', tag: '3.9.6' },
        replicas: s.member.count,
        pod: { resources: resources(s.member) },
        persistence: { spec: { resources: { requests: { storage: s.member.volume } } } },
      },
    }),
    bookkeeper: mixin({
      spec: metrics {
        image: { imageSpec: { repository: 'apache/bookkeeper', pullPolicy: 'IfNotPresent' } },
        version: '4.17.3',
        replicas: if zones == [] then s.bookie.count else s.bookie.perZone * std.length(zones),
        [if zones != [] then 'rackAwareness']: { zones: zones },
        [if isLaptop then 'jvmOptions']: { memoryOpts: ['-Xmx384m', '-XX:MaxDirectMemorySize=256m'] },
        resources: resources(s.bookie),
        storage: {
          journalVolumeClaimTemplate: claim(s.bookie.journal),
          ledgerVolumeClaimTemplate: claim(s.bookie.ledgers),
          indexVolumeClaimTemplate: claim(s.bookie.index),
        },
      },
    }),
    cluster: mixin({
      spec: when(isProduction, security(name)) {
        version: '0.13.0',
        pravega: metrics + when(!isLaptop, { controllerPodTemplate: onAmd64, segmentStorePodTemplate: onAmd64 }) {
          image: { repository: 'pravega/pravega' },
          controllerReplicas: s.controller.count,
          controllerResources: resources(s.controller),
          segmentStoreReplicas: s.store.count,
          segmentStoreResources: resources(s.store),
          [if isLaptop then 'segmentStoreJVMOptions']: ['-Xmx512m', '-XX:MaxDirectMemorySize=896m'],
          options: options,
        },
      },
    }) + { spec+: { pravega+: { sizeOptions:: options } } },
  }
