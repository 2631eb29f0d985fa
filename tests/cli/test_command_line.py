"""Runs the files in cases/. tests/support/case_files.py describes their format."""
import os
import pathlib
import re
import shutil

import pytest
from case_files import Runner, differences

NATIVE_FEATURE = re.compile(r"jsonnet|overlay|--watch")
NATIVE_ONLY = "requires the native build"


def launcher_obstacle(tool, text):
    """Returns the reason why a launcher cannot run the case, or None."""
    if "\n=== limited\n" in text:
        return "the case limits the address space, of which WebAssembly reserves gigabytes"
    if re.search(r"mkfifo.*--watch", text, re.DOTALL):
        return f"--watch {NATIVE_ONLY}"
    if re.search(r"--overlay.*2>&1 \| grep", text):
        return f"Jsonnet {NATIVE_ONLY}, and the case filters that message"
    if "Bad file descriptor" in text and tool.resolve().suffix == ".js":
        return "Node.js replaces a closed standard stream with /dev/null"
    return None


@pytest.fixture(scope="module")
def runner(pravegagen, pytestconfig):
    if not pytestconfig.getoption("launcher"):
        return Runner(pravegagen)
    # Each case has its own home directory, but they share the compiled module.
    environment = {name: os.environ[name] for name in ["XDG_CACHE_HOME"] if name in os.environ}
    return Runner(pravegagen, {"node": shutil.which("node")} if shutil.which("node") else None, environment)


@pytest.mark.parametrize("path", sorted(pathlib.Path(__file__).with_name("cases").iterdir()), ids=lambda path: path.stem)
def test_case(path, runner, pravegagen, pytestconfig):
    text, launcher = path.read_text(encoding="utf-8"), pytestconfig.getoption("launcher")
    if launcher and (reason := launcher_obstacle(launcher, text)):
        pytest.skip(reason)
    if "\n=== limited\n" in text and b"__asan_init" in pravegagen.read_bytes():
        pytest.skip("the case limits the address space, of which AddressSanitizer reserves terabytes")
    # A launcher rejects native features with an exit code that the native command does not have.
    may_be_rejected = launcher and NATIVE_FEATURE.search(text)
    lines = differences(runner, path, pytestconfig.getoption("update"), compare_exit_codes=not may_be_rejected)
    if may_be_rejected and any(line.startswith("+") and NATIVE_ONLY in line for line in lines):
        pytest.skip(f"the case {NATIVE_ONLY}")
    if lines:
        pytest.fail("\n".join(lines), pytrace=False)
