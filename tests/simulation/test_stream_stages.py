"""Plans run the streams Job last, and repeat it until it has succeeded."""

import unittest

import events
import pytest
from cluster.resources import PV
from scenario_case import ScenarioCase
from scenarios import HARDENED, Change, Input, restart
from world import Event, KilledError

pytestmark = pytest.mark.usefixtures("driver")
JOB, RECORD = "pravega-streams", "pravega-pravega-streams"


def declare(**retention: str) -> Change:
    return Change("declare a stream", {PV: {"scopes": [{"name": "orders", "streams": [{"name": "events", "retention": retention}]}]}})


class StreamStages(ScenarioCase):
    def continue_with(self, change: Change) -> None:
        self.world.input = Input(HARDENED, change)
        self.world.writes.clear()

    def test_job_runs_once_for_each_change(self) -> None:
        self.start(HARDENED, declare(time="7d"))
        self.finish()
        self.assertEqual((self.cluster.completed_jobs.count(JOB), self.cluster.get("Job", JOB)), (1, None))
        self.assertEqual(self.writes("Pod/") + self.writes("StatefulSet/") + self.writes("Deployment/"), [])
        for change, runs in ((declare(time="7d") + restart("controller"), 1), (declare(time="30d"), 2), (Change("remove the scopes"), 2)):
            self.continue_with(change)
            self.finish()
            self.assertEqual(self.cluster.completed_jobs.count(JOB), runs)
        self.assertIsNone(self.cluster.get("ConfigMap", RECORD))

    def test_shorter_retention_needs_an_acknowledgment(self) -> None:
        self.start(HARDENED, declare(time="7d"))
        self.finish()
        self.continue_with(declare(time="1d"))
        outcome = self.driver.run(self.world)
        self.assertEqual(outcome.state, "rejected")
        self.assertIn("from 7d to 1d", outcome.message)
        self.assertEqual(self.writes("Job/"), [])
        self.continue_with(declare(time="1d", acknowledgeDataLoss="7d to 1d"))
        self.finish()
        self.assertEqual(self.cluster.completed_jobs.count(JOB), 2)

    def test_revert_after_a_failure_runs_the_job_again(self) -> None:
        self.start(HARDENED, declare(time="7d"))
        self.finish()
        self.continue_with(declare(time="30d"))
        self.cluster.failing_jobs = ("streams",)
        self.assert_blocked(JOB)
        self.cluster.failing_jobs = ()
        self.continue_with(declare(time="7d"))
        self.finish()
        self.assertEqual((self.cluster.completed_jobs.count(JOB), self.cluster.get("Job", JOB)), (2, None))

    def test_interrupted_stage_is_completed(self) -> None:
        for write in (f"apply Job/{JOB}", f"apply ConfigMap/{RECORD}"):
            self.start(HARDENED, declare(time="7d"), Event(events.kill, write, moments=1))
            self.finish()
            self.assertIn(JOB, self.cluster.completed_jobs)
            self.assertIsNone(self.cluster.get("Job", JOB))

    def test_job_of_another_input_is_not_resumed(self) -> None:
        self.start(HARDENED, declare(time="7d"), Event(events.kill, f"apply Job/{JOB}", moments=1))
        with pytest.raises(KilledError):
            self.driver.run(self.world)
        self.world.memory = {}
        first = self.cluster.get("Job", JOB)
        self.continue_with(declare(time="30d"))
        self.finish()
        self.assertIsNotNone(first)
        self.assertEqual(len(self.writes(f"apply Job/{JOB}")), 1)

    def test_surplus_config_maps_are_deleted(self) -> None:
        self.start(HARDENED, Change("declare many streams", {PV: {"scopes": [{"name": "orders", "streams": [{"name": f"s{i}"} for i in range(1100)]}]}}))
        self.finish()
        self.assertIsNotNone(self.cluster.get("ConfigMap", f"{RECORD}-2"))
        self.continue_with(declare(time="7d"))
        self.finish()
        self.assertIsNone(self.cluster.get("ConfigMap", f"{RECORD}-2"))


class ScriptStreamStages(StreamStages, unittest.TestCase):
    executor = "script"


class ApplyStreamStages(StreamStages, unittest.TestCase):
    executor = "apply"

    def test_teardown_deletes_a_failed_job(self) -> None:
        self.start(HARDENED, declare(time="7d"))
        self.cluster.failing_jobs = ("streams",)
        self.assert_blocked(JOB)
        self.assertEqual(self.driver.tear_down(self.world, False).state, "done")
        self.assertIsNone(self.cluster.get("Job", JOB))

    def test_abandoned_teardown_leaves_no_job(self) -> None:
        for continues_with_apply in (True, False):
            self.start(HARDENED, Change("keep the cluster"))
            self.cluster.failing_jobs = ("metadata-removal",)
            self.assertEqual(self.driver.tear_down(self.world, True).state, "blocked")
            self.assertIsNotNone(self.cluster.get("Job", "pravega-metadata-removal"))
            self.assertIsNone(self.cluster.get("ConfigMap", "pravega-pravega-controller"))
            outcome = self.driver.run(self.world) if continues_with_apply else self.driver.tear_down(self.world, False)
            self.assertEqual((outcome.state, self.cluster.get("Job", "pravega-metadata-removal")), ("done", None))


class ReconcileStreamStages(StreamStages, unittest.TestCase):
    executor = "reconcile"
