"""Runs seeded simulations of the executors, and prints a trace for each seed that violates an invariant. See README.md."""

import argparse
import collections
import os
import pathlib
import shlex
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import drivers
from cluster.library import Library
from lifecycle import Lifecycle
from safety import ViolationError
from simulation import format_trace

RECONCILE_INTERVAL = 8


def seed_range(text):
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def run_seeds(name, seeds, driver_of, programs):
    """Returns the number of failures."""
    results, events = collections.Counter(), 0
    for seed in seeds:
        lifecycle = Lifecycle(driver_of(seed), seed)
        world = lifecycle.world
        replay = shlex.join(["python3", sys.argv[0], *programs, f"--{name}={seed}"])
        try:
            results[lifecycle.run()] += 1
            if len(seeds) == 1:
                print(format_trace(world))
        except ViolationError as error:
            results["FAILED"] += 1
            print(f"FAILED {name} seed {seed}: {error}\n{format_trace(world, 20 if len(seeds) > 1 else None)}\nReplay: {replay}\n", flush=True)
        except Exception as error:
            error.add_note(f"{format_trace(world, 20)}\nReplay: {replay}")
            raise
        events += world.event_count
    if seeds:
        print(f"{name}: {len(seeds)} seeds, {events} events; " + "; ".join(f"{result}: {count}" for result, count in results.most_common()))
    return results["FAILED"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pravegagen", help="the command")
    parser.add_argument("call_driver", help="the program that calls the library")
    parser.add_argument("helpers", help="the build directory of tests/support/cluster")
    for name in ("library", "apply", "script"):
        parser.add_argument(f"--{name}", type=seed_range, default=(), metavar="FIRST[-LAST]", help="the seeds for this executor")
    arguments = parser.parse_args()
    if not (arguments.library or arguments.apply or arguments.script):
        parser.error("specify the seeds with --library, --apply or --script")
    programs = [arguments.pravegagen, arguments.call_driver, arguments.helpers]
    with Library(arguments.call_driver) as library:
        loop, operator = drivers.Next(library), drivers.Reconcile(library)
        failures = run_seeds("library", arguments.library, lambda seed: loop if seed % RECONCILE_INTERVAL else operator, programs)
    apply, script = (kind(os.path.abspath(arguments.pravegagen), arguments.helpers) for kind in (drivers.Apply, drivers.Script))
    failures += run_seeds("apply", arguments.apply, lambda _: apply, programs)
    failures += run_seeds("script", arguments.script, lambda _: script, programs)
    return 1 if failures else library.returncode


if __name__ == "__main__":
    sys.exit(main())
