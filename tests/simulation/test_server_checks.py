"""Runs scenarios in which a ready pod is not a healthy server through every executor, with the invariants in force."""

import unittest

import events
import pytest
from cluster import Cluster
from cluster.objects import PVC, at
from cluster.pods import create_nodes
from cluster.resources import BK, PV, ZK
from scenario_case import ScenarioCase, crash
from scenarios import CONFIGURE_ZOOKEEPER, HARDENED, LARGE_ZOOKEEPER, NO_CHANGE, ZOOKEEPER, Change, replace, restart, scale, upgrade, volume
from world import Event, KilledError, World

pytestmark = pytest.mark.usefixtures("driver")
UPGRADE_BOOKIES = upgrade(BK, "4.17.4")
STORES = "pravega-pravega-segment-store"


def impair(*names):
    return lambda world, _: world.cluster.impaired_pods.update(dict.fromkeys(names, float("inf"))) or f"{names} are impaired"


class ServerChecks(ScenarioCase):
    def assert_stops_only(self, pods, pattern):
        self.assertRegex(self.driver.run(self.world).message, pattern)
        self.assertEqual(self.writes("delete Pod/"), [f"delete Pod/{name}" for name in pods])

    def test_rollout_stops_when_another_bookie_fails(self):
        self.start(HARDENED, UPGRADE_BOOKIES, Event(lambda world, _: world.cluster.lose_node_of("bk-bookie-0") or "a node is lost", "Pod/bk-bookie-4"))
        self.driver.run(self.world)
        self.assertEqual(set(self.writes("delete Pod/")) - {"delete Pod/bk-bookie-0"}, {"delete Pod/bk-bookie-4"})

    def test_restart_keeps_enough_writable_bookies(self):
        self.start(HARDENED, restart("bookie"))
        impair("bk-bookie-0", "bk-bookie-1")(self.world, None)
        self.assert_stops_only(["bk-bookie-1", "bk-bookie-0"], "A ledger needs 3 writable bookies, but only 2 would remain")

    def test_member_outside_the_quorum_restarts_first_and_alone(self):
        self.start(ZOOKEEPER, CONFIGURE_ZOOKEEPER)
        impair("zk-0")(self.world, None)
        self.assert_stops_only(["zk-0"], "zk-0")

    def test_rollout_waits_for_the_segment_containers(self):
        self.start(HARDENED, upgrade(PV, "0.13.0"), Event(impair(f"{STORES}-2"), f"Pod/{STORES}-2"))
        self.assert_stops_only([f"{STORES}-2"], f"{STORES}-2 is ready, but the state of its server is starting")

    def test_claim_that_is_deleted_during_a_rollout_survives(self):
        self.start(HARDENED, UPGRADE_BOOKIES, Event(lambda world, _: world.cluster.delete(PVC, "ledger-bk-bookie-3") and "deleted", "Pod/bk-bookie-4"))
        self.assert_stops_only(["bk-bookie-4"], "ledger-bk-bookie-3|PVC of pod/bk-bookie-3")
        self.assertIn("bk-bookie-3", "".join(self.cluster.bookkeeper.intact()))

    def test_removed_member_leaves_before_another_one_restarts(self):
        self.start(LARGE_ZOOKEEPER, CONFIGURE_ZOOKEEPER + scale(ZK, 3), Event(impair("zk-3"), "replicas=3"))
        self.finish()

    def test_replacement_of_a_ready_member_waits_for_the_others(self):
        self.start(ZOOKEEPER, Change("nothing"), Event(crash("zk-0"), "apply Job/zk-1-check", moments=3))
        self.cluster.delete(PVC, "data-zk-1")
        self.world.change, self.world.input.replace = replace("zk-1"), ("zk-1",)
        self.finish()

    def test_readiness_decides_without_the_permission_to_query(self):
        self.start(HARDENED, UPGRADE_BOOKIES)
        self.cluster.forbids_queries = True
        self.finish()

    def test_plain_apply_completes_an_interrupted_rollout(self):
        self.start(HARDENED, UPGRADE_BOOKIES, Event(events.kill, "Pod/bk-bookie-3"))
        self.assertRaises(KilledError, self.driver.run, self.world)
        self.assertEqual(at(self.cluster.get("StatefulSet", "bk-bookie"), "spec", "updateStrategy", "type"), "OnDelete")
        for manifest in self.driver.render(self.world.input):
            self.cluster.apply(manifest)
        self.cluster.settle()
        images = {pod["spec"]["containers"][0]["image"] for pod in self.cluster.pods_of(self.cluster.get("StatefulSet", "bk-bookie"))}
        self.assertEqual(images, {"apache/bookkeeper:4.17.4"})

    def test_rollout_stays_checked_after_a_sync_of_the_old_manifests(self):
        self.start(HARDENED, UPGRADE_BOOKIES, Event(events.reapply, "Pod/bk-bookie-4"), Event(crash("bk-bookie-0"), "bk-bookie template", writes=2))
        self.finish()

    def test_members_that_were_added_and_stopped_leave_before_a_rollout(self):
        def add_and_stop(world, _):
            for count in (5, 3):
                events.scale_to(world, "zk", count)
                world.cluster.settle()
                world.cluster.impaired_pods = {"zk-3": float("inf"), "zk-4": float("inf")} if count == 5 else {}
            return "two members join, and stop without leaving"

        self.start(ZOOKEEPER, CONFIGURE_ZOOKEEPER, Event(add_and_stop, "ConfigMap"))
        self.finish()

    def test_member_that_recovers_is_not_replaced(self):
        def recover(world, _):
            world.cluster.failed_pods.clear()
            world.cluster.settle()
            return crash("zk-0")(world, None)

        self.start(ZOOKEEPER, Change("nothing"), Event(recover, "apply Job/zk-1-check", moments=3))
        self.cluster.fail_pod("zk-1")
        self.world.change, self.world.input.replace = replace("zk-1"), ("zk-1",)
        self.finish()
        self.assertEqual(self.writes(f"delete {PVC}"), [])

    def test_drained_bookie_that_restarts_is_drained_again(self):
        def evict(world, _):
            world.cluster.delete("Pod", "bk-bookie-4")
            world.cluster.settle()
            return "Pod/bk-bookie-4 is evicted"

        self.start(HARDENED, scale(BK, 4), Event(evict, "permit-replicas"))
        self.finish()
        self.assertEqual(self.cluster.completed_jobs.count("bk-bookie-4-drain"), 2)

    def test_plan_is_not_done_while_a_new_member_is_missing(self):
        self.start(HARDENED, scale(ZK, 5) + UPGRADE_BOOKIES)
        self.cluster.rejected_pods.add("zk-4")
        self.assert_blocked("zk|4 of 5")

    def test_installation_waits_for_zookeeper(self):
        self.cluster = Cluster(create_nodes(HARDENED.nodes))
        self.world, self.cluster.holds_pods = World(self.driver, HARDENED, NO_CHANGE, self.cluster), True
        self.assertEqual((self.driver.run(self.world).state, list(self.cluster.uids("StatefulSet"))), ("blocked", ["zk"]))

    def test_recovery_waits_for_the_new_bookie(self):
        self.start(HARDENED, replace("bk-bookie-1"))
        self.cluster.holds_pods = True
        self.assertEqual((self.driver.run(self.world).state, self.writes("-recover")), ("blocked", []))

    def test_later_stage_validates_its_replacement(self):
        storage = {"ledgerVolumeClaimTemplate": volume("10Gi", futureOption="fast")}
        self.start(HARDENED, CONFIGURE_ZOOKEEPER + Change("add an unknown field", {BK: {"storage": storage}}))
        self.assertEqual((self.driver.run(self.world).state, self.writes("StatefulSet/bk-bookie")), ("blocked", []))

    def test_later_stage_does_not_take_a_foreign_object(self):
        def take_name(world, _):
            metadata = {"name": "bk-bookie", "namespace": "default"}
            world.foreign.add(world.cluster.store({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata}).uid)
            return "a foreign ServiceAccount takes our name"

        self.start(HARDENED, CONFIGURE_ZOOKEEPER, Event(take_name, "Pod/zk-2"))
        self.cluster.delete("ServiceAccount", "bk-bookie")
        self.driver.run(self.world)
        self.assertEqual((self.world.pending, self.cluster.acquired), ([], set()))


class NextTest(ServerChecks, unittest.TestCase):
    executor = "next"


class ReconcileTest(ServerChecks, unittest.TestCase):
    executor = "reconcile"


@pytest.mark.sampled
class ApplyTest(ServerChecks, unittest.TestCase):
    executor = "apply"


@pytest.mark.sampled
class ScriptTest(ServerChecks, unittest.TestCase):
    executor = "script"
