"""The Java client of docs/clients.md."""
from __future__ import annotations

import subprocess
from collections.abc import Mapping
from typing import Any

from harness.deployment import Deployment
from harness.manual import block
from harness.outcomes import Failed


def build_hello(site: Deployment) -> None:
    site.types(f"pravegagen init -n {site.namespace} >cluster.yaml\n")
    (site.folder / "Hello.java").write_text(block("clients.md", "java"))
    (site.folder / "pom.xml").write_text(block("clients.md", "xml"))
    subprocess.run(["sh", "-c", block("clients.md", "sh", "mvn")], cwd=site.folder, check=True)


def change_pravega(site: Deployment, spec: Mapping[str, Any]) -> None:
    """Merges the change into the PravegaCluster, and applies the file."""
    site.edit({"PravegaCluster": spec})
    site.run("apply --yes --timeout=10m")
    site.matches_input()


def run_in_pod(site: Deployment, name: str, pod: dict[str, Any], container: dict[str, Any]) -> str:
    """Runs the manual's command with the client's libraries in a volume `lib`. Returns the log, also of a client that has failed."""
    script = f'cp $(tr : " " </opt/classpath) lib; echo "$0" >Hello.java; timeout 150 {block("clients.md", "sh", ".streams.svc:9090")}'
    mounts = [{"name": "lib", "mountPath": "/work/lib"}, *container.get("volumeMounts", [])]
    main = {**container, "name": "client", "image": "test/client:1", "workingDir": "/work", "volumeMounts": mounts,
            "command": ["bash", "-c", f"{script}true", block("clients.md", "java")]}
    site.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": "test-client"}}, "spec": {
        **pod, "restartPolicy": "Never", "containers": [main], "volumes": [{"name": "lib", "emptyDir": {}}, *pod.get("volumes", [])]}})
    site.finish_client(name)
    return site.log(name)


def expect_events(output: str, count: int) -> None:
    if output.count("Read: Hello from") != count:
        raise Failed(f"the client should have read {count} events:\n{output[-3000:]}")
