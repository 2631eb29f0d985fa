"""The real controllers of Argo CD and Flux as local processes, with the files of integrations/. They use fixed loopback ports."""
from __future__ import annotations

import functools
import hashlib
import http.server
import json
import os
import pathlib
import subprocess
import threading
from collections.abc import Callable
from typing import Any

import yaml

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
# Kubectl takes the arguments and the keyword `text` for standard input. Start takes the name of a log and a command.
Kubectl = Callable[..., str]
Start = Callable[..., object]
ARTIFACT_PORT = 18090


@functools.cache
def tool(name: str) -> str:
    return subprocess.check_output([ROOT / "scripts/tools", name], text=True).strip()


def start_argocd(kubectl: Kubectl, start: Start, directory: pathlib.Path, pravegagen: pathlib.Path) -> None:
    directory.mkdir()
    (directory / "pravegagen").symlink_to(pravegagen)
    *objects, project = yaml.safe_load_all((HERE / "argocd.yaml").read_text())
    kubectl("apply", "-f", "-", text=yaml.safe_dump_all(objects))
    kubectl("wait", "--for=condition=Established", "crd", "--all", "--timeout=2m")
    kubectl("apply", "-f", "-", text=json.dumps(project))
    kubectl("-n", "argocd", "patch", "configmap", "argocd-cm", "--patch-file", ROOT / "integrations/argocd/argocd-cm.yaml")
    env = ["env", "ARGOCD_GPG_ENABLED=false", "ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_SYNC_WAVE_DELAY=1", f"ARGOCD_ASK_PASS_SOCK={directory}/ask",
           f"PATH={directory}:{os.environ['PATH']}"]
    for number, name in enumerate(("HOME", "TMPDIR", "ARGOCD_PLUGINSOCKFILEPATH", "ARGOCD_CMP_WORKDIR", "ARGOCD_SSH_DATA_PATH", "ARGOCD_TLS_DATA_PATH")):
        (directory / str(number)).mkdir()
        env.append(f"{name}={directory}/{number}")
    start("redis", tool("redis-server"), "--bind", "127.0.0.1", "--port", 16379, "--save", "")
    servers = {"cmp-server": [f"--config-dir-path={ROOT}/integrations/argocd"],
               "repo-server": ["--address=127.0.0.1", "--metrics-address=127.0.0.1", "--port=18081", "--redis=127.0.0.1:16379", "--disable-tls"],
               "application-controller": ["-n", "argocd", "--redis=127.0.0.1:16379", "--repo-server=127.0.0.1:18081", "--repo-server-plaintext",
                                          "--commit-server=127.0.0.1:18086", "--persist-resource-health"]}
    for name, flags in servers.items():
        start(name, *env, f"ARGOCD_BINARY_NAME=argocd-{name}", tool("argocd"), *flags)


