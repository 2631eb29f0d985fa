"""Changes each field of the four kinds in turn. The plan must restart exactly the servers that read the change only at startup, or be blocked."""
from __future__ import annotations

import functools
import json
import pathlib
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest
from cluster.library import InvalidError
from field_walk import (
    API_VERSIONS,
    BASES,
    BK,
    CONFIG,
    PK,
    PRAVEGA,
    STORAGE,
    Documents,
    deployment,
    fields,
    samples,
    value_at,
    with_parents,
    with_setting,
)
from sampling import share
from startup_oracle import BALANCER, HOST_NAME, IDENTITY, Objects, breaks_key_stores, stale_workloads

SIGNING_KEYS = ("controller.security.auth.delegationToken.signingKey.basis", "autoScale.security.auth.token.signingKey.basis")
VARIABLES = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "variables", "namespace": "streams"}, "data": {"EXTRA": "1"}}
STORES, CONTROLLERS = "pr-pravega-segment-store", "pr-pravega-controller"


def inline_secrets(key: str = "first-key", password: str = "first") -> dict[str, str]:
    return {**dict.fromkeys(SIGNING_KEYS, key), "bookkeeper.digest.password": "fixed", "metrics.influxDB.connect.credentials.pwd": password}


def custom_storage(key: str) -> dict[str, object]:
    return {"options": {"pravegaservice.storage.impl.name": "S3", "s3.bucket": "streams", "s3.connect.config.secret.key": key}, "env": {"TIER2_STORAGE": "S3"}}


DEPLOYMENTS = BASES | {
    "inline secrets": {PK + ".authentication": {"enabled": True, "passwordAuthSecret": "users"}, PRAVEGA + ".options": inline_secrets(),
                       STORAGE + ".custom": custom_storage("first"), PK + ".externalAccess": {"enabled": True},
                       PK + ".trustedNetwork": True, CONFIG + ".networkPolicy.enabled": False},
    "node ports": {PK + ".externalAccess": {"enabled": True, "type": "NodePort"}, PK + ".trustedNetwork": True, CONFIG + ".nodes": 9,
                   CONFIG + ".networkPolicy.enabled": False},
    "external operator": BASES["operator"] | {PK + ".externalAccess": {"enabled": True, "type": "LoadBalancer"}},
}
# An arbitrary entry of these maps has no effect, so they also get entries with a meaning. The keys are the ends of paths.
MEANINGFUL: dict[str, list[Any]] = {
    "erviceAccountAnnotations": [{name: "new"} for name in IDENTITY],
    "SvcAnnotations": [{name: "new"} for name in (*BALANCER, HOST_NAME, "service.beta.kubernetes.io/aws-load-balancer-healthcheck-interval")],
    "pravega.options": [inline_secrets(key="second-key"), inline_secrets(password="second")],
    "custom.options": [custom_storage("second")["options"]],
    "zookeepercluster.spec.replicas": [5],
}


def text_of(documents: Documents) -> str:
    return "\n---\n".join(map(json.dumps, documents.values()))


def by_name(objects: list[Any]) -> Objects:
    return {(one["kind"], one["metadata"]["name"]): one for one in objects}


def restarted_by(plan: Any, before: Objects) -> tuple[set[str], set[str]]:
    """Returns the workloads that get a new pod template, and those that restart without one."""
    actions = [action for stage in plan["stages"] for action in stage["actions"] + stage["gates"]]
    written = by_name([one for action in actions for one in action.get("manifests", []) if one["kind"] in ("StatefulSet", "Deployment")])
    return ({key[1] for key, one in written.items() if key in before and one["spec"]["template"] != before[key]["spec"]["template"]},
            {action["object"]["name"] for action in actions if action["operation"] == "restart"})


def problems_of(plan: Any, before: Objects, after: Objects) -> list[str]:
    if plan["blockers"]:
        return []
    if breaks_key_stores(before, after):
        return ["the servers restart with key stores that they cannot open"]
    stale = stale_workloads(before, after)
    replaced, restarted = restarted_by(plan, before)
    return ([f"{name} keeps its {', '.join(stale[name])}" for name in stale.keys() - replaced - restarted] +
            [f"{name} restarts without a reason" for name in restarted - stale.keys()])


