"""An API server with the StatefulSet, Deployment, Job and garbage collection controllers, in memory. Each tick moves every workload one step."""

import base64
import copy
import itertools
import json
import zlib


class ApiError(Exception):
    pass


def merged(target, patch):
    if not isinstance(patch, dict):
        return copy.deepcopy(patch)
    out = dict(target) if isinstance(target, dict) else {}
    for key, value in patch.items():
        if value is None:
            out.pop(key, None)
        else:
            out[key] = merged(out.get(key), value)
    return out


def is_ready(pod):
    return pod["status"]["conditions"][0]["status"] == "True" and "deletionTimestamp" not in pod["metadata"]


def pod_status(ready, reason=None):
    containers = [{"name": "server", "state": {"waiting": {"reason": reason, "message": "no such image"}}}] if reason else []
    return {"conditions": [{"type": "Ready", "status": str(ready), "reason": "" if ready else "ContainersNotReady"}], "containerStatuses": containers}


class MemoryCluster:
    def __init__(self):
        self.objects = {}
        self.counter = itertools.count(1)
        self.failing_jobs = ()  # Jobs whose names end with one of these fail.
        self.forbidden_kinds = ()
        self.admit = lambda obj: obj
        self.completed_jobs = []

    def get(self, kind, name):
        return self.objects.get((kind, name))

    def all(self, kind):
        return [obj for (other, _), obj in sorted(self.objects.items()) if other == kind]

    def uids(self, kind):
        return {obj["metadata"]["name"]: obj["metadata"]["uid"] for obj in self.all(kind)}

    def store(self, obj):
        obj = self.admit(copy.deepcopy(obj))
        metadata = obj["metadata"]
        old = self.get(obj["kind"], metadata["name"])
        number = next(self.counter)
        if old is None:
            metadata.setdefault("uid", f"uid-{number}")
            metadata.update(generation=1, creationTimestamp=f"{number:09}")
        else:
            metadata.update({key: old["metadata"][key] for key in ("uid", "creationTimestamp")})
            metadata["generation"] = old["metadata"]["generation"] + (old.get("spec") != obj.get("spec"))
            if obj["kind"] == "StatefulSet" and any(old["spec"].get(key) != obj["spec"].get(key) for key in ("selector", "serviceName")):
                raise ApiError("the field is immutable")
        if "stringData" in obj:
            obj["data"] = {key: base64.b64encode(value.encode()).decode() for key, value in obj.pop("stringData").items()}
        if obj["kind"] in ("StatefulSet", "Deployment"):
            obj["spec"].setdefault("replicas", 1)
        if obj["kind"] == "PersistentVolumeClaim":
            obj["status"] = {"phase": "Bound"}
        if obj["kind"] == "Service":
            obj["spec"].setdefault("clusterIP", "10.96.0.1")
            obj["status"] = {"loadBalancer": {"ingress": [{"ip": "192.0.2.1"}]} if obj["spec"].get("type") == "LoadBalancer" else {}}
        metadata["resourceVersion"] = str(number)
        self.objects[obj["kind"], metadata["name"]] = obj

    def patch(self, kind, name, patch):
        self.store(merged(self.get(kind, name), patch))

    def delete(self, kind, name, policy="Background"):
        metadata = self.get(kind, name)["metadata"]
        metadata["deletionTimestamp"] = "2026-01-01T00:00:00Z"
        for dependent in self.objects.values() if policy == "Orphan" else ():
            owners = dependent["metadata"].get("ownerReferences", [])
            owners[:] = [owner for owner in owners if owner["uid"] != metadata["uid"]]

    def read(self, request):
        if request["kind"] in self.forbidden_kinds:
            return {"kind": "Status", "code": 403, "message": "forbidden"}
        if "name" in request:
            return self.get(request["kind"], request["name"]) or {"kind": "Status", "code": 404, "message": "not found"}
        key, _, value = request.get("labelSelector", "").partition("=")
        items = [obj for obj in self.all(request["kind"]) if not key or obj["metadata"].get("labels", {}).get(key) == value]
        return {"apiVersion": request["apiVersion"], "kind": request["kind"] + "List", "items": items}

    def write(self, request):
        kind, name = request["object"]["kind"], request["object"]["name"]
        live = self.get(kind, name)
        if request["verb"] == "apply":
            self.store(merged(live or {}, request["body"]))
        elif request["verb"] == "delete":
            if live and live["metadata"]["uid"] == request["object"]["uid"]:
                self.delete(kind, name, request["propagationPolicy"])
        elif request["verb"] == "patch":
            given = request["body"]["metadata"]
            if not live or any(given.get(key, live["metadata"][key]) != live["metadata"][key] for key in ("uid", "resourceVersion")):
                raise ApiError("conflict")
            self.patch(kind, name, request["body"])

    def tick(self):
        for key, obj in list(self.objects.items()):
            metadata = obj["metadata"]
            is_mounted = key[0] == "PersistentVolumeClaim" and any(key[1].endswith("-" + name) for name in self.uids("Pod"))
            if "deletionTimestamp" in metadata and not metadata.get("finalizers") and not is_mounted:
                del self.objects[key]
        uids = {obj["metadata"]["uid"] for obj in self.objects.values()}
        for key, obj in list(self.objects.items()):
            owners = obj["metadata"].get("ownerReferences")
            if owners and not any(owner["uid"] in uids for owner in owners):
                del self.objects[key]
        for workload in self.all("StatefulSet") + self.all("Deployment"):
            self.run_workload(workload)
        for job in self.all("Job"):
            if "status" not in job:
                job["status"] = {}
            elif not job["status"]:
                name = job["metadata"]["name"]
                job["status"] = {"conditions": [{"type": "Failed" if name.endswith(self.failing_jobs) else "Complete", "status": "True"}]}
                self.completed_jobs += [] if name.endswith(self.failing_jobs) else [name]

    def pods_of(self, workload):
        prefix = workload["metadata"]["name"] + "-"
        return [pod for pod in self.all("Pod") if pod["metadata"]["name"].removeprefix(prefix).isdigit()]

    def create_pod(self, workload, name, revision):
        namespace, template = workload["metadata"]["namespace"], workload["spec"]["template"]
        for claim in workload["spec"].get("volumeClaimTemplates", []):
            claim_name = f"{claim['metadata']['name']}-{name}"
            existing = self.get("PersistentVolumeClaim", claim_name)
            if existing and "deletionTimestamp" in existing["metadata"]:
                return
            if not existing:
                metadata = {**claim["metadata"], "name": claim_name, "namespace": namespace, "labels": workload["spec"]["selector"]["matchLabels"]}
                self.store({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": claim["spec"]})
        labels = {**template["metadata"]["labels"], "controller-revision-hash": revision}
        spec = {"containers": [{"name": one["name"], "image": one["image"]} for one in template["spec"]["containers"]]}
        self.store({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": namespace, "labels": labels}, "spec": spec,
                    "status": pod_status(False)})

    def run_workload(self, workload):
        metadata, spec = workload["metadata"], workload["spec"]
        revision = str(zlib.crc32(json.dumps(spec["template"], sort_keys=True).encode()))
        names = [f"{metadata['name']}-{i}" for i in range(spec["replicas"])]
        for pod in self.pods_of(workload):
            is_broken = any("missing" in container["image"] for container in pod["spec"]["containers"])
            pod["status"] = pod_status(not is_broken, "ImagePullBackOff" if is_broken else None)
            if pod["metadata"]["name"] not in names:
                self.delete("Pod", pod["metadata"]["name"])
        for name in names:
            if not self.get("Pod", name) and "deletionTimestamp" not in metadata:
                self.create_pod(workload, name, revision)
        pods = self.pods_of(workload)
        for pod in pods:
            pod["metadata"]["ownerReferences"] = [{"kind": workload["kind"], "name": metadata["name"], "uid": metadata["uid"], "controller": True}]
        outdated = [pod for pod in pods if pod["metadata"]["labels"]["controller-revision-hash"] != revision]
        is_parallel = workload["kind"] == "Deployment" or spec.get("podManagementPolicy") == "Parallel"
        awaited = pods[pods.index(outdated[-1]) + 1:] if outdated and is_parallel else pods
        if outdated and all(map(is_ready, awaited)) and spec.get("updateStrategy", {}).get("type") != "OnDelete":
            self.delete("Pod", outdated[-1]["metadata"]["name"])
        ready = sum(map(is_ready, pods))
        current = workload.get("status", {}).get("currentRevision", revision) if outdated or ready < len(names) else revision
        workload["status"] = {"observedGeneration": metadata["generation"], "replicas": len(pods), "readyReplicas": ready, "availableReplicas": ready,
                              "updatedReplicas": len(pods) - len(outdated), "updateRevision": revision, "currentRevision": current}
