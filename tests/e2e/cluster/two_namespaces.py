"""Pravega and its rack-aware bookies run in different namespaces, under NetworkPolicies, with an S3 endpoint from a JVM option."""
from __future__ import annotations

import pathlib
import re

import gallery
from cluster import Cluster, Stack, timed, wait_until
from moves import BK, POLICIES, PV, TWO_COPIES, Owner
from repairs import BOOKIE, require

STORE = "pravega-pravega-segment-store-0"
ZONES = ["zone-a", "zone-b", "zone-c"]


def check_racks(stack: Stack, zones: list[str]) -> None:
    placed = set(re.findall(rf"Adding a new node: /(\S+)/{BOOKIE}-(zone-\w)-", stack.log(STORE)))
    require(placed == {(zone, zone) for zone in zones}, f"the segment store has placed the bookies in these racks: {placed}")


def check_status(owner: Owner, storage: Stack) -> None:
    """One bookie is too few for a ledger, although every pod of Pravega is ready."""
    def set_read_only(value: str) -> None:
        request = (r"exec 3<>/dev/tcp/localhost/8080; "
                   r"printf 'PUT /api/v1/bookie/state/readonly HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s' ${#0} $0 >&3; cat <&3")
        for zone in ZONES[1:]:
            storage.kubectl("exec", f"{BOOKIE}-{zone}-0", "--", "bash", "-c", request, f'{{"readOnly":{value}}}')

    def await_status(pattern: str) -> None:
        command = f'{owner.command("status")} && echo "exit code 0" || echo "exit code $?"\n'
        wait_until(f"status matches {pattern}", 180, lambda: "" if re.search(pattern, text := owner.typist.types(command), re.DOTALL) else text)

    set_read_only("true")
    await_status(r"PravegaCluster.*writable bookies: 1, but a ledger needs 2.*exit code 5")
    set_read_only("false")
    await_status("exit code 0")


def two_namespaces(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    cluster.enforce_policies()
    cluster.kubectl("create", "namespace", "storage")
    owner = Owner(cluster, pravegagen, {**POLICIES, **TWO_COPIES, f"{BK}.replicas": 2, f"{BK}.rackAwareness.zones": ZONES[:2],
                                        "*.metadata.namespace": "storage", "PravegaCluster.metadata.namespace": "streams"}, "streams")
    stack, storage = owner.stack, Stack(cluster, "storage", "")
    around = gallery.Surroundings(cluster, stack, cluster.state / "s3", pravegagen)
    around.folder.mkdir()
    gallery.amazon(around)
    owner.settings |= {f"{PV}.pravega.longtermStorage": {"s3": {"bucket": "my-streams", "region": "us-east-1", "credentialsSecret": "s3"}},
                       f"{PV}.pravega.segmentStoreJVMOptions": [f"-Ds3.connect.config.uri=http://{around.address}", "-Ds3.connect.config.uri.override=true"]}
    with timed("installed, events written and read"):
        owner.typist.types(f"{owner.command('apply --yes')}\n")
        stack.serves()
    check_racks(stack, ZONES[:2])
    # This shows that the policies are enforced.
    storage.keeps_out(f"{BOOKIE}-zone-a-0", f"{stack.controller}.streams/9090")
    wait_until("the events reach the bucket", 120,
               lambda: "" if re.search(r"PUT /my-streams/pravega/(?!_system)", (around.folder / "log").read_text()) else "no object yet")

    owner.settings |= {f"{BK}.replicas": 3, f"{BK}.rackAwareness.zones": ZONES}
    with timed("a zone is added while a client writes"):
        stack.survives(lambda: owner.typist.types(f"{owner.command('apply --yes')}\n{owner.command('diff --from-cluster')}\n"))
    check_racks(stack, ZONES)
    require(not (restarted := stack.restarted() | storage.restarted()), f"these pods restarted: {restarted}")
    with timed("status reports too few writable bookies"):
        check_status(owner, storage)
    stack.recovers()
    with timed("teardown deletes both parts"):
        owner.typist.types(f"{owner.command('teardown --delete-data --apply --yes')}\n")
        owner.has_none("configmap,statefulset,networkpolicy", "pravega")
        require(not storage.kubectl("get", "pvc,statefulset", "-o", "name"), "bookies or their volumes remain")


CASES = {"two-namespaces": (two_namespaces, 3)}
