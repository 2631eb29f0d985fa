"""The commands of docs/backup.md, and teardowns. The cluster has a custom DNS domain."""
from __future__ import annotations

import json
import re
import shlex
import time
from collections.abc import Callable
from urllib.parse import quote

import commands
from harness import snapshots, storage_servers
from harness.certificates import secret
from harness.cluster import ROOT
from harness.deployment import Deployment
from harness.outcomes import report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import ANY_CLIENT, CONFIG, CONTROLLER, FIRST_STORE, PV, containers
from harness.with_operator import KINDS, install_operator, stored_resources, wait_ready

MORE_CONTAINERS = shlex.join(f"--set={path}={json.dumps(value)}" for path, value in containers(2).items())
LAST_WITHOUT_EXTERNAL_LABEL = "a4d1476d"
CONTROLLER_BALANCER, STORE_BALANCER = "10.0.1.100:9090", "10.0.1.10:12345"
STAND_IN_PORT = 12345  # A server outside the cluster listens there, and stands for a segment store of production.


def prepare(site: Deployment) -> None:
    snapshots.install(site.cluster)
    install_operator(site)


SIDE_BY_SIDE = Setup(at_once=3, prepare=prepare, domain="k8s.test")


def command_with(phrase: str) -> str:
    """Returns the only block of the page that contains the phrase."""
    (found,) = (text for _, _, text in commands.BLOCK.findall((ROOT / "docs/backup.md").read_text()) if phrase in text)
    return str(found)


def fails(site: Deployment, command: str, code: int, phrase: str) -> None:
    output = site.types(f'{command.strip()} || echo "exit code $?"\n')
    require(output.endswith(f"exit code {code}\n") and phrase in output, f"{command}: expected exit code {code} and {phrase}:\n{output}")


def take_snapshots(site: Deployment) -> None:
    require(not site.uids("pods"), "a server still runs")
    snapshots.serve_during(site.cluster, site.namespace, lambda: site.types(command_with(">pvcs.json") + command_with(">snapshots.json")))


def restore_into_new_namespace(site: Deployment) -> None:
    """Deletes the namespace and its volumes, and restores the PVCs."""
    volumes = site.uids("pvc")
    contents = [one["status"]["boundVolumeSnapshotContentName"] for one in site.get("volumesnapshots")["items"]]
    site.kubectl("delete", "namespace", site.namespace, "--timeout=10m")
    site.kubectl("delete", *(f"pv/pvc-{uid}" for uid in volumes), *(f"volumesnapshotcontent/{name}" for name in contents))
    site.cluster.inside("rm", "-r", *(site.cluster.state / "volumes" / uid for uid in volumes))
    site.cluster.kubectl("create", "namespace", site.namespace)
    snapshots.serve_during(site.cluster, site.namespace, lambda: site.types(command_with("id=restore-")))


def round_trip(site: Deployment, install: str, stop: str, start: str, check_volumes: Callable[[], None]) -> None:
    site.edit({"RenderConfig": {"clusterDomain": site.cluster.domain}})
    with timed("installed, and events are written"):
        site.types(install)
        site.serves()
    with timed("stopped and backed up"):
        site.types(stop)
        take_snapshots(site)
    with timed("the cluster starts after the backup"):
        site.types(start)
        require(len(site.uids("pods")) == 4 and not site.unready(), "the commands ended before the servers were ready")
    with timed("the PVCs are restored into a new namespace, and another container count is blocked"):
        restore_into_new_namespace(site)
        check_volumes()
    with timed("the restored cluster has every event, and commits a transaction"):
        site.types(install)
        site.serves()
        site.client("transactions")
    # Long-term storage that does not match the metadata fails only at a later start.
    for count in (1, 2):
        with timed(f"restart {count}"):
            site.types(stop + start)
            site.serves()
    report(f"acknowledged events that were read back: {site.written}")


def check_uninstall(site: Deployment) -> None:
    uninstall, kinds = command_with("--delete-data"), "pods,pvc,sts,deploy,svc,cm,pdb,sa"
    with timed("the metadata of another cluster stops the teardown"):
        site.zookeeper_cli("zookeeper-0", "create", "/pravega/other")
        before = site.uids(kinds)
        fails(site, uninstall, 5, "Job/zookeeper-users")
        require(before <= site.uids(kinds), "the teardown has deleted an object")
        require("deletionTimestamp" not in site.kubectl("get", kinds, "-o", "json"), "the teardown has started to delete an object")
    with timed("without that metadata, the teardown deletes everything"):
        site.zookeeper_cli("zookeeper-0", "delete", "/pravega/other")
        site.types(uninstall)
        site.has_none("pvc,sts,deploy,job,pdb")


