"""Kubernetes' autoscaler follows the load, with the real metrics-server and prometheus-adapter."""
from __future__ import annotations

import itertools
import json
import subprocess
import time
from collections.abc import Callable

import yaml
from harness.admission import mutate
from harness.bookies import live_claims
from harness.cluster import Daemon, path_of
from harness.deployment import Deployment
from harness.load import Client, summary
from harness.manual import block
from harness.outcomes import report, require, timed, wait_until
from harness.prometheus import INTERVAL, Prometheus
from harness.replicas import Sample, duration, sampler_of
from harness.runner import Setup, on
from harness.settings import BK, BOOKIE, CONFIG, PV, STORE, TWO_COPIES, containers, options
from harness.with_operator import apply_resources, install_operator, wait_ready

BOOKIE_TARGET = 1280 << 10  # bytes per second
BOOKIE_WINDOW = 35  # seconds before a scale-up; as in production, this exceeds the range of the adapter's rule
AUTOSCALER_PERIOD = 15  # seconds
DRAIN_RATE = "10mibps"  # in the units of tc
DRAINED_BYTES = 640 << 20  # At that rate, the copy takes about a minute.
# Pravega deletes ledgers only up to a checkpoint, so these options leave enough data for a long drain.
NO_CHECKPOINTS = {"durablelog.checkpoint.commit.count.min": 10**6, "durablelog.checkpoint.commit.threshold.count": 10**6}


def prepare(site: Deployment) -> None:
    """Compiles the metrics servers first. Beside a compiler, a segment store can start for longer than the shortened scale-up window."""
    for program in ("metrics-server", "prometheus-adapter"):
        path_of(program)
    install_operator(site)


SIDE_BY_SIDE = Setup(at_once=2, prepare=prepare)


def serve_metrics(site: Deployment, program: str, group: str, port: int, *flags: str) -> None:
    """Runs an extension API server next to the control plane. Its Service outlives the case, because other clients discover the API too."""
    pki = site.cluster.state / "pki"
    Daemon(site.cluster, program, path_of(program), "--bind-address=127.0.0.1", f"--secure-port={port}", f"--cert-dir={pki}/{program}",
           *(f"--{name}-kubeconfig={pki}/admin.kubeconfig" for name in ("authentication", "authorization")), *flags)
    site.cluster.kubectl("create", "service", "externalname", program, "-n", "kube-system", "--external-name=localhost")
    site.apply({"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": f"v1beta1.{group}"},
                "spec": {"group": group, "version": "v1beta1", "groupPriorityMinimum": 100, "versionPriority": 100, "insecureSkipTLSVerify": True,
                         "service": {"namespace": "kube-system", "name": program, "port": port}}})
    site.kubectl("wait", "--for=condition=Available", f"apiservice/v1beta1.{group}", "--timeout=3m")


def shorten_windows(site: Deployment, up: int, down: int) -> None:
    """An admission policy changes the autoscalers, because the operator would revert a patch."""
    patches = [f"JSONPatch{{op: 'replace', path: '/spec/behavior/{direction}/{field}', value: {seconds}}}"
               for direction, seconds in (("scaleUp", up), ("scaleDown", down)) for field in ("stabilizationWindowSeconds", "policies/0/periodSeconds")]
    rule = {"apiGroups": ["autoscaling"], "apiVersions": ["v2"], "operations": ["CREATE", "UPDATE"], "resources": ["horizontalpodautoscalers"]}
    mutate(site, "windows", {"resourceRules": [rule]}, patches, site.namespace)


def expect(site: Deployment, what: str, holds: Callable[[], object]) -> None:
    with timed(what):
        wait_until(what, 420, lambda: "" if holds() else site.kubectl("describe", "hpa"))


def writer(site: Deployment, rate: int, event_bytes: int = 10240) -> Client:
    return Client(site, mebibytes=4096, rate=rate, event_bytes=event_bytes, stall=180)


def containers_of(site: Deployment) -> set[str]:
    return {one["containerID"] for pod in site.pods() if "app" in pod["metadata"]["labels"] for one in pod["status"]["containerStatuses"]}


def stop(client: Client) -> None:
    report(f"{client.name}: {summary(client.stop())}")


@on(Setup(within=SIDE_BY_SIDE))
def test_autoscale_stores(site: Deployment) -> None:
    """The segment stores go from 1 to 2 and back with the load."""
    site.settings = {**containers(4), f"{CONFIG}.autoscaling.segmentStore": {"min": 1, "max": 2, "cpu": 100},
                     f"{PV}.pravega.segmentStoreResources.requests.cpu": "200m"}
    shorten_windows(site, 90, 45)
    pki = site.cluster.state / "pki"
    serve_metrics(site, "metrics-server", "metrics.k8s.io", 4443, f"--kubeconfig={pki}/admin.kubeconfig",
                  "--kubelet-preferred-address-types=InternalIP", "--metric-resolution=15s")
    site.install()
    site.kubectl("wait", "--for=condition=ScalingActive", f"hpa/{STORE}", "--timeout=3m")
    with timed("a restart causes no scaling"):
        site.recovers()
        time.sleep(100)
        require(site.get("sts", STORE)["metadata"]["generation"] == 1, site.kubectl("describe", "hpa"))
    running = containers_of(site)
    steady, burst = writer(site, 1, 1 << 18), writer(site, 6, 2048)
    expect(site, "the load adds a segment store", lambda: "SegmentContainer[" in site.log(f"{STORE}-1"))
    stop(burst)
    expect(site, "the segment store is removed", lambda: site.get("sts", STORE)["status"]["replicas"] == 1)
    site.serves()
    stop(steady)
    require(site.get("sts", STORE)["metadata"]["generation"] == 3 and containers_of(site) == running, "other scaling or a restart happened")


