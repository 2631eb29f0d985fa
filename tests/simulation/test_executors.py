"""Runs directed scenarios through every executor, with the invariants in force."""

import itertools
import unittest
from datetime import datetime
from unittest import mock

import events
import pytest
from cluster import ApiError
from cluster.api_server import EPOCH
from cluster.kubectl import Kubectl
from cluster.objects import PVC, has_condition, is_deleting, merged
from cluster.pods import PodFault
from cluster.resources import BK, PV, ZK, resource
from cluster.zookeeper import Ensemble
from scenario_case import ScenarioCase, crash
from scenarios import (
    ADD_VOLUME,
    ALL_KINDS,
    BOOKKEEPER,
    CONFIGURE_ZOOKEEPER,
    HARDENED,
    LARGE_ZOOKEEPER,
    NO_CHANGE,
    ONE_NODE,
    OPERATOR_MODE,
    UPSTREAM_BOOKKEEPER,
    ZOOKEEPER,
    Change,
    Deployment,
    Input,
    replace,
    restart,
    scale,
    upgrade,
    volume,
    with_embedded_recovery,
)
from simulation import converge, format_trace, world_of_seed
from world import Event

pytestmark = pytest.mark.usefixtures("driver")
STORES = "pravega-pravega-segment-store"
MISSING_ZOOKEEPER = Change("use a missing image", {ZK: {"image": {"repository": "missing/library/zookeeper", "tag": "3.9.6"}}})


def scaling(name, replicas):
    return lambda world, _: events.scale_to(world, name, replicas)


