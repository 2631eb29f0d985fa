"""Tests `render --fleet`: in the Jobs of examples/fleet-job.yaml, on a terminal, after a kill, and after each kind of change."""
import itertools
import os
import pathlib
import pty
import resource
import shutil
import signal
import subprocess

import pytest
import yaml

ROOT = pathlib.Path(__file__).resolve().parents[3]
SPECS = 40


def tree(folder):
    return {str(p.relative_to(folder)): p.read_bytes() for p in sorted(folder.rglob("*")) if p.is_file()}


def render(tool, specs, out, *options, env=None):
    return subprocess.run([tool, "render", f"--fleet={specs}", f"--out={out}", *options], env=env, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def specs(tmp_path_factory):
    directory = tmp_path_factory.mktemp("fleet") / "specs"
    subprocess.run([ROOT / "bench" / "fleet-specs", directory, str(SPECS)], check=True)
    return directory


@pytest.fixture(scope="module")
def wanted(pravegagen, specs):
    """The files that one thread writes."""
    done = render(pravegagen, specs, specs.with_name("one"), "--jobs=1")
    assert done.returncode == 0 and not done.stdout, done
    files = tree(specs.with_name("one"))
    assert len(files) == 2 * SPECS
    return files


def test_by_jobs(pravegagen, specs, wanted, tmp_path):
    """Every pod of the Jobs, with their volumes at other places: the same files as one run makes."""
    out = tmp_path / "by-jobs"
    for job in yaml.safe_load_all((ROOT / "examples" / "fleet-job.yaml").read_text()):
        container = job["spec"]["template"]["spec"]["containers"][0]
        assert {m["mountPath"] for m in container["volumeMounts"]} == {"/specs", "/manifests"}
        command = [w.replace("/specs", str(specs)).replace("/manifests", str(out)) for w in container["command"]]
        command[0] = pravegagen
        for index in range(job["spec"].get("completions", 1)):
            env = dict(os.environ)
            if job["spec"].get("completionMode") == "Indexed":
                env["JOB_COMPLETION_INDEX"] = str(index)
            subprocess.run(command, env=env, check=True, stderr=subprocess.PIPE)
    assert tree(out) == wanted, "the Jobs do not make what one run makes"


def test_on_a_terminal(pravegagen, specs, wanted, tmp_path):
    """There is a bar, it is gone in the end, and standard output stays empty."""
    ours, theirs = pty.openpty()
    out = tmp_path / "terminal"
    done = subprocess.run([pravegagen, "render", f"--fleet={specs}", f"--out={out}"], stdout=subprocess.PIPE, stderr=theirs, check=True)
    os.close(theirs)
    said = b""
    while True:
        try:
            part = os.read(ours, 65536)
        except OSError:  # what Linux says when the other end is closed
            break
        if not part:
            break
        said += part
    assert b"] 1 of 40" in said, said
    assert b"\r\x1b[Kpravegagen: 40 deployments: 40 written" in said, said
    assert done.stdout == b""
    assert tree(out) == wanted


def test_killed(pravegagen, specs, wanted, tmp_path, built):
    """The command is killed before its first rename, then before its second, and so on, until it has replaced several deployments."""
    start, out = tmp_path / "start", tmp_path / "killed"
    assert render(pravegagen, specs, start, "--set=ZookeeperCluster.spec.replicas=5").returncode == 0
    before = tree(start)
    manifests = [name for name in before if name.endswith("/manifests.yaml")]
    env = {**os.environ, "LD_PRELOAD": str(built("tests/cli/fleet/libkill_at_rename.so")), "ASAN_OPTIONS": "verify_asan_link_order=0"}
    for count in itertools.count(1):
        shutil.rmtree(out, ignore_errors=True)
        shutil.copytree(start, out)
        assert render(pravegagen, specs, out, "--jobs=1", env={**env, "KILL_AT_RENAME": str(count)}).returncode == -signal.SIGKILL
        now = tree(out)
        assert [name for name in manifests if now.get(name) not in (before[name], wanted[name])] == []
        assert render(pravegagen, specs, out).returncode == 0
        assert tree(out) == wanted
        if sum(now[name] != before[name] for name in manifests) >= 3:
            break


def test_every_change_is_rendered(pravegagen, tmp_path):
    """Whatever changes the bytes makes a program be rendered anew, to what `render` makes with the same options."""
    specs = tmp_path / "sensitive" / "specs"
    out = tmp_path / "sensitive" / "out"
    (specs / "zk").mkdir(parents=True)
    program = "apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: zk}\n"
    (specs / "zk" / "zk.yaml").write_text(program)
    files = tmp_path / "sensitive"
    config = "apiVersion: pravegagen.io/v1alpha1\nkind: RenderConfig\nspec: {%s}\n"
    label = "{ zookeeper+: { statefulSet+: { metadata+: { labels+: { team: '%s' } } } } }"
    told = []

    def check(what, *options, **variables):
        env = {**os.environ, **variables}
        for outcome in ("1 written, 0 unchanged", "0 written, 1 unchanged"):
            done = subprocess.run([pravegagen, "render", f"--fleet={specs}", f"--out={out}", *options], env=env, capture_output=True,
                                  text=True, check=False)
            assert done.returncode == 0 and outcome in done.stderr, (what, outcome, done.stderr)
        one = subprocess.run([pravegagen, "render", *options, specs / "zk"], env=env, capture_output=True, check=True).stdout
        assert one == (out / "zk" / "manifests.yaml").read_bytes(), what
        assert one not in told, f"{what} changes nothing, so this proves nothing"
        told.append(one)

    def changed(path, *texts):
        for text in texts:
            path.write_text(text)
            yield f"{path.name}: {text}"

    check("nothing")
    for option in ("--mode=operator", "--namespace=a", "--set=ZookeeperCluster.spec.replicas=5", "--for=argocd",
                   "--owner-uid=9a3c5f0e-7b1d-4c55-8a0f-3a2b1c0d9e8f"):
        check(option, option)
    for what in changed(files / "lock", *("zookeeper:3.9.6 sha256:" + 64 * digit for digit in "12")):
        check(what, f"--image-lock={files}/lock")
    for what in changed(files / "config.yaml", config % "commonLabels: {team: a}", config % "commonLabels: {team: b}"):
        check(what, f"--config={files}/config.yaml")
    for variables in ({"ARGOCD_APP_NAMESPACE": "b"},
                      {"ARGOCD_APP_PARAMETERS": '[{"name":"settings","map":{"ZookeeperCluster.spec.replicas":"7"}}]'}):
        check(variables, "--argocd", **variables)
    for parameters in ("null", "[]", '[{"name":"settings","map":{}}]'):
        done = subprocess.run([pravegagen, "render", "--argocd", specs / "zk"], env={**os.environ, "ARGOCD_APP_PARAMETERS": parameters},
                              capture_output=True, check=False)
        assert done.returncode == 0 and done.stdout in told, (parameters, done.stderr)
    # The version changes no bytes, and what they need.
    for option, variables in (("--kube-version=1.26", {}), ("--argocd", {"KUBE_VERSION": "1.26"})):
        done = subprocess.run([pravegagen, "render", f"--fleet={specs}", f"--out={out}", option], env={**os.environ, **variables},
                              capture_output=True, text=True, check=False)
        assert done.returncode == 3 and "1 failed" in done.stderr, (option, done.stderr)

    library = files / "library"
    library.mkdir()
    for what in changed(files / "overlay.jsonnet", label % "red", label % "blue", "import 'team'"):
        if "import" in what:
            (library / "team").write_text(label % "green")
        check(what, f"--overlay={files}/overlay.jsonnet", f"--jpath={library}")
    for what in changed(library / "team", label % "white"):
        check(what, f"--overlay={files}/overlay.jsonnet", f"--jpath={library}")
    for what in changed(files / "team", label % "black"):  # found before the other
        check(what, f"--overlay={files}/overlay.jsonnet", f"--jpath={library}")
    (specs / "zk" / "config.yaml").write_text(config % "overlays: [own.jsonnet]")
    for what in changed(specs / "zk" / "own.jsonnet", label % "one", "import 'own.libsonnet'"):
        (specs / "zk" / "own.libsonnet").write_text(label % "two")
        check(what)
    for what in changed(specs / "zk" / "own.libsonnet", label % "three"):
        check(what)


def test_overlays_in_threads(pravegagen, tmp_path):
    """The process that evaluates an overlay inherits nothing from the worker threads.

    Their stacks are made so large here that together they exceed its memory limit. Each input set must also get its own answer.
    """
    specs, out = tmp_path / "threads" / "specs", tmp_path / "threads" / "out"
    names = [f"zk{number}" for number in range(12)]
    for name in names:
        (specs / name).mkdir(parents=True)
        (specs / name / "zk.yaml").write_text(
            f"apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {{name: {name}}}\n---\n"
            "apiVersion: pravegagen.io/v1alpha1\nkind: RenderConfig\nspec: {overlays: [own.jsonnet]}\n")
        (specs / name / "own.jsonnet").write_text(
            "{ zookeeper+: { statefulSet+: { metadata+: { labels+: { team: 'of-" + name + "' } } } } }")
    # This overlay needs more memory than a thread has already reserved.
    large = specs / names[0] / "own.jsonnet"
    large.write_text("local text(n) = if n == 0 then 'x' else (local half = text(n - 1); half + half);\n"
                     "assert std.length(text(24)) > 0;\n" + large.read_text())
    broken = names.pop()
    (specs / broken / "own.jsonnet").write_text("error 'broken on purpose'")

    def large_stacks():
        hard = resource.getrlimit(resource.RLIMIT_STACK)[1]
        resource.setrlimit(resource.RLIMIT_STACK, (400 << 20 if hard == resource.RLIM_INFINITY else hard, hard))

    done = subprocess.run([pravegagen, "render", f"--fleet={specs}", f"--out={out}", "--jobs=8"], preexec_fn=large_stacks,
                          capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 3 and "11 written" in done.stderr and "broken on purpose" in done.stderr, done.stderr
    for name in names:
        assert f"team: of-{name}\n" in (out / name / "manifests.yaml").read_text(), name


def test_written_by_another_build(pravegagen, tmp_path):
    """released/out was written by an earlier build with the same version string. Its record is read, but is never a cache hit."""
    fleet = shutil.copytree(pathlib.Path(__file__).with_name("released"), tmp_path / "released")
    specs, out = fleet / "specs", fleet / "out"
    recorded = tree(out)
    text = (specs / "zk.yaml").read_text()

    # While zk is invalid, the recorded claim still reserves its name.
    (specs / "zk.yaml").write_text(text + "spec: {replicas: three}\n")
    (specs / "twin.yaml").write_text(text)
    done = render(pravegagen, specs, out, "--mode=operator")
    assert done.returncode == 3 and "2 failed" in done.stderr and tree(out) == recorded, done.stderr

    (specs / "zk.yaml").write_text(text)
    (specs / "twin.yaml").unlink()
    for outcome in ("1 written, 0 unchanged", "0 written, 1 unchanged"):
        done = render(pravegagen, specs, out, "--mode=operator")
        assert done.returncode == 0 and outcome in done.stderr, (outcome, done.stderr)
    current = subprocess.run([pravegagen, "render", "--mode=operator", specs / "zk.yaml"], capture_output=True, check=True).stdout
    assert (out / "zk" / "manifests.yaml").read_bytes() == current
