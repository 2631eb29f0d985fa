# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # bookie-ledgers.sh sets and uses the variables.
__LEDGERS__
delete_cookie=__DELETE_COOKIE__
for ((end = SECONDS + (__RUNNING__ ? 120 : 45); $(wc -w <<<"$current") != __RUNNING__; )); do
    ((SECONDS < end)) || fail "Expected __RUNNING__ running bookie(s) for $pod, but found: ${current:-none}"
    sleep 3
    find_bookies
done
kept=$current
require_stopped() {
    [[ -z $current || $current == "$kept" ]] ||
        fail "$pod is running again as bookie $current. $1" "Check whether another tool restores spec.replicas, and generate a new plan."
}
find_ledgers
while [ -n "$listed" ]; do
    if __ACCEPTED__ && [ "$ledgers" = "$endangered" ] && ((stalled >= 2)); then
        explain_loss
        echo "You accepted this loss. These ledgers remain under-replicated, and the old cookie is kept."
        exit 0
    fi
    recover
    require_stopped "Its cookie was not deleted."
done
for id in $cookies; do
    [[ $delete_cookie == true && $id =~ $own && $id != "$kept" ]] || continue
    find_bookies
    require_stopped "Its cookie was not deleted."
    # Both commands delete the cookie. The first does so immediately, which prevents a restart of the bookie.
    # The second also makes the auditor forget the bookie, but it needs a running auditor and waits for 30 seconds.
    run_recover -d "$id" || true
    timeout -k 10 120 "$bookkeeper" shell decommissionbookie -bookieid "$id" >/dev/null 2>&1 || true
    find_bookies
    require_stopped "It started while its cookie was being deleted, so it must be drained before it stops."
    find_ledgers
    [ -z "$listed" ] || fail "$pod received new ledgers while its cookie was being deleted. The next attempt copies them."
    find_cookies
    if grep -qxF "$id" <<<"$cookies"; then fail "$(cat /tmp/errors)" "Cannot delete the cookie of $id."; fi
    echo "Deleted the cookie of $id"
done
echo "No ledger lists a previous bookie of $pod"
