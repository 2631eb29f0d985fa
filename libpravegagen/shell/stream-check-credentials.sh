# shellcheck shell=sh
# The check takes its credentials from the same sources as a segment store.
field() { line "$AUTH_DATA" controller.connect.auth.params | cut -d ';' -f "$1"; }
option() { printf '%s\n' "$SERVER_OPTIONS" | tr -d "'\\\\\"" | tr ' ' '\n' | sed -n "s/^-Dpravega\.client\.auth\.$1=//p" | tail -n 1; }
dynamic=$(option loadDynamic)
if [ -n "$HAS_PLUGIN" ]; then
    dynamic=${dynamic:-$(field 3)}
elif [ -n "$METHOD" ] && [ -n "$TOKEN" ]; then
    dynamic=false
fi
: "${METHOD:=$(option method)}" "${METHOD:=$(field 1)}" "${TOKEN:=$(option token)}" "${TOKEN:=$(field 2)}"
[ -n "$TOKEN" ] || dynamic=${dynamic:-$HAS_PLUGIN}
case $dynamic in [Tt][Rr][Uu][Ee])
    # A controller is ready only after it has created its internal streams on the segment stores.
    until [ "$(curl -fsSk --noproxy '*' -m 60 "$CONTROLLER/v1/health/readiness")" = true ]; do sleep 5; done
    echo 'The controller is ready. No test stream was created, because the credentials come from a plugin'
    exit
esac
if [ -z "$METHOD" ] || [ -z "$TOKEN" ]; then
    echo "Secret $SECRET_NAME needs the keys pravega.client.auth.method and pravega.client.auth.token"
    exit 1
fi
