"""Long-term storage outside the Kubernetes cluster. Each function starts a server, and returns the settings of a deployment that uses it."""
from __future__ import annotations

import itertools
import pathlib
import subprocess
import sys

from harness.certificates import Authority, secret
from harness.cluster import NODES, K
from harness.deployment import Deployment
from harness.outcomes import Failed
from harness.settings import PV, STORAGE, Settings, options

OUTSIDE = "10.0.0.1"  # Pods reach these servers at this address.
SECOND_ADDRESS = "10.0.0.2"
PORTS = itertools.count(9001)  # HDFS uses port 9000.
S3_SIGNATURE = "Authorization: AWS4-HMAC-SHA256 Credential=a/20260101/us-east-1/s3/aws4_request, SignedHeaders=host, Signature=0"
COPY_BUCKET = (sys.executable, str(pathlib.Path(__file__).with_name("copy_bucket.py")), S3_SIGNATURE)
AZURITE_KEY = "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw=="  # This is the emulator's published key.


def limited_azurite(blocks: int) -> tuple[str, ...]:
    """Returns the start of a command for Azurite, whose blobs then have room for this many blocks."""
    return "env", f"AZURE_BLOCKS={blocks}", "node", "--require", str(NODES / "azure_limits.cjs")


def start_server(site: Deployment, program: str, port: int, *arguments: object, prefix: tuple[str, ...] = ()) -> None:
    """The server writes its log to the file `log` of the directory `storage`, and ends with the cluster."""
    path = subprocess.check_output([NODES / "stores.sh", program], text=True).strip()
    log_file = site.directory("storage") / "log"
    with log_file.open("w") as log:
        subprocess.Popen([K, "--sh", *prefix, path, *map(str, arguments)], stdout=log, stderr=log)
    try:
        site.cluster.inside("socat", "-u", "/dev/null", f"tcp:{OUTSIDE}:{port},retry=300")
    except Failed:
        raise Failed(log_file.read_text()[-3000:]) from None


def start_s3(site: Deployment) -> str:
    """Creates the bucket my-streams and the Secret s3. Returns the endpoint."""
    port = next(PORTS)
    start_server(site, "moto_server", port, "-H", OUTSIDE, "-p", port)
    site.cluster.inside("curl", "-fsS", "-X", "PUT", "-H", S3_SIGNATURE, f"http://{OUTSIDE}:{port}/my-streams")
    site.apply(secret("s3", {"ACCESS_KEY_ID": "a", "SECRET_KEY": "b"}))
    return f"http://{OUTSIDE}:{port}"


def s3(site: Deployment, **fields: str) -> Settings:
    return {STORAGE: {"s3": {"bucket": "my-streams", "region": "us-east-1", "credentialsSecret": "s3", "endpoint": start_s3(site), **fields}}}


def distant_s3(site: Deployment) -> Settings:
    """Each request takes at least 10 ms."""
    port, target = next(PORTS), start_s3(site).rpartition(":")[2]
    subprocess.Popen([K, "--sh", NODES / "delay.py", OUTSIDE, str(port), target], stderr=subprocess.DEVNULL)
    return {STORAGE: {"s3": {"bucket": "my-streams", "region": "us-east-1", "credentialsSecret": "s3", "endpoint": f"http://{OUTSIDE}:{port}"}}}


def azure(site: Deployment, blocks: int = 50_000) -> Settings:
    port = next(PORTS)
    start_server(site, "azurite-blob", port, "--blobHost", OUTSIDE, "--blobPort", port, "--location", site.directory("storage"),
                 "--skipApiVersionCheck", "--disableTelemetry", prefix=limited_azurite(blocks))
    endpoint = f"http://{OUTSIDE}:{port}/devstoreaccount1"
    site.apply(secret("storage", {"CONNECTION_STRING": f"DefaultEndpointsProtocol=http;AccountName=devstoreaccount1;AccountKey={AZURITE_KEY};BlobEndpoint={endpoint};"}))
    return {STORAGE: {"azure": {"container": "streams", "credentialsSecret": "storage", "endpoint": endpoint}}, **options({"azure.container.create": "true"})}


def google(site: Deployment, *jvm_options: str) -> Settings:
    """Pravega has no setting for the endpoint, so the cluster's DNS server and a trust store redirect it to the emulator."""
    directory, port = site.directory("storage"), next(PORTS)
    authority = Authority(directory / "authority")
    files = authority.issue("google", ["*.googleapis.com"])
    certificate, key = authority.folder / "tls.crt", authority.folder / "tls.key"
    (directory / "buckets/my-streams").mkdir(parents=True)
    start_server(site, "fake-gcs-server", port, "-host", OUTSIDE, "-scheme", "both", "-port", 443, "-port-http", port, "-backend", "memory",
                 "-external-url", "https://storage.googleapis.com", "-cert-location", certificate, "-private-key-location", key,
                 "-data", directory / "buckets")
    site.cluster.inside("ip", "address", "replace", f"{SECOND_ADDRESS}/24", "dev", "switch")
    subprocess.Popen([K, "--sh", NODES / "tokens.py", SECOND_ADDRESS, certificate, key], stderr=subprocess.DEVNULL)
    site.apply(secret("authorities", {"store.jks": files["truststore.jks"]}),
               secret("storage", {"ACCOUNT_TYPE": "service_account", "PROJECT_ID": "streams", "PRIVATE_KEY_ID": "1", "PRIVATE_KEY": files["tls.key"],
                                  "CLIENT_EMAIL": "pravega@example.com", "CLIENT_ID": "2"}))
    return {STORAGE: {"gcp": {"bucket": "my-streams", "credentialsSecret": "storage"}},
            f"{PV}.pravega.segmentStoreSecret": {"secret": "authorities", "mountPath": "/authorities"},
            f"{PV}.pravega.segmentStoreJVMOptions": [*jvm_options, "-Djavax.net.ssl.trustStore=/authorities/store.jks"]}


def start_nfs(site: Deployment) -> pathlib.Path:
    """Returns the exported directory, which belongs to root. A cluster has one NFS server, so this replaces that of a failed case."""
    site.cluster.inside("sh", "-c", "while pkill -KILL -x 'ganesha.nfsd|rpcbind'; do sleep 0.2; done")
    site.cluster.inside("ip", "address", "replace", f"{SECOND_ADDRESS}/24", "dev", "switch")
    start_server(site, "nfs", 2049, site.directory("storage"))
    return site.directory("storage") / "export"


def nfs(site: Deployment) -> Settings:
    site.cluster.inside("chown", "1000:1000", start_nfs(site))
    return {STORAGE: {"filesystem": {"nfs": {"server": SECOND_ADDRESS, "path": "/export/streams", "size": "10Gi"}}}}


def hdfs(site: Deployment) -> Settings:
    start_server(site, "hdfs", 9000, OUTSIDE, site.directory("storage"))
    return {STORAGE: {"hdfs": {"uri": f"hdfs://{OUTSIDE}:8020/", "root": "/pravega", "replicationFactor": 1}}}