def start_adapter(site: Deployment) -> Prometheus:
    """The adapter has the rule of the manual, with a shorter range."""
    monitored = site.render(f"-n {site.namespace} --set {CONFIG}.monitoring.podMonitor=true")
    prometheus = Prometheus(site.cluster, [one for one in monitored if one["metadata"]["name"] == BOOKIE])
    config = site.cluster.state / "adapter.yaml"
    config.write_text(json.dumps({"rules": yaml.safe_load(block("scaling.md", "yaml", "seriesQuery").replace("[2m]", "[30s]"))}))
    serve_metrics(site, "prometheus-adapter", "custom.metrics.k8s.io", 4444, f"--lister-kubeconfig={site.cluster.state}/pki/admin.kubeconfig",
                  f"--config={config}", f"--prometheus-url=http://{prometheus.address}", "--metrics-relist-interval=20s")
    return prometheus


def written_bytes(prometheus: Prometheus, bookie: str) -> float:
    (series,) = prometheus.history(f'sum(bookie_WRITE_BYTES{{pod="{bookie}"}})', prometheus.started)
    return float(series["values"][-1][1])


def limit_drain_rate(site: Deployment, bookie: str) -> None:
    """Limits the traffic that the drain's pod sends. A fast machine would otherwise finish the copy before the autoscaler can react."""
    def processes() -> list[int]:
        return [process for pod in site.history.all() if pod.name.startswith(f"{bookie}-drain-") for process in pod.processes()]

    wait_until("the drain's pod runs", 120, lambda: "" if processes() else site.kubectl("get", "pods"))
    subprocess.run(["nsenter", f"--target={min(processes())}", "--net", "tc", "qdisc", "add", "dev", "eth0", "root", "tbf",
                    "rate", DRAIN_RATE, "burst", "1mb", "latency", "200ms"], check=True)


def require_heavy_drain(prometheus: Prometheus, began: float) -> None:
    """Fails unless re-replication would have caused a scale-up under a rule that does not subtract reads."""
    total, net = ([float(value) for _, value in prometheus.history(f"sum({rate})", began)[0]["values"]]
                  for rate in ("rate(bookie_WRITE_BYTES[30s])", "rate(bookie_WRITE_BYTES[30s]) - rate(bookie_READ_BYTES[30s])"))
    for title, rates in (("with", total), ("without", net)):
        report(f"MiB/s during the drain, {title} re-replication: {' '.join(f'{rate / 2**20:.1f}' for rate in rates)}")
    threshold = 4 * BOOKIE_TARGET * 1.1  # The autoscaler averages over four pods, and has a tolerance of 10%.
    seconds = INTERVAL * max(sum(run) for _, run in itertools.groupby(rate > threshold for rate in total))
    require(seconds >= BOOKIE_WINDOW + AUTOSCALER_PERIOD, f"re-replication exceeded the threshold for only {seconds} s")


@on(SIDE_BY_SIDE)
def test_autoscale_bookies(site: Deployment) -> None:
    """The operator's bookies go from 3 to 4 and back. The load returns during one drain, and re-replication causes no scale-up."""
    site.settings = {**TWO_COPIES, **containers(4), f"{BK}.replicas": 3, f"{BK}.metrics.provider": "prometheus",
                     **options({"bookkeeper.ledger.size.max": 32 << 20, **NO_CHECKPOINTS})}
    newest = f"{BOOKIE}-3"
    shorten_windows(site, BOOKIE_WINDOW, 45)
    prometheus = start_adapter(site)
    site.settings |= {f"{BK}.replicas": None, f"{CONFIG}.autoscaling.bookie": {"min": 3, "max": 4, "writeRate": str(BOOKIE_TARGET), "scaleDown": True}}
    with timed("installed"):
        apply_resources(site, site.output("convert"))
        wait_ready(site)
    sampler = sampler_of(site)

    def generation() -> int:
        return int(site.get("bookkeepercluster", "bookkeeper")["metadata"]["generation"])

    def has_writable(count: int) -> bool:
        sample = sampler.latest()
        return len(sample.running) == count and not sample.read_only

    running, first = containers_of(site), generation()
    steady, burst = writer(site, 1, 1 << 16), writer(site, 3, 1 << 16)
    expect(site, "the load adds a bookie, which receives ledgers", lambda: sampler.latest().lists(newest))
    claims = live_claims(site, newest)
    stop(burst)
    expect(site, "the drain begins", lambda: sampler.latest().read_only)
    # Small ledgers are copied faster than the autoscaler reacts.
    site.kubectl("patch", f"job/{newest}-drain", "-p", '{"spec": {"suspend": true}}')
    burst = writer(site, 5, 1 << 16)
    expect(site, "the load returns, and all bookies are writable", lambda: has_writable(4))
    wait_ready(site)
    require(live_claims(site, newest) == claims, "the bookie has lost its volumes")
    expect(site, "the bookie receives enough data for a long drain", lambda: written_bytes(prometheus, newest) >= DRAINED_BYTES)
    stop(burst)
    expect(site, "the next drain begins", lambda: generation() == first + 4)
    began = time.time()
    limit_drain_rate(site, newest)
    expect(site, "the bookie is removed", lambda: has_writable(3) and not live_claims(site, newest))
    wait_ready(site)
    stop(steady)
    require(generation() == first + 4 and containers_of(site) == running, "other scaling or a restart happened")
    require(duration(sampler.samples(), Sample.lacks_replicas) == 0, "a ledger has lost a replica")
    require_heavy_drain(prometheus, began)
