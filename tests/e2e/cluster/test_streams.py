"""Scopes and streams in the input, as docs/streams.md describes them."""
from __future__ import annotations

import json
from typing import Any

import yaml
from harness.certificates import PASSWORD, Authority, secret
from harness.credentials import create_users
from harness.deployment import Deployment
from harness.load import Client
from harness.manual import block
from harness.outcomes import check_equal, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import CONTROLLER, PV, options

DAY = 86_400_000
NO_MAXIMUM = 2**63 - 1
EVENTS = 100  # DeclaredStreams.java writes this many to each stream.
SECURITY = {"authentication": {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": "controller-token",
                               "segmentStoreTokenSecret": "segment-store-token"},
            "tls": {"static": {"controllerSecret": "controller01", "segmentStoreSecret": "segmentstore01"}}}
ONLY_TEST_CLIENTS = {"networkPolicy": {"enabled": True, "clients": [{"podSelector": {"matchLabels": {"app": "test-client"}}}]}}
FIRST = {"events": {"scaling": {"segments": 2}}, "brief": {"retention": {"time": "1m"}}, "plain": {}}
SHORTER = {"time": "7d", "acknowledgeDataLoss": "30d to 7d"}
SIDE_BY_SIDE = Setup(at_once=2, policies=True)


class StreamReport(Client):
    program = "DeclaredStreams"


def live_streams(site: Deployment, **properties: Any) -> dict[str, Any]:
    report = StreamReport(site, **properties).finish()
    require(report["hasEmptyScope"], "the scope without streams is missing")
    return {stream["name"]: stream for stream in report["streams"]}


def create_certificates(site: Deployment) -> None:
    authority = Authority(site.folder / "authority")
    for server, host in {"controller01": CONTROLLER, "segmentstore01": f"*.pravega-pravega-segmentstore-headless.{site.namespace}.svc"}.items():
        files = authority.issue(server, [host, "localhost"])
        site.apply(secret(server, {f"{server}.pem": files["tls.crt"], f"{server}.key.pem": files["tls.key"], f"{server}.jks": files["keystore.jks"],
                                   "ca-cert": files["ca.crt"], "password": PASSWORD}))
    site.apply(secret("clients", {"ca.crt": files["ca.crt"]}))
    site.trusts = "clients"


def declare(site: Deployment, streams: dict[str, Any]) -> None:
    scopes = [{"name": "orders", "streams": [{"name": name, **settings} for name, settings in streams.items()]}, {"name": "empty"}]
    site.edit({"PravegaCluster": {"scopes": scopes}})


def await_jobs(site: Deployment) -> None:
    wait_until("the streams Jobs have succeeded", 420, lambda: " ".join(name for name in site.kubectl("get", "jobs", "-o", "name").split()
                                                                        if "-streams" in name))


def apply_plainly(site: Deployment, streams: dict[str, Any]) -> None:
    declare(site, streams)
    with timed("a plain apply has run the Job"):
        site.apply_manifests()
        await_jobs(site)


def check_creation(site: Deployment) -> dict[str, Any]:
    streams = live_streams(site, prepare=True)
    check_equal("the declared settings", {name: (streams[name]["scaling"], streams[name]["retention"]) for name in FIRST},
                {"events": (["FIXED_NUM_SEGMENTS", 0, 0, 2], None), "brief": (["FIXED_NUM_SEGMENTS", 0, 0, 1], ["TIME", 60_000, NO_MAXIMUM]),
                 "plain": (["FIXED_NUM_SEGMENTS", 0, 0, 1], None)})
    check_equal("the application's settings", streams["legacy"]["others"], ["billing", 1 << 22, 7000])
    return dict(streams["legacy"])


def check_acknowledgment(site: Deployment, legacy: dict[str, Any]) -> None:
    later = {"later": {"retention": {"size": "1Gi"}, "scaling": {"kilobytesPerSecond": 100}}}
    declare(site, FIRST | {"legacy": {"retention": {"time": "7d"}}, "plain": {"retention": {"size": "1Mi"}}} | later)
    site.apply_manifests()
    site.status_shows("acknowledgeDataLoss: 30d to 7d", "acknowledgeDataLoss: unlimited to 1Mi", "exit code 5")
    streams = live_streams(site)
    check_equal("the rejected changes have no effect", (streams["legacy"], streams["plain"]["retention"]), (legacy, None))
    check_equal("a later entry is applied", (streams["later"]["scaling"], streams["later"]["retention"]),
                (["BY_RATE_IN_KBYTES_PER_SEC", 100, 2, 1], ["SIZE", 1 << 30, NO_MAXIMUM]))
    apply_plainly(site, FIRST | {"legacy": {"retention": SHORTER}})
    check_equal("only the retention time has changed", live_streams(site)["legacy"], legacy | {"retention": ["TIME", 7 * DAY, 90 * DAY]})


