"""The features that test_combinations.py combines. Each one maps the paths of fields to their values."""
import copy
import json

KINDS = {"config": ("pravegagen.io/v1alpha1", "RenderConfig"), "zk": ("zookeeper.pravega.io/v1beta1", "ZookeeperCluster"),
         "bk": ("bookkeeper.pravega.io/v1alpha1", "BookkeeperCluster"), "pv": ("pravega.pravega.io/v1beta1", "PravegaCluster")}
PRAVEGA = "pv spec pravega"
ZONES = ["eu-1a", "eu-1b", "eu-1c"]
LABELS = {"team": "data", "app.kubernetes.io/name": "streams", "app.kubernetes.io/component": "all", "app.kubernetes.io/instance": "one"}
# The names of the objects that the user provides start with "my-".
TLS = {"pv spec tls static": {"controllerSecret": "my-controller-tls", "segmentStoreSecret": "my-store-tls"}}
ZOOKEEPER_TLS = {"zk spec tls secretName": "my-zookeeper-tls"}
USERS = {"pv spec authentication": {"enabled": True, "passwordAuthSecret": "my-users", "controllerTokenSecret": "my-key",
                                    "segmentStoreTokenSecret": "my-key"}}
S3 = {"bucket": "events", "region": "eu-west-1", "credentialsSecret": "my-s3"}
BASE = {"config spec networkPolicy": {"enabled": True, "clients": [], "apiServer": ["192.0.2.9/32"]}, f"{PRAVEGA} segmentStoreReplicas": 3}


def external(**fields):
    return {"pv spec externalAccess": {"enabled": True, **fields}, "pv spec trustedNetwork": True}


def options(values):
    return {f"{PRAVEGA} options {key}": value for key, value in values.items()}


