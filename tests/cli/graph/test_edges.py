"""The edges of the object graph, and the diagnostics about an overlay that breaks one."""
import json
import pathlib
import subprocess

import pytest

GALLERY = sorted((pathlib.Path(__file__).resolve().parents[3] / "examples/gallery").glob("*.yaml"))
# The pods start and serve without these objects. All others are needed.
OPTIONAL_ROLES = {"workload", "sizeJob", "disruptionBudget", "networkPolicy", "autoscaler", "podMonitor", "alerts", "dashboard", "adminService"}


def is_needed(one):
    serves_outside_clients = (one["component"], one["role"]) == ("controller", "externalService")
    return one["role"] not in OPTIONAL_ROLES and not serves_outside_clients


def output(pravegagen, *words):
    return json.loads(subprocess.run([pravegagen, *words], capture_output=True, text=True, check=False).stdout)


def findings(pravegagen, directory, file, overlay):
    (directory / "overlay.jsonnet").write_text(overlay)
    return output(pravegagen, "validate", "-o", "json", "--overlay", directory / "overlay.jsonnet", file)["diagnostics"]


@pytest.mark.parametrize("file", GALLERY, ids=lambda path: path.stem)
def test_each_object_is_at_its_map_path_and_each_edge_starts_at_an_object(pravegagen, file):
    graph, objects = output(pravegagen, "graph", "-o", "json", file), output(pravegagen, "render", "-o", "map", file)
    assert len(graph["objects"]) == len(output(pravegagen, "render", "-o", "json", file))
    for one in graph["objects"]:
        found = objects
        for key in one["mapPath"]:
            found = found[key]
        assert (found["kind"], found["metadata"]["name"]) == (one["kind"], one["name"])
    assert {edge["from"] for edge in graph["edges"]} <= {one["id"] for one in graph["objects"]}
    selectors = {one["id"] for one in graph["objects"] if one["kind"] in ("Service", "PodDisruptionBudget", "NetworkPolicy", "PodMonitor")}
    assert selectors == {edge["from"] for edge in graph["edges"] if edge["type"] == "selects"}


@pytest.mark.parametrize("file", GALLERY, ids=lambda path: path.stem)
def test_removing_a_needed_object_is_reported(pravegagen, tmp_path, file):
    usual = findings(pravegagen, tmp_path, file, "{}")
    assert not [one for one in usual if one["code"] == "PVG1814"]
    for one in filter(is_needed, output(pravegagen, "graph", "-o", "json", file)["objects"]):
        *parents, last = map(json.dumps, one["mapPath"])
        removal = "".join(f"{{{key}+: " for key in parents) + f"{{{last}: null}}" + "}" * len(parents)
        new = [found for found in findings(pravegagen, tmp_path, file, removal) if found not in usual]
        assert [found for found in new if one["name"] in found["message"] and found["code"] in ("PVG1814", "PVG1806")], (one["id"], new)
        # A user can create the object separately, so its removal must not cause other findings. Only the agent must be in the output.
        others = {found["code"] for found in new} - {"PVG1814", "PVG1806"}
        assert others == ({"PVG1816"} if one["mapPath"][-1] == "agent" else set()), (one["id"], new)


@pytest.mark.parametrize(("overlay", "codes"), [
    ("{bookie+: {disruptionBudget+: {spec+: {selector: {matchLabels: {app: 'other'}}}}}}", ["PVG1814"]),
    ("{controller+: {configMap: null}}", ["PVG1814"]),
    ("{bookie+: {serviceAccount: null, statefulSet+: {spec+: {template+: {spec+: {serviceAccountName: 'mine'}}}}}}", []),
    ("{bookie+: {disruptionBudget: null}}", []),
    ("""{controller+: {configMap: null, deployment+: {spec+: {template+: {spec+: {
         containers: [super.containers[0] {envFrom: [{configMapRef: {name: 'mine'}}]}]}}}}}}""", []),
    ("{bookie+: {statefulSet+: {spec+: {replicas: '5'}}}}", ["PVG1203"]),
    ("{bookie+: {configMap+: {data+: {BK_gcWaitTime: 5000}}}}", ["PVG1203"]),
    ("{controller+: {service+: {spec+: {ports: {port: 1}}}}}", ["PVG1203"]),
])
def test_overlay(pravegagen, tmp_path, overlay, codes):
    assert [one["code"] for one in findings(pravegagen, tmp_path, GALLERY[0].with_name("nfs.yaml"), overlay)] == codes
