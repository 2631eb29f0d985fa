"""run.py PRAVEGAGEN: checks that following a hint removes its diagnostic and causes no other error.

The inputs are the golden cases, the reported cases and inputs.yaml. These forms of hint are applied:

  set `FIELD: VALUE`        FIELD is the last segment of the diagnostic's path, or a full path that starts with "spec."
  also set `FIELD: VALUE`   FIELD is a sibling of the diagnostic's field
  add `FIELD: VALUE`        FIELD is a child of the diagnostic's field, or of the path after " to "
  change it to `VALUE`      the diagnostic is about a list item
  did you mean "TEXT"?      TEXT replaces the key of an unknown field or property, and the value otherwise
  remove this field         also "option", "variable" and "annotation"
"""

import copy
import functools
import json
import pathlib
import re
import subprocess
import sys
from collections import Counter

import yaml

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
MINIMUM = {"set": 400, "also set": 15, "add": 10, "change it to": 2, "did you mean": 50, "remove": 80}
LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
DUMPER = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
SEGMENT = re.compile(r'\.?([^.\[\]]+)|\[(\d+)\]|\[("(?:[^"\\]|\\.)*")\]')
ABOUT_KEYS = {"PVG1201", "PVG1601", "PVG1607"}
FIELD = "`[^`]+: [^`]+`"
FIELDS = f"{FIELD}(?: and {FIELD})*"

# These inputs contain a second mistake, which is reported only after the hint has fixed the first.
SECOND_MISTAKES = {
    ("bad-misspelt-kind", "kind"): "the input has no ZookeeperCluster or BookkeeperCluster",
    ("bad-fields", "sepc"): "the input has no ZookeeperCluster",
    ("bad-fields", "spec.bookkeeper.storage.ledgerVolumeClaimTemplate.accessMode"): "the value is not a list",
    ("bad-image-twice", "spec.bookkeeper.image.imageSpec.tag"): "the tag is set twice",
    ("BK-29", "spec.image.repository"): "pullPolicy must be moved too, as its own hint says",
    ("BK-29", "spec.image.pullPolicy"): "repository must be moved too, as its own hint says",
}


def segments(path):
    return [key or (int(index) if index else json.loads(quoted)) for key, index, quoted in SEGMENT.findall(path)]


def string(text):
    return yaml.ScalarNode("tag:yaml.org,2002:str", text, style='"')


def child(node, key):
    if isinstance(node, yaml.SequenceNode):
        return node.value[key] if isinstance(key, int) and key < len(node.value) else None
    return next((v for k, v in node.value if k.value == key), None) if isinstance(node, yaml.MappingNode) else None


def find(node, path):
    return functools.reduce(child, path, node)


def put(node, path, value):
    """Sets the value at the path and creates missing parents. None removes the field."""
    key, *rest = path
    if rest:
        if not isinstance(child(node, key), yaml.CollectionNode):
            put(node, [key], yaml.MappingNode("tag:yaml.org,2002:map", []))
        put(child(node, key), rest, value)
    elif isinstance(node, yaml.SequenceNode):
        node.value[key : key + 1] = [value] if value else []
    else:
        node.value = [(k, v) for k, v in node.value if k.value != key] + ([(string(key), value)] if value else [])


def fields_in(text):
    return [(key.value, value) for one in re.findall("`([^`]+)`", text) for key, value in yaml.compose(one, LOADER).value]


def edits_of(diagnostic, root):
    """Returns the form of the hint and its edits as (path, value), or None if the hint proposes nothing specific."""
    hint, path = diagnostic.get("hint", ""), segments(diagnostic["path"])
    if match := re.match(f"also set ({FIELDS})", hint):
        return "also set", [([*path[:-1], field], value) for field, value in fields_in(match[1])]
    if match := re.match(f"(?:to render it, )?set ({FIELD})", hint):
        ((field, value),) = fields_in(match[1])
        if field in (path[-1], "apiVersion"):
            return "set", [([*path[:-1], field], value)]
        return ("set", [(segments(field), value)]) if field.startswith(("spec.", "metadata.")) else None
    if match := re.fullmatch(rf"add ({FIELDS})(?: to (spec\S+))?", hint):
        parent = segments(match[2]) if match[2] else path
        return "add", [([*parent, field], value) for field, value in fields_in(match[1])]
    if match := re.match(r"change it to `([^`]+)`", hint):
        return "change it to", [(path, yaml.compose(match[1], LOADER))]
    if re.match(r"remove this (field|option|variable|annotation)\b", hint):
        return "remove", [(path, None)]
    match = re.match(r'did you mean (?:"([^"]+)"|(spec\S+)\?)', hint)
    if not match or "(added in" in hint:
        return None
    if diagnostic["code"] not in ABOUT_KEYS:
        return "did you mean", [(path, string(match[1]))]
    if isinstance(path[-1], int):
        return "did you mean", [(path, string(re.sub(r"^-D[^=]+", f"-D{match[1]}", find(root, path).value)))]
    names = match[1].split(".") if match[1] and diagnostic["code"] == "PVG1201" else [match[1]]
    return "did you mean", [(path, None), (segments(match[2]) if match[2] else path[:-1] + names, find(root, path))]


