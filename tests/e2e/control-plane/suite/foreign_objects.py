"""Plans and teardowns in a namespace that also contains other clusters and other applications."""
from __future__ import annotations

import os
import shlex
from typing import Any

from .cases import ROOT, load_all
from .interference import PVC, expect
from .planning import BK, PLANS, PV, ZK
from .small_cluster import APPLY, BOTH, CONFIG, Scenarios, SmallCluster, claim

UPDATE = "pravegagen apply --yes input.yaml"
POLICIES = {(CONFIG, "spec/networkPolicy"): {"enabled": True}}
SHARED_ZOOKEEPER = {(kind, "spec/zookeeperUri"): "zk-client:2181" for kind in (BK, PV)}


def foreign(kind: str, name: str, labels: dict[str, str]) -> Any:
    """Returns an object of an unrelated application. Its pods and PVCs have the labels too."""
    own = {**labels, "shop": name}
    selector = {"matchLabels": own}
    pod: Any = {"metadata": {"labels": own}, "spec": {"containers": [{"name": "main", "image": "example.com/shop:1"}]}}
    specs = {"Deployment": {"selector": selector, "template": pod},
             "StatefulSet": {"selector": selector, "template": pod, "volumeClaimTemplates": [claim("data", {})]},
             "Job": {"template": {**pod, "spec": {**pod["spec"], "restartPolicy": "Never"}}},
             "Service": {"selector": own, "ports": [{"port": 80}]},
             "PodDisruptionBudget": {"selector": selector, "maxUnavailable": 1},
             "NetworkPolicy": {"podSelector": selector},
             PVC: claim(name, labels)["spec"]}
    return {"kind": kind, "metadata": {"name": name, "labels": labels}, **({"spec": specs[kind]} if kind in specs else {})}


def shared_namespace(s: SmallCluster) -> None:
    """another cluster and an application with the same labels are never written to"""
    ours = s.deployment({**POLICIES, (BK, "spec/replicas"): 2})
    s.use(ours)
    s.add(*(foreign(one["kind"], f"shop-{number}", one["metadata"]["labels"]) for number, one in enumerate(s.rendered())))
    s.deploy(s.deployment(POLICIES, "-1"))  # The name of its PVC data-zk-1-0 starts like those of StatefulSet/zk.
    for job in s.objects("Job", "zk-1-*"):
        s.patch("Job", job, {"spec": {"ttlSecondsAfterFinished": None}})
    bystanders = s.versions()
    s.use(ours)
    for changes in ({}, {(ZK, "spec/image/tag"): "3.9.7", (BK, "spec/version"): "4.17.4", (PV, "spec/version"): "0.13.1"}, {(BK, "spec/replicas"): 1}):
        s.edit(changes)
        s.run()
        s.expect_untouched(bystanders)
    expect(not s.objects(PVC, "*-bk-bookie-1"), "the removed bookie still has PVCs")
    s.expect_no_changes()
    s.run(s.teardown())
    s.expect_only(bystanders)


def foreign_claims(s: SmallCluster) -> None:
    """a teardown deletes the leftover PVC of a member, but no other PVC with its labels"""
    labels = {"app": "zk", "release": "zk"}
    s.add(*(claim(name, labels) for name in ("postgres", "archive", "data-zk-old", "data-zk-7")), claim("data-zk-8", {"app": "shop"}))
    s.deploy(s.deployment({(PV, "spec/pravega/longtermStorage"): {"filesystem": {"persistentVolumeClaim": {"claimName": "archive"}}}}))
    kept = {"postgres", "archive", "data-zk-old", "data-zk-8"}
    s.expect_blocked("pravegagen teardown --delete-data --apply input.yaml", "--yes", *(s.objects(PVC).keys() - kept))
    before = {name: version for name, version in s.versions(f"{PVC}/*").items() if name.split("/")[1] in kept}
    s.run(s.teardown())
    s.expect_untouched(before)
    expect(s.objects(PVC).keys() == kept, f"the PVCs are {list(s.objects(PVC))}")


