"""What Argo Workflows and the kubelet do to the script and the volumes of a step before bash reads it, and the limits that they enforce."""

import functools
import json
import re
import typing

import yaml

MAX_WORKFLOW_BYTES = 1 << 20  # See workflow/packer in Argo's source.
MAX_VARIABLE_BYTES = 128 << 10  # Linux limits each environment variable. Argo passes the template of a step in ARGO_TEMPLATE.
MAX_ANNOTATION_BYTES = 256 << 10  # The API server limits the sum of a pod's annotations.


class Step(typing.NamedTuple):
    source: str
    mounts: dict  # Maps each mount path to the names and the contents of its files.

    def write(self, directory):
        """Writes the script to step.sh. Subdirectories replace the mounts, so the script gets their paths."""
        source = self.source
        for path, files in self.mounts.items():
            mount = directory / path.lstrip("/")
            mount.mkdir(parents=True, exist_ok=True)
            for name, content in files.items():
                (mount / name).write_text(content)
            source = source.replace(f" {path}/", f" {mount}/")
        (directory / "step.sh").write_text(source)


def marshal(value):
    """Returns the output of Go's json.Marshal."""
    text = json.dumps(value, separators=(",", ":"), ensure_ascii=False)
    return re.sub("[<>&\u2028\u2029]", lambda found: f"\\u{ord(found[0]):04x}", text)


def substitute(text, parameters):
    """Argo replaces its tags in the JSON form of a template. It does that several times, so the result must contain no tag."""
    def value_of(tag):
        assert re.fullmatch(r"[ -~\n\t]*", parameters[tag[1]]), "strconv.Quote can produce invalid JSON from other characters"
        return json.dumps(parameters[tag[1]])[1:-1]

    result = re.sub(r"\{\{workflow\.parameters\.([\w-]+)\}\}", value_of, text)
    assert "{{" not in result
    return result


def expand_variables(text):
    """The kubelet reduces $$ to $ in an environment variable, and replaces $(NAME) if the container has that variable."""
    return re.sub(r"\$(\$|\([A-Z][A-Z0-9_]*\))", lambda found: "$" if found[1] == "$" else "expanded", text)


def mounted_files(spec, template):
    """A pod gets the annotations of the Workflow's podMetadata and of its template. The kubelet writes an empty file for a missing one."""
    annotations = spec.get("podMetadata", {}).get("annotations", {}) | template["metadata"]["annotations"]
    assert sum(len(f"{key}{value}".encode()) for key, value in annotations.items()) <= MAX_ANNOTATION_BYTES
    fields = {f"metadata.annotations['{key}']": value for key, value in annotations.items()}
    volumes = {volume["name"]: {item["path"]: fields.get(item["fieldRef"]["fieldPath"], "") for item in volume["downwardAPI"]["items"]}
               for volume in spec.get("volumes", [])}
    return {mount["mountPath"]: volumes[mount["name"]] for mount in template["script"].get("volumeMounts", [])}


@functools.lru_cache(maxsize=1)
def steps(text):
    """Returns the steps of a Workflow in the order in which they run."""
    workflow = yaml.load(text, yaml.CSafeLoader)
    assert len(marshal(workflow).encode()) <= MAX_WORKFLOW_BYTES
    spec = workflow["spec"]
    parameters = {one["name"]: one.get("value", "example.com/kubectl") for one in spec["arguments"]["parameters"]}
    templates = {one["name"]: one for one in spec["templates"]}
    found = []
    for (step,) in templates[spec["entrypoint"]]["steps"]:
        template = json.loads(substitute(marshal(templates[step["template"]]), parameters))
        if "suspend" not in template:
            assert len(f"ARGO_TEMPLATE={marshal(template)}".encode()) < MAX_VARIABLE_BYTES
            found.append(Step(json.loads(expand_variables(marshal(template)))["script"]["source"], mounted_files(spec, template)))
    return found
