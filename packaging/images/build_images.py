"""Builds container images without a registry or a container engine, and prints the path of each archive. See docs/images.md."""
from __future__ import annotations

import argparse
import json
import pathlib
import re
import shutil
import sys
import tempfile

from jars import add_jars
from root_filesystem import RootFilesystem, output

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
VERSION = re.findall(r"project\(pravegagen\s+VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[0]
PRAVEGA_VERSION = re.findall(r"<version>(.*?)</version>", (HERE / "pom.xml").read_text())[0]
EPOCH = "1970-01-01T00:00:00Z"
PATH = "PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


# Each of these functions adds the files of one image, and returns its configuration.
def pravega(root: RootFilesystem) -> dict[str, str]:
    # The other dependencies of these packages serve graphics, printing and installation. A probe of the controllers uses Python.
    root.add_debian(["curl", "jq", "libstdc++6", "zlib1g", "python3.11-minimal"], ["openjdk-17-jre-headless", "python3-minimal"])
    for name in ("java", "keytool"):
        root.new(f"usr/bin/{name}").symlink_to(f"../lib/jvm/java-17-openjdk-{root.architecture}/bin/{name}")
    root.add_java_trust_store()
    root.add_user("pravega", 1000)
    shutil.copytree(HERE / "pravega", root.new("opt/pravega"))
    root.new("opt/pravega/pluginlib").mkdir()
    add_jars(root)
    # The default user is root, as in pravega/pravega, because a cluster in operator mode has root's files in its long-term storage.
    return {"entrypoint": "/opt/pravega/scripts/entrypoint.sh", "workingdir": "/opt/pravega", "env": "LANG=C.UTF-8"}


def command(root: RootFilesystem) -> dict[str, str]:
    root.add_debian(["libtinfo6"], ["bash"])
    root.add_user("pravegagen", 999)  # Argo CD requires this number.
    binary = pathlib.Path(output(ROOT / "scripts/static-command", root.architecture))
    shutil.copy(binary, root.new("usr/bin/pravegagen"))
    shutil.copy(binary.with_name("LICENSES.txt"), root.new("usr/share/doc/pravegagen/LICENSES.txt"))
    root.components += json.loads(output(ROOT / "scripts/generate/bill-of-materials", VERSION, "--native"))["components"]
    release = re.findall(r"k8s.io/kubectl v0\.(\S+)", (HERE / "kubectl/go.mod").read_text())[0]
    root.add_go_program(HERE / "kubectl", "usr/bin/kubectl", f"-X k8s.io/component-base/version.gitVersion=v1.{release}")
    root.new("work").mkdir()
    # Kustomize and kpt start a KRM function without arguments.
    return {"entrypoint": "pravegagen", "cmd": "fn", "user": "999", "workingdir": "/work"}


def operator(root: RootFilesystem) -> dict[str, str]:
    root.add_go_program(ROOT / "operator", "pravegagen-operator")
    return {"entrypoint": "/pravegagen-operator", "user": "65532:65532"}


IMAGES = {"pravega-java17": (pravega, PRAVEGA_VERSION), "pravegagen": (command, VERSION), "pravegagen-operator": (operator, VERSION)}


def build(name: str, architecture: str, directory: pathlib.Path) -> pathlib.Path:
    add_files, version = IMAGES[name]
    archive = directory / f"{name}-{version}-{architecture}.tar"
    with tempfile.TemporaryDirectory() as work:
        root = RootFilesystem(pathlib.Path(work), architecture)
        configuration = add_files(root)
        for file in ("LICENSE", "NOTICE"):
            shutil.copy(ROOT / file, root.new(f"usr/share/doc/pravegagen/{file}"))
        materials = root.new("usr/share/doc/pravegagen/image.cdx.json")
        materials.write_text(json.dumps({"bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1, "components": root.components,
                                         "metadata": {"component": {"type": "container", "name": name, "version": version}}}, indent=2) + "\n")
        root.write_layer(root.work / "layer.tar")
        image = f"{work}/layout:image"
        output("umoci", "init", "--layout", f"{work}/layout")
        output("umoci", "new", "--image", image)
        output("umoci", "raw", "add-layer", f"--history.created={EPOCH}", "--image", image, f"{work}/layer.tar")
        output("umoci", "config", "--no-history", "--image", image, f"--created={EPOCH}", "--os=linux", f"--architecture={architecture}",
               f"--config.env={PATH}", *(f"--config.{key}={value}" for key, value in configuration.items()))
        # With the registry `localhost`, a node that lacks the image cannot pull somebody else's from Docker Hub.
        output("skopeo", "copy", "--quiet", f"oci:{image}", f"docker-archive:{work}/image.tar:localhost/{name}:{version}")
        shutil.move(root.work / "image.tar", archive)
        shutil.copy(materials, archive.with_suffix(".cdx.json"))
    return archive


def main() -> None:
    parser = argparse.ArgumentParser(prog="scripts/images", description=__doc__)
    parser.add_argument("images", nargs="*", metavar="IMAGE", help=f"{', '.join(IMAGES)} (default: all)")
    parser.add_argument("--arch", choices=("amd64", "arm64"), help="build only this architecture (default: both)")
    parser.add_argument("--output", metavar="DIR", type=pathlib.Path, default=ROOT / "build/images", help="default: build/images")
    options = parser.parse_args()
    if unknown := [name for name in options.images if name not in IMAGES]:
        parser.error(f"unknown image '{unknown[0]}'; choose from {', '.join(IMAGES)}")
    options.output.mkdir(parents=True, exist_ok=True)
    for name in options.images or IMAGES:
        for architecture in [options.arch] if options.arch else ["amd64", "arm64"]:
            print(f"Building {name} for {architecture}", file=sys.stderr, flush=True)
            print(build(name, architecture, options.output), flush=True)


if __name__ == "__main__":
    main()
