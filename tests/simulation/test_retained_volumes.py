"""Installs clusters on existing PVCs, and changes PVCs that differ from the input."""

import copy
import json
import unittest
from collections.abc import Callable
from unittest import mock

import pytest
from cluster import Cluster, api_server
from cluster.objects import PVC, at, is_ready, merged
from cluster.resources import BK, PV, ZK
from scenarios import BOOKKEEPER, HARDENED, LARGE_ZOOKEEPER, OPERATOR_MODE, ZOOKEEPER, Change, Deployment, volume
from simulation import format_trace
from world import Event, KilledError, World

pytestmark = pytest.mark.usefixtures("driver")
RECORD = "pravegagen.io/record"
CONTAINERS = {PV: {"pravega": {"options": {"pravegaservice.container.count": "32", "controller.container.count": "32"}}}}
TWO_DIRECTORIES = {BK: {"options": {"ledgerDirectories": "/bk/ledgers,/bk/ledgers1"}}}
INSTALLED: dict[tuple[str, str], Cluster] = {}


def long_term(**storage: dict) -> dict:
    return {PV: {"pravega": {"longtermStorage": storage}}}


def shared_volume(size: str, **fields: str) -> dict:
    return long_term(filesystem={"persistentVolumeClaimTemplate": volume(size, accessModes=["ReadWriteMany"], **fields)})


def member_volume(size: str, **fields: str) -> dict:
    return {ZK: {"persistence": {"spec": volume(size, **fields)}}}


def kill(*_: object) -> None:
    raise KilledError


class VolumeCase(unittest.TestCase):
    executor = "next"

    def start(self, deployment: Deployment) -> None:
        self.deployment, self.cluster = deployment, Cluster()

    def install(self, deployment: Deployment) -> None:
        self.start(deployment)
        key = self.driver.name, deployment.name
        if key not in INSTALLED:
            self.finish({})
            INSTALLED[key] = self.cluster
        self.cluster = copy.deepcopy(INSTALLED[key])

    def prepare(self, patch: dict, *events: Event) -> World:
        self.world = World(self.driver, self.deployment, Change("test", patch), self.cluster, events, pace="fast")
        return self.world

    def finish(self, patch: dict, *events: Event) -> None:
        outcome = self.driver.run(self.prepare(patch, *events))
        self.assertEqual((outcome.state, self.world.pending), ("done", []), format_trace(self.world))
        self.assertTrue(all(is_ready(pod) for workload in self.cluster.workloads() for pod in self.cluster.pods_of(workload)))

    def interrupt(self, patch: dict, after: str) -> None:
        with self.assertRaises(KilledError):
            self.driver.run(self.prepare(patch, Event(kill, after)))
        self.cluster.settle()

    def plain_apply(self, patch: dict, kind: str = "") -> None:
        for manifest in self.executors["next"].render(self.prepare(patch).input):
            if kind in ("", manifest["kind"]):
                self.cluster.apply(manifest)
        self.cluster.settle()

    def delete(self, matches: Callable[[str, str], bool]) -> None:
        for key in [key for key in self.cluster.objects if matches(*key)]:
            self.cluster.delete(*key)
        self.cluster.settle()

    def stop(self, prefix: str = "") -> None:
        self.delete(lambda kind, name: kind not in (PVC, "Pod") and name.startswith(prefix))

    def lose(self, part: str) -> None:
        for claim in self.cluster.all(PVC):
            if part in claim.name:
                self.cluster.patch(PVC, claim.name, {"metadata": {"finalizers": [api_server.PVC_PROTECTION]}})
        self.delete(lambda kind, name: kind == PVC and part in name)

    def remove_metadata(self, *fields: str) -> None:
        for claim in self.cluster.all(PVC):
            self.cluster.patch(PVC, claim.name, {"metadata": dict.fromkeys(fields)})

    def plan(self, patch: dict, *accept: str) -> dict:
        world = self.prepare(patch)
        world.input.accept = accept
        return self.executors["next"].call(world, [world.input.text], **world.input.options())["plan"]

    def assert_blocked(self, patch: dict, pattern: str) -> None:
        self.assertRegex("\n".join(f"{one['code']} {one['message']}" for one in self.plan(patch)["blockers"]), pattern)

    def size(self, name: str) -> str:
        return self.cluster.get(PVC, name)["spec"]["resources"]["requests"]["storage"]

    def resize(self, name: str, size: str) -> None:
        self.cluster.patch(PVC, name, {"spec": {"resources": {"requests": {"storage": size}}}})

    def shared_claim(self) -> str:
        return next(claim.name for claim in self.cluster.all(PVC) if claim.name.startswith("pravega"))


