# shellcheck shell=bash
# shellcheck disable=SC2016 # The inner shell expands its own arguments.
serves() { timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo srvr >&3 && cat <&3' "$1" "$CLIENT_PORT" | grep -q '^Mode: '; }
may_restart() {
    own=$(($(cat /data/myid) - 1))
    [ $(($1 % CLUSTER_SIZE)) -eq "$own" ] || return
    serves localhost || return 0
    for ((i = 0; i < CLUSTER_SIZE; i++)); do
        [ "$i" -eq "$own" ] || serves "$CLUSTER_NAME-$i.$DOMAIN" || return
    done
}