FEATURES = {
    "node-ports": external(type="NodePort"),
    "fixed-node-ports": external(type="NodePort", nodePorts={"grpc": 30009, "rest": 30008, "segmentStore": 30010}),
    "load-balancers": external(type="LoadBalancer", domainName="streams.example.com"),
    "shared-address": {**external(type="LoadBalancer"), f"{PRAVEGA} segmentStoreLoadBalancerIP": "192.0.2.1",
                       f"{PRAVEGA} segmentStoreSvcAnnotations": {"metallb.io/allow-shared-ip": "stores"}},
    "default-policies": {"config spec networkPolicy enabled": None, "config spec networkPolicy apiServer": None},
    "tls": TLS,
    "users": USERS,
    "declared-users": {"pv spec authentication": {**USERS["pv spec authentication"], "serverUser": "servers",
                                                  "users": [{"name": "servers", "passwordSecret": "my-key", "admin": True},
                                                            {"name": "orders", "passwordSecret": "my-team", "write": ["orders"]}]}},
    "zookeeper-tls": ZOOKEEPER_TLS,
    "cert-manager": {**TLS, **ZOOKEEPER_TLS, "config spec certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "my-pw"}}},
    "generated-ca": {**TLS, **ZOOKEEPER_TLS, "config spec certManager": {"keyStorePassword": {"secretName": "my-pw"}}},
    "plugins": {**USERS, f"{PRAVEGA} plugins": {"images": ["example/plugin:1"], "segmentStores": True}},
    "accounts": {"zk spec pod serviceAccountName": "my-account", "zk spec pod createServiceAccount": False, "bk spec serviceAccountName": "my-account",
                 f"{PRAVEGA} controllerServiceAccountName": "my-account", f"{PRAVEGA} segmentStoreServiceAccountName": "my-account"},
    "account-in-template": {f"{PRAVEGA} segmentStorePodTemplate spec serviceAccountName": "my-other-account"},
    "label-in-template": {"zk spec podTemplate metadata labels kind": "other"},
    "many-disks": {"bk spec options ledgerDirectories": "/bk/l0,/bk/l1,/bk/l2", "bk spec options journalDirectories": "/bk/j0,/bk/j1"},
    "racks": {"bk spec replicas": 6, "bk spec rackAwareness zones": ZONES, "config spec zones": ZONES},
    "budgets": {f"{PRAVEGA} maxUnavailableSegmentStoreReplicas": 2, "zk spec maxUnavailableReplicas": 2},
    "few-nodes": {"config spec nodes": 3},
    "long-names": {"zk metadata name": "z" * 49, "bk metadata name": "b" * 36, "pv metadata name": "p" * 28},
    "equal-names": {f"{key} metadata name": "app" for key in ("zk", "bk", "pv")},
    "three-namespaces": {"zk metadata namespace": "coordination", "bk metadata namespace": "storage"},
    "zookeeper-without-namespace": {"zk metadata namespace": None},
    "domain": {"config spec clusterDomain": "corp.test"},
    "suffixes": {"bk spec headlessSvcNameSuffix": "peers", f"{PRAVEGA} controllerSvcNameSuffix": "c", f"{PRAVEGA} segmentStoreStsNameSuffix": "s",
                 f"{PRAVEGA} segmentStoreHeadlessSvcNameSuffix": "h"},
    "pod-labels": {"zk spec pod labels": LABELS, "bk spec labels": LABELS, f"{PRAVEGA} controllerPodLabels": LABELS,
                   f"{PRAVEGA} segmentStorePodLabels": LABELS},
    "common-labels": {"config spec commonLabels": LABELS},
    "monitoring": {"config spec monitoring": {"podMonitor": True, "rules": True, "dashboard": True}, "bk spec metrics": {}, f"{PRAVEGA} metrics": {}},
    "autoscalers": {"config spec autoscaling": {"segmentStore": {"min": 3, "max": 4}, "controller": {"min": 2, "max": 3}}},
    "store-port": options({"pravegaservice.service.listener.port": "12000"}),
    "zookeeper-port": {"zk spec ports": [{"name": "client", "containerPort": 2200}]},
    "exposed-zookeeper": {"zk spec externalAccess": "LoadBalancer", "zk spec trustedNetwork": True},
    "owner": {"config spec owner": {"apiVersion": "example.com/v1", "kind": "App", "name": "app", "uid": "0b0e8c3e-6f0b-4a52-9d5e-111111111111"}},
    "read-only-root": {"config spec readOnlyRootFilesystem": True},
    "nfs": {f"{PRAVEGA} longtermStorage": {"filesystem": {"nfs": {"server": "nfs.example.com", "path": "/streams"}}}},
    "s3-endpoint": {f"{PRAVEGA} longtermStorage": {"s3": {**S3, "endpoint": "https://objects.corp.internal:8443"}}},
    "s3-in-jvm-options": {f"{PRAVEGA} longtermStorage": {"s3": S3}, f"{PRAVEGA} segmentStoreJVMOptions": [
        "-Ds3.connect.config.uri=http://minio.minio:9000", "-Ds3.connect.config.uri.override=true"]},
    "proxy-in-variable": {f"{PRAVEGA} segmentStoreContainerEnv": [
        {"name": "JAVA_TOOL_OPTIONS", "value": "-Dhttp.proxyHost=proxy.example.com -Dhttp.proxyPort=3128"}]},
    "influxdb-in-options": options({"metrics.statistics.enable": "true", "metrics.influxDB.reporter.enable": "true",
                                    "metrics.influxDB.connect.uri": "http://influxdb.monitoring:8086"}),
    # documents() adds the resources of these two.
    "second-deployment": {},
    "second-bookies": {},
}


def resources(settings):
    """Returns the four documents by their keys. A path has its parts separated by spaces, and the value None removes a field."""
    found = {key: {"apiVersion": version, "kind": kind, "metadata": {"name": key, "namespace": "streams"}, "spec": {}}
             for key, (version, kind) in KINDS.items()}
    for path, value in settings.items():
        *parents, last = path.split()
        parent = found
        for key in parents:
            parent = parent.setdefault(key, {})
        if value is None:
            parent.pop(last, None)
        else:
            parent[last] = copy.deepcopy(value)
    return found


def renamed(resource, letter):
    other = json.loads(json.dumps(resource).replace('-tls"', f'-tls-{letter}"'))
    other["metadata"]["name"] = letter + resource["metadata"]["name"][1:]
    return other


def connect(pravega, bookkeeper):
    meta, suffix = bookkeeper["metadata"], bookkeeper["spec"].get("headlessSvcNameSuffix", "bookie-headless")
    pravega["spec"]["bookkeeperUri"] = f"{meta['name']}-{suffix}.{meta['namespace']}:3181"


def documents(names):
    found = resources(BASE | {path: value for name in names for path, value in FEATURES[name].items()})
    more = []
    if "second-deployment" in names:
        more += [renamed(found["pv"], "x"), renamed(found["bk"], "x")]
        connect(*more)
    if "second-bookies" in names:
        pool = renamed(found["bk"], "y")
        pool["spec"]["envVars"] = "pool"
        more += [pool, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {**pool["metadata"], "name": "pool"},
                        "data": {"PRAVEGA_CLUSTER_NAME": found["pv"]["metadata"]["name"]}}]
    if more:
        connect(found["pv"], found["bk"])
    return [*found.values(), *more]


def as_text(resources):
    return "".join(f"---\n{json.dumps(one)}\n" for one in resources)
