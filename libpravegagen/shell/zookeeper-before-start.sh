# shellcheck shell=bash
if [[ $0 == *zookeeperStart.sh ]]; then
    # The image's script traces its commands, and the JVM options can contain passwords.
    set +x
    # Exit on OutOfMemoryError. By default, zkServer.sh writes a heap dump to the data volume and sends a signal that PID 1 ignores.
    export SERVER_JVMFLAGS="-XX:-HeapDumpOnOutOfMemoryError -XX:+ExitOnOutOfMemoryError__OPTIONS__ $SERVER_JVMFLAGS"
    # zoo.cfg overrides the following options. With skipACL, anyone who reaches the AdminServer could download or replace all data.
    # By default, a follower gives a new leader 400 ms to open its port. That leader then waits 20 seconds, which ends clients' sessions.
    # A member that reaches no other one waits up to a minute between its attempts, and it needs two of them to use a new address.
    for option in admin.{snapshot,restore}.enabled=false leaderConnectDelayDuringRetryMs=1000 leader.maxTimeToWaitForEpoch=2500 \
        fastleader.maxNotificationInterval=5000; do
        [[ $JAVA_TOOL_OPTIONS$JDK_JAVA_OPTIONS == *"-Dzookeeper.${option%=*}="* ]] || SERVER_JVMFLAGS="-Dzookeeper.$option $SERVER_JVMFLAGS"
    done
    export JMXLOCALONLY=${JMXLOCALONLY:-true}
    # Without its transaction log, a server starts from its last snapshot and silently loses the later transactions.
    if [[ -f /data/conf/zoo.cfg ]]; then
        old_log=$(sed -n 's/^dataLogDir=//p' /data/conf/zoo.cfg)
        new_log=$(sed -n 's/^dataLogDir=//p' /conf/zoo.cfg)
        if [[ ${old_log:=/data} != "${new_log:=/data}" ]] && ! ls "$new_log"/version-2/log.* >/dev/null 2>&1; then
            echo "dataLogDir changed from $old_log to $new_log, which contains no transaction log; move the log files or undo the change"
            exit 1
        fi
        # pravega/zookeeper promotes a member by removing it and adding it again. If it was stopped in between, it must join again.
        member_list=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)
        if [[ -s $member_list && -s /data/myid ]] && ! grep -q "^server\.$(cat /data/myid)=" "$member_list"; then
            mv /data/conf /data/conf-removed && rm -r /data/conf-removed
        fi
        # Curator, the client in Pravega, replaces the members' names by their IP addresses, and this pod can have a new one. Removing a
        # member that does not exist makes Curator resolve the names again. Its JVM and the DNS server can each cache them for 30 seconds.
        # A Java client would compete with the server for CPU, so this sends a ConnectRequest and a ReconfigRequest as 32-bit words.
        for delay in 35 70; do
            {
                sleep "$delay" && exec 3<>"/dev/tcp/localhost/$CLIENT_PORT" || exit
                send() { printf %b "$(printf %08x "$@" | sed 's/../\\x&/g')" >&3; }
                reconfig=16 member_0000=0x30303030 none=0xffffffff
                send 44 0 0 0 4000 0 0 16 0 0 0 0 && head -c 40 <&3 && send 32 1 $reconfig $none 4 $member_0000 $none $none $none && cat <&3
            } >/dev/null 2>&1 &
        done
    fi
fi
