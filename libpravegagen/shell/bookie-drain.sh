# shellcheck shell=bash
# shellcheck disable=SC2154 # bookie-ledgers.sh sets the variables.
__LEDGERS__
make_read_only() {
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    timeout 20 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "$2" >&3 && head -n 1 <&3' "$pod".__SERVICE__ "${BK_httpServerPort:-8080}" \
        'PUT /api/v1/bookie/state/readonly HTTP/1.0\r\nContent-Length: 17\r\n\r\n{"readOnly":true}' | grep -q ' 200 '
}
for ((round = 0; ; round++)); do
    if [ -n "$writable" ] && make_read_only; then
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
        ((round < 30)) || fail "$(cat /tmp/errors)" "Ledgers still list $pod after $round attempts, so it keeps running."
    fi
    recover
done
echo "No ledger lists $pod"
