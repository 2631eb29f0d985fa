"""Kubernetes' autoscaler follows the load, with the real metrics-server and prometheus-adapter."""
from __future__ import annotations

import itertools
import json
import pathlib
import time
from collections.abc import Callable

import yaml
from cluster import Cluster, Stack, path_of, timed, wait_until
from health import options
from load import Client, containers, summary
from manual_client import block
from moves import BK, CONFIG, PV, Owner
from prometheus import ADDRESS, INTERVAL, Daemon, Prometheus
from repairs import BOOKIE, Repairs, Sample, duration, require
from with_operator import apply_file, install_operator, wait_ready

STORES = "pravega-pravega-segment-store"
BOOKIE_TARGET = 1280 << 10  # bytes per second
BOOKIE_WINDOW = 35  # seconds before a scale-up; as in production, this exceeds the range of the adapter's rule
AUTOSCALER_PERIOD = 15  # seconds
# Pravega deletes ledgers only up to a checkpoint, so these options leave enough data for a long drain.
NO_CHECKPOINTS = {"durablelog.checkpoint.commit.count.min": 10**6, "durablelog.checkpoint.commit.threshold.count": 10**6}


def serve_metrics(stack: Stack, program: str, group: str, *flags: str) -> None:
    """Runs an extension API server next to the control plane."""
    pki = stack.cluster.state / "pki"
    Daemon(stack.cluster, program, path_of(program), "--bind-address=127.0.0.1", "--secure-port=4443", f"--cert-dir={pki}/{program}",
           *(f"--{name}-kubeconfig={pki}/admin.kubeconfig" for name in ("authentication", "authorization")), *flags)
    stack.apply({"apiVersion": "v1", "kind": "Service", "metadata": {"name": program}, "spec": {"type": "ExternalName", "externalName": "localhost"}},
                {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": {"name": f"v1beta1.{group}"},
                 "spec": {"group": group, "version": "v1beta1", "groupPriorityMinimum": 100, "versionPriority": 100, "insecureSkipTLSVerify": True,
                          "service": {"namespace": stack.namespace, "name": program, "port": 4443}}})
    stack.kubectl("wait", "--for=condition=Available", f"apiservice/v1beta1.{group}", "--timeout=3m")


def shorten_windows(stack: Stack, up: int, down: int) -> None:
    """An admission policy changes the autoscalers, because the operator would revert a patch."""
    patches = [f"JSONPatch{{op: 'replace', path: '/spec/behavior/{direction}/{field}', value: {seconds}}}"
               for direction, seconds in (("scaleUp", up), ("scaleDown", down)) for field in ("stabilizationWindowSeconds", "policies/0/periodSeconds")]
    rule = {"apiGroups": ["autoscaling"], "apiVersions": ["v2"], "operations": ["CREATE", "UPDATE"], "resources": ["horizontalpodautoscalers"]}
    head = {"apiVersion": "admissionregistration.k8s.io/v1beta1", "metadata": {"name": "windows"}}
    stack.apply({**head, "kind": "MutatingAdmissionPolicyBinding", "spec": {"policyName": "windows"}},
                {**head, "kind": "MutatingAdmissionPolicy", "spec": {"matchConstraints": {"resourceRules": [rule]}, "reinvocationPolicy": "Never",
                 "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": f"[{', '.join(patches)}]"}}]}})


def expect(stack: Stack, what: str, holds: Callable[[], object]) -> None:
    with timed(what):
        wait_until(what, 420, lambda: "" if holds() else stack.kubectl("describe", "hpa"))


def writer(stack: Stack, rate: int, event_bytes: int = 10240) -> Client:
    return Client(stack, mebibytes=4096, rate=rate, event_bytes=event_bytes, stall=180)


def stop(client: Client) -> None:
    if client.progress().get("state") == "running":
        client.stack.kubectl("exec", client.name, "--", "touch", "/tmp/enough")
    print(f"      {client.name}: {summary(client.finish())}", flush=True)


def containers_of(stack: Stack) -> set[str]:
    return {one["containerID"] for pod in stack.pods() if "app" in pod["metadata"]["labels"] for one in pod["status"]["containerStatuses"]}


