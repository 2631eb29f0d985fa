"""What the actions give as JSON is what docs/results.schema.json says, member by member, and of the types made of it."""
import json
import pathlib
from typing import Any

import jsonschema
import pravegagen
import pytest
import referencing

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCHEMA, PLAN = (json.loads((ROOT / "docs" / name).read_text()) for name in ("results.schema.json", "plan.schema.json"))
REGISTRY: Any = referencing.Registry().with_contents([("results.schema.json", SCHEMA), ("plan.schema.json", PLAN)])
INPUTS = [*sorted((ROOT / "examples/gallery").glob("*.yaml")), *sorted((ROOT / "tests/parity/cases").glob("stack-*/input.yaml"))]

#: What is to be asked for each title of the schema: an input and a cluster that differs from it serve all.
QUESTIONS: dict[str, Any] = {
    "adopt": lambda path, live: {"inputs": path, "live": live},
    "diff": lambda path, live: {"inputs": path, "live": live},
    "explain": lambda path, live: {"arguments": ["PravegaCluster.spec.pravega.options"]},
    "explain --survives": lambda path, live: {"inputs": path, "survives": True},
    "explain --why": lambda path, live: {"inputs": path, "why": name_of(live, "StatefulSet"), "arguments": ["spec.replicas"]},
    "explain-modes": lambda path, live: {},
    "graph": lambda path, live: {"inputs": path},
    "images": lambda path, live: {"inputs": path},
    "lint": lambda path, live: {"inputs": path},
    "next": lambda path, live: {"inputs": path, "live": []},
    "plan": lambda path, live: {"inputs": path, "live": live},
    "plan --scale": lambda path, live: {"inputs": path, "scale": "9"},
    "reconcile": lambda path, live: {"live": [], "namespace": "s", "now": "2026-01-02T03:04:05Z"},
    "render --summary": lambda path, live: {"inputs": path, "summary": True},
    "status": lambda path, live: {"live": live},
    "teardown": lambda path, live: {"inputs": path, "delete_data": True},
}


def name_of(live: dict[str, Any], kind: str) -> str:
    return next(f"{kind}/{item['metadata']['name']}" for item in live["items"] if item["kind"] == kind)


def cluster_of(path: pathlib.Path, mode: str) -> dict[str, Any]:
    """What kubectl would print of the input's cluster, had it another image and one broken pod."""
    live = pravegagen.render_text(path, mode=mode, format="list").json()
    resources = pravegagen.default(path, mode=mode, format="json").json()
    for item in live["items"]:
        if item["kind"] == "StatefulSet":
            item["spec"]["template"]["spec"]["containers"][0]["image"] += "-old"
            item["status"] = {"replicas": 3, "readyReplicas": 2}
    live["items"] += resources.get("items", [resources])
    for number, item in enumerate(live["items"]):
        item["metadata"]["uid"] = str(number)
    return dict(live)


def test_every_result_has_a_question() -> None:
    assert set(QUESTIONS) == set(SCHEMA["properties"]) == set(pravegagen.results.RESULTS)


@pytest.mark.parametrize("path", INPUTS, ids=lambda path: path.parent.name + path.stem)
def test_results(path: pathlib.Path) -> None:
    mode = "operator" if path.name == "input.yaml" else "hardened"
    live = cluster_of(path, mode)
    for title, question in QUESTIONS.items():
        if title == "adopt" and mode == "hardened":
            continue  # no operator made such a cluster
        asked = question(path, live)
        if "inputs" in asked and title != "adopt":
            asked["mode"] = mode
        result = pravegagen.call(title.split(" ")[0], **asked).json()
        validator = jsonschema.Draft202012Validator({"$ref": f"results.schema.json#/properties/{title}"}, registry=REGISTRY)
        assert not [f"{title}: {error.json_path}: {error.message[:200]}" for error in validator.iter_errors(result)]
