"""Loop, against the in-memory cluster of tests/support/cluster."""
import importlib
import pathlib
import sys

import pravegagen
import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
STACK = ROOT / "examples" / "quickstart.yaml"
sys.path.insert(0, str(ROOT / "tests/support"))
Cluster = importlib.import_module("cluster").Cluster


def run(loop, cluster, inputs, **options):
    for _ in range(300):
        step = loop.step(inputs, namespace="default", **options)
        if step.state in ("done", "blocked"):
            return step
        cluster.tick()
    pytest.fail(f"the loop does not finish: {step.message}")


def test_installs_updates_and_blocks():
    cluster = Cluster()
    loop = pravegagen.Loop(cluster.read, cluster.write)
    first = loop.preview(iter([STACK]), namespace="default")
    assert (first.state, first.origin, first.writes[0].verb, cluster.objects) == ("write", "none", "apply", {})
    assert run(loop, cluster, STACK).state == "done"
    assert pravegagen.Loop(cluster.read, pytest.fail).step(STACK, namespace="default").state == "done"
    larger = "BookkeeperCluster.spec.replicas=7"
    assert loop.preview(STACK, namespace="default", settings=iter([larger])).state == "write"
    assert run(loop, cluster, STACK, settings=[larger]).state == "done"
    assert 7 in [one["status"]["readyReplicas"] for one in cluster.all("StatefulSet")]
    blocked = run(loop, cluster, STACK, settings=[larger, "ZookeeperCluster.spec.replicas=1"])
    assert blocked.state == "blocked" and blocked.blockers[0].code


def test_repeats_a_step_whose_write_failed():
    attempts = []

    def write(request):
        attempts.append(request)
        raise ConnectionError

    loop = pravegagen.Loop(Cluster().read, write)
    for _ in range(2):
        with pytest.raises(ConnectionError):
            loop.step(STACK, namespace="default")
    assert attempts[0] == attempts[1]


def test_a_failed_read_is_not_an_empty_cluster():
    def denied(_):
        raise pravegagen.ApiError(403, "access denied")

    step = pravegagen.Loop(denied, pytest.fail).step(STACK)
    assert step.state == "blocked" and "access denied" in step.message
    with pytest.raises(pravegagen.BadArgument, match="returned NoneType"):
        pravegagen.Loop(lambda _: None, pytest.fail).step(STACK)


def test_supplies_the_time_unless_the_caller_does():
    loop = pravegagen.Loop(Cluster().read, pytest.fail)
    assert "lastTransitionTime" in str(loop.preview(STACK, namespace="default").statuses)
    assert "2020-01-02T03:04:05Z" in str(loop.preview(STACK, namespace="default", now="2020-01-02T03:04:05Z").statuses)


def test_applies_an_overlay_function_without_a_file():
    def add_label(objects, files):
        assert files == []
        objects["bookie"]["statefulSet"]["metadata"]["labels"]["team"] = "streams"
        return objects

    cluster = Cluster()
    assert run(pravegagen.Loop(cluster.read, cluster.write), cluster, STACK, overlays=add_label).state == "done"
    assert [one["metadata"]["name"] for one in cluster.all("StatefulSet") if "team" in one["metadata"]["labels"]] == ["bookkeeper-bookie"]
