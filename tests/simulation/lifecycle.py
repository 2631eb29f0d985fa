"""Extends a seed with foreign objects and faults of the servers, and then with a second change, or a teardown and a recreation.

All choices come from a separate random stream, so the seed keeps its change and its faults.
"""

import contextlib
import random
import re

import bystanders
import convergence
import events
import safety
from cluster.objects import PVC, at, is_deleting, merged
from cluster.resources import BK, PV, ZK
from scenarios import ALL_KINDS, HARDENED, NO_CHANGE, SECOND_CHANGES, Change, Input, replace, scale, upgrade
from simulation import converge, repair, world_of_seed
from world import Event, KilledError

FOREIGN_OBJECTS = (bystanders.add_copies, bystanders.add_copies, bystanders.add_claim, bystanders.add_namesake, bystanders.add_namesake)
TEARDOWN_SHARE = 0.25
SECOND_CHANGE_SHARE = 0.3


class AbandonedError(Exception):
    pass


def abandon(world, _random=None):
    world.log("EVENT the user abandons the change")
    raise AbandonedError


def check_torn_down(world, delete_data):
    rendered = {(obj["kind"], obj["metadata"]["name"]) for obj in world.driver.render(world.input)}
    for (kind, name), obj in world.cluster.objects.items():
        must_be_deleted = delete_data if kind in safety.VOLUMES else kind == "Pod" or (kind, name) in rendered
        # The garbage collector cannot delete a cluster-scoped object with a custom resource, and the operator keeps another tool's objects.
        is_kept = world.driver.name == "reconcile" and not delete_data and "namespace" not in obj["metadata"]
        is_kept |= world.driver.name == "reconcile" and list(world.cluster.applied.get(obj.uid, ())) == ["gitops"]
        is_kept |= kind == "Certificate" and obj.get("spec", {}).get("isCA", False) and not delete_data  # Clients trust it.
        # The PVCs could now belong to the foreign StatefulSet that has taken the name of ours.
        is_kept |= kind == PVC and any(one["kind"] == "StatefulSet" and f"-{one.name}-" in name for one in world.obstacles)
        if must_be_deleted and not is_kept and obj.uid not in world.cluster.foreign | world.acquired:
            raise safety.ViolationError(4, f"the teardown is done, but {kind}/{name} remains")


def rejection_cause(world, outcome):
    """Returns why a teardown that keeps the data must leave the cluster running, if the cluster shows that reason."""
    claims = bystanders.own(world, PVC)
    if "PVG1921" in outcome.details and any(map(is_deleting, claims)):
        return "the teardown would complete the deletion of PVCs"
    added, bookies = (sum(claim.name.startswith(prefix) for claim in claims) for prefix in ("ledger-1-", "journal-"))
    has_retired = any(at(claim, "metadata", "annotations", "pravegagen.io/decommissioned") for claim in claims)
    if "PVG1923" in outcome.details and (has_retired or 0 < added < bookies):
        return "the cluster could not start after the teardown"
    return None


def tear_down(world, delete_data):
    """Repeats the teardown until it is done, or returns why it is rightly rejected. The other users leave only after it has been blocked."""
    while True:
        try:
            outcome = world.driver.tear_down(world, delete_data)
        except KilledError:
            world.memory = {}
            continue
        if outcome.state == "done":
            safety.check_ledgers(world.cluster)
            check_torn_down(world, delete_data)
            return None
        if not delete_data and (cause := rejection_cause(world, outcome)):
            return cause
        if not world.obstacles and not world.zookeeper_users:
            raise safety.ViolationError(4, f"the teardown is {outcome.state} without a cause: {outcome.message}")
        world.obstacles, world.zookeeper_users = world.obstacles + world.zookeeper_users, []
        repair(world)


def resolve_doubts(world, delete_data):
    """After a teardown, the user deletes or labels the PVCs whose owner was unclear."""
    bystanders.remove_obstacles(world)
    for claim in bystanders.own(world, PVC):
        is_acquired = claim.uid in world.cluster.acquired
        is_of_removed_member = claim.name.startswith("data-zk") and claim.name.removeprefix("data-") not in convergence.desired_pods(world)
        if delete_data or (is_acquired and is_of_removed_member):
            world.cluster.remove(claim)
        elif is_acquired:
            world.cluster.patch(PVC, claim.name, {"metadata": {"labels": {"app.kubernetes.io/managed-by": "pravegagen"}}})


