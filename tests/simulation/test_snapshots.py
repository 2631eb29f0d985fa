"""With Azure, no executor stops or moves a segment container whose snapshots fail."""

import unittest
from unittest import mock

import pytest
from cluster import ApiError, queries
from cluster.objects import merged
from cluster.resources import PV
from scenario_case import ScenarioCase
from scenarios import HARDENED, NO_CHANGE, Change, Deployment, Input, restart

pytestmark = pytest.mark.usefixtures("driver")
STORES = "pravega-pravega-segment-store"
KEY = f"PVG1925=StatefulSet/{STORES}"
STORAGE = {"filesystem": None, "azure": {"container": "streams", "endpoint": "https://account.blob.core.windows.net", "credentialsSecret": "azure"}}
AZURE = Deployment("Azure", merged(HARDENED.specs, {PV: {"version": "0.13.0", "pravega": {"longtermStorage": STORAGE}}}))
FAILED = "ERROR i.p.s.s.c.SystemJournal - SystemJournal[1] Error while creating snapshot\n"
CONFIGURE = Change("change an option", {PV: {"pravega": {"options": {"writer.flush.threshold.milliseconds": "20000"}}}})


def saved(container):
    return f"INFO i.p.s.s.c.SystemJournal - SystemJournal[{container}] Snapshot info saved.SnapshotInfo(snapshotId=7, epoch=1)\n"


def stores(count):
    return Change(f"scale to {count} segment stores", {PV: {"pravega": {"segmentStoreReplicas": count}}})


class Snapshots(ScenarioCase):
    def start_with_log(self, change, log, *accepted):
        """The first segment store has these additional lines, or this error."""
        self.start(AZURE, change)
        self.world.input = Input(AZURE, change)
        self.world.input.accept = accepted
        self.pods = self.store_pods()
        healthy = queries.store_log

        def store_log(cluster, pod, seconds):
            if pod.name == f"{STORES}-0" and isinstance(log, ApiError):
                raise log
            return healthy(cluster, pod, seconds) + (log if pod.name == f"{STORES}-0" else "")

        self.enterContext(mock.patch.object(queries, "store_log", store_log))

    def store_pods(self):
        return {name: uid for name, uid in self.cluster.uids("Pod").items() if name.startswith(STORES)}

    def assert_held(self):
        self.assert_blocked(KEY)
        self.assertEqual(self.store_pods(), self.pods)

    def assert_restarted(self):
        self.assertEqual(self.driver.run(self.world).state, "done")
        self.assertFalse(self.store_pods().items() & self.pods.items())

    def test_update_waits_even_with_missing_pods(self):
        self.start_with_log(CONFIGURE, FAILED + saved(10), "missing-pods")
        self.assert_held()

    def test_restart_waits(self):
        self.start_with_log(restart("segment-store"), FAILED)
        self.assert_held()

    def test_scale_up_waits(self):
        self.start_with_log(stores(4), FAILED)
        self.assert_held()

    def test_scale_down_waits(self):
        self.start_with_log(stores(2), FAILED)
        self.assert_held()

    def test_unreadable_log_waits(self):
        self.start_with_log(CONFIGURE, ApiError(500, "error dialing backend"), "missing-pods")
        self.assert_held()

    def test_later_snapshot_ends_the_wait(self):
        self.start_with_log(CONFIGURE, FAILED + saved(1))
        self.assert_restarted()

    def test_forbidden_log_needs_no_flag(self):
        self.start_with_log(CONFIGURE, ApiError(403, "pods/log is forbidden"))
        self.assert_restarted()

    def test_acknowledgment_ends_the_wait(self):
        self.start_with_log(CONFIGURE, FAILED, KEY)
        self.assert_restarted()


class NextTest(Snapshots, unittest.TestCase):
    executor = "next"


class CommandSnapshots(Snapshots):
    """The action `next` has no teardown."""

    def test_teardown_waits(self):
        self.start_with_log(NO_CHANGE, FAILED)
        self.assertNotEqual(self.driver.tear_down(self.world, False).state, "done")
        self.assertEqual(self.store_pods(), self.pods)


class ApplyTest(CommandSnapshots, unittest.TestCase):
    executor = "apply"


class ScriptTest(CommandSnapshots, unittest.TestCase):
    executor = "script"
