#!/usr/bin/env python3
"""The Debian packages, as one gets them: the same source gives the same bytes in another folder, lintian is content, apt would install
them, and what is in them works: the command, its manual pages and completions, and the C program of docs/embedding.md.

usage: run.py [--once]

--once leaves out the second build, which compiles everything anew. Ends with one line of counts; 0: all passed, 1: something failed."""
import argparse
import hashlib
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
INPUT = ROOT / "examples" / "quickstart.yaml"


def run(*command, **options):
    done = subprocess.run([str(word) for word in command], stdout=subprocess.PIPE, text=True, **options)
    if done.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))}\nexits with {done.returncode}\n{done.stdout}1 failed")
    return done.stdout


def build(source, environment):
    """The packages, the command and both libraries that a source folder gives."""
    packages = run(source / "scripts" / "package", env=environment).splitlines()
    command = run(source / "scripts" / "build", env=environment).splitlines()[-1]
    libraries = source / "build" / "release" / "libpravegagen"
    return [pathlib.Path(path) for path in packages] + [
        pathlib.Path(command), libraries / "libpravegagen.a", (libraries / "libpravegagen.so").resolve()]


def check_bytes(made, date, work):
    """Builds a copy of the source elsewhere, with nothing that was compiled before, in another time zone."""
    copy = work / "another folder" / "pravegagen"
    copy.mkdir(parents=True)
    files = run("git", "-C", ROOT, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
    run("tar", "-C", ROOT, "--null", "--files-from=-", "--ignore-failed-read", "-cf", work / "source.tar", input=files)
    run("tar", "-C", copy, "-xf", work / "source.tar")
    again = build(copy, {**os.environ, "SOURCE_DATE_EPOCH": date, "TZ": "Asia/Tokyo"})
    for one, other in zip(made, again, strict=True):
        if hashlib.sha256(one.read_bytes()).digest() != hashlib.sha256(other.read_bytes()).digest():
            sys.exit(f"{one.name} has other bytes when it is built elsewhere\n1 failed")


def check_contents(root, work):
    command = root / "usr" / "bin" / "pravegagen"
    pages = sorted((root / "usr/share/man/man1").iterdir())
    if len(pages) < 10:
        sys.exit(f"there are only {len(pages)} manual pages\n1 failed")
    for page in pages:
        run("man", "-l", page, env={**os.environ, "MANPAGER": "cat"})
    run("bash", "-n", root / "usr/share/bash-completion/completions/pravegagen")
    for name in ("zsh/vendor-completions/_pravegagen", "fish/vendor_completions.d/pravegagen.fish"):
        if not (root / "usr/share" / name).stat().st_size:
            sys.exit(f"{name} is empty\n1 failed")

    source, program = work / "program.c", work / "program"
    source.write_text(re.search(r"```c\n(.*?)```", (ROOT / "docs/embedding.md").read_text(), re.DOTALL)[1])
    config = next(root.rglob("pravegagen.pc")).parent
    flags = run("pkg-config", "--cflags", "--libs", "pravegagen", env={**os.environ, "PKG_CONFIG_PATH": str(config)})
    run("cc", "-Wall", "-Werror", source, *flags.split(), "-o", program)
    with INPUT.open("rb") as text:
        said = run(program, stdin=text, env={**os.environ, "LD_LIBRARY_PATH": str(config.parent)})
    if said != run(command, "render", INPUT) or "kind: StatefulSet" not in said:
        sys.exit("the program of docs/embedding.md prints something else than the command\n1 failed")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--once", action="store_true")
    options = parser.parse_args()
    date = run("git", "-C", ROOT, "log", "-1", "--format=%ct").strip()
    made = build(ROOT, {**os.environ, "SOURCE_DATE_EPOCH": date})
    packages = [path for path in made if path.suffix == ".deb"]
    needed = set(re.findall(r"NEEDED +([\w+-]+)\.so", run("objdump", "--private-headers", made[len(packages)])))
    if {name for name in needed if not name.startswith("ld-linux")} != {"libc", "libm"}:
        sys.exit(f"the command of the release build needs {sorted(needed)}, not only the C library\n1 failed")
    run("lintian", "--allow-root", "--fail-on", "error,warning", *packages)
    # Their dependencies are what this machine has, so that nothing has to be fetched.
    run("apt-get", "--simulate", "--no-install-recommends", "install", *packages)
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        for package in packages:
            run("dpkg-deb", "-x", package, work / "root")
        check_contents(work / "root", work)
        if not options.once:
            check_bytes(made, date, work)
    print(f"{len(packages)} packages passed, 0 failed")


if __name__ == "__main__":
    main()
