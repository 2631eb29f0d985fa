"""Segment stores without the agent restart together, so that no segment container moves to one of them."""

import copy
import re

import pytest
from cluster.resources import PV
from scenarios import HARDENED
from simulation import format_trace
from test_retained_volumes import VolumeCase, long_term
from world import Event, World

pytestmark = pytest.mark.usefixtures("driver")
STORES = "pravega-pravega-segment-store"
THREE_STORES = {PV: {"pravega": {"segmentStoreReplicas": 3}}}


class JointRestart(VolumeCase):
    def install_without_agent(self, patch: dict) -> None:
        self.start(HARDENED)
        self.finish(patch)
        volumes = copy.deepcopy(self.cluster.get("StatefulSet", STORES)["spec"]["template"]["spec"]["volumes"])
        self.cluster.patch("StatefulSet", STORES, {"spec": {"template": {"spec": {"volumes": [one for one in volumes if one["name"] != "pravega-agent"]}}}})
        self.cluster.settle()

    def update(self, patch: dict) -> list[bool]:
        """The first new store is slow to start. Returns whether each later deletion has waited for it."""
        def delay(world: World, _: object) -> None:
            world.cluster.settle()
            world.cluster.fail_pod(world.writes[-1].rpartition("Pod/")[2], 100)

        self.finish(patch, Event(delay, f"delete Pod/{STORES}"))
        first, *later = map(int, re.findall(rf"(\d+)s delete Pod/{STORES}", format_trace(self.world)))
        return [second - first > 100 for second in later]

    def test_stores_stop_together(self) -> None:
        self.install_without_agent(THREE_STORES)
        self.assertEqual(self.update(THREE_STORES), [False, False])

    def test_next_plan_stops_the_remaining_stores_together(self) -> None:
        self.install_without_agent(THREE_STORES)
        self.interrupt(THREE_STORES, f"delete Pod/{STORES}")
        self.assertEqual(self.update(THREE_STORES), [False])

    def test_stores_with_a_storage_plugin_stop_one_at_a_time(self) -> None:
        plugin = {PV: {"pravega": {**THREE_STORES[PV]["pravega"], **long_term(custom={"env": {"TIER2_STORAGE": "TAPE"}})[PV]["pravega"]}}}
        self.install_without_agent(plugin)
        self.assertEqual(self.update(plugin), [True, True])


class ScriptJointRestart(JointRestart):
    executor = "script"