class RuleTest(VolumeCase):
    def test_change_rules_apply_to_stopped_resources(self) -> None:
        changes = (({PV: {"version": "0.11.0"}}, "PVG1904"), (CONTAINERS, "PVG1903.*container.count"),
                   ({PV: {"pravega": {"options": {"controller.retention.bucket.count": "3"}}}}, "PVG1903.*bucket.count"),
                   (long_term(filesystem={"persistentVolumeClaim": {"claimName": "other"}}), "PVG1907"),
                   ({BK: {"options": {"journalDirectories": "/bk/other"}}}, "PVG1903.*journalDirectories"),
                   (TWO_DIRECTORIES, "PVG1903.*ledgerDirectories"), ({BK: {"replicas": 4}}, "PVG1918.*journal-bk-bookie-4"),
                   ({ZK: {"replicas": 1}}, "PVG1905"), ({ZK: {"storageType": "ephemeral"}}, "PVG1902"))
        for deployment in (HARDENED, OPERATOR_MODE):
            for stopped in ("", "zk", "bk", "pravega"):
                self.install(deployment)
                self.stop(stopped)
                self.assertEqual(self.plan({})["findings"], [])
                for patch, pattern in changes:
                    if next(iter(patch))[1].startswith(stopped):
                        with self.subTest(deployment=deployment.name, stopped=stopped, pattern=pattern):
                            self.assert_blocked(patch, pattern)

    def test_object_store_is_recorded_without_secrets(self) -> None:
        storage = long_term(s3={"bucket": "first", "credentialsSecret": "s3"})
        password = {PV: {"pravega": {"options": {"bookkeeper.connect.security.auth.pwd": "hunter2"}}}}
        self.install(Deployment("S3", merged(HARDENED.specs, merged(storage, password))))
        self.stop()
        self.assertNotIn("hunter2", json.dumps(self.cluster.all(PVC)))
        self.assertIn("auth.pwd could not be compared", str(self.plan({})["notes"]))
        self.assert_blocked(long_term(s3={"bucket": "second"}), "PVG1907")

    def test_restored_claims_without_metadata_are_counted(self) -> None:
        self.install(HARDENED)
        self.stop()
        self.remove_metadata("annotations", "labels")
        self.cluster.patch(PVC, self.shared_claim(), {"metadata": {"labels": {"app.kubernetes.io/managed-by": "pravegagen"}}})
        self.assert_blocked({BK: {"replicas": 4}}, "PVG1918")
        self.assert_blocked({ZK: {"replicas": 1}}, "PVG1918")
        self.assertEqual([one["verdict"] for one in self.plan(CONTAINERS)["findings"]], ["notCompared"] * 3)
        self.finish({})

    def test_unreadable_record_blocks_only_a_stopped_cluster(self) -> None:
        for text in ("", "{", '{"format":1}', '{"format":2}'):
            self.install(ZOOKEEPER)
            self.cluster.patch(PVC, "data-zk-0", {"metadata": {"annotations": {RECORD: text}}})
            self.assertEqual(self.plan({})["findings"], [])
            self.stop()
            self.assert_blocked({}, "PVG1918.*data-zk-0 is damaged")
            self.assertEqual(self.plan({}, "PVG1918=ZookeeperCluster/zk")["blockers"], [])

    def test_incomplete_volumes(self) -> None:
        for lost, pattern in (("-zk-", "ZooKeeper's volumes are new.*journal-bk-bookie-0"), ("-bk-", "still lists.*data-zk-0"),
                              ("ledger-bk-bookie-2", "for ledger-bk-bookie-2"), ("bookie-4", "journal-bk-bookie-4"), ("pravega", "for pravega")):
            self.install(HARDENED)
            self.stop()
            self.lose(lost)
            self.assert_blocked({}, f"PVG1918.*{pattern}")

    def test_new_ensemble_that_is_created_first(self) -> None:
        self.install(HARDENED)
        self.stop()
        self.lose("-zk-")
        self.assert_blocked({BK: None, PV: None}, "PVG1918.*journal-bk-bookie-0")
        self.remove_metadata("annotations")
        self.plain_apply({BK: None, PV: None})
        self.assert_blocked({}, "PVG1918.*journal-bk-bookie-0")

    def test_other_bookies_do_not_replace_stopped_ones(self) -> None:
        self.install(BOOKKEEPER)
        self.stop()
        self.assert_blocked({BK: None, (BK[0], "other"): BOOKKEEPER.specs[BK]}, "PVG1918.*journal-bk-bookie-0")
        self.assert_blocked({BK: {"rackAwareness": {"zones": ["a", "b", "c"]}}}, "PVG1918.*journal-bk-bookie-0")

    def test_interrupted_upgrade_is_recorded(self) -> None:
        self.install(BOOKKEEPER)
        self.interrupt({BK: {"version": "4.17.4"}}, "StatefulSet/bk-bookie template")
        self.stop()
        self.assert_blocked({}, "PVG1904 an upgrade to version 4.17.4")
        self.finish({BK: {"version": "4.17.4"}})

    def test_orphaned_pods_can_be_scaled_down_but_not_downgraded(self) -> None:
        self.install(BOOKKEEPER)
        self.cluster.delete("StatefulSet", "bk-bookie", "Orphan")
        self.cluster.settle()
        self.assertEqual(self.plan({BK: {"replicas": 4}})["blockers"], [])
        self.assert_blocked({BK: {"version": "4.17.2"}}, "PVG1904")
        self.assert_blocked({BK: {"options": {"journalDirectories": "/bk/other"}}}, "PVG1903")

    def test_deleted_segment_stores_keep_their_storage(self) -> None:
        self.install(OPERATOR_MODE)
        self.delete(lambda kind, name: kind == "StatefulSet" and name.startswith("pravega"))
        self.assert_blocked(long_term(filesystem={"persistentVolumeClaim": {"claimName": "other"}}), "PVG1907")

    def test_record_stands_in_for_a_deleted_config_map(self) -> None:
        for deployment in (HARDENED, OPERATOR_MODE):
            self.install(deployment)
            self.delete(lambda kind, _: kind == "ConfigMap")
            self.assert_blocked(CONTAINERS, "PVG1903.*container.count")
            self.assertEqual(self.plan({})["findings"], [])
            self.remove_metadata("annotations")
            self.assertIn("could not be compared", str(self.plan(CONTAINERS)["findings"]))
            self.finish({})

    def test_retained_claims_are_expanded(self) -> None:
        self.install(ZOOKEEPER)
        self.stop()
        self.finish(member_volume("100Gi"))
        self.assertEqual([self.size(f"data-zk-{i}") for i in range(3)], ["100Gi"] * 3)

    def test_recreated_ensemble_stores_its_size(self) -> None:
        self.install(ZOOKEEPER)
        self.stop()
        self.finish({ZK: {"replicas": 5}})
        self.assertRegex(" ".join(self.world.writes), "apply StatefulSet/zk .*apply Job/zk-size-5")

    def test_second_pool_gets_no_records_of_pravega(self) -> None:
        self.install(HARDENED)
        claim = self.cluster.get(PVC, "journal-bk-bookie-0")
        record = claim["metadata"]["annotations"][RECORD].replace("bk-bookie", "more-bookie").replace("Cluster/bk", "Cluster/more")
        self.cluster.store({**claim, "metadata": {"name": "journal-more-bookie-0", "namespace": "default", "annotations": {RECORD: record}}})
        self.assertNotIn("more-bookie", str(self.plan({}).get("records")))

    def test_outdated_record_does_not_block_a_running_cluster(self) -> None:
        self.install(HARDENED)
        self.plain_apply(CONTAINERS)
        plan = self.plan(CONTAINERS)
        self.assertEqual((plan["blockers"], plan["stages"]), ([], []))
        self.assertIn('container.count":"32', str(plan["records"]))

    def test_version_that_never_ran_can_be_corrected(self) -> None:
        missing_zookeeper = {ZK: {"image": {"repository": "zookeeper", "tag": "3.99.0-missing"}}}
        for patch, after in ((missing_zookeeper, "zk"), ({BK: {"version": "4.99.0-missing"}}, "bk"),
                             ({PV: {"version": "0.99.0-missing"}}, "pravega")):
            with self.subTest(after):
                self.start(HARDENED)
                self.interrupt(patch, f"apply StatefulSet/{after}")
                self.finish({})

    def test_corrected_version_is_compared_with_the_record(self) -> None:
        self.install(BOOKKEEPER)
        self.stop()
        self.interrupt({BK: {"version": "4.99.0-missing"}}, "apply StatefulSet/")
        self.assert_blocked({BK: {"version": "4.17.2"}}, "PVG1904.*4.17.3 to 4.17.2")
        self.finish({})

    def test_directory_that_reached_only_the_config_map(self) -> None:
        self.install(BOOKKEEPER)
        self.plain_apply(TWO_DIRECTORIES, "ConfigMap")
        self.finish({})
        # A bookie can have started with the other ConfigMap, so the bookies restart. Their StatefulSet and their PVCs stay as they are.
        others = [line for line in self.world.writes if "Pod/" not in line and "pravegagen.io/restart" not in line]
        self.assertEqual(others, [f"patch ConfigMap/bk-bookie {sign}pravegagen.io/permit-change" for sign in "+-"])
        self.plain_apply(TWO_DIRECTORIES, "ConfigMap")
        self.interrupt(TWO_DIRECTORIES, "delete Pod/")
        self.assertEqual(self.cluster.get("ConfigMap", "bk-bookie")["data"]["BK_allowStorageExpansion"], "true")
        self.finish(TWO_DIRECTORIES)
        self.assert_blocked({}, "PVG1903")

    def test_config_map_does_not_hide_a_moved_directory(self) -> None:
        for deployment, patch in ((BOOKKEEPER, {BK: {"options": {"ledgerDirectories": "/bk/a,/bk/b"}}}),
                                  (BOOKKEEPER, {BK: {"options": {"ledgerDirectories": "/bk/ledgers/0,/bk/ledgers/1"}}}),
                                  (BOOKKEEPER, {BK: {"options": {"journalDirectories": "/bk/journal,/bk/journal1"}}}),
                                  (ZOOKEEPER, {ZK: {"persistence": {"dataLogVolumeClaimTemplate": volume("5Gi")}}})):
            with self.subTest(patch):
                self.install(deployment)
                self.plain_apply(patch, "ConfigMap")
                self.assert_blocked(patch, "PVG1903")
                self.assertEqual(self.plan({})["blockers"], [])

    def test_restored_long_term_storage_keeps_its_source_and_size(self) -> None:
        self.install(HARDENED)
        claim = self.cluster.get(PVC, self.shared_claim())
        source = {"kind": "VolumeSnapshot", "name": "nightly"}
        self.cluster.commit(merged(claim, {"spec": {"dataSource": source, "dataSourceRef": source, "selector": {"matchLabels": {"a": "b"}}}}))
        self.resize(claim.name, "1Ti")
        plan = self.plan({})
        self.assertEqual((plan["blockers"], plan["stages"]), ([], []))
        self.assertIn("already requests 1Ti", str(plan["notes"]))
        self.finish(shared_volume("2Ti"))
        self.assertEqual((self.size(claim.name), self.cluster.get(PVC, claim.name)["spec"]["dataSource"]), ("2Ti", source))


