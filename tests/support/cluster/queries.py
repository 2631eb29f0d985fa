"""The output of the queries in libpravegagen/shell/server-queries.sh, and the logs of the segment stores."""

import json
import re

from .api_server import ApiError
from .objects import has_condition

SESSION_SECONDS = 10
REPORT_SECONDS = 600  # A healthy segment store logs its segment containers at this interval.


def query_bookies(cluster, _pod, addresses):
    bookkeeper = cluster.bookkeeper
    # ZooKeeper lists the bookie of a lost node until its session expires.
    recent = {bookie for bookie, uid in bookkeeper.processes.items() if cluster.seconds < cluster.lost_pods.get(uid, -100) + SESSION_SECONDS}
    lists = [bookkeeper.running() - bookkeeper.writable(), bookkeeper.writable() | recent]
    read_only, writable = (json.dumps({bookie.replace("@", "-"): None for bookie in sorted(bookies)}) for bookies in lists)
    marked = len(bookkeeper.under_replicated())
    silent = [address for address in addresses if not cluster.is_running(cluster.get("Pod", address.partition(".")[0]))]
    return [read_only, json.dumps(list(range(marked))) if marked else "No under replicated ledgers found", writable, *silent]


def query_members(cluster, pod, addresses):
    """A member that is cut off reaches no other one."""
    ensemble = cluster.ensemble_of(pod.name)
    voters = ensemble.serving() if ensemble.has_quorum() and pod.name not in cluster.impaired_pods else ()
    return [f"{name}={'serving' if name in voters else 'down'}" for name in (address.partition(".")[0] for address in addresses)]


def store_log(cluster, pod, seconds):
    is_starting = pod.name in cluster.impaired_pods
    if cluster.hides_logs or (seconds < REPORT_SECONDS and not is_starting):
        return ""
    current, pending = ("0", "1") if is_starting else ("0, 1", "")
    return f"INFO i.p.s.s.h.ZKSegmentContainerMonitor - Container Changes: Desired = [0, 1], Current = [{current}], PendingTasks = [{pending}]\n"


def is_about_certificates(command):
    return command[:2] == ["sh", "-c"] and command[2].startswith("validity()")


def is_query(command):
    return command[3:4] == ["query"] or is_about_certificates(command)


def answer(cluster, pod, query):
    """Returns the output, or raises ApiError."""
    if cluster.forbids_queries:
        raise ApiError(403, "pods/exec is forbidden")
    if cluster.fails_queries or pod.uid in cluster.lost_pods or not has_condition(pod, "Ready"):
        raise ApiError(500, "error dialing backend")
    if "command" not in query:
        return store_log(cluster, pod, query["sinceSeconds"])
    if is_about_certificates(query["command"]):
        return f"{int(cluster.seconds)}\n"  # The servers of the model have no certificates.
    function = {"query_bookies": query_bookies, "query_members": query_members}[re.search(r'(\w+) "\$@"$', query["command"][2])[1]]
    return "".join(f"{line}\n" for line in function(cluster, pod, query["command"][4:]))
