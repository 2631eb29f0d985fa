"""Runs pravegagen as a step in the pipelines of other tools, with the real tools.

tests/support/case_files.py describes the format of the files in cases/. Their PATH also contains TOOLS, kubectl and the files in programs/.
$PROJECT is the root of the repository.
"""
import pathlib
import subprocess

import pytest
from case_files import Runner, differences

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
TOOLS = ["kustomize", "helm3", "helm4", "argo", "argocd", "flux", "jb"]


@pytest.fixture(scope="module")
def runner(pravegagen):
    programs = {path.name: path for path in (HERE / "programs").iterdir()}
    programs.update(zip(TOOLS, subprocess.check_output([ROOT / "scripts/tools", *TOOLS], text=True).splitlines(), strict=True))
    binaries = subprocess.check_output([ROOT / "tests/e2e/control-plane/build.sh", "kubectl"], text=True).splitlines()[-1]
    return Runner(pravegagen, {**programs, "kubectl": f"{binaries}/kubectl"}, {"PROJECT": str(ROOT)})


@pytest.mark.parametrize("path", sorted((HERE / "cases").iterdir()), ids=lambda path: path.stem)
def test_case(path, runner, pytestconfig):
    if lines := differences(runner, path, pytestconfig.getoption("update")):
        pytest.fail("\n".join(lines), pytrace=False)
