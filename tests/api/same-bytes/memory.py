"""memory.py PRAVEGAGEN: where things lie in memory decides about nothing.

Every hardened golden input and every deployment of the gallery is compiled with the memory as it comes, and with each piece on pages of
its own, which the kernel hands out downwards: what is ordered by addresses comes out the other way round. Every output is the same.
Each command must also succeed with output for at least half of the inputs, because two error messages are always equal."""
import collections
import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCATTERED = {"GLIBC_TUNABLES": "glibc.malloc.mmap_threshold=256:glibc.malloc.mmap_max=60000:glibc.malloc.tcache_count=0"}
COMMANDS = [["render"], ["render", "-o", "chart=FOLDER/chart"], ["render", "-o", "kustomize=FOLDER/kustomize"], ["validate"], ["lint"],
            ["graph"], ["images"], ["plan"], ["teardown"], ["default"]]
# This command needs live objects, which the golden cases of operator mode provide.
ADOPT = ["adopt", "--live=-", "-o", "json"]


def outputs(tool, source, command, environment):
    given = source.parent / "options"
    options = [word for word in (given.read_text().split() if given.exists() else []) if not word.startswith("--command=")]
    live = b""
    if command == ADOPT:
        resources = source.read_bytes()
        if b"uid:" not in resources:
            resources = re.sub(rb"(?m)^metadata:\n", b"metadata:\n  uid: a1\n", resources).replace(b"\nmetadata: {", b"\nmetadata: {uid: a1, ")
        live = resources + b"\n---\n" + source.with_name("expected.yaml").read_bytes()
        options = [word for word in options if not word.startswith("--mode=")]
    with tempfile.TemporaryDirectory() as folder:
        words = [word.replace("FOLDER", folder) for word in command]
        done = subprocess.run([tool, *words, *options, source.name], cwd=source.parent, env=os.environ | environment, capture_output=True,
                              input=live, check=False)
        files = {str(file.relative_to(folder)): file.read_bytes() for file in pathlib.Path(folder).rglob("*") if file.is_file()}
        return done.returncode, done.stdout, done.stderr.replace(folder.encode(), b""), files


def compare(tool, source, command):
    """Returns whether the command succeeded with output, and a problem or None."""
    plain, scattered = (outputs(tool, source, command, environment) for environment in ({}, SCATTERED))
    code, printed, _, files = plain
    succeeded = code == 0 if command in (["validate"], ["lint"]) else code in (0, 1) and bool(printed or files)
    if plain == scattered and code in (0, 1, 3):
        return succeeded, None
    return False, f"{source.relative_to(ROOT)}: {' '.join(command)}: exit {code}, and {scattered[0]} with the memory scattered"


def main():
    tool = os.path.abspath(sys.argv[1])
    sources = sorted([*ROOT.glob("golden/hardened/*/input.yaml"), *ROOT.glob("examples/gallery/*.yaml")])
    runs = [(source, command) for source in sources for command in COMMANDS]
    runs += [(live.with_name("input.yaml"), ADOPT) for live in sorted(ROOT.glob("golden/operator/*/expected.yaml"))]
    totals = collections.Counter(" ".join(command) for _, command in runs)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        found = list(pool.map(lambda each: compare(tool, *each), runs))
    problems = [problem for _, problem in found if problem]
    successes = collections.Counter(" ".join(command) for (_, command), (succeeded, _) in zip(runs, found) if succeeded)
    problems += [f"{command}: succeeded for only {successes[command]} of {total} inputs"
                 for command, total in totals.items() if successes[command] < total / 2]
    print("\n".join(problems))
    print(f"{len(found)} outputs, {len(problems)} problems")
    sys.exit(bool(problems) or len(found) < 500)


main()
