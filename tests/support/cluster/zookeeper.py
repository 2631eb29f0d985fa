"""The membership of a ZooKeeper ensemble, as the start, pre-stop and size scripts maintain it."""

from .objects import at, has_condition, ordinal


class Ensemble:
    def __init__(self, cluster, name):
        self.cluster = cluster
        self.name = name
        self.members = set()  # The names of the pods in the dynamic configuration.
        self.stored_size = None
        self.skips_size = {}  # For each size, whether its latest Job found no ensemble.

    def serving(self):
        return {name for name in self.members if self.cluster.is_running(self.cluster.get("Pod", name))} - self.cluster.impaired_pods.keys()

    def has_quorum(self):
        return 2 * len(self.serving()) > len(self.members)

    def join(self, pod):
        if not self.members or self.has_quorum():
            self.members.add(pod.name)
        return pod.name in self.members

    def stop(self, pod):
        if pod.name not in self.serving() or not self.has_quorum():
            return
        is_hardened = at(pod, "metadata", "labels", "app.kubernetes.io/managed-by") == "pravegagen"
        is_last = is_hardened and 3 <= ordinal(pod.name) == max(map(ordinal, self.members))
        if is_last or (self.stored_size is not None and ordinal(pod.name) >= self.stored_size):
            self.members.remove(pod.name)

    def has_address(self):
        publishes_unready = at(self.cluster.get("Service", f"{self.name}-headless"), "spec", "publishNotReadyAddresses")
        pods = [pod for name in self.members if (pod := self.cluster.get("Pod", name))]
        return any(publishes_unready or has_condition(pod, "Ready") for pod in pods)

    def store_size(self, size):
        """Returns False while the script waits for a quorum."""
        if not self.has_quorum():
            return False
        self.stored_size = size
        self.members = {name for name in self.members if ordinal(name) < size or self.cluster.is_running(self.cluster.get("Pod", name))}
        return True
