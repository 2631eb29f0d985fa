"""The deployments and the changes from which a seed chooses."""

import dataclasses
import json

from cluster.objects import merged
from cluster.resources import BK, PV, ZK, resource


@dataclasses.dataclass(frozen=True)
class Deployment:
    name: str
    specs: dict
    config: tuple = ()  # Fields of the RenderConfig.
    nodes: int = 15
    replication: int = 2
    ensemble_size: int = 3


@dataclasses.dataclass(frozen=True)
class Change:
    name: str
    patch: dict = dataclasses.field(default_factory=dict)
    restart: tuple = ()
    replace: tuple = ()
    writes: int = 4  # The approximate number of writes, over which the events are spread.
    is_one_way: bool = False  # The planner may reject the reverse change.

    def __add__(self, other):
        return Change(f"{self.name}, {other.name}", merged(self.patch, other.patch), self.restart + other.restart, self.replace + other.replace,
                      self.writes + other.writes, self.is_one_way or other.is_one_way)


NO_CHANGE = Change("nothing")


class Input:
    """The custom resources and the options that an executor receives."""

    def __init__(self, deployment, change=NO_CHANGE):
        self.change = change
        self.resources = [resource(key, **spec) for key, spec in merged(deployment.specs, change.patch).items()]
        self.text = "".join(f"---\n{json.dumps(one)}\n" for one in self.resources)
        self.settings = tuple(f"RenderConfig.spec.{setting}" for setting in deployment.config)
        self.restart, self.replace, self.accept = change.restart, change.replace, ()

    def options(self):
        options = {"set": self.settings, "restart": self.restart, "replace": self.replace, "accept": self.accept}
        return {name: values for name, values in options.items() if values}


def volume(size, **fields):
    return {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}, **fields}


BOOKIES = {"replicas": 5, "zookeeperUri": "zk-client:2181", "version": "0.12.0"}
APACHE_BOOKIES = {**BOOKIES, "image": {"imageSpec": {"repository": "apache/bookkeeper"}}, "version": "4.17.3"}
PRAVEGA = {"version": "0.12.0", "zookeeperUri": "zk-client:2181", "pravega": {"controllerReplicas": 2, "segmentStoreReplicas": 3}}
UPSTREAM_PRAVEGA = merged(PRAVEGA, {"bookkeeperUri": "bk-bookie-headless:3181", "pravega": {
    "segmentStoreResources": {"limits": {"cpu": "2", "memory": "8Gi"}}, "segmentStoreJVMOptions": ["-Xmx2g", "-XX:MaxDirectMemorySize=3g"],
    "options": {"pravegaservice.cache.size.max": "1073741824"}}})
# In operator mode, bookies without envVars register under this path.
DEFAULT_LEDGERS = {"pravega": {"options": {"bookkeeper.ledger.path": "/pravega/pravega-cluster/bookkeeper/ledgers"}}}

HARDENED = Deployment("hardened", {ZK: {"replicas": 3}, BK: APACHE_BOOKIES, PV: PRAVEGA})
OPERATOR_MODE = Deployment("operator mode", {ZK: {"replicas": 3}, BK: BOOKIES, PV: merged(UPSTREAM_PRAVEGA, DEFAULT_LEDGERS)}, ("mode=operator",))
ZOOKEEPER = Deployment("3 ZooKeeper members", {ZK: {"replicas": 3}})
LARGE_ZOOKEEPER = Deployment("5 ZooKeeper members", {ZK: {"replicas": 5}})
UPSTREAM_ZOOKEEPER = Deployment("ZooKeeper in operator mode", {ZK: {"replicas": 5}}, ("mode=operator",))
BOOKKEEPER = Deployment("bookies", {BK: APACHE_BOOKIES})
UPSTREAM_BOOKKEEPER = Deployment("bookies in operator mode", {BK: BOOKIES}, ("mode=operator",))
ONE_NODE = Deployment("2 bookies on one node", {BK: {**APACHE_BOOKIES, "replicas": 2}}, ("nodes=1",), nodes=1, replication=1, ensemble_size=1)
ALL_KINDS = Deployment("all kinds of objects", merged(HARDENED.specs, {
    ZK: {"tls": {"secretName": "zk-tls"}},
    PV: {"externalAccess": {"enabled": True, "type": "NodePort"}, "trustedNetwork": True,
         "pravega": {"controllerReplicas": None, "longtermStorage": {"filesystem": {"nfs": {"server": "nas.example.com", "path": "/pravega"}}},
                     "options": {"bookkeeper.digest.password": "example"}}},
}), ("networkPolicy={enabled: true, apiServer: [192.0.2.1/32], clients: [{ipBlock: {cidr: 10.0.0.0/8}}]}", "monitoring={podMonitor: true, rules: true}",
     "autoscaling.controller={min: 2, max: 4}", "certManager={keyStorePassword: {secretName: key-stores, key: password}}"))
