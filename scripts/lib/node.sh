# Sourced by the scripts that test the JavaScript package and build the playground: `use_node_tools` puts what package.json names for that
# first on PATH.
# shellcheck shell=bash

use_node_tools() {
  local home installed
  home=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd)
  installed=$home/node_modules/.package-lock.json # npm writes it last
  # Tests that run in parallel take turns.
  (
    flock 9
    playground=$home/bindings/js/playground
    [[ $playground/node_modules/.package-lock.json -nt $playground/package-lock.json ]] ||
      (cd -- "$playground" && npm ci --ignore-scripts --no-audit --no-fund --silent >&2) || exit 1
    [[ $installed -nt $home/package.json ]] ||
      { cd -- "$home" && npm install --no-package-lock --ignore-scripts --no-audit --no-fund --silent >&2 && touch -- "$installed"; }
  ) 9<"$home/package.json" || return 1
  PATH=$home/node_modules/.bin:$PATH
}
