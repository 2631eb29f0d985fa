# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # bookie-ledgers.sh sets and uses the variables.
__LEDGERS__
for ((end = SECONDS + 120; $(wc -w <<<"$current") != __RUNNING__; )); do
    ((SECONDS < end)) || fail "Expected __RUNNING__ running bookie(s) for $pod, but found: ${current:-none}"
    sleep 3
    find_bookies
done
kept=$current
find_ledgers
while [ -n "$listed" ]; do
    if __ACCEPTED__ && [ "$ledgers" = "$endangered" ] && ((stalled >= 2)); then
        explain_loss
        echo "You accepted this loss. These ledgers remain under-replicated, and the old cookie is kept."
        exit 0
    fi
    recover
done
for id in $cookies; do
    [[ $id =~ $own && $id != "$kept" ]] || continue
    # decommissionbookie also makes the auditor forget the bookie, but it needs a running auditor.
    timeout 120 "$bookkeeper" shell decommissionbookie -bookieid "$id" >/dev/null 2>&1 || query recover -f -d "$id"
    echo "Deleted the cookie of $id"
done
echo "No ledger lists a previous bookie of $pod"
