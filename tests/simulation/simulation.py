"""Builds the world of a seed, and acts as the user who runs an executor until it is done."""

import dataclasses
import itertools
import random

import bystanders
import convergence
import events
import safety
import scenarios
from cluster.objects import PVC, has_condition, is_deleting
from world import Event, KilledError, World


def create_world(driver, deployment, change, *pending, **options):
    cluster = driver.installed_cluster(deployment)
    world = World(driver, deployment, change, cluster, pending, **options)
    world.log(f"{driver.name}; {deployment.name}; {change.name}; {world.pace} controllers")
    for pod in change.replace:
        cluster.patch(PVC, f"{'data' if pod.startswith('zk') else 'journal'}-{pod}", {"status": {"phase": "Lost"}})
        cluster.fail_pod(pod, 0)
        cluster.tick()
    return world


def world_of_seed(driver, seed, substitute=lambda deployment: deployment):
    source = random.Random(seed)
    deployment, change = scenarios.choose(source, driver.accepts)
    actions = source.choices(list(events.WEIGHTS), list(events.WEIGHTS.values()), k=source.choice((1, 1, 2, 2, 3, 4)))
    # Early writes are more likely, so that most events happen before the executor has finished.
    pending = [Event(action, writes=round(source.triangular(0, change.writes, 1)), moments=source.choice((0, 0, 1, 1, 2, 3, 5)),
                     reads=source.choice((0, 0, source.randrange(12)))) for action in actions]
    (pace,) = source.choices(("fast", "normal", "slow"), (6, 3, 1))
    return create_world(driver, substitute(deployment), change, *pending, pace=pace, seed=seed)


def repair(world):
    """Follows the advice of a blocked executor: resolves name conflicts, waits for crashed pods and deletes failed Jobs."""
    bystanders.remove_obstacles(world)
    cluster = world.cluster
    cluster.seconds = max([cluster.seconds, *cluster.recovery_times()])
    cluster.settle()
    for job in cluster.all("Job"):
        if has_condition(job, "Failed"):
            world.log(f"the user deletes Job/{job.name}")
            cluster.delete("Job", job.name)
    safety.check_ledgers(cluster)
    world.idle_pauses = 0


def replace_deleted_claims(world, outcome):
    """Follows the hint of PVG1921, and returns whether it applies."""
    name = world.deleted_claims
    if not name or name in world.change.replace or name not in world.desired_pods():
        return False
    if name not in convergence.desired_pods(world) and "PVG1921" not in outcome.details:
        return False
    if not any(claim.name.endswith(f"-{name}") and is_deleting(claim) for claim in world.cluster.all(PVC)):
        return False
    world.log(f"the user requests the replacement of {name}")
    world.change, world.input.replace = dataclasses.replace(world.change, replace=(name,)), (name,)
    return True


def converge(world):
    """Returns "done", or the lasting cause that blocks the executor. Raises ViolationError."""
    repaired_events = 0
    while True:
        try:
            outcome = world.driver.run(world)
        except KilledError:
            world.memory = {}
            for _ in range(world.random.choice((0, 1, 10))):
                world.cluster.tick(world.random.choice((5, 100)))
            continue
        safety.check_ledgers(world.cluster)
        if replace_deleted_claims(world, outcome):
            repair(world)
            continue
        if outcome.state == "done":
            # The objects do not show the loss of a node at first.
            if world.cluster.lost_pods:
                repair(world)
                continue
            if world.seen_events != world.event_count:
                continue
            convergence.finish_size_job(world)
            if problem := next(convergence.remaining_work(world), None):
                raise safety.ViolationError(4, f"the executor is done, but {problem}")
            return "done"
        if repaired_events == world.event_count:
            if cause := convergence.lasting_cause(world, outcome):
                return cause
            raise safety.ViolationError(4, f"the executor is {outcome.state} without a lasting cause: {outcome.message}")
        repair(world)
        repaired_events = world.event_count


def format_trace(world, limit=None):
    """With a limit, the trace has only its heading, the events, the line before each event, and the last lines."""
    lines = [f"{next(group)[0]:6}s {line}" for line, group in itertools.groupby(world.trace, lambda entry: entry[1])]
    kept = [line if not limit or i == 0 or i >= len(lines) - limit or "EVENT" in "".join(lines[i:i + 2]) else "        ..."
            for i, line in enumerate(lines)]
    return "\n".join(line for line, _ in itertools.groupby(kept))
