#!/bin/sh
# shellcheck shell=dash
# Starts a controller or a segment store. It reads the same environment variables as the entry point of pravega/pravega.
set -e
# shellcheck source=external_address.sh
. /opt/pravega/scripts/external_address.sh

property() { if [ -n "$2" ]; then export JAVA_OPTS="$JAVA_OPTS -D$1=$2"; fi; }

influx() {
    local directory="$INFLUX_DB_SECRET_MOUNT_PATH"
    if [ -f "$directory/username" ] && [ -f "$directory/password" ]; then
        property metrics.influxDB.connect.credentials.username "$(cat "$directory/username")"
        property metrics.influxDB.connect.credentials.pwd "$(cat "$directory/password")"
    fi
}

storage() {
    property pravegaservice.storage.impl.name "$TIER2_STORAGE"
    case $TIER2_STORAGE in
    FILESYSTEM)
        if [ "$MOUNT_IN_CONTAINER" = true ]; then
            echo "This image cannot mount NFS. Remove MOUNT_IN_CONTAINER, and use a PersistentVolumeClaim." >&2
            exit 1
        fi
        property filesystem.root "$NFS_MOUNT"
        ;;
    HDFS)
        property hdfs.connect.uri "$HDFS_URL"
        property hdfs.root "$HDFS_ROOT"
        property hdfs.replication.factor "$HDFS_REPLICATION"
        ;;
    EXTENDEDS3)
        local credentials="%26identity=$EXTENDEDS3_ACCESS_KEY_ID%26secretKey=$EXTENDEDS3_SECRET_KEY"
        case $EXTENDEDS3_CONFIGURI in *identity*) credentials= ;; esac
        property extendeds3.connect.config.uri "$EXTENDEDS3_CONFIGURI$credentials"
        property extendeds3.bucket "$EXTENDEDS3_BUCKET"
        property extendeds3.prefix "${EXTENDEDS3_PREFIX:-/}"
        # Only root can change Java's trust store.
        find -L /etc/secret-volume/ca-bundle -maxdepth 1 -type f \
            -exec keytool -importcert -noprompt -cacerts -storepass changeit -alias {} -file {} \; 2>/dev/null || true
        ;;
    esac
}

controller() {
    property controller.metrics.prefix "$(hostname)"
    property controller.zk.connect.uri "$ZK_URL"
    property controller.server.store.host.type Zookeeper
    influx
    exec /opt/pravega/bin/start io.pravega.controller.server.Main -Xms128m "$PRAVEGA_CONTROLLER_OPTS" \
        -Dconfig.file=/opt/pravega/conf/controller.config.properties
}

segmentstore() {
    external_address
    storage
    property pravegaservice.service.published.host.nameOrIp "$PUBLISHED_ADDRESS"
    property pravegaservice.service.listener.host.nameOrIp "${PUBLISHED_ADDRESS:+0.0.0.0}"
    property pravegaservice.service.published.port "$PUBLISHED_PORT"
    property metrics.prefix "$(hostname)"
    property pravegaservice.zk.connect.uri "$ZK_URL"
    property autoScale.controller.connect.uri "$CONTROLLER_URL"
    property bookkeeper.zk.connect.uri "${BK_ZK_URL:-$ZK_URL}"
    property pravegaservice.storageThreadPool.size "$STORAGE_THREAD_POOL_SIZE"
    influx
    exec /opt/pravega/bin/start io.pravega.segmentstore.server.host.ServiceStarter -Xms512m "$PRAVEGA_SEGMENTSTORE_OPTS" \
        -Dpravega.configurationFile=/opt/pravega/conf/config.properties
}

if [ -n "$WAIT_FOR" ]; then /opt/pravega/scripts/wait_for; fi
case $1 in
controller | segmentstore) "$1" ;;
*) echo "The argument must be controller or segmentstore, not '$1'." >&2; exit 1 ;;
esac
