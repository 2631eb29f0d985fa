# shellcheck shell=bash
# shellcheck disable=SC2154 # bookie-ledgers.sh sets the variables.
__LEDGERS__
writable_rounds=0
for ((round = 0; ; round++)); do
    [ -z "$writable" ] || writable_rounds=$((writable_rounds + 1))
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
