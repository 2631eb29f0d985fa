"""Runs the rendered agent's changes to Pravega without Kubernetes."""
from __future__ import annotations

import re
import statistics
import tempfile

import pytest
from harness.agent_servers import CONTROLLER, STORAGE_TYPES, Cluster, finish

DIRECT_MEMORY = 256 << 20
JOURNAL = "_system/containers/_sysjournal"
ONE_CONTAINER = {"pravegaservice.container.count": 1, "pravegaservice.cache.size.max": 64 << 20, "writer.flush.threshold.milliseconds": 50,
                 "writer.read.timeout.milliseconds.min": 10, "pravegaservice.service.listener.host.nameOrIp": "localhost"}
LOG_BOOT = """<configuration><appender name="OUT" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
<logger name="io.pravega.segmentstore.storage.chunklayer.SystemJournal" level="INFO"/><root level="OFF"><appender-ref ref="OUT"/></root></configuration>"""


def restarts(cluster, *ledgers):
    (cluster.servers.directory / "boot.xml").write_text(LOG_BOOT)
    appends = "extendeds3.bucket" not in cluster.properties  # The emulator of S3 lacks the appends of ECS.
    changes = {**ONE_CONTAINER, "logback.configurationFile": "boot.xml", "storage.appends.enable": appends}
    return finish(cluster.program("Restarts", *ledgers, changes=changes), seconds=240)


@pytest.mark.parametrize(("storage", "profile"), STORAGE_TYPES)
def test_start_does_not_depend_on_ledgers(servers, storage, profile):
    """The first two starts load the classes. Pravega counts each name that it looks up as a journal."""
    output = restarts(Cluster(servers, storage, profile), 0, 10_000, *[0, 10_000] * 3)
    lookups = [int(count) for count in re.findall(r"BOOT complete - applied \d+ records in (\d+) journals", output)]
    new, old = (statistics.median(map(int, re.findall(rf"after {ledgers} ledgers in (\d+) ms", output)[1:])) for ledgers in (0, 10_000))
    print(f"\n{storage} with {profile}: a start takes {new} ms, and {old} ms after 10,000 ledgers; lookups: {lookups}")
    assert len(lookups) == 8 and max(lookups) < 100, output
    assert "has failed" not in output and "one by one" not in output, output


@pytest.mark.parametrize("profile", ["pravega", "pravega-0.10", "pravega-0.11", "pravega-0.12"])
def test_controller_is_patched(servers, profile):
    output = Cluster(servers, profile=profile).start(main=CONTROLLER)
    assert "passed in" in output and "has failed" not in output


@pytest.mark.parametrize("storage", ["S3", "EXTENDEDS3"])
def test_scan_finds_a_file_on_the_second_page(servers, storage):
    cluster = Cluster(servers, storage)
    cluster.start(ONE_CONTAINER)
    cluster.add_container()
    names = *(f"{JOURNAL}.epoch2.container10.file{number}" for number in range(1010)), f"{JOURNAL}.epoch500.container0.snapshot1"
    cluster.chunk("create", *names, changes={"pravegaservice.storage.impl.name": "S3", **servers.S3(cluster.name)})
    assert re.findall(r"skips the epochs (\d+) to (\d+)", restarts(cluster, 0, 1000)) == [("2", "499"), ("501", "1000")]


def recoveries(servers, *arguments):
    """Returns the output without the agent and with it."""
    cluster = Cluster(servers)
    with tempfile.TemporaryDirectory(dir="/dev/shm") as directory:
        runs = [cluster.program("io.pravega.storage.filesystem.Recoveries", f"{directory}/{has_agent}", *arguments, has_agent=has_agent)
                for has_agent in (False, True)]
        return [finish(run, seconds=600) for run in runs]


def test_recovery_after_lost_replies_has_the_acknowledged_bytes(servers):
    def contents(output, state):
        return [re.findall(r"bytes=\d+/-?\d+", line) or line for line in re.findall(rf"(?m)^seed \d+, {state}: .*", output)]

    plain, patched = recoveries(servers, 200, "lost-replies")
    print(f"\nwithout the agent, {plain.count('Chunk count must be 0')} of 200 recoveries fail")
    assert "Chunk count must be 0" in plain
    assert len(contents(patched, "written")) == 200
    assert contents(patched, "recovered") == contents(patched, "written")


def test_recoveries_are_those_of_pravega(servers):
    plain, patched = recoveries(servers, 100)
    expected = re.findall(r"(?m)^seed .*", plain)
    assert re.findall(r"(?m)^seed .*", patched) == expected
    complete = [line for line in expected if "failed with" not in line]
    with_stale_owner = [line for line in complete if ", 0 stale" not in line]
    print(f"\n{len(expected)} recoveries, {len(complete)} complete, {len(with_stale_owner)} with a stale owner, {patched.count('skips the')} skips")
    assert len(with_stale_owner) >= 200 and patched.count("skips the") >= 200 and "skips the" not in plain


def test_azure_accepts_a_write_above_one_block(servers):
    """The snapshot of a segment container is one write."""
    cluster = Cluster(servers, "AZURE")
    assert "equal: true" in finish(cluster.program("Chunks", "large", "first"))
    assert "RequestEntityTooLarge" in finish(cluster.program("Chunks", "large", "second", has_agent=False), 1)


def test_only_lasting_exhaustion_of_direct_memory_ends_the_server(servers):
    cluster = Cluster(servers)
    cluster.start()
    overloaded, exhausted = (cluster.program("Buffers", *seconds) for seconds in ((40, 40), (90,)))
    assert "no free direct memory for 60 seconds" in finish(exhausted, 3)
    finish(overloaded)


def test_free_room_in_the_pool_counts_as_direct_memory(servers):
    cluster = Cluster(servers)
    cluster.start()
    fragmented, *exhausted = (cluster.program("PooledBuffers", kept) for kept in ("few", "all", "cache"))
    for process in exhausted:
        assert "no free direct memory for 60 seconds" in finish(process, 3)
    finish(fragmented)


@pytest.mark.parametrize("profile", ["pravega", "pravega-0.10"])
@pytest.mark.parametrize(("count", "block", "share"), [(400, 16 << 10, 1), (400, 512 << 10, 1), (1, 64 << 10, 0.5)])
def test_many_writers_share_one_backlog(servers, profile, count, block, share):
    """The program ends only if every connection has sent all its writes and is read again."""
    output = finish(Cluster(servers, profile=profile).program("io.pravega.segmentstore.server.host.handler.Writers", count, block))
    peak, later_peak = map(int, re.search(r"peak: (\d+), after the first writes: (\d+)", output).groups())
    print(f"\n{count} connections with blocks of {block} bytes: {peak >> 10} KiB at first, then {later_peak >> 10} KiB")
    limit = share * DIRECT_MEMORY / 16
    assert peak <= limit + count * block
    assert limit <= later_peak <= 1.1 * limit
