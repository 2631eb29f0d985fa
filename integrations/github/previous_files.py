"""Finds the previous version of the action's input in a copy of the base commit, also after a rename.

Run it in the root of the checkout. It prints the values for --old, each followed by a null character. If a change would pass unchecked, it
also prints the reason to stderr, and exits with code 3.
"""
from __future__ import annotations

import argparse
import collections
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path

RESOURCE = re.compile(rb"""apiVersion["']?\s*:\s*["']?(pravega|bookkeeper|zookeeper)\.pravega\.io/""")
UNCHECKED = 3


def is_manifest(path: Path) -> bool:
    return path.suffix.lower() in (".yaml", ".yml", ".json") and not path.name.startswith(".")


def has_resources(path: Path) -> bool:
    return path.is_file() and RESOURCE.search(path.read_bytes()) is not None


def files_below(directory: Path) -> list[Path]:
    return sorted(path for path in directory.rglob("*") if path.is_file() and ".git" not in path.parts)


def files_of(path: Path) -> list[Path]:
    """Returns the files that pravegagen reads for an operand."""
    if path.is_dir():
        return sorted(file for file in path.iterdir() if is_manifest(file) and file.is_file())
    return [path] if path.is_file() else []


def git_words(*words: str, cwd: str = ".") -> list[str]:
    result = subprocess.run(["git", *words], cwd=cwd, stdout=subprocess.PIPE, check=False)
    if result.returncode > 1:  # `git diff` exits with code 1 if there are differences.
        sys.exit(f"git {words[0]} has failed")
    return os.fsdecode(result.stdout).split("\0")[:-1]


class Change:
    """The files that differ between the base commit and the checkout. All paths are relative to those roots."""

    def __init__(self, base: Path, inputs: Iterable[Path]) -> None:
        self.base = base
        self.base_files = [path.relative_to(base) for path in files_below(base)]
        removed = [path for path in self.base_files if not path.is_file()]
        current = {*map(Path, git_words("ls-files", "-z")), *inputs}
        added = [path for path in current if path.is_file() and not (base / path).is_file()]
        self.origins = self.find_renames(removed, added) if removed and added else {}
        renamed = set(self.origins.values())
        self.deleted = [path for path in removed if path not in renamed]

    def find_renames(self, removed: list[Path], added: list[Path]) -> dict[Path, Path]:
        """Returns the previous path of each renamed file. The base commit need not be in the repository of the checkout."""
        with tempfile.TemporaryDirectory() as directory:
            for side, root, paths in (("a", self.base, removed), ("b", Path(), added)):
                for path in paths:
                    copy_file(root / path, Path(directory, side, path))
            words = git_words("diff", "--no-index", "--find-renames", "-l0", "--diff-filter=R", "--name-status", "-z", "a", "b", cwd=directory)
        return {Path(new).relative_to("b"): Path(old).relative_to("a") for old, new in zip(words[1::3], words[2::3], strict=True)}

    def previous_files(self, operand: Path) -> list[Path]:
        found = [path.relative_to(self.base) for path in files_of(self.base / operand)]
        renamed = [self.origins[path] for path in files_of(operand) if path in self.origins]
        # Git does not follow a file that is mostly rewritten while its directory moves.
        moved = {path.parent for path in renamed if operand.is_dir() and not files_of(path.parent)}
        return found + renamed + [path for path in self.deleted if path.parent in moved and is_manifest(path)]

    def previous_fleet(self, fleet: Path) -> Path | None:
        """Returns the previous directory of a fleet, and copies the deployments that have joined the fleet into it."""
        arrivals = {new.relative_to(fleet): old for new, old in self.origins.items() if new.is_relative_to(fleet)}
        roots = collections.Counter(old.parents[min(len(new.parts), len(old.parts)) - 1] for new, old in arrivals.items())
        if any(is_manifest(path) and path.is_relative_to(fleet) for path in self.base_files):
            root = fleet
        elif roots:
            root = roots.most_common(1)[0][0]
        else:
            return None
        for new, old in arrivals.items():
            if not old.is_relative_to(root):
                copy_file(self.base / old, self.base / root / new)
        return root

    def unchecked(self, inputs: list[Path], compared: list[Path], has_manifests: bool) -> str:
        """Returns why the comparison is incomplete, or an empty string."""
        if not has_manifests and not any(has_resources(self.base / path) for path in compared):
            other = next((path for path in self.base_files if is_manifest(path) and has_resources(self.base / path)), None)
            return f"the base commit has custom resources, such as those in {other}, but no previous version of the input" if other else ""
        new = [path for path in inputs if not (self.base / path).is_file() and path not in self.origins and has_resources(path)]
        lost = [path for path in set(self.deleted) - set(compared) if is_manifest(path) and has_resources(self.base / path)]
        return f"{new[0]} is new and {min(lost)} is deleted, but git does not detect a rename" if new and lost else ""


def copy_file(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(source, target)


def in_checkout(paths: Iterable[Path]) -> list[Path]:
    return [path.relative_to(Path.cwd()) for path in paths if path.is_relative_to(Path.cwd())]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--base", type=Path, required=True, help="the copy of the base commit")
    parser.add_argument("--fleet", action="store_true", help="the input and the output are the directories of a fleet")
    parser.add_argument("--output", type=Path, action="append", default=[], help="the absolute path of the rendered manifests")
    parser.add_argument("inputs", type=Path, nargs="*", help="absolute paths")
    arguments = parser.parse_args()
    base, operands, outputs = arguments.base, in_checkout(arguments.inputs), in_checkout(arguments.output)
    inputs = [path for operand in operands for path in (files_below if arguments.fleet else files_of)(operand)]
    change = Change(base, inputs)

    def previous(paths: list[Path]) -> list[Path]:
        if arguments.fleet:
            return [root for path in paths if (root := change.previous_fleet(path)) is not None]
        # An empty file is an error for --old, which no pull request could fix.
        return [file for path in paths for file in change.previous_files(path) if (base / file).read_bytes().strip()]

    manifests, old = previous(outputs), previous(operands)
    for path in dict.fromkeys(manifests + old):
        print(base / path, end="\0")
    compared = [file.relative_to(base) for root in old for file in files_below(base / root)] if arguments.fleet else old
    if reason := change.unchecked(inputs, compared, bool(manifests)):
        print(reason, file=sys.stderr)
        sys.exit(UNCHECKED)


if __name__ == "__main__":
    main()