def check_revert(site: Deployment) -> None:
    for segments in (49, 5, 2):
        apply_plainly(site, FIRST | {"legacy": {"retention": SHORTER}, "events": {"scaling": {"segments": segments}}})
        check_equal("the number of segments", live_streams(site)["events"]["scaling"][3], segments)


def check_leftover(site: Deployment) -> None:
    """The Job of the first input fits no node. The next plan deletes it."""
    site.edit({"RenderConfig": {"jobs": {"resources": {"requests": {"cpu": "900"}}}}})
    site.apply_manifests()
    site.status_shows("Unschedulable", "exit code 5")
    site.edit({"RenderConfig": {"jobs": {"resources": {"requests": {"cpu": "50m"}}}}})
    site.apply_manifests()
    site.run("status --wait=5m")
    site.status_shows("LeftoverJob")


def check_plans(site: Deployment) -> None:
    declare(site, FIRST | {"legacy": {"retention": SHORTER | {"time": "1d"}}})
    site.expect_failure("apply --yes", 1, "PVG1927")
    output = site.types(f"{site.command('apply --yes --accept PVG1927=PravegaCluster/pravega')} && echo applied || true\n")
    require("from 7d to 1d can delete events" in output and not output.endswith("applied\n"), f"a stale acknowledgment was used:\n{output}")
    site.status_shows("Job/pravega-streams", "acknowledgeDataLoss: 7d to 1d", "exit code 5")
    declare(site, FIRST | {"legacy": {"retention": {"time": "unlimited"}, "scaling": {"eventsPerSecond": 200}}})
    site.run_apply()
    site.matches_input()
    site.has_none("jobs", "-streams")
    legacy = live_streams(site)["legacy"]
    check_equal("the plan's changes", (legacy["retention"], legacy["scaling"]), (None, ["BY_RATE_IN_EVENTS_PER_SEC", 200, 3, 1]))


def check_removal(site: Deployment) -> None:
    wait_until("the declared retention truncates its stream", 300, lambda: "" if live_streams(site)["brief"]["events"] == 0 else "events remain")
    before = live_streams(site)
    check_equal("the other streams keep their events", [before[name]["events"] for name in ("events", "plain", "legacy")], [EVENTS] * 3)
    declare(site, {"plain": {}})
    site.run_plan()
    site.edit({"PravegaCluster": {"scopes": []}})
    site.run_apply()
    site.has_none("configmaps,jobs", "-streams")
    check_equal("removed entries keep their settings and events", live_streams(site), before)


@on(SIDE_BY_SIDE)
def test_declared_streams(site: Deployment) -> None:
    """With TLS, passwords and restricted clients, the Job creates and updates streams, and loses events only with an acknowledgment."""
    create_users(site)
    create_certificates(site)
    site.settings |= options({"controller.retention.frequency.minutes": 1})
    site.edit({"PravegaCluster": SECURITY, "RenderConfig": ONLY_TEST_CLIENTS})
    apply_plainly(site, FIRST)
    site.await_installation()
    servers = site.uids("pods")
    check_acknowledgment(site, check_creation(site))
    check_revert(site)
    check_leftover(site)
    check_plans(site)
    check_removal(site)
    check_equal("the servers have not restarted", site.uids("pods"), servers)


@on(SIDE_BY_SIDE, namespace="streams")
def test_streams_with_plugin(site: Deployment) -> None:
    """`apply` installs the oldest release with the token plugin of docs/plugins.md, and the Job authenticates with it."""
    def live_retention() -> Any:
        token = site.kubectl("create", "token", "pravega-pravega-segment-store", "--audience=pravega").strip()
        return json.loads(site.kubectl("exec", f"deployment/{CONTROLLER}", "--", "curl", "-fsS", "-H", f"Authorization: Bearer {token}",
                                       "http://localhost:10080/v1/scopes/orders/streams/events"))["retentionPolicy"]["value"]

    site.types(block("plugins.md", "sh", "jwks"))
    site.settings[f"{PV}.version"] = "0.10.0"
    site.edit({"PravegaCluster": yaml.safe_load(block("plugins.md", "yaml", "segmentStores"))["spec"]})
    for days in (7, 30):
        declare(site, {"events": {"retention": {"time": f"{days}d"}}})
        site.run_apply()
        check_equal("the retention in days", live_retention(), days)
    site.run("teardown --delete-data --apply --yes")
    site.has_none("configmaps,jobs", "-streams")
