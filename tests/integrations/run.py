"""run.py [--update] PRAVEGAGEN [CASE…]: pravegagen as a step of other tools' pipelines, with the tools themselves.

The cases are written as those of the command line (tests/cli/run.py). On their PATH are also kustomize, helm3, helm4, argo, argocd, flux, jb and kubectl,
which are built once and kept, and what stands in programs/; $PROJECT is the folder of the project.
"""
import importlib.util
import os
import subprocess
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))
TOOLS = ["kustomize", "helm3", "helm4", "argo", "argocd", "flux", "jb"]


def command_line_tests():
    spec = importlib.util.spec_from_file_location("command_line", os.path.join(ROOT, "tests", "cli", "run.py"))
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def printed_by(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.split()


def main():
    own = os.path.join(HERE, "programs")
    programs = {name: os.path.join(own, name) for name in os.listdir(own)}
    if len(sys.argv) > 1:
        programs.update(zip(TOOLS, printed_by(os.path.join(ROOT, "scripts", "tools"), *TOOLS)))
        plane = printed_by(os.path.join(ROOT, "tests", "e2e", "control-plane", "build.sh"), "kubectl")[-1]
        programs["kubectl"] = os.path.join(plane, "kubectl")
    return command_line_tests().main(__doc__, os.path.join(HERE, "cases"), programs, {"PROJECT": ROOT})


if __name__ == "__main__":
    sys.exit(main())
