"""Bookies."""
from __future__ import annotations

import functools
import re

from servers import Difference, Server, Settings

# What the image's bk_server.conf sets, or its entry point.
IMAGE = {
    "bookiePort": "3181",
    "bookieId": "bookie-0-1",
    "httpServerClass": "org.apache.bookkeeper.http.vertx.VertxHttpServer",
    "indexDirectories": "/bk/index",
    "journalDirectories": "/bk/journal",
    "ledgerDirectories": "/bk/ledgers",
    "metadataServiceUri": "zk://zk:2181/pravega/streams/bookkeeper/ledgers",
    "zkEnableSecurity": "false",
    "zkLedgersRootPath": "/pravega/streams/bookkeeper/ledgers",
    "zkServers": "zk:2181",
    "zkTimeout": "10000",
}
# What is rendered for each bookie.
RENDERED = {
    "autoRecoveryDaemonEnabled": "true",
    "diskCheckInterval": "2000",
    "gcWaitTime": "10000",
    "httpServerEnabled": "true",
    "httpServerPort": "8080",
    "isForceGCAllowWhenNoSpace": "true",
    "journalMaxBackups": "1",
    "journalMaxSizeMB": "256",
    "logSizeLimit": str(128 << 20),
    "lostBookieRecoveryDelay": "600",
    "useHostNameAsBookieID": "true",
}


PROBED = "the pod's readiness probe asks the HTTP server at its own port"
DIFFERENCES = (
    Difference(frozenset({"httpServerEnabled"}), True, PROBED),
    Difference(frozenset({"httpServerPort"}), True, PROBED),
    Difference(frozenset({"httpServerTlsEnable"}), True, PROBED),
    Difference(frozenset({"forceReadOnlyBookie"}), True, "the bookie starts, but accepts no writes"),
    Difference(frozenset({"disableServerSocketBind"}), True, "the bookie starts, but accepts no connections"),
    Difference(frozenset({"entryLogPerLedgerEnabled", "entryLogPerLedgerCounterLimitsMultFactor"}), True,
               "times the limits it is more than 32 bits hold, and only by chance does a number come out that the server takes"),
)


def document(memory: str, name: str, settings: Settings) -> object:
    return {"apiVersion": "bookkeeper.pravega.io/v1alpha1", "kind": "BookkeeperCluster", "metadata": {"name": name, "namespace": "streams"},
            "spec": {"version": "0.13.0", "zookeeperUri": "zk:2181", "resources": {"limits": {"memory": memory}}, "options": settings}}


def all_settings(settings: Settings) -> Settings:
    out = IMAGE | RENDERED | settings

    def number(key: str) -> int:
        return int(out[key]) if re.fullmatch(r"\s*[-+]?\d+\s*", out[key]) else 0

    out.setdefault("minorCompactionInterval", str(min(max(15, number("gcWaitTime") // 1000 + 1), 10**12)))
    longest = max(number("gcWaitTime") // 1000, number("minorCompactionInterval"))
    out.setdefault("majorCompactionInterval", str(300 if longest < 300 else min(longest + 300, 2**63 - 1)))
    return out


def server(name: str, memory: str, heap: str, direct: str) -> Server:
    return Server(name, "Bookie", "bookkeeper", "4.14", "0.13", "bookkeeper", (), (f"-Xms{heap}", f"-Xmx{heap}", f"-XX:MaxDirectMemorySize={direct}"),
                  functools.partial(document, memory), all_settings, DIFFERENCES)


SERVERS = (server("bookie", "4Gi", "1g", "2g"), server("small-bookie", "2Gi", "512m", "1g"))
