"""run.py [--update|--launcher] PRAVEGAGEN [CASE…]: runs the cases of the command line and compares what comes of them.

A case is a file cases/NAME.case: a comment that says what it shows, then sections, each begun by a line "=== HEAD":

  === file PATH    a file in the working directory of the case
  === stdin        standard input (default: empty)
  === run          the shell script to run, by /bin/sh, with pravegagen on the PATH; "set -e" is on
  === exit         the exit code (default: 0)
  === stdout       standard output (default: empty)
  === stderr       standard error (default: empty)
  === after PATH   a file that must be there afterwards, and what must be in it
  === limited      it limits memory, of which a sanitizer reserves all: left out, and told, where the command has one

No case reaches a Kubernetes cluster: for kubectl stands the case's own file of that name, a shell script, and without one it fails.

Everything is compared byte for byte. In scripts and expectations @VERSION@ stands for the version. --update writes what
came into exit, stdout, stderr and after; it is refused where CI=true, since there nobody reads what it wrote.

A pipeline or `|| true` hides the exit code of pravegagen, so the runner records every non-zero exit code. By default, the only one allowed is
that of the section "exit". exit-codes.txt, next to the directory of cases, lists the codes of all other cases. --update rewrites it.

With --launcher, PRAVEGAGEN is the command that pip or npm installs. A case is skipped if launcher_obstacle() names a reason, or if it uses
--watch or Jsonnet and the command answers that this requires the native build.
"""
import difflib
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
CASES = os.path.join(HERE, "cases")
HEADS = ("file", "stdin", "run", "exit", "stdout", "stderr", "after", "limited")
NATIVE_FEATURE = re.compile(r"jsonnet|overlay|--watch")
NATIVE_ONLY = "requires the native build"
CODES = ("non-zero exit codes of pravegagen", "")
# These cases need the file or the process ID of the command itself, so their exit codes are not recorded.
NEEDS_EXECUTABLE = re.compile(r"command -v pravegagen|kill \$!")
# Timing decides whether a reader that stops early causes a write error, so exit code 4 is ignored in these cases.
CLOSES_PIPE = re.compile(r"\| *(head|true|grep -[a-zA-Z]*[qm])")


class CaseError(Exception):
    pass


def parse(text):
    """The comment, and the sections as a list of [head, argument, body]."""
    parts = re.split(r"(?m)^=== (.*)\n", text)
    sections = []
    for head_line, body in zip(parts[1::2], parts[2::2]):
        head, _, argument = head_line.strip().partition(" ")
        if head not in HEADS or bool(argument) != (head in ("file", "after")):
            raise CaseError(f"bad section '=== {head_line}'")
        sections.append([head, argument, body])
    if not parts[0].startswith("#"):
        raise CaseError("a case begins with a comment that says what it shows")
    if sum(head == "run" for head, _, _ in sections) != 1:
        raise CaseError("a case has one section '=== run'")
    return parts[0], sections


def body_of(sections, head, otherwise=""):
    return next((body for name, _, body in sections if name == head), otherwise)


KUBECTL = """#!/bin/sh
if [ -f kubectl ]; then exec /bin/sh ./kubectl "$@"; fi
echo "no cluster" >&2
exit 1
"""
RECORDER = """#!/bin/sh
{tool} "$@"
code=$?
[ $code = 0 ] || echo $code >>{log}
exit $code
"""


def record_exit_codes(command, log):
    """Replaces the symbolic link `command` with a script that runs it and appends its exit code to `log`."""
    tool = command.rename(log.with_name(command.name))
    command.write_text(RECORDER.format(tool=shlex.quote(str(tool)), log=shlex.quote(str(log))))
    command.chmod(0o755)


