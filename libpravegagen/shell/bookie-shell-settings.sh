# shellcheck shell=bash
export BK_zkServers=${ZK_URL//;/,}
export BK_zkLedgersRootPath=/${PRAVEGA_PATH:-pravega}/${PRAVEGA_CLUSTER_NAME:-pravega-cluster}/${BK_CLUSTER_NAME:-bookkeeper}/ledgers
export BK_metadataServiceUri=zk://${ZK_URL//,/;}$BK_zkLedgersRootPath
# By default, the shell of apache/bookkeeper also logs to a file. That file could fill the log volume during a long copy.
export BOOKIE_EXTRA_OPTS="${BOOKIE_EXTRA_OPTS-} -Dbookkeeper.shell.root.appender=CONSOLE -Dbookkeeper.shell.root.level=ERROR -Dbookkeeper.shell.log.dir=/tmp"
export BOOKIE_CONF=/tmp/shell.conf
for name in ${!BK_@}; do
    [[ $name != BK_[a-z]* ]] || echo "${name#BK_}=${!name}"
done >"$BOOKIE_CONF"
