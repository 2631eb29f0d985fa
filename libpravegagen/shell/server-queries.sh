# shellcheck shell=bash

# These functions run inside a server's pod, because NetworkPolicies close the ports to other clients. Each argument is the name of a pod,
# optionally followed by a dot and its headless Service. The format rules of plan-functions.sh apply.

# Prints the read-only bookies, the under-replicated ledgers and the writable bookies on one line each, and then each argument that accepts
# no connection. ZooKeeper lists the bookie of a lost node until its session expires, and clients can resolve a new pod's name too late.
query_bookies() {
  local path address
  for path in 'bookie/list_bookies?type=ro' autorecovery/list_under_replicated_ledger 'bookie/list_bookies?type=rw'; do
    exec 3<>"/dev/tcp/localhost/${BK_httpServerPort:-8080}" || exit
    printf 'GET /api/v1/%s HTTP/1.0\r\n\r\n' "$path" >&3
    timeout 4 sed '1,/^\r$/d' <&3 | tr -d '\n'
    echo
  done
  for address; do
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    [[ $address != *.* ]] || timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$address" "${BK_bookiePort:-3181}" 2>/dev/null || echo "$address" &
  done
  wait
}

# Prints POD=serving for each ZooKeeper member that votes in a quorum, and POD=down for the others.
query_members() {
  local address
  eval "$(cat /conf/env.sh)"
  [[ $DOMAIN && $CLIENT_PORT ]] || exit
  for address; do
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo srvr >&3 && cat <&3' "${address%%.*}.$DOMAIN" "$CLIENT_PORT" 2>/dev/null |
      if grep -qE '^Mode: (leader|follower|standalone)'; then echo "${address%%.*}=serving"; else echo "${address%%.*}=down"; fi &
  done
  wait
}
