# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # The three files share variables. scripts/lint also checks the assembled scripts.
# The operations of a plan in bash. They mirror src/execution, and tests/simulation runs both. The printer copies only the functions that a
# command uses, so a function must follow those that it calls, and an empty line must separate them. Comments are not copied.
# No function relies on `set -e`. The caller sets ns to the namespace and defines preconditions and may_stop.
# This file has the transport, the reads, the waits and the deletions. plan-pod-stop.sh and plan-updates.sh follow it.

abort() { echo "$1" >&2; exit 1; }

plan_outdated() { abort "$1, so this plan is outdated. Generate a new plan."; }

# Usage: call_kubectl SECONDS ARGUMENT... This is the only function that starts kubectl. The exit code is 143 after the time limit, which
# needs bash 4. --request-timeout would disable the in-cluster configuration, and timeout(1) would hide Ctrl-C from kubectl.
# kuberc preferences can change what a command does. For example, an interactive delete succeeds without deleting anything.
call_kubectl() {
  local pid end=$((SECONDS + $1))
  #shellcheck disable=SC2086 # KUBECTL_FLAGS is a list of words.
  set -- ${pinned_context:+"--context=$pinned_context"} ${pinned_namespace:+-n "$pinned_namespace"} ${KUBECTL_FLAGS-} "${@:2}"
  { (echo "${BASHPID-}" && KUBERC=off exec kubectl "$@" >&3 3>&-); exit; } | {
    # The pipe closes when kubectl has exited.
    read -r pid
    while [ -n "$pid" ] && { read -r -t 0.1; (($? > 128)); }; do ((SECONDS < end)) || kill "$pid" 2>/dev/null; done
  }
  return "${PIPESTATUS[0]}"
} 3>&1

# Fails if the API server answers at once. Otherwise, it waits for the API server for two minutes.
was_disconnected() {
  local end=$((SECONDS + 120))
  ! call_kubectl 15 version &>/dev/null || return 1
  echo '    Cannot reach the API server; retrying' >&2
  until sleep 1 && call_kubectl 15 version &>/dev/null; do ((SECONDS < end)) || abort 'Lost the connection to the API server.'; done
}

# Every request passes through this function, which has the limits of `pravegagen apply`. It prints the output and leaves it in $reply.
# With $is_quiet, it omits the errors of kubectl.
# * A query to a pod is sent once, because it hangs if the node is lost. Its caller treats a failure as an unknown state.
# * A read, a dry run and the operation `exec`, which is idempotent, are sent again after an outage.
# * A write is never sent again, because it can have been stored. poll repeats the whole step, including its checks.
# * After an outage or another delay, the earlier checks of the step are stale, so its remaining writes fail without being sent.
kubectl() {
  local word words=" $* " input='' limit=90 attempts=1 is_write='' status
  [ "$1" != -n ] || words=" ${*:3} "
  case $words in
  ' logs '* | ' exec '*'"$@" query '*) call_kubectl 20 "$@"; return ;;
  ' get '*) attempts=3 ;;
  ' exec '*) limit=1860 ;;
  ' auth '* | ' patch --local '* | ' annotate --local '* | ' apply '*' --dry-run=server '* | ' replace '*' --dry-run=server '*) ;;
  *) [ "${checks-}" != stale ] || return 1; is_write=yes ;;
  esac
  for word; do [ "$word" != - ] || input=$(cat); done
  until status=0 && reply=$([ -z "${is_quiet-}" ] || exec 2>/dev/null; call_kubectl "$limit" "$@" <<<"$input"); do
    status=$?
    ((status != 127)) || abort 'Cannot run kubectl.'
    if ((status == 143)); then echo "    kubectl did not finish in $limit seconds" >&2 && checks=${checks:+stale}; fi
    if ! was_disconnected; then ((--attempts > 0)) || break; sleep 1; fi
    checks=${checks:+stale}
    [ -z "$is_write" ] || break
  done
  [ -z "$reply" ] || printf '%s\n' "$reply"
  return "$status"
}

kube() { kubectl ${ns:+-n "$ns"} "$@"; }

