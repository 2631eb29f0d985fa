# shellcheck shell=bash
node=__ZNODE__
ledgers=__LEDGERS__
zk() { output=$(timeout 600 zkCli.sh -server __SERVERS__ "$@" 2>&1); }
is_missing() { grep -qxF "Node does not exist: $1" <<<"$output"; }
for path in available available/readonly; do
    zk ls "$ledgers/$path"
    if is_missing "$ledgers/$path"; then continue; fi
    if ! list=$(grep -x '\[.*\]' <<<"$output"); then
        echo "$output"
        exit 1
    fi
    bookies=$(tr -d '[] ' <<<"$list" | tr ',' '\n' | grep -vx -e readonly -e '')
    if [ -n "$bookies" ]; then
        echo "The metadata was not deleted, because these bookies are still running: $bookies"
        exit 1
    fi
done
remove() {
    zk deleteall "$1"
    echo "$output"
    zk stat "$1"
    echo "$output"
    is_missing "$1"
}
[[ $ledgers == "$node"/* ]] || remove "$ledgers" || exit
remove "$node"
