#!/usr/bin/env bash
# Usage: bindings.sh python COMMAND | javascript | pip COMMAND TEST... | npm COMMAND TEST... | wasm
#
# Tests a package as its users install it, with the committed go/pravegagen.wasm. `wasm` tests the modules built from the current sources.
# `pip` and `npm` test the pravegagen command that these tools install, against the native COMMAND.
# The variable PYTHON names a Python that has pytest.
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

# Usage: test_command COMMAND INSTALL PACKAGE TEST...
# `INSTALL SOURCE` installs the command as $prefix/bin/pravegagen.
test_command() {
  local source prefix tool input=$root/examples/quickstart.yaml
  export XDG_CACHE_HOME=$stage/cache
  "$1" render "$input" >"$stage/expected"
  # These are the only programs on PATH, so an installation that needs a compiler fails.
  mkdir -- "$stage/path"
  for tool in git node npm sh basename sed uname; do
    if type -P "$tool" >/dev/null; then ln -s -- "$(type -P "$tool")" "$stage/path"; fi
  done
  cd -- "$stage"
  for source in "git+file://$root" "$3"; do
    prefix=$(mktemp -d -p "$stage")
    "$2" "$source"
    PATH=$stage/path "$prefix/bin/pravegagen" render "$input" | cmp - "$stage/expected"
  done
  "$PYTHON" -B -m pytest --launcher="$prefix/bin/pravegagen" "${@:4}"
}

install_with_pip() {
  python3 -m venv "$prefix"
  PATH=$stage/path "$prefix/bin/pip" install --quiet --disable-pip-version-check "$1"
}

install_with_npm() {
  PATH=$stage/path npm install --silent --no-audit --no-fund --global --install-links --prefix "$prefix" "$1"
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

# Usage: check_growth MODULE RECORDING. The compressed MODULE may be a tenth larger than the latest recording that differs from it.
check_growth() {
  local commit size previous
  for commit in $(git log -2 --format=%h -- "$2"); do
    if git show "$commit:$2" | cmp --quiet - "$1"; then continue; fi
    size=$(gzip -9 <"$1" | wc -c)
    previous=$(git show "$commit:$2" | gzip -9 | wc -c)
    echo "$2 has $size bytes compressed, and had $previous in commit $commit."
    ((size * 10 <= previous * 11)) && return
    echo "The module has grown by more than a tenth. Look for a new dependency or a large table." >&2
    return 1
  done
  echo "Missing prerequisite: an earlier recording of $2. Run 'git fetch --unshallow'." >&2
  return 1
}

test_wasm() {
  local module
  module=$(scripts/wasm)
  check_growth "$module" go/pravegagen.wasm
  check_growth "${module%/*}/pravegagen-cli.wasm" bindings/pravegagen-cli.wasm
  cmp --quiet -- "$module" go/pravegagen.wasm || test_javascript "$module"
  cd -- "$root"
  if ! cmp --quiet -- "${module%/*}/pravegagen-cli.wasm" bindings/pravegagen-cli.wasm; then
    mkdir -- "$stage/js"
    cp -- package.json "${module%/*}/pravegagen-cli.wasm" "$stage"
    cp -- bindings/js/cli.js "$stage/js"
    "$PYTHON" -B -m pytest --launcher="$stage/js/cli.js" tests/cli/test_command_line.py
  fi
}

case ${1-} in
  python) test_python "$2" ;;
  javascript) test_javascript ;;
  pip) python3 -m hatchling build -t wheel -d "$stage" && test_command "$2" install_with_pip "$stage"/*.whl "${@:3}" ;;
  npm) npm pack --silent --pack-destination "$stage" && test_command "$2" install_with_npm "$stage"/*.tgz "${@:3}" ;;
  wasm) test_wasm ;;
  *) echo "usage: bindings.sh python COMMAND | javascript | pip COMMAND TEST... | npm COMMAND TEST... | wasm" >&2; exit 2 ;;
esac
