// Three size presets, each with a mixin for every kind: `cluster.new('p') + sizes.small.cluster`. They never change, because clusters run
// with them. For a new cluster, use init.libsonnet. To define another size, follow these rules:
//
//   memory     Heap plus direct memory must be at least 1 GiB below the memory limit, which leaves room for the JVM itself.
//              The segment store cache uses direct memory, so direct memory must be 1 to 2 GiB larger than the cache.
//   containers Use 1 or 2 segment containers per CPU core, summed over all segment stores. Segment stores beyond the number of
//              containers are idle. The number cannot be changed later, so choose it for the largest size the cluster may reach.
//   volumes    Journal and ledger volumes each need at least 2 x ledger size (1 GiB) x containers x replicas (3) / bookies.
//   bookies    Run at least one more bookie than the ensemble size (3), so that writes continue when one fails.
//   buckets    Use 4 retention buckets per controller; the controllers divide retention work by bucket. This number cannot be
//              changed later either.
local memory(cpu, amount) = { requests: { cpu: cpu, memory: amount }, limits: { cpu: cpu, memory: amount } };
local heap(heap, direct) = ['-Xms' + heap, '-Xmx' + heap, '-XX:MaxDirectMemorySize=' + direct];
local claim(size) = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: size } } };
local gibi(n) = '%d' % (n * 1024 * 1024 * 1024);

local immutableOptions = ['pravegaservice.container.count', 'controller.container.count', 'controller.retention.bucket.count'];
local droppedWarning =
  'warning: these options of the size preset were replaced by defaults, and cannot change after the first start: %s. ' +
  'For a new cluster, use withOptionsMixin instead of withOptions. For a running cluster, set them to the values that it has.';

local size(s) = {
  cluster: {
    spec+: { pravega+: {
      local options = if self.options == null then {} else self.options,
      local dropped = [name for name in immutableOptions if !std.objectHas(options, name)],
      assert dropped == [] || std.trace(droppedWarning % std.join(', ', dropped), true),
      controllerReplicas: s.controllers,
      controllerResources: memory(s.controller.cpu, s.controller.memory),
      controllerjvmOptions: ['-Xmx' + s.controller.heap],
      segmentStoreReplicas: s.segmentStores,
      segmentStoreResources: memory(s.segmentStore.cpu, s.segmentStore.memory),
      segmentStoreJVMOptions: heap(s.segmentStore.heap, s.segmentStore.direct),
      options+: {
        'pravegaservice.cache.size.max': gibi(s.segmentStore.cache),
        'pravegaservice.container.count': '%d' % s.containers,
        'controller.container.count': '%d' % s.containers,
        'controller.retention.bucket.count': '%d' % (4 * s.controllers),
      },
    } },
  },
  bookkeeper: {
    spec+: {
      replicas: s.bookies,
      resources: memory(s.bookie.cpu, s.bookie.memory),
      jvmOptions+: { memoryOpts: heap(s.bookie.heap, s.bookie.direct) },
      storage+: {
        journalVolumeClaimTemplate: claim(s.bookie.volume),
        ledgerVolumeClaimTemplate: claim(s.bookie.volume),
        indexVolumeClaimTemplate: claim('10Gi'),
      },
    },
  },
  zookeeper: {
    spec+: { replicas: s.members, pod+: { resources: memory(s.member.cpu, s.member.memory) }, persistence+: { spec: claim('20Gi') } },
  },
};

{
  // For evaluation and low traffic.
  small: size({
    controllers: 2,
    controller: { cpu: '500m', memory: '2Gi', heap: '1g' },
    // 1 + 2 < 4 GiB; cache 1 + 1 = direct 2 GiB. 3 stores x 1 core x 2 = 6 containers.
    segmentStores: 3,
    segmentStore: { cpu: '1', memory: '4Gi', heap: '1g', direct: '2g', cache: 1 },
    containers: 6,
    // 1 + 2 < 4 GiB; volumes of 2 x 1 x 6 x 3 / 4 = 9 GiB or more.
    bookies: 4,
    bookie: { cpu: '1', memory: '4Gi', heap: '1g', direct: '2g', volume: '20Gi' },
    members: 3,
    member: { cpu: '500m', memory: '1Gi' },
  }),

  // For production workloads.
  medium: size({
    controllers: 2,
    controller: { cpu: '2', memory: '4Gi', heap: '3g' },
    // 4 + 11 < 16 GiB; cache 9 + 2 = direct 11 GiB. 3 stores x 8 cores = 24 containers.
    segmentStores: 3,
    segmentStore: { cpu: '8', memory: '16Gi', heap: '4g', direct: '11g', cache: 9 },
    containers: 24,
    // 4 + 8 < 16 GiB; volumes of 2 x 1 x 24 x 3 / 4 = 36 GiB or more.
    bookies: 4,
    bookie: { cpu: '4', memory: '16Gi', heap: '4g', direct: '8g', volume: '100Gi' },
    members: 3,
    member: { cpu: '1', memory: '2Gi' },
  }),

  // For high traffic. For anything larger, size the cluster from your own measurements.
  large: size({
    controllers: 3,
    controller: { cpu: '4', memory: '8Gi', heap: '6g' },
    // 8 + 22 < 32 GiB; cache 20 + 2 = direct 22 GiB. 8 stores x 16 cores = 128 containers.
    segmentStores: 8,
    segmentStore: { cpu: '16', memory: '32Gi', heap: '8g', direct: '22g', cache: 20 },
    containers: 128,
    // 8 + 16 < 32 GiB; volumes of 2 x 1 x 128 x 3 / 8 = 96 GiB or more.
    bookies: 8,
    bookie: { cpu: '8', memory: '32Gi', heap: '8g', direct: '16g', volume: '500Gi' },
    members: 3,
    member: { cpu: '2', memory: '4Gi' },
  }),
}
