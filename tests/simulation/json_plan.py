"""Performs the actions of a teardown plan in the JSON format, as a program that embeds the library would."""

from bystanders import WORKLOADS
from cluster import ApiError
from cluster.library import perform_write
from cluster.objects import at, has_condition, is_deleting, is_finished, merged, selects


def perform_stage(world, stage, known):
    for action in stage["actions"] + stage["gates"]:
        if action["operation"] != "skipIfGone":
            perform_action(world, action, known)
        elif not (live := world.cluster.get(action["object"]["kind"], action["object"]["name"])) or is_deleting(live):
            return


def perform_action(world, action, known):
    """`known` has the objects from which the plan was created. They and the plan's own objects are trusted, and all later ones are skipped."""
    def is_unchanged(key):
        return at(world.cluster.get(*key), "metadata", "uid") == at(known.get(key), "metadata", "uid")

    if action["operation"] == "apply":
        for manifest in action["manifests"]:
            key = manifest["kind"], manifest["metadata"]["name"]
            if world.cluster.get(*key) and not is_unchanged(key):
                raise ApiError(409, f"{key[0]}/{key[1]} was created after the plan")
            body = merged(manifest, {"metadata": {"uid": at(world.cluster.get(*key), "metadata", "uid")}})
            known[key] = world.write({"verb": "apply", "object": {"kind": key[0], "name": key[1]}, "body": body, "fieldManager": "kubectl"})
        return
    if "labels" in action:
        for kind, name in list(known):
            has_labels = selects({"matchLabels": action["labels"]}, known[kind, name]["metadata"].get("labels"))
            if kind == action["object"]["kind"] and has_labels and name.rstrip("0123456789") in action["namePrefixes"]:
                perform_action(world, {"operation": action["operation"], "object": {"kind": kind, "name": name}}, known)
        return
    key = action["object"]["kind"], action["object"]["name"]
    if key not in known or not is_unchanged(key):
        return
    target = {**action["object"], "uid": known[key].uid}
    if "removesFinalizer" in action:
        metadata = world.cluster.get(*key)["metadata"]
        others = [name for name in metadata["finalizers"] if name != action["removesFinalizer"]]
        world.write({"verb": "patch", "object": target, "body": {"metadata": {"finalizers": others, "resourceVersion": metadata["resourceVersion"]}}})
    elif action["operation"] == "patch":
        world.write({"verb": "patch", "object": target, "body": action["patch"]})
    elif action["operation"] == "delete":
        perform_write(world, {"verb": "delete", "object": target, "propagationPolicy": "Foreground" if key[0] in WORKLOADS else "Background"})
        while key[0] in (*WORKLOADS, "Pod") and is_unchanged(key):
            world.pause()
    elif action["operation"] == "wait" and key[0] == "Job":
        while not is_finished(world.cluster.get(*key)):
            world.pause()
        if has_condition(world.cluster.get(*key), "Failed"):
            raise ApiError(500, f"Job/{key[1]} failed")
    else:
        raise NotImplementedError(action["what"])