@functools.cache
def validate(tool, text, options):
    command = [tool, "validate", "-o", "json", *options, "-"]
    run = subprocess.run(command, input=text, capture_output=True, text=True, timeout=60, check=False)
    if run.returncode not in (0, 3):
        sys.exit(f"validate exits with code {run.returncode}: {run.stderr}\n{text}")
    return json.loads(run.stdout)["diagnostics"]


def tally(diagnostics):
    return Counter((d["severity"], d["code"], d["path"]) for d in diagnostics)


def check(tool, text, options):
    """Applies each hint on its own, and yields its form, its diagnostic and the problems that remain."""
    try:
        documents = list(yaml.compose_all(text, LOADER))
    except yaml.YAMLError:
        return
    before = validate(tool, text, options)

    def edited(index, edits):
        changed = copy.deepcopy(documents[index])
        for path, value in edits:
            put(changed, path, value)
        return validate(tool, yaml.serialize_all([*documents[:index], changed, *documents[index + 1 :]], Dumper=DUMPER), options)

    for diagnostic in before:
        if not diagnostic["path"] or diagnostic.get("file") != "<stdin>":
            continue
        index = max((i for i, d in enumerate(documents) if d.start_mark.line < diagnostic["line"]), default=0)
        proposal = edits_of(diagnostic, documents[index])
        if proposal is None or "items" in [k.value for k, _ in documents[index].value]:
            continue
        form, edits = proposal
        after = edited(index, edits)
        own = (diagnostic["severity"], diagnostic["code"], diagnostic["path"])
        problems = ["the diagnostic remains"] if tally(after)[own] >= tally(before)[own] else []
        new = [key for key in tally(after) - tally(before) if key[0] == "error"]
        if new and diagnostic["severity"] == "error":
            # An error stops the later checks. Errors that also appear without the faulty field were only hidden by it.
            hidden = tally(edited(index, [(segments(diagnostic["path"]), None)]))
            new = [key for key in new if key not in hidden]
        problems += [f"new error {d['code']} {d['path']}: {d['message']}" for d in after if (d["severity"], d["code"], d["path"]) in new]
        yield form, diagnostic, problems


def cases():
    for path in sorted(ROOT.glob("golden/*/*/input.yaml")):
        file, old = path.with_name("options"), path.with_name("old.yaml")
        options = [word for word in (file.read_text().split() if file.exists() else []) if not word.startswith(("--command", "--set"))]
        yield path, path.read_text(errors="replace"), (*options, *([f"--old={old}"] if old.exists() else []))
    for path in [*sorted((HERE.parent / "reports/inputs").glob("*.yaml")), HERE / "inputs.yaml"]:
        for document in re.split(r"(?m)^---\s*$", path.read_text()):
            for mode in ("operator", "hardened"):
                yield path, document, (f"--mode={mode}",)


def main():
    applied, failed, excused = Counter(), 0, set()
    for path, text, options in cases():
        for form, diagnostic, problems in check(sys.argv[1], text, options):
            key = (path.parent.name if path.name == "input.yaml" else path.stem, diagnostic["path"])
            if problems and key in SECOND_MISTAKES:
                excused.add(key)
                continue
            applied[form] += 1
            failed += bool(problems)
            for problem in problems:
                print(path.relative_to(ROOT), *options, diagnostic["code"], f"{diagnostic['path']}: {diagnostic['hint']}\n  {problem}")
    stale = sorted(SECOND_MISTAKES.keys() - excused)
    if stale:
        print("remove these entries from SECOND_MISTAKES:", stale)
    too_few = [f"{form} ({applied[form]} of at least {least})" for form, least in MINIMUM.items() if applied[form] < least]
    if too_few:
        print("too few hints were applied:", ", ".join(too_few))
    print(f"{applied.total() - failed} passed, {failed} failed: {dict(applied)}")
    return int(bool(failed or too_few or stale))


if __name__ == "__main__":
    sys.exit(main())
