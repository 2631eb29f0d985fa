"""Object storage with the API server's preconditions, defaults, validation and deletion rules."""

import base64
import datetime

from . import managed_fields
from .objects import PVC, Stored, at, is_deleting, merged, storage_bytes

# The clock starts shortly before a leap day, which tests the library's date arithmetic.
EPOCH = datetime.datetime(2028, 2, 28, 23, 58, tzinfo=datetime.timezone(datetime.timedelta()))
PVC_PROTECTION = "kubernetes.io/pvc-protection"
BIND_COMPLETED = "pv.kubernetes.io/bind-completed"
REASONS = {400: "BadRequest", 403: "Forbidden", 404: "NotFound", 409: "Conflict", 422: "Invalid", 500: "InternalError"}
IMMUTABLE_FIELDS = {
    "StatefulSet": ("selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates"),
    "Deployment": ("selector",),
    "Job": ("template",),
    PVC: ("accessModes", "storageClassName"),
}
CLAIM_FIELDS = {"accessModes", "dataSource", "dataSourceRef", "resources", "selector", "storageClassName", "volumeAttributesClassName",
                "volumeMode", "volumeName"}


class ApiError(Exception):
    def __init__(self, code, message):
        super().__init__(message)
        self.code = code

    def status(self):
        return {"kind": "Status", "code": self.code, "reason": REASONS[self.code], "message": str(self)}


def check_preconditions(live, given):
    for key in ("uid", "resourceVersion"):
        if given.get(key) and given[key] != at(live, "metadata", key):
            raise ApiError(409, f"Operation cannot be fulfilled: the object has been modified ({key} differs)")


def validate(old, new):
    for claim in at(new, "spec", "volumeClaimTemplates") or ():
        if unknown := sorted(claim["spec"].keys() - CLAIM_FIELDS):
            raise ApiError(500, f"failed to create typed patch object: .spec.volumeClaimTemplates[0].spec.{unknown[0]}: field not declared in schema")
    if old is None:
        return
    for field in IMMUTABLE_FIELDS.get(new["kind"], ()):
        if old["spec"].get(field) != new["spec"].get(field):
            raise ApiError(422, f"{new['kind']} {old.name} is invalid: spec.{field}: field is immutable")
    if is_deleting(old) and set(new["metadata"].get("finalizers", ())) - set(old["metadata"].get("finalizers", ())):
        raise ApiError(422, f"{new['kind']} {old.name} is invalid: no new finalizers can be added if the object is being deleted")
    if new["kind"] == PVC and at(old, "metadata", "annotations", BIND_COMPLETED) and at(new, "spec", "volumeName") != at(old, "spec", "volumeName"):
        raise ApiError(422, f"{PVC} {old.name} is invalid: spec.volumeName: field is immutable")
    if new["kind"] == PVC and storage_bytes(new) < storage_bytes(old):
        raise ApiError(422, f"{PVC} {old.name} is invalid: spec.resources.requests.storage: field can not be less than status.capacity")


def with_defaults(obj):
    if "stringData" in obj:
        return merged(obj, {"stringData": None, "data": {key: base64.b64encode(text.encode()).decode() for key, text in obj["stringData"].items()}})
    if obj["kind"] in ("StatefulSet", "Deployment"):
        return {"status": {"replicas": 0}, **obj, "spec": {"replicas": 1, **obj["spec"]}}
    if obj["kind"] == PVC:
        return {**obj, "status": {"phase": at(obj, "status", "phase") or "Bound", "capacity": obj["spec"]["resources"]["requests"]}}
    if obj["kind"] == "Service":
        balancer = {"ingress": [{"ip": "192.0.2.1"}]} if obj["spec"].get("type") == "LoadBalancer" else {}
        return {**obj, "spec": {"clusterIP": "10.96.0.1", **obj["spec"]}, "status": {"loadBalancer": balancer}}
    return obj


def without_released_fields(live, previous, owners):
    """Removes the fields that a field manager applied previously and that none of the current manifests sets."""
    out = dict(live)
    for key, value in previous.items():
        kept = [owner[key] for owner in owners if isinstance(owner, dict) and key in owner]
        if isinstance(value, dict) and isinstance(live.get(key), dict):
            out[key] = without_released_fields(live[key], value, kept)
            if not out[key] and not kept:
                del out[key]
        elif not kept and live.get(key) == value:
            out.pop(key, None)
    return out


def applied_finalizers(live, previous, owners):
    """The list is a set, so an apply removes only the entries that no field manager sets anymore."""
    def of(obj):
        return at(obj, "metadata", "finalizers") or ()

    owned = [name for manifest in owners for name in of(manifest)]
    return list(dict.fromkeys([*(name for name in of(live) if name in owned or name not in of(previous)), *of(owners[-1])])) or None


