"""Tests that a request, an acknowledgment or another tenant affects no more than it should."""

from cluster.objects import PVC, at, merged
from cluster.resources import BK, PV, ZK, resource
from operator_case import OperatorCase

STORAGE_MOVE = "PVG1907=PravegaCluster/pravega"
NFS = {"longtermStorage": {"filesystem": {"nfs": {"server": "nas.example.com", "path": "/pravega"}}}}


def bucket(name):
    return {"longtermStorage": {"s3": {"bucket": name, "region": "eu-central-1", "credentialsSecret": "s3"}}}


class RequestTest(OperatorCase):
    def move_to(self, name):
        self.cluster.patch(*PV, {"spec": {"pravega": bucket(name)}})
        return self.settle()[0]

    def test_acknowledgment_applies_to_one_change(self):
        self.install(resource(ZK), resource(BK), resource(PV, pravega=bucket("first")))
        self.annotate(PV, "accept", STORAGE_MOVE)
        self.settle()
        self.with_kills(lambda: self.move_to("second"), self.assert_ready)
        self.assertIn("AcknowledgmentUsed", [event["reason"] for event in self.events])
        self.kill_after = None
        self.assertRegex(self.move_to("third")["message"], "has been used")
        self.assertEqual(self.condition(PV, "Stalled")["reason"], "DataLoss")
        self.annotate(PV, "accept", f"{STORAGE_MOVE}@2")
        self.settle()
        self.assert_ready()

    def test_acknowledgment_from_an_earlier_release_counts_as_used(self):
        self.install(resource(ZK), resource(BK), resource(PV, pravega=bucket("first")))
        self.cluster.patch(*PV, {"metadata": {"annotations": {"pravegagen.io/accept": STORAGE_MOVE}}, "status": {"pravegagen": {"accepted": None}}})
        self.settle()
        self.assertEqual(self.move_to("second")["state"], "blocked")

    def test_missing_pods_ends_when_the_cluster_is_ready(self):
        self.install()
        self.annotate(ZK, "accept", "missing-pods")
        self.settle()
        self.cluster.lose_pod("bk-bookie-0")
        pods = self.cluster.uids("Pod")
        self.cluster.patch(*BK, {"spec": {"options": {"numAddWorkerThreads": "8"}}})
        self.run_until(lambda steps: steps[0].get("stalled"))
        self.assertEqual(self.cluster.uids("Pod"), pods)

    def test_replacement_is_not_repeated_after_a_failed_rollout(self):
        self.install()
        self.cluster.patch(PVC, "journal-bk-bookie-4", {"status": {"phase": "Lost"}})
        self.cluster.patch(*BK, {"metadata": {"annotations": {"pravegagen.io/replace": "bk-bookie-4"}}, "spec": {"version": "4.17.9-missing"}})
        self.run_until(lambda steps: steps[0].get("stalled") and "bk-bookie-4-recover" in self.cluster.completed_jobs)
        claims = self.cluster.uids(PVC)
        self.cluster.patch(*BK, {"spec": {"version": None}})
        self.settle()
        self.assert_ready()
        self.assertEqual(self.cluster.uids(PVC), claims)


class DeletionTest(OperatorCase):
    def delete_with_data(self):
        self.annotate(PV, "delete-data", "true")
        self.settle()
        for key in (PV, BK):
            self.cluster.delete(*key)
        self.settle()

    def test_rejected_resource_deletes_no_metadata(self):
        pravega = {"options": {"bookkeeper.ledger.path": "/pravega/prod/bookkeeper"}}
        self.install(resource(BK, zookeeperUri="zk.shared:2181"), resource(PV, zookeeperUri="zk.shared:2181", pravega=pravega))
        self.delete_with_data()
        self.assertEqual((self.cluster.get(*PV), self.cluster.completed_jobs), (None, []))

    def test_changed_ledger_path_blocks_the_deletion(self):
        self.install()
        self.cluster.patch(*PV, {"spec": {"pravega": {"options": {"bookkeeper.ledger.path": "/pravega/prod/bookkeeper/ledgers"}}}})
        self.delete_with_data()
        self.assertEqual(self.condition(PV, "Stalled")["reason"], "DeletionBlocked")
        self.assertNotIn("pravega-metadata-removal", self.cluster.completed_jobs)
        self.cluster.patch(*PV, {"spec": {"pravega": None}})
        self.settle()
        self.assertIn("pravega-metadata-removal", self.cluster.completed_jobs)


class TenantTest(OperatorCase):
    def test_nfs_volume_serves_only_its_namespace(self):
        self.install(resource(ZK), resource(BK), resource(PV, pravega=NFS))
        self.assert_ready()
        self.cluster.delete(PVC, "pravega-tier2")
        self.cluster.patch("PersistentVolume", "default-pravega-tier2", {"spec": {"claimRef": {"namespace": "other"}}})
        self.cluster.patch(PVC, "pravega-tier2", {"spec": {"volumeName": None}})
        self.run_until(lambda steps: steps[0].get("stalled"))
        self.assertEqual(self.condition(PV, "Stalled")["reason"], "Conflict")

    def test_cluster_role_has_no_user_metadata_and_is_deleted(self):
        label = "rbac.authorization.k8s.io/aggregate-to-view"
        config = {"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig", "metadata": {"name": "config", "namespace": "default"},
                  "spec": {"commonLabels": {label: "true"}, "networkPolicy": {"clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}}}
        self.install(config, resource(ZK), resource(BK), resource(PV, externalAccess={"enabled": True, "type": "NodePort"}, trustedNetwork=True))
        (role,) = self.cluster.all("ClusterRole")
        self.assertEqual([at(obj, "metadata", "labels", label) for obj in (role, self.cluster.get("StatefulSet", "zk"))], [None, "true"])
        self.cluster.patch(*PV, {"spec": {"externalAccess": None}})
        self.settle()
        self.assertEqual(self.cluster.all("ClusterRole") + self.cluster.all("ClusterRoleBinding"), [])

    def test_upstream_operator_in_another_namespace(self):
        annotation = {"valueFrom": {"fieldRef": {"fieldPath": "metadata.annotations['olm.targetNamespaces']"}}}
        unknown = {"valueFrom": {"configMapKeyRef": {"name": "settings", "key": "namespaces"}}}
        for variable, targets, selector, yields in (({"value": ""}, "", {}, True), ({"value": ""}, "", {"pravega_cluster": "x"}, False),
                                                    (annotation, "other", {}, False), (annotation, "other,default", {}, True),
                                                    (unknown, "", {}, False)):
            with self.subTest((variable, targets, selector)):
                self.setUp()
                container = {"name": "operator", "image": "pravega/zookeeper-operator:0.2.15", "env": [{"name": "WATCH_NAMESPACE", **variable}]}
                template = {"metadata": {"annotations": {"olm.targetNamespaces": targets}}, "spec": {"containers": [container]}}
                deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "spec": {"selector": {"matchLabels": selector}, "template": template}}
                self.cluster.store(merged(deployment, {"metadata": {"name": "upstream", "namespace": "other"}}))
                self.cluster.store(resource(ZK))
                (step,) = self.answered("reconcile", [], namespace="default", now=self.cluster.now())["steps"]
                self.assertEqual(step.get("events", [{}])[0].get("reason") == "UpstreamOperatorRunning", yields, step.get("message"))
