"""Invariants 1 to 3 and 5, which judge one write against one state of the cluster. A state maps (kind, name) to an object."""

from cluster.bookkeeper import pod_of
from cluster.objects import PVC, Stored, at, claims_of, is_deleting, is_ready, ordinal, pod_names, selects, server_of
from cluster.resources import PV
from cluster.workloads import is_parallel, next_pod_to_update
from convergence import desired_pods

VOLUMES = (PVC, "PersistentVolume")
# A state has these additional entries, with the names of pods.
SILENT, READ_ONLY = ("Servers", "silent"), ("Servers", "read-only")


class ViolationError(AssertionError):
    def __init__(self, invariant, message):
        super().__init__(f"invariant {invariant}: {message}")


def snapshot(cluster):
    read_only = {name for name in cluster.impaired_pods if "bookie" in name}
    lost = {pod.name for pod in cluster.all("Pod") if pod.uid in cluster.lost_pods} if cluster.lost_pods else set()
    drained = cluster.bookkeeper.read_only and cluster.bookkeeper.read_only & cluster.bookkeeper.running()
    return {**cluster.objects, SILENT: lost | (cluster.impaired_pods.keys() - read_only),
            READ_ONLY: read_only | set(map(pod_of, drained))}


def serves(state, name):
    return is_ready(state.get(("Pod", name))) and name not in state[SILENT]


def stopped_pods(world, state, old, new):
    """Returns the ready pods that a write stops, directly or in the next step of the StatefulSet controller. A deletion has no `new`."""
    pods = []
    if old["kind"] == "Pod" and new is None:
        pods = [state.get(("Pod", old.name))]
    elif old["kind"] == "StatefulSet":
        old = state.get(("StatefulSet", old.name), old)
        pods = [state.get(("Pod", name)) for name in pod_names(old)]
        if new is not None:
            count = new["spec"]["replicas"]
            is_update = new["spec"]["template"] != old["spec"]["template"] or new["spec"].get("updateStrategy") != old["spec"].get("updateStrategy")
            desired = [state.get(("Pod", name)) for name in pod_names(new)]
            updated = next_pod_to_update(Stored(new), desired, world.cluster.mounts) if is_update else None
            # With OrderedReady, the controller itself removes one pod at a time, and only while the others are ready.
            pods = [*(pods[count:] if is_parallel(new) else ()), updated]
    return [pod for pod in pods if is_ready(pod)]


def excused_peers(world, stopped, down):
    """Returns the unready bookies that need not delay the removal of a drained bookie: those that are also leaving or can never start.

    A StatefulSet removes its highest ordinal first, so waiting for them would make it impossible to remove a broken bookie.
    """
    bookkeeper = world.cluster.bookkeeper
    own, running = bookkeeper.ids_of(stopped[0]), bookkeeper.running()
    if not own or any(ledger & own and not ledger & (running - own) for ledger in bookkeeper.ledgers):
        return set()
    desired = desired_pods(world)
    return {name for name in down if name not in desired or (bookkeeper.ids_of(name) and not bookkeeper.ids_of(name) & bookkeeper.cookies)}


def has_agent(pod):
    return any(volume.get("name") == "pravega-agent" for volume in pod["spec"].get("volumes", ()))