def harmful_changes(world):
    """Returns changes to the input that the retained volumes do not permit."""
    specs, changes = merged(world.deployment.specs, world.input.change.patch), []
    if ZK in specs:
        changes.append(scale(ZK, 1))
    if BK in specs:
        changes.append(Change("move the journal", {BK: {"options": {"journalDirectories": "/bk/journal/other"}}}))
        changes += [scale(BK, specs[BK]["replicas"] - 1)] * (specs[BK]["replicas"] > 3)
    if PV in specs:
        counts = {"controller.container.count": "24", "pravegaservice.container.count": "24"}
        changes += [Change("downgrade Pravega", {PV: {"version": "0.11.0"}}), Change("add containers", {PV: {"pravega": {"options": counts}}})]
    return changes


def has_record(world, key):
    prefix, suffix = {ZK: ("data-", ""), BK: ("journal-", ""), PV: ("", "-segment-store")}[key]
    return any(claim.name.startswith(prefix) and at(claim, "metadata", "annotations", f"pravegagen.io/record{suffix}")
               for claim in bystanders.own(world, PVC))


def check_blocked_recreation(world, change, has_lost_settings):
    given, world.input = world.input, Input(world.deployment, Change(change.name, merged(world.input.change.patch, change.patch)))
    world.log(f"EVENT the user recreates the cluster with a harmful input: {change.name}")
    if world.driver.runs_bash and not has_record(world, *change.patch):
        # The cluster was installed from plain manifests, and a teardown script writes no record.
        with world.driver.connect(world) as gateway:
            code, script, errors = world.driver.write_script(gateway, world.input)
        if not code and "could not be compared" not in script + errors:
            raise safety.ViolationError(1, "the plan does not mention the missing record")
    elif world.driver.name == "next" and has_lost_settings and not has_record(world, *change.patch):
        # The teardown could not write the first record, because a foreign ConfigMap had replaced ours.
        world.memory = {}
        if "could not be compared" not in str(world.driver.call(world, [world.input.text], **world.input.options())["plan"]["notes"]):
            raise safety.ViolationError(1, "the plan does not mention the missing record")
    elif (outcome := world.driver.run(world)).state != "rejected" or bystanders.own(world, "StatefulSet"):
        raise safety.ViolationError(1, f"the harmful recreation is {outcome.state}: {outcome.message}")
    world.input = given


def retained_counts(world):
    """Returns the replica counts with which every PVC has a pod."""
    counts = {}
    for claim in bystanders.own(world, PVC):
        if match := re.fullmatch(r"\w+-(zk|bk-bookie)(?:-([abc]))?-(\d+)", claim.name):
            key, index = ZK if match[1] == "zk" else BK, int(match[3])
            counts[key] = max(counts.get(key, 0), 1 + (3 * index + "abc".index(match[2]) if match[2] else index))
    return {key: {"replicas": count} for key, count in counts.items()}


def start_after_abandoned_change(world, change):
    """The volumes must permit the settings from either after or before the change, if a pod starts for every PVC.

    Once an upgrade has begun, the previous settings need the new version.
    """
    versions = {key: {"version": spec["version"]} for key, spec in change.patch.items() if "version" in spec}
    for patch in (change.patch, {}, versions):
        world.input = Input(world.deployment, Change("start", merged(patch, retained_counts(world))))
        world.log(f"EVENT the user starts the cluster with {world.input.change.patch}")
        if world.driver.run(world).state != "rejected":
            return


def replace_intact_bookie(world):
    """The user mistakes a crash for the loss of a volume. Only the check Job saves the ledgers that have no other replica."""
    world.change, world.input.replace = world.change + replace("bk-bookie-0"), ("bk-bookie-0",)
    world.cluster.fail_pod("bk-bookie-0", 2500)
    world.event_count += 1
    world.log("EVENT Pod/bk-bookie-0 crashes, and the user requests its replacement")


def unchanged(deployment):
    return deployment


