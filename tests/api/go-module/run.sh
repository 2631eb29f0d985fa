#!/usr/bin/env bash
# Usage: scripts/with go library -- tests/api/go-module/run.sh COMMAND [--bench]
#
# Runs the tests of bindings/go against the package in go/, with the committed WebAssembly module and with the native library. Then
# builds a program that gets the package from a git URL, without a C compiler, and compares its output with that of COMMAND.
# --bench also measures the delay and the cost of cancellation, and fails unless the module reaches 0.4 of the native library's speed.
set -euo pipefail

root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../../.." && pwd)
command=$1
stage=$(mktemp -d)
trap 'chmod -R u+w -- "$stage" && rm -rf -- "$stage"' EXIT
export GOMODCACHE=$stage/modules GOFLAGS="${GOFLAGS-} -modcacherw -trimpath" GOWORK=off

# The tests import the package by its old name, so it gets that.
mkdir -p -- "$stage/bindings/go"
ln -s -- "$root/golden" "$root/examples" "$stage"
cp -- "$root"/bindings/go/*_test.go "$stage/bindings/go"
cp -- "$root"/go/* "$stage/bindings/go"
(
  cd -- "$stage/bindings/go"
  go mod init pravegagen
  # The package comment states the versions of wazero that are tested.
  read -r newest oldest < <(sed -n 's/.*tested with wazero \(v[0-9.]*\) and with \(v[0-9.]*\),.*/\1 \2/p' pravegagen.go)
  go get "github.com/tetratelabs/wazero@$oldest"
  CGO_ENABLED=0 go test -count=1 -run 'Example|MemoryLimit|Cache' .
  go get "github.com/tetratelabs/wazero@$newest" && go mod tidy
  CGO_ENABLED=0 go test -count=1 .
  if (($# > 1)); then
    CGO_ENABLED=0 go test -run '^$' -bench Cancel -benchtime 16x .
    CGO_ENABLED=0 go test -run '^$' -bench ContextCost -benchtime 3000x .
  fi
  go test -count=1 -tags pravegagen_native .
)

# What is in the checkout, as its next commit would have it.
mkdir -- "$stage/pravegagen" "$stage/program" "$stage/bin"
git -C "$root" ls-files --cached --others --exclude-standard -z | (cd -- "$root" && tar --null --files-from=- --create) | tar -x -C "$stage/pravegagen"
git -C "$stage/pravegagen" init --quiet
git -C "$stage/pravegagen" add --all
git -C "$stage/pravegagen" -c user.name=test -c user.email=test@example.com commit --quiet --message=test
printf '[url "file://%s/"]\n  insteadOf = https://git.example.com/\n' "$stage" >"$stage/gitconfig"
export GIT_CONFIG_GLOBAL=$stage/gitconfig GOPRIVATE=git.example.com
cp -- "$root/tests/api/go-module/main.go" "$stage/program"
cd -- "$stage/program"
go mod init program
for tool in git go; do ln -s -- "$(command -v "$tool")" "$stage/bin"; done
CGO_ENABLED=0 PATH=$stage/bin go get git.example.com/pravegagen.git/go
CGO_ENABLED=0 PATH=$stage/bin go build -o by-module .
"$command" render "$root/examples/quickstart.yaml" >expected
PATH='' ./by-module "$root/examples/quickstart.yaml" | cmp - expected
echo "a program without cgo: 0 differences"

go build -tags pravegagen_native -o native .
./native "$root/examples/quickstart.yaml" | cmp - expected
(($# > 1)) || exit 0

stack=$root/tests/parity/cases/stack-zk-bk-pravega/input.yaml
# By turns, as the machine's speed changes within seconds: until most pairs say that it is fast enough.
for ((pair = 1, fast = 0; pair <= 41; pair++)); do
  took=$(./by-module "$stack" 300)
  native=$(./native "$stack" 300)
  echo "a render takes $took us by the module and $native us by the native library"
  fast=$((fast + (native * 10 >= took * 4)))
  if ((pair >= 5 && fast * 2 > pair)); then exit; fi
done
echo "The module does not reach 0.4 of the native library's speed." >&2
exit 1