# The numbers are weights. Deployments with one component are more frequent, because they are several times faster.
DEPLOYMENTS = (
    (HARDENED, 3), (OPERATOR_MODE, 2), (ZOOKEEPER, 2), (LARGE_ZOOKEEPER, 3), (BOOKKEEPER, 5), (UPSTREAM_BOOKKEEPER, 4), (ONE_NODE, 1),
    (UPSTREAM_ZOOKEEPER, 2),
    (Deployment("bookies with an ack quorum of 1", {BK: APACHE_BOOKIES}, replication=1), 1),
    (Deployment("bookies in zones", {BK: {**APACHE_BOOKIES, "replicas": 7, "rackAwareness": {"zones": ["a", "b", "c"]}}}, ("zones=[a,b,c]",)), 2),
)

CONFIGURE_ZOOKEEPER = Change("configure ZooKeeper", {ZK: {"config": {"tickTime": 3000}}}, writes=2)
ADD_VOLUME = Change("add a ledger volume", {BK: {"options": {"ledgerDirectories": "/bk/ledgers,/bk/ledgers1"}}}, writes=8, is_one_way=True)
SECOND_CHANGES = {ZK: Change("configure ZooKeeper again", {ZK: {"config": {"tickTime": 2500}}}, writes=5),
                  BK: Change("annotate the bookies", {BK: {"annotations": {"a": "b"}}}, writes=9),
                  PV: Change("annotate the segment stores", {PV: {"pravega": {"segmentStorePodAnnotations": {"a": "b"}}}})}


def with_embedded_recovery(deployment):
    """The pod of AutoRecovery changes the events of a seed, so the seeds that were recorded without it need this layout."""
    if BK not in deployment.specs or "mode=operator" in deployment.config:
        return deployment
    specs = merged(deployment.specs, {BK: {"options": {"autoRecoveryDaemonEnabled": "true"}}})
    return dataclasses.replace(deployment, name=f"{deployment.name}, embedded AutoRecovery", specs=specs)


def scale(key, replicas, writes=4):
    return Change(f"scale {key[1]} to {replicas}", {key: {"replicas": replicas}}, writes=writes)


def restart(component):
    return Change(f"restart {component}", restart=(component,), writes=6)


def replace(pod):
    return Change(f"replace {pod}", replace=(pod,), writes=7)


def upgrade(key, version):
    return Change(f"upgrade {key[1]}", {key: {"version": version}}, writes=5, is_one_way=True)


def zookeeper_changes(deployment):
    replicas = deployment.specs[ZK]["replicas"]
    return [CONFIGURE_ZOOKEEPER, restart("zookeeper"), replace("zk-1"), scale(ZK, replicas + 2), *[scale(ZK, 3, 9)] * (3 if replicas > 3 else 0),
            Change("expand the ZooKeeper volumes", {ZK: {"persistence": {"spec": volume("40Gi")}}}, writes=6, is_one_way=True)]


def bookie_changes(deployment):
    spec = deployment.specs[BK]
    replicas = spec["replicas"]
    changes = [*[scale(BK, replicas - 1, 16)] * 4, *[upgrade(BK, "4.17.4" if "image" in spec else "0.13.0")] * 2, scale(BK, replicas + 1, 1),
               restart("bookie"),
               Change("expand the ledger volumes", {BK: {"storage": {"ledgerVolumeClaimTemplate": volume("40Gi")}}}, writes=7, is_one_way=True)]
    if "mode=operator" not in deployment.config:
        changes.append(ADD_VOLUME)
    if deployment.replication > 1:
        changes += [scale(BK, replicas - 2, 28), replace("bk-bookie-b-1" if "rackAwareness" in spec else "bk-bookie-1")]
    return changes


def pravega_changes(_deployment):
    counts = (("segmentStoreReplicas", 1), ("segmentStoreReplicas", 4), ("controllerReplicas", 1), ("controllerReplicas", 3))
    return [*[upgrade(PV, "0.13.0")] * 2, restart("segment-store"), restart("controller"),
            *(Change(f"set {field} to {count}", {PV: {"pravega": {field: count}}}, writes=2) for field, count in counts)]


def choose(random, accepts):
    """Returns one of the accepted deployments, and a change to it."""
    (deployment,) = random.choices(*zip(*(entry for entry in DEPLOYMENTS if accepts(entry[0]))))
    sources = {ZK: zookeeper_changes, BK: bookie_changes, PV: pravega_changes}
    first, second = (random.choice(sources[random.choice(list(deployment.specs))](deployment)) for _ in range(2))
    return deployment, first + second if first != second and random.random() < 0.25 else first
