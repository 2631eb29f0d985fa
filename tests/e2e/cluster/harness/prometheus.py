"""Runs Prometheus next to the control plane, with the rendered PodMonitors and PrometheusRules."""
from __future__ import annotations

import itertools
import json
import math
import re
import shutil
import sys
import time
from collections.abc import Callable, Sequence

from harness.cluster import NODES, Cluster, Daemon, Object, path_of
from harness.outcomes import Failed, wait_until

PORTS = itertools.count(19090)  # Cases that run side by side have their own Prometheus.
INTERVAL = 5  # seconds between scrapes and between rule evaluations
SPEEDUP = 20  # The "fast" rules wait 45 seconds instead of 15 minutes.
GRACE_PERIOD = r"(?<= < )900$"  # Critical alerts are suppressed for this many seconds after a workload is created.
UNITS = {"s": 1, "m": 60, "h": 3600, "d": 86400}


def established(rule: Object) -> Object:
    """Returns the rule as it applies to a workload that is past its grace period."""
    return {**rule, "expr": re.sub(GRACE_PERIOD, "0", rule["expr"])}


def fast(rule: Object) -> Object:
    """Returns the rule with its ranges, its prediction horizon and its `for` duration divided by SPEEDUP."""
    def shorten(text: str) -> str:
        return re.sub(r"(\d+)([smhd])", lambda match: f"{max(1, int(match[1]) * UNITS[match[2]] // SPEEDUP)}s", text)

    expression = re.sub(r"\[[\dsmhd:]+\]", lambda window: shorten(window[0]), established(rule)["expr"])
    return {**rule, "expr": expression.replace(", 86400)", f", {86400 // SPEEDUP})"), "for": shorten(rule["for"]) if "for" in rule else "0s"}


# Prometheus evaluates every rule in each of these variants. The label "variant" distinguishes their alerts.
VARIANTS: dict[str, Callable[[Object], Object]] = {"rendered": dict, "established": established, "fast": fast}


def pod_scrape_config(monitor: Object, kubeconfig: str) -> Object:
    """Translates a PodMonitor as the Prometheus Operator does."""
    spec, meta = monitor["spec"], monitor["metadata"]
    (endpoint,) = spec["podMetricsEndpoints"]
    if set(endpoint) - {"port", "path"} or set(spec) - {"podMetricsEndpoints", "selector", "fallbackScrapeProtocol"}:
        raise Failed(f"PodMonitor {meta['name']} has fields that this test does not translate: {spec}")
    required = {f"label_{re.sub('[^a-zA-Z0-9_]', '_', key)}": value for key, value in spec["selector"]["matchLabels"].items()}
    required["container_port_name"] = endpoint["port"]
    targets = {"namespace": "namespace", "container": "pod_container_name", "pod": "pod_name"}
    return {
        "job_name": f"podMonitor/{meta['namespace']}/{meta['name']}/0", "metrics_path": endpoint["path"],
        "kubernetes_sd_configs": [{"role": "pod", "kubeconfig_file": kubeconfig, "namespaces": {"names": [meta["namespace"]]}}],
        "relabel_configs": [
            {"action": "drop", "source_labels": ["__meta_kubernetes_pod_phase"], "regex": "(Failed|Succeeded)"},
            *({"action": "keep", "source_labels": [f"__meta_kubernetes_pod_{name}"], "regex": value} for name, value in required.items()),
            *({"source_labels": [f"__meta_kubernetes_{source}"], "target_label": label} for label, source in targets.items()),
            {"target_label": "job", "replacement": f"{meta['namespace']}/{meta['name']}"},
            {"target_label": "endpoint", "replacement": endpoint["port"]}]}


