#!/usr/bin/env python3
"""The JARs of pom.xml. As a command, this module prints the contents of jars.sha256."""
from __future__ import annotations

import hashlib
import json
import pathlib
import shutil
import tempfile

from root_filesystem import RootFilesystem, output

HERE = pathlib.Path(__file__).resolve().parent
MAVEN = ("mvn", "-B", "-q", "-ntp", "-f", HERE / "pom.xml")


def class_path() -> list[pathlib.Path]:
    with tempfile.TemporaryDirectory() as directory:
        file = pathlib.Path(directory, "classpath")
        output(*MAVEN, "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath", f"-Dmdep.outputFile={file}")
        return [pathlib.Path(jar) for jar in file.read_text().strip().split(":")]


def checksums(jars: list[pathlib.Path]) -> list[str]:
    return [f"{hashlib.sha256(jar.read_bytes()).hexdigest()}  {jar.name}" for jar in sorted(jars, key=lambda jar: jar.name)]


def add_jars(root: RootFilesystem) -> None:
    jars = class_path()
    if different := set(checksums(jars)) ^ set((HERE / "jars.sha256").read_text().splitlines()):
        raise SystemExit(f"These JARs do not match {HERE}/jars.sha256: {' '.join(sorted({line.split()[1] for line in different}))}\n"
                         "If you changed pom.xml, run scripts/generate/all. Otherwise, delete them from your local Maven repository.")
    for jar in jars:
        shutil.copyfile(jar, root.new(f"opt/pravega/lib/{jar.name}"))
    root.new("opt/pravega/conf/classpath").write_text(":".join(f"/opt/pravega/lib/{jar.name}" for jar in jars))
    output(*MAVEN, "org.cyclonedx:cyclonedx-maven-plugin:2.9.1:makeBom", "-DoutputFormat=json", f"-DoutputDirectory={root.work}")
    keys = ("type", "group", "name", "version", "purl", "licenses")
    root.components += [{key: jar[key] for key in keys if key in jar} for jar in json.loads((root.work / "bom.json").read_bytes())["components"]]


if __name__ == "__main__":
    print(*checksums(class_path()), sep="\n")
