"""Each combination of features renders a graph that works, or gets a diagnostic about what does not."""
import itertools
import json
import random
import re
import subprocess

import pytest
from features import FEATURES, as_text, documents
from graph_checker import Checker, pod, server

PAIRS = list(itertools.combinations(FEATURES, 2))
# A warning excuses a problem only if the combination asks for it.
EXCUSES = {"budget": ({"budgets"}, "PVG1509"), "selector": ({"label-in-template"}, "PVG1814"),
           "connection": ({"three-namespaces", "zookeeper-without-namespace"}, "PVG1108")}
# An input may be rejected only with these codes, and only if it has a feature of each set.
CONFLICTS = [("PVG1714", {"second-deployment"}, {"fixed-node-ports", "shared-address", "nfs"}),
             ("PVG1314", {"cert-manager", "generated-ca"}, {"node-ports", "fixed-node-ports", "shared-address"}),
             ("PVG1108", {"monitoring", "cert-manager", "generated-ca"}, {"zookeeper-without-namespace"})]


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


# Each mutation damages the objects of one kind, in a graph that has no problem.
MUTATIONS = [
    ("reference", "StatefulSet", lambda one: pod(one).update(serviceAccountName="missing")),
    ("reference", "StatefulSet", lambda one: server(one)["volumeMounts"].append({"name": "missing"})),
    ("reference", "RoleBinding", lambda one: one.update(subjects=[])),
    ("collision", "Service", lambda one: one["spec"]["ports"][0].update(nodePort=30000)),
    ("name", "PodDisruptionBudget", lambda one: one["metadata"].update(name=one["metadata"]["name"] + "x" * 253)),
    ("selector", "PodDisruptionBudget", lambda one: one["spec"].update(selector={"matchLabels": {"app": "other"}})),
    ("budget", "PodDisruptionBudget", lambda one: one["spec"].update(maxUnavailable=0)),
    ("connection", "NetworkPolicy", lambda one: one["spec"].update(ingress=[])),
    ("connection", "NetworkPolicy", lambda one: one["spec"].update(policyTypes=["Egress"], egress=[])),
]


@pytest.mark.parametrize(("problem", "kind", "mutate"), MUTATIONS)
def test_checker_finds_each_mutation(pravegagen, problem, kind, mutate):
    objects = json.loads(subprocess.check_output([pravegagen, "render", "-o", "json", "-"], input=as_text(documents(["load-balancers"])), text=True))
    assert not Checker(objects, "streams").problems()
    for one in objects:
        if one["kind"] == kind:
            mutate(one)
    assert {found.kind for found in Checker(objects, "streams").problems()} == {problem}
