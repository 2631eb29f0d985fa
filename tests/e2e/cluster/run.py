#!/usr/bin/env python3
"""Tests the rendered manifests on a Kubernetes cluster with real nodes. See README.md."""
from __future__ import annotations

import argparse
import contextlib
import os
import pathlib
import shutil
import sys
import time
import traceback

import cases
from cluster import Cluster, Failed


def keep_logs(cluster: Cluster, directory: pathlib.Path) -> None:
    with contextlib.suppress(Failed, OSError):  # Pods can be deleted meanwhile, and the cluster can have ended.
        shutil.copytree(cluster.state / "logs", directory / "cluster", dirs_exist_ok=True)
        (directory / "events").write_text(cluster.kubectl("get", "pods,events", "--all-namespaces", "-o", "wide"))
    for pods in cluster.state.glob("node-*/log/pods"):
        with contextlib.suppress(OSError):
            shutil.copytree(pods, directory, dirs_exist_ok=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pravegagen", metavar="BIN", type=pathlib.Path, default=os.environ.get("PRAVEGAGEN"), help="the program to test")
    parser.add_argument("--all", action="store_true", help="every case")
    parser.add_argument("--logs", metavar="FOLDER", type=pathlib.Path, help="keep the pods' logs of a case that fails there")
    parser.add_argument("cases", nargs="*", metavar="CASE", help=f"of {', '.join(cases.ALL)} (default: {' '.join(cases.DEFAULT)}). "
                        "serves-NAME runs gallery-NAME without its faults")
    options = parser.parse_args()
    known = cases.ALL | cases.SHORT
    if unknown := set(options.cases) - set(known):
        parser.error(f"unknown: {', '.join(sorted(unknown))}")
    if not options.pravegagen or not os.access(options.pravegagen, os.X_OK):
        parser.error("--pravegagen BIN (or PRAVEGAGEN) must name the program")
    table = []
    for name in cases.ALL if options.all else options.cases or cases.DEFAULT:
        print(f"== {name}", flush=True)
        case, began, result = known[name], time.monotonic(), "passed"
        with contextlib.closing(Cluster(case.nodes, case.domain, case.memory_gib)) as cluster:
            try:
                case.run(cluster, options.pravegagen.resolve())
            except Exception as failure:  # noqa: BLE001 - a bug in one case must not skip the others.
                result = "FAILED"
                print(f"FAIL  {str(failure).strip() if isinstance(failure, Failed) else traceback.format_exc()}", flush=True)
                if options.logs:
                    keep_logs(cluster, options.logs / name)
        table.append((name, result, time.monotonic() - began))
    print()
    for name, result, seconds in table:
        print(f"{name:26} {result:7} {seconds:5.0f} s")
    failed = sum(result == "FAILED" for _, result, _ in table)
    print(f"{len(table) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
