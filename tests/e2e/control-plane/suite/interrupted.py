"""Changes whose script is killed again and again, each time after one command more, and gone on with by a new plan.

What a cluster has must be memory enough: the end is the same, no claim of a bookie goes before a Job has seen that all ledgers have
their copies, and at no time more than one pod of a component is away for it.
"""
import os
import re
import signal
import subprocess

from .cases import load_all
from .live import PATIENCE
from .planning import (
    BK,
    CLAIM,
    EXPOSED,
    LARGER,
    LIST_CLIENTS,
    MOVED,
    PLANS,
    PV,
    SIZE,
    ZK,
    Cluster,
    FewestReady,
    as_operators,
    checked,
    edited,
    new_options,
    replicas,
)

# Every command that changes something counts; when none is left, the script and all that belongs to it are killed.
KUBECTL = """#!/bin/bash
kubectl=$1 folder=$2
shift 2
if [[ $* == *'type=="Complete"'* ]]; then
  answer=$("$kubectl" "$@")
  code=$?
  printf '%s' "$answer"
  [[ $answer != True,* ]] || echo "complete $*" >>"$folder/commands"
else
  "$kubectl" "$@"
  code=$?
fi
echo "$code $*" >>"$folder/commands"
case " $* " in
*" --dry-run=server "* | *" --local "*) ;;
*" apply "* | *" scale "* | *" delete "* | *" patch "* | *" replace "* | *" label "* | *" exec "*)
  left=$(($(<"$folder/left") - 1))
  echo "$left" >"$folder/left"
  [ "$left" -ne 0 ] || kill -KILL -- "-$(<"$folder/group")"
  ;;
esac
exit "$code"
"""
MOST_ROUNDS = 40


class Killed(Cluster):
    retired = frozenset()

    def __init__(self, plane, pravegagen, namespace, folder):
        super().__init__(plane, pravegagen, namespace, folder)
        self.program = self.folder / "kubectl"
        self.program.write_text(KUBECTL)
        stand_in = self.folder / "bin"
        stand_in.mkdir()
        (stand_in / "kubectl").write_text(f'#!/bin/bash\nexec bash {self.program} {plane.bin}/kubectl {self.folder} "$@"\n')
        (stand_in / "kubectl").chmod(0o755)
        self.env = {**os.environ, "PATH": f"{stand_in}:{os.environ['PATH']}", "HOME": str(plane.folder),
                    "KUBECONFIG": str(plane.state / "kubeconfig")}

    def run_until(self, script, commands, seconds=None):
        """Runs it and kills it after so many commands, or seconds when they are given. True when it came to its end before."""
        path, log = self.folder / "script.sh", self.folder / "script.log"
        path.write_text(script)
        (self.folder / "left").write_text(f"{commands}\n")
        (self.folder / "commands").write_text("")
        names = re.search("^clusters=(.+)$", script, re.MULTILINE)
        with log.open("w") as out:
            run = subprocess.Popen(["bash", "-c", 'echo $$ >"$1"; shift; exec bash "$@"', "run", self.folder / "group", path,
                                    *(["--yes", names[1].strip("'")] if names else [])], stdout=out, stderr=out, env=self.env, start_new_session=True)
            try:
                code = run.wait(timeout=seconds or PATIENCE * 5)
            except subprocess.TimeoutExpired:
                os.killpg(run.pid, signal.SIGKILL)
                if not seconds:
                    raise
                code = run.wait()
        if code not in (0, -signal.SIGKILL):
            raise RuntimeError(f"the script exits {code}: {log.read_text()[-1500:]}")
        return code == 0

    def claims_without_copies(self):
        """Returns the PVC deletions of the last script for which no script has seen that the bookie's ledgers are copied."""
        found = []
        for line in (self.folder / "commands").read_text().splitlines():
            if job := re.match(r"complete .*job/(bk-bookie-\d+)-(drain|retire)", line):
                self.retired = self.retired | {job[1]} if job[2] == "retire" else self.retired - {job[1]}
            claim = re.match(r"\d+ .*delete .*persistentvolumeclaims?/.*-(bk-bookie-\d+)", line)
            if claim and claim[1] not in self.retired:
                found.append(f"without copies: {line}")
        return found

    def change(self, path, commands, *options, until_end=True, accept=()):
        """Goes to the resources of a file, killed after one command, then after two, and so on; or once after so many."""
        before = replicas([o for o in self.api.items("apps/v1", "StatefulSet", self.namespace)])
        failures = []
        with FewestReady(self) as watch:
            for _ in range(MOST_ROUNDS):
                script = self.tool("plan", "--live", self.snapshot(), *options, *accept, "-o", "script", path)
                if "\nstages=0\n" in script:
                    break
                self.run_until(script, commands, None if until_end else 60)
                failures += self.claims_without_copies()
                if not until_end:
                    return failures
                commands += 1
            else:
                failures.append(f"is not through after {MOST_ROUNDS} rounds")
        after = load_all(self.tool("render", *new_options(options), path))
        sets = replicas([o for o in after if o["kind"] == "StatefulSet"])
        return failures + self.compare(path, after, options) + watch.shortfalls(before, sets)


