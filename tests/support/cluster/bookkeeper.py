"""Bookies with their cookies and read-only state, and the ledgers that they store."""

from .objects import PVC, at

RECOVERY_DELAY_SECONDS = 600


def pod_of(bookie):
    return bookie.partition("@")[0]


class BookKeeper:
    """A bookie's ID consists of its pod's name and its journal's UID, so a bookie with empty volumes has a new ID."""

    def __init__(self, cluster, replication=2, ensemble_size=3):
        self.cluster = cluster
        self.ensemble_size = ensemble_size  # The number of writable bookies that a writer needs.
        self.missing_since = {}  # The time at which the auditor missed a bookie.
        self.replication = replication  # The number of bookies that are certain to have an entry: the ack quorum.
        self.ledgers = set()  # Each ledger is the frozenset of the bookies that store it.
        self.volumes = {}  # The UID of each PVC, by bookie and PVC name.
        self.processes = {}  # The UID of the pod that last ran each bookie.
        self.cookies = set()
        self.read_only = set()
        self.is_discarded = False  # The user has asked to delete the ledgers.

    def start(self, pod, claims):
        """Returns whether the cookies on the volumes match the cookie in ZooKeeper."""
        volumes = {claim.name: claim.uid for claim in claims}
        bookie = f"{pod.name}@{volumes.get('journal-' + pod.name, pod.uid)}"
        if bookie in self.volumes:
            if bookie not in self.cookies or not self.volumes[bookie].items() <= volumes.items():
                return False
        elif any(volumes.items() & used.items() for used in self.volumes.values()):
            return False
        self.volumes[bookie], self.processes[bookie] = volumes, pod.uid
        self.cookies.add(bookie)
        self.read_only.discard(bookie)
        return True

    def ids_of(self, pod_name):
        return {bookie for bookie in self.volumes if pod_of(bookie) == pod_name}

    def running(self):
        pods = ((bookie, uid, self.cluster.get("Pod", pod_of(bookie))) for bookie, uid in self.processes.items())
        return {bookie for bookie, uid, pod in pods if pod and pod.uid == uid and self.cluster.is_running(pod)}

    def writable(self):
        return {bookie for bookie in self.running() - self.read_only if pod_of(bookie) not in self.cluster.impaired_pods}

    def intact(self):
        """Returns the bookies whose volumes all exist."""
        def exists(name, uid):
            claim = self.cluster.get(PVC, name)
            return claim and claim.uid == uid and at(claim, "status", "phase") == "Bound"

        return {bookie for bookie, volumes in self.volumes.items() if all(exists(*volume) for volume in volumes.items())}

    def write_ledgers(self):
        """Creates a ledger on every writable bookie, as clients do continuously."""
        bookies = sorted(self.writable())
        if len(bookies) >= self.ensemble_size:
            self.ledgers.update(frozenset((bookies * 2)[i:i + self.replication]) for i in range(len(bookies)))

    def lost(self):
        return {bookie for bookie, time in self.missing_since.items() if self.cluster.seconds >= time + RECOVERY_DELAY_SECONDS}

    def under_replicated(self):
        """Returns the ledgers that the auditor has marked. It ignores a missing bookie during lostBookieRecoveryDelay."""
        lost = self.lost()
        return {ledger for ledger in self.ledgers if ledger & lost}

    def audit(self):
        self.missing_since = {bookie: self.missing_since.get(bookie, self.cluster.seconds) for bookie in self.volumes.keys() - self.running()}
        if self.missing_since and self.under_replicated():
            self.recover(self.lost())

    def make_read_only(self, pod_name):
        # BookKeeper 4.14, which pravega/bookkeeper contains, has no API for this.
        pod = self.cluster.get("Pod", pod_name)
        if pod and "apache/bookkeeper" in pod["spec"]["containers"][0]["image"]:
            self.cluster.before_drain(pod_name)
            self.read_only |= self.ids_of(pod_name) & self.running()

    def recover(self, sources):
        """Moves the replicas of these bookies to others, and returns whether no ledger lists them any longer."""
        running, targets = self.running(), self.writable() - sources

        def moved(ledger):
            count, free = len(ledger & sources), sorted(targets - ledger)
            return (ledger - sources).union(free[:count]) if ledger & running and len(free) >= count else ledger

        self.ledgers = set(map(moved, self.ledgers))
        return not any(ledger & sources for ledger in self.ledgers)
