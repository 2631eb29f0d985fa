"""The objects of other users. An object is foreign because this module created it, whatever its name and labels are."""

from cluster.objects import PVC, at, merged
from cluster.resources import BK, PV, ZK
from scenarios import UPSTREAM_PRAVEGA, Deployment, Input, volume

WORKLOADS = ("StatefulSet", "Deployment")
PLAN_JOBS = ("bk-bookie-copies", "bk-bookie-4-drain", "bk-bookie-4-decommission", "pravega-metadata-removal", "zk-users")
SIMILAR_NAMES = ("{}-old", "{}-backup-7", "copy-{}", "my-{}-0", "{}x")
OTHER_RELEASE = {"app.kubernetes.io/managed-by": "Helm", "app.kubernetes.io/instance": "queue"}
# Other applications commonly have these labels, so they prove nothing.
COMMON_LABELS = ({}, OTHER_RELEASE, {"app": "zk"}, {"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": "zk"})


def content(kind, name, labels):
    """Returns the fields of an unrelated application's object. Its pods and PVCs also have the given labels."""
    selector = {"matchLabels": {**labels, "example.com/application": name}}
    template = {"metadata": {"labels": selector["matchLabels"]}, "spec": {"containers": [{"name": "other", "image": "example.com/other:1"}]}}
    workload = {"replicas": 1, "selector": selector, "template": template}
    specs = {"StatefulSet": {**workload, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": volume("1Gi")}]}, "Deployment": workload,
             "Job": {"template": template}, PVC: volume("1Gi"), "Service": {"selector": selector["matchLabels"], "ports": [{"port": 80}]},
             "PodDisruptionBudget": {"selector": selector, "maxUnavailable": 1}, "NetworkPolicy": {"podSelector": selector},
             "HorizontalPodAutoscaler": {"scaleTargetRef": {"kind": "Deployment", "name": "other"}, "maxReplicas": 2}}
    return {"spec": specs[kind]} if kind in specs else {"data": {"other": "dmFsdWU="}} if kind in ("ConfigMap", "Secret") else {}


def create(world, model, name, labels, annotations=None):
    """Creates a foreign object with the kind and the namespace of `model`, unless the name is in use."""
    kind = model["kind"]
    if world.cluster.get(kind, name):
        return None
    metadata = {"name": name, "namespace": model["metadata"].get("namespace"), "labels": labels, "annotations": annotations}
    obj = world.cluster.store({"apiVersion": model["apiVersion"], "kind": kind, "metadata": metadata, **content(kind, name, labels)})
    world.cluster.foreign.add(obj.uid)
    return obj


def copy_labels(world, model, pattern):
    return create(world, model, pattern.format(model["metadata"]["name"]), model["metadata"].get("labels", {}), model["metadata"].get("annotations"))


def take_name(world, model, labels):
    """Puts a foreign object in the place of one of ours."""
    kind, name = model["kind"], model["metadata"]["name"]
    if live := world.cluster.get(kind, name):
        world.cluster.remove(live)
    world.obstacles.append(create(world, model, name, labels))
    return f"a foreign {kind}/{name} with the labels {labels} takes our name"


def remove_obstacles(world):
    """The other users delete the objects that are in our way, including the pods and PVCs of their workloads."""
    cluster = world.cluster
    keys = {(obj["kind"], obj.name) for obj in world.obstacles}
    for pod in (pod for obj in world.obstacles if obj["kind"] in WORKLOADS for pod in cluster.pods_of(obj)):
        keys |= {("Pod", pod.name), *((PVC, name) for name in cluster.mounts[pod.uid])}
    for obj in filter(None, map(cluster.objects.get, sorted(keys))):
        if obj.uid in cluster.foreign:
            world.log("the foreign objects that are in the way are deleted")
            cluster.remove(obj)
        elif obj["kind"] == PVC and obj.uid in cluster.acquired:
            # One of our pods has mounted the PVC, so the user hands it over as the hint of the conflict says.
            cluster.patch(PVC, obj.name, {"metadata": {"labels": {"app.kubernetes.io/managed-by": "pravegagen"}}})
    world.obstacles = []


def own(world, kind):
    return [obj for obj in world.cluster.all(kind) if obj.uid not in world.cluster.foreign]


def choose_by_kind(objects, random):
    kind = random.choice(sorted({obj["kind"] for obj in objects}))
    return random.choice([obj for obj in objects if obj["kind"] == kind])


def install_neighbor(world, specs, names):
    """Installs the named custom resources of another input, and returns their objects."""
    manifests = world.driver.render(Input(Deployment("neighbor", specs, tuple(one for one in world.deployment.config if one.startswith("mode=")))))
    objects = [world.cluster.apply(one) for one in manifests if one["metadata"]["name"].startswith(names)]
    world.cluster.foreign.update(obj.uid for obj in objects)
    return objects


def add_pool(world, name="bk-2"):
    """Adds bookies that have the ledger path of ours."""
    specs = merged(world.deployment.specs, {BK: None, (BK[0], name): {**world.deployment.specs[BK], "replicas": 3, "rackAwareness": None}})
    if at(specs, PV, "bookkeeperUri"):
        specs = merged(specs, {PV: {"bookkeeperUri": f"{name}-bookie-headless:3181"}})
    if at(specs, PV, "externalAccess"):  # The neighbor's input lacks our list of clients, and only its bookies are installed.
        specs = merged(specs, {PV: {"externalAccess": None}})
    world.zookeeper_users += install_neighbor(world, specs, name)


def add_cluster(world, name="pravega-2", address="zk-client:2181"):
    """Adds a Pravega cluster that uses our ZooKeeper."""
    pravega = {"controllerReplicas": 1, "segmentStoreReplicas": 1}
    spec = merged(UPSTREAM_PRAVEGA, {"zookeeperUri": address, "bookkeeperUri": "elsewhere:3181", "pravega": pravega})
    world.zookeeper_users += install_neighbor(world, {(PV[0], name): spec}, name)


# The remaining functions are events. Those that must make no difference to an executor return None, so they excuse no failure.
def add_copies(world, random):
    for _ in range(3):
        if obj := copy_labels(world, choose_by_kind(world.driver.render(world.old_input) + own(world, PVC), random), random.choice(SIMILAR_NAMES)):
            world.log(f"EVENT someone creates {obj['kind']}/{obj.name} with our labels")


def add_claim(world, random):
    """Creates a PVC with the name pattern of a StatefulSet. An unlabeled PVC that a pod could use would count as pre-provisioned."""
    workload = random.choice([obj for obj in world.installed.values() if at(obj, "spec", "volumeClaimTemplates")])
    prefix = f"{random.choice(workload['spec']['volumeClaimTemplates'])['metadata']['name']}-{workload.name}"
    number, labels = random.choice(((workload["spec"]["replicas"], OTHER_RELEASE), (17, OTHER_RELEASE), (17, {})))
    if obj := create(world, world.installed[PVC, f"{prefix}-0"], f"{prefix}-{number}", labels):
        world.obstacles.append(obj)
    return obj and f"someone creates {PVC}/{obj.name} with the labels {labels}"


def add_namesake(world, random):
    def is_available(obj):
        # Replacing a workload or a volume would itself destroy the cluster.
        kind, name = obj["kind"], obj["metadata"]["name"]
        exists = world.cluster.get(kind, name) or world.cluster.get("Pod", f"{name}-0")
        return kind not in (*WORKLOADS, PVC, "PersistentVolume", "Job") or not exists

    jobs = [{"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name, "namespace": "default"}} for name in PLAN_JOBS]
    model = choose_by_kind(list(filter(is_available, world.driver.render(world.input) + jobs)), random)
    return take_name(world, model, OTHER_RELEASE if model["kind"] in (PVC, "StatefulSet") else random.choice(COMMON_LABELS))


def add_neighbor(world, random):
    if world.zookeeper_users:
        return
    if random.choice([key for key in (ZK, BK) if key in world.deployment.specs]) == BK:
        add_pool(world, random.choice(("bk-2", "more")))
        world.log("EVENT someone adds a second pool of bookies")
    else:
        add_cluster(world, random.choice(("pravega-2", "other")), random.choice(("zk-client:2181", "zk-client.default.svc.cluster.local:2181")))
        world.log("EVENT someone adds a second cluster on our ZooKeeper")
