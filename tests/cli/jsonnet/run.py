"""run.py --golden DIR PRAVEGAGEN: the golden inputs give the same objects through Jsonnet as without it.

Each input goes three ways: through an overlay that changes nothing, whose bytes must be those of the case; through render() in a
program; and as `render -o map` through the command jsonnet, when it is installed. At least 40
inputs must go each way. Then the sizes of jsonnet-lib must render without a warning but that about long-term storage, which they leave
to the user.
"""
import argparse
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
LIBRARY = ROOT / "jsonnet-lib"
MOST = 20  # inputs of one program, since most of a run's time is Jsonnet's start

SIZES = """\
local pravega = import 'pravega.libsonnet';
local size = pravega.sizes['%s'];
pravega.list([pravega.zookeeper.new('zk') + size.zookeeper, pravega.bookkeeper.new('bk') + size.bookkeeper,
              pravega.cluster.new('pv') + size.cluster])
"""


def run(command, **more):
    return subprocess.run([str(word) for word in command], capture_output=True, check=False, **more)


def identity(thing):
    return thing["kind"], thing["metadata"].get("namespace", ""), thing["metadata"]["name"]


class Case:
    def __init__(self, folder, number):
        self.name = f"{folder.parent.name}/{folder.name}"
        self.number = number
        options = folder / "options"
        self.words = options.read_text(encoding="utf-8").split() if options.exists() else []
        self.files = sorted(f for f in folder.iterdir() if f.name == "input.yaml" or f.name.startswith("input-"))
        self.expected = (folder / "expected.yaml").read_bytes()
        self.objects = []


def through_overlay(tool, cases, work):
    """Also notes the objects of each case."""
    (work / "same.jsonnet").write_text("function(objects) objects\n")
    for case in cases:
        done = run([tool, "render", *case.words, "--overlay", work / "same.jsonnet", *case.files])
        if done.returncode != 0 or done.stdout != case.expected:
            yield f"{case.name}: an overlay that changes nothing: exit {done.returncode}\n{done.stderr.decode()[-2000:]}"
        case.objects = json.loads(run([tool, "render", *case.words, "-o", "json", *case.files]).stdout)


def through_lists(way, cases, value_of, evaluate, work):
    """One program for some cases at a time; value_of(case) is the map of its objects."""
    for at in range(0, len(cases), MOST):
        some = cases[at : at + MOST]
        members = "".join(f"  '{case.number}': pravega.list({value_of(case)}).items,\n" for case in some)
        (work / "program.jsonnet").write_text("local pravega = import 'pravega.libsonnet';\n{\n" + members + "}\n")
        done = evaluate(work / "program.jsonnet")
        if done.returncode != 0:
            yield f"{way}: exit {done.returncode}\n{done.stderr.decode()[-2000:]}"
            continue
        lists = json.loads(done.stdout)
        for case in some:
            got = lists[str(case.number)]
            if sorted(got, key=identity) != sorted(case.objects, key=identity):
                yield f"{case.name}: {way}: other objects"
            elif [o["kind"] for o in got] != [o["kind"] for o in case.objects]:
                yield f"{case.name}: {way}: another order"


def through_program(tool, cases, work):
    """By the options, which are those of the whole program."""
    groups = {}
    for case in cases:
        if len(case.files) == 1 and not any(word.startswith("--set") for word in case.words):
            (work / f"{case.number}.yaml").write_bytes(case.files[0].read_bytes())
            groups.setdefault(tuple(case.words), []).append(case)
    if sum(map(len, groups.values())) < 40:
        yield "too few inputs for a program"
    for words, group in groups.items():
        yield from through_lists("pravegagen jsonnet", group,
                                 lambda case: f"pravega.render(importstr '{case.number}.yaml')",
                                 lambda program, words=words: run([tool, "jsonnet", *words, program]), work)


def through_command(tool, cases, work):
    for case in cases:
        (work / f"{case.number}.json").write_bytes(run([tool, "render", *case.words, "-o", "map", *case.files]).stdout)
    yield from through_lists("jsonnet", cases, lambda case: f"import '{case.number}.json'",
                             lambda program: run(["jsonnet", "-J", LIBRARY, program]), work)


def size_problems(tool, size, work):
    (work / "size.jsonnet").write_text(SIZES % size)
    resources = run([tool, "jsonnet", work / "size.jsonnet"])
    report = run([tool, "validate", "-o", "json"], input=resources.stdout)
    for problem in json.loads(report.stdout)["diagnostics"]:
        yield f"size {size}: {problem['code']}: {problem['path']}: {problem['message']}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--golden", required=True, type=pathlib.Path)
    parser.add_argument("tool")
    options = parser.parse_args()
    folders = sorted(f.parent for f in options.golden.glob("*/*/expected.yaml"))
    cases = [Case(folder, number) for number, folder in enumerate(folders)]
    cases = [case for case in cases if not any(word.startswith("--command=") for word in case.words)]
    found = []
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        found += through_overlay(options.tool, cases, work)
        found += through_program(options.tool, cases, work)
        if shutil.which("jsonnet"):
            found += through_command(options.tool, cases, work)
        for size in ("small", "medium", "large"):
            found += size_problems(options.tool, size, work)
    print("\n".join(found))
    print(f"{len(cases)} inputs, {len(found)} problems")
    return 0 if not found and len(cases) >= 40 else 1


if __name__ == "__main__":
    sys.exit(main())
