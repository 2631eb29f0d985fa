"""Runs the rendered start commands on temporary directories, with stand-ins for Java and the images' entry points."""
import os
import pathlib
import re
import struct
import subprocess
import tempfile
import unittest

from deployment import BOOKIES, pod, render

INSTANCE = "11111111-2222-3333-4444-555555555555"
MISSING, UNREACHABLE = "echo Node does not exist: /x; exit 1", "echo KeeperErrorCode = ConnectionLoss for /x; exit 1"
JOURNALS = ["f.txn", "10.txn", "11.txn", "12.txn", "notes.txn"]


class StartScripts(unittest.TestCase):
    def setUp(self):
        self.objects = render({})
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.program("sleep", "")
        self.program("timeout", "echo Mode: leader")
        self.program("entrypoint", 'echo "started $1 $BK_minorCompactionInterval $BK_majorCompactionInterval"')

    def put(self, name, content=b""):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_bytes(content)

    def program(self, name, script):
        self.put(name, f"#!/bin/sh\n{script}\n".encode())
        (self.root / name).chmod(0o755)

    def start(self, workload, answers, **env):
        """Each call of Java runs the next answer."""
        self.put("answers", "".join(f"{answer}\n" for answer in answers).encode())
        self.program("java", 'answer=$(head -n 1 answers); sed -i 1d answers; eval "$answer"')
        container = pod(self.objects, workload)["containers"][0]
        command = [re.sub(r"/opt/\S+entrypoint.sh", "./entrypoint", word).replace("/dev/termination-log", "message") for word in container["command"]]
        env = {**self.objects[f"ConfigMap/{container['envFrom'][0]['configMapRef']['name']}"]["data"], "PATH": f"{self.root}:{os.environ['PATH']}",
               "BK_journalDirectories": "j", "BK_ledgerDirectories": "l0,l1", **env}
        done = subprocess.run([*command, *container.get("args", [])], cwd=self.root, env=env, input="", capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((self.root / "answers").read_text(), "")
        self.assertEqual("started" in done.stdout, done.returncode == 0, done)
        return done

    def deleted_journals(self, marks, free_percent=0, **env):
        self.program("stat", f'echo "$2" | sed "s/%a/{free_percent}/; s/%b/100/"')
        for name in JOURNALS:
            self.put(f"j/current/{name}")
        for name, file in marks.items():
            self.put(name.replace("/", "/current/"), b"" if file is None else struct.pack(">qq", file, 512))
        self.start(BOOKIES, [], **env).check_returncode()
        return [name for name in JOURNALS if not (self.root / "j/current" / name).exists()]

    def test_only_journals_before_every_checkpoint_are_deleted(self):
        self.assertEqual(self.deleted_journals({}), [])
        self.assertEqual(self.deleted_journals({"l0/lastMark": 0x12, "l1/lastMark": 0x11}), ["f.txn", "10.txn"])
        self.assertEqual(self.deleted_journals({}, free_percent=30), [])
        self.assertEqual(self.deleted_journals({"l0/lastMark": 0x10, "l1/lastMark": None}), ["f.txn"])
        self.assertEqual(self.deleted_journals({"l0/lastMark": 0x99}), [])
        self.assertEqual(self.deleted_journals({"l0/lastMark": 0}), [])
        self.assertEqual(self.deleted_journals({"l0/lastMark.0": 0x12, "l0/lastMark.1": 0x10}, BK_journalDirectories="other,j"), ["f.txn"])

    def test_compaction_intervals_follow_variables_from_other_sources(self):
        for env, expected in (({}, "15 300"), ({"BK_gcWaitTime": "600000"}, "601 901"), ({"BK_minorCompactionInterval": "1800"}, "1800 2100")):
            self.assertEqual(self.start(BOOKIES, [], **env).stdout, f"started bookie {expected}\n")

    def test_bookie_ignores_a_new_directory_without_a_volume(self):
        self.program("entrypoint", 'echo "started with $BK_ledgerDirectories."')
        self.assertIn("with l0,l1.", self.start(BOOKIES, []).stdout)
        self.put("l0/current/VERSION")
        self.assertIn("with l0.", self.start(BOOKIES, []).stdout)
        self.put("l1/lost+found")
        self.assertIn("with l0,l1.", self.start(BOOKIES, []).stdout)

    def test_size_job_rejects_a_size_that_the_config_map_lacks(self):
        self.program("getent", '[ "$2" = kubernetes.default.svc ]')
        (job,) = (name for name in self.objects if name.startswith("Job/"))
        for configured, code in ((1, 0), (3, 0), (5, 1), (7, 1)):
            env = {"PATH": f"{self.root}:{os.environ['PATH']}", "ENV_SH": f"CLUSTER_NAME=zk\nCLUSTER_SIZE={configured}\n"}
            self.assertEqual(subprocess.call(pod(self.objects, job)["containers"][0]["command"], env=env, stdout=subprocess.DEVNULL), code)

    def test_bookie_needs_its_instance(self):
        self.put("j/current/VERSION", f'4\ninstanceId: "{INSTANCE}"\n'.encode())
        for answer, code in ((f"echo {INSTANCE}", 0), (MISSING, 78), (f"echo {INSTANCE.replace('1', 'a')}", 78)):
            self.assertEqual(self.start(BOOKIES, [UNREACHABLE, answer]).returncode, code)
        self.assertIn("Keep the bookies' volumes", (self.root / "message").read_text())
