"""Runs the rendered identity check without Kubernetes, against ZooKeeper and each type of long-term storage."""
from __future__ import annotations

import re

import pytest
from harness.agent_servers import CONTROLLER, MARKER, STORAGE_TYPES, STORE, Cluster, await_line, finish

MISMATCH, UNKNOWN_DATA = 65, 78


@pytest.mark.parametrize(("storage", "profile"), STORAGE_TYPES)
def test_storage_belongs_to_one_cluster(servers, storage, profile):
    first, second = Cluster(servers, storage, profile), Cluster(servers, storage, profile)
    assert "recorded the identity" in first.start()
    marker = first.chunk("read", MARKER)
    assert first.identity() in marker
    print(re.search("passed in .*", first.start())[0])

    assert f"pravegaservice.clusterName={first.name} " in second.start(first.at(first.name), UNKNOWN_DATA)
    assert first.chunk("read", MARKER) == marker
    assert "lacks the marker" in first.start(second.at(second.name), MISMATCH)
    second.chunk("create", "_system/containers/_sysjournal.epoch7.container2.snapshot3")
    assert "contains Pravega data" in second.start(code=UNKNOWN_DATA)
    assert "id=" not in second.chunk("read", MARKER)
    assert "Node does not exist" in servers.zookeeper("ls", f"/pravega/{second.name}")


def test_settings_are_fixed_by_the_first_container(servers):
    cluster = Cluster(servers)
    cluster.start(main=CONTROLLER)
    cluster.start({"pravegaservice.container.count": 2})
    cluster.start()
    cluster.add_container()
    for name, value in {"pravegaservice.container.count": 12, "bookkeeper.ledger.path": "/other", "bookkeeper.zk.metadata.path": "/other",
                        "bookkeeper.zk.metadata.hierarchy.depth": 1, "pravegaservice.storage.layout": "ROLLING_STORAGE",
                        "pravegaservice.dataLog.impl.name": "INMEMORY"}.items():
        assert f"{name} is {value}, but" in cluster.start({name: value}, MISMATCH)
    assert "count is 12" in cluster.start({"pravegaservice.containerCount": 12}, MISMATCH)
    assert "a type without a marker" in cluster.start({"storageextra.noOp.mode.enable": "true"}, MISMATCH)
    assert "controller.container.count is 12, but" in cluster.start({"controller.container.count": 12}, MISMATCH, main=CONTROLLER)
    for main in (STORE, CONTROLLER):
        assert "belongs to the namespace streams" in cluster.start(code=MISMATCH, main=main, namespace="twin")
        cluster.start(main=main)
    assert "identity check" not in cluster.start({"pravegaservice.container.count": 12}, main="io.pravega.cli.admin.AdminCLIRunner")


def test_stores_that_start_together_record_one_identity(servers):
    cluster = Cluster(servers)
    outputs = [finish(process) for process in [cluster.launch() for _ in range(4)]]
    assert sum("recorded the identity" in output for output in outputs) == 1
    assert cluster.identity() in cluster.marker.read_text()


def test_clusters_that_start_together_do_not_share_a_bucket(servers):
    first, second = Cluster(servers, "S3"), Cluster(servers, "S3")
    processes = [first.launch(), second.launch(first.at(first.name))]
    outputs = [process.communicate(timeout=120)[0] for process in processes]
    assert sorted(process.returncode for process in processes) == [0, UNKNOWN_DATA], outputs


def test_killed_store_leaves_one_identity(servers):
    """The marker that a killed store leaves is complete, empty or missing."""
    clusters = [Cluster(servers) for _ in range(3)]
    for cluster in clusters:
        with cluster.launch() as process:
            while not (cluster.marker.exists() and cluster.marker.read_text()):
                assert process.poll() is None
            process.kill()
    reserved = [cluster.identity() for cluster in clusters]
    clusters[1].marker.write_text("")
    clusters[2].marker.unlink()
    for cluster, identity, process in [(*pair, pair[0].launch()) for pair in zip(clusters, reserved, strict=True)]:
        assert f"recorded the identity {identity.removeprefix('id=')}" in finish(process)
        assert identity in cluster.marker.read_text()


def test_failed_lookups_make_a_store_wait(servers):
    cluster = Cluster(servers)
    cluster.marker.parent.parent.write_text("A file in place of the directory causes an I/O error.")
    process = cluster.launch({"pravegaservice.zk.connect.uri": "localhost:2182"})
    await_line(process, " s: ZooKeeper at localhost:2182 does not answer")
    servers.start_zookeeper(2182)
    await_line(process, " s: cannot access long-term storage")
    assert "Node does not exist" in servers.zookeeper("-server", "localhost:2182", "ls", "/pravega")
    cluster.marker.parent.parent.unlink()
    finish(process)


def test_override_is_valid_once_and_never_for_a_foreign_marker(servers):
    cluster, other = Cluster(servers), Cluster(servers)
    cluster.start()
    other.start()
    cluster.marker.unlink()
    override = {"pravegagen.acceptIdentity": re.search(r"\(token (\w+)\)", cluster.start(code=MISMATCH))[1]}
    assert "token" not in cluster.start({**override, **other.at(other.name)}, MISMATCH)
    cluster.start(override)
    assert cluster.identity() in cluster.marker.read_text()
    cluster.marker.unlink()
    cluster.start(override, MISMATCH)


def test_stopped_cluster_moves_to_a_copy(servers):
    cluster = Cluster(servers)
    cluster.start()
    cluster.add_container()
    cluster.marker.parent.parent.rename(servers.directory / "moved")
    cluster.start(cluster.at("moved"))
    assert f"whose data is in filesystem.root={servers.directory}/moved" in cluster.start(code=MISMATCH)
