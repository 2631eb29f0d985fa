"""Runs the command on the minimal deployment."""
import json
import pathlib
import re
import subprocess

PRAVEGAGEN = None  # A fixture in conftest.py sets this path.
INPUT = pathlib.Path(__file__).resolve().parents[3] / "golden/hardened/minimal/input.yaml"
CONFIG, ZK, BK, PV = "RenderConfig.spec", "ZookeeperCluster.spec", "BookkeeperCluster.spec", "PravegaCluster.spec.pravega"
BOOKIES, STORES, CONTROLLERS = "StatefulSet/bk-bookie", "StatefulSet/pv-pravega-segment-store", "Deployment/pv-pravega-controller"


def run(settings, *words, stdin=""):
    flags = [f"--set={path}={json.dumps(value)}" for path, value in settings.items()]
    return subprocess.run([PRAVEGAGEN, *words, *flags, INPUT], input=stdin, capture_output=True, text=True, check=False)


def render(settings):
    done = run(settings, "render", "-o", "json")
    assert done.returncode == 0, done.stderr
    return {f"{one['kind']}/{one['metadata']['name']}": one for one in json.loads(done.stdout)}


def findings(settings, *words):
    """Returns the code and the path of each diagnostic."""
    return re.findall(r"\[(PVG\d+)\]: (\S+):", run(settings, "validate", *words).stderr)


def sizes(**volumes):
    return {f"{BK}.storage.{name}VolumeClaimTemplate.resources.requests.storage": size for name, size in volumes.items()}


def bookie_env(**options):
    env = [{"name": f"BK_{name}", "value": value} for name, value in options.items()]
    return {f"{BK}.podTemplate.spec.containers": [{"name": "bookie", "env": env}]}


def pod(objects, workload):
    return objects[workload]["spec"]["template"]["spec"]


def apart(component, key):
    term = {"topologyKey": key, "labelSelector": {"matchLabels": {"component": component}}}
    return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
