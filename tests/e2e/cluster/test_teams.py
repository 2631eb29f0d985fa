"""Users, scopes and streams in the production file of `init`. One commit adds a team, by each route that applies commits."""
from __future__ import annotations

import base64
import functools
import json
import re
from collections.abc import Callable
from typing import Any

import yaml
from controllers import Application as ArgoApplication
from controllers import start_argocd
from harness import cert_manager, with_operator
from harness.certificates import secret
from harness.cluster import Daemon
from harness.deployment import Deployment
from harness.load import Client
from harness.manual import block
from harness.outcomes import check_equal, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, CONFIG, CONTROLLER, FAST_SCALING, PV, STORES, ZK, Settings, containers, copies
from harness.shipped_images import import_image
from harness.writers import starts

# The scope a.b would match a-b if its dot reached Pravega's regular expression.
SCOPES = {"orders": "orders", "first.team@example.com": "a.b", "second": "a-b", "fourth": "fourth"}
PASSWORDS = {"first.team@example.com": " it's \"quoted\": $(x) \\ ", "second": "pässwörd 密码 🔑", "fourth": "four", "auditor": "reads"}
LONGEST_WAIT = 3
LONGEST_DELAY = 120  # The seconds until a changed Secret must be in effect.
HOOK_POD = "default-pravegagen"  # Argo CD recreates it in every sync.


def memory(size: str) -> dict[str, Any]:
    return {"requests": {"cpu": "50m", "memory": size}, "limits": {"memory": size}}


SMALLER: Settings = {f"{ZK}.pod.resources": memory("512Mi"), f"{BK}.resources": memory("896Mi"),
                     f"{BK}.jvmOptions.memoryOpts": ["-Xmx384m", "-XX:MaxDirectMemorySize=256m"],
                     f"{PV}.pravega.controllerResources": memory("768Mi"), f"{PV}.pravega.segmentStoreResources": memory("1408Mi"),
                     f"{PV}.pravega.segmentStoreJVMOptions": ["-Xmx512m", "-XX:MaxDirectMemorySize=640m"], STORES: 2}
# Only the controllers restart for a new team, so the other components need no replicas.
SMALLEST: Settings = SMALLER | copies(1) | containers(2) | {f"{CONFIG}.assert.survives": {}, f"{ZK}.replicas": 1, f"{BK}.replicas": 1, STORES: 1}


class Access(Client):
    program = "Access"


def stop_writer(name: str, writer: Client, since: float) -> None:
    result = writer.stop()
    wait = max(one["sample"]["wait"] for one in writer.history(2000) if one["sample"]["time"] > since)
    report(f"{name}: {result['sample']['verified']} events are verified, and the longest wait is {wait} s")
    require(wait <= LONGEST_WAIT, f"{name} waited for {wait} s")


