# shellcheck shell=bash
uid() { __KUBECTL__ get pod __SET__-"$1" --ignore-not-found -o jsonpath='{.metadata.uid}'; }
readiness() { __KUBECTL__ get pod __SET__-"$1" --ignore-not-found -o jsonpath='{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}'; }
seen=$(__KUBECTL__ get __NAME__ -o jsonpath='{.metadata.generation},{.spec.replicas},{.spec.minReadySeconds},{.metadata.annotations.pravegagen\.io/restart}')
IFS=, read -r generation count pause old <<<"$seen"
if [ "${old%% *}" != "$generation" ]; then
  old=$generation
  for ((i = 0; i < count; i++)); do old+=" $(uid "$i")"; done
  __KUBECTL__ annotate __NAME__ --overwrite "pravegagen.io/restart=$old"
fi
for ((i = count - 1; i >= 0; i--)); do
  has=$(uid "$i")
  if [[ $has && "$old " == *" $has "* ]]; then
    state=$(readiness "$i")
    for ((j = 0; j < count; j++)); do
      until [[ $state != True || $(readiness "$j") == True ]]; do echo Waiting for pod __SET__-"$j" to be ready >&2; sleep 2; done
    done
    __KUBECTL__ delete pod __SET__-"$i" --wait=false --ignore-not-found
  fi
  until [[ $has && "$old " != *" $has "* ]]; do sleep 1; has=$(uid "$i"); done
  __KUBECTL__ wait --for=condition=Ready pod/__SET__-"$i" --timeout=30m
  sleep "${pause:-0}"
done
