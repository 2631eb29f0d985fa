"""Breaks rendered manifests on purpose, to show that the checks of the scenarios detect each fault."""
from __future__ import annotations

import dataclasses
import functools
import json
import re
from collections.abc import Callable
from typing import Any

import pod_checks as checks
from cluster import Failed
from scenario import APACHE_BOOKIES, Scenario, official_zookeeper, side_by_side

READY_SECONDS = 240  # The scenario no-fault shows that this is enough for correct manifests.
STORE, CONTROLLER, BOOKIE = "pv-pravega-segmentstore", "pv-pravega-controller", "bk-bookie"
POD = ("spec", "template", "spec")
CONTAINER = (*POD, "containers", 0)
BOOKIE_CRASHES = "bk-bookie-0: keeps crashing"
BOOKIE_NOT_READY = r"not after \d+ s\nbk-bookie-0:(?!.*\nzk-0:)"
ONE_BOOKIE: dict[str, Any] = {"zookeeper": {}, "bookkeeper": {"replicas": 1}}
ONE_REPLICA = {f"bookkeeper.{name}.size": "1" for name in ("ensemble", "write.quorum", "ack.quorum")}
WITH_PRAVEGA = {**ONE_BOOKIE, "pravega": {"pravega": {"options": ONE_REPLICA}}}
WITH_TLS = {"zookeeper": {**official_zookeeper(), "tls": {"secretName": "zk-tls"}}, "bookkeeper": {**APACHE_BOOKIES, "replicas": 1}}

Change = Callable[[Scenario], object]


def edit(kind: str, name: str, *path: str | int, change: Callable[[Any], Any]) -> Change:
    def run(scenario: Scenario) -> None:
        (parent,) = [one for one in scenario.objects if (one["kind"], one["metadata"]["name"]) == (kind, name)]
        for key in path[:-1]:
            parent = parent[key]
        before = json.dumps(parent[path[-1]])
        parent[path[-1]] = change(parent[path[-1]])
        if json.dumps(parent[path[-1]]) == before:
            raise Failed(f"the fault does not change {kind} {name}")

    return run


def put(kind: str, name: str, *path: str | int, value: Any) -> Change:
    return edit(kind, name, *path, change=lambda _: value)


def replace(config_map: str, key: str, old: str, new: str) -> Change:
    return edit("ConfigMap", config_map, "data", key, change=lambda text: text.replace(old, new))


def share_ledger_volume(mounts: list[Any]) -> list[Any]:
    return [{"name": "ledger", "mountPath": "/bk"}, *(mount for mount in mounts if not mount["name"].startswith("ledger"))]


@dataclasses.dataclass
class Fault:
    change: Change
    expected: str  # A regular expression for the first failure.
    specs: dict[str, Any] = dataclasses.field(default_factory=lambda: ONE_BOOKIE)


