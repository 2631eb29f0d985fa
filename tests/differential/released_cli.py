"""Replays the CLI cases of a released commit for released.py. Wording may change, but exit codes and JSON keys may not."""
import importlib.util
import json
import pathlib
import re

CLI_TESTS = pathlib.Path(__file__).resolve().parents[1] / "cli"
# For each release, maps the name of a case to its intended differences, exactly as the test prints them. Give each entry a comment with the reason.
CORRECTIONS = {
    "06c057b4": {
        # `status` exits with 5 while too few bookies are writable. The case passes that code to jq, which fails and ends the case early.
        "status-data-health": ["exit code 0 is now 4", "JSON key .command is missing", "JSON key .when is missing"],
        # This is the exit code of grep: scripts now call functions, so no line starts with "kubectl".
        "plan-live-namespace": ["exit code 0 is now 1"],
        # This is the exit code of grep: a plan no longer deletes objects that only have a copied label, and the case has no others.
        "plan-references": ["exit code 0 is now 1"],
        # The stub becomes ready after eight calls. It gets there sooner, because `status` now also reads the context.
        "status-kubectl": ["printed exit codes [1 5 3 1 1 2 2 2] are now [1 5 3 2 2 2]"],
        # The stub of zkCli.sh does not know `ls -R`, with which the Job now looks for bookies below every path that it deletes.
        "teardown-bookies-left": ["exit code 0 is now 1"],
        # This is the exit code of jq, whose filter assumes that nodeAffinity has only required rules. The pods now also prefer amd64 nodes.
        "zones-and-affinity": ["exit code 0 is now 5"],
        # The placeholders of `init` cause a warning, and the case passes --strict.
        "init-all": ["exit code 0 is now 1"],
        # --set passes a number to a string field as typed.
        "set-nested-value": ["exit code 3 is now 0"],
    },
    # The reasons are the same as above.
    "51a3a2b1": {"teardown-bookies-left": ["exit code 0 is now 1"], "teardown-ledger-path": ["exit code 0 is now 1"],
                 "zones-and-affinity": ["exit code 0 is now 5"], "init-all": ["exit code 0 is now 1"], "set-nested-value": ["exit code 3 is now 0"]},
    # With a RenderMatrix, the Argo CD plugin requires an environment.
    "7c1c3eb2": {"argocd-matrix": ["exit code 0 is now 1", "printed exit codes [3] are now []"]},
    "a4d1476d": {"argocd-matrix": ["exit code 0 is now 1", "printed exit codes [3] are now []"]},
}
for corrections in CORRECTIONS.values():
    # A digest of the previous default image of ZooKeeper requires spec.image.
    corrections["images-lock"] = ["exit code 0 is now 3", "printed exit codes [3 3 3 3 3 3 4] are now []"]
    # This is the exit code of grep: the default image of ZooKeeper is maintained, so it causes no warning.
    corrections["images-strict"] = ["exit code 0 is now 1", "printed exit codes [3] are now []"]
for name in ("7c1c3eb2", "a4d1476d"):
    CORRECTIONS[name]["saved-inputs"] = ["exit code 0 is now 3"]  # Its lock file also has that digest.
# These cases cannot be replayed, because their stubs answer only the exact commands that the released scripts ran.
OUTDATED_STUBS = {
    # Scripts now read the cluster before each destructive step. Tests with the in-memory cluster replace these cases.
    "plan-restart-resumes", "plan-rollback-check", "plan-skipped-decommission", "teardown-without-ensemble",
    # The Jobs now reject output that lacks their own log format. tests/cli/jobs replaces this case.
    "plan-bookie-jobs",
}


def load_runner():
    spec = importlib.util.spec_from_file_location("case_files", CLI_TESTS.parent / "support/case_files.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def key_paths(value, path=""):
    if isinstance(value, list):
        for item in value:
            yield from key_paths(item, path + "[]")
    elif isinstance(value, dict):
        for key, member in value.items():
            yield f"{path}.{key}"
            yield from key_paths(member, f"{path}.{key}")


def json_keys(text):
    """Returns the key paths of all JSON documents that start at the beginning of a line."""
    keys = set()
    for start in re.finditer(r"(?m)^[{\[]", text):
        try:
            keys.update(key_paths(json.JSONDecoder().raw_decode(text, start.start())[0]))
        except json.JSONDecodeError:
            continue
    return keys


def printed_exit_codes(script, text):
    """Returns the failure codes that the script's `echo ... $?` commands can have printed."""
    prefixes = "|".join(map(re.escape, set(re.findall(r'echo "?([\w ]*)\$\?', script))))
    return re.findall(rf"(?m)^(?:{prefixes})([1-5]|70)(?:: |$)", text) if "$?" in script else []


def count_nulls(text):
    """Ignores kubectl commands, whose merge patches delete fields with null."""
    return len(re.findall(r"\bnull\b", re.sub(r"kubectl .*", "", text)))


def differences(script, released, current):
    if (old := released["exit", ""].strip()) != (new := current["exit", ""].strip()):
        yield f"exit code {old} is now {new}"
    for section, text in released.items():
        if section[0] == "exit":
            continue
        if (old := printed_exit_codes(script, text)) != (new := printed_exit_codes(script, current[section])):
            yield f"printed exit codes [{' '.join(old)}] are now [{' '.join(new)}]"
        yield from (f"JSON key {key} is missing" for key in sorted(json_keys(text) - json_keys(current[section])))
        if "jq " in script and count_nulls(current[section]) > count_nulls(text):
            yield "jq prints null for a key that had a value"


def replay(tool, cases, release):
    """Yields the name and the problems of each case. Unchanged cases are skipped, because the test `cli` runs them."""
    cli = load_runner()
    runner = cli.Runner(tool)
    for path in sorted(cases.glob("*.case")):
        successor = CLI_TESTS / "cases" / path.name
        is_unchanged = successor.exists() and successor.read_bytes() == path.read_bytes()
        if (release == "06c057b4" and path.stem in OUTDATED_STUBS) or (is_unchanged and path.stem not in CORRECTIONS[release]):
            continue
        _, sections = cli.parse(path.read_text(encoding="utf-8"))
        current = runner.run(sections)
        found = set(differences(cli.body_of(sections, "run"), cli.wanted(sections), current))
        found |= {f"pravegagen crashed with exit code {code}" for code in current[cli.CODES].split() if int(code) >= 70}
        listed = set(CORRECTIONS[release].get(path.stem, ()))
        yield path.stem, sorted(found - listed) + [f"this correction is obsolete: {text}" for text in sorted(listed - found)]
