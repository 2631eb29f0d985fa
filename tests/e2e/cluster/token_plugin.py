"""The example plugin, configured as docs/plugins.md shows. The cluster has no password."""
from __future__ import annotations

import json
import pathlib
from typing import Any

import yaml
from cluster import Cluster, Failed, timed
from manual_client import Developer, block, expect_events
from scenario import merged


def variables(**settings: str) -> dict[str, str]:
    return {f"pravega_client_auth_{key}": value for key, value in {"method": "Bearer", **settings}.items()}


def environment(**settings: str) -> list[dict[str, str]]:
    return [{"name": name, "value": value} for name, value in variables(**settings).items()]


def check_clients(user: Developer, pravega: dict[str, Any]) -> None:
    def token(account: str, audience: str = "pravega") -> str:
        return user.stack.kubectl("create", "token", account, f"--audience={audience}").strip()

    template = pravega["segmentStorePodTemplate"]["spec"]
    copy = {"name": "plugin", "image": pravega["plugins"]["images"][0], "volumeMounts": [{"name": "lib", "mountPath": "/opt/pravega/plugin/lib"}]}
    expect_events(user.run_in_pod("valid", {"serviceAccountName": "my-application", "volumes": template["volumes"], "initContainers": [copy]},
                                  {"env": environment(loadDynamic="true"), "volumeMounts": template["containers"][0]["volumeMounts"]}), 1)
    valid, unlisted = token("my-application"), token("default")
    invalid = {"unlisted": unlisted, "audience": token("my-application", "other"), "forged": f"{valid.rpartition('.')[0]}.{unlisted.rpartition('.')[2]}"}
    for name, value in invalid.items():
        if "UNAUTHENTICATED" not in (log := user.run_in_pod(name, {}, {"env": environment(token=value)})) or "Read:" in log:
            raise Failed(f"the token '{name}' was not rejected:\n{log[-2000:]}")
    user.stack.variables, user.stack.written = variables(token=valid), 0
    user.stack.serves()
    user.stack.client("watermark", "scale")  # The controller and the segment store each authenticate for one of these.
    user.typist.types(f"{user.command('status --check-job')} | kubectl replace --force -f -\n"
                      "kubectl wait --for=condition=complete job/pravega-stream-check --timeout=2m\n")


def both_deliveries(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    user = Developer(cluster, pravegagen)
    user.typist.types(block("plugins.md", "sh", "jwks") + "kubectl create serviceaccount my-application\n")
    spec = yaml.safe_load(block("plugins.md", "yaml", "segmentStores"))["spec"]
    with timed("plugins, with the settings in options"):
        user.edit(merged(spec, {"pravega": {"options": {f"autoScale.{time}.time.seconds": "1" for time in ("cooldown", "mute")}}}))
        check_clients(user, spec["pravega"])
    user.typist.types(f"kubectl delete pods -l app=test-client\n{user.command('teardown --delete-data --apply --yes')}\n")
    with timed("authImplementations, with the settings in a Secret of the upstream format"):
        lines = {"segmentstoreauthdata.txt": 'controller.connect.auth.params: "Bearer;;true"\n'}
        user.stack.kubectl("patch", "secret", "signing-key", "-p", json.dumps({"stringData": lines}))
        handler = {"image": spec["pravega"]["plugins"]["images"][0], "source": "/plugins/*.jar"}
        user.edit({"pravega": {"plugins": {"images": None}, "authImplementations": {"authHandlers": [handler]},
                               "options": dict.fromkeys(spec["pravega"]["options"])}})
        check_clients(user, spec["pravega"])


CASES = {"token-plugin": (both_deliveries, 1)}
