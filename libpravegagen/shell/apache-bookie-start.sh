# shellcheck shell=bash
# shellcheck disable=SC2154 # The ConfigMap and bookie-before-start.sh set the variables.
bookkeeper=/opt/bookkeeper/bin/bookkeeper
# A bookie keeps the ID in its cookie. With empty volumes it gets a new ID, so that clients do not expect the previous data from it.
IFS=, read -ra directories <<<"$BK_indexDirectories,$BK_ledgerDirectories,$BK_journalDirectories"
cookie=${directories[-1]}/current/VERSION
id=$(sed -n 's/^bookieHost: "\(.*\)"$/\1/p' "$cookie" 2>/dev/null) || true
# In 4.14, DbLedgerStorage always keeps its index in the ledger directories. Later versions need one index directory per ledger directory.
if [[ $BK_ledgerStorageClass == *.DbLedgerStorage ]] && ! grep -qs "^indexDirs: .*$BK_indexDirectories\"" "$cookie"; then
    BK_indexDirectories=$BK_ledgerDirectories
fi
export BK_bookieId=${id:-${HOSTNAME%%.*}-$RANDOM}
export BK_metadataServiceUri=zk://${ZK_URL//,/;}$cluster/ledgers
for name in ${!BK_@}; do
    option=${name#BK_}
    [[ $option != [a-z]* ]] || echo "$option=${!name}"
done >"$BOOKIE_CONF"
# ZooKeeper may still be starting. The first bookie of a new cluster creates the shared metadata.
until [[ $instance && $answer == *"$instance"* ]] || { await_zookeeper && "$bookkeeper" shell whatisinstanceid; }; do
    if [ -z "$id" ]; then
        path=
        for node in ${cluster//\// }; do
            path+=/$node
            zookeeper create "$path" || true
        done
        "$bookkeeper" shell initnewcluster || true
    fi
    sleep 1
done
# A cookie of BookKeeper 4.14 does not list the index directory, so later versions would look for the index in the ledger directories.
if [[ $id && $BK_indexDirectories != "$BK_ledgerDirectories" ]] && ! grep -q '^indexDirs:' "$cookie"; then
    text=$(cat "$cookie" && printf 'indexDirs: "1\\t%s"' "$BK_indexDirectories")
    zookeeper set "$cluster/ledgers/cookies/$id" "$text"
    for directory in "${directories[@]}"; do
        [ -f "$directory/current/VERSION" ] || continue
        echo "$text" >"$directory/current/VERSION.new"
        mv "$directory/current/VERSION.new" "$directory/current/VERSION"
    done
fi
exec "$bookkeeper" bookie