FAULTS = {
    "cluster-name": Fault(replace(BOOKIE, "PRAVEGA_CLUSTER_NAME", "pv", "other"), "pv-pravega-segment-store-0:", WITH_PRAVEGA),
    "controller-port": Fault(replace(CONTROLLER, "CONTROLLER_SERVER_PORT", "9090", "9191"), "client: .*(gave up|UNAVAILABLE)", WITH_PRAVEGA),
    "quorum": Fault(replace(STORE, "JAVA_OPTS", "ensemble.size=1", "ensemble.size=2"), "pv-pravega-[a-z0-9-]+:|client: gave up", WITH_PRAVEGA),
    # The members do not verify each other's names and become ready. Their clients do verify the name.
    "certificate-name": Fault(lambda scenario: scenario.issue_certificate("zk-tls", "other-client", "other-headless"), BOOKIE_NOT_READY, WITH_TLS),
    "config-map": Fault(put("StatefulSet", BOOKIE, *CONTAINER, "envFrom", value=[{"configMapRef": {"name": "none"}}]),
                        "bk-bookie-0: .*none.* not found"),
    "zookeeper-address": Fault(replace(BOOKIE, "ZK_URL", "zk-client", "zk-clients"), BOOKIE_NOT_READY),
    "readiness": Fault(put("StatefulSet", BOOKIE, *CONTAINER, "readinessProbe", "httpGet", "path", value="/none"), BOOKIE_NOT_READY),
    "liveness": Fault(put("StatefulSet", BOOKIE, *CONTAINER, "livenessProbe", "httpGet", "port", value=9),
                      "bk-bookie-0: the liveness probe failed"),
    "pre-stop": Fault(put("StatefulSet", BOOKIE, *CONTAINER, "lifecycle", "preStop", "exec", "command", value=["false"]),
                      "bk-bookie-0: the preStop hook failed", {**ONE_BOOKIE, "bookkeeper": {**APACHE_BOOKIES, "replicas": 1}}),
    "claim": Fault(edit("StatefulSet", BOOKIE, *CONTAINER, "volumeMounts", change=share_ledger_volume),
                   f"0 of the ledger directories|{BOOKIE_CRASHES}"),
    "owner": Fault(put("StatefulSet", BOOKIE, *POD, "securityContext", "fsGroup", value=None), BOOKIE_CRASHES),
    "user": Fault(put("StatefulSet", "zk", *POD, "securityContext", value={"runAsUser": 2000}), "zk-0: keeps crashing", {"zookeeper": {}}),
    "path": Fault(replace(BOOKIE, "BK_ledgerDirectories", "/bk/ledgers-1", "/ledgers-1"), BOOKIE_CRASHES),
    # The JVM either runs out of memory or spends all its time collecting garbage.
    "heap": Fault(replace(BOOKIE, "BOOKIE_MEM_OPTS", "-Xmx256m", "-Xmx4m"), f"{BOOKIE_CRASHES}|{BOOKIE_NOT_READY}"),
    "selector": Fault(put("Service", "zk-client", "spec", "selector", value={"app": "none"}), "Service zk-client: .* matches no pod"),
    "port-name": Fault(put("Service", CONTROLLER, "spec", "ports", value=[{"port": 9090, "targetPort": "rpc"}]),
                       "port 9090 leads to 'rpc'", WITH_PRAVEGA),
    "setting": Fault(replace(STORE, "JAVA_OPTS", "container.count", "container.counts"), "no setting pravegaservice.container.counts", WITH_PRAVEGA),
}


def run_checks(scenario: Scenario) -> None:
    """Stops at the first failure."""
    def stop_bookie() -> None:
        scenario.check("the bookie stops in order", [problem for pod in scenario.stop("bookie") for problem in checks.unclean_stop(pod)])

    def run_client() -> None:
        if "pravega" in scenario.specs:
            scenario.finish_client(scenario.start_client("create", "write:0:10", "read:10", limit=90))

    steps: list[Callable[[], object]] = [
        scenario.check_manifests, lambda: scenario.apply(*scenario.objects), lambda: scenario.wait(READY_SECONDS),
        lambda: checks.ledger_directories_are_claims(scenario, 2), lambda: checks.liveness_probes_succeed(scenario), run_client, stop_bookie]
    try:
        for step in steps:
            if not scenario.failures:
                step()
    except Failed as failure:
        scenario.check("the installation works", [str(failure)])


def detect(fault: Fault, scenario: Scenario) -> None:
    scenario.render(**fault.specs)
    fault.change(scenario)
    scenario.expects_failure = True
    run_checks(scenario)
    found, scenario.failures, scenario.expects_failure = "\n".join(scenario.failures), [], False
    scenario.check("the checks detect the fault", [] if re.search(fault.expected, found, re.DOTALL) else [f"no failure matches {fault.expected!r}"])


def no_fault(scenario: Scenario) -> None:
    scenario.render(**WITH_PRAVEGA)
    run_checks(scenario)


SCENARIOS = {"no-fault": no_fault, **{name: functools.partial(detect, fault) for name, fault in FAULTS.items()}}
CASES = {"broken-manifests": (side_by_side(SCENARIOS, at_once=4), 1)}
