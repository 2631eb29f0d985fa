"""The Job controller, and the effects of the scripts in libpravegagen/shell that Jobs run.

A Job runs for at least LAST_TICK ticks. Its function is called in each of them, and returns False to keep the Job running for longer.
"""

import re
import shlex

from .objects import at, is_deleting, is_finished, server_of
from .pods import fault_of

LAST_TICK = 3


class JobError(Exception):
    pass


def require(condition, message):
    if not condition:
        raise JobError(message)


def pod_in(script):
    return re.search(r"^pod='?([\w.-]+)", script, re.MULTILINE)[1]


def store_size(cluster, script, tick=LAST_TICK):
    name, size = re.search(r"zk set /zookeeper-operator/(\S+) CLUSTER_SIZE=(\d+)", script).groups()
    ensemble = cluster.ensemble_of(f"{name}-0")
    configured = re.search(r"CLUSTER_SIZE=(\d+)", at(cluster.get("ConfigMap", f"{name}-configmap") or {}, "data", "env.sh") or "")
    # The scripts of released commits accept a moderate scale-down.
    if tick == 1 and configured and "((configured > size))" in script:
        require(int(configured[1]) <= int(size), "the ConfigMap has more members")
    # The Job looks up the headless Service once, when it starts, and does nothing if the Service has no address.
    if tick == 1:
        ensemble.skips_size[size] = not ensemble.has_address()
    return tick >= LAST_TICK and (ensemble.skips_size.get(size) or ensemble.store_size(int(size)))


def drain(cluster, script, tick):
    bookkeeper, pod = cluster.bookkeeper, pod_in(script)
    own = bookkeeper.ids_of(pod)
    # The scripts of released commits have neither this check nor the undo.
    if "would remain" in script and own & bookkeeper.writable():
        require(len(bookkeeper.writable() - own) >= bookkeeper.ensemble_size, f"too few writable bookies would remain without {pod}")
    bookkeeper.make_read_only(pod)
    if tick >= LAST_TICK and not bookkeeper.recover(own):
        bookkeeper.read_only -= own if "undo()" in script else set()
        raise JobError(f"Cannot copy the ledgers of {pod}")
    return True


def decommission(cluster, script, tick):
    bookkeeper, pod = cluster.bookkeeper, pod_in(script)
    expected = int(re.search(r"Expected (\d) running", script)[1])
    current = bookkeeper.ids_of(pod) & bookkeeper.running()
    # Scripts without the variable delete_cookie check the registration only at their start, and always delete the cookie.
    if tick == 1 or "\ndelete_cookie=" in script:
        require(len(current) == expected, f"Expected {expected} running bookie(s) for {pod}")
    if tick >= LAST_TICK:
        previous = bookkeeper.ids_of(pod) - (current if expected else set())
        require(bookkeeper.recover(previous), f"Cannot copy the ledgers of {pod}")
        if "\ndelete_cookie=false" not in script:
            bookkeeper.cookies -= previous
    return True


def restore(cluster, script, tick):
    bookkeeper, pod = cluster.bookkeeper, pod_in(script)
    current = bookkeeper.ids_of(pod) & bookkeeper.running()
    if tick < (LAST_TICK if current else 2 * LAST_TICK):
        return False
    require(current & bookkeeper.cookies, f"{pod} is not running or has no cookie")
    bookkeeper.read_only -= current
    return True


def await_replication(cluster, _script, tick):
    is_replicated = not cluster.bookkeeper.under_replicated()
    require(is_replicated or tick < 3 * LAST_TICK, "Autorecovery has not re-replicated these ledgers")
    return is_replicated


def check_replacement(cluster, script, _tick):
    pod = pod_in(script)
    if "ZooKeeper members" in script:
        ensemble = cluster.ensemble_of(pod)
        require(2 * len(ensemble.serving() - {pod}) > len(ensemble.members), "PVG1915: the other members have no quorum")
        require(pod not in ensemble.serving() or "if ! true && serves" in script, f"{pod} is serving")
    else:
        own, running = cluster.bookkeeper.ids_of(pod), cluster.bookkeeper.running()
        require(not own & running or "|| true; then break" in script, f"{pod} is running")
        require(all(ledger & (running - own) for ledger in cluster.bookkeeper.ledgers if ledger & own), "PVG1915: no surviving replica")
    return True


