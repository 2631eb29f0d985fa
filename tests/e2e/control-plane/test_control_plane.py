"""Tests the rendered manifests, the plans and the guard on a real control plane with simulated pods. See README.md."""
import pytest
from suite import (
    adoption,
    applying,
    batch,
    behaviour,
    cases,
    definitions,
    existing_volumes,
    foreign_fields,
    foreign_objects,
    guard,
    guard_changes,
    guard_clients,
    interference,
    interrupted,
    newest_controller,
    planning,
    pod_values,
    prove,
    random_stacks,
    schemas,
    single_edits,
    stack,
)
from suite.plane import Plane, binaries
from suite.report import Report
from suite.small_cluster import SmallCluster

REFERENCE = cases.HERE / "reference"


@pytest.fixture
def thorough(pytestconfig):
    return pytestconfig.getoption("thorough")


def test_batch(start_plane, pravegagen, thorough, tmp_path):
    recorded = cases.parity(cases.ROOT / "tests/parity/cases", pravegagen)
    golden = cases.goldens(cases.ROOT / "golden", pravegagen) + cases.gallery(cases.ROOT / "examples/gallery", pravegagen)
    plane = start_plane(api_only=True)
    with Report() as report:
        batch.run(plane, report, recorded, "operator", tmp_path, "abcd", thorough, pravegagen)
        batch.run(plane, report, golden, "golden", tmp_path, "efgh", thorough, pravegagen)
        if thorough:
            (tmp_path / "schemas").mkdir()
            schemas.run(report, [case for case in recorded + golden if case.text is not None], tmp_path / "schemas")


def test_definitions(start_plane, pravegagen, thorough, tmp_path):
    plane = start_plane(api_only=True)
    with Report() as report:
        full = definitions.run(plane, report, pravegagen, tmp_path, thorough)
        single_edits.run(plane, report, pravegagen, tmp_path, full)
        pod_values.run(plane, report, pravegagen)


def test_gallery_resources(start_plane):
    """Users of the operator give the files of the gallery to kubectl."""
    plane = start_plane(api_only=True)
    for command in (["create", "-f", cases.ROOT / "operator/chart/crds"], ["create", "namespace", "streams"],
                    ["wait", "--for=condition=Established", "--timeout=2m", "crd", "--all"],
                    ["create", "--dry-run=server", "-f", cases.ROOT / "examples/gallery"]):
        done = plane.kubectl(*command)
        assert done.returncode == 0, done.stderr


def test_random_stacks(start_plane, pravegagen, built, pytestconfig, tmp_path):
    with Report() as report:
        random_stacks.run(start_plane(api_only=True), report, pravegagen, built("tests/random_resources"), 150, pytestconfig.getoption("seed"), tmp_path)


def test_behaviour(start_plane, pravegagen):
    with Report() as report:
        behaviour.run(start_plane(lease=20), report, stack.Rendered(pravegagen, REFERENCE / "input.yaml"), REFERENCE)


def test_checks_detect_faults(start_plane):
    with Report() as report:
        prove.run(start_plane(lease=20), report, lambda change: stack.Reference(REFERENCE / "hardened.yaml", change), REFERENCE)


def test_plans(start_plane, pravegagen, thorough, tmp_path):
    # Old and new bookies run side by side, so this test needs twelve nodes.
    with Report() as report:
        planning.run(start_plane(with_guard=True, lease=20, nodes=12), report, pravegagen, tmp_path, thorough)


def test_killed_scripts(start_plane, pravegagen, thorough, tmp_path):
    with Report() as report:
        interrupted.run(start_plane(with_guard=True, lease=20, nodes=8), report, pravegagen, tmp_path, thorough)


def test_adoption(start_plane, pravegagen, tmp_path):
    with Report() as report:
        adoption.run(start_plane(with_guard=True, lease=20), report, pravegagen, tmp_path)


def test_killed_apply(start_plane, pravegagen, tmp_path):
    with Report() as report:
        applying.run(start_plane(with_guard=True, nodes=8), report, pravegagen, tmp_path)


def test_guard(start_plane, pravegagen, tmp_path):
    with Report() as report:
        plane = start_plane()
        guard.run(plane, report, pravegagen, tmp_path)
        guard_clients.run(plane, report, pravegagen, tmp_path)
        guard_changes.run(start_plane(api_only=True), report, pravegagen)


def named(scenarios):
    """Maps the name of each case to its scenario and its executor."""
    return {f"{check.__name__.replace('_', '-')}-{executor}": (check, executor) for check, executors in scenarios.items() for executor in executors}


class Scenarios:
    """Each scenario runs in its own namespace of one control plane."""

    nodes, workers, kind, api_server_flags = 4, 6, SmallCluster, foreign_fields.API_SERVER_FLAGS

    def pytest_generate_tests(self, metafunc):
        metafunc.parametrize("name", self.scenarios)

    @pytest.fixture(scope="class")
    def results(self, start_plane, concurrently, pravegagen, tmp_path_factory):
        plane, directory = Plane(binaries(), nodes=self.nodes), tmp_path_factory.mktemp("scenarios")
        plane.env["PLANE_APISERVER_ARGS"] = self.api_server_flags
        start_plane(plane, with_guard=True)

        def run(name):
            check, executor = self.scenarios[name]
            return interference.failures_of(check, self.kind(planning.Cluster(plane, pravegagen, name, directory), executor))

        return concurrently(run, self.workers)

    def test_scenario(self, name, results):
        if failures := results[name].result():
            pytest.fail("\n".join([f"Expected: {self.scenarios[name][0].__doc__}", *failures]), pytrace=False)


class TestInterference(Scenarios):
    nodes, workers, kind, api_server_flags = 9, 1, interference.Scenario, ""
    scenarios = named(dict.fromkeys(interference.SCENARIOS, interference.UPDATE))


class TestNewestController(Scenarios):
    scenarios = named(newest_controller.SCENARIOS)

    @pytest.fixture(scope="class")
    def results(self, start_plane, concurrently, pravegagen, tmp_path_factory):
        plane, directory = start_plane(newest_controller.plane_without_controller(), with_guard=True), tmp_path_factory.mktemp("scenarios")

        def run(name):
            check, executor = self.scenarios[name]
            return interference.failures_of(check, interference.Scenario(planning.Cluster(plane, pravegagen, name, directory), executor))

        with newest_controller.controller(plane, directory):
            yield concurrently(run, 3)


class TestOwnership(Scenarios):
    scenarios = named(foreign_objects.SCENARIOS | foreign_fields.SCENARIOS)


class TestExistingVolumes(Scenarios):
    scenarios = named(existing_volumes.SCENARIOS)
