"""Usage: planned.py PRAVEGAGEN DIRECTORY

Extracts the scripts of the bookie Jobs from real plans for the pod bk-bookie-2. As a command, writes them and some plan scripts to DIRECTORY.
"""
import json
import pathlib
import subprocess
import sys
import tempfile

POD = "bk-bookie-2"
INPUT = """apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: streams}
spec: {version: 0.13.0, zookeeperUri: "zk:2181", envVars: ledgers, replicas: 3}
"""
PRODUCTION_CHANGES = ("--set=BookkeeperCluster.spec.replicas=4", "--set=ZookeeperCluster.spec.replicas=5", "--set=PravegaCluster.spec.version=0.13.0")


def output(tool, *words, text=INPUT, state=INPUT):
    """Runs the command with `text` as its input. The file "state" contains the previous input or the live objects."""
    with tempfile.TemporaryDirectory() as directory:
        pathlib.Path(directory, "state").write_text(state)
        done = subprocess.run([pathlib.Path(tool).resolve(), *words], cwd=directory, input=text, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"pravegagen {' '.join(words)}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


def drained_cluster(tool):
    live = json.loads(output(tool, "render", "-o", "list", "-"))
    (spec,) = [item["spec"] for item in live["items"] if item["kind"] == "StatefulSet"]
    for template in spec["volumeClaimTemplates"]:
        metadata = {"name": f"{template['metadata']['name']}-{POD}", "namespace": "streams", "labels": spec["selector"]["matchLabels"],
                    "annotations": {"pravegagen.io/draining": "true"}}
        live["items"].append({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": template["spec"]})
    return json.dumps(live)


def job_scripts(tool):
    """Maps the purpose of each Job, such as "drain", to its script."""
    def jobs(*flags, state=INPUT):
        stages = json.loads(output(tool, "plan", "-o", "json", *flags, "-", state=state))["stages"]
        containers = [manifest["spec"]["template"]["spec"]["containers"][0] for stage in stages for action in stage["actions"]
                      for manifest in action.get("manifests", []) if manifest["kind"] == "Job"]
        return {container["name"]: container["command"][2] for container in containers}

    accepted = jobs("--old=state", f"--replace={POD}", f"--accept=PVG1915=Pod/{POD}")
    return {**jobs("--old=state", "--set=BookkeeperCluster.spec.replicas=2"), **jobs("--old=state", f"--replace={POD}"),
            **jobs("--old=state", '--set=BookkeeperCluster.spec.options.lostBookieRecoveryDelay="1200"'),
            **jobs("--live=state", state=drained_cluster(tool)), **{f"accepted-{name}": accepted[name] for name in ("check", "recover")}}


def plan_scripts(tool):
    text = output(tool, "init", "--size=production").replace("version: 0.13.0", "version: 0.12.0")
    commands = {"install": ["plan"], "change": ["plan", "--old=state", *PRODUCTION_CHANGES], "teardown": ["teardown", "--delete-data"]}
    return {name: output(tool, *words, "-o", "script", "-", text=text, state=text) for name, words in commands.items()}


def localized(script, directory):
    """Makes a script use the directory for its files and for the program `bookkeeper`, and the loopback address for its bookie."""
    script = script.replace("/tmp/", f"{directory}/job-").replace("/opt/bookkeeper/bin/", f"{directory}/")
    for service in ("'bk-bookie-headless'", "bk-bookie-headless"):
        script = script.replace(f'"$pod".{service}', "127.0.0.1")
    assert "/dev/tcp" not in script or "127.0.0.1" in script
    return script


if __name__ == "__main__":
    for purpose, content in (job_scripts(sys.argv[1]) | plan_scripts(sys.argv[1])).items():
        pathlib.Path(sys.argv[2], f"{purpose}.sh").write_text(content)
