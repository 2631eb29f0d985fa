# shellcheck shell=bash

# These functions run inside a server's pod, because NetworkPolicies close the ports to other clients. Each argument is the name of a pod,
# optionally followed by a dot and its headless Service. The format rules of plan-functions.sh apply. A function prints only the word
# "unsupported" if the server lacks the interface for the query.

# Prints the read-only bookies, the under-replicated ledgers and the writable bookies on one line each, and then each argument that accepts
# no connection. ZooKeeper lists the bookie of a lost node until its session expires, and clients can resolve a new pod's name too late.
#
# The HTTP server handles one request at a time, including the probes. A list request waits for ZooKeeper indefinitely, even after its
# client has left. It is therefore sent only if the server is idle and most members confirm a quorum; otherwise the output is "no-quorum".
# One member is not enough, because it keeps its role for many seconds after the others have frozen. A single address can be a Service, so
# it is tried several times.
query_bookies() {
  local path address answer roles members
  fetch() {
    exec 3<>"/dev/tcp/localhost/${BK_httpServerPort:-8080}" || return
    printf 'GET /%s HTTP/1.0\r\n\r\n' "$1" >&3
    answer=$(timeout 4 sed '1,/^\r$/d' <&3 | tr -d '\n')
  }
  role_of() {
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    case $(timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo srvr >&3 && cat <&3' "${1%%:*}" "$(cut -d: -f2 <<<"$1:2181")" 2>/dev/null) in
    *'Mode: '[flos]*) echo voting ;;
    *'not currently serving'*) echo waiting ;;
    *) echo silent ;;
    esac
  }
  if [[ ${BK_httpServerTlsEnable-} == true || -z ${ZK_URL-} ]]; then echo unsupported && return; fi
  if ! fetch heartbeat; then
    [ "${BK_httpServerEnabled-}" != true ] || exit 1
    echo unsupported && return
  fi
  [ "$answer" = OK ] || { echo 'The HTTP server of the bookie is busy.' >&2 && exit 1; }
  IFS=',; ' read -ra members <<<"${ZK_URL%%/*}"
  if ((${#members[@]} > 1)); then
    roles=$(for address in "${members[@]}"; do role_of "$address" & done; wait)
    ((2 * $(grep -c voting <<<"$roles") > ${#members[@]})) && answer=quorum
  else
    roles=$(for _ in 1 2 3 4 5; do role_of "${members[0]}" & done; wait)
    [[ $roles == *voting* && $roles != *silent* ]] && answer=quorum
  fi
  if [ "$answer" != quorum ]; then
    # A ZooKeeper that requires TLS answers no command in plain text. The members that pravegagen renders accept both.
    if [[ $roles != *ing* && $(env) == *zookeeper.client.secure=true* && ${ZK_URL%%/*} != *-headless* ]]; then echo unsupported; else echo no-quorum; fi
    return
  fi
  for path in 'bookie/list_bookies?type=ro' autorecovery/list_under_replicated_ledger 'bookie/list_bookies?type=rw'; do
    fetch "api/v1/$path" && [ -n "$answer" ] || exit 1
    echo "$answer"
  done
  for address; do
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    [[ $address != *.* ]] || timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$address" "${BK_bookiePort:-3181}" 2>/dev/null || echo "$address" &
  done
  wait
}

# Prints POD=serving for each ZooKeeper member that votes in a quorum, and POD=down for the others. A leader also has POD=leader.
query_members() {
  local address
  eval "$(cat /conf/env.sh)"
  [[ $DOMAIN && $CLIENT_PORT ]] || { echo unsupported && return; }
  for address; do
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    case $(timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo srvr >&3 && cat <&3' "${address%%.*}.$DOMAIN" "$CLIENT_PORT" 2>/dev/null) in
    *'Mode: leader'* | *'Mode: standalone'*) echo "${address%%.*}=serving" && echo "${address%%.*}=leader" ;;
    *'Mode: follower'*) echo "${address%%.*}=serving" ;;
    *) echo "${address%%.*}=down" ;;
    esac &
  done
  wait
}
