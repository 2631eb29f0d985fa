#!/usr/bin/env python3
"""Runs what we render, or what the operators' recordings hold, against a real control plane; see README.md."""
import argparse
import functools
import os
import pathlib
import signal
import sys
import tempfile

from suite import adoption, applying, batch, behaviour, cases, definitions, guard, interference, interrupted, plane as planes, planning, pod_values, prove, random_stacks, schemas, single_edits, stack
from suite import existing_volumes, foreign_fields, foreign_objects, small_cluster
from suite.report import Report

ROOT = cases.ROOT


def arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pravegagen", metavar="PATH", default=os.environ.get("PRAVEGAGEN"),
                        help="the program; without it only the recordings and the reference manifest are used")
    parser.add_argument("--from-recordings", action="store_true",
                        help="let the recordings stand for operator mode's output even if there is a program")
    parser.add_argument("--stack", choices=("reference", "render"), default=os.environ.get("PLANE_STACK"),
                        help="what the behaviour checks run: the manifest in reference/ (default without a program), "
                             "or our render of the input beside it (default with one)")
    parser.add_argument("--only", metavar="GROUP", nargs="+", choices=GROUPS, default=GROUPS, help=f"of {', '.join(GROUPS)}")
    parser.add_argument("--prove", action="store_true",
                        help="instead: break things on purpose and see that the checks say so")
    parser.add_argument("--random", metavar="COUNT", type=int, default=0, help="instead: so many stacks made at random in each mode")
    parser.add_argument("--seed", metavar="NUMBER", type=int, default=1, help="what --random draws from (1)")
    parser.add_argument("--generator", metavar="PATH", help="the program random_resources (default: that of the same build)")
    parser.add_argument("--cases", metavar="PATTERN", default="*", help="only inputs whose name matches (a glob)")
    parser.add_argument("--thorough", action="store_true", help="the slow form of checks that have a quick one")
    parser.add_argument("--logs", metavar="FOLDER", help="keep the servers' logs there")
    parser.add_argument("-v", "--verbose", action="store_true", help="a line for each input that passed, too")
    return parser.parse_args()


def batch_checks(options, report, bin_folder):
    program = None if options.from_recordings else options.pravegagen
    wanted = cases.parity(ROOT / "tests/parity/cases", program, lambda name: matches(options, name))
    golden, other = cases.goldens(ROOT / "golden", options.pravegagen)
    for name in other:
        report.leave_out(name, "custom resources, which take the program to become objects")
    golden += cases.gallery(ROOT / "examples" / "gallery", options.pravegagen)
    golden = [c for c in golden if matches(options, c.name)]
    if program is None:
        report.say("operator mode: no render, the recordings stand for it")
    plane = planes.Plane(bin_folder)
    try:
        plane.start(api_only=True)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            batch.run(plane, report, wanted, "operator", folder, "abcd", options.thorough, options.pravegagen)
            if golden:
                batch.run(plane, report, golden, "golden", folder, "efgh", options.thorough, options.pravegagen)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "batch")
    written = [c for c in wanted + golden if c.text is not None]
    if not options.thorough:
        report.leave_out("kubectl-validate, older Kubernetes versions", "only with --thorough")
    elif written:
        with tempfile.TemporaryDirectory() as folder:
            schemas.run(report, written, folder)


def definition_checks(options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out("definitions", "they take the program")
        return
    plane = planes.Plane(bin_folder)
    try:
        plane.start(api_only=True)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            full = definitions.run(plane, report, options.pravegagen, pathlib.Path(folder), options.thorough)
            single_edits.run(plane, report, options.pravegagen, pathlib.Path(folder), full)
        pod_values.run(plane, report, options.pravegagen)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "definitions")


def random_checks(options, report, bin_folder):
    generator = options.generator or pathlib.Path(options.pravegagen).resolve().parents[2] / "tests/random_resources"
    plane = planes.Plane(bin_folder)
    try:
        plane.start(api_only=True)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            random_stacks.run(plane, report, options.pravegagen, generator, options.random, options.seed, pathlib.Path(folder))
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "random")


