"""Tests that no executor touches the objects and fields of other users.

The world fails a test as soon as an executor writes to a foreign object.
"""

import unittest

import bystanders
import events
import pytest
from bystanders import COMMON_LABELS, OTHER_RELEASE, SIMILAR_NAMES
from cluster import Cluster
from cluster.objects import PVC, merged
from cluster.resources import BK, PV, ZK
from lifecycle import check_torn_down
from scenarios import (
    ALL_KINDS,
    BOOKKEEPER,
    CONFIGURE_ZOOKEEPER,
    HARDENED,
    NO_CHANGE,
    OPERATOR_MODE,
    UPSTREAM_BOOKKEEPER,
    UPSTREAM_ZOOKEEPER,
    ZOOKEEPER,
    Change,
    Deployment,
    Input,
    scale,
)
from simulation import converge, create_world, format_trace
from world import Event, World

pytestmark = pytest.mark.usefixtures("driver")
ENSEMBLES = ZOOKEEPER, UPSTREAM_ZOOKEEPER
# A running cluster without authentication gets its first NetworkPolicies only with a list of clients.
LISTED_CLIENTS = Deployment("listed clients", HARDENED.specs, ("networkPolicy.clients=[{podSelector: {}}]",))


def with_containers(workload, change):
    return merged(workload, {"spec": {"template": {"spec": {"containers": change(workload["spec"]["template"]["spec"]["containers"])}}}})


