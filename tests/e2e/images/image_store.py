"""The Java side of the test images: class paths from Maven Central, our compiled classes, and a Java 11 runtime (see README.md).

Each result is cached in a directory that is named after a digest of its inputs.
"""
from __future__ import annotations

import hashlib
import os
import pathlib
import shutil
import subprocess
from collections.abc import Callable

HERE = pathlib.Path(__file__).resolve().parent
CACHE = pathlib.Path(os.environ.get("PRAVEGAGEN_CACHE") or pathlib.Path.home() / ".cache/pravegagen")
PROFILES = ("zookeeper", "zookeeper-3.8.0", "zookeeper-3.8", "zookeeper-3.9", "bookkeeper", "bookkeeper-4.17.2", "bookkeeper-4.17",
            "pravega", "pravega-0.10", "pravega-0.11", "pravega-0.12", "client")
# pravega/pravega has 11.0.11, which conda-forge lacks. Later builds are more tolerant: for example, they read current PKCS12 files.
JAVA_11 = "11.0.9.1"
# The BookKeeper image's default bk_server.conf also mentions these keys, but no configuration class has a constant for them.
MORE_BOOKKEEPER_KEYS = ("prometheusStatsHttpPort", "prometheusStatsHttpEnable", "prometheusStatsHttpAddress", "codahaleStatsPrefix",
                        "codahaleStatsGraphiteEndpoint", "codahaleStatsOutputFrequencySeconds", "zkTimeout", "extraServerComponents",
                        "httpServerClass", "reppDnsResolverClass", "networkTopologyScriptFileName")


class Store:
    """The cached class paths and classes. `classes` contains the directory `client` and zu.jar."""

    def __init__(self, say: Callable[[str], object]) -> None:
        pom = HERE / "pom.xml"
        self.libraries = CACHE / f"image-libraries-{_digest(pom, HERE / 'java/Known.java')}"
        if not self.libraries.exists():
            say("Resolving class paths with Maven. The first run downloads about 260 MB.")
        _once(self.libraries, _resolve_libraries)
        self.classes = _once(self.libraries / f"classes-{_digest(*sorted(HERE.glob('java/*.java')))}", self._compile_tools)

    def classpath(self, profile: str) -> str:
        return (self.libraries / f"{profile}.cp").read_text()

    def compiled(self, source: pathlib.Path, profile: str) -> pathlib.Path:
        """Compiles one Java file for Java 11 against the class path of a profile, and returns the cached directory of its classes."""
        return _once(self.libraries / f"{source.stem}-{profile}-{_digest(source)}", lambda output: _javac(source, self.classpath(profile), output))

    def known(self) -> dict[str, set[str]]:
        """Returns the names of the settings that "pravega" and "bookkeeper" recognize."""
        lines = [line.split(" ", 1) for line in (self.libraries / "known").read_text().splitlines()]
        known = {server: {name for kind, name in lines if kind == server} for server in ("pravega", "bookkeeper")}
        known["bookkeeper"].update(MORE_BOOKKEEPER_KEYS)
        # The controller reads the same metrics settings under its own prefix.
        known["pravega"] |= {f"controller.{name}" for name in known["pravega"] if name.startswith("metrics.")}
        return known

    def _compile_tools(self, directory: pathlib.Path) -> None:
        zookeeper = self.classpath("zookeeper")
        _javac(HERE / "java/Client.java", self.classpath("client"), directory / "client")
        _javac(HERE / "java/Zu.java", zookeeper, directory / "zu")
        # A line of a JAR manifest is limited to 72 bytes. A continuation line starts with a space.
        text = "Class-Path: " + " ".join(pathlib.Path(jar).as_uri() for jar in zookeeper.split(":"))
        (directory / "zu.mf").write_text("\n ".join(text[i:i + 70] for i in range(0, len(text), 70)) + "\nMain-Class: Zu\n")
        _run("jar", "cfm", directory / "zu.jar", directory / "zu.mf", "-C", directory / "zu", ".")


def java_11() -> pathlib.Path:
    """Returns the directory of conda-forge's Java 11, reduced to a runtime and with an archive for class data sharing."""
    def install(directory: pathlib.Path) -> None:
        jdk = directory / "jdk"
        _run("micromamba", "create", "--yes", "--quiet", "--no-deps", "--prefix", jdk, "--channel", "conda-forge", "--override-channels",
             f"openjdk={JAVA_11}")
        for name in ("conf", "lib"):
            shutil.copytree(jdk / name, directory / name, ignore=shutil.ignore_patterns("src.zip", "ct.sym", "fonts"))
        (directory / "bin").mkdir()
        for name in ("java", "keytool"):
            shutil.copy(jdk / "bin" / name, directory / "bin")
        shutil.rmtree(jdk)
        _run(directory / "bin/java", "-Xshare:dump")

    return _once(CACHE / f"java-{JAVA_11}", install)


def _digest(*files: pathlib.Path) -> str:
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()[:12]


def _once(final: pathlib.Path, fill: Callable[[pathlib.Path], object]) -> pathlib.Path:
    """Creates a directory of the cache atomically, unless it exists."""
    if not final.exists():
        partial = final.with_name(f"{final.name}.{os.getpid()}")
        partial.mkdir(parents=True)
        try:
            fill(partial)
            if not final.exists():
                partial.rename(final)
        finally:
            shutil.rmtree(partial, ignore_errors=True)
    return final


def _run(*command: str | pathlib.Path, cwd: pathlib.Path | None = None) -> str:
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, timeout=1800, check=False)
    if done.returncode:
        raise SystemExit(f"{' '.join(map(str, command))}: exit code {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout


def _javac(source: pathlib.Path, classpath: str, output: pathlib.Path) -> None:
    _run("javac", "--release", "11", "-proc:none", "-cp", classpath, "-d", output, source)


def _resolve_libraries(directory: pathlib.Path) -> None:
    for name in PROFILES:
        file, server = directory / f"{name}.cp", name.split("-")[0]
        _run("mvn", "-B", "-q", "-ntp", "-f", HERE / "pom.xml", f"-P{server},{name}", "dependency:build-classpath", f"-Dmdep.outputFile={file}")
        jars = file.read_text().strip().split(":")
        # Pravega's build omits log4j*.jar from its image.
        file.write_text(":".join(jar for jar in jars if server != "pravega" or not pathlib.Path(jar).name.startswith("log4j")))
    pravega = (directory / "pravega.cp").read_text()
    _javac(HERE / "java/Known.java", pravega, directory / "classes")
    # The controller's library writes a log below the working directory.
    found = _run("java", "-cp", f"{directory}/classes:{pravega}", "Known", cwd=directory)
    (directory / "known").write_text("".join(f"{line}\n" for line in found.splitlines() if line.startswith(("pravega ", "bookkeeper "))))
    for name in ("classes", "logs"):
        shutil.rmtree(directory / name, ignore_errors=True)
