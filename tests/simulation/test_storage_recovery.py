"""The finalizer of long-term storage, and the plan that recovers a deleted PVC."""

import copy
import json

import pytest
from cluster import ApiError
from cluster.api_server import PVC_PROTECTION
from cluster.objects import PVC, at, is_deleting
from cluster.volumes import VOLUME
from scenarios import HARDENED, NO_CHANGE
from simulation import format_trace
from test_retained_volumes import VolumeCase, kill, long_term, shared_volume
from world import Event, KilledError, World

pytestmark = pytest.mark.usefixtures("driver")
FINALIZER, FOREIGN = "pravegagen.io/only-teardown-deletes-stream-data", "example.com/backup"
CLAIM, RECORD = "pravega-tier2", "pravega-tier2-recovery"
UNPROTECTED = long_term(filesystem={"deletionProtection": False})
STORES = "StatefulSet/pravega-pravega-segment-store"
# The writes of a recovery while the segment stores run.
WRITES = (rf"patch {VOLUME}/\S+ \+", f"apply ConfigMap/{RECORD}", rf"patch {VOLUME}/\S+$", f"delete {STORES}", f"patch {PVC}/{CLAIM}$",
          f"apply {PVC}/{CLAIM}", f"apply {STORES}", rf"patch {VOLUME}/\S+ -")


class StorageCase(VolumeCase):
    def setUp(self) -> None:
        self.install(HARDENED)
        self.cluster.provisioned_claims = (CLAIM,)
        self.cluster.settle()
        (self.volume,) = self.cluster.all(VOLUME)

    def finalizers(self) -> set[str]:
        return set(self.cluster.get(PVC, CLAIM)["metadata"]["finalizers"]) - {PVC_PROTECTION}

    def add_foreign_finalizer(self) -> None:
        self.cluster.patch(PVC, CLAIM, {"metadata": {"finalizers": [*self.cluster.get(PVC, CLAIM)["metadata"]["finalizers"], FOREIGN]}})

    def delete_claim(self) -> None:
        self.delete(lambda kind, name: (kind, name) == (PVC, CLAIM))

    def delete_manifests(self) -> None:
        self.delete(lambda kind, _: kind not in (PVC, "Pod", VOLUME) and "Cluster" not in kind)
        self.delete_claim()

    def assert_recovered(self) -> None:
        trace, claim = format_trace(self.world), self.cluster.get(PVC, CLAIM)
        self.assertEqual(self.cluster.uids(VOLUME), {self.volume.name: self.volume.uid}, trace)
        self.assertEqual((claim["spec"]["volumeName"], claim["status"]["phase"], is_deleting(claim)), (self.volume.name, "Bound", False), trace)
        volume = self.cluster.get(VOLUME, self.volume.name)
        self.assertEqual(volume["spec"]["persistentVolumeReclaimPolicy"], self.volume["spec"]["persistentVolumeReclaimPolicy"], trace)
        self.assertEqual((at(volume, "metadata", "annotations") or {}, self.cluster.get("ConfigMap", RECORD)), ({}, None), trace)
        self.assertEqual(self.finalizers(), {FINALIZER})

    def object_writes(self) -> list[str]:
        """Omits the writes to the custom resources and to the records on PVCs, which the operator performs in any state."""
        return [line for line in self.world.writes if "Cluster/" not in line and "+pravegagen.io/record" not in line]

    def assert_rejected(self, text: str) -> None:
        outcome = self.driver.run(self.prepare({}))
        self.assertEqual((outcome.state, self.object_writes()), ("rejected", []), format_trace(self.world))
        self.assertIn(text, outcome.details)


