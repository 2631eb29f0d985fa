# What promtool runs the alerts of golden/hardened/monitoring against: three ZooKeeper members, four bookies (ensemble 3,
# write quorum 3, ack quorum 2), three segment stores, two controllers, AutoRecovery. One sample a minute.
#
# Each case changes some series of `healthy` and says which alerts fire at a time, with what labels, and what stands in
# the places of their texts. No other alert may fire then.
healthy:
  kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}: 3x180
  kube_statefulset_status_replicas_ready{namespace="streams",statefulset="bk-bookie"}: 4x180
  kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}: 3x180
  kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}: 2x180
  kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"}: 1x180
  kube_statefulset_created{namespace="streams",statefulset="zk"}: -86400x180
  kube_statefulset_created{namespace="streams",statefulset="bk-bookie"}: -86400x180
  kube_statefulset_created{namespace="streams",statefulset="pv-pravega-segment-store"}: -86400x180
  kube_deployment_created{namespace="streams",deployment="pv-pravega-controller"}: -86400x180
  kube_deployment_created{namespace="streams",deployment="bk-autorecovery"}: -86400x180
  kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="zk"}: 1x180
  kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="bk-bookie"}: 1x180
  kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-segmentstore"}: 1x180
  kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-pravega-controller"}: 1x180
  up{namespace="streams",pod="zk-0"}: 1x180
  up{namespace="streams",pod="bk-bookie-0"}: 1x180
  up{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x"}: 1x180
  up{namespace="streams",pod="pv-pravega-segment-store-0"}: 1x180
  up{namespace="streams",pod="pv-pravega-controller-6d4b75cb6d-hwj4x"}: 1x180
  container_memory_rss{namespace="streams",pod="zk-0",container="zookeeper"}: 1500000000x180
  container_memory_rss{namespace="streams",pod="bk-bookie-0",container="bookie"}: 3500000000x180
  container_memory_rss{namespace="streams",pod="pv-pravega-segment-store-0",container="pravega-segmentstore"}: 3500000000x180
  container_memory_rss{namespace="streams",pod="pv-pravega-controller-6d4b75cb6d-hwj4x",container="pravega-controller"}: 900000000x180
  kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="data-zk-0"}: 30x180
  kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim="data-zk-0"}: 100x180
  kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="ledger-bk-bookie-0"}: 30x180
  kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim="ledger-bk-bookie-0"}: 100x180
  kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="ledger-1-bk-bookie-3"}: 30x180
  kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim="ledger-1-bk-bookie-3"}: 100x180
  kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="journal-bk-bookie-0"}: 30x180
  kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim="journal-bk-bookie-0"}: 100x180
  kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="index-bk-bookie-0"}: 30x180
  kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim="index-bk-bookie-0"}: 100x180
  kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="pv-tier2",node="a"}: 30000x180
  kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim="pv-tier2",node="a"}: 100000x180
  synced_followers{namespace="streams",pod="zk-1"}: 2x180
  leader_uptime{namespace="streams",pod="zk-1"}: 0+60000x180
  follower_sync_time_count{namespace="streams",pod="zk-0"}: 1x60 2x120
  fsynctime_sum{namespace="streams",pod="zk-0"}: 0+600x180
  fsynctime_count{namespace="streams",pod="zk-0"}: 0+60x180
  outstanding_requests{namespace="streams",pod="zk-0"}: 200x180
  jvm_memory_bytes_used{namespace="streams",pod="zk-0",area="heap"}: 1000000000 900000000x180
  jvm_memory_bytes_used{namespace="streams",pod="bk-bookie-0",area="heap"}: 1000000000 900000000x180
  jvm_memory_bytes_used{namespace="streams",pod="bk-bookie-0",area="nonheap"}: 1000000000x180
  jvm_memory_used_bytes{namespace="streams",pod="pv-pravega-segment-store-0",area="heap",id="G1 Eden Space"}: 400000000x180
  jvm_memory_used_bytes{namespace="streams",pod="pv-pravega-segment-store-0",area="heap",id="G1 Old Gen"}: 500000000x180
  jvm_memory_used_bytes{namespace="streams",pod="pv-pravega-controller-6d4b75cb6d-hwj4x",area="heap",id="G1 Old Gen"}: 400000000x180
  bookie_SERVER_STATUS{namespace="streams",pod="bk-bookie-0"}: 1x180
  bookie_SERVER_STATUS{namespace="streams",pod="bk-bookie-1"}: 1x180
  bookie_SERVER_STATUS{namespace="streams",pod="bk-bookie-2"}: 1x180
  bookie_SERVER_STATUS{namespace="streams",pod="bk-bookie-3"}: 1x180
  bookie_ledger_writable_dirs{namespace="streams",pod="bk-bookie-0"}: 2x180
  replication_worker_rereplicate_count{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x",success="true"}: 5x180
  replication_worker_rereplicate_count{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x",success="false"}: 2x180
  pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="0"}: 0+30x180
  pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="1"}: 0+30x180
  pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-1",exported_container="2"}: 0+30x180
  pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x180
  pravega_segmentstore_cache_stored_size_bytes{namespace="streams",pod="pv-pravega-segment-store-0"}: 800000000x180
  pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="2",throttler="Batching"}: 21x180
  pravega_logged_errors_count{namespace="streams",pod="pv-pravega-segment-store-0",class="PendingAddOp",exception="none"}: 4x180
  # Of others, which must set off nothing.
  kube_statefulset_status_replicas_ready{namespace="other",statefulset="bk-bookie"}: 0x180
  bookie_SERVER_STATUS{namespace="other",pod="bk-bookie-9"}: 0x180
  container_memory_rss{namespace="streams",pod="bk-bookie-helper-0",container="bookie"}: 9000000000x180
  kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="ledger-bk-bookie-helper-0"}: 1x180
  kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim="ledger-bk-bookie-helper-0"}: 100x180
  kube_job_failed{namespace="streams",job_name="zk-size-report",condition="true"}: 1x180