OPTION = {(BK, "spec/options"): {"gcWaitTime": "900001"}}
# What is shown, after how many commands (or a minute) all ways but the last are left for good, and the changes to the state before.
CHANGES = (
    ("bookies 5 -> 3 -> 5 -> 4", 12, ({(BK, "spec/replicas"): 3}, {(BK, "spec/replicas"): 5}, {(BK, "spec/replicas"): 4})),
    ("an upgrade that is taken back, for its first pod never is ready", 3,
     ({(BK, "spec/version"): "0.13.1", (PV, "spec/version"): "0.13.1", (BK, "spec/annotations"): {"plane/ready": "false"}},
      {(BK, "spec/version"): "0.13.0", (PV, "spec/version"): "0.13.0", (BK, "spec/annotations"): None})),
)
MORE_CHANGES = (
    ("ZooKeeper 3 -> 5", 1, ({(ZK, "spec/replicas"): 5},)),
    ("ZooKeeper 5 -> 3", 1, ({(ZK, "spec/replicas"): 3},)),
    ("option change", 1, (OPTION,)),
    ("volume resize", 1, ({(BK, SIZE): CLAIM}, {(BK, SIZE): LARGER})),
    ("external access on", 1, (EXPOSED,)),
    ("TLS on", 1, ({(PV, "spec/tls"): {"static": {"controllerSecret": "controller", "segmentStoreSecret": "segment-store"}}},)),
    ("segment stores 3 -> 2", 1, ({(PV, "spec/pravega/segmentStoreReplicas"): 2},)),
    ("bookies of another storage class", 1, (MOVED,)),
)


def teardown(cluster, path):
    """A script that is killed is run again; in the end nothing is left."""
    script = cluster.tool("teardown", "--delete-data", "-o", "script", path)
    commands = 1
    while not cluster.run_until(script, commands):
        commands *= 2
    return [f"PersistentVolumeClaim/{name}: is left" for name in cluster.claims()]


def run(plane, report, pravegagen, folder, thorough):
    resources = load_all((PLANS / "base.yaml").read_text().replace("namespace: plans", "namespace: killed"))
    state = edited(resources, {(BK, "spec/replicas"): 5})
    cluster = Killed(plane, pravegagen, "killed", folder)
    path = cluster.file("first", state)

    def install():
        done = cluster.bash(cluster.tool("plan", "-o", "script", path))
        return [done.stderr[-1500:]] if done.returncode else []

    if not checked(report, "killed: a first installation to begin with", install):
        return
    for number, (name, left, ways) in enumerate(CHANGES + (MORE_CHANGES if thorough else ())):
        def all_ways(left=left, ways=ways, number=number):
            nonlocal state
            failures = []
            for way, changes in enumerate(ways, 1):
                state = edited(state, changes)
                file = cluster.file(f"killed-{number}-{way}", state)
                accept = ("--accept", "PVG1906=BookkeeperCluster/bk") if changes is MOVED else ()
                failures += cluster.change(file, 1 if way == len(ways) else left, until_end=way == len(ways), accept=accept)
            return failures

        if not checked(report, f"killed after each command: {name}", all_ways):
            return
    last = cluster.file("last", state)
    if thorough:
        checked(report, "killed after each command: teardown with data", lambda: teardown(cluster, last))
        live = Killed(plane, pravegagen, "operators", folder)
        checked(report, "killed after each command: from operator mode to hardened mode",
                lambda: live.change(as_operators(live), 1, "--mode", "hardened", LIST_CLIENTS))


