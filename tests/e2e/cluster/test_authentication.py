"""Passwords and tokens, as docs/secrets.md and docs/plugins.md describe them. Each case also runs the shipped image of Pravega."""
from __future__ import annotations

import json
from typing import Any

import yaml
from harness.certificates import Authority, secret
from harness.credentials import USER, USERS_PASSWORD, create_users, presented_serial
from harness.deployment import Deployment
from harness.manual import block, only_block
from harness.manual_client import build_hello, change_pravega, expect_events, run_in_pod
from harness.outcomes import Failed, timed, wait_until
from harness.runner import Setup, on
from harness.settings import CONTROLLER, FAST_SCALING
from harness.shipped_images import SHIPPED_PRAVEGA, expect_java, import_shipped_pravega

SECRETS_PAGE = "docs/secrets.md"
HOSTS = {"controller-tls": (CONTROLLER, f"{CONTROLLER}.default.svc", "localhost"),
         "segment-store-tls": ("*.pravega-pravega-segmentstore-headless.default.svc",)}
SIDE_BY_SIDE = Setup(at_once=2, prepare=import_shipped_pravega)


def run_page(site: Deployment, containing: str) -> None:
    site.types(only_block(SECRETS_PAGE, site.folder, containing))


def enable(site: Deployment, field: str) -> None:
    """Adds a field to the spec of the PravegaCluster as the page shows it, and applies the file. The test client uses the scope `suite`."""
    site.edit({"PravegaCluster": yaml.safe_load(block("tls.md" if field == "tls" else "secrets.md", "yaml", f"\n{field}:").replace("prices", "suite"))})
    run_page(site, "pravegagen apply --yes cluster.yaml")


def log_in(site: Deployment, user: str, password: str = "") -> None:
    site.variables.update(CLIENT_USER=user, CLIENT_PASSWORD=password or (site.folder / f"{user}.password").read_text().strip())


def expect_rejection(site: Deployment, step: str) -> None:
    name = site.start_client(step, limit=45)
    try:
        site.finish_client(name)
    except Failed:
        return
    raise Failed(f"{site.variables['CLIENT_USER']} may {step}")


def create_certificates(site: Deployment, authority: Authority) -> None:
    for server, names in HOSTS.items():
        (site.folder / server).mkdir(exist_ok=True)
        files = authority.issue(server, names)
        for file in ("tls.crt", "tls.key", "ca.crt"):
            (site.folder / server / file).write_bytes(files[file])
    site.types(only_block("docs/tls.md", site.folder, "make_secret controller-tls"))


def change_users(site: Deployment) -> None:
    run_page(site, "create secret generic servers")
    site.types("kubectl get secret servers -o jsonpath='{.data.password}' | base64 -d >servers.password\n")
    enable(site, "authentication")
    log_in(site, "servers")
    site.serves()
    log_in(site, "orders")
    previous = site.variables["CLIENT_PASSWORD"]
    site.client(f"read:{site.written}")
    expect_rejection(site, "write:0:1")
    create_users(site)
    site.edit({"PravegaCluster": {"authentication": {"passwordAuthSecret": "users"}}})
    run_page(site, "kubectl replace -f -")
    run_page(site, "kubectl patch secret orders")
    run_page(site, "pravegagen apply --yes cluster.yaml")  # New controllers mount the password file, and get the current passwords.
    log_in(site, "orders")
    site.client(f"read:{site.written}")
    log_in(site, "orders", previous)
    expect_rejection(site, f"read:{site.written}")
    log_in(site, USER, USERS_PASSWORD)


def change_certificates(site: Deployment) -> None:
    def serial(component: str, port: int) -> str:
        return presented_serial(site, site.history.of(component)[0].address, port)

    authority = Authority(site.folder / "authority")
    create_certificates(site, authority)
    enable(site, "tls")
    site.apply(secret("clients", {"ca.crt": (authority.folder / "ca.crt").read_bytes()}))
    site.trusts = "clients"
    site.serves()
    store, controller = serial("segment-store", 12345), serial("controller", 9090)
    create_certificates(site, authority)
    wait_until("the segment store loads its new certificate by itself", 300, lambda: "not yet" if serial("segment-store", 12345) in (store, "") else "")
    wait_until("the controller restarts with its new certificate", 300, lambda: "not yet" if serial("controller", 9090) in (controller, "") else "")
    site.wait()
    site.serves()


