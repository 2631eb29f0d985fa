"""MutatingAdmissionPolicies, with which the cases change objects that the product creates."""
from __future__ import annotations

from collections.abc import Sequence

from harness.cluster import Object
from harness.deployment import Deployment
from harness.outcomes import wait_until


def mutate(site: Deployment, name: str, constraints: Object, patches: Sequence[str], namespace: str = "") -> None:
    """The policy applies to the whole cluster unless a namespace is given."""
    if namespace:
        name = f"{name}-{namespace}"
        constraints = {**constraints, "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}}}
    head = {"apiVersion": "admissionregistration.k8s.io/v1beta1", "metadata": {"name": name}}
    mutation = {"patchType": "JSONPatch", "jsonPatch": {"expression": f"[{', '.join(patches)}]"}}
    site.apply({**head, "kind": "MutatingAdmissionPolicyBinding", "spec": {"policyName": name}},
               {**head, "kind": "MutatingAdmissionPolicy", "spec": {"matchConstraints": constraints, "reinvocationPolicy": "Never", "mutations": [mutation]}})


def mutate_pods(site: Deployment, name: str, selector: Object, patches: Sequence[str], added_text: str, namespace: str = "") -> None:
    """Patches each new pod that the label selector matches, and waits until a pod would get the added text."""
    def not_active() -> str:
        labels = "".join(f",{key}={value}" for key, value in selector.get("matchLabels", {}).items())
        pod = site.kubectl("run", "probe", "--image=test/pause:1", f"--labels=run=probe{labels}", "--dry-run=server", "-o", "json")
        return "" if added_text in pod else "the pod is unchanged"

    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    mutate(site, name, {"resourceRules": [rule], "objectSelector": selector}, patches, namespace)
    wait_until("the admission policy is active", 60, not_active)
