# shellcheck shell=bash
# The operations of a plan in bash. They mirror src/execution, and tests/simulation runs both. The printer copies only the functions that a
# command uses, so a function must follow those that it calls, and an empty line must separate them. Comments are not copied.
# No function relies on `set -e`. The caller sets ns to the namespace and defines preconditions.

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
  local waiting seen='|' since=$SECONDS rejections=0
  started=$SECONDS target='' next_ordinal=0 has_answers=''
  until waiting= && "$@"; do
    if [ -z "$waiting" ]; then
      ((++rejections < 6)) || exit 1
    elif [[ $seen != *"|$waiting|"* ]]; then
      seen+="$waiting|" since=$SECONDS rejections=0
      echo "    $waiting" >&2
    fi
    ((SECONDS - since < 1800)) || abort "No progress for 30 minutes: $waiting"
    sleep $((SECONDS - started < 60 ? 1 : 5))
  done
}

not_yet() { waiting=$1; return 1; }

read_workload() {
  read_fields '{.metadata.generation},{.status.observedGeneration},{.spec.replicas},{.status.replicas},{.status.updatedReplicas},{.status.readyReplicas},{.status.availableReplicas},{.status.currentRevision},{.status.updateRevision},{.spec.updateStrategy.rollingUpdate.partition},{.spec.minReadySeconds},{.spec.podManagementPolicy}/{.spec.updateStrategy.type},{.metadata.annotations.pravegagen\.io/restart}' "$1"
  [ -n "$fields" ] || plan_outdated "$1 does not exist"
  IFS=, read -r generation observed desired running updated ready available current latest partition min_ready policy restart <<<"$fields"
}

read_observed() {
  read_workload "$1"
  ((observed >= generation)) || not_yet 'Kubernetes has not started to roll out the change'
}

