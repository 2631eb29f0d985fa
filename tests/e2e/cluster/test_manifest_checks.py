"""Unit tests of manifest_checks.py. They need no cluster."""
from __future__ import annotations

import unittest

from manifest_checks import broken_services, unknown_settings


class Services(unittest.TestCase):
    @staticmethod
    def problems(**spec: object) -> str:
        template = {"metadata": {"labels": {"app": "web", "tier": "front"}},
                    "spec": {"containers": [{"ports": [{"name": "http", "containerPort": 8080}]}]}}
        service = {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": "http"}], **spec}
        return "\n".join(broken_services([{"kind": "StatefulSet", "spec": {"template": template}},
                                          {"kind": "Service", "metadata": {"name": "web"}, "spec": service}]))

    def test_valid(self) -> None:
        self.assertEqual("", self.problems())
        self.assertEqual("", self.problems(clusterIP="None", ports=[{"port": 8080, "targetPort": "http"}, {"port": 9}]))

    def test_invalid(self) -> None:
        self.assertIn("matches no pod", self.problems(selector={"app": "none"}))
        self.assertIn("matches no pod", self.problems(selector={}))
        self.assertIn("leads to 'none'", self.problems(ports=[{"port": 80, "targetPort": "none"}]))
        self.assertIn("cannot map port 80 to 8080", self.problems(clusterIP="None"))


class Settings(unittest.TestCase):
    @staticmethod
    def problems(**data: str) -> str:
        known = {"pravega": {"pravegaservice.container.count"}, "bookkeeper": {"bookiePort"}}
        return "\n".join(unknown_settings([{"kind": "ConfigMap", "metadata": {"name": "settings"}, "data": data}], known))

    def test_known(self) -> None:
        self.assertEqual("", self.problems(BK_bookiePort="1", BK_CLUSTER_NAME="x", JAVA_OPTS="-Dpravegaservice.container.count=4 -Dother=1 -Xmx1g"))

    def test_unknown(self) -> None:
        self.assertIn("container.counts", self.problems(JAVA_OPTS="-Dpravegaservice.container.counts=4"))
        self.assertIn("bookiePorts", self.problems(BK_bookiePorts="1"))
