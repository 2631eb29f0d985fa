"""Invariant 6: on a cluster that stays broken, a change that cures the fault, or that stops no server, reaches the cluster.

Nobody repairs these faults. The user accepts missing-pods only if the change must stop a server that the cluster cannot spare.
"""

import dataclasses
import random
import re

import convergence
import events
import safety
from cluster.objects import at, is_ready, ordinal, pod_names, server_of
from cluster.pods import PodFault
from cluster.resources import BK, PV, ZK
from cluster.workloads import is_parallel
from safety import ViolationError
from scenarios import DEPLOYMENTS, NO_CHANGE, SECOND_CHANGES, Change, Input, restart, scale
from simulation import create_world
from world import Event, KilledError

STORE, CONTROLLER = "pravega-segmentstore", "pravega-controller"
RESOURCES = {"zookeeper": ZK, "bookie": BK, STORE: PV, CONTROLLER: PV}  # By the name of the server's container.
MIRROR = "mirror.example.com"


@dataclasses.dataclass(frozen=True)
class Cure:
    reason: str  # The state of a pod without the cure.
    text: str  # The rendered manifests contain this text once they have the cure.
    patch: dict


def cures_for(deployment, server):
    """Returns the faults that only a new input cures, by name."""
    def pod(field, value):
        pravega_field = {"tolerations": "PodTolerations", "resources": "Resources", "podTemplate": "PodTemplate"}[field]
        return {"zookeeper": {field: value} if field == "podTemplate" else {"pod": {field: value}}, "bookie": {field: value},
                STORE: {"pravega": {f"segmentStore{pravega_field}": value}}, CONTROLLER: {"pravega": {f"controller{pravega_field}": value}}}[server]

    spec = deployment.specs[RESOURCES[server]]
    bookie_image = at(spec, "image", "imageSpec", "repository") or "pravega/bookkeeper"
    bookie_spec = {"repository": f"{MIRROR}/{bookie_image}", "pullPolicy": "IfNotPresent"}
    has_default_member = "mode=operator" not in deployment.config and "image" not in spec
    member = {"repository": f"{MIRROR}/library/zookeeper", "tag": "3.9.6"} if has_default_member else {"repository": f"{MIRROR}/pravega/zookeeper"}
    image = {ZK: {"image": member}, BK: {"image": {"imageSpec": bookie_spec}},
             PV: {"pravega": {"image": {"repository": f"{MIRROR}/pravega/pravega"}}}}[RESOURCES[server]]
    memory = {"cpu": "2", "memory": "9009Mi"}
    cures = {"scheduling": Cure("Unschedulable", "dedicated", pod("tolerations", [{"key": "dedicated", "operator": "Exists"}])),
             "image": Cure("ImagePullBackOff", MIRROR, image),
             "memory": Cure("CrashLoopBackOff", "9009Mi", pod("resources", {"requests": memory, "limits": memory}))}
    if "mode=operator" not in deployment.config:
        options = {"zookeeper": {"config": {"maxClientCnxns": 4321}}, "bookie": {"options": {"openFileLimit": "4321"}},
                   STORE: {"pravega": {"segmentStoreJVMOptions": ["-Xss4321k"]}}, CONTROLLER: {"pravega": {"controllerjvmOptions": ["-Xss4321k"]}}}
        cures["options"] = Cure("CrashLoopBackOff", "4321", options[server])
        cures["pull Secret"] = Cure("ImagePullBackOff", "new-login", pod("podTemplate", {"spec": {"imagePullSecrets": [{"name": "new-login"}]}}))
    return cures


def workloads_of(world, server):
    return [one for one in world.cluster.workloads() if server_of(one) == server]


def pods_of(world, server):
    return [name for workload in workloads_of(world, server) for name in pod_names(workload)]


def pass_time(world):
    for _ in range(3):
        world.cluster.tick(60)
        world.cluster.settle()


def break_pods(world, server, cure, names):
    """The fault affects every pod of the server that starts from now on. A Job that copies such a pod cannot be scheduled or pulled either."""
    prefix = workloads_of(world, server)[0].name.removesuffix("-a")
    suffix = r"(-[abc])?-\d+" if cure.reason == "CrashLoopBackOff" else "-.*"
    world.cluster.pod_faults.append(PodFault(prefix + suffix, cure.reason, cure.text))
    for name in names:
        if cure.reason == "CrashLoopBackOff":
            world.cluster.fail_pod(name, 0)
        else:
            world.cluster.delete("Pod", name)
    world.log(f"EVENT {', '.join(names)} cannot start: {cure.reason}")
    pass_time(world)


def lose_server(world, name, how):
    """Stops one server for the rest of the seed, whatever its pod template is."""
    if how == "NodeLost":
        world.cluster.lose_node_of(name, 10 ** 9)
    else:
        world.cluster.pod_faults.append(PodFault(name, how))
        world.cluster.delete("Pod", name)
    world.log(f"EVENT Pod/{name} is permanently down: {how}")
    pass_time(world)


def lose_ledger(world):
    bookkeeper = world.cluster.bookkeeper
    bookkeeper.volumes["lost-0@1"], bookkeeper.missing_since["lost-0@1"] = {}, -1000
    bookkeeper.is_discarded = True
    bookkeeper.ledgers.add(frozenset(["lost-0@1"]))
    world.log("EVENT a ledger is permanently under-replicated")


def harmless_changes(deployment):
    """Returns the changes that stop no server. A Deployment starts each new controller before it stops an old one."""
    changes = [NO_CHANGE]
    if BK in deployment.specs and deployment.nodes > 1:
        changes.append(scale(BK, deployment.specs[BK]["replicas"] + 1))
    if PV in deployment.specs:
        changes += [Change(f"set {field} to 4", {PV: {"pravega": {field: 4}}}) for field in ("controllerReplicas", "segmentStoreReplicas")]
    return changes


