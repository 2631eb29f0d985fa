"""The action `reconcile` restarts exactly the readers of a Secret, ConfigMap or ServiceAccount that a user changes."""
from __future__ import annotations

import base64
import json
import re
from typing import Any

from cluster.resources import BK, PV, ZK, resource
from operator_case import OperatorCase

STORES, CONTROLLERS = "pravega-pravega-segment-store", "pravega-pravega-controller"
SIGNING_KEY = "delegationToken.signingKey.basis"
SECRETS = {"users": {"userdata.txt": "a"}, "s3": {"ACCESS_KEY_ID": "a", "SECRET_KEY": "a"}, "influx": {"username": "a", "password": "a"},
           "files": {"trust.jks": "a"}, "controller-tls": {"ca-cert": "a"}, "store-tls": {"ca-cert": "a"}, "zk-extra": {"A": "a"},
           "servers": {SIGNING_KEY: "first", "pravega.client.auth.token": "a"}}
AUTHENTICATION = {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": "servers", "segmentStoreTokenSecret": "servers"}
PRAVEGA = {"longtermStorage": {"s3": {"bucket": "streams", "region": "eu-west-1", "credentialsSecret": "s3"}}, "influxDBSecret": {"secret": "influx"},
           "segmentStoreSecret": {"secret": "files", "mountPath": "/files"}, "segmentStoreServiceAccountName": "stores"}
ZOOKEEPER_POD = {"spec": {"containers": [{"name": "zookeeper", "envFrom": [{"secretRef": {"name": "zk-extra"}}]}]}}


def encoded(values: dict[str, str]) -> dict[str, str]:
    return {key: base64.b64encode(value.encode()).decode() for key, value in values.items()}


class TestWatchedInputs(OperatorCase):
    def store(self, kind: str, name: str, **fields: Any) -> None:
        self.cluster.store({"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": "default"}, **fields})

    def install_readers(self) -> None:
        for name, values in SECRETS.items():
            self.store("Secret", name, data=encoded(values))
        self.store("ConfigMap", "bookie-variables", data={"A": "a"})
        self.store("ServiceAccount", "stores")
        tls = {"static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "store-tls"}}
        self.install(resource(ZK, podTemplate=ZOOKEEPER_POD), resource(BK, envVars="bookie-variables"),
                     resource(PV, authentication=AUTHENTICATION, tls=tls, pravega=PRAVEGA))
        self.assert_ready()

    def expect_restart(self, kind: str, name: str, patch: dict[str, Any], *prefixes: str) -> None:
        expected = [pod for pod in sorted(self.cluster.uids("Pod")) if pod.startswith(prefixes)]
        self.assertEqual(bool(expected), bool(prefixes))
        self.assertEqual(self.restarted_pods(lambda: self.cluster.patch(kind, name, patch)), expected, (name, patch))

    def change_secret(self, name: str, values: dict[str, str], *prefixes: str) -> None:
        self.expect_restart("Secret", name, {"data": encoded(values)}, *prefixes)

    def approval(self, reason: str) -> str:
        stalled = self.condition(PV, "Stalled")
        self.assertEqual((stalled["status"], stalled["reason"]), ("True", "ApprovalRequired"))
        self.assertIn(reason, stalled["message"])
        return str(re.findall(r"approve=(\w+)", stalled["message"])[0])

    def test_only_the_readers_restart(self) -> None:
        self.install_readers()
        self.change_secret("s3", {"ACCESS_KEY_ID": "b", "SECRET_KEY": "b"}, STORES)
        self.change_secret("files", {"trust.jks": "b"}, STORES)
        self.change_secret("influx", {"password": "b"}, STORES, CONTROLLERS)
        self.change_secret("servers", {"pravega.client.auth.method": "b"}, STORES, CONTROLLERS)
        self.change_secret("zk-extra", {"A": "b"}, "zk")
        self.expect_restart("ConfigMap", "bookie-variables", {"data": {"A": "b"}}, "bk")
        self.expect_restart("ServiceAccount", "stores", {"metadata": {"annotations": {"eks.amazonaws.com/role-arn": "new"}}}, STORES)
        self.assert_ready()

    def test_other_changes_restart_nothing(self) -> None:
        self.install_readers()
        self.change_secret("s3", {"COMMENT": "no server reads this key"})
        self.change_secret("servers", {"pravega.client.auth.token": "b"})
        self.change_secret("users", {"userdata.txt": "b", "userdata.txt.previous": "a"})
        self.change_secret("controller-tls", {"controller01.pem": "renewed"})
        self.change_secret("store-tls", {"segmentstore01.pem": "renewed"})
        for kind, name in (("Secret", "s3"), ("ServiceAccount", "stores")):
            self.expect_restart(kind, name, {"metadata": {"annotations": {"team": "streams"}}})
        self.assert_ready()

    def test_passwords_restart_nothing(self) -> None:
        """The option makes the controllers mount the entire Secret of the password file."""
        for name, values in (SECRETS | {"admin": {"password": "a"}}).items():
            self.store("Secret", name, data=encoded(values))
        users = [{"name": "admin", "passwordSecret": "admin", "admin": True}, {"name": "late", "passwordSecret": "late"}]
        options = {"controller.security.pwdAuthHandler.accountsDb.location": "/etc/auth-passwd-volume/userdata.txt"}
        self.install(resource(ZK), resource(BK), resource(PV, authentication=AUTHENTICATION, pravega={"options": options}))
        self.change_secret("users", {"userdata.txt": "b", "userdata.txt.previous": "a"})
        self.change_secret("users", {"plugin.properties": "a"}, CONTROLLERS)
        spec = {"authentication": {"serverUser": "admin", "users": users}, "pravega": {"options": None, "influxDBSecret": {"secret": "influx"}}}
        self.expect_restart(*PV, {"spec": spec}, STORES, CONTROLLERS)
        self.change_secret("admin", {"password": "b", "password.previous": "a"})
        self.change_secret("users", {"userdata.txt": "c"})
        self.assertEqual(self.restarted_pods(lambda: self.store("Secret", "late", data=encoded({"password": "a"}))), [])
        self.cluster.objects.pop(("Secret", "admin"))
        self.assertEqual(self.restarted_pods(lambda: self.store("Secret", "admin", data=encoded({"password": "c"}))), [])
        self.assert_ready()
        self.cluster.objects.pop(("Secret", "admin"))
        self.change_secret("influx", {"password": "b"})  # No server could start again.

    def test_restart_waits_for_a_missing_secret(self) -> None:
        self.install_readers()
        files = self.cluster.objects.pop(("Secret", "files"))
        self.change_secret("s3", {"SECRET_KEY": "b"})
        restarted = self.restarted_pods(lambda: self.cluster.objects.update({("Secret", "files"): files}))
        self.assertEqual(restarted, [f"{STORES}-{ordinal}" for ordinal in range(3)])

    def test_signing_key_needs_approval(self) -> None:
        self.install_readers()
        self.change_secret("servers", {SIGNING_KEY: "second"})
        self.approval("signing key")
        self.change_secret("servers", {SIGNING_KEY: "first"})
        self.assert_ready()
        for change in ({SIGNING_KEY: "second"}, {"segmentstoreauthdata.txt": f"{SIGNING_KEY}: third\n"}):
            self.change_secret("servers", change)
            self.expect_restart(*PV, {"metadata": {"annotations": {"pravegagen.io/approve": self.approval("signing key")}}}, STORES, CONTROLLERS)
            self.assert_ready()

    def test_signing_key_in_the_spec_needs_approval(self) -> None:
        def inline(key: str) -> dict[str, Any]:
            return {"options": {f"controller.security.auth.{SIGNING_KEY}": key, "autoScale.security.auth.token.signingKey.basis": key}}

        def approve(spec: dict[str, Any]) -> None:
            self.expect_restart(*PV, {"spec": spec})
            self.expect_restart(*PV, {"metadata": {"annotations": {"pravegagen.io/approve": self.approval("signing key")}}}, STORES, CONTROLLERS)
            self.assert_ready()

        for name in ("users", "servers"):
            self.store("Secret", name, data=encoded(SECRETS[name]))
        self.install(resource(ZK), resource(BK), resource(PV, authentication={"enabled": True, "passwordAuthSecret": "users"}, pravega=inline("first")))
        approve({"pravega": inline("second")})
        approve({"pravega": {"options": None}, "authentication": AUTHENTICATION})

    def test_late_signing_key_restarts_nothing(self) -> None:
        self.store("Secret", "users", data=encoded(SECRETS["users"]))
        self.install(resource(ZK), resource(BK), resource(PV, authentication=AUTHENTICATION))
        self.assertEqual(self.restarted_pods(lambda: self.store("Secret", "servers", data=encoded(SECRETS["servers"]))), [])
        self.assert_ready()

    def test_key_store_password_needs_approval(self) -> None:
        self.store("Secret", "key-stores", data=encoded({"password": "first"}))
        manager = {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "key-stores", "key": "password"}}
        self.cluster.store({"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig", "metadata": {"name": "config", "namespace": "default"},
                            "spec": {"certManager": manager}})
        self.install(resource(ZK, tls={"secretName": "zk-tls"}), resource(BK), resource(PV))
        self.assert_ready()
        self.change_secret("key-stores", {"password": "second"})
        self.approval("key store password")

    def test_record_of_an_earlier_release_restarts_nothing(self) -> None:
        def forget_inputs() -> None:
            for key in (ZK, BK, PV):
                self.cluster.patch(*key, {"status": {"pravegagen": {"handled": {"inputs": None, "secrets": "0123456789abcdef"}}}})
                self.assertNotIn("inputs", self.cluster.get(*key)["status"]["pravegagen"]["handled"])

        self.install_readers()
        self.assertEqual(self.restarted_pods(forget_inputs), [])
        self.assert_ready()
        self.change_secret("s3", {"SECRET_KEY": "b"}, STORES)

    def test_digest_depends_on_the_hidden_uid(self) -> None:
        self.install_readers()
        digests = self.cluster.get(*PV)["status"]["pravegagen"]["handled"]["inputs"]
        self.assertNotEqual(digests["segmentStore Secret/s3 SECRET_KEY"], "absent")
        uid = self.cluster.get("Secret", "s3")["metadata"]["uid"]
        self.assertNotIn(json.dumps(uid), json.dumps([self.cluster.get(*PV), *self.cluster.all("StatefulSet")]))
        self.cluster.objects.pop(("Secret", "s3"))
        self.store("Secret", "s3", data=encoded(SECRETS["s3"]))
        before = digests["segmentStore Secret/s3 SECRET_KEY"]
        self.settle()
        self.assertNotEqual(self.cluster.get(*PV)["status"]["pravegagen"]["handled"]["inputs"]["segmentStore Secret/s3 SECRET_KEY"], before)

    def test_killed_operator_restarts_once(self) -> None:
        def check() -> None:
            self.assert_ready()
            restarts = [write["object"]["name"] for write in self.writes if write["verb"] == "delete" or "spec" in write["body"]]
            self.assertEqual(restarts, [f"{STORES}-{ordinal}" for ordinal in (2, 1, 0)])

        self.install_readers()
        self.with_kills(lambda: self.cluster.patch("Secret", "s3", {"data": encoded({"SECRET_KEY": "b"})}), check, stride=1)