def changes_of(base: Documents, path: str, schema: Any, parents: Any) -> Iterator[tuple[Documents, Documents]]:
    context = with_parents(base, path, parents)
    extra = [value for end, values in MEANINGFUL.items() if path.lower().endswith(end.lower()) for value in values]
    for value in (*samples(path, schema), *extra):
        if value != value_at(context, path):
            yield context, with_setting(context, path, value)


@pytest.mark.parametrize("name", DEPLOYMENTS)
def test_each_field(library: Any, pravegagen: pathlib.Path, pytestconfig: pytest.Config, name: str) -> None:
    @functools.cache
    def render(text: str) -> Objects | None:
        try:
            return by_name(library.call("render", [text], {}, output="json"))
        except InvalidError:
            return None

    base = deployment(DEPLOYMENTS[name])
    assert render(text_of(base)), library.call("render", [text_of(base)], {})
    schemas = {kind: json.loads(subprocess.check_output([pravegagen, "schema", kind])) for kind in API_VERSIONS}
    all_fields = [field for kind, schema in schemas.items() for field in fields(kind + ".spec", schema["properties"]["spec"])]
    problems, plans = [], 0
    for path, schema, parents in share(pytestconfig, all_fields):
        for old, new in changes_of(base, path, schema, parents):
            before, after = render(text_of(old)), render(text_of(new))
            if before and after and before != after:
                plan = library.call("plan", [text_of(new)], {}, old=[text_of(old)], output="json")
                problems += [f"{path} = {value_at(new, path)}: {problem}" for problem in problems_of(plan, before, after)]
                plans += 1
    print(f"{len(all_fields)} fields, {plans} plans, {len(problems)} problems")
    assert not problems, "\n".join(problems)
    assert plans >= 15


def overlay_of(component: str, name: str, change: str) -> str:
    return f"{{ {component}+: {{ {name}+: {change} }} }}"


ADDED_SECRET = """{ controller+: { key: {apiVersion: 'v1', kind: 'Secret', metadata: {name: 'key', namespace: 'streams'}, stringData: {KEY: 'VALUE'}},
  deployment+: { spec+: { template+: { spec+: { containers: [c { envFrom+: [{secretRef: {name: 'key'}}] } for c in super.containers] } } } } } }"""
OVERLAYS = {
    "variables of the bookies": (overlay_of("bookie", "configMap", "{ data+: { EXTRA: 'VALUE' } }"), {"bo-bookie", "bo-autorecovery"}),
    "file of ZooKeeper": (overlay_of("zookeeper", "configMap", r"{ data+: { 'zoo.cfg'+: '\n# VALUE\n' } }"), {"zo"}),
    "start script of ZooKeeper": (overlay_of("zookeeper", "configMap", r"{ data+: { 'env.sh'+: '\nexport EXTRA=VALUE\n' } }"), {"zo"}),
    "probe of ZooKeeper": (overlay_of("zookeeper", "configMap", r"{ data+: { 'ready.sh'+: '\n# VALUE\n' } }"), set()),
    "identity": (overlay_of("segmentStore", "serviceAccount", f"{{ metadata+: {{ annotations: {{ '{IDENTITY[1]}': 'VALUE' }} }} }}"), {STORES}),
    "added Secret": (ADDED_SECRET, {CONTROLLERS}),
}


@pytest.mark.parametrize("name", OVERLAYS)
def test_overlay(pravegagen: pathlib.Path, tmp_path: pathlib.Path, name: str) -> None:
    def run(value: str, *words: str) -> str:
        (tmp_path / "overlay.jsonnet").write_text(OVERLAYS[name][0].replace("VALUE", value))
        return subprocess.check_output([pravegagen, *words, "-o", "json", "--overlay=overlay.jsonnet", "input.yaml"], cwd=tmp_path, text=True)

    (tmp_path / "input.yaml").write_text(text_of(deployment({})))
    (tmp_path / "old.json").write_text(old := run("first", "render"))
    before, after = by_name(json.loads(old)), by_name(json.loads(run("second", "render")))
    assert stale_workloads(before, after).keys() == OVERLAYS[name][1]
    assert restarted_by(json.loads(run("second", "plan", "--old=old.json")), before) == (set(), OVERLAYS[name][1])


