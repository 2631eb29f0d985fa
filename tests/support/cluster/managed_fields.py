"""Field ownership, for the objects that have metadata.managedFields. A path is a tuple of keys in the FieldsV1 format."""

from .objects import at, compact, merged

# All other lists are atomic.
MERGE_KEYS = {"f:containers": "name", "f:initContainers": "name", "f:env": "name", "f:volumes": "name", "f:volumeMounts": "mountPath"}
UNMANAGED = ("apiVersion", "kind", "metadata", "status")
MANAGED_METADATA = ("labels", "annotations")


def leaves(value, path=()):
    if value and isinstance(value, dict):
        for key, child in value.items():
            yield from leaves(child, (*path, f"f:{key}"))
    elif value and isinstance(value, list) and (key := MERGE_KEYS.get(path[-1])):
        for item in value:
            yield from leaves(item, (*path, f"k:{compact({key: item[key]})}"))
    else:
        yield path, value


def values_of(obj):
    fields = {key: value for key, value in obj.items() if key not in UNMANAGED}
    metadata = {key: obj["metadata"][key] for key in MANAGED_METADATA if obj["metadata"].get(key)}
    return {path: value for path, value in [*leaves(fields), *leaves(metadata, ("f:metadata",))] if path not in ((), ("f:metadata",))}


def tree_of(paths):
    root = {}
    for path in paths:
        node = root
        for key in path:
            node = node.setdefault(key, {".": {}} if key.startswith("k:") else {})
    return root


def paths_in(tree, path=()):
    return {one for key, child in tree.items() if key != "." for one in paths_in(child, (*path, key))} or {path}


def assembled(tree, values, path=()):
    if not (children := {key: assembled(child, values, (*path, key)) for key, child in tree.items() if key != "."}):
        return values[path]
    return list(children.values()) if next(iter(children)).startswith("k:") else {key[2:]: child for key, child in children.items()}


def owners_of(obj):
    """Returns the paths of each (manager, operation)."""
    return {(entry["manager"], entry["operation"]): paths_in(entry["fieldsV1"]) for entry in at(obj, "metadata", "managedFields") or ()}


def with_owners(obj, owners):
    entries = [{"apiVersion": obj["apiVersion"], "fieldsType": "FieldsV1", "fieldsV1": tree_of(sorted(paths)), "manager": manager,
                "operation": operation} for (manager, operation), paths in owners.items() if paths]
    return merged(obj, {"metadata": {"managedFields": entries}})


def without_fields_of(obj, managers):
    if not (hidden := set().union(*(paths for (manager, _), paths in owners_of(obj).items() if manager in managers))):
        return obj
    values = {path: value for path, value in values_of(obj).items() if path not in hidden}
    return assembled(tree_of(values), values)


def after_update(old, new, manager):
    """Gives the changed fields to the manager. A request without managedFields keeps the stored entries."""
    before, after = values_of(old), values_of(new)
    changed = {path for path, value in after.items() if path not in before or before[path] != value}
    owners = {owner: (paths & after.keys()) - changed for owner, paths in (owners_of(new) or owners_of(old)).items()}
    owners[manager, "Update"] = owners.get((manager, "Update"), set()) | changed
    return with_owners(new, owners)


def after_apply(live, manifest, manager):
    before, given, owners = values_of(live), values_of(manifest), owners_of(live)
    released = owners.get((manager, "Apply"), set())
    changed = {path for path, value in given.items() if before.get(path) != value}
    owners = {owner: paths - changed for owner, paths in owners.items()} | {(manager, "Apply"): set(given)}
    released = released.difference(*owners.values())
    values = given | {path: value for path, value in before.items() if path not in given and path not in released}
    rest = merged({key: live[key] for key in UNMANAGED if key in live}, {"metadata": manifest["metadata"] | dict.fromkeys(MANAGED_METADATA)})
    return with_owners(merged(rest, assembled(tree_of(values), values)), owners)
