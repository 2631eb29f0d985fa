"""Each alert fires for its fault and for no other, and resolves afterward. No alert fires in normal operation."""
from __future__ import annotations

import json
import time
from functools import partial

import pytest
from harness import alert_faults, cert_manager
from harness.alert_scenarios import PATIENCE, Fault, check_coverage, each, run_scenario
from harness.deployment import Deployment
from harness.monitored import install_monitored, prometheus_of, use_monitored_input
from harness.outcomes import check, report, timed, wait_until
from harness.prometheus import SPEEDUP, Prometheus
from harness.runner import Setup, on
from harness.settings import BK, CERT_MANAGER, CONFIG, PRAVEGA_ZOOKEEPER, TLS, Settings, options

# AutoRecovery waits up to five minutes before it retries a ledger. That time must shrink with the rules.
# The image ignores this setting in `options`, so it is passed as a system property.
FAST_TIMERS: Settings = {
    f"{BK}.jvmOptions.extraOpts": ["-Dorg.apache.bookkeeper.conf.readsystemproperties=true", f"-DlockReleaseOfFailedLedgerGracePeriod={300_000 // SPEEDUP}"],
    f"{BK}.options.lostBookieRecoveryDelay": str(600 // SPEEDUP),
    # A stalled segment store logs one warning for each maximum delay, so that delay must shrink too.
    **options({"durablelog.throttler.max.delay.millis": 25_000 // SPEEDUP})}
# These alerts look back so far that they outlast their scenarios.
SLOW_TO_RESOLVE = {"LongTermStorageFullSoon", "ZookeeperElections"}
SCENARIOS = {
    "monitoring": (
        Fault("kube-state-metrics is down", alert_faults.no_state_metrics, each("Unknown") + " AutoRecoveryUnknown"),
        Fault("Prometheus selects no PodMonitor", alert_faults.no_pod_monitors, each("Unscraped") + " AutoRecoveryUnscraped")),
    "crashes": (
        # AutoRecovery has only one pod, so Prometheus can scrape none while it restarts.
        Fault("servers crash repeatedly", alert_faults.crashes, each("Restarting") + " AutoRecoveryRestarting",
              f"{each('Missing')} AutoRecoveryMissing AutoRecoveryUnscraped "
              "SegmentContainersMissing BookieUnderReplicated ZookeeperFollowersBehind"),),
    "capacity": (
        Fault("volumes fill up", partial(alert_faults.filled, percent=85, claims="data-zk-0 ledger-bk-bookie-0 journal-bk-bookie-1 index-bk-bookie-2"),
              "ZookeeperDiskFilling BookieLedgerDiskFilling BookieJournalDiskFilling BookieIndexDiskFilling"),
        Fault("the size Job fails", alert_faults.failed_size_job, "ZookeeperSizeNotWritten"),
        Fault("the streams Job fails", alert_faults.failed_streams_job, "StreamsNotApplied"),
        Fault("memory is nearly exhausted", alert_faults.held_memory, each("HeapNearlyFull", "MemoryNearLimit"))),
    "disks": (
        Fault("ZooKeeper's disks are slow", alert_faults.slow_disks, "ZookeeperSlowDisk ZookeeperRequestsQueue"),
        # The remaining bookies are too few for a new ledger, so a segment container fails at its next write.
        Fault("two bookies have full disks",
              partial(alert_faults.filled, percent=95, claims="ledger-bk-bookie-0 ledger-1-bk-bookie-0 ledger-bk-bookie-1 ledger-1-bk-bookie-1"),
              "BookieLedgerDiskFilling BookieLedgerDirectoryFull BookieReadOnly BookieTooFewWritable",
              "SegmentContainersMissing SegmentStoreMissing SegmentStoreDrainBlocked SegmentStoreNone SegmentStoreRestarting")),
    "elections": (
        # Consecutive elections can outlast a controller's session. The controller is then not ready until it has restarted its services,
        # for which it needs the segment containers that "outage" stops.
        Fault("ZooKeeper's leaders pause repeatedly", alert_faults.elections, "ZookeeperElections", "ControllerMissing ControllerDrainBlocked"),),
    "outage": (
        Fault("the log of a segment container is disabled", alert_faults.disabled_log, "SegmentContainerOffline SegmentContainersMissing", masked=True),
        Fault("one pod of each component is lost", partial(alert_faults.lost_pods, Zookeeper=2, Bookie=3, SegmentStore=1, Controller=1),
              f"{each('Missing', 'DrainBlocked')} ZookeeperFollowersBehind", "BookieUnderReplicated"),
        Fault("all controllers are lost", partial(alert_faults.lost_pods, Controller=0), "ControllerNone ControllerUnscraped"),
        Fault("all segment stores are lost", partial(alert_faults.lost_pods, SegmentStore=0), "SegmentStoreNone SegmentStoreUnscraped"),
        Fault("two bookies are left", partial(alert_faults.lost_pods, Bookie=2), "BookieNoEnsemble BookieTooFewWritable",
              "BookieUnderReplicated BookieEntriesUnreadable"),
        Fault("one bookie is left", partial(alert_faults.lost_pods, Bookie=1), "BookieNoWriteQuorum BookieUnderReplicated BookieEntriesUnreadable",
              masked=True),
        Fault("all bookies are lost", partial(alert_faults.lost_pods, Bookie=0), "BookieNoAckQuorum BookieUnscraped"),
        Fault("AutoRecovery is lost", partial(alert_faults.lost_pods, AutoRecovery=0), "AutoRecoveryMissing AutoRecoveryUnscraped"),
        Fault("ZooKeeper is partitioned", alert_faults.partition, "ZookeeperNoLeader"),
        Fault("one ZooKeeper member is left", partial(alert_faults.lost_pods, Zookeeper=1), "ZookeeperNoMajority")),
    # This scenario comes last, because it leaves data on the bookies. Their compaction would free the volumes that "disks" fills.
    "storage": (
        Fault("long-term storage grows", partial(alert_faults.filled, percent=60, claims=alert_faults.LONG_TERM_STORAGE), "LongTermStorageFullSoon"),
        Fault("long-term storage is full", alert_faults.full_storage,
              "LongTermStorageFilling LongTermStorageFull LongTermStorageFails SegmentStoreThrottled SegmentStoreCacheNearlyFull",
              "SegmentContainersMissing SegmentStoreRestarting")),
}
CERTIFICATE_SCENARIO = (
    Fault("certificates are renewed while replicas are unavailable", alert_faults.blocked_restarts,
          "ZookeeperCertificateNotLoaded ControllerCertificateNotLoaded"),
    Fault("the Issuer is missing when a renewal is due", alert_faults.missing_issuer, each("CertificateExpiring")))

RATE_INTERVAL = "2m"  # Grafana's $__rate_interval for the default scrape interval of the Prometheus Operator
# This exceeds the longest duration of an alert in normal operation, and the time in which AutoRecovery may react to a restarted bookie.
QUIET_SECONDS = 1200
# Pravega cannot use bookies with TLS, so their certificate belongs to a separate cluster.
BOOKIES = f'''
{{apiVersion: pravegagen.io/v1alpha1, kind: RenderConfig, spec: {{monitoring: {{rules: true}}, certManager: {json.dumps(CERT_MANAGER[f"{CONFIG}.certManager"])}}}}}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {{name: separate}}
spec: {{zookeeperUri: "zk-client:2181", tls: {{secretName: bookie-tls}}}}
'''
# A ServiceMonitor adds the label "namespace", which renames cert-manager's own label to "exported_namespace".
JOB = {"job_name": "cert-manager", "static_configs": [{"targets": [cert_manager.METRICS], "labels": {"namespace": "cert-manager"}}]}
SIDE_BY_SIDE = Setup(0, at_once=2, memory_gib=18)


def await_recovery(site: Deployment) -> None:
    site.wait(600)
    wait_until("all alerts resolve", PATIENCE, lambda: " ".join(prometheus_of(site).active("fast") - SLOW_TO_RESOLVE))


def install_with_fast_timers(site: Deployment) -> None:
    install_monitored(site, FAST_TIMERS)
    check_coverage(prometheus_of(site), *SCENARIOS.values())
    await_recovery(site)


@pytest.mark.parametrize("scenario", SCENARIOS)
@on(Setup(1, install_with_fast_timers, within=SIDE_BY_SIDE))
def test_alerts(site: Deployment, scenario: str) -> None:
    run_scenario(site, prometheus_of(site), SCENARIOS[scenario])
    with timed("recovery"):
        await_recovery(site)


def check_silence(prometheus: Prometheus, what: str, variant: str, since: float) -> None:
    for series in prometheus.history(f'max by (alertname) (ALERTS{{variant="{variant}",alertstate="pending"}})', since):
        times = [when - since for when, _ in series["values"]]
        report(f"{series['metric']['alertname']} was pending between {times[0]:.0f} s and {times[-1]:.0f} s")
    check(f"no alert fires during {what}", sorted({name for name, _ in prometheus.fired(variant, since)}))


def check_dashboard(site: Deployment) -> None:
    """Run this after a restart: segment stores read from the bookies only when they start."""
    (dashboard,) = [json.loads(text) for one in site.objects if "grafana_dashboard" in one["metadata"].get("labels", {})
                    for text in one["data"].values()]
    queries = [(panel["title"], target["expr"].replace("$__rate_interval", RATE_INTERVAL))
               for panel in dashboard["panels"] for target in panel.get("targets", [])]

    def has_data(query: str) -> bool:
        return any(value != "NaN" for series in prometheus_of(site).history(query, prometheus_of(site).started) for _, value in series["values"])

    check(f"all {len(queries)} dashboard queries return data", [f"{title}: {query}" for title, query in queries if not has_data(query)])


@on(Setup(within=SIDE_BY_SIDE))
def test_health(site: Deployment) -> None:
    """No alert fires during a first installation, a rolling restart and normal operation. Every dashboard query returns data."""
    install_monitored(site, {})
    prometheus = prometheus_of(site)
    with timed("a stream scales, and transactions are committed and aborted"):
        site.client("scale", "transactions")
    since = time.time()
    with timed("rolling restart of all components"):
        site.kubectl("rollout", "restart", "statefulsets,deployments")
        site.wait(900)
    for _ in range(2):
        site.serves(3000)
        time.sleep(QUIET_SECONDS / 2)
    check_dashboard(site)
    wait_until("no alert is pending", 1800, lambda: " ".join(prometheus.active("established")))
    check_silence(prometheus, "the installation and normal operation", "rendered", prometheus.started)
    check_silence(prometheus, "a rolling restart", "established", since)


@on(Setup(within=SIDE_BY_SIDE))
def test_certificate_alerts(site: Deployment) -> None:
    """Only the controllers and Pravega's ZooKeeper image run, because only they restart to load a certificate. No other alert is evaluated."""
    use_monitored_input(site, {**CERT_MANAGER, **TLS, **PRAVEGA_ZOOKEEPER, f"{CONFIG}.monitoring.podMonitor": False})
    (site.folder / "bookies.yaml").write_text(BOOKIES)
    bookies = json.loads(site.types(f"pravegagen render -n {site.namespace} -o json bookies.yaml 2>/dev/null"))
    site.objects += [one for one in bookies if one["kind"] in ("Certificate", "PrometheusRule")]
    for group in (group for one in site.objects if one["kind"] == "PrometheusRule" for group in one["spec"]["groups"]):
        group["rules"] = [rule for rule in group["rules"] if "Certificate" in rule["alert"]]
    cert_manager.start(site.cluster)
    prometheus = Prometheus(site.cluster, site.objects, [JOB])
    check_coverage(prometheus, CERTIFICATE_SCENARIO)
    cert_manager.create_issuer(site)
    with timed("installed"):
        site.apply(*(one for one in site.objects if one["kind"] != "PrometheusRule" and (one["kind"] != "StatefulSet" or one["metadata"]["name"] == "zk")))
        site.kubectl("rollout", "status", "statefulset/zk", "--timeout=10m")
        wait_until("both controllers run", 120, lambda: "" if len(alert_faults.running(site, "Controller")) == 2 else "too few pods")
    check("no alert is pending after the installation", prometheus.active("fast"))
    run_scenario(site, prometheus, CERTIFICATE_SCENARIO)