def shared_zookeeper(s: SmallCluster) -> None:
    """deleting an ensemble that another cluster uses requires --accept, even if that cluster is stopped"""
    ours, other = s.deployment(), s.deployment(SHARED_ZOOKEEPER, "-other", (BK, PV))
    accept = "--accept PVG1917=ZookeeperCluster/zk"
    s.deploy(other)
    s.deploy(ours)
    s.expect_blocked(s.teardown(), accept, "-other")
    s.use(other)
    s.run(s.teardown(""))
    s.use(ours)
    s.expect_blocked(s.teardown(), accept, "-other")
    claims = s.versions(f"{PVC}/*-other-*")
    s.run(s.teardown(f"--delete-data {accept}"))
    expect(s.versions(f"{PVC}/*") == claims, f"the PVCs are {list(s.objects(PVC))}")


def bookie_pool(s: SmallCluster, suffix: str) -> Any:
    """Returns an input with only a BookkeeperCluster that stores the ledgers of pv."""
    s.add({"kind": "ConfigMap", "metadata": {"name": "pool"}, "data": {"PRAVEGA_CLUSTER_NAME": "pv"}})
    return s.deployment({**SHARED_ZOOKEEPER, (BK, "spec/envVars"): "pool"}, suffix, (BK,))


def used_bookies(s: SmallCluster) -> None:
    """deleting the bookies of a running Pravega requires --accept"""
    accept = "--accept PVG1917=BookkeeperCluster/bk"
    s.deploy(s.deployment())
    s.use(bookie_pool(s, ""))
    s.expect_blocked(s.teardown(), accept)
    s.run(s.teardown(f"--delete-data {accept}"))
    expect(s.objects(PVC).keys() == {"data-zk-0", "pv-tier2"}, f"the PVCs are {list(s.objects(PVC))}")


def second_pool(s: SmallCluster) -> None:
    """bookies from another file are decommissioned only with --accept"""
    s.deploy(s.deployment())
    first = s.versions("*bk-bookie*")
    s.use(bookie_pool(s, "-more"))
    s.run()
    s.settle()
    s.expect_untouched(first)
    second = s.versions("*bk-more-*")
    s.use(s.deployment())
    s.converge()
    s.expect_untouched(second)
    s.run(f"{UPDATE} --accept PVG1906=BookkeeperCluster/bk-more")
    expect(not s.objects(PVC, "*-more-*") and not s.objects("StatefulSet", "*-more-*"), "the second pool still exists")


def foreign_zookeeper(s: SmallCluster) -> None:
    """the StatefulSet of another Helm release is a conflict, and keeps its PVCs"""
    s.add(foreign("StatefulSet", "zk", {"app": "zk", "app.kubernetes.io/managed-by": "Helm", "app.kubernetes.io/instance": "queue"}), manager="helm")
    s.settle()
    s.use(s.deployment(kinds=(ZK,)))
    install = UPDATE if s.executor == "apply" else "pravegagen plan -o script input.yaml >plan.sh; bash plan.sh"
    before = s.versions()
    for command in (install, s.teardown()):
        output = s.run(command, 1)
        expect(s.executor == "script" or "PVG1916" in output, "the conflict is not reported")
        s.expect_untouched(before)


def foreign_names(s: SmallCluster) -> None:
    """a foreign Service and ConfigMap with generated names are neither overwritten nor deleted"""
    s.add(foreign("Service", "zk-client", {"app": "zk"}), foreign("ConfigMap", "zk-configmap", {}))
    before = s.versions("*/zk-*")
    s.use(s.deployment(kinds=(ZK,)))
    if s.executor == "apply":
        s.expect_blocked(UPDATE, "PVG1916", "Service/zk-client", "ConfigMap/zk-configmap")
    else:
        s.run("pravegagen plan -o script input.yaml >plan.sh; bash plan.sh", 1)
    s.run(s.teardown())
    s.expect_untouched(before)