class ExitCodes:
    """The expected non-zero exit codes of each case, in ascending order."""

    def __init__(self, cases):
        self.path = pathlib.Path(cases).with_name("exit-codes.txt")
        rows = (line.partition(":") for line in self.path.read_text().splitlines())
        self.listed = {name: codes.strip() for name, _, codes in rows}

    def expected(self, name, case_exit):
        return self.listed.get(name, case_exit.strip().lstrip("0"))

    def update(self, name, case_exit, codes):
        self.listed.pop(name, None)
        if codes != self.expected(name, case_exit):
            self.listed[name] = codes
        self.path.write_text("".join(f"{name}: {codes}".rstrip() + "\n" for name, codes in sorted(self.listed.items())))


class Runner:
    def __init__(self, tool, programs=None, environment=None):
        """Cases find the command and `programs`, by name, on their PATH; they see nothing else of the environment."""
        self.tool = os.path.abspath(tool)
        self.programs = {"pravegagen": self.tool, **(programs or {})}
        self.environment = environment or {}
        said = subprocess.run([self.tool, "version"], check=True, capture_output=True, text=True).stdout
        self.version = said.split()[1]

    def run(self, sections):
        """What came of the case: a dictionary of (head, argument) to text."""
        with tempfile.TemporaryDirectory() as work:
            bin_dir = os.path.join(work, "bin")
            place = os.path.join(work, "case")
            os.mkdir(bin_dir)
            os.mkdir(place)
            for name, path in self.programs.items():
                os.symlink(path, os.path.join(bin_dir, name))
            log = pathlib.Path(work, "exit-codes")
            log.touch()
            if not NEEDS_EXECUTABLE.search(body_of(sections, "run")):
                record_exit_codes(pathlib.Path(bin_dir, "pravegagen"), log)
            if "kubectl" not in self.programs:
                with open(os.open(os.path.join(bin_dir, "kubectl"), os.O_WRONLY | os.O_CREAT, 0o755), "w", encoding="utf-8") as f:
                    f.write(KUBECTL)
            for head, path, body in sections:
                if head == "file":
                    os.makedirs(os.path.dirname(os.path.join(place, path)), exist_ok=True)
                    with open(os.path.join(place, path), "w", encoding="utf-8") as f:
                        f.write(body)
            keep = {k: v for k, v in os.environ.items() if k.startswith(("ASAN_", "UBSAN_", "TSAN_", "LSAN_", "GCOV_"))}
            env = {"PATH": bin_dir + ":/usr/bin:/bin", "HOME": work, "TERM": "xterm", **self.environment, **keep}
            script = "set -e\n" + body_of(sections, "run").replace("@VERSION@", self.version)
            done = subprocess.run(["/bin/sh", "-c", script], cwd=place, env=env, capture_output=True, timeout=600,
                                  input=body_of(sections, "stdin").encode())
            codes = [code for code in log.read_text().split() if code != "4" or not CLOSES_PIPE.search(script)]
            came = {("exit", ""): f"{done.returncode}\n", ("stdout", ""): self.text(done.stdout),
                    ("stderr", ""): self.text(done.stderr), CODES: " ".join(sorted(codes, key=int))}
            for head, path, _ in sections:
                if head == "after":
                    came[(head, path)] = self.read(os.path.join(place, path))
            return came

    def text(self, raw):
        text = raw.decode("utf-8", "backslashreplace").replace(self.version, "@VERSION@")
        return text if not text or text.endswith("\n") else text + "\\ no line break at the end\n"

    def read(self, path):
        try:
            with open(path, "rb") as f:
                return self.text(f.read())
        except OSError as e:
            return f"({e.strerror})\n"


def wanted(sections):
    want = {("exit", ""): "0\n", ("stdout", ""): "", ("stderr", ""): ""}
    for head, argument, body in sections:
        if (head, argument) in want or head == "after":
            want[(head, argument)] = body
    return want


def rewritten(comment, sections, came):
    out = comment
    left = dict(came)
    for head, argument, body in sections:
        body = left.pop((head, argument), body) if head in ("exit", "stdout", "stderr", "after") else body
        if body or head in ("file", "after", "limited"):
            out += f"=== {head} {argument}".rstrip() + "\n" + body
    for (head, argument), body in left.items():
        if body and (head, body) != ("exit", "0\n"):
            out += f"=== {head} {argument}".rstrip() + "\n" + body
    return out


