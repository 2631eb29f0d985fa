"""Runs directed scenarios on a broken cluster through every executor, with the invariants in force."""

import unittest
from unittest import mock

import events
import incidents
import pytest
from cluster import ApiError, kubectl
from cluster.objects import PVC, at, is_ready, merged
from cluster.resources import BK, PV, ZK
from scenario_case import ScenarioCase
from scenarios import (
    ADD_VOLUME,
    BOOKKEEPER,
    CONFIGURE_ZOOKEEPER,
    HARDENED,
    LARGE_ZOOKEEPER,
    NO_CHANGE,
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
)
from simulation import format_trace
from world import Event, KilledError

pytestmark = pytest.mark.usefixtures("driver")
STORES = "pravega-pravega-segment-store"
EPHEMERAL = Deployment("ephemeral members", merged(ZOOKEEPER.specs, {ZK: {"storageType": "ephemeral"}}))
MORE_CONTROLLERS = Change("add a controller", {PV: {"pravega": {"controllerReplicas": 3}}})


class Incidents(ScenarioCase):
    def accept(self, *values):
        self.world.input = Input(self.world.deployment, self.world.change)
        self.world.input.accept, self.world.accepted_pods, self.world.idle_pauses = values, set(self.cluster.uids("Pod")), 0

    def test_scale_up_does_not_wait_for_another_component(self):
        self.start(HARDENED, MORE_CONTROLLERS)
        incidents.lose_server(self.world, "zk-2", "Unschedulable")
        self.assert_blocked("missing-pods|MISSING_PODS")
        self.assertEqual(at(self.cluster.get("Deployment", "pravega-pravega-controller"), "status", "readyReplicas"), 3)
        self.accept("missing-pods")
        self.assertEqual(self.driver.run(self.world).state, "done")

    def test_toleration_reaches_a_pending_bookie(self):
        cure = incidents.cures_for(HARDENED, "bookie")["scheduling"]
        self.start(HARDENED, Change("tolerate the taint", {BK: cure.patch}))
        incidents.break_pods(self.world, "bookie", cure, ["bk-bookie-2"])
        self.finish()
        self.assertEqual(self.writes("delete Pod/")[0], "delete Pod/bk-bookie-2")

    def start_with_cure(self, deployment, server, fault, pods, change):
        cure = incidents.cures_for(deployment, server)[fault]
        self.start(deployment, Change(f"cure {fault}", {incidents.RESOURCES[server]: cure.patch}) + change)
        incidents.break_pods(self.world, server, cure, pods)

    def assert_done(self):
        self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
        incidents.check_reached(self.world, set())

    def test_replaced_bookie_gets_the_cure(self):
        for deployment, fault in ((HARDENED, "scheduling"), (HARDENED, "pull Secret"), (OPERATOR_MODE, "image")):
            self.start_with_cure(deployment, "bookie", fault, ["bk-bookie-1"], replace("bk-bookie-1"))
            self.assert_done()
            self.assertEqual(len(self.writes(f"delete {PVC}/journal-bk-bookie-1")), 1)

    def test_replaced_member_gets_the_cure(self):
        self.start_with_cure(ZOOKEEPER, "zookeeper", "scheduling", ["zk-1"], replace("zk-1"))
        self.assert_done()
        self.assertEqual(len(self.writes(f"delete {PVC}/data-zk-1")), 1)

    def test_job_before_a_rollout_gets_the_cure(self):
        self.start_with_cure(HARDENED, "bookie", "scheduling", [], Change("wait longer", {BK: {"options": {"lostBookieRecoveryDelay": "900"}}}))
        self.assert_done()

    def test_pending_job_is_recreated_with_the_cure(self):
        self.start_with_cure(HARDENED, "bookie", "scheduling", [], scale(BK, 4))
        cured, self.world.change = self.world.change, scale(BK, 4)
        self.accept()
        self.assert_blocked("no running pod")
        self.world.change, self.world.memory = cured, {}
        self.accept()
        self.assert_done()

    def test_member_gets_the_cure_before_a_resize(self):
        for deployment, fault, pods, size in ((LARGE_ZOOKEEPER, "scheduling", ["zk-1"], 3), (ZOOKEEPER, "memory", ["zk-0", "zk-1"], 5),
                                              (OPERATOR_MODE, "scheduling", ["zk-0"], 5)):
            self.start_with_cure(deployment, "zookeeper", fault, pods, scale(ZK, size))
            self.assert_done()

    def test_cure_passes_a_rollout_of_zookeeper_that_cannot_finish(self):
        stores = [f"{STORES}-{i}" for i in range(3)]
        self.start_with_cure(HARDENED, incidents.STORE, "memory", stores, CONFIGURE_ZOOKEEPER)
        incidents.lose_server(self.world, "zk-0", "NodeLost")
        self.assert_blocked("missing-pods|MISSING_PODS")
        self.world.memory = {}
        self.accept("missing-pods")
        self.assert_blocked("would not recreate")
        self.assertTrue(all(is_ready(self.cluster.get("Pod", name)) for name in stores))

    def test_scale_down_keeps_the_last_user_of_a_deleted_claim(self):
        self.start(HARDENED, Change("keep one segment store", {PV: {"pravega": {"segmentStoreReplicas": 1}}}))
        incidents.lose_server(self.world, f"{STORES}-0", "Unschedulable")
        self.cluster.delete(PVC, "pravega-tier2")
        self.accept("missing-pods")
        self.assertIn("PVG1921", self.driver.run(self.world).details)
        self.cluster.settle()
        self.assertIn("pravega-tier2", self.cluster.uids(PVC))

    def test_restart_follows_the_removal_of_a_bookie_with_a_deleted_claim(self):
        """The bookie has returned while another executor was deleting its PVCs."""
        self.start(HARDENED, scale(BK, 4) + restart("bookie"))
        self.cluster.patch(PVC, "ledger-bk-bookie-4", {"metadata": {"annotations": {"pravegagen.io/decommissioned": "true"}}})
        self.cluster.delete(PVC, "journal-bk-bookie-4")
        outcome = self.driver.run(self.world)
        self.assertEqual(outcome.state, "done", format_trace(self.world))
        self.assertEqual([name for name in self.cluster.uids(PVC) if name.endswith("-4")], [])

    def test_failed_queries_stop_no_pod(self):
        self.start(HARDENED, CONFIGURE_ZOOKEEPER)
        self.cluster.fails_queries = True
        self.assert_blocked("Cannot query the servers")
        self.assertEqual(self.writes("delete Pod/"), [])

    def test_no_segment_store_stops_without_a_quorum(self):
        def lose_quorum(world, _):
            for name in ("zk-1", "zk-2"):
                incidents.lose_server(world, name, "Unschedulable")
            return "ZooKeeper has no quorum"

        self.start(HARDENED, restart("segment-store"), Event(lose_quorum, f"delete Pod/{STORES}-2"))
        self.cluster.forbids_queries = True
        self.assertEqual(self.driver.run(self.world).state, "blocked")
        self.assertEqual(self.writes(f"delete Pod/{STORES}"), [f"delete Pod/{STORES}-2"])

    def test_crashed_ephemeral_members_block_the_plan(self):
        self.start(EPHEMERAL, CONFIGURE_ZOOKEEPER)
        for name in ("zk-0", "zk-1", "zk-2"):
            self.cluster.fail_pod(name)
        self.accept("missing-pods")
        outcome = self.driver.run(self.world)
        self.assertEqual((outcome.state, self.writes("delete Pod/")), ("rejected", []))
        self.assertIn("PVG1915", outcome.details)

    def test_last_ephemeral_copies_survive_missing_pods(self):
        def crash_two(world, _):
            for name in ("zk-0", "zk-1"):
                world.cluster.fail_pod(name)
            return "two members crash"

        self.start(EPHEMERAL, CONFIGURE_ZOOKEEPER, Event(crash_two, "zk template"))
        self.accept("missing-pods")
        self.assertNotEqual(self.driver.run(self.world).state, "done")
        self.assertEqual(self.writes("delete Pod/"), [])

    def test_teardown_keeps_the_pods_that_protect_deleted_claims(self):
        self.start(HARDENED, NO_CHANGE)
        claims = self.cluster.uids(PVC)
        for name in claims:
            self.cluster.delete(PVC, name)
        self.driver.run(self.world)
        outcome = self.driver.tear_down(self.world, False)
        self.cluster.settle()
        self.assertEqual((outcome.state != "done", self.cluster.uids(PVC)), (True, claims))
        self.assertIn("PVG1921", outcome.details)


