"""Argo can store and start every Workflow that the command prints, and it passes the user's text to kubectl unchanged."""

import base64
import json
import subprocess

import argo
import pytest
from cluster.objects import merged
from cluster.resources import BK, PV, ZK, resource
from scenarios import BOOKKEEPER, HARDENED, NO_CHANGE, ZOOKEEPER, Change, Deployment, scale
from simulation import converge, create_world, format_trace

AGENT = "pravega-pravega-agent"


def print_workflow(pravegagen, tmp_path, resources, *words):
    (tmp_path / "in.yaml").write_text("".join(f"---\n{json.dumps(one)}\n" for one in resources))
    return subprocess.run([pravegagen, *words, "--output=workflow", "in.yaml"], cwd=tmp_path, capture_output=True, text=True, check=False)


def annotated_members(name, text):
    return resource((ZK[0], name), podTemplate={"metadata": {"annotations": {"example.com/text": text}}})


@pytest.mark.parametrize("text", ["{{workflow.name}} {{=1+1}} {{{", "$$ $$$ $(ARGO_POD_NAME) $$(HOME)", "'{'{ \\{{ '' <&> é\u2028"])
def test_text_reaches_the_cluster(executors, text):
    # The long annotation is in both manifests of the rollout, so it can become a parameter.
    annotations = {"example.com/short": text, "example.com/long": f"{text}-1-{text * 40}{{-2-"}
    world = create_world(executors["workflow"], ZOOKEEPER, Change("annotate", {ZK: {"podTemplate": {"metadata": {"annotations": annotations}}}}))
    assert converge(world) == "done", format_trace(world)
    assert world.cluster.get("StatefulSet", "zk")["spec"]["template"]["metadata"]["annotations"].items() >= annotations.items()


def test_functions_and_job_scripts_appear_once(pravegagen, tmp_path):
    resources = [resource(ZK), resource(BK, replicas=40), resource(PV)]
    done = print_workflow(pravegagen, tmp_path, resources, "plan", "--old=in.yaml", f"--set={BK[0]}.spec.replicas=10")
    assert done.returncode == 0, done.stderr
    assert done.stdout.count("call_kubectl() {") == 1
    assert done.stdout.count("parse_ledgers() {") <= 3  # The Jobs drain, decommission and retire have different scripts.
    assert sum(step.source.count("parse_ledgers() {") for step in argo.steps(done.stdout)) == 3 * 30


def test_stage_that_exceeds_one_step_is_split(executors):
    driver = executors["workflow"]
    world = create_world(driver, Deployment("many bookies", merged(BOOKKEEPER.specs, scale(BK, 10).patch)), scale(BK, 4))
    with driver.connect(world) as gateway:
        assert "-part-2" in driver.write_script(gateway, world.input)[1]
    assert converge(world) == "done", format_trace(world)


def test_large_manifest_fits_beside_a_rollout(executors):
    """The functions of the rollout would not fit into the step that writes this ConfigMap."""
    change = Change("add a long setting", {ZK: {"config": {"additionalConfig": {"text": "x" * 95_000}}}})
    driver = executors["workflow"]
    world = create_world(driver, ZOOKEEPER, change)
    with driver.connect(world) as gateway:
        assert driver.write_script(gateway, world.input)[1].count("call_kubectl() {") == 2
    assert converge(world) == "done", format_trace(world)


def mounted_contents(workflow):
    return [content for step in argo.steps(workflow) for files in step.mounts.values() for content in files.values()]


def test_jar_appears_once_and_can_grow_by_a_third(pravegagen, tmp_path):
    resources = [merged(resource(kind), {"metadata": {"namespace": name}}) for name in ("one", "two") for kind in (ZK, BK, PV)]
    done = print_workflow(pravegagen, tmp_path, resources, "plan")
    assert done.returncode == 0, done.stderr
    (jar,) = set(mounted_contents(done.stdout))
    assert done.stdout.count(jar) == 1
    # The agent must keep its JAR, so another ConfigMap gets the larger file.
    larger = base64.b64encode(bytes(len(base64.b64decode(jar)) * 4 // 3 + 1)).decode()
    (tmp_path / "larger.jsonnet").write_text(f"{{zookeeper+: {{configMap+: {{binaryData: {{file: '{larger}'}}}}}}}}")
    done = print_workflow(pravegagen, tmp_path, [resource(ZK)], "plan", "--overlay=larger.jsonnet")
    assert done.returncode == 0, done.stderr
    assert mounted_contents(done.stdout) == [larger]


def test_jar_reaches_the_cluster_or_stops_its_step(executors):
    driver = executors["workflow"]
    world = create_world(driver, HARDENED, NO_CHANGE)
    files = world.cluster.get("ConfigMap", AGENT)["binaryData"]
    world.cluster.patch("ConfigMap", AGENT, {"binaryData": {"pravegagen.jar": "AAAA"}})
    with driver.connect(world) as gateway:
        workflow = driver.write_script(gateway, world.input)[1]
        code, _, errors = driver.run_script(gateway, world, workflow.replace("    pravegagen.io/file_1:", "    example.com/other:"))
    assert (code, world.writes) == (1, [])
    assert "The annotation pravegagen.io/file_1 of this pod is missing" in errors
    assert converge(world) == "done", format_trace(world)
    assert world.cluster.get("ConfigMap", AGENT)["binaryData"] == files


@pytest.mark.parametrize(("resources", "line", "reason"), [
    ([resource(ZK), annotated_members("large", "x" * 130_000)], 4, "Argo could not start it"),
    ([annotated_members("large", "<" * 25_000)], 2, "Argo could not start it"),
    ([annotated_members(f"zk{i}", f"{i:02}" * (40_000 - i)) for i in range(14)], None, "Argo could not store it"),
], ids=["step", "escaped step", "workflow"])
def test_oversized_workflow_is_rejected(pravegagen, tmp_path, resources, line, reason):
    done = print_workflow(pravegagen, tmp_path, resources, "plan")
    assert (done.returncode, done.stdout) == (3, "")
    (error,) = [one for one in done.stderr.splitlines() if "error[PVG1004]" in one]
    assert error.startswith(f"in.yaml:{line or ''}")
    assert reason in error
    assert "-o script" in done.stderr
