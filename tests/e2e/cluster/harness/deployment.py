"""The object that every case receives: a namespace, an input file, and a shell with pravegagen and kubectl."""
from __future__ import annotations

import json
import pathlib
import shlex
import shutil
import tempfile
from collections.abc import Mapping, Sequence
from typing import Any

import commands
import yaml

from harness.cluster import ROOT, Cluster, K
from harness.outcomes import Failed, require, timed, wait_until
from harness.settings import OWN_CLIENTS, Settings, merged
from harness.stack import Stack

commands.PATIENCE = 960  # The pages wait for 15 minutes, and `status` then reports why it stopped waiting.


class Deployment(Stack):
    """The input is the laptop file of `pravegagen init` until a case replaces it. Each command gets `settings` as --set flags."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path, namespace: str, pool: Sequence[str] = ()) -> None:
        super().__init__(cluster, namespace)
        self.nodes = list(pool or cluster.nodes)
        self._node_selector = cluster.prepare_pool(pool) if pool else ""
        self.pravegagen = pravegagen
        self.settings: Settings = {}
        self.upgrade_steps: Settings = {}  # Only today's command gets these settings.
        self.input = "cluster.yaml"
        self.objects: list[Any] = []  # The result of the last render().
        self._home = pathlib.Path(tempfile.mkdtemp(prefix=f"{namespace}-", dir=cluster.state))
        self._home.chmod(0o755)
        config = shutil.copy(cluster.state / "pki/admin.kubeconfig", self._home / "kubeconfig")
        self._shell = commands.Shell(self._home, {"pravegagen": pravegagen, "kubectl": K},
                                     {"KUBECONFIG": str(config), "PRAVEGAGEN_CACHE": str(cluster.state.parent.parent)})
        self.folder: pathlib.Path = self._shell.folder
        self.add_namespace(namespace)
        self.types(f"kubectl config set-context --current --namespace={namespace}\npravegagen init >cluster.yaml\n")

    def add_namespace(self, name: str) -> None:
        """The pods of the namespace run only on the nodes of this deployment."""
        if name != "default":
            self.cluster.kubectl("create", "namespace", name)
        if self._node_selector:
            self.cluster.kubectl("annotate", "namespace", name, f"scheduler.alpha.kubernetes.io/node-selector={self._node_selector}")

    def use(self, namespace: str, name: str = "pravega") -> None:
        """Selects the PravegaCluster that the commands of a page create."""
        self._watch(namespace, name)
        self.types(f"kubectl config set-context --current --namespace={namespace}\n")

    # The shell

    def types(self, text: str) -> str:
        """Runs a script, and returns its standard output and standard error."""
        code, output = self._shell.run(text)
        if code:
            raise Failed(f"{text}\nexit code {code}\n{output[-3000:]}")
        return str(output)

    def add_program(self, name: str, command: str) -> None:
        """Puts a program on the shell's PATH. The command runs inside the cluster's network."""
        program = self._home / "home/.local/bin" / name
        program.write_text(f'#!/bin/sh\nexec {K} --sh {command} "$@"\n')
        program.chmod(0o755)

    def directory(self, name: str) -> pathlib.Path:
        (self._home / name).mkdir(exist_ok=True)
        return self._home / name

    def released_command(self, commit: str) -> str:
        """Returns the command of a released commit, which runs its WebAssembly module. The input loses the field that no release knows."""
        self.upgrade_steps = dict(OWN_CLIENTS)
        self.types("sed -i /deletionProtection/d cluster.yaml\n")
        self.types(f"git -C {shlex.quote(str(ROOT))} archive --prefix={commit}/ {commit} package.json bindings go | tar -x\n")
        return f"node {commit}/bindings/js/cli.js"

    # The input

    def edit(self, specs: Mapping[str, Any]) -> None:
        """Merges a change into the spec of each given kind in cluster.yaml."""
        file = self.folder / "cluster.yaml"
        documents = [merged(one, {"spec": specs.get(one["kind"], {})}) for one in yaml.safe_load_all(file.read_text())]
        file.write_text(yaml.safe_dump_all(documents))

    # The command

    def command(self, words: str, program: str = "pravegagen") -> str:
        steps = self.upgrade_steps if program == "pravegagen" else {}
        settings = (f"--set={path}={json.dumps(value)}" for path, value in (steps | self.settings).items())
        return f"{program} {words} {shlex.join(settings)} {self.input}"

    def run(self, words: str, program: str = "pravegagen") -> str:
        return self.types(self.command(words, program))

    def output(self, words: str, program: str = "pravegagen") -> str:
        """Returns only the standard output of a command."""
        self.types(f"{self.command(words, program)} >output")
        return (self.folder / "output").read_text()

    def render(self, flags: str = "", program: str = "pravegagen") -> list[Any]:
        self.objects = json.loads(self.output(f"render -o json {flags}", program))
        return self.objects

    def expect_failure(self, words: str, code: int, text: str) -> str:
        output = self.types(f'{self.command(words)} || echo "exit code $?"\n')
        require(output.endswith(f"exit code {code}\n") and text in output, f"expected exit code {code} and '{text}':\n{output}")
        return output

    def status(self) -> str:
        """Returns the report, and a last line with the exit code unless that is 0."""
        return self.types('pravegagen status || echo "exit code $?"\n')

    def status_shows(self, *texts: str, never: str = "\0", limit: float = 240) -> None:
        def missing() -> str:
            output = self.status()
            return "" if all(text in output for text in texts) and never not in output else output

        with timed(f"status shows {texts}"):
            wait_until(f"status shows {texts}", limit, missing)

    def matches_input(self) -> None:
        self.run("diff --from-cluster")

    # Installation and changes

    def apply_manifests(self, program: str = "pravegagen") -> None:
        self.types(f"{self.command('render', program)} | kubectl apply --server-side -f -\n")

    def install(self, settings: Mapping[str, object] | None = None, program: str = "pravegagen") -> None:
        self.settings.update(settings or {})
        with timed("installed, and events are written and read"):
            self.apply_manifests(program)
            self.await_installation()
            self.serves()

    def run_apply(self, flags: str = "") -> str:
        output = self.run(f"apply --yes --timeout=10m {flags}")
        require("cannot be queried" not in output, f"the plan has checked only the readiness of pods:\n{output}")
        return output

    def kill_apply(self, pattern: str, flags: str = "", program: str = "pravegagen") -> None:
        """Kills `apply` when it has printed a line that matches. Fails if it ends before that."""
        self.types(f"rm -f log; {self.command(f'apply --yes --timeout=10m {flags}', program)} >/dev/null 2>log &\n"
                   f"until grep -Eqs {shlex.quote(pattern)} log; do kill -0 $! || {{ cat log; exit 1; }}; sleep 0.05; done\n"
                   "kill -KILL $!\n")

    def run_script(self, words: str) -> str:
        """Runs the script that `plan` or `teardown` prints."""
        return self.types(f"{self.command(f'{words} -o script')} >script.sh\nbash script.sh --yes {self.name}\n")

    def run_plan(self, flags: str = "") -> None:
        self.run_script(f"plan --from-cluster {flags}")
        self.matches_input()

    def changes(self, what: str, settings: Mapping[str, object], flags: str = "") -> None:
        """Runs the script of a plan while a client writes."""
        self.settings.update(settings)
        with timed(what):
            self.survives(lambda: self.run_plan(flags))
