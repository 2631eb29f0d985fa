#!/bin/sh
# shellcheck shell=dash
# Imitates the entry point of pravega/pravega (see README.md), except that it does not mount NFS in the container.
set -e

property() { if [ -n "$2" ]; then export JAVA_OPTS="$JAVA_OPTS -D$1=$2"; fi; }

influx() {
    local folder="$INFLUX_DB_SECRET_MOUNT_PATH"
    if [ -f "$folder/username" ] && [ -f "$folder/password" ]; then
        property metrics.influxDB.connect.credentials.username "$(cat "$folder/username")"
        property metrics.influxDB.connect.credentials.pwd "$(cat "$folder/password")"
    fi
}

storage() {
    property pravegaservice.storage.impl.name "$TIER2_STORAGE"
    case $TIER2_STORAGE in
    FILESYSTEM) property filesystem.root "$NFS_MOUNT" ;;
    HDFS)
        property hdfs.connect.uri "$HDFS_URL"
        property hdfs.root "$HDFS_ROOT"
        property hdfs.replication.factor "$HDFS_REPLICATION"
        ;;
    EXTENDEDS3)
        property extendeds3.connect.config.uri \
            "$EXTENDEDS3_CONFIGURI%26identity=$EXTENDEDS3_ACCESS_KEY_ID%26secretKey=$EXTENDEDS3_SECRET_KEY"
        property extendeds3.bucket "$EXTENDEDS3_BUCKET"
        property extendeds3.prefix "${EXTENDEDS3_PREFIX:-/}"
        ;;
    esac
}

controller() {
    property controller.metrics.prefix "$(hostname)"
    property controller.zk.connect.uri "$ZK_URL"
    property controller.server.store.host.type Zookeeper
    influx
    echo "JAVA_OPTS=$JAVA_OPTS"
    exec /opt/pravega/bin/start io.pravega.controller.server.Main -Xms128m "$PRAVEGA_CONTROLLER_OPTS" \
        -Dconfig.file=/opt/pravega/conf/controller.config.properties
}

# Queries the API server. As in the real image, a failed request gives an empty result.
query() { # PATH FILTER
    local account=/var/run/secrets/kubernetes.io/serviceaccount
    curl -s --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" "https://kubernetes.default.svc/api/v1/$1" |
        jq -r "$2 // \"\"" || true
}

external_address() {
    if [ -z "$K8_EXTERNAL_ACCESS" ] || [ ! -d /var/run/secrets/kubernetes.io ]; then return; fi
    local service="namespaces/$POD_NAMESPACE/services/$POD_NAME" node
    [ "$(query "$service" .kind)" = Service ] || { echo "there is no external Service"; exit 1; }
    PUBLISHED_ADDRESS=$(query "$service" '.metadata.annotations["external-dns.alpha.kubernetes.io/hostname"]')
    PUBLISHED_ADDRESS=${PUBLISHED_ADDRESS%.}
    PUBLISHED_PORT=
    case $(query "$service" .spec.type) in
    LoadBalancer)
        while [ -z "$PUBLISHED_ADDRESS" ] || [ -z "$PUBLISHED_PORT" ]; do
            if [ -z "$PUBLISHED_ADDRESS" ]; then
                echo "waiting for the load balancer"
                sleep 10
                PUBLISHED_ADDRESS=$(query "$service" '.status.loadBalancer.ingress[0] | .ip // .hostname')
            fi
            PUBLISHED_PORT=$(query "$service" '.spec.ports[0].port')
        done
        ;;
    NodePort)
        node=$(query "namespaces/$POD_NAMESPACE/pods/$POD_NAME" .spec.nodeName)
        while [ -z "$PUBLISHED_ADDRESS" ] || [ -z "$PUBLISHED_PORT" ]; do
            # As in the real image, this loop never ends if there is an address but no port.
            if [ -z "$PUBLISHED_ADDRESS" ]; then
                echo "waiting for the node's external address"
                sleep 10
                PUBLISHED_ADDRESS=$(query "nodes/$node" '.status.addresses[] | select(.type == "ExternalIP") | .address')
                PUBLISHED_PORT=$(query "$service" '.spec.ports[0].nodePort')
            fi
        done
        ;;
    *) echo "unexpected type of Service"; exit 1 ;;
    esac
    echo "published: $PUBLISHED_ADDRESS:$PUBLISHED_PORT"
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
    echo "JAVA_OPTS=$JAVA_OPTS"
    exec /opt/pravega/bin/start io.pravega.segmentstore.server.host.ServiceStarter -Xms512m "$PRAVEGA_SEGMENTSTORE_OPTS" \
        -Dpravega.configurationFile=/opt/pravega/conf/config.properties
}

if [ -n "$WAIT_FOR" ]; then /opt/pravega/scripts/wait_for; fi
case $1 in
controller | segmentstore) "$1" ;;
*) echo "unknown component: $1"; exit 1 ;;
esac
