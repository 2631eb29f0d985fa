"""Computes what each server reads at startup from rendered objects, as the kubelet and the start scripts do. It uses no list of the product."""
from __future__ import annotations

import re
from typing import Any

Objects = dict[tuple[str, str], Any]  # By kind and name.

IDENTITY = ("eks.amazonaws.com/role-arn", "iam.gke.io/gcp-service-account", "azure.workload.identity/client-id")
# With each of these annotations, a provider gives a load balancer another address.
BALANCER = ("service.beta.kubernetes.io/aws-load-balancer-scheme", "service.beta.kubernetes.io/aws-load-balancer-eip-allocations",
            "service.beta.kubernetes.io/azure-load-balancer-internal", "service.beta.kubernetes.io/azure-pip-name",
            "networking.gke.io/load-balancer-type", "metallb.io/address-pool", "lbipam.cilium.io/ips")
HOST_NAME = "external-dns.alpha.kubernetes.io/hostname"
# ZooKeeper stores the delay, each probe, hook and rack lookup runs its script again, and each handover loads the JAR.
READ_LATER = re.compile(r"BK_lostBookieRecoveryDelay|(?!env\.sh).*\.sh|.*\.jar")


def annotations_of(one: Any) -> dict[str, str]:
    return dict(one.get("metadata", {}).get("annotations") or {})


def entries(objects: Objects, kind: str, name: str) -> dict[str, str]:
    """A server learns the size of ZooKeeper's ensemble while it runs."""
    one = objects.get((kind, name), {})
    found = {key: value for field in ("data", "stringData") for key, value in (one.get(field) or {}).items() if not READ_LATER.fullmatch(key)}
    return {key: re.sub(r"(?m)^CLUSTER_SIZE=\d+|(,[\w-]+-[1-9]\d*\.[\w.-]+:\d+)+", "", value) for key, value in found.items()}


def variables(objects: Objects, container: Any) -> dict[str, object]:
    found: dict[str, object] = {}
    for kind, prefix in (("ConfigMap", "configMap"), ("Secret", "secret")):
        for source in container.get("envFrom") or []:
            found |= entries(objects, kind, source.get(f"{prefix}Ref", {}).get("name"))
        for variable in container.get("env") or []:
            if selector := variable.get("valueFrom", {}).get(f"{prefix}KeyRef"):
                found[variable["name"]] = entries(objects, kind, selector["name"]).get(selector["key"])
    return found


def mounted(pod: Any) -> list[tuple[str, str]]:
    sources = [source for volume in pod.get("volumes") or [] for source in volume.get("projected", {}).get("sources", [volume])]
    return [(kind, source[field].get("secretName") or source[field]["name"])
            for source in sources for kind, field in (("ConfigMap", "configMap"), ("Secret", "secret")) if field in source]


def advertised(service: Any) -> object:
    spec, annotations = service["spec"], annotations_of(service)
    if spec["type"] != "LoadBalancer":
        return annotations.get(HOST_NAME), spec["type"], spec["ports"][0].get("nodePort")
    assigned = [spec.get("loadBalancerIP"), spec.get("loadBalancerClass"), *map(annotations.get, BALANCER)]
    return annotations.get(HOST_NAME) or assigned, spec["ports"][0]["port"]


def certificates(objects: Objects, workload: Any) -> dict[str, object]:
    """Controllers and ZooKeeper load the names of their own certificate at startup, and every server loads the CA."""
    found: dict[str, object] = {}
    component = workload["metadata"].get("labels", {}).get("app.kubernetes.io/component")
    for (kind, name), one in objects.items():
        if kind == "Certificate" and ("Secret", one["spec"]["secretName"]) in mounted(workload["spec"]["template"]["spec"]):
            is_own = component in ("controller", "zookeeper") and one["metadata"]["labels"]["app.kubernetes.io/component"] == component
            found[f"certificate {name}"] = one["spec"]["issuerRef"], is_own and one["spec"]["dnsNames"]
    return found


def read_at_startup(objects: Objects, workload: Any) -> dict[str, object]:
    name, pod = workload["metadata"]["name"], workload["spec"]["template"]["spec"]
    account = annotations_of(objects.get(("ServiceAccount", pod.get("serviceAccountName")), {}))
    environment = [variables(objects, container) for container in [*(pod.get("initContainers") or []), *pod["containers"]]]
    found: dict[str, object] = {"template": workload["spec"]["template"], "subdomain": workload["spec"].get("serviceName"), "variables": environment,
                                "files": [entries(objects, *source) for source in mounted(pod)], "identity": list(map(account.get, IDENTITY))}
    if any(one.get("K8_EXTERNAL_ACCESS") for one in environment):
        found |= {f"address of {pod}": advertised(one) for (kind, pod), one in objects.items() if kind == "Service" and re.fullmatch(rf"{name}-\d+", pod)}
    return found | certificates(objects, workload)


def stale_workloads(before: Objects, after: Objects) -> dict[str, list[str]]:
    """Returns the names of the workloads whose running pods have read something else, each with the parts that differ."""
    stale = {}
    for key in before.keys() & after.keys():
        if key[0] in ("StatefulSet", "Deployment"):
            old, new = read_at_startup(before, before[key]), read_at_startup(after, after[key])
            stale[key[1]] = sorted(part for part in old.keys() & new.keys() if old[part] != new[part])
    return {name: parts for name, parts in stale.items() if parts}


def breaks_key_stores(before: Objects, after: Objects) -> bool:
    """cert-manager does not write the key stores of an existing certificate again for a new password."""
    return any(before[key]["spec"].get("keystores") != after[key]["spec"].get("keystores") for key in before.keys() & after.keys() if key[0] == "Certificate")
