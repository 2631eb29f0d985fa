# shellcheck shell=bash
# shellcheck disable=SC2154 # bookie-ledgers.sh sets the variables.
__LEDGERS__
require_other_bookies() {
    others=$(cut -d' ' -f1 /tmp/writable | grep -cvE "$own") || true
    ((others >= ${ensemble_size:-0})) || fail "Cannot copy the ledgers of $pod: a ledger needs $ensemble_size writable bookies, but only $others would remain." \
        "The bookie stays writable. Run 'pravegagen status' to see which bookies are read-only or down."
}
if [ -n "$writable" ]; then
    find_ledgers
    require_other_bookies
fi
# The cluster can need this bookie for writes, so a failed drain does not leave it read-only.
undo() {
    [ "$(set_read_only false)" != 200 ] || echo "$pod accepts writes again"
}
trap '(($? != 1)) || [ -z "$current" ] || undo' EXIT
writable_rounds=0
for ((round = 0; ; round++)); do
    if [ -n "$writable" ]; then
        writable_rounds=$((writable_rounds + 1))
        require_other_bookies
    fi
    if [ -n "$writable" ] && [ "$(set_read_only true)" = 200 ]; then
        echo "Bookie $writable is now read-only"
        # Writers move their open ledgers to other bookies when a write is rejected. The copy would otherwise close those ledgers.
        sleep 5
        find_bookies
    fi
    find_ledgers
    [ -n "$listed" ] || break
    if [ -n "$writable" ] && ((round >= 5)); then
        if [ -z "$endangered" ] && ! grep -qxFf <(echo "$before") <<<"$ledgers"; then
            echo "$pod cannot become read-only, so it keeps receiving new ledgers. The newest ones are copied after it has stopped."
            exit 0
        fi
    fi
    ((writable_rounds <= 30)) || fail "$(cat /tmp/errors)" "Ledgers still list $pod after $round attempts, so it keeps running."
    recover
done
echo "No ledger lists $pod"
