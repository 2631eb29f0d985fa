"""Tests the features that only scripts have, such as --from, --back and the pinned context."""

import copy
import json
import unittest

import events
import pytest
from cluster.objects import PVC
from cluster.resources import BK, PV, ZK
from convergence import remaining_work
from scenarios import BOOKKEEPER, CONFIGURE_ZOOKEEPER, HARDENED, LARGE_ZOOKEEPER, ZOOKEEPER, Change, Input, restart, scale, upgrade, volume
from simulation import create_world
from world import Event, KilledError

pytestmark = pytest.mark.usefixtures("driver")


class ScriptTest(unittest.TestCase):
    executor = "script"

    def start(self, deployment, change, *pending, words=("plan", "--old=old.yaml", "--output=script")):
        self.world = create_world(self.driver, deployment, change, *pending)
        self.cluster = self.world.cluster
        self.gateway = self.enterContext(self.driver.connect(self.world))
        (self.gateway.directory / "old.yaml").write_text(self.world.old_input.text)
        code, output, errors = self.driver.command(self.gateway, self.world.input, *words)
        self.assertEqual(code, 0, errors)
        (self.gateway.directory / "plan.sh").write_text(output)
        return output

    def expect(self, expected, *words, **environment):
        """Runs bash, and returns its standard error."""
        code, _, errors = self.gateway.run(["bash", *words], environment)
        self.assertEqual(code, expected, errors)
        return errors

    def deleted(self, kind):
        return [line.partition("/")[2] for line in self.world.writes if line.startswith(f"delete {kind}/")]

    def test_interrupted_restart_deletes_each_pod_once(self):
        def record():
            return self.cluster.get("StatefulSet", "zk")["metadata"].get("annotations", {}).get("pravegagen.io/restart")

        self.start(ZOOKEEPER, restart("zookeeper"))
        uids = self.cluster.uids("Pod").values()
        self.cluster.patch("StatefulSet", "zk", {"metadata": {"annotations": {"pravegagen.io/restart": "0 older-0 older-1 older-2"}}})
        self.cluster.rejected_pods.add("zk-1")
        self.expect(1, "plan.sh")
        self.assertEqual((self.deleted("Pod"), record()), (["zk-2", "zk-1"], " ".join(["1", *uids])))
        self.cluster.rejected_pods.clear()
        self.expect(0, "plan.sh")
        self.assertEqual((self.deleted("Pod"), record()), (["zk-2", "zk-1", "zk-0"], None))

    def test_restart_waits_for_a_pod_that_is_lost_meanwhile(self):
        self.start(ZOOKEEPER, restart("zookeeper"), Event(lambda world, _: world.cluster.lose_pod("zk-0"), "delete Pod/zk-2", moments=1))
        self.assertIn("Pod/zk-0 is not ready", self.expect(1, "plan.sh"))
        self.assertEqual(self.deleted("Pod"), ["zk-2"])

    def test_back_downgrades_only_an_unfinished_upgrade(self):
        def version():
            workload = self.cluster.get("StatefulSet", "pravega-pravega-segment-store")
            return workload["spec"]["template"]["spec"]["containers"][0]["image"].partition(":")[2]

        for pattern in ("StatefulSet/.* template", "Deployment/.* template"):
            self.start(HARDENED, upgrade(PV, "0.13.0"), Event(events.kill, pattern, moments=2))
            self.assertRaises(KilledError, self.expect, 0, "plan.sh")
            self.assertEqual(version(), "0.13.0")
            self.expect(0, "plan.sh", "--back", "1")
            self.assertEqual(version(), "0.12.0")
        self.expect(0, "plan.sh")
        self.assertRegex(self.expect(1, "plan.sh", "--back", "1"), "The upgrade has succeeded.*DOWNGRADE=accepted")
        self.assertEqual(version(), "0.13.0")
        self.expect(0, "plan.sh", "--back", "1", DOWNGRADE="accepted")
        self.assertEqual(version(), "0.12.0")

    def test_from_deletes_no_claim_while_a_ledger_cannot_be_copied(self):
        self.start(BOOKKEEPER, scale(BK, 4))
        events.scale_to(self.world, "bk-bookie", 4)
        self.cluster.settle()
        self.cluster.bookkeeper.ledgers.add(frozenset(self.cluster.bookkeeper.ids_of("bk-bookie-4")))
        for words in ([], ["--from", "2"]):
            self.assertIn("Cannot copy the ledgers of bk-bookie-4", self.expect(1, "plan.sh", *words))
        self.assertEqual(self.deleted(PVC), [])

    def test_from_resumes_the_deletion_of_claims(self):
        for pattern in ("apply Job/bk-bookie-4-retire", "delete Job/bk-bookie-4-decommission", f"delete {PVC}/journal"):
            with self.subTest(pattern):
                self.start(BOOKKEEPER, scale(BK, 4), Event(events.kill, pattern))
                self.assertRaises(KilledError, self.expect, 0, "plan.sh")
                self.cluster.settle()
                self.expect(0, "plan.sh", "--from", "2")
                self.assertIn("ledger-bk-bookie-4", self.deleted(PVC))

    def test_teardown_runs_a_job_only_while_zookeeper_exists(self):
        for state in ("running", "terminating", "deleted"):
            cluster = self.driver.installed_cluster(HARDENED)
            if state != "running":
                cluster.patch("StatefulSet", "zk", {"metadata": {"finalizers": ["example.com/slow"] if state == "terminating" else None}})
                cluster.delete("StatefulSet", "zk")
            self.gateway = self.enterContext(self.driver.connect(cluster))

            def pause(seconds, cluster=cluster):
                # The finalizer lasts until the script does nothing but wait for it.
                if not cluster.tick(seconds) and cluster.get("StatefulSet", "zk"):
                    cluster.patch("StatefulSet", "zk", {"metadata": {"finalizers": None}})

            cluster.pause = pause
            script = self.driver.command(self.gateway, Input(HARDENED), "teardown", "--delete-data", "--output=script")[1]
            (self.gateway.directory / "plan.sh").write_text(script)
            self.expect(0, "plan.sh", "--yes", "pravega")
            self.assertEqual(("pravega-metadata-removal" in cluster.completed_jobs, cluster.get(PVC, "data-zk-0")), (state == "running", None))

    def test_each_command_of_a_json_plan_works_alone(self):
        expansion = Change("expand the volumes", {ZK: {"persistence": {"spec": volume("40Gi")}}})
        for deployment, change in ((BOOKKEEPER, scale(BK, 4) + restart("bookie")), (LARGE_ZOOKEEPER, scale(ZK, 3) + CONFIGURE_ZOOKEEPER),
                                   (ZOOKEEPER, expansion), (HARDENED, restart("controller"))):
            with self.subTest(change.name):
                plan = json.loads(self.start(deployment, change, words=("plan", "--from-cluster", "--output=json")))
                for action in (action for stage in plan["stages"] for action in stage["actions"] + stage["gates"]):
                    (self.gateway.directory / "manifests").write_text("\n---\n".join(map(json.dumps, action.get("manifests", ()))))
                    self.assertNotIn("command not found", self.expect(0, "-c", f"exec <manifests\n{action['command']}"))
                self.assertEqual(list(remaining_work(self.world)), [])

    def emptied_contexts(self, first_context, **environment):
        """Runs a teardown, during which the user switches the context and the namespace. Returns the contexts that lose their PVCs."""
        cluster = self.driver.installed_cluster(ZOOKEEPER)
        given = Input(ZOOKEEPER)
        given.text = given.text.replace(', "namespace": "default"', "")
        with self.driver.connect(cluster) as gateway:
            kubectl, run = gateway.kubectl, gateway.kubectl.run
            kubectl.contexts |= {name: copy.deepcopy(cluster) for name in ("production", "staging", None)}
            kubectl.current_context = first_context

            def run_and_switch(command):
                reply = run(command)
                if command.is_write:
                    for one in kubectl.contexts.values():
                        one.settle()
                    if first_context:
                        kubectl.current_context, kubectl.namespace = "production", "other"
                return reply

            kubectl.run = run_and_switch
            (gateway.directory / "plan.sh").write_text(self.driver.command(gateway, given, "teardown", "--delete-data", "--output=script")[1])
            code, _, errors = gateway.run(["bash", "plan.sh", "--yes", "zk"], environment)
        self.assertEqual(code, 0, errors)
        return [name for name, one in kubectl.contexts.items() if not one.all(PVC)]

    def test_context_and_namespace_are_pinned(self):
        self.assertEqual(self.emptied_contexts("test"), ["test"])

    def test_kubectl_flags_take_precedence(self):
        self.assertEqual(self.emptied_contexts("test", KUBECTL_FLAGS="--context=staging"), ["staging"])

    def test_runs_in_a_pod_without_a_context(self):
        self.assertEqual(self.emptied_contexts(None, KUBERNETES_SERVICE_HOST="127.0.0.1"), [None])
