"""Tests the rendered manifests on a Kubernetes cluster with real nodes. See README.md."""
import cases
import pytest


@pytest.mark.parametrize("name", cases.ALL)
def test_case(name, start_nodes, pravegagen):
    case = cases.ALL[name]
    case.run(start_nodes(case.nodes, case.domain, case.memory_gib), pravegagen)
