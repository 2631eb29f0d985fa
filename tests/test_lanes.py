"""Tests that every case belongs to a lane, and that a workflow runs every lane."""
import json
import pathlib
import subprocess
import sys

import pytest
import yaml

ROOT = pathlib.Path(__file__).resolve().parents[1]
WORKFLOWS = ("pull-requests", "weekly")


@pytest.fixture(scope="module")
def lanes(built):
    """Maps each lane to its schedule."""
    rows = [line.split("\t") for line in built("tests/lanes.tsv").read_text().splitlines()]
    schedules = {name: schedule for name, schedule, _ in rows}
    assert len(schedules) == len(rows), "two lanes have the same name"
    return schedules


@pytest.fixture(scope="module")
def ctest(built, tmp_path_factory):
    """Returns a function that lists tests. It works in another directory, because CTest would overwrite the log of the current run."""
    directory = tmp_path_factory.mktemp("ctest")
    (directory / "CTestTestfile.cmake").write_text(f'subdirs("{built("tests")}")\n')
    return lambda *flags: json.loads(subprocess.check_output(["ctest", "--show-only=json-v1", *flags], cwd=directory))["tests"]


@pytest.fixture(scope="module")
def selections(ctest):
    """The arguments of all tests, with paths relative to the repository. A test with --sample omits cases, so it does not count."""
    commands = [test.get("command", []) for test in ctest("-C", "lanes")]
    return {word.removeprefix(f"{ROOT}/").rstrip("/") for command in commands if "--sample" not in command for word in command}


def test_every_test_has_one_lane(ctest, lanes):
    plain = {test["name"] for test in ctest()}
    used = set()
    for test in ctest("-C", "lanes"):
        own = lanes.keys() & {label for one in test["properties"] if one["name"] == "LABELS" for label in one["value"]}
        assert len(own) == 1 or (not own and test["name"] in plain), f"{test['name']} is in the lanes {own}"
        assert test["name"] not in lanes.keys() - own, f"{test['name']} has the name of another lane"
        used |= own
    assert used == lanes.keys()


@pytest.mark.parametrize("directory", ["tests", "tests/e2e"])
def test_every_case_has_a_lane(directory, selections):
    listing = subprocess.check_output([sys.executable, "-B", "-m", "pytest", "--collect-only", "-q", "--assert=plain", directory], cwd=ROOT, text=True)
    cases = [f"tests/{line}" for line in listing.splitlines() if "::" in line]
    prefixes = tuple(word + separator for word in selections if word.startswith("tests/") for separator in ("/", "::", "["))
    assert len(cases) > 100
    assert [case for case in cases if case not in selections and not case.startswith(prefixes)] == [], "add these cases to tests/lanes.cmake"


def test_every_runner_has_a_lane(selections):
    """A run.py is a test that does not use pytest."""
    runners = [str(path.relative_to(ROOT)) for path in ROOT.glob("tests/**/run.py")]
    assert [runner for runner in runners if not any(runner in word for word in selections)] == []


def test_workflows_run_every_lane(lanes):
    assert set(lanes.values()) <= {*WORKFLOWS, "manual"}
    for workflow in WORKFLOWS:
        job = yaml.safe_load((ROOT / f".github/workflows/{workflow}.yml").read_text())["jobs"]["check"]
        expected = [name for name, schedule in {"default": "pull-requests", **lanes}.items() if schedule == workflow]
        assert sorted(job["strategy"]["matrix"]["lane"]) == sorted(expected)
        assert job["steps"][-1]["run"].endswith("scripts/check ${{ matrix.lane }}")
