# shellcheck shell=bash
# shellcheck disable=SC2154 # The BK_ variables come from the ConfigMap.
set -e
export JMXLOCALONLY=${JMXLOCALONLY:-true}
cluster=/${PRAVEGA_PATH:-pravega}/${PRAVEGA_CLUSTER_NAME:-pravega-cluster}/${BK_CLUSTER_NAME:-bookkeeper}
IFS=', ' read -ra journals <<<"${BK_journalDirectories:-/bk/journal}"
IFS=', ' read -ra ledgers <<<"${BK_ledgerDirectories:-/bk/ledgers}"
# A tool can update the ConfigMap although the API server rejects the StatefulSet with the new volume.
while [[ $BK_allowStorageExpansion != true && -f ${ledgers[0]}/current/VERSION && ! -d ${ledgers[-1]} ]]; do
    echo "Ignoring the ledger directory ${ledgers[-1]}, which has no volume. To add it, run pravegagen apply."
    unset 'ledgers[${#ledgers[@]}-1]'
    BK_ledgerDirectories=${BK_ledgerDirectories%,*}
done
zookeeper() {
    local option options=(-XX:TieredStopAtLevel=1)
    for option in $OPTS $BOOKIE_MEM_OPTS $BOOKIE_GC_OPTS $BOOKIE_EXTRA_OPTS; do
        [[ $option != -D* && $option != @* ]] || options+=("$option")
    done
    java -cp '/opt/bookkeeper/lib/*' "${options[@]}" org.apache.zookeeper.ZooKeeperMain -server "${ZK_URL//;/,}" "$@"
}
__AWAIT_ZOOKEEPER__
# BookKeeper requires each of these intervals to exceed the previous one, which another ConfigMap can have raised.
if [[ $BK_gcWaitTime =~ ^[1-9][0-9]*$ && $BK_minorCompactionInterval =~ ^(0|-?[1-9][0-9]*)$ ]]; then
    longest=$((BK_gcWaitTime / 1000))
    if ((BK_minorCompactionInterval == 15 && longest >= 15)); then BK_minorCompactionInterval=$((longest + 1)); fi
    if ((BK_minorCompactionInterval > longest)); then longest=$BK_minorCompactionInterval; fi
    if [[ $BK_majorCompactionInterval == 300 ]] && ((longest >= 300)); then BK_majorCompactionInterval=$((longest + 300)); fi
fi
# A bookie cannot start on a full journal volume. It never replays the journal files that precede its last checkpoint.
for i in "${!journals[@]}"; do
    journal=${journals[i]}/current mark=lastMark.$i
    ((${#journals[@]} > 1)) || mark=lastMark
    # Each ledger directory stores the checkpoint as an 8-byte file ID and an 8-byte offset. The oldest one counts.
    checkpoint=$(for directory in "${ledgers[@]}"; do od -An -tx1 "$directory/current/$mark" 2>/dev/null | tr -d ' '; done |
        grep -Ex '[0-9a-f]{32}' | LC_ALL=C sort | sed -n '1s/^0*\(.*\).\{16\}$/\1/p')
    [[ $checkpoint && -f $journal/$checkpoint.txn ]] || continue
    for file in "$journal"/*.txn; do
        [[ $file =~ /([0-9a-f]{1,15})\.txn$ ]] || continue
        if ((16#${BASH_REMATCH[1]} < 16#$checkpoint && $(stat -fc '%a * 5 < %b' "$journal"))); then rm -v "$file"; fi
    done
done
instance=$(sed -n 's/^instanceId: "\(.*\)"$/\1/p' "${journals[0]}/current/VERSION" 2>/dev/null) || true
while [[ $instance ]]; do
    await_zookeeper
    answer=$(zookeeper get "$cluster/ledgers/INSTANCEID" 2>&1) || true
    if [[ $answer != *"$instance"* ]] && grep -Eq 'Node does not exist|^[0-9a-f-]{36}$' <<<"$answer"; then
        echo "The volumes of this bookie belong to BookKeeper instance $instance, but ZooKeeper at $ZK_URL does not have that instance" \
            "in $cluster. Correct the address, or restore ZooKeeper's volumes. Keep the bookies' volumes: they contain acknowledged data." |
            tee /dev/termination-log || true
        exit 78
    fi
    [[ $answer == *"ConnectionLoss for"* ]] || break
    echo "Waiting for ZooKeeper at $ZK_URL"
    sleep 2
done
