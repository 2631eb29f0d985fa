"""Tests that the golden inputs produce the same objects through Jsonnet as without it, and that the sizes of jsonnet-lib are valid."""
import json
import pathlib
import subprocess

import pytest
import yaml
from sampling import share

ROOT = pathlib.Path(__file__).resolve().parents[3]
LIBRARY = ROOT / "jsonnet-lib"
MOST = 20  # inputs of one program, since most of a run's time is Jsonnet's start

SIZES = """\
local pravega = import 'pravega.libsonnet';
local size = pravega.sizes['%s'];
pravega.list([pravega.zookeeper.new('zk') + size.zookeeper, pravega.bookkeeper.new('bk') + size.bookkeeper,
              pravega.cluster.new('pv') + size.cluster])
"""


def run(command, **more):
    return subprocess.run([str(word) for word in command], capture_output=True, check=False, **more)


def identity(thing):
    return thing["kind"], thing["metadata"].get("namespace", ""), thing["metadata"]["name"]


class Case:
    def __init__(self, folder, number):
        self.name = f"{folder.parent.name}/{folder.name}"
        self.number = number
        options = folder / "options"
        self.words = options.read_text(encoding="utf-8").split() if options.exists() else []
        self.files = sorted(f for f in folder.iterdir() if f.name == "input.yaml" or f.name.startswith("input-"))
        self.expected = (folder / "expected.yaml").read_bytes()
        self.is_one_file = len(self.files) == 1 and not any(word.startswith("--set") for word in self.words)
        self.objects = []


@pytest.fixture(scope="module")
def cases(pravegagen, pytestconfig):
    folders = sorted(path.parent for path in ROOT.glob("golden/*/*/expected.yaml"))
    found = [Case(folder, number) for number, folder in enumerate(folders)]
    found = [case for case in found if not any(word.startswith("--command=") for word in case.words)]
    assert sum(case.is_one_file for case in found) >= 40
    found = share(pytestconfig, found)
    for case in found:
        case.objects = json.loads(run([pravegagen, "render", *case.words, "-o", "json", *case.files]).stdout)
    return found


def test_overlay_that_changes_nothing(pravegagen, cases, tmp_path):
    (tmp_path / "same.jsonnet").write_text("function(objects) objects\n")
    for case in cases:
        done = run([pravegagen, "render", *case.words, "--overlay", tmp_path / "same.jsonnet", *case.files])
        assert (done.returncode, done.stdout) == (0, case.expected), f"{case.name}: {done.stderr.decode()[-2000:]}"


def check_lists(cases, value_of, command, directory):
    """Evaluates one program for several cases at a time. value_of(case) is a Jsonnet expression for the map of its objects."""
    for start in range(0, len(cases), MOST):
        batch = cases[start : start + MOST]
        members = "".join(f"  '{case.number}': pravega.list({value_of(case)}).items,\n" for case in batch)
        (directory / "program.jsonnet").write_text("local pravega = import 'pravega.libsonnet';\n{\n" + members + "}\n")
        done = run([*command, directory / "program.jsonnet"])
        assert done.returncode == 0, done.stderr.decode()[-2000:]
        lists = json.loads(done.stdout)
        for case in batch:
            actual = lists[str(case.number)]
            assert sorted(actual, key=identity) == sorted(case.objects, key=identity), case.name
            assert [one["kind"] for one in actual] == [one["kind"] for one in case.objects], case.name


def test_render_in_a_program(pravegagen, cases, tmp_path):
    """Options apply to a whole program, so the cases are grouped by their options."""
    groups = {}
    for case in cases:
        if case.is_one_file:
            (tmp_path / f"{case.number}.yaml").write_bytes(case.files[0].read_bytes())
            groups.setdefault(tuple(case.words), []).append(case)
    for words, group in groups.items():
        check_lists(group, lambda case: f"pravega.render(importstr '{case.number}.yaml')", [pravegagen, "jsonnet", *words], tmp_path)


def test_map_in_the_jsonnet_command(pravegagen, cases, tmp_path):
    for case in cases:
        (tmp_path / f"{case.number}.json").write_bytes(run([pravegagen, "render", *case.words, "-o", "map", *case.files]).stdout)
    check_lists(cases, lambda case: f"import '{case.number}.json'", ["jsonnet", "-J", LIBRARY], tmp_path)


@pytest.mark.parametrize("size", ["small", "medium", "large"])
def test_size_has_no_diagnostics(pravegagen, size, tmp_path):
    (tmp_path / "size.jsonnet").write_text(SIZES % size)
    resources = run([pravegagen, "jsonnet", tmp_path / "size.jsonnet"])
    assert resources.returncode == 0, resources.stderr
    assert json.loads(run([pravegagen, "validate", "-o", "json"], input=resources.stdout).stdout)["diagnostics"] == []


def evaluate(pravegagen, expression):
    done = run([pravegagen, "jsonnet", "-"], input=f"local p = import 'pravega.libsonnet'; {expression}", text=True)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout), done.stderr


@pytest.mark.parametrize(("size", "zones"), [("laptop", ""), ("small", ""), ("production", ""), ("small", "a,b,c"), ("production", "a,b,c,d")])
def test_init_equals_the_command(pravegagen, size, zones):
    wanted = list(yaml.safe_load_all(run([pravegagen, "init", f"--size={size}", *([f"--zones={zones}"] if zones else [])]).stdout))
    del wanted[-1]["spec"]["pravega"]["longtermStorage"]
    if size == "production":  # The function has no default namespace and no example team.
        del wanted[0]["spec"]["namespace"], wanted[-1]["spec"]["scopes"], wanted[-1]["spec"]["authentication"]["users"][1:]
    actual, _ = evaluate(pravegagen, f"""local s = p.init('{size}', {zones.split(",") if zones else []});
        [p.config.new('pravegagen') + s.config, p.zookeeper.new('zookeeper') + s.zookeeper, p.bookkeeper.new('bookkeeper') + s.bookkeeper,
         p.cluster.new('pravega') + s.cluster]""")
    assert actual == wanted


def test_immutable_options_survive_or_cause_a_warning(pravegagen):
    def options(size, function):
        cluster, errors = evaluate(pravegagen, f"p.cluster.new('pv') + {size}.cluster + p.cluster.{function}({{ a: 'b' }})")
        return cluster["spec"]["pravega"]["options"], errors

    assert options("p.init('small')", "withOptions") == options("p.init('small')", "withOptionsMixin")
    assert options("p.sizes.medium", "withOptionsMixin")[1] == ""
    replaced, errors = options("p.sizes.medium", "withOptions")
    assert replaced == {"a": "b"}
    assert errors.count("pravegaservice.container.count") == 1


def test_list_skips_null(pravegagen):
    listed, _ = evaluate(pravegagen, "p.list(p.render([p.zookeeper.new('zk')]) + { zookeeper: null, longTermStorage: null, clusters: null })")
    assert listed["items"] == []


def test_readme(pravegagen):
    example = (LIBRARY / "README.md").read_text().split("```jsonnet\n")[1].split("```")[0]
    resources = run(["jsonnet", "-J", LIBRARY, "-"], input=example.encode())
    assert run([pravegagen, "validate", "--strict"], input=resources.stdout).returncode == 0
