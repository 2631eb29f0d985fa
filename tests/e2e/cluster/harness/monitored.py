"""A deployment on one node, with Prometheus and the rendered alerts."""
from __future__ import annotations

import functools
import shutil

from harness.cluster import ROOT, Object
from harness.deployment import Deployment
from harness.outcomes import timed
from harness.prometheus import Prometheus
from harness.settings import BK, CONFIG, PV, ZK, Settings, options
from harness.volumes import volumes_of


def memory(limit: str) -> Object:
    return {"limits": {"memory": limit}, "requests": {"memory": limit, "cpu": "100m"}}


MONITORED: Settings = {
    f"{CONFIG}.nodes": 1,
    f"{ZK}.pod.resources": memory("768Mi"),
    f"{BK}.resources": memory("1Gi"),
    f"{BK}.jvmOptions.memoryOpts": ["-Xmx384m", "-XX:MaxDirectMemorySize=256m"],
    f"{PV}.pravega.controllerResources": memory("1Gi"),
    f"{PV}.pravega.segmentStoreReplicas": 2,
    f"{PV}.pravega.segmentStoreResources": memory("1536Mi"),
    f"{PV}.pravega.segmentStoreJVMOptions": ["-Xmx512m", "-XX:MaxDirectMemorySize=512m"],
    **options({
        # Three different sizes, so that each has its own alert.
        "bookkeeper.ensemble.size": 3, "bookkeeper.write.quorum.size": 2, "bookkeeper.ack.quorum.size": 1,
        "pravegaservice.cache.size.max": 128 << 20,
        # A stream scales within a minute, and data reaches long-term storage within seconds.
        "autoScale.cooldown.time.seconds": 1, "autoScale.mute.time.seconds": 1, "writer.flush.threshold.milliseconds": 5000}),
}


def use_monitored_input(site: Deployment, settings: Settings) -> None:
    site.use(site.namespace, "pv")
    shutil.copy(ROOT / "golden/hardened/monitoring/input.yaml", site.folder / "cluster.yaml")
    site.settings = {"*.metadata.namespace": site.namespace, **MONITORED, **settings}
    site.render()


@functools.cache
def prometheus_of(site: Deployment) -> Prometheus:
    """The first call starts Prometheus."""
    return Prometheus(site.cluster, site.objects)


def install_monitored(site: Deployment, settings: Settings) -> None:
    """Prometheus starts before the servers. No Prometheus Operator runs, so its kinds are not applied."""
    use_monitored_input(site, settings)
    prometheus_of(site)
    with timed("installed"):
        volumes_of(site).create_tmpfs()
        site.apply(*(one for one in site.objects if not one["apiVersion"].startswith("monitoring.coreos.com/")))
        site.await_installation()
        site.serves(200)
