#!/usr/bin/env bash
# Compiles cert-manager's controllers unless they are in the cache, and prints the directory that contains `cert-manager` and `crds`.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")"
# shellcheck source=../../../../scripts/lib/go.sh
source ../../../../scripts/lib/go.sh
built=$pvg_cache/cluster/cert-manager-$(cat go.mod go.sum main.go | sha256sum | cut -c 1-10)
if [[ ! -d $built ]]; then
  use_go
  echo "cert-manager: compiling" >&2
  fresh=$built.$$
  trap 'rm -rf -- "$fresh"' EXIT
  mkdir -p -- "$fresh/crds"
  CGO_ENABLED=0 go build -trimpath -ldflags='-s -w' -o "$fresh/cert-manager" . >&2
  install -m 644 -- "$(go list -m -f '{{.Dir}}' github.com/cert-manager/cert-manager)"/deploy/crds/*.yaml "$fresh/crds"
  mv -T -- "$fresh" "$built"
fi
echo "$built"
