"""Tanka renders the example of docs/jsonnet.md with the commands of that page, and a real API server stores the result."""
import os
import re
import shutil
import subprocess

from suite import plane as planes

ROOT = planes.HERE.parents[2]
LIBRARY = "github.com/OWNER/pravegagen/jsonnet-lib"
KINDS = "renderconfigs,zookeeperclusters,bookkeeperclusters,pravegaclusters"


def test_example(start_plane, pravegagen, tmp_path):
    tanka = subprocess.check_output([ROOT / "scripts/tools", "tk"], text=True).strip()
    plane = start_plane(api_only=True)
    environment = {**os.environ, "KUBECONFIG": str(plane.state / "kubeconfig"),
                   "PATH": f"{os.path.dirname(tanka)}:{plane.bin}:{os.environ['PATH']}"}

    def run(*words):
        done = subprocess.run(words, cwd=tmp_path, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    run("kubectl", "apply", "--server-side", "-f", ROOT / "operator/chart/crds")
    run("kubectl", "wait", "--for=condition=Established", "crd", "--all")
    run("kubectl", "create", "namespace", "streams")

    page = (ROOT / "docs/jsonnet.md").read_text()
    (example,) = re.findall(r"(?s)```jsonnet\n(// cluster\.jsonnet.*?)```", page)
    show, apply = (line.split() for line in re.findall(r"(?m)^tk .*", page))
    shutil.copytree(ROOT / "jsonnet-lib", tmp_path / "vendor" / LIBRARY)
    (tmp_path / "jsonnetfile.json").write_text("{}")
    run("tk", "env", "add", show[-1], "--namespace=streams", "--context-name", run("kubectl", "config", "current-context").strip())
    (tmp_path / show[-1] / "main.jsonnet").write_text(example.replace("import '", f"import '{LIBRARY}/"))
    (tmp_path / "cluster.jsonnet").write_text(example)
    (tmp_path / "expected.json").write_text(run(pravegagen, "jsonnet", "cluster.jsonnet"))

    (tmp_path / "shown.yaml").write_text(run(*show, "--dangerous-allow-redirect"))
    assert run(pravegagen, "render", "--strict", "shown.yaml") == run(pravegagen, "render", "-n", "streams", "expected.json")

    run(*apply, "--auto-approve=always")
    (tmp_path / "stored.yaml").write_text(run("kubectl", "get", KINDS, "-n", "streams", "-o", "yaml"))
    run(pravegagen, "diff", "-n", "streams", "--old=expected.json", "stored.yaml")
