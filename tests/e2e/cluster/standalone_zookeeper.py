"""ZooKeeper without Pravega, as docs/zookeeper.md describes it. The scenarios run side by side, each in its own namespace."""
from __future__ import annotations

import concurrent.futures
import json
import pathlib

from cluster import Cluster, Failed, Stack, timed, wait_until
from ensemble_size import IMAGES
from pages import Typist, blocks

SMALL = {"pod.resources": {"requests": {"cpu": "50m", "memory": "512Mi"}, "limits": {"memory": "512Mi"}}}


class Ensemble(Stack):
    def __init__(self, cluster: Cluster, typist: Typist, namespace: str) -> None:
        super().__init__(cluster, namespace, "none")
        self.typist = typist
        cluster.kubectl("create", "namespace", namespace)

    def arguments(self, file: str, fields: dict[str, object]) -> str:
        settings = (f"--set 'ZookeeperCluster.spec.{name}={json.dumps(value)}'" for name, value in (SMALL | fields).items())
        return f"-n {self.namespace} {' '.join(settings)} {file}"

    def run(self, script: str, pod: str = "zookeeper-0") -> str:
        return self.kubectl("exec", pod, "--", "bash", "-c", script)

    def expect(self, text: str, script: str, pod: str = "zookeeper-0") -> None:
        if text not in (output := self.run(script, pod)):
            raise Failed(f"{self.namespace}: the output of `{script}` in {pod} does not contain {text!r}:\n{output[-1000:]}")


def four_letters(word: str) -> str:
    return f"timeout 5 bash -c 'exec 3<>/dev/tcp/zookeeper-client/2181; echo {word} >&3; cat <&3' || echo blocked"


def production_file(ensemble: Ensemble, tls_recipe: str) -> None:
    """The production file of `init`, with TLS, an additional command and a NetworkPolicy, keeps its data when all pods restart."""
    fields: dict[str, object] = {"config.fourLetterWords": ["wchs"], "networkPolicyPeers": [{"podSelector": {"matchLabels": {"run": "listed"}}}],
                                 "tls.secretName": "zookeeper-tls"}
    ensemble.typist.types(tls_recipe.replace("kubectl ", f"kubectl -n {ensemble.namespace} "))
    ensemble.typist.types("pravegagen init --only=zookeeper --size=production >production.yaml\n"
                          f"pravegagen apply --yes --set RenderConfig.spec.networkPolicy.enabled=true {ensemble.arguments('production.yaml', fields)}")
    for client in ("listed", "unlisted"):
        ensemble.kubectl("run", client, "--image=zookeeper:3.9.6", f"--labels=app=test-client,run={client}", "--command", "--", "sleep", "3600")
    ensemble.kubectl("wait", "--for=condition=Ready", "pod/listed", "pod/unlisted", "--timeout=2m")
    ensemble.expect("Total watches", four_letters("wchs"), "listed")
    ensemble.expect("not in the whitelist", four_letters("dump"), "listed")
    ensemble.expect("blocked", four_letters("wchs"), "unlisted")
    ensemble.run("zkCli.sh -server zookeeper-0.zookeeper-headless:2181 create /kept value", "listed")
    ensemble.run("ls /datalog/version-2/log.* && ! ls /data/version-2/log.*")
    ensemble.kubectl("delete", "pod", "-l", "app=zookeeper")
    ensemble.wait()
    ensemble.expect("\nvalue", "zkCli.sh -server zookeeper-client:2181 get /kept", "listed")


