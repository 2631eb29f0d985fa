"""Updates that cut off or pause the clients of a running cluster. `validate --old`, the chart and the guard must reject the same ones."""
from __future__ import annotations

import dataclasses
import functools
import json
import subprocess
from typing import Any

from released_build import LATEST, released_build

from .applying import Workspace
from .cases import ROOT
from .live import PATIENCE
from .planning import checked

CLOSED = "would cut off the clients of this running cluster"
PAUSE = "can pause reads and writes for hours"
SELECTOR = "until they have restarted"
POLICY = "--set=RenderConfig.spec.networkPolicy"
LISTED = f"'{POLICY}.clients=[{{podSelector: {{}}}}, {{ipBlock: {{cidr: 10.0.0.0/8}}}}]'"
ENABLED, DISABLED = f"{POLICY}.enabled=true", f"{POLICY}.enabled=false"
WITHOUT_AGENT = "a4d1476d"


@dataclasses.dataclass(frozen=True)
class Update:
    commit: str  # The release that has installed the cluster. It is empty for today's command.
    old_flags: str
    new_flags: str
    reasons: frozenset[str] = frozenset()
    golden: str = "minimal"
    runs_plan: bool = False


UPDATES = {
    "first-policy": Update(LATEST, "", "", frozenset({CLOSED})),
    "open-policy": Update(LATEST, ENABLED, ENABLED, frozenset({CLOSED})),
    "no-policies": Update("", DISABLED, "", frozenset({CLOSED})),
    "listed": Update(LATEST, "", LISTED),
    "unchanged": Update("", "", ""),
    "all-reasons": Update(WITHOUT_AGENT, "", "", frozenset({CLOSED, PAUSE})),
    "external": Update(WITHOUT_AGENT, "", f"{LISTED} --set=PravegaCluster.spec.trustedNetwork=true", frozenset({PAUSE, SELECTOR}), "node-ports", True),
}


def output_of(space: Workspace, command: str) -> str:
    return space.shell(f"{command} 2>&1 || echo FAILED") or ""


def compare(gate: str, output: str, reasons: frozenset[str]) -> list[str]:
    found = {reason for reason in (CLOSED, PAUSE, SELECTOR) if reason in output}
    is_right = found == reasons and output.endswith("FAILED\n") == bool(reasons) and "resulted in error" not in output
    return [] if is_right else [f"{gate} reports {sorted(found)} instead of {sorted(reasons)}: {output[-1500:]}"]


def install(space: Workspace, update: Update) -> None:
    """Writes input.yaml, and applies the manifests of the old side from old.yaml."""
    def recorded(name: str) -> str:
        text = subprocess.check_output(["git", "-C", ROOT, "show", f"{update.commit or LATEST}:golden/hardened/{update.golden}/{name}"], text=True)
        return text.replace("streams", space.namespace)

    (space.folder / "input.yaml").write_text(recorded("input.yaml"))
    if update.commit == WITHOUT_AGENT:
        (space.folder / "old.yaml").write_text(recorded("expected.yaml"))
    else:
        program = released_build(LATEST) / "cmd/pravegagen/pravegagen" if update.commit else "pravegagen"
        space.shell(f"{program} render {update.old_flags} input.yaml >old.yaml")
    space.shell("kubectl apply --server-side -f old.yaml")


def check_update(space: Workspace, helms: list[str], update: Update) -> list[str]:
    install(space, update)
    flags = f"{update.new_flags} input.yaml"
    failures = compare("validate", output_of(space, f"pravegagen validate --old old.yaml {flags}"), update.reasons)
    space.shell(f"pravegagen render -o chart=chart {flags}\npravegagen render {flags} >new.yaml")
    for helm in helms:
        command = f"{helm} template one chart -n {space.namespace} --kube-version 1.34 --dry-run=server --take-ownership"
        failures += compare(helm, output_of(space, f"{{ {command} >/dev/null; }}"), update.reasons)
    is_closed = CLOSED in update.reasons
    if is_closed and "PVG1933" not in output_of(space, f"pravegagen apply --yes {flags}"):
        failures.append("apply is not blocked")
    before = pravega_policies(space)
    dry_run = "--dry-run=server" if update.runs_plan else ""
    failures += compare("the guard", output_of(space, f"kubectl apply --server-side {dry_run} -f new.yaml"), update.reasons)
    if is_closed and pravega_policies(space) != before:
        failures.append("the rejected apply has changed the NetworkPolicies of Pravega")
    return failures + (run_plan(space, flags) if update.runs_plan else [])


def pravega_policies(space: Workspace) -> str:
    return json.dumps({name: one["spec"] for name, one in space.objects("networkpolicies").items() if "/pv-" in name})


def run_plan(space: Workspace, flags: str) -> list[str]:
    space.shell(f"pravegagen status --wait={PATIENCE}s -n {space.namespace}\npravegagen apply --yes {flags}")
    output = space.shell(f"pravegagen apply {flags}") or ""
    return [] if "No changes are needed" in output else [output]


def check_removed_list(space: Workspace) -> list[str]:
    """The guard cannot see that the old policies were already closed, so the plan carries a permit. A deleted policy can then return."""
    install(space, Update(LATEST, LISTED, ""))
    failures = compare("validate", output_of(space, "pravegagen validate --old old.yaml input.yaml"), frozenset()) + run_plan(space, "input.yaml")
    space.shell(f"kubectl delete networkpolicies --all -n {space.namespace}\npravegagen render input.yaml >new.yaml")
    return failures + compare("the guard", output_of(space, "kubectl apply --server-side --force-conflicts -f new.yaml"), frozenset())


def run(plane: Any, report: Any, pravegagen: str, folder: str) -> None:
    """The guard must be installed."""
    helms = subprocess.check_output([ROOT / "scripts/tools", "helm3", "helm4"], text=True).split()
    for name, update in UPDATES.items():
        checked(report, f"clients: {name}", functools.partial(check_update, Workspace(plane, pravegagen, name, folder), helms, update))
    checked(report, "clients: the list is removed", lambda: check_removed_list(Workspace(plane, pravegagen, "removed-list", folder)))
