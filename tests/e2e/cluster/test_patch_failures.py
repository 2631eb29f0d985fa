"""Compares the table of patches with each release of Pravega, and lets patches fail on releases and on other builds."""
from __future__ import annotations

import csv
import re

import pytest
from harness.agent_servers import CONTROLLER, STORE, Cluster, finish
from harness.cluster import ROOT

TABLE = (ROOT / "libpravegagen/java/patches.tsv").read_text().splitlines()
PATCHES = list(csv.DictReader((line for line in TABLE if not line.startswith("#")), delimiter="\t", quoting=csv.QUOTE_NONE))
RELEASES = {"pravega-0.10": "0.10", "pravega-0.11": "0.11", "pravega-0.12": "0.12", "pravega": "0.13"}
MAINS = {"controller": CONTROLLER, "segment-store": STORE}
AUTHENTICATION = {"controller.security.auth.enable": "true", "autoScale.controller.connect.security.auth.enable": "true"}
JOURNAL = "io.pravega.segmentstore.storage.chunklayer.SystemJournal"
PATCH_FAILED = 70


def patches(server, version="0.13", kinds=("fix", "permission")):
    return [row for row in PATCHES if server in row["servers"].split(",") and row["kind"] in kinds
            and row["versions"].split("-")[0] <= version <= row["versions"].split("-")[-1]]


def names(rows):
    return [row["name"] for row in rows]


def applied(output):
    return re.findall(r"[\w-]+", re.search(r"applied patches: (.*)", output)[1])


def forked(servers, name, prefix):
    """Returns a cluster whose class path starts with another build of one class."""
    cluster = Cluster(servers)
    jar = servers.directory / f"{cluster.name}.jar"
    finish(cluster.program("Fork", jar, name, prefix, has_agent=False))
    cluster.classpath.insert(0, str(jar))
    return cluster


def without_javassist(cluster):
    cluster.classpath = [jar for jar in cluster.classpath if "javassist" not in jar]
    return cluster


@pytest.mark.parametrize("server", MAINS)
@pytest.mark.parametrize(("profile", "version"), RELEASES.items())
def test_release_gets_the_patches_of_the_table(servers, profile, version, server):
    rows = patches(server, version)
    classes = sorted({name for row in rows for name in row["classes"].split(",")})
    output = finish(Cluster(servers, profile=profile).program("Linked", *classes, main=MAINS[server]))
    assert f"agent: Pravega is the release {version}.0;" in output and "has failed" not in output, output
    assert applied(output) == names(rows)


@pytest.mark.parametrize("server", MAINS)
def test_release_does_not_start_without_javassist(servers, server):
    waiver = {"pravegagen.waivePatches": ",".join(names(PATCHES))}
    output = without_javassist(Cluster(servers)).start(waiver, PATCH_FAILED, main=MAINS[server])
    assert f"cannot apply the patches {','.join(names(patches(server)))} (java.lang.NoClassDefFoundError: javassist/" in output
    assert "identity check" not in output


@pytest.mark.parametrize(("method", "failed"), [("lambda$applySystemLogOperations$", "epoch-skips"), ("applyChunkAddition", "first-chunks")])
def test_other_build_keeps_the_other_patch_of_a_class(servers, method, failed):
    output = finish(forked(servers, JOURNAL, method).program("Linked", JOURNAL, changes=AUTHENTICATION))
    assert "Pravega is not a released build" in output and f"agent: runs without the patches {failed}\n" in output, output
    assert applied(output) == [name for name in names(patches("segment-store")) if name != failed]
    assert ("pravegagen.JournalScan" in output) == (failed != "epoch-skips")


@pytest.mark.parametrize("server", MAINS)
def test_other_build_needs_only_its_permission_patches(servers, server):
    def start(changes, code=0):
        return cluster.start(changes, code, main=MAINS[server])

    # A server knows a release by the classes that its own patches change.
    changed = ("io.pravega.client.stream.impl.ReaderGroupStateManager", "updateLagIfNeeded") if server == "controller" else (JOURNAL, "applyChunkAddition")
    cluster = without_javassist(forked(servers, *changed))
    report = f"agent: runs without the patches {','.join(names(patches(server)))}\n"
    assert report in start({})
    required = names(patches(server, kinds=["permission"]))
    assert f"cannot apply the patches {','.join(required)} (" in start(AUTHENTICATION, PATCH_FAILED)
    refusal = start({**AUTHENTICATION, "pravegagen.waivePatches": ",".join(required[1:])}, PATCH_FAILED)
    assert f"cannot apply the patches {required[0]} (" in refusal
    assert report in start({**AUTHENTICATION, "pravegagen.waivePatches": re.search(r"-Dpravegagen.waivePatches=(\S+)", refusal)[1]})
