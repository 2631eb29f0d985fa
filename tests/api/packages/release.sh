#!/usr/bin/env bash
# Usage: release.sh DIRECTORY
#
# Installs each file of a release outside the checkout, and checks its main job. arm64 programs run under QEMU. Needs root, for chroot.
# The real-node tests run the servers, the operator and its chart (tests/e2e/cluster/harness/shipped_images.py).
set -euo pipefail

root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../../.." && pwd)
dist=$(cd -- "${1:?usage: release.sh DIRECTORY}" && pwd)
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT
cd -- "$work"
(cd -- "$dist" && sha256sum --check --quiet SHA256SUMS)
install "$dist"/pravegagen-*-linux-amd64 static
./static init >input.yaml 2>/dev/null
./static render input.yaml >expected.yaml
[[ $(grep -c '^kind: StatefulSet' expected.yaml) == 3 ]]

renders() { "$@" render - <input.yaml | cmp - expected.yaml && echo "ok: $*"; }
prints() { "${@:2}" 2>&1 | tee output | grep -F -- "$1" || { cat output && false; }; }

echo '{apiVersion: "zookeeper.pravega.io/v1beta1", kind: "ZookeeperCluster", metadata: {name: "z" + "k"}}' >input.jsonnet
prints zk ./static jsonnet input.jsonnet
renders qemu-aarch64-static "$dist"/pravegagen-*-linux-arm64

# Usage: check_packages WHEEL NPM_PACKAGE. Installs them in the directories pip and npm, and checks both commands and both libraries.
check_packages() {
  rm -rf pip npm
  python3 -m venv pip
  pip/bin/pip install --quiet --disable-pip-version-check "$1"
  npm install --silent --global --prefix npm "$2"
  renders pip/bin/pravegagen
  renders npm/bin/pravegagen
  cmp "$dist"/*.wasm pip/lib/*/site-packages/pravegagen/pravegagen.wasm
  cmp "$dist"/*.wasm npm/lib/node_modules/pravegagen/go/pravegagen.wasm
  pip/bin/python -c 'import pravegagen, sys; sys.stdout.write(pravegagen.render_text(sys.stdin.read()).text)' <input.yaml | cmp - expected.yaml
  (cd npm/lib && node --input-type=module -e 'import "pravegagen"')
}

# Usage: check_native ARCHITECTURE PIP_PREFIX NPM_PREFIX. The installed commands must be the static binary, with its license notices.
check_native() {
  cmp "$dist"/pravegagen-*-linux-"$1" "$2/bin/pravegagen"
  cmp "$dist"/pravegagen-*-linux-"$1" "$3/bin/pravegagen"
  cmp "$dist/LICENSES.txt" "$(find "$2" -path '*/pravegagen-*.dist-info/licenses/LICENSES.txt')"
  cmp "$dist/LICENSES.txt" "$3/lib/node_modules/pravegagen/LICENSES.txt"
}

version=$(./static --version | sed -n 's/^pravegagen \([0-9.]*\).*/\1/p')
check_packages "$dist"/*-any.whl "$dist/pravegagen-$version.tgz"
check_packages "$dist"/*_x86_64.whl "$dist"/*-linux-amd64.tgz
check_native amd64 pip npm
prints zk pip/bin/pravegagen jsonnet input.jsonnet
prints zk npm/bin/pravegagen jsonnet input.jsonnet
pip/bin/pip install --quiet --disable-pip-version-check --no-deps --platform manylinux_2_17_aarch64 --target pip-arm64 "$dist"/*_aarch64.whl
# npm installs a package for another CPU only with --force.
npm install --silent --global --force --prefix npm-arm64 "$dist"/*-linux-arm64.tgz
jq -e '[.os, .cpu] == [["linux"], ["arm64"]]' npm-arm64/lib/node_modules/pravegagen/package.json >/dev/null
check_native arm64 pip-arm64 npm-arm64

apt-get install --simulate "$dist"/*_amd64.deb >/dev/null
for package in "$dist"/*_amd64.deb; do dpkg-deb --extract "$package" debian; done
renders debian/usr/bin/pravegagen
cc "$root/examples/capi/images.c" -Idebian/usr/include -Ldebian/usr/lib/x86_64-linux-gnu -lpravegagen -o images
LD_LIBRARY_PATH=debian/usr/lib/x86_64-linux-gnu prints zookeeper: ./images

prints 'kind: Deployment' "$("$root/scripts/tools" helm4)" template "$dist"/pravegagen-operator-*.tgz --kube-version 1.34

# Each of these functions uses the variable `architecture`.
unpack() {
  rm -rf image layers && mkdir -p image/proc layers
  tar -xf "$dist/$1"-[0-9]*-"$architecture.tar" -C layers
  jq -e --arg wanted "$architecture" '.architecture == $wanted' "layers/$(jq -r '.[0].Config' layers/manifest.json)" >/dev/null
  tar -xf "layers/$(jq -r '.[0].Layers[0]' layers/manifest.json)" -C image
  cp /usr/bin/qemu-aarch64-static image/qemu
}
in_image() {
  if [[ $architecture == arm64 ]]; then set -- /qemu "$@"; fi
  unshare --net --pid --fork --root=image --mount-proc --setuid=65534 --setgid=65534 "$@"
}

for architecture in amd64 arm64; do
  unpack pravegagen
  renders in_image /usr/bin/pravegagen
  prints 'Client Version: v1.' in_image /usr/bin/kubectl version --client
  in_image /bin/bash -c :
  unpack pravegagen-operator
  prints kubeconfig in_image /pravegagen-operator --help
  unpack pravega-java17
  javac -proc:none --release 17 -cp 'image/opt/pravega/lib/*' -d image/tmp "$root/tests/api/packages/NativeLibraries.java"
  mapfile -t options < <(grep -oE -- '--add-opens=\S+' image/opt/pravega/bin/start)
  prints "loaded on ${architecture/arm64/aarch64}" in_image /usr/bin/java "${options[@]}" -cp "/tmp:$(<image/opt/pravega/conf/classpath)" NativeLibraries
  in_image /usr/bin/python3 -c 'import socket; socket.getaddrinfo(b"127.0.0.1", None)'
done
echo "All files of the release work."
