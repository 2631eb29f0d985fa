"""commands.py [--cluster] PRAVEGAGEN [PAGE…]: the command blocks of README.md and docs/ do what the pages say.

The blocks of a page run in order in a folder of their own. In it are examples/quickstart.yaml as cluster.yaml, without its namespace,
the files of commands/PAGE/, and what the page itself shows: a block whose first line is a comment with a file's name. Without
--cluster those are left out that need other tools. With it they have kubectl and a namespace on the control plane of
tests/e2e/control-plane, in which the script `before` of commands/PAGE/ makes what the page takes for granted, and of kustomize and Helm
what scripts/tools has built; Go must be on PATH, and PKG_CONFIG_PATH lead to an installed library.

Comments in a page, directly before a block: `exit code 1`, with which it must end in place of 0, and `not run: WHY`. Such a block must
at least be one that bash can read.

The comment `output of: COMMAND` marks a block as an excerpt of what COMMAND prints. Each document of a YAML block must be part of one
document on standard output. The lines of any other block must all be printed, in the same order; a line `...` marks an omission.
"""
import argparse
import collections
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile

import yaml

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
BLOCK = re.compile(r"^(?:<!-- (.*?) -->\n)?```(\w+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
SHOWN_FILE = re.compile(r"(?:#|//) ([\w./-]+\.\w+)\n")
# A script that bash is given here is one that pravegagen printed, and calls kubectl.
# apply, --apply and --from-cluster call kubectl too. So does status, unless it reads a file.
TOOL = re.compile(r"\b(?:kubectl|kustomize|helm3?|go|pkg-config)\b|^bash\b|--from-cluster|--apply|pravegagen apply|pravegagen status(?! --(?:live|check-job))", re.MULTILINE)
NOT_RUN = "not run: "
OUTPUT_OF = "output of: "
PATIENCE = int(os.environ.get("PLANE_PATIENCE", "120"))


class Shell:
    """Runs commands in a folder, with a PATH and a home of its own."""

    def __init__(self, folder, programs, settings):
        self.folder = folder / "work"
        home = folder / "home"
        own = home / ".local/bin"
        for path in (self.folder, own):
            path.mkdir(parents=True)
        for name, program in programs.items():
            (own / name).symlink_to(program)
        self.env = {**os.environ, **settings, "HOME": str(home), "PATH": f"{own}:{os.environ['PATH']}"}

    def run(self, text):
        """(exit code, output). What the commands leave in the background ends with them."""
        with tempfile.TemporaryFile("w+") as output:
            process = subprocess.Popen(["bash", "-euo", "pipefail", "-c", text], cwd=self.folder, env=self.env, stdin=subprocess.DEVNULL,
                                       stdout=output, stderr=subprocess.STDOUT, start_new_session=True)
            try:
                code = process.wait(PATIENCE)
            except subprocess.TimeoutExpired:
                code = f"none after {PATIENCE} s"
            try:
                os.killpg(process.pid, signal.SIGKILL)
            except ProcessLookupError:
                pass
            process.wait()
            output.seek(0)
            return code, output.read()

    def must(self, text):
        code, output = self.run(text)
        if code != 0:
            raise RuntimeError(f"{text}\nexit code {code}\n{output}")


class Cluster:
    """A control plane with a namespace for each page, and the tools that the pages use with it."""

    def __init__(self):
        sys.path.insert(0, str(ROOT / "tests/e2e/control-plane"))
        from suite import plane

        binaries = plane.binaries()
        built = subprocess.run([ROOT / "scripts/tools", "--list"], check=True, stdout=subprocess.PIPE, text=True).stdout
        self.programs = {name: path for name, _, path in map(str.split, built.splitlines()) if path != "missing"}
        self.programs["kubectl"] = binaries / "kubectl"
        if "helm4" in self.programs:
            self.programs["helm"] = self.programs["helm4"]
        self.plane = plane.Plane(binaries)

    def __enter__(self):
        self.plane.start()
        return self

    def __exit__(self, *_):
        self.plane.stop()

    def settings(self, folder):
        config = folder / "kubeconfig"
        shutil.copy(self.plane.state / "kubeconfig", config)
        # What kubectl has learnt of the server is kept from page to page.
        return {"KUBECONFIG": str(config), "KUBECACHEDIR": str(self.plane.folder / "cache")}


def prepare(shell, page, with_cluster):
    own = HERE / "commands" / page
    example = (ROOT / "examples/quickstart.yaml").read_text()
    (shell.folder / "cluster.yaml").write_text(example.replace("  namespace: streams\n", ""))
    if own.is_dir():
        shutil.copytree(own, shell.folder, dirs_exist_ok=True)
    for name in ("integrations", "jsonnet-lib"):
        (shell.folder / name).symlink_to(ROOT / name)
    shell.must("git init -q && git add . && git -c user.name=- -c user.email=- commit -qm -")
    if with_cluster:
        shell.must(f"kubectl create namespace {page} && kubectl config set-context --current --namespace={page}")
        if (own / "before").exists():
            shell.must("./before")


def is_part(shown, actual):
    """Whether `shown` equals `actual` with some object fields and list items omitted."""
    if isinstance(shown, dict) and isinstance(actual, dict):
        return all(key in actual and is_part(value, actual[key]) for key, value in shown.items())
    if isinstance(shown, list) and isinstance(actual, list):
        remaining = iter(actual)
        return all(any(is_part(item, candidate) for candidate in remaining) for item in shown)
    return shown == actual


def is_excerpt(block, language, command, shell):
    """Returns whether the block is an excerpt of the command's output, and that output."""
    if language == "yaml":
        code, output = shell.run(f"{command} 2>/dev/null")
        documents = list(yaml.safe_load_all(output))
        return code == 0 and all(any(is_part(shown, one) for one in documents) for shown in yaml.safe_load_all(block)), output
    _, output = shell.run(command)
    return is_part([line for line in block.splitlines() if line.strip() not in ("", "...")], output.splitlines()), output


def check(path, text, shell, tools, counts):
    for match in BLOCK.finditer(text):
        said, language, block = match[1] or "", match[2], match[3]
        if block.endswith("# Helm 3\n"):  # `helm` is Helm 4 here
            block = block.replace("helm", "helm3", 1)
        place = f"{path.relative_to(ROOT)}:{text.count(chr(10), 0, match.start(3))}"
        if said.startswith(OUTPUT_OF):
            matches, output = is_excerpt(block, language, said.removeprefix(OUTPUT_OF), shell)
            counts["passed" if matches else "failed"] += 1
            if not matches:
                print(f"{place}: not in the {said}\n{block}{'-' * 20}\n{output[-4000:]}")
        elif language != "sh":
            if shown := SHOWN_FILE.match(block):
                (shell.folder / shown[1]).write_text(block)
        elif said.startswith(NOT_RUN):
            print(f"{place}: {said}")
            counts["not run"] += 1
            if subprocess.run(["bash", "-n"], input=block, text=True).returncode != 0:
                counts["failed"] += 1
        elif lacking := set(TOOL.findall(block)) - tools:
            counts["left out for lack of " + min(lacking)] += 1
        else:
            wanted = int(said.removeprefix("exit code ") or 0)
            code, output = shell.run(block)
            counts["passed" if code == wanted else "failed"] += 1
            if code != wanted:
                print(f"{place}: exit code {code}, not {wanted}\n{block}{'-' * 20}\n{output[-4000:]}")


def check_pages(options, cluster):
    counts = collections.Counter(passed=0, failed=0)
    for path in options.pages:
        path = path.resolve()
        page = path.stem.lower()
        text = path.read_text()
        commands = [match[3] for match in BLOCK.finditer(text) if match[2] == "sh"]
        if not commands and OUTPUT_OF not in text:
            continue
        with tempfile.TemporaryDirectory(prefix="pravegagen-docs-") as folder:
            folder = pathlib.Path(folder)
            programs = {"pravegagen": options.pravegagen.resolve(), **(cluster.programs if cluster else {"kubectl": "/bin/false"})}
            shell = Shell(folder, programs, cluster.settings(folder) if cluster else {})
            prepare(shell, page, cluster and any(map(TOOL.search, commands)))
            check(path, text, shell, {"go", "pkg-config", "bash", "--from-cluster", "--apply", "pravegagen apply", "pravegagen status", *cluster.programs} if cluster else set(), counts)
            if cluster:
                # With large definitions the server needs long to describe itself to each kubectl.
                shell.must("kubectl delete crd --all")
    print("blocks:", ", ".join(f"{number} {what}" for what, number in counts.items()))
    return counts["failed"] > 0


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cluster", action="store_true")
    parser.add_argument("pravegagen", type=pathlib.Path)
    parser.add_argument("pages", nargs="*", type=pathlib.Path, default=[ROOT / "README.md", *sorted((ROOT / "docs").glob("*.md"))])
    options = parser.parse_args()
    if not options.cluster:
        return check_pages(options, None)
    with Cluster() as cluster:
        return check_pages(options, cluster)


if __name__ == "__main__":
    sys.exit(main())
