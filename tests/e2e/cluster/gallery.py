"""Every file of examples/gallery serves clients, beside what its comments say must be there."""
from __future__ import annotations

import base64
import dataclasses
import json
import os
import pathlib
import re
import subprocess
import time
from collections.abc import Callable
from typing import Any

import cert_manager
from certificates import Authority, secret
from cluster import HERE, Cluster, Failed, K, Stack, wait_until

FILES = HERE.parents[2] / "examples/gallery"
NAMESPACE = "streams"
OUTSIDE, PORT = "10.0.0.1", 9000  # by which pods reach servers that are not in the Kubernetes cluster
STORE = f"{OUTSIDE}:{PORT}"
USER, USERS_PASSWORD = "admin", "right-password-61"


@dataclasses.dataclass
class Surroundings:
    """What a user of the file has."""

    cluster: Cluster
    stack: Stack
    folder: pathlib.Path
    pravegagen: pathlib.Path
    outside: Callable[[], str] = lambda: ""
    port: int = PORT

    @property
    def address(self) -> str:
        return f"{OUTSIDE}:{self.port}"

    def apply(self, *objects: dict[str, Any]) -> None:
        self.stack.apply(*objects)

    def start(self, program: str, *arguments: object, port: int = 0) -> None:
        """A server outside of the Kubernetes cluster; ends with that."""
        path = subprocess.run([HERE / "stores.sh", program], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()
        with (self.folder / "log").open("w") as log:
            subprocess.Popen([K, "--sh", path, *map(str, arguments)], stdout=log, stderr=log)
        try:
            self.cluster.inside("socat", "-u", "/dev/null", f"tcp:{OUTSIDE}:{port or self.port},retry=300")
        except Failed:
            raise Failed((self.folder / "log").read_text()[-3000:]) from None

    def render(self, *arguments: object, text: str = "") -> list[dict[str, Any]]:
        done = subprocess.run([self.pravegagen, "render", "-o", "json", *map(str, arguments)], check=True, input=text, stdout=subprocess.PIPE, text=True)
        objects: list[dict[str, Any]] = json.loads(done.stdout)
        return objects

    def authority(self) -> Authority:
        return Authority(self.folder / "authority")


def service_names(service: str) -> list[str]:
    names = [f"{service}{part}" for part in ("", f".{NAMESPACE}", f".{NAMESPACE}.svc", f".{NAMESPACE}.svc.cluster.local")]
    return names + [f"*.{name}" for name in names]


def trust(around: Surroundings, certificate: bytes) -> None:
    around.apply(secret("clients", {"ca.crt": certificate}))
    around.stack.trusts = "clients"


def own_certificates(around: Surroundings) -> None:
    authority = around.authority()
    around.apply(authority.secret_of("controller01", "controller-tls", [*service_names("pravega-pravega-controller"), "localhost"]),
                 authority.secret_of("segmentstore01", "segment-store-tls", service_names("pravega-pravega-segmentstore-headless")))
    trust(around, (authority.folder / "ca.crt").read_bytes())


def users(around: Surroundings) -> None:
    own_certificates(around)
    passwords(around)


def passwords(around: Surroundings) -> None:
    page = (HERE.parents[2] / "docs/secrets.md").read_text()
    (program,) = re.findall(r"(?s)```python\n(# user\.py\n.*?)```", page)
    line = subprocess.run(["python3", "-c", program, USER, "prn::*,READ_UPDATE"], check=True, input=USERS_PASSWORD, stdout=subprocess.PIPE, text=True).stdout
    key = {"delegationToken.signingKey.basis": "a signing key"}
    as_documented = "".join(f'{name}: "{value}"\r\n' for name, value in key.items())  # by the operators; saved on Windows
    token = base64.b64encode(f"{USER}:{USERS_PASSWORD}".encode()).decode()
    around.apply(secret("users", {"userdata.txt": line}), secret("controller-token", {"controllerauthdata.txt": as_documented}),
                 secret("segment-store-token", {**key, "pravega.client.auth.method": "Basic", "pravega.client.auth.token": token}))
    around.stack.variables.update(CLIENT_USER=USER, CLIENT_PASSWORD=USERS_PASSWORD, pravega_client_auth_method="Basic", pravega_client_auth_token=token)


def issuer(around: Surroundings) -> None:
    cert_manager.start(around.cluster)
    cert_manager.create_issuer(around.stack)


def node_ports(around: Surroundings) -> None:
    def address() -> str:
        (port,) = [port["nodePort"] for port in around.cluster.get("-n", NAMESPACE, "service", "pravega-pravega-controller-external")["spec"]["ports"]
                   if port["name"] == "grpc"]
        pods = around.cluster.get("-n", NAMESPACE, "pods", "-l", "component=pravega-controller")["items"]
        return f"{pods[0]['status']['hostIP']}:{port}"

    around.outside = address


def amazon(around: Surroundings) -> None:
    around.start("moto_server", "-H", OUTSIDE, "-p", around.port)
    signed_by = "Authorization: AWS4-HMAC-SHA256 Credential=a/20260101/us-east-1/s3/aws4_request, SignedHeaders=host, Signature=0"
    around.cluster.inside("curl", "-fsS", "-X", "PUT", "-H", signed_by, f"http://{around.address}/my-streams")
    around.apply(secret("s3", {"ACCESS_KEY_ID": "a", "SECRET_KEY": "b"}))
    around.outside = lambda: "pravega-pravega-controller-external.streams.example.com:9090"


def azure(around: Surroundings) -> None:
    around.start("azurite-blob", "--blobHost", OUTSIDE, "--blobPort", around.port, "--location", around.folder,
                 "--skipApiVersionCheck", "--disableTelemetry")
    key = "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw=="  # the emulator's own
    around.apply(secret("storage", {"CONNECTION_STRING": f"DefaultEndpointsProtocol=http;AccountName=devstoreaccount1;AccountKey={key};"
                                                         f"BlobEndpoint=http://{around.address}/devstoreaccount1;"}))


def google(around: Surroundings) -> None:
    zones(around, "europe-west3-")
    authority = around.authority()
    made = authority.issue("google", ["*.googleapis.com"])
    certificate, key = authority.folder / "tls.crt", authority.folder / "tls.key"
    (around.folder / "buckets/my-streams").mkdir(parents=True)
    around.start("fake-gcs-server", "-host", OUTSIDE, "-scheme", "both", "-port", 443, "-port-http", around.port, "-backend", "memory",
                 "-external-url", "https://storage.googleapis.com", "-cert-location", certificate, "-private-key-location", key,
                 "-data", around.folder / "buckets")
    around.cluster.inside("ip", "address", "replace", "10.0.0.2/24", "dev", "switch")
    subprocess.Popen([K, "--sh", HERE / "tokens.py", "10.0.0.2", certificate, key], stderr=subprocess.DEVNULL)
    around.apply(secret("authorities", {"store.jks": made["truststore.jks"]}),
                 secret("storage", {"ACCOUNT_TYPE": "service_account", "PROJECT_ID": "streams", "PRIVATE_KEY_ID": "1", "PRIVATE_KEY": made["tls.key"],
                                    "CLIENT_EMAIL": "pravega@example.com", "CLIENT_ID": "2"}))


def other_ensemble(around: Surroundings) -> None:
    around.cluster.kubectl("create", "namespace", "others")
    objects = around.render("-", text="{apiVersion: zookeeper.pravega.io/v1beta1, kind: ZookeeperCluster, metadata: {name: zk, namespace: others}}")
    around.cluster.kubectl("apply", "--server-side", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


def prometheus(around: Surroundings) -> None:
    kinds = ("PodMonitor.monitoring.coreos.com", "PrometheusRule.monitoring.coreos.com")
    found = subprocess.run([HERE.parent / "control-plane/definitions.sh", *kinds], check=True, stdout=subprocess.PIPE, text=True)
    for file in found.stdout.splitlines():
        around.cluster.kubectl("apply", "--server-side", "-f", "-", text=pathlib.Path(file).read_text())
        around.cluster.kubectl("wait", "--for=condition=established", "-f", "-", text=pathlib.Path(file).read_text())


def zones(around: Surroundings, region: str = "eu-1") -> None:
    for number, node in enumerate(around.cluster.nodes):
        around.cluster.kubectl("label", "--overwrite", "node", node, f"topology.kubernetes.io/zone={region}{'abc'[number % 3]}")


def node_pool(around: Surroundings) -> None:
    """Every node joins the pool without its taint, because the other components have no other nodes to run on."""
    zones(around)
    for node in around.cluster.nodes:
        around.cluster.kubectl("label", "--overwrite", "node", node, "pool=bookies")


def service_accounts(around: Surroundings) -> None:
    around.apply(*({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": f"my-{component}"}}
                   for component in ("zookeeper", "bookie", "controller", "segment-store")))


def nfs(around: Surroundings) -> None:
    around.cluster.inside("ip", "address", "replace", "10.0.0.2/24", "dev", "switch")
    around.start("nfs", around.folder, port=2049)


def export_is_handed_over(around: Surroundings) -> None:
    """A new export is root's; segment stores say what to do about that."""
    def cure() -> list[str]:
        return re.findall(r"chown -R \d+:\d+", around.stack.log("pravega-pravega-segment-store-0", "-c", "long-term-storage"))

    wait_until("a segment store says that it may not write", 120, lambda: "" if cure() else "it does not")
    around.cluster.inside(*cure()[0].split(), around.folder / "export")


def hdfs(around: Surroundings) -> None:
    around.start("hdfs", OUTSIDE, around.folder)


@dataclasses.dataclass
class Entry:
    before: Callable[[Surroundings], None] = lambda _: None
    settings: tuple[str, ...] = ()  # where the test's cluster is another than the file's
    steps: tuple[str, ...] = ()     # of the client, beside events
    nodes: int = 4
    applied: Callable[[Surroundings], None] = lambda _: None


# By itself a stream grows after ten minutes.
SCALES_SOON = tuple(f'PravegaCluster.spec.pravega.options["autoScale.{time}.time.seconds"]="1"' for time in ("cooldown", "mute"))
ENTRIES = {
    "development": Entry(),
    "many-disks": Entry(nodes=5),
    "argo-cd": Entry(),
    "closed-network": Entry(lambda around: around.cluster.enforce_policies(), ("RenderConfig.spec.images={}",), ("watermark",)),
    "existing-zookeeper": Entry(other_ensemble, ("*.spec.zookeeperUri=zk-client.others:2181",)),
    "monitoring": Entry(prometheus),
    "three-zones": Entry(zones, nodes=6),
    "scheduling": Entry(node_pool, nodes=6),
    "service-accounts": Entry(service_accounts),
    "plugins": Entry(users),
    "busy": Entry(settings=("ZookeeperCluster.spec.replicas=3", "BookkeeperCluster.spec.replicas=4", "BookkeeperCluster.spec.resources={}",
                            "PravegaCluster.spec.pravega.segmentStoreResources={}", "RenderConfig.spec.autoscaling.segmentStore.min=2",
                            "PravegaCluster.spec.pravega.controllerReplicas=1")),
    "users": Entry(users, SCALES_SOON, ("watermark", "scale")),
    "tls": Entry(issuer, steps=("watermark",)),
    "node-ports": Entry(node_ports),
    "nfs": Entry(nfs, applied=export_is_handed_over),
    "hdfs": Entry(hdfs, (f"PravegaCluster.spec.pravega.longtermStorage.hdfs.uri=hdfs://{OUTSIDE}:8020/",
                         "PravegaCluster.spec.pravega.longtermStorage.hdfs.replicationFactor=1")),
    "azure": Entry(azure, (f"PravegaCluster.spec.pravega.longtermStorage.azure.endpoint=http://{STORE}/devstoreaccount1",
                           'PravegaCluster.spec.pravega.options["azure.container.create"]="true"')),
    "google": Entry(google, ("PravegaCluster.spec.pravega.segmentStoreSecret={secret: authorities, mountPath: /authorities}",
                             "PravegaCluster.spec.pravega.segmentStoreJVMOptions=[-Djavax.net.ssl.trustStore=/authorities/store.jks]"), nodes=6),
    "amazon": Entry(amazon, (f"PravegaCluster.spec.pravega.longtermStorage.s3.endpoint=http://{STORE}",)),
}


def serves(cluster: Cluster, pravegagen: pathlib.Path, name: str, settings: tuple[str, ...] = ()) -> Stack:
    entry, file = ENTRIES[name], FILES / f"{name}.yaml"
    stack = Stack(cluster, NAMESPACE, "pravega-pravega-controller")
    cluster.kubectl("create", "namespace", NAMESPACE)
    folder = cluster.state / "gallery"
    folder.mkdir()
    around = Surroundings(cluster, stack, folder, pravegagen)
    for storage_class in set(re.findall(r"storageClassName: ([\w-]+)", file.read_text())):
        around.apply({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": storage_class}, "provisioner": "test/folder"})
    around.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "long-term-storage"},
                  "spec": {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "50Gi"}}}})
    entry.before(around)
    objects = around.render(*(word for setting in entry.settings + settings for word in ("--set", setting)), file)
    began = time.monotonic()
    cluster.kubectl("apply", "--server-side", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    entry.applied(around)
    stack.wait()
    stack.outside = around.outside()
    stack.serves()
    print(f"      {name}: serves after {time.monotonic() - began:.0f} s", flush=True)
    if entry.steps:
        stack.client(*entry.steps)
    return stack


def endures(cluster: Cluster, pravegagen: pathlib.Path, name: str) -> None:
    """With SCENARIOS=serves, the case ends before its faults."""
    stack = serves(cluster, pravegagen, name)
    if os.environ.get("SCENARIOS") != "serves":
        stack.endures()
