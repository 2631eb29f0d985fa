#!/usr/bin/env bash
# Leaves the ensemble if this member may be part of a scale-down. Then stops the server, even if leaving failed.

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

# shellcheck source=/dev/null
. /conf/env.sh
id=$(cat /data/myid)
last=$(sed -n 's/^server\.\([0-9]*\)=.*/\1/p' "$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)" | sort -n | tail -n 1)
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
    [ "$id" -le "$size" ] || leave
fi