@on(SIDE_BY_SIDE)
def test_restore(site: Deployment) -> None:
    """The cluster is restored after its namespace and volumes are deleted. Then the znode of another cluster stops `teardown --delete-data`."""
    start = command_with("pravegagen apply --yes cluster.yaml")
    round_trip(site, start, command_with("--workloads-only"), start,
               lambda: fails(site, f"pravegagen apply --yes {MORE_CONTAINERS} cluster.yaml", 1, "container.count"))
    plan = site.types("pravegagen plan --from-cluster cluster.yaml\npravegagen diff --from-cluster cluster.yaml\n")
    require("No changes are needed" in plan, f"the plan is not empty:\n{plan}")
    check_uninstall(site)


@on(SIDE_BY_SIDE)
def test_restore_operator(site: Deployment) -> None:
    def is_not_blocked() -> str:
        conditions = [one for resource in stored_resources(site) for one in resource.get("status", {}).get("conditions", [])]
        stalled = [one for one in conditions if (one["type"], one["status"]) == ("Stalled", "True") and "container.count" in one["message"]]
        return "" if stalled else json.dumps(conditions)

    def check_volumes() -> None:
        site.types("sed '/container.count:/s/1/2/' cluster.yaml | kubectl apply -f -\n")
        wait_until("the operator reports the container count", 120, is_not_blocked)
        site.has_none("sts,deploy", "pravega")
        site.kubectl("delete", KINDS, "--all", "--cascade=foreground")

    round_trip(site, command_with("kubectl apply"), command_with("paused=true"), command_with("paused-"), check_volumes)
    wait_ready(site)


@on(SIDE_BY_SIDE)
def test_recreate(site: Deployment) -> None:
    """Scripts tear a deployment down and delete its data later. A new cluster then has the same name."""
    site.install({f"{CONFIG}.clusterDomain": site.cluster.domain})
    site.run_script("teardown")
    site.install()
    site.run_script("teardown")
    site.run_script("teardown --delete-data")
    site.has_none("pvc,sts,deploy,job,pdb")
    site.written = 0  # The client then creates its stream, and fails if that exists.
    site.install()


def answers(site: Deployment, address: str) -> bool:
    """Connects from outside the Kubernetes cluster."""
    return "connected" in site.cluster.inside("sh", "-c", f"socat -u /dev/null tcp:{address},connect-timeout=5 && echo connected; true")


def store_reaches_stand_in(site: Deployment) -> bool:
    url = f"http://{storage_servers.OUTSIDE}:{STAND_IN_PORT}"
    return "connected" in site.kubectl("exec", FIRST_STORE, "--", "sh", "-c", f"curl -s -m 5 -o /dev/null {url} && echo connected; true")


def s3_request(site: Deployment, url: str, *words: str) -> str:
    return site.cluster.inside("curl", "-fsS", "-H", storage_servers.S3_SIGNATURE, *words, url)


def update_by_plain_apply(site: Deployment) -> None:
    """Runs the commands that `validate` prints. The released controller then stays reachable until Kubernetes replaces it."""
    (site.folder / "previous.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": site.objects}))
    site.types(f"{site.command('validate -o json --old=previous.json')} >findings.json || test $? = 3\n")
    labels = re.findall("`(kubectl [^`]* label pods [^`]*)`", (site.folder / "findings.json").read_text())
    require(len(labels) == 2, f"expected a command for the controllers and one for the segment stores: {labels}")
    site.types("\n".join(labels) + "\n")
    (released,) = (pod["metadata"]["name"] for pod in site.pods() if CONTROLLER in pod["metadata"]["name"])
    site.apply_manifests()
    connections = 0
    while True:
        has_answered = answers(site, CONTROLLER_BALANCER)
        if not any(pod["metadata"]["name"] == released and "deletionTimestamp" not in pod["metadata"] for pod in site.pods()):
            break
        require(has_answered, f"the update has cut off the running controller after {connections} connections")
        connections += 1
        require(connections < 600, "the controller was not replaced")
        time.sleep(0.5)
    report(f"connections to the released controller after the apply: {connections}; answered when its deletion began: {has_answered}")
    require(connections > 5, "the controller was replaced too early for this check")
    site.wait(600)