class NextTest(VolumeCase):
    """The other executors inherit these scenarios."""

    def setUp(self) -> None:
        commit = api_server.ApiServer.commit

        def keep_pending(server: Cluster, obj: dict) -> dict:
            is_unbound = obj["kind"] == PVC and obj["spec"].get("storageClassName") == "typo" and "volumeName" not in obj["spec"]
            return commit(server, {**obj, "status": {"phase": "Pending"}} if is_unbound else obj)

        self.enterContext(mock.patch.object(api_server.ApiServer, "commit", keep_pending))

    def test_recreation_is_checked(self) -> None:
        self.install(HARDENED)
        self.stop()
        self.assertEqual(self.driver.run(self.prepare(CONTAINERS)).state, "rejected")
        self.assertEqual(self.cluster.workloads(), [])
        self.finish({})

    def test_scale_down_updates_the_record(self) -> None:
        self.install(LARGE_ZOOKEEPER)
        self.finish({ZK: {"replicas": 3}})
        self.stop()
        self.assertEqual(self.plan({ZK: {"replicas": 3}})["findings"], [])

    def test_larger_claims_keep_their_size(self) -> None:
        self.install(ZOOKEEPER)
        self.resize("data-zk-0", "120Gi")
        self.finish(member_volume("100Gi"), Event(lambda *_: self.resize("data-zk-2", "1T"), "data-zk-1"))
        self.assertEqual([self.size(f"data-zk-{i}") for i in range(3)], ["120Gi", "100Gi", "1T"])

    def test_claim_that_was_never_bound_is_replaced(self) -> None:
        self.start(ZOOKEEPER)
        self.interrupt(member_volume("20Gi", storageClassName="typo"), "apply StatefulSet/")
        self.finish(member_volume("30Gi", storageClassName="fast"))
        self.assertEqual({claim["spec"]["storageClassName"] for claim in self.cluster.all(PVC)}, {"fast"})

    def test_claims_of_all_components_are_replaced(self) -> None:
        def patch(name: str) -> dict:
            return {BK: {"storage": {"ledgerVolumeClaimTemplate": volume("20Gi", storageClassName=name)}}, **shared_volume("50Gi", storageClassName=name)}

        self.start(HARDENED)
        self.interrupt(patch("typo"), "apply StatefulSet/bk")
        self.interrupt(patch("fast"), "delete StatefulSet/bk")
        self.finish(patch("fast"))
        self.assertEqual({claim["spec"].get("storageClassName") for claim in self.cluster.all(PVC)}, {"fast", None})

    def test_claim_that_is_bound_after_planning_is_kept(self) -> None:
        self.start(ZOOKEEPER)
        self.interrupt(member_volume("20Gi", storageClassName="typo"), "apply StatefulSet/")
        claim = self.cluster.get(PVC, "data-zk-0")
        bind = Event(lambda *_: self.cluster.commit(merged(claim, {"spec": {"volumeName": "pv"}, "status": {"phase": "Bound"}})), "delete StatefulSet/")
        self.driver.run(self.prepare(member_volume("20Gi", storageClassName="fast"), bind))
        self.assertEqual((self.world.pending, [line for line in self.world.writes if f"delete {PVC}" in line]), ([], []))

    def test_annotations_reach_existing_claims(self) -> None:
        self.install(ZOOKEEPER)
        for value in ("daily", None):
            self.finish({ZK: {"persistence": {"annotations": {"backup": value}}}})
            self.assertEqual({at(claim, "metadata", "annotations", "backup") for claim in self.cluster.all(PVC)}, {value})

    def test_attributes_class_reaches_existing_claims(self) -> None:
        def patch(name: str) -> dict:
            journal = {BK: {"storage": {"journalVolumeClaimTemplate": volume("10Gi", volumeAttributesClassName=name)}}}
            return journal | member_volume("20Gi", volumeAttributesClassName=name) | shared_volume("50Gi", volumeAttributesClassName=name)

        def classes() -> set[tuple[str, object]]:
            return {(claim.name.split("-")[0], claim["spec"].get("volumeAttributesClassName")) for claim in self.cluster.all(PVC)}

        self.install(HARDENED)
        pods = {pod.uid for pod in self.cluster.all("Pod") if is_ready(pod)}
        self.interrupt(patch("fast"), f"patch {PVC}/journal-bk-bookie-1")
        self.finish(patch("fast"))
        self.assertEqual(classes(), {("data", "fast"), ("journal", "fast"), ("pravega", "fast"), ("ledger", None), ("index", None)})
        self.assertLessEqual(pods, {pod.uid for pod in self.cluster.all("Pod")})
        self.stop()
        self.finish(patch("faster"))
        self.assertEqual(classes(), {("data", "faster"), ("journal", "faster"), ("pravega", "faster"), ("ledger", None), ("index", None)})

    def test_labels_reach_existing_claims(self) -> None:
        """Only operator mode copies labels to a volumeClaimTemplate."""
        self.install(OPERATOR_MODE)
        for labels in ({"backup": "daily"}, {"backup": "weekly"}, {}):
            self.finish({ZK: {"labels": labels}})
            found = {(at(claim, "metadata", "labels", "backup"), at(claim, "metadata", "labels", "app")) for claim in self.cluster.all(PVC)
                     if claim.name.startswith("data-")}
            self.assertEqual(found, {(labels.get("backup"), "zk")})


