"""Controllers and segment stores, which get the same options."""
from __future__ import annotations

import functools

from servers import Difference, Server, Settings

# What the configuration files of the image, its scripts and the rendered objects set.
GIVEN = {
    "bookkeeper.ack.quorum.size": "3",
    "bookkeeper.ensemble.size": "3",
    "bookkeeper.write.quorum.size": "3",
    "controller.cluster.name": "streams",
    "controller.service.rest.listener.port": "10080",
    "controller.service.rpc.listener.port": "9090",
    "durablelog.checkpoint.commit.count.min": "128",
    "filesystem.root": "/mnt/tier2",
    "pravegaservice.cache.size.max": str(2**30),
    "pravegaservice.clusterName": "streams",
    "pravegaservice.dataLog.impl.name": "BOOKKEEPER",
    "pravegaservice.service.listener.port": "12345",
    "pravegaservice.storage.impl.name": "FILESYSTEM",
    "pravegaservice.storage.layout": "CHUNKED_STORAGE",
}
# Both servers count the segment containers, and validate wants the same number of both.
COUNTS = ("controller.container.count", "pravegaservice.container.count")

DIFFERENCES = (
    Difference(frozenset(COUNTS), True, "the servers start, and one looks for segment containers that the other does not have"),
    Difference(frozenset({"pravegaservice.service.listener.port"}), True, "port 0 is any free port, to which no Service leads"),
    Difference(frozenset({"bookkeeper.write.quorum.racks.minimumCount.enable"}), True,
               "the operators take true and false alone, and a resource should do for them too"),
    Difference(frozenset({"pravegaservice.dataLog.impl.name"}), True,
               "with INMEMORY no property of BookKeeper is read; who writes one all the same means it"),
    Difference(frozenset({"storage.appends.enable", "storage.concat.size.bytes.min"}), True,
               "without appends the second is not read, and wrong all the same"),
    Difference(frozenset({"storageextra.noOp.mode.enable"}), True, "the servers start, and throw all data away"),
    Difference(frozenset({"bookkeeper.write.timeout.milliseconds"}), True,
               "times the attempts it is more than 32 bits hold, and only by chance does a number come out that the server takes"),
)


def with_counts(settings: Settings) -> Settings:
    counts = [settings[name] for name in COUNTS if name in settings]
    return dict.fromkeys(COUNTS, counts[0]) | settings if counts else settings


def document(release: str, name: str, settings: Settings) -> object:
    storage = {"filesystem": {"persistentVolumeClaim": {"claimName": name}}}
    return {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster", "metadata": {"name": name, "namespace": "streams"},
            "spec": {"version": release, "zookeeperUri": "zk:2181", "bookkeeperUri": "bk:3181",
                     "pravega": {"longtermStorage": storage, "options": with_counts(settings)}}}


def all_settings(settings: Settings) -> Settings:
    cache = {"pravegaservice.cache.size.max": str(2**30), "pravegaservice.cache.utilization.percent.max": "85",
             "pravegaservice.cache.utilization.percent.target": "70"}
    return GIVEN | ({} if cache.keys() & settings.keys() else cache) | dict.fromkeys(COUNTS, "4") | with_counts(settings)


def server(release: str) -> Server:
    # The sizes are the segment store's.
    return Server(f"pravega-{release}", "Pravega", "pravega", release, release, "pravega", (f"-Dpravega.version={release}",),
                  ("-Xms1g", "-Xmx1g", "-XX:MaxDirectMemorySize=2g"), functools.partial(document, release), all_settings, DIFFERENCES)


SERVERS = tuple(server(release) for release in ("0.10.0", "0.11.0", "0.12.0", "0.13.0"))
