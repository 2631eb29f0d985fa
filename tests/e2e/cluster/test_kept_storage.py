"""Long-term storage outlives the deletion of the manifests and of a Helm release."""
from __future__ import annotations

from harness.cluster import path_of
from harness.deployment import Deployment
from harness.manual import only_block
from harness.outcomes import check_equal, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import STORAGE
from harness.with_operator import KINDS, PV_KIND, apply_resources, install_operator, stored_resources, wait_ready

FINALIZER = "pravegagen.io/only-teardown-deletes-stream-data"
PROTECTED = {f"{STORAGE}.filesystem.deletionProtection": True}
# The README's example requests most of the CPUs of four nodes.
SIDE_BY_SIDE = Setup(6, at_once=3, prepare=install_operator, memory_gib=16)


def volume_of(site: Deployment) -> str:
    return str(site.get("pvc", f"{site.name}-tier2")["spec"]["volumeName"])


def use_policy_delete(site: Deployment) -> str:
    """The test provisioner creates retained volumes, unlike most others. Returns the name of the volume."""
    volume = volume_of(site)
    site.kubectl("patch", "pv", volume, "-p", '{"spec": {"persistentVolumeReclaimPolicy": "Delete"}}')
    return volume


def check_recovered(site: Deployment, volume: str) -> None:
    claim, kept = site.get("pvc", f"{site.name}-tier2"), site.get("pv", volume)
    check_equal("the PVC has its volume", (claim["spec"]["volumeName"], claim["status"]["phase"]), (volume, "Bound"))
    require(FINALIZER in claim["metadata"]["finalizers"] and "deletionTimestamp" not in claim["metadata"], f"the PVC is not protected: {claim}")
    check_equal("the reclaim policy is restored", kept["spec"]["persistentVolumeReclaimPolicy"], "Delete")
    site.has_none("configmaps", "-recovery")


@on(SIDE_BY_SIDE)
def test_deleted_manifests(site: Deployment) -> None:
    """While a client writes to the README's example, kubectl deletes and applies the manifests. `apply` brings back every event."""
    site.use("streams", "pv")
    site.input = "-n streams minimal.yaml"
    site.types(only_block("README.md", site.folder, "render minimal.yaml | kubectl"))
    site.await_installation()
    site.serves()
    volume = use_policy_delete(site)

    def delete_and_recover() -> None:
        output = site.types(f"{site.command('render')} | kubectl delete --timeout=20s -f - || echo 'kubectl has stopped waiting'\n")
        require("kubectl has stopped waiting" in output, f"the PVC was deleted:\n{output}")
        site.apply_manifests()
        site.status_shows("PersistentVolumeClaim/pv-tier2: Terminating", "pravegagen apply FILE")
        with timed("apply recovers the PVC and starts the segment stores"):
            report(site.run("apply --yes --timeout=10m"))

    site.survives(delete_and_recover)
    report(f"acknowledged events that were read back: {site.written}")
    check_recovered(site, volume)
    site.apply_manifests()
    site.matches_input()


@on(SIDE_BY_SIDE)
def test_helm_keeps_storage(site: Deployment) -> None:
    """A release gains the finalizer, is rolled back, uninstalled and installed again. It also adopts a recovered PVC."""
    def is_protected() -> bool:
        return FINALIZER in site.get("pvc", "pravega-tier2")["metadata"]["finalizers"]

    site.add_program("helm", path_of("helm4"))
    site.run("render -o chart=unprotected")
    site.settings.update(PROTECTED)
    site.run("render -o chart=protected")
    site.types("helm install streams unprotected --wait --timeout 8m")
    site.serves()
    volume, claims, pods = use_policy_delete(site), site.uids("pvc"), site.uids("pods")
    for command, expected in (("upgrade streams protected", True), ("rollback streams 1", False), ("rollback streams 2", True)):
        site.types(f"helm {command} --wait --timeout 5m")
        check_equal(f"the finalizer after helm {command}", is_protected(), expected)
    check_equal("no pod has restarted", site.uids("pods"), pods)
    with timed("uninstalled and installed again"):
        site.types("helm uninstall streams --wait --timeout 5m\nhelm install streams protected --wait --timeout 8m")
    check_equal("the PVCs are the same", site.uids("pvc"), claims)
    site.serves()
    with timed("a recovery is killed after it has released the PVC, and Helm creates the new one"):
        site.kubectl("delete", "pvc", "pravega-tier2", "--wait=false")
        site.kill_apply("Bind a new|to be deleted", f"--for=helm -n {site.namespace}")
        site.types("kubectl wait --for=delete pvc/pravega-tier2 --timeout=20s || true\nhelm upgrade streams protected")
        site.run(f"apply --yes --timeout=10m --for=helm -n {site.namespace}")
    check_recovered(site, volume)
    site.serves()
    site.run_script(f"teardown --delete-data -n {site.namespace}")
    site.has_none("pvc")


@on(SIDE_BY_SIDE)
def test_operator_keeps_storage(site: Deployment) -> None:
    """The operator recovers a deleted PVC after an approval, and `delete-data` deletes it."""
    def approval() -> str:
        messages = [one.get("message", "") for resource in stored_resources(site) for one in resource.get("status", {}).get("conditions", [])]
        return next((word.rstrip(".,") for text in messages for word in text.split() if word.startswith("pravegagen.io/approve=")), "")

    site.edit({"PravegaCluster": {"pravega": {"longtermStorage": {"filesystem": {"deletionProtection": None}}}}})
    apply_resources(site, (site.folder / "cluster.yaml").read_text())
    wait_ready(site)
    site.serves()
    volume = use_policy_delete(site)
    site.kubectl("delete", "pvc", "pravega-tier2", "--wait=false")
    wait_until("the operator requests an approval", 120, lambda: "" if approval() else "not yet")
    site.kubectl("annotate", f"{PV_KIND}/pravega", approval())
    wait_until("the approval is accepted", 120, approval)
    wait_ready(site)
    check_recovered(site, volume)
    site.serves()
    site.kubectl("annotate", KINDS, "--all", "pravegagen.io/delete-data=true")
    wait_until("the finalizers are added", 60, lambda: "".join(one["kind"] for one in stored_resources(site) if not one["metadata"].get("finalizers")))
    site.kubectl("delete", KINDS, "--all", "--timeout=10m")
    site.has_none("pvc")
