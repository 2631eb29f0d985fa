# shellcheck shell=bash
size=__SIZE__
configured=$(sed -n 's/^CLUSTER_SIZE=//p' <<<"${ENV_SH-}")
# A scale-down updates the ConfigMap first. A smaller size would otherwise remove members that the ensemble still needs.
if ((configured > size)); then
    echo "the ConfigMap has $configured members instead of $size: either a later input has replaced this Job, or the scale-down was rejected"
    exit 1
fi
if ! getent hosts __HEADLESS_SERVICE__; then
    getent hosts kubernetes.default.svc || { echo 'DNS lookups are failing'; exit 1; }
    echo 'the ensemble is not running yet, so there is no size to update'
    exit 0
fi
until timeout 10 bash -c __SEND_SRVR__ | grep -q '^Mode: '; do
    echo 'waiting for the ensemble to have a quorum'
    sleep 5
done
zk() { timeout 60 zkCli.sh -server __SERVER__ "$@"; }
zk create /zookeeper-operator ''
zk create __ZNODE__ __DATA__
zk set __ZNODE__ __DATA__
zk get __ZNODE__ | grep -qx __DATA__ || exit 1
for _ in 1 2 3 4 5 6; do
    members=$(zk config | sed -n 's/^server\.\([0-9]*\)=\([^:]*\):.*;\(.*:\)\{0,1\}\([0-9]*\)$/\1 \2 \4/p')
    surplus=$(awk -v size="$size" '$1 > size' <<<"$members")
    [ -z "$members" ] || [ -n "$surplus" ] || exit 0
    unreachable=
    while read -r id host port; do
        [ -z "$id" ] || timeout 5 bash -c "exec 3<>/dev/tcp/$host/$port" || unreachable+=${unreachable:+,}$id
    done <<<"$surplus"
    [ -z "$unreachable" ] || zk reconfig -remove "$unreachable"
    sleep 5
done
[ -n "$members" ] && [ -z "$unreachable" ]
