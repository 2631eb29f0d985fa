"""Functions on Kubernetes objects. None of them modifies its arguments."""

import functools
import json
import re
import zlib

PVC = "PersistentVolumeClaim"
compact = json.JSONEncoder(separators=(",", ":"), sort_keys=True).encode


class Stored(dict):
    """One version of an object. It must not be modified, because snapshots share it and its derived values are cached."""

    def __deepcopy__(self, memo):
        return self

    @functools.cached_property
    def name(self):
        return self["metadata"]["name"]

    @functools.cached_property
    def uid(self):
        return self["metadata"]["uid"]

    @functools.cached_property
    def text(self):
        return compact(self)

    @functools.cached_property
    def revision(self):
        if self["kind"] == "Pod":
            return at(self, "metadata", "labels", "controller-revision-hash")
        return f"{self.name}-{zlib.crc32(compact(self['spec']['template']).encode()):x}"


def to_json(obj):
    if isinstance(obj, Stored):
        return obj.text
    if "items" in obj:
        return f'{{"apiVersion":"{obj["apiVersion"]}","kind":"{obj["kind"]}","items":[{",".join(map(to_json, obj["items"]))}]}}'
    return compact(obj)


def at(value, *keys):
    for key in keys:
        value = value.get(key) if value else None
    return value


def merged(target, patch):
    """Applies a JSON merge patch."""
    if not isinstance(patch, dict):
        return patch
    out = dict(target) if isinstance(target, dict) else {}
    for key, value in patch.items():
        if value is None:
            out.pop(key, None)
        else:
            out[key] = merged(out.get(key), value)
    return out


def json_patched(target, operations):
    """Applies a JSON Patch. Raises LookupError if a path is missing or a test fails."""
    out = json.loads(to_json(target))
    for operation in operations:
        *path, last = (part.replace("~1", "/").replace("~0", "~") for part in operation["path"].split("/")[1:])
        parent = out
        for part in path:
            parent = parent[int(part) if isinstance(parent, list) else part]
        if isinstance(parent, list):
            last = len(parent) if last == "-" else int(last)
        if operation["op"] == "test":
            if parent[last] != operation["value"]:
                raise LookupError(f"testing value {operation['path']} failed")
        elif operation["op"] == "remove":
            del parent[last]
        elif operation["op"] == "add" and isinstance(parent, list):
            parent.insert(last, operation["value"])
        else:
            parent[last] = operation["value"]
    return out


def is_deleting(obj):
    return "deletionTimestamp" in obj["metadata"]


def has_condition(obj, name):
    for condition in at(obj, "status", "conditions") or ():
        if condition["type"] == name:
            return condition["status"] == "True"
    return False


def is_ready(pod):
    return has_condition(pod, "Ready") and not is_deleting(pod)


def is_finished(job):
    return has_condition(job, "Complete") or has_condition(job, "Failed")


def ordinal(name):
    return int(name.rpartition("-")[2])


def pod_names(workload):
    return [f"{workload['metadata']['name']}-{i}" for i in range(workload["spec"]["replicas"])]


def claim_names(workload, pod_name):
    return tuple(f"{claim['metadata']['name']}-{pod_name}" for claim in workload["spec"].get("volumeClaimTemplates") or ())


def claims_of(pod):
    return [volume["persistentVolumeClaim"]["claimName"] for volume in pod["spec"].get("volumes") or () if volume.get("persistentVolumeClaim")]


def server_of(obj):
    """Returns the name of the main container of a pod, a workload or a Job."""
    return obj["spec"].get("template", obj)["spec"]["containers"][0]["name"]


def storage_bytes(claim):
    number, unit, binary = re.fullmatch(r"([\d.]+)([kKMGT]?)(i?)", str(claim["spec"]["resources"]["requests"]["storage"])).groups()
    return float(number) * (1024 if binary else 1000) ** " KMGT".index(unit.upper() or " ")


@functools.cache
def parse_selector(text):
    """Converts the string form of a label selector to a LabelSelector."""
    terms = []
    for term in re.split(r",(?![^(]*\))", text):
        if match := re.fullmatch(r" *(!?)([\w./-]+) *", term):
            terms.append({"key": match[2], "operator": "DoesNotExist" if match[1] else "Exists"})
        elif match := re.fullmatch(r" *([\w./-]+) *(==?|!=) *([\w.-]*) *", term) or re.fullmatch(r" *([\w./-]+) +(in|notin) *\((.*)\) *", term):
            terms.append({"key": match[1], "operator": "NotIn" if match[2] in ("!=", "notin") else "In",
                          "values": [value.strip() for value in match[3].split(",")]})
        else:
            raise NotImplementedError(f"label selector {text}")
    return {"matchExpressions": terms}


def selects(selector, labels):
    labels = labels or {}
    for term in selector.get("matchExpressions", ()):
        found = labels.get(term["key"]) in term["values"] if term["operator"] in ("In", "NotIn") else term["key"] in labels
        if found != (term["operator"] in ("In", "Exists")):
            return False
    return selector.get("matchLabels", {}).items() <= labels.items()
