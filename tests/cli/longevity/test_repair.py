"""What `status` and `plan` make of a cluster with full volumes, lost metadata or failing segment containers."""
import json
import unittest

from deployment import BK, BOOKIES, CONTROLLERS, STORES, render, run, sizes

CHANGE = {f"{BK}.options.journalMaxSizeMB": "128"}
STORE = "pv-pravega-segment-store-0"
CHANGES = "Container Changes: Desired = [0, 1], Current = [0], PendingTasks = [], ToStart = [1], ToStop = []."
STARTED, STOPPED = "Container 1 has been registered.", "Container 1 has been unregistered."


class Repair(unittest.TestCase):
    def setUp(self):
        self.live = {name: one for name, one in render({}).items() if one["kind"] != "Job"}
        self.live["PersistentVolumeClaim/pv-tier2"]["status"] = {"phase": "Bound"}
        for name in ("StatefulSet/zk", BOOKIES, STORES, CONTROLLERS, "Deployment/bk-autorecovery"):
            spec = self.live[name]["spec"]
            self.live[name]["status"] = {"currentRevision": "a", "updateRevision": "a", **dict.fromkeys(("replicas", "readyReplicas", "updatedReplicas"), spec["replicas"])}
            for pod in (f"{name.split('/')[1]}-{ordinal}" for ordinal in range(spec["replicas"])):
                labels = {**spec["template"]["metadata"]["labels"], "controller-revision-hash": "a"}
                self.live[pod] = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": pod, "namespace": "streams", "labels": labels},
                                  "spec": spec["template"]["spec"], "status": {"conditions": [{"type": "Ready", "status": "True"}]}}

    def crash(self, code=1):
        self.live[BOOKIES]["status"]["readyReplicas"] = 3
        self.live["bk-bookie-1"]["status"] = {"containerStatuses": [{
            "name": "bookie", "restartCount": 3, "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": {"exitCode": code}}}]}

    def report(self, name, kind="ServerHealth", **content):
        self.live["report"] = {"apiVersion": "pravegagen.io/v1alpha1", "kind": kind, "metadata": {"name": name, "namespace": "streams"}, **content}

    def ask(self, *words, settings=None):
        return run(settings or {}, *words, "--live=-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": list(self.live.values())}))

    def stages(self, settings):
        return json.loads(self.ask("plan", "-o", "json", settings=settings).stdout)["stages"]

    def test_crash_looping_bookies_are_updated_first(self):
        self.assertEqual([stage["component"] for stage in self.stages(CHANGE)], ["bookie", "autoRecovery"])
        self.crash()
        (stage, _) = self.stages({**CHANGE, **sizes(journal="20Gi")})
        (held,) = [one for action in stage["actions"] for one in action.get("manifests", []) if one["kind"] == "StatefulSet"]
        self.assertEqual(held["spec"]["updateStrategy"], {"type": "OnDelete"})
        self.assertIn("journal-bk-bookie-1", json.dumps(stage["actions"]))
        self.assertNotRegex(json.dumps(stage["actions"]), "Job/|noneMissing|readyPods")
        self.assertEqual(stage["gates"][0]["operation"], "replacePods")

    def test_interrupted_repair_continues(self):
        self.live[BOOKIES]["spec"]["updateStrategy"] = {"type": "OnDelete"}
        self.live[BOOKIES]["status"].update(updateRevision="b", updatedReplicas=1)
        self.crash()
        (rest,) = self.stages({})
        self.assertEqual((rest["risk"], rest["gates"][0]["operation"]), ("rolling", "replacePods"))

    def test_full_volume_is_named_and_never_replaced(self):
        self.crash()
        self.assertIn("--replace", self.ask("status").stdout)
        for writer, volume in (("JournalChannel", "journal"), ("EntryLoggerAllocator", "ledger"), ("FileInfo", "index")):
            self.report("bk-bookie-1", log=f"java.io.IOException: No space left on device\n\tat org.apache.bookkeeper.bookie.{writer}.write\n")
            self.assertIn(f"spec.storage.{volume}VolumeClaimTemplate", self.ask("status").stdout)
            self.assertNotIn("--replace", self.ask("status").stdout)

    def test_full_long_term_storage_blocks(self):
        for percent, code in ((95, 0), (100, 1)):
            self.report(STORE, diskUsage=f"overlay 9 9 0 100% /\n/dev/sdb 9 9 0 {percent}% /mnt/tier2\n")
            done = self.ask("status")
            self.assertEqual((done.returncode, done.stdout.count("VolumeFull")), (code, 1))

    def test_failing_long_term_storage_blocks_if_one_container_keeps_failing(self):
        for containers, error, expected in (((0,) * 5, "Error", (1, 1)), (range(5), "Error", (0, 1)), ((0,) * 5, "CriticalError", (0, 0))):
            self.report(STORE, log="".join(f"ERROR StorageWriter - StorageWriter[{one}]: Iteration[7].{error}.\n" for one in containers))
            done = self.ask("status")
            self.assertEqual((done.returncode, done.stdout.count("LongTermStorageFails")), expected)

    def test_failed_snapshot_blocks_until_its_container_saves_one_or_moves(self):
        failed, saved = "SystemJournal[1] Error while creating snapshot", "SystemJournal[{}] Snapshot info saved.SnapshotInfo(snapshotId=2)"
        for lines, count in (([failed], 1), ([failed, saved.format(11)], 1), ([failed, saved.format(1)], 0), ([saved.format(1), failed], 1),
                             ([failed, "Stopping Container 1.", STOPPED], 0)):
            self.report(STORE, log="".join(f"INFO Logger - {line}\n" for line in lines))
            done = self.ask("status")
            self.assertEqual((done.returncode, done.stdout.count("SnapshotsFail")), (count, count), lines)

    def test_plan_warns_of_a_new_signing_key(self):
        def authentication(secret):
            return {"PravegaCluster.spec.authentication": {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": secret,
                                                           "segmentStoreTokenSecret": secret}}

        self.assertNotIn("signing key", self.ask("plan", "--restart=segment-store").stdout)
        self.live = {name: one for name, one in render(authentication("servers")).items() if one["kind"] != "Job"}
        self.assertIn("signing key", self.ask("plan", "--restart=segment-store", settings=authentication("servers")).stdout)
        self.assertNotIn("signing key", self.ask("plan", settings={**authentication("servers"), "PravegaCluster.spec.pravega.debugLogging": True}).stdout)
        (stage,) = (one for one in self.stages(authentication("other")) if "signing key" in json.dumps(one))
        self.assertEqual((stage["component"], stage["risk"]), ("segmentStore", "disruptive"))

    def test_silent_volume_blocks_only_if_its_pod_responds(self):
        for settings, code in (("WAIT_FOR=\n", 1), ("", 0)):
            self.report(STORE, diskTimeout=True, settings=settings)
            self.assertEqual(self.ask("status").returncode, code)

    def test_local_volume_blocks_if_several_nodes_use_it(self):
        for provisioner, nodes, code in (("k8s.io/minikube-hostpath", 2, 1), ("k8s.io/minikube-hostpath", 1, 0), ("nfs.csi.k8s.io", 2, 0)):
            self.live["PersistentVolumeClaim/pv-tier2"]["metadata"]["annotations"]["volume.kubernetes.io/storage-provisioner"] = provisioner
            for ordinal in range(3):
                pod = self.live[f"{STORE[:-1]}{ordinal}"]
                pod["spec"] = {**pod["spec"], "nodeName": f"node-{ordinal % nodes}"}
            done = self.ask("status")
            self.assertEqual((done.returncode, done.stdout.count("NotShared")), (code, code))

    def test_lost_metadata_blocks_replace(self):
        self.crash(78)
        self.assertIn("MetadataMissing", self.ask("status").stdout)
        self.assertNotIn("--replace", self.ask("status").stdout)
        self.assertEqual(self.ask("plan", "--replace=bk-bookie-1").returncode, 1)
        self.assertEqual(self.ask("plan", "--replace=bk-bookie-1", "--accept=PVG1915=Pod/bk-bookie-1").returncode, 0)

    def test_refused_segment_store_blocks_with_its_message(self):
        self.live[STORE]["status"] = {"containerStatuses": [{
            "name": "pravega-segmentstore", "state": {"terminated": {"exitCode": 65, "reason": "Error", "message": "The count is 12."}}}]}
        self.assertRegex(self.ask("status").stdout, f"Blocked +Pod/{STORE}: IdentityMismatch: The count is 12.")

    def test_failed_patch_blocks_with_its_message(self):
        self.live[STORE]["status"] = {"containerStatuses": [{
            "name": "pravega-segmentstore", "state": {"terminated": {"exitCode": 70, "reason": "Error", "message": "Javassist is missing."}}}]}
        self.assertRegex(self.ask("status").stdout, f"Blocked +Pod/{STORE}: PatchFailed: Javassist is missing.")

    def test_missing_patches_are_reported(self):
        self.report(STORE, patches="agent: runs without the patches epoch-skips,first-chunks\n")
        self.assertRegex(self.ask("status").stdout, f"Pod/{STORE}: PatchesMissing: the agent cannot apply the patches epoch-skips,first-chunks ")

    def test_identity_check_reports_its_wait(self):
        waiting = "identity check: waiting for {} s: no such bucket\n"
        for log, label in ((waiting.format(5), "Progressing"), (waiting.format(75), "Blocked")):
            self.report(STORE, log=log)
            self.assertRegex(self.ask("status").stdout, f"{label} +Pod/{STORE}: .*no such bucket")
        self.report(STORE, log=waiting.format(75) + "identity check: passed in 80000 ms\n")
        self.assertNotIn("no such bucket", self.ask("status").stdout)

    def test_removed_bookies_block_only_with_a_symptom(self):
        metadata = self.live["bk-bookie-0"]["metadata"]
        for ordinal in range(6):
            self.live[ordinal] = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": {"phase": "Bound"},
                                  "metadata": {**metadata, "name": f"ledger-bk-bookie-{ordinal}"}}
        for health, count in (({}, 0), ({"underReplicatedLedgers": 3}, 1), ({"readOnlyBookies": ["a", "b"]}, 1)):
            self.report("bk", "BookieHealth", **health)
            self.assertEqual(self.ask("status").stdout.count("kubectl scale statefulset bk-bookie --replicas=6 -n streams"), count, health)

    def test_ledgers_need_an_ensemble_of_writable_bookies(self):
        for ids, findings in ((["a"], 0), (["a", "b"], 2)):
            self.report("bk", "BookieHealth", readOnlyBookies=ids)
            self.assertEqual(self.ask("status").stdout.count("TooFewWritableBookies"), findings)
        self.live["bookies"] = self.live["report"]
        self.report(STORE, settings="WAIT_FOR=bk-bookie-headless:3181\n-Dbookkeeper.ensemble.size=2\n")
        self.assertEqual(self.ask("status").returncode, 0)

    def test_segment_containers(self):
        for lines, state in (([CHANGES, STARTED], "ready"), ([CHANGES], "not ready"), (["Stopping Container 1.", STOPPED], "ready"),
                             ([CHANGES, "Starting container 1 failed: {}"] * 2, "blocked"), ([STOPPED, CHANGES, STARTED] * 2, "blocked")):
            self.report(STORE, log="".join(f"INFO ZKSegmentContainerMonitor - {line}\n" for line in lines))
            self.assertIn(f"PravegaCluster pv in namespace streams: {state}", self.ask("status").stdout)

    def test_offline_segment_container_blocks(self):
        offline = "INFO DurableLog - DurableLog[1]: Started (OFFLINE).\n"
        retry = "ERROR DurableLog - DurableLog[1] Recovery FAILED.\nio.pravega.segmentstore.storage.DataLogDisabledException: BookKeeperLog is disabled.\n"
        registered = f"INFO ZKSegmentContainerMonitor - {STARTED}\n"
        for log, count in ((retry + offline + registered, 1), (retry, 1), (f"{retry}INFO RecoveryProcessor - RecoveryProcessor[1] Recovery completed.\n{registered}", 0)):
            self.report(STORE, log=log)
            done = self.ask("status")
            self.assertEqual((done.returncode, done.stdout.count("SegmentContainerOffline: segment containers are offline (1)")), (count, count), log)

    def test_two_leaders_block(self):
        for name, code in (("zk-0", 0), ("zk-2", 1)):
            self.report(name, state="serving", leader=True)
            self.live[f"report of {name}"] = self.live.pop("report")
            done = self.ask("status")
            self.assertEqual((done.returncode, done.stdout.count("SeveralLeaders")), (code, code))

    def test_restart_with_exit_code_0_is_reported(self):
        self.live["bk-bookie-1"]["status"]["containerStatuses"] = [
            {"name": "bookie", "restartCount": 7, "ready": True, "state": {"running": {}}, "lastState": {"terminated": {"exitCode": 0, "reason": "Completed"}}}]
        self.assertIn("Restarted: container bookie: restarts: 7", self.ask("status").stdout)

    def test_member_that_cannot_read_its_data_is_never_replaced(self):
        self.crash()
        self.live["zk-1"]["status"] = self.live.pop("bk-bookie-1")["status"]
        self.live["zk-1"]["status"]["containerStatuses"][0]["name"] = "zookeeper"
        self.report("zk-1", log="java.io.IOException: Unreasonable length = 2097200\n")
        self.assertIn("MaxBufferTooLow", self.ask("status").stdout)
        self.assertNotIn("--replace", self.ask("status").stdout)

    def test_rewritten_image_tag_is_no_upgrade(self):
        for pod in (one for one in self.live.values() if one["kind"] == "Pod"):
            pod["spec"] = {**pod["spec"], "containers": [{**one, "image": f"{one['image']}-mirrored"} for one in pod["spec"]["containers"]]}
        self.assertEqual(self.ask("status").stdout.count("PodsReady=True Upgrading=False"), 3)
