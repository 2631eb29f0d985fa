# shellcheck shell=bash
# The operations of a plan in bash. They mirror src/execution, and tests/simulation runs both. The printer copies only the functions that a
# command uses, so a function must follow those that it calls, and an empty line must separate them. Comments are not copied.
# No function relies on `set -e`. The caller sets ns to the namespace and defines preconditions and may_stop.

kube() { kubectl ${ns:+-n "$ns"} "$@"; }

abort() { echo "$1" >&2; exit 1; }

plan_outdated() { abort "$1, so this plan is outdated. Generate a new plan."; }

# Usage: read_fields JSONPATH OBJECT... The result is in $fields, which is empty if no object exists.
read_fields() {
  for _ in 1 2 3; do
    if fields=$(kube get "${@:2}" --ignore-not-found -o "jsonpath=$1"); then return; fi
    sleep 1
  done
  exit 1
}

# Repeats a step until it succeeds. A step that fails sets $waiting. A new value of $waiting counts as progress.
poll() {
  local waiting seen='|' since=$SECONDS rejections=0 advice
  started=$SECONDS target='' next_ordinal=0 stopped='' is_announced=''
  until waiting='' advice='' && "$@"; do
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
# on a lost node, and "yes" for another one that cannot start (is_stuck in src/operations/live_fields.h).
read_pods() {
  local i name uid revision state deleted phase health reasons names=()
  uids=() revisions=() states=() phases=() stuck=()
  for ((i = 0; i <= $2 || i < 2; i++)); do names+=("pod/$1-$i") uids[i]='' revisions[i]='' states[i]=absent phases[i]='' stuck[i]=''; done
  read_fields '{range .items[*]}{.metadata.name},{.metadata.uid},{.metadata.labels.controller-revision-hash},{.status.conditions[?(@.type=="Ready")].status},{.metadata.deletionTimestamp},{.status.phase},{.status.conditions[?(@.type=="PodScheduled")].status}/{.status.conditions[?(@.type=="Ready")].reason}/{.status.conditions[?(@.type=="ContainersReady")].status},{.status.initContainerStatuses[*].state.waiting.reason} {.status.containerStatuses[*].state.waiting.reason}{"\n"}{end}' "${names[@]}"
  while IFS=, read -r name uid revision state deleted phase health reasons; do
    [ -n "$revision" ] || continue
    i=${name##*-} reasons=${reasons//ContainerCreating/}
    uids[i]=$uid revisions[i]=$revision states[i]=unready phases[i]=$phase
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

# Fails if the object exists without the marks that has_our_marks() in src/compare/ownership.cc requires.
is_ours() {
  local marks manager part app release member zookeeper bookie_option record name=${1#*/}
  read_fields '{.metadata.labels.pravega_cluster}{.metadata.labels.bookkeeper_cluster}{.spec.selector.matchLabels.pravega_cluster}{.spec.selector.matchLabels.bookkeeper_cluster}|{.metadata.labels.app\.kubernetes\.io/managed-by}|{.metadata.labels.app\.kubernetes\.io/part-of}|{.metadata.labels.app}|{.metadata.labels.release}|{.spec.template.metadata.labels.kind}|{.data.ZK_URL}|{.data.BK_useHostNameAsBookieID}|{.metadata.annotations.pravegagen\.io/record}' "$1"
  IFS='|' read -r marks manager part app release member zookeeper bookie_option record <<<"$fields"
  if [[ -z $fields || $marks || $manager == pravegagen || $zookeeper && $bookie_option ]]; then return 0; fi
  case $1 in
  statefulset/*) [ "$member" = ZookeeperMember ] ;;
  persistentvolumeclaim/*) [[ $manager/$part == Helm/pravega || $record || ${name%-*} == *"-$app" && ${release:-$app} == "$app" ]] ;;
  *) [[ $manager/$part == Helm/pravega || $app && $app == "$release" && ${name#"$app"} =~ ^(-configmap|-client|-headless|-admin-server)?$ ]] ;;
  esac
}

require_ours() {
  local object
  for object; do is_ours "$object" || abort "$object belongs to another application, so it was not changed (PVG1916)."; done
}

was_not_created() { is_absent "$1" || plan_outdated "$1 has been created"; }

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
  local failed ready active
  preconditions || return
  if kube wait --for=condition=complete "$1" --timeout=10s 2>/dev/null; then return; fi
  read_fields '{.status.conditions[?(@.type=="Failed")].status},{.status.ready},{.status.active}' "$1"
  [ -n "$fields" ] || plan_outdated "$1 does not exist"
  IFS=, read -r failed ready active <<<"$fields"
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
  if kube delete --raw "$2" -f - >/dev/null 2>&1 <<<'{"apiVersion":"v1","kind":"DeleteOptions","preconditions":{"uid":"'"$3"'"},"propagationPolicy":"'"$4"'"'"${5:+,\"gracePeriodSeconds\":$5}}"; then return; fi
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
  local found name short
  found=$(kube get "$1" -l "$2" -o name) || exit
  for name in $found; do
    short=${name#*/}
    if [[ $# == 2 || " ${*:3} " == *" ${short%-*}- "* && ${short##*-} =~ ^(0|[1-9][0-9]{0,2})$ ]]; then echo "$name"; fi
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

# Usage: claims_intact POD_OR_WORKLOAD. Stopping a pod completes the deletion of its PVCs.
claims_intact() {
  local deleted node count templates names one i claims=()
  read_fields '{.metadata.deletionTimestamp},{.spec.nodeName},{.spec.replicas},{.spec.volumeClaimTemplates[*].metadata.name},{.spec.volumes[*].persistentVolumeClaim.claimName} {.spec.template.spec.volumes[*].persistentVolumeClaim.claimName}' "$1"
  IFS=, read -r deleted node count templates names <<<"$fields"
  [[ -z $deleted && ($node || $1 != pod/*) ]] || return 0
  for one in $templates; do for ((i = 0; i < count; i++)); do names+=" $one-${1#*/}-$i"; done; done
  for one in $names; do claims+=("persistentvolumeclaim/$one"); done
  ((${#claims[@]} > 0)) || return 0
  read_fields '{range .items[*]}{.metadata.deletionTimestamp}{.status.phase} {end}' "${claims[@]}" "${claims[0]}"
  [[ $fields != *ZBound* ]] || plan_outdated "A PVC of $1 is being deleted, and stopping it would destroy the data (PVG1921)"
}

# Usage: has_copies POD COUNT. It requires read_pods.
has_copies() {
  local i others=0
  for ((i = 0; i < desired; i++)); do [[ ${states[i]} != ready || $i == "${1##*-}" ]] || others=$((others + 1)); done
  ((others >= $2)) || [ "${phases[${1##*-}]}" = Pending ] ||
    not_yet "The data of $1 is deleted with its pod, and too few other members are ready to keep it. If you accept losing it, plan again with --accept PVG1915=StatefulSet/${1%-*}"
}

# Usage: has_needed_servers POD NAMESPACE COUNT SET... It requires read_pods. A pod that cannot serve needs none.
has_needed_servers() {
  local one total=0
  if accepts_missing || [[ ${stuck[${1##*-}]} || ${phases[${1##*-}]} == Pending ]]; then return; fi
  for one in "${@:4}"; do
    ns=$2 read_fields '{.status.readyReplicas}' "statefulset/$one"
    total=$((total + fields))
  done
  ((total >= $3)) || missing_pod "A stopped server needs $3 ready pods of ${*:4} to start again, but the count is $total"
}

# Usage: stop_pod POD UID [FIRST_POD RESOURCE_VERSION]. src/execution/pod_stop.cc explains the annotation.
stop_pod() {
  local namespace
  may_stop "$1" || return
  read_fields '{.metadata.namespace}' "pod/$1"
  namespace=$fields
  [ -n "$namespace" ] || return 0
  if [ -n "${3-}" ]; then
    kube patch "pod/$3" --type=merge --field-manager=pravegagen -p '{"metadata":{"resourceVersion":"'"$4"'","annotations":{"pravegagen.io/stopping":"'"$2"'"}}}' >/dev/null || return
  fi
  delete_uid "pod/$1" "/api/v1/namespaces/$namespace/pods/$1" "$2" Background
}

# Usage: delete_broken_pods SET
delete_broken_pods() {
  local i
  read_observed "statefulset/$1" || return
  for ((i = 0; i < desired; i++)); do
    ((i > 0)) || read_pods "$1" "$desired"
    [[ ${states[i]} == unready && ${revisions[i]} != "$latest" ]] || continue
    stop_pod "$1-$i" "${uids[i]}" || return
    read_pods "$1" "$desired"
  done
}

# Usage: read_servers SET:COUNT... Sets $servers to a sorted line for each ready pod, and $addresses. Fails if a pod is not ready.
read_servers() {
  local one i names=()
  for one; do for ((i = 0; i < ${one#*:}; i++)); do names+=("pod/${one%:*}-$i"); done; done
  servers='' addresses=()
  ((${#names[@]} > 0)) || return 0
  read_fields '{range .items[*]}{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status} {.metadata.name} {.metadata.name}.{.spec.subdomain} {.metadata.uid} {.metadata.resourceVersion} ,{.spec.containers[*].name}, {.metadata.annotations.pravegagen\.io/stopping}{"\n"}{end}' "${names[@]}" "${names[0]}"
  servers=$(sed -n 's/^True //p' <<<"$fields" | LC_ALL=C sort -u)
  while read -r _ one _; do [ -z "$one" ] || addresses+=("${one%.}"); done <<<"$servers"
  ((${#addresses[@]} == ${#names[@]}))
}

# Usage: ask KUBECTL_ARGUMENT... Sets $fields to the output. If the query can never work, it fails and sets $is_unavailable.
ask() {
  local denial='s/.*(\(Forbidden\)| is forbidden| denied the request).*/unsupported/p'
  if fields=$(set -o pipefail; { kube "$@" 2>&1 >&3 | sed -nE "$denial"; } 3>&1) && [ "$fields" != unsupported ]; then return; fi
  [[ $fields != unsupported* ]] || is_unavailable=yes
  return 1
}

# Usage: require_finished SET SELECTOR. It mirrors check_finished in src/plan/teardown_checks.cc.
require_finished() {
  local cause is_unavailable=''
  read_fields '{.items[*].metadata.name}' pod -l "$2"
  [[ " $fields" == *" $1-"[0-9]* ]] || return 0
  if ! ask get persistentvolumeclaim -l "$2" -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.annotations.pravegagen\.io/decommissioned}{"\n"}{end}'; then
    [ -n "$is_unavailable" ] || abort "Cannot list the PVCs of statefulset/$1."
    echo "You may not list PVCs, so this script does not check for an unfinished change of statefulset/$1." >&2
    return
  fi
  cause=$(awk -v suffix="-$1-[0-9]+\$" '{ volume = $1 } sub(suffix, "", volume) { if ($2) retired = $1; if (volume ~ /^ledger/) count[volume]++ }
    END { for (one in count) if (count[one] < count["ledger"]) print "Only some bookies have the new volume " one
          if (retired) print "The bookie of " retired " is decommissioned" }' <<<"$fields") || exit
  [ -z "$cause" ] || abort "${cause%%$'\n'*}, so the cluster could not start again (PVG1923). Finish the change with pravegagen apply first."
}

# Usage: ask_any CONTAINER QUERY PARSER. The answer of the server that sees the most other servers counts.
ask_any() {
  local address entry up most=-1 best=('' '')
  for address in "${addresses[@]:0:3}"; do
    health='' has_under_replicated='' up=0
    [ -z "$is_unavailable" ] || break
    ask exec "${address%%.*}" -c "$1" -- bash -c "$(declare -f "$2"); $2"' "$@"' query "${addresses[@]}" || continue
    "$3"
    [ -n "$health" ] || continue
    for entry in $health; do [[ $entry != *=[sr]* ]] || up=$((up + 1)); done
    if ((up > most)); then most=$up best=("$health" "$has_under_replicated"); fi
    if [[ $health == *" ${address%%.*}="[sr]* ]] && ((2 * up > ${#addresses[@]})); then break; fi
  done
  health=${best[0]} has_under_replicated=${best[1]}
}

# The next three functions set $health to a word POD=STATE for each server, unless the answer is not valid.
parse_bookies() {
  local address pod read_only ledgers writable silent state is_listed=''
  { read -r read_only; read -r ledgers; read -r writable; silent=$(cat); } <<<"$fields"
  [[ $read_only == '{'*'}' && $writable == '{'*'}' && ($ledgers == '['*']' || $ledgers == 'No under replicated ledgers found'*) ]] || return 0
  [[ $ledgers != '['*[0-9]* ]] || has_under_replicated=yes
  for address in "${addresses[@]}"; do
    pod=${address%%.*} state=down
    if [[ $writable == *\""$pod"[-.:]* ]]; then state=serving is_listed=yes; elif [[ $read_only == *\""$pod"[-.:]* ]]; then state=read-only is_listed=yes; fi
    if grep -qxF "$address" <<<"$silent"; then state=down; fi
    health+=" $pod=$state"
  done
  [[ $is_listed || $read_only$writable != *\"* ]] || is_unavailable=yes
}

parse_members() {
  local pod
  for pod in "${addresses[@]%%.*}"; do
    health+=" $(grep -m 1 -xF -e "$pod=serving" -e "$pod=down" <<<"$fields" || echo "$pod=unknown")"
  done
  [[ $health == *=[sd]* ]] || health=''
  (($(grep -c '=leader$' <<<"$fields") < 2)) || health+=' ZooKeeper=split'
}

# The two logs are read as in src/health/segment_store_log.cc.
ask_segment_stores() {
  #shellcheck disable=SC2016 # This is awk code.
  local pod state between='function between(before, after, rest) {
    rest = index($0, before) ? substr($0, index($0, before) + length(before)) : ""
    return substr(rest, 1, index(rest, after) - 1) }'
  for pod in "${addresses[@]%%.*}"; do
    ask logs "$pod" -c pravega-segmentstore --since=35s && state=$(awk "$between"'
      !/ZKSegmentContainerMonitor/ { next }
      /Container Changes: / { split("", missing)
        for (i = split(between("Desired = [", "]"), ids, /, */); i > 0; i--) missing[ids[i]]
        for (i = split(between("Current = [", "]"), ids, /, */); i > 0; i--) delete missing[ids[i]] }
      { delete missing[between(" Container ", " has been registered")]; failures[between("Stopping Container ", ".")]--
        id = between("Starting container ", " failed") between(" Container ", " has been unregistered")
        if (id != "" && ++failures[id] > 0) missing[id] }
      END { state = "serving"; for (id in missing) state = "starting"; for (id in failures) if (failures[id] > 1) state = "failing"; print state }' <<<"$fields") &&
      ask logs "$pod" -c pravega-segmentstore --since=660s && state=$(awk -v state="$state" "$between"'
      /Container Changes: |ZKSegmentContainerManager/ { logs_state = 1 }
      /DataLogDisabledException/ && failed != "" { offline[failed] }
      { failed = between("DurableLog[", "] Recovery FAILED")
        delete offline[between("RecoveryProcessor[", "] Recovery completed")]; delete offline[between(" Container ", " has been unregistered")] }
      END { if (state == "serving" && !logs_state) state = "hidden"; for (id in offline) state = "offline"; print state }' <<<"$fields") || state=unknown
    health+=" $pod=$state"
  done
}

# Fails if only the readiness of the pods can decide.
ask_servers() {
  local is_unavailable='' notice=''
  health='' has_under_replicated=''
  ! accepts_missing && ((${#addresses[@]} > 1)) || return 1
  case $servers in
  *[,\ ]bookie[,\ ]*) ask_any bookie query_bookies parse_bookies ;;
  *[,\ ]zookeeper[,\ ]*) ask_any zookeeper query_members parse_members ;;
  *) ask_segment_stores ;;
  esac
  [[ $health != *=hidden* ]] || notice='Only the readiness of some pods is checked, because their logs do not list the segment containers.'
  [ -z "$is_unavailable" ] || notice='Only the readiness of the pods is checked, because their servers cannot be queried.'
  if [[ $notice && -z $is_announced ]]; then echo "    $notice" >&2 && is_announced=yes; fi
  [ -z "$is_unavailable" ]
}

# Usage: can_spare POD ENSEMBLE_SIZE OUTDATED_PODS
can_spare() {
  local entry own=serving writable=0
  [ -n "$health" ] || missing_pod 'Cannot query the servers' || return
  [[ $health != *=split* ]] || missing_pod 'ZooKeeper has more than one leader' || return
  for entry in $health; do
    case $entry in
    "$1"=*) own=${entry#*=} ;;
    *=serving) writable=$((writable + 1)) ;;
    *=read-only | *=hidden) ;;
    *) [[ $entry == *=failing && $health == *" $1=failing"* && " $3 " == *" ${entry%=*} "* ]] ||
      missing_pod "Pod ${entry%=*} is ready, but the state of its server is ${entry#*=}" || return ;;
    esac
  done
  [ "$own" != down ] || return 0
  [ -z "$has_under_replicated" ] || missing_pod 'Some ledgers are under-replicated' || return
  [ "$own" != serving ] || ((writable >= $2 || writable >= ${#addresses[@]} - 1)) ||
    missing_pod "A ledger needs $2 writable bookies, but only $writable would remain without $1"
}

# Usage: servers_serve STOPPED_POD SET:COUNT...
servers_serve() {
  local servers addresses health has_under_replicated
  read_servers "${@:2}" && ask_servers || return 0
  can_spare "$1" 0 ''
}

# Usage: await_peers SET:COUNT... It keeps the results of read_pods.
await_peers() {
  local one i uids revisions states phases stuck
  for one; do
    read_pods "${one%:*}" "${one#*:}"
    for ((i = 0; i < ${one#*:}; i++)); do await_pod "${one%:*}" "$i" || return; done
  done
}

# Usage: stop_ready_pod OUTDATED_PODS IS_IN_ORDER ENSEMBLE_SIZE SET:COUNT... An empty size skips the queries.
stop_ready_pod() {
  local servers addresses health has_under_replicated first version rest pod order=$1 is_asked='' reason=''
  if accepts_missing; then await_peers "${@:5}" || return; fi
  read_servers "${@:4}" || accepts_missing || missing_pod 'A pod is not ready' || return
  [ -n "$3" ] && ask_servers && is_asked=yes
  read -r first _ _ version rest <<<"$servers"
  ((${#addresses[@]} > 1)) || first=
  pod=$(awk -v uid="${rest##* }" '$3 == uid { print $1 }' <<<"$servers")
  if "$2"; then order=${1%% *}; elif [[ " $1 " == *" $pod "* ]]; then order="$pod $1"; fi
  for pod in $order; do
    if [ -z "$is_asked" ] || can_spare "$pod" "$3" "$1"; then
      waiting='' advice=''
      stop_pod "$pod" "$(awk -v pod="$pod" '$1 == pod { print $3 }' <<<"$servers")" "$first" "$version" && stopped=$pod
      return
    fi
    reason=${reason:-$waiting}
  done
  missing_pod "$reason"
}

# Usage: replace_pods SET ascending|descending|restart ENSEMBLE_SIZE PEER:COUNT... src/execution/pod_order.cc explains the order.
replace_pods() {
  local i n lowest_down='' ready_pods=0 next='' down='' broken='' crashed='' is_doubted='' has_old='' outdated='' old=() returns=() is_in_order=false
  read_observed "statefulset/$1" || return
  read_pods "$1" "$desired"
  if [[ $2 == restart && ${restart%% *} != "$generation" ]]; then
    restart="$generation ${uids[*]:0:desired}"
    kube patch "statefulset/$1" --type=merge --field-manager=pravegagen -p '{"metadata":{"annotations":{"pravegagen.io/restart":"'"$restart"'"}}}' || return
    read_pods "$1" "$desired"
  fi
  [ "$2" != ascending ] || is_in_order=true
  for ((i = 0; i < desired; i++)); do
    old[i]='' returns[i]=''
    if [[ ${states[i]} == *ready && ($2 == restart && "$restart " == *" ${uids[i]} "* || $2 != restart && ${revisions[i]} != "$latest") ]]; then old[i]=yes; fi
    if "$is_in_order" && ((i < next_ordinal)); then old[i]=''; fi
    if [[ $policy == Parallel/* || -z $lowest_down || $2 == ascending ]]; then returns[i]=yes; fi
    if [ "${states[i]}" = ready ]; then ready_pods=$((ready_pods + 1)); else lowest_down=${lowest_down:-$i}; fi
    if [[ ${states[i]} == ready && $1-$i == "$stopped" ]]; then stopped=''; fi
    has_old+=${old[i]}
  done
  for ((n = 0; n < desired; n++)); do
    if "$is_in_order"; then i=$n; else i=$((desired - 1 - n)); fi
    if ! await_pod "$1" "$i"; then
      down=${down:-$i} next=${next:-$i}
      [[ ${old[i]} || ${states[i]} != unready || $2 == restart ]] || is_doubted=yes
    fi
    [[ ${old[i]} && ${returns[i]} ]] || continue
    next=${next:-$i}
    if [ "${states[i]}" = ready ]; then outdated+=${outdated:+ }$1-$i; else broken=${broken:-$i} crashed=${crashed:-${stuck[i]:+$i}}; fi
  done
  waiting='' advice=''
  [ -z "$is_doubted" ] || broken=$crashed
  if [[ $broken && $2 != ascending ]]; then next=$broken; fi
  if [[ $next && ${old[next]} && ${returns[next]} && ${states[next]} != ready ]]; then
    stop_pod "$1-$next" "${uids[next]}" || return
  elif [ -n "$down" ]; then
    await_pod "$1" "$down" || return
  elif ((min_ready > 0 && available < ready_pods)); then
    not_yet 'A pod has not been ready for minReadySeconds yet' || return
  elif [ -n "$next" ]; then
    [[ $policy == Parallel/* ]] || ((running <= desired)) || not_yet 'A scale-down has not finished' || return
    n=$desired
    preconditions && read_pods "$1" "$n" && desired=$n && stop_ready_pod "$outdated" "$is_in_order" "$3" "$1:$n" "${@:4}" || return
  else
    [ -z "$has_old" ] || not_yet "Pod/$1-$lowest_down is not ready, so Kubernetes would not recreate the pods above it" || return
    if [ -n "$lowest_down" ] && ((ready_pods == 0)); then read_servers "${@:4}" || true; [ -n "$servers" ] || not_yet "Pod/$1-$lowest_down is not ready"; fi
    [ -z "$waiting" ]
    return
  fi
  next_ordinal=$((next + 1))
  not_yet "Pod/$1-$next is not ready"
}

# A server-side apply cannot remove the fields of rollingUpdate that another manager owns, and OnDelete does not permit them.
permit_on_delete() {
  read_fields '{.spec.updateStrategy.rollingUpdate}' "$1"
  [ -n "$fields" ] || return 0
  preconditions && kube patch "$1" --type=merge --field-manager=pravegagen -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
}

restart_deployment() {
  local mark=
  read_workload "$1"
  [ "$restart" != started ] || return 0
  [ -z "$restart" ] || mark='"metadata":{"annotations":{"pravegagen.io/restart":"started"}},'
  kube patch "$1" --type=merge --field-manager=pravegagen -p "{$mark"'"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"generation '"$generation"'"}}}}}'
}

# Usage: patch_object OBJECT PATCH [SCALES_DOWN_TO]
patch_object() {
  local patch=$2
  read_fields '{.metadata.resourceVersion},{.spec.replicas}' "$1"
  [ -n "$fields" ] || return 0
  if [ -n "${3-}" ]; then
    ((${fields#*,} > $3)) || return 0
    patch=${patch/@/${fields%,*}}
  fi
  preconditions && kube patch "$1" --type=merge --field-manager=pravegagen -p "$patch"
}

# Usage: requests_more PVC SIZE
requests_more() {
  read_fields '{.spec.resources.requests.storage}' "$1"
  [ -n "$fields" ] && LC_ALL=C awk -v live="$fields" -v planned="$2" 'function bytes(size) {
    if (!match(size, /[kKMGTPE]i?$/)) return size / (size ~ /m$/ ? 1000 : 1)
    return substr(size, 1, RSTART - 1) * (RLENGTH == 2 ? 1024 : 1000) ^ index("KMGTPE", toupper(substr(size, RSTART, 1))) }
    BEGIN { exit bytes(live) <= bytes(planned) }' && echo "    $1 already requests $fields, and keeps that size" >&2
}

# Usage: expand_claim PVC PATCH SIZE
expand_claim() { requests_more "$1" "$3" || patch_object "$1" "$2"; }

# Usage: keep_larger_size PVC SIZE. It edits the manifests, which can be YAML or JSON.
keep_larger_size() {
  if requests_more "$1" "$2"; then manifests=$(sed -E 's/(storage"?: ?"?)'"$2"'("|$)/\1'"$fields"'\2/' <<<"$manifests"); fi
}

scale_to() {
  local version count next
  read_fields '{.metadata.resourceVersion},{.spec.replicas}' "$1"
  [ -n "$fields" ] || plan_outdated "$1 does not exist"
  version=${fields%,*} count=${fields#*,}
  ((count != $2)) || return 0
  if [[ $1 == statefulset/* ]] && ((count > $2)); then is_removed "pod/${1#*/}-$count" || return; fi
  next=$((count - 1 > $2 ? count - 1 : $2))
  preconditions && kube patch "$1" --type=merge --field-manager=pravegagen -p '{"metadata":{"resourceVersion":"'"$version"'"},"spec":{"replicas":'"$next"'}}' || return
  ((next == $2)) || not_yet "Scaled to $next"
}

# Usage: with_manifests FIELD_MANAGER HELM_RELEASE_SOURCE STEP... It reads the manifests from standard input.
with_manifests() {
  local manifests manager=$1
  manifests=$(cat)
  if [ -n "$2" ]; then
    ns=${2%/*} read_fields '{.metadata.annotations.meta\.helm\.sh/release-name}/{.metadata.annotations.meta\.helm\.sh/release-namespace}' "configmap/${2#*/}"
    [ -n "$fields" ] || plan_outdated "configmap/${2#*/} does not exist"
    manifests=$(kube annotate --local --overwrite -f - -o json "meta.helm.sh/release-name=${fields%/*}" "meta.helm.sh/release-namespace=${fields#*/}" <<<"$manifests") || exit
  fi
  poll "${@:3}"
}

server_side_apply() { kube apply --server-side --force-conflicts --field-manager="$manager" -f - "$@"; }

apply_objects() {
  if (($# == 1)); then read_fields '{.metadata.deletionTimestamp}' "$1"; else read_fields '{.items[*].metadata.deletionTimestamp}' "$@"; fi
  [ -z "$fields" ] || not_yet 'A previous object of the same name is still being deleted' || return
  preconditions && server_side_apply <<<"$manifests"
}

merged_manifest() { kube patch --local -f - --type=merge -p "$1" -o json <<<"$manifests"; }

# Usage: read_managers OBJECT IGNORED_ENTRY. Sets $installed to the fields of the installers (src/compare/foreign_fields.h), $removals to the
# JSON patch that removes their entries, and $foreign if another program has set fields.
read_managers() {
  local i=-1 name operation subresource api owned path
  local installers='^(pravegagen|autoscaler|kubectl(-create|-replace|-client-side-apply|-last-applied)?|before-first-apply|helm|(helm|kustomize|argocd)-controller|(pravega|bookkeeper|zookeeper)-operator)$'
  local keys='"f:(selector|app.kubernetes.io/part-of|pravegagen.io/checksum|ZK_URL|env.sh)"'
  installed=() removals='' foreign=''
  read_fields '{range .metadata.managedFields[*]}{.manager}|{.operation}|{.subresource}|{.apiVersion}|{.fieldsV1}{"\n"}{end}' "$1" --show-managed-fields
  while IFS='|' read -r name operation subresource api owned; do
    i=$((i + 1))
    [[ $operation && $subresource != status && $name/$operation/$subresource != "$2" ]] || continue
    if [[ $subresource || $name =~ $installers || $owned =~ $keys ]]; then
      installed+=("${owned:-null}") api_version=$api path='"path":"/metadata/managedFields/'$i
      removals='{"op":"test",'$path'/manager","value":"'${name//[\"\\]/}'"},{"op":"remove",'$path'"}'${removals:+,}$removals
    else
      foreign=yes
    fi
  done <<<"$fields"
}

# Usage: take_installed_fields OBJECT RESOURCE_VERSION. The next apply then removes those fields unless its manifest has them. The records
# of unfinished changes and of other tools are exempt, and so is the immutable loadBalancerClass. Prints the new resourceVersion.
take_installed_fields() {
  local owned all='{}' kept='"f:(pravegagen.io/res|kubectl.kubernetes.io/|meta.helm.sh/|argocd.argoproj.io/|loadBalancerClass)[^"]*":\{\}'
  for owned in ${installed[@]+"${installed[@]}"}; do
    all=$(kube patch --local -f - --type=merge -p '{"fields":'"$owned}" -o 'jsonpath={.fields}' <<<'{"apiVersion":"pravegagen.io/v1alpha1","kind":"Fields","metadata":{"name":"all"},"fields":'"${all:-null}}") || return
  done
  all=$(sed -E "s#,$kept##g; s#$kept,?##g" <<<"$all")
  [ -z "$removals" ] || removals+=',{"op":"add","path":"/metadata/managedFields/-","value":{"manager":"'$manager'","operation":"Apply","apiVersion":"'$api_version'","fieldsType":"FieldsV1","fieldsV1":'${all:-null}'}}'
  [ -z "$2" ] || removals+=${removals:+,}'{"op":"replace","path":"/metadata/resourceVersion","value":"'$2'"}'
  kube patch "$1" --type=json -p "[$removals]" -o 'jsonpath={.metadata.resourceVersion}'
}

# Usage: update_keeping_replicas OBJECT HEAD. A replica count without an owner would be reset to 1, so another field manager takes it first.
update_keeping_replicas() {
  preconditions && read_managers "$1" autoscaler/Apply/ || return
  take_installed_fields "$1" '' >/dev/null && read_workload "$1" || return
  manager=autoscaler server_side_apply <<<"$2"'{"replicas":'"$desired"'}}' && server_side_apply <<<"$manifests"
}

# Usage: update_object OBJECT KEEPS_LOAD_BALANCER_CLASS. cmd/pravegagen/apply/update.cc explains the method. A script cannot copy the fields
# of other programs into a replacement, so it avoids the replace if there are any.
update_object() {
  local version class resizing finalizers metadata='' whole=$manifests applied replaced compared='jsonpath={.metadata.annotations.pravegagen\.io/replaced-by}{.metadata.labels}{.data}{.spec}{.rules}'
  read_fields '{.metadata.resourceVersion},{.spec.loadBalancerClass},{.metadata.annotations.pravegagen\.io/resizing},{.metadata.finalizers}' "$1"
  IFS=, read -r version class resizing finalizers <<<"$fields"
  "$2" || class=
  [[ $1 == statefulset/* ]] || version=
  [ -z "$version" ] || metadata='"resourceVersion":"'$version'"'
  [ -z "$resizing" ] || metadata+=${metadata:+,}'"annotations":{"pravegagen.io/resizing":"'${resizing//[^a-z0-9]/}'"}'
  [ -z "$finalizers" ] || metadata+=${metadata:+,}'"finalizers":'$finalizers
  [ -z "$class" ] || class=',"spec":{"loadBalancerClass":"'$class'"}'
  preconditions || return
  [ -z "$metadata$class" ] || whole=$(merged_manifest '{"metadata":{'"$metadata}$class}") || exit
  applied=$(server_side_apply --dry-run=server -o "$compared" <<<"$manifests" 2>/dev/null | sed -E 's/,"[^"]*restartedAt":"[^"]*"//; s/"[^"]*restartedAt":"[^"]*",?//')
  replaced=$(kube replace -f - --dry-run=server -o "$compared" <<<"$whole" 2>/dev/null) || replaced=$applied
  read_managers "$1" "$manager/Apply/"
  if [[ $replaced != "$applied" || $applied && ${installed[*]-} == *'"f:annotations"'* ]]; then
    if [[ $applied && ($foreign || $replaced == "$applied") ]]; then
      read_managers "$1" ''
      replaced=$(take_installed_fields "$1" "$version") || return
    else
      replaced=$(kube replace -f - -o 'jsonpath={.metadata.resourceVersion}' <<<"$whole") || return
    fi
    version=${version:+$replaced} whole=
  fi
  if [ -z "$version" ]; then whole=$manifests; elif [[ -z $whole || $finalizers || $resizing ]]; then whole=$(merged_manifest '{"metadata":{"resourceVersion":"'"$version"'"}}') || exit; fi
  server_side_apply <<<"$whole" || return
  read_managers "$1" "$manager/Apply/"
  [ -z "$removals" ] || kube patch "$1" --type=json -p "[$removals]" || true
}

# Usage: expect_state OBJECT TITLE PATTERN...
expect_state() {
  local pattern
  read_fields '{.metadata.uid} {.spec.replicas}' "$1"
  #shellcheck disable=SC2053 # The expected states are glob patterns.
  for pattern in "${@:3}"; do if [[ $fields == $pattern ]]; then return; fi; done
  abort "$2 has changed since this plan was generated (current UID and replicas: ${fields:-none}). Generate a new plan."
}