class Scenarios:
    """The scenarios that all executors share."""

    def start(self, deployment, change=NO_CHANGE, *pending):
        self.world = create_world(self.driver, deployment, change, *pending)
        self.cluster = self.world.cluster

    def manifest(self, kind, name):
        return next(obj for obj in self.driver.render(self.world.input) if (obj["kind"], obj["metadata"]["name"]) == (kind, name))

    def changes(self):
        """Returns the writes, except those to the records on PVCs and to the custom resources."""
        return [line for line in self.world.writes if "pravegagen.io/record" not in line and "Cluster/" not in line]

    def finish(self):
        try:
            self.assertEqual((converge(self.world), self.cluster.acquired), ("done", set()))
        except AssertionError as error:
            error.add_note(format_trace(self.world))
            raise

    def tear_down(self, delete_data=True):
        outcome = self.driver.tear_down(self.world, delete_data)
        self.assertEqual((outcome.state, self.cluster.acquired), ("done", set()), format_trace(self.world))
        check_torn_down(self.world, delete_data)
        return outcome

    def assert_stopped(self, outcome, pattern):
        self.assertNotEqual(outcome.state, "done", format_trace(self.world))
        self.assertRegex(outcome.details + outcome.message, f"(?i){pattern}")

    def test_teardown_keeps_claims_with_only_our_labels_or_only_our_name_pattern(self):
        for deployment in ENSEMBLES:
            self.start(deployment)
            claim = self.cluster.get(PVC, "data-zk-0")
            self.cluster.store(merged(claim, {"metadata": {"name": "data-zk-8", "uid": None}}))
            for name in ("postgres", "data-zk-0-copy", "backup-zk-0", "old-data-zk-0", "data-zk-1-0", "data-zk-01"):
                bystanders.create(self.world, claim, name, claim["metadata"]["labels"])
            bystanders.create(self.world, claim, "data-zk-5", {})
            bystanders.create(self.world, claim, "data-zk-6", OTHER_RELEASE)
            outcome = self.tear_down()
            if self.driver.name == "apply":
                self.assertIn("data-zk-8", outcome.details)

    def test_teardown_keeps_a_zookeeper_that_another_cluster_uses(self):
        for deployment in ENSEMBLES:
            self.start(deployment)
            bystanders.add_cluster(self.world)
            self.cluster.settle()
            self.assert_stopped(self.driver.tear_down(self.world, True), "pravega-2")
            self.assertTrue(self.cluster.ensembles["zk"].has_quorum())
            self.world.input.accept = ("PVG1917=ZookeeperCluster/zk",)
            self.tear_down()

    def start_without_policies(self):
        self.start(Deployment("no policies", HARDENED.specs, ("networkPolicy.enabled=false",)))

    def test_first_policies_require_a_list_of_clients(self):
        self.start_without_policies()
        self.world.input = Input(HARDENED)
        self.assert_stopped(self.driver.run(self.world), "spec.networkPolicy.clients")
        self.assertEqual(bystanders.own(self.world, "NetworkPolicy"), [])

    def test_first_policy_is_blocked_until_it_admits_another_cluster(self):
        self.start_without_policies()
        bystanders.add_cluster(self.world)
        self.cluster.settle()
        self.world.input = Input(LISTED_CLIENTS)
        self.assert_stopped(self.driver.run(self.world), "pravega-2-pravega-segment-store")
        self.assertEqual(bystanders.own(self.world, "NetworkPolicy"), [])
        peers = [{"podSelector": {"matchLabels": {"pravega_cluster": "pravega-2"}}}]
        self.world.input = Input(LISTED_CLIENTS, Change("list the other cluster", {ZK: {"networkPolicyPeers": peers}}))
        self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
        self.assertEqual(len(bystanders.own(self.world, "NetworkPolicy")), 5)

    def test_first_policy_awaits_the_list_of_clusters_in_zookeeper(self):
        self.start_without_policies()
        self.world.input = Input(LISTED_CLIENTS)
        # A plan sees no workload of a cluster in another namespace. The world derives the metadata in ZooKeeper from the ConfigMaps.
        other = self.cluster.store({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "elsewhere", "namespace": "default"},
                                    "data": {"ZK_URL": "zk-client:2181", "CLUSTER_NAME": "elsewhere"}})
        self.cluster.foreign.add(other.uid)
        self.assert_stopped(self.driver.run(self.world), "zk-users")
        self.assertIsNone(self.cluster.get("NetworkPolicy", "zk"))

    def test_first_policies_restart_no_pod(self):
        self.start_without_policies()
        pods = {pod.uid for pod in self.cluster.all("Pod")}
        self.world.input = Input(LISTED_CLIENTS)
        self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
        self.assertEqual((len(bystanders.own(self.world, "NetworkPolicy")), {pod.uid for pod in self.cluster.all("Pod")}), (5, pods))

    def test_foreign_zookeeper_is_neither_updated_nor_deleted(self):
        for deployment, labels in zip(ENSEMBLES, (OTHER_RELEASE, {"app": "zk"})):
            self.world = World(self.driver, deployment, NO_CHANGE, Cluster())
            bystanders.take_name(self.world, self.manifest("StatefulSet", "zk"), labels)
            self.world.cluster.settle()
            self.assert_stopped(self.driver.run(self.world), "StatefulSet/zk")
            self.assertEqual(self.changes(), [])
            self.driver.tear_down(self.world, True)
            self.assertEqual(self.world.acquired, set())

    def test_teardown_skips_a_foreign_object_with_our_name(self):
        for deployment in ENSEMBLES:
            self.start(deployment)
            bystanders.take_name(self.world, self.manifest("Service", "zk-admin-server"), {"app": "zk"})
            self.tear_down()

    def test_teardown_stops_the_pods_of_an_interrupted_recreation(self):
        self.start(ZOOKEEPER)
        self.cluster.delete("StatefulSet", "zk", "Orphan")
        self.cluster.settle()
        self.tear_down()

    def test_name_that_is_taken_during_a_wait_is_a_conflict(self):
        def take_name(world, _):
            return bystanders.take_name(world, self.manifest("ConfigMap", "bk-bookie"), OTHER_RELEASE)

        change = scale(ZK, 5) + Change("configure the bookies", {BK: {"options": {"journalMaxSizeMB": "512"}}})
        for deployment in (HARDENED, OPERATOR_MODE):
            self.start(deployment, change, Event(take_name, "replicas=5", moments=1))
            self.assert_stopped(self.driver.run(self.world), "ConfigMap/bk-bookie")
            self.assertEqual(self.cluster.acquired, set())

    def test_scale_up_does_not_mount_a_foreign_claim(self):
        self.start(ZOOKEEPER, scale(ZK, 5))
        bystanders.create(self.world, self.cluster.get(PVC, "data-zk-0"), "data-zk-4", OTHER_RELEASE)
        self.assert_stopped(self.driver.run(self.world), "data-zk-4")
        self.assertEqual(self.changes(), [])

    def test_second_pool_of_bookies_is_left_alone(self):
        for deployment in (HARDENED, OPERATOR_MODE):
            self.start(deployment)
            bystanders.add_pool(self.world)
            self.cluster.settle()
            self.finish()
            self.assertEqual(self.changes(), [])

    def test_recreation_beside_a_second_pool_is_no_rename(self):
        self.start(HARDENED)
        bystanders.add_pool(self.world)
        self.cluster.delete("StatefulSet", "bk-bookie", "Orphan")
        self.cluster.settle()
        self.finish()

    def test_fields_of_other_managers_are_kept(self):
        metadata = {"metadata": {"annotations": {"example.com/hostname": "zk.example.com"}, "labels": {"example.com/team": "streams"}}}
        variable, sidecar = {"name": "RELOADER_HASH", "value": "1"}, {"name": "agent", "image": "example.com/agent:1"}
        keys = ("Service", "zk-client"), ("ConfigMap", "zk-configmap"), ("StatefulSet", "zk")
        for deployment in ENSEMBLES:
            self.start(deployment)
            for key in keys:
                self.cluster.track_fields(*key)
                workload = self.cluster.patch(*key, metadata, manager="external-dns")
            self.cluster.replace(with_containers(workload, lambda old: [{**old[0], "env": [*old[0]["env"], variable]}, sidecar]), manager="Reloader")
            self.cluster.settle()
            self.finish()
            self.assertEqual(self.changes(), [])
            # A previous installer has left a field, whose removal must not also remove the other fields.
            self.cluster.patch(*keys[1], {"data": {"extra": "value"}}, manager="kubectl-client-side-apply")
            self.world.input = Input(deployment, CONFIGURE_ZOOKEEPER + Change("annotate", {ZK: {"pod": {"annotations": {"a": "b"}}}}))
            self.finish()
            for key in keys:
                self.assertEqual(self.cluster.get(*key)["metadata"], merged(self.cluster.get(*key), metadata)["metadata"])
            self.assertNotIn("extra", self.cluster.get(*keys[1])["data"])
            server, *others = self.cluster.get(*keys[2])["spec"]["template"]["spec"]["containers"]
            self.assertEqual((variable in server["env"], others), (True, [sidecar]))