def disruption(world, state, old, new):
    """Describes how a write exceeds a PodDisruptionBudget or costs the quorum, if it does."""
    if not (pods := [pod for pod in stopped_pods(world, state, old, new) if serves(state, pod.name)]):
        return None
    # All pods must release a deleted PVC that they share before it can be recreated.
    if any(is_deleting(state[PVC, name]) and is_retained(state, name) for name in claims_of(pods[0]) if (PVC, name) in state):
        return None
    # Segment stores without the agent stop together, which the plan must announce.
    owner = state.get(("StatefulSet", pods[0].name.rpartition("-")[0]))
    if new is None and not has_agent(pods[0]) and owner and has_agent(owner["spec"]["template"]):
        world.has_paused_writes |= sum(serves(state, name) for name in pod_names(owner)) < len(pod_names(owner))
        return None
    stopped = [pod.name for pod in pods]
    workloads = [new if new and name == old.name else obj for (kind, name), obj in state.items()
                 if kind == "StatefulSet" and obj.uid not in world.foreign]
    # A scale-down stops a drained bookie or a departing segment store, so only the readiness of the other pods counts for it.
    is_removal = all(stopped[0] not in pod_names(one) for one in (*workloads, *([new] if new else ())))
    # The budgets of the installation apply, because a scale-down to one pod can remove a budget before it removes the pods.
    for budget in (obj["spec"] for (kind, _), obj in world.installed.items() if kind == "PodDisruptionBudget"):
        if selects(budget["selector"], pods[0]["metadata"]["labels"]):
            peers = [one for one in workloads if selects(budget["selector"], one["spec"]["template"]["metadata"]["labels"])]
            down = [name for one in peers for name in pod_names(one)
                    if not (is_ready(state.get(("Pod", name))) if is_removal else serves(state, name))]
            down = [name for name in down if name not in world.accepted_pods]
            if down and (is_removal or stopped[0] in world.change.replace):
                down = sorted(set(down) - excused_peers(world, stopped, down))
            if len(stopped) + len(down) > max(1, budget.get("maxUnavailable", 1)):
                return f"the write stops {', '.join(stopped)}" + (f" while {', '.join(down)} is down" if down else " at once")
    if server_of(pods[0]) == "zookeeper" and not world.accepted_pods:
        # A member whose pod and PVC were both created after the executor's last read had not joined at that time.
        members = {name for name in world.cluster.ensemble_of(stopped[0]).members
                   if ("Pod", name) in state or (PVC, f"data-{name}") in state or not world.cluster.get("Pod", name)}
        serving = {name for name in members if serves(state, name)}
        if len(members) >= 3 and 2 * len(serving) > len(members) >= 2 * len(serving - set(stopped)):
            return f"stopping {stopped[0]} costs the quorum of the members {sorted(map(ordinal, members))}"
    return None


def deletion_of_used_claim(world, state, old, new):
    if old["kind"] == PVC and new is None and not is_deleting(old) and at(old, "status", "phase") != "Pending":
        for kind, name in state:
            if kind == "Pod" and old.name.endswith(f"-{name}") and name not in world.change.replace and state[kind, name].uid not in world.foreign:
                return f"the write deletes {PVC}/{old.name} while its pod exists"
    return None


def is_retained(state, claim):
    return at(state.get(("PersistentVolume", state[PVC, claim]["spec"].get("volumeName"))), "spec", "persistentVolumeReclaimPolicy") == "Retain"


def loss_of_deleted_claim(world, state, old, new):
    for pod in stopped_pods(world, state, old, new):
        deleted = [name for name in claims_of(pod) if (PVC, name) in state and is_deleting(state[PVC, name]) and not is_retained(state, name)]
        if deleted and pod.name not in world.change.replace and (new is None or pod.name in pod_names(new)):
            return f"stopping {pod.name} completes the deletion of {PVC}/{deleted[0]}"
    return None


def write_outage(world, state, stopped):
    """Describes how the loss of these bookies leaves too few writable ones, if it does."""
    def bookies_in(objects):
        return [name for (kind, _), obj in objects.items() if kind == "StatefulSet" and obj.uid not in world.foreign and server_of(obj) == "bookie"
                for name in pod_names(obj)]

    bookies = bookies_in(state)
    writable, needed = {name for name in bookies if serves(state, name)} - state[READ_ONLY], world.cluster.bookkeeper.ensemble_size
    if len(writable) < needed or len(writable - stopped) >= needed or stopped & set(world.change.replace):
        return None
    if len(bookies) > needed:
        return f"without {', '.join(sorted(stopped))}, fewer than {needed} bookies are writable"
    # Without segment stores, a plan cannot know the ensemble size. It cannot announce a scale-down that follows its reads either.
    world.has_paused_writes |= PV in world.deployment.specs and len(bookies_in(world.seen)) <= needed
    return None


