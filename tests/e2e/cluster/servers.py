"""Scenarios for bookies, controllers and segment stores. Unless a scenario says otherwise, it uses the images of the Pravega project."""
from __future__ import annotations

import base64
import hashlib
import os
import re
import time

import pod_checks as checks
from certificates import PASSWORD, secret
from cluster import Failed, wait_until
from manifest_checks import container_port
from scenario import APACHE_BOOKIES, SERVERS, Scenario, official_zookeeper, side_by_side

LEDGERS = "/pravega/pv/bookkeeper/ledgers"
OUTAGE_SECONDS = 300
# Each segment container has its own ledger, so four of them spread the data over all bookies.
FOUR_BOOKIES = {"zookeeper": {}, "bookkeeper": {"replicas": 4},
                "pravega": {"pravega": {"options": {"pravegaservice.container.count": "4", "controller.container.count": "4"}}}}
# A server logs this text when it shuts down in order. ZooKeeper logs nothing, and exits with 143 after SIGTERM.
SHUTDOWN_MESSAGES = {"controller": "Shutting down", "segment-store": "Closing", "bookie": "Shutting down"}
# The port and the path of each component's metrics, and the start of a series name that only this component has.
METRICS: dict[str, tuple[int | str, str, str]] = {
    "controller": (10080, "/prometheus", "pravega_controller_"), "segment-store": (6061, "/prometheus", "pravega_segmentstore_"),
    "bookie": (8080, "/metrics", "bookie_"), "zookeeper": ("metrics", "/metrics", "znode_count")}
SAMPLE = re.compile(r"[a-zA-Z_:][a-zA-Z0-9_:]*(\{.*\})? [-+0-9.eE]+|[a-zA-Z_:].* (NaN|[+-]?Inf)$")


def serve(scenario: Scenario, what: str = "a client writes events and reads all of them", count: int = 300) -> None:
    scenario.serves(count)
    scenario.check(what)


def lose_bookie(scenario: Scenario) -> None:
    with scenario.step("no event is lost when one of four bookies is killed while a client writes"):
        scenario.survives(lambda: scenario.crash("bk-bookie", 3))


def restart_everything(scenario: Scenario) -> None:
    ids = checks.bookie_ids(scenario)
    scenario.stop(*SERVERS)
    come_back(scenario, ids)


def come_back(scenario: Scenario, ids: dict[str, set[str]]) -> None:
    scenario.roll_out("all pods are ready again on the same volumes")
    serve(scenario, "every event is still there")
    checks.bookies_keep_ids(scenario, ids)


def stop_in_order(scenario: Scenario, component: str) -> None:
    offsets = {pod.uid: len(pod.log(pod.container["name"])) for pod in scenario.history.of(component)}
    pods = scenario.stop(component)
    problems = [] if pods else ["there was no pod"]
    for pod in pods:
        problems += checks.unclean_stop(pod)
        if pod.stopped_at - pod.deleted_at > 60:
            problems.append(f"{pod.name}: it needed {pod.stopped_at - pod.deleted_at:.0f} s")
        if component == "zookeeper":
            if pod.status["state"].get("terminated", {}).get("exitCode") != 143:
                problems.append(f"{pod.name}: the exit code is not 143: {pod.status['state']}")
        elif SHUTDOWN_MESSAGES[component] not in (log := pod.log(pod.container["name"])[offsets[pod.uid]:]):
            problems.append(f"{pod.name}: it did not log {SHUTDOWN_MESSAGES[component]!r}: {log[-300:]!r}")
    scenario.check(f"every {component} shuts down in order within 60 s", problems)


def restarts(scenario: Scenario) -> None:
    """The size Job is left out, so ZooKeeper's preStop hook finds no stored size."""
    scenario.render(**FOUR_BOOKIES)
    scenario.apply(*(one for one in scenario.objects if one["kind"] != "Job"))
    scenario.wait(600)
    with scenario.capture(3181, "event-000") as traffic:
        serve(scenario, count=1000)
    scenario.check("without TLS, the capture finds events on their way to the bookies", traffic.unless_readable())
    checks.options_reach_jvms(scenario)
    checks.ledger_directories_are_claims(scenario, 2)
    checks.liveness_probes_succeed(scenario)
    checks.nothing_restarted(scenario)
    ids = checks.bookie_ids(scenario)
    lose_bookie(scenario)
    for component in SERVERS:
        stop_in_order(scenario, component)
    come_back(scenario, ids)


