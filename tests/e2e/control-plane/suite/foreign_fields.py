"""Plans for objects that an admission policy or another field manager has changed."""
from __future__ import annotations

import json
import shlex

from .interference import expect
from .planning import BK, PLANS, PV, ZK
from .small_cluster import BOTH, Scenarios, SmallCluster

API_SERVER_FLAGS = "--feature-gates=MutatingAdmissionPolicy=true --runtime-config=admissionregistration.k8s.io/v1beta1=true"


def admission(s: SmallCluster) -> None:
    """rewritten images and resources are no difference, but a new version is one"""
    s.use(s.deployment({(BK, "spec/replicas"): 2}))  # With one node, scaling up from one bookie would change the anti-affinity.
    s.run(f"kubectl apply --server-side -f {shlex.quote(str(PLANS / 'mirror.yaml'))}; kubectl label namespace {s.namespace} mirror=true")
    probe = next(one for one in s.rendered() if one["kind"] == "StatefulSet")
    probe["metadata"]["namespace"] = s.namespace
    s.wait("the policy", lambda: "mirror.example.com/zookeeper" in json.dumps(s.api.create(probe, dry_run=True).body), pause=1)
    s.run()
    s.expect_no_changes()
    pods = s.uids("Pod") - s.uids("Pod", "zk-size-*")
    s.edit({(BK, "spec/replicas"): 3, (PV, "spec/pravega/controllerReplicas"): 2})
    s.run("pravegagen apply input.yaml" if s.executor == "apply" else "")  # A rolling update would require --yes.
    s.await_ready("bk-bookie", 3)
    s.expect_kept("Pod", pods)
    s.edit({(PV, "spec/version"): "0.13.1"})
    s.run()
    images = {pod["spec"]["containers"][0]["image"] for pod in s.objects("Pod", "pv-*").values()}
    expect(images == {"mirror.example.com/pravega/pravega:0.13.1"}, f"the images are {images}")
    s.expect_no_changes()


def other_manager(s: SmallCluster, flags: str = "--server-side") -> None:
    """an update keeps the fields of another manager, and removes those that the input no longer has"""
    def count(word: str) -> list[int]:
        objects = (s.objects("StatefulSet")["zk"], s.objects("Service")["zk-client"])
        return [json.dumps(one).count(f'"{word}"') for one in objects]

    removed = {(ZK, "spec/pod/env"): [{"name": "OLD", "value": "obsolete"}], (ZK, "spec/pod/nodeSelector"): {"kubernetes.io/os": "linux"},
               (ZK, "spec/clientService"): {"annotations": {"example.com/old": "obsolete"}}}
    s.deploy(s.deployment(removed, kinds=(ZK,)), flags)
    metadata = {"metadata": {"annotations": {"example.com/note": "theirs"}, "labels": {"team": "theirs"}}}
    pod = {"spec": {"containers": [{"name": "zookeeper", "env": [{"name": "RELOADED", "value": "theirs"}]}]}}
    s.patch("Service", "zk-client", metadata)
    s.run(f"kubectl patch statefulset/zk --field-manager=reloader -p {shlex.quote(json.dumps({**metadata, 'spec': {'template': pod}}))}")
    s.settle()
    s.expect_no_changes()
    expect(count("obsolete") == [1, 1], "the fields of the input are missing")
    s.cluster.file("old", s.resources)
    s.edit(dict.fromkeys(removed))
    s.run("pravegagen plan --old old.yaml -o script input.yaml >plan.sh; bash plan.sh" if s.executor == "offline" else "")
    expect(count("theirs") == [3, 2], f"the StatefulSet and the Service have {count('theirs')} fields of the other manager")
    expect(count("obsolete") == count("linux") == [0, 0], "a field that was removed from the input is still set")
    s.expect_no_changes()


def client_side(s: SmallCluster) -> None:
    """the same holds after a client-side `kubectl apply`"""
    other_manager(s, "")


def client_side_bookies(s: SmallCluster) -> None:
    """a rollout keeps the fields of another manager although the installer owns `rollingUpdate`"""
    s.deploy(s.deployment({}, kinds=(ZK, BK)), "")
    pod = {"spec": {"containers": [{"name": "bookie", "env": [{"name": "RELOADED", "value": "theirs"}]}]}}
    s.run(f"kubectl patch statefulset/bk-bookie --field-manager=reloader -p {shlex.quote(json.dumps({'spec': {'template': pod}}))}")
    s.settle()
    s.cluster.file("old", s.resources)
    s.edit({(BK, "spec/options"): {"openFileLimit": "4321"}})
    s.run("pravegagen plan --old old.yaml -o script input.yaml >plan.sh; bash plan.sh" if s.executor == "offline" else "")
    expect('"theirs"' in json.dumps(s.objects("StatefulSet")["bk-bookie"]["spec"]), "the variable of the other manager is gone")
    s.expect_no_changes()


# The executor `offline` is the script of a plan that has not seen the cluster.
SCENARIOS: Scenarios = {admission: BOTH, other_manager: (*BOTH, "offline"), client_side: (*BOTH, "offline"),
                        client_side_bookies: (*BOTH, "offline")}