def behaviour_checks(options, report, bin_folder):
    folder = cases.HERE / "reference"
    chosen = options.stack or ("render" if options.pravegagen else "reference")
    if chosen == "render":
        source = stack.Rendered(options.pravegagen, folder / "input.yaml")
    else:
        source = stack.Reference(folder / "hardened.yaml")
    plane = planes.Plane(bin_folder, lease=20)
    try:
        plane.start()
        behaviour.run(plane, report, source, folder)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "behaviour")


def plan_checks(options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out("plans", "they take the program")
        return
    plane = planes.Plane(bin_folder, lease=20, nodes=12)  # old bookies stand beside new ones
    try:
        plane.start()
        guard.install(plane, options.pravegagen)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            planning.run(plane, report, options.pravegagen, folder, options.thorough)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "plans")


def killed_checks(options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out("killed scripts", "they take the program")
        return
    plane = planes.Plane(bin_folder, lease=20, nodes=8)
    try:
        plane.start()
        guard.install(plane, options.pravegagen)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            interrupted.run(plane, report, options.pravegagen, folder, options.thorough)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "killed")


def adoption_checks(options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out("adoption", "it takes the program")
        return
    plane = planes.Plane(bin_folder, lease=20)
    try:
        plane.start()
        guard.install(plane, options.pravegagen)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            adoption.run(plane, report, options.pravegagen, folder)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "adoption")


def apply_checks(options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out("apply", "it requires --pravegagen")
        return
    plane = planes.Plane(bin_folder, nodes=8)
    try:
        plane.start()
        guard.install(plane, options.pravegagen)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            applying.run(plane, report, options.pravegagen, folder)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "apply")


def guard_checks(options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out("guard", "it requires --pravegagen")
        return
    plane = planes.Plane(bin_folder)
    try:
        plane.start()
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            guard.run(plane, report, options.pravegagen, folder)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "guard")


def interference_checks(options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out("interference", "it requires --pravegagen")
        return
    plane = planes.Plane(bin_folder, nodes=9)
    try:
        plane.start()
        guard.install(plane, options.pravegagen)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            interference.run(plane, report, options.pravegagen, folder, options.cases)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "interference")


def small_cluster_checks(name, scenarios, options, report, bin_folder):
    if not options.pravegagen:
        report.leave_out(name, "it requires --pravegagen")
        return
    plane = planes.Plane(bin_folder, nodes=4)
    plane.env["PLANE_APISERVER_ARGS"] = foreign_fields.API_SERVER_FLAGS
    try:
        plane.start()
        guard.install(plane, options.pravegagen)
        with tempfile.TemporaryDirectory(dir=plane.folder) as folder:
            small_cluster.run(scenarios, plane, report, options.pravegagen, folder, options.cases)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / name)


GROUPS = {"batch": batch_checks, "definitions": definition_checks, "behaviour": behaviour_checks, "plans": plan_checks, "killed": killed_checks,
          "adoption": adoption_checks, "apply": apply_checks, "guard": guard_checks, "interference": interference_checks,
          "ownership": functools.partial(small_cluster_checks, "ownership", {**foreign_objects.SCENARIOS, **foreign_fields.SCENARIOS}),
          "volumes": functools.partial(small_cluster_checks, "volumes", existing_volumes.SCENARIOS)}


def proofs(options, report, bin_folder):
    folder = cases.HERE / "reference"
    plane = planes.Plane(bin_folder, lease=20)
    try:
        plane.start()
        prove.run(plane, report, lambda change: stack.Reference(folder / "hardened.yaml", change), folder)
    finally:
        plane.stop(options.logs and pathlib.Path(options.logs) / "prove")


def matches(options, name):
    return pathlib.PurePath(name).match(options.cases) or pathlib.PurePath(name.split("/", 1)[1]).match(options.cases)


def main():
    options = arguments()
    report = Report(options.verbose)

    def end(*_):
        report.hush()
        raise KeyboardInterrupt

    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, end)
    try:
        bin_folder = planes.binaries()
        if options.prove:
            proofs(options, report, bin_folder)
            return report.close()
        if options.random:
            random_checks(options, report, bin_folder)
            return report.close()
        for group in options.only:
            GROUPS[group](options, report, bin_folder)
    except KeyboardInterrupt:
        report.say("interrupted; everything was stopped")
        return 130
    return report.close()


if __name__ == "__main__":
    sys.exit(main())
