"""The certificate alerts fire on the metrics of the real cert-manager. See alerts.py for how alerts are attributed to faults.

Only ZooKeeper and the controllers run, because only they restart to load a certificate. Only the certificate alerts are evaluated.
"""
from __future__ import annotations

import contextlib
import json
import pathlib
from collections.abc import Iterator

import cert_manager
import faults
import health
from alerts import Fault, check_coverage, each, run_scenario
from cluster import Cluster, timed, wait_until
from health import Monitored, render
from moves import CONFIG, PV, ZK

ISSUER = {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "key-stores", "key": "password"}}
SETTINGS = {**health.SETTINGS, f"{CONFIG}.certManager": ISSUER, f"{CONFIG}.monitoring.podMonitor": False,
            f"{ZK}.tls": {"secretName": "zookeeper-tls"},
            f"{PV}.tls": {"static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "segment-store-tls"}}}
# Pravega cannot use bookies with TLS, so their certificate belongs to a separate cluster.
BOOKIES = f"""
{{apiVersion: pravegagen.io/v1alpha1, kind: RenderConfig, spec: {{monitoring: {{rules: true}}, certManager: {json.dumps(ISSUER)}}}}}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {{name: separate, namespace: streams}}
spec: {{zookeeperUri: "zk-client:2181", tls: {{secretName: bookie-tls}}}}
"""
# A ServiceMonitor adds the label "namespace", which renames cert-manager's own label to "exported_namespace".
JOB = {"job_name": "cert-manager", "static_configs": [{"targets": [cert_manager.METRICS], "labels": {"namespace": "cert-manager"}}]}


def certificates(stack: Monitored) -> list[str]:
    return [one["metadata"]["name"] for one in stack.objects if one["kind"] == "Certificate"]


@contextlib.contextmanager
def blocked_restarts(stack: Monitored) -> Iterator[None]:
    """No server may restart after the renewal: a ZooKeeper member is lost, and without segment stores no controller is ready."""
    with faults.lost_pods(stack, Zookeeper=2):
        for name in certificates(stack):
            cert_manager.renew(stack, name)
        yield


@contextlib.contextmanager
def missing_issuer(stack: Monitored) -> Iterator[None]:
    """The certificates are due for renewal one second into their 90 days, and their Issuer is gone."""
    stack.kubectl("delete", "issuer", "ca")
    for name in certificates(stack):
        stack.kubectl("patch", "certificate", name, "--type=merge", "-p", json.dumps({"spec": {"renewBefore": "2159h59m59s"}}))
    yield


SCENARIO = (
    Fault("certificates are renewed while replicas are unavailable", blocked_restarts,
          "ZookeeperCertificateNotLoaded ControllerCertificateNotLoaded"),
    Fault("the Issuer is missing when a renewal is due", missing_issuer, each("CertificateExpiring")))


def certificate_alerts(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    (cluster.state / "bookies.yaml").write_text(BOOKIES)
    objects = render(pravegagen, SETTINGS)
    objects += [one for one in render(pravegagen, {}, cluster.state / "bookies.yaml") if one["kind"] in ("Certificate", "PrometheusRule")]
    for group in (group for one in objects if one["kind"] == "PrometheusRule" for group in one["spec"]["groups"]):
        group["rules"] = [rule for rule in group["rules"] if "Certificate" in rule["alert"]]
    cert_manager.start(cluster)
    stack = Monitored(cluster, objects, [JOB])
    check_coverage(stack, SCENARIO)
    cert_manager.create_issuer(stack)
    with timed("installed"):
        stack.apply(*(one for one in objects if one["kind"] != "PrometheusRule"
                      and (one["kind"] != "StatefulSet" or one["metadata"]["name"] == "zk")))
        stack.kubectl("rollout", "status", "statefulset/zk", "--timeout=10m")
        wait_until("both controllers run", 120, lambda: "" if len(faults.running(stack, "Controller")) == 2 else "too few pods")
    stack.check("no alert is pending after the installation", stack.prometheus.active("fast"))
    run_scenario(stack, SCENARIO)
    stack.finish()


CASES = {"certificate-alerts": (certificate_alerts, 1)}
