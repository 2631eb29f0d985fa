# shellcheck shell=bash
export BK_zkServers=${ZK_URL//;/,}
export BK_zkLedgersRootPath=/${PRAVEGA_PATH:-pravega}/${PRAVEGA_CLUSTER_NAME:-pravega-cluster}/${BK_CLUSTER_NAME:-bookkeeper}/ledgers
export BK_metadataServiceUri=zk://${ZK_URL//,/;}$BK_zkLedgersRootPath
export BOOKIE_CONF=/tmp/shell.conf
for name in ${!BK_@}; do
    [[ $name != BK_[a-z]* ]] || echo "${name#BK_}=${!name}"
done >"$BOOKIE_CONF"
