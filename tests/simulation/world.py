"""Stands between an executor and the cluster: it injects events, lets time pass, checks every write and records the trace."""

import dataclasses
import random
import re
from collections.abc import Callable

import safety
from cluster import ApiError
from cluster.objects import PVC, at, is_deleting, pod_names
from scenarios import Input

MAX_STEPS = 900


class KilledError(Exception):
    pass


@dataclasses.dataclass
class Event:
    """An event happens after the given numbers of matching writes, then of moments, and then of reads or one more moment.

    The moments are the start of a write, its end, and each tick of the controllers.
    """

    action: Callable
    pattern: str = ""  # A regular expression for the write's line in the trace.
    writes: int = 1
    moments: int = 0
    reads: int = 0


def describe(request, old, new):
    line = f"{request['verb']} {request['object']['kind']}/{request['object']['name']}"
    if not old or not new:
        return line
    if at(old, "spec", "replicas") != at(new, "spec", "replicas"):
        line += f" replicas={new['spec']['replicas']}"
    if at(old, "spec", "template") != at(new, "spec", "template"):
        line += " template"
    before, after = (obj["metadata"].get("annotations", {}) for obj in (old, new))
    return line + "".join(f" {'+' if key in after else '-'}{key}" for key in {**before, **after} if before.get(key) != after.get(key))


def is_record(request):
    annotations = request["verb"] == "patch" and isinstance(request["body"], dict) and at(request["body"], "metadata", "annotations")
    return bool(annotations) and all(key.startswith(("pravegagen.io/record", "pravegagen.io/stopping")) for key in annotations)


