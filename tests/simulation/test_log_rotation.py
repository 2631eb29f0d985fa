"""An error that disappears from the log of a segment store does not end a wait, and a healthy store with a rotated log only delays a plan."""

import unittest
from unittest import mock

import pytest
from cluster import ApiError, queries
from scenario_case import ScenarioCase
from scenarios import HARDENED, Input
from test_snapshots import AZURE, CONFIGURE, FAILED, KEY, STORES, saved

pytestmark = pytest.mark.usefixtures("driver")
REPORT = "INFO ZKSegmentContainerMonitor - Container Changes: Desired = [0, 1], Current = [0, 1], PendingTasks = []\n"
OFFLINE = "ERROR DurableLog - DurableLog[1] Recovery FAILED.\nio.pravega.segmentstore.storage.DataLogDisabledException: disabled\n"
RECOVERED = "INFO RecoveryProcessor - RecoveryProcessor[1] Recovery completed.\n"
FORBIDDEN = ApiError(403, "pods/log is forbidden")
ANNOTATION = "pravegagen.io/failed-snapshots"


def timeline(*phases):
    """Returns a log that has each text for a minute from its first read, and then keeps the last one. The simulated clock skips ahead."""
    remaining, began = list(phases), []

    def log(now):
        if began and now - began[0] >= 60 and len(remaining) > 1:
            remaining.pop(0)
            began.clear()
        began.append(now)
        return remaining[0]

    return log


class Rotation(ScenarioCase):
    def start_with_logs(self, deployment, logs):
        """`logs` has a function of the time for some ordinals. The other pods and all replacements are healthy."""
        self.start(deployment, CONFIGURE)
        self.world.input = Input(deployment, CONFIGURE)
        self.pods = self.store_pods()
        by_uid = {self.pods[f"{STORES}-{ordinal}"]: log for ordinal, log in logs.items()}
        healthy = queries.store_log

        def store_log(cluster, pod, seconds):
            log = by_uid[pod.uid](cluster.seconds) if pod.uid in by_uid else healthy(cluster, pod, seconds)
            if isinstance(log, ApiError):
                raise log
            return log

        self.enterContext(mock.patch.object(queries, "store_log", store_log))

    def store_pods(self):
        return {name: uid for name, uid in self.cluster.uids("Pod").items() if name.startswith(STORES)}

    def assert_held(self, pattern=KEY):
        self.assert_blocked(pattern)
        self.assertEqual(self.store_pods(), self.pods)

    def assert_restarted(self):
        outcome = self.driver.run(self.world)
        self.assertEqual(outcome.state, "done", outcome.message)
        self.assertFalse(self.store_pods().items() & self.pods.items())

    def test_failed_snapshot_outlasts_the_log_and_the_run(self):
        self.start_with_logs(AZURE, {2: timeline(REPORT + FAILED, "", REPORT)})
        self.assert_held()
        self.world.memory = {}
        self.assert_held()
        self.world.input.accept = (KEY,)
        self.assert_restarted()

    def test_saved_snapshot_removes_the_record(self):
        self.start_with_logs(AZURE, {2: timeline(REPORT + FAILED, "", REPORT + saved(1)), 1: timeline(REPORT + FAILED)})
        self.assert_held()
        recorded = [name for name in self.pods if ANNOTATION in self.cluster.get("Pod", name)["metadata"].get("annotations", {})]
        self.assertEqual(recorded, [f"{STORES}-1"])

    def test_saved_snapshot_after_a_rotation_ends_the_wait(self):
        self.start_with_logs(AZURE, {0: timeline(REPORT + FAILED, "", saved(1))})
        self.assert_restarted()

    def test_snapshot_fails_after_an_empty_first_read(self):
        self.start_with_logs(AZURE, {2: timeline("", "", FAILED)})
        self.assert_held(f"The snapshots of {STORES}-2 fail")

    def test_forbidden_log_does_not_clear_a_failed_snapshot(self):
        self.start_with_logs(AZURE, {0: timeline(REPORT + FAILED, FORBIDDEN), 1: timeline(FORBIDDEN)})
        self.assert_held()

    def test_snapshots_are_unknown_without_any_report(self):
        self.start_with_logs(AZURE, {0: timeline("")})
        self.assert_held(f"has not listed its containers.*{KEY}")

    def test_reports_need_not_be_visible_at_the_same_time(self):
        self.start_with_logs(AZURE, {0: timeline(REPORT, ""), 1: timeline("", REPORT, ""), 2: timeline("", "", REPORT, "")})
        self.assert_restarted()

    def test_offline_containers_outlast_the_log(self):
        self.start_with_logs(HARDENED, {ordinal: timeline(REPORT + OFFLINE, "", REPORT) for ordinal in (0, 1)})
        self.assert_held("offline")

    def test_containers_are_offline_after_an_empty_first_read(self):
        self.start_with_logs(HARDENED, {ordinal: timeline("", OFFLINE) for ordinal in (0, 1)})
        self.assert_held("offline")

    def test_forbidden_log_does_not_hide_offline_containers(self):
        self.start_with_logs(HARDENED, {0: timeline(OFFLINE), 1: timeline(OFFLINE), 2: timeline(FORBIDDEN)})
        self.assert_held("offline")

    def test_recovery_after_a_rotation_ends_the_wait(self):
        self.start_with_logs(HARDENED, {ordinal: timeline(REPORT + OFFLINE, "", RECOVERED) for ordinal in (0, 1)})
        self.assert_restarted()

    def test_logs_without_reports_only_delay_the_plan(self):
        self.start_with_logs(HARDENED, {})
        self.cluster.hides_logs = True
        self.assert_restarted()


class NextTest(Rotation, unittest.TestCase):
    executor = "next"


class ApplyTest(Rotation, unittest.TestCase):
    executor = "apply"


class ScriptTest(Rotation, unittest.TestCase):
    executor = "script"


class ReconcileTest(Rotation, unittest.TestCase):
    executor = "reconcile"