class CommandIncidents(Incidents):
    def test_teardown_rejects_a_half_added_ledger_volume(self):
        self.start(BOOKKEEPER, ADD_VOLUME, Event(events.kill, "delete Pod/bk-bookie-1"))
        self.assertRaises(KilledError, self.driver.run, self.world)
        self.cluster.settle()
        self.world.memory = {}
        self.assertIn("PVG1923", self.driver.tear_down(self.world, False).details)
        self.assertTrue(is_ready(self.cluster.get("Pod", "bk-bookie-4")))
        self.finish()
        self.assertEqual(self.driver.tear_down(self.world, False).state, "done")


class NextTest(CommandIncidents, unittest.TestCase):
    executor = "next"

    def test_moved_storage_never_runs_in_both_locations(self):
        storage = {"longtermStorage": {"filesystem": {"persistentVolumeClaim": {"claimName": "other"}}}}
        self.start(HARDENED, Change("move long-term storage", {PV: {"pravega": storage}}))
        self.cluster.apply({"apiVersion": "v1", "kind": PVC, "metadata": {"name": "other", "namespace": "default"}, "spec": volume("1Gi")})
        self.world.input.accept = (f"PVG1907=StatefulSet/{STORES}", "PVG1907=PravegaCluster/pravega", f"PVG1902={PVC}/pravega-tier2")
        stages = self.driver.call(self.world, [self.world.input.text], **self.world.input.options())["plan"]["stages"]
        steps = [(action["operation"], stage["risk"]) for stage in stages for action in stage["actions"] + stage["gates"]
                 if at(action, "object", "name") == STORES and at(action, "object", "kind") == "StatefulSet" and action["operation"] != "wait"]
        self.assertEqual(steps[0], ("delete", "disruptive"))
        self.assertNotIn("replacePods", dict(steps))


