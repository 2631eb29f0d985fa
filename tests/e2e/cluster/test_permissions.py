"""Holds real servers, as the command renders them, to the tables of docs/permissions.md."""
from __future__ import annotations

import base64
import contextlib
import hashlib
import os
import re
import signal
import subprocess
import time

import pytest
from harness.cluster import JAVA, ROOT
from harness.manual import block
from harness.outcomes import wait_until
from harness.plain_pravega import Pravega, render
from released_build import released_build

FAULTY_RELEASE = "23aefe45"
SIGNING_KEY, TOKEN_SECONDS = "a-signing-key", 45
OPTIONS = {"pravegaservice.admin.gateway.enable": "true", "controller.watermarking.frequency.seconds": "1",
           "controller.security.auth.delegationToken.ttl.seconds": str(TOKEN_SECONDS)}
PROMETHEUS = {f"{server}metrics.{name}.enable": "true" for server in ("", "controller.") for name in ("statistics", "prometheus")}
GRANTS = {"admin": {"admin": True}, "writer": {"write": ["prices", "shop", "demo"]}, "reader": {"read": ["prices", "shop"]},
          "creator": {"read": ["prices", "shop"]}, "other": {"write": ["price"]}, "copier": {"write": ["demo"], "read": ["shop"]}}
STREAM_GRANTS = {"stream-writer": {"write": ["prices/events", "shop/sales", "shop/stock"]},
                 "stream-reader": {"read": ["prices/events", "shop/sales", "shop/stock"]}}
# The password file and the plugin each have users like these. The name of the other team's scope is a prefix of `prices`.
LEVELS = {"writer": ("READ_UPDATE", "prices"), "reader": ("READ", "prices"), "other": ("READ_UPDATE", "price")}
COLUMNS = {"admin": "`admin: true`", "writer": "`write: [prices]`", "reader": "`read: [prices]`", "stream-writer": "`write: [prices/events]`",
           "stream-reader": "`read: [prices/events]`", "other": "Grants in other scopes", "anonymous": "No login", "impostor": "No login"}


def tables(first_column):
    """Returns the rows of the manual's tables with that first heading."""
    for text in re.findall(r"(?m)(?:^\|.*\n)+", (ROOT / "docs/permissions.md").read_text()):
        headings, _, *rows = ([cell.strip() for cell in line.split("|")[1:-1]] for line in text.splitlines())
        if headings[0] == first_column:
            yield from (dict(zip(headings, row, strict=True)) for row in rows)


ROLES = {row["Role"]: row for row in tables("Role")}
OBJECTS = {row["Object"]: row for row in tables("Object")}
NEEDS = {request: row["Needs"] for row in tables("Needs") for request in re.findall("`(.+?)`", row["Requests"])}


def role_for(request, target):
    """Applies the manual's tables, and the sentences around them."""
    if target.startswith(("merge", "path")):
        return "Signing key"
    needs = "Write access" if request.startswith("create") and "group" in target else NEEDS[request]
    row = {"future group": "Another user's reader group", "admin gateway": "Stream", "another stream": "Stream"}.get(target, target)
    role = OBJECTS[row].get(needs, needs)
    return {"Reader": "Scope reader", "Writer": "Scope writer"}.get(role, role) if target == "another stream" else role


def basic(user, password=None):
    return base64.b64encode(f"{user}:{password or f'password-{user}'}".encode()).decode()


def password_line(user, level, scope):
    """The ACL is the one that the manual of 0.3.0 shows."""
    salt = os.urandom(32)
    hashed = f"5000:{salt.hex()}:{hashlib.pbkdf2_hmac('sha256', f'password-{user}'.encode(), salt, 5000, 64).hex()}"
    return f"{user}:{hashed.encode().hex()}:prn::/scope:{scope},{level};prn::/scope:{scope}/*,{level}\n"


