#!/usr/bin/env python3
"""archive.py OUT.tar: the container images, made without a registry, as an archive that `ctr images import` takes.

The layer below all of them is made of Debian packages that this machine has installed. Above it lie the jars and stand-ins of
this directory, laid out by image_store.py. No name of a registry is written: containerd adds it, as for `docker load`.
"""
from __future__ import annotations

import functools
import hashlib
import io
import json
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Callable, Iterable
from typing import Any

sys.dont_write_bytecode = True
import image_store

WANTED = ["bash", "coreutils", "curl", "dash", "findutils", "grep", "hostname", "iproute2", "jq", "libc-bin", "mawk", "openjdk-17-jre-headless",
          "procps", "python3-minimal", "sed", "socat", "util-linux"]
UNWANTED = {"debconf", "perl-base", "dpkg", "tar", "ca-certificates", "ca-certificates-java", "openssl", "java-common", "install-info"}
SKIPPED = re.compile(r"/(usr/share/(doc|man|locale|info|lintian|bug|zoneinfo|icons|fonts)|etc/(init|cron|apt|pam|logrotate|profile)|var)")
LINKED = ("bin", "sbin", "lib", "lib64")  # to the folders of the same names in /usr
# Pravega's images of BookKeeper have the same server from 0.10 to 0.13.
TAGS = {"zookeeper": ["pravega/zookeeper:0.2.15"], "zookeeper-3.9": ["zookeeper:3.9.6"],
        "bookkeeper": [f"pravega/bookkeeper:0.{minor}.0" for minor in (10, 11, 12, 13)], "bookkeeper-4.17": ["apache/bookkeeper:4.17.3"],
        "pravega": ["pravega/pravega:0.13.0"], **{f"pravega-0.{minor}": [f"pravega/pravega:0.{minor}.0"] for minor in (10, 11, 12)},
        "client": ["test/client:1"]}
ZOOKEEPER_HOME = "/apache-zookeeper-bin"  # its images start in a folder of user 1000
PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


def packages() -> list[str]:
    """WANTED and all they depend on, as far as installed."""
    text = subprocess.run(["dpkg-query", "-W", "-f", "${Package}\t${Provides}\t${Pre-Depends}, ${Depends}\n"],
                          capture_output=True, text=True, check=True).stdout
    needs: dict[str, list[str]] = {}
    provider: dict[str, str] = {}
    for line in text.splitlines():
        name, provides, depends = line.split("\t")
        needs[name] = [re.split(r"[ (:]", word.strip())[0] for word in re.split(r"[,|]", depends) if word.strip()]
        provider.update({re.split(r"[ (]", word.strip())[0]: name for word in provides.split(",") if word.strip()})
    found: set[str] = set()
    queue = list(WANTED)
    while queue:
        word = queue.pop()
        name = word if word in needs else provider.get(word, "")
        if name and name not in found and name not in UNWANTED:
            found.add(name)
            queue += needs[name]
    if missing := set(WANTED) - found:
        raise SystemExit(f"not installed: {' '.join(sorted(missing))}")
    return sorted(found)


class Layer:
    """A layer of images: files that are all root's, whoever owns them here."""

    def __init__(self, path: pathlib.Path, fill: Callable[[Layer], None]) -> None:
        self.path = path
        self._names: set[str] = set()
        with tarfile.open(path, "w") as self._tar:
            fill(self)
        with path.open("rb") as file:
            self.digest = hashlib.file_digest(file, "sha256").hexdigest()

    def _is_new(self, name: str) -> bool:
        new = name not in self._names
        self._names.add(name)
        return new

    def file(self, source: str | os.PathLike[str], name: str, mode: int | None = None) -> None:
        if not self._is_new(name):
            return
        info = self._tar.gettarinfo(source, name)
        info.uid = info.gid = 0
        info.uname = info.gname = ""
        if mode is not None:
            info.mode = mode
        if info.isreg():
            with open(source, "rb") as content:
                self._tar.addfile(info, content)
        else:
            self._tar.addfile(info)

    def text(self, name: str, content: str) -> None:
        info = tarfile.TarInfo(name)
        info.size = len(content.encode())
        self._tar.addfile(info, io.BytesIO(content.encode()))

    def folder(self, name: str, mode: int = 0o755, owner: int = 0) -> None:
        if self._is_new(name):
            info = tarfile.TarInfo(name)
            info.type, info.mode, info.uid = tarfile.DIRTYPE, mode, owner
            self._tar.addfile(info)

    def link(self, name: str, target: str) -> None:
        if self._is_new(name):
            info = tarfile.TarInfo(name)
            info.type, info.linkname = tarfile.SYMTYPE, target
            self._tar.addfile(info)


