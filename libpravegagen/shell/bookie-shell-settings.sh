# shellcheck shell=bash
export BK_zkServers=${ZK_URL//;/,}
export BK_zkLedgersRootPath=/${PRAVEGA_PATH:-pravega}/${PRAVEGA_CLUSTER_NAME:-pravega-cluster}/${BK_CLUSTER_NAME:-bookkeeper}/ledgers
export BK_metadataServiceUri=zk://${ZK_URL//,/;}$BK_zkLedgersRootPath
# The shell logs its results, and the image's log configuration can hide them. Since 4.18, the values are attributes (%X).
cat >/tmp/shell-log.properties <<'END'
log4j.rootLogger=ERROR,OUT
log4j.logger.org.apache.bookkeeper.tools=INFO
log4j.logger.org.apache.bookkeeper.meta.zk=INFO
log4j.appender.OUT=org.apache.log4j.ConsoleAppender
log4j.appender.OUT.layout=org.apache.log4j.PatternLayout
log4j.appender.OUT.layout.ConversionPattern=%p %c{1} %m%n
END
cat >/tmp/shell-log.xml <<'END'
<Configuration>
<Appenders><Console name="OUT"><PatternLayout pattern="%p %c{1} %m %X%n"/></Console></Appenders>
<Loggers>
<Root level="ERROR"><AppenderRef ref="OUT"/></Root>
<Logger name="org.apache.bookkeeper.tools" level="INFO"/>
<Logger name="org.apache.bookkeeper.meta.zk" level="INFO"/>
</Loggers>
</Configuration>
END
export BOOKIE_EXTRA_OPTS="${BOOKIE_EXTRA_OPTS-} -Dlog4j.configuration=file:/tmp/shell-log.properties"
BOOKIE_EXTRA_OPTS+=" -Dlog4j.configurationFile=/tmp/shell-log.xml -Dlog4j2.configurationFile=/tmp/shell-log.xml"
export BOOKIE_CONF=/tmp/shell.conf
for name in ${!BK_@}; do
    [[ $name != BK_[a-z]* || $name == BK_ledgerIdFormatterClass ]] || echo "${name#BK_}=${!name}"
done >"$BOOKIE_CONF"
bookkeeper=/opt/bookkeeper/bin/bookkeeper
fail() {
    printf '%s\n' "$@" | grep .
    exit 1
}
# Shortens output of the shell for the Job's log. Ledger metadata contains the ledger's password, and the JVM prints the options that it picks up.
excerpt() { sed -E '/^\s+(at |\.\.\. )/d; s/(password|passwd|pwd|secret|token|base64|picked up).*/\1 [omitted]/I' | tail -n 10 | cut -c1-240; }
# Usage: query PARSER ARGUMENT...
# Runs a shell command and writes the parser's output to /tmp/parsed. The parser fails for any result that it does not recognize.
query() {
    local parser=$1 attempt limit=4 problem
    shift
    for ((attempt = 0; attempt < limit; attempt++)); do
        ((attempt == 0)) || sleep 3
        # Some commands exit with 0 after an error. The driver's message proves that the log configuration is in effect.
        if ! timeout -k 10 300 "$bookkeeper" shell "$@" >/tmp/answer 2>&1 || grep -q '^ERROR DiscoveryCommand ' /tmp/answer; then
            problem="failed. Check that ZooKeeper is running."
        elif grep -q '^INFO ZKMetadataDriverBase ' /tmp/answer && results | "$parser" >/tmp/parsed; then
            return
        else
            problem="printed output that pravegagen cannot parse. Use an image with BookKeeper 4.14 to 4.18."
        fi
        if grep -q 'Unrecognized option' /tmp/answer; then
            fail "This version of BookKeeper does not support 'bookkeeper shell $*'." \
                "Upgrade the bookies to BookKeeper 4.14 or later (pravega/bookkeeper 0.10) before you remove or replace one."
        elif grep -q 'Unable to read the ledger' /tmp/answer; then
            limit=20
            problem="could not read a ledger in $limit attempts. BookKeeper 4.14 fails if a ledger is deleted meanwhile, so retry under less load."
        fi
    done
    fail "$(excerpt </tmp/answer)" "'bookkeeper shell $*' $problem"
}
# Prints the messages of the command, and any other line about ledgers. Messages of the JVM and of libraries are omitted.
results() {
    awk '{ sub(/ [{][}]$/, "") }
        /^INFO ZKMetadata|^Picked up |^\[[0-9].*\]\[|^\t(at|[.][.][.]) / { next }
        sub(/^([A-Z]+ [A-Za-z]*Command|INFO [^ ]*) /, "") || tolower($0) ~ /ledger ?(id|metadata)|ensembles|replica/' /tmp/answer
}