# Usage: read_fields JSONPATH OBJECT... or read_fields JSONPATH TYPE -l SELECTOR. The result is in $fields, which is empty if no object
# exists. A wrapper or a proxy can lose the output and still succeed, so a reply must end with a mark. Only absent objects cause no reply,
# and then kubectl fails without --ignore-not-found.
read_fields() {
  local attempt flag=''
  [[ $2 != */* ]] || flag=--ignore-not-found
  for attempt in 1 2 3; do
    kube get "${@:2}" ${flag:+"$flag"} -o "jsonpath=$1;end" >/dev/null || exit 1
    fields=${reply%;end} && fields=${fields%$'\n'}
    [[ $reply != *';end' ]] || return 0
    [[ $reply || -z $flag ]] || call_kubectl 90 ${ns:+-n "$ns"} get "$2" -o name </dev/null &>/dev/null || return 0
  done
  abort "kubectl succeeded $attempt times, but its reply for $2 is empty or incomplete."
}

# Repeats a step until it succeeds. A step that fails sets $waiting. A new value of $waiting counts as progress.
poll() {
  local waiting seen='|' since=$SECONDS rejections=0 advice checks logs
  started=$SECONDS target='' next_ordinal=0 ready_since='' stopped='' is_announced=''
  until waiting='' advice='' checks=fresh logs='' && "$@"; do
    if [ -z "$waiting" ]; then
      ((++rejections < 6)) || exit 1
    elif [[ $seen != *"|$waiting|"* ]]; then
      seen+="$waiting|" since=$SECONDS rejections=0
      echo "    $waiting" >&2
    fi
    ((SECONDS - since < 1800)) || abort "No progress for 30 minutes: $waiting.$advice"
    sleep $((SECONDS - started < 60 ? 1 : 5))
  done
}

not_yet() { waiting=$1; return 1; }

accepts_missing() { [ "${MISSING_PODS-}" = accepted ]; }

# A wait that MISSING_PODS=accepted would end.
missing_pod() {
  advice=' To continue without fixing this, set the environment variable MISSING_PODS=accepted.'
  not_yet "$1"
}

# Usage: await_briefly KEY MESSAGE. With MISSING_PODS=accepted, a pod that can be starting gets two minutes, once.
await_briefly() {
  accepts_missing || missing_pod "$2" || return
  [[ " ${ignored-} " != *" $1 "* ]] || return 0
  if [[ $seen != *"|$2|"* ]] || ((SECONDS - since < 120)); then not_yet "$2"; else ignored+=" $1" since=$SECONDS; fi
}

read_workload() {
  read_fields '{.metadata.generation},{.status.observedGeneration},{.spec.replicas},{.status.replicas},{.status.updatedReplicas},{.status.readyReplicas},{.status.availableReplicas},{.status.currentRevision},{.status.updateRevision},{.spec.updateStrategy.rollingUpdate.partition},{.spec.minReadySeconds},{.spec.podManagementPolicy}/{.spec.updateStrategy.type},{.metadata.annotations.pravegagen\.io/restart}' "$1"
  [ -n "$fields" ] || plan_outdated "$1 does not exist"
  IFS=, read -r generation observed desired running updated ready available current latest partition min_ready policy restart <<<"$fields"
}

read_observed() {
  read_workload "$1"
  ((observed >= generation)) || not_yet 'Kubernetes has not started to roll out the change'
}

# Usage: read_pods SET COUNT. One more pod is requested, because kubectl prints a list only for several names. $stuck has "lost" for a pod
# on a lost node, and "yes" for another one that cannot start. $processes and $records are for snapshots_saved.
read_pods() {
  local i name uid revision state deleted phase health reasons restarts record names=()
  uids=() revisions=() states=() phases=() stuck=() processes=() records=()
  for ((i = 0; i <= $2 || i < 2; i++)); do names+=("pod/$1-$i") uids[i]='' revisions[i]='' states[i]=absent phases[i]='' stuck[i]=''; done
  read_fields '{range .items[*]}{.metadata.name},{.metadata.uid},{.metadata.labels.controller-revision-hash},{.status.conditions[?(@.type=="Ready")].status},{.metadata.deletionTimestamp},{.status.phase},{.status.conditions[?(@.type=="PodScheduled")].status}/{.status.conditions[?(@.type=="Ready")].reason}/{.status.conditions[?(@.type=="ContainersReady")].status},{.status.initContainerStatuses[*].state.waiting.reason} {.status.containerStatuses[*].state.waiting.reason},{.status.containerStatuses[?(@.name=="pravega-segmentstore")].restartCount},{.metadata.annotations.pravegagen\.io/failed-snapshots}{"\n"}{end}' "${names[@]}"
  while IFS=, read -r name uid revision state deleted phase health reasons restarts record; do
    [ -n "$revision" ] || continue
    i=${name##*-} reasons=${reasons//ContainerCreating/}
    uids[i]=$uid revisions[i]=$revision states[i]=unready phases[i]=$phase processes[i]=$uid/${restarts:-0} records[i]=$record
    if [ -n "$deleted" ]; then states[i]=terminating; elif [ "$state" = True ]; then states[i]=ready; fi
    if [[ $health == False/* || ${reasons//PodInitializing/} == *[A-Z]* ]]; then stuck[i]=yes; fi
    if [[ $state == False && $health == *//True ]]; then stuck[i]=lost; fi
  done <<<"$fields"
}