class Scenarios(ScenarioCase):
    """The scenarios that all executors share."""

    def test_terminating_pod_delays_a_rollout(self):
        self.start(ZOOKEEPER, CONFIGURE_ZOOKEEPER)
        self.cluster.patch("Pod", "zk-0", {"metadata": {"finalizers": ["example.com/slow"]}})
        self.cluster.delete("Pod", "zk-0")
        self.assert_blocked("zk-0")
        self.assertEqual(self.writes("delete Pod/"), [])

    def test_rollout_measures_min_ready_seconds_while_the_status_is_late(self):
        """Until every bookie has the new PVC, the controller does not count a replaced bookie as available."""
        self.start(HARDENED, ADD_VOLUME)
        self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
        deleted = {line.removeprefix("delete Pod/"): time for time, line in self.world.trace if line.startswith("delete Pod/bk-bookie")}
        self.assertEqual(len(deleted), HARDENED.specs[BK]["replicas"])
        for previous, following in itertools.pairwise(deleted):
            (ready,) = self.cluster.get("Pod", previous)["status"]["conditions"]
            ready_at = datetime.fromisoformat(ready["lastTransitionTime"]).timestamp() - EPOCH.timestamp()
            self.assertGreater(deleted[following] - ready_at, 20, format_trace(self.world))

    def test_foreign_finalizers_are_kept(self):
        keys = ("Service", "zk-client"), ("ConfigMap", "zk-configmap")
        for change in (NO_CHANGE, CONFIGURE_ZOOKEEPER):
            self.start(ZOOKEEPER, change)
            for key in keys:
                self.cluster.patch(*key, {"metadata": {"finalizers": ["gke.networking.io/l4-ilb-v2"]}})
            # The additional key makes kubectl replace the object.
            self.cluster.patch(*keys[1], {"data": {"extra": "value"}} if change.patch else {})
            self.finish()
            self.assertEqual([self.cluster.get(*key)["metadata"].get("finalizers") for key in keys], [["gke.networking.io/l4-ilb-v2"]] * 2)
            self.assertEqual(self.writes("Service/"), [])

    def test_config_map_that_is_deleted_during_a_wait_is_restored(self):
        def delete(world, _):
            world.cluster.delete("ConfigMap", "zk-configmap")
            return "someone deletes the ConfigMap"

        self.start(ZOOKEEPER, CONFIGURE_ZOOKEEPER, Event(delete, "template", moments=1))
        self.finish()

    def test_repeated_manual_scaling_is_not_tolerated(self):
        self.start(ZOOKEEPER, NO_CHANGE, Event(scaling("zk", 0), "replicas=3", moments=1))
        events.scale_to(self.world, "zk", 0)
        self.cluster.settle()
        self.finish()

    def test_job_without_a_pod_is_reported(self):
        self.start(ZOOKEEPER, scale(ZK, 5))
        self.cluster.rejected_pods = {obj["metadata"]["name"] for obj in self.driver.render(self.world.input) if obj["kind"] == "Job"}
        self.assert_blocked("no (running )?pod")

    def test_lasting_write_failure_is_reported(self):
        def admit(obj):
            if obj["kind"] == "Service":
                raise ApiError(403, "exceeded quota")
            return obj

        self.start(ZOOKEEPER, NO_CHANGE)
        self.cluster.delete("Service", "zk-client")
        self.cluster.admit = admit
        self.assert_blocked("exceeded quota")

    def test_reverted_zookeeper_scale_down_restores_the_stored_size(self):
        for pattern, moments in (("apply Job/zk-size-3", 3), ("replicas=3", 1)):
            self.start(LARGE_ZOOKEEPER, scale(ZK, 3), Event(events.revert, pattern, moments=moments))
            self.finish()
            self.assertEqual(self.cluster.ensembles["zk"].stored_size, 5)

    def test_rejected_replacement_keeps_the_stateful_set(self):
        # The field resembles no known field, so only the API server rejects it.
        self.start(ZOOKEEPER, Change("add an unknown field", {ZK: {"persistence": {"spec": volume("20Gi", futureOption="fast")}}}))
        self.assert_blocked("futureOption")
        self.assertEqual(self.writes("StatefulSet/"), [])

    def test_started_restart_is_not_repeated(self):
        self.start(HARDENED, NO_CHANGE)
        self.cluster.patch("Deployment", f"{PV[1]}-pravega-controller", {"metadata": {"annotations": {"pravegagen.io/restart": "started"}}})
        self.finish()
        self.assertEqual(self.writes("template"), [])

    def test_old_anti_affinity_is_removed_before_a_scale_up(self):
        specs = merged(HARDENED.specs, {ZK: {"replicas": 1}, PV: {"pravega": {"controllerReplicas": 1, "segmentStoreReplicas": 1}}})
        self.start(Deployment("five nodes", specs, ("nodes=5",), nodes=5), scale(BK, 7))
        self.finish()
        self.assertLess(*(self.world.writes.index(self.writes(text)[0]) for text in ("bk-bookie template", "replicas=7")))

    def start_autoscaled(self, pravega):
        specs = merged(HARDENED.specs, {PV: {"pravega": {"segmentStoreReplicas": None}}})
        self.start(Deployment("autoscaled", specs, ("autoscaling.segmentStore={min: 2, max: 8}",)), Change("change", {PV: {"pravega": pravega}}))
        events.scale_to(self.world, STORES, 4)
        self.cluster.settle()

    def test_recreation_keeps_the_count_of_an_autoscaler(self):
        self.start_autoscaled({"segmentStoreHeadlessSvcNameSuffix": "renamed"})
        self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
        spec = self.cluster.get("StatefulSet", STORES)["spec"]
        self.assertEqual((spec["replicas"], spec["serviceName"]), (4, "pravega-renamed"))

    def test_rollout_waits_for_autoscaled_pods(self):
        self.start_autoscaled({"segmentStorePodAnnotations": {"a": "b"}})
        self.cluster.pod_faults.append(PodFault(f"{STORES}-2", "CrashLoopBackOff"))
        self.cluster.fail_pod(f"{STORES}-2", 0)
        self.assertIn(f"{STORES}-2", self.driver.run(self.world).message)
        self.assertEqual(self.writes("delete Pod/"), [f"delete Pod/{STORES}-2"])

    def test_orphaned_pods_are_not_replaced_while_one_is_missing(self):
        self.start(HARDENED, upgrade(BK, "4.17.4"))
        self.cluster.delete("StatefulSet", "bk-bookie", "Orphan")
        self.cluster.settle()
        self.cluster.lose_pod("bk-bookie-0")
        uid = self.cluster.get("Pod", "bk-bookie-4").uid
        self.assertEqual((self.driver.run(self.world).state, self.cluster.get("Pod", "bk-bookie-4").uid), ("blocked", uid))
        self.cluster.rejected_pods.clear()
        self.cluster.settle()
        self.finish()

    def assert_rejected(self, code):
        outcome = self.driver.run(self.world)
        self.assertEqual(outcome.state, "rejected", format_trace(self.world))
        self.assertIn(code, outcome.details)

    def test_deleted_claims_block_a_rollout(self):
        for change, claim in ((upgrade(BK, "4.17.4"), "ledger-bk-bookie-1"), (restart("bookie"), "journal-bk-bookie-0"),
                              (CONFIGURE_ZOOKEEPER, "data-zk-2"), (upgrade(PV, "0.13.0"), "pravega-tier2")):
            with self.subTest(claim):
                self.start(HARDENED, change)
                self.cluster.delete(PVC, claim)
                pods = self.cluster.uids("Pod")
                self.assert_rejected("PVG1921")
                self.cluster.settle()
                self.assertEqual(self.cluster.uids("Pod"), pods)

    def test_finished_upgrade_cannot_be_rolled_back_with_on_delete(self):
        self.start(OPERATOR_MODE, upgrade(PV, "0.13.0") + upgrade(BK, "0.13.0"))
        self.finish()
        upgraded = self.world.input.change
        self.world.input = Input(OPERATOR_MODE, upgraded + Change("annotate the bookies", {BK: {"annotations": {"a": "b"}}}))
        self.finish()
        for key, pod in ((PV, None), (BK, "bk-bookie-1")):
            if pod:
                self.cluster.fail_pod(pod)
            self.world.input = Input(OPERATOR_MODE, upgraded + upgrade(key, "0.12.0"))
            self.assert_rejected("PVG1904")

    def test_unfinished_rollout_permits_only_its_previous_version(self):
        self.start(HARDENED, upgrade(BK, "4.17.4-missing"))
        self.assertEqual(self.driver.run(self.world).state, "blocked")
        self.world.input = Input(HARDENED, upgrade(BK, "4.17.2"))
        self.assert_rejected("PVG1904")
        self.world.input = self.world.old_input
        self.finish()

    def test_interrupted_fix_replaces_the_broken_pod(self):
        for deployment, broken, fix in ((HARDENED, upgrade(BK, "4.17.4-missing"), NO_CHANGE),
                                        (HARDENED, upgrade(PV, "0.13.0-missing"), NO_CHANGE),
                                        (OPERATOR_MODE, upgrade(BK, "0.13.0-missing"), NO_CHANGE),
                                        (ZOOKEEPER, MISSING_ZOOKEEPER, NO_CHANGE), (ZOOKEEPER, MISSING_ZOOKEEPER, CONFIGURE_ZOOKEEPER)):
            self.start(deployment, broken)
            self.assertEqual(self.driver.run(self.world).state, "blocked")
            self.world.input = Input(deployment, fix)
            self.world.pending.append(Event(events.kill, "StatefulSet/.* template"))
            self.finish()

    def test_stopped_members_start_before_the_size_is_stored(self):
        self.start(ZOOKEEPER, NO_CHANGE)
        events.scale_to(self.world, "zk", 1)
        self.finish()
        self.assertLess(*(self.world.writes.index(self.writes(text)[0]) for text in ("replicas=3", "apply Job")))

    def test_members_that_stop_without_leaving_are_removed(self):
        for storage in ("persistence", "ephemeral"):
            with self.subTest(storage), mock.patch.object(Ensemble, "stop"):
                self.start(Deployment(storage, {ZK: {"replicas": 5, "storageType": storage}}, ("mode=operator",)), scale(ZK, 3))
                self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
                self.assertEqual(self.cluster.ensemble_of("zk-0").members, {"zk-0", "zk-1", "zk-2"})