def exposed(s: SmallCluster) -> None:
    """the Services of `kubectl expose` and other objects with copied labels are kept"""
    s.deploy(s.deployment())
    s.run("kubectl expose deployment pv-pravega-controller --name my-controller; kubectl expose service zk-client --name my-zk --port 2181")
    s.add(*(foreign(kind, "my-own", {"pravega_cluster": "pv"}) for kind in ("ConfigMap", "NetworkPolicy")))
    before = s.versions("*/my-*")
    s.edit({(PV, "spec/pravega/controllerReplicas"): 2})
    s.run()
    s.expect_no_changes()
    s.run(s.teardown())
    s.expect_untouched(before)


def omitted_policies(s: SmallCluster) -> None:
    """deleting NetworkPolicies requires a confirmation"""
    s.deploy(s.deployment(POLICIES))
    s.edit({path: {"enabled": False} for path in POLICIES})
    s.expect_blocked("pravegagen apply input.yaml", "NetworkPolicy/", "--yes")
    s.run()
    expect(not s.versions("NetworkPolicy/*"), "a NetworkPolicy is left")


def update_released(s: SmallCluster, upgrade_steps: dict[tuple[str, str], object]) -> None:
    s.edit({(BK, "spec/options"): {"flushInterval": "20000"}})
    if s.executor == "apply" and "RELEASED_PRAVEGAGEN" in os.environ:
        s.run(f'"$RELEASED_PRAVEGAGEN" apply --yes {s.flags} input.yaml')
    else:  # The commit contains only the WebAssembly build, which has no `apply`.
        s.run(f"git -C {shlex.quote(str(ROOT))} archive --prefix=released/ 06c057b4 package.json bindings go | tar -x")
        s.run(f"node released/bindings/js/cli.js plan -o script {s.flags} input.yaml >plan.sh; bash plan.sh")
    claims, members = s.uids(PVC), s.uids("Pod", "zk-?")
    s.edit({(BK, "spec/options"): None, (PV, "spec/version"): "0.13.1", **upgrade_steps})
    s.run()
    s.expect_no_changes()
    s.expect_kept(PVC, claims)
    if "--mode=operator" in s.flags:  # In hardened mode, ZooKeeper's pod template has changed since that commit.
        s.expect_kept("Pod", members)
    expect("BK_flushInterval" not in s.objects("ConfigMap")["bk-bookie"]["data"], "the removed option is still set")
    expect({pod["spec"]["containers"][0]["image"] for pod in s.objects("Pod", "pv-*").values()} == {"pravega/pravega:0.13.1"}, "a pod was not upgraded")
    s.run(s.teardown())
    s.wait("the deletion of all objects", lambda: not any(s.versions(f"*[/-]{name}*") for name in ("zk", "bk", "pv")), 30, pause=1)


def released_hardened(s: SmallCluster) -> None:
    """a cluster that commit 06c057b4 installed is updated and deleted"""
    s.use(s.deployment({(CONFIG, "spec/ipFamilies"): None}))
    update_released(s, {(CONFIG, "spec/networkPolicy"): {"clients": []}})


def released_operator_mode(s: SmallCluster) -> None:
    """a cluster that commit 06c057b4 installed in operator mode is updated and deleted"""
    s.flags = f"--mode=operator -n {s.namespace}"
    s.add(claim("tier2", {}))
    s.use(load_all((PLANS / "migration.yaml").read_text().replace(", namespace: migration", "")))
    s.edit({(BK, "spec/replicas"): 3, (PV, "spec/pravega/segmentStoreReplicas"): 1, (PV, "spec/pravega/controllerReplicas"): 1})
    update_released(s, {})


SCENARIOS: Scenarios = {shared_namespace: BOTH, released_hardened: APPLY, released_operator_mode: BOTH, shared_zookeeper: APPLY, second_pool: APPLY,
                        foreign_claims: BOTH, used_bookies: APPLY, exposed: APPLY, omitted_policies: APPLY, foreign_zookeeper: BOTH, foreign_names: BOTH}
