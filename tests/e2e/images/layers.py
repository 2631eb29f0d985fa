"""Image layers as tar files, filled with files, directory trees and the Debian packages that are installed on this machine."""
from __future__ import annotations

import functools
import hashlib
import io
import os
import pathlib
import re
import subprocess
import tarfile
from collections.abc import Callable, Iterable

# These packages are only needed to install others.
INSTALLERS = {"debconf", "perl-base", "dpkg", "tar", "ca-certificates", "ca-certificates-java", "openssl", "java-common", "install-info"}
SKIPPED = re.compile(r"/(usr/share/(doc|man|locale|info|lintian|bug|zoneinfo|icons|fonts)|etc/(init|cron|apt|pam|logrotate|profile)|tmp|var)")
MERGED = ("bin", "sbin", "lib", "lib64")  # These are links to the directories of the same names in /usr.


@functools.cache
def _dependencies() -> dict[str, list[str]]:
    """Maps each installed package to its dependencies, and each virtual package to a provider."""
    text = subprocess.check_output(["dpkg-query", "-W", "-f", "${Package}\t${Provides}\t${Pre-Depends}, ${Depends}\n"], text=True)
    real: dict[str, list[str]] = {}
    virtual: dict[str, list[str]] = {}
    for line in text.splitlines():
        name, provides, depends = line.split("\t")
        real[name] = [re.split(r"[ (:]", word.strip())[0] for word in re.split(r"[,|]", depends) if word.strip()]
        virtual.update({word.split()[0]: [name] for word in provides.split(",") if word.strip()})
    return virtual | real


def with_dependencies(wanted: Iterable[str]) -> set[str]:
    needs, queue = _dependencies(), list(wanted)
    if missing := set(queue) - set(needs):
        raise SystemExit(f"these Debian packages are not installed: {' '.join(sorted(missing))}")
    found: set[str] = set()
    while queue:
        name = queue.pop()
        if name in needs and name not in found and name not in INSTALLERS:
            found.add(name)
            queue += needs[name]
    return found


class Layer:
    """A layer whose files belong to root unless an owner is given. If a name is added twice, the first entry is kept."""

    def __init__(self, path: pathlib.Path, fill: Callable[[Layer], None]) -> None:
        self.path = path
        self._names = {"."}
        with tarfile.open(path, "w") as self._tar:
            fill(self)
        with path.open("rb") as file:
            self.digest = hashlib.file_digest(file, "sha256").hexdigest()

    def _add(self, name: str, kind: bytes, mode: int, owner: int = 0, content: bytes = b"", target: str = "", mtime: int = 0) -> None:
        name = name.lstrip("/")
        if name in self._names:
            return
        self.directory(os.path.dirname(name) or ".")
        self._names.add(name)
        info = tarfile.TarInfo(name)
        info.type, info.mode, info.uid, info.gid, info.size, info.linkname, info.mtime = kind, mode, owner, owner, len(content), target, mtime
        self._tar.addfile(info, io.BytesIO(content))

    def directory(self, name: str, mode: int = 0o755, owner: int = 0) -> None:
        self._add(name, tarfile.DIRTYPE, mode, owner)

    def link(self, name: str, target: str) -> None:
        self._add(name, tarfile.SYMTYPE, 0o777, target=target)

    def text(self, name: str, content: str) -> None:
        self._add(name, tarfile.REGTYPE, 0o644, content=content.encode())

    def copy(self, source: pathlib.Path, name: str) -> None:
        """Copies a file or a link, or creates a directory. Every user can read it. Python's bytecode cache depends on the modification time."""
        if source.is_symlink():
            self.link(name, os.readlink(source))
        elif source.is_dir():
            self.directory(name)
        else:
            self._add(name, tarfile.REGTYPE, 0o755 if os.access(source, os.X_OK) else 0o644, content=source.read_bytes(),
                      mtime=int(source.stat().st_mtime))

    def tree(self, source: pathlib.Path, name: str = "") -> None:
        for path in sorted(source.rglob("*")):
            self.copy(path, f"{name}/{path.relative_to(source)}")

    def packages(self, names: Iterable[str]) -> None:
        # dpkg also exits with 1 for a virtual package, whose provider is among the names.
        listed = subprocess.run(["dpkg", "-L", *sorted(names)], capture_output=True, text=True, check=False).stdout
        for path in listed.splitlines():
            path = re.sub(rf"^/({'|'.join(MERGED)})(/|$)", r"/usr/\1\2", path)
            if path.startswith("/") and not SKIPPED.match(path) and os.path.lexists(path):
                self.copy(pathlib.Path(path), path)