def stores(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    owner = Owner(cluster, pravegagen, {**containers(4), f"{CONFIG}.autoscaling.segmentStore": {"min": 1, "max": 2, "cpu": 100},
                                        f"{PV}.pravega.segmentStoreResources.requests.cpu": "200m"})
    stack = owner.stack
    shorten_windows(stack, 90, 45)
    pki = cluster.state / "pki"
    serve_metrics(stack, "metrics-server", "metrics.k8s.io", f"--kubeconfig={pki}/admin.kubeconfig", "--kubelet-preferred-address-types=InternalIP",
                  "--metric-resolution=15s")
    owner.installs()
    stack.kubectl("wait", "--for=condition=ScalingActive", f"hpa/{STORES}", "--timeout=3m")
    with timed("a restart causes no scaling"):
        stack.recovers()
        time.sleep(100)
        require(cluster.get("sts", STORES)["metadata"]["generation"] == 1, stack.kubectl("describe", "hpa"))
    running = containers_of(stack)
    steady, burst = writer(stack, 1, 1 << 18), writer(stack, 6, 2048)
    expect(stack, "the load adds a segment store", lambda: "SegmentContainer[" in stack.log(f"{STORES}-1"))
    stop(burst)
    expect(stack, "the segment store is removed", lambda: cluster.get("sts", STORES)["status"]["replicas"] == 1)
    stack.serves()
    stop(steady)
    require(cluster.get("sts", STORES)["metadata"]["generation"] == 3 and containers_of(stack) == running, "other scaling or a restart happened")


def start_adapter(owner: Owner) -> Prometheus:
    """The adapter has the rule of the manual, with a shorter range."""
    cluster = owner.stack.cluster
    monitored = owner.typist.types(f"{owner.command(f'render -o json --set {CONFIG}.monitoring.podMonitor=true')} 2>/dev/null\n")
    prometheus = Prometheus(cluster, [{**one, "metadata": {**one["metadata"], "namespace": "default"}} for one in json.loads(monitored)
                                      if one["metadata"]["name"] == BOOKIE], [])
    config = cluster.state / "adapter.yaml"
    config.write_text(json.dumps({"rules": yaml.safe_load(block("scaling.md", "yaml", "seriesQuery").replace("[2m]", "[30s]"))}))
    serve_metrics(owner.stack, "prometheus-adapter", "custom.metrics.k8s.io", f"--lister-kubeconfig={cluster.state}/pki/admin.kubeconfig",
                  f"--config={config}", f"--prometheus-url=http://{ADDRESS}", "--metrics-relist-interval=20s")
    return prometheus


def require_heavy_drain(prometheus: Prometheus, began: float) -> None:
    """Fails unless re-replication would have caused a scale-up under a rule that does not subtract reads."""
    total, net = ([float(value) for _, value in prometheus.history(f"sum({rate})", began)[0]["values"]]
                  for rate in ("rate(bookie_WRITE_BYTES[30s])", "rate(bookie_WRITE_BYTES[30s]) - rate(bookie_READ_BYTES[30s])"))
    for title, rates in (("with", total), ("without", net)):
        print(f"      MiB/s during the drain, {title} re-replication:", *(f"{rate / 2**20:.1f}" for rate in rates), flush=True)
    threshold = 4 * BOOKIE_TARGET * 1.1  # The autoscaler averages over four pods, and has a tolerance of 10%.
    seconds = INTERVAL * max(sum(run) for _, run in itertools.groupby(rate > threshold for rate in total))
    require(seconds >= BOOKIE_WINDOW + AUTOSCALER_PERIOD, f"re-replication exceeded the threshold for only {seconds} s")


def bookies(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    install_operator(cluster, pravegagen)
    owner = Repairs(cluster, pravegagen, {f"{CONFIG}.networkPolicy.enabled": False, f"{BK}.metrics.provider": "prometheus",
                                          **options({"bookkeeper.ledger.size.max": 16 << 20, **NO_CHECKPOINTS})})
    stack, newest = owner.stack, f"{BOOKIE}-3"
    shorten_windows(stack, BOOKIE_WINDOW, 45)
    prometheus = start_adapter(owner)
    owner.settings |= {f"{BK}.replicas": None, f"{CONFIG}.autoscaling.bookie": {"min": 3, "max": 4, "writeRate": str(BOOKIE_TARGET), "scaleDown": True}}
    with timed("installed"):
        apply_file(stack, owner.typist.types(f"{owner.command('convert')} 2>/dev/null\n"))
        wait_ready(stack)
        owner.start_sampler()
        expect(stack, "the sampler runs", owner.samples)

    def generation() -> int:
        return int(cluster.get("bookkeepercluster", "bookkeeper")["metadata"]["generation"])

    def has_writable(count: int) -> bool:
        sample = owner.samples()[-1]
        return len(sample.running) == count and not sample.read_only

    running, first = containers_of(stack), generation()
    steady, burst = writer(stack, 1, 1 << 16), writer(stack, 3, 1 << 16)
    expect(stack, "the load adds a bookie, which receives ledgers", lambda: owner.samples()[-1].lists(newest))
    claims = owner.claims(newest)
    stop(burst)
    expect(stack, "the drain begins", lambda: owner.samples()[-1].read_only)
    # Small ledgers are copied faster than the autoscaler reacts.
    stack.kubectl("patch", f"job/{newest}-drain", "-p", '{"spec": {"suspend": true}}')
    burst = writer(stack, 12, 1 << 16)
    expect(stack, "the load returns, and all bookies are writable", lambda: has_writable(4))
    wait_ready(stack)
    require(owner.claims(newest) == claims, "the bookie has lost its volumes")
    time.sleep(180)  # The bookie receives more ledgers for the next drain.
    stop(burst)
    expect(stack, "the next drain begins", lambda: generation() == first + 4)
    began = time.time()
    expect(stack, "the bookie is removed", lambda: has_writable(3) and not owner.claims(newest))
    wait_ready(stack)
    stop(steady)
    require(generation() == first + 4 and containers_of(stack) == running, "other scaling or a restart happened")
    require(duration(owner.samples(), Sample.lacks_replicas) == 0, "a ledger has lost a replica")
    require_heavy_drain(prometheus, began)


CASES = {"autoscale-stores": (stores, 1), "autoscale-bookies": (bookies, 1)}
