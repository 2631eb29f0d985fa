"""Runs `query_bookies` against stand-ins for a bookie's HTTP server and for ZooKeeper."""

import contextlib
import os
import pathlib
import socketserver
import subprocess
import threading

import pytest

QUERIES = pathlib.Path(__file__).parents[3] / "libpravegagen/shell/server-queries.sh"
VOTING, WAITING, FROZEN = "Mode: follower\n", "This ZooKeeper instance is not currently serving requests\n", None


@contextlib.contextmanager
def server(reply):
    """Yields the port. A reply of None keeps the connection open."""
    stopped = threading.Event()

    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            text = reply(self.rfile.readline().decode())
            if text is None:
                stopped.wait()
            else:
                self.wfile.write(text.encode())

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as listener:
        threading.Thread(target=listener.serve_forever, args=(0.01,)).start()
        try:
            yield listener.server_address[1]
        finally:
            stopped.set()
            listener.shutdown()


def query(members, heartbeat="OK"):
    """Returns the result, and the requests that would wait for ZooKeeper."""
    lists = []

    def bookie(request):
        if "heartbeat" in request:
            return heartbeat and f"HTTP/1.0 200 OK\r\n\r\n{heartbeat}\n"
        lists.append(request)
        return "HTTP/1.0 200 OK\r\n\r\n{}\n"

    with contextlib.ExitStack() as stack:
        addresses = [f"127.0.0.1:{stack.enter_context(server(lambda _, text=text: text))}" for text in members]
        environment = {"PATH": os.environ["PATH"], "ZK_URL": ",".join(addresses), "BK_httpServerPort": str(stack.enter_context(server(bookie)))}
        done = subprocess.run(["bash", "-c", f"{QUERIES.read_text()}\nquery_bookies"], env=environment, capture_output=True, text=True, check=False)
    return done, lists


@pytest.mark.parametrize("members", [(VOTING,), (VOTING, VOTING, WAITING)])
def test_lists_are_requested_with_a_quorum(members):
    done, lists = query(members)
    assert (done.returncode, done.stdout, len(lists)) == (0, "{}\n" * 3, 3)


@pytest.mark.parametrize("members", [(WAITING,), (VOTING, WAITING, WAITING), (VOTING, FROZEN, FROZEN)])
def test_no_request_waits_for_a_lost_quorum(members):
    done, lists = query(members)
    assert (done.returncode, done.stdout, lists) == (0, "no-quorum\n", [])


def test_busy_server_gets_no_further_request():
    done, lists = query((VOTING,), heartbeat=None)
    assert (done.returncode, lists) == (1, [])
