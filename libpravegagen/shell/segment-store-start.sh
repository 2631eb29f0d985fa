# shellcheck shell=sh
set -e
# A segment container creates its znode before its first file. Files without the znode therefore belong to another cluster.
check_storage() (
    metadata=/segmentstore/containers password=/dev/null cluster=pravega-cluster root='' server=''
    # shellcheck disable=SC2086 # The image's start script splits and evaluates the options in the same way.
    eval set -- '$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS' $JAVA_OPTS ${NFS_MOUNT:+-Dfilesystem.root=$NFS_MOUNT} \
        '-Dpravegaservice.zk.connect.uri=$ZK_URL' $PRAVEGA_SEGMENTSTORE_OPTS
    for option; do
        shift
        value=${option#*=}
        case ${option#-Dpravegaservice.} in
        -Dfilesystem.root=*) root=$value ;;
        -Dbookkeeper.zk.metadata.path=* | -Dbookkeeper.zkMetadataPath=*) metadata=${value%/} ;;
        -Dzookeeper.* | -Djava* | -Djdk.* | -Dlogback.*) set -- "$@" "$option" ;;
        dataLog*=INMEMORY) return 0 ;;
        clusterName=*) cluster=$value ;;
        zk.connect.uri=* | zkURL=*) server=$value ;;
        zk.connect.security.enable=[TtYy1]* | secureZK=[TtYy1]*)
            set -- "$@" -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty ;;
        zk.*.trustStore.location=* | zkTrustStore=*) set -- "$@" "-Dzookeeper.ssl.trustStore.location=$value" ;;
        zk.*.trustStore.pwd.location=?* | zkTrustStorePasswordPath=?*) password=$value ;;
        esac
    done
    [ -n "$(find "$root/_system/containers" -type f 2>/dev/null | head -n 1)" ] || return 0
    until answer=$(sed 's/^\s*//; s/\s*$//; s/[\\"]/\\&/g; s/..*/"-Dzookeeper.ssl.trustStore.password=&"/' "$password" |
        java @/dev/stdin -XX:TieredStopAtLevel=1 -cp '/opt/pravega/lib/*' "$@" org.apache.zookeeper.ZooKeeperMain \
            -server "$server" stat "/pravega/$cluster$metadata" 2>&1); do
        case $answer in *'Node does not exist'*)
            echo "Long-term storage in $root contains Pravega data, but ZooKeeper at $server has no segment containers for cluster $cluster." \
                "For a new cluster, use empty storage. For an existing cluster, correct the address or restore ZooKeeper's volumes." |
                tee /dev/termination-log || true
            return 78 ;;
        esac
        echo "Waiting for ZooKeeper at $server: $(echo "$answer" | grep -E 'Error|Exception' | tail -n 1)"
        sleep 2
    done
)
check_storage
exec /opt/pravega/scripts/entrypoint.sh "$@"