class Teams:
    """Edits the production file as a pull request would."""

    def __init__(self, site: Deployment, settings: Settings) -> None:
        self.site, self.names = site, ["orders"]
        site.settings = dict(settings)
        site.types("pravegagen init --size=production >cluster.yaml\n")
        self.secret_commands = "\n".join(re.findall(r"(?m)^  #   (kubectl create secret .*|  --from.*)$", (site.folder / "cluster.yaml").read_text()))
        site.trusts = "pravega-controller-tls"

    def create_secrets(self) -> None:
        self.site.types(self.secret_commands + "\n")
        self.passwords = {"orders": self.password_in("pravega-orders"), **PASSWORDS}

    def extend(self, users: list[Any], scopes: list[Any]) -> None:
        spec = list(yaml.safe_load_all((self.site.folder / "cluster.yaml").read_text()))[-1]["spec"]
        streams = [{"name": "load"}, {"name": "probe"}]
        self.site.edit({"PravegaCluster": {"authentication": {"users": spec["authentication"]["users"] + users},
                                           "scopes": [{**scope, "streams": streams} for scope in spec["scopes"] + scopes]}})

    def add(self, name: str, **access: list[str]) -> None:
        """Each password ends with a line break, as in a file."""
        secret_name = f"team-{len(self.names)}"
        self.site.apply(secret(secret_name, {"password": (self.passwords[name] + "\r\n").encode()}))
        self.extend([{"name": name, "passwordSecret": secret_name, **(access or {"write": [SCOPES[name]]})}], [] if access else [{"name": SCOPES[name]}])
        self.names.append(name)

    def add_others(self) -> None:
        self.add("first.team@example.com")
        self.add("second")

    def login(self, name: str) -> str:
        return base64.b64encode(f"{name}:{self.passwords[name]}".encode()).decode()

    def writer(self, name: str, stream: str = "load") -> Client:
        self.site.variables = {"pravega_client_auth_method": "Basic", "pravega_client_auth_token": self.login(name)}
        writer = Client(self.site, scope=SCOPES[name], stream=stream, default_retries="true", only="verify", mebibytes=1 << 20,
                        event_bytes=1024, bytes_per_second=10 << 10, stall=200)
        self.site.variables = {}
        writer.await_writes()
        return writer

    def check_access(self, *also: str) -> None:
        teams = [name for name in self.names if name in SCOPES]
        found = Access(self.site, logins=",".join(map(self.login, self.names)), scopes=",".join(SCOPES[name] for name in teams)).finish()
        expected = [f"{name} {access} {SCOPES[name]}" for name in teams for access in ("read", "write")]
        check_equal("each team has only its own scope", sorted(found["allowed"]), sorted([*expected, *also]))

    def await_logins(self, what: str, expected: dict[tuple[str, str], bool]) -> None:
        """Waits until each controller accepts or rejects each pair of a name and a password."""
        def is_accepted(address: str, name: str, password: str) -> bool:
            status = self.site.cluster.inside("curl", "-sk", "--noproxy", "*", "-m", "20", "-o", "/dev/null", "-w", "%{http_code}",
                                              "-u", f"{name}:{password}", f"https://{address}:10080/v1/scopes/orders").strip()
            require(status in ("200", "401", "403"), f"the controller {address} answers with the status {status}")
            return status != "401"

        addresses = [pod["status"]["podIP"] for pod in self.site.pods() if pod["metadata"]["labels"].get("component") == "pravega-controller"]
        require(len(addresses) == 2, f"the controllers are {addresses}")
        with timed(what):
            wait_until(what, LONGEST_DELAY, lambda: ", ".join(f"{login[0]} on {address}" for login, result in expected.items() for address in addresses
                                                             if is_accepted(address, *login) != result))

    def password_in(self, name: str) -> str:
        return base64.b64decode(self.site.get("secret", name)["data"]["password"]).decode().rstrip("\r\n")

    def follow_manual(self, step: str, secret_name: str) -> None:
        self.site.types(block("secrets.md", "sh", step).replace("secret orders", f"secret {secret_name}"))

    def add_fourth(self, commit: Callable[[], object], *also: str) -> None:
        """The three other teams write and read during the change."""
        writers = {name: self.writer(name) for name in self.names if name in SCOPES}
        for writer in writers.values():
            writer.await_writes(writer.written() + 100)
        before, since = starts(self.site), {name: writer.progress()["sample"]["time"] for name, writer in writers.items()}
        self.add("fourth")
        with timed("a commit adds the fourth team"):
            commit()
        after = starts(self.site)
        restarted = [pod for pod, start in before.items() if after.get(pod) != start and pod != HOOK_POD]
        require(len(restarted) == 2 and all(pod.startswith(CONTROLLER) for pod in restarted), f"these pods restarted: {restarted}")
        for name, writer in writers.items():
            stop_writer(name, writer, since[name])
        self.check_access(*also)


def start_cert_manager(site: Deployment) -> None:
    cert_manager.start(site.cluster)


@on(Setup(4, prepare=start_cert_manager, policies=True, memory_gib=17))
def test_production_file(site: Deployment) -> None:
    """The file needs only the Secrets of its comments. `status` names a missing Secret and a disabled user."""
    def commit() -> None:
        site.apply_manifests()
        site.types(f"kubectl rollout status deployment/{CONTROLLER} --timeout=5m\n{site.command('status --wait=5m')}\n")
        site.wait()

    teams = Teams(site, SMALLER)
    teams.create_secrets()
    with timed("the production file serves a client"):
        site.apply_manifests()
        site.await_installation()
        site.run("status --wait=5m")
        teams.writer("orders", "events").stop()
    site.types(f"{site.command('status --check-job')} | kubectl create -f -\nkubectl wait --for=condition=complete job/pravega-stream-check --timeout=5m\n")
    site.types(block("clients.md", "sh", "create secret"))
    application = {key: base64.b64decode(value).decode() for key, value in site.get("secret", "application")["data"].items()}
    require(application["pravega_client_auth_token"] == teams.login("orders") and "CERTIFICATE" in application["ca.crt"], "the client's Secret is wrong")
    teams.add_others()
    teams.add("auditor", read=["orders"])
    site.apply(secret("unusable", {"empty": b"\n", "binary": b"\xff\xfe"}))
    teams.extend([{"name": "absent", "passwordSecret": "absent", "admin": True},
                  *({"name": key, "passwordSecret": "unusable", "passwordKey": key, "admin": True} for key in ("empty", "binary", "unlisted"))], [])
    commit()
    site.status_shows(*(f"UserDisabled: user {name} cannot log in" for name in ("absent", "binary", "empty", "unlisted")), never="exit code")
    teams.add_fourth(commit, "auditor read orders")
    site.kubectl("patch", "secret", "pravega-servers", "--type=json", "-p", '[{"op": "remove", "path": "/data/password"}]')
    site.status_shows("Secret pravega-servers lacks the key password")


