#!/usr/bin/env bash
# Usage: bindings.sh python COMMAND | javascript | wasm
#
# Tests a package as its users install it, with the committed go/pravegagen.wasm. `wasm` tests a module built from the current sources.
set -euo pipefail

root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd)
stage=$(mktemp -d)
trap 'rm -rf -- "$stage"' EXIT
cd -- "$root"

# Runs the package's tests, then installs it in an environment without a compiler and compares its output with that of COMMAND.
test_python() {
  local install=(-m pip install --quiet --disable-pip-version-check) input=$root/examples/quickstart.yaml
  python3 "${install[@]}" --no-deps --no-build-isolation --target "$stage/package" "$root"
  PYTHONPATH=$stage/package python3 -m pytest
  python3 -m venv "$stage/venv"
  cd /
  PATH=$stage/venv/bin python3 "${install[@]}" "$root"
  "$1" render "$input" >"$stage/expected"
  "$stage/venv/bin/python3" -c 'import pathlib, sys, pravegagen; print(pravegagen.render_text(pathlib.Path(sys.argv[1])).text, end="")' \
    "$input" | cmp - "$stage/expected"
}

# The optional argument is a module that replaces the committed one.
test_javascript() {
  npm pack --silent --pack-destination "$stage"
  mkdir -- "$stage/program"
  cd -- "$stage/program"
  npm install --silent --no-audit --no-fund "$stage"/pravegagen-*.tgz
  if (($# > 0)); then cp -- "$1" node_modules/pravegagen/go; fi
  cp -- "$root/bindings/js/index.test.js" .
  GOLDEN=$root/golden node --test --test-reporter spec
}

test_wasm() {
  local module size
  module=$(scripts/wasm)
  size=$(gzip -9 --stdout "$module" | wc -c)
  echo "The module has $size bytes compressed; the limit is 1100000."
  ((size <= 1100000))
  cmp --quiet -- "$module" go/pravegagen.wasm || test_javascript "$module"
}

case ${1-} in
  python) test_python "$2" ;;
  javascript) test_javascript ;;
  wasm) test_wasm ;;
  *) echo "usage: bindings.sh python COMMAND | javascript | wasm" >&2; exit 2 ;;
esac
