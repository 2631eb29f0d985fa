#!/usr/bin/env python3
"""run.py [OPTION…] PRAVEGAGEN: operator mode against the operators' own Go code, over custom resources at random.

Compiles the operators from their modules, gives both the same resources (stacks.py) and prints a line for each object that differs and for
each resource that only one of them refuses. What the API server would refuse, which the operators never see, is ours to refuse.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import yaml

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "parity"))
import stacks  # noqa: E402
from compare import compare  # noqa: E402

# The API server is not part of the comparison: what it says of the objects.
API_SERVER = re.compile(r"error\[PVG18\d\d\]")


def build(source, folder):
    """The program that answers for the operators, or None where a module cannot be had."""
    modules = folder / "go.mod"
    shutil.copy(HERE / "go.mod", modules)
    shutil.copy(HERE / "go.sum", folder / "go.sum")
    if source:
        replacement = f"github.com/pravega/pravega-operator={pathlib.Path(source).resolve()}"
        subprocess.run(["go", "mod", "edit", "-replace", replacement, str(modules)], check=True)
    recorder = folder / "operators"
    done = subprocess.run(["go", "build", "-modfile", str(modules), "-o", str(recorder), "."], cwd=HERE, text=True, stderr=subprocess.PIPE,
                          env={**os.environ, "CGO_ENABLED": "0"}, check=False)
    if done.returncode == 0:
        return recorder
    print(done.stderr, end="")
    if "403 Forbidden" in done.stderr or "404 Not Found" in done.stderr:
        return None
    raise SystemExit("the operators do not compile")


def ask_operators(recorder, resources):
    text = "\n".join(json.dumps(resource) for resource in resources)
    done = subprocess.run([recorder], input=text, text=True, stdout=subprocess.PIPE, check=True)
    return [json.loads(line) for line in done.stdout.splitlines()]


def differences(tool, resource, theirs):
    """Yields what differs, as lines."""
    ours = subprocess.run([tool, "render", "--mode=operator", "-o", "ndjson"], input=json.dumps(resource), text=True, capture_output=True, check=False)
    errors = [line for line in ours.stderr.splitlines() if "error[" in line]
    if "objects" not in theirs:
        if ours.returncode == 0:
            yield "only the operator refuses it: " + (theirs.get("refused") or theirs["broken"])
    elif ours.returncode == 0:
        objects = [json.loads(line) for line in ours.stdout.splitlines()]
        yield from compare([{"items": theirs["objects"]}], objects)
    elif not errors or not all(API_SERVER.search(line) for line in errors):
        yield f"only we refuse it: {errors or ours.stderr}"


class Quoting(yaml.SafeDumper):
    """Puts quotes around 1e8, which kubectl reads as a number and PyYAML does not."""


Quoting.add_representer(str, lambda dumper, text: dumper.represent_scalar("tag:yaml.org,2002:str", text, '"' if text[:1].isdigit() else None))


def record(folder, name, resource, theirs):
    (folder / name).mkdir()
    with open(folder / name / "input.yaml", "w", encoding="utf-8") as f:
        yaml.dump(resource, f, Quoting, sort_keys=False)
    with open(folder / name / "expected.json", "w", encoding="utf-8") as f:
        json.dump({"apiVersion": "v1", "kind": "List", "items": theirs["objects"]}, f, indent=1)
        f.write("\n")


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("tool", metavar="PRAVEGAGEN")
    parser.add_argument("--count", type=int, default=3000, help="how many resources (3000)")
    parser.add_argument("--first", type=int, default=0, help="the first one's seed (0)")
    parser.add_argument("--source", metavar="FOLDER", help="pravega-operator v0.5.7, for where its module cannot be had")
    parser.add_argument("--record", metavar="FOLDER", type=pathlib.Path, help="instead: put them there as cases of tests/parity")
    options = parser.parse_args()
    seeds = range(options.first, options.first + options.count)
    resources = [stacks.resource(seed) for seed in seeds]
    with tempfile.TemporaryDirectory() as folder:
        recorder = build(options.source, pathlib.Path(folder))
        if recorder is None:
            print("0 tests: the operators' modules are not to be had here (--source takes a folder)")
            return 0
        answers = ask_operators(recorder, resources)
    if options.record:
        for seed, resource, theirs in zip(seeds, resources, answers):
            if "objects" in theirs:
                record(options.record, f"dense-{resource['kind'].removesuffix('Cluster').lower()}-{seed}", resource, theirs)
        return 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        found = list(pool.map(lambda pair: list(differences(options.tool, *pair)), zip(resources, answers)))
    for seed, resource, lines in zip(seeds, resources, found):
        for line in lines:
            print(f"{resource['kind']}, seed {seed}: {line}")
    failed = sum(map(bool, found))
    made = sum("objects" in theirs for theirs in answers)
    print(f"{len(found) - failed} passed, {failed} failed; the operators refuse {len(answers) - made}")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
