"""Runs the scripts of the bookie Jobs against recorded output of `bookkeeper shell`, and against corrupted variants of that output.

tests/differential/servers/bookie_jobs.py --record writes the recordings.
"""
import http.server
import os
import pathlib
import re
import subprocess
import tempfile
import threading
import unittest

import planned
import pytest

HERE = pathlib.Path(__file__).resolve().parent
A, B, OWN, NEW = "bk-bookie-0-7", "bk-bookie-1-7", "bk-bookie-2-7", "bk-bookie-2-9"
PASSWORD = "Q0FOQVJZ"
# A sleep takes no real time, but advances the script's clock by 20 times its duration.
CLOCK = "sleep() { SECONDS=$((SECONDS + 20 * $1)); }\n"


def recording(version):
    parts = re.split(r"(?m)^=== (.*)\n", (HERE / f"recorded/{version}.txt").read_text())
    return dict(zip(parts[1::2], parts[2::2], strict=True))


class Bookie(http.server.BaseHTTPRequestHandler):
    """Answers with the HTTP status in the file "put"."""

    def do_PUT(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response_only(int(subprocess.check_output(["./bookkeeper", "http", "PUT", self.path, body], cwd=self.server.directory)))
        self.end_headers()


@pytest.fixture(scope="class")
def jobs(request, pravegagen):
    request.cls.scripts = planned.job_scripts(pravegagen)
    with http.server.HTTPServer(("127.0.0.1", 0), Bookie) as request.cls.server:
        threading.Thread(target=request.cls.server.serve_forever, args=(0.05,), daemon=True).start()
        yield
        request.cls.server.shutdown()


@pytest.mark.usefixtures("jobs")
class JobTest(unittest.TestCase):
    recorded = recording("4.17.3")

    def bookies(self, *ids, host="UNKNOWN"):
        lines = self.recorded["bookies"].splitlines(keepends=True)
        (row,) = [re.sub(r"Hostname:[\w.]+", f"Hostname:{host}", line) for line in lines if A in line]
        header = "".join(line for line in lines if "BookieID" not in line)
        return header + "".join(row.replace(A, name) for name in ids) if ids else self.recorded["no-bookies"]

    def ledger(self, *ensembles, write=2, ack=2, state="OPEN", number=0):
        fragments = ", ".join(f"{5 * index}=[{', '.join(ids)}]" for index, ids in enumerate(ensembles))
        fields = f"ensembleSize={len(ensembles[0])}, writeQuorumSize={write}, ackQuorumSize={ack}, state={state}, "
        text = re.sub(r"ensembleSize=.*?(?=digestType)", fields, self.recorded["ledgers"]).replace("ledgerID: 0", f"ledgerID: {number}")
        return re.sub(r"ensembles=\{.*?\}", f"ensembles={{{fragments}}}", text)

    def job(self, name, code, message, files=None, **answers):
        """By default, the bookie has stopped and shares one ledger with bookie A, and all commands succeed. Returns the commands."""
        defaults = {"cookies": self.recorded["cookies"], "writable": self.bookies(A, B), "read_only": self.bookies(), "put": "200",
                    "ledgers": self.recorded["ledgers"], "copy-1/ledgers": self.recorded["no-ledgers"], "delete-1/cookies": self.bookies(A, B),
                    "traffic": "eth0: 0\n"}
        with tempfile.TemporaryDirectory() as self.server.directory:
            directory = pathlib.Path(self.server.directory)
            for path, text in (defaults | (files or {}) | answers).items():
                if text is not None:
                    (directory / path).parent.mkdir(exist_ok=True)
                    (directory / path).write_text(text)
            (directory / "bookkeeper").symlink_to(HERE / "bookkeeper")
            script = CLOCK + planned.localized(self.scripts[name], directory).replace("/proc/net/dev", "traffic")
            if "hang" in (files or {}).values():
                script = script.replace("timeout 600", "timeout 0.2")
            done = subprocess.run(["bash", "-c", script], cwd=directory, capture_output=True, text=True, check=False, timeout=90,
                                  env={"PATH": os.environ["PATH"], "ZK_URL": "unused", "BK_httpServerPort": str(self.server.server_port)})
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
            self.assertIn(message, done.stdout)
            self.assertEqual(done.stderr, "")
            self.assertNotIn(PASSWORD, done.stdout)
            return (directory / "calls").read_text()


class Formats:
    """These tests run for each version."""

    def test_recorded_output(self):
        self.assertIn(PASSWORD, self.recorded["ledgers"])
        self.job("check", 0, "can be deleted", ledgers="[0.1s][info][gc] Using G1\nWARNING: reflective access\n" + self.recorded["ledgers"])
        self.job("check", 1, "PVG1915: 1 ledger(s) can have entries with no surviving replica: 0\n", writable=self.bookies(B))
        self.job("check", 1, f"is running as bookie {OWN}", writable=self.recorded["bookies"])
        self.assertIn(f"copy: recover -f {OWN}\n", self.job("retire", 0, f"Deleted the cookie of {OWN}"))

    def test_corrupted_ledgers(self):
        for pattern, replacement in (("LedgerMetadata", "Metadata"), (r".*ledgerID: 0.*\n|ledgerId=0, ", ""), (r"(?m)^INFO List\w+ ", "12:00 "),
                                     (r".* LedgerMetadata.*\n|, metadata=.*", ""), (r"(ensembles=.{20}).*", r"\1")):
            with self.subTest(pattern):
                self.job("check", 1, "cannot parse", ledgers=re.sub(pattern, replacement, self.recorded["ledgers"]))

    def test_corrupted_lists(self):
        self.job("check", 1, "cannot parse", writable=self.recorded["bookies"].replace(f"BookieID:{OWN}", f"ID:{OWN}"))


@pytest.mark.sampled
class Version414(Formats, JobTest):
    recorded = recording("4.14.1")

    def test_ledger_is_deleted_during_the_listing(self):
        error = {"ledgers": self.recorded["ledgers"] + "ERROR ListLedgersCommand Unable to read the ledger: 1 information\n", "ledgers.exit": "255"}
        self.job("check", 0, "can be deleted", error | {"ledgers-6/ledgers": self.recorded["ledgers"], "ledgers-6/ledgers.exit": "0"})
        self.job("check", 1, "if a ledger is deleted meanwhile", error)


class Version417(Formats, JobTest):
    pass


@pytest.mark.sampled
class Version418(Formats, JobTest):
    recorded = recording("4.18.0")

    def test_hidden_attributes(self):
        self.job("check", 1, "cannot parse", ledgers=re.sub(r" \{.*", "", self.recorded["ledgers"]))


class Queries(JobTest):
    def test_version_4_9_can_only_be_upgraded(self):
        old = recording("4.9.2")
        self.job("drain", 1, "Upgrade the bookies", {"cookies.exit": "255"}, cookies=old["cookies"])

    def test_silence_is_an_error(self):
        self.job("check", 1, "cannot parse", ledgers="")
        self.job("check", 1, "cannot parse", read_only=self.recorded["no-ledgers"])
        self.job("check", 1, "no cookie of any bookie", cookies=self.bookies())

    def test_error_with_exit_code_0(self):
        self.job("check", 1, "ZooKeeper is running", writable=self.bookies(A) + "ERROR DiscoveryCommand Fail to process command 'list'\n")

    def test_changed_fields(self):
        for old, new in (("ackQuorumSize", "acks"), ("lastEntryId=9", "lastEntryId=Optional[9]"), ("Size=2, write", "Size=3, write"), (OWN, f"<{OWN}>")):
            with self.subTest(old):
                self.job("check", 1, "cannot parse", ledgers=self.recorded["ledgers"].replace(old, new))


class Replacement(JobTest):
    def test_surviving_replicas(self):
        three = (OWN, A, B)
        for is_safe, ledger in ((False, self.ledger(three)), (True, self.ledger(three, state="CLOSED, length=1, lastEntryId=0")),
                                (False, self.ledger((OWN, B), (A, B))), (True, self.ledger(three, write=3, ack=3)),
                                (False, self.ledger(three, write=3))):
            with self.subTest(ledger):
                self.job("check", int(not is_safe), "can be deleted" if is_safe else f"bookies: {B} {OWN}\n", ledgers=ledger, writable=self.bookies(A))

    def test_accepted_loss(self):
        self.job("accepted-check", 0, "PVG1915", writable=self.bookies(B))
        self.assertNotIn("delete", self.job("accepted-recover", 0, "You accepted", {"copy-1/ledgers": None}, writable=self.bookies(B, NEW)))

    def test_only_the_old_id_is_recovered(self):
        ids = (OWN, NEW, "bk-bookie-21-7")
        calls = self.job("recover", 0, "Deleted the cookie", cookies=self.bookies(*ids), writable=self.bookies(NEW), ledgers=self.ledger(ids))
        self.assertEqual(set(re.findall(r"bk-\S+", calls)), {OWN})


class Removal(JobTest):
    def test_drain_makes_the_bookie_read_only(self):
        calls = self.job("drain", 0, "is now read-only", {"put-1/writable": self.bookies(A, B), "put-1/read_only": self.bookies(OWN)},
                         writable=self.recorded["bookies"])
        self.assertLess(calls.index('{"readOnly":true}'), calls.index("copy"))

    def test_drain_needs_enough_other_writable_bookies(self):
        calls = self.job("drain", 1, "needs 3 writable bookies, but only 2", writable=self.recorded["bookies"], ledgers=self.ledger((A, B, OWN)))
        self.assertNotRegex(calls, "put|copy")

    def test_failed_drain_makes_the_bookie_writable(self):
        files = {"put-1/writable": self.bookies(A, B), "put-1/read_only": self.bookies(OWN), "copy-1/ledgers": None}
        calls = self.job("drain", 1, "accepts writes again", files, writable=self.recorded["bookies"])
        self.assertEqual(re.findall('"readOnly":(.*)}', calls), ["true", "false"])

    def test_decommission_keeps_the_cookie(self):
        self.assertNotIn("delete", self.job("decommission", 0, "Copying 1 ledger"))

    def test_bookie_returns(self):
        everyone, empty = self.recorded["bookies"], self.recorded["no-ledgers"]
        self.assertNotIn("delete", self.job("retire", 1, "Expected 0 running", read_only=self.bookies(OWN)))
        self.assertNotIn("delete", self.job("retire", 1, "was not deleted", {"ledgers-1/writable": everyone}, ledgers=empty))
        self.job("decommission", 1, "is running again", {"copy-1/writable": everyone})
        self.job("retire", 1, "must be drained", {"delete-1/writable": everyone}, ledgers=empty)
        self.job("retire", 1, "received new ledgers", {"delete-1/ledgers": self.recorded["ledgers"]}, ledgers=empty)

    def test_cookie_remains(self):
        self.job("retire", 1, "Cannot delete the cookie", {"delete-1/cookies": None})

    def test_bookie_without_a_cookie_is_removable(self):
        others = self.bookies(A, "other-bookie-zone-a-0.headless:3181", "192.0.2.1:3181", host="bk-bookie-1.headless")
        for name in ("drain", "decommission", "retire"):
            self.job(name, 0, "No ledger lists", cookies=others, writable=others, ledgers=self.ledger((A, "192.0.2.1:3181")))

    def test_id_without_the_name_of_the_pod(self):
        for name, is_registered in (("node-7:3181", False), ("192.0.2.4:3181", True)):
            state = {"cookies": self.bookies(A, B, name), "ledgers": self.ledger((A, name))}
            for job in ("drain", "retire"):
                self.job(job, 1, f"name no pod: {name}", read_only=self.bookies(name) if is_registered else self.bookies(), **state)
            self.job("drain", 0, f"1 ledger(s) of {name}", read_only=self.bookies(name, host="bk-bookie-2.headless"), **state)

    def test_impossible_copy_fails_early(self):
        calls = self.job("drain", 1, "Cannot copy 200 ledger(s)", {"copy-1/ledgers": None, "copy.exit": "255"}, copy=f"ERROR password=base64:{PASSWORD}",
                         ledgers="".join(self.ledger((A, OWN), number=number) for number in range(200)))
        self.assertLess(calls.count("\n"), 30, calls)

    def test_copy_without_traffic_is_stopped(self):
        self.job("drain", 1, "no progress for 10 minutes", {"copy-1/ledgers": None, "copy.exit": "hang"})


class Restoration(JobTest):
    def test_drained_bookie_becomes_writable(self):
        calls = self.job("restore", 0, "is writable", {"read_only-1/read_only": self.bookies(OWN), "put-1/writable": self.recorded["bookies"]})
        self.assertIn('PUT /api/v1/bookie/state/readonly {"readOnly":false}', calls)

    def test_first_start(self):
        started = {"read_only-1/writable": self.recorded["bookies"], "read_only-1/cookies": self.recorded["cookies"]}
        self.job("restore", 0, "is writable", started, cookies=self.bookies(A, B))

    def test_full_disks_do_not_block(self):
        for status in ("200", "404"):
            self.job("restore", 0, "remains read-only", read_only=self.bookies(OWN), put=status)

    def test_failures(self):
        self.job("restore", 1, "HTTP status: 500", read_only=self.bookies(OWN), put="500")
        self.job("restore", 1, "has not registered")
        self.job("restore", 1, "has no cookie", cookies=self.bookies(A, B))
        self.job("restore", 1, "has no cookie", cookies=self.bookies(A, B), writable=self.recorded["bookies"])