def children(scenario: Scenario, path: str) -> set[str] | None:
    """Returns None if the znode does not exist."""
    output = scenario.zookeeper("ls", path)
    if found := re.findall(r"(?m)^\[(.*)\]$", output):
        return set(filter(None, found[-1].split(", ")))
    if "Node does not exist" not in output:
        raise Failed(f"zkCli.sh ls {path}: {output[-500:]}")
    return None


def remove_bookie(scenario: Scenario) -> None:
    scenario.configure(bookkeeper={"replicas": 3})
    before = children(scenario, f"{LEDGERS}/cookies") or set()
    scenario.pravegagen("apply", "--yes", "--timeout=10m")
    after = children(scenario, f"{LEDGERS}/cookies") or set()
    scenario.expect("the scale-down deletes only the cookie of the last bookie",
                    ([cookie.rpartition("-")[0] for cookie in before - after], len(after)), (["bk-bookie-3"], 3))
    serve(scenario, "every event is there without the last bookie")


def ledger_directory(scenario: Scenario) -> None:
    """A bookie rejects a directory that its cookie does not list, unless allowStorageExpansion is set."""
    scenario.roll_out(zookeeper={}, bookkeeper={}, pravega={})
    serve(scenario)
    ids = checks.bookie_ids(scenario)
    scenario.configure(bookkeeper={"options": {"ledgerDirectories": "/bk/ledgers-0,/bk/ledgers-1,/bk/ledgers-2"}})
    config_maps = scenario.planned("ConfigMap", "bk-bookie", "plan", "--from-cluster")
    scenario.expect("the plan sets allowStorageExpansion and then removes it",
                    [one["data"].get("BK_allowStorageExpansion") for one in config_maps], ["true", None])
    scenario.pravegagen("apply", "--yes", "--timeout=10m")
    scenario.stop("bookie")
    come_back(scenario, ids)
    checks.ledger_directories_are_claims(scenario, 3)


def remove_metadata(scenario: Scenario) -> None:
    (job,) = scenario.planned("Job", "-metadata-removal", "teardown", "--delete-data")
    scenario.stop("controller", "segment-store")
    name = scenario.start_job(job)

    def rejected() -> bool:
        return any("bk-bookie-0" in pod.log() and (pod.restarts or pod.manifest["status"]["phase"] == "Failed") for pod in scenario.job_pods(name))

    with scenario.step("the Job fails while bookies run, and lists them"):
        wait_until("the Job fails", 120, lambda: "" if rejected() else "not yet")
    scenario.delete_job(name)
    scenario.check("the metadata of running bookies is kept", [] if children(scenario, "/pravega/pv") else ["/pravega/pv is deleted or empty"])
    scenario.stop("bookie")
    others = children(scenario, "/")
    scenario.wait_for_job(scenario.start_job(job))
    scenario.expect("the Job deletes the cluster's metadata and nothing else",
                    (children(scenario, "/pravega/pv"), children(scenario, "/")), (None, others))


def scale_down(scenario: Scenario) -> None:
    scenario.roll_out(**FOUR_BOOKIES)
    serve(scenario)
    remove_bookie(scenario)
    remove_metadata(scenario)


def apache_image(scenario: Scenario) -> None:
    scenario.roll_out(**FOUR_BOOKIES)
    serve(scenario)
    ids = checks.bookie_ids(scenario)
    scenario.survives(lambda: scenario.roll_out("the bookies move to Apache's image one at a time", bookkeeper=APACHE_BOOKIES))
    scenario.check("no event that was written during the move is lost")
    checks.bookies_keep_ids(scenario, ids)
    lose_bookie(scenario)
    scenario.stop(*SERVERS)
    come_back(scenario, ids)
    remove_bookie(scenario)