class PlannerScenarios(Scenarios):
    """The scenarios with many objects, which are too slow for scripts."""

    def test_copied_labels_prove_nothing(self):
        for deployment in (ALL_KINDS, OPERATOR_MODE):
            self.start(deployment, Change("remove a segment store", {PV: {"pravega": {"segmentStoreReplicas": 2}}}))
            for i, model in enumerate(self.driver.render(self.world.old_input) + self.cluster.all(PVC)):
                bystanders.copy_labels(self.world, model, SIMILAR_NAMES[i % len(SIMILAR_NAMES)])
            self.cluster.settle()
            self.finish()
            self.tear_down()

    def test_teardown_keeps_only_the_certificate_of_the_ca(self):
        self.start(ALL_KINDS)
        self.tear_down(delete_data=False)
        self.assertEqual([name for kind, name in self.cluster.objects if kind in ("Certificate", "Issuer")], ["zk-zookeeper-generated-ca"])

    def test_teardown_deletes_what_an_earlier_input_has_rendered(self):
        self.start(ALL_KINDS)
        earlier = {(obj["kind"], obj["metadata"]["name"]) for obj in self.driver.render(self.world.input) if "namespace" in obj["metadata"]}
        bystanders.copy_labels(self.world, self.cluster.get("NetworkPolicy", "bk-autorecovery"), "{}-copy")
        self.world.input = Input(HARDENED, Change("turn off AutoRecovery", {BK: {"autoRecovery": False}}))
        self.tear_down(delete_data=False)
        unlisted = {("Secret", "pravega-pravega-secrets")} if self.executor == "apply" else set()
        unowned = {("Certificate", "zk-zookeeper-generated-ca")} if self.executor == "reconcile" else set()
        self.assertEqual(earlier & self.cluster.objects.keys(), {(PVC, "pravega-tier2"), *unlisted, *unowned})


