# shellcheck shell=bash disable=SC2154 # zookeeper-cli.sh precedes this script.
node=__ZNODE__
ledgers=__LEDGERS__
is_missing() { grep -qxF "Node does not exist: $1" <<<"$output"; }
refuse() {
    echo "The metadata was not deleted, because $1"
    exit 1
}
# The teardown has deleted the ConfigMap that is mounted here. A restore of a backup can start this Job again much later.
require_teardown() {
    [ -z "$(ls /etc/pravega-witness 2>/dev/null)" ] || refuse "the cluster has been applied again since this teardown began"
}
require_teardown
trees=("$node")
[[ $ledgers == "$node"/* ]] || trees=("$ledgers" "$node")
for tree in "${trees[@]}"; do
    zk ls -R "$tree"
    status=$?
    if is_missing "$tree"; then continue; fi
    if ((status != 0)) || ! grep -qxF "$tree" <<<"$output"; then refuse "$tree cannot be listed: $(tail -n 20 <<<"$output")"; fi
    if [[ $tree != "$node" && $output == *$'\n'"$tree"/* ]] && ! grep -qxF -e "$tree/INSTANCEID" -e "$tree/LAYOUT" <<<"$output"; then
        refuse "$tree is not the ledger root of a BookKeeper cluster"
    fi
    # Bookies register below their ledger root, which can be anywhere in the tree.
    bookies=$(awk -v own="$ledgers" '/^\// { paths[$0] } END {
        for (path in paths) {
            root = path
            if (!sub(/\/available\/(readonly\/)?[^\/]+$/, "", root) || path == root "/available/readonly") continue
            if (root == own || (root "/INSTANCEID") in paths || (root "/LAYOUT") in paths) print path
        } }' <<<"$output") || refuse "the bookies cannot be listed"
    [ -z "$bookies" ] || refuse "these bookies are still running: $bookies"
done
for tree in "${trees[@]}"; do
    require_teardown
    zk deleteall "$tree"
    echo "$output"
    zk stat "$tree"
    echo "$output"
    is_missing "$tree" || exit
done
