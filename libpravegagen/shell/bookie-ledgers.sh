# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # This file shares variables with bookie-shell-settings.sh and with the scripts that include it.
set -eu
pod=__POD__
own="^$pod(-[0-9]+\$|[.:])"
any_pod="^(${pod%-*}|[^.]*-bookie[^.]*)-[0-9]+(-[0-9]+\$|[.:]|\$)"
kept=
__SETTINGS__
# The entry point of pravega/bookkeeper sets these paths itself.
if [ -f /var/private/tls/bookie.truststore.jks ] && [ -z "${BK_tlsTrustStore-}" ]; then
    for store in Key Trust; do
        echo "tls${store}Store=/var/private/tls/bookie.${store,}store.jks"
        echo "tls${store}StorePasswordPath=/var/private/tls/bookie.${store,}store.passwd"
    done >>"$BOOKIE_CONF"
fi
# Prints the ID and the host name of each bookie.
parse_bookies() {
    awk '/^(ReadWrite|Readonly|All) Bookies :$/ { next }
        /^No bookie exists!$/ { answered = 1; next }
        sub(/^bookie [{]bookieAddr=/, "") { sub(/[}]$/, "") }
        /^BookieID:[^ ,]+, IP:[^ ]+, Port:[0-9]+, Hostname:[^ ]+$/ { answered = 1; print substr($1, 10, length($1) - 10), substr($4, 10); next }
        { answered = 0; exit }
        END { exit !answered }'
}
find_cookies() {
    query parse_bookies listbookies -a
    cookies=$(cut -d' ' -f1 /tmp/parsed)
}
# Sets running to the IDs of all registered bookies, current to those of this pod, and writable to those of them that accept writes.
find_bookies() {
    local id host
    query parse_bookies listbookies -rw
    mv /tmp/parsed /tmp/writable
    query parse_bookies listbookies -ro
    sort -u /tmp/writable /tmp/parsed >/tmp/registered
    unrecognized=
    # An ID that was created before pravega/bookkeeper 0.10.1 can be an address. The host name then identifies the pod.
    while read -r id host; do
        if [[ $id =~ $own || $id =~ $any_pod ]]; then continue; fi
        if [[ $host. == "$pod".* ]]; then own+="|^${id//./[.]}\$"; elif [[ ! $host =~ $any_pod ]]; then unrecognized+=" $id"; fi
    done </tmp/registered
    running=$(cut -d' ' -f1 /tmp/registered)
    writable=$(cut -d' ' -f1 /tmp/writable | grep -E "$own") || true
    current=$(grep -E "$own" <<<"$running" | sort -u)
}
# Usage: set_read_only true|false
# Prints the HTTP status of the request, or nothing if the bookie does not answer.
set_read_only() {
    local body="{\"readOnly\":$1}"
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    timeout 20 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "$2" >&3 && head -n 1 <&3' "$pod".__SERVICE__ "${BK_httpServerPort:-8080}" \
        "PUT /api/v1/bookie/state/readonly HTTP/1.0\r\nContent-Length: ${#body}\r\n\r\n$body" | cut -d' ' -f2
}
# Prints "LEDGER ID safe" or "LEDGER ID last MISSING" for each ledger that lists an ID of this pod, and "? ID" for a stopped bookie of no pod.
# "# SIZE" is the ensemble size of an open ledger, which its writer needs for the next one too.
# An entry is only certain to be on an ack quorum of its bookies, so "last" means that this many of them are missing.
parse_ledgers() {
    awk -v own="$own" -v any_pod="$any_pod" -v kept="$kept" -v running="${running//$'\n'/ }" '
        function require(condition) { if (!condition) { invalid = 1; exit } }
        function number(key) {
            require(match($0, " " key "=-?[0-9]+,"))
            return substr($0, RSTART + length(key) + 2, RLENGTH - length(key) - 3) + 0
        }
        function mine(id) { return id != kept && (id ~ own || (id ~ /^[0-9.]+:/ && !(id in up))) }
        BEGIN { for (i = split(running, ids, " "); i > 0; i--) up[ids[i]] }
        /^ledgerID: [0-9]+$/ { require(ledger == ""); ledger = $2 ""; next }
        /^log entry [{]ledgerId=[0-9]+, metadata=/ { require(ledger == ""); ledger = substr($3, 11, length($3) - 11); sub(/^[^,]*, metadata=/, "") }
        {
            require(ledger != "" && $0 ~ /^LedgerMetadata[{].* state=(OPEN|IN_RECOVERY|CLOSED),.* ensembles=[{][0-9].*\][}], .*[}]$/)
            size = number("ensembleSize"); write_quorum = number("writeQuorumSize"); ack_quorum = number("ackQuorumSize")
            require(size >= write_quorum && write_quorum >= ack_quorum && write_quorum > 0)
            if (!/state=CLOSED/) print "#", size
            text = substr($0, index($0, " ensembles={") + 12); sub(/\][}].*/, "", text)
            count = split(text, fragments, /\], /)
            for (f = 1; f <= count; f++) {
                require(split(fragments[f], parts, /=\[/) == 2 && parts[1] ~ /^[0-9]+$/ && split(parts[2], ids, /, /) == size)
                first = parts[1] + 0
                last = f < count ? fragments[f + 1] - 1 : /state=CLOSED/ ? number("lastEntryId") : first + size
                for (i = 1; i <= size; i++) {
                    require(ids[i] ~ /^[-A-Za-z0-9_.:]+$/)
                    if (mine(ids[i])) print ledger, ids[i], "safe"
                    else if (!(ids[i] in up) && ids[i] !~ any_pod) print "?", ids[i]
                }
                for (entry = first; entry <= last && entry < first + size; entry++) {
                    found = missing = ""; gone = 0
                    for (i = 0; i < write_quorum; i++) {
                        id = ids[(entry + i) % size + 1]
                        if (mine(id)) found = id
                        if (mine(id) || !(id in up)) { gone++; missing = missing " " id }
                    }
                    if (found && gone >= ack_quorum) print ledger, found, "last" missing
                }
            }
            ledger = ""
        }
        END { exit invalid || ledger != "" }'
}
find_ledgers() {
    local candidates
    query parse_ledgers listledgers -m
    # A pod without a cookie has never started or is already retired, unless it uses one of the IDs that name no pod.
    candidates=$unrecognized$(sed -n 's/^?//p' /tmp/parsed | sort -u | tr -d '\n')
    if [[ $candidates && -z $current ]] && ! grep -qE "$own" <<<"$cookies"; then
        fail "Cannot identify the bookie of $pod: no cookie has the name of the pod, and these bookie IDs name no pod:$candidates" \
            "Read its ID from current/VERSION on its journal volume, and remove it manually with 'bookkeeper shell decommissionbookie'."
    fi
    listed=$(grep -v '^[?#]' /tmp/parsed | sort -u)
    ensemble_size=$(sed -n 's/^# //p' /tmp/parsed | sort -n | tail -n 1)
    ledgers=$(cut -d' ' -f1 <<<"$listed" | sort -un)
    endangered=$(awk '$3 == "last" { print $1 }' <<<"$listed" | sort -un)
}
explain_loss() {
    echo "PVG1915: $(wc -l <<<"$endangered") ledger(s) can have entries with no surviving replica: $(head -n 20 <<<"$endangered" | paste -sd' ')"
    echo "Those entries are stored on these bookies: $(cut -d' ' -f4- <<<"$listed" | tr ' ' '\n' | grep . | sort -u | paste -sd' ')"
}
received_mib() { awk '{ sub(/.*:/, ""); bytes += $1 } END { printf "%d", bytes / 1048576 }' /proc/net/dev; }
# A copy can take hours without any output, so network traffic is its sign of progress.
run_recover() {
    {
        "$bookkeeper" shell recover -f "$@" &
        local pid=$! previous
        while previous=$(received_mib); timeout 600 tail -s 0.05 --pid=$pid -f /dev/null; (($? == 124)); do
            (($(received_mib) < previous + 10)) || continue
            echo "ERROR The copy was stopped because it made no progress for 10 minutes"
            kill -KILL $pid
            break
        done
        wait $pid
    } 2>&1 | grep -E 'ERROR|Exception' | excerpt >/tmp/errors
    return "${PIPESTATUS[0]}"
}
# Copies the listed ledgers to other bookies. The command skips the rest after a failure, so retries copy some ledgers separately.
stalled=0
recover() {
    local sources ledger failures=0
    before=$ledgers
    sources=$(cut -d' ' -f2 <<<"$listed" | sort -u | paste -sd,)
    echo "Copying $(wc -l <<<"$ledgers") ledger(s) of $sources to other bookies"
    if ((stalled == 0)); then
        run_recover "$sources" || true
    else
        sleep 5
        # Ledgers with a surviving replica come first. The random order keeps a few failing ledgers from blocking the others.
        for ledger in $({ grep -vxFf <(echo "$endangered") <<<"$ledgers" | shuf; shuf <<<"$endangered"; } | sed -n 1,20p); do
            if run_recover -l "$ledger" "$sources"; then failures=0; else failures=$((failures + 1)); fi
            ((failures < 3)) || break
        done
    fi
    find_bookies
    find_ledgers
    if grep -qvxFf <(echo "$ledgers") <<<"$before"; then stalled=0; else stalled=$((stalled + 1)); fi
    ((stalled < 4)) || fail "$(cat /tmp/errors)" "$([ -z "$endangered" ] || explain_loss)" \
        "Cannot copy $(wc -l <<<"$ledgers") ledger(s) of $pod. Each needs a readable replica, and a writable bookie that does not store it yet."
}
find_cookies
[ -n "$cookies" ] || fail "ZooKeeper has no cookie of any bookie in $BK_zkLedgersRootPath, so the state of $pod is unknown."
find_bookies
