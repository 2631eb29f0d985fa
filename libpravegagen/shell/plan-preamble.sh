# shellcheck shell=bash
set -euo pipefail
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
# kuberc preferences can change what a command does. For example, an interactive delete succeeds without deleting anything.
export KUBERC=off

kubectl() {
  #shellcheck disable=SC2086 # KUBECTL_FLAGS is a list of words.
  command kubectl ${KUBECTL_FLAGS-} "$@"
}
say() {
  echo "  $1" >&2
}
expect() {
  local name=$1 has=$2 one
  shift 2
  #shellcheck disable=SC2053 # The expected states are glob patterns.
  for one; do if [[ $has == $one ]]; then return; fi; done
  echo "$name has changed since this plan was generated (current UID and replicas: ${has:-none}). Generate a new plan." >&2
  exit 1
}
