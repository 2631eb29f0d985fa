"""The two that are asked about a configuration: the server's own code, and `pravegagen validate`."""
from __future__ import annotations

import concurrent.futures
import dataclasses
import hashlib
import json
import os
import pathlib
import subprocess
import tempfile
from collections.abc import Callable, Iterable, Sequence

HERE = pathlib.Path(__file__).resolve().parent
POM = HERE.parents[1] / "e2e/images/pom.xml"
CACHE = pathlib.Path(os.environ.get("PRAVEGAGEN_CACHE") or pathlib.Path.home() / ".cache/pravegagen")
# Documents for one run of `validate`.
BATCH = 10_000

Settings = dict[str, str]


@dataclasses.dataclass(frozen=True)
class Difference:
    """Where `validate` and the server may differ, and why that is right."""

    names: frozenset[str]  # the properties, all of which the configuration sets
    refused: bool  # by `validate`
    reason: str


@dataclasses.dataclass(frozen=True)
class Server:
    """A server with the memory that its pod has."""

    name: str
    judge: str  # the class in java/
    product: str  # the catalogue's table
    release: str  # of the product
    image: str  # the Pravega release that the image belongs to
    profile: str  # of tests/e2e/images/pom.xml
    versions: tuple[str, ...]  # -Dpravega.version=… for that file
    jvm: tuple[str, ...]  # as rendered
    document: Callable[[str, Settings], object]  # a resource of that name with these settings
    all_settings: Callable[[Settings], Settings]  # what the server then reads
    differences: tuple[Difference, ...] = ()


def run(*command: str | os.PathLike[str]) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"{' '.join(map(str, command))}: exit code {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout


def classpath(server: Server) -> str:
    """The server's libraries from Maven Central, and our classes compiled against them."""
    source = [HERE / "java/Judge.java", HERE / f"java/{server.judge}.java"]
    made_of = b"".join(file.read_bytes() for file in (POM, *source)) + " ".join(server.versions).encode()
    home = CACHE / f"server-parity/{server.judge}-{hashlib.sha256(made_of).hexdigest()[:12]}"
    libraries = home / "libraries"
    if not (home / "done").exists():
        home.mkdir(parents=True, exist_ok=True)
        run("mvn", "-B", "-q", "-ntp", "-f", POM, f"-P{server.profile}", *server.versions, "dependency:build-classpath",
            f"-Dmdep.outputFile={libraries}")
        run("javac", "-nowarn", "-cp", libraries.read_text().strip(), "-d", home / "classes", *source)
        (home / "done").touch()
    return f"{home / 'classes'}:{libraries.read_text().strip()}"


def _line(settings: Settings) -> str:
    def escaped(text: str) -> str:
        return text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n")
    return "\t".join(f"{name}={escaped(value)}" for name, value in settings.items()) + "\n"


def ask_server(server: Server, configurations: Sequence[Settings]) -> list[str | None]:
    """Of each configuration why the server does not start with it, or None."""
    with tempfile.TemporaryDirectory() as scratch, open(f"{scratch}/log", "w+") as log:
        # What a server finds in its folder must not decide; and its libraries log where they stand.
        command = ["java", "-XX:+UseSerialGC", *server.jvm, f"-Djava.io.tmpdir={scratch}", "-cp", classpath(server), "Judge", server.judge]
        done = subprocess.run(command, input="".join(_line(server.all_settings(c)) for c in configurations), text=True,
                              stdout=subprocess.PIPE, stderr=log, cwd=scratch, check=False)
        answers = done.stdout.splitlines()
        if len(answers) != len(configurations):
            log.seek(0)
            raise SystemExit(f"{server.name}: {len(answers)} answers to {len(configurations)} configurations\n{log.read()[-3000:]}")
    return [None if answer == "ok" else answer.removeprefix("no ") for answer in answers]


def ask_validate(program: pathlib.Path, server: Server, configurations: Sequence[Settings]) -> list[str | None]:
    """Of each configuration the first error of `validate`, or None."""
    found: list[str | None] = []
    for at in range(0, len(configurations), BATCH):
        found += _validate(program, server, configurations[at:at + BATCH])
    return found


def _validate(program: pathlib.Path, server: Server, configurations: Sequence[Settings]) -> list[str | None]:
    found: list[str | None] = [None] * len(configurations)
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        # JSON is YAML: a document is a line, with its separator in front.
        for number, settings in enumerate(configurations):
            file.write(f"---\n{json.dumps(server.document(f'c{number}', settings))}\n")
        file.flush()
        done = subprocess.run([program, "validate", "-o", "json", file.name], capture_output=True, text=True, check=False)
        if done.returncode not in (0, 3):
            raise SystemExit(f"validate: exit code {done.returncode}\n{done.stderr[-3000:]}")
        for diagnostic in json.loads(done.stdout)["diagnostics"]:
            at = diagnostic["line"] // 2 - 1
            if diagnostic["severity"] == "error" and found[at] is None:
                found[at] = f"{diagnostic['code']} {diagnostic['path']}: {diagnostic['message']}"
    return found


@dataclasses.dataclass(frozen=True)
class Answer:
    settings: Settings
    server: str | None
    validate: str | None

    def differs(self) -> bool:
        return (self.server is None) != (self.validate is None)


def ask(program: pathlib.Path, server: Server, configurations: Iterable[Settings]) -> list[Answer]:
    asked = list(configurations)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        judged = pool.submit(ask_server, server, asked)
        validated = pool.submit(ask_validate, program, server, asked)
        return [Answer(*each) for each in zip(asked, judged.result(), validated.result(), strict=True)]
