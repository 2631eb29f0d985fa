// The panels of the dashboard: one row of panels for each component, what all components have at its end. The sources
// of the metrics are named in monitoring_alerts.cc. Lines at a constant height are what the resources say.
#include "resolve/monitoring_tables.h"

namespace pvg::monitoring {

namespace {

constexpr std::string_view kPod = "{{pod}}";

constexpr PanelRow kZookeeperPanels[] = {
    {"Ready members", "short", "sum([[ready]])", "ready"},
    {"", "", "vector([[majority]])", "quorum"},
    {"", "", "vector([[replicas]])", "desired"},
    {"Synced followers", "short", "max(synced_followers{[[series]]})", "synced"},
    {"Outstanding requests", "short", "max by (pod) (outstanding_requests{[[series]]})", kPod},
    {"", "", "vector([[outstanding_limit]])", "limit"},
    {"Update latency, 99th percentile", "ms", "max by (pod) (updatelatency{[[series]],quantile=\"0.99\"})", kPod},
    {"Fsync latency, median", "ms", "max by (pod) (fsynctime{[[series]],quantile=\"0.5\"})", kPod},
    {"Connections", "short", "max by (pod) (num_alive_connections{[[series]]})", kPod},
    {"Znodes and watches", "short", "max(znode_count{[[series]]})", "znodes"},
    {"", "", "max(ephemerals_count{[[series]]})", "ephemeral znodes"},
    {"", "", "sum(watch_count{[[series]]})", "watches"},
    {"Data size", "bytes", "max(approximate_data_size{[[series]]})", "data"},
    {"Data volume usage", "percentunit",
     "1 - kubelet_volume_stats_available_bytes{[[data_claims]]} / kubelet_volume_stats_capacity_bytes{[[data_claims]]}",
     "{{persistentvolumeclaim}}"},
    {"JVM heap usage", "bytes", "max by (pod) (jvm_memory_bytes_used{[[series]],area=\"heap\"})", kPod},
};

constexpr PanelRow kBookiePanels[] = {
    {"Ready bookies", "short", "sum([[ready]])", "ready"},
    {"", "", "vector([[ensemble]])", "ensemble size"},
    {"", "", "vector([[replicas]])", "desired"},
    {"Writable bookies", "short", "sum(bookie_SERVER_STATUS{[[series]]} == bool 1)", "writable"},
    {"", "", "vector([[ensemble]])", "ensemble size"},
    {"Entry writes", "ops", "sum by (pod) (rate(bookkeeper_server_ADD_ENTRY_REQUEST_count{[[series]],success=\"true\"}[$__rate_interval]))",
     kPod},
    {"Failed entry writes", "ops",
     "sum by (pod) (rate(bookkeeper_server_ADD_ENTRY_REQUEST_count{[[series]],success=\"false\"}[$__rate_interval]))", kPod},
    {"Entry write latency, 99th percentile", "ms",
     "max by (pod) (bookkeeper_server_ADD_ENTRY_REQUEST{[[series]],success=\"true\",quantile=\"0.99\"})", kPod},
    {"Entry read latency, 99th percentile", "ms",
     "max by (pod) (bookkeeper_server_READ_ENTRY_REQUEST{[[series]],success=\"true\",quantile=\"0.99\"})", kPod},
    {"Journal fsync latency, 99th percentile", "ms",
     "max by (pod) (bookie_journal_JOURNAL_SYNC{[[series]],success=\"true\",quantile=\"0.99\"})", kPod},
    {"Journal queue length", "short", "max by (pod) (bookie_journal_JOURNAL_QUEUE_SIZE{[[series]]})", kPod},
    {"Write throughput", "Bps", "sum by (pod) (rate(bookie_WRITE_BYTES{[[series]]}[$__rate_interval]))", kPod},
    {"Read throughput", "Bps", "sum by (pod) (rate(bookie_READ_BYTES{[[series]]}[$__rate_interval]))", kPod},
    {"Under-replicated ledgers found in the last hour", "short",
     "sum(increase([[recovery_prefix]]auditor_NUM_UNDER_REPLICATED_LEDGERS_sum{[[auditor]],success=\"true\"}[1h]))", "ledgers"},
    {"Ledger volume usage", "percentunit",
     "1 - kubelet_volume_stats_available_bytes{[[ledger_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[ledger_claims]]}",
     "{{persistentvolumeclaim}}"},
    {"", "", "vector([[read_only_percent]] / 100)", "read-only threshold"},
    {"Journal volume usage", "percentunit",
     "1 - kubelet_volume_stats_available_bytes{[[journal_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[journal_claims]]}",
     "{{persistentvolumeclaim}}"},
    {"Index volume usage", "percentunit",
     "1 - kubelet_volume_stats_available_bytes{[[index_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[index_claims]]}",
     "{{persistentvolumeclaim}}"},
    {"JVM heap usage", "bytes", "max by (pod) (jvm_memory_bytes_used{[[series]],area=\"heap\"})", kPod},
};

constexpr PanelRow kSegmentStorePanels[] = {
    {"Ready segment stores", "short", "sum([[ready]])", "ready"},
    {"", "", "vector([[replicas]])", "desired"},
    {"Segment containers", "short",
     "count by (pod) (count by (pod, exported_container) "
     "(increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{[[series]]}[$__rate_interval]) > 0))",
     kPod},
    {"", "", "vector([[containers]])", "total"},
    {"Write throughput", "Bps", "sum by (pod) (rate(pravega_segmentstore_segment_write_bytes_global_total{[[series]]}[$__rate_interval]))",
     kPod},
    {"Events written", "ops", "sum by (pod) (rate(pravega_segmentstore_segment_write_events_global_total{[[series]]}[$__rate_interval]))",
     kPod},
    {"Read throughput", "Bps", "sum by (pod) (rate(pravega_segmentstore_segment_read_bytes_global_total{[[series]]}[$__rate_interval]))",
     kPod},
    {"Write latency, 99th percentile", "s",
     "max by (pod) (pravega_segmentstore_segment_write_latency_ms_seconds{[[series]],quantile=\"0.99\"})", kPod},
    {"Read latency, 99th percentile", "s",
     "max by (pod) (pravega_segmentstore_segment_read_latency_ms_seconds{[[series]],quantile=\"0.99\"})", kPod},
    {"BookKeeper write latency, 99th percentile", "s",
     "max by (pod) (pravega_segmentstore_bookkeeper_write_latency_ms_seconds{[[series]],quantile=\"0.99\"})", kPod},
    {"Most recent write throttling delay", "ms",
     "max by (pod, throttler) (pravega_segmentstore_container_operation_processor_delay_ms{[[series]]})", "{{pod}} {{throttler}}"},
    {"Cache usage", "bytes", "max by (pod) (pravega_segmentstore_cache_stored_size_bytes{[[series]]})", kPod},
    {"", "", "vector([[cache_warning_bytes]])", "throttling threshold"},
    {"Long-term storage write throughput", "Bps",
     "sum by (pod) (rate(pravega_segmentstore_storage_slts_write_bytes_total{[[series]]}[$__rate_interval]))", kPod},
    {"Long-term storage write latency, 99th percentile", "s",
     "max by (pod) (pravega_segmentstore_storage_slts_write_latency_ms_seconds{[[series]],quantile=\"0.99\"})", kPod},
    {"Long-term storage usage", "percentunit",
     "max by (persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes{[[storage_claims]]} / "
     "kubelet_volume_stats_capacity_bytes{[[storage_claims]]})",
     "{{persistentvolumeclaim}}"},
    {"JVM heap usage", "bytes", "sum by (pod) (jvm_memory_used_bytes{[[series]],area=\"heap\"})", kPod},
    {"Direct memory usage", "bytes", "max by (pod) (jvm_buffer_memory_used_bytes{[[series]],id=\"direct\"})", kPod},
    {"Logged errors", "ops", "sum by (pod) (rate(pravega_logged_errors_count{[[series]]}[$__rate_interval]))", kPod},
};

constexpr PanelRow kControllerPanels[] = {
    {"Ready controllers", "short", "sum([[ready]])", "ready"},
    {"", "", "vector([[replicas]])", "desired"},
    {"Streams created", "ops", "sum(rate(pravega_controller_stream_created_latency_ms_seconds_count{[[series]]}[$__rate_interval]))",
     "streams"},
    {"Transactions", "ops", "sum(rate(pravega_controller_transactions_created_latency_ms_seconds_count{[[series]]}[$__rate_interval]))",
     "created"},
    {"", "", "sum(rate(pravega_controller_transactions_committed_latency_ms_seconds_count{[[series]]}[$__rate_interval]))", "committed"},
    {"", "", "sum(rate(pravega_controller_transactions_aborted_latency_ms_seconds_count{[[series]]}[$__rate_interval]))", "aborted"},
    {"JVM heap usage", "bytes", "sum by (pod) (jvm_memory_used_bytes{[[series]],area=\"heap\"})", kPod},
    {"Logged errors", "ops", "sum by (pod) (rate(pravega_logged_errors_count{[[series]]}[$__rate_interval]))", kPod},
};

constexpr PanelRow kCommonPanels[] = {
    {"Container memory usage (RSS)", "bytes", "max by (pod) (container_memory_rss{[[container]]})", kPod},
    {"", "", "vector([[memory_warning_bytes]])", "[[nearly]]% of the [[memory_limit]] limit"},
    {"Container CPU usage (cores)", "short", "sum by (pod) (rate(container_cpu_usage_seconds_total{[[container]]}[$__rate_interval]))",
     kPod},
};

}  // namespace

std::span<const PanelRow> zookeeper_panels() { return kZookeeperPanels; }
std::span<const PanelRow> bookie_panels() { return kBookiePanels; }
std::span<const PanelRow> segment_store_panels() { return kSegmentStorePanels; }
std::span<const PanelRow> controller_panels() { return kControllerPanels; }
std::span<const PanelRow> common_panels() { return kCommonPanels; }

}  // namespace pvg::monitoring
