"""The files of an image, and its bill of materials. No program of the image is run, so every host can build every architecture."""
from __future__ import annotations

import email
import hashlib
import os
import pathlib
import shutil
import ssl
import struct
import subprocess
import tarfile
import urllib.parse
from collections.abc import Sequence
from typing import Any


def output(*command: str | pathlib.Path, cwd: pathlib.Path | None = None) -> str:
    result = subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, text=True, check=False)
    if result.returncode:
        raise SystemExit(f"{result.stdout}{' '.join(map(str, command))} exited with code {result.returncode}")
    return result.stdout.strip()


class RootFilesystem:
    def __init__(self, work: pathlib.Path, architecture: str) -> None:
        self.work = work
        self.path = work / "root"
        self.architecture = architecture
        self.components: list[dict[str, Any]] = []  # In the format of CycloneDX.

    def new(self, name: str) -> pathlib.Path:
        """Returns the path of a file in the image, after creating its directory."""
        (self.path / name).parent.mkdir(parents=True, exist_ok=True)
        return self.path / name

    def record(self, kind: str, name: str, version: str, qualifiers: str = "") -> None:
        self.components.append({"type": "library", "name": name, "version": version,
                                "purl": f"pkg:{kind}/{name}@{urllib.parse.quote(version)}{qualifiers}"})

    def add_debian(self, packages: Sequence[str], without_dependencies: Sequence[str] = ()) -> None:
        """Adds BusyBox, the CA certificates and the packages, from the host's APT sources."""
        apt = self.work / "apt"
        for directory in ("lists/partial", "archives/partial"):
            (apt / directory).mkdir(parents=True)
        (apt / "status").touch()
        settings = {"APT::Architecture": self.architecture, "APT::Architectures": self.architecture, "APT::Sandbox::User": "",
                    "Dir::State": apt, "Dir::State::status": apt / "status", "Dir::Cache": apt}
        get = ["apt-get", "-qq", *(f"--option={key}={value}" for key, value in settings.items())]
        output(*get, "update")
        output(*get, "install", "--download-only", "--no-install-recommends", "busybox", "libc-bin", *packages)
        output(*get, "download", "base-files", "ca-certificates", *without_dependencies, cwd=apt / "archives")
        for package in sorted(apt.glob("archives/*.deb")):
            control = output("dpkg-deb", "--field", package)
            fields = email.message_from_string(control)
            output("dpkg-deb", "--extract", package, self.path)
            # Vulnerability scanners read this directory in images that have no package manager.
            self.new(f"var/lib/dpkg/status.d/{fields['Package']}").write_text(f"{control}\n")
            self.record("deb/debian", fields["Package"], fields["Version"], f"?arch={fields['Architecture']}")
        for directory in ("man", "locale", "info"):
            shutil.rmtree(self.path / "usr/share" / directory, ignore_errors=True)
        for applet in output("busybox", "--list-full").split():
            if not os.path.lexists(self.path / applet):
                self.new(applet).symlink_to("/bin/busybox")
        self.new("etc/ssl/certs/ca-certificates.crt").write_text("".join(self.certificates()))
        self.new("etc/nsswitch.conf").write_text("passwd: files\ngroup: files\nhosts: files dns\n")

    def certificates(self) -> list[str]:
        return [path.read_text().strip() + "\n" for path in sorted(self.path.glob("usr/share/ca-certificates/mozilla/*.crt"))]

    def add_java_trust_store(self) -> None:
        """Writes the JKS format directly, because keytool stores the current time in each entry."""
        certificates = [ssl.PEM_cert_to_DER_cert(text) for text in self.certificates()]
        store = struct.pack(">III", 0xFEEDFEED, 2, len(certificates))
        for number, certificate in enumerate(certificates):
            # An entry has a type, an alias, a time, a format and the certificate. Each string follows its length.
            store += struct.pack(">IH6sQH5sI", 2, 6, b"ca-%03d" % number, 0, 5, b"X.509", len(certificate)) + certificate
        checksum = hashlib.sha1("changeit".encode("utf-16-be") + b"Mighty Aphrodite" + store).digest()
        self.new("etc/ssl/certs/java/cacerts").write_bytes(store + checksum)

    def add_user(self, name: str, number: int) -> None:
        self.new("etc/passwd").write_text(f"root:x:0:0::/root:/bin/sh\n{name}:x:{number}:{number}::/tmp:/bin/sh\n")
        self.new("etc/group").write_text(f"root:x:0:\n{name}:x:{number}:\n")

    def add_go_program(self, module: pathlib.Path, name: str, linker_flags: str = "") -> None:
        """Adds the program, and the license notices of the modules in it."""
        go = (pathlib.Path(__file__).resolve().parents[2] / "scripts/with", "go", "--",
              "env", "CGO_ENABLED=0", "GOOS=linux", f"GOARCH={self.architecture}", "go", "-C", module)
        output(*go, "build", "-trimpath", "-buildvcs=false", f"-ldflags=-s -w {linker_flags}", "-o", self.new(name), ".")
        modules = output(*go, "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}} {{.Dir}}{{end}}{{end}}", ".")
        standard = f"stdlib {output(*go, 'env', 'GOVERSION').split()[0]} {output(*go, 'env', 'GOROOT')}"
        for line in sorted({standard, *modules.splitlines()}):
            path, version, directory = line.split(" ", 2)
            self.record("golang", path, version)
            for file in pathlib.Path(directory).iterdir():
                if file.is_file() and file.name.upper().startswith(("LICEN", "COPYING", "NOTICE")):
                    shutil.copyfile(file, self.new(f"usr/share/doc/{path}/{file.name}"))

    def write_layer(self, layer: pathlib.Path) -> None:
        """The same files give the same bytes. All files belong to root, and none is setuid."""
        def normalized(entry: tarfile.TarInfo) -> tarfile.TarInfo:
            entry.uid, entry.gid, entry.uname, entry.gname, entry.mtime = 0, 0, "", "", 0
            entry.mode = 0o1777 if entry.name in ("./tmp", "./var/tmp") else 0o755 if entry.mode & 0o100 else 0o644
            return entry

        with tarfile.open(layer, "w") as archive:
            archive.add(self.path, ".", filter=normalized)
