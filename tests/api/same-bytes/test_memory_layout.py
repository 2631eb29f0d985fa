"""Tests that no output depends on memory addresses.

Each command runs twice: with the usual allocator, and with each allocation on pages of its own. The kernel assigns those pages downwards,
which reverses any order by address.
"""
import os
import pathlib
import re
import subprocess
import tempfile

import pytest
from sampling import share

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCATTERED = {"GLIBC_TUNABLES": "glibc.malloc.mmap_threshold=256:glibc.malloc.mmap_max=60000:glibc.malloc.tcache_count=0"}
COMMANDS = [["render"], ["render", "-o", "chart=FOLDER/chart"], ["render", "-o", "kustomize=FOLDER/kustomize"], ["validate"], ["lint"],
            ["graph"], ["images"], ["plan"], ["teardown"], ["default"]]
# This command needs live objects, which the golden cases of operator mode provide.
ADOPT = ["adopt", "--live=-", "-o", "json"]


def outputs(tool, source, command, environment):
    given = source.parent / "options"
    options = [word for word in (given.read_text().split() if given.exists() else []) if not word.startswith("--command=")]
    live = b""
    if command == ADOPT:
        resources = source.read_bytes()
        if b"uid:" not in resources:
            resources = re.sub(rb"(?m)^metadata:\n", b"metadata:\n  uid: a1\n", resources).replace(b"\nmetadata: {", b"\nmetadata: {uid: a1, ")
        live = resources + b"\n---\n" + source.with_name("expected.yaml").read_bytes()
        options = [word for word in options if not word.startswith("--mode=")]
    with tempfile.TemporaryDirectory() as folder:
        words = [word.replace("FOLDER", folder) for word in command]
        done = subprocess.run([tool, *words, *options, source.name], cwd=source.parent, env=os.environ | environment, capture_output=True,
                              input=live, check=False)
        files = {str(file.relative_to(folder)): file.read_bytes() for file in pathlib.Path(folder).rglob("*") if file.is_file()}
        return done.returncode, done.stdout, done.stderr.replace(folder.encode(), b""), files


@pytest.mark.parametrize("command", [*COMMANDS, ADOPT], ids=" ".join)
def test_output_is_the_same(pravegagen, command, pytestconfig):
    if command == ADOPT:
        sources = [live.with_name("input.yaml") for live in sorted(ROOT.glob("golden/operator/*/expected.yaml"))]
    else:
        sources = sorted([*ROOT.glob("golden/hardened/*/input.yaml"), *ROOT.glob("examples/gallery/*.yaml")])
    sources, successes = share(pytestconfig, sources), 0
    if "chart=FOLDER/chart" in command:  # A chart costs as much as eighty renders.
        sources = share(pytestconfig, sources)
    for source in sources:
        plain, scattered = (outputs(pravegagen, source, command, environment) for environment in ({}, SCATTERED))
        code, printed, _, files = plain
        assert plain == scattered and code in (0, 1, 3), source.relative_to(ROOT)
        successes += code == 0 if command in (["validate"], ["lint"]) else code in (0, 1) and bool(printed or files)
    # Two error messages are always equal, so enough runs must succeed. A sample varies more than the whole set.
    assert successes > 0 and (pytestconfig.getoption("sample") or successes >= len(sources) / 2)
