"""Usage: released.py PRAVEGAGEN

Renders every golden, parity and bug-report input that a released commit accepted. The output must contain every workload and custom
resource that the release recorded. Only the inputs in REJECTED may be rejected, with codes that CHANGELOG.md lists. Needs the git history.
"""
import io
import json
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from released_build import RELEASES, ROOT

BEFORE_0_3 = RELEASES[:RELEASES.index("23aefe45")]
EXPOSED = dict.fromkeys(BEFORE_0_3, "PVG1531 PVG1533") | {"23aefe45": "PVG1533"}
# The keys are the name of the directory and the command line.
REJECTED = {
    "custom-storage: render --mode=hardened input.yaml": {"69744f7": "PVG1501", "eb6d549": "PVG1501"},
    "reports: render --mode=hardened ZK-07-0.yaml": {"69744f7": "PVG1501", "eb6d549": "PVG1501"},
    "reports: render --mode=hardened ZK-14-0.yaml": {"69744f7": "PVG1610"},
    "placeholder: render input.yaml": {"7c1c3eb2": "PVG1326", "a4d1476d": "PVG1326"},
    "storage-limits: render input.yaml": {"7c1c3eb2": "PVG1326", "a4d1476d": "PVG1326 PVG1528"},
    "digests: render input.yaml": dict.fromkeys(BEFORE_0_3, "PVG1202"),
    "platform: render input.yaml": dict.fromkeys(BEFORE_0_3, "PVG1202"),
    # These have an external Service without authentication, TLS and a list of clients. Since 0.3.0, they state a trusted network.
    **{f"{name}: render --mode=hardened input.yaml": EXPOSED
       for name in ("autoscaling", "cert-manager", "load-balancers", "network-policy-outside", "node-ports", "owners")},
    "zookeeper-outside: render --mode=hardened input.yaml": dict.fromkeys(BEFORE_0_3, "PVG1531"),
    "for-argocd: render input.yaml": EXPOSED,
    "openshift: render input.yaml": {release: codes for release, codes in EXPOSED.items() if release != RELEASES[0]},
}


def accepted_cases(directory):
    """Yields the directory and the command line of each case that the release rendered."""
    for expected in sorted(directory.glob("golden/*/*/expected.yaml")):
        case = expected.parent
        options = (case / "options").read_text().split() if (case / "options").exists() else []
        command = next((word.removeprefix("--command=") for word in options if word.startswith("--command=")), "render")
        inputs = sorted(path.name for path in case.glob("input*"))
        yield case, [command, *(word for word in options if not word.startswith("--command=")), *inputs]
    for source in sorted(directory.glob("tests/parity/cases/*/input.yaml")):
        yield source.parent, ["render", "--mode=operator", source.name]
    reports = next(directory.glob("tests/**/reports"))
    for name, answers in json.loads((reports / "answers.json").read_text()).items():
        documents = re.split(r"(?m)^---\s*$", (reports / "inputs" / f"{name}.yaml").read_text())
        documents = [text for text in documents if re.sub(r"(?m)^\s*#.*$", "", text).strip()]
        for mode in ("operator", "hardened"):
            for number, (text, diagnostics) in enumerate(zip(documents, answers[mode], strict=True)):
                if not any(line.startswith("error") for line in diagnostics):
                    (reports / f"{name}-{number}.yaml").write_text(text)
                    yield reports, ["render", f"--mode={mode}", f"{name}-{number}.yaml"]


def workloads(manifests):
    """Returns the kind and name of each StatefulSet, Deployment and custom resource."""
    if "\nkind: List\n" in manifests:
        manifests = re.sub(r"(?m)^[- ] ", "", manifests)
    return set(re.findall(r"(?m)^kind: (StatefulSet|Deployment|\w+Cluster)\nmetadata:.*\n(?:  .*\n)*?  name: (\S+)", manifests))


def input_problem(tool, release, case, words):
    result = subprocess.run([tool, *words], cwd=case, capture_output=True, text=True, check=False)
    if codes := REJECTED.get(f"{case.name}: {' '.join(words)}", {}).get(release):
        if result.returncode != 3 or set(re.findall(r"error\[(PVG\d{4})\]", result.stderr)) != set(codes.split()):
            return f"expected a rejection with {codes}, but the exit code is {result.returncode}\n{result.stderr}"
        changelog = (ROOT / "CHANGELOG.md").read_text()
        return next((f"CHANGELOG.md does not list {code}" for code in codes.split() if code not in changelog), None)
    if result.returncode != 0:
        return f"exit code {result.returncode}\n{result.stderr}"
    recorded = case / "expected.yaml"
    found = workloads(result.stdout)
    missing = workloads(recorded.read_text()) - found if recorded.exists() else set()
    return f"the output lacks {sorted(missing) or 'a workload'}" if missing or not found else None


def main():
    tool = pathlib.Path(sys.argv[1]).resolve()
    passed = failed = 0
    for release in RELEASES:
        archive = subprocess.run(["git", "archive", release, "golden", "tests"], cwd=ROOT, stdout=subprocess.PIPE, check=False)
        if archive.returncode != 0:
            sys.exit(f"Missing prerequisite: commit {release}. Run `git fetch --unshallow`.")
        with tempfile.TemporaryDirectory() as directory, tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            files.extractall(directory)
            for case, words in accepted_cases(pathlib.Path(directory)):
                if problem := input_problem(tool, release, case, words):
                    failed += 1
                    print(f"{release} {case.relative_to(directory)}: {' '.join(words)}: {problem}")
                else:
                    passed += 1
    print(f"{passed} passed, {failed} failed")
    sys.exit(failed > 0 or passed == 0)


main()