def install_with_authentication(scenario: Scenario) -> None:
    password, inline, key = "right-password-61", "inline-value-8824", 'signing-key-5309 with "quotes" and \\'
    salt = os.urandom(32)
    hashed = f"5000:{salt.hex()}:{hashlib.pbkdf2_hmac('sha256', password.encode(), salt, 5000, 64).hex()}".encode().hex()
    token = base64.b64encode(f"admin:{password}".encode()).decode()
    credentials = {"pravega.client.auth.method": "Basic", "pravega.client.auth.token": token}
    scenario.apply(secret("passwords", {"userdata.txt": f"admin:{hashed}:prn::*,READ_UPDATE;\n"}),
                   secret("controller-token", {"delegationToken.signingKey.basis": key}),
                   secret("store-token", {"delegationToken.signingKey.basis": key, **credentials}))
    option = {"metrics.influxDB.connect.credentials.pwd": inline}
    scenario.roll_out(zookeeper={}, bookkeeper={}, pravega={"pravega": {"options": option}, "authentication": {
        "enabled": True, "passwordAuthSecret": "passwords", "controllerTokenSecret": "controller-token", "segmentStoreTokenSecret": "store-token"}})
    scenario.variables = {"CLIENT_USER": "admin", "CLIENT_PASSWORD": password}
    serve(scenario, "a client with the password writes and reads", 500)
    clients = {}
    for what, user, attempt in (("a wrong password", "admin", "wrong"), ("an unknown user", "nobody", password)):
        scenario.variables = {"CLIENT_USER": user, "CLIENT_PASSWORD": attempt}
        clients[what] = scenario.start_client("write:500:1", limit=45)
    for what, client in clients.items():
        try:
            scenario.finish_client(client)
            problems = ["the client wrote an event"]
        except Failed as failure:
            problems = [] if re.search("client: (failed|gave up)", str(failure)) else [str(failure)]
        scenario.check(f"{what} is rejected", problems)
    expected = {"segment-store": {"autoScale.security.auth.token.signingKey.basis": key, **credentials, **option},
                "controller": {"controller.security.auth.delegationToken.signingKey.basis": key}}
    for component, properties in expected.items():
        (pod,) = scenario.history.of(component)
        scenario.check(f"the secrets reach the JVM of the {component}", checks.missing_properties(pod, properties))
    checks.options_reach_jvms(scenario)
    checks.secrets_are_hidden(scenario, {"the password": password, "its hash": hashed, "the token": token, "the signing key": key,
                                         "the inline value": inline})
    scenario.variables = {"CLIENT_USER": "admin", "CLIENT_PASSWORD": password}


def authentication_and_rocksdb(scenario: Scenario) -> None:
    """Bookies with DbLedgerStorage move to Apache's image. The short flush interval keeps them from restoring entries from their journals."""
    options = {"ledgerStorageClass": "org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage", "flushInterval": "1000"}
    scenario.configure(bookkeeper={"options": options})
    install_with_authentication(scenario)
    scenario.configure(bookkeeper=APACHE_BOOKIES)
    restart_everything(scenario)


def scrape(scenario: Scenario, component: str) -> None:
    """Connects to the pod's address from outside its node, as Prometheus does."""
    port, path, series = METRICS[component]
    pods = scenario.history.of(component)
    problems = [] if pods else ["there is no pod"]
    for pod in pods:
        url = f"http://{pod.address}:{container_port(pod.manifest, port)}{path}"
        text = scenario.cluster.inside("curl", "-fsS", "--noproxy", "*", "-m", "20", url)
        lines = [line for line in text.splitlines() if line and not line.startswith("#")]
        problems += [f"{pod.name}: not a sample: {line[:100]}" for line in lines if not SAMPLE.match(line)][:3]
        if not any(line.startswith(series) for line in lines):
            problems.append(f"{pod.name}: none of the {len(lines)} samples starts with {series}")
    scenario.check(f"every {component} serves its Prometheus metrics on port {port}", problems)


def zookeeper_tls(scenario: Scenario) -> None:
    """Uses the images of ZooKeeper's and BookKeeper's own projects, with metrics."""
    scenario.issue_certificate("zk-tls", "zk-client", "zk-headless")
    with scenario.capture(2888, "/pravega") as traffic:
        scenario.roll_out(zookeeper={**official_zookeeper(), "replicas": 3, "tls": {"secretName": "zk-tls"}},
                          bookkeeper={**APACHE_BOOKIES, "metrics": {}}, pravega={"pravega": {"metrics": {}}})
        serve(scenario, count=1000)
    scenario.check("no znode name is readable between the members", traffic.unless_encrypted())
    scenario.check("every other server connects to ZooKeeper with TLS",
                   [problem for pod in scenario.history.of("bookie", "controller", "segment-store")
                    for problem in checks.missing_properties(pod, {"zookeeper.client.secure": "true"})])
    for component in METRICS:
        scrape(scenario, component)
    checks.liveness_probes_succeed(scenario)
    checks.nothing_restarted(scenario)
    checks.secrets_are_hidden(scenario, {"the key store password": PASSWORD})
    restart_everything(scenario)


