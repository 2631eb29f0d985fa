"""Plans for PVCs that were retained, restored or resized, and for a new ledger directory that was only partly applied."""
from __future__ import annotations

from .interference import PVC, expect
from .planning import BK, PV, SIZE, ZK
from .small_cluster import APPLY, BOTH, Scenarios, SmallCluster

DIRECTORIES = (BK, "spec/options/ledgerDirectories")


def stopped(s: SmallCluster) -> None:
    """a stopped cluster has the change checks of a running one"""
    resources = s.deployment({(ZK, "spec/replicas"): 3, (BK, "spec/replicas"): 2})
    if s.executor == "script":  # The script of a teardown writes no records, so it relies on those of the installation.
        s.use(resources)
        s.run()
    else:
        s.deploy(resources)
    claims = s.uids(PVC)
    s.run(s.teardown(""))
    s.wait("the deletion of the pods", lambda: not s.versions("Pod/*"), pause=1)
    containers = {(PV, f"spec/pravega/options/{server}.container.count"): "2" for server in ("pravegaservice", "controller")}
    for changes, phrase in (({(BK, "spec/replicas"): 1}, "PVG1918"), ({(ZK, "spec/replicas"): 1}, "PVG1918"), (containers, "container.count"),
                            ({(PV, "spec/version"): "0.12.0"}, "PVG1904"), ({(BK, "spec/options/journalDirectories"): "/bk/other"}, "journalDirectories")):
        s.edit(changes)
        s.expect_blocked("pravegagen apply --yes input.yaml", phrase)
        s.use(resources)
    s.converge()
    s.expect_kept(PVC, claims)


def sync_new_directory(s: SmallCluster) -> None:
    """Without the guard, the API server accepts the ConfigMap with the new directory and rejects the StatefulSet. A permit has the same effect."""
    s.deploy(s.deployment())
    s.edit({DIRECTORIES: "/bk/ledgers,/bk/ledgers1"})
    (config,) = (one for one in s.rendered() if (one["kind"], one["metadata"]["name"]) == ("ConfigMap", "bk-bookie"))
    config["metadata"].setdefault("annotations", {})["pravegagen.io/permit-change"] = "1"
    s.cluster.file("permitted", [config])
    s.run("kubectl apply --server-side -f permitted.yaml")
    s.run("pravegagen render input.yaml | kubectl apply --server-side -f -", 1)
    expect("/bk/ledgers1" in s.objects("ConfigMap")["bk-bookie"]["data"]["BK_ledgerDirectories"], "the ConfigMap was not applied")


def partial_sync_completed(s: SmallCluster) -> None:
    """after a failed sync of a ledger directory, the bookie restarts with storage expansion"""
    sync_new_directory(s)
    with s.paused(lambda _: s.objects(PVC, "ledger*-0").keys() - {"ledger-bk-bookie-0"}):
        expect(s.objects("ConfigMap")["bk-bookie"]["data"].get("BK_allowStorageExpansion") == "true", "storage expansion is not allowed")
    s.finish(0)
    s.expect_no_changes()


def partial_sync_reverted(s: SmallCluster) -> None:
    """a ledger directory that never had a volume can be removed again"""
    sync_new_directory(s)
    s.edit({DIRECTORIES: None})
    s.run()
    s.expect_no_changes()


def restored_claim(s: SmallCluster) -> None:
    """a long-term storage PVC that was restored from a snapshot is no difference"""
    s.use(s.deployment())
    (claim,) = (one for one in s.rendered() if one["kind"] == PVC)
    volume = {"accessModes": claim["spec"]["accessModes"], "capacity": {"storage": "10Gi"}, "storageClassName": "standard",
              "csi": {"driver": "example.com", "volumeHandle": s.namespace}, "claimRef": {"namespace": s.namespace, "name": "pv-tier2"}}
    s.create("PersistentVolume", s.namespace, volume)
    claim["spec"].update(dataSource={"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "backup"}, volumeName=s.namespace)
    s.add(claim, manager="velero")
    s.deploy(s.resources)
    s.edit({(PV, "spec/pravega/longtermStorage/filesystem/persistentVolumeClaimTemplate/resources/requests/storage"): "20Gi"})
    s.run()
    s.expect_no_changes()
    expect(sizes(s, "pv-tier2") == ["20Gi"], "the PVC was not expanded")


def sizes(s: SmallCluster, pattern: str) -> list[str]:
    return [one["spec"]["resources"]["requests"]["storage"] for one in s.objects(PVC, pattern).values()]


def larger_claims(s: SmallCluster) -> None:
    """PVCs that are larger than the input keep their size, and the others are expanded"""
    s.deploy(s.deployment({(BK, "spec/replicas"): 2}))
    for name in ("ledger-bk-bookie-0", "pv-tier2"):
        s.patch(PVC, name, {"spec": {"resources": {"requests": {"storage": "120Gi"}}}})
    s.edit({(BK, f"{SIZE}/resources/requests/storage"): "100Gi"})
    s.converge()
    found = sizes(s, "ledger-*") + sizes(s, "pv-tier2")
    expect(found == ["120Gi", "100Gi", "120Gi"], f"the sizes are {found}")


def mutable_claim_fields(s: SmallCluster) -> None:
    """a new VolumeAttributesClass, label and annotation reach the existing PVCs, and no pod restarts"""
    shared = (PV, "spec/pravega/longtermStorage/filesystem/persistentVolumeClaimTemplate/volumeAttributesClassName")
    fields = (shared, (ZK, "spec/persistence/spec/volumeAttributesClassName"), (BK, f"{SIZE}/volumeAttributesClassName"))
    s.deploy(s.deployment())
    pods, patterns = s.uids("Pod") - s.uids("Pod", "*-size-*"), ("pv-tier2", "data-*", "ledger-*")
    s.flags += " --overlay=labels.jsonnet"
    for value in ("fast", "faster"):
        metadata = {"labels+": {"tier": value, value: "true"}, "annotations+": {"tier": value}}
        text = "{metadata+: " + str(metadata).replace("+'", "'+") + "}"
        sets = "{statefulSet+: {spec+: {volumeClaimTemplates: [one + " + text + " for one in super.volumeClaimTemplates]}}}"
        (s.folder / "labels.jsonnet").write_text("{zookeeper+: " + sets + ", bookie+: " + sets + ", longTermStorage+: {claim+: " + text + "}}")
        s.edit(dict.fromkeys(fields, value))
        s.run()
        s.expect_no_changes()
        for pattern in patterns:
            (claim,) = s.objects(PVC, pattern).values()
            labels = claim["metadata"]["labels"]
            found = [claim["spec"].get("volumeAttributesClassName"), labels.get("tier"), claim["metadata"]["annotations"].get("tier"),
                     *(labels.keys() & {"fast", "faster"})]
            expect(found == [value] * 4, f"{pattern} has {found}")
    s.edit(dict.fromkeys(fields) | {(shared[0], shared[1].replace("volumeAttributesClassName", "resources/requests/storage")): "20Gi"})
    s.run()
    s.expect_no_changes()
    found = [claim["spec"].get("volumeAttributesClassName") for pattern in patterns for claim in s.objects(PVC, pattern).values()]
    expect(found == ["faster"] * 3, f"without the field, the classes are {found}")
    expect(pods <= s.uids("Pod"), "a pod has restarted")


SCENARIOS: Scenarios = {stopped: BOTH, partial_sync_completed: APPLY, partial_sync_reverted: APPLY, restored_claim: BOTH, larger_claims: BOTH,
                        mutable_claim_fields: BOTH}