class QuietFiles(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def start_flux(kubectl: Kubectl, start: Start, directory: pathlib.Path) -> None:
    """An HTTP server for the directory stands in for source-controller."""
    objects = yaml.safe_load_all(subprocess.check_output([tool("flux"), "install", "--export", "--components=source-controller,kustomize-controller"]))
    kubectl("create", "-f", "-", text=yaml.safe_dump_all(one for one in objects if one["kind"] in ("Namespace", "CustomResourceDefinition")))
    kubectl("wait", "--for=condition=Established", "crd", "--all", "--timeout=2m")
    server = http.server.ThreadingHTTPServer(("127.0.0.1", ARTIFACT_PORT), functools.partial(QuietFiles, directory=directory))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    start("flux", "env", "RUNTIME_NAMESPACE=flux-system", tool("kustomize-controller"), "--no-remote-bases", "--metrics-addr=127.0.0.1:18091",
          "--health-addr=127.0.0.1:18092")


class Repository:
    """A Git repository that a controller syncs to the namespace of the same name. The route is "hook", "operator" or "plain"."""

    def __init__(self, kubectl: Kubectl, directory: pathlib.Path, route: str) -> None:
        self.kubectl, self.directory, self.route, self.name = kubectl, directory, route, directory.name
        self.file = directory / "clusters/streams/pravegagen.yaml"
        self.file.parent.mkdir(parents=True)
        self.git("init", "--initial-branch=main")
        self.revision = ""

    def git(self, *words: object) -> str:
        return subprocess.check_output(["git", "-C", self.directory, "-c", "user.name=test", "-c", "user.email=test@example.com", *words], text=True)

    def commit(self, text: str) -> None:
        self.file.write_text(text)
        self.git("add", ".")
        self.git("commit", "--message=Change the cluster")
        self.publish()

    def revert(self) -> None:
        self.git("revert", "--no-edit", "HEAD")
        self.publish()

    def publish(self) -> None:
        self.revision = self.git("rev-parse", "HEAD").strip()


class Application(Repository):
    def create(self, *sync_options: str, **source: object) -> None:
        """The keyword arguments replace fields of `spec.source`."""
        application = yaml.safe_load((ROOT / "integrations/argocd/application.yaml").read_text().replace("registry.example.com", "localhost"))
        spec = application["spec"]
        application["metadata"]["name"] = spec["destination"]["namespace"] = self.name
        spec["source"]["repoURL"] = f"file://{self.directory}"
        spec["syncPolicy"]["syncOptions"] += sync_options
        if self.route != "hook":
            del spec["source"]["plugin"]["parameters"]
        if self.route == "operator":
            del spec["source"]["plugin"]
            spec["source"]["directory"] = {"recurse": True}
        spec["source"].update(source)
        self.kubectl("create", "-f", "-", text=json.dumps(application))

    def patch(self, patch: Any) -> None:
        self.kubectl("-n", "argocd", "patch", "application", self.name, "--type=merge", "-p", json.dumps(patch))

    def set_hook_image(self, image: str) -> None:
        self.patch({"spec": {"source": {"plugin": {"parameters": [{"name": "hookImage", "string": image}]}}}})

    def retries(self) -> int:
        return int(self.kubectl("-n", "argocd", "get", "application", self.name, "-o", "jsonpath={.status.operationState.retryCount}") or 0)

    def terminate_operation(self) -> None:
        """`argocd app terminate-op` makes the API server of Argo CD write this phase."""
        self.patch({"status": {"operationState": {"phase": "Terminating"}}})

    def pause(self, is_paused: bool) -> None:
        self.patch({"spec": {"syncPolicy": {"automated": {"enabled": not is_paused}}}})

    def problems(self) -> str:
        """Returns what Argo CD reports, or nothing if the latest commit is synced and healthy. The refresh stands in for a Git webhook."""
        application = json.loads(self.kubectl("-n", "argocd", "get", "application", self.name, "-o", "json"))
        status = application.get("status", {})
        if status.get("sync", {}).get("revision") != self.revision or status["sync"]["status"] == "Unknown":
            self.patch({"metadata": {"annotations": {"argocd.argoproj.io/refresh": "normal"}}})
            return f"the commit is not compared: {status.get('conditions')}"
        state = (status["sync"]["status"], status["health"]["status"])
        if state == ("Synced", "Healthy") and "operation" not in application:
            return ""
        operation = status.get("operationState", {})
        result = operation.get("syncResult", {})
        failures = [one["message"] for one in result.get("resources", []) if one.get("hookPhase") == "Failed"]
        resources = [one for one in status["resources"] if one.get("status") == "OutOfSync" or one.get("health", {}).get("status", "Healthy") != "Healthy"]
        return f"{state} {[operation.get('message'), failures] if result.get('revision') == self.revision else ''} {resources}"


class Kustomization(Repository):
    def create(self) -> None:
        text = (ROOT / "integrations/flux" / ("resources.yaml" if self.route == "operator" else "pravega.yaml")).read_text()
        *_, kustomization = yaml.safe_load_all(text.replace("pravega-cluster-", "pravega-").replace("namespace: streams", f"namespace: {self.name}"))
        kustomization["metadata"]["name"] = self.name
        kustomization["spec"]["sourceRef"] = {"kind": "OCIRepository", "name": self.name}
        kustomization["spec"]["prune"] = True
        self.kubectl("create", "-f", "-", text=json.dumps(kustomization))

    def patch(self, kind: str, patch: Any, *flags: str) -> None:
        self.kubectl("-n", "flux-system", "patch", kind, self.name, "--type=merge", "-p", json.dumps(patch), *flags)

    def publish(self) -> None:
        super().publish()
        source, _ = yaml.safe_load_all((ROOT / "integrations/flux/pravega.yaml").read_text())
        source["metadata"]["name"] = self.name
        self.kubectl("apply", "-f", "-", text=json.dumps(source))
        archive = self.directory.parent / f"{self.revision}.tar.gz"
        self.git("archive", "-o", archive, "HEAD")
        artifact = {"url": f"http://127.0.0.1:{ARTIFACT_PORT}/{archive.name}", "path": archive.name, "revision": self.revision,
                    "digest": f"sha256:{hashlib.sha256(archive.read_bytes()).hexdigest()}", "lastUpdateTime": "2020-01-01T00:00:00Z"}
        self.patch("ocirepository", {"status": {"artifact": artifact}}, "--subresource=status")

    def pause(self, is_paused: bool) -> None:
        self.patch("kustomization", {"spec": {"suspend": is_paused}})

    def problems(self) -> str:
        status = json.loads(self.kubectl("-n", "flux-system", "get", "kustomization", self.name, "-o", "json")).get("status", {})
        ready = [one for one in status.get("conditions", []) if one["type"] == "Ready"]
        if status.get("lastAttemptedRevision") != self.revision:
            return "the commit is not attempted"
        if "stalled resources" in str(ready):
            return f"{ready}\n" + subprocess.check_output([tool("flux"), "events", f"--for=Kustomization/{self.name}"], text=True)
        return "" if status.get("lastAppliedRevision") == self.revision and ready[0]["status"] == "True" else str(ready)