# Usage: await_pod SET ORDINAL. It requires read_pods. The pod that was stopped last is always awaited.
await_pod() {
  local message="Pod/$1-$2 is not ready"
  [ "${states[$2]}" != ready ] || return 0
  [[ $1-$2 != "$stopped" || ${stuck[$2]} == lost ]] || not_yet "$message" || return
  if accepts_missing && [ -n "${stuck[$2]}" ]; then return; fi
  await_briefly "$1-$2" "$message"
}

# Usage: pods_ready SET COUNT STRICT [exact]
pods_ready() {
  if accepts_missing; then return; fi
  local i is_strict=$3
  read_workload "statefulset/$1"
  [ -z "${4-}" ] || ((desired <= $2)) || plan_outdated "statefulset/$1 has $desired replicas"
  "$is_strict" || ((ready > 0)) || return 0
  ((desired >= $2)) || plan_outdated "statefulset/$1 has $desired replicas"
  read_pods "$1" $(($2 ? $2 : desired))
  for ((i = ($2 ? $2 : desired) - 1; i >= 0; i--)); do
    if [ "${states[i]}" = ready ]; then
      [ "$policy" != Parallel/RollingUpdate ] || is_strict=true
    elif "$is_strict" || [[ ${revisions[i]:-$current} == "$current" || $policy != */OnDelete && ${revisions[i]} != "$latest" ]]; then
      missing_pod "Pod $1-$i is not ready" || return
    fi
  done
}

# Usage: has_replicas OBJECT COUNT...
has_replicas() {
  read_fields '{.spec.replicas}' "$1"
  [[ -z $fields || " ${*:2} " == *" $fields "* ]] || plan_outdated "$1 has $fields replicas instead of $2"
}

has_at_most() {
  read_fields '{.spec.replicas}' "$1"
  ((fields <= $2)) || plan_outdated "$1 has been scaled to $fields replicas"
}

is_absent() {
  read_fields '{.metadata.uid}' "$1"
  [ -z "$fields" ] || not_yet "$1 still exists"
}

