"""Runs the action `reconcile` as the operator does, and can kill it after a write."""

import copy

from client import LoopTest
from cluster import ApiError
from cluster.resources import API_VERSIONS, BK, PV, ZK, resource
from sampling import share


class KilledError(Exception):
    pass


class OperatorCase(LoopTest):
    def setUp(self):
        super().setUp()
        self.options = {}
        self.events = []
        self.kill_after = None

    def perform(self, step, key):
        for write in step.get("writes", []):
            self.assertFalse(write["object"]["kind"] in API_VERSIONS and "spec" in write["body"], "the operator has written a spec")
            self.check_claim_deletion(write)
            super().perform({"writes": [write]}, "unused")
            if len(self.writes) == self.kill_after:
                self.progress = {}
                raise KilledError
        self.progress[key] = step.get("progress", "")
        self.events += step.get("events", [])

    def check_claim_deletion(self, write):
        pod = write["object"]["name"].partition("-")[2]
        if write["verb"] == "delete" and write["object"]["kind"] == "PersistentVolumeClaim" and pod.startswith("bk-bookie"):
            is_teardown = "deletionTimestamp" in self.cluster.get(*BK)["metadata"]
            self.assertTrue(is_teardown or {f"{pod}-decommission", f"{pod}-check"} & set(self.cluster.completed_jobs), pod)

    def step(self):
        output = self.answered("reconcile", [], namespace="default", now=self.cluster.now(), **self.options)
        for step in output.get("steps", []):
            try:
                self.perform(step, f"progress/{step['id']}")
            except (KilledError, ApiError):
                step["state"] = "write"
        self.cluster.tick()
        for workload in (one for one in self.cluster.all("StatefulSet") if "deletionTimestamp" not in one["metadata"]):
            down = [pod for pod in self.cluster.pods_of(workload) if "deletionTimestamp" in pod["metadata"]]
            self.assertLessEqual(len(down), max(1, len(self.cluster.pods_of(workload)) - workload["spec"]["replicas"]))
        return output

    def run_until(self, is_reached):
        for _ in range(400):
            if is_reached(steps := self.step().get("steps", [])):
                return steps
        return self.fail(f"the loop does not end: {[step.get('message') for step in steps]}")

    def settle(self):
        return self.run_until(lambda steps: all(step["state"] in ("done", "blocked") and "writes" not in step for step in steps))

    def install(self, *resources):
        for one in resources or (resource(ZK), resource(BK, replicas=5), resource(PV, version="0.12.0")):
            self.cluster.store(one)
        self.settle()
        self.writes = []

    def condition(self, key, name):
        return next(one for one in self.cluster.get(*key)["status"]["conditions"] if one["type"] == name)

    def assert_ready(self, *keys):
        for key in keys or (ZK, BK, PV):
            self.assertEqual(self.condition(key, "Ready")["status"], "True", self.condition(key, "Ready"))
            self.assertEqual(self.cluster.get(*key)["status"]["observedGeneration"], self.cluster.get(*key)["metadata"]["generation"])

    def annotate(self, key, name, value):
        self.cluster.patch(*key, {"metadata": {"annotations": {f"pravegagen.io/{name}": value}}})

    def restarted_pods(self, change):
        before = self.cluster.uids("Pod")
        change()
        self.settle()
        return sorted(name for name, uid in self.cluster.uids("Pod").items() if before.get(name, uid) != uid)

    def with_kills(self, change, check, stride=3):
        """Makes the change once without a failure, and then with the operator killed after some of its writes."""
        start = self.cluster
        kills = [None]
        for self.kill_after in kills:
            self.cluster, self.cluster.completed_jobs, self.progress, self.writes = copy.deepcopy(start), [], {}, []
            change()
            self.settle()
            check()
            if self.kill_after is None:
                kills += share(self.config, range(1, len(self.writes), 1 if self.config.getoption("thorough") else stride))
