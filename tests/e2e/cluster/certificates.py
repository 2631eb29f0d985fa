"""Certificates: files of a user's own, and a signer that takes the place of cert-manager."""
from __future__ import annotations

import base64
import pathlib
import subprocess
import time
from collections.abc import Iterable, Mapping
from typing import Any

PASSWORD = "store-password-2971"
MONTH = 30 * 86400
# Only `openssl ca` can issue a certificate that is valid for less than a day.
CA_CONFIG = """[ca]
default_ca = own
[own]
database = index
serial = serial
new_certs_dir = .
unique_subject = no
default_md = sha256
policy = any
[any]
commonName = supplied
"""


def secret(name: str, files: Mapping[str, bytes | str]) -> dict[str, Any]:
    data = {key: base64.b64encode(value if isinstance(value, bytes) else value.encode()).decode() for key, value in files.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": data}


class Authority:
    """Signs with a key of its own; a folder holds what it made."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        folder.mkdir()
        (folder / "ca.conf").write_text(CA_CONFIG)
        (folder / "index").touch()
        self._run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "ca.key", "-out", "ca.crt", "-days", "30", "-subj", "/CN=ca")

    def _run(self, *command: str) -> None:
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        if done.returncode:
            raise OSError(f"{' '.join(command)}: {done.stdout}{done.stderr}")

    def issue(self, name: str, hosts: Iterable[str], seconds: int = MONTH) -> dict[str, bytes]:
        """Under the names that cert-manager gives its files."""
        (self.folder / "names").write_text("subjectAltName=" + ",".join(f"DNS:{host}" for host in hosts))
        self._run("openssl", "req", "-newkey", "rsa:2048", "-nodes", "-keyout", "tls.key", "-out", "request", "-subj", f"/CN={name}")
        self._run("openssl", "ca", "-batch", "-notext", "-rand_serial", "-config", "ca.conf", "-in", "request", "-cert", "ca.crt",
                  "-keyfile", "ca.key", "-out", "tls.crt", "-extfile", "names",
                  "-enddate", time.strftime("%y%m%d%H%M%SZ", time.gmtime(time.time() + seconds)))
        for old in ("keystore.jks", "truststore.jks"):
            (self.folder / old).unlink(missing_ok=True)
        self._run("openssl", "pkcs12", "-export", "-in", "tls.crt", "-inkey", "tls.key", "-certfile", "ca.crt", "-out", "store.p12",
                  "-passout", f"pass:{PASSWORD}", "-name", "certificate")
        self._run("keytool", "-importkeystore", "-srckeystore", "store.p12", "-srcstoretype", "PKCS12", "-srcstorepass", PASSWORD,
                  "-destkeystore", "keystore.jks", "-deststoretype", "JKS", "-deststorepass", PASSWORD, "-noprompt")
        self._run("keytool", "-importcert", "-file", "ca.crt", "-alias", "ca", "-keystore", "truststore.jks", "-storetype", "JKS",
                  "-storepass", PASSWORD, "-noprompt")
        return {file: (self.folder / file).read_bytes() for file in ("tls.crt", "tls.key", "ca.crt", "keystore.jks", "truststore.jks")}

    def last_serial(self) -> str:
        """Returns the serial number of the certificate that was issued last."""
        return (self.folder / "index").read_text().splitlines()[-1].split("\t")[3]

    def secret_of(self, server: str, name: str, hosts: Iterable[str]) -> dict[str, Any]:
        """A user's own, as the image wants it: server is controller01 or segmentstore01."""
        made = self.issue(server, hosts)
        return secret(name, {f"{server}.pem": made["tls.crt"], f"{server}.key.pem": made["tls.key"], f"{server}.jks": made["keystore.jks"],
                             "ca-cert": made["ca.crt"], "password": PASSWORD})

    def answer(self, certificate: Mapping[str, Any], seconds: int = MONTH) -> dict[str, Any]:
        """What cert-manager makes of a Certificate."""
        spec = certificate["spec"]
        return secret(spec["secretName"], self.issue(certificate["metadata"]["name"], spec["dnsNames"], seconds))