class ReconcileTest(Incidents, unittest.TestCase):
    executor = "reconcile"

    def test_deletion_during_a_half_added_ledger_volume(self):
        """docs/operator.md describes this limit: the deletion proceeds and keeps every PVC, but the bookies cannot simply start again."""
        self.start(HARDENED, ADD_VOLUME, Event(events.kill, "delete Pod/bk-bookie-1"))
        self.assertRaises(KilledError, self.driver.run, self.world)
        self.cluster.settle()
        claims = self.cluster.uids(PVC)
        self.assertEqual((self.driver.tear_down(self.world, False).state, self.cluster.uids(PVC)), ("done", claims))
        self.assertRegex(self.driver.run(self.world).message, "does not start with an additional directory")

    def test_missing_pods_lasts_until_the_servers_have_recovered(self):
        self.start(HARDENED, NO_CHANGE)
        self.cluster.impaired_pods = dict.fromkeys([f"{STORES}-0", f"{STORES}-1"], float("inf"))
        self.accept("missing-pods")
        incidents.pass_time(self.world)
        self.driver.run(self.world)
        self.world.change = Change("annotate the stores", {PV: {"pravega": {"segmentStorePodAnnotations": {"a": "b"}}}})
        self.accept("missing-pods")
        self.driver.run(self.world)
        self.assertEqual(len(self.writes(f"delete Pod/{STORES}")), 3)


class ApplyTest(CommandIncidents, unittest.TestCase):
    executor = "apply"

    def test_timeout_names_a_lost_node(self):
        self.start(LARGE_ZOOKEEPER, scale(ZK, 3))
        incidents.lose_server(self.world, "zk-4", "NodeLost")
        self.assert_blocked(f"kubectl delete node {self.cluster.get('Pod', 'zk-4')['spec']['nodeName']}`")

    def test_unfinished_rollout_needs_confirmation(self):
        self.start(OPERATOR_MODE, upgrade(BK, "0.13.0"))
        for manifest in self.driver.render(self.world.input):
            self.cluster.apply(manifest)
        self.cluster.settle()
        with self.driver.connect(self.world) as gateway:
            code, output, _ = self.driver.command(gateway, self.world.input, "apply")
        self.assertEqual((code != 0, self.writes("delete Pod/")), (True, []))
        self.assertIn("[rolling update]", output.rpartition("Summary:")[2])

    def test_scale_down_finishes_a_rollout(self):
        self.start(UPSTREAM_BOOKKEEPER, upgrade(BK, "0.13.0") + scale(BK, 4))
        for manifest in self.driver.render(Input(UPSTREAM_BOOKKEEPER, upgrade(BK, "0.13.0"))):
            self.cluster.apply(manifest)
        self.cluster.settle()
        self.finish()

    def test_forbidden_queries_are_announced_before_the_confirmation(self):
        self.start(HARDENED, restart("bookie") + scale(BK, 6))
        self.cluster.forbids_queries = True
        with self.driver.connect(self.world) as gateway:
            _, output, errors = self.driver.command(gateway, self.world.input, "apply")
        self.assertIn("readiness", output + errors)
        self.assertEqual(self.world.writes, [])


class ScriptTest(CommandIncidents, unittest.TestCase):
    executor = "script"

    def test_teardown_needs_no_permission_to_list_claims(self):
        def forbid_list(request):
            if "persistentvolumeclaim" in request.command.arguments and "selector" in request.command.flags:
                raise ApiError(403, "persistentvolumeclaims is forbidden")
            return run_get(request)

        self.start(BOOKKEEPER, NO_CHANGE)
        run_get = kubectl.Call.run_get
        with mock.patch.object(kubectl.Call, "run_get", forbid_list):
            self.assertEqual(self.driver.tear_down(self.world, False).state, "done")


class JsonCommandsTest(ScenarioCase, unittest.TestCase):
    executor = "json"

    test_teardown_rejects_a_half_added_ledger_volume = CommandIncidents.test_teardown_rejects_a_half_added_ledger_volume
