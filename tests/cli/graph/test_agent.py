"""A controller or segment store without the Java agent is an error by every route, and so is a move to another storage endpoint."""
import json

import pytest
from features import PRAVEGA, options
from test_conflicts import s3

DIRECTORY, ENTRYPOINT = "/etc/pravega-agent", "/opt/pravega/scripts/entrypoint.sh"
OPTION = f"-javaagent:{DIRECTORY}/pravegagen.jar"
SERVERS = {"controller": ("pravega-controller", "deployment"), "segmentStore": ("pravega-segmentstore", "statefulSet")}
REPLACE = {"$patch": "replace"}
SCRATCH = {"volumes": [{"name": "scratch", "emptyDir": {}}]}
GENERATED_OPTIONS = {"name": "JAVA_OPTS", "value": f"$(JAVA_OPTS) {OPTION}"}


def shell(script):
    return {"command": ["sh", "-c", script, "sh"]}


# Each pair has the fields of the container and of the pod.
BAD_TEMPLATES = {
    "replaced variables": ({"env": [REPLACE, {"name": "TZ", "value": "UTC"}]}, {}),
    "deleted variable": ({"env": [{"name": "JAVA_OPTS", "$patch": "delete"}]}, {}),
    "deleted mount": ({"volumeMounts": [{"mountPath": DIRECTORY, "$patch": "delete"}]}, {}),
    "replaced mounts": ({"volumeMounts": [REPLACE]}, {}),
    "other volume in the mount": ({"volumeMounts": [{"name": "scratch", "mountPath": DIRECTORY}]}, SCRATCH),
    "mount on the JAR": ({"volumeMounts": [{"name": "scratch", "mountPath": f"{DIRECTORY}//pravegagen.jar"}]}, SCRATCH),
    "subPath": ({"volumeMounts": [{"name": "pravega-agent", "mountPath": DIRECTORY, "subPath": "other"}]}, {}),
    "other ConfigMap": ({}, {"volumes": [{"name": "pravega-agent", "configMap": {"name": "mine"}}]}),
    "other key": ({}, {"volumes": [{"name": "pravega-agent", "configMap": {"items": [{"key": "README", "path": "pravegagen.jar"}]}}]}),
    "unknown command": ({"command": ["/opt/tools/start"]}, {}),
    "other server": ({"args": ["standalone"]}, {}),
    "plain Java": ({"command": ["java", "-cp", "/opt/pravega/lib/*", "io.pravega.controller.server.Main"]}, {}),
    "assignment": (shell(f'JAVA_OPTS=-Xmx1g exec {ENTRYPOINT} "$@"'), {}),
    "unset": (shell(f'unset JAVA_OPTS; exec {ENTRYPOINT} "$@"'), {}),
    "empty environment": ({"command": ["env", "-i", ENTRYPOINT]}, {}),
}
GOOD_TEMPLATES = {
    "own options": ({"env": [{"name": "JAVA_OPTS", "value": "$(JAVA_OPTS) -Dmine=1"}]}, {}),
    "options from a Secret": ({"env": [{"name": "JAVA_OPTS", "valueFrom": {"secretKeyRef": {"name": "jvm", "key": "options"}}}]}, {}),
    "the cure for variables": ({"env": [REPLACE, GENERATED_OPTIONS]}, {}),
    "the cure for a command": ({"command": ["/opt/tools/start"], "env": [{"name": "JAVA_TOOL_OPTIONS", "value": OPTION}]}, {}),
    "init process": ({"command": ["tini", "--", ENTRYPOINT]}, {}),
    "longer options": (shell(f'export JAVA_OPTS="$JAVA_OPTS -Dmine=1"; exec {ENTRYPOINT} "$@"'), {}),
    "other mount": ({"volumeMounts": [{"name": "scratch", "mountPath": f"{DIRECTORY}-notes"}]}, SCRATCH),
}
# Each expression changes the server's container `c`.
BAD_OVERLAYS = {
    "no variable": "c { env: [e for e in c.env if e.name != 'JAVA_OPTS'] }",
    "later variable": "c { env+: [{ name: 'JAVA_OPTS', value: '-Xmx1g' }] }",
    "variable from a Secret": "c { env: [{ name: 'JAVA_OPTS', valueFrom: { secretKeyRef: { name: 'jvm', key: 'options' } } }] }",
    "no mount": "c { volumeMounts: [m for m in c.volumeMounts if m.name != 'pravega-agent'] }",
    "command": "c { command: ['/opt/tools/start'] }",
    "renamed container": "c { name: 'server', env: [] }",
}
GOOD_OVERLAYS = {"later variable": "c { env+: [{ name: 'JAVA_OPTS', value: '$(JAVA_OPTS) -Dmine=1' }] }", "renamed container": "c { name: 'server' }"}


