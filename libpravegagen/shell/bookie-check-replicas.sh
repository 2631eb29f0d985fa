# shellcheck shell=bash
# shellcheck disable=SC2154 # bookie-ledgers.sh sets the variables.
__LEDGERS__
# A bookie stays registered for some seconds after a crash.
for ((end = SECONDS + 30; ; )); do
    if [ -z "$current" ] || __MAY_RUN__; then break; fi
    ((SECONDS < end)) || fail "$pod is running as bookie $current, so nothing was deleted. Generate a new plan."
    sleep 5
    find_bookies
done
find_ledgers
if [ -n "$endangered" ]; then
    explain_loss
    __ACCEPTED__ || fail "Nothing was deleted. Bring one of those bookies back, or accept the loss with --accept PVG1915=Pod/$pod"
fi
if __MAY_REUSE_ID__ && grep -q ' [^ ]*:' <<<"$listed"; then
    echo "This image can start the emptied bookie under its old ID, so its ledgers are copied first"
    while [ -n "$listed" ]; do recover; done
fi
echo "The volumes of $pod can be deleted"
