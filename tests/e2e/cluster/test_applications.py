"""The programs of docs/clients.md."""
from __future__ import annotations

import pathlib
import re
import subprocess

import yaml
from harness.applications import run_through_faults
from harness.deployment import Deployment
from harness.manual import block
from harness.manual_client import build_hello, change_pravega, expect_events, run_in_pod
from harness.outcomes import Failed, timed
from harness.runner import Setup, on
from harness.settings import ANY_CLIENT, CONFIG, SHARED_STORAGE, containers, merged

SIDE_BY_SIDE = Setup(0, at_once=2, memory_gib=16)


def run_outside(site: Deployment, script: str) -> str:
    return site.cluster.inside("timeout", 180, "bash", "-ec", f"cd {site.folder}; trap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n{script}")


@on(Setup(2, namespace="streams", within=SIDE_BY_SIDE))  # The manual's commands name this namespace.
def test_clients(site: Deployment) -> None:
    """The Java client works in a pod, through `kubectl port-forward`, through node ports, and through load balancers with source ranges."""
    build_hello(site)
    site.settings = {f"{CONFIG}.nodes": 2, **ANY_CLIENT, **SHARED_STORAGE, **containers(2)}
    with timed("a pod and kubectl port-forward"):
        change_pravega(site, {"pravega": yaml.safe_load(block("clients.md", "yaml", "PUBLISHED_ADDRESS"))})
        expect_events(run_in_pod(site, "hello", {}, {}), 1)
        expect_events(run_outside(site, block("clients.md", "sh", "port-forward")), 2)
    *_, pravega = yaml.safe_load_all(block("network.md", "yaml", "nodePorts"))
    changes = {30010: {**pravega["spec"], "pravega": {"segmentStoreReplicas": 2, "segmentStoreContainerEnv": None}},
               30200: {"externalAccess": {"nodePorts": {"segmentStore": 30200}}}}
    for count, (first, change) in enumerate(changes.items(), 3):
        with timed(f"two segment stores with the node ports from {first}"):
            change_pravega(site, change)
            for ordinal in (0, 1):
                log = site.log(f"pravega-pravega-segment-store-{ordinal}")
                if not any(line.startswith("published:") and line.endswith(f":{first + ordinal}") for line in log.splitlines()):
                    raise Failed(f"segment store {ordinal} does not advertise port {first + ordinal}")
            expect_events(run_outside(site, f"NODE_IP=10.0.0.11\n{block('clients.md', 'sh', 'NODE_IP')}"), count)
    with timed("node ports without an ExternalIP"):
        change_pravega(site, {"externalAccess": {"nodePorts": {"segmentStore": 30010}}, "pravega": yaml.safe_load(block("network.md", "yaml", "status.hostIP"))})
        if "published:" in site.log("pravega-pravega-segment-store-1"):
            raise Failed("the segment store has looked up its external address")
        expect_events(run_outside(site, f"NODE_IP=10.0.0.11\n{block('clients.md', 'sh', 'NODE_IP')}"), 5)
    with timed("load balancers with a class and source ranges"):
        change_pravega(site, merged(yaml.safe_load(block("network.md", "yaml", "loadBalancerClass")),
                                    {"externalAccess": {"domainName": None}, "pravega": {"segmentStoreContainerEnv": None}}))
        expect_events(run_outside(site, "java -cp 'lib/*' Hello.java tcp://10.0.1.100:9090"), 6)
        reached = run_outside(site, "for source in 203.0.113.7 198.51.100.7; do ip address add $source/32 dev switch\n"
                                    "if socat -u /dev/null tcp:10.0.1.100:9090,bind=$source,connect-timeout=5; then echo $source; fi; done")
        if reached.split() != ["203.0.113.7"]:
            raise Failed(f"these addresses reach the load balancer: {reached}")


def published_connector(directory: pathlib.Path) -> None:
    dependencies = block("clients.md", "xml", "flink")
    (directory / "pom.xml").write_text(re.sub(r"<dependency>.*</dependency>", dependencies, block("clients.md", "xml")))
    subprocess.run(["sh", "-c", block("clients.md", "sh", "mvn")], cwd=directory, check=True)


@on(Setup(2, within=SIDE_BY_SIDE))
def test_python_and_flink(site: Deployment) -> None:
    """Every component restarts, a segment store is killed, and the only store's pod is deleted. No event is lost, and Flink repeats none."""
    run_through_faults(site, published_connector)
