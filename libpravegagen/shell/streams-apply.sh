# shellcheck shell=sh
# The JAR is built from libpravegagen/java/streams in pravegagen.
if [ "${CURRENT_CHECKSUM-$CHECKSUM}" != "$CHECKSUM" ]; then
    echo 'A newer input has replaced this Job'
    exit
fi
has_own_entries() {
    for file in /etc/pravega-streams/*/checksum; do
        [ "$(cat "$file")" = "$CHECKSUM" ] || return
    done
}
# The kubelet can mount an outdated copy of a ConfigMap, and it can update the files at any time.
end=$(($(date +%s) + 120))
until has_own_entries && cat /etc/pravega-streams/*/entries >/tmp/entries && has_own_entries; do
    if [ "$(date +%s)" -gt "$end" ]; then
        echo "the ConfigMap with the streams belongs to another input than this Job; apply all manifests again" | tee /dev/termination-log
        exit 1
    fi
    sleep 3
done
printf %s "$JAR" | base64 -d >/tmp/streams.jar
# The client logs to the standard output.
exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp __CLASS_PATH__ pravegagen.streams.Streams /tmp/entries >/dev/null
