"""Two runs of `pravegagen apply`, or a run and a script, change one cluster at the same time. A seed interleaves their requests."""

import concurrent.futures
import random
import threading

import pytest
import safety
from cluster.objects import is_ready, pod_names
from cluster.resources import BK, ZK
from scenarios import BOOKKEEPER, CONFIGURE_ZOOKEEPER, LARGE_ZOOKEEPER, NO_CHANGE, ZOOKEEPER, Input, restart, scale, upgrade

pytestmark = pytest.mark.sampled
CONTESTS = (
    (BOOKKEEPER, upgrade(BK, "4.17.4"), restart("bookie")), (BOOKKEEPER, restart("bookie"), restart("bookie")),
    (BOOKKEEPER, upgrade(BK, "4.17.4"), upgrade(BK, "4.17.4")), (BOOKKEEPER, scale(BK, 4), restart("bookie")),
    (BOOKKEEPER, scale(BK, 4), NO_CHANGE), (BOOKKEEPER, scale(BK, 3), scale(BK, 4)), (BOOKKEEPER, upgrade(BK, "4.17.4"), scale(BK, 4)),
    (ZOOKEEPER, CONFIGURE_ZOOKEEPER, restart("zookeeper")), (LARGE_ZOOKEEPER, scale(ZK, 3), restart("zookeeper")),
)


class Turns:
    """Lets one executor at a time use the cluster. The second one starts after some requests of the first."""

    def __init__(self, cluster, seed):
        self.cluster, self.random, self.changed = cluster, random.Random(seed), threading.Condition()
        self.current, self.active, self.delay = 0, {0, 1}, self.random.randrange(12)

    def take(self, side, chance):
        with self.changed:
            if self.current == side and len(self.active) == 2 and self.delay <= 0 and self.random.random() < chance:
                self.current = 1 - side
                self.changed.notify_all()
            self.changed.wait_for(lambda: self.current == side)

    def leave(self, side):
        with self.changed:
            self.active.discard(side)
            self.current = 1 - side
            self.changed.notify_all()

    def check(self):
        safety.check_ledgers(self.cluster)
        assert all(ensemble.has_quorum() for ensemble in self.cluster.ensembles.values())
        for workload in (one for one in self.cluster.all("StatefulSet") if "bookie" in one.name):
            down = [name for name in pod_names(workload) if not is_ready(self.cluster.get("Pod", name))]
            assert len(down) <= 1


class Side:
    """The cluster as one executor sees it."""

    def __init__(self, turns, side):
        self.turns, self.side = turns, side

    def __getattr__(self, name):
        return getattr(self.turns.cluster, name)

    def read(self, request):
        self.turns.take(self.side, 0.15)
        return self.turns.cluster.read(request)

    def write(self, request):
        self.turns.delay -= 1
        self.turns.take(self.side, 0.6)
        result = self.turns.cluster.write(request)
        self.turns.check()
        return result

    def pause(self, seconds):
        self.turns.cluster.tick(max(seconds, 10))
        self.turns.check()
        self.turns.take(self.side, 0.8)


def pytest_generate_tests(metafunc):
    metafunc.parametrize("seed", metafunc.config.getoption("seeds") or range(4 * len(CONTESTS)))


def test_at_most_one_bookie_stops(executors, seed):
    driver, (deployment, *changes) = executors["script"], CONTESTS[seed % len(CONTESTS)]
    turns = Turns(driver.installed_cluster(deployment), seed)

    def run(side):
        try:
            turns.take(side, 0)
            with driver.connect(Side(turns, side)) as gateway:
                given = Input(deployment, changes[side])
                if side == 0 or seed % 2:
                    return driver.command(gateway, given, "apply", "--yes", "--timeout=15m")[0]
                return driver.write_script(gateway, given)[0] or gateway.run(["bash", "plan.sh"])[0]
        finally:
            turns.leave(side)

    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        assert set(pool.map(run, (0, 1))) <= {0, 1, 5}
    # Two inputs with different counts can leave a bookie half removed, which the next plan must resolve.
    turns.cluster.settle()
    with driver.connect(Side(turns, turns.current)) as gateway:
        code, _, errors = driver.command(gateway, Input(deployment, changes[0]), "apply", "--yes")
    assert code == 0, errors
    assert all(map(is_ready, turns.cluster.all("Pod")))