def debian(layer: Layer) -> None:
    for name in ("dev", "proc", "sys", "run", "etc", "usr", *(f"usr/{name}" for name in LINKED), "var", "root", "opt"):
        layer.folder(name)
    for name in ("tmp", "var/tmp"):
        layer.folder(name, 0o1777)
    for name in LINKED:
        layer.link(name, f"usr/{name}")
    layer.text("etc/passwd", "root:x:0:0:root:/root:/bin/bash\npod:x:1000:1000::/tmp:/bin/bash\n")
    layer.text("etc/group", "root:x:0:\npod:x:1000:\n")
    layer.text("etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n")
    listed = subprocess.run(["dpkg", "-L", *packages()], capture_output=True, text=True, check=True).stdout.splitlines()
    for path in listed:
        path = re.sub(r"^/(bin|sbin|lib|lib64)/", r"/usr/\1/", path)
        if not path.startswith("/") or path == "/." or SKIPPED.match(path) or not os.path.lexists(path):
            continue
        if os.path.isdir(path) and not os.path.islink(path):
            layer.folder(path[1:])
        else:
            layer.file(path, path[1:])
    for name in ("java", "awk"):  # which update-alternatives makes
        for path in (f"/usr/bin/{name}", f"/etc/alternatives/{name}"):
            layer.link(path[1:], os.readlink(path))


def component(layer: Layer, stand_ins: pathlib.Path, jars: Iterable[str], workdir: str) -> None:
    """The stand-ins, and the jars where the class path looks for them. /root is open to all: pods run as another user."""
    for path in sorted(stand_ins.rglob("*")):
        name = str(path.relative_to(stand_ins))
        if path.is_dir():
            layer.folder(name)
        else:
            layer.file(path, name, 0o755 if os.access(path, os.X_OK) or path.suffix == ".sh" else 0o644)
    if workdir == ZOOKEEPER_HOME:
        layer.folder(workdir[1:], owner=1000)
    for jar in jars:
        for parent in reversed(pathlib.Path(jar).parents[:-1]):
            layer.folder(str(parent)[1:])
        layer.file(jar, jar[1:], 0o644)


def main() -> None:
    store = image_store.Store(lambda line: print(line, flush=True))
    manifest: list[dict[str, Any]] = []
    with tempfile.TemporaryDirectory(dir=pathlib.Path(sys.argv[1]).parent) as folder, tarfile.open(sys.argv[1], "w") as archive:
        scratch = pathlib.Path(folder)
        laid = store.lay(scratch / "images")

        def add_text(name: str, content: str) -> None:
            info = tarfile.TarInfo(name)
            info.size = len(content.encode())
            archive.addfile(info, io.BytesIO(content.encode()))

        def add_layer(name: str, fill: Callable[[Layer], None]) -> Layer:
            layer = Layer(scratch / f"{name}.tar", fill)
            archive.add(layer.path, layer.path.name)
            return layer

        def image(tag: str, entrypoint: list[str], workdir: str, *layers: Layer) -> None:
            """RELEASE tells a stand-in which version of its script it stands for."""
            config = json.dumps({"architecture": "amd64", "os": "linux",
                                 "config": {"Entrypoint": entrypoint, "WorkingDir": workdir, "Env": [PATH, f"RELEASE={tag.split(':')[1]}"]},
                                 "rootfs": {"type": "layers", "diff_ids": [f"sha256:{layer.digest}" for layer in layers]}})
            name = hashlib.sha256(config.encode()).hexdigest() + ".json"
            add_text(name, config)
            manifest.append({"Config": name, "RepoTags": [tag], "Layers": [layer.path.name for layer in layers]})

        below = add_layer("debian", debian)
        image("test/pause:1", ["/bin/sleep", "infinity"], "/", below)
        for name, tags in TAGS.items():
            jars = store.classpath(name).split(":")
            if name == "bookkeeper":  # for its zu.jar, which leads to these
                jars += store.classpath("zookeeper").split(":")
            workdir = ZOOKEEPER_HOME if name.startswith("zookeeper") else laid[name].workdir
            above = add_layer(name, functools.partial(component, stand_ins=laid[name].folder, jars=jars, workdir=workdir))
            for tag in tags:
                image(tag, laid[name].entrypoint, workdir, below, above)
        add_text("manifest.json", json.dumps(manifest))


if __name__ == "__main__":
    main()