class ApiServer:
    def __init__(self):
        self.objects = {}  # The key is (kind, name), so names must be unique across namespaces.
        self.applied = {}  # The last manifest of each field manager, by UID.
        self.version = 0
        self.seconds = 0
        self.admit = lambda obj: obj  # An admission webhook, which returns the object to store or raises ApiError.

    def now(self):
        return (EPOCH + datetime.timedelta(seconds=int(self.seconds))).isoformat()[:19] + "Z"

    def get(self, kind, name):
        return self.objects.get((kind, name))

    def require(self, kind, name):
        if (kind, name) not in self.objects:
            raise ApiError(404, f'{kind.lower()}s "{name}" not found')
        return self.objects[kind, name]

    def all(self, kind):
        return [self.objects[key] for key in sorted([key for key in self.objects if key[0] == kind])]

    def uids(self, kind):
        return {obj.name: obj.uid for obj in self.all(kind)}

    def commit(self, obj):
        """Stores a new version without admission or validation."""
        key = obj["kind"], obj["metadata"]["name"]
        if obj != self.objects.get(key):
            self.version += 1
            self.objects[key] = Stored(obj, metadata={**obj["metadata"], "resourceVersion": str(self.version)})
        return self.objects[key]

    def set_status(self, obj, status):
        return obj if obj.get("status") == status else self.commit({**obj, "status": status})

    def remove(self, obj):
        self.version += 1
        del self.objects[obj["kind"], obj.name]
        self.applied.pop(obj.uid, None)

    def store(self, obj, dry_run=False):
        """Creates or updates an object."""
        old = self.get(obj["kind"], obj["metadata"]["name"])
        obj = with_defaults(self.admit(obj))
        metadata = {key: value for key, value in obj["metadata"].items() if value}
        if old is None:
            metadata = {"uid": f"uid-{self.version + 1:05}", **metadata, "generation": 1, "creationTimestamp": self.now()}
            if obj["kind"] == PVC:
                metadata["finalizers"] = list(dict.fromkeys([*metadata.get("finalizers", ()), PVC_PROTECTION]))
            if obj["kind"] == "Job":
                obj = merged(obj, {"spec": {"selector": {"matchLabels": {"batch.kubernetes.io/controller-uid": metadata["uid"]}}}})
        else:
            check_preconditions(old, metadata)
            kept = ("uid", "resourceVersion", "creationTimestamp", "deletionTimestamp")
            metadata |= {key: old["metadata"][key] for key in kept if key in old["metadata"]}
            metadata["generation"] = old["metadata"]["generation"] + (old.get("spec") != obj.get("spec"))
        validate(old, obj)
        obj = {**obj, "metadata": metadata}
        return obj if dry_run else self.commit(obj)

    def track_fields(self, kind, name):
        """Adds managedFields to an object. The other objects have none, because they would double the cost of every request."""
        live = self.require(kind, name)
        if "managedFields" not in live["metadata"]:
            owners = {(manager, "Apply"): managed_fields.values_of(manifest) for manager, manifest in self.applied.get(live.uid, {}).items()}
            self.commit(managed_fields.with_owners(live, owners or {("kube-controller-manager", "Update"): managed_fields.values_of(live)}))

    def update(self, live, obj, dry_run, manager):
        return self.store(managed_fields.after_update(live, obj, manager) if "managedFields" in live["metadata"] else obj, dry_run)

    def patch(self, kind, name, patch, dry_run=False, manager="kubectl-patch"):
        live = self.require(kind, name)
        return self.update(live, merged(live, patch), dry_run, manager)

    def replace(self, manifest, dry_run=False, manager="kubectl-replace"):
        live = self.require(manifest["kind"], manifest["metadata"]["name"])
        return self.update(live, merged({}, {**manifest, "status": live.get("status")}), dry_run, manager)

    def apply(self, manifest, manager="kubectl", dry_run=False):
        """Performs a forced server-side apply. In an object without managedFields, all lists but the finalizers are atomic."""
        live = self.get(manifest["kind"], manifest["metadata"]["name"])
        check_preconditions(live, manifest["metadata"])
        manifest = merged(manifest, {"status": None, "metadata": {"uid": None, "resourceVersion": None}})
        previous = self.applied.get(live.uid, {}) if live else {}
        others = [one for name, one in previous.items() if name != manager]
        finalizers = {"metadata": {"finalizers": applied_finalizers(live, previous.get(manager), [*others, manifest])}}
        if at(live, "metadata", "managedFields"):
            return self.store(merged(managed_fields.after_apply(live, manifest, manager), finalizers), dry_run)
        owners = {**previous, manager: Stored(manifest)}
        obj = self.store(merged(merged(without_released_fields(live or {}, previous.get(manager, {}), owners.values()), manifest), finalizers), dry_run)
        if not dry_run:
            self.applied[obj.uid] = owners
        return obj

    def delete(self, kind, name, policy="Background", force=False):
        obj = self.require(kind, name)
        finalizers = obj["metadata"].get("finalizers", []) + {"Background": [], "Orphan": ["orphan"], "Foreground": ["foregroundDeletion"]}[policy]
        has_grace_period = kind == "Pod" and "nodeName" in obj["spec"] and not force
        if not finalizers and not has_grace_period:
            self.remove(obj)
        elif not is_deleting(obj):
            self.commit(merged(obj, {"metadata": {"deletionTimestamp": self.now(), "finalizers": finalizers or None}}))