class Site:
    """One controller and one segment store, and the program harness/java/Teams.java."""

    def __init__(self, directory, pravegagen, cleanup, version):
        secrets = {user: {"password": f"password-{user}"} for user in GRANTS | STREAM_GRANTS}
        secrets["admin"]["delegationToken.signingKey.basis"] = SIGNING_KEY
        secrets["file"] = {"userdata.txt": "".join(password_line(f"file-{user}", *grant) for user, grant in LEVELS.items())}
        self.version, self.grants, self.commands = version, {}, {}
        self.servers = Pravega(directory, pravegagen, cleanup, "pravega" if version == "0.13.0" else f"pravega-{version[:4]}", secrets)
        (directory / "plugin/META-INF/services").mkdir(parents=True)
        (directory / "plugin/META-INF/services/io.pravega.auth.AuthHandler").write_text("GrantPlugin\n")
        self.plugin = [directory / "plugin", self.servers.store.compiled(JAVA / "GrantPlugin.java", "pravega-0.10")]
        self.teams = self.spawn(cleanup, self.servers.client("Teams"), "teams", stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def spawn(self, cleanup, command, log_name, **options):
        log = cleanup.enter_context((self.servers.directory / f"{log_name}.log").open("a"))
        options = {"stdout": log, "cwd": self.servers.directory, **options}
        process = cleanup.enter_context(subprocess.Popen(command, stderr=log, text=True, start_new_session=True, **options))
        cleanup.callback(lambda: process.poll() is None and os.killpg(process.pid, signal.SIGKILL))
        return process

    def deploy(self, pravegagen, grants, *servers):
        """Replaces the servers that another command has rendered."""
        self.grants = grants
        authentication = {"enabled": True, "controllerTokenSecret": "admin", "segmentStoreTokenSecret": "admin", "serverUser": "admin",
                          "passwordAuthSecret": "file", "users": [{"name": user, "passwordSecret": user, **one} for user, one in grants.items()]}
        objects = render(pravegagen, self.version, authentication, OPTIONS if self.version == "0.10.0" else OPTIONS | PROMETHEUS)
        for server in servers:
            if self.commands.get(server) != pravegagen:
                self.servers.replace(server, objects, self.plugin)
                self.commands[server] = pravegagen
        self.servers.await_ready()

    def run(self, script):
        """Each line is a command of Teams.java, and its expected result after an arrow."""
        steps = [line.strip().partition(" -> ") for line in script.strip().splitlines()]
        wrong = [f"{command} -> {result}" for command, _, expected in steps if (result := self.ask(command)) != (expected or "done")]
        assert not wrong, "\n".join(wrong)

    def ask(self, command):
        print(command, file=self.teams.stdin, flush=True)
        result = self.teams.stdout.readline().strip()
        print(command, "->", result)
        return result

    def deviations(self, *only):
        """Sends every request as each user, and returns the results that differ from the manual."""
        logins = {user: f"Basic {basic(user)}" for user in [*self.grants, *(f"file-{user}" for user in LEVELS)] if user != "copier"}
        logins |= {f"plugin-{user}": "Bearer " + "@".join(grant) for user, grant in LEVELS.items()}
        logins |= {"anonymous": "", "impostor": f"Basic {basic('admin', 'a guess')}"}
        logins = {user: login for user, login in logins.items() if not only or user in ("admin", "creator", *only)}
        classpath = self.servers.store.classpath(self.servers.profile)
        command = [*self.servers.client("Requests"), SIGNING_KEY, classpath, self.version, *map("=".join, logins.items())]
        done = subprocess.run(command, cwd=self.servers.directory, capture_output=True, text=True, timeout=1500, check=False)
        assert done.returncode == 0, done.stderr
        served = set(re.findall(r"(?m)^served\t(.*)", done.stdout))
        assert served == set(NEEDS) if self.version == "0.13.0" else served < set(NEEDS), served ^ set(NEEDS)
        results = [line.split("\t") for line in re.findall(r"(?m)^result\t(.*)", done.stdout)]
        for user in logins.keys() - {"creator"}:
            assert {request for sender, _, request, _ in results if sender == user} == served, user
        wrong = set()
        for user, target, request, result in results:
            is_allowed = user == "key" or ROLES[role_for(request, target)][COLUMNS[re.sub("^(file|plugin)-", "", user)]] == "yes"
            if (user, request) == ("impostor", "getControllerServerList"):
                is_allowed = False
            if result != ("allowed" if is_allowed else "refused"):
                wrong.add(f"{user}: {request} on {target} is {result}")
        print(f"\nPravega {self.version}: {len(served)} types of requests, {len(results)} results, {len(wrong)} deviations", *sorted(wrong), sep="\n")
        return wrong


def use_java_client(site):
    site.run("""
        createStream shop sales -> true
        createStream shop secrets -> true
        listStreams stream-reader -> [sales]
        createGroup stream-reader mine shop/secrets -> refused
        createGroup stream-reader mine shop/sales -> true
        write stream-writer sales first
        read stream-reader mine -> first
        commit stream-writer sales committed
        read stream-reader mine -> committed
        watermark stream-writer sales stream-reader mine -> true
        checkpoint stream-reader mine -> checkpoint
        inspectGroup reader mine -> [stream-reader]
        read reader mine -> refused
        resetGroup reader mine shop/sales -> refused
        deleteGroup reader mine -> refused
        leave stream-reader mine -> true
        resetGroup stream-reader mine shop/sales
        read stream-reader mine -> first
        leave stream-reader mine -> true
        deleteGroup stream-reader mine
        createGroup reader mine shop/sales -> true
        read reader mine -> first
        leave reader mine -> true
        deleteGroup writer mine
        createGroup writer shared shop/sales -> true
        createTable writer stock -> true
        put writer stock one -> true
        get reader stock -> one of 1
        put stream-writer stock two -> true
        put reader stock three -> refused
        get stream-reader stock -> two of 1
        get other stock -> refused
        """)
    assert not transfer_group(site, "creator")
    assert transfer_group(site, "writer")
    site.run("read creator shared -> first")


def transfer_group(site, user):
    """The user gives the group `shared` to the user `creator`, with the manual's request."""
    script = block("permissions.md", "sh").replace("orders:$(cat orders.password)", f"{user}:password-{user}")
    script = script.replace("audit", "creator").replace("orders", "shop").replace("reports", "shared")
    variables = {"PATH": os.environ["PATH"], "CONTROLLER_REST_URL": "http://localhost:10080"}
    return subprocess.run([*site.servers.inside, "sh", "-ec", script], env=variables, check=False).returncode == 0


@pytest.fixture(scope="module")
def newest(tmp_path_factory, pravegagen):
    with contextlib.ExitStack() as cleanup:
        yield Site(tmp_path_factory.mktemp("permissions"), pravegagen, cleanup, "0.13.0")


@pytest.fixture
def released_site(newest):
    newest.deploy(released_build(FAULTY_RELEASE) / "cmd/pravegagen/pravegagen", GRANTS, "segmentstore", "controller")
    return newest


@pytest.fixture
def site(newest, pravegagen):
    newest.deploy(pravegagen, GRANTS | STREAM_GRANTS, "segmentstore", "controller")
    return newest


def test_release_deviates_from_the_manual(released_site):
    assert released_site.deviations("reader", "other", "anonymous") >= {
        "reader: TruncateSegment on Stream is allowed", "reader: deleteReaderGroup on Another user's reader group is allowed",
        "reader: ConditionalAppend on Watermarks of a stream is allowed", "reader: getCurrentSegmentsKeyValueTable on Stream is refused",
        "other: ReadSegment on Stream is allowed", "other: MergeSegments on merge from another scope is allowed",
        "other: createReaderGroup on Stream is allowed", "anonymous: CreateTransientSegment on Stream is allowed"}


def test_update_keeps_clients_working(released_site, pravegagen):
    site = released_site
    site.run("createStream shop orders -> true\ncreateGroup creator earlier shop/orders -> true\nwrite writer orders old\nread creator earlier -> old")
    for server in ("segmentstore", "controller"):
        site.deploy(pravegagen, GRANTS | STREAM_GRANTS, server)
        site.run(f"""
            write writer orders {server}
            read creator earlier -> {server}
            createGroup reader {server} shop/orders -> true
            read reader {server} -> old
            """)
    site.run("""
        leave creator earlier -> true
        writeLarge writer orders
        read reader earlier -> 9437184
        deleteGroup creator segmentstore
        deleteGroup creator controller -> refused
        """)


def test_java_client(site):
    use_java_client(site)


def test_requests_equal_the_manual(site):
    assert not site.deviations()


def test_tables_outlast_their_tokens(site):
    site.run("createStream shop any -> true\ncreateTable writer lasting -> true\nput writer lasting one -> true\nget reader lasting -> one of 1")
    expiry = time.monotonic() + TOKEN_SECONDS
    wait_until("the tokens have expired", 2 * TOKEN_SECONDS, lambda: "" if time.monotonic() > expiry else "not yet")
    site.run("put writer lasting two -> true\nget reader lasting -> two of 1")


def test_python_and_flink(site, tmp_path):
    """Flink copies the stream of the Python program. Its reader group is in a scope that its user can only read."""
    def login(user):
        return {**os.environ, "pravega_client_auth_method": "Basic", "pravega_client_auth_token": basic(user)}

    (tmp_path / "hello.py").write_text(block("clients.md", "python").replace('"demo"', '"shop"'))
    source = '.forStream("shop/greetings").withReaderGroupScope("shop")'
    # The first checkpoint can start before the source has joined its group, and then has to expire.
    copy = block("clients.md", "java", "class Copy").replace('.forStream("greetings")', source).replace("120_000", "20_000")
    # On a busy machine, the job's submission takes longer than Flink's default of 10 seconds.
    patient = 'createLocalEnvironment(1, new org.apache.flink.configuration.Configuration() {{ setString("akka.ask.timeout", "2 min"); }})'
    (tmp_path / "Copy.java").write_text(copy.replace("getExecutionEnvironment()", patient))
    (tmp_path / "pom.xml").write_text(re.sub(r"<dependency>.*</dependency>", block("clients.md", "xml", "flink"), block("clients.md", "xml")))
    build = [block("clients.md", "sh", "pip install"), block("clients.md", "sh", "mvn"), block("clients.md", "sh", "javac").splitlines()[0]]
    subprocess.run(["sh", "-ec", "\n".join(build)], cwd=tmp_path, check=True)
    site.run("createStream shop greetings -> true\ncreateStream demo copies -> true\ncreateGroup writer copies demo/copies -> true")
    uri, inside = "tcp://localhost:9090", site.servers.inside
    python = [*inside, "venv/bin/python", "hello.py"]
    subprocess.run([*python, "write", uri], input="Hello\n", text=True, cwd=tmp_path, env=login("writer"), check=True, timeout=120)
    with contextlib.ExitStack() as cleanup:
        site.spawn(cleanup, [*python, "read", uri], "python", cwd=tmp_path, env=login("writer"))
        site.spawn(cleanup, [*inside, *site.servers.java(), "-cp", "lib/*:.", "Copy", uri], "flink", cwd=tmp_path, env=login("copier"))
        log = site.servers.directory / "python.log"
        wait_until("Python reads the event", 120, lambda: "" if "Read: Hello" in log.read_text() else log.read_text() or "no output")
        site.run("read writer copies -> Hello")


def test_oldest_pravega(tmp_path, pravegagen):
    with contextlib.ExitStack() as cleanup:
        oldest = Site(tmp_path, pravegagen, cleanup, "0.10.0")
        oldest.deploy(pravegagen, GRANTS | STREAM_GRANTS, "segmentstore", "controller")
        assert not oldest.deviations("writer", "reader", *STREAM_GRANTS, "other", "anonymous")
        use_java_client(oldest)
