"""Base deployments, the fields of the four kinds from their JSON Schemas, and valid values for each field."""

from __future__ import annotations

import functools
import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

Documents = dict[str, Any]  # By kind.
Parents = tuple[tuple[str, Any], ...]  # The path and the schema of each object around a field.

API_VERSIONS = {
    "RenderConfig": "pravegagen.io/v1alpha1",
    "ZookeeperCluster": "zookeeper.pravega.io/v1beta1",
    "BookkeeperCluster": "bookkeeper.pravega.io/v1alpha1",
    "PravegaCluster": "pravega.pravega.io/v1beta1",
}
CONFIG, ZK, BK, PK = (kind + ".spec" for kind in API_VERSIONS)
PRAVEGA = PK + ".pravega"
STORAGE = PRAVEGA + ".longtermStorage"

CLAIM: dict[str, Any] = {STORAGE + ".filesystem.persistentVolumeClaim": {"claimName": "streams"}}
BASES: dict[str, Any] = {
    "minimal": {},
    "zones": {
        CONFIG + ".zones": ["a", "b", "c"],
        ZK + ".image": {"repository": "zookeeper", "tag": "3.9.6"},
        BK + ".image.imageSpec": {"repository": "apache/bookkeeper", "pullPolicy": "IfNotPresent"},
        BK + ".version": "4.17.3",
        BK + ".replicas": 6,
        BK + ".rackAwareness.zones": ["a", "b", "c"],
        BK + ".options": {"ledgerDirectories": "/bk/a,/bk/b"},
        STORAGE + ".s3": {"bucket": "streams", "credentialsSecret": "s3"},
    },
    "secure": CLAIM
    | {
        CONFIG + ".certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "stores"}},
        CONFIG + ".for": "argocd",
        ZK + ".tls.secretName": "zk-tls",
        ZK + ".pod.serviceAccountName": "zk-runner",
        BK + ".serviceAccountName": "bk-runner",
        PK + ".tls.static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "store-tls"},
        PK + ".authentication": {"enabled": True, "controllerTokenSecret": "token", "segmentStoreTokenSecret": "token"},
        PRAVEGA + ".controllerServiceAccountName": "controller",
        PRAVEGA + ".segmentStoreServiceAccountName": "store",
        PRAVEGA + ".metrics": {"provider": "influxdb", "host": "influx"},
        BK + ".metrics": {"provider": "graphite", "host": "graphite"},
    },
    "external": CLAIM
    | {
        CONFIG + ".networkPolicy": {"enabled": True, "apiServer": ["10.0.0.1/32"], "clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]},
        CONFIG + ".monitoring": {"podMonitor": True, "rules": True},
        CONFIG + ".autoscaling.segmentStore": {"min": 2, "max": 4},
        ZK + ".externalAccess": "LoadBalancer",
        ZK + ".trustedNetwork": True,
        PK + ".trustedNetwork": True,
        BK + ".metrics": {},
        PK + ".externalAccess": {"enabled": True, "domainName": "streams.example"},
        PRAVEGA + ".metrics": {},
        PRAVEGA + ".segmentStoreLoadBalancerIP": "10.0.0.9",
    },
    "one-node": {
        CONFIG + ".nodes": 1,
        CONFIG + ".podSecurity": "privileged",
        CONFIG + ".networkPolicy.nodes": ["10.0.0.0/16"],
        PRAVEGA + ".controllerPodTemplate": {"spec": {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}},
        ZK + ".replicas": 1,
        ZK + ".storageType": "ephemeral",
        CONFIG + ".lint.waivers": [{"check": "PVG1528", "reason": "a test cluster"}],
        BK + ".replicas": 3,
        PRAVEGA + ".controllerReplicas": 1,
        PRAVEGA + ".segmentStoreReplicas": 1,
        STORAGE + ".hdfs": {"uri": "hdfs://hdfs:8020", "root": "/streams"},
    },
    "operator": CLAIM
    | {
        CONFIG + ".mode": "operator",
        BK + ".version": "0.13.0",
        PK + ".version": "0.13.0",
        PRAVEGA + ".controllerReplicas": 2,
        PRAVEGA + ".segmentStoreReplicas": 3,
        PRAVEGA + ".segmentStoreResources": {"limits": {"cpu": "1", "memory": "8Gi"}},
        PRAVEGA + ".segmentStoreJVMOptions": ["-Xmx1g", "-XX:MaxDirectMemorySize=2g"],
        PRAVEGA + ".options": {"pravegaservice.cache.size.max": "1073741824"},
    },
}

# The fields below these paths need siblings that the schema does not require.
SIBLINGS: dict[str, Any] = {
    STORAGE + ".s3": {"credentialsSecret": "keys"},
    STORAGE + ".ecs": {"configUri": "http://ecs:9020", "bucket": "streams", "credentials": "keys"},
    STORAGE + ".hdfs": {"uri": "hdfs://hdfs:8020"},
    CONFIG + ".autoscaling.bookie": {"min": 4, "max": 20, "writeRate": "50Mi"},
    CONFIG + ".autoscaling.controller": {"min": 2, "max": 20},
    CONFIG + ".autoscaling.segmentStore": {"min": 2, "max": 20},
    BK + ".image.imageSpec": {"repository": "pravega/bookkeeper", "pullPolicy": "IfNotPresent"},
}
# Only one member of these objects can be set.
ALTERNATIVES = (STORAGE, STORAGE + ".filesystem")

NODE_TERM = {"matchExpressions": [{"key": "pool", "operator": "In", "values": ["streams"]}]}
# A value for each Kubernetes type and each kind of property map.
TYPE_SAMPLES = {
    "Affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [NODE_TERM]}}},
    "BookKeeperProperties": {"flushInterval": "12345"},
    "Container": {"name": "extra", "image": "extra:1"},
    "ContainerPort": {"name": "client", "containerPort": 2182},
    "EmptyDirVolumeSource": {"sizeLimit": "7Gi"},
    "EnvVar": {"name": "EXTRA", "value": "1"},
    "LocalObjectReference": {"name": "extra"},
    "PersistentVolumeClaimSpec": {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "77Gi"}}},
    "PersistentVolumeClaimVolumeSource": {"claimName": "extra"},
    "PodSecurityContext": {"fsGroup": 77},
    "PodTemplateSpecPatch": {"spec": {"schedulerName": "extra"}},
    "PravegaProperties": {"pravegaservice.cache.size.max": "777777777"},
    "ResourceRequirements": {"limits": {"cpu": "3", "memory": "7Gi"}},
    "Toleration": {"key": "extra", "operator": "Exists"},
    "TopologySpreadConstraint": {"maxSkew": 2, "topologyKey": "rack", "whenUnsatisfiable": "ScheduleAnyway", "labelSelector": {}},
    "Volume": {"name": "extra", "emptyDir": {}},
    "VolumeMount": {"name": "data", "mountPath": "/extra"},
    "ZooKeeperProperties": {"cnxTimeout": "7777"},
}
# Values for the fields that need a format or a range, by a pattern of the path's end. The first match is used.
FIELD_SAMPLES = {
    r"kubernetesVersion": ["1.31"],
    r"images\.digests": [{"pravega/pravega:0.13.0": "sha256:" + "7" * 64}],
    r"apiServer|networkPolicy\.nodes": [["10.7.7.7/32"]],
    r"(spec|rackAwareness)\.zones": [["x", "y"]],
    r"waivers": [[{"check": "L12", "reason": "extra"}]],
    r"survives\.(?!writes)\w+": [77],
    r"image\.version": ["3.9.5"],
    r"fourLetterWords": [["wchs"]],
    r"networkPolicyPeers": [[{"podSelector": {"matchLabels": {"app": "extra"}}}]],
    r"version": ["0.12.0"],
    r"image\.tag": ["3.9.5", "0.2.13"],
    r"storageType": ["persistence", "ephemeral"],
    r"externalAccess\.type|ExtServiceType": ["LoadBalancer", "NodePort"],
    r"TrafficPolicy": ["Local", "Cluster"],
    r"LoadBalancerIP": ["10.7.7.7"],
    r"reservedPortList": [["12346"]],
    r"(zookeeper|bookkeeper)Uri": ["extra:2181"],
    r"[uU]ri|endpoint": ["https://extra.example"],
    r"[pP]ath|root|\.source": ["/extra"],
    r"nfs\.size|writeRate": ["77Gi"],
    r"controllerjvmOptions|segmentStoreJVMOptions": [["-Xmx777m", "-XX:MaxDirectMemorySize=2g"]],
    r"Opts": [["-Dextra=1"]],
    r"plugins\.images": [["extra:1"]],
    r"SessionTimeout": [7777],
    r"max(Unavailable\w+|)": [2, 17],
}