class ClientScenarios(Scenarios):
    """The scenarios that need options or deployments which the operator does not have."""

    def test_unchanged_cluster_gets_the_records_on_its_claims(self):
        if self.driver.runs_bash:
            self.skipTest("a script without stages writes nothing")
        self.start(HARDENED, NO_CHANGE)
        self.finish()
        self.assertEqual(self.writes("+pravegagen.io/record"), self.world.writes)
        self.assertLessEqual({f"{PVC}/{name}" for name in self.cluster.uids(PVC) if "tier2" not in name}, {line.split()[1] for line in self.world.writes})

    def test_upgrade_waits_for_a_pod_that_fails_meanwhile(self):
        self.start(UPSTREAM_BOOKKEEPER, upgrade(BK, "0.13.0"), Event(crash("bk-bookie-0"), "delete Pod/bk-bookie-4"))
        self.finish()

    def test_pod_with_a_deleted_claim_is_replaced_after_its_stateful_set_is_recreated(self):
        for deployment, workload, claim in ((BOOKKEEPER, "bk-bookie", "ledger-bk-bookie-1"), (ZOOKEEPER, "zk", "data-zk-1")):
            self.start(deployment, NO_CHANGE)
            uid = self.cluster.get(PVC, claim).uid
            self.cluster.delete(PVC, claim)
            self.cluster.delete("StatefulSet", workload, "Orphan")
            self.cluster.settle()
            self.world.change, self.world.input.replace = replace(f"{workload}-1"), (f"{workload}-1",)
            self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
            self.assertNotEqual(self.cluster.get(PVC, claim).uid, uid)
            self.finish()

    def test_restart_begins_with_the_unready_pod(self):
        for uses_variable in (False, True) if self.executor in ("apply", "script") else (False,):
            self.start(ZOOKEEPER, restart("zookeeper"))
            self.cluster.fail_pod("zk-0")
            self.world.environment, self.world.input.accept = ({"MISSING_PODS": "accepted"}, ()) if uses_variable else ({}, ("missing-pods",))
            self.finish()
            self.assertEqual(self.writes("Pod/"), [f"delete Pod/zk-{i}" for i in (0, 2, 1)])

    def test_owner_references_of_the_operator_are_kept(self):
        self.start(ZOOKEEPER, CONFIGURE_ZOOKEEPER)
        owner = self.cluster.store(resource(ZK))
        owners = [{"apiVersion": owner["apiVersion"], "kind": ZK[0], "name": ZK[1], "uid": owner.uid, "controller": True}]
        self.cluster.patch("StatefulSet", "zk", {"metadata": {"ownerReferences": owners}})
        self.driver.run(self.world)
        self.assertEqual(self.cluster.get("StatefulSet", "zk")["metadata"].get("ownerReferences"), owners)

    def test_new_selector_skips_a_missing_pod(self):
        self.start(ZOOKEEPER, NO_CHANGE, Event(lambda world, _: world.cluster.rejected_pods.clear(), "apply StatefulSet/zk"))
        self.cluster.commit(merged(self.cluster.get("StatefulSet", "zk"), {"spec": {"selector": {"matchLabels": {"kind": "ZookeeperMember"}}}}))
        self.cluster.lose_pod("zk-1")
        self.cluster.settle()
        self.world.input.accept = ("missing-pods",)
        self.finish()

    def test_bookie_returns_during_its_removal(self):
        for pattern in ("apply Job/bk-bookie-4-decommission", "apply Job/bk-bookie-4-retire", f"delete {PVC}/journal"):
            with self.subTest(pattern):
                self.start(BOOKKEEPER, scale(BK, 4), Event(scaling("bk-bookie", 5), pattern))
                self.finish()
                self.assertEqual([name for name in self.cluster.uids(PVC) if name.endswith("-4")], [])

    def test_bookies_that_are_added_during_a_drain_are_drained_too(self):
        self.start(BOOKKEEPER, scale(BK, 4), Event(scaling("bk-bookie", 6), "apply Job/bk-bookie-4-drain"))
        self.finish()
        self.assertIn("bk-bookie-5-drain", self.cluster.completed_jobs)

    def test_reverted_scale_down_keeps_the_bookie(self):
        for job in ("drain", "decommission"):
            with self.subTest(job):
                self.start(BOOKKEEPER, scale(BK, 4), Event(events.revert, f"apply Job/bk-bookie-4-{job}", moments=1))
                self.finish()
                self.assertEqual(self.writes(f"delete {PVC}"), [])

    def test_impossible_decommission_can_be_abandoned(self):
        self.start(BOOKKEEPER, scale(BK, 3))
        events.scale_to(self.world, "bk-bookie", 3)
        self.cluster.settle()
        self.assert_blocked("Job/bk-bookie-4-decommission")
        self.world.input = self.world.old_input
        self.finish()
        self.assertEqual(self.writes(f"delete {PVC}"), [])

    def test_bookie_with_the_only_replica_is_drained_after_the_point_of_no_return(self):
        def add_ledger(world, _):
            world.cluster.bookkeeper.ledgers.add(frozenset(world.cluster.bookkeeper.ids_of("bk-bookie-4")))
            return "bk-bookie-4 runs briefly and receives the only replica of a ledger"

        self.start(BOOKKEEPER, scale(BK, 4), Event(add_ledger, "pravegagen.io/decommissioned"))
        self.assert_blocked("Job/bk-bookie-4-retire")
        self.world.input = self.world.old_input
        self.finish()
        self.assertEqual(len(self.writes(f"delete {PVC}")), 3)

    def test_scale_down_precedes_required_anti_affinity(self):
        self.start(ONE_NODE, scale(BK, 1))
        self.finish()


