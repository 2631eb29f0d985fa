#!/usr/bin/env bash
set -e
# shellcheck source=/dev/null
. /conf/env.sh
host=$(hostname -s)
id=$((${host##*-} + 1))
members=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg 2>/dev/null) || true
if ! grep -qsx "$id" /data/myid || ! grep -qs "^server\.$id=" "$members"; then
    # The volume is new, or its member has left the ensemble. Write a member list without a version, so that a running ensemble replaces it.
    # The list includes all members. Otherwise, a member that lost its volume would start a separate, empty ensemble.
    rm -rf /data/conf /data/zoo.cfg.dynamic*
    mkdir /data/conf
    members=/data/zoo.cfg.dynamic
    for ((i = 1; i <= CLUSTER_SIZE || i <= id; i++)); do
        echo "server.$i=$CLUSTER_NAME-$((i - 1)).$DOMAIN:$QUORUM_PORT:$LEADER_PORT:participant;$CLIENT_PORT"
    done >"$members"
    echo "$id" >/data/myid
fi
{
    head -n -1 /conf/zoo.cfg
    echo "dynamicConfigFile=$members"
} >/data/conf/new.cfg
mv /data/conf/new.cfg /data/conf/zoo.cfg
cp /conf/log*.* /conf/ready.sh /data/conf
# A recreated pod has a new IP address. By default, Java caches DNS answers for 30 seconds and failed lookups for 10 seconds.
printf 'networkaddress.cache.%s\n' ttl=5 negative.ttl=0 >/data/conf/java.security
export SERVER_JVMFLAGS="-Djava.security.properties=/data/conf/java.security $SERVER_JVMFLAGS"
exec zkServer.sh --config /data/conf start-foreground
