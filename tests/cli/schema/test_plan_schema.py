"""Tests that the JSON of `plan` and `teardown` matches docs/plan.schema.json, and that bash can parse their scripts."""
import json
import pathlib
import subprocess

import jsonschema
import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]


def printed(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1, 3), done.stderr
    assert bool(done.stdout) == (done.returncode != 3)
    return done.returncode, done.stdout


@pytest.fixture(scope="module")
def validator():
    schema = json.loads((ROOT / "docs/plan.schema.json").read_text())
    jsonschema.Draft202012Validator.check_schema(schema)
    return jsonschema.Draft202012Validator(schema)


@pytest.mark.sampled
@pytest.mark.parametrize("action", ["plan", "teardown"])
@pytest.mark.parametrize("path", sorted(ROOT.glob("golden/*/*/input.yaml")), ids=lambda path: "/".join(path.parts[-3:-1]))
def test_output(pravegagen, validator, path, action):
    old = path.with_name("old.yaml")
    flags = ["--delete-data"] if action == "teardown" else ["--old", old] if old.exists() else []
    code, output = printed(pravegagen, action, *flags, path, "-o", "json")
    if code == 3:
        return
    plan = json.loads(output)
    error = jsonschema.exceptions.best_match(validator.iter_errors(plan))
    assert error is None, f"{error.json_path}: {error.message[:200]}"
    assert [stage["number"] for stage in plan["stages"]] == list(range(1, len(plan["stages"]) + 1))
    assert (code == 1) == bool(plan["blockers"])
    code, script = printed(pravegagen, action, *flags, path, "-o", "script")
    assert code == 3 or not plan["blockers"], "a blocked plan has a script"
    if code == 0:
        assert subprocess.run(["bash", "-n"], input=script, capture_output=True, text=True, check=False).stderr == ""