class Prometheus:
    """Keeps its configuration and data in `directory` until the next run, so that a failure can be examined without a cluster."""

    def __init__(self, cluster: Cluster, objects: list[Object], extra_jobs: Sequence[Object] = ()) -> None:
        self._cluster = cluster
        port, self._state_metrics_port = next(PORTS), next(PORTS)
        self.address = f"127.0.0.1:{port}"
        self._extra_jobs = extra_jobs
        self._kubeconfig = str(cluster.state / "pki/admin.kubeconfig")
        self._monitors = [one for one in objects if one["kind"] == "PodMonitor"]
        self.directory = cluster.state.parent / f"prometheus-{port}"
        self.rules = {rule["alert"]: rule for one in objects if one["kind"] == "PrometheusRule"
                      for group in one["spec"]["groups"] for rule in group["rules"]}
        shutil.rmtree(self.directory, ignore_errors=True)
        self.directory.mkdir()
        groups = [{"name": name, "rules": [{**convert(rule), "labels": {**rule["labels"], "variant": name}} for rule in self.rules.values()]}
                  for name, convert in VARIANTS.items()]
        (self.directory / "rules.yaml").write_text(json.dumps({"groups": groups}, indent=1))
        self._configure(self._monitors)
        self.start_state_metrics()
        # A series without a staleness marker lives for the lookback delta, which must shrink with the rules.
        Daemon(cluster, self.directory.name, path_of("prometheus"), f"--config.file={self.directory}/prometheus.yaml", "--web.enable-lifecycle",
               f"--storage.tsdb.path={self.directory}/data", f"--web.listen-address={self.address}", f"--query.lookback-delta={4 * INTERVAL}s")
        cluster.inside("curl", "-fsS", "--retry", 30, "--retry-delay", 1, "--retry-all-errors", f"http://{self.address}/-/ready")
        wait_until("Prometheus scrapes Kubernetes", 60, lambda: "" if self.query("min(up) == 1 and count(up) >= 3") else str(self.query("up")))
        self.started = time.time()

    def _configure(self, monitors: list[Object]) -> None:
        pki = self._cluster.state / "pki"
        kubelet = {"scheme": "https", "honor_labels": True, "honor_timestamps": False,
                   "kubernetes_sd_configs": [{"role": "node", "kubeconfig_file": self._kubeconfig}],
                   "tls_config": {"ca_file": f"{pki}/ca.crt", "cert_file": f"{pki}/admin.crt", "key_file": f"{pki}/admin.key"},
                   "metric_relabel_configs": [{"action": "keep", "source_labels": ["__name__"],
                                               "regex": "kubelet_volume_stats_.*|container_(cpu|memory)_.*"}]}
        jobs = [{"job_name": "kubelet", **kubelet}, {"job_name": "cadvisor", "metrics_path": "/metrics/cadvisor", **kubelet},
                {"job_name": "kube-state-metrics", "honor_labels": True, "static_configs": [{"targets": [f"127.0.0.1:{self._state_metrics_port}"]}]},
                *(pod_scrape_config(monitor, self._kubeconfig) for monitor in monitors), *self._extra_jobs]
        intervals = dict.fromkeys(("scrape_interval", "scrape_timeout", "evaluation_interval"), f"{INTERVAL}s")
        config = {"global": intervals, "rule_files": ["rules.yaml"], "scrape_configs": jobs}
        (self.directory / "prometheus.yaml").write_text(json.dumps(config, indent=1))

    def select_pod_monitors(self, selected: bool) -> None:
        self._configure(self._monitors if selected else [])
        self._cluster.inside("curl", "-fsS", "-X", "POST", f"http://{self.address}/-/reload")

    def start_state_metrics(self) -> None:
        self.state_metrics = Daemon(self._cluster, "state-metrics", sys.executable, NODES / "state_metrics.py", self._state_metrics_port,
                                    self._cluster.state / "pki")

    def _request(self, path: str, **parameters: object) -> list[Object]:
        form = [word for name, value in parameters.items() for word in ("--data-urlencode", f"{name}={value}")]
        return list(json.loads(self._cluster.inside("curl", "-sS", "--fail-with-body", *form, f"http://{self.address}/api/v1/{path}"))["data"]["result"])

    def query(self, expression: str) -> list[Object]:
        return self._request("query", query=expression)

    def history(self, expression: str, since: float) -> list[Object]:
        """The steps are counted back from the present, so that the result includes the latest evaluation for any value of `since`."""
        end = math.ceil(time.time())
        return self._request("query_range", query=expression, start=end - int(end - since) // INTERVAL * INTERVAL, end=end, step=INTERVAL)

    def active(self, variant: str) -> set[str]:
        """Returns the names of the alerts that are pending or firing now."""
        return {series["metric"]["alertname"] for series in self.query(f'ALERTS{{variant="{variant}"}}')}

    def fired(self, variant: str, since: float) -> set[tuple[str, float]]:
        """Returns the name of each alert that has been firing since then, and the time at which it became pending."""
        found = self.history(f'ALERTS_FOR_STATE and ignoring (alertstate) ALERTS{{variant="{variant}",alertstate="firing"}}', since)
        return {(series["metric"]["alertname"], float(value)) for series in found for _, value in series["values"]}