class NextTest(StorageCase):
    """The other executors inherit these scenarios."""

    def test_deleted_manifests_are_recovered(self) -> None:
        self.delete_manifests()
        self.finish({})
        self.assertRegex(self.world.writes[0], WRITES[0])
        self.assert_recovered()

    def test_streams_without_their_metadata_are_not_recovered(self) -> None:
        def assert_nothing_starts(text: str) -> None:
            outcome = self.driver.run(self.prepare({}))
            # The operator repairs Services and ConfigMaps while a plan is blocked.
            writes = [line for line in self.object_writes() if self.executor != "reconcile" or "PersistentVolume" in line]
            self.assertEqual((outcome.state, self.cluster.workloads(), writes), ("rejected", [], []), format_trace(self.world))
            self.assertIn(text, outcome.details)

        if self.driver.runs_bash:  # The script of an installation writes the record only to a PVC of the bookies.
            self.executors["apply"].run(World(self.executors["apply"], self.deployment, NO_CHANGE, self.cluster, pace="fast"))
        self.delete(lambda kind, name: kind not in ("Pod", VOLUME) and "Cluster" not in kind and name != CLAIM)
        assert_nothing_starts("the PVCs of ZooKeeper and the bookies are gone")
        self.remove_metadata("annotations")  # A plain apply writes no record.
        self.delete_claim()
        assert_nothing_starts(f"kubectl patch pv {self.volume.name}")

    def test_recovery_follows_a_plain_apply(self) -> None:
        self.delete_manifests()
        self.plain_apply({})
        self.finish({})
        self.assert_recovered()
        self.plain_apply({})
        self.assert_recovered()

    def test_running_segment_stores_are_the_only_pods_that_restart(self) -> None:
        self.volume = self.cluster.patch(VOLUME, self.volume.name, {"spec": {"persistentVolumeReclaimPolicy": "Retain"}})
        pods = self.cluster.uids("Pod")
        self.delete_claim()
        self.finish({})
        self.assert_recovered()
        self.assertEqual({name for name, uid in pods.items() if self.cluster.get("Pod", name).uid != uid},
                         {f"pravega-pravega-segment-store-{i}" for i in range(3)})

    def test_claim_without_the_finalizer_is_recovered_while_its_pods_run(self) -> None:
        self.cluster.patch(PVC, CLAIM, {"metadata": {"finalizers": [PVC_PROTECTION]}})
        self.delete_claim()
        self.finish({})
        self.assert_recovered()

    def test_recovery_can_expand_the_claim(self) -> None:
        self.delete_claim()
        self.finish(shared_volume("80Gi"))
        self.assert_recovered()
        self.assertEqual(self.size(CLAIM), "80Gi")

    def test_recovery_survives_an_interruption_after_each_write(self) -> None:
        self.delete_claim()
        deleted = self.cluster
        for write in WRITES:
            for has_plain_apply in (False, True):
                with self.subTest(write, has_plain_apply=has_plain_apply):
                    self.cluster = copy.deepcopy(deleted)
                    self.interrupt({}, write)
                    if has_plain_apply:
                        self.plain_apply({})
                    self.finish({})
                    self.assert_recovered()

    def test_claim_that_is_deleted_again_during_its_recovery(self) -> None:
        self.delete_claim()
        self.interrupt({}, f"apply {STORES}")
        self.delete_manifests()
        self.finish({})
        self.assert_recovered()

    def test_recreated_claim_stays_bound(self) -> None:
        """Another executor completes the recovery while this one is about to reserve the volume."""
        def recover(*_: object) -> None:
            claim = self.cluster.get(PVC, CLAIM)
            self.cluster.commit({**claim, "metadata": {key: value for key, value in claim["metadata"].items() if key != "deletionTimestamp"}})

        self.delete_claim()
        self.driver.run(self.prepare({}, Event(recover, f"apply ConfigMap/{RECORD}")))
        self.assertEqual((self.world.pending, self.cluster.get(PVC, CLAIM)["status"]["phase"]), ([], "Bound"))

    def test_unreadable_volume_blocks_the_plan(self) -> None:
        self.delete_claim()
        self.cluster.forbidden_objects = (VOLUME,)
        self.assert_rejected(f"`get` and `patch` on {VOLUME}/{self.volume.name}")

    def test_nothing_changes_without_the_permission_to_patch_the_volume(self) -> None:
        def admit(obj: dict) -> dict:
            if obj["kind"] == VOLUME:
                raise ApiError(403, 'cannot patch resource "persistentvolumes"')
            return obj

        self.delete_claim()
        self.cluster.admit = admit
        outcome = self.driver.run(self.prepare({}))
        self.assertEqual((outcome.state, self.object_writes()), ("blocked", []))
        self.assertIn("persistentvolumes", outcome.message + outcome.details)

    def test_other_volume_in_place_of_the_recovered_one_blocks_the_plan(self) -> None:
        self.delete_claim()
        self.interrupt({}, f"patch {PVC}/{CLAIM}$")
        self.plain_apply(shared_volume("80Gi"), PVC)
        self.assert_rejected("another binding")
        self.assertEqual(self.cluster.get(VOLUME, self.volume.name)["spec"]["persistentVolumeReclaimPolicy"], "Retain")

    def test_record_cannot_name_the_volume_of_another_claim(self) -> None:
        spec = {**self.volume["spec"], "claimRef": {"namespace": "other", "name": CLAIM}}
        self.cluster.store({"apiVersion": "v1", "kind": VOLUME, "metadata": {"name": "other"}, "spec": spec})
        self.cluster.provisioned_claims = ()
        metadata = {"name": RECORD, "namespace": "default", "labels": {"app.kubernetes.io/managed-by": "pravegagen"}}
        for claim, text in ((json.dumps({"spec": {"volumeName": "other"}}), "another binding"), ("{", "damaged")):
            self.cluster.store({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"claim": claim}})
            self.assert_rejected(text)

    def test_deleted_claim_that_was_never_bound_is_replaced(self) -> None:
        self.delete(lambda kind, _: kind != "Pod")
        self.cluster.patch(PVC, CLAIM, {"metadata": {"finalizers": None}})
        self.cluster.settle()
        self.cluster.discard_data()
        self.cluster.provisioned_claims = ()
        self.plain_apply({}, PVC)
        blank = self.cluster.set_status(self.cluster.get(PVC, CLAIM), {"phase": "Pending"})
        self.delete_claim()
        self.finish({})
        self.assertNotEqual(self.cluster.get(PVC, CLAIM).uid, blank.uid)

    def test_finalizer_follows_the_input(self) -> None:
        self.add_foreign_finalizer()
        self.cluster.apply({"apiVersion": "v1", "kind": PVC, "metadata": {"name": CLAIM, "finalizers": [FINALIZER]}}, "helm")
        pods = self.cluster.uids("Pod")
        for patch, expected in ((UNPROTECTED, {FOREIGN}), ({}, {FOREIGN, FINALIZER})):
            self.finish(patch)
            self.assertEqual((self.finalizers(), self.cluster.uids("Pod")), (expected, pods))

    def test_claim_of_an_earlier_release_gets_the_finalizer(self) -> None:
        self.cluster.patch(PVC, CLAIM, {"metadata": {"finalizers": [PVC_PROTECTION]}})
        self.finish({})
        self.assertEqual((self.finalizers(), self.world.writes), ({FINALIZER}, [f"apply {PVC}/{CLAIM}"]))

    def test_teardown_deletes_the_volume(self) -> None:
        self.delete_claim()
        self.assertEqual(self.driver.tear_down(self.prepare({}), True).state, "done", format_trace(self.world))
        self.assertEqual((self.cluster.all(PVC), self.cluster.all(VOLUME)), ([], []))

    def test_teardown_leaves_other_finalizers(self) -> None:
        self.add_foreign_finalizer()
        with self.assertRaises(KilledError):
            self.driver.tear_down(self.prepare({}, Event(kill, f"delete {PVC}/{CLAIM}")), True)
        self.assertEqual(self.finalizers(), {FOREIGN})

    def test_teardown_leaves_the_finalizer_of_a_claim_without_our_labels(self) -> None:
        self.cluster.patch(PVC, CLAIM, {"metadata": {"labels": None, "annotations": None}})
        self.assertEqual(self.driver.tear_down(self.prepare({}), True).state, "done", format_trace(self.world))
        self.assertEqual(self.finalizers(), {FINALIZER})


