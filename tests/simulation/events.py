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


def choose_server(world, random):
    name = choose_pod(world, random)
    return name if name and "controller" not in name and world.cluster.get("Pod", name).uid not in world.failed_pods else None


def lose_node(world, random):
    if not (name := choose_server(world, random)):
        return None
    seconds = random.choice((30, 200, 400, 2500))
    world.cluster.lose_node_of(name, seconds)
    return f"the node of Pod/{name} is lost for {seconds}s"


def impair_servers(world, random):
    """Fills the disks of bookies, cuts ZooKeeper members off, or stops segment containers."""
    if not (name := choose_server(world, random)):
        return None
    prefix, seconds = name.partition("-")[0], random.choice((200, 400, 2500))
    peers = [pod.name for pod in world.cluster.all("Pod") if pod.name.startswith(prefix) and pod.uid not in world.foreign and "controller" not in pod.name]
    names = sorted({name, *random.choices(peers, k=random.choice((0, 1, 1)))})
    world.cluster.impaired_pods |= dict.fromkeys(names, world.cluster.seconds + seconds)
    return f"the servers of {', '.join(names)} are impaired for {seconds}s"


def delete_claims(world, random):
    name = choose_server(world, random)
    # The loss of a second volume, or of the only replica, would not be the fault of the executor.
    if not name or not world.mounts[world.cluster.get("Pod", name).uid] or world.deleted_claims or world.change.replace or world.deployment.replication < 2:
        return None
    world.deleted_claims = name
    for claim in world.mounts[world.cluster.get("Pod", name).uid]:
        world.cluster.delete(PVC, claim)
    return f"someone deletes the PVCs of Pod/{name}"


def invalidate_resource(world, random):
    """The next run of the operator's driver submits the valid resource again."""
    resources = [one for one in world.input.resources if world.cluster.get(one["kind"], one["metadata"]["name"])]
    if not resources:
        return None
    one = random.choice(resources)
    patch = {"replicas": -1} if "replicas" in one["spec"] else {"pravega": {"segmentStoreReplicas": -1}}
    world.cluster.patch(one["kind"], one["metadata"]["name"], {"spec": patch})
    return f"someone makes the {one['kind']} invalid"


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


SERVER_FAULTS = (lose_node, lose_node, impair_servers, impair_servers, impair_servers, delete_claims, invalidate_resource)
WEIGHTS = {fail_pod: 5, evict_pod: 1, fail_job: 2, kill: 3, revert: 3, scale: 5, reapply: 2, add_webhook: 1, add_foreign_object: 1}