class LibraryScenarios(PlannerScenarios):
    def test_each_foreign_object_with_our_name_is_a_conflict(self):
        for deployment in (ALL_KINDS, OPERATOR_MODE):
            for i, model in enumerate(self.driver.render(Input(deployment))):
                title = f"{model['kind']}/{model['metadata']['name']}"
                with self.subTest(f"{deployment.name}: {title}"):
                    self.world = World(self.driver, deployment, NO_CHANGE, Cluster())
                    bystanders.take_name(self.world, model, OTHER_RELEASE if model["kind"] == PVC else COMMON_LABELS[i % len(COMMON_LABELS)])
                    self.assert_stopped(self.driver.run(self.world), title)
                    self.assertEqual(self.changes(), [])


class NextTest(LibraryScenarios, unittest.TestCase):
    executor = "next"

    def test_accepted_rename_continues_without_the_flag(self):
        def interrupt(world, _):
            world.input.accept = ()
            return events.kill(world)

        for deployment in (BOOKKEEPER, UPSTREAM_BOOKKEEPER):
            self.start(deployment, Change("rename", {BK: None, (BK[0], "new"): deployment.specs[BK]}), Event(interrupt, "apply Job/bk-bookie-4"))
            self.world.input.accept = ("PVG1906=BookkeeperCluster/bk",)
            self.finish()
            self.assertEqual(([name for name in self.cluster.uids(PVC) if "-bk-" in name], self.world.pending), ([], []))


class ReconcileTest(LibraryScenarios, unittest.TestCase):
    executor = "reconcile"


@pytest.mark.sampled
class ApplyTest(PlannerScenarios, unittest.TestCase):
    executor = "apply"

    def test_teardown_keeps_bookies_that_segment_stores_use(self):
        for deployment, bookies in ((HARDENED, BOOKKEEPER), (OPERATOR_MODE, UPSTREAM_BOOKKEEPER)):
            self.start(deployment)
            self.world.input = Input(bookies)
            self.assert_stopped(self.driver.tear_down(self.world, True), "PVG1917=BookkeeperCluster/bk")
            self.assertEqual(self.world.writes, [])

    def test_admission_changes_cause_no_second_update(self):
        def rewrite(containers):
            return [{**one, "image": "mirror.example.com/" + one["image"].removeprefix("mirror.example.com/"),
                     "resources": {"requests": {"cpu": "3"}}} for one in containers]

        for deployment in ENSEMBLES:
            self.world = World(self.driver, deployment, NO_CHANGE, Cluster())
            self.world.cluster.admit = lambda obj: with_containers(obj, rewrite) if obj["kind"] == "StatefulSet" else obj
            self.assertEqual(self.driver.run(self.world).state, "done", format_trace(self.world))
            with self.driver.connect(self.world) as gateway:
                for words in (["apply"], ["diff", "--from-cluster"]):
                    code, output, errors = self.driver.command(gateway, self.world.input, *words)
                    self.assertEqual((code, [one.line for one in gateway.kubectl.commands if one.is_write]), (0, []), output + errors)
                self.assertEqual(self.driver.command(gateway, Input(deployment, CONFIGURE_ZOOKEEPER), "diff", "--from-cluster")[0], 1)

    def test_deleting_a_network_policy_needs_confirmation(self):
        self.start(Deployment("ZooKeeper with a policy", ZOOKEEPER.specs, ("networkPolicy.enabled=true",)))
        with self.driver.connect(self.world) as gateway:
            code, _, errors = self.driver.command(gateway, Input(ZOOKEEPER), "apply")
            self.assertEqual((bool(code), self.changes()), (True, []))
            self.assertIn("--yes", errors)
            self.driver.command(gateway, Input(ZOOKEEPER), "apply", "--yes")
        self.assertEqual(self.changes(), ["delete NetworkPolicy/zk"])


@pytest.mark.sampled
class ScriptTest(Scenarios, unittest.TestCase):
    executor = "script"