@pytest.mark.sampled
class ReconcileTest(NextTest):
    executor = "reconcile"

    def test_status_names_the_recovery(self) -> None:
        self.delete_claim()
        self.finish({})
        self.assertRegex(format_trace(self.world), f"blocked: .*Release the deleted {PVC}/{CLAIM}")

    def test_deleted_namespace_releases_only_data_that_may_be_deleted(self) -> None:
        self.cluster.store({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default", "finalizers": ["kubernetes"]}})
        self.cluster.delete("Namespace", "default")
        for value, expected in ((None, {FINALIZER}), ("true", set())):
            self.cluster.patch("PravegaCluster", "pravega", {"metadata": {"annotations": {"pravegagen.io/delete-data": value}}})
            for step in self.driver.call(self.prepare({}), [])["steps"]:
                self.driver.perform(self.world, step, "progress")
            self.assertEqual(self.finalizers(), expected)


@pytest.mark.sampled
class ApplyTest(NextTest):
    executor = "apply"

    def test_status_names_the_recovery(self) -> None:
        self.delete_manifests()
        with self.driver.connect(self.prepare({})) as gateway:
            code, output, _ = self.driver.command(gateway, self.world.input, "status")
        self.assertEqual(code, 5, output)
        self.assertRegex(output, f"Blocked +{PVC}/{CLAIM}: Terminating: .*`pravegagen apply FILE`")


@pytest.mark.sampled
class ScriptTest(NextTest):
    executor = "script"


@pytest.mark.sampled
class JsonTest(NextTest):
    executor = "json"
