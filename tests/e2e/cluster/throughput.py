"""Benchmarks of a running cluster. docs/performance.md states their results."""
from __future__ import annotations

import json
import pathlib
import statistics
from collections.abc import Callable

from cluster import HERE, Cluster, Failed, Stack
from health import options, render
from load import Client, containers
from moves import BK, CONFIG, PV, TWO_COPIES, ZK
from prometheus import Object

LEAST_RATIO = 0.9
# Both clusters have these resources and this durability: three bookies write each entry and synchronize their journals.
COMMON: dict[str, object] = {
    f"{CONFIG}.nodes": 1, f"{ZK}.replicas": 1, f"{ZK}.pod.resources.requests.cpu": "50m",
    f"{BK}.resources.requests.memory": "1Gi", f"{PV}.pravega.segmentStoreResources.requests.memory": "2Gi",
    f"{PV}.pravega.controllerResources": {"requests": {"cpu": "50m", "memory": "1Gi"}, "limits": {"cpu": "1", "memory": "1Gi"}},
    f"{PV}.pravega.options": {}, **dict.fromkeys(TWO_COPIES, "3"), **containers(8),
}
# The default values of the charts in pravega/charts, except for heap dumps and the bookies' memory sizes.
CHART_DEFAULTS: dict[str, object] = {
    f"{CONFIG}.mode": "operator",
    f"{PV}.pravega.segmentStoreJVMOptions": ["-Xms1g", "-Xmx1g", "-XX:MaxDirectMemorySize=2560m"],
    **options({"bookkeeper.write.outstanding.bytes.max": 32 << 20, "bookkeeper.ledger.size.max": 256 << 20,
               "pravegaservice.cache.size.max": 1536 << 20, "pravegaservice.cache.time.seconds.max": 600,
               "writer.flush.threshold.bytes": 64 << 20, "writer.flush.size.bytes.max": 64 << 20, "controller.retention.bucket.count": 4,
               "controller.service.asyncTaskPool.size": 20, "controller.retention.thread.count": 4}),
    f"{BK}.jvmOptions.gcOpts": [f"-XX:{flag}" for flag in (
        "+UseG1GC", "MaxGCPauseMillis=10", "+ParallelRefProcEnabled", "+DoEscapeAnalysis", "ParallelGCThreads=32", "ConcGCThreads=32",
        "G1NewSizePercent=50", "+DisableExplicitGC", "-ResizePLAB")],
    f"{BK}.jvmOptions.memoryOpts": ["-Xms256m", "-Xmx512m", "-XX:MaxDirectMemorySize=512m", "-XX:+UnlockExperimentalVMOptions"],
    f"{BK}.options": {
        "useHostNameAsBookieID": "true", "minorCompactionThreshold": "0.4", "minorCompactionInterval": "1800",
        "majorCompactionThreshold": "0.8", "majorCompactionInterval": "43200", "isForceGCAllowWhenNoSpace": "true",
        "journalDirectories": ",".join(f"/bk/journal/j{number}" for number in range(4)),
        "ledgerDirectories": ",".join(f"/bk/ledgers/l{number}" for number in range(4)),
        "ledgerStorageClass": "org.apache.bookkeeper.bookie.InterleavedLedgerStorage"},
}


def install(cluster: Cluster, pravegagen: pathlib.Path, namespace: str, settings: dict[str, object]) -> Stack:
    cluster.kubectl("create", "namespace", namespace)
    stack = Stack(cluster, namespace, "pravega-pravega-controller")
    stack.kubectl("apply", "-f", "-", text=(HERE / "operators/claim.yaml").read_text())
    objects = render(pravegagen, {**COMMON, **settings, "*.metadata.namespace": namespace}, HERE / "operators/cluster.yaml")
    for one in objects:
        if one["kind"] == "StatefulSet" and one["metadata"]["name"] == "bookkeeper-bookie":
            # The operator's probe starts a JVM, which would take CPU time from the measurements of both clusters.
            one["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 3181}}
    stack.kubectl("create", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    return stack


def install_pair(cluster: Cluster, pravegagen: pathlib.Path, baseline: dict[str, object]) -> list[Stack]:
    stacks = [install(cluster, pravegagen, "hardened", {}), install(cluster, pravegagen, "baseline", baseline)]
    for stack in stacks:
        stack.wait(600)
        Client(stack, only="write", mebibytes=512).finish()  # This run warms up the JVMs.
    return stacks


def median_ratio(stacks: list[Stack], name: str, pairs: int, measure: Callable[[Object], float], **properties: int) -> float:
    ratios = []
    for pair in range(pairs):
        values = {stack: measure(Client(stack, only="write", **properties).finish()) for stack in stacks[::-1 if pair % 2 else 1]}
        hardened, baseline = (values[stack] for stack in stacks)
        ratios.append(hardened / baseline)
        print(f"      {name}: hardened {hardened:.1f}, baseline {baseline:.1f}", flush=True)
    print(f"      {name}: median ratio {statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})", flush=True)
    return statistics.median(ratios)


def compare_latency(stacks: list[Stack]) -> None:
    median_ratio(stacks, "99th percentile at 5 MiB/s, in ms", 10, lambda result: result["p99_ms"], mebibytes=160, rate=5)


def throughput(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    stacks = install_pair(cluster, pravegagen, CHART_DEFAULTS)
    ratio = median_ratio(stacks, "MiB/s", 5, lambda result: result["written_mib"] / result["seconds"], mebibytes=640)
    compare_latency(stacks)
    if ratio < LEAST_RATIO:
        raise Failed(f"hardened mode has {ratio:.2f} of the baseline's throughput")


def compaction(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The baseline is hardened mode without compaction."""
    stacks = install_pair(cluster, pravegagen, {f"{BK}.options.{kind}CompactionInterval": "0" for kind in ("minor", "major")})
    compare_latency(stacks)
    compacted = [stack.log("bookkeeper-bookie-0").count(" after compaction") for stack in stacks]
    print(f"      entry logs that the first bookie compacted: hardened {compacted[0]}, baseline {compacted[1]}", flush=True)
    if not compacted[0] or compacted[1]:
        raise Failed("only the first cluster should have compacted entry logs")


CASES = {"throughput": (throughput, 1, "cluster.local", 19), "compaction": (compaction, 1, "cluster.local", 19)}
