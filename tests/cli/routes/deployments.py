#!/usr/bin/env python3
"""deployments.py PRAVEGAGEN [--all] [--seed N]: in a complete deployment, a setting has the same effect by every route and in every spelling.

The test covers each property that the source of a rule, a plan, an assertion or an alert names. It compares the diagnostics, the blockers of a
plan that removes bookies, and the monitoring objects with those of the same value in `options`."""
from __future__ import annotations

import argparse
import concurrent.futures
import csv
import dataclasses
import json
import pathlib
import random
import re
import subprocess
import sys
import tempfile

import run as routes

SOURCES = ("effective/*_rules.cc", "effective/capacity.cc", "effective/rendered_servers.cc", "effective/server_config.cc", "change/*.cc",
           "plan/dependencies.cc", "catalog/simple_rules.h", "catalog/storage_limits.h")
# The sources build these names from a prefix.
COMPOSED = re.compile(r"(controller\.)?metrics\.(statistics|prometheus|statsD\.reporter)\.enable|.*\.security\.tls\.enable|m..orCompaction(Interval|Threshold)")
ALWAYS = {"bookkeeper.ensemble.size", "bookkeeper.ack.quorum.size", "autoRecoveryDaemonEnabled", "controller.metrics.prometheus.enable"}
WORDS = {"pravega": {"true": ["True", "yes", "1"], "false": ["FALSE", "no", "0"]}, "zookeeper": {"true": ["True"], "false": ["FALSE"]},
         "bookkeeper": {"true": ["True", "yes", "on", "t", "y"], "false": ["FALSE", "no", "off", "f", "n"]}}
TEXTS = {"bookkeeper.ledger.path": ["/ledgers"], "statsProviderClass": ["org.apache.bookkeeper.stats.otel.OtelMetricsProvider"],
         "ensemblePlacementPolicy": ["org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy"], "httpServerHost": ["localhost"]}
# These findings describe how a value is written.
ABOUT_THE_SPELLING = routes.ABOUT_THE_ROUTE | {"PVG1606"}
# Hardened mode derives other settings or objects from these keys of `options`. The other routes are compared with each other.
RENDERED_FROM_OPTIONS = {"controller.container.count", "pravegaservice.container.count", "pravegaservice.service.listener.port"}
CONFIG = {"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig",
          "spec": {"namespace": "s", "monitoring": {"podMonitor": True, "rules": True}, "assert": {"survives": {"bookies": 1}}}}
METRICS = {"provider": "prometheus"}
SPECS = {"zookeeper": {}, "bookkeeper": {"replicas": 6, "metrics": METRICS}, "pravega": {"pravega": {**routes.PRAVEGA["pravega"], "metrics": METRICS}}}
NAMES = {"zookeeper": "zk", "bookkeeper": "bk", "pravega": "pv"}


def values_of(row: routes.Row) -> list[str]:
    if row["type"] == "bool":
        return ["true", "false"]
    if row["type"] == "double":
        return ["0.5"]
    if row["type"] in ("int", "long", "bytes", "duration-ms"):
        return ["1", "5"] if row["default"] in ("", "2", "3", "4") else ["5", str(2 * int(row["default"]) or 10)]
    return TEXTS.get(row["key"], [choice for choice in row["allowed"].split("|") if choice and not choice.startswith("<")])


def spellings(catalog: str, row: routes.Row, value: str) -> list[tuple[str, str]]:
    """Returns the other names and values that the server reads in the same way."""
    others = WORDS[catalog][value] if row["type"] == "bool" else [f"+{value}"] if value.isdigit() else []
    if value.isdigit() and catalog == "bookkeeper":
        others = [*others, hex(int(value))]
    return [*((alias.partition("@")[0], value) for alias in re.split(r"[| ,]", row["aliases"]) if alias), *((row["key"], other) for other in others)]


