"""Each combination of features renders a graph that works, or gets a diagnostic about what does not."""
import itertools
import json
import random
import re
import subprocess

import pytest
from features import FEATURES, as_text, documents
from graph_checker import Checker
from released_build import released_build

PAIRS = list(itertools.combinations(FEATURES, 2))
# A warning excuses a problem only if the combination asks for it.
EXCUSES = {"budget": ({"budgets"}, "PVG1509"), "selector": ({"label-in-template"}, "PVG1814"),
           "connection": ({"three-namespaces", "zookeeper-without-namespace"}, "PVG1108")}
# An input may be rejected only with these codes, and only if it has a feature of each set.
CONFLICTS = [("PVG1714", {"second-deployment"}, {"fixed-node-ports", "shared-address", "nfs"}),
             ("PVG1314", {"cert-manager"}, {"node-ports", "fixed-node-ports", "shared-address"}),
             ("PVG1108", {"monitoring"}, {"zookeeper-without-namespace"})]


def unreported(command, names):
    """Returns the problems of a combination that have no diagnostic, or None if it is rejected for a known conflict."""
    result = subprocess.run([command, "render", "-o", "json", "-"], input=as_text(documents(names)), capture_output=True, text=True, check=False)
    if result.returncode:
        known = {code for code, *sets in CONFLICTS if all(one.intersection(names) for one in sets)}
        assert result.returncode == 3, result.stderr
        assert set(re.findall(r"error\[(\w+)\]", result.stderr)) <= known, (names, re.findall(r"error\[.*", result.stderr))
        return None
    excused = {kind for kind, (features, code) in EXCUSES.items() if features <= set(names) and code in result.stderr}
    return [problem for problem in Checker(json.loads(result.stdout), "streams").problems() if problem.kind not in excused]


@pytest.mark.parametrize("names", PAIRS, ids="+".join)
def test_pair(pravegagen, names):
    assert not unreported(pravegagen, names)


def test_larger_combinations(pravegagen, pytestconfig):
    """The lane passes --thorough."""
    generator = random.Random(pytestconfig.getoption("seed"))
    count = 2000 if pytestconfig.getoption("thorough") else 20
    results = {}
    while len(results) < count:
        names = tuple(generator.sample(list(FEATURES), generator.randint(3, 6)))
        results[names] = unreported(pravegagen, names)
    rendered = sum(problems is not None for problems in results.values())
    print(f"{rendered} of {count} combinations render")
    assert not {names: problems for names, problems in results.items() if problems}
    assert rendered > count // 2


@pytest.mark.parametrize(("names", "kind"), [
    (("racks", "three-namespaces"), "reference"), (("load-balancers", "account-in-template"), "reference"),
    (("fixed-node-ports", "second-deployment"), "collision"), (("shared-address",), "collision"), (("long-names",), "name"),
    *(((name,), "connection") for name in ("zookeeper-without-namespace", "s3-in-jvm-options", "proxy-in-variable", "influxdb-in-options",
                                           "second-bookies"))])
def test_checker_finds_the_faults_of_7c1c3eb2(names, kind):
    problems = unreported(released_build("7c1c3eb2") / "cmd/pravegagen/pravegagen", names)
    assert {problem.kind for problem in problems} == {kind}