def rollout_of(server):
    return SECOND_CHANGES[RESOURCES[server]] if server != CONTROLLER else restart("controller")


def run(world):
    while True:
        try:
            return world.driver.run(world)
        except KilledError:
            world.memory = {}


def check_reached(world, lost):
    """Everything matches the input, except the lost pods and the pods that an ordered StatefulSet cannot recreate without them."""
    world.cluster.settle()
    excused = set(lost)
    for workload in (one for one in world.cluster.workloads() if not is_parallel(one)):
        for name in lost & set(pod_names(workload)):
            excused |= {f"{workload.name}-{i}" for i in range(ordinal(name), 9)}
            excused |= {f"StatefulSet/{workload.name}"} if at(workload, "metadata", "annotations", "pravegagen.io/held") else set()
    for problem in convergence.remaining_work(world):
        # The last member of a large ensemble leaves it while it is down.
        members = set(problem.removeprefix("the ZooKeeper members are ").split(", "))
        lacks_only_lost = bool(lost) and members | lost == set(pods_of(world, "zookeeper"))
        if "lost-0" not in problem and not lacks_only_lost and not any(re.search(rf"{name}(?![\w-])", problem) for name in excused):
            raise ViolationError(6, f"the change has not reached the cluster: {problem}")


class Incident:
    def __init__(self, driver, seed):
        self.random = source = random.Random(f"incident {driver.name} {seed}")
        (deployment,) = source.choices(*zip(*(entry for entry in DEPLOYMENTS if driver.accepts(entry[0]))))
        self.world = create_world(driver, deployment, NO_CHANGE, pace=source.choice(("fast", "normal", "slow")), seed=seed)
        self.servers = [server for server, key in RESOURCES.items() if key in deployment.specs]
        self.lost = set()

    def request(self, change):
        world = self.world
        world.change, world.input = change, Input(world.deployment, change)
        world.log(f"EVENT the user requests: {change.name}")
        world.pending += [Event(events.kill, writes=self.random.randint(1, 6))] * self.random.choice((0, 0, 1))

    def lose_one(self, server):
        name = self.random.choice(pods_of(self.world, server))
        lose_server(self.world, name, self.random.choice(("NodeLost", "Unschedulable", "CrashLoopBackOff")))
        self.lost.add(name)

    def accept(self):
        world = self.world
        world.log("EVENT the user accepts missing-pods")
        world.input = Input(world.deployment, world.change)
        world.input.accept, world.accepted_pods, world.idle_pauses = ("missing-pods",), self.lost or {"a ledger"}, 0

    def cure(self):
        """Some or all pods of a server need the new input. Another component can have lost a pod too."""
        world, server = self.world, self.random.choice(self.servers)
        name, cure = self.random.choice(sorted(cures_for(world.deployment, server).items()))
        # A new image reaches both the segment stores and the controllers.
        others = [one for one in self.servers if RESOURCES[one] != RESOURCES[server] and one != CONTROLLER]
        if others and self.random.random() < 0.5:
            self.lose_one(self.random.choice(others))
        pods = pods_of(world, server)
        break_pods(world, server, cure, sorted(self.random.sample(pods, self.random.choice((1, 1, 2, len(pods))))))
        self.request(Change(f"cure {name}", {RESOURCES[server]: cure.patch}))
        outcome = run(world)
        check_reached(world, self.lost)
        if outcome.state != "done" and not self.lost:
            raise ViolationError(6, f"the fault is cured, but the executor is {outcome.state}: {outcome.message}")

    def change_others(self):
        """One server is permanently down, and the change needs no other server of its component."""
        world, server = self.world, self.random.choice([one for one in self.servers if one != CONTROLLER])
        self.lose_one(server)
        rollouts = [rollout_of(other) for other in self.servers if other != server] or [NO_CHANGE]
        self.request(self.random.choice(harmless_changes(world.deployment)) + self.random.choice([NO_CHANGE, *rollouts]))
        outcome = run(world)
        check_reached(world, self.lost)
        self.require_way_out(outcome)

    def change_same(self):
        """The change must stop the other servers of the component, so it needs missing-pods."""
        world, server = self.world, self.random.choice([one for one in self.servers if one != CONTROLLER])
        if server == "bookie" and self.random.random() < 0.3:
            lose_ledger(world)
        else:
            self.lose_one(server)
        running = {world.cluster.get("Pod", name).uid for name in pods_of(world, server) if is_ready(world.cluster.get("Pod", name))}
        self.request(rollout_of(server))
        outcome = run(world)
        if not running <= set(world.cluster.uids("Pod").values()):
            raise ViolationError(2, "a server was stopped without missing-pods")
        self.require_way_out(outcome)

    def require_way_out(self, outcome):
        world = self.world
        if outcome.state == "done" or not re.search("missing-pods|MISSING_PODS", outcome.message):
            raise ViolationError(6, f"the executor is {outcome.state}, and does not name the way out: {outcome.message}")
        self.accept()
        outcome = run(world)
        check_reached(world, self.lost)
        is_ordered = any(not is_parallel(one) and self.lost & set(pod_names(one)[:-1]) for one in world.cluster.workloads())
        if outcome.state != "done" and not (is_ordered and "would not recreate" in outcome.message):
            raise ViolationError(6, f"the executor is {outcome.state} despite missing-pods: {outcome.message}")

    def run(self):
        """Raises ViolationError."""
        self.random.choice((self.cure, self.cure, self.change_others, self.change_same))()
        safety.check_ledgers(self.world.cluster)
        return "the change has reached the cluster"
