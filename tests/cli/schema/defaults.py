"""defaults.py PRAVEGAGEN: checks that every default stated in a field description is what hardened mode renders.

A literal default is checked by setting the field to it, which must render the same objects as omitting the field. A default in prose
needs an entry in prose_defaults(), which builds the expected text from the rendered objects.
"""
import copy
import functools
import json
import re
import subprocess
import sys

TOOL = sys.argv[1]
API_VERSIONS = {"RenderConfig": "pravegagen.io/v1alpha1", "ZookeeperCluster": "zookeeper.pravega.io/v1beta1",
                "BookkeeperCluster": "bookkeeper.pravega.io/v1alpha1", "PravegaCluster": "pravega.pravega.io/v1beta1"}
NAMES = {"RenderConfig": "config", "ZookeeperCluster": "zk", "BookkeeperCluster": "bk", "PravegaCluster": "pk"}
CONFIG, ZK, BK, PK = (kind + ".spec" for kind in API_VERSIONS)
PRAVEGA = PK + ".pravega"
STORAGE = PRAVEGA + ".longtermStorage"

EXTERNAL = {PK + ".externalAccess.enabled": True, PK + ".trustedNetwork": True,
            CONFIG + ".networkPolicy.clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}
CERT_MANAGER = {CONFIG + ".certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "stores"}},
                ZK + ".tls.secretName": "tls"}
# These settings make the fields below a path take effect, or supply their required siblings. They apply to both compared renders.
CONTEXTS = {
    PK + ".externalAccess.type": EXTERNAL,
    PRAVEGA + ".segmentStoreExternalTrafficPolicy": EXTERNAL,
    PRAVEGA + ".authImplementations": {PRAVEGA + ".authImplementations.authHandlers": [{"image": "auth:1", "source": "/auth.jar"}]},
    PRAVEGA + ".plugins": {PRAVEGA + ".plugins.images": ["auth:1"]},
    PRAVEGA + ".metrics": {PRAVEGA + ".metrics": {}},
    STORAGE + ".filesystem.nfs": {STORAGE + ".filesystem.nfs": {"server": "nfs", "path": "/data"}},
    STORAGE + ".s3": {STORAGE + ".s3": {"bucket": "streams", "credentialsSecret": "keys"}},
    STORAGE + ".azure": {STORAGE + ".azure": {"container": "streams", "endpoint": "https://azure.example", "credentialsSecret": "keys"}},
    STORAGE + ".gcp": {STORAGE + ".gcp": {"bucket": "streams", "credentialsSecret": "keys"}},
    STORAGE + ".hdfs": {STORAGE + ".hdfs": {"uri": "hdfs://hdfs:8020/", "root": "/streams"}},
    ZK + ".image": {ZK + ".image": {"repository": "pravega/zookeeper"}},
    ZK + ".image.repository": {ZK + ".image": {"tag": "0.2.15"}},
    BK + ".metrics": {BK + ".metrics": {}},
    BK + ".storage.layout": {BK + ".options": {"ledgerDirectories": "/bk/a,/bk/b"}},
    BK + ".tls": {BK + ".tls.secretName": "tls", PK + ".version": "0.14.0"},
    ZK + ".tls": {ZK + ".tls.secretName": "tls"},
    CONFIG + ".clusterDomain": CERT_MANAGER,
    CONFIG + ".certManager": CERT_MANAGER,
    CONFIG + ".monitoring": {BK + ".metrics": {}},
    CONFIG + ".autoscaling.controller": {CONFIG + ".autoscaling.controller": {"min": 2, "max": 3}},
    CONFIG + ".autoscaling.segmentStore": {CONFIG + ".autoscaling.segmentStore": {"min": 3, "max": 4}},
}
# The pull policy of the bookie image can only be set together with the repository.
IMAGE_SPEC = BK + ".image.imageSpec"


@functools.cache
def run(*arguments, text=""):
    result = subprocess.run([TOOL, *arguments], input=text, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        sys.exit(f"pravegagen {' '.join(arguments)} failed on {text}\n{result.stderr}")
    return json.loads(result.stdout)


def render(settings=None):
    """Renders a minimal deployment with the given {path: value} settings, and returns the objects by component and role."""
    documents = {kind: {"apiVersion": version, "kind": kind, "metadata": {"name": NAMES[kind], "namespace": "ns"}, "spec": {}}
                 for kind, version in API_VERSIONS.items()}
    for path, value in (settings or {}).items():
        *parents, last = path.split(".")
        functools.reduce(lambda node, key: node.setdefault(key, {}), parents, documents)[last] = copy.deepcopy(value)
    return run("render", "-o", "map", "-", text="\n---\n".join(json.dumps(document) for document in documents.values()))


def context(path):
    return {key: value for prefix, settings in CONTEXTS.items() if (path + ".").startswith(prefix + ".") for key, value in settings.items()}


def stated_defaults():
    """Returns {path: (field schema, stated default)}, without the remark on operator mode."""
    def walk(path, node):
        for name, field in node.get("properties", {}).items():
            if found := re.search(r"^Default: (.*?)(?: \([^()]* in operator mode\))?\.$", field.get("description", ""), re.MULTILINE):
                yield f"{path}.{name}", (field, found[1])
            yield from walk(f"{path}.{name}", field)
    return {path: entry for kind in API_VERSIONS for path, entry in walk(kind + ".spec", run("schema", kind)["properties"]["spec"])}


def literal(field, text):
    """Returns the value that the text denotes, or None if the text is prose."""
    if re.fullmatch(r"\d+|true|false", text):
        return json.loads(text)
    return text[1:-1] if "string" in field.get("type", ()) and re.fullmatch(r"`[^`<]+`", text) else None


def pod(component, settings=None):
    objects = render(settings)[component]
    return (objects.get("statefulSet") or objects["deployment"])["spec"]["template"]


def container(component):
    return pod(component)["spec"]["containers"][0]


def config(component, settings=None):
    return render(settings)[component]["configMap"]["data"]


def properties(settings=None, component="segmentStore"):
    return dict(re.findall(r"-D(\S+?)=(\S*)", config(component, settings)["JAVA_OPTS"]))


def with_placeholder(name):
    return re.sub(r"^(zk|bk|pk)\b", "<cluster-name>", name)


def service_account(component):
    name = pod(component)["spec"]["serviceAccountName"]
    assert render()[component]["serviceAccount"]["metadata"]["name"] == name
    return f"pravegagen creates a dedicated ServiceAccount, `{with_placeholder(name)}`"


def resources(component):
    return ", ".join("{} of {cpu} CPU and {memory} memory".format(part, **container(component)["resources"][part])
                     for part in ("requests", "limits"))


def probes(component):
    parts = []
    for name in ("readiness", "liveness"):
        probe = container(component)[name + "Probe"]
        delay = f"after {probe['initialDelaySeconds']}s, " if "initialDelaySeconds" in probe else ""
        timing = "every {periodSeconds}s, timeout {timeoutSeconds}s, failure threshold {failureThreshold}".format(**probe)
        successes = f", success threshold {probe['successThreshold']}" if probe.get("successThreshold", 1) > 1 else ""
        parts.append(f"{name} probe {delay}{timing}{successes}")
    if startup := container(component).get("startupProbe"):
        parts.append(f"a startup probe allows {startup['periodSeconds'] * startup['failureThreshold'] // 60} minutes for the server to start")
    return "; ".join(parts)


def anti_affinity(component, settings=None):
    """Returns "required", "preferred" or "no"."""
    rules = pod(component, settings)["spec"].get("affinity", {}).get("podAntiAffinity")
    if not rules:
        return "no"
    (rule, (term,)), = rules.items()
    assert term.get("podAffinityTerm", term)["topologyKey"] == "kubernetes.io/hostname"
    return rule.removesuffix("DuringSchedulingIgnoredDuringExecution")


def stateful_affinity(component, noun):
    return (f"{anti_affinity(component)} pod anti-affinity, one {noun} per node "
            f"({anti_affinity(component, {CONFIG + '.nodes': 2})} if RenderConfig `nodes` is less than `replicas`)")


def zone_spread(settings=None):
    constraint, = pod("zookeeper", settings)["spec"]["topologySpreadConstraints"]
    assert constraint["topologyKey"] == "topology.kubernetes.io/zone"
    return {"DoNotSchedule": "required", "ScheduleAnyway": "preferred"}[constraint["whenUnsatisfiable"]]


def security_context(component):
    fields = dict(pod(component)["spec"]["securityContext"])
    profile = fields.pop("seccompProfile")["type"]
    order = ["runAsNonRoot", "runAsUser", "runAsGroup", "fsGroup", "fsGroupChangePolicy"]
    values = [f"`{key}: {json.dumps(fields[key])}`".replace('"', "") for key in sorted(fields, key=order.index)]
    return ", ".join(values) + f" and the `{profile}` seccomp profile"


def claim(spec):
    storage_class = spec.get("storageClassName", "the default StorageClass")
    return f"{', '.join(spec['accessModes'])}, {spec['resources']['requests']['storage']}, in {storage_class}"


def claim_template(component, name):
    templates = render()[component]["statefulSet"]["spec"]["volumeClaimTemplates"]
    return claim(next(template["spec"] for template in templates if template["metadata"]["name"] == name))


def memory_shares(component, variable):
    limit = int(container(component)["resources"]["limits"]["memory"].removesuffix("Gi")) * 1024
    sizes = [re.search(flag + r"(\d+)([mg])", config(component)[variable]) for flag in ("-Xmx", "MaxDirectMemorySize=")]
    heap, direct = (int(size[1]) * (1024 if size[2] == "g" else 1) * 100 // limit for size in sizes)
    return f"{heap}% of the memory limit for the heap and {direct}% for direct memory"


def address(component, variable, target, role, text):
    host = config(component)[variable].split(":")[0].split(".")[-1]  # A member is named POD.SERVICE.
    return text if host == render()[target][role]["metadata"]["name"] else host


def switch(component, marker, settings, text, base=None):
    """Returns the text if the marker is absent from the component's ConfigMap by default and present with the settings."""
    is_off = marker not in json.dumps(config(component, base)) and marker in json.dumps(config(component, settings))
    return text if is_off else f"{marker} does not follow {settings}"


def metrics_ports():
    graphite = config("bookie", {BK + ".metrics": {"provider": "graphite", "host": "host"}})["BK_codahaleStatsGraphiteEndpoint"]
    statsd, influxdb = (properties({PRAVEGA + ".metrics": {"provider": name, "host": "host"}}) for name in ("statsd", "influxdb"))
    return (f"{graphite.split(':')[-1]} for graphite, {statsd['metrics.statsD.connect.port']} for statsd, "
            f"{influxdb['metrics.influxDB.connect.uri'].split(':')[-1]} for influxdb")


def external_type(component, role):
    def rendered_type(value):
        return re.findall(r'"type": "(\w+)"', json.dumps(render(EXTERNAL | {PK + ".externalAccess.type": value})[component][role]))[0]
    return "the value of `externalAccess.type`" if all(rendered_type(value) == value for value in ("NodePort", "LoadBalancer")) else "fixed"


def ticks(key):
    settings = dict(line.split("=", 1) for line in config("zookeeper")["zoo.cfg"].splitlines())
    return f"{int(settings[key]) // int(settings['tickTime'])} \N{MULTIPLICATION SIGN} tickTime"


def name_labels(labels):
    keys = [f"`{key}`" for key, value in labels.items() if value == "zk" and "/" not in key]
    return " and ".join(keys) + ", both set to the name of the ZookeeperCluster"


def zookeeper_clients():
    def allows_everyone(settings):
        rules = render({CONFIG + ".networkPolicy.enabled": True} | settings)["zookeeper"]["networkPolicy"]["spec"]["ingress"]
        return any("from" not in rule and any(port["port"] == 2181 for port in rule["ports"]) for rule in rules)

    outside = "all clients" if allows_everyone({ZK + ".clientService.type": "NodePort", ZK + ".trustedNetwork": True}) else "no other clients"
    return f"{'all' if allows_everyone({}) else 'no other'} clients; or {outside}, if the client port is exposed outside the Kubernetes cluster"


def policy_peers(component, port, settings=None):
    """Describes the peers of the last ingress rule for the port, apart from Pravega's own pods."""
    policies = {CONFIG + ".networkPolicy": {"enabled": True}, BK + ".metrics": {}}
    rules = render(policies | (settings or {}))[component]["networkPolicy"]["spec"]["ingress"]
    *_, rule = (rule for rule in rules if any(one["port"] == port for one in rule["ports"]))
    if rule["from"] == [{"namespaceSelector": {}}]:
        return "pods in all namespaces"
    if rule["from"][-1] == {"podSelector": {}} and not any("namespaceSelector" in peer for peer in rule["from"]):
        return "pods in the same namespace"
    namespaces, pods = rule["from"]
    assert "monitoring" in namespaces["namespaceSelector"]["matchExpressions"][0]["values"] and "namespaceSelector" not in pods
    ((key, value),) = pods["podSelector"]["matchLabels"].items()
    return f"the usual namespaces for monitoring, and pods labeled `{key}: {value}` in the same namespace"


def policy_defaults():
    def policies(settings):
        return {name: objects["networkPolicy"]["spec"] for name, objects in render(settings).items() if "networkPolicy" in objects}

    def meshes(settings):
        ports = {port["port"] for port in policies(settings)["zookeeper"]["ingress"][0]["ports"]}
        return {2: "both", 0: "neither"}[len(ports & {4143, 15008})]

    default = policies({BK + ".metrics": {}})
    assert {"zookeeper", "bookie", "controller", "segmentStore"} <= set(default)
    assert all(policy["policyTypes"] == ["Ingress"] for policy in default.values())
    assert "zookeeper" not in policies({ZK + ".clientService.type": "NodePort", ZK + ".trustedNetwork": True})
    login = {PK + ".authentication": {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": "key", "segmentStoreTokenSecret": "key"}}
    assert "controller" not in policies(login) and policy_peers("controller", 9090, login) == "pods in all namespaces"
    (scrapers,) = {policy_peers(component, port, {PRAVEGA + ".metrics": {}})
                   for component, port in (("bookie", 8080), ("controller", 10080), ("segmentStore", 6061))}
    return {
        CONFIG + ".networkPolicy.enabled": "ingress rules, except for servers whose users are outside the input",
        CONFIG + ".networkPolicy.clients": f"{policy_peers('controller', 9090)}; with authentication, all clients",
        CONFIG + ".networkPolicy.metrics": f"{scrapers}; for ZooKeeper, {policy_peers('zookeeper', 7000)}",
        CONFIG + ".networkPolicy.mesh": f"{meshes({})}; with `enabled: true`, {meshes({CONFIG + '.networkPolicy.enabled': True})}",
    }


def access_defaults():
    service = render(EXTERNAL)["controller"]["externalService"]["spec"]
    return {
        PK + ".externalAccess.nodePorts": service["ports"][0].get("nodePort", "ports that Kubernetes assigns"),
        PK + ".externalAccess.loadBalancerSourceRanges": service.get("loadBalancerSourceRanges", "all addresses"),
        PK + ".externalAccess.loadBalancerClass": service.get("loadBalancerClass", "the default implementation of the Kubernetes cluster"),
    }


def server_credentials():
    fields = {"controllers": "controllerTokenSecret", "stores": "segmentStoreTokenSecret"}
    authentication = {"enabled": True, **{field: secret for secret, field in fields.items()}}
    variables = pod("controller", {PK + ".authentication": authentication})["spec"]["initContainers"][0]["env"]
    (source,) = {one["name"] for one in (variable["valueFrom"]["secretKeyRef"] for variable in variables) if one["key"] == "pravega.client.auth.token"}
    return f"the credentials in `{fields[source]}`"


def prose_defaults():
    """Returns {path: text} for the defaults that are not literals. Each text is derived from rendered objects."""
    tier2 = render()["longTermStorage"]["claim"]
    both_servers = properties() | properties(component="controller")
    options = [f"`{key}={both_servers[key]}`" for key in ("bookkeeper.ensemble.size", "bookkeeper.write.quorum.size", "bookkeeper.ack.quorum.size",
                                                          "pravegaservice.container.count", "controller.container.count")]
    zookeeper_uri = ("the members of the ZookeeperCluster in the same input, or its client Service if it has fewer than three members or your own "
                     "TLS certificate")
    no_tls, no_metrics = "TLS is disabled", "metrics are not configured"
    certificates = {PK + ".tls.static": {"controllerSecret": "controller", "segmentStoreSecret": "store"}}
    node_port = EXTERNAL | {PK + ".externalAccess.type": "NodePort"}
    texts = {
        PK + ".zookeeperUri": address("controller", "ZK_URL", "zookeeper", "headlessService", zookeeper_uri),
        BK + ".zookeeperUri": address("bookie", "ZK_URL", "zookeeper", "headlessService", zookeeper_uri),
        PK + ".bookkeeperUri": address("segmentStore", "WAIT_FOR", "bookie", "headlessService",
                                       "the headless Service of the BookkeeperCluster in the same input"),
        PK + ".authentication.serverUser": server_credentials(),
        PRAVEGA + ".options": f"{', '.join(options[:-1])} and {options[-1]}, each unless you set it",
        PRAVEGA + ".controllerjvmOptions": memory_shares("controller", "JAVA_OPTS"),
        PRAVEGA + ".segmentStoreJVMOptions": memory_shares("segmentStore", "JAVA_OPTS"),
        PRAVEGA + ".controllerPodAffinity": f"{anti_affinity('controller')} pod anti-affinity, one controller per node",
        PRAVEGA + ".segmentStorePodAffinity": f"{anti_affinity('segmentStore')} affinity rules, except {anti_affinity('segmentStore', node_port)} "
                                              "pod anti-affinity (one segment store per node) with NodePort external access",
        PRAVEGA + ".controllerExtServiceType": external_type("controller", "externalService"),
        PRAVEGA + ".segmentStoreExtServiceType": external_type("segmentStore", "externalServices"),
        PRAVEGA + ".metrics": switch("segmentStore", "metrics.", {PRAVEGA + ".metrics": {}}, no_metrics),
        PRAVEGA + ".metrics.port": metrics_ports(),
        STORAGE: f"pravegagen creates a {tier2['spec']['resources']['requests']['storage']} {', '.join(tier2['spec']['accessModes'])} "
                 f"PersistentVolumeClaim, `{with_placeholder(tier2['metadata']['name'])}`",
        STORAGE + ".filesystem.persistentVolumeClaimTemplate": claim(tier2["spec"]),
        BK + ".affinity": stateful_affinity("bookie", "bookie"),
        BK + ".jvmOptions.memoryOpts": memory_shares("bookie", "BOOKIE_MEM_OPTS"),
        BK + ".autoRecoveryResources": resources("autoRecovery"),
        BK + ".jvmOptions.extraOpts": f"`{' '.join(re.findall(r'-XX[^ ]+', config('bookie', {BK + '.resources.requests.cpu': 1})['BOOKIE_EXTRA_OPTS']))}`",
        BK + ".metrics": switch("bookie", "BK_enableStatistics", {BK + ".metrics": {}}, no_metrics),
        BK + ".metrics.port": metrics_ports(),
        BK + ".tls": switch("bookie", "BK_tls", context(BK + ".tls"), no_tls),
        ZK + ".tls": switch("zookeeper", "sslQuorum", context(ZK + ".tls"), no_tls),
        ZK + ".labels": name_labels(render()["zookeeper"]["statefulSet"]["metadata"]["labels"]),
        ZK + ".pod.labels": name_labels(pod("zookeeper")["metadata"]["labels"]),
        ZK + ".image.distribution": switch("zookeeper", "<configuration", {ZK + ".image": {"repository": "zookeeper", "tag": "3.9.6"}},
                                           "inferred from the repository and the tag", context(ZK + ".image")),
        ZK + ".image.version": switch("zookeeper", "<configuration", {ZK + ".image": {"repository": "pravega/zookeeper", "version": "3.9.6"}},
                                      "inferred from the tag", context(ZK + ".image")),
        ZK + ".image": f"the official image, `{container('zookeeper')['image']}`",
        ZK + ".persistence.dataLogVolumeClaimTemplate": switch("zookeeper", "dataLogDir=/datalog", {ZK + ".persistence.dataLogVolumeClaimTemplate": {}},
                                                               "the transaction log is stored on the data volume"),
        ZK + ".networkPolicyPeers": zookeeper_clients(),
        **policy_defaults(),
        **access_defaults(),
        ZK + ".pod.affinity": stateful_affinity("zookeeper", "server"),
        ZK + ".pod.topologySpreadConstraints": f"{zone_spread()} spread across zones "
                                               f"({zone_spread({CONFIG + '.zones': ['a', 'b', 'c']})} if RenderConfig `zones` is set)",
        ZK + ".pod.securityContext": security_context("zookeeper"),
        ZK + ".ports": ", ".join(f"{port['name']} {port['containerPort']}" for port in container("zookeeper")["ports"]),
        ZK + ".persistence.spec": claim_template("zookeeper", "data"),
        ZK + ".config.minSessionTimeout": ticks("minSessionTimeout"),
        ZK + ".config.maxSessionTimeout": ticks("maxSessionTimeout"),
    }
    for component in ("controller", "segmentStore"):
        texts[f"{PK}.tls.static.{component}Secret"] = switch(component, ".security.tls.enable=true", certificates, no_tls)
        for suffix, describe in (("ServiceAccountName", service_account), ("Resources", resources), ("Probes", probes),
                                 ("SecurityContext", security_context)):
            texts[f"{PRAVEGA}.{component}{suffix}"] = describe(component)
    for component, spec, pod_spec in (("bookie", BK, BK), ("zookeeper", ZK, ZK + ".pod")):
        texts |= {pod_spec + ".serviceAccountName": service_account(component), pod_spec + ".resources": resources(component),
                  spec + ".probes": probes(component)}
    for volume in ("ledger", "journal", "index"):
        texts[f"{BK}.storage.{volume}VolumeClaimTemplate"] = claim_template("bookie", volume)
    for store in ("s3", "azure", "gcp"):
        texts[f"{STORAGE}.{store}.prefix"] = f"`{with_placeholder(properties(context(f'{STORAGE}.{store}'))[store + '.prefix'])}`"
    return texts


def problems(defaults):
    prose = prose_defaults()
    for path in prose.keys() - defaults.keys():
        yield f"{path}: the description states no default; expected: {prose[path]}"
    for path, (field, text) in defaults.items():
        value = literal(field, text)
        if value is None:
            if text != prose.get(path, "unset"):
                yield f"{path}: the description says: {text}\n  but rendering gives: {prose.get(path, 'no entry in prose_defaults()')}"
            continue
        siblings = {other: literal(*entry) for other, entry in defaults.items() if other.startswith(IMAGE_SPEC) and path.startswith(IMAGE_SPEC)}
        if render(context(path) | siblings | {path: value}) != render(context(path)):
            yield f"{path}: setting the stated default, {text}, changes the rendered objects"
        if field.get("default", value) != value:
            yield f"{path}: the description says {text}, but the schema's default is {field['default']}"


def main():
    defaults = stated_defaults()
    found = list(problems(defaults))
    if len(defaults) < 100:
        found.append(f"only {len(defaults)} descriptions state a default; has their format changed?")
    # The check must notice operator-mode defaults, both a literal one and one in prose.
    wrong = {BK + ".replicas": "3", BK + ".serviceAccountName": "the namespace's `default` ServiceAccount"}
    noticed = "\n".join(problems(defaults | {path: (defaults[path][0], text) for path, text in wrong.items()}))
    found += [f"{path}: a wrong default was not detected" for path in wrong if path not in noticed]
    if found:
        sys.exit("\n".join(found))
    print(f"{len(defaults)} stated defaults match the rendered objects")


if __name__ == "__main__":
    main()
