# shellcheck shell=bash
# shellcheck disable=SC2016 # The inner shell expands its own arguments.
serves() { timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo srvr >&3 && cat <&3' "$1" "$CLIENT_PORT" | grep -q '^Mode: '; }
# The server has not loaded the mounted certificate, so only a handshake shows its own. The server's JVM options must not apply to keytool.
presents_expired_certificate() {
    local end
    while read -r end; do
        end=$(date -d "$end" +%s) && [ "$end" -lt "$(date +%s)" ] && return
    done < <(JAVA_TOOL_OPTIONS='' _JAVA_OPTIONS='' TZ=UTC timeout 20 keytool -J-Xmx32m -J-XX:TieredStopAtLevel=1 -J-Duser.language=en \
        -printcert -sslserver "localhost:$CLIENT_PORT" | sed -n 's/^Valid from: .* until: //p')
    return 1
}
may_restart() {
    own=$(($(cat /data/myid) - 1))
    [ $(($1 % CLUSTER_SIZE)) -eq "$own" ] || return
    serves localhost || return 0
    for ((i = 0; i < CLUSTER_SIZE; i++)); do
        if [ "$i" -eq "$own" ] || serves "$CLUSTER_NAME-$i.$DOMAIN"; then continue; fi
        # No member can join one whose certificate has expired, so this wait would never end.
        presents_expired_certificate
        return
    done
}