class World:
    """The pace is the speed of the controllers.

    fast     They finish their work after each write.
    normal   They finish their work when the executor waits.
    slow     They move one step when the executor waits, and sometimes between two requests.
    """

    def __init__(self, driver, deployment, change, cluster, events=(), pace="normal", seed=0):
        self.driver, self.change, self.cluster, self.pending, self.pace = driver, change, cluster, list(events), pace
        self.random = random.Random(f"events {seed}")
        self.old_input, self.input = Input(deployment), Input(deployment, change)
        self.installed = dict(cluster.objects)
        self.trace, self.writes, self.last_written = [], [], ""
        self.deployment, self.stopped_by_others = deployment, set()
        self.obstacles = []  # The foreign objects that may block an executor.
        self.zookeeper_users = []  # The objects of other clusters that use our ZooKeeper.
        self.teardown = None  # During a teardown, "keep data" or "delete data".
        self.deleted_sets = {}  # The state of each StatefulSet when the executor deleted it.
        self.has_webhook = self.must_kill = False
        self.event_count = self.steps = self.idle_pauses = 0
        self.memory = {}  # The progress that the executor loses when it is killed.
        self.known_reads = []
        self.environment = {}  # Additional variables for `apply` and scripts.
        self.own_rollouts = {}  # The revision of each StatefulSet whose rolling update the executor has started.
        self.has_paused_writes = False  # A step has stopped writes because the cluster has no spare server.
        self.deleted_claims = None  # The pod whose PVCs someone has deleted.
        self.accepted_pods = set()  # The pods that were down when the user accepted missing-pods.
        self.start_reading()
        cluster.log = lambda line: self.log(f"  {line}")
        cluster.before_update = lambda workload, pod: safety.check_update(self, workload, pod)
        cluster.before_drain = lambda name: safety.check_drain(self, name)

    def __getattr__(self, name):
        return getattr(self.cluster, name)

    def log(self, line):
        self.trace.append((int(self.cluster.seconds), line))

    def start_reading(self):
        """The executor is responsible for everything that happened before the first read after its latest write or pause."""
        self.seen, self.seen_events, self.is_reading = safety.snapshot(self.cluster), self.event_count, True

    def check_announcement(self, is_announced):
        if self.has_paused_writes and not is_announced:
            raise safety.ViolationError(5, "a stage pauses writes, but its plan does not say so")
        self.has_paused_writes = False

    def desired_pods(self):
        return {name for workload in self.cluster.all("StatefulSet") for name in pod_names(workload)}

    def fire(self, event):
        self.pending.remove(event)
        # A StatefulSet that someone creates also stops the orphaned pods above its count.
        orphans = {pod.name for pod in self.cluster.all("Pod") if not pod["metadata"].get("ownerReferences")}
        before = self.desired_pods()
        if line := event.action(self, self.random):
            self.event_count += 1
            self.idle_pauses = 0
            before |= {name for name in orphans if self.cluster.get("StatefulSet", name.rpartition("-")[0])}
            self.stopped_by_others |= before - self.desired_pods()
            self.log(f"EVENT {line}")
        if self.must_kill:
            self.must_kill = False
            raise KilledError

    def pass_moment(self):
        for event in [one for one in self.pending if one.writes <= 0]:
            event.moments -= 1
            if event.moments < -1 or (event.moments < 0 and not event.reads):
                self.fire(event)

    def run_controllers(self, ticks, seconds):
        """Returns whether the cluster changed."""
        version, events = self.cluster.version, self.event_count
        for _ in range(ticks):
            is_deleting_claim = any(kind == PVC and is_deleting(obj) for (kind, _), obj in self.cluster.objects.items())
            is_busy = self.cluster.tick(seconds)
            if is_deleting_claim:
                safety.check_ledgers(self.cluster)
            self.pass_moment()
            if not is_busy or (self.event_count != events and self.random.random() < 0.5):
                break
        return self.cluster.version != version

    def count_step(self):
        self.steps += 1
        if self.steps > MAX_STEPS:
            raise safety.ViolationError(4, "the executor neither finishes nor reports that it is blocked")

    def pause(self, seconds=0):
        self.count_step()
        # An idle cluster changes only when a pod recovers, so the clock skips ahead.
        recovery = min(self.cluster.recovery_times(), default=float("inf")) - self.cluster.seconds
        self.cluster.seconds += max(int(seconds), min(recovery, 130 * self.idle_pauses ** 2, 1200))
        self.idle_pauses = 0 if self.run_controllers(1 if self.pace == "slow" else 20, 5) else self.idle_pauses + 1
        if self.idle_pauses > 12:
            raise safety.ViolationError(4, "the executor waits for hours without reporting that it is blocked")
        self.start_reading()
        self.is_reading = False

    def read(self, request):
        for event in [one for one in self.pending if one.moments < 0]:
            event.reads -= 1
            if event.reads <= 0:
                self.fire(event)
        if self.pace == "slow" and self.random.random() < 0.04:
            self.run_controllers(1, 1)
        if not self.is_reading:
            self.start_reading()
        answer = self.cluster.read(request)
        if not request.keys() & {"dryRun", "query"}:
            self.seen.pop((request["kind"], request.get("name")), None)
            self.seen.update({(obj["kind"], obj.name): obj for obj in answer.get("items", [answer]) if "metadata" in obj})
        return answer

    def write(self, request):
        if request.get("dryRun") or request.get("subresource") == "status":
            return self.cluster.write(request)
        self.count_step()
        # The records on PVCs change no server, so the events are spread over the other writes.
        events, has_moments = self.event_count, not is_record(request)
        if has_moments:
            self.pass_moment()
        if self.event_count != events:
            self.run_controllers(self.random.randrange(3), 1)
        key = request["object"]["kind"], request["object"]["name"]
        actual, old = safety.snapshot(self.cluster), self.cluster.get(*key)
        self.is_reading = False
        try:
            result = self.cluster.write(request)
        except ApiError as error:
            if error.code != 404 or request["verb"] != "delete":
                self.log(f"{describe(request, None, None)} is rejected: {error}")
            raise
        if self.cluster.get(*key) is old and request["verb"] != "exec":
            return result
        new = None if request["verb"] == "delete" and request["propagationPolicy"] != "Orphan" else result
        if is_record(request) and key[0] == "Pod":
            return result
        self.writes.append(describe(request, old, new))
        self.log(self.writes[-1])
        safety.check_write(self, self.seen, actual, old, new)
        if new and key[0] == "StatefulSet" and at(old or self.deleted_sets.get(key[1]), "spec", "template") != new["spec"]["template"]:
            self.own_rollouts[key[1]] = new.revision
        if request["verb"] == "delete" and key[0] == "StatefulSet":
            self.deleted_sets[key[1]] = old
        # The executor knows the result of its own write.
        self.seen.pop(key, None)
        self.seen.update({key: self.cluster.objects[key]} if key in self.cluster.objects else {})
        if not has_moments:
            return result
        self.last_written, self.idle_pauses = key[1], 0
        for event in self.pending:
            event.writes -= bool(re.search(event.pattern, self.writes[-1]))
        self.pass_moment()
        if self.pace == "fast":
            self.run_controllers(20, 1)
        return result
