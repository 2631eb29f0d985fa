"""run.py PRAVEGAGEN: compares the lint rule L01 and the Pod Security warning of validate with k8s.io/pod-security-admission.

Each input is a ZookeeperCluster with a sidecar, whose pod template has one or two of the settings below. A pod counts as rejected if
the library rejects it in the RenderConfig's kubernetesVersion or in a later version.
"""

import itertools
import json
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
TOOL = sys.argv[1]
MINORS = range(28, 36)
SYSCTLS = [
    "kernel.shm_rmid_forced",
    "kernel.msgmax",
    "net.core.somaxconn",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.ip_local_reserved_ports",
    "net.ipv4.ip_unprivileged_port_start",
    "net.ipv4.ping_group_range",
    "net.ipv4.tcp_syncookies",
    "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_keepalive_intvl",
    "net.ipv4.tcp_keepalive_probes",
    "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_rmem",
    "net.ipv4.tcp_wmem",
]
APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/side"

CONTEXTS = [
    *({"seLinuxOptions": {"type": name}} for name in ("container_t", "container_init_t", "container_kvm_t", "container_engine_t", "spc_t")),
    *({"seLinuxOptions": {key: "s0"}} for key in ("user", "role", "level")),
    *({key: {"type": name}} for key in ("seccompProfile", "appArmorProfile") for name in ("RuntimeDefault", "Unconfined")),
    {"seccompProfile": {"type": "Localhost", "localhostProfile": "own"}},
    {"seccompProfile": None},
    {"windowsOptions": {"hostProcess": True}},
    {"runAsUser": 0, "runAsNonRoot": False},
    {"runAsUser": 7},
    *({"runAsNonRoot": value} for value in (True, False, None)),
]
CONTAINER_CONTEXTS = [
    {"privileged": True, "allowPrivilegeEscalation": True},
    *({"allowPrivilegeEscalation": value} for value in (True, None)),
    *({"procMount": name} for name in ("Default", "Unmasked")),
    *({"capabilities": {"drop": ["ALL"], "add": [name]}} for name in ("NET_BIND_SERVICE", "CHOWN", "NET_ADMIN")),
    {"capabilities": {"drop": ["NET_RAW"]}},
]
VOLUMES = [{"emptyDir": {}}, {"hostPath": {"path": "/a"}}, {"nfs": {"server": "a", "path": "/a"}}, {"image": {"reference": "a:1"}}]
# Each setting is (the part of the template, the members to set there).
SETTINGS = [
    *(("pod context", context) for context in CONTEXTS),
    *(("pod context", {"sysctls": [{"name": name, "value": "1"}]}) for name in SYSCTLS),
    *(("context", context) for context in CONTEXTS + CONTAINER_CONTEXTS),
    *(("spec", {key: True}) for key in ("hostPID", "hostIPC")),
    ("spec", {"hostUsers": False}),
    *(("spec", {"volumes": [{"name": "own"} | volume]}) for volume in VOLUMES),
    *(("annotations", {APP_ARMOR: name}) for name in ("runtime/default", "localhost/own", "unconfined")),
    ("container", {"ports": [{"containerPort": 99, "hostPort": 99}]}),
    ("container", {"readinessProbe": {"tcpSocket": {"port": 99, "host": "other"}}}),
    ("container", {"lifecycle": {"preStop": {"httpGet": {"port": 99, "host": "other"}}}}),
]
# These settings change how the others are judged.
MODIFIERS = [("spec", {"hostUsers": False}), ("pod context", {"runAsNonRoot": None}), ("pod context", {"seccompProfile": None})]


def resource(index, settings):
    parts = {"annotations": {}, "spec": {}, "pod context": {}, "container": {"name": "side", "image": "side:1"}}
    parts["context"] = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    for part, members in settings:
        parts[part] |= members
    sidecar = parts["container"] | {"securityContext": parts["context"]}
    spec = parts["spec"] | {"securityContext": parts["pod context"], "containers": [sidecar]}
    return {
        "apiVersion": "zookeeper.pravega.io/v1beta1",
        "kind": "ZookeeperCluster",
        "metadata": {"name": f"zk{index}"},
        "spec": {"podTemplate": {"metadata": {"annotations": parts["annotations"]}, "spec": spec}},
    }


def run(command, documents):
    """Runs a command on the documents. Document N starts on line 2N + 1."""
    text = "\n---\n".join(json.dumps(document) for document in documents)
    result = subprocess.run([TOOL, command, "-o", "json", "-"], input=text, capture_output=True, text=True, check=False)
    if result.returncode > 1:
        sys.exit(result.stdout[:2000] + result.stderr[:2000])
    return json.loads(result.stdout)


def main():
    cases = [(one,) for one in SETTINGS] + list(itertools.product(MODIFIERS, SETTINGS))
    documents = [resource(index, case) for index, case in enumerate(cases)]
    templates = {one["metadata"]["name"]: one["spec"]["template"] for one in run("render", documents) if one["kind"] == "StatefulSet"}
    ordered = json.dumps([templates[f"zk{index}"] for index in range(len(cases))])
    rejections = json.loads(subprocess.run(["go", "run", "."], cwd=HERE, input=ordered, stdout=subprocess.PIPE, text=True, check=True).stdout)
    differences, rejected = [], 0
    for level, minor in itertools.product(("baseline", "restricted"), MINORS):
        config = {"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig", "spec": {"podSecurity": level, "kubernetesVersion": f"1.{minor}"}}
        linted = {one["object"] for one in run("lint", [*documents, config])["findings"] if one["check"] == "L01"}
        warned = {one["line"] // 2 for one in run("validate", [*documents, config])["diagnostics"] if one["code"] == "PVG1813"}
        for index, case in enumerate(cases):
            expected = any(f"{level} 1.{later}" in rejections[index] for later in MINORS if later >= minor)
            rejected += expected
            if (found := (f"StatefulSet/zk{index}" in linted, index in warned)) != (expected, expected):
                differences.append(f"{level} 1.{minor}: {case}: the library rejects it: {expected}; lint and validate: {found}")
    print(f"{len(cases)} pods, {len(cases) * 2 * len(MINORS)} verdicts, {rejected} rejections, {len(differences)} differences")
    sys.exit("\n".join(differences[:20]) or None)


if __name__ == "__main__":
    main()
