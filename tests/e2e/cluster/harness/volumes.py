"""Volumes that enforce a size, for a deployment with one node."""
from __future__ import annotations

import functools

from harness.cluster import Object
from harness.deployment import Deployment
from harness.outcomes import timed
from harness.settings import Settings

TMPFS_SIZE = "512m"


def claims_of(objects: list[Object]) -> list[Object]:
    """Returns the rendered PVCs, and the PVCs that the StatefulSets would create."""
    claims = [one for one in objects if one["kind"] == "PersistentVolumeClaim"]
    for one in objects:
        for template in one["spec"].get("volumeClaimTemplates", []) if one["kind"] == "StatefulSet" else []:
            names = (f"{template['metadata']['name']}-{one['metadata']['name']}-{ordinal}" for ordinal in range(one["spec"]["replicas"]))
            claims += [{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": template["spec"]} for name in names]
    return claims


class Volumes:
    """The file systems are mounted in the kubelet's mount namespace, before a pod uses them."""

    def __init__(self, site: Deployment) -> None:
        self._site = site
        self._kubelet = int(site.cluster.inside("pgrep", "-f", f"^[^ ]*kubelet .*--hostname-override={site.nodes[0]} "))
        self.paths: dict[str, str] = {}  # The directory of each PVC.

    def on_node(self, *command: object) -> str:
        return self._site.cluster.inside("nsenter", "--target", self._kubelet, "--mount", *command)

    def _create_claims(self) -> dict[str, str]:
        """Returns the declared size of each PVC."""
        self._site.apply(*claims_of(self._site.objects))
        self._site.kubectl("wait", "pvc", "--all", "--for=jsonpath={.status.phase}=Bound", "--timeout=3m")
        volumes = (volume["spec"] for volume in self._site.get("pv")["items"])
        specs = {spec["claimRef"]["name"]: spec for spec in volumes if spec["claimRef"]["namespace"] == self._site.namespace}
        self.paths = {claim: spec["local"]["path"] for claim, spec in specs.items()}
        return {claim: spec["capacity"]["storage"].rstrip("i") for claim, spec in specs.items()}

    def create_tmpfs(self) -> None:
        for claim in self._create_claims():
            self.on_node("mount", "-t", "tmpfs", "-o", f"size={TMPFS_SIZE},mode=755", "tmpfs", self.paths[claim])

    def create_ext4(self, expandable: str = "") -> None:
        """The PVC `expandable` gets twice its size, and a file occupies one half. Resizing a mounted ext4 would need CAP_SYS_RESOURCE."""
        for claim, size in self._create_claims().items():
            script = 'truncate -s "+$1" "$0.img"; mkfs.ext4 -q -m0 "$0.img"; mount -o loop,discard "$0.img" "$0"'
            if claim == expandable:
                script = f'truncate -s "$1" "$0.img"; {script}; fallocate -l "$1" "$0/reserved"'
            self.on_node("sh", "-ec", script, self.paths[claim], size)

    def expand(self, claim: str) -> None:
        self.on_node("rm", f"{self.paths[claim]}/reserved")

    def fill(self, claim: str, percent: int) -> None:
        """Raises the usage of a volume to this percentage. Zero frees the space again."""
        filler = f"{self.paths[claim]}/filler"
        if not percent:
            self.on_node("rm", "-f", filler)
            return
        size, used = map(int, self.on_node("df", "-B1", "--output=size,used", self.paths[claim]).split()[2:])
        self.on_node("sh", "-c", 'touch "$0" && fallocate --offset "$(stat -c %s "$0")" --length "$1" "$0"', filler, size * percent // 100 - used)

    def usage(self) -> dict[str, int]:
        """Returns the used percentage of each PVC."""
        used = self.on_node("df", "--output=pcent", *self.paths.values()).split()[1:]
        return {claim: int(text.rstrip("%")) for claim, text in zip(self.paths, used, strict=True)}


@functools.cache
def volumes_of(site: Deployment) -> Volumes:
    return Volumes(site)


def install_on_ext4(site: Deployment, settings: Settings, program: str = "pravegagen", expandable: str = "") -> None:
    """Each volume has its declared size. A tmpfs would count as the pod's memory."""
    site.settings.update(settings)
    with timed("installed"):
        site.render(program=program)
        volumes_of(site).create_ext4(expandable)
        site.apply(*site.objects)
        site.await_installation()
