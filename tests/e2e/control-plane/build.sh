#!/usr/bin/env bash
# Gets Kubernetes' programs from conda-forge and compiles etcd, KWOK, CoreDNS and cert-manager as go.mod pins them, into a
# folder of the cache named after all that. Nothing is done, and neither micromamba nor Go is needed, when it is all there.
# The last line of stdout is that folder.
#
#   ./build.sh                 those of the control plane with fake nodes
#   ./build.sh kube-apiserver  just the named ones
#
# Env: PRAVEGAGEN_CACHE  the cache                               (~/.cache/pravegagen)
#      PLANE_BIN         another folder for the binaries
#      PLANE_JOBS        parallel compile jobs                   (2)
#      PLANE_FORCE       1: compile even what is there
set -euo pipefail
# shellcheck source=lib.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=../../../scripts/lib/go.sh
source "$here/../../../scripts/lib/go.sh"

declare -A package=(
  [kube-apiserver]=kubernetes-server
  [kube-controller-manager]=kubernetes-server
  [kube-scheduler]=kubernetes-server
  [kubectl]=kubernetes-client
  [kubelet]=kubernetes-node
  [kube-proxy]=kubernetes-node
  [etcd]=go.etcd.io/etcd/server/v3
  [kwok]=sigs.k8s.io/kwok/cmd/kwok
  [coredns]=control-plane/coredns
  [cert-manager]=control-plane/cert-manager
)

wanted=("$@")
if ((${#wanted[@]} == 0)); then
  wanted=(kube-apiserver etcd kube-controller-manager kube-scheduler kwok kubectl)
fi
for name in "${wanted[@]}"; do
  [[ ${package[$name]:-} ]] || { echo "unknown binary '$name'; one of: ${!package[*]}" >&2; exit 2; }
done

# install NAME PACKAGE
install() {
  command -v micromamba >/dev/null ||
    die "$1 comes from conda-forge, for which micromamba is needed (https://mamba.readthedocs.io)"
  micromamba create --yes --quiet --prefix "$bin/$2" --channel conda-forge --override-channels "$2=$kubernetes_version" >&2
  ln -sfn "$2/bin/$1" "$bin/$1"
}

# compile NAME PACKAGE
compile() {
  use_go
  echo "$1: compiling" >&2
  time CGO_ENABLED=0 nice -n 10 go build -p "${PLANE_JOBS:-2}" -trimpath -ldflags='-s -w' -o "$bin/$1.new" "$2"
  if [[ $1 == cert-manager ]]; then
    command install -D -m 644 -t "$bin/cert-manager-crds" -- "$(go list -m -f '{{.Dir}}' github.com/cert-manager/cert-manager)"/deploy/crds/*.yaml
  fi
  mv -- "$bin/$1.new" "$bin/$1"
}

mkdir -p -- "$bin"
exec 9>"$bin/.lock"
flock 9
cd -- "$here"
TIMEFORMAT='built in %0lR (CPU: %0lU user, %0lS system)'
for name in "${wanted[@]}"; do
  if [[ -x $bin/$name && ${PLANE_FORCE:-0} != 1 ]]; then
    continue
  fi
  case ${package[$name]} in
    kubernetes-*) install "$name" "${package[$name]}" ;;
    *) compile "$name" "${package[$name]}" ;;
  esac
done
echo "$bin"
