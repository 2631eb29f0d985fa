"""Removes and replaces bookies with `pravegagen apply` while a client writes."""
from __future__ import annotations

from collections.abc import Callable

from harness.deployment import Deployment
from harness.outcomes import require, wait_until
from harness.replicas import Sample, sampler_of
from harness.settings import BK, BOOKIE, LEDGERS, POLICIES, TWO_COPIES, Settings, containers

VOLUMES = ("journal", "ledger", "index")
REPLICATED = TWO_COPIES | POLICIES | containers(4)


def install_replicated(site: Deployment, settings: Settings, pinned: str = "") -> None:
    """The bookies store two replicas of each entry, under NetworkPolicies. The volumes of the pinned pod exist only on the last node."""
    site.settings |= REPLICATED | settings
    if pinned:
        schedule_pinned(site, pinned)
    site.install()


def schedule_pinned(site: Deployment, pod: str) -> None:
    """Applies the manifests so that the last node runs this pod and no other. That node stays cordoned."""
    def unscheduled() -> list[str]:
        return [one["metadata"]["name"] for one in site.pods() if "nodeName" not in one["spec"]]

    node = site.nodes[-1]
    site.kubectl("cordon", node)
    for claim in (f"{volume}-{pod}" for volume in VOLUMES):
        folder = site.cluster.state / "volumes" / f"{site.namespace}-{claim}"
        site.cluster.inside("mkdir", folder)
        term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}]}
        site.apply({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": folder.name},
                    "spec": {"capacity": {"storage": "4Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "standard",
                             "claimRef": {"namespace": site.namespace, "name": claim}, "local": {"path": str(folder)},
                             "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}})
    site.apply_manifests()
    wait_until("all pods exist, and only the pinned one waits for a node", 300,
               lambda: "" if "not yet" not in site.unready() and unscheduled() == [pod] else site.unready())
    site.kubectl("uncordon", node)
    wait_until("the pinned pod has its node", 120, lambda: "waiting" if pod in unscheduled() else "")
    site.kubectl("cordon", node)


def live_claims(site: Deployment, part: str = "") -> dict[str, str]:
    found = (claim["metadata"] for claim in site.get("pvc")["items"])
    return {meta["name"]: meta["uid"] for meta in found if part in meta["name"] and "deletionTimestamp" not in meta}


def cookies(site: Deployment, pod: str) -> list[str]:
    said = site.zookeeper_cli("zookeeper-0", "ls", f"{LEDGERS}/cookies")
    (line,) = [line for line in said.splitlines() if line.startswith(f"[{BOOKIE}")]
    return [cookie for cookie in line.strip("[]").split(", ") if cookie.startswith(f"{pod}-")]


def bookie_count(site: Deployment) -> int:
    return int(site.get("statefulset", BOOKIE)["spec"]["replicas"])


def last_bookie(site: Deployment) -> str:
    return f"{BOOKIE}-{bookie_count(site) - 1}"


def remove_last_bookie(site: Deployment, before: Callable[[], object] = lambda: None) -> list[Sample]:
    sampler, pod, replicas = sampler_of(site), last_bookie(site), bookie_count(site) - 1
    sampler.give_ledger(pod)
    site.settings[f"{BK}.replicas"] = replicas
    samples = sampler.during(f"scaled down to {replicas} bookies", lambda: (before(), site.run_apply()))
    require(samples[0].lists(pod), f"{pod} stored no ledger")
    require(not cookies(site, pod), f"the cookie of {pod} is left")
    site.has_none("pvc,pod,job", pod)
    site.matches_input()
    return samples


def replace_bookie(site: Deployment, what: str, pod: str, damage: Callable[[], object], kills: tuple[str, ...] = ()) -> None:
    sampler_of(site).give_ledger(pod)
    old_cookies, old_claims = cookies(site, pod), live_claims(site, pod)

    def repair() -> None:
        damage()
        site.status_shows(f"pravegagen apply --replace={pod}")
        for line in kills:
            site.kill_apply(line, f"--replace={pod}")
        site.run_apply(f"--replace={pod}")

    samples = sampler_of(site).during(what, repair)
    require(any(sample.lacks_replicas() for sample in samples), "the sampler did not detect the lost replica")
    new_cookies, claims = cookies(site, pod), live_claims(site, pod)
    require(len(new_cookies) == 1 and new_cookies != old_cookies, f"the cookies were {old_cookies} and are {new_cookies}")
    require(len(claims) == len(VOLUMES) and not set(claims.values()) & set(old_claims.values()), f"not all PVCs are new: {claims}")


TOLERATIONS = [{"key": "dedicated", "operator": "Exists"}]


def await_new_bookies(site: Deployment, before: set[str]) -> None:
    wait_until("all bookies are new", 480, lambda: " ".join(before & site.uids("pods")))
    site.kubectl("wait", f"statefulset/{BOOKIE}", "--for=jsonpath={.status.readyReplicas}=3", "--timeout=3m")
