# shellcheck shell=bash
for ((end = SECONDS + 1800; ; )); do
  state=$(__KUBECTL__ get __NAME__ --ignore-not-found -o jsonpath='{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}')
  if [ "$state" = True ]; then break; fi
  if [ "$SECONDS" -ge "$end" ]; then
    echo __NAME__' did not become ready.' >&2
    exit 1
  fi
  sleep 2
done
