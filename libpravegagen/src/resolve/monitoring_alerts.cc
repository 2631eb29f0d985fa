// Alerts: expression, how long it must hold, and what a person is told, with the arithmetic. Metrics of the servers
// were read in their sources: ZooKeeper 3.6.3 (ZooKeeperServer, Leader: registerMetrics; PrometheusMetricsProvider),
// BookKeeper 4.14.1 (BookKeeperServerStats, ReplicationStats, server/Main for the scope "replication"), Pravega 0.13.0
// (MetricsNames) as micrometer-registry-prometheus 1.3.7 writes them: a timer's name ends with _seconds, its value was
// milliseconds. kube_… is kube-state-metrics 2, kubelet_… the kubelet, container_… its cAdvisor.
//
// Pravega has a label "container" of its own; beside the one of a PodMonitor it is called exported_container.
#include "resolve/monitoring_tables.h"

namespace pvg::monitoring {

namespace {

constexpr std::string_view kCritical = "critical";
constexpr std::string_view kWarning = "warning";
constexpr std::string_view kInfo = "info";

#define PVG_CERTIFICATE_TIME(event) \
  "certmanager_certificate_" event \
  "_timestamp_seconds{name=\"[[certificate]]\",namespace=\"[[namespace]]\"} or " \
  "certmanager_certificate_" event "_timestamp_seconds{name=\"[[certificate]]\",exported_namespace=\"[[namespace]]\"}"

// Memory is the resident set: the working set also counts pages of files, of which servers with a journal have many,
// and which the kernel takes back.
constexpr AlertRow kCommon[] = {
    {"[[Component]]Missing", "sum([[ready]]) < [[replicas]]", "15m", kWarning, "Some [[subject]] are not ready",
     "Only {{ $value }} of [[replicas]] pods are ready. [[meaning]]"},
    {"[[Component]]Unknown", "absent([[ready]])", "15m", kWarning, "kube-state-metrics reports no data for the [[subject]]",
     "The metric [[ready]] is absent, so the alerts for missing pods cannot fire. Check that the workload exists and that Prometheus "
     "scrapes kube-state-metrics."},
    {"[[Component]]Unscraped", "absent(up{[[series]]} == 1)", "15m", kWarning, "Prometheus is not scraping the [[subject]]",
     "No target that matches up{[[series]]} is up, so the alerts on these pods' metrics cannot fire. Check that the Prometheus resource "
     "selects the PodMonitor and that Prometheus can connect to the pods."},
    {"[[Component]]MemoryNearLimit", "max by (pod) (container_memory_rss{[[container]]}) > [[memory_warning_bytes]]", "10m", kWarning,
     "{{ $labels.pod }} is near its memory limit",
     "The container uses {{ $value | humanize1024 }}B of resident memory, more than [[nearly]]% of its [[memory_limit]] limit. It will be "
     "OOM-killed if it reaches the limit."},
    {"[[Component]]Restarting", "max by (pod) (changes(kube_pod_container_status_restarts_total{[[container]]}[1h])) >= 3", "1m", kWarning,
     "{{ $labels.pod }} restarts repeatedly",
     "The server's container has restarted {{ $value }} times in an hour. Run `pravegagen status` to see why it last exited."},
    {"[[Component]]DrainBlocked", "kube_poddisruptionbudget_status_pod_disruptions_allowed{[[budget]]} == 0", "1h", kInfo,
     "The PodDisruptionBudget for the [[subject]] blocks node drains",
     "PodDisruptionBudget [[budget_name]] (maxUnavailable: [[allowed]]) has allowed no evictions for an hour. Nodes that run its ready "
     "pods cannot be drained. Check whether some of its pods are unavailable."},
    // Prometheus renames cert-manager's label "namespace" to "exported_namespace" unless it honors the labels of the target.
    {"[[Component]]CertificateExpiring",
     "max(" PVG_CERTIFICATE_TIME("expiration") ") - time() and max(" PVG_CERTIFICATE_TIME("renewal") ") > 0 < time()", "15m", kWarning,
     "The certificate of the [[subject]] was not renewed",
     "cert-manager has not renewed Certificate [[certificate]] on schedule. The remaining lifetime is {{ $value | humanizeDuration }}. "
     "After that, TLS connections fail. Run `kubectl describe certificate [[certificate]]` to find the cause."},
    {"[[Component]]CertificateNotLoaded",
     "max by (pod) (kube_pod_container_state_started{[[restarting]]}) < scalar(max(" PVG_CERTIFICATE_TIME("not_before") "))", "1h",
     kWarning, "{{ $labels.pod }} still uses its previous certificate",
     "Certificate [[certificate]] was renewed more than an hour ago, but this server has not restarted to load it. It waits while other "
     "replicas are unavailable. Restore them, or restart the pod before the previous certificate expires."},
};

#undef PVG_CERTIFICATE_TIME

constexpr AlertRow kZookeeper[] = {
    {"ZookeeperNoMajority", "[[ready_count]] < [[majority]] [[unless_new]]", "1m", kCritical, "ZooKeeper [[cluster]] has no quorum",
     "Only {{ $value }} of [[replicas]] members are ready, and a quorum needs [[majority]]. Without a quorum, bookies cannot register, no "
     "ledger can be created, and segment stores shut down their segment containers. If volumes of the members are lost, follow the page "
     "\"Disaster recovery\" of the pravegagen manual."},
    // Only who leads has this gauge, and a member without a majority says that it is well.
    {"ZookeeperNoLeader", "sum(up{[[series]]}) > 0 unless on() leader_uptime{[[series]]} [[unless_new]]", "2m", kCritical,
     "ZooKeeper [[cluster]] has no leader",
     "ZooKeeper members are running but have not elected a leader, so all writes to ZooKeeper fail. Check that the members can connect to "
     "each other on the quorum and leader election ports."},
    // Only completed elections count. A member repeats its election every four seconds while DNS has cached the absence of a new leader.
    {"ZookeeperElections", "max by (pod) (increase(follower_sync_time_count{[[series]]}[1h])) > 5", "", kWarning,
     "ZooKeeper [[cluster]] has frequent leader elections",
     "{{ $labels.pod }} rejoined a leader {{ printf \"%.0f\" $value }} times in the last hour. ZooKeeper accepts no writes during an "
     "election. Common causes are slow disks, long JVM pauses and network problems between the members."},
    {"ZookeeperSlowDisk", "max by (pod) (rate(fsynctime_sum{[[series]]}[5m]) / rate(fsynctime_count{[[series]]}[5m])) > 100", "15m",
     kWarning, "The disk of {{ $labels.pod }} is slow",
     "An fsync of the transaction log takes {{ printf \"%.0f\" $value }} ms on average. This delays every write to ZooKeeper."},
    {"ZookeeperFollowersBehind", "max(synced_followers{[[series]]}) < [[followers]]", "10m", kWarning,
     "Some members of ZooKeeper [[cluster]] are not in sync with the leader",
     "The leader has {{ $value }} synced followers. An ensemble of [[replicas]] members should have [[followers]]."},
    {"ZookeeperRequestsQueue", "max by (pod) (max_over_time(outstanding_requests{[[series]]}[2m])) > [[outstanding_limit]] / 2", "5m",
     kWarning, "Requests are queuing on {{ $labels.pod }}",
     "Up to {{ $value }} requests are queued, more than half of this member's share of globalOutstandingLimit ([[outstanding_limit]]). At "
     "that "
     "limit the member stops reading client requests. The usual cause is a slow disk: check the fsynctime metric."},
    {"ZookeeperHeapNearlyFull",
     "max by (pod) (min_over_time(jvm_memory_bytes_used{[[series]],area=\"heap\"}[15m])) > [[heap_warning_bytes]]", "", kWarning,
     "The JVM heap of {{ $labels.pod }} is nearly full",
     "Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than [[nearly]]% of the [[heap]] maximum. The JVM may "
     "run out of memory."},
    {"ZookeeperDiskFilling",
     "100 * (1 - kubelet_volume_stats_available_bytes{[[data_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[data_claims]]}) > 80",
     "15m", kWarning, "PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up",
     "{{ printf \"%.0f\" $value }}% of [[data_size]] is used. A ZooKeeper member exits when its disk is full, and the ensemble loses its "
     "quorum if more than [[spare]] of its [[replicas]] members are down."},
    {"ZookeeperSizeNotWritten",
     // One that has failed began after the last one that was completed; both may have been deleted since.
     "max by (job_name) (max_over_time(kube_job_failed{[[size_jobs]],condition=\"true\"}[1d])) > 0 and "
     "max by (job_name) (max_over_time(kube_job_status_start_time{[[size_jobs]]}[1d])) > "
     "scalar(max(max_over_time(kube_job_status_completion_time{[[size_jobs]]}[1d])) or vector(0))",
     "", kWarning, "The Job that records the size of ZooKeeper [[cluster]] failed",
     "Job {{ $labels.job_name }} failed to store the number of members in ZooKeeper. A stopping member reads this number to decide whether "
     "to leave the ensemble. Do not scale ZooKeeper until the Job has succeeded."},
};

constexpr AlertRow kBookie[] = {
    {"BookieNoEnsemble", "[[ready_count]] < [[ensemble]] [[unless_new]]", "2m", kCritical,
     "BookKeeper [[cluster]] has too few bookies to create ledgers",
     "Only {{ $value }} of [[replicas]] bookies are ready. A new ledger needs [[ensemble]] (the ensemble size), so at most [[spare]] may "
     "be down. Segment stores stop writing as soon as they need a new ledger or another bookie fails."},
    {"BookieNoWriteQuorum", "[[ready_count]] < [[copies_alert]] [[unless_new]]", "2m", kCritical,
     "BookKeeper [[cluster]] has fewer bookies than the write quorum",
     "Only {{ $value }} of [[replicas]] bookies are ready. Each entry is stored on [[write_quorum]] bookies (the write quorum), so lost "
     "replicas cannot be restored."},
    {"BookieNoAckQuorum", "[[ready_count]] < [[acknowledge_alert]] [[unless_new]]", "2m", kCritical,
     "BookKeeper [[cluster]] has fewer bookies than the ack quorum",
     "Only {{ $value }} of [[replicas]] bookies are ready. A write succeeds when [[ack_quorum]] of its [[write_quorum]] replicas are "
     "stored (the ack quorum), so all writes fail."},
    {"BookieTooFewWritable", "sum(bookie_SERVER_STATUS{[[series]]} == bool 1) < [[ensemble]] [[unless_new]]", "2m", kCritical,
     "BookKeeper [[cluster]] has too few writable bookies",
     "Only {{ $value }} of [[replicas]] bookies are writable. A new ledger needs [[ensemble]] (the ensemble size), so segment stores "
     "cannot create ledgers."},
    {"BookieReadOnly", "max by (pod) (bookie_SERVER_STATUS{[[series]]}) == 0", "5m", kWarning, "{{ $labels.pod }} is read-only",
     "The bookie rejects writes. The usual cause is a full disk: a bookie stops writing to a directory that is [[read_only_percent]]% "
     "full."},
    {"BookieLedgerDirectoryFull", "min by (pod) (bookie_ledger_writable_dirs{[[series]]}) < [[ledger_directories]]", "5m", kWarning,
     "A ledger directory of {{ $labels.pod }} is full",
     "Only {{ $value }} of [[ledger_directories]] ledger directories are writable. The bookie stops writing to a directory that is "
     "[[read_only_percent]]% full, and becomes read-only when all of them are."},
    {"BookieLedgerDiskFilling",
     "100 * (1 - kubelet_volume_stats_available_bytes{[[ledger_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[ledger_claims]]}) > [[disk_warning_percent]]",
     "15m", kWarning, "PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up",
     "{{ printf \"%.0f\" $value }}% of [[ledger_size]] is used. The bookie stops writing to this ledger volume at [[read_only_percent]]%. "
     "Ledgers are deleted only after their data has moved to long-term storage, so check that long-term storage accepts writes."},
    {"BookieIndexDiskFilling",
     "100 * (1 - kubelet_volume_stats_available_bytes{[[index_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[index_claims]]}) > [[disk_warning_percent]]",
     "15m", kWarning, "PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up",
     "{{ printf \"%.0f\" $value }}% of [[index_size]] is used. The bookie becomes read-only when this index volume reaches "
     "[[read_only_percent]]%."},
    {"BookieJournalDiskFilling",
     "100 * (1 - kubelet_volume_stats_available_bytes{[[journal_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[journal_claims]]}) > 80",
     "15m", kWarning, "PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up",
     "{{ printf \"%.0f\" $value }}% of [[journal_size]] is used. BookKeeper does not monitor free space on the journal volume, and the "
     "bookie exits when it is full."},
    // Workers try as long as the auditor's list has a ledger on it, each ledger once in five minutes at least. A new auditor does not
    // wait for lostBookieRecoveryDelay, so a rolling restart has them try for a while.
    {"BookieUnderReplicated", "sum(increase([[recovery_prefix]]replication_worker_rereplicate_count{[[auditor]]}[10m])) > 0", "20m",
     kWarning, "BookKeeper [[cluster]] has under-replicated ledgers",
     "Auto-recovery made {{ printf \"%.0f\" $value }} attempts to re-replicate ledgers in the last 10 minutes. Do not remove a bookie "
     "until `bookkeeper shell listunderreplicated` lists no ledgers."},
    {"BookieEntriesUnreadable",
     "sum(increase([[recovery_prefix]]replication_worker_rereplicate_count{[[auditor]],success=\"false\"}[15m])) > 0 unless "
     "sum(increase([[recovery_prefix]]replication_worker_rereplicate_count{[[auditor]],success=\"true\"}[15m])) > 0",
     "30m", kCritical, "BookKeeper [[cluster]] cannot re-replicate ledgers",
     "All {{ printf \"%.0f\" $value }} attempts to re-replicate ledgers in the last 15 minutes failed. Restore any missing bookies with "
     "their volumes, because they may have the only replica. If all bookies are up, add a bookie."},
    {"BookieHeapNearlyFull", "max by (pod) (min_over_time(jvm_memory_bytes_used{[[series]],area=\"heap\"}[15m])) > [[heap_warning_bytes]]",
     "", kWarning, "The JVM heap of {{ $labels.pod }} is nearly full",
     "Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than [[nearly]]% of the [[heap]] maximum. The JVM may "
     "run out of memory."},
};

constexpr AlertRow kSegmentStore[] = {
    {"SegmentStoreNone", "[[ready_count]] < 1 [[unless_new]]", "2m", kCritical, "Pravega [[cluster]] has no ready segment store",
     "None of the [[replicas]] segment stores is ready, so clients cannot read or write."},
    // One that runs looks every few seconds for what to write to long-term storage. Others have their series too.
    {"SegmentContainersMissing",
     "(count(count by (exported_container) "
     "(increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{[[series]]}[5m]) > 0)) or "
     "0 * sum(up{[[series]]} == 1)) < [[containers]] [[unless_new]]",
     "5m", kCritical, "Some segment containers of Pravega [[cluster]] are not running",
     "Only {{ $value }} of [[containers]] segment containers are running. Clients cannot read or write the segments that belong to the "
     "other containers."},
    // Pravega keeps reporting the counter of an old error, so the next two alerts require new errors. A segment store retries an offline
    // container, and a write to unresponsive storage, once a minute.
    {"SegmentContainerOffline",
     "max by (pod) (changes(pravega_logged_errors_count{[[series]],exception=\"DataLogDisabledException\"}[5m])) > 0", "1m", kCritical,
     "A segment container of Pravega [[cluster]] is offline",
     "Clients cannot read or write the container's segments, because its BookKeeper log is disabled. Either an administrator disabled the "
     "log, or Pravega could not read it. Check the logs of {{ $labels.pod }} for the cause, and follow the page \"Disaster recovery\" "
     "of the pravegagen manual."},
    // With a full volume, the storage writer logs a few errors and then hangs, and Pravega later drops their counter. The label "instance"
    // keeps those errors from counting against the pod's replacement. On storage that does not respond, the writer hangs without an error
    // while its container still writes to the bookies.
    {"LongTermStorageFails",
     "max by (pod) (changes(pravega_logged_errors_count{[[series]],class=\"StorageWriter\"}[5m]) > 0 or "
     "(increase(pravega_segmentstore_bookkeeper_total_write_latency_ms_seconds_count{[[series]]}[5m]) > 0 and on (pod, exported_container) "
     "increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{[[series]]}[5m]) == 0) or "
     "max_over_time(pravega_logged_errors_count{[[series]],class=\"StorageWriter\",exception=\"StorageFullException\"}[6h]) "
     "and on (pod, instance) (pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{[[series]]} "
     "unless on (exported_container) "
     "increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{[[series]]}[5m]) > 0)) > 0",
     "15m", kCritical, "Pravega [[cluster]] cannot write to long-term storage",
     "{{ $labels.pod }} has been failing to write to long-term storage for 15 minutes. Check its logs for the cause. Data accumulates on "
     "the bookies, so writes will be throttled and will eventually stop."},
    // Batching is no throttling: it tells how long the last write took, also when nothing is written.
    {"SegmentStoreThrottled",
     // The gauge keeps its last value when the throttling ends, even the maximum, so only a change counts. The gauge does not change
     // between maximum delays either, but Pravega logs a warning for each of those.
     "max by (pod, exported_container, throttler) "
     "(pravega_segmentstore_container_operation_processor_delay_ms{[[series]],throttler!=\"Batching\"} and "
     "changes(pravega_segmentstore_container_operation_processor_delay_ms{[[series]],throttler!=\"Batching\"}[5m]) > 0 or "
     "changes(pravega_logged_warnings_count{[[series]],class=\"Throttler\"}[5m])) > 0",
     "15m", kWarning, "{{ $labels.pod }} is throttling writes",
     "{{ $labels.pod }} has been delaying writes for 15 minutes. Long-term storage or the bookies are too slow for the current write "
     "rate."},
    {"SegmentStoreCacheNearlyFull", "max by (pod) (pravega_segmentstore_cache_stored_size_bytes{[[series]]}) > [[cache_warning_bytes]]",
     "15m", kWarning, "The cache of {{ $labels.pod }} is nearly full",
     "The cache holds {{ $value | humanize1024 }}B. Writes are throttled above [[cache_percent]]% of its [[cache]] capacity. Data cannot "
     "be evicted from the cache until it has been written to long-term storage."},
    {"SegmentStoreHeapNearlyFull",
     "max by (pod) (min_over_time(sum by (pod) (jvm_memory_used_bytes{[[series]],area=\"heap\"})[15m:1m])) > "
     "[[heap_warning_bytes]]",
     "", kWarning, "The JVM heap of {{ $labels.pod }} is nearly full",
     "Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than [[nearly]]% of the [[heap]] maximum. The JVM may "
     "run out of memory."},
    {"LongTermStorageFilling",
     "max by (persistentvolumeclaim) (100 * (1 - kubelet_volume_stats_available_bytes{[[storage_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[storage_claims]]})) > 85",
     "15m", kWarning, "The long-term storage of Pravega [[cluster]] is filling up",
     "{{ printf \"%.0f\" $value }}% of [[storage_size]] is used (PersistentVolumeClaim [[storage_claim]]). When the volume is full, data "
     "accumulates on the bookies until they are full too. Expand the volume or shorten the retention of your streams."},
    {"LongTermStorageFull",
     "max by (persistentvolumeclaim) (100 * (1 - kubelet_volume_stats_available_bytes{[[storage_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[storage_claims]]})) > 95",
     "5m", kCritical, "The long-term storage of Pravega [[cluster]] is nearly full",
     "{{ printf \"%.0f\" $value }}% of [[storage_size]] is used (PersistentVolumeClaim [[storage_claim]]). When the volume is full, data "
     "accumulates on the bookies, so writes will be throttled and will eventually stop."},
    {"LongTermStorageFullSoon",
     "max by (persistentvolumeclaim) (predict_linear(kubelet_volume_stats_available_bytes{[[storage_claims]]}[6h], "
     "86400)) < 0",
     "1h", kWarning, "The long-term storage of Pravega [[cluster]] will be full within a day",
     "At the growth rate of the last 6 hours, PersistentVolumeClaim [[storage_claim]] will use all of [[storage_size]] within 24 hours."},
};

constexpr AlertRow kController[] = {
    {"ControllerNone", "[[ready_count]] < 1 [[unless_new]]", "2m", kCritical, "Pravega [[cluster]] has no ready controller",
     "None of the [[replicas]] controllers is ready, so clients cannot locate segments, and streams cannot be created or scaled."},
    // The Job of a plain apply never fails, because it retries. A healthy Job waits up to 15 minutes for a controller.
    {"StreamsNotApplied",
     "max by (job_name) (kube_job_failed{[[streams_jobs]],condition=\"true\"} or kube_job_status_active{[[streams_jobs]]}) > 0", "20m",
     kWarning, "The declared streams of Pravega [[cluster]] are not applied",
     "Job {{ $labels.job_name }} has failed or is still retrying, so scopes and streams can be missing or have other policies than the "
     "input. Run `pravegagen status` to see the reason."},
    {"ControllerHeapNearlyFull",
     "max by (pod) (min_over_time(sum by (pod) (jvm_memory_used_bytes{[[series]],area=\"heap\"})[15m:1m])) > "
     "[[heap_warning_bytes]]",
     "", kWarning, "The JVM heap of {{ $labels.pod }} is nearly full",
     "Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than [[nearly]]% of the [[heap]] maximum. The JVM may "
     "run out of memory."},
};

}  // namespace

std::span<const AlertRow> zookeeper_alerts() { return kZookeeper; }
std::span<const AlertRow> bookie_alerts() { return kBookie; }
std::span<const AlertRow> segment_store_alerts() { return kSegmentStore; }
std::span<const AlertRow> controller_alerts() { return kController; }
std::span<const AlertRow> common_alerts() { return kCommon; }

}  // namespace pvg::monitoring
