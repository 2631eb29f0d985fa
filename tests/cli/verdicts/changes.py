"""The stacks that the verdict test starts from, and the changes that it makes to them."""

import copy

ZK, BK, PV, CONFIG, VARIABLES = "ZookeeperCluster", "BookkeeperCluster", "PravegaCluster", "RenderConfig", "ConfigMap"
VERSIONS = {ZK: "zookeeper.pravega.io/v1beta1", BK: "bookkeeper.pravega.io/v1alpha1", PV: "pravega.pravega.io/v1beta1",
            CONFIG: "pravegagen.io/v1alpha1", VARIABLES: "v1"}
TEXTS = ("edited", "8", "20Gi", "/edited", "edited:2181", "0.12.0", "0.13.1", "4.17.2", "edited.example.com")
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}
DB_STORAGE = "org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage"


def resource(kind, name, spec):
    return {"apiVersion": VERSIONS[kind], "kind": kind, "metadata": {"name": name, "namespace": "streams"}, "spec": spec}


def stack(apache=False, zones=False, mode="hardened"):
    """Returns the documents of a deployment, by kind."""
    bookies = {"replicas": 6, "version": "0.13.0"}
    zookeeper = {"replicas": 5}
    if mode == "hardened":
        zookeeper["image"] = {"repository": "pravega/zookeeper", "tag": "0.2.15"}
    if apache:
        bookies |= {"version": "4.17.3", "image": {"imageSpec": {"repository": "apache/bookkeeper", "pullPolicy": "IfNotPresent"}}}
        zookeeper["image"] = {"repository": "zookeeper", "tag": "3.9.3"}
    if zones:
        bookies["rackAwareness"] = {"zones": ["a", "b", "c"]}
    pravega = {"version": "0.13.0", "pravega": {}}
    variables = {}
    if mode == "operator":
        bookies |= {"zookeeperUri": "zk-client:2181", "envVars": "extra"}
        variables = changed({}, [(VARIABLES, ["data"], {"PRAVEGA_CLUSTER_NAME": "pv"})])
        pravega |= {"zookeeperUri": "zk-client:2181", "bookkeeperUri": "bk-bookie-headless:3181", "pravega": {
            "segmentStoreResources": {"requests": {"cpu": "1", "memory": "4Gi"}, "limits": {"cpu": "2", "memory": "4Gi"}},
            "segmentStoreJVMOptions": ["-Xmx1g", "-XX:MaxDirectMemorySize=2g"], "options": {"pravegaservice.cache.size.max": "1073741824"}}}
    return {ZK: resource(ZK, "zk", zookeeper), BK: resource(BK, "bk", bookies), PV: resource(PV, "pv", pravega),
            CONFIG: {"apiVersion": VERSIONS[CONFIG], "kind": CONFIG, "spec": {"mode": mode}}} | variables


def changed(documents, *changes):
    """Applies changes, each of which is a list of (kind, path, value)."""
    documents = copy.deepcopy(documents)
    for kind, path, value in (edit for change in changes for edit in change):
        parent = documents.setdefault(kind, {"apiVersion": VERSIONS[kind], "kind": kind, "metadata": {"name": "extra", "namespace": "streams"}})
        for key in path[:-1]:
            parent = parent.setdefault(key, {})
        parent[path[-1]] = copy.deepcopy(value)
    return documents


STACKS = {"pravega images": stack(), "pravega images, zones": stack(zones=True), "apache images": stack(apache=True),
          "apache images, zones": stack(apache=True, zones=True), "operator mode": stack(mode="operator")}


def spec(kind, path, value):
    return [(kind, ["spec", *path.split("/")], value)]


def container_env(kind, path, container, name, value):
    return spec(kind, path, {"spec": {"containers": [{"name": container, "env": [{"name": name, "value": value}]}]}})


def bookie_routes(option, value):
    yield spec(BK, f"options/{option}", value)
    yield container_env(BK, "podTemplate", "bookie", f"BK_{option}", value)
    yield [*spec(BK, "envVars", "extra"), (VARIABLES, ["data"], {f"BK_{option}": value, "PRAVEGA_CLUSTER_NAME": "pv"})]


def segment_store_routes(option, value):
    yield spec(PV, f"pravega/options/{option}", value)
    yield spec(PV, "pravega/segmentStoreJVMOptions", [f"-D{option}={value}"])