def observe(program: str, server: routes.Server, route: str, row: routes.Row, value: str) -> tuple[frozenset[str], str]:
    """Returns the codes of the findings, and the monitoring objects."""
    spec = {**{key: part for key, part in server.spec.items() if not key.endswith("Uri")}, **SPECS[server.catalog]}
    name = NAMES[server.catalog]
    inputs, change = routes.documents(dataclasses.replace(server, spec=spec), route, name, row, value)
    for catalog, (api_version, kind) in routes.KINDS.items():
        if catalog != server.catalog:
            inputs.append({"apiVersion": api_version, "kind": kind, "metadata": {"name": NAMES[catalog]}, "spec": SPECS[catalog]})
    with tempfile.TemporaryDirectory() as directory:
        overlay = routes.OVERLAY.replace("]+: change", "]: change") if server.catalog == "bookkeeper" else routes.OVERLAY
        pathlib.Path(directory, "o.jsonnet").write_text(overlay % json.dumps({name + server.config_map: change}))
        pathlib.Path(directory, "in.json").write_text("\n".join(map(json.dumps, [CONFIG, *inputs])))

        def run(*words: str) -> subprocess.CompletedProcess[str]:
            done = subprocess.run([program, *words, "-o", "json", *(["--overlay", "o.jsonnet"] if route == "overlay" else []), "in.json"],
                                  cwd=directory, capture_output=True, text=True, check=False)
            if done.returncode not in (0, 1, 3):
                sys.exit(f"{words[0]} exited with code {done.returncode}:\n{done.stderr}")
            return done

        rendered, plan = run("render"), run("plan", "--old", "in.json", "--set", "BookkeeperCluster.spec.replicas=4")
    codes = {*re.findall(r"\[(PVG\d+)\]:", rendered.stderr), *(f"plan {code}" for code in re.findall(r"\[(PVG\d+)\]:", plan.stderr))}
    codes |= {f"blocker {blocker['code']}" for blocker in json.loads(plan.stdout or "{}").get("blockers", [])}
    monitoring = [one["spec"] for one in json.loads(rendered.stdout or "[]") if one["kind"] in ("PodMonitor", "PrometheusRule")]
    return frozenset(code for code in codes if code.split()[-1] not in ABOUT_THE_SPELLING), json.dumps(monitoring)


def differences(program: str, server: routes.Server, row: routes.Row, value: str) -> tuple[int, bool, list[str]]:
    """Returns the number of comparisons, whether the value has any effect, and the differences."""
    generated = routes.generated_text(program, server)
    carried = [route for route in server.routes if route != "field" and routes.can_carry(server, route, row, generated)]
    if row["key"] in RENDERED_FROM_OPTIONS:
        carried.remove("options")
    results = {route: observe(program, server, route, row, value) for route in carried}
    for key, spelled in spellings(server.catalog, row, value) if carried else []:
        results[f"{carried[0]} {key}={spelled}"] = observe(program, server, carried[0], {**row, "key": key}, spelled)
    # An overlay that contradicts a generated port gets a warning instead of an error, because it can change the probes and Services too.
    # The thresholds of the cache are derived from its size before overlays run.
    if "overlay" in results and ("PVG1608" in results[carried[0]][0] or row["key"] == "pravegaservice.cache.size.max"):
        del results["overlay"]
    # A value that the server does not receive on a route has its own warning.
    results = {variant: result for variant, result in results.items() if routes.NO_EFFECT not in result[0]}
    if not results:
        return 0, False, []
    first, expected = next(iter(results.items()))
    found = [f"{server.name}: {row['key']}={value}: {variant} differs from {first}: {sorted(result[0] ^ expected[0]) or 'monitoring'}"
             for variant, result in results.items() if result != expected]
    return len(results), expected != observe(program, server, "none", routes.NO_PROPERTY, ""), found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--all", action="store_true")
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    text = "".join(path.read_text() for pattern in SOURCES for path in routes.CATALOG.parent.glob(pattern))
    named = {word for literal in re.findall(r'"([^"\n]*)"', text) for word in literal.split()}
    cases = []
    for server in routes.SERVERS:
        with open(routes.CATALOG / f"{server.catalog}.tsv", encoding="utf-8") as file:
            rows = [row for row in csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE)
                    if row["reader"] in server.readers and (row["key"] in named or COMPOSED.fullmatch(row["key"]))]
        cases += [(server, row, value) for row in rows for value in values_of(row)]
    if not arguments.all:
        cases = [case for case in cases if case[1]["key"] in ALWAYS] + random.Random(arguments.seed).sample(cases, 5)
    program = str(pathlib.Path(arguments.program).resolve())
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda case: differences(program, *case), cases))
    problems = [line for _, _, found in results for line in found]
    effective = {case[1]["key"] for case, (_, has_effect, _) in zip(cases, results, strict=True) if has_effect}
    problems += [f"no value of {key} has an effect" for key in sorted(ALWAYS - effective)]
    print(*problems, f"{len({row['key'] for _, row, _ in cases})} properties, {len(effective)} of them with an effect, "
          f"{sum(count for count, _, _ in results)} variants, {len(problems)} differences", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
