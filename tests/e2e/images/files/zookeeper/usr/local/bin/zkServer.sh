#!/usr/bin/env bash
# zkServer.sh --config DIRECTORY start-foreground
config=$2
# shellcheck disable=SC2086 # The variables are lists of words.
exec java -XX:TieredStopAtLevel=1 -Xverify:none -Dzookeeper.log.dir="$ZOO_LOG_DIR" -Dzookeeper.root.logger="${ZOO_LOG4J_PROP:-INFO,CONSOLE}" \
    -XX:+HeapDumpOnOutOfMemoryError -XX:OnOutOfMemoryError='kill -9 %p' "-Xmx${ZK_SERVER_HEAP:-1000}m" ${SERVER_JVMFLAGS-} ${JVMFLAGS-} \
    -Dcom.sun.management.jmxremote "-Dcom.sun.management.jmxremote.local.only=${JMXLOCALONLY:-false}" \
    -cp "$config:$(cat /opt/classpath)" org.apache.zookeeper.server.quorum.QuorumPeerMain "$config/zoo.cfg"
