# shellcheck shell=bash
size=__SIZE__
configured=$(sed -n 's/^CLUSTER_SIZE=//p' <<<"${ENV_SH-}")
if ((configured > size && (size < 3 || size * 2 <= configured))); then
    echo "the ConfigMap still has $configured members, and a scale-down to $size is unsafe; restore the replica count"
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