# Usage: read_pods SET COUNT. One more pod is requested, because kubectl prints a list only for several names.
read_pods() {
  local i name uid revision state deleted names=()
  uids=() revisions=() states=()
  for ((i = 0; i <= $2 || i < 2; i++)); do names+=("pod/$1-$i") uids[i]='' revisions[i]='' states[i]=absent; done
  read_fields '{range .items[*]}{.metadata.name},{.metadata.uid},{.metadata.labels.controller-revision-hash},{.status.conditions[?(@.type=="Ready")].status},{.metadata.deletionTimestamp}{"\n"}{end}' "${names[@]}"
  while IFS=, read -r name uid revision state deleted; do
    [ -n "$revision" ] || continue
    i=${name##*-}
    uids[i]=$uid revisions[i]=$revision states[i]=unready
    if [ -n "$deleted" ]; then states[i]=terminating; elif [ "$state" = True ]; then states[i]=ready; fi
  done <<<"$fields"
}

# Usage: pods_ready SET COUNT STRICT [exact]
pods_ready() {
  [ "${MISSING_PODS-}" != accepted ] || return 0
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
      not_yet "Pod $1-$i is not ready. If this change is the fix, set the environment variable MISSING_PODS=accepted." || return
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
  read_observed "$1" || return
  if ((updated < desired - partition || available < desired)); then
    not_yet "Pods up-to-date: $((updated)), ready: $((available)) of $desired"
  elif [[ $1 == deployment/* ]] && ((running > updated)); then
    not_yet 'Old pods are still running'
  else
    preconditions
  fi
}

# Usage: has_pods WORKLOAD running|updated COUNT
has_pods() {
  preconditions && read_observed "$1" || return
  (($2 == $3 || $2 == desired)) || not_yet "Pods $2: $(($2)) of $3"
}

was_deleted() { preconditions && is_absent "$1"; }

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

# Usage: stop_pod POD UID KEEPS_CLAIMS [FIRST_POD RESOURCE_VERSION]. src/execution/pod_stop.cc explains the annotation.
stop_pod() {
  local namespace node names name claims=()
  read_fields '{.metadata.namespace},{.spec.nodeName},{.spec.volumes[*].persistentVolumeClaim.claimName}' "pod/$1"
  IFS=, read -r namespace node names <<<"$fields"
  [ -n "$fields" ] || return 0
  if "$3" && [[ $node && $names ]]; then
    for name in $names ${names%% *}; do claims+=("persistentvolumeclaim/$name"); done
    read_fields '{range .items[*]}{.metadata.deletionTimestamp}{.status.phase} {end}' "${claims[@]}"
    [[ $fields != *ZBound* ]] || plan_outdated "A PVC of pod/$1 is being deleted"
  fi
  if [ -n "${4-}" ]; then
    kube patch "pod/$4" --type=merge --field-manager=pravegagen -p '{"metadata":{"resourceVersion":"'"$5"'","annotations":{"pravegagen.io/stopping":"'"$2"'"}}}' >/dev/null || return
  fi
  delete_uid "pod/$1" "/api/v1/namespaces/$namespace/pods/$1" "$2" Background
}

# Usage: delete_broken_pods SET KEEPS_CLAIMS
delete_broken_pods() {
  local i
  read_observed "statefulset/$1" || return
  for ((i = 0; i < desired; i++)); do
    ((i > 0)) || read_pods "$1" "$desired"
    [[ ${states[i]} == unready && ${revisions[i]} != "$latest" ]] || continue
    stop_pod "$1-$i" "${uids[i]}" "$2" || return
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

# Usage: ask_any CONTAINER QUERY PARSER. The answer of the server that sees the most other servers counts.
ask_any() {
  local address entry up most=-1 best=('' '')
  for address in "${addresses[@]:0:3}"; do
    health='' has_under_replicated='' up=0
    fields=$(kube exec "${address%%.*}" -c "$1" -- bash -c "$(declare -f "$2"); $2"' "$@"' query "${addresses[@]}" 2>/dev/null) || continue
    "$3" || continue
    for entry in $health; do [[ $entry != *=[sr]* ]] || up=$((up + 1)); done
    if ((up > most)); then most=$up best=("$health" "$has_under_replicated"); fi
    if [[ $health == *" ${address%%.*}="[sr]* ]] && ((2 * up > ${#addresses[@]})); then break; fi
  done
  health=${best[0]} has_under_replicated=${best[1]}
  ((most >= 0))
}

# The next three functions set $health to a word POD=STATE for each server. They fail if the servers cannot be queried.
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
  [[ $is_listed || $read_only$writable != *\"* ]]
}

parse_members() {
  local pod
  for pod in "${addresses[@]%%.*}"; do
    health+=" $(grep -m 1 -xF -e "$pod=serving" -e "$pod=down" <<<"$fields" || echo "$pod=unknown")"
  done
  [[ $health == *=[sd]* ]]
}

ask_segment_stores() {
  local pod state
  for pod in "${addresses[@]%%.*}"; do
    state=$(kube logs "$pod" -c pravega-segmentstore --since=35s 2>/dev/null | awk 'function between(before, after, rest) {
        rest = index($0, before) ? substr($0, index($0, before) + length(before)) : ""
        return substr(rest, 1, index(rest, after) - 1) }
      !/ZKSegmentContainerMonitor/ { next }
      /Container Changes: / { split("", missing)
        for (i = split(between("Desired = [", "]"), ids, /, */); i > 0; i--) missing[ids[i]]
        for (i = split(between("Current = [", "]"), ids, /, */); i > 0; i--) delete missing[ids[i]] }
      { delete missing[between(" Container ", " has been registered")]; failures[between("Stopping Container ", ".")]--
        id = between("Starting container ", " failed") between(" Container ", " has been unregistered")
        if (id != "" && ++failures[id] > 0) missing[id] }
      END { state = "serving"; for (id in missing) state = "starting"; for (id in failures) if (failures[id] > 1) state = "failing"; print state }') || state=unknown
    health+=" $pod=$state"
  done
  [[ $health == *=[sf]* ]]
}

# Fails if only the readiness of the pods can decide.
ask_servers() {
  health='' has_under_replicated=''
  [ "${MISSING_PODS-}" != accepted ] && ((${#addresses[@]} > 1)) || return 1
  case $servers in
  *[,\ ]bookie[,\ ]*) ask_any bookie query_bookies parse_bookies && has_answers=yes ;;
  *[,\ ]zookeeper[,\ ]*) ask_any zookeeper query_members parse_members && has_answers=yes ;;
  *) ask_segment_stores && has_answers=yes ;;
  esac
  [ -n "$has_answers" ] || ! echo '    Only the readiness of the pods is checked, because their servers cannot be queried.' >&2
}

