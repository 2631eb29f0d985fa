# shellcheck shell=bash
# shellcheck disable=SC2034 # The scripts that include this file use the variables that it sets.
set -eu
pod=__POD__
own="^$pod(-[0-9]+\$|[.:])"
kept=
bookkeeper=/opt/bookkeeper/bin/bookkeeper
__SETTINGS__
# The entry point of pravega/bookkeeper sets these paths itself.
if [ -f /var/private/tls/bookie.truststore.jks ] && [ -z "${BK_tlsTrustStore-}" ]; then
    for store in Key Trust; do
        echo "tls${store}Store=/var/private/tls/bookie.${store,}store.jks"
        echo "tls${store}StorePasswordPath=/var/private/tls/bookie.${store,}store.passwd"
    done >>"$BOOKIE_CONF"
fi
fail() {
    printf '%s\n' "$@" | grep .
    exit 1
}
query() {
    for _ in 1 2 3; do
        if "$bookkeeper" shell "$@" >/tmp/answer 2>&1; then return; fi
    done
    fail "$(grep -v '^\s*at ' /tmp/answer | tail -n 10)" "'bookkeeper shell $*' failed. Check that ZooKeeper is running."
}
ids() { sed -n 's/.*BookieID:\([^,]*\), IP:.*/\1/p' /tmp/answer | sort -u; }
# Sets running to the IDs of all registered bookies, and current to those of this pod.
find_bookies() {
    query listbookies -rw
    running=$(ids)
    writable=$(grep -E "$own" <<<"$running") || true
    query listbookies -ro
    running+=$'\n'$(ids)
    current=$(grep -E "$own" <<<"$running" | sort -u)
}
# Sets listed to lines of the form "LEDGER ID safe" or "LEDGER ID last MISSING", for each ledger that lists an ID of this pod.
# An entry is only certain to be on an ack quorum of its bookies, so "last" means that this many of them are missing.
find_ledgers() {
    query listledgers -m
    awk -v own="$own" -v kept="$kept" -v running="${running//$'\n'/ }" '
        function number(key) { return substr($0, index($0, key "=") + length(key) + 1, 20) + 0 }
        function mine(id) { return id != kept && (id ~ own || (id ~ /^[0-9.]+:/ && !(id in up))) }
        BEGIN { for (i = split(running, ids, " "); i > 0; i--) up[ids[i]] }
        /ledgerID: / { ledger = $NF }
        /LedgerMetadata[{]/ {
            text = $0; sub(/.*ensembles=[{]/, "", text); sub(/\][}].*/, "", text)
            count = split(text, fragments, /\], /)
            for (f = 1; f <= count; f++) {
                split(fragments[f], parts, /=\[/); size = split(parts[2], ids, /, /); first = parts[1] + 0
                last = f < count ? fragments[f + 1] - 1 : /state=CLOSED/ ? number("lastEntryId") : first + size
                for (i = 1; i <= size; i++) if (mine(ids[i])) print ledger, ids[i], "safe"
                for (entry = first; entry <= last && entry < first + size; entry++) {
                    found = missing = ""; gone = 0
                    for (i = 0; i < number("writeQuorumSize"); i++) {
                        id = ids[(entry + i) % size + 1]
                        if (mine(id)) found = id
                        if (mine(id) || !(id in up)) { gone++; missing = missing " " id }
                    }
                    if (found && gone >= number("ackQuorumSize")) print ledger, found, "last" missing
                }
            }
        }' /tmp/answer >/tmp/listed
    listed=$(sort -u /tmp/listed)
    ledgers=$(cut -d' ' -f1 <<<"$listed" | sort -un)
    endangered=$(awk '$3 == "last" { print $1 }' <<<"$listed" | sort -un)
}
explain_loss() {
    echo "PVG1915: $(wc -l <<<"$endangered") ledger(s) can have entries with no surviving replica: $(head -n 20 <<<"$endangered" | paste -sd' ')"
    echo "Those entries are stored on these bookies: $(cut -d' ' -f4- <<<"$listed" | tr ' ' '\n' | grep . | sort -u | paste -sd' ')"
}
# Copies the listed ledgers to other bookies. The command skips the rest after a failure, so retries copy each ledger separately.
stalled=0
recover() {
    local sources ledger
    before=$ledgers
    sources=$(cut -d' ' -f2 <<<"$listed" | sort -u | paste -sd,)
    echo "Copying $(wc -l <<<"$ledgers") ledger(s) of $sources to other bookies"
    if ((stalled == 0)); then
        "$bookkeeper" shell recover -f "$sources" || true
    else
        sleep 5
        for ledger in $ledgers; do "$bookkeeper" shell recover -f -l "$ledger" "$sources" || true; done
    fi 2>&1 | grep -E 'ERROR|Exception' | cut -c1-200 | tail -n 5 >/tmp/errors
    find_bookies
    find_ledgers
    if grep -qvxFf <(echo "$ledgers") <<<"$before"; then stalled=0; else stalled=$((stalled + 1)); fi
    ((stalled < 4)) || fail "$(cat /tmp/errors)" "$([ -z "$endangered" ] || explain_loss)" \
        "Cannot copy $(wc -l <<<"$ledgers") ledger(s) of $pod. Each needs a readable replica, and a writable bookie that does not store it yet."
}
# An empty list would otherwise look like a bookie without data, for example if the log level hides the output.
query listbookies -a
cookies=$(ids)
[ -n "$cookies" ] || fail "'bookkeeper shell listbookies -a' printed no bookies, so the state of $pod is unknown."
find_bookies