def known_changes():
    """Yields (change, code, verdict): changes with a known result in hardened mode, by every route that can carry them."""
    for change in bookie_routes("ledgerStorageClass", DB_STORAGE):
        yield change, "PVG1903", "dataLoss"
    for change in bookie_routes("ledgerManagerFactoryClass", "org.apache.bookkeeper.meta.LongHierarchicalLedgerManagerFactory"):
        yield change, "PVG1903", "dataLoss"
    for change in segment_store_routes("bookkeeper.zk.metadata.hierarchy.depth", "3"):
        yield change, "PVG1903", "dataLoss"
    yield spec(PV, "pravega/options/bookkeeper.connect.security.auth.pwd", "new"), "PVG1903", "dataLoss"
    yield container_env(BK, "podTemplate", "bookie", "BK_CLUSTER_NAME", "other"), "PVG1903", "dataLoss"
    yield spec(PV, "pravega/segmentStoreContainerEnv", [{"name": "NFS_MOUNT", "value": "/mnt/tier2/x"}]), "PVG1907", "dataLoss"
    yield spec(PV, "pravega/longtermStorage/filesystem/persistentVolumeClaim/claimName", "other"), "PVG1907", "dataLoss"
    yield spec(PV, "pravega/longtermStorage/s3", {"bucket": "b", "region": "r", "credentialsSecret": "s"}), "PVG1907", "dataLoss"
    yield spec(PV, "pravega/longtermStorage/hdfs", {"uri": "namenode:8020", "root": "/p"}), "PVG1907", "dataLoss"
    yield spec(PV, "version", "0.12.0"), "PVG1904", "forbidden"
    yield spec(ZK, "config/additionalConfig/dataLogDir", "/data/log"), "PVG1903", "dataLoss"
    yield spec(ZK, "persistence/dataLogVolumeClaimTemplate", {}), "PVG1903", "dataLoss"
    yield spec(ZK, "pod/nodeSelector", {"topology.kubernetes.io/zone": "b"}), "PVG1920", "uncertain"
    yield spec(ZK, "pod/env", [{"name": "SERVER_JVMFLAGS", "value": "-Djute.maxbuffer=65536"}]), "PVG1924", "uncertain"
    yield spec(ZK, "storageType", "ephemeral"), "PVG1902", "dataLoss"
    yield spec(ZK, "replicas", 3), "PVG1905", "prefersPlan"
    yield spec(ZK, "replicas", 1), "PVG1905", "forbidden"
    ports = {"client": 2182, "quorum": 2888, "leader-election": 3888, "metrics": 7000, "admin-server": 8080}
    yield spec(ZK, "ports", [{"name": name, "containerPort": port} for name, port in ports.items()]), "PVG1903", "forbidden"
    yield spec(BK, "replicas", 3), "PVG1908", "needsPlan"
    yield spec(BK, "replicas", 3) + spec(BK, "autoRecovery", False), "PVG1908", "dataLoss"
    yield spec(BK, "rackAwareness/zones", ["a", "b", "d"]) + spec(BK, "autoRecovery", False), "PVG1908", "dataLoss"
    yield [(BK, ["metadata", "name"], "other"), *spec(BK, "autoRecovery", False)], "PVG1908", "dataLoss"
    yield [(BK, ["metadata", "name"], "other")], "PVG1906", "needsPlan"
    yield spec(BK, "headlessSvcNameSuffix", "peers"), "PVG1901", "needsPlan"
    yield spec(BK, "options/ledgerDirectories", "/bk/ledgers,/bk/more"), "PVG1901", "needsPlan"
    for kind in (ZK, BK, PV):
        yield [(kind, ["metadata", "namespace"], "other")], "PVG1906", "dataLoss"
    for kind in (ZK, PV):
        yield [(kind, ["metadata", "name"], "other")], "PVG1906", "dataLoss"


def values(schema):
    if "enum" in schema:
        return schema["enum"]
    kind = schema.get("type")
    if kind == "integer":
        return [n for n in (1, 3, 4, 5, 7, 9, 2048) if schema.get("minimum", n) <= n <= schema.get("maximum", n)]
    if kind == "object" and "additionalProperties" in schema:
        return [{"edited": "edited"}]
    return {"boolean": [True, False], "string": TEXTS, "array": [[text] for text in TEXTS[:2]]}.get(kind, [])


def field_changes(kind, schema, path):
    """Yields changes of each field that the schema describes, without those inside Kubernetes' own types."""
    for name, field in schema.get("properties", {}).items():
        for value in values(field):
            yield [(kind, [*path, name], value)]
        if "x-kubernetes-preserve-unknown-fields" not in field:
            yield from field_changes(kind, field, [*path, name])


def all_changes(definitions):
    for definition in definitions:
        version = next(v for v in definition["spec"]["versions"] if v["storage"])
        yield from field_changes(definition["spec"]["names"]["kind"], version["schema"]["openAPIV3Schema"]["properties"]["spec"], ["spec"])
    claims = [(BK, f"storage/{name}VolumeClaimTemplate") for name in ("ledger", "journal", "index")]
    for kind, path in [*claims, (ZK, "persistence/spec"), (PV, "pravega/longtermStorage/filesystem/persistentVolumeClaimTemplate")]:
        for edit in ({"resources": {"requests": {"storage": "300Gi"}}}, {"storageClassName": "other"}, {}):
            yield spec(kind, path, CLAIM | edit | ({"accessModes": ["ReadWriteMany"]} if kind == PV else {}))
    for step in ("plain", "accept", "prefer", "require"):
        yield spec(ZK, "tls", {"secretName": "tls", "quorum": step})
    for name, value in (("podSecurity", "privileged"), ("networkPolicy", {"enabled": True}), ("nodes", 1), ("clusterDomain", "example.org")):
        yield spec(CONFIG, name, value)
    yield spec(CONFIG, "autoscaling/segmentStore", {"min": 3, "max": 6})
    yield from (change for change, _, _ in known_changes())
