"""AutoRecovery leaves the bookies only after its own pod has started, and that pod never holds up a change to the servers."""

import contextlib
import itertools
import unittest

import events
import pytest
from cluster.objects import is_ready
from cluster.pods import PodFault
from cluster.resources import BK, PV
from scenario_case import ScenarioCase
from scenarios import BOOKKEEPER, HARDENED, SECOND_CHANGES, Change, with_embedded_recovery
from world import Event, KilledError

pytestmark = pytest.mark.usefixtures("driver")
EMBEDDED = with_embedded_recovery(BOOKKEEPER)
SEPARATE = Change("separate AutoRecovery", {BK: {"options": None}})
POD = "bk-autorecovery-0"
WAIT = "autorecovery|ready: 0 of 1"  # A script names the workload before it waits.


class AutoRecovery(ScenarioCase):
    def is_embedded(self):
        return self.cluster.get("ConfigMap", "bk-bookie")["data"]["BK_autoRecoveryDaemonEnabled"] == "true"

    def pods(self, prefix):
        return {uid for name, uid in self.cluster.uids("Pod").items() if name.startswith(prefix)}

    def test_one_kind_runs_after_every_write(self):
        for writes in itertools.count(1):
            self.start(EMBEDDED, SEPARATE, Event(events.kill, writes=writes))
            with contextlib.suppress(KilledError):
                self.driver.run(self.world)
            self.assertTrue(self.is_embedded() or is_ready(self.cluster.get("Pod", POD)), self.world.writes)
            is_last, self.world.pending, self.world.memory = bool(self.world.pending), [], {}
            self.finish()
            self.assertFalse(self.is_embedded())
            if is_last or self.executor != "next":
                break

    def test_bookies_wait_for_a_pod_that_cannot_start(self):
        self.start(EMBEDDED, SEPARATE)
        bookies = self.pods("bk-bookie")
        self.cluster.pod_faults.append(PodFault(POD, "ImagePullBackOff"))
        for _ in range(2):
            self.assert_blocked(WAIT)
            self.assertEqual((self.is_embedded(), self.pods("bk-bookie")), (True, bookies))
        self.world.input.accept, self.world.memory = ("missing-pods",), {}
        self.driver.run(self.world)
        self.assertEqual((self.is_embedded(), self.pods("bk-bookie") & bookies), (False, set()))

    def test_crashing_pod_delays_no_server(self):
        self.start(HARDENED, SECOND_CHANGES[BK] + SECOND_CHANGES[PV])
        servers = self.pods(("bk-bookie", "pravega-pravega-segment-store"))
        self.cluster.pod_faults.append(PodFault(POD, "CrashLoopBackOff"))
        self.cluster.delete("Pod", POD)
        self.cluster.settle()
        self.assert_blocked(WAIT)
        self.assertFalse(self.pods("") & servers)


class NextTest(AutoRecovery, unittest.TestCase):
    executor = "next"


class ApplyTest(AutoRecovery, unittest.TestCase):
    executor = "apply"


class ScriptTest(AutoRecovery, unittest.TestCase):
    executor = "script"
