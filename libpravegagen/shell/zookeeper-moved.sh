# shellcheck shell=bash
if [[ $0 == *zookeeperStart.sh ]]; then
    # Update the stored member addresses, because the namespace or the cluster domain may have changed.
    for file in /data/zoo.cfg.dynamic* /data/conf/zoo.cfg.dynamic*; do
        [[ ! -f $file ]] || sed -i "s/=\($CLUSTER_NAME-[0-9]*\)\.[^:]*:/=\1.$DOMAIN:/" "$file"
    done
fi