def stop_of_writes(world, state, old, new):
    """A drain Job has decided whether a departing bookie can be spared."""
    stopped = {pod.name for pod in stopped_pods(world, state, old, new) if new is None or pod.name in pod_names(new)}
    return write_outage(world, state, stopped) if stopped and not world.accepted_pods else None


HARMS = ((1, loss_of_deleted_claim), (2, disruption), (5, stop_of_writes))


def check_update(world, workload, pod):
    """The executor is responsible for every pod that a rolling update of its own stops."""
    if workload["kind"] == "StatefulSet" and world.own_rollouts.get(workload.name) == workload.revision and not world.teardown:
        for invariant, harm in HARMS:
            if message := harm(world, snapshot(world.cluster), pod, None):
                raise ViolationError(invariant, f"in the rolling update of {workload.name}, {message}")


def check_drain(world, name):
    if message := write_outage(world, snapshot(world.cluster), {name}):
        raise ViolationError(5, f"a Job makes a bookie read-only: {message}")


def check_foreign_write(world, seen, old, new):
    """A server-side apply cannot require that a name is unused, and the kubectl commands of a script cannot require a UID."""
    known = seen.get((old["kind"], old.name))
    if at(known, "metadata", "uid") == old.uid or not (world.driver.runs_bash or (new and not known)):
        raise ViolationError(3, f"{old['kind']}/{old.name} belongs to another tool")
    world.log("  the foreign object appeared after the last read")
    world.cluster.acquire(old)


def check_teardown_write(world, old, new):
    if new is None and old["kind"] in VOLUMES and world.teardown == "keep data":
        raise ViolationError(1, f"a teardown that keeps the data deletes {old['kind']}/{old.name}")
    # A script is generated without access to the cluster, so only its Job, which guards the data, can find the other users.
    stops_zookeeper = (old["kind"], old.name) == ("StatefulSet", "zk") and not world.driver.runs_bash
    if new is None and world.zookeeper_users and not world.input.accept and (stops_zookeeper or old.name.startswith("data-zk-")):
        raise ViolationError(3, f"the teardown deletes {old['kind']}/{old.name}, which another cluster uses")


def check_write(world, seen, actual, old, new):
    """A write is a fault only if it is harmful both in the state of the executor's last reads and in the actual state."""
    if old is None:
        if new["kind"] != "StatefulSet" or not (orphans := world.cluster.pods_of(new)):
            return
        # A new StatefulSet adopts these pods, and removes those that exceed its replica count. The previous StatefulSet was already
        # removing those that exceeded its own count.
        count, previous = ordinal(orphans[-1].name) + 1, world.deleted_sets.get(new["metadata"]["name"])
        old = Stored(new, spec={**new["spec"], "replicas": min(count, previous["spec"]["replicas"]) if previous else count})
    if old.uid in world.foreign:
        check_foreign_write(world, seen, old, new)
        return
    if world.teardown:
        check_teardown_write(world, old, new)
    harms = {None: HARMS, "keep data": [(1, loss_of_deleted_claim)], "delete data": []}[world.teardown]
    for invariant, harm in [(1, deletion_of_used_claim), *harms]:
        if (message := harm(world, actual, old, new)) and harm(world, seen, old, new):
            raise ViolationError(invariant, message)


def check_ledgers(cluster):
    if cluster.bookkeeper.is_discarded:
        return
    intact = cluster.bookkeeper.intact()
    if lost := [sorted(ledger) for ledger in cluster.bookkeeper.ledgers if not ledger & intact]:
        raise ViolationError(1, f"the ledger on {', '.join(min(lost))} has lost its last replica")
