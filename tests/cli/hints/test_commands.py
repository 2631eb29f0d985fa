"""Runs the flags that `plan --scale` prints, and every pravegagen command that a message of the library or the CLI contains."""
import json
import pathlib
import re
import shlex
import subprocess

import pytest
from cluster import Cluster
from cluster.gateway import Gateway
from cluster.kubectl import Kubectl

ROOT = pathlib.Path(__file__).resolve().parents[3]
FILES = {"laptop": [], "small": ["--size=small"], "production": ["--size=production"], "small-zones": ["--size=small", "--zones=a,b,c"],
         "production-zones": ["--size=production", "--zones=a,b,c"]}
# A message can abbreviate a command. These are the words that a user fills in.
WORDS = {"FILE": "cluster.yaml", "PROPERTY": "controller.container.count", "--replace=POD": "--replace=zookeeper-1", "--old": "--old=cluster.yaml",
         "--restart=COMPONENT": "--restart=controller", "--write": "--write --record=digests"}
WITHOUT_INPUT = ("explain", "guard", "help", "init")


class KubectlWithoutShell(Kubectl):
    """The in-memory pods answer the queries of plans, but not the other commands that `status` runs in them."""

    def run(self, command):
        return (1, "", "forbidden") if command.verb == "exec" and command.is_write else super().run(command)


def run(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("name", FILES)
def test_flags_of_scale(pravegagen, name, tmp_path):
    file = tmp_path / "cluster.yaml"
    file.write_text(run(pravegagen, "init", *FILES[name]).stdout)
    for target in ("1", "2", "3", "6", "9", "30", "1MB/s", "200MB/s", "600MiB/s", "8000Mi/s"):
        advice = json.loads(run(pravegagen, "plan", "--scale", target, "-o", "json", file).stdout)
        # Only a cluster that shrinks, or whose nodes do not fit its zones, can need other changes.
        assert "rejection" not in advice or target in ("1", "2", "3"), (target, advice["rejection"])
        last_line = run(pravegagen, "plan", "--scale", target, file).stdout.splitlines()[-1]
        flags = shlex.split(last_line) if advice["settings"] else []
        assert flags[1::2] == advice["settings"]
        for command in (["validate"], ["plan", f"--old={file}"]):
            done = run(pravegagen, *command, *flags, file)
            assert done.returncode == 0, (target, done.stdout, done.stderr)


def printed_commands():
    found = set()
    for path in (*ROOT.glob("libpravegagen/src/**/*.[ch]*"), *ROOT.glob("cmd/pravegagen/**/*.cc")):
        text = re.sub(r'"\s*\n\s*"', "", re.sub(r"(?m)^\s*//.*", "", path.read_text()))
        found.update(match[1] for match in re.findall(r"""([`'])pravegagen ([a-z][^`'"|\n]*)\1""", text))
    return sorted(found - {"diff"})  # The bare `diff` is a value of KUBECTL_EXTERNAL_DIFF.


def test_commands_in_messages(pravegagen, cluster_helpers):
    commands = printed_commands()
    assert len(commands) > 15
    cluster = Cluster()
    with Gateway(cluster_helpers, KubectlWithoutShell({"test": cluster}), cluster) as gateway:
        def run_on_cluster(*words):
            with subprocess.Popen([pravegagen, *words], cwd=gateway.directory, env=gateway.environment, text=True, stdin=subprocess.DEVNULL,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, start_new_session=True) as process:
                gateway.serve(process)
                assert process.wait() == 0, (words, process.stderr.read())

        (gateway.directory / "cluster.yaml").write_text(run(pravegagen, "init", "--size=small").stdout)
        run_on_cluster("apply", "cluster.yaml")
        for command in sorted(commands, key=lambda one: "--apply" in one):  # The teardown comes last.
            words = " ".join(WORDS.get(word, word) for word in command.split()).split()
            if words[0] in ("adopt", "fn") and "--help" not in words:
                continue  # These need the upstream operators' objects or a ResourceList. The CLI cases `adopt` and `kpt-stacks` run them.
            has_input = "cluster.yaml" in words or words[0] in WITHOUT_INPUT or "--help" in words
            run_on_cluster(*words, *(["--yes"] if "apply" in command and "--help" not in words else []), *([] if has_input else ["cluster.yaml"]))
