"""Usage: released.py PRAVEGAGEN

Renders every golden, parity and bug-report input that a released commit accepted. Such an input may be rejected today only with
diagnostic codes that the changelog lists in its section on upgrading from that commit. Needs the git history.
"""
import io
import json
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
RELEASES = ("69744f7", "eb6d549", "06c057b4")  # Oldest first.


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


def listed_codes(release):
    """Returns the codes in the changelog's upgrade sections for this release and all later ones."""
    changelog = (ROOT / "CHANGELOG.md").read_text()
    sections = [re.search(rf"(?ms)^### Upgrading from commit {name}$(.*?)^##", changelog)[1] for name in RELEASES[RELEASES.index(release):]]
    return set(re.findall(r"PVG\d{4}", "".join(sections)))


def main():
    tool = pathlib.Path(sys.argv[1]).resolve()
    passed = failed = 0
    for release in RELEASES:
        archive = subprocess.run(["git", "archive", release, "golden", "tests"], cwd=ROOT, stdout=subprocess.PIPE, check=False)
        if archive.returncode != 0:
            sys.exit(f"Missing prerequisite: commit {release}. Run `git fetch --unshallow`.")
        listed = listed_codes(release)
        with tempfile.TemporaryDirectory() as directory, tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            files.extractall(directory)
            for case, words in accepted_cases(pathlib.Path(directory)):
                result = subprocess.run([tool, *words], cwd=case, capture_output=True, text=True, check=False)
                codes = set(re.findall(r"error\[(PVG\d{4})\]", result.stderr))
                if result.returncode == 0 or (result.returncode == 3 and codes and codes <= listed):
                    passed += 1
                else:
                    failed += 1
                    print(f"{release} {case.relative_to(directory)}: not listed in the changelog: {sorted(codes - listed)}\n{result.stderr}")
    print(f"{passed} passed, {failed} failed")
    sys.exit(failed > 0 or passed == 0)


main()
