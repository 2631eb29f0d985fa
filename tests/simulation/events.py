"""The faults and the other actors. Each function changes the world and returns a line for the trace, or None if it does not apply."""

import contextlib

from cluster import ApiError
from cluster.jobs import finish_job
from cluster.objects import PVC, at, is_deleting, is_finished, is_ready, merged, server_of


def choose_workload(world, random):
    """Prefers the component that the executor wrote to last."""
    workloads = [one for one in world.cluster.workloads() if one.uid not in world.foreign]
    nearby = [one for one in workloads if one.name.partition("-")[0] in world.last_written.split("-")]
    return random.choice((nearby if random.random() < 0.85 else None) or workloads or [None])


def choose_pod(world, random):
    workload = choose_workload(world, random)
    return workload and random.choice([pod.name for pod in world.cluster.pods_of(workload) if is_ready(pod)] or [None])


def fail_pod(world, random):
    if not (name := choose_pod(world, random)):
        return None
    seconds = random.choice((30, 200, 400, 400, 2500))
    world.cluster.fail_pod(name, seconds)
    return f"Pod/{name} crashes for {seconds}s"


def evict_pod(world, random):
    if not (name := choose_pod(world, random)):
        return None
    is_controller = server_of(world.cluster.get("Pod", name)).endswith("controller")
    world.cluster.delete("Pod", name)
    # A Deployment stops counting a pod as soon as it terminates. A StatefulSet does not.
    if is_controller:
        world.cluster.refresh_statuses()
    return f"Pod/{name} is evicted"


def fail_job(world, random):
    if not (jobs := [job for job in world.cluster.all("Job") if not is_finished(job) and not is_deleting(job) and job.uid not in world.foreign]):
        return fail_pod(world, random)
    finish_job(world.cluster, random.choice(jobs), "BackoffLimitExceeded")
    return "the Job has lost its pods"


def kill(world, _random=None):
    world.must_kill = True
    return "the executor is killed"


def revert(world, _random=None):
    # A pod that has lost its volume needs the replacement, so that request stays.
    world.old_input.replace = world.input.replace
    world.input = world.old_input
    world.must_kill |= not world.driver.follows_input
    return "the input is reverted"


def scale_to(world, name, replicas, kind="StatefulSet"):
    world.cluster.patch(kind, name, {"spec": {"replicas": replicas}})
    return f"someone scales {kind}/{name} to {replicas}"


def scale(world, random):
    if not (workload := choose_workload(world, random)):
        return None
    count, original = workload["spec"]["replicas"], world.installed[workload["kind"], workload.name]["spec"]["replicas"]
    choices = {"zookeeper": (original, 3, 5), "bookie": (original, original, original, count + 1, count + 2, count - 1, count - 2)}
    counts = [one for one in choices.get(server_of(workload), (original, 0, count + 2)) if one != count and one >= 0]
    return scale_to(world, workload.name, random.choice(counts), workload["kind"])


def reapply(world, _random):
    for manifest in world.driver.render(world.old_input):
        if at(world.cluster.get(manifest["kind"], manifest["metadata"]["name"]), "metadata", "uid") in world.foreign:
            continue
        with contextlib.suppress(ApiError):
            world.cluster.apply(manifest, "gitops")
    return "someone applies the old manifests"


MUTATIONS = (
    ("ConfigMap", "a label", {"metadata": {"labels": {"example.com/team": "streams"}}}),
    ("StatefulSet", "an annotation", {"metadata": {"annotations": {"example.com/audited": "true"}}}),
    ("Service", "a finalizer", {"metadata": {"finalizers": ["example.com/keep"]}}),
    ("StatefulSet", "a priority class", {"spec": {"template": {"spec": {"priorityClassName": "injected"}}}}),
)


def add_webhook(world, random):
    if world.has_webhook:
        return None
    kind, description, patch = random.choice(MUTATIONS)
    world.has_webhook = True
    world.cluster.admit = lambda obj: merged(obj, patch) if obj["kind"] == kind else obj
    for obj in world.cluster.all(kind):
        world.cluster.store(obj)
    return f"a webhook adds {description} to each {kind}"


def add_foreign_object(world, random):
    kind = random.choice(("ConfigMap", "Service", PVC, PVC))
    original = random.choice([obj for obj in world.installed.values() if obj["kind"] == kind])
    # The labels are those of a neighboring deployment whose name starts with ours.
    names = [one["metadata"]["name"] for one in world.input.resources]
    labels = {key: f"{value}-2" if value in names else value for key, value in original["metadata"].get("labels", {}).items()}
    name = random.choice((f"{original.name}-backup-7", f"copy-{original.name}"))
    world.foreign.add(world.cluster.store({**original, "metadata": {"name": name, "namespace": "default", "labels": labels}}).uid)
    return f"someone creates {kind}/{name} with similar labels"


WEIGHTS = {fail_pod: 5, evict_pod: 1, fail_job: 2, kill: 3, revert: 3, scale: 5, reapply: 2, add_webhook: 1, add_foreign_object: 1}
