"""docs/secrets.md on a cluster that runs: users come, a password changes, certificates come and are renewed."""
from __future__ import annotations

import json
import pathlib
import re

import cert_manager
from certificates import Authority, secret
from cluster import HERE, Cluster, Failed, Stack, wait_until
from pages import Typist, blocks

PAGE = "docs/secrets.md"
SCOPE = "suite"  # that of the test's client
SERVERS = {"controller-tls": ("pravega-pravega-controller", "pravega-pravega-controller.default.svc", "localhost"),
           "segment-store-tls": ("*.pravega-pravega-segmentstore-headless.default.svc",)}


class Owner:
    """Somebody who follows the page."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path) -> None:
        self.cluster = cluster
        self.typist = Typist(cluster, pravegagen)
        self.stack = Stack(cluster, "default", "pravega-pravega-controller")
        self.commands = [block.replace("scope:orders", f"scope:{SCOPE}") for block in blocks(PAGE, self.typist)]

    def types_the_one_with(self, text: str) -> None:
        (command,) = [command for command in self.commands if text in command]
        self.typist.types(command)

    def adds(self, field: str) -> None:
        """What the page shows of a field under `spec` of the PravegaCluster."""
        (shown,) = re.findall(rf"(?m)^{field}: .*$", (HERE.parents[2] / PAGE).read_text())
        file = self.typist.folder / "cluster.yaml"
        text = file.read_text()
        file.write_text(text.replace("\n  pravega:\n", f"\n  {shown}\n  pravega:\n"))

    def becomes(self, user: str, password: str = "") -> None:
        self.stack.variables.update(CLIENT_USER=user, CLIENT_PASSWORD=password or (self.typist.folder / f"{user}.password").read_text().strip())

    def refused(self, *steps: str) -> None:
        name = self.stack.start_client(*steps, limit=45)
        try:
            self.stack.finish_client(name)
        except Failed:
            return
        raise Failed(f"{self.stack.variables['CLIENT_USER']} may {' '.join(steps)}")

    def brings_certificates(self, authority: Authority) -> None:
        for server, names in SERVERS.items():
            folder = self.typist.folder / server
            folder.mkdir(exist_ok=True)
            made = authority.issue(server, names)
            for file in ("tls.crt", "tls.key", "ca.crt"):
                (folder / file).write_bytes(made[file])

    def serial(self, kind: str, port: int) -> str:
        """Of the certificate that the first pod shows."""
        (pod, *_) = self.cluster.get("-n", "default", "pods", "-l", f"component={kind}")["items"]
        show = f"openssl s_client -connect {pod['status']['podIP']}:{port} </dev/null 2>/dev/null | openssl x509 -noout -serial || true"
        return self.cluster.inside("bash", "-c", show)


def follows(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    cert_manager.start(cluster)
    owner = Owner(cluster, pravegagen)
    owner.typist.types("pravegagen init >cluster.yaml\npravegagen render cluster.yaml | kubectl apply --server-side -f -\n"
                       "pravegagen status --wait=10m cluster.yaml\n")
    owner.stack.serves()

    owner.types_the_one_with("create secret generic users --from-file=userdata.txt\n")
    owner.adds("authentication")
    owner.types_the_one_with("pravegagen apply --yes cluster.yaml")
    owner.becomes("admin")
    owner.stack.serves()
    owner.becomes("reader")
    former = owner.stack.variables["CLIENT_PASSWORD"]
    owner.stack.client(f"read:{owner.stack.written}")
    owner.refused("write:0:1")

    owner.types_the_one_with("kubectl replace -f -")
    owner.becomes("reader")
    owner.stack.client(f"read:{owner.stack.written}")
    owner.becomes("reader", former)
    owner.refused(f"read:{owner.stack.written}")
    owner.becomes("admin")

    authority = Authority(owner.typist.folder / "authority")
    owner.brings_certificates(authority)
    owner.types_the_one_with("make_secret controller-tls")
    owner.adds("tls")
    owner.types_the_one_with("pravegagen apply --yes cluster.yaml")
    owner.stack.kubectl("create", "-f", "-", text=json.dumps(secret("clients", {"ca.crt": (authority.folder / "ca.crt").read_bytes()})))
    owner.stack.trusts = "clients"
    owner.stack.serves()

    def stores() -> str:
        return owner.serial("pravega-segmentstore", 12345)

    def controllers() -> str:
        return owner.serial("pravega-controller", 9090)

    before = stores(), controllers()
    owner.brings_certificates(authority)
    owner.types_the_one_with("make_secret controller-tls")
    wait_until("the segment store loads its new certificate by itself", 300, lambda: "it shows the old one" if stores() == before[0] else "")
    wait_until("the controller restarts with its new certificate", 300, lambda: "not yet" if controllers() in (before[1], "") else "")
    owner.stack.wait()
    owner.stack.serves()
