"""gallery.py PRAVEGAGEN: every file of examples/gallery passes `validate --strict` and `lint`, and is in the list."""
import pathlib
import subprocess
import sys

GALLERY = pathlib.Path(__file__).resolve().parent.parent.parent / "examples" / "gallery"


def problems_of(command, file, listed):
    for action in ("validate", "lint"):
        checked = subprocess.run([command, action, "--strict", str(file)], capture_output=True, text=True, check=False)
        if checked.returncode != 0:
            yield f"fails {action}:\n{checked.stdout}{checked.stderr}"
    if f"({file.name})" not in listed:
        yield "is not in README.md"


def main():
    listed = (GALLERY / "README.md").read_text()
    files = sorted(GALLERY.glob("*.yaml"))
    problems = [f"{file.name} {problem}" for file in files for problem in problems_of(sys.argv[1], file, listed)]
    print("\n".join(problems))
    print(f"{len(files)} deployments, {len(problems)} problems")
    sys.exit(bool(problems) or len(files) < 15)


main()
