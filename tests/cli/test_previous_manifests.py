"""--old accepts previously rendered manifests. verdicts/run.py compares their findings with those of the previous input."""
import json
import pathlib
import shutil
import subprocess

import pytest
import yaml

ROOT = pathlib.Path(__file__).parents[2]
GALLERY = sorted((ROOT / "examples/gallery").glob("*.yaml"))
# The zones restart together. The segment stores do not wait for the bookies, nor the controllers for the segment stores.
RELEASE_CHANGE = ["PVG1912", "PVG1919", "PVG1919", "PVG1926", "PVG1926", "PVG1926"]


@pytest.fixture
def run(pravegagen, tmp_path, monkeypatch):
    def call(*words, code=0):
        result = subprocess.run([pravegagen, *words], capture_output=True, text=True, check=False)
        assert result.returncode == code, result.stderr
        return result

    monkeypatch.chdir(tmp_path)
    write("cluster.yaml", call("init", "--size=production", "--zones=a,b,c").stdout)
    return call


def write(name, text):
    path = pathlib.Path(name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def as_earlier_release(manifests):
    """Changes the scripts of every workload, as a release with other scripts would."""
    objects = list(yaml.safe_load_all(manifests))
    for item in objects:
        if item["kind"] in ("StatefulSet", "Deployment"):
            item["spec"]["template"]["spec"]["containers"][0].setdefault("lifecycle", {})["postStart"] = {"exec": {"command": ["true"]}}
    return yaml.safe_dump_all(objects)


def findings(run, *words, code=0):
    diagnostics = json.loads(run("validate", "-o", "json", *words, code=code).stdout)["diagnostics"]
    return sorted(one["code"] for one in diagnostics if one["code"].startswith("PVG19"))


@pytest.mark.parametrize("path", GALLERY, ids=lambda path: path.stem)
def test_current_manifests_have_no_findings(run, path):
    write("old.yaml", run("render", path).stdout)
    for old in (["--old=old.yaml"], ["--old=old.yaml", "--old", path]):
        assert findings(run, *old, path) == []
        assert run("diff", *old, path).stdout == ""
        assert run("plan", *old, path).stdout == "No changes are needed.\n"


@pytest.mark.parametrize("form", ["yaml", "json", "list", "ndjson", "map", "dir=old"])
def test_every_output_format(run, form):
    result = run("render", "-o", form, "--set=BookkeeperCluster.spec.options.flushInterval=\"1234\"", "cluster.yaml")
    if form == "dir=old":
        write("old/kustomization.yaml", "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n")
    else:
        write("old", result.stdout)
    assert findings(run, "--old=old", "cluster.yaml") == ["PVG1912", "PVG1926"]


@pytest.mark.parametrize("more", [[], ["--old=cluster.yaml"]])
def test_a_new_release_restarts_all_zones(run, more):
    write("old.yaml", as_earlier_release(run("render", "--for=flux", "cluster.yaml").stdout))
    words = ["--for=flux", "--old=old.yaml", *more, "cluster.yaml"]
    assert findings(run, *words) == RELEASE_CHANGE
    assert "StatefulSet/bookkeeper-bookie-c" in run("validate", "--strict", *words, code=3).stderr
    assert "postStart" in run("diff", *words, code=1).stdout
    assert run("plan", *words).stdout.count("[rolling update") >= 6


def test_only_manifests_report_the_restarts_of_an_edit(run):
    write("old.yaml", run("render", "cluster.yaml").stdout)
    edit = ["--set=ZookeeperCluster.spec.config.snapCount=12345", "cluster.yaml"]
    assert findings(run, "--old=old.yaml", *edit) == ["PVG1926"]
    assert findings(run, "--old=old.yaml", "--old=cluster.yaml", *edit) == []


def test_input_and_manifests_in_one_file(run):
    write("old.yaml", pathlib.Path("cluster.yaml").read_text() + "---\n" + as_earlier_release(run("render", "cluster.yaml").stdout))
    assert findings(run, "--old=old.yaml", "cluster.yaml") == RELEASE_CHANGE


def test_manifests_count_if_their_input_is_invalid(run):
    write("old/manifests.yaml", as_earlier_release(run("render", "cluster.yaml").stdout))
    write("old/input.yaml", "apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: zookeeper}\nspec: {replicas: x}\n")
    assert findings(run, "--old=old", "cluster.yaml") == RELEASE_CHANGE


def test_other_objects_are_not_removed(run):
    write("old/manifests.yaml", run("render", "cluster.yaml").stdout)
    write("old/own.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: own}\n---\napiVersion: v1\nkind: Secret\nmetadata: {name: own}\n")
    assert run("plan", "--old=old", "cluster.yaml").stdout == "No changes are needed.\n"


@pytest.mark.parametrize("mode", ["hardened", "operator"])
def test_a_missing_cluster_is_reported_and_not_deleted(run, mode):
    ensembles = [f"apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {{name: {name}}}\n" for name in "ab"]
    write("both.yaml", "---\n".join(ensembles))
    write("one.yaml", ensembles[0])
    write("old.yaml", run("render", "--mode", mode, "both.yaml").stdout)
    assert findings(run, "--mode", mode, "--old=old.yaml", "one.yaml") == ["PVG1906"]
    assert json.loads(run("plan", "-o", "json", "--mode", mode, "--old=old.yaml", "one.yaml").stdout)["stages"] == []


def test_flags_that_change_the_input(run):
    write("matrix.yaml", "apiVersion: pravegagen.io/v1alpha1\nkind: RenderMatrix\nspec:\n  environments:\n"
          "  - {name: large, settings: [BookkeeperCluster.spec.replicas=9]}\n")
    words = ["--environment=large", "--namespace=streams", "cluster.yaml", "matrix.yaml"]
    write("old.yaml", run("render", *words).stdout)
    assert findings(run, "--old=old.yaml", *words) == []


@pytest.mark.parametrize("damage", ["---\n{", "---\napiVersion: v1\nkind: Service\n", "---\njust: text\n", "---\n- 1\n"])
def test_damaged_manifests(run, damage):
    write("old.yaml", run("render", "cluster.yaml").stdout + damage)
    assert findings(run, "--old=old.yaml", "cluster.yaml", code=3) == ["PVG1909"]
    assert findings(run, "--strict", "--old=old.yaml", "--accept=PVG1909", "cluster.yaml") == []
    assert run("plan", "--old=old.yaml", "cluster.yaml", code=3).stdout == ""


@pytest.mark.parametrize("form", ["chart", "kustomize"])
def test_a_bundle_must_be_built_first(run, form):
    run("render", "-o", f"{form}=old", "cluster.yaml")
    assert "`helm template` or `kustomize build`" in run("validate", "--strict", "--old=old", "cluster.yaml", code=3).stderr


@pytest.mark.parametrize("old", [["--old=rendered"], ["--old=before", "--old=rendered"]])
def test_fleet(run, old):
    for name in ("a", "b"):
        write(f"fleet/{name}.yaml", f"apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {{name: {name}}}\n")
    shutil.copytree("fleet", "before")
    run("render", "--fleet=fleet", "--out=rendered")
    assert run("validate", "--fleet=fleet", *old).stderr == "pravegagen: 2 deployments, 2 unchanged\n"
    write("rendered/b/manifests.yaml", as_earlier_release(pathlib.Path("rendered/b/manifests.yaml").read_text()))
    report = run("validate", "--strict", "--fleet=fleet", *old, code=3).stderr
    assert "PVG1926" in report
    assert "2 deployments, 1 unchanged" in report
    pathlib.Path("fleet/b.yaml").rename("fleet/c.yaml")
    assert "== c (new, compared with b)" in run("validate", "--fleet=fleet", *old).stderr


def test_previous_fleet_with_errors_fails(run):
    write("fleet/a.yaml", "apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: a}\n")
    shutil.copytree("fleet", "before")
    shutil.copy("before/a.yaml", "before/a.yml")
    assert "PVG1909" in run("validate", "--fleet=fleet", "--old=before", code=3).stderr
    run("validate", "--fleet=fleet", "--old=before", "--accept=PVG1909")


MOVE = ["--set=PravegaCluster.spec.pravega.longtermStorage.s3.bucket=other", "s3.yaml"]
PARTS = {
    "workloads": lambda item: item["kind"] in ("StatefulSet", "Deployment"),
    "no StatefulSets": lambda item: item["kind"] != "StatefulSet",
    "no segment stores": lambda item: "segment" not in item["metadata"]["name"],
}


@pytest.fixture
def manifests(run):
    write("s3.yaml", run("init", "--size=small", "--storage=s3").stdout.replace("example-streams", "acme"))
    return run("render", "s3.yaml").stdout


def write_part(name, manifests, is_kept):
    write(name, yaml.safe_dump_all(filter(is_kept, yaml.safe_load_all(manifests))))


@pytest.mark.parametrize("part", PARTS)
def test_incomplete_manifests_keep_the_findings_of_the_input(run, manifests, part):
    write_part("part.yaml", manifests, PARTS[part])
    old = ["--old=s3.yaml", "--old=part.yaml"]
    assert findings(run, *old, "s3.yaml") == []
    assert findings(run, *old, *MOVE, code=3) == ["PVG1907"]
    assert "PVG1907" in run("plan", *old, *MOVE, code=1).stdout


@pytest.mark.parametrize("part", PARTS)
def test_incomplete_manifests_fail_without_the_input(run, manifests, part):
    write_part("part.yaml", manifests, PARTS[part])
    assert "PVG1909" in findings(run, "--old=part.yaml", *MOVE, code=3)
    assert "--accept PVG1909=PravegaCluster/pravega" in run("plan", "--old=part.yaml", *MOVE, code=1).stdout


def test_a_checksum_replaces_a_missing_config_map(run, manifests):
    write_part("part.yaml", manifests, PARTS["workloads"])
    assert findings(run, "--old=part.yaml", "s3.yaml") == []
    assert "PVG1909" not in findings(run, "--old=part.yaml", "--accept=PVG1909=PravegaCluster/pravega", *MOVE)


@pytest.mark.usefixtures("manifests")
def test_manifests_that_already_have_the_change(run):
    write("new.yaml", run("render", *MOVE).stdout)
    assert findings(run, "--old=s3.yaml", "--old=new.yaml", *MOVE, code=3) == ["PVG1907"]


def test_a_plan_decommissions_bookies_that_the_manifests_omit(run):
    write_part("part.yaml", run("render", "cluster.yaml").stdout, lambda item: item["metadata"]["name"] != "bookkeeper-bookie-c")
    larger = ["--old=cluster.yaml", "--old-set=BookkeeperCluster.spec.replicas=9", "cluster.yaml"]
    assert "Decommission bookie bookkeeper-bookie-c-2" in run("plan", "--old=part.yaml", *larger).stdout


def test_damaged_manifests_keep_the_findings_of_the_input(run, manifests):
    write("conflict.yaml", "<<<<<<< HEAD\n" + manifests)
    old = ["--old=s3.yaml", "--old=conflict.yaml"]
    assert findings(run, *old, *MOVE, code=3) == ["PVG1907", "PVG1909"]
    assert findings(run, *old, "--accept=PVG1909", *MOVE, code=3) == ["PVG1907"]


def test_a_kustomization_needs_no_kind(run, manifests):
    write("old/manifests.yaml", manifests)
    write("old/kustomization.yaml", "resources: [manifests.yaml]\n")
    assert findings(run, "--old=s3.yaml", "--old=old", *MOVE, code=3) == ["PVG1907"]


def test_an_invalid_input_needs_the_manifests_of_every_cluster(run, manifests):
    write_part("part.yaml", manifests, lambda item: item["metadata"]["name"].startswith("zookeeper"))
    write("old.yaml", pathlib.Path("s3.yaml").read_text().replace("bucket: acme", "bucket: [acme]"))
    assert findings(run, "--old=old.yaml", "--old=part.yaml", *MOVE, code=3) == ["PVG1909"]


@pytest.mark.usefixtures("manifests")
@pytest.mark.parametrize("damage", ["{", "apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nspec: 1\n"])
def test_a_repair_of_one_file_still_compares_the_others(run, damage):
    for item in yaml.safe_load_all(pathlib.Path("s3.yaml").read_text()):
        write(f"new/{item['kind']}.yaml", yaml.safe_dump(item))
    shutil.copytree("new", "old")
    write("old/ZookeeperCluster.yaml", damage)
    assert findings(run, "--old=old", "new", code=3) == ["PVG1909"]
    assert findings(run, "--old=old", "--accept=PVG1909", "new") == []
    assert findings(run, "--old=old", "--accept=PVG1909", MOVE[0], "new", code=3) == ["PVG1907"]


def test_an_empty_directory_is_no_previous_input(run):
    pathlib.Path("old").mkdir()
    assert findings(run, "--old=old", "cluster.yaml", code=3) == ["PVG1909"]


@pytest.mark.usefixtures("manifests")
def test_accept_does_not_cover_another_code(run):
    words = ["--old=s3.yaml", "--accept=PVG1903=StatefulSet/pravega-pravega-segment-store", *MOVE]
    assert findings(run, *words, code=3) == ["PVG1907"]
    assert "PVG1907" in run("plan", *words, code=1).stdout


@pytest.mark.usefixtures("manifests")
@pytest.mark.parametrize("key", ["PVG1906=ZookeeperCluster/other", "PVG1907=BookkeeperCluster/bookkeeper", "PVG1907=StatefulSet/bookkeeper-bookie"])
def test_accept_does_not_cover_another_resource(run, key):
    write("renamed.yaml", pathlib.Path("s3.yaml").read_text().replace("name: zookeeper", "name: other").replace("zookeeper-client", "other-client"))
    report = run("validate", "--old=s3.yaml", f"--accept={key}", "renamed.yaml", code=3).stderr
    assert "--accept PVG1907=PravegaCluster/pravega" in report
