"""no_drop.py LIBRARY: checks that no field of the four kinds is ignored silently.

The fields come from the JSON Schema, so a new field is covered without a change here. On each base deployment, each field is set to
several values. Each value except the current one must change the rendered manifests or cause a diagnostic about the field.
LIBRARY is libpravegagen.so, which renders all inputs in this process.
"""

from __future__ import annotations

import ctypes
import functools
import json
import re
import sys
from collections import Counter
from typing import NamedTuple

from field_walk import API_VERSIONS, BASES, deployment, fields, samples, value_at, with_parents, with_setting

# A field can be silent only if it matches a row: (the field's path, the bases, the reason). Each row must be needed.
EXCEPTIONS = [
    (r"kubernetesCluster|lint\.waivers", ".*", "Only --fleet and lint read these fields."),
    (r"kubernetesVersion", ".*", "It selects the API version against which the input is checked. The manifests suit every version."),
    (r"spec\.(nodes|zones|clusterDomain|networkPolicy\.nodes)", ".*", "These facts about the cluster matter only if a rule or an address depends on them."),
    (r"podSecurity", ".*", "The generated pods meet both restricted and baseline. The level selects the checks of the user's containers."),
    (r"spec\.for", ".*", "Some tools need no annotations."),
    (r"storage\.layout", ".*", "With one directory of each type, both layouts produce the same volumes."),
    (r"spec\.jobs\.(podLabels|podAnnotations|resources)", "operator", "Operator mode renders no Job. Only the Jobs of plans and checks use these fields."),
    (r"blockOwnerDeletion|upgradeTimeout|rollbacktimeout|reclaimPolicy", "operator", "A running operator reads these fields."),
]

# These codes would mean that a sample above is malformed.
BAD_SAMPLE = {"PVG1203", "PVG1206"}

LIBRARY = ctypes.CDLL(sys.argv[1])


class Text(ctypes.Structure):
    _fields_ = (("data", ctypes.c_void_p), ("size", ctypes.c_size_t))


def call(action, text="", **request):
    """Returns the response and the output of one call."""
    data = (json.dumps({"action": action, **request}) + "\n" + text).encode()
    result, answer = ctypes.c_void_p(), Text()
    LIBRARY.pvg_call(data, ctypes.c_size_t(len(data)), ctypes.byref(result))
    LIBRARY.pvg_result_answer(result, ctypes.byref(answer))
    head, _, output = ctypes.string_at(answer.data, answer.size).partition(b"\n")
    LIBRARY.pvg_result_free(result)
    return json.loads(head), output


class Outcome(NamedTuple):
    output: int | None  # A hash of the manifests, or None if the input was rejected.
    diagnostics: frozenset


@functools.cache
def render_text(text):
    head, output = call("render", text, inputs=[{"name": "input"}], options={"output": "json"})
    found = frozenset((one["code"], one["path"], one["message"]) for one in head["diagnostics"])
    return Outcome(hash(output) if head["status"] == 0 else None, found)


def render(documents):
    return render_text("\n---\n".join(json.dumps(document) for document in documents.values()))


def verdict(base, path, schema, parents):
    """Returns "silent", "changed", "diagnosed", or "masked" if another error rejects the input whatever the value is."""
    context = with_parents(base, path, parents)
    before = render(context)
    own = path.partition(".")[2] + "."
    results = []
    for value in samples(path, schema):
        after = render(with_setting(context, path, value))
        if malformed := [one for one in after.diagnostics if one[0] in BAD_SAMPLE]:
            sys.exit(f"{path}: the sample {value} is malformed: {malformed}")
        # A diagnostic about an enclosing object counts too, unless the base deployment already has it.
        about_parent = any(own.startswith(one[1] + ".") for one in after.diagnostics - render(base).diagnostics)
        if after.output not in (None, before.output):
            results.append("changed")
        elif about_parent or after.diagnostics - before.diagnostics:
            results.append("diagnosed")
        elif value != value_at(context, path):
            results.append("masked" if after.output is None else "silent")
    # One silent value can be the default, but only if the field is unset and another value has an effect.
    if "silent" in results and len(results) > 1 and value_at(context, path) is None:
        results.remove("silent")
    return next((result for result in ("silent", "changed", "diagnosed") if result in results), "masked")


def main():
    schemas = {kind: json.loads(call("schema", arguments=[kind])[1]) for kind in API_VERSIONS}
    all_fields = [field for kind, schema in schemas.items() for field in fields(kind + ".spec", schema["properties"]["spec"])]
    bases = {name: deployment(settings) for name, settings in BASES.items()}
    problems = [f"the base {name} is rejected: {render(base).diagnostics}" for name, base in bases.items() if render(base).output is None]
    counts, used = Counter(), set()
    for path, schema, parents in all_fields:
        verdicts = {name: verdict(base, path, schema, parents) for name, base in bases.items()}
        counts.update(verdicts.values())
        if set(verdicts.values()) == {"masked"}:
            problems.append(f"{path}: not tested, because another error rejects every input")
        for name in (name for name, result in verdicts.items() if result == "silent"):
            rows = {row for row in EXCEPTIONS if re.search(f"({row[0]})$", path) and re.fullmatch(row[1], name)}
            used |= rows
            if not rows:
                problems.append(f"{path}: on the base {name}, a value changes nothing and causes no diagnostic")
    problems += [f"the exception for {row[0]} is no longer needed" for row in EXCEPTIONS if row not in used]
    if len(all_fields) < 250:
        problems.append(f"only {len(all_fields)} fields were found; has the format of the schema changed?")
    print(f"{len(all_fields)} fields on {len(bases)} bases, {render_text.cache_info().currsize} inputs: {dict(counts)}")
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    main()