# A removed segment store has no data, so MISSING_PODS=accepted ends the wait for one whose node is lost.
is_removed() {
  read_fields '{.status.conditions[?(@.type=="Ready")].status}/{.status.conditions[?(@.type=="Ready")].reason}/{.status.conditions[?(@.type=="ContainersReady")].status} {.spec.containers[*].name} ' "$1"
  [ -n "$fields" ] || return 0
  if [[ $fields == False//True*' pravega-segmentstore '* ]]; then accepts_missing || missing_pod "$1 still exists"; else not_yet "$1 still exists"; fi
}

# Fails if the object exists without the marks that has_our_marks() in src/live requires. tests/support/marks.yaml has the
# cases for both.
is_ours() {
  local marks manager part app release member bookie_option text name=${1#*/} path='.data.ZK_URL'
  # This text can contain the separator, so it is the last field.
  [[ $1 != persistentvolumeclaim/* ]] || path='.metadata.annotations.pravegagen\.io/record'
  read_fields '{.metadata.labels.pravega_cluster}{.metadata.labels.bookkeeper_cluster}{.spec.selector.matchLabels.pravega_cluster}{.spec.selector.matchLabels.bookkeeper_cluster}|{.metadata.labels.app\.kubernetes\.io/managed-by}|{.metadata.labels.app\.kubernetes\.io/part-of}|{.metadata.labels.app}|{.metadata.labels.release}|{.spec.template.metadata.labels.kind}|{.data.BK_useHostNameAsBookieID}|'"{$path}" "$1"
  IFS='|' read -r marks manager part app release member bookie_option text <<<"$fields"
  if [[ -z $fields || $marks || $manager == pravegagen || $text && $bookie_option ]]; then return 0; fi
  case $1 in
  statefulset/*) [ "$member" = ZookeeperMember ] ;;
  persistentvolumeclaim/*) [[ $manager/$part == Helm/pravega || $text || ${name%-*} == *"-$app" && ${release:-$app} == "$app" ]] ;;
  *) [[ $manager/$part == Helm/pravega || $app && $app == "$release" && ${name#"$app"} =~ ^(-configmap|-client|-headless|-admin-server)?$ ]] ;;
  esac
}

require_ours() {
  local object
  for object; do is_ours "$object" || abort "$object belongs to another application, so it was not changed (PVG1916)."; done
}

was_not_created() { is_absent "$1" || plan_outdated "$1 has been created"; }

was_not_recreated() {
  read_fields '{.metadata.uid},{.metadata.deletionTimestamp}' "$1"
  [[ $fields != ?*, ]] || plan_outdated "$1 has been created again"
}

is_ready() {
  local state generation observed
  read_fields '{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status},{.metadata.generation},{.status.conditions[?(@.type=="Ready")].observedGeneration}' "$1"
  IFS=, read -r state generation observed <<<"$fields"
  if [ "$state" != True ] || ((observed > 0 && observed < generation)); then not_yet "$1 is not ready"; fi
}

is_still_unready() {
  if is_ready "$1"; then plan_outdated "$1 is ready again"; fi
  waiting=
}

is_held() {
  read_fields '{.spec.updateStrategy.type}' "$1"
  [ "$fields" = OnDelete ] || plan_outdated "Another program has changed the update strategy of $1"
}

is_unbound() {
  read_fields '{.spec.volumeName}' "$1"
  [ -z "$fields" ] || plan_outdated "$1 has been bound to a volume"
}

# Usage: is_drained POD JOB
is_drained() {
  local began state created became
  read_fields '{.metadata.creationTimestamp}' "$2"
  began=$fields
  read_fields '{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status},{.metadata.creationTimestamp},{.status.conditions[?(@.type=="Ready")].lastTransitionTime}' "$1"
  IFS=, read -r state created became <<<"$fields"
  if [[ $created > $began || $state == True && $became > $began ]]; then abort "$1 can have become writable since its drain began. Run this stage again."; fi
}

dry_run() {
  kube apply --server-side --force-conflicts --dry-run=server -f - <<<"$1" >/dev/null || abort 'The API server rejects the replacement, so the object was not deleted.'
}

# Usage: reject_downgrade WORKLOAD IMAGE
reject_downgrade() {
  read_fields '{.spec.template.spec.containers[0].image} {.status.observedGeneration} {.status.updatedReplicas} {.status.readyReplicas},{.metadata.generation} {.spec.replicas} {.spec.replicas}' "$1"
  [[ ${DOWNGRADE-} == accepted || ${fields%,*} != "$2 ${fields#*,}" ]] ||
    abort 'The upgrade has succeeded, and the older version might not read data written by the newer version. Restore a backup instead. To roll back anyway, set the environment variable DOWNGRADE=accepted.'
}

rolled_out() {
  local message
  read_observed "$1" || return
  message="Pods up-to-date: $((updated)), ready: $((available)) of $desired"
  if [[ $1 == deployment/* ]]; then
    ((updated >= desired)) || not_yet "$message" || return
    ((running <= updated)) || not_yet 'Old pods are still running' || return
  fi
  if ((available > 0 && available < desired)); then
    await_briefly "$1" "$message" || return
  elif ((updated < desired - partition || available < desired)); then
    not_yet "$message" || return
  fi
  preconditions
}

# Usage: has_pods WORKLOAD running|updated COUNT
has_pods() {
  preconditions && read_observed "$1" || return
  (($2 == $3 || $2 == desired)) || not_yet "Pods $2: $(($2)) of $3"
}

was_deleted() { preconditions && is_removed "$1"; }

# Usage: job_complete JOB SECONDS
job_complete() {
  local complete failed ready active
  preconditions || return
  read_fields '{.status.conditions[?(@.type=="Complete")].status},{.status.conditions[?(@.type=="Failed")].status},{.status.ready},{.status.active}' "$1"
  [ -n "$fields" ] || plan_outdated "$1 does not exist"
  IFS=, read -r complete failed ready active <<<"$fields"
  [ "$complete" != True ] || return 0
  if [ "$failed" = True ] || ((SECONDS - started >= $2)); then
    kube logs "$1" --tail=20 >&2
    abort "$1 failed or timed out."
  fi
  ((${ready:-${active:-0}} > 0)) || not_yet 'The Job has no running pod' || return
  since=$SECONDS
  not_yet 'The Job has not finished'
}

# Usage: delete_uid OBJECT PATH UID POLICY [GRACE_PERIOD]. Only a raw request can carry the UID. That request fails behind a proxy that adds
# a prefix to the path, so the fallback compares the UID itself.
delete_uid() {
  if is_quiet=yes kube delete --raw "$2" -f - >/dev/null <<<'{"apiVersion":"v1","kind":"DeleteOptions","preconditions":{"uid":"'"$3"'"},"propagationPolicy":"'"$4"'"'"${5:+,\"gracePeriodSeconds\":$5}}"; then return; fi
  read_fields '{.metadata.uid}' "$1"
  [ "$fields" != "$3" ] || kube delete "$1" --cascade="$(tr BFO bfo <<<"$4")" --wait=false --ignore-not-found ${5:+--force --grace-period="$5"}
}

# Usage: delete_object OBJECT PATH PLANNED_UID POLICY WAITS [GRACE_PERIOD]. The path has an @ in place of the namespace.
delete_object() {
  local uid namespace deleted
  read_fields '{.metadata.uid},{.metadata.namespace},{.metadata.deletionTimestamp}' "$1"
  IFS=, read -r uid namespace deleted <<<"$fields"
  target=${target:-${3:-$uid}}
  [[ $fields && $uid == "$target" ]] || return 0
  [[ $deleted && $4 == Orphan ]] || preconditions || return
  if [[ -z $deleted || ${6-} ]]; then
    delete_uid "$1" "${2/@/$namespace}" "$uid" "$4" "${6-}" || return
    read_fields '{.metadata.uid}' "$1"
    [ "$fields" = "$uid" ] || return 0
  fi
  ! "$5" || not_yet "$1 still exists"
}

delete_if_ours() {
  if [ -z "$target" ]; then
    read_fields '{.metadata.uid}' "$1"
    [ -n "$fields" ] || return 0
    target=${3:-$fields}
  fi
  if is_ours "$1"; then delete_object "$@"; else echo "    $1 is kept, because it lacks the labels of this cluster." >&2; fi
}

# Usage: list_selected TYPE SELECTOR [NAME_PREFIX...]
list_selected() {
  local name
  read_fields '{.items[*].metadata.name}' "$1" -l "$2"
  for name in $fields; do
    if [[ $# == 2 || " ${*:3} " == *" ${name%-*}- "* && ${name##*-} =~ ^(0|[1-9][0-9]{0,2})$ ]]; then echo "$1/$name"; fi
  done
}

# Usage: delete_selected PATH TYPE SELECTOR [NAME_PREFIX...]
delete_selected() {
  local found name
  found=$(list_selected "${@:2}") || exit
  for name in $found; do
    if [ "$2" = pod ] || is_ours "$name"; then poll delete_object "$name" "$1${name#*/}" '' Background true; fi
  done
}
