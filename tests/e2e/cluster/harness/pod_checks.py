"""Checks of running and stopped pods that several cases share."""
from __future__ import annotations

import collections
import pathlib
import re
import subprocess

from harness.deployment import Deployment
from harness.manifest_checks import system_properties
from harness.outcomes import check, wait_until
from harness.pod_history import SERVERS, Pod

# The port and the path of each component's metrics, and the start of a series name that only this component has.
METRIC_ENDPOINTS: dict[str, tuple[int | str, str, str]] = {
    "controller": (10080, "/prometheus", "pravega_controller_"), "segment-store": (6061, "/prometheus", "pravega_segmentstore_"),
    "bookie": (8080, "/metrics", "bookie_"), "zookeeper": ("metrics", "/metrics", "znode_count")}


def environment(site: Deployment, pod: Pod) -> dict[str, str]:
    """Returns the variables that the manifests give the main container, except for those from Secrets and the downward API."""
    config_maps = {one["metadata"]["name"]: one.get("data", {}) for one in site.objects if one["kind"] == "ConfigMap"}
    variables: dict[str, str] = {}
    for source in pod.container.get("envFrom", []):
        variables.update(config_maps.get(source.get("configMapRef", {}).get("name"), {}))
    for one in pod.container.get("env", []):
        if "value" in one:  # The kubelet expands references to earlier variables.
            variables[one["name"]] = re.sub(r"\$\((\w+)\)", lambda reference: variables.get(reference[1], reference[0]), one["value"])
    return variables


def missing_properties(pod: Pod, expected: dict[str, str]) -> list[str]:
    """Attaches the host's jcmd to the server's JVM, because the images contain no JDK tools."""
    jvms = [process for process, command in pod.processes().items() if command.split("\0")[0].endswith("java")]
    if len(jvms) != 1 or not expected:
        return [f"{pod.name}: {len(jvms)} JVMs run, and {len(expected)} properties are expected"]
    done = subprocess.run(["jcmd", str(jvms[0]), "VM.system_properties"], capture_output=True, text=True, check=False, timeout=120)
    if done.returncode:
        return [f"{pod.name}: jcmd failed: {(done.stdout + done.stderr)[:500]}"]
    # The output has the format of a properties file, which escapes some characters with a backslash.
    actual = dict(re.sub(r"\\(.)", r"\1", line).split("=", 1) for line in done.stdout.splitlines() if "=" in line)
    return [f"{pod.name}: {key} is {actual.get(key)!r}, not {value!r}" for key, value in expected.items() if actual.get(key) != value]


def options_reach_jvms(site: Deployment) -> None:
    check("every -D option of the manifests is a system property of the JVM",
          [problem for pod in site.history.of("controller", "segment-store")
                    for problem in missing_properties(pod, system_properties(environment(site, pod)["JAVA_OPTS"]))])


def secrets_are_hidden(site: Deployment, secrets: dict[str, str]) -> None:
    """The keys of `secrets` describe the values."""
    pods = [pod for pod in site.history.all() if pod.labels.get("app") != "test-client"]
    servers = site.history.of(*SERVERS)
    places = [(f"the log of {pod.name}", pod.log()) for pod in pods]
    places += [(f"a command line in {pod.name}", "".join(pod.processes().values())) for pod in servers]
    places += [(f"ConfigMap {one['metadata']['name']}", "\n".join(one.get("data", {}).values()))
               for one in site.get("configmaps")["items"]]
    check("no log, ConfigMap or command line contains a secret",
          [f"{pod.name}: its log or its processes were not found" for pod in servers if not pod.log() or not pod.processes()] +
          [f"{place} contains {what}" for place, text in places for what, value in secrets.items() if value in text])


def liveness_results(site: Deployment) -> collections.Counter[tuple[str, str]]:
    """Returns the kubelets' counts of liveness probes, by pod UID and result: "successful" or "failed"."""
    counts: collections.Counter[tuple[str, str]] = collections.Counter()
    for node in site.cluster.nodes:
        metrics = site.cluster.kubectl("get", "--raw", f"/api/v1/nodes/{node}/proxy/metrics/probes")
        for uid, result, count in re.findall(r'(?m)^prober_probe_total\{.*pod_uid="(.*?)",probe_type="Liveness",result="(\w+)"\} (\d+)$', metrics):
            counts[uid, result] += int(count)
    return counts


def liveness_probes_succeed(site: Deployment) -> None:
    """Waits until the kubelet has run the liveness probe of every server once more."""
    before, pods = liveness_results(site), site.history.of(*SERVERS)

    def not_probed() -> str:
        new = liveness_results(site) - before
        return " ".join(pod.name for pod in pods if not new[pod.uid, "successful"] and not new[pod.uid, "failed"])

    wait_until("the liveness probes run", 150, not_probed)
    new = liveness_results(site) - before
    check("the liveness probes succeed", [f"{pod.name}: the liveness probe failed" for pod in pods if new[pod.uid, "failed"]])


def unclean_stop(pod: Pod) -> list[str]:
    """Returns the problems of a deleted pod: its preStop hook failed, or it needed its whole grace period."""
    problems = []
    for entry in re.split(r"(?m)^(?=[IWE]\d{4} )", (pod.node_directory / "logs/kubelet.log").read_text(errors="replace")):
        # A hook that stops the server also ends PID 1, and is then killed with the container.
        if '"PreStop hook failed"' in entry and pod.uid in entry and "exited with 137" not in entry:
            problems.append(f"{pod.name}: the preStop hook failed: {entry[-600:]}")
    if pod.stopped_at - pod.deleted_at >= pod.manifest["spec"]["terminationGracePeriodSeconds"]:
        problems.append(f"{pod.name}: it was killed after its grace period")
    return problems


def claim_directories(site: Deployment, pod: Pod) -> dict[str, pathlib.Path]:
    """Maps each mount path of a PVC to the directory that volumes.sh created for it."""
    uids = {one["metadata"]["name"]: one["metadata"]["uid"] for one in site.get("pvc")["items"]}
    claims = {one["name"]: one["persistentVolumeClaim"]["claimName"] for one in pod.manifest["spec"]["volumes"] if "persistentVolumeClaim" in one}
    return {mount["mountPath"]: site.cluster.state / "volumes" / uids[claims[mount["name"]]]
            for mount in pod.container["volumeMounts"] if mount["name"] in claims}


def bookie_ids(site: Deployment) -> dict[str, set[str]]:
    """Maps each bookie pod to the IDs in the cookies on its volumes."""
    return {pod.name: {found for directory in claim_directories(site, pod).values() for cookie in directory.rglob("current/VERSION")
                       for found in re.findall(r'(?m)^bookieHost: "(.*)"$', cookie.read_text())} for pod in site.history.of("bookie")}


def bookies_keep_ids(site: Deployment, before: dict[str, set[str]]) -> None:
    after = bookie_ids(site)
    valid = before == after and {len(ids) for ids in after.values()} == {1}
    check("every bookie keeps its ID", [] if valid else [f"the IDs were {before} and are {after}"])


def ledger_directories_are_claims(site: Deployment, count: int) -> None:
    problems = []
    for pod in site.history.of("bookie"):
        mounts, paths = claim_directories(site, pod), environment(site, pod)["BK_ledgerDirectories"].split(",")
        in_use = {mounts[path] for path in paths if path in mounts and (mounts[path] / "current/VERSION").exists()}
        if not len(in_use) == len(paths) == count:
            problems.append(f"{pod.name}: {len(in_use)} of the ledger directories {paths} have their own PVC with a cookie")
    check(f"each of the {count} ledger directories has its own PVC", problems)