class ReconcileTest(NextTest):
    executor = "reconcile"

    def test_missing_records_are_written(self) -> None:
        self.install(ZOOKEEPER)
        self.remove_metadata("annotations")
        self.finish({})
        self.assertEqual(self.world.writes, [f"patch {PVC}/data-zk-{i} +{RECORD}" for i in range(3)])
        self.finish({})
        self.assertEqual(self.world.writes, [])

    def test_upgrade_that_never_started_is_forgotten(self) -> None:
        self.install(ZOOKEEPER)
        self.assertEqual(self.driver.run(self.prepare({ZK: {"image": {"repository": "zookeeper", "tag": "3.9.99-missing"}}})).state, "blocked")
        self.assertEqual(self.driver.tear_down(self.world, False).state, "done")
        self.assertEqual(self.plan({})["findings"], [])


@pytest.mark.sampled
class ApplyTest(ReconcileTest):
    executor = "apply"


@pytest.mark.sampled
class ScriptTest(NextTest):
    executor = "script"

    def test_long_term_storage_grows_after_planning(self) -> None:
        self.install(HARDENED)
        with self.driver.connect(self.prepare(shared_volume("900Gi"))) as gateway:
            self.driver.write_script(gateway, self.world.input)
            self.resize(self.shared_claim(), "1Ti")
            code, _, errors = gateway.run(["bash", "plan.sh"])
        self.assertEqual((code, self.size(self.shared_claim())), (0, "1Ti"), errors)
