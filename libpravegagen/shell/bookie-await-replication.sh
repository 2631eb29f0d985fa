# shellcheck shell=bash
set -eu
__SETTINGS__
# Prints the lines that describe under-replicated ledgers. BookKeeper 4.14 prints no count.
parse_underreplicated() {
    awk '/^Under replicated ledger count(: | [{]count=)0[}]?$/ || /^\t?Ctime / { next }
        /^Under replicated ledger count(: | [{]count=)[0-9]+[}]?$/ { if (found) next; exit 1 }
        /^[0-9]+$|^Under-replicated ledger [{]|^\tMissingReplica : |^Missing replica [{]/ { found = 1; print; next }
        { exit 1 }'
}
: >/tmp/previous
for ((end = SECONDS + 900; ; )); do
    query parse_underreplicated listunderreplicated -printmissingreplica
    [ -s /tmp/parsed ] || break
    head -n 20 /tmp/parsed
    sort /tmp/parsed >/tmp/current
    [ -z "$(comm -23 /tmp/previous /tmp/current)" ] || end=$((SECONDS + 900))
    mv /tmp/current /tmp/previous
    ((SECONDS < end)) || fail "Autorecovery has not re-replicated any of these ledgers for 15 minutes." \
        "Start the missing bookies, or check that autorecovery is enabled and has a spare writable bookie."
    echo "These ledgers are under-replicated. Waiting for autorecovery to re-replicate them."
    sleep 30
done
echo "No ledger is under-replicated"
