# shellcheck shell=bash disable=SC2034 source=/dev/null
# Shared by the scripts of pravega/zookeeper: this member's ID and address, and the connection to the ensemble.
. /conf/env.sh
host=$(hostname -s)
id=$((${host##*-} + 1))
dynamic=/data/zoo.cfg.dynamic
static=/data/conf/zoo.cfg

member() { echo "$host.$DOMAIN:$QUORUM_PORT:$LEADER_PORT:$1;$CLIENT_PORT"; }

ensemble() {
    if getent hosts "$CLIENT_HOST" >/dev/null; then echo "$CLIENT_HOST:$CLIENT_PORT"; else echo "localhost:$CLIENT_PORT"; fi
}

zu() { java -XX:TieredStopAtLevel=1 -Xverify:none -Dlog4j.configuration=file:/conf/log4j-quiet.properties -jar /opt/libs/zu.jar "$@"; }