@on(Setup(2, prepare=start_cert_manager))
def test_passwords_follow_their_secrets(site: Deployment) -> None:
    """While three teams write, a Secret arrives late, a team and the servers rotate their passwords, and a Secret is deleted. No pod restarts."""
    teams = Teams(site, SMALLEST | FAST_SCALING)
    teams.create_secrets()
    teams.add_others()
    teams.extend([{"name": "late", "passwordSecret": "late", "admin": True}], [])
    site.apply_manifests()
    site.await_installation()
    site.run("status --wait=5m")
    site.status_shows("UserDisabled: user late cannot log in: Secret late does not exist", never="exit code")
    writers = {name: teams.writer(name) for name in teams.names}
    for writer in writers.values():
        writer.await_writes(writer.written() + 100)
    before, since = starts(site), {name: writer.progress()["sample"]["time"] for name, writer in writers.items()}
    secrets = {"orders": "pravega-orders", "servers": "pravega-servers"}
    old = {name: teams.password_in(secret_name) for name, secret_name in secrets.items()}
    teams.await_logins("the first passwords", {("late", "arrived"): False} | dict.fromkeys(old.items(), True))

    site.apply(secret("late", {"password": "arrived"}))
    for secret_name in secrets.values():
        teams.follow_manual("--rawfile", secret_name)
    new = {name: teams.password_in(secret_name) for name, secret_name in secrets.items()}
    teams.await_logins("a late Secret and two new passwords", dict.fromkeys([("late", "arrived"), *old.items(), *new.items()], True))
    site.status_shows(never="UserDisabled")
    teams.passwords |= new
    successor = teams.writer("orders", "probe")
    successor.await_writes(successor.written() + 100)
    stop_writer("orders", writers["orders"], since["orders"])
    writers["orders"], since["orders"] = successor, successor.progress()["sample"]["time"]

    for secret_name in secrets.values():
        teams.follow_manual("kubectl patch", secret_name)
    site.kubectl("delete", "secret", "late")
    teams.await_logins("a deleted Secret and two revoked passwords",
                       dict.fromkeys([("late", "arrived"), *old.items()], False) | dict.fromkeys(new.items(), True))
    site.variables = {"CLIENT_USER": "servers", "CLIENT_PASSWORD": new["servers"]}
    with timed("the servers write watermarks and scale a stream with their new password"):
        site.client("create", "watermark", "scale")
    for name, writer in writers.items():
        stop_writer(name, writer, since[name])
    after = starts(site)
    check_equal("no server restarts", [pod for pod, start in before.items() if after.get(pod) != start and not pod.startswith("load-")], [])
    logs = "".join(site.log(pod) for pod in after if pod.startswith("pravega-"))
    require(not any(password in logs for password in (*old.values(), *new.values())), "a log contains a password")


@on(Setup(2, prepare=start_cert_manager, policies=True))
def test_team_by_operator(site: Deployment) -> None:
    """The servers' own password has quotes, spaces, a colon, non-ASCII characters and a line break."""
    def commit() -> None:
        with_operator.apply_resources(site, site.output("convert"))
        with_operator.wait_ready(site)
        site.wait()

    with_operator.install_operator(site)
    teams = Teams(site, SMALLEST)
    teams.create_secrets()
    site.kubectl("patch", "secret", "pravega-servers", "-p", json.dumps({"stringData": {"password": "".join(PASSWORDS.values()) + "\r\n"}}))
    teams.add_others()
    commit()
    teams.add_fourth(commit)


@on(Setup(2, prepare=start_cert_manager, policies=True))
def test_team_by_hook(site: Deployment) -> None:
    def commit() -> None:
        application.commit(site.output("convert"))
        wait_until("the sync", 900, application.problems)
        site.wait()

    cluster = site.cluster
    for node in site.nodes:
        import_image(cluster, "pravegagen", node)
    start_argocd(cluster.kubectl, functools.partial(Daemon, cluster), cluster.state / "argocd", site.pravegagen)
    application = ArgoApplication(cluster.kubectl, cluster.state / "default", "hook")
    application.create()
    teams = Teams(site, SMALLEST)
    teams.create_secrets()
    teams.add_others()
    commit()
    teams.add_fourth(commit)
