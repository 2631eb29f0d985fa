"""Names in the file of `pravegagen init`, and settings that several cases pass to it with --set."""
from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Settings = dict[str, object]

CONFIG, ZK, BK, PV = (f"{kind}.spec" for kind in ("RenderConfig", "ZookeeperCluster", "BookkeeperCluster", "PravegaCluster"))
ZOOKEEPER, BOOKIE, STORE, CONTROLLER = "zookeeper", "bookkeeper-bookie", "pravega-pravega-segment-store", "pravega-pravega-controller"
AUTO_RECOVERY = "bookkeeper-autorecovery"
FIRST_BOOKIE, FIRST_STORE = f"{BOOKIE}-0", f"{STORE}-0"
LEDGERS = "/pravega/pravega/bookkeeper/ledgers"
STORAGE, STORES = f"{PV}.pravega.longtermStorage", f"{PV}.pravega.segmentStoreReplicas"


def options(values: Mapping[str, object]) -> Settings:
    return {f'{PV}.pravega.options["{name}"]': str(value) for name, value in values.items()}


def containers(count: int) -> Settings:
    return options({"pravegaservice.container.count": count, "controller.container.count": count})


def copies(count: int) -> Settings:
    return options({f"bookkeeper.{name}.size": count for name in ("ensemble", "write.quorum", "ack.quorum")})


def volume_sizes(**sizes: str) -> Settings:
    return {f"{BK}.storage.{name}VolumeClaimTemplate.resources.requests.storage": size for name, size in sizes.items()}


def merged(value: Any, change: Any) -> Any:
    """Merges dictionaries, in which None removes a key. Any other value is replaced."""
    if not isinstance(value, dict) or not isinstance(change, dict):
        return change
    return {key: part for key, part in {**value, **{key: merged(value.get(key), part) for key, part in change.items()}}.items() if part is not None}


TWO_COPIES = copies(2)
POLICIES: Settings = {f"{CONFIG}.networkPolicy.enabled": True}
OWN_CLIENTS: Settings = {f"{CONFIG}.networkPolicy.clients": [{"podSelector": {}}]}
ANY_CLIENT: Settings = {f"{CONFIG}.networkPolicy.clients": [{"namespaceSelector": {}}, {"ipBlock": {"cidr": "0.0.0.0/0"}}]}
ZOOKEEPER_IMAGES = {"pravega": {"repository": "pravega/zookeeper", "tag": "0.2.15"}, "official": {"repository": "zookeeper", "tag": "3.9.6"}}
PRAVEGA_ZOOKEEPER: Settings = {f"{ZK}.image": ZOOKEEPER_IMAGES["pravega"]}
PRAVEGA_BOOKIES: Settings = {f"{BK}.image.imageSpec.repository": "pravega/bookkeeper", f"{BK}.version": "0.13.0"}
PRAVEGA_IMAGES = PRAVEGA_ZOOKEEPER | PRAVEGA_BOOKIES
CERT_MANAGER: Settings = {f"{CONFIG}.certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "key-stores", "key": "password"}}}
TLS: Settings = {f"{ZK}.tls.secretName": "zookeeper-tls",
                 f"{PV}.tls.static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "segment-store-tls"}}
AUTHENTICATION: Settings = {f"{PV}.authentication": {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": "controller-token",
                                                     "segmentStoreTokenSecret": "segment-store-token"}}
# By default, a stream scales only after ten minutes.
FAST_SCALING = options({"autoScale.cooldown.time.seconds": 1, "autoScale.mute.time.seconds": 1})
SHARED_STORAGE: Settings = {f"{STORAGE}.filesystem.persistentVolumeClaimTemplate.accessModes": ["ReadWriteMany"]}