def rehearse(site: Deployment, endpoint: str) -> None:
    """Restores the backup as the manual's drill does. The stand-in for production must be unreachable from there."""
    host, port = endpoint.removeprefix("http://").split(":")
    restore_into_new_namespace(site)
    production = s3_request(site, f"{endpoint}/my-streams")
    site.types(command_with("create quota").replace("192.0.2.0/24", f"{host}/32").replace("443", port))
    site.apply(secret("s3", {"ACCESS_KEY_ID": "drill", "SECRET_KEY": "drill"}))
    start = command_with("streams-drill").partition("   #")[0]
    fails(site, re.sub(r"--accept=\S+", "", start), 1, "PVG1907")
    site.types(start + "\n")
    site.serves()
    require(not store_reaches_stand_in(site), "the copy can connect to production")
    require(s3_request(site, f"{endpoint}/my-streams") == production, "the copy has written to the bucket of production")
    require("LoadBalancer" not in site.kubectl("get", "services"), "the copy has an external Service")


def install_with_load_balancers(site: Deployment, program: str, spec: dict[str, object]) -> str:
    """Returns the endpoint of the object store."""
    endpoint = storage_servers.start_s3(site)
    storage = {"s3": {"bucket": "my-streams", "region": "us-east-1", "credentialsSecret": "s3", "endpoint": endpoint}}
    site.types(f"{program} init -n streams >cluster.yaml\n")
    site.edit({"RenderConfig": {"clusterDomain": site.cluster.domain}, "PravegaCluster": {"pravega": {"longtermStorage": None}}})
    site.edit({"PravegaCluster": {**spec, "externalAccess": {"enabled": True}, "pravega": {"longtermStorage": storage}}})
    site.edit({"RenderConfig": {"networkPolicy": {"clients": ANY_CLIENT[f"{CONFIG}.networkPolicy.clients"]}}})
    site.outside = CONTROLLER_BALANCER
    site.install(program=program)
    site.render(program=program)
    return endpoint


@on(SIDE_BY_SIDE, namespace="streams")
def test_load_balancers(site: Deployment) -> None:
    """The load balancers outlast an update and a stop, and serve nothing once a plain apply has turned external access off."""
    install_with_load_balancers(site, site.released_command(LAST_WITHOUT_EXTERNAL_LABEL), {})
    services = site.uids("services")
    with timed("a plain apply updates the released cluster"):
        site.edit({"PravegaCluster": {"trustedNetwork": True}})
        site.upgrade_steps = {}  # The file already lists the clients.
        update_by_plain_apply(site)
        site.serves()
    with timed("a stop keeps the Services"):
        site.types(command_with("--workloads-only"))
        require(not site.uids("pods"), "a server still runs")
        site.types(command_with("pravegagen apply --yes cluster.yaml"))
        require(site.uids("services") == services, "a Service was recreated")
        site.serves()
    with timed("a plain apply turns external access off"):
        require(answers(site, CONTROLLER_BALANCER) and answers(site, STORE_BALANCER), "a load balancer does not answer")
        site.settings, site.outside = {f"{PV}.externalAccess": None, f"{PV}.trustedNetwork": None}, ""
        site.apply_manifests()
        site.wait(600)
        site.serves()
        require(site.uids("services") == services, "the load balancers are gone, so this case shows nothing")
        wait_until("no load balancer answers", 60, lambda: " ".join(one for one in (CONTROLLER_BALANCER, STORE_BALANCER) if answers(site, one)))


@on(Setup(prepare=lambda site: snapshots.install(site.cluster), policies=True, namespace="streams"))
def test_drill(site: Deployment) -> None:
    """The copy of a cluster with load balancers serves its events, and reaches neither production nor its bucket."""
    endpoint = install_with_load_balancers(site, "pravegagen", {"trustedNetwork": True})
    storage_servers.start_server(site, "moto_server", STAND_IN_PORT, "-H", storage_servers.OUTSIDE, "-p", STAND_IN_PORT)
    require(store_reaches_stand_in(site), "the stand-in is unreachable even without the policy")
    with timed("stopped and backed up"):
        site.types(command_with("--workloads-only"))
        take_snapshots(site)
        s3_request(site, f"{endpoint}/streams-drill", "-X", "PUT")
        for key in re.findall("<Key>(.*?)</Key>", s3_request(site, f"{endpoint}/my-streams")):
            s3_request(site, f"{endpoint}/streams-drill/{quote(key)}", "-X", "PUT", "-H", f"x-amz-copy-source: /my-streams/{quote(key)}")
    with timed("the drill restores the backup"):
        site.outside = ""
        rehearse(site, endpoint)