def check(runner, path, update, codes):
    """The differences of one case, as lines; none when it passes."""
    with open(path, encoding="utf-8") as f:
        text = f.read()
    comment, sections = parse(text)
    came = runner.run(sections)
    want = wanted(sections)
    name = pathlib.Path(path).stem
    if codes:
        want[CODES] = codes.expected(name, want["exit", ""])
    if update:
        codes.update(name, came["exit", ""], came.pop(CODES))
        with open(path, "w", encoding="utf-8") as f:
            f.write(rewritten(comment, sections, came))
        return []
    lines = []
    for key in want:
        if want[key] != came[key]:
            label = " ".join(filter(None, key))
            lines += difflib.unified_diff(want[key].splitlines(), came[key].splitlines(), f"{label}, expected",
                                          f"{label}, got", lineterm="")
    return lines


def launcher_obstacle(tool, text):
    """Returns the reason why a launcher cannot run the case, or None."""
    if "\n=== limited\n" in text:
        return "it limits the address space, of which WebAssembly reserves gigabytes"
    if re.search(r"mkfifo.*--watch", text, re.DOTALL):
        return f"--watch {NATIVE_ONLY}"
    if re.search(r"--overlay.*2>&1 \| grep", text):
        return f"Jsonnet {NATIVE_ONLY}, and the case filters that message"
    if "Bad file descriptor" in text and os.path.realpath(tool).endswith(".js"):
        return "Node.js replaces a closed standard stream with /dev/null"
    return None


def main(documentation=__doc__, cases=CASES, programs=None, environment=None):
    words = sys.argv[1:]
    update = "--update" in words
    launcher = "--launcher" in words
    if launcher:
        # Each case has its own home directory, but they share the compiled module.
        environment = {name: os.environ[name] for name in ["XDG_CACHE_HOME"] if name in os.environ}
        programs = {"node": shutil.which("node")} if shutil.which("node") else None
    words = [w for w in words if w not in ("--update", "--launcher")]
    if not words:
        print(documentation)
        return 2
    if update and os.environ.get("CI") == "true":
        print("--update is refused: CI=true")
        return 2
    strays = [n for n in sorted(os.listdir(cases)) if not n.endswith(".case")]
    names = words[1:] or [n[: -len(".case")] for n in sorted(os.listdir(cases)) if n.endswith(".case")]
    runner = Runner(words[0], programs, environment)
    codes = ExitCodes(cases)
    failed = len(strays)
    for stray in strays:
        print(f"{stray}: not a case")
    left_out = 0
    sanitized = b"__asan_init" in pathlib.Path(words[0]).read_bytes()
    for name in names:
        text = pathlib.Path(cases, name + ".case").read_text(encoding="utf-8")
        if launcher and (reason := launcher_obstacle(words[0], text)):
            print(f"{name}: skipped, because {reason}")
            left_out += 1
            continue
        if sanitized and "\n=== limited\n" in text:
            print(f"{name}: left out, for its limit of memory")
            left_out += 1
            continue
        try:
            # A launcher rejects native features with an exit code that the native command does not have.
            lines = check(runner, os.path.join(cases, name + ".case"), update, None if launcher and NATIVE_FEATURE.search(text) else codes)
        except (CaseError, OSError, subprocess.TimeoutExpired) as e:
            lines = [str(e)]
        if launcher and NATIVE_FEATURE.search(text) and any(line.startswith("+") and NATIVE_ONLY in line for line in lines):
            print(f"{name}: skipped, because it {NATIVE_ONLY}")
            left_out += 1
        elif lines:
            failed += 1
            print(f"{name}:")
            print("\n".join("  " + line for line in lines))
    print(f"{len(names) + len(strays) - failed - left_out} passed, {failed} failed" + (f", {left_out} skipped" if left_out else ""))
    return 1 if failed or not names else 0


if __name__ == "__main__":
    sys.exit(main())
