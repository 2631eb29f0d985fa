apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk-zookeeper
  namespace: streams
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie
  namespace: streams
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: pv
  name: pv-pravega-segment-store
  namespace: streams
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: pv
  name: pv-pravega-controller
  namespace: streams
---
apiVersion: v1
data:
  env.sh: |
    #!/usr/bin/env bash

    DOMAIN=$(hostname -d)
    QUORUM_PORT=2888
    LEADER_PORT=3888
    CLIENT_HOST=zk-client
    CLIENT_PORT=2181
    ADMIN_SERVER_HOST=zk-admin-server
    ADMIN_SERVER_PORT=8080
    CLUSTER_NAME=zk
    CLUSTER_SIZE=3

    if [[ $0 == *zookeeperStart.sh ]]; then
        for file in /data/zoo.cfg.dynamic* /data/conf/zoo.cfg.dynamic*; do
            [[ ! -f $file ]] || sed -i "s/=\($CLUSTER_NAME-[0-9]*\)\.[^:]*:/=\1.$DOMAIN:/" "$file"
        done
    fi
    if [[ $0 == *zookeeperStart.sh ]]; then
        set +x
        export SERVER_JVMFLAGS="-XX:-HeapDumpOnOutOfMemoryError -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 $SERVER_JVMFLAGS"
        for option in admin.{snapshot,restore}.enabled=false leaderConnectDelayDuringRetryMs=1000 leader.maxTimeToWaitForEpoch=2500 \
            fastleader.maxNotificationInterval=5000; do
            [[ $JAVA_TOOL_OPTIONS$JDK_JAVA_OPTIONS == *"-Dzookeeper.${option%=*}="* ]] || SERVER_JVMFLAGS="-Dzookeeper.$option $SERVER_JVMFLAGS"
        done
        export JMXLOCALONLY=${JMXLOCALONLY:-true}
        if [[ -f /data/conf/zoo.cfg ]]; then
            old_log=$(sed -n 's/^dataLogDir=//p' /data/conf/zoo.cfg)
            new_log=$(sed -n 's/^dataLogDir=//p' /conf/zoo.cfg)
            if [[ ${old_log:=/data} != "${new_log:=/data}" ]] && ! ls "$new_log"/version-2/log.* >/dev/null 2>&1; then
                echo "dataLogDir changed from $old_log to $new_log, which contains no transaction log; move the log files or undo the change"
                exit 1
            fi
            member_list=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)
            if [[ -s $member_list && -s /data/myid ]] && ! grep -q "^server\.$(cat /data/myid)=" "$member_list"; then
                mv /data/conf /data/conf-removed && rm -r /data/conf-removed
            fi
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
    prepare_new_member() {
        local host id reply i quorum=$((CLUSTER_SIZE / 2 + 1))
        host=$(hostname -s)
        id=$((${host##*-} + 1))
        if grep -qsx "$id" /data/myid && [[ -f /data/conf/zoo.cfg && -f /data/zoo.cfg.dynamic ]]; then return; fi
        while true; do
            reply=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo connected && echo srvr >&3 && cat <&3' "$CLIENT_HOST" "$CLIENT_PORT" 2>/dev/null) || true
            if [[ $reply == *'Mode: '* ]]; then
                getent() { :; }
                return
            fi
            if ((id == 1)) || [[ $reply && $id -le $quorum ]]; then break; fi
            echo "Waiting for the ensemble at $CLIENT_HOST"
            sleep 2
        done
        rm -rf /data/conf /data/zoo.cfg.dynamic*
        for ((i = 1; i <= CLUSTER_SIZE; i++)); do
            echo "server.$i=$CLUSTER_NAME-$((i - 1)).$DOMAIN:$QUORUM_PORT:$LEADER_PORT:participant;$CLIENT_PORT"
        done >/data/zoo.cfg.dynamic
        echo "$id" >/data/myid
        mkdir /data/conf
        cp /conf/zoo.cfg /data/conf
    }
    if [[ $0 == *zookeeperStart.sh ]]; then prepare_new_member; fi
  log4j-quiet.properties: |
    log4j.rootLogger=ERROR, CONSOLE
    log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
    log4j.appender.CONSOLE.Threshold=ERROR
    log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
    log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
  log4j.properties: |
    zookeeper.root.logger=CONSOLE
    zookeeper.console.threshold=INFO
    log4j.rootLogger=${zookeeper.root.logger}
    log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
    log4j.appender.CONSOLE.Threshold=${zookeeper.console.threshold}
    log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
    log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
  pre-stop.sh: |
    #!/usr/bin/env bash

    zu() {
        timeout 15 java -Dlog4j.configuration=file:/conf/log4j-quiet.properties -Dlogback.configurationFile=/conf/logback-quiet.xml \
            -jar /opt/libs/zu.jar "$@"
    }

    leave() {
        until zu remove "localhost:$CLIENT_PORT" "$id"; do
            [ "$SECONDS" -lt 35 ] || break
            sleep 1
        done
        mv /data/conf /data/conf-removed && rm -r /data/conf-removed
    }

    has_new_peer() {
        for host in $peers; do
            milliseconds=$(timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo mntr >&3 && cat <&3' "$host" "$CLIENT_PORT" 2>/dev/null |
                sed -n 's/^zk_uptime[[:space:]]*\([0-9]*\)\(\.0\)*$/\1/p')
            if [ -n "$milliseconds" ] && [ "$milliseconds" -lt 35000 ]; then return 0; fi
        done
        return 1
    }

    . /conf/env.sh
    id=$(cat /data/myid)
    member_list=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)
    last=$(sed -n 's/^server\.\([0-9]*\)=.*/\1/p' "$member_list" | sort -n | tail -n 1)
    peers=$(sed -n "/^server\.$id=/d; s/^server\.[0-9]*=\([^:]*\):.*/\1/p" "$member_list")
    if [ "$id" -gt 3 ] && [ "$id" = "$last" ]; then
        echo "pre-stop: member $id has the highest ID, so it leaves the ensemble"
        leave
    else
        size=$(zu sync "localhost:$CLIENT_PORT" "/zookeeper-operator/$CLUSTER_NAME")
        case $size in
        '' | *[!0-9]*) size=$CLUSTER_SIZE ;;
        esac
        echo "pre-stop: stopping member $id; the desired ensemble size is $size"
        if [ "$id" -le "$size" ]; then
            while [ "$SECONDS" -lt 30 ] && has_new_peer; do sleep 1; done
        else
            leave
        fi
    fi
    [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
    idle=0
    while [ "$idle" -lt 4 ] && [ "$(cat /proc/1/comm)" != java ]; do
        pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p')
        idle=$((idle + 1))
        [ -z "$pids" ] || { idle=0; kill -TERM $pids; }
        sleep 0.3
    done
  zoo.cfg: |
    4lw.commands.whitelist=cons, envi, conf, crst, srvr, stat, mntr, ruok
    dataDir=/data
    standaloneEnabled=false
    reconfigEnabled=true
    skipACL=yes
    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
    metricsProvider.httpPort=7000
    metricsProvider.exportJvmInfo=true
    initLimit=10
    syncLimit=2
    tickTime=2000
    globalOutstandingLimit=1000
    preAllocSize=65536
    snapCount=10000
    commitLogCount=500
    snapSizeLimitInKb=4194304
    maxCnxns=0
    maxClientCnxns=60
    minSessionTimeout=4000
    maxSessionTimeout=40000
    autopurge.snapRetainCount=3
    autopurge.purgeInterval=1
    quorumListenOnAllIPs=false
    admin.serverPort=8080
    dynamicConfigFile=/data/zoo.cfg.dynamic
kind: ConfigMap
metadata:
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk-configmap
  namespace: streams
---
apiVersion: v1
data:
  BK_autoRecoveryDaemonEnabled: "off"
  BK_compactionRateByEntries: "50000"
  BK_diskCheckInterval: "2000"
  BK_gcWaitTime: "10000"
  BK_httpServerEnabled: "true"
  BK_httpServerPort: "8080"
  BK_isForceGCAllowWhenNoSpace: "true"
  BK_journalMaxBackups: "1"
  BK_journalMaxSizeMB: "256"
  BK_logSizeLimit: "134217728"
  BK_lostBookieRecoveryDelay: "600"
  BK_majorCompactionInterval: "300"
  BK_minorCompactionInterval: "15"
  BK_useHostNameAsBookieID: "true"
  BOOKIE_EXTRA_OPTS: "-XX:+ExitOnOutOfMemoryError -Dvertx.cacheDirBase=/tmp/vertx -XX:ActiveProcessorCount=2"
  BOOKIE_MEM_OPTS: "-Xms1g -Xmx1g -XX:MaxDirectMemorySize=2g"
  PRAVEGA_CLUSTER_NAME: pv
  SEPARATE_AUTORECOVERY: "true"
  ZK_URL: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
kind: ConfigMap
metadata:
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie
  namespace: streams
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: pv
  CONTROLLER_URL: tcp://pv-pravega-controller:9090
  HADOOP_USER_NAME: root
  HANDOVER_JAR: UEsDBBQAAAAIAAAAIQCUkgObjRAAAGckAAAOAAAASGFuZG92ZXIuY2xhc3O1WQlgk/XZ/z1N2jdN/7QlbYGAk+qqpIUaRIfYgqMtBQK9IAVGmcO3zds2kCYxb1qoc5ub3zZ3uk3dBJ1TP791B27AIG2pB85NN+cOt2+HO9zp5g5375tjIHueN0nbtKGgfqJN/sfz/z/39c8TLx57CMAV9C8ncmDTYFfIRR6heJc+oHtDerjH29q5y+iKE/JWBsPB+FUEm6dyqxMO5GtwKhRAZYD7B8240UdwhPVwpD3YZ1gHNuSjEEUaihVmw8W76/VwIDJgxAi5nUaPHibQhtzTqX8CPEdhrgUZ0s14M4NqcBPOj8R6vHpU7+o1vNdFIrsNI2rEvB2RyEZr5MQCnKfhNQrnYyFhWTDijcb0AUbgNY2ePiMcN+ORmMGTGOP2Jid+ngS7jIZIuDvYwwh7jHjH7i2bmwilnsqmSZzFY8FwT62LBXaBwoV4LUGLxiJdhmkSqjxNaZZqK5uyUrlNj/NCrNaJebhI5Hwx4XLPdAS+mY9XbhXxeBQqUUXIHwcglDfNLJ1aEc8ShWqRTSGz2RDqZ2XFWvQ+wwWCV2EpLiXM7dN3izi69Pi2YLyXR2ZcZ9ERLs5CbhYRCYGXKVyO17GIupJICK7pgBqbHs6fpKWuSF9fJOxNnfGuj5hxIfpKhRohuoyJbuvvDAXNXiPga6sLBGIsfYFYqbAKbJzFkyHaIrG4ZX4+J5Zjtci8juDJKvPpfFlyblBYg0aC3TRC3SLimYllERdincJ6+AgqaWZpw/J5dmST3ku3UQvJRuGGbfQKz8u5QTy4EC0KreLttlh/WMMmQskEfe29scgevTNkOOFHu4YtCluxLdPVLRZYxQN6qN9o7Z5iH8nAUZvVhXLgFQI6FHbgjUxAKML3lGWzLib0Tdip4RoFHZ2E2RMgm/vDcSvAOFnp45OyDKdNLdfKLQEFA0ylvVcPsV3YPb7KrRp602z3x4Mhb10spg82Bc14AXZht4aQQh84OhVOgMguISfCN12UodJMhsdhGXcPoqKuawluz6TdhkgoxCeCkTDz6QA7WK5XIooD/eI4fYFQMGwUYA/2ahgUQq5jL7KOh1nn3cGQ4W3T48xAbRbJ7Tijq2YcZuqux1s0vFXhbbghLYtxkLX8wXSpmKEH6kKh+sG4TOd5st1UuaNejOUdwuqNzItnR72w9U4W1vEbZOfdCjfhPbxjRkNBluGibArPQrfo4n0K78cHOA3pASFkBkl2CPjNCh/ChzmaB9k1dfYAwhzPZM34Uut8+S24VcNtCh/Fx9LyzQBhXfTqZouxNxlMOuTEPoX9uIONKGwtZ2aKlCEIyx9XuAuf4BuC4YCxV3xEzM7nwD0sleo1AvLfCvfhf9iKOcrG4qaE3DP4QoeADyl8Cp/myG/2d5opD5zj8fmy+JmAf1bAD8iF2SEc+JzC53GQUGBy6IxFOFHEBwkrshBwTsFfw2HClS8lJtX3B0OBdJx04AjrNnX2ki5rrZ/VwKoVW3QgwTEguXxJNElt0DCFjxGFUYuPngk+nDiEMYUH8CCroDOJh9DoeWlhN4PAitSMZfcwjmt4ROGLeJRQ94pvtKyEs0mAo9g2zyvNFWci2oEvKzyGxwmzJgQVTHr1ZAeZ2LE4/aqw+QRhhyc7zP+XRJ9U+Dq+IWWhLBJWvRJdcaax4VsKT+Hb7LrMLmFhBpPd/WEranj9/VGOSRYNh/C/Ct/F99jFpEZKZe9LPTMey+r+C/ADhaclqjiDpt/o6o8ZHRtl+UcKP5Z6psiqNdtjXED4hQnZe0bhp7K3YMpem26aeyKxgIRaJ36OX2j4pcKvpGCrmF6UmIItGB/0btjoX2+ErPqwOBTRA+lr1sYifU78Gr/R8JzCb/E7zmYzXNOxsb3Jv4V5ZztZwIEizU0Dcx/OsKJF5xY4uLpy4A8Kz+OPrBojxvSVJcGYijaGYa456fSxCu1SLPwFf9XwN4W/S71QkgXQqsZ5FgrnQv4V1a+WEuMFhX+lNLCWGxgpC2X53wonpXPRjJAeNY2Ahhc55mWtn5PFc+PeLiMqOq+o1wNbjZjJw/E1jdsXVJzL6SRtqLk9NcAJJ+WRppFDUT45M+orLsE460q6DPElkjk2VG51cXKV2olmKSqkIk7NejgcYXs0xC+sjuIsJWrWNDCPZityUQknWGMvFy2syNdlUWTHGXqbgB7XGUaP1+ZTGc3RaK6iecQNW/mZWpI1RrdZ4QswnqLWtsaWnXUNTTu3tPjr1jaOG0JmQcY3L6DzNHqNovOJ/WNh1psbWGRxozkiMTS/sW19Y3Pj5jouky9oOgu4JYMLFF1I3NfldVnrhO3ZCqv6qQXeWe/OWgPnwZsyAttzGnnO1NyOi9ZJi7hFp8XpGtjCv143e5v1qBBfregS8rJJc+BYw4es3mC6Bs+mQKni6FJaptFlii4nbuGqZjYojpBxnQvVGNPBQu/mwJIqE5dKBdh07qdrBfEVilbQlezjzMb062dnhO/kmSqq5ZKTVnLx5pmyKe1DD2wuaOI082i1ojqqT9YIDb2cKWJGWMr4rJY+RcsuOGiNtMgHuZuktSKcdez158CjFLDkU7SBNnKs4wJ2Sn2Xbhw6CqiZWjRq5Vqf2jhBT1Dgl9yVyTwv1RbQZvJr1K5oC23NOGBJSzGbrTF2Nb1fOp4VWZDO3LClloT+NyjaLvQ7upIKMR20g4OEuTsYjRqBJeWdRpfebxrl8d6gWZ5K0+VWai7nhXAkXh4zeoIiEyMgfF6t6E0SmLWg2dgXjQ8KjqsdpGe7Mxwpj8R7jdiUe8V2zXJuXsOsMXYP6lIUkKgubzgN0vfJYreinvRic3IxSLs02q0oRH3p1s5it9nqpmx9+l5pXzZssN6tKKIoKk9RpfIUxeYYTnYaDb18xEi58NyoxOS4on4a4GTDrm+awZ6wwapePdUop4WPKfNpFs4371U0SNdJWZR0rZJpli5uu4iuV/QWeQeRljiVpcTu36boBno7C9ucKTbsqPedNb67kD8et1rKxf7epejddBMHzZjRFxkwzv4KkFpy0HtZKd2ppOyCk9aI/39A0QfpZu5pkjF4eghYNY31lxpiPqzoI3QLSyMeSUUqu8eSX5UE2I9OC7DsaU66DTbhdp+i/eJqtmh/XOZ3Kvq4+GrebmOQ4diycbPEh7sV3SPukmdc26+HTAHlRu8pukkj7vVKs7WugiOq0acyHjl84bjRY8TEOz4j5z87rZVL+yj71P2KPifat5vB6wxZ8HF6rWtpad3S0tC4s9nX1OTzc5RIv+htlXcbjhKbtvga2ye2m3wt6xo3j8+LG1pbWhob2hvXjC8VtdW1+xon32lvsFKuc7zQMTUanVSo+VrHdxi4j9UhXWu2NwoJY2xpXbtZW+3yAKXRQ5wbMyUSi/VH40Zg0p35fnY3Pc5F6UTWTlvIyrPF58yourJpmvhrr+L/2ESIil+du6fEgLPe+nJOVL4qlLP9hPS+zoBeETb2VCy13H+GB+xA4wAHcEvNxfWRCHdyMT3abMR7IwGzKI8ec9Lj9BWNvqroCfoa4cIJpMHwAF/lbbKQ8Qm9W+/iNDDI2bxv8uzJyeEndSiJQF7oQ4ZZ0cQ09UdrZ+xTMg62D0aNl7eZRDnz2crpuw16KOQPxo3aYnq0SKNvSAr4pqIv8iyPnnLSt+k7GnGbupS+yyXItONJdpJP+GvTcrn91ZdLlqfHLPF/Ko8O+j5HinFTpHErdNDTUlDqwZARqCmnYtzB3P+Ym2T6icID9Iy85WcL/qm4Ko17+mmhmJ5x0M/ZVHpTv9LwfQ76JeE8StUU41lCbJ/dI8qcOOhZDlPpBivAtY0eLyepPqJc/vyGozv1MjSPf8upLDn28r2/54AluVBOGONFS1cagym4n2diSG4SRNXEbuTjyiLWwEWGKSlJG38VKsnacf6VaZ+pueIUxe2VRv/g+vac9K7RPzPibDZQ5jgJjAu4ic7hGqAA8+kgXCA6xLMcuojnhyfNiedfmDS/kedHJs2v5fnRDHiX/LLFY5f8gGR9r0Gj9T0b8uNbjvwwyN/1UpVZFOTITyF8NsGzN3BfJXQ1VQ2DqkagHcWsqlKUHEVZ1RjmbV+cwPzZi4qrjqEcGEbFUSyq4rXFx3AJcBTLGGi5AK3gv1oaxuuPol4oA48BO9M5gnw6RmM8EnzrYLPwXTyGwu2Mb+0wNiTQPITipsUj2HyMCcIIto/galsCXYdADFvInLTx+Qd4rCFnk4Y2Baf8aJRi4lkusqTGGhtDj1waHEakafEY/NtdsdwH+ctWZVvm3253xf0jGBjBm4fxdtd/JfAuBh3Fe3OwbfEoPkhoXjKKjxD2oYYHtxOOw99SXbwqgTuX26tddydw7z6cV2bPvQ9zqnPL7Al8srrMbr8mgc+M4P5tQ6cfdX3BdXQEw80jOLYkgYdG8KUEvpLA147hm0AC3zmOBS3VCXx/H2bz1w/57ycj+NkInq0+KCKzOJwH+yms1rBLwy0rTyDnFFZo8GvsxRMSdcrvQCmJulmeIqVZh/F7VtOfBNGfLRXwxkmocTB7Eox1XHUEs4xS/KPv/hRYq1iBBTbAYHb+vjx/dVUC/9wH+yH+PrF6COe1pAYl1mChUUp0613IrX64lGwjlDt0+ik+mcOqcOEUU1hkfct8AU5bc/lO8liM3JPIsWvrNJxar+F0kcWb0PAgw+TIE1SSnpzVvOpk0TzPNC87RgViqUfYBvmjPkHKlqDi5iWP47KMxQcch6n0MM1PUPk2WRPDogrLsErpIqbVdmCMFm0fpsqWMaraLmcX26oTtGSEliZo+TDV1NjFlIZpVU1uepBnobCouApgxK+3bKZGc2spq2mTUdJsahxpaLfjGDUwPFnXN9bku3Pd+aO0no3OAnHnp9h4HLPceemtodMH3HaLdGoapU02HKdmxpQrS6O0LQf7UVBCHcyQ/QBjpTcSr5S580Zpp1DCe9dk7nUtSVAns2gY+SPUKwrUr3DMcYgO70CJzKuOUJh1eu2td4LlY8mkym1navMSZI7QHj785gS9dZtbs8T5DkucVXKSY4V1oCyf71qYvAtlfNeNfFdRiqj9cmuSp1F6Zw4e4wAjONz2SXeX0HssssedoQ4Fp9Aq9k+LTmMDHBoKkzPr/82Wm4inAP+Gn73lJDwaNS84ieV2OoGlFQszLUveAFMOMZ/tTCJRoWjJij30PuCg5RFO6R5THlEKshzHUTVC70/QhywIetiKvsf5jzvYJCTdzXjYQGmTGNUw3TrJiKqTtpLHwkjaymtlZNnKctar3a2N0W0M+rFRut0m6n968SjdQRiluzKO7cg4piUN/hP7UbhENG3Zhdudu1gm9+aw0dyXDG9DWJjGMWlvmD6ZRnfPJGuTFXfuVIKvT2OmoRqt2jZKn86xqHCkWMtn001C1sooRaOT0TpT+JpH6QCBFxwZC/dCcztrHEOnH5m8JVR+3nKEG9z2ieC4CupFzE8r/pYTqOQIx4OTWKJhedkJLLBsYC4vvYhKjYZ4lcdX8eoLmJPS2iPFOVIapuygLJWR8pO2TOFU7KQvSVrkouPL7LxP0tf571t85HvW5w+s1R/Sj+in1vxn1ucvrM9fWZ+/tj6fsz5/Z33+gf7IN17IQfJhHKI/cWA8hdP0Z8gT8F/ob3n59Hf6P3oB7v8AUEsBAhQDFAAAAAgAAAAhAJSSA5uNEAAAZyQAAA4AAAAAAAAAAAAAAIABAAAAAEhhbmRvdmVyLmNsYXNzUEsFBgAAAAABAAEAPAAAALkQAAAAAA==
  HDFS_REPLICATION: "2"
  HDFS_ROOT: /x
  HDFS_URL: hdfs://nn:8020/
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Dbookkeeper.write.timeout.milliseconds=10000 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -DensemblePlacementPolicy=org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy -Djdk.nio.maxCachedBufferSize=131072 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dorg.apache.bookkeeper.conf.readsystemproperties=true -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=pv -Dpravegaservice.container.count=4 -Dpravegaservice.container.parallelStarts=4 -Dpravegaservice.service.listener.port=12345 -Dpravegaservice.zk.connect.retries.interval.milliseconds=300 -DreorderReadSequenceEnabled=true -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  TIER2_STORAGE: HDFS
  WAIT_FOR: bk-bookie-headless:3181
  ZK_URL: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
kind: ConfigMap
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: pv
  name: pv-pravega-segmentstore
  namespace: streams
---
apiVersion: v1
data:
  passwd: |
    root:x:0:0:root:/root:/bin/sh
    pravega:x:1000:1000::/tmp:/bin/sh
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: pv-pravega-segmentstore-users
  namespace: streams
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: pv
  CONTROLLER_SERVER_PORT: "9090"
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.health.frequency.seconds=1 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=pv -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk-client:2181
  ZK_RETRY_SLEEP_MS: "300"
  ZK_URL: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
kind: ConfigMap
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: pv
  name: pv-pravega-controller
  namespace: streams
---
apiVersion: v1
data:
  logback.xml: |
    <configuration>
      <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <charset>UTF-8</charset>
          <pattern>%d %-4relative [%thread] %-5level %logger{35} - %msg%n</pattern>
        </encoder>
      </appender>
      <appender name="METRICS" class="io.pravega.shared.metrics.MetricsLogAppender"/>
      <logger name="io.pravega.controller.util.Config" level="WARN"/>
      <logger name="io.pravega.controller.server.ControllerServiceStarter" level="WARN"/>
      <logger name="io.pravega.segmentstore.server.host.ServiceStarter" level="WARN"/>
      <logger name="io.pravega.segmentstore.server.host.ZKSegmentContainerManager" level="INFO"/>
      <logger name="io.pravega.segmentstore.server.host.ZKSegmentContainerMonitor" level="INFO"/>
      <logger name="io.pravega.segmentstore.server.logs.DurableLog" level="INFO"/>
      <logger name="io.pravega.segmentstore.server.logs.RecoveryProcessor" level="INFO"/>
      <logger name="io.pravega.segmentstore.server.writer.StorageWriter" level="INFO"/>
      <logger name="io.pravega.segmentstore.storage.chunklayer.SystemJournal" level="INFO"/>
      <root level="${log.level:-INFO}">
        <appender-ref ref="CONSOLE"/>
        <appender-ref ref="METRICS"/>
      </root>
    </configuration>
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: pv-pravega-logging
  namespace: streams
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk-admin-server
  namespace: streams
spec:
  ports:
  - name: tcp-admin-server
    port: 8080
    targetPort: admin-server
  selector:
    app: zk
    kind: ZookeeperMember
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk-client
  namespace: streams
spec:
  ports:
  - name: tcp-client
    port: 2181
    targetPort: client
  selector:
    app: zk
    kind: ZookeeperMember
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk-headless
  namespace: streams
spec:
  clusterIP: None
  ports:
  - name: tcp-client
    port: 2181
    targetPort: client
  - name: tcp-quorum
    port: 2888
    targetPort: quorum
  - name: tcp-leader-election
    port: 3888
    targetPort: leader-election
  - name: tcp-metrics
    port: 7000
    targetPort: metrics
  - name: tcp-admin-server
    port: 8080
    targetPort: admin-server
  selector:
    app: zk
    kind: ZookeeperMember
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie-headless
  namespace: streams
spec:
  clusterIP: None
  ports:
  - name: bookie
    port: 3181
    targetPort: bookie
  publishNotReadyAddresses: true
  selector:
    app: bookkeeper-cluster
    bookkeeper_cluster: bk
    component: bookie
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: pv
  name: pv-pravega-segmentstore-headless
  namespace: streams
spec:
  clusterIP: None
  ports:
  - name: server
    port: 12345
    protocol: TCP
    targetPort: server
  publishNotReadyAddresses: true
  selector:
    app: pravega-cluster
    component: pravega-segmentstore
    pravega_cluster: pv
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: pv
  name: pv-pravega-controller
  namespace: streams
spec:
  ports:
  - name: rest
    port: 10080
    targetPort: rest
  - name: grpc
    port: 9090
    targetPort: grpc
  selector:
    app: pravega-cluster
    component: pravega-controller
    pravega_cluster: pv
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk
  namespace: streams
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: zk
      kind: ZookeeperMember
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie
  namespace: streams
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: pv
  name: pv-segmentstore
  namespace: streams
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: pv
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: pv
  name: pv-pravega-controller
  namespace: streams
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: pv
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: zookeeper-size
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
  name: zk-size-3-f3f72c8f
  namespace: streams
spec:
  backoffLimit: 10
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        app.kubernetes.io/component: zookeeper-size
        app.kubernetes.io/instance: zk
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: zookeeper
        app.kubernetes.io/part-of: pravega
        release: zk
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - bash
        - "-c"
        - |
          size=3
          configured=$(sed -n 's/^CLUSTER_SIZE=//p' <<<"${ENV_SH-}")
          if ((configured > size && (size < 3 || size * 2 <= configured))); then
              echo "the ConfigMap still has $configured members, and a scale-down to $size is unsafe; restore the replica count"
              exit 1
          fi
          if ! getent hosts zk-headless; then
              getent hosts kubernetes.default.svc || { echo 'DNS lookups are failing'; exit 1; }
              echo 'the ensemble is not running yet, so there is no size to update'
              exit 0
          fi
          until timeout 10 bash -c 'exec 3<>/dev/tcp/zk-client/2181; echo srvr >&3; cat <&3' | grep -q '^Mode: '; do
              echo 'waiting for the ensemble to have a quorum'
              sleep 5
          done
          zk() { timeout 60 zkCli.sh -server zk-client:2181 "$@"; }
          zk create /zookeeper-operator ''
          zk create /zookeeper-operator/zk CLUSTER_SIZE=3
          zk set /zookeeper-operator/zk CLUSTER_SIZE=3
          zk get /zookeeper-operator/zk | grep -qx CLUSTER_SIZE=3 || exit 1
          for _ in 1 2 3 4 5 6; do
              members=$(zk config | sed -n 's/^server\.\([0-9]*\)=\([^:]*\):.*;\(.*:\)\{0,1\}\([0-9]*\)$/\1 \2 \4/p')
              surplus=$(awk -v size="$size" '$1 > size' <<<"$members")
              [ -z "$members" ] || [ -n "$surplus" ] || exit 0
              unreachable=
              while read -r id host port; do
                  [ -z "$id" ] || timeout 5 bash -c "exec 3<>/dev/tcp/$host/$port" || unreachable+=${unreachable:+,}$id
              done <<<"$surplus"
              [ -z "$unreachable" ] || zk reconfig -remove "$unreachable"
              sleep 5
          done
          [ -n "$members" ] && [ -z "$unreachable" ]
        env:
        - name: ENV_SH
          valueFrom:
            configMapKeyRef:
              key: env.sh
              name: zk-configmap
              optional: true
        image: pravega/zookeeper:0.2.15
        imagePullPolicy: IfNotPresent
        name: size
        resources:
          limits:
            cpu: 500m
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: zk-zookeeper
  ttlSecondsAfterFinished: 600
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk
  namespace: streams
spec:
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app: zk
  serviceName: zk-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: logs
        pravegagen.io/checksum: 131fc5000f3bd62a
      labels:
        app: zk
        app.kubernetes.io/component: zookeeper
        app.kubernetes.io/instance: zk
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: zookeeper
        app.kubernetes.io/part-of: pravega
        kind: ZookeeperMember
        release: zk
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
            weight: 100
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: zk
                kind: ZookeeperMember
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/zookeeperStart.sh
        env:
        - name: ENVOY_SIDECAR_STATUS
          valueFrom:
            fieldRef:
              fieldPath: metadata.annotations['sidecar.istio.io/status']
        - name: ZK_SERVER_HEAP
          value: "1024"
        image: pravega/zookeeper:0.2.15
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /conf/pre-stop.sh
        livenessProbe:
          exec:
            command:
            - zookeeperLive.sh
          failureThreshold: 3
          initialDelaySeconds: 60
          periodSeconds: 10
          terminationGracePeriodSeconds: 5
          timeoutSeconds: 10
        name: zookeeper
        ports:
        - containerPort: 2181
          name: client
        - containerPort: 2888
          name: quorum
        - containerPort: 3888
          name: leader-election
        - containerPort: 7000
          name: metrics
        - containerPort: 8080
          name: admin-server
        readinessProbe:
          exec:
            command:
            - sh
            - "-c"
            - flock -n /data setsid zookeeperReady.sh 2>/dev/null
          failureThreshold: 3
          initialDelaySeconds: 10
          periodSeconds: 10
          timeoutSeconds: 30
        resources:
          limits:
            cpu: "1"
            memory: 2Gi
          requests:
            cpu: 250m
            memory: 2Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          exec:
            command:
            - zookeeperLive.sh
          failureThreshold: 90
          periodSeconds: 10
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /conf
          name: conf
        - mountPath: /logs
          name: logs
        workingDir: /data
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: zk-zookeeper
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: zk
            kind: ZookeeperMember
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: zk-configmap
        name: conf
      - emptyDir:
          sizeLimit: 256Mi
        name: logs
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        app: zk
        release: zk
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie
  namespace: streams
spec:
  minReadySeconds: 20
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 4
  selector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
  serviceName: bk-bookie-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: conf,logs
        pravegagen.io/checksum: 84448969f0d09e23
      labels:
        app: bookkeeper-cluster
        app.kubernetes.io/component: bookie
        app.kubernetes.io/instance: bk
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: bookkeeper
        app.kubernetes.io/part-of: pravega
        bookkeeper_cluster: bk
        component: bookie
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
            weight: 100
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: bookkeeper-cluster
                bookkeeper_cluster: bk
                component: bookie
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - command:
        - bash
        - "-c"
        - |
          set -e
          export JMXLOCALONLY=${JMXLOCALONLY:-true}
          cluster=/${PRAVEGA_PATH:-pravega}/${PRAVEGA_CLUSTER_NAME:-pravega-cluster}/${BK_CLUSTER_NAME:-bookkeeper}
          IFS=', ' read -ra journals <<<"${BK_journalDirectories:-/bk/journal}"
          IFS=', ' read -ra ledgers <<<"${BK_ledgerDirectories:-/bk/ledgers}"
          while [[ $BK_allowStorageExpansion != true && -f ${ledgers[0]}/current/VERSION && ! -d ${ledgers[-1]} ]]; do
              echo "Ignoring the ledger directory ${ledgers[-1]}, which has no volume. To add it, run pravegagen apply."
              unset 'ledgers[${#ledgers[@]}-1]'
              BK_ledgerDirectories=${BK_ledgerDirectories%,*}
          done
          zookeeper() {
              local option options=(-XX:TieredStopAtLevel=1)
              for option in $OPTS $BOOKIE_MEM_OPTS $BOOKIE_GC_OPTS $BOOKIE_EXTRA_OPTS; do
                  [[ $option != -D* && $option != @* ]] || options+=("$option")
              done
              java -cp '/opt/bookkeeper/lib/*' "${options[@]}" org.apache.zookeeper.ZooKeeperMain -server "${ZK_URL//;/,}" "$@"
          }
          await_zookeeper() {
              local server reply end=$((SECONDS + 60))
              while ((SECONDS < end)); do
                  for server in ${ZK_URL//[,;]/ }; do
                      reply=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/${0/://}" && echo srvr >&3 && { cat <&3 || true; }' "$server" 2>/dev/null) || continue
                      [[ $reply == *"not currently serving"* ]] || return 0
                  done
                  echo "Waiting for ZooKeeper at $ZK_URL"
                  sleep 2
              done
          }
          if [[ $BK_gcWaitTime =~ ^[1-9][0-9]*$ && $BK_minorCompactionInterval =~ ^(0|-?[1-9][0-9]*)$ ]]; then
              longest=$((BK_gcWaitTime / 1000))
              if ((BK_minorCompactionInterval == 15 && longest >= 15)); then BK_minorCompactionInterval=$((longest + 1)); fi
              if ((BK_minorCompactionInterval > longest)); then longest=$BK_minorCompactionInterval; fi
              if [[ $BK_majorCompactionInterval == 300 ]] && ((longest >= 300)); then BK_majorCompactionInterval=$((longest + 300)); fi
          fi
          for i in "${!journals[@]}"; do
              journal=${journals[i]}/current mark=lastMark.$i
              ((${#journals[@]} > 1)) || mark=lastMark
              checkpoint=$(for directory in "${ledgers[@]}"; do od -An -tx1 "$directory/current/$mark" 2>/dev/null | tr -d ' '; done |
                  grep -Ex '[0-9a-f]{32}' | LC_ALL=C sort | sed -n '1s/^0*\(.*\).\{16\}$/\1/p')
              [[ $checkpoint && -f $journal/$checkpoint.txn ]] || continue
              for file in "$journal"/*.txn; do
                  [[ $file =~ /([0-9a-f]{1,15})\.txn$ ]] || continue
                  if ((16#${BASH_REMATCH[1]} < 16#$checkpoint && $(stat -fc '%a * 5 < %b' "$journal"))); then rm -v "$file"; fi
              done
          done
          instance=$(sed -n 's/^instanceId: "\(.*\)"$/\1/p' "${journals[0]}/current/VERSION" 2>/dev/null) || true
          while [[ $instance ]]; do
              await_zookeeper
              answer=$(zookeeper get "$cluster/ledgers/INSTANCEID" 2>&1) || true
              if [[ $answer != *"$instance"* ]] && grep -Eq 'Node does not exist|^[0-9a-f-]{36}$' <<<"$answer"; then
                  echo "The volumes of this bookie belong to BookKeeper instance $instance, but ZooKeeper at $ZK_URL does not have that instance" \
                      "in $cluster. Correct the address, or restore ZooKeeper's volumes. Keep the bookies' volumes: they contain acknowledged data." |
                      tee /dev/termination-log || true
                  exit 78
              fi
              [[ $answer == *"ConnectionLoss for"* ]] || break
              echo "Waiting for ZooKeeper at $ZK_URL"
              sleep 2
          done
          exec /bin/bash /opt/bookkeeper/scripts/pravega_entrypoint.sh bookie
        env:
        - name: HOME
          value: /tmp
        envFrom:
        - configMapRef:
            name: bk-bookie
        image: pravega/bookkeeper:0.13.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - |
                [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
                idle=0
                while [ "$idle" -lt 4 ] && [ "$(cat /proc/1/comm)" != java ]; do
                    pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p')
                    idle=$((idle + 1))
                    [ -z "$pids" ] || { idle=0; kill -TERM $pids; }
                    sleep 0.3
                done
        livenessProbe:
          failureThreshold: 4
          httpGet:
            path: /api/v1/bookie/is_ready
            port: http
          periodSeconds: 15
          terminationGracePeriodSeconds: 5
          timeoutSeconds: 5
        name: bookie
        ports:
        - containerPort: 3181
          name: bookie
        - containerPort: 8080
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /api/v1/bookie/is_ready
            port: http
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "2"
            memory: 4Gi
          requests:
            cpu: 500m
            memory: 4Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /heartbeat
            port: http
          periodSeconds: 10
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /bk/index
          name: index
        - mountPath: /bk/journal
          name: journal
        - mountPath: /bk/ledgers
          name: ledger
        - mountPath: /opt/bookkeeper/conf
          name: conf
        - mountPath: /opt/bookkeeper/logs
          name: logs
      enableServiceLinks: false
      initContainers:
      - command:
        - cp
        - "-R"
        - /opt/bookkeeper/conf/.
        - /conf
        image: pravega/bookkeeper:0.13.0
        imagePullPolicy: IfNotPresent
        name: conf
        resources:
          limits:
            cpu: "2"
            memory: 4Gi
          requests:
            cpu: 500m
            memory: 4Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - mountPath: /conf
          name: conf
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: bk-bookie
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: bookkeeper-cluster
            bookkeeper_cluster: bk
            component: bookie
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 16Mi
        name: conf
      - emptyDir:
          sizeLimit: 1Gi
        name: logs
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: index
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: journal
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: ledger
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: bookkeeper-autorecovery
    app.kubernetes.io/component: autorecovery
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: autorecovery
  name: bk-autorecovery
  namespace: streams
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app: bookkeeper-autorecovery
      bookkeeper_cluster: bk
      component: autorecovery
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: conf,logs
        pravegagen.io/checksum: 84448969f0d09e23
      labels:
        app: bookkeeper-autorecovery
        app.kubernetes.io/component: autorecovery
        app.kubernetes.io/instance: bk
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: bookkeeper
        app.kubernetes.io/part-of: pravega
        bookkeeper_cluster: bk
        component: autorecovery
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - bash
        - "-c"
        - |
          set -e
          trap exit TERM
          await_zookeeper() {
              local server reply end=$((SECONDS + 60))
              while ((SECONDS < end)); do
                  for server in ${ZK_URL//[,;]/ }; do
                      reply=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/${0/://}" && echo srvr >&3 && { cat <&3 || true; }' "$server" 2>/dev/null) || continue
                      [[ $reply == *"not currently serving"* ]] || return 0
                  done
                  echo "Waiting for ZooKeeper at $ZK_URL"
                  sleep 2
              done
          }
          ledgers=/${PRAVEGA_PATH:-pravega}/${PRAVEGA_CLUSTER_NAME:-pravega-cluster}/${BK_CLUSTER_NAME:-bookkeeper}/ledgers
          BK_metadataServiceUri=zk://${ZK_URL//,/;}$ledgers
          BK_bookieId=${HOSTNAME%%.*} BK_ignoreLocalNodeInPlacementPolicy=true
          : "${BK_httpServerClass:=org.apache.bookkeeper.http.vertx.VertxHttpServer}"
          if [[ -f /var/private/tls/bookie.truststore.jks && -z $BK_tlsTrustStore ]]; then
              for store in Key Trust; do
                  declare "BK_tls${store}Store=/var/private/tls/bookie.${store,}store.jks" "BK_tls${store}StorePasswordPath=/var/private/tls/bookie.${store,}store.passwd"
              done
          fi
          export BOOKIE_CONF=/tmp/autorecovery.conf JMXLOCALONLY=${JMXLOCALONLY:-true}
          for name in ${!BK_@}; do
              [[ $name != BK_[a-z]* ]] || echo "${name#BK_}=${!name}"
          done >"$BOOKIE_CONF"
          properties=
          for option in $OPTS $BOOKIE_MEM_OPTS $BOOKIE_GC_OPTS $BOOKIE_EXTRA_OPTS; do
              case $option in -D* | @* | --add-*=*) properties+=" $option" ;; esac
          done
          export OPTS='' BOOKIE_MEM_OPTS=$AUTORECOVERY_OPTS BOOKIE_GC_OPTS=-XX:+UseSerialGC BOOKIE_EXTRA_OPTS=$properties
          bookkeeper=/opt/bookkeeper/bin/bookkeeper
          until await_zookeeper && "$bookkeeper" shell whatisinstanceid >/tmp/answer 2>&1; do
              echo "Waiting for the bookies' metadata at $BK_metadataServiceUri: $(grep -m 1 -E 'Error|Exception' /tmp/answer)"
              sleep 10
          done
          while java -cp '/opt/bookkeeper/lib/*' $properties org.apache.zookeeper.ZooKeeperMain -server "${ZK_URL//;/,}" ls "$ledgers/cookies" 2>&1 |
              grep -q '^Node does not exist'; do
              echo "Waiting for the first bookie to register in $ledgers"
              sleep 5
          done
          exec "$bookkeeper" autorecovery
        env:
        - name: HOME
          value: /tmp
        - name: AUTORECOVERY_OPTS
          value: "-XX:ActiveProcessorCount=2 -Xmx126m -XX:MaxDirectMemorySize=126m -XX:+ExitOnOutOfMemoryError"
        envFrom:
        - configMapRef:
            name: bk-bookie
        image: pravega/bookkeeper:0.13.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 4
          httpGet:
            path: /heartbeat
            port: http
          periodSeconds: 15
          terminationGracePeriodSeconds: 5
          timeoutSeconds: 5
        name: autorecovery
        ports:
        - containerPort: 8080
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /heartbeat
            port: http
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "1"
            memory: 384Mi
          requests:
            cpu: 50m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /heartbeat
            port: http
          periodSeconds: 10
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /opt/bookkeeper/conf
          name: conf
        - mountPath: /opt/bookkeeper/logs
          name: logs
      enableServiceLinks: false
      initContainers:
      - command:
        - cp
        - "-R"
        - /opt/bookkeeper/conf/.
        - /conf
        image: pravega/bookkeeper:0.13.0
        imagePullPolicy: IfNotPresent
        name: conf
        resources:
          limits:
            cpu: "1"
            memory: 384Mi
          requests:
            cpu: 50m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - mountPath: /conf
          name: conf
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: bk-bookie
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 20
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 20
      volumes:
      - emptyDir:
          sizeLimit: 16Mi
        name: conf
      - emptyDir:
          sizeLimit: 1Gi
        name: logs
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: pv
  name: pv-pravega-segment-store
  namespace: streams
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: pv
  serviceName: pv-pravega-segmentstore-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: heap-dumps
        pravegagen.io/checksum: 006786909727ceaa
      labels:
        app: pravega-cluster
        app.kubernetes.io/component: segment-store
        app.kubernetes.io/instance: pv
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: pravega
        app.kubernetes.io/part-of: pravega
        component: pravega-segmentstore
        pravega_cluster: pv
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - segmentstore
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        envFrom:
        - configMapRef:
            name: pv-pravega-segmentstore
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - |
                hand_over() (
                    server=$(grep -ls 'segmentstore[.]server[.]host[.]ServiceStarter' /proc/[0-9]*/cmdline | cut -d / -f 3 | head -n 1)
                    [ -n "$server" ] && jar=$(mktemp) && echo "$HANDOVER_JAR" | base64 -d >"$jar" || exit
                    set -- $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS
                    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
                    timeout 75 java -Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$jar:/opt/pravega/lib/*" Handover "$server" "$@" \
                        2>&1 >/dev/null | tee -a "/proc/$server/fd/1"
                )
                hand_over
                [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
                idle=0
                while [ "$idle" -lt 4 ] && [ "$(cat /proc/1/comm)" != java ]; do
                    pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p')
                    idle=$((idle + 1))
                    [ -z "$pids" ] || { idle=0; kill -TERM $pids; }
                    sleep 0.3
                done
        livenessProbe:
          exec:
            command:
            - /bin/sh
            - "-c"
            - curl -fsS -m 4 -o /dev/null http://localhost:6061/v1/health/liveness
          failureThreshold: 6
          periodSeconds: 5
          terminationGracePeriodSeconds: 5
          timeoutSeconds: 5
        name: pravega-segmentstore
        ports:
        - containerPort: 12345
          name: server
        readinessProbe:
          exec:
            command:
            - /bin/sh
            - "-c"
            - "[ \"$(curl -fsS -m 4 http://localhost:6061/v1/health/readiness)\" = true ]"
          failureThreshold: 3
          periodSeconds: 10
          successThreshold: 3
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "2"
            memory: 4Gi
          requests:
            cpu: "1"
            memory: 4Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          exec:
            command:
            - /bin/sh
            - "-c"
            - curl -fsS -m 4 -o /dev/null http://localhost:6061/v1/health/liveness
          failureThreshold: 90
          periodSeconds: 10
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /etc/pravega-logging
          name: logging
          readOnly: true
        - mountPath: /etc/passwd
          name: users
          readOnly: true
          subPath: passwd
        - mountPath: /heap-dumps
          name: heap-dumps
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: pv-pravega-segment-store
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-segmentstore
            pravega_cluster: pv
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-segmentstore
            pravega_cluster: pv
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: pv-pravega-logging
        name: logging
      - configMap:
          name: pv-pravega-segmentstore-users
        name: users
      - emptyDir: {}
        name: heap-dumps
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: pv
  name: pv-pravega-controller
  namespace: streams
spec:
  progressDeadlineSeconds: 1800
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: pv
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: heap-dumps
        pravegagen.io/checksum: 8603407cdde9f821
      labels:
        app: pravega-cluster
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: pv
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: pravega
        app.kubernetes.io/part-of: pravega
        component: pravega-controller
        pravega_cluster: pv
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
            weight: 100
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app: pravega-cluster
                  component: pravega-controller
                  pravega_cluster: pv
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - controller
        envFrom:
        - configMapRef:
            name: pv-pravega-controller
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - |
                [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
                idle=0
                while [ "$idle" -lt 4 ] && [ "$(cat /proc/1/comm)" != java ]; do
                    pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p')
                    idle=$((idle + 1))
                    [ -z "$pids" ] || { idle=0; kill -TERM $pids; }
                    sleep 0.3
                done
        livenessProbe:
          failureThreshold: 4
          httpGet:
            path: /v1/health/liveness
            port: rest
          periodSeconds: 15
          terminationGracePeriodSeconds: 5
          timeoutSeconds: 5
        name: pravega-controller
        ports:
        - containerPort: 10080
          name: rest
        - containerPort: 9090
          name: grpc
        readinessProbe:
          exec:
            command:
            - /bin/sh
            - "-c"
            - "[ \"$(curl -fsS -m 4 http://localhost:10080/v1/health/readiness)\" = true ]"
          failureThreshold: 3
          periodSeconds: 10
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 250m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          failureThreshold: 90
          httpGet:
            path: /v1/health/liveness
            port: rest
          periodSeconds: 10
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /etc/pravega-logging
          name: logging
          readOnly: true
        - mountPath: /heap-dumps
          name: heap-dumps
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: pv-pravega-controller
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 20
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 20
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-controller
            pravega_cluster: pv
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-controller
            pravega_cluster: pv
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: pv-pravega-logging
        name: logging
      - emptyDir: {}
        name: heap-dumps
