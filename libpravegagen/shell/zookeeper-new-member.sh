# shellcheck shell=bash
# With an empty volume, the script of pravega/zookeeper makes the first member an ensemble of its own unless a lookup finds the others.
prepare_new_member() {
    local host id reply i quorum=$((CLUSTER_SIZE / 2 + 1))
    host=$(hostname -s)
    id=$((${host##*-} + 1))
    if grep -qsx "$id" /data/myid && [[ -f /data/conf/zoo.cfg && -f /data/zoo.cfg.dynamic ]]; then return; fi
    while true; do
        # shellcheck disable=SC2016 # The inner shell expands its arguments.
        reply=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo connected && echo srvr >&3 && cat <&3' "$CLIENT_HOST" "$CLIENT_PORT" 2>/dev/null) || true
        if [[ $reply == *'Mode: '* ]]; then
            # The image's script joins this ensemble or fails, even if its own lookup would fail. Before 0.2.13, it uses nslookup.
            # shellcheck disable=SC2317,SC2329 # That script calls them.
            getent() { :; } && nslookup() { :; }
            return
        fi
        if ((id == 1)) || [[ $reply && $id -le $quorum ]]; then break; fi
        echo "Waiting for the ensemble at $CLIENT_HOST"
        sleep 2
    done
    # With all members in its list, this member serves only in a quorum. A running ensemble replaces the list, which has no version.
    rm -rf /data/conf /data/zoo.cfg.dynamic*
    for ((i = 1; i <= CLUSTER_SIZE; i++)); do
        echo "server.$i=$CLUSTER_NAME-$((i - 1)).$DOMAIN:$QUORUM_PORT:$LEADER_PORT:participant;$CLIENT_PORT"
    done >/data/zoo.cfg.dynamic
    echo "$id" >/data/myid
    mkdir /data/conf
    cp /conf/zoo.cfg /data/conf
}
if [[ $0 == *zookeeperStart.sh ]]; then prepare_new_member; fi
