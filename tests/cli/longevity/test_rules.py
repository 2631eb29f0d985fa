"""The capacity and placement rules, and the waivers for their warnings."""
import unittest

from deployment import BK, CONFIG, INPUT, PV, ZK, apart, bookie_env, findings, run, sizes

ZONE = "topology.kubernetes.io/zone"
ZONES = {f"{CONFIG}.zones": ["a", "b", "c"]}
SURVIVES = {**ZONES, f"{CONFIG}.minDomains": 3, f"{CONFIG}.assert.survives.zones": 1, f"{BK}.replicas": 3,
            f"{PV}.options": {f"bookkeeper.{size}.size": "2" for size in ("ensemble", "write.quorum", "ack.quorum")}}
LARGE_JOURNAL = {"journalMaxSizeMB": "2048", "journalMaxBackups": "5"}


def full(settings, *words):
    return [path.split(".")[:3][-1].removesuffix("VolumeClaimTemplate") for code, path in findings(settings, *words) if code == "PVG1521"]


def waiver(check, **more):
    return {f"{CONFIG}.lint.waivers": [{"check": check, "reason": "accepted", **more}]}


class Capacity(unittest.TestCase):
    def test_defaults(self):
        self.assertEqual(findings({}), [])
        self.assertEqual(full({}, "--mode=operator"), ["journal"])
        self.assertIn(("PVG1501", "spec.pravega.controllerjvmOptions"), findings({}, "--mode=operator"))
        self.assertNotIn(("PVG1501", "spec.pravega.controllerjvmOptions"), findings({f"{PV}.controllerjvmOptions": ["-Xmx512m"]}, "--mode=operator"))

    def test_journal_by_every_route(self):
        for settings in ({f"{BK}.options": LARGE_JOURNAL}, bookie_env(**LARGE_JOURNAL)):
            self.assertEqual(full(settings), ["journal"])
            self.assertEqual(full({**settings, **sizes(journal="14Gi")}), [])

    def test_all_directories_on_a_volume_count(self):
        settings = {f"{BK}.options": {**LARGE_JOURNAL, "journalDirectories": "/bk/j0,/bk/j1"}, **sizes(journal="20Gi")}
        self.assertEqual(full(settings), [])
        self.assertEqual(full({**settings, f"{BK}.storage.layout": "shared"}), ["journal"])

    def test_ledgers_spread_over_volumes_and_bookies(self):
        settings = {f"{PV}.segmentStoreJVMOptions": ["-Dbookkeeper.ledger.size.max=2000000000"], **sizes(ledger="5Gi")}
        self.assertEqual(full(settings), ["ledger"])
        self.assertEqual(full({**settings, f"{BK}.replicas": 8}), [])
        self.assertEqual(full({**settings, f"{BK}.options.ledgerDirectories": "/bk/l0,/bk/l1"}), [])

    def test_other_growth(self):
        self.assertEqual(full(sizes(index="100Mi")), ["index"])
        self.assertEqual(full({f"{BK}.options": {"minorCompactionThreshold": "0", "majorCompactionThreshold": "0"}}), ["options"])
        self.assertEqual(full({f"{ZK}.config.autoPurgePurgeInterval": 0}), ["autoPurgePurgeInterval"])
        self.assertEqual(full({f"{ZK}.config.autoPurgeSnapRetainCount": 500}), ["spec"])
        self.assertEqual(full({f"{BK}.options.journalMaxSizeMB": str(2 ** 63 - 1)}), ["journal"])

    def test_write_rate(self):
        # Four bookies that write 100 MB/s each store three replicas of 133 MB/s. Their default volumes have room for more.
        self.assertIn("about 127 MiB/s with all bookies up", run({}, "validate", "--summary").stderr)
        self.assertIn("limited by the size", run(sizes(ledger="6Gi"), "validate", "--summary").stderr)
        self.assertIn("volumes limits writes to about", run(sizes(ledger="4Gi"), "plan", "--scale=200Mi/s").stdout)


class Placement(unittest.TestCase):
    def test_assertion_counts_only_allowed_zones(self):
        self.assertEqual(findings(SURVIVES), [])
        terms = {"nodeSelectorTerms": [{"matchExpressions": [{"key": ZONE, "operator": "NotIn", "values": ["c"]}]}]}
        for settings in ({f"{ZK}.podTemplate.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution": terms},
                         {f"{ZK}.pod.nodeSelector": {ZONE: "a"}}, {f"{PV}.segmentStorePodTemplate.spec.nodeSelector": {ZONE: "a"}}):
            self.assertIn("PVG1707", dict(findings({**SURVIVES, f"{CONFIG}.minDomains": 1, **settings})))

    def test_assertion_states_its_assumption(self):
        self.assertEqual(dict(findings({**SURVIVES, f"{CONFIG}.minDomains": 1})), {"PVG1708": "spec.zones"})

    def test_zone_anti_affinity_limits_the_pods(self):
        settings = {**ZONES, f"{BK}.affinity": apart("bookie", ZONE)}
        self.assertEqual(findings(settings), [("PVG1715", "spec.zones")])
        self.assertNotIn("L15", run(settings, "lint").stdout)
        self.assertIn("let several bookies share a zone", run({**settings, f"{CONFIG}.assert.survives.nodes": 1}, "validate").stderr)


class Waivers(unittest.TestCase):
    def test_waived_warning_passes_strict(self):
        for more, code in (({}, 3), (waiver("PVG1521"), 0), (waiver("PVG1521", object="BookkeeperCluster/bk"), 0),
                           (waiver("PVG1521", object="BookkeeperCluster/other"), 3), (waiver("PVG1515"), 3)):
            for command in ("validate", "render", "lint", "plan"):
                self.assertEqual(run({f"{BK}.options": LARGE_JOURNAL, **more}, command, "--strict").returncode, code, (command, more))

    def test_waiver_does_not_replace_accept(self):
        moved = {f"{PV}.longtermStorage.filesystem.persistentVolumeClaim.claimName": "other", **waiver("PVG1907")}
        for command, code in (("validate", 3), ("plan", 1)):
            done = run(moved, command, f"--old={INPUT}")
            self.assertEqual(done.returncode, code)
            self.assertIn("--accept PVG1907", done.stdout + done.stderr)

    def test_invalid_waivers(self):
        for settings in (waiver("PVG9999"), waiver("L99"), waiver("PVG1521", object="StatefulSet/bk-bookie")):
            self.assertEqual(list(dict(findings(settings))), ["PVG1204"])