class KubectlScenarios(ClientScenarios):
    def test_stateful_set_is_recreated_if_its_deletion_ends_between_two_reads(self):
        def run_and_release(kubectl, command, run=Kubectl.run):
            result, current = run(kubectl, command), self.cluster.get("StatefulSet", "zk")
            if command.verb == "get" and current and is_deleting(current):
                self.reads_left -= 1
                if self.reads_left == 0:
                    self.cluster.patch("StatefulSet", "zk", {"metadata": {"finalizers": ["orphan"]}})
                    self.cluster.settle()
            return result

        for reads in (1, 2, 3):
            self.start(ZOOKEEPER, Change("restart with larger volumes", merged(CONFIGURE_ZOOKEEPER.patch, {ZK: {"persistence": {"spec": volume("40Gi")}}})))
            self.cluster.patch("StatefulSet", "zk", {"metadata": {"finalizers": ["example.com/slow"]}})
            self.reads_left = reads
            with self.subTest(reads), mock.patch.object(Kubectl, "run", run_and_release):
                outcome = self.driver.run(self.world)
                self.assertEqual((outcome.state, self.reads_left), ("done", 0), outcome.message)

    def test_deletion_works_without_raw_requests(self):
        def run_behind_proxy(kubectl, command, run=Kubectl.run):
            kubectl.server = "https://fake/k8s/clusters/c-1"  # A raw request omits this path.
            if "raw" not in command.flags:
                return run(kubectl, command)
            rejected.append(command)
            return 1, "", "Error from server (NotFound): the server could not find the requested resource\n"

        rejected = []
        self.start(LARGE_ZOOKEEPER, scale(ZK, 3))
        with mock.patch.object(Kubectl, "run", run_behind_proxy):
            self.finish()
        self.assertTrue(rejected)
        self.assertEqual(len(self.cluster.all(PVC)), 3)


