"""Drives the in-memory cluster with the actions `next` and `reconcile`. With --thorough, the operator is killed after every write."""

import copy
import json

from client import ROOT, LoopTest
from cluster.library import InvalidError
from cluster.objects import merged
from cluster.resources import API_VERSIONS, BK, PV, ZK, resource
from operator_case import OperatorCase


class NextTest(LoopTest):
    def converge(self, inputs, **options):
        for _ in range(400):
            step = self.answered("next", inputs, namespace="default", **options)
            self.perform(step, "progress")
            if step["state"] in ("done", "blocked"):
                return step
            self.cluster.tick()
        return self.fail(f"the loop does not end: {step['message']}")

    def test_gallery_converges_and_then_writes_nothing(self):
        files = sorted((ROOT / "examples/gallery").glob("*.yaml"))
        self.assertGreater(len(files), 10)
        for path in files:
            with self.subTest(path.name):
                self.setUp()
                self.assertEqual(self.converge([path.read_text()])["state"], "done")
                self.progress, self.writes = {}, []
                step = self.converge([path.read_text()])
                self.assertEqual((step["state"], step["origin"], self.writes), ("done", "pravegagen", []))
                self.assertIn({"type": "Ready", "status": "True"}, step["statuses"][0]["status"]["conditions"])

    def test_first_step(self):
        step = self.answered("next", [json.dumps(resource(ZK))])
        self.assertEqual((step["state"], step["origin"]), ("write", "none"))

    def test_incomplete_answers_are_not_a_first_installation(self):
        inputs = [json.dumps(resource(ZK))]
        reads = self.library.call("next", inputs, {})["reads"]
        live = {read["id"]: json.dumps(self.cluster.read(read)) for read in reads[1:]}
        self.assertEqual(self.library.call("next", inputs, live), {"state": "read", "reads": reads[:1]})
        for code, state in ((403, "blocked"), (404, "wait"), (500, "wait")):
            step = self.library.call("next", inputs, {**live, reads[0]["id"]: json.dumps({"kind": "Status", "code": code, "message": "no"})})
            self.assertEqual(step, {"state": state, "message": "cannot read StatefulSet objects: no"})
        self.assertRaisesRegex(InvalidError, "is empty", self.library.call, "next", inputs, {**live, reads[0]["id"]: ""})

    def test_upstream_cluster(self):
        inputs = [json.dumps(one) for one in self.add_upstream_cluster()]
        step = self.converge(inputs, mode="operator")
        self.assertEqual((step["state"], step["origin"], self.writes), ("done", "upstream", []))
        live = {"live": json.dumps({"kind": "List", "items": [obj for obj in self.cluster.objects.values() if obj["kind"] not in API_VERSIONS]})}
        self.assertEqual(self.answered("next", inputs)["plan"], self.library.call("plan", inputs, live, output="json"))

    def test_requested_restart_happens_once(self):
        inputs = [json.dumps(resource(ZK))]
        self.converge(inputs)
        for is_restarted in (True, False):
            before = self.cluster.uids("Pod")
            self.converge(inputs, restart=["zookeeper"])
            self.assertEqual([before[name] != uid for name, uid in self.cluster.uids("Pod").items()], [is_restarted] * 3)

    def test_change_by_admission_ends_the_loop(self):
        self.cluster.admit = lambda obj: merged(obj, {"metadata": {"labels": {"team": "streams"}}})
        self.assertRegex(self.converge([json.dumps(resource(ZK))])["message"], "differs in metadata.labels")


