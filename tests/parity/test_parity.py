"""Compares the output of operator mode with recordings of the upstream operators."""
import json
import pathlib
import subprocess

import pytest
import yaml
from compare import compare

LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


@pytest.mark.parametrize("case", sorted(pathlib.Path(__file__).with_name("cases").iterdir()), ids=lambda path: path.name)
def test_recording(pravegagen, case):
    assert sorted(path.name for path in case.iterdir()) == ["expected.json", "input.yaml"]
    done = subprocess.run([pravegagen, "render", "--mode=operator", case / "input.yaml"], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    recorded = json.loads((case / "expected.json").read_text(encoding="utf-8"))
    if lines := list(compare([recorded], list(yaml.load_all(done.stdout, Loader=LOADER)))):
        pytest.fail("\n".join(lines), pytrace=False)