class NextTest(ClientScenarios, unittest.TestCase):
    executor = "next"

    def test_seeds_with_rare_sequences(self):
        causes = {110: "someone stopped the only bookies that store a ledger", 756: "the change cannot be reverted"}
        for seed in (110, 141, 270, 283, 285, 362, 402, 544, 756, 900, 1069, 1140, 1295, 1381, 1422, 1459, 1488, 1609, 1669,
                     2843, 3112, 4656, 4657, 4813, 4851, 4868, 4998, 5582, 5968, 6129, 7890, 7913, 8325, 8998, 9507, 9580, 9763):
            with self.subTest(seed):
                world = world_of_seed(self.driver if seed % 8 else self.executors["reconcile"], seed, with_embedded_recovery)
                self.assertEqual(converge(world), causes.get(seed, "done"))

    def test_unknown_operation_in_the_progress_is_not_skipped(self):
        def rename_operation(world, _):
            self.assertIn('"operation":"restart"', world.memory["progress"])
            world.memory["progress"] = world.memory["progress"].replace('"operation":"restart"', '"operation":"evict"')

        self.start(ZOOKEEPER, restart("zookeeper"), Event(rename_operation, "delete Pod/zk-2", moments=1))
        self.finish()
        self.assertEqual(self.writes("Pod/"), [f"delete Pod/zk-{i}" for i in (2, 1, 0)])


class ReconcileTest(Scenarios, unittest.TestCase):
    executor = "reconcile"

    def assert_blocked(self, pattern):
        super().assert_blocked(pattern)
        self.assertTrue(has_condition(self.cluster.get(*ZK), "Stalled"))