# Usage: can_spare POD ENSEMBLE_SIZE OUTDATED_PODS
can_spare() {
  local entry own=serving writable=0
  [ -n "$health" ] || not_yet 'Cannot query the servers' || return
  for entry in $health; do
    case $entry in
    "$1"=*) own=${entry#*=} ;;
    *=serving) writable=$((writable + 1)) ;;
    *=read-only) ;;
    *) [[ $entry == *=failing && $health == *" $1=failing"* && " $3 " == *" ${entry%=*} "* ]] ||
      not_yet "Pod ${entry%=*} is ready, but the state of its server is ${entry#*=}" || return ;;
    esac
  done
  [ "$own" != down ] || return 0
  [ -z "$has_under_replicated" ] || not_yet 'Some ledgers are under-replicated' || return
  [ "$own" != serving ] || ((writable >= $2 || writable >= ${#addresses[@]} - 1)) ||
    not_yet "A ledger needs $2 writable bookies, but only $writable would remain without $1"
}

# Usage: servers_serve STOPPED_POD SET:COUNT...
servers_serve() {
  local servers addresses health has_under_replicated
  read_servers "${@:2}" && ask_servers || return 0
  can_spare "$1" 0 ''
}

# Usage: stop_ready_pod OUTDATED_PODS IS_IN_ORDER KEEPS_CLAIMS ENSEMBLE_SIZE SET:COUNT... An empty size skips the queries.
stop_ready_pod() {
  local servers addresses health has_under_replicated first version rest pod order=$1 is_asked='' reason=''
  read_servers "${@:5}" || [ "${MISSING_PODS-}" = accepted ] || not_yet 'A pod is not ready' || return
  [ -n "$4" ] && ask_servers && is_asked=yes
  read -r first _ _ version rest <<<"$servers"
  ((${#addresses[@]} > 1)) || first=
  if "$2"; then order=${1%% *}; else order="$(awk -v uid="${rest##* }" '$3 == uid { print $1 }' <<<"$servers") $1"; fi
  for pod in $order; do
    if [ -z "$is_asked" ] || can_spare "$pod" "$4" "$1"; then
      waiting=
      stop_pod "$pod" "$(awk -v pod="$pod" '$1 == pod { print $3 }' <<<"$servers")" "$3" "$first" "$version"
      return
    fi
    reason=${reason:-$waiting}
  done
  not_yet "$reason. If this change is the fix, set the environment variable MISSING_PODS=accepted."
}

# Usage: replace_pods SET ascending|descending|restart KEEPS_CLAIMS ENSEMBLE_SIZE PEER:COUNT...
replace_pods() {
  local i n count next='' down='' broken='' new_down='' old=() outdated='' is_ordered=false is_in_order=false
  read_observed "statefulset/$1" || return
  read_pods "$1" "$desired"
  if [[ $2 == restart && ${restart%% *} != "$generation" ]]; then
    restart="$generation ${uids[*]:0:desired}"
    kube patch "statefulset/$1" --type=merge --field-manager=pravegagen -p '{"metadata":{"annotations":{"pravegagen.io/restart":"'"$restart"'"}}}' || return
    read_pods "$1" "$desired"
  fi
  [[ $policy == Parallel/* ]] || is_ordered=true
  [ "$2" != ascending ] || is_in_order=true
  for ((n = 0; n < desired; n++)); do
    if [ "$2" = ascending ]; then i=$n; else i=$((desired - 1 - n)); fi
    old[i]=false
    if [[ ${states[i]} == *ready && ($2 == restart && "$restart " == *" ${uids[i]} "* || $2 != restart && ${revisions[i]} != "$latest") ]]; then old[i]=true; fi
    if [ "$2" = ascending ] && ((i < next_ordinal)); then old[i]=false; fi
    if "${old[i]}"; then outdated+=${outdated:+ }$1-$i; fi
    if "$is_ordered" && [ "${states[i]}" != ready ]; then broken=; fi
    case ${old[i]}/${states[i]} in true/unready) broken=${broken:-$i} ;; false/unready) new_down=$i ;; esac
    [ "${states[i]}" = ready ] || down=${down:-$i}
    [ "${old[i]}/${states[i]}" = false/ready ] || next=${next:-$i}
  done
  if [[ $broken && ($2 == restart || $2 == descending && -z $new_down) ]]; then next=$broken; else broken=; fi
  if [ -z "$down" ] && ((min_ready > 0 && available < desired)); then not_yet 'A pod has not been ready for minReadySeconds yet' || return; fi
  [ -n "$next" ] || return 0
  "${old[next]}" || not_yet "Pod/$1-$next is not ready" || return
  if [ "${states[next]}" = ready ]; then
    [[ -z $down || $2/${MISSING_PODS-} == ascending/accepted ]] || not_yet "Pod/$1-$down is not ready" || return
    ! "$is_ordered" || ((running <= desired)) || not_yet 'A scale-down has not finished' || return
    count=$desired
    preconditions && stop_ready_pod "$outdated" "$is_in_order" "$3" "$4" "$1:$count" "${@:5}" || return
  else
    [[ $broken || $is_in_order == true || $is_ordered == false ]] || not_yet "Pod/$1-$down is not ready" || return
    stop_pod "$1-$next" "${uids[next]}" "$3" || return
  fi
  next_ordinal=$((next + 1))
  not_yet "Pod/$1-$next is not ready"
}

# A server-side apply cannot remove this default of the API server, and OnDelete does not permit it.
permit_on_delete() {
  read_fields '{.spec.updateStrategy.rollingUpdate.maxUnavailable}' "$1"
  [ -n "$fields" ] || return 0
  preconditions && kube patch "$1" --type=merge --field-manager=pravegagen -p '{"spec":{"updateStrategy":{"rollingUpdate":null}}}'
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
  if [[ $1 == statefulset/* ]] && ((count > $2)); then is_absent "pod/${1#*/}-$count" || return; fi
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
