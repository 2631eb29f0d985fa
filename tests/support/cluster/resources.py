"""Builds custom resources."""

ZK, BK, PV = ("ZookeeperCluster", "zk"), ("BookkeeperCluster", "bk"), ("PravegaCluster", "pravega")
API_VERSIONS = {ZK[0]: "zookeeper.pravega.io/v1beta1", BK[0]: "bookkeeper.pravega.io/v1alpha1", PV[0]: "pravega.pravega.io/v1beta1"}


def resource(key, **spec):
    return {"apiVersion": API_VERSIONS[key[0]], "kind": key[0], "metadata": {"name": key[1], "namespace": "default"}, "spec": spec}
