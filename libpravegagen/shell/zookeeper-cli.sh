# shellcheck shell=bash
# Runs a command of zkCli.sh, and stores what it prints in $output. The CLI gives up after one failed connection, but a network plugin can
# need several seconds to add a new pod to a NetworkPolicy.
zk() {
    local status attempt
    for attempt in 1 2 3 4 5 6; do
        ((attempt == 1)) || sleep 3
        output=$(timeout 600 zkCli.sh -server __SERVERS__ "$@" 2>&1)
        status=$?
        grep -q '^KeeperErrorCode = ConnectionLoss' <<<"$output" || break
    done
    return "$status"
}
