# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # The three files share variables. scripts/lint also checks the assembled scripts.

# The functions that decide whether a pod can stop, and that replace pods. The rules of plan-functions.sh apply.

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
  watched_since='' logs=''
  read_fields '{.metadata.namespace}' "pod/$1"
  namespace=$fields
  [ -n "$namespace" ] || return 0
  if [ -n "${3-}" ]; then
    kube patch "pod/$3" --type=merge --field-manager=pravegagen -p '{"metadata":{"resourceVersion":"'"$4"'","annotations":{"pravegagen.io/stopping":"'"$2"'"}}}' >/dev/null || return
  fi
  delete_uid "pod/$1" "/api/v1/namespaces/$namespace/pods/$1" "$2" Background
}

# Usage: delete_broken_pods SET [ready]. With that word, the outdated pods that are ready stop too.
delete_broken_pods() {
  local i
  read_observed "statefulset/$1" || return
  for ((i = 0; i < desired; i++)); do
    ((i > 0)) || read_pods "$1" "$desired"
    [[ (${states[i]} == unready || ${states[i]} == "${2-unready}") && ${revisions[i]} != "$latest" ]] || continue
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
  read_fields '{range .items[*]}{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status} {.metadata.name} {.metadata.name}.{.spec.subdomain} {.metadata.uid} {.metadata.resourceVersion} /{.status.containerStatuses[?(@.name=="pravega-segmentstore")].restartCount} ,{.spec.containers[*].name}, {.metadata.annotations.pravegagen\.io/stopping}{"\n"}{end}' "${names[@]}" "${names[0]}"
  servers=$(sed -n 's/^True //p' <<<"$fields" | LC_ALL=C sort -u)
  while read -r _ one _; do [ -z "$one" ] || addresses+=("${one%.}"); done <<<"$servers"
  ((${#addresses[@]} == ${#names[@]}))
}

# Usage: ask KUBECTL_ARGUMENT... Sets $fields to the output. If the query can never work, it fails and sets $is_unavailable.
ask() {
  local denial='s/.*(\(Forbidden\)|Forbidden \(user=| is forbidden| denied the request).*/unsupported/p'
  if fields=$(set -o pipefail; { kube "$@" 2>&1 >&3 | sed -nE "$denial"; } 3>&1) && [ "$fields" != unsupported ]; then return; fi
  [[ $fields != unsupported* ]] || is_unavailable=yes
  return 1
}

# Usage: watch_logs LACKS_REPORT. It mirrors src/execution/pod_stop_logs.cc. A watch from an earlier step does not count.
watch_logs() {
  [ "${watched_step-}" = "${started:-0}" ] || watched_since='' watched_step=${started:-0}
  [[ -z $1 || $watched_since ]] || watched_since=$SECONDS
  [ -z "$watched_since" ] || ((SECONDS - watched_since >= 120)) ||
    not_yet 'The log of a segment store is incomplete, so the plan watches it for errors for two minutes'
}

# Usage: read_log POD SECONDS. It mirrors src/health/segment_store_log.cc, and ignores the same lines. It sets $fields to
# STATE,listed|unlisted,OFFLINE_CONTAINERS,FAILED_SNAPSHOTS. The two lists have +ID for a failure and -ID for its end.
read_log() {
  ask logs "$1" -c pravega-segmentstore --since="$2s" && fields=$(awk '
    function container(before, after, id) {
      id = match($0, before "[0-9]+" after) ? substr($0, RSTART, RLENGTH) : ""
      gsub(/[^0-9]/, "", id)
      return id }
    function listed(name, list) {
      list = match($0, name " = \\[[0-9, ]*") ? substr($0, RSTART, RLENGTH) : ""
      gsub(/[^0-9]/, " ", list)
      return split(list, ids, " ") }
    function changes(signs, id, list) { for (id in signs) if (id != "") list = list " " signs[id] id; return list }
    /Container Changes: |ZKSegmentContainerManager/ { has_report = 1; next_is_cause = "" }
    /Container Changes: / { split("", missing)
      for (i = listed("Desired"); i > 0; i--) missing[ids[i]]
      for (i = listed("Current"); i > 0; i--) delete missing[ids[i]] }
    !/ has been (un)?registered|Stopping Container |Starting container |DataLogDisabledException|\] Recovery (FAILED|completed)|\] Error while creating snapshot|\] Snapshot info saved/ { next }
    { ended = container("Container ", " has been unregistered")
      delete missing[container("Container ", " has been registered")]
      failures[container("Stopping Container ", "[.]")]--
      id = container("Starting container ", " failed") ended
      if (id != "" && ++failures[id] > 0) missing[id]
      id = container("DurableLog\\[", "] Recovery FAILED")
      if (/DataLogDisabledException/) { offline[id == "" ? next_is_cause : id] = "+"; id = "" }
      next_is_cause = id
      snapshots[container("SystemJournal\\[", "] Error while creating snapshot")] = "+"
      offline[container("RecoveryProcessor\\[", "] Recovery completed")] = offline[ended] = "-"
      snapshots[container("SystemJournal\\[", "] Snapshot info saved")] = snapshots[ended] = "-" }
    END { state = "serving"
      for (id in missing) state = "starting"
      for (id in failures) if (failures[id] > 1) state = "failing"
      print state "," (has_report ? "listed" : "unlisted") "," changes(offline) "," changes(snapshots) }' <<<"$fields")
}

# Prints the pod's name and the result of read_log. Only a log that shows a problem is read again, to see whether that problem is recent.
summarize_log() {
  local is_unavailable='' history
  if ! read_log "$1" 660; then echo "$1,${is_unavailable:+unavailable}" && return; fi
  history=$fields
  [[ $history == serving,* ]] || read_log "$1" 35 || fields=''
  echo "$1,${fields%%,*},${history#*,}"
}

# Usage: read_logs POD... It reads up to 12 logs in parallel. $logs keeps the summaries until the attempt of a step ends or stops a pod.
read_logs() {
  local pod count=0
  logs+=$'\n'$(for pod; do
    [[ $logs != *$'\n'"$pod,"* ]] || continue
    summarize_log "$pod" &
    ((++count % 12)) || wait
  done; wait)
}

# Usage: update_containers KNOWN_CONTAINERS CHANGES. Sets $containers to the updated list, whose separator is a comma and a space.
update_containers() {
  local change
  containers=", ${1:+$1, }"
  for change in $2; do
    if [[ $change == -* ]]; then containers=${containers/ ${change#-},/}; elif [[ $containers != *" ${change#+},"* ]]; then containers+="${change#+}, "; fi
  done
  containers=${containers#, } containers=${containers%, }
}

# Usage: snapshots_saved SET. It mirrors check_snapshots in src/execution/pod_stop_logs.cc, and keeps the results of read_pods.
snapshots_saved() {
  local i count deleted uids revisions states phases stuck pods=() state report changes process known containers record failure='' doubt='' lacks_report=''
  read_fields '{.spec.replicas},{.metadata.deletionTimestamp}' "statefulset/$1"
  IFS=, read -r count deleted <<<"$fields"
  [[ $count && -z $deleted ]] || return 0
  read_pods "$1" "$count"
  for ((i = 0; i < count; i++)); do [[ ${phases[i]} != Running || ${states[i]} == terminating || ${stuck[i]} == lost ]] || pods[i]=$1-$i; done
  read_logs ${pods[@]+"${pods[@]}"}
  for i in "${!pods[@]}"; do
    IFS=, read -r _ state report _ changes <<<"$(grep "^$1-$i," <<<"$logs")"
    process=${processes[i]} known=''
    [[ ${records[i]} != "$process":* || ${stuck[i]} ]] || known=${records[i]#*:}
    if [ -z "$report" ]; then
      [[ $state == unavailable || ${stuck[i]} ]] || doubt="Cannot read the log of $1-$i to check its snapshots"
    elif [ "$report" = listed ]; then
      [[ "${reported-} " == *" $process "* ]] || reported+=" $process"
    elif [ -z "${stuck[i]}" ]; then
      lacks_report=yes
      [[ ${states[i]} != ready || "${reported-} " == *" $process "* ]] ||
        doubt='A segment store has not listed its containers since its log was rotated, which takes up to 10 minutes at the level INFO'
    fi
    update_containers "$known" "$changes"
    [ -z "$containers" ] || failure="The snapshots of $1-$i fail, so its"
    [[ $containers != "$known" && -z ${stuck[i]} ]] || continue
    record=${containers:+\"$process:$containers\"}
    kube patch "pod/$1-$i" --type=merge --field-manager=pravegagen -p '{"metadata":{"annotations":{"pravegagen.io/failed-snapshots":'"${record:-null}"'}}}' >/dev/null || return
  done
  if [ -z "$failure$doubt" ]; then watch_logs "$lacks_report"; return; fi
  watch_logs "$lacks_report" || true
  not_yet "${failure:-$doubt. If snapshots fail,} segment containers might never start again. If you accept losing them, plan again with --accept PVG1925=StatefulSet/$1"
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

# Each line of $offline has a process, a colon and its offline containers.
ask_segment_stores() {
  local pod state report changes process containers
  read_logs "${addresses[@]%%.*}"
  for pod in "${addresses[@]%%.*}"; do
    IFS=, read -r _ state report changes _ <<<"$(grep "^$pod," <<<"$logs")"
    process=$(awk -v pod="$pod" '$1 == pod { print $3 $5 }' <<<"$servers")
    update_containers "$(sed -n "s|^$process:||p" <<<"${offline-}")" "$changes"
    offline=$(grep -v "^$process:" <<<"${offline-}"; echo "$process:$containers")
    [ "$state/$report" != serving/unlisted ] || state=hidden
    [ -z "$containers" ] || state=offline
    health+=" $pod=${state:-unknown}"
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
  [[ $health != *=hidden* ]] || notice='Only the readiness and the new errors of some pods are checked, because their logs do not list the segment containers.'
  [[ -z $is_unavailable && $health != *=unavailable* ]] || notice='Only the readiness of the pods is checked, because their servers cannot be queried.'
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
    *=read-only | *=hidden | *=unavailable) ;;
    *) [[ $entry == *=failing && $health == *" $1=failing"* && " $3 " == *" ${entry%=*} "* ]] ||
      missing_pod "Pod ${entry%=*} is ready, but the state of its server is ${entry#*=}" || return ;;
    esac
  done
  [ "$own" != down ] || return 0
  [ -z "$has_under_replicated" ] || missing_pod 'Some ledgers are under-replicated' || return
  [ "$own" != serving ] || ((writable >= $2 || writable >= ${#addresses[@]} - 1)) ||
    missing_pod "A ledger needs $2 writable bookies, but only $writable would remain without $1"
}

# Usage: watch_other_servers STOPPED_POD. A segment store whose state is hidden can have an offline container.
watch_other_servers() {
  local lacks_report=''
  [[ ${health/ $1=hidden/} != *=hidden* ]] || lacks_report=yes
  watch_logs "$lacks_report" || missing_pod "$waiting"
}

# Usage: servers_serve STOPPED_POD SET:COUNT...
servers_serve() {
  local servers addresses health has_under_replicated
  read_servers "${@:2}" && ask_servers || return 0
  can_spare "$1" 0 '' && watch_other_servers "$1"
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
      [ -z "$is_asked" ] || watch_other_servers "$pod" || {
        # The snapshots are watched in the same period.
        may_stop "$pod" || advice=''
        return 1
      }
      # A deletion that fails can still have been stored.
      stopped=$pod
      stop_pod "$pod" "$(awk -v pod="$pod" '$1 == pod { print $3 }' <<<"$servers")" "$first" "$version"
      return
    fi
    reason=${reason:-$waiting}
  done
  missing_pod "$reason"
}

# Usage: are_available READY_PODS. It requires read_workload. The status can be late, so this also measures minReadySeconds.
are_available() {
  if ((min_ready > 0 && available < $1)); then ((SECONDS - ${ready_since:=$SECONDS} > min_ready)); else ready_since=''; fi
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
    ready_since=''
    await_pod "$1" "$down" || return
  elif ! are_available "$ready_pods"; then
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
  next_ordinal=$((next + 1)) ready_since=''
  not_yet "Pod/$1-$next is not ready"
}
