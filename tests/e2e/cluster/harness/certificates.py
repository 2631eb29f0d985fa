"""Certificates and key stores that a user creates with OpenSSL and keytool. For cert-manager, see cert_manager.py."""
from __future__ import annotations

import base64
import pathlib
import subprocess
import time
from collections.abc import Iterable, Mapping
from typing import Any

PASSWORD = "store-password-2971"


def secret(name: str, files: Mapping[str, bytes | str]) -> dict[str, Any]:
    data = {key: base64.b64encode(value if isinstance(value, bytes) else value.encode()).decode() for key, value in files.items()}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": data}


def serial_of(certificate: bytes) -> str:
    return subprocess.check_output(["openssl", "x509", "-noout", "-serial"], input=certificate).decode().strip().removeprefix("serial=")


class Authority:
    """A private CA that keeps its files in a directory."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        folder.mkdir()
        self._run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "ca.key", "-out", "ca.crt", "-days", "30", "-subj", "/CN=ca")

    def _run(self, *command: str) -> None:
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        if done.returncode:
            raise OSError(f"{' '.join(command)}: {done.stdout}{done.stderr}")

    def _sign_until(self, expiry: float) -> None:
        """`openssl x509` counts only whole days. The certificate is a day old."""
        (self.folder / "index").write_text("")
        (self.folder / "ca.cnf").write_text("[ca]\ndefault_ca=own\n[own]\ndatabase=index\nserial=serial\nnew_certs_dir=.\npolicy=any\n"
                                            "[any]\ncommonName=supplied\n")
        start, end = (time.strftime("%y%m%d%H%M%SZ", time.gmtime(moment)) for moment in (time.time() - 86400, expiry))
        self._run("openssl", "ca", "-batch", "-notext", "-config", "ca.cnf", "-rand_serial", "-md", "sha256", "-in", "request", "-cert", "ca.crt",
                  "-keyfile", "ca.key", "-startdate", start, "-enddate", end, "-extfile", "names", "-out", "tls.crt")

    def issue(self, name: str, hosts: Iterable[str], expiry: float | None = None) -> dict[str, bytes]:
        """Returns the contents of the PEM files and the key stores by file name. By default, the certificate is valid for 30 days."""
        (self.folder / "names").write_text("subjectAltName=" + ",".join(f"DNS:{host}" for host in hosts))
        self._run("openssl", "req", "-newkey", "rsa:2048", "-nodes", "-keyout", "tls.key", "-out", "request", "-subj", f"/CN={name}")
        if expiry is None:
            self._run("openssl", "x509", "-req", "-in", "request", "-CA", "ca.crt", "-CAkey", "ca.key", "-days", "30", "-extfile", "names", "-out", "tls.crt")
        else:
            self._sign_until(expiry)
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
        return serial_of((self.folder / "tls.crt").read_bytes())
