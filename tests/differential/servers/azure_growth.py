#!/usr/bin/env python3
"""Usage: azure_growth.py PRAVEGAGEN

Runs a real segment container with the rendered options on Pravega's Azure binding without the agent, and extrapolates its snapshot and its blobs to five years.
A period stands for Pravega's flush interval of 30 seconds. docs/performance.md describes the scaling.
"""
import json
import pathlib
import re
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "e2e/images"))
from image_store import Store

MIB = 1 << 20
BLOCK_BYTES, BLOCK_COUNT = 4 * MIB, 50_000
PERIODS_PER_DAY = 2880
FIVE_YEARS = 1826 * PERIODS_PER_DAY
DATA, METADATA, INDEX = "writer.rollover.size.bytes.max", "storage.metadata.rollover.size.bytes.max", "attributeindex.attributeSegment.rolling.size.bytes"
SCALE = 128
EVENT_BYTES = 108  # An event of 100 bytes, with its header.
ACCELERATED = {"pravegaservice.container.count": 1, "pravegaservice.cache.size.max": 512 * MIB, "pravegaservice.threadPool.core.size": 2,
               "pravegaservice.threadPool.storage.size": 2, "pravegaservice.service.listener.host.nameOrIp": "localhost",
               "writer.flush.threshold.milliseconds": 20, "writer.read.timeout.milliseconds.min": 1, "durablelog.throttler.max.batching.delay.millis": 1,
               "storage.garbage.collection.delay.seconds": 1, "tables.compaction.bytes.max": 4 * MIB // SCALE}


def rendered_options(pravegagen):
    spec = subprocess.check_output([pravegagen, "init", "--size=production", "--storage=azure"], stderr=subprocess.DEVNULL)
    spec = spec.replace(b"example.blob", b"streams.blob")
    objects = json.loads(subprocess.run([pravegagen, "render", "-o", "json", "-"], input=spec, capture_output=True, check=True).stdout)
    (config,) = (one["data"] for one in objects if one.get("data", {}).get("TIER2_STORAGE"))
    return dict(re.findall(r"-D((?:storage|writer|attributeindex)\.\S+)=(\S+)", config["JAVA_OPTS"]))


def start(options):
    return "start " + " ".join(f"{key}={value}" for key, value in {**ACCELERATED, **options}.items())


def run(*commands):
    """Returns the report of each command."""
    store = Store(print)
    classes = store.compiled(HERE / "java/AzureContainer.java", "pravega")
    with tempfile.TemporaryDirectory() as directory:
        pathlib.Path(directory, "logback.xml").write_text('<configuration><root level="OFF"/></configuration>')
        output = subprocess.check_output(["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", f"-Dlogback.configurationFile={directory}/logback.xml", "-cp",
                                          f"{classes}:{store.classpath('pravega')}", "AzureContainer"], input="\n".join(commands), cwd=directory, text=True)
    return [json.loads(line) for line in output.splitlines()]


def most_blocks(report, options):
    """Returns the largest number of blocks that a blob would have at the end of its chunk. A journal ends with the next snapshot."""
    def chunk_size(name):
        return int(options[METADATA if "metadata_0" in name else INDEX if "$attributes" in name else DATA])

    return max(blocks if "_sysjournal" in name else chunk_size(name) * blocks // size for name, (size, blocks) in report["blobs"].items() if blocks > 1)


def check(what, value, limit):
    print(f"{'ok    ' if value < limit else 'FAILED'} {what}: {value:,} (limit: {limit:,})", flush=True)
    return value < limit


def busy(options):
    """Each chunk of 2 MiB/s is a tiny one here, because only its metadata counts. Smaller metadata chunks make the snapshot grow faster."""
    chunks, periods = 30 * 2 * MIB // int(options[DATA]), 480
    scaled = {**options, METADATA: int(options[METADATA]) // SCALE}
    _, first, last = run(start(scaled), f"write 120 {chunks} 64 64", f"write {periods} {chunks} 64 64")
    growth = last["snapshot"] - first["snapshot"]
    assert growth > 0, "the run is too short to show any growth"
    return [check("busy: bytes of the snapshot after five years", growth * FIVE_YEARS // (periods * SCALE), BLOCK_BYTES),
            check("busy: blocks of a blob", most_blocks(last, options), BLOCK_COUNT)]


def quiet(options):
    """The metadata grows with the number of chunks, of which the segment fills one in two weeks."""
    _, first, last = run(start(options), f"write 150 1 {EVENT_BYTES} 0", f"write 450 1 {EVENT_BYTES} 0")
    return [check("quiet: bytes of the snapshot after five years", last["snapshot"] + max(0, last["snapshot"] - first["snapshot"]) * FIVE_YEARS // 450, BLOCK_BYTES),
            check("quiet: blocks of a blob", most_blocks(last, options), BLOCK_COUNT)]


if __name__ == "__main__":
    rendered = rendered_options(sys.argv[1])
    results = [passed for case in (busy, quiet) for passed in case(rendered)]
    sys.exit(0 if all(results) else 1)
