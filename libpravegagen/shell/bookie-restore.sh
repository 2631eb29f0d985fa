# shellcheck shell=bash
# shellcheck disable=SC2154 # bookie-ledgers.sh sets the variables.
__LEDGERS__
accepted=0
status=
for ((end = SECONDS + 180; SECONDS < end && accepted < 2; )); do
    [ -z "$writable" ] || break
    if [ -n "$current" ]; then
        status=$(set_read_only false)
        # A drain cannot have changed a bookie with forceReadOnlyBookie (400), or one without this endpoint, such as BookKeeper 4.14 (404).
        if [[ $status =~ ^(200|400|404)$ || ${BK_httpServerEnabled-} == false ]]; then accepted=$((accepted + 1)); fi
    fi
    sleep 3
    find_bookies
done
if [[ -z $current && $unrecognized ]] && ! grep -qE "$own" <<<"$cookies"; then
    echo "The bookie of $pod cannot be identified, so no drain has made it read-only"
    exit 0
fi
# A bookie that starts for the first time has only now created its cookie.
find_cookies
if ! grep -qE "$own" <<<"$cookies" || { [ -n "$current" ] && ! grep -qxF "$current" <<<"$cookies"; }; then
    fail "$pod has no cookie in ZooKeeper, so its bookie cannot start with the data on its volumes." \
        "Complete the scale-down and then scale up, or recreate the bookie with 'pravegagen apply --replace=$pod'."
elif [ -z "$current" ]; then
    fail "The bookie of $pod has not registered in ZooKeeper within 3 minutes. Check 'kubectl logs $pod'."
elif [ -n "$writable" ]; then
    echo "Bookie $writable is writable"
elif ((accepted > 0)); then
    echo "Bookie $current is no longer drained, but it remains read-only. Check whether its disks are full or forceReadOnlyBookie is set."
else
    fail "Cannot make bookie $current writable (HTTP status: ${status:-no answer})." \
        "Allow this Job to connect to port ${BK_httpServerPort:-8080} of $pod, or restart that pod."
fi