def with_setting(documents: Documents, path: str, value: object) -> Documents:
    """Returns a copy of the documents with one field set."""
    key, _, rest = path.partition(".")
    return documents | {key: with_setting(documents.get(key, {}), rest, value) if rest else value}


def value_at(documents: Any, path: str) -> Any:
    return functools.reduce(lambda node, key: node.get(key) if isinstance(node, dict) else None, path.split("."), documents)


def deployment(settings: Mapping[str, object]) -> Documents:
    documents = {kind: {"apiVersion": version, "kind": kind, "metadata": {"name": kind[:2].lower()}} for kind, version in API_VERSIONS.items()}
    for path, value in {CONFIG + ".namespace": "streams", **settings}.items():
        documents = with_setting(documents, path, value)
    return documents


def samples(path: str, schema: Any) -> Any:
    """Returns valid values for a field. At most one of them is the default."""
    for pattern, values in FIELD_SAMPLES.items():
        if re.search(f"({pattern})$", path):
            return values
    if "$ref" in schema:
        return [TYPE_SAMPLES[schema["$ref"].rpartition("/")[2]]]
    if "enum" in schema:
        return [choice for choice in schema["enum"] if choice]
    kind = schema["type"] if isinstance(schema["type"], str) else schema["type"][0]
    if kind == "array":
        return [[value] for value in samples(path + "[]", schema["items"])]
    if "properties" in schema:
        return [{name: samples(f"{path}.{name}", schema["properties"][name])[0] for name in schema.get("required", [])}]
    return {"boolean": [False, True], "integer": [7], "string": ["extra"], "object": [{"extra": "1"}]}[kind]


def fields(path: str, schema: Any, parents: Parents = ()) -> Iterator[tuple[str, Any, Parents]]:
    """Yields (path, schema, the enclosing objects) for each field that has no fields of its own."""
    if "properties" not in schema:
        yield path, schema, parents
    for name, field in schema.get("properties", {}).items():
        if not field.get("deprecated"):
            yield from fields(f"{path}.{name}", field, (*parents, (path, schema)))


def with_parents(documents: Documents, path: str, parents: Parents) -> Documents:
    """Adds the objects around a field, with their required members."""
    for parent, schema in parents:
        present = value_at(documents, parent)
        if present is None:
            required = json.dumps(samples(parent, schema)[0]).replace("extra", "other")
            present = json.loads(required) | SIBLINGS.get(parent, {})
        if parent in ALTERNATIVES:
            present = {name: value for name, value in present.items() if f"{path}.".startswith(f"{parent}.{name}.")}
        documents = with_setting(documents, parent, present)
    return documents
