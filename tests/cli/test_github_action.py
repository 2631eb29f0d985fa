"""On a pull request, the GitHub action compares the input with the target branch, and does not change the checkout."""
import os
import pathlib
import subprocess

import pytest

ACTION = pathlib.Path(__file__).parents[2] / "integrations/github/run"
CLUSTER = """apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: s}
spec:
  zookeeperUri: zk-client:2181
  bookkeeperUri: bk-bookie-headless:3181
  pravega: {longtermStorage: {s3: {bucket: streams, credentialsSecret: keys}}}
"""
ENSEMBLE = "apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: zk, namespace: s}\n"
MOVE_BUCKET = "sed -i s/streams/other/ clusters/pv.yaml"
REWRITE = "seq -f '# Comment %g' 200 >>clusters/pv.yaml"
SHALLOW = "git clone -q --depth=1 --no-tags file://$PWD/origin checkout"
FULL = "git clone -q file://$PWD/origin checkout"


class PullRequest:
    def __init__(self, directory, pravegagen):
        self.directory = directory
        self.environment = {"PATH": f"{pathlib.Path(pravegagen).parent}:{os.environ['PATH']}", "HOME": str(directory), "GITHUB_BASE_REF": "main"}
        (directory / "origin/clusters").mkdir(parents=True)
        (directory / "origin/clusters/pv.yaml").write_text(CLUSTER)
        (directory / "origin/clusters/zk.yaml").write_text(ENSEMBLE)
        self.shell("git config --global user.name tester; git config --global user.email tester@example.com; git init -q -b main origin")

    def shell(self, script):
        subprocess.run(["bash", "-ec", script], cwd=self.directory, env=self.environment, check=True)

    def open(self, change, base=":", clone=SHALLOW):
        commit = "git add -A; git commit -q --allow-empty -m change"
        self.shell(f"(cd origin; {base}; {commit}; {commit}; git checkout -qb change; {change}; {commit}); {clone}")

    def check(self, **inputs):
        result = subprocess.run([ACTION], cwd=self.directory / "checkout", env=self.environment | inputs, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True, check=False)
        return result.returncode, result.stdout

    def assert_fails(self, code, **inputs):
        status, output = self.check(**inputs)
        assert (status, code in output) == (3, True), output

    def assert_passes(self, **inputs):
        status, output = self.check(**inputs)
        assert (status, "PVG19" in output) == (0, False), output


@pytest.fixture
def pull(tmp_path, pravegagen):
    return PullRequest(tmp_path, pravegagen)


RENAMES = {
    "none": (":", {"FILES": "clusters"}),
    "directory": ("git mv clusters deploy", {"FILES": "deploy"}),
    "file": ("git mv clusters/pv.yaml prod.yaml", {"FILES": "prod.yaml"}),
    "one of two files": ("git mv clusters/pv.yaml clusters/prod.yaml", {"FILES": "clusters/zk.yaml clusters/prod.yaml"}),
    "directory with a rewritten file": (f"{REWRITE}; git mv clusters deploy", {"FILES": "deploy"}),
    "fleet": ("mkdir eu; git mv clusters eu/prod", {"FLEET": "eu/prod"}),
    "file in a fleet": ("git mv clusters/pv.yaml clusters/prod.yaml", {"FLEET": "clusters"}),
}


@pytest.mark.parametrize("rename", RENAMES)
def test_a_rename_does_not_hide_data_loss(pull, rename):
    script, inputs = RENAMES[rename]
    pull.open(f"{MOVE_BUCKET}; {script}")
    pull.assert_fails("PVG1907", **inputs)


@pytest.mark.parametrize("rename", RENAMES)
def test_a_rename_alone_passes(pull, rename):
    script, inputs = RENAMES[rename]
    pull.open(script)
    pull.assert_passes(**inputs)


@pytest.mark.parametrize("inputs", [{"FILES": "clusters"}, {"FLEET": "clusters"}])
def test_a_file_joins_an_existing_directory(pull, inputs):
    pull.open(f"git mv pv.yaml clusters; {MOVE_BUCKET}", base="mv clusters/pv.yaml .")
    pull.assert_fails("PVG1907", **inputs)


@pytest.mark.parametrize("files", ["prod.yaml", "prod.yaml clusters/zk.yaml"])
def test_an_undetected_rename_fails_until_it_is_accepted(pull, files):
    pull.open(f"{REWRITE}; git mv clusters/pv.yaml prod.yaml")
    pull.assert_fails("PVG1909", FILES=files)
    pull.assert_passes(FILES=files, OPTIONS="--accept PVG1909", OUTPUT="out")


@pytest.mark.parametrize("inputs", [{"FILES": "clusters"}, {"FLEET": "clusters"}])
def test_the_first_deployment_of_a_repository_passes(pull, inputs):
    pull.open("mv ../clusters .", base="mv clusters ..")
    pull.assert_passes(**inputs)


def test_an_unreadable_base_fails_until_it_is_accepted(pull):
    pull.open("sed -i '$d' clusters/pv.yaml; git rm -q clusters/blank.yaml", base="echo '{' >>clusters/pv.yaml; touch clusters/blank.yaml")
    pull.assert_fails("PVG1909", FILES="clusters")
    pull.assert_passes(FILES="clusters", OPTIONS="--accept=PVG1909", OUTPUT="out")


def test_only_an_unchanged_setting_applies_to_the_base(pull):
    setting = "PravegaCluster.spec.pravega.longtermStorage.s3.bucket="
    pull.open(":", base=f"mkdir .github; echo 'options: --set {setting}other' >.github/check.yml")
    pull.assert_passes(FILES="clusters", OPTIONS=f"--set {setting}other")
    pull.assert_fails("PVG1907", FILES="clusters", OPTIONS=f"--set={setting}oth")
    pull.assert_passes(FILES="clusters", OPTIONS=f"--set={setting}new --old-set {setting}new", OUTPUT="out")


def test_files_that_archives_omit_are_compared(pull):
    pull.open(MOVE_BUCKET, base="echo 'clusters export-ignore' >.gitattributes")
    pull.assert_fails("PVG1907", FILES="clusters")


@pytest.mark.parametrize("clone", [SHALLOW, FULL, f"{FULL} --single-branch", f"{FULL}; git -C checkout remote set-url origin missing"])
@pytest.mark.parametrize("base", ["", "main"])
def test_the_checkout_stays_as_it_was(pull, clone, base):
    def content():
        return {path: path.read_bytes() for path in (pull.directory / "checkout").rglob("*") if path.is_file()}

    pull.open(MOVE_BUCKET, clone=clone)
    before = content()
    pull.assert_fails("PVG1907", FILES="clusters", BASE=base)
    assert content() == before


def test_the_fetch_uses_the_settings_of_the_checkout(pull):
    ssh = """git -C checkout config core.sshCommand 'sh -c "eval \\\\$2" ssh'; git config --global ssh.variant simple"""
    pull.open(MOVE_BUCKET, clone=f"{SHALLOW}; {ssh}; git -C checkout remote set-url origin server.invalid:$PWD/origin")
    pull.assert_fails("PVG1907", FILES="clusters")
