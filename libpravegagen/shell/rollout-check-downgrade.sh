# shellcheck shell=bash
seen=$(__KUBECTL__ get __NAME__ --ignore-not-found -o jsonpath='{.spec.template.spec.containers[0].image} {.status.observedGeneration} {.status.updatedReplicas} {.status.readyReplicas},{.metadata.generation} {.spec.replicas} {.spec.replicas}')
if [ "${DOWNGRADE-}" != accepted ] && [ "${seen%,*}" = __IMAGE__" ${seen#*,}" ]; then
  echo 'The upgrade has succeeded, and the older version might not read data written by the newer version. Restore a backup instead. To roll back anyway, set the environment variable DOWNGRADE=accepted.' >&2
  exit 1
fi