@on(SIDE_BY_SIDE, namespace="default")
def test_secrets(site: Deployment) -> None:
    """The page's commands add users, change a password, and add and renew certificates. Unauthorized clients are rejected."""
    site.install()
    change_users(site)
    change_certificates(site)
    site.settings |= SHIPPED_PRAVEGA
    site.run("apply --yes")
    expect_java(site, 17)
    site.serves()
    site.client("watermark")


def token_variables(**settings: str) -> dict[str, str]:
    return {f"pravega_client_auth_{key}": value for key, value in {"method": "Bearer", **settings}.items()}


def token_environment(**settings: str) -> list[dict[str, str]]:
    return [{"name": name, "value": value} for name, value in token_variables(**settings).items()]


def check_clients(site: Deployment, pravega: dict[str, Any]) -> None:
    def token(account: str, audience: str = "pravega") -> str:
        return site.kubectl("create", "token", account, f"--audience={audience}").strip()

    template = pravega["segmentStorePodTemplate"]["spec"]
    copy = {"name": "plugin", "image": pravega["plugins"]["images"][0], "volumeMounts": [{"name": "lib", "mountPath": "/opt/pravega/plugin/lib"}]}
    expect_events(run_in_pod(site, "valid", {"serviceAccountName": "my-application", "volumes": template["volumes"], "initContainers": [copy]},
                             {"env": token_environment(loadDynamic="true"), "volumeMounts": template["containers"][0]["volumeMounts"]}), 1)
    valid, unlisted = token("my-application"), token("default")
    invalid = {"unlisted": unlisted, "audience": token("my-application", "other"), "forged": f"{valid.rpartition('.')[0]}.{unlisted.rpartition('.')[2]}"}
    for name, value in invalid.items():
        if "UNAUTHENTICATED" not in (log := run_in_pod(site, name, {}, {"env": token_environment(token=value)})) or "Read:" in log:
            raise Failed(f"the token '{name}' was not rejected:\n{log[-2000:]}")
    site.variables, site.written = token_variables(token=valid), 0
    site.serves()
    site.client("watermark", "scale")  # The controller and the segment store each authenticate for one of these.
    site.types(f"{site.command('status --check-job')} | kubectl replace --force -f -\n"
               "kubectl wait --for=condition=complete job/pravega-stream-check --timeout=2m\n")


@on(SIDE_BY_SIDE, namespace="streams")
def test_token_plugin(site: Deployment) -> None:
    """The example plugin admits a valid token, and rejects three kinds of invalid ones. The cluster has no password."""
    build_hello(site)
    site.settings |= FAST_SCALING
    site.types(block("plugins.md", "sh", "jwks") + "kubectl create serviceaccount my-application\n")
    spec = yaml.safe_load(block("plugins.md", "yaml", "segmentStores"))["spec"]
    with timed("plugins, with the settings in options"):
        change_pravega(site, spec)
        check_clients(site, spec["pravega"])
    site.types(f"kubectl delete pods -l app=test-client\n{site.command('teardown --delete-data --apply --yes')}\n")
    with timed("authImplementations, with the settings in a Secret of the upstream format"):
        lines = {"segmentstoreauthdata.txt": 'controller.connect.auth.params: "Bearer;;true"\n'}
        site.kubectl("patch", "secret", "signing-key", "-p", json.dumps({"stringData": lines}))
        handler = {"image": spec["pravega"]["plugins"]["images"][0], "source": "/plugins/*.jar"}
        site.settings |= SHIPPED_PRAVEGA
        change_pravega(site, {"pravega": {"plugins": {"images": None}, "authImplementations": {"authHandlers": [handler]},
                                          "options": dict.fromkeys(spec["pravega"]["options"])}})
        check_clients(site, spec["pravega"])