class OperatorTest(OperatorCase):
    def test_installation(self):
        for one in (resource(ZK), resource(BK)):
            self.cluster.store(one)
        self.step()
        self.assertEqual((self.condition(BK, "Ready")["reason"], self.cluster.all("StatefulSet")), ("WaitingForPravegaCluster", []))
        self.cluster.store(resource(PV))
        self.run_until(lambda _: self.condition(PV, "Ready")["status"] == "True")
        self.assertEqual(self.cluster.completed_jobs[-1], "pravega-stream-check")
        self.assert_ready()
        self.assertEqual(self.cluster.get(*ZK)["status"]["internalClientEndpoint"], "10.96.0.1:2181")
        # The step below must write nothing, although an older CRD has dropped this field.
        self.assertEqual(self.cluster.get(*PV)["status"].pop("controllerUri"), "tcp://pravega-pravega-controller.default.svc:9090")
        self.progress = {}
        (step,) = self.step()["steps"]
        self.assertEqual(list(json.loads(step.pop("progress"))), ["health"])
        self.assertEqual(step, {"id": "ZookeeperCluster/zk", "state": "done", "origin": "pravegagen"})

    def test_bookie_scale_down(self):
        def check():
            self.assert_ready()
            self.assertFalse([name for name in self.cluster.uids("PersistentVolumeClaim") if name.endswith("bookie-4")])

        self.install()
        self.with_kills(lambda: self.cluster.patch(*BK, {"spec": {"replicas": 4}}), check)

    def test_failed_job_keeps_the_volumes(self):
        self.install()
        claims = self.cluster.uids("PersistentVolumeClaim")
        self.cluster.failing_jobs = ("decommission",)
        self.cluster.patch(*BK, {"spec": {"replicas": 4}})
        self.settle()
        self.assertEqual((self.condition(BK, "Stalled")["reason"], self.cluster.uids("PersistentVolumeClaim")), ("JobFailed", claims))
        self.cluster.failing_jobs = ()
        self.cluster.delete("Job", "bk-bookie-4-decommission")
        self.cluster.tick()
        self.settle()
        self.assert_ready()

    def test_zookeeper_resizes_in_both_modes(self):
        for mode in ("hardened", "operator"):
            self.setUp()
            self.options = {"set": [f"RenderConfig.spec.mode={mode}"]}
            self.install(resource(ZK))
            for replicas in (5, 3):
                self.cluster.patch(*ZK, {"spec": {"replicas": replicas}})
                self.settle()
                self.assert_ready(ZK)
                self.assertEqual((len(self.cluster.all("Pod")), len(self.cluster.all("PersistentVolumeClaim"))), (replicas, replicas))

    def test_failed_upgrade_and_rollback(self):
        self.install()
        others = {name: uid for name, uid in self.cluster.uids("Pod").items() if "segment-store" not in name}
        self.cluster.patch(*PV, {"spec": {"version": "0.13.0", "pravega": {"image": {"repository": "missing/pravega"}, "rollbacktimeout": 3}}})
        started = self.cluster.seconds
        self.run_until(lambda _: self.condition(PV, "Stalled")["status"] == "True")
        self.assertTrue(180 <= self.cluster.seconds - started < 420, self.cluster.seconds - started)
        self.assertRegex(str(self.condition(PV, "Stalled")), "ImagePullBackOff.*Pod/pravega-pravega-segment-store")
        self.assert_ready(ZK, BK)
        self.assertEqual([self.cluster.get(*PV)["status"][key] for key in ("currentVersion", "targetVersion")], ["0.12.0", "0.13.0"])
        self.cluster.patch(*PV, {"spec": {"version": "0.12.0", "pravega": None}})
        self.settle()
        self.assert_ready()
        self.assertLessEqual(others.items(), self.cluster.uids("Pod").items())

    def test_data_loss_is_never_planned(self):
        """The CRDs admit these changes while a resource is stalled."""
        self.install(resource(ZK, replicas=7), resource(BK), resource(PV))
        self.cluster.store({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys", "namespace": "default"}})
        start = self.cluster
        counts = {"pravegaservice.container.count": "48", "controller.container.count": "48"}
        for key, spec in ((BK, {"options": {"ledgerDirectories": "/other"}}), (BK, {"version": "0.12.0"}), (PV, {"version": "0.12.0"}),
                          (PV, {"pravega": {"options": counts}}), (ZK, {"image": {"tag": "0.2.14"}}), (ZK, {"replicas": 3}),
                          (ZK, {"tls": {"secretName": "keys"}})):
            with self.subTest(spec=spec):
                self.cluster, self.progress, self.writes = copy.deepcopy(start), {}, []
                self.cluster.patch(*key, {"spec": spec})
                self.settle()
                self.assertEqual({write.get("subresource") for write in self.writes}, {"status"})
                self.assertIn(self.condition(key, "Stalled")["reason"], ("DataLoss", "Forbidden"), self.condition(key, "Stalled"))

    def test_new_defaults_need_approval(self):
        self.install(resource(ZK))
        template = {"spec": {"template": {"metadata": {"annotations": {"old": "default"}}}}}
        self.restarted_pods(lambda: self.cluster.patch("StatefulSet", "zk", template))
        for _ in range(12):
            self.step()
        stalled = self.condition(ZK, "Stalled")
        self.assertEqual(stalled["reason"], "ApprovalRequired")
        self.assertEqual(self.restarted_pods(lambda: self.annotate(ZK, "approve", "another")), [])
        self.assertEqual(self.restarted_pods(lambda: self.annotate(ZK, "restart", "true")), [])
        self.assertEqual(len(self.restarted_pods(lambda: self.annotate(ZK, "approve", stalled["message"].rpartition("=")[2]))), 3)
        self.assert_ready(ZK)

    def test_pause(self):
        self.install(resource(ZK))
        self.annotate(ZK, "paused", "true")
        self.cluster.patch(*ZK, {"spec": {"replicas": 5}})
        self.settle()
        self.assertEqual({write.get("subresource") for write in self.writes}, {"status"})
        self.assertRegex(self.condition(ZK, "Reconciling")["message"], "from 3 to 5.*paused")

    def test_restarts(self):
        for name in ("users", "keys"):
            self.cluster.store({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name, "namespace": "default"}, "data": {"userdata.txt": "YQ=="}})
        authentication = {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": "keys", "segmentStoreTokenSecret": "keys"}
        self.install(resource(ZK), resource(BK), resource(PV, authentication=authentication))
        pods = sorted(self.cluster.uids("Pod"))
        for prefix, change in (("bk", lambda: self.annotate(BK, "restart", "true")), ("bk", lambda: self.annotate(BK, "restart", "true@2")),
                               ("pravega-pravega-controller", lambda: self.annotate(PV, "restart", "controller")),
                               ("zk", lambda: self.cluster.patch(*ZK, {"spec": {"triggerRollingRestart": True}}))):
            self.assertEqual(self.restarted_pods(change), [name for name in pods if name.startswith(prefix)])
            self.assertEqual(self.restarted_pods(self.progress.clear), [])
            self.assert_ready()
        # The controllers follow this Secret.
        self.assertEqual(self.restarted_pods(lambda: self.cluster.patch("Secret", "users", {"data": {"userdata.txt": "Yg=="}})), [])
        self.assertEqual(self.restarted_pods(lambda: self.cluster.objects.pop(("Secret", "users"))), [])

    def test_killed_restart_happens_once(self):
        def check():
            self.assert_ready()
            restarts = [write["object"]["name"] for write in self.writes if write["verb"] == "delete" or "spec" in write["body"]]
            self.assertEqual(restarts, [*(f"pravega-pravega-segment-store-{i}" for i in (2, 1, 0)), "pravega-pravega-controller"])
            self.assertNotIn("pravegagen.io/restart", json.dumps(self.cluster.all("StatefulSet") + self.cluster.all("Deployment")))

        self.install()
        self.with_kills(lambda: self.annotate(PV, "restart", "true"), check, stride=1)

    def test_killed_scale_up_keeps_a_requested_restart(self):
        def change():
            self.annotate(ZK, "restart", "true")
            self.cluster.patch(*ZK, {"spec": {"replicas": 5}})

        self.install(resource(ZK))
        before = set(self.cluster.uids("Pod").values())
        self.with_kills(change, lambda: self.assertFalse(before & set(self.cluster.uids("Pod").values())), stride=1)

    def test_restart_waits_for_a_pod_that_fails_meanwhile(self):
        self.install(resource(ZK))
        before = self.cluster.uids("Pod")
        self.annotate(ZK, "restart", "true")
        self.run_until(lambda _: self.cluster.uids("Pod").get("zk-2", before["zk-2"]) != before["zk-2"])
        self.cluster.lose_pod("zk-0")
        for _ in range(10):
            self.step()
        self.assertEqual(self.cluster.uids("Pod")["zk-1"], before["zk-1"])

    def test_restart_is_limited_to_its_resource(self):
        self.install(resource(ZK), *(one for name in "ab" for one in (resource((BK[0], f"bk{name}")),
                                                                      resource((PV[0], f"pv{name}"), bookkeeperUri=f"bk{name}-bookie-headless:3181"))))
        self.assertEqual({name[:3] for name in self.restarted_pods(lambda: self.annotate((BK[0], "bka"), "restart", "true"))}, {"bka"})

    def test_links_survive_a_second_ensemble_and_another_domain(self):
        self.options = {"set": ["RenderConfig.spec.clusterDomain=corp.example"]}
        self.install(resource(ZK, persistence={"reclaimPolicy": "Delete"}), resource(BK, zookeeperUri="zk-client.default.svc.corp.example:2181"), resource(PV))
        self.install(resource((ZK[0], "solr")))
        self.assert_ready(ZK, BK, PV, (ZK[0], "solr"))
        self.cluster.delete(*ZK)
        self.settle()
        self.assertEqual(self.condition(ZK, "Stalled")["reason"], "DeletionBlocked")

    def test_objects_of_other_owners_are_left_alone(self):
        self.install(resource(ZK))
        self.cluster.delete(*ZK, "Orphan")
        self.cluster.tick()
        self.cluster.store({"apiVersion": "example.com/v1", "kind": "Other", "metadata": {"name": "other", "uid": "other"}})
        self.cluster.patch("StatefulSet", "zk", {"metadata": {"ownerReferences": [{"kind": "Other", "name": "other", "uid": "other", "controller": True}]}})
        before = set(self.cluster.objects)
        self.cluster.store(resource(ZK, persistence={"reclaimPolicy": "Delete"}))
        self.run_until(lambda steps: "belongs to Other/other" in steps[0].get("message", ""))
        self.cluster.delete(*ZK)
        self.settle()
        self.assertEqual(set(self.cluster.objects), before)

    def test_service_account_of_a_user_is_left_alone(self):
        metadata = {"name": "mine", "namespace": "default", "annotations": {"eks.amazonaws.com/role-arn": "role"}}
        self.cluster.store({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata})
        before = copy.deepcopy(self.cluster.get("ServiceAccount", "mine"))
        self.install(resource(ZK, pod={"serviceAccountName": "mine"}))
        self.assertEqual(self.cluster.get("ServiceAccount", "mine"), before)

    def test_config_map_of_a_user_is_left_alone(self):
        metadata = {"name": "mine", "namespace": "default", "labels": {"team": "streams"}}
        self.cluster.store({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"PRAVEGA_CLUSTER_NAME": "pravega"}})
        before = copy.deepcopy(self.cluster.get("ConfigMap", "mine"))
        self.install(resource(ZK), resource(BK, envVars="mine"), resource(PV))
        self.assert_ready()
        self.cluster.patch(*BK, {"spec": {"envVars": None}})
        self.settle()
        self.assert_ready()
        self.assertEqual(self.cluster.get("ConfigMap", "mine"), before)

    def test_metadata_is_not_skipped_when_zookeeper_has_stopped(self):
        self.install()
        self.annotate(PV, "delete-data", "true")
        self.settle()
        claims = self.cluster.uids("PersistentVolumeClaim")
        for key in (ZK, BK, PV, ("StatefulSet", "zk")):
            self.cluster.delete(*key)
        self.settle()
        self.assertEqual((self.condition(PV, "Stalled")["reason"], self.cluster.uids("PersistentVolumeClaim")), ("DeletionBlocked", claims))

    def test_adoption_of_a_differing_cluster_needs_approval(self):
        def check():
            self.assertEqual((self.condition(key, "Stalled")["reason"], self.cluster.uids("Pod")), ("ApprovalRequired", pods))

        key = next((one["kind"], one["metadata"]["name"]) for one in self.add_upstream_cluster() if one["kind"] == ZK[0])
        pods = self.cluster.uids("Pod")
        self.with_kills(lambda: self.cluster.patch(*key, {"spec": {"pod": {"env": [{"name": "A", "value": "b"}]}}}), check, stride=1)

    def test_replacement(self):
        def lose_volume():
            self.cluster.patch("PersistentVolumeClaim", "journal-bk-bookie-2", {"status": {"phase": "Lost"}})
            self.annotate(BK, "replace", "bk-bookie-2")

        def check():
            self.assert_ready()
            changed = {name for name, uid in self.cluster.uids("PersistentVolumeClaim").items() if claims[name] != uid}
            self.assertIn("journal-bk-bookie-2", changed)
            self.assertTrue(all(name.endswith("bookie-2") for name in changed))
            self.assertIn("bk-bookie-2-recover", self.cluster.completed_jobs)
            self.assertEqual(self.cluster.get(*BK)["status"]["pravegagen"]["handled"], {"replace": "bk-bookie-2"})

        self.install()
        claims = self.cluster.uids("PersistentVolumeClaim")
        self.with_kills(lose_volume, check)

    def test_invalid_resource_blocks_only_its_group(self):
        self.install(resource(("ZookeeperCluster", "bad"), replicas="many"), resource(ZK))
        self.assert_ready(ZK)
        self.assertRegex(self.condition(("ZookeeperCluster", "bad"), "Stalled")["message"], "ZookeeperCluster/bad: spec.replicas: ")
        self.assertEqual(next(event["reason"] for event in self.events if event["type"] == "Warning"), "InvalidSpec")

    def test_shared_service_account(self):
        self.install(*(resource(("ZookeeperCluster", name), pod={"serviceAccountName": "zookeeper"}) for name in ("zk", "other")))
        self.assert_ready(ZK, ("ZookeeperCluster", "other"))
        self.assertEqual([step.get("message") for step in self.settle()], [None, None])

    def test_adoption(self):
        keys = [(one["kind"], one["metadata"]["name"]) for one in self.add_upstream_cluster()]
        container = {"name": "operator", "image": "pravega/zookeeper-operator:0.2.15", "env": [{"name": "WATCH_NAMESPACE"}]}
        self.cluster.store({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "old", "namespace": "default"},
                            "spec": {"template": {"metadata": {"labels": {}}, "spec": {"containers": [container]}}}})
        self.settle()
        self.assertEqual((self.writes, self.events[0]["reason"]), ([], "UpstreamOperatorRunning"))
        claims = self.cluster.uids("PersistentVolumeClaim")
        self.assertEqual(self.restarted_pods(lambda: self.cluster.delete("Deployment", "old") or self.cluster.tick()), [])
        self.assert_ready(*keys)
        self.assertEqual({write["object"]["kind"] for write in self.writes}, {"PersistentVolumeClaim", *API_VERSIONS})
        for key in keys:
            self.cluster.delete(*key)
        for _ in range(4):
            self.step()
        self.assertEqual((self.cluster.all("Pod"), self.cluster.uids("PersistentVolumeClaim")), ([], claims))
        self.install(resource(keys[0]))
        self.assertEqual(self.cluster.get(*keys[0])["status"]["pravegagen"]["mode"], "operator")

    def test_move_to_hardened_mode(self):
        self.options = {"set": ["RenderConfig.spec.mode=operator"]}
        self.install(resource(ZK))
        self.options = {}
        self.assertEqual(self.restarted_pods(lambda: self.annotate(ZK, "mode", "hardened")), [])
        self.assertIn("PVG1913", self.condition(ZK, "Stalled")["message"])
        user = {"spec": {"pod": {"securityContext": {"runAsUser": 1000}}}}
        self.assertEqual(len(self.restarted_pods(lambda: self.cluster.patch(*ZK, user))), 3)
        self.assertEqual(self.restarted_pods(lambda: self.annotate(ZK, "mode", None)), [])
        self.assert_ready(ZK)
        self.assertEqual(self.cluster.get(*ZK)["status"]["pravegagen"]["mode"], "hardened")

    def test_deletion_with_data(self):
        def delete_all():
            self.cluster.delete(*ZK)
            self.settle()
            self.assertEqual(self.condition(ZK, "Stalled")["reason"], "DeletionBlocked")
            self.cluster.delete(*BK)
            self.cluster.delete(*PV)

        def check():
            self.step()
            self.assertEqual(list(self.cluster.objects), [])
            self.assertIn("pravega-metadata-removal", self.cluster.completed_jobs)

        self.install()
        for key in (ZK, PV):
            self.annotate(key, "delete-data", "true")
        self.settle()
        self.with_kills(delete_all, check, stride=17)

    def test_terminating_namespace_is_released(self):
        self.install(resource(ZK, persistence={"reclaimPolicy": "Delete"}))
        self.assertEqual(self.cluster.get(*ZK)["metadata"]["finalizers"], ["pravegagen.io/delete-data"])
        self.cluster.store({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default", "finalizers": ["kubernetes"]}})
        self.cluster.delete("Namespace", "default")
        self.cluster.delete(*ZK)
        self.step()
        self.assertEqual((self.cluster.get(*ZK), len(self.writes)), (None, 1))

    def test_bad_requests(self):
        self.assertRaisesRegex(InvalidError, "expected a time", self.library.call, "reconcile", [], {}, namespace="default", now="today")
        self.assertRaisesRegex(InvalidError, "requires a namespace", self.library.call, "reconcile", [], {}, now="2026-01-01T00:00:00Z")