@pytest.mark.sampled
class ApplyTest(KubectlScenarios, unittest.TestCase):
    executor = "apply"

    def interrupt_strategy_restore(self, patch):
        """Patches the StatefulSet between the replace and the apply that end its rollout. Returns the outcome of one run."""
        def admit(obj):
            if obj["kind"] == "StatefulSet":
                container = obj["spec"]["template"]["spec"]["containers"][0]
                container["image"] = "mirror.example.com/" + container["image"].removeprefix("mirror.example.com/")
            return obj

        def run_and_patch(kubectl, command, run=Kubectl.run):
            was_held, result = is_held(), run(kubectl, command)
            if command.verb == "replace" and was_held and not is_held():
                patched.append(self.cluster.commit(merged(self.cluster.get("StatefulSet", "zk"), patch)))
            return result

        def is_held():
            return self.cluster.get("StatefulSet", "zk")["spec"]["updateStrategy"]["type"] == "OnDelete"

        patched = []
        self.start(ZOOKEEPER, CONFIGURE_ZOOKEEPER)
        self.cluster.admit = admit
        with mock.patch.object(Kubectl, "run", run_and_patch):
            outcome = self.driver.run(self.world)
        self.assertEqual(len(patched), 1, format_trace(self.world))
        return outcome

    def test_status_update_does_not_stop_the_end_of_a_rollout(self):
        outcome = self.interrupt_strategy_restore({"status": {"collisionCount": 1}})
        self.assertEqual(outcome.state, "done", outcome.message)

    def test_spec_change_stops_the_end_of_a_rollout(self):
        self.assertIn("Another program", self.interrupt_strategy_restore({"spec": {"minReadySeconds": 7}}).message)

    def test_reverted_object_stops_a_plan_for_argo_cd(self):
        def revert(world, _):
            world.cluster.patch("ConfigMap", "zk-configmap", {"data": world.installed["ConfigMap", "zk-configmap"]["data"]})
            return "Argo CD reverts the ConfigMap"

        self.start(Deployment("Argo CD", ZOOKEEPER.specs, ("for=argocd",)), CONFIGURE_ZOOKEEPER, Event(revert, "delete Pod/zk-2"))
        self.assert_blocked("has reverted or changed ConfigMap/zk-configmap")
        self.assertEqual(self.writes("delete Pod/"), ["delete Pod/zk-2"])

    def test_failed_create_event_ends_the_wait_early(self):
        def reject_pod(world, _):
            job = world.cluster.get("Job", world.last_written)
            world.cluster.rejected_pods.add(job.name)
            world.cluster.store({"apiVersion": "v1", "kind": "Event", "metadata": {"name": "event", "namespace": "default"},
                                 "reason": "FailedCreate", "message": "exceeded quota", "involvedObject": {"uid": job.uid}})

        self.start(ZOOKEEPER, scale(ZK, 5), Event(reject_pod, "apply Job/"))
        self.assert_blocked("FailedCreate: exceeded quota")
        self.assertLess(self.cluster.seconds, 1800)

    def test_terminating_pod_with_a_stale_condition_can_be_replaced(self):
        self.start(BOOKKEEPER, NO_CHANGE)
        self.cluster.delete("Pod", "bk-bookie-1")
        self.world.input.replace = ("bk-bookie-1",)
        with self.driver.connect(self.cluster) as gateway:
            output = self.driver.command(gateway, self.world.input, "plan", "--from-cluster")[1]
        self.assertIn("Force-delete Pod/bk-bookie-1", output)

    def test_namespace_administrator_needs_no_cluster_scoped_permissions(self):
        self.start(ALL_KINDS, restart("controller"))
        self.cluster.forbidden_objects = ("PersistentVolume", "ClusterRole", "ClusterRoleBinding")
        with self.driver.connect(self.cluster) as gateway:
            code, output, errors = self.driver.command(gateway, self.world.input, "apply", "--yes")
        self.assertEqual(code, 0, errors)
        self.assertIn("You may not read PersistentVolume/default-pravega-tier2", output)
        self.assertEqual(self.driver.tear_down(self.world, True).state, "done")
        self.assertEqual(sorted(kind for kind, _ in self.cluster.objects), sorted(self.cluster.forbidden_objects))
        self.world.input.restart = ()
        self.assert_blocked("cluster administrator")
        self.assertEqual(self.cluster.workloads(), [])

    def test_plan_states_the_record_of_a_stopped_cluster(self):
        self.start(BOOKKEEPER, NO_CHANGE)
        self.driver.tear_down(self.world, False)
        with self.driver.connect(self.cluster) as gateway:
            output = self.driver.command(gateway, self.world.input, "plan", "--from-cluster")[1]
        self.assertRegex(output, "StatefulSet/bk-bookie had version 4.17.3.*GitOps tools do not update")

    def test_dry_run_prints_the_plan_and_writes_nothing(self):
        self.start(BOOKKEEPER, scale(BK, 4))
        for flags in ([], ["--yes"]):
            with self.driver.connect(self.world) as gateway:
                code, output, errors = self.driver.command(gateway, self.world.input, "apply", "--dry-run", *flags)
            self.assertEqual((code, [command.line for command in gateway.kubectl.commands if command.is_write]), (0, []), errors)
            self.assertIn("Job/bk-bookie-4-drain", output)


@pytest.mark.sampled
class ScriptTest(KubectlScenarios, unittest.TestCase):
    executor = "script"
