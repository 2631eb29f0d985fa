"""The cluster: an API server, its controllers and servers, and the requests that clients send."""

from . import queries
from .api_server import ApiError, ApiServer, check_preconditions
from .bookkeeper import BookKeeper
from .garbage import collect_garbage
from .jobs import run_job, store_size
from .objects import at, has_condition, json_patched, ordinal, parse_selector, selects
from .pods import bind_volumes, start_pods, waiting_status
from .volumes import provision_volumes
from .workloads import run_workload, update_status
from .zookeeper import Ensemble

TICK_SECONDS = 10
NODE_GRACE_SECONDS = 40  # A pod on a lost node keeps its condition Ready for this long.


class Cluster(ApiServer):
    """Time passes only in tick(). copy.deepcopy() takes a cheap snapshot."""

    def __init__(self, nodes=None):
        super().__init__()
        self.nodes = nodes  # The labels of each node. With None, every pod gets a node of its own.
        self.bookkeeper = BookKeeper(self)
        self.ensembles = {}
        self.templates = {}  # Pod templates, by revision.
        self.mounts = {}  # PVC names, by pod UID.
        self.provisioned_claims = ()  # These PVCs get a PersistentVolume. The others are bound without one.
        self.job_ticks = {}
        self.job_results = {}  # The finish time and the log, by Job UID.
        self.completed_jobs = []
        self.foreign = set()  # The UIDs of other users' objects, and of the pods and PVCs of their workloads. Their servers are not modeled.
        self.acquired = set()  # The UIDs of the objects that were foreign until one of our pods or an unavoidable write took them.
        self.log = lambda line: None
        self.before_update = lambda workload, pod: None  # It is called before a rolling update deletes a pod.
        self.before_drain = lambda pod_name: None  # It is called before a Job makes a bookie read-only.
        # Tests set the remaining attributes to inject faults.
        self.failed_pods = {}  # The time of recovery, by pod UID.
        self.lost_pods = {}  # The time at which the node of a failed pod was lost, by pod UID.
        # The time of recovery, by pod name. The pod is ready, but a bookie has a full disk, a ZooKeeper member is outside the quorum, and
        # a segment store lacks a segment container.
        self.impaired_pods = {}
        self.pod_faults = []
        self.forbids_queries = False
        self.fails_queries = False  # Every query to a server times out.
        self.hides_logs = False  # The segment stores log nothing at the level INFO.
        self.failing_jobs = ()  # Jobs whose names end with one of these fail.
        self.rejected_pods = set()  # These pods, and the pods of these Jobs, are not created.
        self.holds_pods = False  # No pod starts.
        self.forbidden_kinds = ()  # These kinds cannot be listed.
        self.forbidden_objects = ()  # Objects of these kinds cannot be read by name.
        self.missing_kinds = ("Certificate",)  # kubectl finds no CRD for these kinds.

    def acquire(self, obj):
        if obj.uid in self.foreign:
            self.foreign.remove(obj.uid)
            self.acquired.add(obj.uid)

    def discard_data(self):
        self.bookkeeper, self.ensembles = BookKeeper(self, self.bookkeeper.replication, self.bookkeeper.ensemble_size), {}

    def ensemble_of(self, pod_name):
        name = pod_name.rpartition("-")[0]
        return self.ensembles.setdefault(name, Ensemble(self, name))

    def workloads(self):
        return self.all("StatefulSet") + self.all("Deployment")

    def pods_of(self, workload):
        prefix, selector = workload.name + "-", workload["spec"].get("selector", {})
        pods = [pod for (kind, name), pod in self.objects.items() if kind == "Pod" and name.removeprefix(prefix).isdigit()]
        return sorted((pod for pod in pods if selects(selector, pod["metadata"].get("labels"))), key=lambda pod: ordinal(pod.name))

    def fail_pod(self, name, seconds=float("inf")):
        """Makes a pod crash until the time has passed or the pod is recreated."""
        pod = self.require("Pod", name)
        self.failed_pods[pod.uid] = self.seconds + seconds
        self.set_status(pod, waiting_status(pod, "CrashLoopBackOff"))
        self.refresh_statuses()

    def lose_node_of(self, name, seconds=float("inf")):
        """Stops the server of a pod. Until the node returns, no kubelet updates the pod or completes its deletion."""
        uid = self.require("Pod", name).uid
        self.failed_pods[uid], self.lost_pods[uid] = self.seconds + seconds, self.seconds

    def is_running(self, pod):
        return has_condition(pod, "Ready") and pod.uid not in self.lost_pods

    def recovery_times(self):
        return [*self.failed_pods.values(), *self.impaired_pods.values()]

    def end_faults(self):
        self.failed_pods = {uid: end for uid, end in self.failed_pods.items() if end > self.seconds and uid in self.uids("Pod").values()}
        # The server of a pod starts again when its node returns.
        for pod in self.all("Pod") if self.lost_pods else ():
            has_returned = pod.uid in self.lost_pods and pod.uid not in self.failed_pods
            if has_returned or self.seconds >= self.lost_pods.get(pod.uid, self.seconds) + NODE_GRACE_SECONDS:
                conditions = [{"type": "Ready", "status": "False"}, {"type": "ContainersReady", "status": "True"}]
                self.set_status(pod, {"phase": "Running", "conditions": conditions})
        self.lost_pods = {uid: start for uid, start in self.lost_pods.items() if uid in self.failed_pods}
        self.impaired_pods = {name: end for name, end in self.impaired_pods.items() if end > self.seconds}

    def lose_pod(self, name):
        """Deletes a pod, which is not recreated while its name is in rejected_pods."""
        self.rejected_pods.add(name)
        self.delete("Pod", name, force=True)
        self.refresh_statuses()

    def refresh_statuses(self):
        for workload in self.workloads():
            if at(workload, "status", "observedGeneration") == workload["metadata"]["generation"]:
                update_status(self, workload)

    def tick(self, seconds=TICK_SECONDS):
        """Moves every controller one step, and returns whether anything changed."""
        version = self.version
        self.seconds += seconds
        self.end_faults()
        collect_garbage(self)
        bind_volumes(self)
        provision_volumes(self)
        started = start_pods(self)
        for workload in self.workloads():
            run_workload(self, workload, started)
        self.bookkeeper.write_ledgers()
        self.bookkeeper.audit()
        for job in self.all("Job"):
            run_job(self, job)
        return self.version != version

    def settle(self):
        for _ in range(500):
            if not self.tick():
                return
        raise AssertionError("the controllers do not become idle")

    def pause(self, seconds):
        """Lets time pass while a client sleeps."""
        self.tick(seconds)

    def read(self, request):
        """Answers a read of the action `next` with an object, a list or a Status."""
        kind = request["kind"]
        try:
            if request.get("dryRun"):
                return self.apply(request["dryRun"], "pravegagen", dry_run=True)
            if request.get("query"):
                return {"output": queries.answer(self, self.require(kind, request["name"]), request["query"])}
            if kind in (self.forbidden_objects if request.get("name") else self.forbidden_kinds):
                raise ApiError(403, f"{kind.lower()}s is forbidden")
            if request.get("name"):
                return self.require(kind, request["name"])
        except ApiError as error:
            return error.status()
        items = self.all(kind)
        if request.get("labelSelector"):
            selector = parse_selector(request["labelSelector"])
            items = [obj for obj in items if selects(selector, obj["metadata"].get("labels"))]
        return {"apiVersion": request["apiVersion"], "kind": kind + "List", "items": items}

    def write(self, request):
        """Performs a write of the action `next`. For kubectl, it also supports dryRun, JSON Patches and the verb `replace`."""
        verb, body, dry_run = request["verb"], request.get("body"), request.get("dryRun", False)
        kind, name = request["object"]["kind"], request["object"]["name"]
        manager = request.get("fieldManager") or "pravegagen"
        if verb == "apply":
            return self.apply(body, request["fieldManager"], dry_run)
        if verb == "replace":
            return self.replace(body, dry_run, manager)
        live = self.require(kind, name)
        if verb == "patch" and isinstance(body, list):
            try:
                return self.update(live, json_patched(live, body), dry_run, manager)
            except LookupError as error:
                raise ApiError(422, f"the request is invalid: {error}") from error
        if verb == "patch":
            return self.patch(kind, name, body, dry_run, manager)
        if verb == "delete":
            check_preconditions(live, request["object"])
            self.delete(kind, name, request["propagationPolicy"], request.get("gracePeriodSeconds") == 0)
        elif verb != "exec":
            raise NotImplementedError(verb)
        elif not has_condition(live, "Ready") or not store_size(self, request["command"][-1]):
            raise ApiError(500, f"the command in pod {name} failed")
        return live