cases:
  - name: all is well
    at: 170m

  - name: one ZooKeeper member is missing
    change: {'kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}': 3x60 2x100}
    at: 80m
    fires: {ZookeeperMissing: [{values: {$value: 2}}]}
  - name: two ZooKeeper members are missing
    change: {'kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}': 3x60 1x100}
    at: 65m
    fires: {ZookeeperNoMajority: [{values: {$value: 1}}]}
  - name: members run and none leads
    change:
      leader_uptime{namespace="streams",pod="zk-1"}: 0+60000x60 stale
      synced_followers{namespace="streams",pod="zk-1"}: 2x60 stale
    at: 65m
    fires: {ZookeeperNoLeader: [{}]}
  - name: one election follows the other
    change: {'follower_sync_time_count{namespace="streams",pod="zk-0"}': 1x60 1+1x120}
    at: 75m
    fires: {ZookeeperElections: [{labels: {pod: zk-0}, values: {'printf "%.0f" $value': 14}}]}
  - name: a member repeats one election until DNS knows the leader
    change: {'looking_count{namespace="streams",pod="zk-0"}': 1x60 8x120}
    at: 75m
    fires: {}
  - name: ZooKeeper waits for its disk
    change: {'fsynctime_sum{namespace="streams",pod="zk-0"}': 0+12000x180}
    at: 30m
    fires: {ZookeeperSlowDisk: [{labels: {pod: zk-0}, values: {'printf "%.0f" $value': 200}}]}
  - name: a first installation comes up
    change:
      kube_statefulset_created{namespace="streams",statefulset="zk"}: 0x180
      kube_statefulset_created{namespace="streams",statefulset="bk-bookie"}: 0x180
      kube_statefulset_created{namespace="streams",statefulset="pv-pravega-segment-store"}: 0x180
      kube_deployment_created{namespace="streams",deployment="pv-pravega-controller"}: 0x180
      kube_deployment_created{namespace="streams",deployment="bk-autorecovery"}: 0x180
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}: 1x180
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="bk-bookie"}: 0x180
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}: 0x180
      kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}: 0x180
      kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"}: 0x180
    at: 14m
  - name: a follower is behind
    change: {'synced_followers{namespace="streams",pod="zk-1"}': 2x60 1x100}
    at: 75m
    fires: {ZookeeperFollowersBehind: [{values: {$value: 1}}]}
  - name: ZooKeeper requests queue
    change: {'outstanding_requests{namespace="streams",pod="zk-0"}': 0x60 300x100}
    at: 70m
    fires: {ZookeeperRequestsQueue: [{labels: {pod: zk-0}, values: {$value: 300}}]}
  - name: ZooKeeper's queue is briefly empty while requests queue
    change: {'outstanding_requests{namespace="streams",pod="zk-0"}': 0x60 300x2 0 300x2 0 300x100}
    at: 70m
    fires: {ZookeeperRequestsQueue: [{labels: {pod: zk-0}, values: {$value: 300}}]}
  - name: ZooKeeper has a short burst of requests
    change: {'outstanding_requests{namespace="streams",pod="zk-0"}': 0x60 300x1 0x100}
    at: 66m
  - name: the Job that writes ZooKeeper's size failed, and an earlier one is still there
    change:
      kube_job_status_completion_time{namespace="streams",job_name="zk-size-3-4567abcd"}: 10x180
      kube_job_failed{namespace="streams",job_name="zk-size-3-0123abcd",condition="true"}: _x30 1x150
      kube_job_status_start_time{namespace="streams",job_name="zk-size-3-0123abcd"}: _x30 1800x150
    at: 100m
    fires: {ZookeeperSizeNotWritten: [{labels: {job_name: zk-size-3-0123abcd}}]}
  - name: the Job that failed was deleted
    change:
      kube_job_failed{namespace="streams",job_name="zk-size-3-0123abcd",condition="true"}: 1x10 stale
      kube_job_status_start_time{namespace="streams",job_name="zk-size-3-0123abcd"}: 10x10 stale
    at: 100m
    fires: {ZookeeperSizeNotWritten: [{labels: {job_name: zk-size-3-0123abcd}}]}
  - name: the Job that failed was run again
    change:
      kube_job_failed{namespace="streams",job_name="zk-size-3-0123abcd",condition="true"}: 1x10 stale
      kube_job_status_start_time{namespace="streams",job_name="zk-size-3-0123abcd"}: 10x10 stale
      kube_job_status_completion_time{namespace="streams",job_name="zk-size-3-0123abcd"}: _x30 1800x10 stale
    at: 100m
  - name: another Job has written the size since
    change:
      kube_job_failed{namespace="streams",job_name="zk-size-3-0123abcd",condition="true"}: 1x10 stale
      kube_job_status_start_time{namespace="streams",job_name="zk-size-3-0123abcd"}: 10x10 stale
      kube_job_status_completion_time{namespace="streams",job_name="zk-size-3-4567abcd"}: _x30 1800x10 stale
    at: 100m
  - name: a Job fails that has worked before
    change:
      kube_job_status_completion_time{namespace="streams",job_name="zk-size-3-0123abcd"}: 10x10 stale
      kube_job_failed{namespace="streams",job_name="zk-size-3-0123abcd",condition="true"}: _x30 1x10 stale
      kube_job_status_start_time{namespace="streams",job_name="zk-size-3-0123abcd"}: _x30 1800x10 stale
    at: 100m
    fires: {ZookeeperSizeNotWritten: [{labels: {job_name: zk-size-3-0123abcd}}]}
  - name: the streams Job has failed
    change:
      kube_job_failed{namespace="streams",job_name="pv-streams",condition="true"}: _x30 1x150
      kube_job_status_active{namespace="streams",job_name="pv-streams"}: 0x180
    at: 60m
    fires: {StreamsNotApplied: [{labels: {job_name: pv-streams}}]}
  - name: the streams Job of a plain apply keeps retrying
    change: {'kube_job_status_active{namespace="streams",job_name="pv-streams-0123abcd"}': _x30 1x150}
    at: 60m
    fires: {StreamsNotApplied: [{labels: {job_name: pv-streams-0123abcd}}]}
  - name: the streams Job waits for the first controller
    change: {'kube_job_status_active{namespace="streams",job_name="pv-streams-0123abcd"}': _x30 1x15 0x130}
    at: 45m

  - name: one bookie is missing, which is no harm yet
    change: {'kube_statefulset_status_replicas_ready{namespace="streams",statefulset="bk-bookie"}': 4x60 3x100}
    at: 80m
    fires: {BookieMissing: [{values: {$value: 3}}]}
  - name: two bookies are missing
    change: {'kube_statefulset_status_replicas_ready{namespace="streams",statefulset="bk-bookie"}': 4x60 2x100}
    at: 70m
    fires: {BookieNoEnsemble: [{values: {$value: 2}}]}
  - name: three bookies are missing
    change: {'kube_statefulset_status_replicas_ready{namespace="streams",statefulset="bk-bookie"}': 4x60 1x100}
    at: 70m
    fires:
      BookieNoEnsemble: [{values: {$value: 1}}]
      BookieNoAckQuorum: [{values: {$value: 1}}]
  - name: one bookie is read-only
    change: {'bookie_SERVER_STATUS{namespace="streams",pod="bk-bookie-2"}': 1x60 0x100}
    at: 70m
    fires: {BookieReadOnly: [{labels: {pod: bk-bookie-2}}]}
  - name: two bookies are read-only
    change:
      bookie_SERVER_STATUS{namespace="streams",pod="bk-bookie-2"}: 1x60 0x100
      bookie_SERVER_STATUS{namespace="streams",pod="bk-bookie-3"}: 1x60 0x100
    at: 70m
    fires:
      BookieReadOnly: [{labels: {pod: bk-bookie-2}}, {labels: {pod: bk-bookie-3}}]
      BookieTooFewWritable: [{values: {$value: 2}}]
  - name: a ledger directory takes no entries
    change: {'bookie_ledger_writable_dirs{namespace="streams",pod="bk-bookie-0"}': 2x60 1x100}
    at: 70m
    fires: {BookieLedgerDirectoryFull: [{labels: {pod: bk-bookie-0}, values: {$value: 1}}]}
  - name: ledgers lack copies
    change:
      replication_worker_rereplicate_count{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x",success="true"}: 5x60 5+1x100
    at: 85m
    fires: {BookieUnderReplicated: [{values: {'printf "%.0f" $value': 10}}]}
  - name: a new auditor has ledgers copied while bookies restart
    change:
      replication_worker_rereplicate_count{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x",success="true"}: 5x60 5+1x8 13x100
    at: 81m
  - name: ledgers cannot be copied
    change:
      replication_worker_rereplicate_count{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x",success="false"}: 2x60 2+2x100
    at: 100m
    fires:
      BookieUnderReplicated: [{values: {'printf "%.0f" $value': 20}}]
      BookieEntriesUnreadable: [{values: {'printf "%.0f" $value': 30}}]

  - name: disks fill
    change:
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="data-zk-0"}: 30x60 15x100
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="ledger-bk-bookie-0"}: 30x60 17x100
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="ledger-1-bk-bookie-3"}: 30x60 16x100
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="journal-bk-bookie-0"}: 30x60 15x100
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="index-bk-bookie-0"}: 30x60 10x100
    at: 80m
    fires:
      ZookeeperDiskFilling: [{labels: {persistentvolumeclaim: data-zk-0}, values: {'printf "%.0f" $value': 85}}]
      BookieLedgerDiskFilling:
        - {labels: {persistentvolumeclaim: ledger-bk-bookie-0}, values: {'printf "%.0f" $value': 83}}
        - {labels: {persistentvolumeclaim: ledger-1-bk-bookie-3}, values: {'printf "%.0f" $value': 84}}
      BookieJournalDiskFilling: [{labels: {persistentvolumeclaim: journal-bk-bookie-0}, values: {'printf "%.0f" $value': 85}}]
      BookieIndexDiskFilling: [{labels: {persistentvolumeclaim: index-bk-bookie-0}, values: {'printf "%.0f" $value': 90}}]
  - name: long-term storage fills
    change:
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="pv-tier2",node="a"}: 30000x60 10000x100
    at: 80m
    fires: {LongTermStorageFilling: [{labels: {persistentvolumeclaim: pv-tier2}, values: {'printf "%.0f" $value': 90}}]}
  - name: long-term storage is nearly full
    change:
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="pv-tier2",node="a"}: 30000x60 3000x100
    at: 80m
    fires:
      LongTermStorageFilling: [{labels: {persistentvolumeclaim: pv-tier2}, values: {'printf "%.0f" $value': 97}}]
      LongTermStorageFull: [{labels: {persistentvolumeclaim: pv-tier2}, values: {'printf "%.0f" $value': 97}}]
  - name: long-term storage is full tomorrow
    change:
      kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim="pv-tier2",node="a"}: 60000-50x180
    at: 120m
    fires: {LongTermStorageFullSoon: [{labels: {persistentvolumeclaim: pv-tier2}}]}

  - name: a segment store is missing
    change: {'kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}': 3x60 2x100}
    at: 80m
    fires: {SegmentStoreMissing: [{values: {$value: 2}}]}
  - name: all segment stores are missing
    change: {'kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}': 3x60 0x100}
    at: 65m
    fires: {SegmentStoreNone: [{}]}
  - name: a segment container does not run
    change:
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x60 1800x100
    at: 75m
    fires: {SegmentContainersMissing: [{values: {$value: 3}}]}
  - name: no segment container runs
    change:
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="0"}: 0+30x60 1800x100
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="1"}: 0+30x60 1800x100
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-1",exported_container="2"}: 0+30x60 1800x100
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x60 1800x100
    at: 75m
    fires: {SegmentContainersMissing: [{values: {$value: 0}}]}
  - name: the log of a segment container is disabled
    change: {'pravega_logged_errors_count{namespace="streams",pod="pv-pravega-segment-store-0",class="DurableLog",exception="DataLogDisabledException"}': _x60 1+1x100}
    at: 65m
    fires: {SegmentContainerOffline: [{labels: {pod: pv-pravega-segment-store-0}}]}
  - name: long-term storage cannot be reached
    change: {'pravega_logged_errors_count{namespace="streams",pod="pv-pravega-segment-store-0",class="StorageWriter",exception="StorageFullException"}': _x60 1+1x100}
    at: 80m
    fires: {LongTermStorageFails: [{labels: {pod: pv-pravega-segment-store-0}}]}
  - name: the storage writer hangs on a full volume, and its error counter is dropped
    change:
      pravega_logged_errors_count{namespace="streams",pod="pv-pravega-segment-store-2",class="StorageWriter",exception="StorageFullException"}: _x60 2x6 stale
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x60 1800x100
    at: 85m
    fires: {LongTermStorageFails: [{labels: {pod: pv-pravega-segment-store-2}}], SegmentContainersMissing: [{values: {$value: 3}}]}
  - name: the storage writer hangs without an error, and its container still accepts writes
    change:
      pravega_segmentstore_bookkeeper_total_write_latency_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x160
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x60 1800x100
    at: 85m
    fires: {LongTermStorageFails: [{labels: {pod: pv-pravega-segment-store-2}}], SegmentContainersMissing: [{values: {$value: 3}}]}
  - name: a container writes to the bookies and to long-term storage
    change:
      pravega_segmentstore_bookkeeper_total_write_latency_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x160
    at: 85m
  - name: the volume was full, and the container now writes on another segment store
    change:
      pravega_logged_errors_count{namespace="streams",pod="pv-pravega-segment-store-2",class="StorageWriter",exception="StorageFullException"}: _x60 2x100
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x60 1800x100
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-1",exported_container="3"}: _x61 0+30x100
    at: 85m
  - name: errors were logged during a restart, and their counters remain
    change:
      pravega_logged_errors_count{namespace="streams",pod="pv-pravega-segment-store-0",class="StorageWriter",exception="StorageMetadataException"}: _x60 1 2x100
      pravega_logged_errors_count{namespace="streams",pod="pv-pravega-segment-store-0",class="DurableLog",exception="DataLogDisabledException"}: _x60 1 2x100
    at: 80m
    fires: {}
  - name: a container moved, and its series on the old store is still there
    change:
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-2",exported_container="3"}: 0+30x60 1800x100
      pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod="pv-pravega-segment-store-1",exported_container="3"}: _x61 0+30x100
    at: 80m
  - name: appends were held back, and are no longer
    change:
      pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="2",throttler="Cache"}: _x60 100+10x5 27x100
      pravega_logged_warnings_count{namespace="streams",pod="pv-pravega-segment-store-0",class="Throttler",exception="none"}: _x60 15+30x5 165x100
    at: 100m
  - name: appends stand still
    change:
      pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="2",throttler="Cache"}: _x60 25000x100
      pravega_logged_warnings_count{namespace="streams",pod="pv-pravega-segment-store-0",class="Throttler",exception="none"}: _x60 1+2x100
    at: 80m
    fires: {SegmentStoreThrottled: [{labels: {pod: pv-pravega-segment-store-0}}]}
  - name: the throttling ended after a maximum delay, which the gauge still reports
    change:
      pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="2",throttler="Cache"}: _x60 25000x100
      pravega_logged_warnings_count{namespace="streams",pod="pv-pravega-segment-store-0",class="Throttler",exception="none"}: _x60 1x100
    at: 80m
  - name: each maximum delay is interrupted, so the gauge keeps an old value
    change:
      pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="2",throttler="Cache"}: _x60 47x100
      pravega_logged_warnings_count{namespace="streams",pod="pv-pravega-segment-store-0",class="Throttler",exception="none"}: _x60 15+30x100
    at: 80m
    fires: {SegmentStoreThrottled: [{labels: {pod: pv-pravega-segment-store-0}}]}
  - name: appends are held back
    change:
      pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod="pv-pravega-segment-store-0",exported_container="2",throttler="Cache"}: _x60 230+1x100
    at: 80m
    fires:
      SegmentStoreThrottled:
        - labels: {pod: pv-pravega-segment-store-0, exported_container: "2", throttler: Cache}
  - name: the cache is nearly full
    change: {'pravega_segmentstore_cache_stored_size_bytes{namespace="streams",pod="pv-pravega-segment-store-0"}': 0x60 900000000x100}
    at: 80m
    fires: {SegmentStoreCacheNearlyFull: [{labels: {pod: pv-pravega-segment-store-0}, values: {$value | humanize1024: 858.3Mi}}]}
  - name: a controller is missing
    change: {'kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}': 2x60 1x100}
    at: 80m
    fires: {ControllerMissing: [{values: {$value: 1}}]}
  - name: all controllers are missing
    change: {'kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}': 2x60 0x100}
    at: 65m
    fires: {ControllerNone: [{}]}
  - name: AutoRecovery is missing
    change: {'kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"}': 1x60 0x100}
    at: 80m
    fires: {AutoRecoveryMissing: [{values: {$value: 0}}]}

  - name: heaps are nearly full
    change:
      jvm_memory_bytes_used{namespace="streams",pod="zk-0",area="heap"}: 500000000x60 1000000000x100
      jvm_memory_bytes_used{namespace="streams",pod="bk-bookie-0",area="heap"}: 500000000x60 1000000000x100
      jvm_memory_used_bytes{namespace="streams",pod="pv-pravega-segment-store-0",area="heap",id="G1 Eden Space"}: 0x60 500000000x100
      jvm_memory_used_bytes{namespace="streams",pod="pv-pravega-controller-6d4b75cb6d-hwj4x",area="heap",id="G1 Old Gen"}: 0x60 500000000x100
    at: 90m
    fires:
      ZookeeperHeapNearlyFull: [{labels: {pod: zk-0}, values: {$value | humanize1024: 953.7Mi}}]
      BookieHeapNearlyFull: [{labels: {pod: bk-bookie-0}, values: {$value | humanize1024: 953.7Mi}}]
      SegmentStoreHeapNearlyFull: [{labels: {pod: pv-pravega-segment-store-0}, values: {$value | humanize1024: 953.7Mi}}]
      ControllerHeapNearlyFull: [{labels: {pod: pv-pravega-controller-6d4b75cb6d-hwj4x}, values: {$value | humanize1024: 476.8Mi}}]
  - name: heaps that a collection empties
    change:
      jvm_memory_bytes_used{namespace="streams",pod="bk-bookie-0",area="heap"}: 1000000000x83 500000000 1000000000x90
    at: 90m
  - name: containers restart repeatedly, or only twice, or did so long ago
    change:
      kube_pod_container_status_restarts_total{namespace="streams",pod="zk-0",container="zookeeper"}: 0x70 1x5 2x5 3x100
      kube_pod_container_status_restarts_total{namespace="streams",pod="zk-1",container="zookeeper"}: 0x70 1x5 2x100
      kube_pod_container_status_restarts_total{namespace="streams",pod="zk-2",container="zookeeper"}: 0 1 2 3x180
      kube_pod_container_status_restarts_total{namespace="streams",pod="bk-bookie-0",container="bookie"}: 0x70 1x5 2x5 3x100
      kube_pod_container_status_restarts_total{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x",container="autorecovery"}: 0x70 1 2 3x100
      kube_pod_container_status_restarts_total{namespace="streams",pod="pv-pravega-segment-store-0",container="pravega-segmentstore"}: 9x70 10 11 12 13x100
      kube_pod_container_status_restarts_total{namespace="streams",pod="pv-pravega-controller-6d4b75cb6d-hwj4x",container="pravega-controller"}: 0x70 1 2 3x100
    at: 90m
    fires:
      ZookeeperRestarting: [{labels: {pod: zk-0}, values: {$value: 3}}]
      BookieRestarting: [{labels: {pod: bk-bookie-0}, values: {$value: 3}}]
      AutoRecoveryRestarting: [{labels: {pod: bk-autorecovery-6d4b75cb6d-hwj4x}, values: {$value: 3}}]
      SegmentStoreRestarting: [{labels: {pod: pv-pravega-segment-store-0}, values: {$value: 4}}]
      ControllerRestarting: [{labels: {pod: pv-pravega-controller-6d4b75cb6d-hwj4x}, values: {$value: 3}}]
  - name: containers are near their limits
    change:
      container_memory_rss{namespace="streams",pod="zk-0",container="zookeeper"}: 2000000000x180
      container_memory_rss{namespace="streams",pod="bk-bookie-0",container="bookie"}: 4000000000x180
      container_memory_rss{namespace="streams",pod="pv-pravega-segment-store-0",container="pravega-segmentstore"}: 4000000000x180
      container_memory_rss{namespace="streams",pod="pv-pravega-controller-6d4b75cb6d-hwj4x",container="pravega-controller"}: 1000000000x180
    at: 30m
    fires:
      ZookeeperMemoryNearLimit: [{labels: {pod: zk-0}, values: {$value | humanize1024: 1.863Gi}}]
      BookieMemoryNearLimit: [{labels: {pod: bk-bookie-0}, values: {$value | humanize1024: 3.725Gi}}]
      SegmentStoreMemoryNearLimit: [{labels: {pod: pv-pravega-segment-store-0}, values: {$value | humanize1024: 3.725Gi}}]
      ControllerMemoryNearLimit: [{labels: {pod: pv-pravega-controller-6d4b75cb6d-hwj4x}, values: {$value | humanize1024: 953.7Mi}}]
  - name: budgets refuse evictions
    change:
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="zk"}: 1x60 0x120
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="bk-bookie"}: 1x60 0x120
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-segmentstore"}: 1x60 0x120
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-pravega-controller"}: 1x60 0x120
    at: 130m
    fires:
      ZookeeperDrainBlocked: [{labels: {poddisruptionbudget: zk}}]
      BookieDrainBlocked: [{labels: {poddisruptionbudget: bk-bookie}}]
      SegmentStoreDrainBlocked: [{labels: {poddisruptionbudget: pv-segmentstore}}]
      ControllerDrainBlocked: [{labels: {poddisruptionbudget: pv-pravega-controller}}]
  - name: the workloads are deleted for a backup
    change:
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}: 3x10 stale
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="bk-bookie"}: 4x10 stale
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}: 3x10 stale
      kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}: 2x10 stale
      kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"}: 1x10 stale
    at: 15m
    fires:
      ZookeeperNoMajority: [{values: {$value: 0}}]
      BookieNoEnsemble: [{values: {$value: 0}}]
      BookieNoAckQuorum: [{values: {$value: 0}}]
      SegmentStoreNone: [{}]
      ControllerNone: [{}]
  - name: kube-state-metrics is gone
    change:
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}: 3x10 stale
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="bk-bookie"}: 4x10 stale
      kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}: 3x10 stale
      kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}: 2x10 stale
      kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"}: 1x10 stale
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="zk"}: 1x10 stale
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="bk-bookie"}: 1x10 stale
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-segmentstore"}: 1x10 stale
      kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-pravega-controller"}: 1x10 stale
    at: 40m
    fires:
      ZookeeperUnknown: [{labels: {statefulset: zk}}]
      BookieUnknown: [{}]
      AutoRecoveryUnknown: [{labels: {deployment: bk-autorecovery}}]
      SegmentStoreUnknown: [{labels: {statefulset: pv-pravega-segment-store}}]
      ControllerUnknown: [{labels: {deployment: pv-pravega-controller}}]
  - name: Prometheus cannot scrape the pods
    change:
      up{namespace="streams",pod="zk-0"}: 0x180
      up{namespace="streams",pod="bk-bookie-0"}: 0x180
      up{namespace="streams",pod="bk-autorecovery-6d4b75cb6d-hwj4x"}: 0x180
      up{namespace="streams",pod="pv-pravega-segment-store-0"}: 1x10 stale
      up{namespace="streams",pod="pv-pravega-controller-6d4b75cb6d-hwj4x"}: 1x10 stale
    at: 40m
    fires:
      ZookeeperUnscraped: [{}]
      BookieUnscraped: [{}]
      AutoRecoveryUnscraped: [{}]
      SegmentStoreUnscraped: [{}]
      ControllerUnscraped: [{}]
