# shellcheck shell=bash
for ((i = 0, end = SECONDS + 1800; i < __REPLICAS__; i++)); do
  until [ "${MISSING_PODS-}" = accepted ] || [ "$(__KUBECTL__ get pod __SET__-"$i" --ignore-not-found -o jsonpath='{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}')" = True ]; do
    if [ "$SECONDS" -ge "$end" ]; then
      echo Pod __SET__-"$i is missing or not ready. Fix the pod first. If this change is the fix, set the environment variable MISSING_PODS=accepted." >&2
      exit 1
    fi
    sleep 5
  done
done
