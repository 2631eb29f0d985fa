#!/usr/bin/env bash
# shellcheck disable=SC2086 # The variables are lists of words.
java -XX:TieredStopAtLevel=1 -Xverify:none -Dzookeeper.log.dir="$ZOO_LOG_DIR" -Dzookeeper.root.logger="${ZOO_LOG4J_PROP:-INFO,CONSOLE}" \
    "-Xmx${ZK_CLIENT_HEAP:-256}m" ${CLIENT_JVMFLAGS-} ${JVMFLAGS-} -cp "$ZOOCFGDIR:$(cat /opt/classpath)" org.apache.zookeeper.ZooKeeperMain "$@"
