#!/usr/bin/env bash
# Leaves the ensemble if this member may be part of a scale-down. Then stops the server, even if leaving failed.

__ZU_FUNCTION__

leave() {
    # Servers answer no one while they elect a leader. Who has left already may leave again.
    until zu remove "localhost:$CLIENT_PORT" "$id"; do
        [ "$SECONDS" -lt 35 ] || break
        sleep 1
    done
    # The volume may be used again: by this folder the start script would take the member for one that is still there. Half of the
    # folder would be worse, so it goes at once.
    mv /data/conf /data/conf-of-one-that-left && rm -r /data/conf-of-one-that-left
}

# shellcheck source=/dev/null
. /conf/env.sh
id=$(cat /data/myid)
last=$(sed -n 's/^server\.\([0-9]*\)=.*/\1/p' "$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)" | sort -n | tail -n 1)
if [ "$id" -gt 3 ] && [ "$id" = "$last" ]; then
    # A scale-down can stop this pod before the new size is stored. If the pod only restarts, the member joins again.
    echo "pre-stop: member $id is the last one"
    leave
else
    size=$(zu sync "localhost:$CLIENT_PORT" "/zookeeper-operator/$CLUSTER_NAME")
    case $size in
    '' | *[!0-9]*) size=$CLUSTER_SIZE ;;
    esac
    echo "pre-stop: member $id, ensemble of $size"
    [ "$id" -le "$size" ] || leave
fi
