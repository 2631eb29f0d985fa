# shellcheck shell=bash
# Polls without Java, which would take CPU from a ZooKeeper server that is starting on the same node. Stops polling after one minute.
await_zookeeper() {
    local server reply end=$((SECONDS + 60))
    while ((SECONDS < end)); do
        for server in ${ZK_URL//[,;]/ }; do
            # shellcheck disable=SC2016 # The inner shell expands $0.
            reply=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/${0/://}" && echo srvr >&3 && { cat <&3 || true; }' "$server" 2>/dev/null) || continue
            [[ $reply == *"not currently serving"* ]] || return 0
        done
        echo "Waiting for ZooKeeper at $ZK_URL"
        sleep 2
    done
}
