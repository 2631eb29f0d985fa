"""Tests the behavior that only the portable command has, and streams that the cases cannot set up."""
import array
import fcntl
import os
import pathlib
import subprocess
import termios
import time
import unittest

import pytest

INPUT = pathlib.Path(__file__).resolve().parents[2] / "examples" / "quickstart.yaml"


def wait_for_pipe(descriptor, process, condition):
    """Waits until the number of unread bytes in a pipe meets the condition."""
    unread = array.array("i", [0])
    while fcntl.ioctl(descriptor, termios.FIONREAD, unread) or not condition(unread[0]):
        assert process.poll() is None
        time.sleep(0.05)


@pytest.mark.skipif("not config.getoption('launcher')", reason="requires --launcher=PATH")
class Launcher(unittest.TestCase):
    @pytest.fixture(autouse=True)
    def prepare(self, pravegagen, tmp_path):
        self.tool, self.work = pravegagen, tmp_path

    def run_tool(self, *words, **environment):
        return subprocess.run([self.tool, *words], cwd=self.work, env={**os.environ, **environment}, capture_output=True, timeout=300, check=False)

    def test_missing_features_name_the_native_build(self):
        (self.work / "a.jsonnet").write_text("{}")
        for words in (["status", "--watch", "--live", INPUT, INPUT], ["jsonnet", "a.jsonnet"],
                      ["render", "--overlay=a.jsonnet", INPUT], ["render", "--overlay=a.jsonnet", "--fleet", INPUT.parent / "gallery", "--out=out"]):
            with self.subTest(words):
                done = self.run_tool(*words)
                self.assertEqual((done.returncode, done.stdout), (2, b""))
                self.assertIn(b"requires the native build", done.stderr)

    def run_with_kubectl(self, script, *words):
        kubectl = self.work / "kubectl"
        kubectl.write_text('#!/bin/sh\ncase $* in *config*) echo \'{"contexts": [{"name": "test"}]}\'; exit ;; esac\n' + script)
        kubectl.chmod(0o755)
        return self.run_tool(*words, PATH=f"{self.work}:{os.environ['PATH']}")

    def test_kubectl_runs_once_although_its_output_is_large(self):
        done = self.run_with_kubectl('echo "$KUBERC $*" >>calls; head -c 3000000 /dev/zero | tr "\\0" " "; echo denied >&2; exit 1', "status", "--context=a;b c")
        self.assertEqual((done.returncode, done.stderr.splitlines()[0]), (4, b"denied"))
        self.assertRegex((self.work / "calls").read_text(), r"^off get .* --context=a;b c -n default\n$")

    def test_apply_sends_manifests_and_reports_a_rejection(self):
        empty = '{"apiVersion": "v1", "kind": "List", "items": []}'
        done = self.run_with_kubectl(f"case $1 in apply) cat >sent; echo denied >&2; exit 1 ;; esac; echo '{empty}'", "apply", "--yes", INPUT)
        self.assertEqual(done.returncode, 4, done.stderr)
        self.assertRegex(done.stderr, rb"(?s)denied.*stopped in stage 1 of \d+: .*run the same command again")
        self.assertIn('"kind":"ServiceAccount"', (self.work / "sent").read_text())

    def test_apply_kills_kubectl_at_the_timeout(self):
        done = self.run_with_kubectl("exec sleep 600", "apply", "--yes", "--timeout=2s", INPUT)
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn(b"timed out after 2s", done.stderr)

    def test_a_second_run_reuses_the_compiled_module(self):
        """bench/peers measures the time that this saves."""
        def cached():
            return {path: path.stat().st_ino for path in self.work.glob("wasmtime/modules/*/*") if not path.suffix}

        if self.tool.resolve().suffix == ".js":
            self.skipTest("Node.js compiles the module lazily, without a cache")
        self.run_tool("version", XDG_CACHE_HOME=str(self.work))
        first = cached()
        self.assertEqual(self.run_tool("render", INPUT, XDG_CACHE_HOME=str(self.work)).returncode, 0)
        self.assertEqual((len(first), cached()), (1, first))

    def test_a_damaged_or_unusable_cache_is_ignored(self):
        wanted = self.run_tool("render", INPUT).stdout
        for path in pathlib.Path(os.environ["XDG_CACHE_HOME"]).glob("wasmtime/modules/*/*"):
            path.write_bytes(path.read_bytes()[: path.stat().st_size // 2])
        (self.work / "file").touch()
        for environment in ({}, {"XDG_CACHE_HOME": str(self.work / "file" / "cache")}):
            done = self.run_tool("render", INPUT, **environment)
            self.assertEqual((done.returncode, done.stdout, done.stderr), (0, wanted, b""))

    def test_the_stack_is_large_enough_for_deeply_nested_input(self):
        nested = "{a: " * 124 + "innermost" + "}" * 124
        (self.work / "deep.yaml").write_text("{apiVersion: zookeeper.pravega.io/v1beta1, kind: ZookeeperCluster, metadata: {name: zk}, "
                                             "spec: {podTemplate: {spec: {x: " + nested + "}}}}")
        done = self.run_tool("render", "deep.yaml")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn(b"a: innermost", done.stdout)

    def test_non_blocking_input(self):
        """Each line arrives only after the command has emptied the pipe."""
        source, feed = os.pipe()
        os.set_blocking(source, False)
        with subprocess.Popen([self.tool, "render", "-"], stdin=source, stdout=subprocess.PIPE) as process:
            for line in INPUT.read_bytes().splitlines(keepends=True):
                os.write(feed, line)
                wait_for_pipe(source, process, lambda unread: unread == 0)
            os.close(feed)
            self.assertEqual(process.stdout.read(), self.run_tool("render", INPUT).stdout)
        os.close(source)
        self.assertEqual(process.returncode, 0)

    def test_non_blocking_output(self):
        """The pipe holds one page, and it is read only after the command has filled it."""
        drain, sink = os.pipe()
        os.set_blocking(sink, False)
        capacity = fcntl.fcntl(sink, fcntl.F_SETPIPE_SZ, 1)
        with subprocess.Popen([self.tool, "crd"], stdout=sink) as process, open(drain, "rb") as output:
            os.close(sink)
            wait_for_pipe(drain, process, lambda unread: unread == capacity)
            self.assertEqual(output.read(), self.run_tool("crd").stdout)
        self.assertEqual(process.returncode, 0)

    def test_the_system_interprets_paths(self):
        (self.work / "län k.yaml").symlink_to(INPUT)
        wanted = self.run_tool("render", INPUT).stdout
        self.assertEqual(self.run_tool("render", "län k.yaml").stdout, wanted)
        self.assertEqual(subprocess.check_output(["bash", "-c", '"$0" render <(cat "$1")', self.tool, INPUT]), wanted)
