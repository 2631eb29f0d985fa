"""The settings that hardened mode derives from volumes, resources and the RenderConfig."""
import json
import pathlib
import tempfile
import unittest

from deployment import BK, BOOKIES, CONFIG, CONTROLLERS, INPUT, PV, STORES, apart, bookie_env, findings, pod, render, run, sizes


def restarted(settings):
    before, after = render({}), render(settings)
    return [name for name in (BOOKIES, STORES, CONTROLLERS) if before[name]["spec"]["template"] != after[name]["spec"]["template"]]


def store_options(settings, word):
    return [option for option in render(settings)["ConfigMap/pv-pravega-segmentstore"]["data"]["JAVA_OPTS"].split() if word in option]


class Settings(unittest.TestCase):
    def test_journal_files_fit_with_room_to_spare(self):
        for mebibytes, count in ((512, 1), (1024, 4), (4096, 1), (10240, 16)):
            directories = ",".join(f"/bk/j{number}" for number in range(count))
            settings = {**sizes(journal=f"{mebibytes}Mi"), f"{BK}.storage.layout": "shared", f"{BK}.options.journalDirectories": directories}
            data = render(settings)["ConfigMap/bk-bookie"]["data"]
            self.assertLess(count * (int(data["BK_journalMaxBackups"]) + 2) * int(data["BK_journalMaxSizeMB"]), mebibytes / 2)
            self.assertNotIn("PVG1521", dict(findings(settings)))

    def test_growth_and_scaling_restart_only_for_larger_ledgers(self):
        self.assertEqual(restarted({**sizes(journal="1Ti"), f"{BK}.replicas": 9, f"{PV}.segmentStoreReplicas": 4}), [])
        self.assertEqual(restarted(sizes(ledger="8Ti")), [STORES])

    def test_ledgers_follow_all_ledger_volumes(self):
        four = {f"{BK}.options.ledgerDirectories": "/bk/ledgers,/bk/a,/bk/b,/bk/c"}
        for settings, mebibytes in ((sizes(ledger="1Gi"), 64), ({}, 512), (four, 1024), ({**four, f"{BK}.storage.layout": "shared"}, 512),
                                    (sizes(ledger="2Ti"), 1024)):
            self.assertEqual(store_options(settings, "ledger.size"), [f"-Dbookkeeper.ledger.size.max={mebibytes << 20}"])

    def test_a_ledger_holds_ten_seconds_of_the_stated_rate(self):
        settings = {f"{PV}.options": {"bookkeeper.ledger.size.max": str(40 << 20)}}
        done = run(settings, "validate", "--summary")
        self.assertIn("about 16 MiB/s, limited by the size of a ledger", done.stdout + done.stderr)

    def test_an_option_restarts_only_its_readers(self):
        self.assertEqual(restarted({f"{PV}.options": {"controller.retention.frequency.minutes": "20"}}), [CONTROLLERS])
        self.assertEqual(restarted({f"{PV}.options": {"writer.flushThresholdMillis": "20000"}}), [STORES])
        self.assertEqual(restarted({f"{PV}.options": {"plugin.setting": "1"}}), [STORES, CONTROLLERS])

    def test_restarting_the_only_pod_is_disruptive(self):
        for replicas, risk in ((1, "disruptive"), (3, "rolling")):
            done = run({f"{PV}.segmentStoreReplicas": replicas}, "plan", "--old=-", "--restart=segment-store", "-o", "json",
                       stdin=INPUT.read_text().rstrip().removesuffix("{}") + json.dumps({"pravega": {"segmentStoreReplicas": replicas}}))
            self.assertEqual([stage["risk"] for stage in json.loads(done.stdout)["stages"]], [risk])

    def test_compaction_follows_intervals_in_system_properties(self):
        options = ["-Dorg.apache.bookkeeper.conf.readsystemproperties=true", "-DgcWaitTime=60000 -DcompactionRate=500"]
        data = render({f"{BK}.jvmOptions.extraOpts": options})["ConfigMap/bk-bookie"]["data"]
        keys = ("gcWaitTime", "minorCompactionInterval", "majorCompactionInterval", "compactionRateByEntries")
        self.assertEqual([data.get(f"BK_{key}") for key in keys], [None, "61", "300", None])

    def test_own_ledger_size_wins_by_every_route(self):
        option = "-Dbookkeeper.ledger.size.max=100000000"
        self.assertEqual(store_options({f"{PV}.segmentStoreJVMOptions": [option]}, "ledger.size"), [option])
        self.assertEqual(store_options({f"{PV}.options": {"bookkeeper.bkLedgerMaxSize": "100000000"}}, "ledger.size"), [])
        self.assertEqual(store_options({f"{PV}.segmentStoreContainerEnv": [{"name": "JAVA_TOOL_OPTIONS", "value": option}]}, "ledger.size"), [])

    def test_own_intervals_stay_valid(self):
        for options in ({"gcWaitTime": "900000"}, {"minorCompactionInterval": "1800"}, {"gcWaitTime": "15000", "majorCompactionInterval": "4000"}):
            self.assertEqual(findings({f"{BK}.options": options}), [])
            self.assertEqual(findings(bookie_env(**options)), [])

    def test_processor_count_follows_the_cpu_limit(self):
        for limit, counts in (("500m", [2]), ("4500m", [5]), (None, [])):
            resources = {"limits": {"cpu": limit}} if limit else {"requests": {"cpu": "1"}}
            self.assertEqual(store_options({f"{PV}.segmentStoreResources": resources}, "Processor"), [f"-XX:ActiveProcessorCount={n}" for n in counts])
        self.assertEqual(store_options({f"{PV}.segmentStoreJVMOptions": ["-XX:ActiveProcessorCount=16"]}, "Processor"), ["-XX:ActiveProcessorCount=16"])

    def test_chart_keeps_the_values_from_which_settings_are_derived(self):
        with tempfile.TemporaryDirectory() as directory:
            run({**sizes(journal="1Gi"), f"{BK}.resources.limits.cpu": "6"}, "render", "-o", f"chart={directory}/chart").check_returncode()
            values = pathlib.Path(directory, "chart/values.yaml").read_text()
        self.assertRegex(values, r"limit: \"?6")
        self.assertRegex(values, r"size: \"?1Gi")

    def test_init_containers_have_the_resources_of_their_server(self):
        patch = [{"name": "bookie", "resources": {"requests": {"cpu": "2"}}}]
        objects = render({f"{BK}.podTemplate.spec.containers": patch, f"{PV}.plugins.images": ["example/plugin:1"]})
        for spec in (pod(objects, name) for name in (BOOKIES, STORES, CONTROLLERS)):
            self.assertEqual([one["resources"] for one in spec["initContainers"]], [spec["containers"][0]["resources"]])
        self.assertEqual(findings({f"{BK}.podTemplate.spec.initContainers": [{"name": "conf", "resources": {"limits": {"memory": "256Mi"}}}]}), [])

    def test_platform_settings(self):
        resources = {"limits": {"cpu": "1", "memory": "1Gi"}}
        objects = render({CONFIG: {"zones": ["a", "b", "c"], "minDomains": 3, "ipFamilies": ["IPv4"], "jobs": {"resources": resources}}})
        self.assertEqual({tuple(one["spec"]["ipFamilies"]) for one in objects.values() if one["kind"] == "Service"}, {("IPv4",)})
        self.assertEqual(pod(objects, BOOKIES)["topologySpreadConstraints"][0]["minDomains"], 3)
        self.assertEqual([pod(objects, name)["containers"][0]["resources"] for name in objects if name.startswith("Job/")], [resources])
        self.assertNotRegex(json.dumps(render({f"{CONFIG}.zones": ["a", "b", "c"]})), "minDomains|ipFamilies")
        self.assertEqual(findings({f"{CONFIG}.ipFamilies": ["IPv6"]}), [("PVG1204", "spec.ipFamilies")])

    def test_controllers_with_required_anti_affinity_can_roll(self):
        for settings, unavailable in (({}, 0), ({f"{PV}.controllerPodAffinity": apart("pravega-controller", "kubernetes.io/hostname")}, 1)):
            self.assertEqual(render(settings)[CONTROLLERS]["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"], unavailable)