def added_log_volume(ensemble: Ensemble, image: dict[str, str]) -> None:
    """The ensemble has one member, so a transaction that it loses cannot come back from a leader."""
    fields: dict[str, object] = {"replicas": 1, "image": image}
    without = ensemble.arguments("with-log-volume.yaml", fields | {"initContainers": None, "persistence.dataLogVolumeClaimTemplate": None})
    with_volume = ensemble.arguments("with-log-volume.yaml", fields)

    def apply_config_map(arguments: str) -> None:
        """A plain apply updates the ConfigMap, although the API server rejects the change of the volumeClaimTemplates."""
        ensemble.typist.types(f"if pravegagen render {arguments} | kubectl apply --server-side --force-conflicts -f -; then exit 1; fi")

    ensemble.typist.types(f"pravegagen apply --yes {without}")
    ensemble.run("zkCli.sh create /before value")
    if "PVG1903" not in ensemble.typist.types(f"if pravegagen apply --yes {with_volume}; then exit 1; fi"):
        raise Failed("the new volume was rejected for another reason")
    ensemble.typist.types(f"pravegagen apply --yes --accept PVG1903=ZookeeperCluster/zookeeper {with_volume}")
    ensemble.run("zkCli.sh create /after value && ls /datalog/version-2/log.* && ! ls /data/version-2/log.*")
    apply_config_map(without)
    ensemble.kubectl("delete", "pod", "zookeeper-0")
    wait_until("the member refuses to start", 180, lambda: "" if "contains no transaction log" in ensemble.log("zookeeper-0") else "it does not")
    ensemble.typist.types(f"pravegagen render {with_volume} | kubectl apply --server-side --force-conflicts -f -")
    ensemble.kubectl("delete", "pod", "zookeeper-0")
    ensemble.wait()
    for znode in ("/before", "/after"):
        ensemble.expect("\nvalue", f"zkCli.sh get {znode}")


def interrupted_promotion(ensemble: Ensemble) -> None:
    """The readiness probe of pravega/zookeeper removes a new member before it adds it as a voter. A restart in between must be harmless."""
    fields: dict[str, object] = {"replicas": 2, "image": IMAGES["pravega"]}
    ensemble.typist.types(f"pravegagen init --only=zookeeper >two.yaml; pravegagen apply --yes {ensemble.arguments('two.yaml', fields)}")
    ensemble.run("zkCli.sh reconfig -remove 2")
    ensemble.run('''sed -i /^server.2=/d "$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)"''', "zookeeper-1")
    ensemble.kubectl("delete", "pod", "zookeeper-1")
    wait_until("the member is a voter again", 300,
               lambda: "" if ensemble.run(four_letters("conf")).count(":participant") == 2 else ensemble.log("zookeeper-1")[-1000:] or "no log")


def out_of_memory(ensemble: Ensemble) -> None:
    """The server is PID 1, so it ignores the signal with which zkServer.sh tries to end it."""
    fields: dict[str, object] = {"pod.env": [{"name": "ZK_SERVER_HEAP", "value": "32"}],
                                 "containers": [{"name": "shell", "image": "zookeeper:3.9.6", "command": ["sleep", "3600"],
                                                 "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}
    ensemble.typist.types(f"pravegagen init --only=zookeeper >laptop.yaml; pravegagen apply --yes {ensemble.arguments('laptop.yaml', fields)}")

    def exit_code() -> object:
        statuses = ensemble.cluster.get("-n", ensemble.namespace, "pod", "zookeeper-0")["status"]["containerStatuses"]
        return next(one for one in statuses if one["name"] == "zookeeper")["lastState"].get("terminated", {}).get("exitCode")

    ensemble.kubectl("exec", "zookeeper-0", "-c", "shell", "--", "bash", "-c",
                     'yes "create -s /n $(printf %020000d 0)" | head -n 2500 | timeout 200 zkCli.sh >/dev/null 2>&1 &')
    wait_until("the server exits", 240, lambda: "" if exit_code() == 3 else f"its last exit code is {exit_code()}")
    ensemble.kubectl("exec", "zookeeper-0", "-c", "shell", "--", "bash", "-c", "! ls /data/*.hprof")


def standalone_zookeeper(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    cluster.enforce_policies()
    typist = Typist(cluster, pravegagen)
    (tls_recipe,) = [block for block in blocks("docs/zookeeper.md", typist) if "keytool" in block]
    scenarios = {"production": lambda ensemble: production_file(ensemble, tls_recipe),
                 "log-pravega": lambda ensemble: added_log_volume(ensemble, IMAGES["pravega"]),
                 "log-official": lambda ensemble: added_log_volume(ensemble, IMAGES["official"]),
                 "promotion": interrupted_promotion,
                 "out-of-memory": out_of_memory}

    def run(name: str) -> None:
        with timed(name):
            scenarios[name](Ensemble(cluster, typist, name))

    with concurrent.futures.ThreadPoolExecutor(len(scenarios)) as pool:
        runs = {name: pool.submit(run, name) for name in scenarios}
    if failures := [f"{name}: {failure}" for name, done in runs.items() if (failure := done.exception())]:
        raise Failed("\n".join(failures))


CASES = {"standalone-zookeeper": (standalone_zookeeper, 3)}
