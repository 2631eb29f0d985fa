"""ZooKeeper's servers."""
from __future__ import annotations

from servers import Difference, Server, Settings

# What is rendered behind the user's lines, and so wins. The judge has folders and a metrics provider of its own.
RENDERED = {
    "4lw.commands.whitelist": "cons, envi, conf, crst, srvr, stat, mntr, ruok",
    "standaloneEnabled": "false",
    "reconfigEnabled": "true",
    "skipACL": "yes",
    "initLimit": "10",
    "syncLimit": "2",
    "tickTime": "2000",
    "globalOutstandingLimit": "1000",
    "preAllocSize": "65536",
    "snapCount": "10000",
    "commitLogCount": "500",
    "snapSizeLimitInKb": "4194304",
    "maxCnxns": "0",
    "maxClientCnxns": "60",
    "minSessionTimeout": "4000",
    "maxSessionTimeout": "40000",
    "autopurge.snapRetainCount": "3",
    "autopurge.purgeInterval": "1",
    "quorumListenOnAllIPs": "false",
    "admin.serverPort": "8080",
}


def document(name: str, settings: Settings) -> object:
    return {"apiVersion": "zookeeper.pravega.io/v1beta1", "kind": "ZookeeperCluster", "metadata": {"name": name, "namespace": "streams"},
            "spec": {"replicas": 3, "image": {"tag": "0.2.15"}, "config": {"additionalConfig": settings}}}


def all_settings(settings: Settings) -> Settings:
    return {**settings, **RENDERED}


DIFFERENCES = (
    Difference(frozenset({"datadir.autocreate"}), False, "a member that has its data starts with it"),
    Difference(frozenset({"db.autocreate"}), False, "a member that has its data starts with it"),
    Difference(frozenset({"enforce.auth.enabled"}), True, "the server starts, but rejects the generated Job and hooks"),
    Difference(frozenset({"sessionRequireClientSASLAuth"}), True, "the server starts, but rejects the generated Job and hooks"),
    Difference(frozenset({"connection_throttle_tokens"}), True,
               "with so many tokens, the first that are added exceed 32 bits, and nobody can connect any more"),
)

SERVERS = (
    # The metrics provider of 3.7 is not in Maven Central.
    Server("zookeeper", "Zookeeper", "zookeeper", "3.7.1", "0.13", "zookeeper", ("-Dzookeeper.version=3.7.1", "-Dzookeeper.metrics.version=3.6.3"),
           ("-Xmx1000m",), document, all_settings, DIFFERENCES),
)