def with_template(workspace, server, container, pod):
    template = {"spec": {"containers": [{"name": SERVERS[server][0], **container}], **pod}}
    return workspace.deployment("cluster.yaml", {f"{PRAVEGA} {server}PodTemplate": template})


def with_overlay(workspace, server, change):
    pods = f"{{ spec+: {{ template+: {{ spec+: {{ containers: [{change} for c in super.containers] }} }} }} }}"
    overlay = f"function(objects) objects + {{ {server}+: {{ {SERVERS[server][1]}+: {pods} }} }}"
    return "--overlay", workspace.write("overlay.jsonnet", overlay), workspace.deployment("cluster.yaml", {})


def agent_errors(workspace, *words):
    return [json.dumps(one) for one in workspace.diagnostics(*words) if (one["severity"], one["code"]) == ("error", "PVG1816")]


@pytest.mark.parametrize("server", SERVERS)
@pytest.mark.parametrize("name", BAD_TEMPLATES)
def test_pod_template_cannot_remove_the_agent(workspace, server, name):
    (error,) = agent_errors(workspace, with_template(workspace, server, *BAD_TEMPLATES[name]))
    assert f"{server}PodTemplate" in error


@pytest.mark.parametrize("server", SERVERS)
@pytest.mark.parametrize("name", GOOD_TEMPLATES)
def test_pod_template_that_keeps_the_agent_renders(workspace, server, name):
    result = workspace.run("render", with_template(workspace, server, *GOOD_TEMPLATES[name]))
    assert result.returncode == 0, result.stderr


@pytest.mark.parametrize("server", SERVERS)
def test_overlay_cannot_remove_the_agent(workspace, server):
    for name, change in BAD_OVERLAYS.items():
        assert ["overlay.jsonnet" in error for error in agent_errors(workspace, *with_overlay(workspace, server, change))] == [True], name
    for name, change in GOOD_OVERLAYS.items():
        assert not agent_errors(workspace, *with_overlay(workspace, server, change)), name


@pytest.mark.parametrize("value", ["null", "super.agent + { binaryData: { 'pravegagen.jar': 'AAAA' } }", "super.agent + { binaryData: {} }"])
def test_overlay_cannot_replace_the_jar(workspace, value):
    overlay = workspace.write("overlay.jsonnet", f"function(objects) objects + {{ pravega+: {{ agent: {value} }} }}")
    assert len(agent_errors(workspace, "--overlay", overlay, workspace.deployment("cluster.yaml", {}))) == 2


def test_other_fields_cannot_remove_the_agent(workspace):
    for settings in ({f"{PRAVEGA} segmentStoreSecret": {"secret": "mine", "mountPath": f"{DIRECTORY}/pravegagen.jar"}},
                     options({"emptyDirVolumeMounts": f"mine={DIRECTORY}/pravegagen.jar"}),
                     {f"{PRAVEGA} segmentStoreContainerEnv": [{"name": "JAVA_OPTS", "value": value} for value in ("-Dfirst=1", "-Dsecond=2")]}):
        assert workspace.run("render", workspace.deployment("cluster.yaml", settings)).returncode == 3, settings


def test_cluster_without_the_agent_can_be_updated_and_removed(workspace):
    file = with_template(workspace, "segmentStore", *BAD_TEMPLATES["replaced variables"])
    assert workspace.json("plan", f"--old={file}", workspace.deployment("new.yaml", {}))["stages"]
    assert workspace.json("teardown", "--delete-data", file)["stages"]
    assert workspace.run("status", "--check-job", file).returncode == 0


def azure(account):
    return {f"{PRAVEGA} longtermStorage": {"azure": {"container": "streams", "endpoint": f"https://{account}.blob.core.windows.net", "credentialsSecret": "keys"}}}


MINIO = s3(endpoint="http://minio.storage:9000")


@pytest.mark.parametrize(("old", "new", "is_move"), [
    (MINIO, s3(endpoint="http://other.storage:9000"), True), (MINIO, s3(), True), (s3(), MINIO, True), (azure("one"), azure("two"), True),
    (MINIO, s3() | options({"s3.connect.config.uri": "http://minio.storage:9000"}), True),
    (MINIO, s3(endpoint="https://minio.storage.svc:9000/"), False), (s3(), s3(endpoint="https://s3.eu-west-1.amazonaws.com"), False),
    (s3(), s3() | options({"s3.connect.config.uri": "http://ignored:9000"}), False)])
def test_other_endpoint_is_a_move(workspace, old, new, is_move):
    words = f"--old={workspace.deployment('old.yaml', old)}", workspace.deployment("new.yaml", new)
    assert {severity for severity, code in workspace.codes(*words) if code == "PVG1907"} == ({"error"} if is_move else set())
    assert bool(workspace.json("plan", *words)["blockers"]) == is_move