def bookie_tls(scenario: Scenario) -> None:
    """Uses the image's own client, because Pravega 0.13 cannot connect to bookies with TLS."""
    def write() -> None:
        with scenario.capture(3181, "foobar") as traffic:  # The client writes this text.
            output = scenario.kubectl("exec", "bk-bookie-0", "--", "sh", "-c", "/opt/bookkeeper/bin/bookkeeper shell simpletest "
                                      "-ensemble 3 -writeQuorum 3 -ackQuorum 2 -numEntries 500 2>&1")
        scenario.check("the client writes and reads 500 entries", [] if "500 entries written" in output else [output[-600:]])
        scenario.check("no entry is readable on its way to the bookies", traffic.unless_encrypted())

    scenario.issue_certificate("zk-tls", "zk-client", "zk-headless")
    scenario.issue_certificate("bk-tls", "bk-bookie-headless")
    scenario.roll_out(zookeeper={"replicas": 3, "tls": {"secretName": "zk-tls"}}, bookkeeper={"tls": {"secretName": "bk-tls"}})
    write()
    scenario.roll_out("the bookies move to Apache's image one at a time", bookkeeper=APACHE_BOOKIES)
    write()
    checks.nothing_restarted(scenario)
    checks.secrets_are_hidden(scenario, {"the key store password": PASSWORD})


def lose_segment_stores(scenario: Scenario) -> None:
    """The liveness probes of the other servers must not depend on the segment stores."""
    stores = scenario.history.of("segment-store")
    before = checks.liveness_results(scenario)
    scenario.crash("pv-pravega-segment-store", 0)
    time.sleep(OUTAGE_SECONDS)
    results = checks.liveness_results(scenario) - before
    for pod in scenario.history.of("controller", "bookie", "zookeeper"):
        good, bad = results[pod.uid, "successful"], results[pod.uid, "failed"]
        enough = good >= OUTAGE_SECONDS / pod.container["livenessProbe"]["periodSeconds"] / 2
        scenario.check(f"{pod.name}: {good} liveness probes succeed without segment stores", [] if enough and not bad else [f"{bad} failed"])
    scenario.kubectl("scale", "statefulset/pv-pravega-segment-store", f"--replicas={len(stores)}")
    scenario.wait(600)
    serve(scenario, "a client writes and reads after the outage", 500)
    checks.nothing_restarted(scenario, exempt=stores)


def racks_and_outage(scenario: Scenario) -> None:
    def check_racks(count: int) -> None:
        bookies = scenario.history.of("bookie")
        for store in scenario.history.of("segment-store"):
            placed = re.findall(r"(?m)Adding a new node: /(\S+)/(\S+?)(?::\d+)?$", store.log())
            found = {pod.name: {rack for rack, bookie in placed if bookie.startswith(pod.name)} for pod in bookies}
            scenario.expect(f"{store.name} knows the zones of {count} bookies",
                            (len(bookies), found), (count, {pod.name: {pod.labels["pravegagen.io/zone"]} for pod in bookies}))

    scenario.roll_out(zookeeper={}, bookkeeper={"rackAwareness": {"zones": ["zone-a", "zone-b", "zone-c"]}},
                      pravega={"pravega": {"segmentStoreReplicas": 2}})
    serve(scenario, count=500)
    check_racks(3)
    scenario.kubectl("scale", "statefulset/bk-bookie-zone-b", "--replicas=2")
    scenario.wait()
    serve(scenario, "a client writes and reads with another bookie in zone-b", 500)
    check_racks(4)
    checks.nothing_restarted(scenario)
    lose_segment_stores(scenario)


# The longest scenarios come first.
SCENARIOS = {function.__name__.replace("_", "-"): function for function in (
    apache_image, racks_and_outage, scale_down, restarts, zookeeper_tls, ledger_directory, authentication_and_rocksdb, bookie_tls)}
CASES = {"servers": (side_by_side(SCENARIOS, at_once=2), 3)}
