"""Simulated nodes start no containers, so this module runs the command of each hook pod, with the pod's ServiceAccount."""
from __future__ import annotations

import base64
import json
import os
import pathlib
import subprocess
import threading
from typing import Any

import yaml

# A hook with this image behaves like another release: its manifests do not have the digest that the plugin has computed.
OTHER_RELEASE = "localhost/pravegagen:other"


def kubeconfig_of(plane: Any, namespace: str, account: str) -> pathlib.Path:
    config = yaml.safe_load((plane.state / "kubeconfig").read_text())
    config["users"][0]["user"] = {"token": plane.kubectl("-n", namespace, "create", "token", account, "--duration=4h").stdout.strip()}
    path = plane.folder / f"{account}.kubeconfig"
    path.write_text(json.dumps(config))
    return path


def run_pod(plane: Any, api: Any, pravegagen: pathlib.Path, pod: Any) -> None:
    namespace, name, uid = (pod["metadata"][key] for key in ("namespace", "name", "uid"))
    (container,) = pod["spec"]["containers"]
    (secret,) = (volume["secret"]["secretName"] for volume in pod["spec"]["volumes"] if "secret" in volume)
    directory = plane.folder / uid
    directory.mkdir()
    for key, value in api.get("v1", "Secret", namespace, secret).body["data"].items():
        (directory / key).write_bytes(base64.b64decode(value))
    log = plane.state / f"logs/{name}-{pod['metadata']['resourceVersion']}.log"
    env = {**os.environ, "KUBECONFIG": str(kubeconfig_of(plane, namespace, pod["spec"]["serviceAccountName"]))}
    words = [word.replace("/input", str(directory)) for word in container["args"]]
    if container["image"] == OTHER_RELEASE:
        words = [word + "0" if word.startswith("--hook=") else word for word in words]
    with log.open("w") as file:
        code = subprocess.call([pravegagen, *words], stdout=file, stderr=file, env=env)
    # With FallbackToLogsOnError, the kubelet reports the last 2,048 bytes of the log.
    state = {"terminated": {"exitCode": code, "message": log.read_text()[-2048:] if code else ""}}
    status = {"phase": "Failed" if code else "Succeeded", "containerStatuses": [{**pod["status"]["containerStatuses"][0], "state": state}]}
    api.request("PATCH", f"{api.path_of(pod)}/status", {"metadata": {"uid": uid}, "status": status}, "application/merge-patch+json")


def serve(plane: Any, pravegagen: pathlib.Path, namespace: str, finished: threading.Event) -> None:
    api = plane.api()
    while not finished.wait(1):
        for pod in api.items("v1", "Pod", namespace, labelSelector="app.kubernetes.io/name=pravegagen-hook", fieldSelector="status.phase=Running"):
            run_pod(plane, api, pravegagen, {**pod, "apiVersion": "v1", "kind": "Pod"})
