"""A kubectl that keeps its objects in the file cluster.json of the working directory. Workloads are ready as soon as they are applied.

It appends each command to the file `calls`. These files in the working directory change its behavior:

  unready    Workloads never become ready.
  lost-pod   The pod that the file names is missing as soon as any object has been deleted.
  fail-jobs  Jobs fail.
  reject     The API server rejects every write.
  offline    The connection is lost at the next write, for the number of calls that the file contains.
  no-pods    The user may not list pods.
  hang       The next write never returns.
  kill       The caller is killed after the number of writes that the file contains.
"""
from __future__ import annotations

import json
import os
import signal
import sys
import time

# This script starts hundreds of times, so it avoids imports such as pathlib and typing.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

WRITES = ("apply", "replace", "delete", "patch", "scale", "exec", "rollout")
LISTED_KINDS = ("StatefulSet", "Deployment", "Service", "ConfigMap", "PodDisruptionBudget", "ServiceAccount", "PersistentVolumeClaim", "Job")


def read(name: str) -> str:
    with open(name) as file:
        return file.read()


def write(name: str, text: str) -> None:
    with open(f"{name}.new", "w") as file:
        file.write(text)
    os.replace(f"{name}.new", name)


def with_status(obj: Any) -> Any:
    if obj["kind"] == "Job":
        return {**obj, "status": {"conditions": [{"type": "Failed" if os.path.exists("fail-jobs") else "Complete", "status": "True"}]}}
    if obj["kind"] not in ("StatefulSet", "Deployment"):
        return obj
    count = obj["spec"]["replicas"]
    ready = 0 if os.path.exists("unready") else count
    return {**obj, "status": {"replicas": count, "updatedReplicas": count, "readyReplicas": ready, "availableReplicas": ready}}


def pods_of(objects: dict[str, Any]) -> dict[str, Any]:
    names = [f"{obj['metadata']['name']}-{i}" for obj in objects.values() if obj["kind"] == "StatefulSet" for i in range(obj["spec"]["replicas"])]
    status = {"conditions": [{"type": "Ready", "status": "True"}]}
    deleted = read("deleted").split() if os.path.exists("deleted") else []
    if deleted and os.path.exists("lost-pod"):
        names.remove(read("lost-pod"))
    uids = {name: f"{name}-{deleted.count(f'Pod/{name}')}" for name in names}
    return {f"Pod/{name}": {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "uid": uids[name]}, "status": status} for name in names}


def key_of(argument: str) -> str:
    kind, name = argument.split("/")
    return f"{kind.split('.')[0]}/{name}"


def get(words: list[str], objects: dict[str, Any]) -> None:
    if words[1].startswith("sts,"):
        found = [obj for obj in objects.values() if obj["kind"] in LISTED_KINDS]
    elif words[1].startswith("podmonitors."):
        found = [obj for obj in objects.values() if obj["kind"] == "PodMonitor"]
    else:
        known = {**objects, **pods_of(objects)}
        found = [known[key_of(word)] for word in words if "/" in word and word[0] != "-" and key_of(word) in known]
        if not found:
            return
    print(json.dumps({"apiVersion": "v1", "kind": "List", "items": [with_status(obj) for obj in found]}))


def change(words: list[str], objects: dict[str, Any]) -> None:
    if words[0] in ("apply", "replace"):
        given = json.load(sys.stdin)
        if "--dry-run=server" in words:
            print(json.dumps(given))
            return
        for obj in given.get("items", [given]):
            key = f"{obj['kind']}/{obj['metadata']['name']}"
            obj["metadata"].update(uid=f"uid-{key}", namespace=words[words.index("-n") + 1])
            objects[key] = obj
    elif words[0] == "delete":
        objects.pop(key_of(words[1]), None)
        with open("deleted", "a") as deleted:
            print(key_of(words[1]), file=deleted)
    elif words[0] == "patch" and "--type=merge" in words:
        metadata = objects[key_of(words[1])]["metadata"]
        annotations = {**metadata.get("annotations", {}), **json.loads(words[words.index("-p") + 1])["metadata"]["annotations"]}
        metadata["annotations"] = {key: value for key, value in annotations.items() if value is not None}
    elif words[0] == "scale":
        objects[key_of(words[1])]["spec"]["replicas"] = int(words[2].removeprefix("--replicas="))
    write("cluster.json", json.dumps(objects))
    if os.path.exists("kill"):
        write("kill", str(int(read("kill")) - 1))
        if read("kill") == "0":
            os.kill(os.getppid(), signal.SIGKILL)


def main(words: list[str]) -> str | None:
    with open("calls", "a") as calls:
        print(f"KUBERC={os.environ.get('KUBERC')}", " ".join(words).replace("\n", " "), file=calls)
    if words[0] == "config":
        name = next((word.removeprefix("--context=") for word in words if word.startswith("--context=")), "test")
        if name == "unknown":
            return f"error: cannot locate context {name}"
        print(json.dumps({"contexts": [{"name": name, "context": {"namespace": "streams"}}], "clusters": [{"cluster": {"server": "https://fake"}}]}))
        return None
    if words[0] in WRITES and os.path.exists("offline"):
        os.replace("offline", "disconnected")
    if os.path.exists("disconnected") and (left := int(read("disconnected"))):
        write("disconnected", str(left - 1))
        return "The connection to the server was refused"
    if words[0] in WRITES and os.path.exists("reject"):
        return "Error from server (Forbidden): not allowed"
    if words[0] in WRITES and os.path.exists("hang"):
        time.sleep(60)
    if words[1] == "pods" and os.path.exists("no-pods"):
        return "Error from server (Forbidden): pods is forbidden"
    if words[1].startswith("certificates."):
        return 'error: the server does not have a resource type "certificates"'
    objects = json.loads(read("cluster.json")) if os.path.exists("cluster.json") else {}
    if words[0] == "get":
        get(words, objects)
    elif words[0] == "logs":
        print("the last line of the log")
    else:
        change(words, objects)
    return None


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