@pytest.mark.parametrize("is_interrupted", [False, True])
def test_ledger_directory_of_an_overlay(pravegagen: pathlib.Path, tmp_path: pathlib.Path, is_interrupted: bool) -> None:
    """The pod template does not change, and a bookie accepts the directory only while BK_allowStorageExpansion is set."""
    def run(overlay: str, *words: str) -> str:
        (tmp_path / "overlay.jsonnet").write_text(f"{{bookie+: {{{overlay}}}}}")
        return subprocess.check_output([pravegagen, *words, "-o", "json", "--overlay=overlay.jsonnet", "input.yaml"], cwd=tmp_path, text=True)

    directories = "BK_ledgerDirectories: '/bk/ledgers,/bk/ledgers/more'"
    interrupted = (f"configMap+: {{data+: {{{directories}, BK_allowStorageExpansion: 'true'}}}},"
                   "statefulSet+: {metadata+: {annotations+: {'pravegagen.io/restart': 'requested'}}}")
    (tmp_path / "input.yaml").write_text(text_of(deployment({})))
    (tmp_path / "live.json").write_text("\n".join(map(json.dumps, json.loads(run(interrupted if is_interrupted else "", "render")))))
    plan = json.loads(run(f"configMap+: {{data+: {{{directories}}}}}", "plan", "--live=live.json"))
    steps = []
    for action in (action for stage in plan["stages"] for action in stage["actions"] if action["object"].get("name") == "bo-bookie"):
        steps += [one["data"].get("BK_allowStorageExpansion") for one in action.get("manifests", []) if one["kind"] == "ConfigMap"]
        steps += ["restart"] if action["operation"] == "restart" else []
    assert steps == ["true", "restart", None]


@pytest.mark.parametrize(("path", "readers"), [(BK + ".envVars", {"bo-bookie", "bo-autorecovery"}), (PRAVEGA + ".segmentStoreEnvVars", {STORES})])
def test_config_map_of_the_input(library: Any, path: str, readers: set[str]) -> None:
    old = deployment({path: "variables"}) | {"ConfigMap": VARIABLES}
    plan = library.call("plan", [text_of(with_setting(old, "ConfigMap.data.EXTRA", "2"))], {}, old=[text_of(old)], output="json")
    assert restarted_by(plan, {}) == (set(), readers)


@pytest.mark.parametrize(("path", "value", "readers", "risk"), [
    (PRAVEGA + ".options", inline_secrets(key="second-key"), {STORES, CONTROLLERS}, "disruptive"),
    (STORAGE + ".custom", custom_storage("second"), {STORES}, "none"),
    (PRAVEGA + ".segmentStoreServiceAccountAnnotations", {IDENTITY[0]: "new"}, {STORES}, "none"),
    (PK + ".externalAccess.domainName", "new.example", {STORES}, "disruptive"),
])
def test_verdict(library: Any, path: str, value: object, readers: set[str], risk: str) -> None:
    """The change needs a plan, which has the right risk and changes no pod template, so no annotation depends on a secret."""
    old = deployment(DEPLOYMENTS["inline secrets"])
    before = by_name(library.call("render", [text_of(old)], {}, output="json"))
    plan = library.call("plan", [text_of(with_setting(old, path, value))], {}, old=[text_of(old)], output="json")
    assert restarted_by(plan, before) == (set(), readers)
    assert {(one["verdict"], one["code"]) for one in plan["findings"]} == {("needsPlan", "PVG1919")}
    assert any(stage["risk"] == "disruptive" for stage in plan["stages"]) == (risk == "disruptive")
