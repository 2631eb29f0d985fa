#!/usr/bin/env bash
# Leaves the ensemble if this member may be part of a scale-down, and otherwise waits for a member that has just restarted. Then
# stops the server, even if leaving failed.

__ZU_FUNCTION__

leave() {
    # Retry, because the servers do not respond during a leader election. Removing a member twice is harmless.
    until zu remove "localhost:$CLIENT_PORT" "$id"; do
        [ "$SECONDS" -lt 35 ] || break
        sleep 1
    done
    # Delete the configuration, so that the start script joins the ensemble again if this volume is reused.
    # Rename the directory first, so that an interruption cannot leave part of it in place.
    mv /data/conf /data/conf-removed && rm -r /data/conf-removed
}

# A restarted member makes the clients resolve the members' names after 35 seconds (zookeeper-before-start.sh). That has no effect while
# any member lacks an address. A faster rollout would leave the clients with only outdated addresses, and their sessions would expire.
has_new_peer() {
    for host in $peers; do
        # An election resets the uptime too. An uptime of more than some hours has an exponent, and does not match.
        # shellcheck disable=SC2016 # The inner shell expands its arguments.
        milliseconds=$(timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo mntr >&3 && cat <&3' "$host" "$CLIENT_PORT" 2>/dev/null |
            sed -n 's/^zk_uptime[[:space:]]*\([0-9]*\)\(\.0\)*$/\1/p')
        if [ -n "$milliseconds" ] && [ "$milliseconds" -lt 35000 ]; then return 0; fi
    done
    return 1
}

# shellcheck source=/dev/null
. /conf/env.sh
id=$(cat /data/myid)
member_list=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)
last=$(sed -n 's/^server\.\([0-9]*\)=.*/\1/p' "$member_list" | sort -n | tail -n 1)
peers=$(sed -n "/^server\.$id=/d; s/^server\.[0-9]*=\([^:]*\):.*/\1/p" "$member_list")
if [ "$id" -gt 3 ] && [ "$id" = "$last" ]; then
    # A scale-down can stop this pod before the new size is stored. If the pod only restarts, the member joins again.
    echo "pre-stop: member $id has the highest ID, so it leaves the ensemble"
    leave
else
    size=$(zu sync "localhost:$CLIENT_PORT" "/zookeeper-operator/$CLUSTER_NAME")
    case $size in
    '' | *[!0-9]*) size=$CLUSTER_SIZE ;;
    esac
    echo "pre-stop: stopping member $id; the desired ensemble size is $size"
    if [ "$id" -le "$size" ]; then
        while [ "$SECONDS" -lt 30 ] && has_new_peer; do sleep 1; done
    else
        leave
    fi
fi