def zookeeper_clients(cluster, script):
    """Returns the node under /pravega for each ConfigMap that refers to the ensemble of a script."""
    service = re.search(r"-server '?([\w-]+)", script)[1]
    settings = {obj.name: obj["data"] for obj in cluster.all("ConfigMap") if re.match(f"{service}[.:]", at(obj, "data", "ZK_URL") or "")}
    return {name: data.get("CLUSTER_NAME") or data.get("PRAVEGA_CLUSTER_NAME", "pravega-cluster") for name, data in settings.items()}


def check_other_clusters(cluster, script, _tick):
    known = shlex.split(re.search(r"grep -vxF (.*)\)", script)[1])
    others = sorted(set(zookeeper_clients(cluster, script).values()) - set(known))
    require(not others, f"PVG1917: this ensemble has the metadata of other clusters: {', '.join(others)}")
    return True


def remove_metadata(cluster, script, _tick):
    for name, node in zookeeper_clients(cluster, script).items():
        is_running = name.endswith("-bookie") and cluster.get("Pod", f"{name}-0")
        require(not is_running or f"/pravega/{node}/bookkeeper/ledgers" not in script, f"the bookies of {name} are still running")
    return True


EFFECTS = {"size": store_size, "drain": drain, "decommission": decommission, "retire": decommission, "recover": decommission, "restore": restore,
           "copies": await_replication, "check": check_replacement}
EFFECTS_BY_SUFFIX = {"users": check_other_clusters, "removal": remove_metadata}
JOBS_WITHOUT_EFFECT = ("stream-check", "storage-check", "recovery-delay", "streams")


def finish_job(cluster, job, error=None):
    condition = {"type": "Failed" if error else "Complete", "status": "True", "lastTransitionTime": cluster.now()}
    cluster.set_status(job, {"conditions": [condition], "ready": 0, "failed" if error else "succeeded": 1})
    cluster.job_results[job.uid] = cluster.seconds, error or "Done"
    cluster.log(f"Job/{job.name} " + (f"fails: {error}" if error else "completes"))
    if not error:
        cluster.completed_jobs.append(job.name)


def run_job(cluster, job):
    if is_finished(job):
        if cluster.seconds - cluster.job_results[job.uid][0] >= job["spec"].get("ttlSecondsAfterFinished", float("inf")):
            cluster.delete("Job", job.name)
        return
    if is_deleting(job) or job.name in cluster.rejected_pods or job.uid in cluster.foreign:
        return
    template = job["spec"]["template"]
    if "missing" in template["spec"]["containers"][0].get("image", "") or fault_of(cluster, job.name, template):
        cluster.set_status(job, {"active": 1, "ready": 0})
        return
    ticks = cluster.job_ticks[job.uid] = cluster.job_ticks.get(job.uid, 0) + 1
    job = cluster.set_status(job, {"active": 1, "ready": 1, "startTime": at(job, "status", "startTime") or cluster.now()})
    # A working Job counts as a change, so that the cluster does not appear idle.
    cluster.version += ticks < LAST_TICK
    try:
        require(not job.name.endswith(cluster.failing_jobs), "the last line of the log")
        if not job.name.endswith(JOBS_WITHOUT_EFFECT):
            script = job["spec"]["template"]["spec"]["containers"][0]["command"][-1]
            effect = EFFECTS_BY_SUFFIX.get(job.name.rpartition("-")[2]) or EFFECTS[server_of(job)]
            if not effect(cluster, script, ticks):
                return
        if ticks >= LAST_TICK:
            finish_job(cluster, job)
    except JobError as error:
        finish_job(cluster, job, str(error))