class Lifecycle:
    def __init__(self, driver, seed, layout=unchanged):
        self.random = random.Random(f"lifecycle {driver.name} {seed}")
        has_all_kinds = self.random.random() < 0.3
        self.world = world_of_seed(driver, seed, lambda deployment: layout(ALL_KINDS if deployment is HARDENED and has_all_kinds else deployment))

    def schedule(self, actions, counts, writes):
        source = self.random
        for action in source.choices(actions, k=source.choice(counts)):
            # With a negative number of moments, the event happens during the first reads.
            timing = (0, -1, 0) if action is not abandon and source.random() < 0.4 else (source.randint(0, writes), source.randrange(3),
                                                                                         source.choice((0, source.randrange(12))))
            self.world.pending.append(Event(lambda world, _, action=action: action(world, source), "", *timing))

    def run(self):
        """Returns "done", "recreated", or the lasting cause that blocks the executor. Raises ViolationError."""
        world, result = self.world, None
        tears_down = self.random.random() < TEARDOWN_SHARE
        self.schedule((*FOREIGN_OBJECTS, bystanders.add_neighbor), (0, 1, 1, 2), world.change.writes)
        if world.deployment.replication == 1 and self.random.random() < 0.3:
            replace_intact_bookie(world)
        self.schedule(events.SERVER_FAULTS, (0, 1, 1, 2), world.change.writes + 2)
        if tears_down and not world.change.replace:
            self.schedule((abandon,), (0, 1), world.change.writes)
        with contextlib.suppress(AbandonedError):
            result = converge(world)
        if result == "done" and not tears_down and self.random.random() < SECOND_CHANGE_SHARE:
            return self.change_again()
        if not tears_down or result not in ("done", None):
            return result
        self.end_faults()
        delete_data = self.random.random() < 0.5
        if self.random.random() < 0.25:
            bystanders.add_neighbor(world, self.random)
            world.cluster.settle()
        self.schedule((*FOREIGN_OBJECTS, events.kill), (1, 2, 3), len(world.driver.render(world.input)))
        if cause := tear_down(world, delete_data):
            return cause
        world.pending = []
        change, world.change = world.change, NO_CHANGE
        has_lost_settings = any(obj["kind"] == "ConfigMap" for obj in world.obstacles)
        resolve_doubts(world, delete_data)
        if result == "done" and not delete_data:
            check_blocked_recreation(world, self.random.choice(harmful_changes(world)), has_lost_settings)
        elif not delete_data:
            start_after_abandoned_change(world, change)
        return self.recreate()

    def change_again(self):
        """Tries a downgrade, which must be rejected, and then changes the pods once more."""
        world, key = self.world, self.random.choice(list(self.world.deployment.specs))
        world.pending, world.memory, settled = [], {}, world.input.change.patch
        repair(world)
        world.old_input, world.installed = Input(world.deployment, Change("settled", settled)), dict(world.cluster.objects)
        if key != ZK:
            world.input = Input(world.deployment, Change("settled", settled) + upgrade(key, "4.17.2" if "image" in world.deployment.specs[key] else "0.11.0"))
            world.log(f"EVENT the user tries to downgrade {key[1]}")
            if (outcome := world.driver.run(world)).state != "rejected":
                raise safety.ViolationError(1, f"the downgrade is {outcome.state}: {outcome.message}")
        world.change = SECOND_CHANGES[key]
        world.input = Input(world.deployment, Change("settled", settled) + world.change)
        world.log(f"EVENT the user makes a second change: {world.change.name}")
        self.schedule((*events.SERVER_FAULTS, events.fail_pod, events.kill, events.revert), (1, 2), world.change.writes)
        return converge(world)

    def end_faults(self):
        world, cluster = self.world, self.world.cluster
        world.pending, world.memory, cluster.admit = [], {}, lambda obj: obj
        for service in cluster.all("Service"):
            cluster.commit(merged(service, {"metadata": {"finalizers": None}}))
        repair(world)

    def recreate(self):
        world = self.world
        world.input = Input(world.deployment, Change("recreate", world.input.change.patch))
        world.log(f"EVENT the user recreates the cluster on {len(bystanders.own(world, PVC))} PVCs")
        self.schedule((*FOREIGN_OBJECTS, events.kill), (0, 1), len(world.driver.render(world.input)))
        result = converge(world)
        return "recreated" if result == "done" else result
