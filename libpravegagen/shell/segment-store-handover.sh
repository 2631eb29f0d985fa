# shellcheck shell=sh
# Moves the segment containers to the other segment stores. The JAR is built from libpravegagen/java in pravegagen.
hand_over() (
    server=$(grep -ls 'segmentstore[.]server[.]host[.]ServiceStarter' /proc/[0-9]*/cmdline | cut -d / -f 3 | head -n 1)
    [ -n "$server" ] || exit
    # The server's options must not apply to this JVM, because they can load agents and open ports.
    # shellcheck disable=SC2086 # The variables are lists of words.
    set -- $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    timeout 75 java -Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp '__JAR__:/opt/pravega/lib/*' \
        pravegagen.Handover "$server" "$@" 2>&1 >/dev/null | tee -a "/proc/$server/fd/1"
)
hand_over
