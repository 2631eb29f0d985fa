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
  BK_diskUsageThreshold: "0.92"
  BK_enableStatistics: "true"
  BK_gcWaitTime: "10000"
  BK_httpServerEnabled: "true"
  BK_httpServerPort: "8080"
  BK_isForceGCAllowWhenNoSpace: "true"
  BK_journalMaxBackups: "1"
  BK_journalMaxSizeMB: "256"
  BK_ledgerDirectories: /bk/ledgers/a,/bk/ledgers/b
  BK_logSizeLimit: "134217728"
  BK_lostBookieRecoveryDelay: "600"
  BK_majorCompactionInterval: "300"
  BK_minorCompactionInterval: "15"
  BK_statsProviderClass: org.apache.bookkeeper.stats.prometheus.PrometheusMetricsProvider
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
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=2 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Dbookkeeper.write.timeout.milliseconds=10000 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -DensemblePlacementPolicy=org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy -Djdk.nio.maxCachedBufferSize=131072 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dmetrics.prometheus.enable=true -Dmetrics.statistics.enable=true -Dorg.apache.bookkeeper.conf.readsystemproperties=true -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=pv -Dpravegaservice.container.count=4 -Dpravegaservice.container.parallelStarts=4 -Dpravegaservice.rest.listener.host=0.0.0.0 -Dpravegaservice.service.listener.port=12345 -Dpravegaservice.zk.connect.retries.interval.milliseconds=300 -DreorderReadSequenceEnabled=true -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  NFS_MOUNT: /mnt/tier2
  TIER2_STORAGE: FILESYSTEM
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
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: pv
  CONTROLLER_SERVER_PORT: "9090"
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.health.frequency.seconds=1 -Dcontroller.metrics.prometheus.enable=true -Dcontroller.metrics.statistics.enable=true -Dcontroller.retention.bucket.count=8 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=pv -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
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
binaryData:
  pravegagen.jar: UEsDBBQAAAAAAAAAIQALrIzWKAAAACgAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQcmVtYWluLUNsYXNzOiBwcmF2ZWdhZ2VuLklkZW50aXR5QWdlbnQKUEsDBBQAAAAIAAAAIQBF/9mIcAYAAJ4LAAAeAAAAcHJhdmVnYWdlbi9Db250YWluZXJMb2dzLmNsYXNzjVZrdxPXFd3XkjyyPBBHNiTKsukESJEl22peJLEJje2QVEQGgolTIC1cpIs0II+UmSsDSSil74b0nbYJbUjapnVfaUsbCyhrhX5q1+rX/oH+jK6utO6+kvADBI28fJ/nnDln73POzN//++cPADyChRg6ELIQthFBp0DPMTknM2XpFTO7jxxTeS3Quc31XL1dIJQcnLEQFehtCNW0W86M+748lXMDHYOFUBe6YVtYY2Mt7hC4u+rLOVWUReVlJiuelq6n/FylGAhE89wrT3PZk1s2ZyyNRXEnTzNqjvd7/EpeBUHFD2LoRZ+FdTbW4y76sML2lNKyILUUCAda0uWHkrnlOKa173rFscFcxS9mZFXmSyrzUqVyXKmq8jNGjyJSj1lICKxd1stVvGLkzGLzF8MANlj4mA0H9wpsuL0txldUelK7s6oB284IGr8tPQah+2x8HFv4rLLUKtC7fbfoerIsIHZGMUiFTHpzFGkBxDCMEQsZG5/A/avIaQYlEPNVtSzzarxM/UfbhN0OiJuOYvTqQRsP4WGByJwbuIwgncy1gbiNvezgjOHmERuP4jHDbMktF3zlCWxO3vLpy2x3YwzbLDxuYzs+eZ2ApWvac7Xypa74AuuTK7WzrXNaGMeEhUkbT2KHQPxmEQGrJINd6qRu0HHAaDxt41PIMmW8xnFfciUuzdxnJj5D1RcKL98/9NhpQ8aUjV3YzbNZqck9s3dduxgPmHRhVe0VuOvG24ka4VF+DM8iZIbnbMzgeZaZrFaVVxAYTn4Uzlpm6OJ+Jk7GWDpo4wV8hojpyvX0WB3VEtu9OGTjMEzB+ErymVvbZc7/qZfBgxMmzLyNApjma5nxu2qzk0vsE+isIbdoowSXe1ko3IBXC+bBA6YsjtsoY5YJWFBVXWJQ2RgqqFp40YYPQn3nsmKWzaOoyGu0Kv1AcXsLJrLGcs3GXMNyvlLz2KlO4pSFl2y8jFdWVfyUNM8NzcqTlE1ms03tz9k4Y7TXVFqFOmmsmMjO2viCyTjLDXbMVvUpU0Zno/iyQJcz7lV0SfmOIearhuKvCfQns7cj8lWBB50TylcOkVIFRx5l+jq04uTLtcCsS7LgsMP5mre64gTKn1PsD68x6VfU6l51tBbIchTfJL+OGzhRfFtg05BzpKZXmTshAyfPBDDmTri6RMHvMmdotzjL3uvkr/fsYCSK1wW2OPtKNBcorem4k5ceg3TyJQajRpxppR1XG7+i+AFBcWSRyiMxnMMb5u3y5i0omjE0/8jGj/EWteZkuaZ2HzXFvgqsFuNjxtzbNt7BTyjcfDSzKnf7ztfKszaZl7sZtzHS91R27/S+Q89Nm3Zys2XmAl9nJMLTM8ZdAfvpveOTOw5NZXO57DT1p92iJ3XN51XfDQ1v28GJ7bSQ+qjtdXCGLE5WCjS1hnWXPz4lq/vkkTL3sR0n86wVl75YeI/9tm3FPtOYlkQt/J7vr9XA+n6tyiRYIXNRoOPgBAPz1Ys111eNnDektO3/y3JPmtrl26qbnxXgJ8E9+Cl+BoF3uetAD/c/x5al/Uae8EuB+1809vOIm1djY82KbcxnWnO5MUca/7/k/ldcvcJ1mPNY6hJE6iqs/ZfQtYBYOt5TR3xXavhv6OrDPfPoHq6jvw8b5QI2p9JD8WQ8VcdQqI4HLlJd4NccM+hYxL0IW+i20Gth2GJ3E9wtMo7Vpx3chfEbKnXSk9/idxz58mx6JUL0qot3/0gP1bH1CkYFRsOJ8BU8IfAmrpnVUwJ/wfBoJBGJ76wjdx6d84v/vIoB+r9ntDN9Fc9yNU31ffFPc0hEONRxINFZx2dHLTMduYBNqVsKDoQPM7aE9dfFVxPWBw3zZ1PvI5awruBoB55PDSzgWCJyGV748NZoild6XfQyTixAG+P9PNj8+lvoMTenWzen5xcfX0ZrAzo/NN964x9iI1H5D/YQGAt/WPMvPPFvArESHJg2ST1D2XrO/LJBzLhzBZ8XlGj+/og/tWh9j6Qaol8zT7/QED09D8t4uZ28ffE8ov0D7yB80ZwMvItNLRjiX2L0jbNCHV+Jf72JxTwi8dRo+CrO7W/JpQ1c3+DQb8S+xcWAWXzHABg2d9+7fvT9polL+OG1pcjvQOfaScHg2RDHGXoj1DAvz3F+fymIEYT4ByQMmMfeRm+6/zLOmzWny7hwbRnLEMTdK638D1BLAwQUAAAACAAAACEAhMBp2AcEAABgBwAAIAAAAHByYXZlZ2FnZW4vQ29udHJvbGxlckNoZWNrLmNsYXNzfVVrU9tGFD0bCDLOQol5JIU0Tdo8bAq4z4QW0tQVBlyMTS2ZFPfhLmYxAiE5kkyS9i/0DzT/Ip4WPM1M872/qa+7xmBcNB2NpNXeu2fPuXvv1R9///Y7gPv4MYoL6NHQy3ERfQxDu+JAJG3hVJP5zV1ZCRj65i3HCj5l6Ikn1jVEGIZrnjiQVVGVTnJVBmJLBKIfUVzSwDkGMMhw03KTba9kxXUCz7Vt6SXrgWUnddfZtqoEXFopFwtZhli2s6sReJZTnVNwQxyXFRbXs0XDTBfKudRqOgoNw4rsCMPd+PmF52cS6/0YwxUNVzlexzjD+Bn6+ik3fUdW9hgi+21BDKPZEJ0tZtc43sB1hn4jrRcL6XJphYGVlOUGx03F+QppMwtE2zDz5LCYyabLaylzWfm8zXFL+dzo9llLGcajfGGh46y03uG4q7T21X1p2r5an+CYxDukYzlvmOXjxXo+Z6YyOQqSni/mTKKTiWIaMxqSHO/ive5Dy2xJJ7CCZwy9nhRbDFPxUK2JbMiiOQX8AceH+Ighavm6u1+zZSBbCVLScJ/h6n8iLCxHelm36kfwMVmTvqzuE5gfuJ5spUfLwY/iHubU2c4zTIYzCjveCCg5xztZNnOKSKO6EyjYzzhS+JxyyZOP65YndWVgGAvJoIxCXKCsPMmEGUfsS78mKlIpX+RYwjKJrUoCuBMCkDg/pRZ+wbECynbuPnFyJ4gMI/FQ/xzyGtY4vkShqyqPHSgfSIewfcrSswyOa3YuUVIbmhxFrDMMusGO9M5sORbvOtiC3K77wp6L4CuG622DL70DqyLPx7KErzV8w/EtvmO43Nk64wSyKj2qoMA9ITkaz4SKK+F7DoFNBu1A2HWZ31akunzbcOS8Balhm6OKHTqU87wJpLJDSyTlcfb/O0I7PCEBC4uHKr9djj3VFy9WbNcnHvudCJ2tiRR9BLfaLUQz0qaZyS0xDFDy+4FwgnWlksK1kF5MFbNmOZtfMlolThWou1tkGjACUdlbFTVTbNqqlry6Q+WVflqRtcAiGA0HVMQd5qcWyqiMQwek28L3Jfk96y7ALo6kpMWSesIYdX4GGz0Yh4NBGrv0S7iAB/RdO/M9i5jqmzTuoZv+EmR5TCOdxozetyePwCZfQttooL+B144Q+xWjDUz8DN7Amw281cTtF+TI4NGTg/1D/Y9pREDN+QR4oQX4E3rpAnYbiM9P/oLRJqZWpw7x/nPEX+LehpqKzR7hk1y38dJ07MHEIR6+mIrph0g3kTnE6nNEyGq8moo9ornc9EQTG63pQXJuojzdROVVh9UQev7CLJGaHv4T1zQqv4Bme8lap3vvVPQIvZXoiKJwCEshKIwn9Iy2wvkUP/RF/gVQSwMEFAAAAAgAAAAhAFJDdOVADwAAsyAAABkAAABwcmF2ZWdhZ2VuL0hhbmRvdmVyLmNsYXNztVoLfFTllf+fzCR3ZvKRhIQAAyjRRpkEYpCqaAI2D4IMTh4QCCa04k3mJhmZl3NnEKht7du+tA/bCopVa0trsQUqkwS0Ym212+0+2u7+drtb1+1vf7vbfbb76nYpyp5z751kJhkD+vsVZO79vu985zvfOf/zuj9/+Prp7wBYTz/woQQuDW6FUpQRqu7U9+nNUT0+1tw7fKcxkiaUbYjEI+mbCa5Aw4APHng1+BTKoQrI+w+YaSNG8MT1eGJHJGZYG7Z6UYFKDVUKC1FNqEmm9H3GmD5mxJu36PFwYp+RIpQO81ScQFtLLzh/ZN9ihSWyyRPVzXQ3k2rwEy5PpMaa9aQ+Mm40H0wk9hpG0kg1DyUSt1pvPizHCg2XKVyOlYR1kUSzc2azaYzFjHjaTCdSBg9SfHazPejnQWTE6EzERyNjfOCYkR7au3N7iLAo0BDKu2Q6FYmPtVaz7q5QuBJvI2jJVGLEME3C9YFQkdu1NoSKCrxLT/NEqtWHpbhKtH814brA3LOC829vGBBNBRQa0EjwThMQ6kLzK6pVwxrCktkHdmQi0bCocTVcHjQzz2n9ydy1CuvwdkaFnkwa8TChqYjMc1XmcG0V61yvcIOYpoK13BnNMGxSPXrM8OBGOWzEnrEOa1FoFUpPOmGzkbtuVLgZ72DFO5SE6rkSaGhnpOTZfiQRiyXi09y3JMy0yNKpsElOqGVZ+jLD0Yg5boSDfe3hcIptKhSbFW7BFoZ6PkVfIpW28B30oQ1bxXy3EgJFzTdXO5bJuhV60Etwm0Z0VKw1v7CsuQpsU9iOfoKywZuDazCwu5gN3jzyrUN2ym0GCOsDb4WDhIgK3KYwKOHElcrENexmv5+Rb8d4KnG3Phxlg7+LTTuqR6JGuKVO7L1HwHXHLEzZcWheTFVgWGEEjEZXNMEKqS2GSRZsFGMaxhUiuJOwcIZkeyaetiKWj408PagtcH1nulW4RBVi4HjlHtejjAN3INgwoCGZu2YmHYk2t6dS+oFQxEyXIwVTQ1ohg32M+hkSWSWUJNj8VxWYsPDK07R8dgL7xTwHCP5A3mpnIhrlHZFEvFUkeXdhZLYU4MF7ONA2S7Ty4H3iPrFwNBI3yvF+fEDDB0W8D7EvWfvibPlRtktzn54eJ7QW0efuN3T7gs0s80fwUQ33KXwMH89paJpkM/9w6FQpQw+3R6MdB9IyXBooxqlhd4cPB/FJUcCn+C6B3R0NAx48wCo8e6+sfEbhs/gcr5jJaIQ1u6oYDIrILRb6vMIX8EWJa2ERZB79Dgn5IYXDeJjhG2EH1dkPCIsD+fYKOvPM/Age1fAlhcfweE6/BSRsi3Hd7DH22yFlSHZ8WeFJfIWhFbemC7OQAw+58lGFr+HrzCESDxv7e0dtMAY9+AZrpWmTkDyt8E18i7FtpvVU2twVEYsW9ZAhIT+hcBLf5khsZoZNa0GuFgwWSYNCfkrIs8KwOIUHkwpTOE0oNzmAphKcedIM3xuLCHApiYRZPovnNHxHQuHzhBV5KbffjlH9EpY6x42RvYSNgTcXB52Y4gSzahBeUPguXmTLcGggrCww8mgmboGiuT+TZMhZsej7eEnDywo/wB8QbnrLZ7MBJD0679cG5j21CDi8rPk/VPgR/ohFN1IMslqbiCXqY0WyltjnYq0e/AlDY9wpViQM/xg/0fBThT+TeFpTZI9V8/AoGi+F/KnsaJMQ/JcKPxOE+yLmZq4YJU3K9F8r/FxKRc2I6knTCGv4G7Z+0dLErku69o8YSblffYceHjBSJr9Oz2n4W0L9pey2ZUPLQ84LzvnwD/hHDb9U+Cf8c0GE5JTE8UcCR5SZiA9tlcjyr4TljtXYEGmdo2VKcnE31z4MRbndvyv8Cr/mAKbH4wm2iyHEViF3kXReFNlL8Z8K/4X/5jBk7OeAbxeVcwiH3qCkDOtpnWl0sf5v8L8afqvwfzjHxcUbVYKbjFGzPhjmcyp7+7p69rR3hvbs7Olv39w1jZfCZMacz+M1Da8rXOB6HSuLcu5kdaaN7kSYs6i3q29LV3fX9nYupq8IXYRcdEAlilzkZh2MWPOEwWLpp2N2crwo7yIq9xAXKZU524Xr0uN6us5DHj68jn0zaTrgcf1SI/VGrce02n1Uzr0UVeZqC0u2Lbo5zoCRiy1UVE017Ars2Zt4k1VjzbXuxYwreZBqabFGSxQtJW6JGucH2zR4WQ42yGgqEXMS7VrJoaFL390qBy9XtIIu49jA15jLfmFBhLT3VNBKTtpUx+kvMGtRyrIEdxrErVTpOHMzRVNXKbqaVnHOkBg4zmExZcSlSCrqC7Nw4KEGNp/FipuINlotSuJOp/4S7iqlAF2jqJnWctjkUmBWpswVZkPltI7ertF1XDXR9YQFMzL0S5ooVAJPtZbTerpRo5sUtVBrwQZLa4ov2ptid9QzUlHeWOTQ+UtiZ0rk36joZpHfM2IbxvRQGwcSc2+EW7bwmrphY0TPmAaDPWLWOfGtzspEdTwRT6TrUsZYRHRihOWeHYo6JbBrEbMrlkwfkDM6PLS5GM94oi6R5r50Fl/BsFnHzUBc4iaV0xZFQckK0ml3Sl0tk7cqCuUmu+3JHurVqE/RNtqeK52t63Zbdakrpu+XQnDrVutDA+1QtFM+GCySDwYMy7hds3VyehszHFdewq5YQYOKhoj7Eh+HB9OMjMUNNnXbbHDOCTGzxnOQzpzfpeh22iPfNGwXq5mDeHHfctIVDUtfKS2Hk+UE+WFFBnEZp5nzxYjdHcGL5gAPsYYui3Fal7hmTFtkJOeuZp2jkp46QWdUUYzYy8pShmwiXB24JMh5KCltnJPyPZSS2pFjp6TIJokXaUUZ4s5nsR3P54aMjXNU9GZD0n5FB+ggay2dcCKbO2DpuUIC8nvmBGT2SB/dA5fc+15F7xeXdCUzaRl/UNGHxKfL9hoHmI49AIckjnxU0X3iVmXGXRk9agrpx7k2pLhGn2TIFWsW5Iz9Gj1Q0GwG42ljzEiJF31G9n92TvGc82X2vQcVfV5Q4jYjBw2ZuIbzVXtPT+/Ons6uPd3BUCjYz9GEFcLVfTw9oEczbDm1bWewa8fMcijYc0vX9ulxVWdvT09X546uTdNTlX3tO4Jd+TzdnVb69k0XVKZGj+UVhMHe6RUmjrE5pE8o1hUOsASMyJG9bK0d0vhrxJ3N5YUaSaUyybQRzuPp7We31NOZVF4FkEPIhovF8cLouyE0R/2tN/NfhghR1e+H96xYcVGub2VHw+9FcsZPVI8Nh/X6uHF3/VorEMzzDTLctY/DimXmqo5EghuclJ7sNtLjibBZWUZP++ib9C2Njis6QScJV84cGonvY1bNIesw3qGP6iOcLrg7LI/lj36UH4icTfYB8pE1apj1IZYpk2ydt6Us2LjjQNJ4a4v2kfPvbZi72qlHo/2RtNFaRU9VanRKUkVW0dfpqSp8hdU05cNyOq3oDD3LYWzYbgXlk2KxWOiEGekNcx/BqmSfCnLKS3Vy9jOt1FOsgaIXuGmerx/gSMgdgUbf44LrktSu0UsF7lyMlMOmTYwruGsq4aRTjmX0RXCHTQ/xqIS8PD40M8YveHw4bz3C44fzxgM8fqSAvlq+gfN7tXwftp496LWeC1Ft0Syxnh1SJFgSlMiXTuZ1hEd3osyS6/bGCVDjJLRTWNC4CDWnUNt4BksHV2exbOGqqsbTqAMmUH8Kq3h+9eAEmqqvyWItr1/Hj+r1/JPFTaewgZfbZFsH/+uiCQRPIXRC8i09yj9ulvxL8NLj9AS/iQTb4LIkWHsGFYMsQd8EdmSx6yiWhXIHvdM+6HY+YBL6JAxXFntPcB8G1upCDDGnL/O7hpJtGoYWwyffi50LHocXkvAfOIOEsL9rAneHVp/BwcHqe0qf44er0bWuf9Bd/d7+Sdw7iQ9P4BPV92fxaSadwoMl2LV6Cg8RutdM4RHCIbTwyxOEszjY01S1MYuv3uBuqn4qi2OHsKLWXfokFjeV1rqzON5U63bfkcUzk5jYdfTCi5M4c5p3IYvvncXy46IQS+pKuF5Dm4aUhiMbzrHUM2ryydddR01Xs5rkwstO4oc5vfwx66XRVnwWf2opmVX5cyhnj1/48HMB27XxGSwwFuHPY087ZINieYtsH5O5+Xmdt425/cUhuE/w86/ajmJFj/NSY72sZAa/ePBRlDY9vwh/N4m/P3rhx7yzhFVcjVdY3ErrKePleNUay9O+ZxVKz6PErd2i4ZUtGl6ttC4qMjzJNCXyFcWWp+Q+nvXx83rnniz6BsHYv9hXDfF4VSP/hLL4N0bCf3SveRmbCiaf9ZzE/5zE77JEuxwmNVQq2rIIbq8hzebFcFpEXr6J69gZKh+coAU9Z4hhyMxWu5qyVDVJi7K0bIIub3ELgCboipbS3EuZkBXKWENX2oxdWaq3cNOi+TUHObq82dBp8RTbG+Bfv8dhQNbpjS1ef6nfO0VNjETrjn6vc+2XscBflls6euFhv1tuN0nXTtENLpyldXx0qUxN0YYSHEZ5Db2D7+s+xmJQO/FMrb9sijaJaLzWVbgWX5OlW1gDWw3vJHWL9fX1nsUeAcDDqJFx4zPUbyyigQcfQanrmKWyRr+bpS3L0m2T9E7efEeWRmYMMCbX06b9uFGYcJyx9tZ6me1Kmy1qmW2E2VY68h2WA+zrTdHeErzEwUmO87vzjqmhhHWDacdqR/lriGk4qFH5BdwGj4YKe2T9t95yOfE64HcIs+edR0CjdcvP4wY3nUNr/cpZCP0Vfu04VoBHErNWzLbgXTOR6rjlZz5pixw/WwSy3NHTOElmlu62KOirVlw/yv+4NbMp6TE+tZyf2wSME/TuPPA12agqY9XYqHqbvFmoamODu/3aGbqHSd87Re9zCS5+tnqKPkCYog8XbNtdsE2zHIM+chgVawQCFmD8/tLVMvhYCaPpE3YwPIqVuTPy1iboU7njHs+Docz4S2cLfE/uZLq/RWtyTdGnSywpPM7VvIxpm7JV3hwZfXyszzlv3RR9jsATnoKJJ6D5fS2eoxdeyF8SKb9geci9fvdM2N0I9TqW5WBw5BwazkPxy3ms0dBWew7LLUQs4anX0aDR/ZoE6SM38+xvsdix2teqSqSWcVBR62Qyr41s6nciMn2Dfxfz8xhc9G16hv/J2wRN0nMk/0PCMt74Cl6l5zlw/obO0nfLvPQifZ9ehv//AVBLAwQUAAAACAAAACEAXeaDzpAHAABZDwAAGQAAAHByYXZlZ2FnZW4vSWRlbnRpdHkuY2xhc3OdVvl/G9UR/z7LycryJsQbx0nThC5JAFmWLULbAFVIIzummMiS64s6bpuupWd5E2lX7K6cOL0PKKU39AB6n+kRimmJbHBL6AUtPf6itp/OrFay7CgxH/SD3r59M983x3dm543/vfwKgHvw7wjaEFLQrmIbtgvsOmcsGomiYRUS2blzMucJbD9uWqZ3QiAU7Z3uQBgdCiIqOqEK7C47xqIsGAVpJUby0vJMb0kgXJKekTc8Q2BPukliNHidZJSdKm7BLoJfNIoV6Qr0pP27K55ZTIw5dlk6nildX1ZTsRvdAu2uZ5BFetp2CgmjbOQWZOKSbZ+XkqQTDJ2YIIlkBD3Yq2CfirexU7tb2MBgS1ZOwdsFbr05XAT7EQrjVoGOhBk4yTfoKm7DIQJypJEXOBZNrwdvwnNMq5DcytDe2UEFRwS6W7kewWGEIuT+nZycqEAm2jKareO25dXTDB1T0Ye4wLay4bhSYH90drC3NWAYAwLiaBh3UdLmbafEkTmMu1W8E+8S6CxIL5AmCtzRIhi917+K4BjuUXCvivvwng3sqwnQTfKRilEkeuxpRqxxM9l7RsFxAa0pKuNyvuIaRQVE2L2b4QYrZjEvnQju54SmyN3JBannihXXk86drl7Prm5aOgsNqTiFYTLCKJelRTnuf1NuBdckGeJ9DPHgJs26+TfUDOMhioa+YLi6RxbWoq2HkRYw4/pcxaPXpqs7sigNV+r2vL4eAp3puEHv6IA+TuZLx39ZMixzXrqeq18wvQX/VR3HWyDpC47tSd30Btj8jIosxqikPbueke5oy0QmMc40ndiUqXqQphVMCRzwD0w7MbjkyZTjGEsjVrnikZA0ShFM4mHG+ADxkXk4zfw6o2IWH6QqK9pcZfsCcMJoUk3WZD+s4iw+Qvmig1SxSMyINnF51CgHcnMqciCwTreZs/e2KuCbpjvIYxjzAm1mXsGCwMHrXMxWvCYfC0y983QbU69BOMqgoY/VclgnZJxSYXoeZXRuqSm/7EBJhQWbwuR6tkNl27celebbWpk/zSY8osIBFVWnZzfMpBBHqR9xV6ioWMQFLr6LJhHFb/1n+GBJxSUu9hAVewQfw8cVfELFJ/EpgZ3rgZ6aGjklEHEMK2+Xahst2txV+F2S9TMM+lkVn8Oj1F1d6ZhG0bxEDt1+w1ysp5Jt7cHnVTyOL1AoOFikOd1Cc3Zwy264lUAYX6QPRZAFMnTRzMmBnG15hmlJh54qlt8Ov6ziK9zKOoMz97Rc4g/I11R8HU9SIVHkRi9dNPN+UB8K4xsCYMVvcR/99lthYaMEn8GzCr6j4rv43sZeukR0KlE66W5pLQp0bcgGBzOMHwjsGMueOptJjQ5PjKWGhjvxI/xYwU9U/BQ/o8MNCgIqgWWdU3LeqBS9TWYHdXHzjtconssChya5nXFYqUk5FcvlDsydyTJK0qWsSJ2Z8ksVv+JupNoXrEz9JIwr1HPqXbHRzhkhjN9Qj9fnZNG2CtQS7U2YYSwTNevTyoC1DvlbgeKAPmQ7Dtmou2WZG2iwYsoxB/QUWUspzjeus6SkrmtSWyXj/Dt029Gl5crSXFHGdSqGximb009KJZ3rl4qavqxtfplcn1aK/JBt0eBjedM8KVGdNFIkcMtQNjOZGskMj58dyk5lJqmIx1KT9L3Z/kB2fDTF+yE7T0rx1rNDb7rFBMd3Eulz5ynRkwZZr+AVMnB2kIp6+GJOlj2TLFLwRxqtGs042zhR8GeBIy3r6bS/NEn+lYpq3eURi4LiVMqezDdkyN8Js2AZXoUb3ekt+8LxN1M+J7h7rE8p6z3lBuFIR9/aJTeAi5jukF0qFyU3LIU47/qO7rSJnk6D2DQSRzcgBLNNEndRLbTR/B7GPvwOL0LgKu3aIGlfbdo/T/uVpv0T1IhWm/YHaf9S0z4Bjed6etZ4OPdXGrxp7aRTmkFJ8mXa6bRrp7U7tgIR67sKJRa/ih2x/qvoegHwLbsNayTF0k+TJktXYlXsWcP+mRUcSMe0g31VvGM0/jq61xCeia3hMB3cLlZwx3J8Fb0Zrb9fS1RxtIp3P4uja0jOrOF+EnmvdrKKQcJ6QBuhh7rQoHaa/qoYXcH7r/mI/X2MRRcL/J7+u9D2X/Qq2K/gD//BSYV67jVw723Hq/gT/kITTJiH4cDqQ/SeY9wTGJbuW8PkDDk8XcVM37LvJeu3E/yrpEmfMIR8zRO0sr93B5qjcfL0Q3EtofVXYTwc12SM1zUU6NTMxPu1c1UU6ay8GfU1Pyuv0//j+FuAPk53hWi9j0C8Z6DGNFnFxcvoWMVHq/h03yo+M+q7/yIUjiOv2sE4LV1VPLYhIgradg0rNIJf8zMWCuJQu/Xv9E9DQJDxI7TSh4pyTDivQWm/jPbQlQbSNrR1nuTzNxoaPYTBbyKksUN7ooovXUHt9w88GcjEApndNV921Iz8KmF3PNeM3XWS40mTR6C3l2zl3HQydp/2VBXfXA5oR9+HQOiAHyZg1yqe1r6vPfUSfsgeHlsOzPgn/hVIPkh3sBnHm0n2c2LTKn7BxPo1843CyJR7jp+15ynkfPJCg3IB6v8BUEsDBBQAAAAIAAAAIQCFpyZHzAAAAB0BAAAkAAAAcHJhdmVnYWdlbi9JZGVudGl0eUFnZW50JENoZWNrLmNsYXNzdU+7TsNAEJwNsc+YAAYKqKgooHKZOrKQSAMd/cWsjI11jnwXC36Ngg/goxATF7ii2MfMaLSz3z+fXwCWODeYCa63vR20spW6fP2iLtThY0UQbopXLd8M5oKssYPNW+uq/GnTaBkMYsHlxK52oSvazqvdtCo46HeO/fbuWZDev5e6DXXnvMGR4GJy/SmCqNy7Bcmj+vDQeV44FVz9l02wWDunfdFa79XTP4aNAZ5lRXxwxuAGCdEh0ZwzJbMgQw3HYz9BxplSE+5ncfILUEsDBBQAAAAIAAAAIQADv46CqgcAAM0NAAAeAAAAcHJhdmVnYWdlbi9JZGVudGl0eUFnZW50LmNsYXNzjVb5fxtHFf+Odawsjx1HiRPbJLGStqlkxxY1JS12CI0VJ5XxVUtx64Zg1tLY3mS1q+6unPjDTT9AaYFylKOh3FBzFeoQFKUhCWeAQrnP/6O/wKc0vFkdlhI7VD/saN689+a977vmxVdfuALgHvwriAZ4FHg5fPAztJ5Ul9SYrhoLsYm5kyLtMPgPaIbmHGTwRKLTQQTQqCDI0QRex55cth2RZQgYqmGmtKxwBUYCaCE2O2/0Sda+tJnNqkYmgFYGSGUhji3YytC0IJxJy8wJy1lmuDcyWqPZsTRjYfBmSvRmUgDbGFg4iHZ0KOjkeB121Jvp8jH47JyukXd3rnNT9Ph6incx7NbMvpylLokF6YnhWKauC6vPFtYSLWOqZsiLwxy7sYeAE4/kVd1maKu9owTrYPThAG5n6K/RaIuFrDAc2zEtUdG5aNpOX5L+a2mRdFTLEZaCvQydZaEFYcTiVUviiyJ9Kog7ZESjDDtqmJIl5UmpvMwWgSeIfehV0McRw+sZ2msEEhli15zlQ7SRWWCJnFDpz22R0Y24bncVD0anm9CPNyi4m+ONMql23VqAgpHWTVsouIdhyxpSqUXLPK3O6SKI/XgTxwAGGZrVTCaZz+UsYdsiQybXYluVIBsUvJkhVHPzlJjP26reiAN4C8d9OES5Ks5oTtzMUK6yRJAO4hyHMcwQpGwcoxtIkGFrZJ1Ek8gd5bgfCQavVMOwLZJYJ5empfVv5RiVSGzKEZGCoKZPpSw1TS6PM2y/UWgor+kZYQUxBk8ADzB0pRZFWCsjF05L0MJp1TBMJ2zljYGw5ExypHCMAqXmcsIgZHojr6ViyncNShUPShUP3SBZyddbSj7McVziFnDM0mEAJwjFnCqDFNaMcCNm8Q4FKscc0gw7XWV5R9NjVEfpvGWRbzHZNY4ZEsqm8UPjE8nh+MT44SS5P3pLdrJgFoJjHguuBWOarmtUdt7ISHREWqdJv05SPRBhQzcC0KljhbO2jKzBYSJHe91cuKF+q3GVSW5x2DKuHgqDgnxd+g6fSYuco5mGVHia44w0j9uCPMjYSc1ICx9KP18A76Kj06rmkOrwvGmFA3gPORC2ZWz34X0c78cHyLmMsNOWNkdJGd0g72+2tHwLezmID+HDCh7j+Ager2uKJC/UjGyKuhC5EnLTEtWPcnxMmt1IcS0ZLrP5SY5P4JNkDlVJXM3bZM72uhpZs0eyx2VTfIrjM/gsg7Kk6nkxMc+w9zVlGcXl8wwNA25LP8vxBTxDSqgZ6VQ+subi8XWEGmmyfInjy/gKxcbMU0a1lZg0MzZZKkHyOEvKv0ZA1FeWvOob+KaCZzlWZBJsWUeSbHBLWTcC+Da1iFhGLMWoOWc1Q5Ux76XEacJ38T0Fz3F8Hz+gXuSqMUjPvKaL2KTqLJJjJiExuE5+Hd+weOs0DCpYpSZYfzBBDWDCTb1G/BDnFfyIo4ALDOF6PupDRka1Mmv8DJtTU8fG44dSw7PDDyWSqcT4UYY9o/9PjuJ8ES8ouMTxY1yuQFYVOEIfKsim05bmiMoEPhFZz58at+OLqpWkGSqoVCp4rOPjRrhcrYlcYqJajQH8lHKv3D1dg8IOddea2IWzpc4vE+Hn+IWCX3Jcw68ImzXbpvKUMfKNIydFddNWVwVl8qDU8huOF/FbqqxFVXdkgSWi01TyU8OpqZnZscToaIL6HBuh+UbT3CZ8nWlZJwwtU8OTE1Op2Woz9JbmFaWfyNKDgyTccTKm5lKy4siiqqu2gr/R9F2zKGGQm1Y+54hMlUk2W2HTtMvOCYuCxBOGQS8JXbZu2vrcEY27qAs1UBdpQCd+h5fA8Ht39yjt/1CzX4ZCX3pKEuWPRNlMK5MtrvsC2KrbiBrxJ+RKx+x+YgwQ7aUilPtCzaFNRWwOtRWw3dM/3hvaWUDXfm+b9yyae0O30eYsvKtt3qfRfAl3zFzAnSsIXkKE/nUP+Dp8RfR0+K6hu8N3EXcxqt3wgF8StlUJfEDp8HcoBdzb4b+6grul1Hkc7PAVMFTEkRXskZQCRryXMEZqJ0KTBUxJynQBM8RRIb+NyOfwdrK6SxSQKWAxdIpILlN2FV4M4SimqfedQAYLtHbTnFiiB4ZcH6M9w5/J7QSCr6Lbq6CdtRxR0H8dbfDRzqXQHvTZfx2t8NcQFSlOn8C/0TCk4MAD9H8XvaXpBUfQS9CfJAP8tB6TqHYNdV/EIwyr0rWrA77dRSxtxfJTz8C/gl7iGKo49U7yoItOpTfvdv0u4r1Vr7bi0SI+uHL9PF3iB0czeSPXEJyyN+3w/Rd+r5c8OXBYgfMKNtH3P4jiL3TqJ7kD+CuFmwZhOTtIws0qXsJyF2H5xHNukgTlwCtzzcHjcg11j/YU8PFraJLL6Mr1l3u6n0VzdwGfKuLTK9hZdkQSyOzQ5+jTUwpda7A1XMDTz8s56NraAu8raCDkWlpmCFeyyqwkJfbSfTJnO8/hixVsvkq6uktYFPD11bKN9Pory8ySfx5aD/YQVKFveS6jvYjv9Hgv4/kZzzmcSxZRfHAFnWMVhT8hZfsqeZUt4medBfx6lbR5sQNduFK2k6ppVsGVbQTA32nrJXI//uFeLv/twz/9gf8BUEsDBBQAAAAIAAAAIQDbtatk/wwAACIbAAAdAAAAcHJhdmVnYWdlbi9Mb2dnZWRDaHVua3MuY2xhc3OtWHlYXNUV/x2Y4c08HiQSIL6Y1FGjDgQY05htSGOAkGRwgMggliSavsw8YMwwQ948srVp1Wp37WaX1LZa9RP97BYbh1CqWNtau+/7vrfa9uu+pFF6zpsZGBqIxfgH8+5yzj3nnvM7y+Xzz378UQBr6aUqilCswKXBjRLCwuuN/UYgYST7A517rjejNqFkQzwZtzcSiv01PQo8hMUO0bAdTwTC8eReM7bNSA9ETFuFgmIvSqEpKNNQjgVMO2QZ+81+o99MBsKp/n4z1jIwnNybJriTxqDJ3wXh6eP4kEYV56BCwSINlagiXJ6y+gPGkBEdMAPRYcuwU1agz2LWAylrb6Alu7Ilv7DFiPL0EEHZMxxPxEyLsMlfE34+Zyxvzp7Q6MVinKtA17AE5xEWFdyo3bSNmGEbLM+IxSwzzfepCE/bMGJb8WQ/X2kZXqTgfA0+XEDYcDbqEMqiqWSSXZM9nNDlP13iWV5ZwUV5NxecmttVcSGKPbiE4MmZIiBLfg01qGW8GENDZjJGqJ9VrzkOdaxcp6FeTFwaTQynbdPqYPXk6ICGy7CS5dmp/KUr/TWz23mVhsvFyF4HXmwAU8EawsWz2MMybetQoEt+O5Nmd1yErcY6CYX1BJc/VNMjJzZq2ICXsFYO/fZUIh5lgL3MP5uJu6ZJztYHIvoKDZvQxLHioJmwcr5YbixFCzYraNWwReK7fl7cLDhtG5atYBthczwVyPs7bfYPmkk7zcRmQH45GgLxwaFEYE8qtXevaQ6ZVqCZh1c6Qw783O1UbEWbGPhKwj3+8PM/siWV7Iv3N87TGgWphoOIGSwWGYgwd2w4YcZaD5rRYWaImNb+eNRsFP9vRbuGDrGdKnkwbiTih00vtuMqBV0aIugmnFuQElgx24gnnUtzNvCwHFvuxbk1XJg30zb7pgfXKHiphl7sIJTP3GbeOMeAXIBQnYe7sx3KrfMJu3Ctgus07MbLOPWcTsKZacBId5gHbSeB7xCOPRqiYDS5ks7yzFDKpn3OAH2Eop3NKqfzYvmJa7gejAjFMo0Y341wq39nc/iFAEXj2eNAKtMg5+bpe7QejJpDdjyVLEVKrDzEiXNGoVFgzah32Ryiwsawgv0aDuAgYcmM8pXs7zatwUhWKfZPwkz22wOdbKmq2XJdm6DnsIaXC3rc0UQqbUo4Hlbwyhmqdg9YqQPGngSnnyO4QcONuImV5YISGR4akqJisrPOLZQwxeFc/Ob8aWzGUOfUxT14DeGKqJFMpmyfeM1nD5i+BMPSl+pzxjlb+6J5zKZ9fVZq0NkTa8fNtIpX43USsK8n1M5yyTmU8uCNhC052XtY0kDqQNJnp3icYDPKSITk8nyd78AAGyerW4Kx70umfFHpE3yHTNuDWwlrE0Z0bzrL5DQQPDTswkN8jHPfAStuc7jV+dLD0QEfLyh4M8dFgRe7zL7htJHw4K1sNXFpPfMO+nJI8/m9DIC3a7hd6pAnkYoaWVO+k6OhxufBuwnrG3wMH196yIw25A5ukEvZ09iQ+8XttI+9tz+eGk779huJYbNBxW14jxjzjjkQ0yNgfZ+G9+NODs80ZxonakPSVH1Aw924R2rBIVv6JmpzcwsHF//J9oiG+2VbYYda7DhnEwTuyT7I5ptvhIXNWD/jQcWH8REFH9VwTArwgmmVWxKGdDvl/aa9nV3DZ0i19uBjBK2BYzvfGskJD2vIYJR160s5NZ3L8XP0Bs7pjR6McdqNtHaFmsKhHa1dcta4hk/gEY5cFrzZjCYMy4xtiZuJ/6PhsMy+BOe2gEPO9XUCjyn4pIbH8akZ3c4MOo7EtGk3RaMch3EGtzQGO6QwTOAzGp7AZ9lDrArhEv/pWXTWxPo5QnOBO6KpwcFUUmI3bVpOeXEgF+hh8/PXjEVyy6a1/Jq4PTDVhT2JL2j4Ir7EnUnMzPOaUit2Ns8i2IOvsAcSeb/a+JqGr+MbDKi+7D3XzXKBMxs0RyR17H1SI76t4TtSh7wHDMZXO+NLtr4nZvq+ID40qz1+SNj4/OA5jbEf4McafoKfsi3YGdndUMwJHicL/1zDL/BLjnjeLSgeiThLIgRmtlUFcqIOBW/EC2oOQ+dB/FrDb/BbzhEp7na7OLsS7vS3zeuYF6DsPbc8UW2bkYxxWi7FU3hawe81/EEstWIevFnLhY203RSLOcKtQTOWzTGAT8Wf8RcFf9XwN/w938k4Xm437AF2w6DBxdTtb2uraRMt/qnhX/g3h5LlGO5y2Xjuq2Td2prNb3yb/0hdP0VomB+ngmcJdfPgOVSKZzirEVERZwO2g7PYnE3DLn+N0yWRSyM3lUja5rInl+Uo7BElD8uND3tJpVKFNI3KqJxwgWOiJCMgOmBYnGE4vtjShsXvY2fOR6uhSOfudetWr9/NqXdJ+DSOHCXDcR8t5LJC5xDOl6ZsTsqaHi4VtEijSuKntaejqb11d2vHZoJe0F1aZr95MLDd4EJqJRtVWkznKqRrtITOm/H2n0HHqWXQsNma3FStKkwkIjpi7hs2k9JQnyamPcvEYpbRixQ6XyOfZJDFc9CxefviyZhQXyhPmjtltFyji6VgFvOzk5FIlzIMyS8uCIVqQmKdWo1WUB2/TcUgTXb2cdciLmnQKCD+cF/dvWX3OqFdKZZ8MXuILRkKncmWXKzpco1WE78vi7ld+5+inq8BOzy0jrB0V0Nr/a7YivpO+d3VsPOy+vVGfV/9tS9fteaIGDmoUSNtYDtyQRiKS8idoZ7N4ihGaLizY2trpHu3+JUbhBCjlWOVn3BJu0cakGJpFxhX7Z05ogivoDK/0tzb3RrhY5xJa0d3V0im7uam7pZtQujjzB6J9ycNe9hi9S6a+Y+bDacru5GVcrWkYkzstRgDccsMMVIm/OG52+rG8FyPqRk7+dT/AiTReT8K2awcrNG97cZQt/S7CnUQNp2tHgptZ5fPSxd23FS3L2/NDZy+sv+r00LJpNQ37qIkSSm5pkEhVn7N82s+uLQWtB+4jOt9kdN7LpFswqMl9BLaCKIreFxEm3jeVDBv5nkL7snPcS/PNxfMH+B5awH9FlTIfxB5vtWZb2Ma7n8d2vudbwn/ufmXKMSjpSiWbhcLa0dBteNQekfhfRjqMadCeaiNruRTmLJojLnKuTW+kYJuCpacwMK646jOYOk4LmSm5RUXZ3ApL63gTwYNGbx4HKt7i0exNoNgBhuDiq6MoZkwjq299bqiu0YRCnp0TwbhFcfROYarCUGv7h3DTsJR2DIyCI/BDKrjKGUZ/cFSvVRXdU99BgMj8AY1XQuW6KXHoY6BI0TmOe5VMnK49wXLavWyDNLe2+9AlYg7pCtPQBVtXkE4ppcF3SOTnxuZfJ2zNwKdlciOtKCqe3U1g1fp3glhqs0xjcDHmvNC9dSCJly6V2g9E3rJE1gwjlf3Vtyil4zitRO6+7PwVLxhBIvz1noTm0l3Z20VVMZxW29+5y28WHscb+NPxTuESpHRu7Kkozg6wW+TI3gt3oAEOvAIfsazr+B7zvcX+C2e5u96PE4lzvo/5cvFs5IW85wozG79IxZN4jqoCvg5v13BYoXaFepUsE9BQkGLgq0KdgGTWCH/lD4TkQJTYUgTr7lPoZRXTmEl0zBvyXMLOIkiHhyZ5HA4M+0RkXDE828UdTj0C+Gdm36aeKE3wut0FbIZPMFBwJ12DvpNzhpQW+vg5738OKq8G8t4dlcl7r39vajg4X2VeICHimsEruIPytPQsaAbRf5N/LaVf+5k44Oe5sUF/F2b9+ODGXxIPPdQ1nMncLziRAYfD7p0lyuDR3UXZfDpx/AkB8znK758Al99DD1Bt+4ewzc5/8fWlFSV3IGnazP41lH8UndXlYzhu0UM6B9k8KO1SrVSl8HP6k/gV9mY+R2/VtVqVUB+S5bnlbq3Wq3EH03V8J7An6r5jv9w52LkJAdLmV6WC5ZlMnKC5Zlgea1ePoZJQoaKRyZ/omuCem2MlCzqy2ShempBC5brZXq5oL5sIittrToyeVj3Cpt3jDxZNlUWqqcWtKCEcamwqRM3l0yOTFYfY2/chS/hhw6Kn+Je+wgsctEiRu8SuoCWT6H3JpQ/i5CCCQU99CxWuhQ85XoG9Qr+w6A6iYvyEGHoljr43CoQydI7xA7lNEpOQs2zqHOwTJH/S8jdhYiS9jWHqE9xZEp6fUdtL4NoxaO3GA/jLhnfp/LovnHs613xEHlHaUH7Q1RRl6HqjvoMLT2KPv5cwC53VbncPLzoHBdiJ+iSD6CtjldiGapZ6DnIQ5cMb1jjrnKoqlyxO1EygvMFwM7hVa4q90NUP0qXjdGqIlzDOfJmF1v3wZHJo8emwLsUJc+gVgKGlp1COZ3CajqJ8/heHI+c87umqkO1EyCAuojWnqD1H6OKbF0givBvBVMvwznUzeH7JF1N17i8/wVQSwMEFAAAAAgAAAAhAMGof9FgFAAAnDAAACAAAABwcmF2ZWdhZ2VuL0xvbmdUZXJtU3RvcmFnZS5jbGFzc61aB3wb1f3//s6ST5YvAzsOUYDEJQHkKZJAADsxsR0HZDxS2wkkpoWzdLYVSzpVd8qgoRMo3aVQ2oTRlo5QRssIih1Dki5KKZ1Quv7/7r0XbaGB9PfuTrJky4nj4M/Hurt37/d7vz3eu6dfOXgIwEVSixcSimS4FLhRTJi/Td2uBqJqfCjQPbBNC5mE4jWReMRsIhT5qzaXwIMSGV4FpVAIixNJdbs2pA5p8UCHHh/q05KxXlNP8gADhvT4YGSI0NgR0QPOzIChDcW0uGnwLI0fktu1ZMB+6OWHSEhrSUWiYS3ZagE3igXnKpiH+QRZDasJU0sSWqbHaK8eCA2n4iNRdRdjbxW3WrjXnuaQ1+hFGcplLFBQgYWEdaeKkDBvSDOtV9mRRn/VSROaoU8wvkiBD4uFJMUbg3DJrNHJOJNwmqXdlBmJBvqSmtarmV6cgaIyNoWlCirxGl5KDYW0BKu9xd8xYQu9ZjISH2rsmIBn2MaqnOfBVDxkRvR4oCXCmjNSMS3JIl6G5TLOUXAuzmPiZ20FrPpBPdmmhoYJZ/tPsGrVZg+qCHN6+7p7mi9ru6a1oznY6UUNamXUKahHIM/Me3cZphZjxll7Wnw74dwCjFdNHZKxgnD65GGHbC/OR5EHFxC8oagaiXWpMW2tGFyt4CJcLMScSGjxMKFuRqs5aBsFigYFjVhD8Ji6/ZKwwF+AwFI04VIZ6xQ0o4Xlkac79mY1zMtX5C5ve3xj1VYBul5BGzaw5CNGWyxh7rL8f6sHlxOk2kov2nGFjA4FnejKl6dDk2ubHomzX+Uu0DqsJnu1N6S0eEhrzBkPslOrA1GtkJyFH2xU8Fr0MMtRPaQKfRPKps4sA6FPwSZsZlqHBI9L/QVNtDeVSEQjjoFepWALthJKhPc61rbCf1ywqqkyk3E1YeXJGLi9lhf9eL2Ca4RCFzEFjrsGY4moJuAtbj1QmfdgV2dbZ3fPFiH6kIKwUGoxC1ONGmUcxPtkMOUXnSg+xHU9EXBWadtpJtUMHYOIKNgmNH5axHAmdOndiU49rMmIEi48EWoHaIMa4ptdrUlN5asXcegyEgregGTGYRwrtOTQoathEdJdUb4h1ObZS1Q1jLwwkwfUKJCbClJgt/VEhBHxioSFeWoPOuPsEDuxS8Z1Ct4o2CybOoWtfVg1urSdpph7vYI34c1MWZwHJjuZo/dSjOCtCt6GtxPKJ/RnyyCicci+yF/V33FyogvGB3Xm7UbcJOMdCm4WxrHy5FEwN0yRCD0C17sUvBvvYTYmqOxQd+kps29XglPVhTNIVVPA2Dnfh/fL+ICCW/BB9puTxsBZs/XyTV1XtK2/xonXhFWzIETGbYS2WSSY5bb9c0hMJS7XogkRu2/F7aIc+jChyX8KpUvVZmEdexTsxR0cf0PCITL6IXzBPxurOCFMDju56ZpLsVAqmeTpgd7QsBZORbVw204tlGIwh/jGqpMkiIV+F+GCEwJFRDDLB5XxUa6OTgQZ00MjRiAY79RiDNOpmVz/marApJXiTnxcwT34BGFJpu6aXJJlwnn7LMqwwrjYK+/Gp4RxfJqwzf9qYS2sqIx+LEO6E/cq+AzuYwe2DcnB0JwpiSP+4AnJiTkitInJE+jMtc8y8OABIYMHCR88FQcpUGCecllftVmk1M8peEgEu/mTg50IWI8oeFREq3k93R0dwa7LMpFHxmMcxC2amIxgd9tOUQlb+fcAoSquVyaiqaFIvDKR1LdHwppRaQ5rlVFue+pYA7FKh0aujfZjTMjn4KT6KlPecYH6OKf7awyr9AyEoim+JusZZdyMmLuEfA8pOIwjouLR4kPmcPfgNKjavfgCvijjSwq+jCcJcyemdKoml8teUw/GzbadqmjlXP72qqAXT+GrMp5W8DU8Q1h9siK/XI2Hoxy4vWyG4cxDR8EydnaoOal+A9+U8S0F38Z3ZlDTTNPzML+CRMKQf7aUtAf7W4JVhd2zVRdxzRR164aUmUrajvGcgu/ieYJb3aFGWORr/DOFLlhVfj/TtNl1ctzUhkSG+h5+qOBH+D9R9sTNzWo0pVn1edCDH7MRCLuMqckRLVnJ5iqahp+KvuNnk9qNTL0/bbvhwS/YTSq5UWFb1/VKTU1G2Tx/hV/L+I2C3+J37DA5WwBBx4KZ/YSaNJimxf7+llz5bUzqnGJNrowahR3+QcEfhRGW7khy+WYLXWj/zwr+gr9yfRvWWEiMZ2DWKpyx9mT8nXBmxv1bdplaczKpctpNpDiGsCXFvPgb/ikc+wVmUDC2WdD6bwX/wYusJzsuXxkxhzm+cS/J2u8p4BbBjmyImUA9czLFkv9VcBQv2/WdXemtmb6NnAnnx2aQxyfLVyzsxStECklUZDdQHVa0skyxXSY3oflksXbp5gY9FQ9ng6/7mPPnoRK2tmzQZBGrkbiWNAJeSFSqMBlz2B1ELSC6Bp6aV6/brYSX5nFRTfPZqie94q6KyhQqt3yKmwDWYVjzUIUlmHqHhXqH6vrBSFSzCanfwLf2HkJu7PHQ6YTlBSCNVfW9q/Jn+gqvwU0HO54WZog253Yy5BmE6gKQ6nWs1fpm8Zs//yzueqYKsAxF3D1S5aQWz1HQBKuBCVbzyhcvLaWzFVom2hRhkT26bpbSOXSuTOcp5KeqTK8VZ/QCXWCjlZokfVBskU013P5pbTkPA2uzhmplqlOongKZ1J2dIqg1RF8ZMdgTA/5CGHJdxLAcMeD4YymtoJUyrVLoArowr2/Nmyd2piLxcHN81+S2s9uyXjXKVF5EF8t0iUINk9rOzBT2nYixMakZ7B1i3TUKrRWbse5QVDc0mS7N8GZJpG84qe8Q3uulJmpWqIVaubtQw2GxP8FIDI1T3qJcsWYhrNKjlNMUbVDoMrqclxiMaFGef3GBvHD8jalMiqJ2wjkF7MZYFehdNclOOqhTpi6Fumkja97QB80dKscCNaZep8cD6g7DCI9YdSOXiobAEGMnjAY6WIP2ckaP2D0S+pQH7BxFuIzFfgqolmf31ihIPQr1CjMWsawlFRrRWB+baLNMVyp0FW0htL4KK3FaG7BwE7YUDNuvFjf9Cl2d4YbNazCyU3DzeoWuEawUJ6whLiZIVWiAQizU7aKSEMXmQn8wV9lO4dEo4DWFBklsycbUnVdou9jFtvoLTH112BALRhTaJvZh3JbKPRQVG+LRCDuLTHFCzQzW4cBpAZRSjBIKvYFYCaXRiWUJ1/tPhd5Zc2sk9LjBlSOZlJJpu0I7aCdn81NBxvkrZNcfzFZZXkwSs1mk12G9TG/MNAvZNzJdXzgFTGSiwEQmynNtmVg/i0N6LKDFQgHdIihX7l7aTT3ip7+U3kRvFxq4gbBx2iOGfH+YindAU+OTeE9FTRbjTfQOmW5W6J1CjP6ZAnIzwy7iDMn0bjaqAmKw0mrASquT4tq7qN9D7+MoPRDVB1ozibXVsdEPcJYWlNjwGWxiaqCl0HxuTeunmW8p3bAYEKCGnUEML92CIv6hDyl0O32YPd7IeDxhvX86mc58gUaBfI9Ce+kOwgJG3qnutEVnbNSSG61mq61wFDjJhUo4Od2l0N30UY4wfcHOtu5NfbykjdqMxLTA+lTS2hVnmt5PH1foHvoEMxzNICLE/Se7aCHsuZSHRMU6bJqJAOdXMyD4DWfPLLz0KbDWPk04d2YQXMHTvQp9RlTwxdpOJoZt7v68Rq9F16NsqV66jx5U6LOiblAG7DGr2fPQQ4RlopTbpqeSXELUawk9NLyiPlvVnW/VqCu44KVHFHqU9tubIeu1UJTjSniDnfZPdPrEJhQVnmNNZ07TdECmUYXG6GDe4VfePK5G2EKaQxyojMiA2B1w+bdWbRbQjyvYRE9MOmMr0IY6Q146TEdk+rxCXxAdRtlUNdme26sx32GjhL5EX5bpSYW+Qk8RzirY/vQx+Ka4aM3l3rbW7q71vYSlHcedynQ8TV+T6RlB/deZ+pn1VVzW+9tPgLlgRfVNwnnH2RFktrPdkUzf5vJr2jX0lJmd6qVn6TmZvqvQ8/S9vIoyO8Xpn9SUyCKn5/VPEzWkh37AqSOkxuO6WalaWhZbXvQj7oyJu6fq40f1vGKUfsyETN1B83vopwSq8qKM1ogvFBo89EtuGK6uF23arxX6Df2W6wEjERV69BdqsqsKNBEC+PcK/YH+yM5gn5wFh+Lsqa2qYLjgBttWD/2ZJZzknmb3cHjQEM3Nbrt82511tt2ZUqqd/qrQ3wR+ro7M0LBmeOgfzMlaD73AXXGgZrmH/k2AmPmiQi/Rf619tERUDWnN0eikOvw4KXHKkBv23wLhM8cUiXtijor6oOMaQp3tVYXinCwV5blyc8rUW0XfoVquW9zZ3HNFWw/7tDhgN9XsbtM89p2+5mBXW881G4IdbexFLtEyi4N3Uw2NdKqJPhuDS09obFk3n/pO8UmcZEz/XQozrHDgOymEsjSXK6NZHeOxfrPuZTibpp3W1pxo0qbZGpOlcrb2/hZZqiAsyc+qyWQqYWrhHJ9V7I2nDNbThlUjW1NYTbAs+TJBy0LTY0fryHatO6HZZpCDrqQ3MhRX7QB2+Zq+hqkRqmmme5pr+voamxqr+JepjKqxgbC6PK7tWH4+Yz7x5yXH7UgzSWOzLC3lGFLA2zmYreE2wf52aT5nVFZWUk10auawHjbmFUvLvNJy6RxZOleRzpP8hLMnUETi2/URLdBhkSzOSQYzx3alsdynZ3K5cIDsBezdR2N5h66PZI/ipvHqPEDrOHNWL50Nz+PCVk1926pGo70RU2ucL1Vz4vHPTOwsv1ovPFKdIp0pnTUfb+aB873ol1Zwey+tFFE5b/+fS6MYNzKWcm2nzrR486WVDHuhF4PSCr65yEtLpRVsL8G4VROrhiEsuIGwahbxg91hygEvB2fnrSw1ZbLniTQoS+vyXLHQVI6W9mScDw9nLZIkyFgkudDD9yJCSxjHYql44pnOxGJR7PL9fPGNC1/LxKd11nUej4mrD4v5qjC0Gw8ypMxPT6AIxXyNVR8AVdc8Brm67jHMqa5L47THcPo4zthyAGc1uGpqfa6DWAKkcXaZfxTVDW6f+0ks9bnGcT5PWVm2Ko0LfW7+SeOSMayVcGW1zzWGVsIeyLX74C27zOcaRfAxdD/MC5Lk4d8mFB1DL4pleGQsk9Euo0xGE98AXTx4jIkr9FKyxtrZcEokTuyCFbqa5wqG/119kFEyoVceQX9nbRqv66oruzaNgb2o4Fea82owjeE9XGo8VDYyilgaRoNL0LtD0PsBcbebcAQjgs8xvIXQUOwrPrRaLlrtqfBUyPcg4iuu8KxsKPGVpHEDi2tgDzaK+3c+gvd+CsX70OJz+0rGcesWFu2HasbwERfju7PB6/MWjePuLT7vGD7GHeIBfHIM+4rQUDoOz5bqOl/pEZQdwP0P3eChfcdu33csyix89hE8/GlB7Dj2b8lIPM3CrrMFfgCjh7NC7UXJy6iT0c8SoqPiO8udx3CuuC6TpVJ7nMdkjMjSHE7vOIrzZNz4EpqOsWW4J00DXoJUKs1jxC4Q9rO1zZdOs2WOj7KBCvPZVV02nsYT65aW3HanIHPpKD7/uKeraLWrwlV36B62her9OL1sfBRfqXDdWHeowhWuq2AZf11mZTx7BN9L4wer3RXuu7Asl8P/Z+6q0/hJ2c8n2KxwVbivXe3ad+zeulH88qEs1wvgOop5rpeZT6mM2d5IL6LEIruYLX6/tIAJX4gXHML72aNcfG2xCW+uLLntbrge5steLMwS+/sx/EkSFGborzk0jr9tYZ39Ywz/cllvJoxZhnQUc12L8hcVB7DOog3sbEV8XWxhY5N4SbLZfyVNeLBzARWzW1qsVJDLQVoM2iSTaxIjp2ODjVP6NaushK995eTpEGjT5E3T3E6pqTZNp91vFXNhobvbDh6+nq9XPfP8zY2ClpINxhv5WrOy/O/jfA3WltMCy4pXFjXtQx0/LrQel7n4cQk/LrIeF7j5cR4/LrYe3cVNZ90nJHC3UzgK/jhM4Cb+f4HHW6rL6UyWsGUYRQ8whfJBWmL7IC1N02tcT6B9S1FN7ygtH6VqywmJE3uaVq92+1xPwisGOAtXuB9osAYWOgP7oLBPun3FaVrncx8WvJfT+lFqO0LBBtcoXeFzpem1Y9QnoqVlT2JgK1tSjROl6HUSeOK1YxSWMEbD7PDU0eC2MY1YmGLs/aSzmsgYI87UeyG79sFlMZJdbndDcS7MmwRJb8msyfdvzV3zbUWM7MZ8ZM7cXJzvStN7JsAa5IkFyum91oz3N3h8nnG6ZcsButUnp+k2wUqaPvII3Zmmj6Xpk1Ywe6DahjxzjPbZ1kb3pemBvaisdlYVS5TT5+yFLE3dkaGL7e0pPIdfUBN+Lw4t+WpbZQILX8E6K0C009y5c0uXzHkZl8i0go6J9GJHZ/GOh8A/HFnmO4E8MywLZPzjeRHSy4jKFJSpYx07LV4R0V+m3evoP8B/0X9h0TrKxB96Fh5x5OB4VKX47Fx4TDWbfU2aHu6sZR0/VsuP4yI0IAMnLeKZ38XzKLLgojwm4JpqLGkdeoS+mKavPsTZgr7zeXLtQam4O0KuwznhqJy+78QjFlTtAfrhYcYJzMFc+oZz/ZYjH06yXTI9e5QTFj2b67uSSMGSdAb7eSPWOEm4WiR54TfZhazAtx/dlmp+YqvG4oclsFbEBAtuAUMJOA9PnZOmn4lQhPleUUk5M24Qn+OLCMDs/LycfuFO06+Eix1yfwxlPlfRShbU7/Y46hYBeA8afS4XU/CnNP1lD+prHJI4B/2knP5uZRyB6Z/l9K80/Sc33U8EwrkoOiqSyJJ1HIe5NPJIlVmaF1oy49Z1AR0dpVcepTstqlkmr7Ek4ZLOZh1VSTX8L+7qpYC0yrm7IHu3mu8uFpGUtXirdInUiBLaRB3SmuISaa10qdQM3/8AUEsDBBQAAAAIAAAAIQDx/xJvqggAAFcUAAAZAAAAcHJhdmVnYWdlbi9NZXRhZGF0YS5jbGFzc61YCVwU1xn/P9jdWdZB11VIUZOg3cQFxDUJ0VTUBlesKysQQYjY1gy7TxgdZrYzsyjpXZs2va/0Stv0tPYu2rhSSZMeqWlTe5/pfd/33fT83sywwLLApr/w+y1vZ973/b/vfffbB/9z4V4AW/DPECpQKcEnw48AQ/ioMqrENUUfincNHuVpmyGwTdVVewdDZayhrwpBVEkIyVgCmWFF1lRG+ZAyxPX4Pm4rGcVWGCQlkzG5ZTFEUtN4Pbap6kOtAmGpjGWCfUlay1k2NzuVER7CckQkrJCxEjUMUdWIe+DxtDEyYuhxi6dzpmqPxfd29OzhWpabpK9mKJluxbKOG2Zmt2mMMFwdmyu0Ye6rEC7DYyTUyViF1QxXLSBvoKM31XPAVjU60WqL2z1igw90JDSV63a3aZAqtsppd30J2SW0ccx4uYwrcCXZN+3AMNSnDHMormSV9DCP32oYxzgn4PiAYXQ430jltVgn4bEyoriK4YqFyRmCQ6SrrdicoSHWsAh61KG0SMh6xCQ0yGhEE9mlLC7yuWq1aeood8JkIELB1SxjI+K0kzWNtBMN9fMp0a/Y9MI94DUiEq9laClhyuTC7A19ElooABy+HPmLPKmTq0wybzxhjGQ1CtFBje/O2eS/EK5DZRBbGFg8AobHydiKVoZqT9/93Mpp5JZDniKLArbOc7o2a0xPJxRNG1TSx6J9hpqZenAOvF3GDjyewSfIGG4uFUKPFDdVnMZkG3HeNhk7kSBZRw1VZ1gZa5hLWYV27JbwBBl7kKTIKSnb9X77iTTP2qqhRxNGhlxf0dXB0JQqm6NVAjGscFSg/Et2FbYl7GO4rNgQO3OqluFmCCnhuW7yVSEQ6xW7XrzfL6MHvZRVSjbL9QxDc1nlwENuDaKPqlZ9xuBWvW7Y9YpuHefmVgf6ZgF9sAhxyrzzIgrOQzKeiCdRQtqGu1ls+kJN2ovDIv5vYagppTc5MYhBGWlRIoPKoGVoOZuLKOIyjoBwA/yEatmUbNeX4B+YJ0JF2Y6LTHYCUpVxFMcocal87HIK+pZSWItBNRzaKYHqcUtZ4dBpdFJAFJ6FHoaMLJ5CXYL0SAyTNSntqCCVPtd0iqbo/K1LYMGWkJMxiuMMS2dvU6QaR8jPsTl8IYzhVglPlfE0PH2+Els4I0OIdOvjpkUqO5UvKRR/poxn4dlkQGshAx7amSzDHSfxXAm3yXgenj+rO0/FkaTqGX6ii07jjyWTQv5JvEDGC/EihiorN2h5dLVit1Q3fgleKuFlMl6OV1CFnq/a7+JHrGgyQ3G1rKu7vfNwWyJ1+EBnT9vudorUGUZsM01lzLFkFV6FOyS8WsZr8FqGK0siJ0xO7WOfUzxC3e37e5I9ve2dlL5rU4vQO5H6ehl34g2ihTrvGQ6WtHOxkxfFLpmaY6gUMu8SMt/MMPboiFo0i+ZKCeKt5NvCtBLE2yn04k3RIE4xQATAaRnvwrvJpCbPakqat2kaww3lzSal5L2X4fL6mCfQ4uaomuYbZ8xu24N4P7XRBmGfD8oYF5OkP60ZFpdwlrJoGjKpE4uZy9o8MyPX78Y5CXkZ5zExK8h7h8lQVMOrvZ479Ty7eLpvWwXMBRmTQniVOiUnRN3sIzLuxX1kJEpWho2x+fKuZIsSbfNjMj6OT1DFTbs9nxeV56kmMCDhk7PaVlvONhLCDmJKoLbrtslAzuK9YpisJhenj+1Tsr3ufqgg2xLzgFNhWkr2r0WiRsJnaYQu55Akx7Xp5rLnjlklXhilUJuj8/fa6ZQg7/SoQ7oiRqbSUVnMsm0uyQ6C8R+n6Zwg+kpn4qKJtQgBuUdTRgYzSlTMWdFrGLrLngSTC6ZaYSQrErHJubwsMOJm2kdJnsMY3mkYNhV3JUv3rmEjYy0L4NshfAfflfA9Gd/HDxjWTYtU9VGCiqccaeKmdkRJ24Y5Rt11ZObTpZm29JhcAXsUPaNxK5oinXLZ1gUPOIuxdyzL/79NV+TCvA1zd8UU3EOR0RrGQ2SVH4uZ6ScyvoGHwvgZQyxWpneI9xeC95cyvoavM8hJXedmQqPbprjxBNyrj4TfMsQf4YAu4ffknsWZSOhMNuq+RXOShD8zrFmoa1PZo74t4W80OpXlWgn/mFWyS5HS6V1ibCIDVdDt6X5UIix+FKCbX1jc7mmtEBdcWsV3P1YT1UX6tlr84kDrssbzYI1N5yA1bjiH6jMQf0E8UCCsIcIKWqsamyYQnkCtSwK6LgVoQ5Dc4XwDTjTejTUXERZLHvV5XH0nVjVOYu1BeiMtXx++gA2g9rLpHNZM4rqD53F9StBGNjddwA0Ay2NbUx43nsWuU2iexN6Dk0gRVWekK4+bBAYtkQP0T1Dl0Z/HwHk8+T6hEcOnINpu5craf6FDonbxaXr20fu9tD6Iz3i6rqJTC12XCsGNhKNU5pEZd04kOMRJLkEgfg6f93iuJRwfrZFpng15DI93snHCJyyytOZpEADrkuhpNtYX8EWSK7DotuvYfcVM+fr4vgmYLlg1wc0A6ywG+5Lj0i/T/6/gq56Cp2hXovW25ouoKQBvaM7jRB7PGHeetvrqfOG4L4/nbPbX+O/C9jpfZY0/j9u3BgRHXUDY4QHUeg/3BM/ixWfxyjxe1y8Ya/y+Wxze0/+9fxJj5JU3bvU7tL4NLmUdgb2pv84/XvDGUvhq/42whJNs48Nko5nHqBC3Jy/ENno+WTfl7re47q52PX0TuTnytsg78nin6ycm7nEeb4sT90CsVKi8Zxon8j4XaAphXBjXQWilVUivc6M35EbvB04jlJrAh/L48BnPyctxxjtYEJVL6Vp1JhAOiaLkAdUSjAiTUOPqCdyTx0f7nVQhGip6Hk21I5w+bhZV4Jse47fIBj/Ej+gjvv0UP6fPr5zYC2A9DXS/vrEOv8Hv8IeA+GXgEi7Ss0brHyEuD3/CX+j9X/F3PIy6/wFQSwMEFAAAAAgAAAAhABYrH2gUAgAAgwMAABgAAABwcmF2ZWdhZ2VuL1JlZnVzYWwuY2xhc3N9UltvEkEYPQO0bOlWkdJSWy/jtbAg1PsDxoRSE1FKE6GYPpkpjLDNZpfsDqU/Sx+ExCb+AH+U8ZssXlLQfZg9Z+eb8509833/8fUbgOd4mkAE0ThiJhawyLB6Ik5FyRFur/TqrCMHyvZchsUXtmurlwxr2fqfgqbybbdXzrWXYGApjoSJZZgMqYEvTmVP9KRbeic/DgPhMBjyzFZVrysZWC1BBy7pjpcZ1rO1eZpxXGHIXNzYHdpOV/oJJLGqz6cZotlcW/N1ExlskFcxGEi3y/Bgntf6PxTLBjYZYtwOuBa7psWuX9A4OD6RHfVfjZsMVoEfDxVXfck7zjBQ0t8OeFcowUci4CPfVkq6fGSrPjdwiyFb5K0+tQ2kUqTFO8J1PcU7fdKXRd6Uitsk51H1HYY4Fz1hu0Vt8p6J+9imaJUX+mBIZ2fdlXXaUYZkIH1bOG3pB3Sph7U9uok3DCtVzw2UcFVbOEO5gPBhJLtfa+5XWtXXUeIVBvOw8bZx8L7xYa/SquhvDQosvNF46JZCr88JfTbCeaHODk0ZO+Q8Qp1i2EQOFhjyxCIoYANFmL95ifjOX/whpUOjSFj7pDGjnUeEMnrY6b1sFSZg1tYXxD9Pf5imf1qUphLd1LCSlfwEK2GFgcd4Mq3YJUNa5tk5jKNzJI8mSFljrKWu0pIfYyt1g0BBA/4L3CYwxt0Jsp/Chj8BUEsDBBQAAAAIAAAAIQB4fRVgVBcAAHo0AAAiAAAAcHJhdmVnYWdlbi9TZWdtZW50U3RvcmVDaGVjay5jbGFzc+VaeXhU5dU/581yb8IFQoJggMBAo0wWElRABUWSECQyJCkJIGChN5ObZGQyE2dJjK2tttalG13sAnaxm7RV61IZArZg9721e/v1s7vd972K8v3Oe+9sZMIn0uf5/vh4yNz7buc971l+55x35ovPHj1GRBer15SToiKDii0qoVKmimvtUbs5bEcGm7v6rnWCCabSy0KRUGItU5G/bls5mVRmULlF08hiWjASs0edQXvQiTT3OIPDTiTRk4jGnLYhJ7iXyYo7sVEn1haNDIQGmS731wVC0WZvTXPcXRCXBc3uzGa30YNGKOi0JkPh/vTyNWXYeoZFM6kCPAU9kmvOgmAlJFBpURXNxtkGHRx1ERjUAkgmQuHmgWQkmAhFcbLkyEg45MTWlNMcmmvQuRZV0zymS5/33kxl2DD9foH/tLt6POUoZY1BC5guPJPt3b1EhgstWkQ+JiPujjCtCJw5JUiPqdKgFzCtm3I1PmEazaHhkXBzXzS6d6/jjIBcK1436dcsV+dZdD4tBVcyL+TEmVoDZ0sX+ppPdRbVUwNMFQJfbyfsQHSwd3zE6cBaR0jaImzsdoa26e5Qm0MRBrqMmgxqtmg5XcC09uzIMZW3dnVt2tTe3t2+BUI+e+5MusiiFbSSaVoy7sRb04LmnQZdzFSV48ubnYTdj8UiwEstWk1rmEwIcOferVsCTLP9uTbZk4iFIq6wL7dorcydIdYdTsYTTqzTHnbKaRWtE4RpYVrqn7x0ck/dNuG3zaL11I6thz1+mM4JFGATe19JGw3qsOgq2sS0MOtOAIpgMhaDtJrbr3eCSUgJR54TccZ6gkNOfzLs9PcOxRy7vzsaDcOn/B25EJCzOjM9TcYTtRbsZos6qQuMOt4gU/MZkik56f0Tej0W9dJWmEB0LLLNicW1ifJVMrTdoqtlaFYoEoyKESccb4ZJO5mqPfE0uQiZjGn73hAKOyZdg1Vud9NILAo3SUD/5bSb9hj0Yots6ssLAD3j0N8wrAXK7HbnjzNd8tz0V8g+5lC/RQ4NiJe7aMjUfjYxodZrgfYQhQy61qK9BC22nDVFsAj5hpP98MPt/kLn+08wvZsiFkVphGl6VsbaJ8/Ni0TZEX3SmBwTk3b5C8/5T0k0adGoRPkSrS3x7+stGqcbYJeheA/MN+bs3KTzgp0y+FKLbhTnn6mBojcG99fJgIy93KKbZGz+KWPddjw+Fo31d9uJIUGJV1j0SkGJUiBUbzguBv8qi26l2yReubAPKM/FgEA0MtjrxIZ73FEwfge92qDXWPRaeh3TvKmnMhVDZHCs2/1nkUWcoZvXnZ73ffQGg95o0ZvozfmI3NEPsiFxwGJBK6ZGf0EkzKOfXqQJv8Wit3q6a/OAQ7rfbtF+OgDxjqZxBvq8SmzzHRa9U0bMiB2J9oaGHdHGuy26W+BnZhZ+evDqSGL4XoveR+8HYAzZ8c12bK8T6xoQUy7IktiMSfdYdJA+CH1j99AATlddePZON/X8sEX30n3Inpx4wu4Lh+JDU9PfZtBHkKLkjG1xBpJxO2zQg5CtVhvU3tHVfn3QGUloAH0YyRAOmxhyYj7PDnxa9z4cyXctrNYXc4KwV6ffh0m+kLdbOT1Aj0iAO4QIVQguwP0SOmzRRNpBWvcGnP5BJ+Ya/lF61KCPWfRxUVDFqcsFjOLtwyOJcYOOM809ddwzyHI6RkUmfRLiyRiz9H3aos/QZyFjewTmDtNZ5n8ugJ1GgjK45ect+gJ9EZoNZoM6ZDuZjElfhmxzk7KwPmZcGPmqRV/TmUQi6k436OsISVkH6o05zmZ7xKRvIoZ7R/CyVIlnCTsUcWJ4S0YSAirftug79F1QcHNpd7hNRrURd5TT9+m/DPqBbPvf6Y00tx2RhDMoKH9OJt7nn+KHTDWnMODBT1PYHo8m9f4/tugn9FMoDPt7LhzQg0wrTxfWvPQ1b4nO0crp5/SkQb+w6JcipwvOmALQIQLVmPRrJt8U/EvW3OTO+i2MyfYlsNA3FkoMgYjP9g1rzzXp95CY7RsRVIDK4Qgyz6Q/Tqbc76aZWcrlyISfNOkvSLSyltDkWkLTCCzepL9BRc0NtSb9g4nEAf5l0b8lASmPOSNhO+i0hMMmPY2IkUPhhr1N6UxQkxGnesaiZ0VYs3RkSeOguJWJlInOn2L5ECorOxYcGm/qh/MLJVYWF4k5VWlKG9MT1sv4NC7hUoMNi00uQ7jO2izslUlFB5in+ycXav9/enLzFcgEtvw4TwMkMhKISv8pg5Le38EzLJ4pqGKGo0GdpgLieZbFlVyFzriTSMAZkefM8p9K3ORzQDWjTLG5+IgtUWgfz7X4XDEIC7lzZ3pA9DfP4vmMurloRDz0Ev8ZnCq3y+SZwuciYV6yDV5s8RLJ4colMLtxr5xrgeh8HkqlQhmasLnUYr+gfalzPfwrbnI9zCjUb3Ij4D4Z2RsB+0Jmj0xGTVnFy2HN/ueYah/lCy2+iFcI/euSdjh+SlxKH2+nyatg8ZKILAOuD/s8lPD5Tb4E0bjO1+eEMRj3JaI64nkBwGfyaqbzGn1jQ6HgkG8M0TGI4ycQF0MRPTGjEx9OwZehvODlJq8FQxprQGBdNjvLgHw2vJjcCv+93OT10LTPjvT7dkajbnXvsxNYvmEyRMPBESYiOFlTMhYyeSNE2oSpVwEXWwFuCEIcQDTkzacEwQLazg+CJqO6W6SzgEjUywF80QGcFLx4XDeJWbzQ4i3cIyW2q8L1umr1F9Tb5NQE+0hpp/fJl/Z2gE5a2lK9o2sH0+omX4+DFGXECTalCz9RVyKbVDa6ozcABrXwtsZCWpom74L8PbWGYsB0ZzQUTcZ9o3Y46cRxmPvpEZN3M+30bYhC5j7UzGmGGoUHnyMpSdpimtxZEZ+2ZxwwOzeeZrEAEy/GIaZkotEHkjHHzcAy6l+K4Wg4OewyyX0CMkGEGn9H4cTrDnYsHhBfmwW5ZhIFqYnhiat4yOKQ3H0Wx8cjQenYa3GYUfiawSFoPyYlQu3Ujqd9O4Azr5nGUfF6QMGM/BGTkWrU1Pm8HCbu63Z15RP0avT1JcWegUnz0waWzj0zSU+8SRBs1OIxvl6uGSKJ2HiPXFnmYyO6wMUN/BKDX2rxjfyyvFClF5gh6MTWVxRz8tZ2eP0gcBPfbPArLH6lCK1y8hQgFBjtdK5PyNxXWXwr3yapBzpOvRxKX1jyHemcOw3ite1yiGl8O7/G4tcKgVIE3k2O7nq9xfukSy6dtoktiKbfaPGbGHWRERwCaQeZbOD0lxGngfUCvlfOb+G3Gvw2i9/O+1FXFKgqWtBI6HttaKY/risfHNx/Vd1VJeT+azH5nUzrxXvdTMrFiKmrirFYKIH8yhcSzSd8o6F4qC/sCIwKnrzb4rulQKqIAcdDMacH0Ngd1qHuGL9XsOx9KIjBwJTQJVQ+YPE9fBAaSAzFomNbI7D8eEtQyh6RYp2/kDgKO5PJH7L4w1LnVHscdUa1J213E0jkgXGZdZ/F90ulNk2O53hREf0PWPyghPdSF0PFWB+2+KP8CLriCYQQ+N38PLt0e4UHPNZUkuKUxYd5AnJPABok1y5cABa6VO+OOf0hJBsOrPwow1k/ZvHH+Vi6qJq8IUzQjoxvthNBlJqL/aenKTXtPn7M4k8wqrASffRs0M5mP1PV6Pxpiz/DKNVmaGPJZC+uqxYMF5+HUut8MIi9bsTwbM5k5FXn7onrK7zmdIBKl6smo0qrcONXbpD5KohJkIkC3AWaxCZhhyY/znTp/x5qBMdDifgpKN5k8jeYxpp8vdgrnV5IwiDhI4SEQWO8zvn7NeALT3luEvf1R7VvxIdsOE0o0eRrFYP09eHYeno0FhoMReywFxiESl8yuNdJYPNvQZxpCTTjaJJrfQdFeJ2czgbEjoyLJEz+HtNdjXIGN8oW8Nc4HqFwWLus87zl4euN+oajo47m3I0AoD6Sp4s+Z0DwAXWdyyDOnAaYmSajmG0uDCg4kutYIp7cGwqDf5gPaZk4qD2Wn+AfSxz9CVN94YulgnDAT9Cj4tU/t/hJ/oVOgTUmbAjBL2vyCOXtp6FkFf/K4l/zbyTyJmwsWFEwyEZjg802vGDIac7kD83CEqbYCaD27/j3Bv/B4j/KZdXC0093I0pbIoQilf/MfzH4rxZ9jf+WDtl6a8mGJV8uAKprJAz/Q6rAKpP/Bb8seB3kk1DylMVPC04WhaODIt9nLH6WTyJ4eDLyLirmFDh0hxatYkup3BW6Ei2jn6tiS5UoZCwz2zZu7dzUvn5PT2/XlpYr25kuej63DspUZYYqt9Q0lMA0N++CchBxtm0IySwqiDKPjw4kRMf9p7vInFrxhW3rrL/pO9Nb2G2mmgEI1Big01gvC1MVTN06LBdIwZ6vw5fRKlVpqSqpdQ27HxllPA47UufAjtQcphv9/7eF+j51rqWq1TxoGJVUyA6HbkDIOW/K3CobyHa1Ir1WCyxVoxbCTt0S0A32iH/+Xa112zzYKvpVuVqiXmCoWkudp87Pu+V0v4DDgngYOnXzKSjIj4CrK0nUHV5Ym5wjlal61WCoRkstU01YoKlGYE/IEWMoPMTrI/12DEas2zDjkq29G/aguJ0XmDTZmyQFtFpuqQvUhS5gtI4n5FuZhf6pl4gs1Aq10lCrLHWxuiSvCNi6tQNl7CypieV1Qyw67JGcLUIK5M+ER66grwoPayx1mbpc9JLsi3t3wahzCt5Zqiuy3/7Bu5psnd91ZG6od/NlpkJNvdT2Ej9f37hvyvmrkX3er9Zbql3uUsohg82wWkw01ZVMV/s6dO4Ql0jtXtP4JDQHnZg4S3gcbgMXDCak+HN8S7pGnVgM6OjGOPlxyJL0PcGwHUkicPsTwGqkGqoDNXtdk5jVJksFpC4rCYaRkCBeqE3TVJfqNtQLLbVFochedkZej2Q0PpRM9Mu9UHRMbqUmVXCG2pq9eZ6U+Nd6P2sxu7a1b9nSsR54Ox34g+AVcYsUDAW62lp6O7o6obNA15U9e7pbejdCfvp9fXu3NMz1Lb0te9ADj2kLbO3pbd+yp7NlM6iV7ezqSn/hX9HbsqldNtrT097W1bkex53e097bG2jfs7kjEOiQdltL28b27HhxW1S+r5wOkw/uhX/22nASbJ75ggP2VhRLRgw1kC7GtAVlxsFBT2gwYieSMay7+NRrt8ueyze/a+ULjrA93Ndv17pf6tQu17cthXLeQIGKEFk0Tg+ERwyI2SMIEkPR/vjMUjVcriIqaqgRS12ngC9LsnuHIqMwn+aA3lbCyoAdhOLHofLh3NaXczHNW+RusBEogSqmNoDIkhxZc9qT5i3UIfR5Dbpbnn5t3eTRNjsc7kH+uaaCb4NUkuU0X41a5KgxuWfK+9ohGB0eRoGi5esGynRRWKHGsPaGclqiRit4Bd5vRB6nXmapkLq2Qt2kv1abSjlWR0S+aAnb8bhA2LS8X60YmW/QS/QKPLXbGArl/HnPSfqGuiP9G44pp6JcdCfTcjJJEatemk3z1Db6It63I+IotRbtq7NtrkF7R7ZNT6G9M6d9Eu1dOe0/oH1Nzvor0H5RTrsd7d20NdP+Ptp7sm21CO0X54wfoEr5+Zr87Ex+gqWf59NS/VxBK/VzPbXrZyd1aR5updv0sxd05Hm197xbP2fhr4RKsZeNt3vwzniO1R8mrp8g4xBNr69/hKYflYkpOucxmn+IaryuxV7XkkNUK101KfI/TI33kFF8kIqLDtGF9Y/Sqh3uyCXu47LDdMUhaq0vmaANhyhQP5u6D9EW97HtIWzNqg+fNaROUhuxAdXIx0kZkYbCB6sgmsXg9AH0TCPL436n/BIRz9WVOyp3TdCLNk1QsD5FgxM0nKLrUpQINOScY3Njisb20ww8XoK/l03QzQ0PZhiYQfwsXWLQUYPmGPCP7I6s+jPy+iT6JD25A4e75XNUqQWDv8AE3X6IbsFb6wS9PtCQojsP0EI83oaubXfux0xp4MgQ8l2H6F3SfM/lMm8/WfUNC1L0gYNkSu+HDtKyzR4hLGldLAtl1mJ0bgHZksbjj9IDOyofOkwfPf4QWFxHu2g33e8dZBGZc05QnUH7TtA5/BQVtxp0/zNUg89i/jeVpU+mHNhXJVd5J3saVqbwvAu71KYolaIj+6n2UTq24zA9VvmJFH1KeHqEPoe3yi/hI0VfOUjl3uzAo/T4jspvuCr/1gR9r/IJ9/1HKfpZ5a9caZmVvzlIJZW/q/yDZzsp+lPlnxsq/1r59xT9s/Ipl9aJdPukbjOD2gQXH+byrLI6qbhpA3R1kuq1geCVDJNW4b/WYPb/ScgnPcMsOAP/1aB2viEIZCatwR4ikGXE2jVmp5n/u3vcWx7h6VlODFKWcIKlD2Zk2QSrFFkuqU9xRaChimdP8JwjXF1E29GoQe9CryWEKLu9/BjCpcHdsDNYGvvd7UuK75OXFPs2N36WZjWm+AUwiYYUn7+fSorua6ziuipGc1nnMmxRl+KmFF+wX5Z5KqzilaJDbI1HFV+Mz2X67VJ8YvnsFK/R7cv15xX6s8UduyI91ua229PtK107WF3sGnydt1d1sR7t8IwmxZuquNOdOsHdsN77d5xmZi8a6TPI4Da3XZNuX53D4E6X6mG+5nhGJXOopOwEVRtcyydoHnRzgt4oSs7afbl84eKpeZWHgPXCVUWnx1e9pv6inJ32pHeytc6g7w/TIU/fo9Cc6HuPqOiz2mIu3K9xAQrrP0DFD7mHG5QHlHTtEUbiJP2FlXNdrjjiWcFljlhCRefS3FxPlt/EeJazC8MGnufp3Sqf0raQ3tJF6rVimEc4yXSEEW5XF1cXH+GXM+2ngLzdwvQY3766pKG65Ai/Gg06CiKrS2v2U111qXS+jgn2dYDmZWd43dWlE/yG4wdPPrjgAF0q4Fd25120HC/vmuA7Z/OBO99BSwS+Mid/h3tYSGqTyBeYJnDI7zpI568urq8u9iZmLULwMMXvweQUv7/mAOScPuQHsadgKN+7YD8twhk/4p3xIaaGo3yI8HpEkTiODKb4+HbBzwk6Rp/I4OcCsqrX8TNUwQbf9DR1PUXq0o0AzyXTzUVmHnjenRH5atdZ6QnPTjuXaV2KhFyBrypu0C7WBCDQ3Sa4/NRx8DuQ4w2nmMHn9OcX9OeX8pzinOL95Mss+krGl7+WxuXSKv561jVk+nqxhir+ZtYULpx6529nKH43SyUbrDeRcUJ+1X50HTxsDp+kHVSiMXYfQvZRlp8UXYT/Bh07CcvMGyrODKFZ9jS15xnxvXSfJ9EiL9A+7kJclRdKtyAQuhK9HCpekDGr78OsZohZVfEPxIQe5SckDWn1Qsph/lHnshT/dD/Nqve6YC0HaWk9en92kBZpS8tZkOJfpvi3E/wnmFhmayizATGgYYL/DtPRS3RM3yIvfG9GlP+EzEDNtbCMzrQP/1vsbTcFaSBjb9VkzhU51uBvqcFPXAlbmz8TMWVfnrE9yb/I5CAlOut5v8DMAarKhFOkYuJ7DZk4nOITDZkwmlLkhhKNRhKaH1ZF9+RIc54MN6SFoJMaZRykKzIwtnJKg1HTcxBLzSxkMxaVzl1cIQedz2vyTnZ/Wul0M/IsOdlAmlE3cgKCvdwDoUe/qVkTavZmza8r38YJNTel5s9WiybUYp1bHciHGbV0EsxkeSsjZZ6gawwuyWPsHj7oMfZm9BXjOe6Ra3TP/hGX2MOqLqWaJ9RFKXVpUYWZUqs7l1WptRNqnY7BCzM8tGj0Um1Za8iRqDdQpTaknU9tLBDdkB6foO6ceKYNKQDJufFspZe2+NxYpDOWlLpKK0eJyAJHVCfT9uzpi4hnVJRLFZcJiW44W1TfkAP/DVnUd23mvpxwpGrWIc9Se2VjKlJh/MVVQl3vvY17by9RL1UvVzdLuMWiZUizX7GumoZojnollfHtkP8tpWWql9+iXlVqqlvV7erVVP0/UEsBAhQDFAAAAAAAAAAhAAusjNYoAAAAKAAAABQAAAAAAAAAAAAAAIABAAAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDFAAAAAgAAAAhAEX/2YhwBgAAngsAAB4AAAAAAAAAAAAAAIABWgAAAHByYXZlZ2FnZW4vQ29udGFpbmVyTG9ncy5jbGFzc1BLAQIUAxQAAAAIAAAAIQCEwGnYBwQAAGAHAAAgAAAAAAAAAAAAAACAAQYHAABwcmF2ZWdhZ2VuL0NvbnRyb2xsZXJDaGVjay5jbGFzc1BLAQIUAxQAAAAIAAAAIQBSQ3TlQA8AALMgAAAZAAAAAAAAAAAAAACAAUsLAABwcmF2ZWdhZ2VuL0hhbmRvdmVyLmNsYXNzUEsBAhQDFAAAAAgAAAAhAF3mg86QBwAAWQ8AABkAAAAAAAAAAAAAAIABwhoAAHByYXZlZ2FnZW4vSWRlbnRpdHkuY2xhc3NQSwECFAMUAAAACAAAACEAhacmR8wAAAAdAQAAJAAAAAAAAAAAAAAAgAGJIgAAcHJhdmVnYWdlbi9JZGVudGl0eUFnZW50JENoZWNrLmNsYXNzUEsBAhQDFAAAAAgAAAAhAAO/joKqBwAAzQ0AAB4AAAAAAAAAAAAAAIABlyMAAHByYXZlZ2FnZW4vSWRlbnRpdHlBZ2VudC5jbGFzc1BLAQIUAxQAAAAIAAAAIQDbtatk/wwAACIbAAAdAAAAAAAAAAAAAACAAX0rAABwcmF2ZWdhZ2VuL0xvZ2dlZENodW5rcy5jbGFzc1BLAQIUAxQAAAAIAAAAIQDBqH/RYBQAAJwwAAAgAAAAAAAAAAAAAACAAbc4AABwcmF2ZWdhZ2VuL0xvbmdUZXJtU3RvcmFnZS5jbGFzc1BLAQIUAxQAAAAIAAAAIQDx/xJvqggAAFcUAAAZAAAAAAAAAAAAAACAAVVNAABwcmF2ZWdhZ2VuL01ldGFkYXRhLmNsYXNzUEsBAhQDFAAAAAgAAAAhABYrH2gUAgAAgwMAABgAAAAAAAAAAAAAAIABNlYAAHByYXZlZ2FnZW4vUmVmdXNhbC5jbGFzc1BLAQIUAxQAAAAIAAAAIQB4fRVgVBcAAHo0AAAiAAAAAAAAAAAAAACAAYBYAABwcmF2ZWdhZ2VuL1NlZ21lbnRTdG9yZUNoZWNrLmNsYXNzUEsFBgAAAAAMAAwAfgMAABRwAAAAAA==
data:
  README: The JAR has the identity check and the handover. Its source is libpravegagen/java in pravegagen.
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: pv-pravega-agent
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
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    client.lifecycle.config.k8s.io/deletion: detach
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
  finalizers:
  - pravegagen.io/only-teardown-deletes-stream-data
  labels:
    app.kubernetes.io/component: long-term-storage
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: pv-tier2
  namespace: streams
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 100Gi
  storageClassName: nfs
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
  - name: rest
    port: 6061
    protocol: TCP
    targetPort: rest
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
        pravegagen.io/checksum: a84069b08339d2a0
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
        - mountPath: /bk/ledgers/a
          name: ledger
        - mountPath: /bk/ledgers/b
          name: ledger-1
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
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: ledger-1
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
        pravegagen.io/checksum: a84069b08339d2a0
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
        pravegagen.io/checksum: 3e23a5a15ed6b09a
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
        - name: STORAGE_CLAIM
          value: pv-tier2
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
        - name: JAVA_OPTS
          value: $(JAVA_OPTS) -javaagent:/etc/pravega-agent/pravegagen.jar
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
                    [ -n "$server" ] || exit
                    set -- $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS
                    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
                    timeout 75 java -Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp '/etc/pravega-agent/pravegagen.jar:/opt/pravega/lib/*' \
                        pravegagen.Handover "$server" "$@" 2>&1 >/dev/null | tee -a "/proc/$server/fd/1"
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
        - containerPort: 6061
          name: rest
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
        - mountPath: /etc/pravega-agent
          name: pravega-agent
          readOnly: true
        - mountPath: /heap-dumps
          name: heap-dumps
        - mountPath: /mnt/tier2
          name: tier2
      enableServiceLinks: false
      initContainers:
      - command:
        - sh
        - "-c"
        - |
          for directory in /mnt/tier2 /mnt/tier2/_system; do
              [ -e "$directory" ] || continue
              if result=$(mktemp "$directory/.write-check.XXXXXX" 2>&1); then
                  rm -f "$result"
                  continue
              fi
              echo "$result"
              case $result in *'No space left'* | *uota*) continue ;; esac
              ls -ldn "$directory"
              echo "User $(id -u) cannot create files in $directory. Make sure that the volume is not read-only. Then either run" \
                  "'chown -R $(id -u):$(id -g)' on that directory of the storage server, or set runAsUser of the segment stores to its owner."
              exit 1
          done
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        name: long-term-storage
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
        volumeMounts:
        - mountPath: /mnt/tier2
          name: tier2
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
          name: pv-pravega-agent
        name: pravega-agent
      - emptyDir: {}
        name: heap-dumps
      - name: tier2
        persistentVolumeClaim:
          claimName: pv-tier2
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
        pravegagen.io/checksum: b8a77460c3c768cd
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
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: JAVA_OPTS
          value: $(JAVA_OPTS) -javaagent:/etc/pravega-agent/pravegagen.jar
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
        - mountPath: /etc/pravega-agent
          name: pravega-agent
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
      - configMap:
          name: pv-pravega-agent
        name: pravega-agent
      - emptyDir: {}
        name: heap-dumps
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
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
  podMetricsEndpoints:
  - path: /metrics
    port: metrics
  selector:
    matchLabels:
      app: zk
      kind: ZookeeperMember
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
  name: zk-zookeeper
  namespace: streams
spec:
  groups:
  - name: zookeeper
    rules:
    - alert: ZookeeperNoMajority
      annotations:
        description: Only {{ $value }} of 3 members are ready, and a quorum needs 2. Without a quorum, bookies cannot register, no ledger can be created, and segment stores shut down their segment containers. If volumes of the members are lost, follow the page "Disaster recovery" of the pravegagen manual.
        summary: ZooKeeper zk has no quorum
      expr: sum(kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}) < 2 unless time() - min(kube_statefulset_created{namespace="streams",statefulset="zk"}) < 900
      for: 1m
      labels:
        namespace: streams
        severity: critical
    - alert: ZookeeperNoLeader
      annotations:
        description: ZooKeeper members are running but have not elected a leader, so all writes to ZooKeeper fail. Check that the members can connect to each other on the quorum and leader election ports.
        summary: ZooKeeper zk has no leader
      expr: sum(up{namespace="streams",pod=~"zk-[0-9]+"}) > 0 unless on() leader_uptime{namespace="streams",pod=~"zk-[0-9]+"} unless time() - min(kube_statefulset_created{namespace="streams",statefulset="zk"}) < 900
      for: 2m
      labels:
        namespace: streams
        severity: critical
    - alert: ZookeeperElections
      annotations:
        description: "{{ $labels.pod }} rejoined a leader {{ printf \"%.0f\" $value }} times in the last hour. ZooKeeper accepts no writes during an election. Common causes are slow disks, long JVM pauses and network problems between the members."
        summary: ZooKeeper zk has frequent leader elections
      expr: max by (pod) (increase(follower_sync_time_count{namespace="streams",pod=~"zk-[0-9]+"}[1h])) > 5
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperSlowDisk
      annotations:
        description: An fsync of the transaction log takes {{ printf "%.0f" $value }} ms on average. This delays every write to ZooKeeper.
        summary: The disk of {{ $labels.pod }} is slow
      expr: max by (pod) (rate(fsynctime_sum{namespace="streams",pod=~"zk-[0-9]+"}[5m]) / rate(fsynctime_count{namespace="streams",pod=~"zk-[0-9]+"}[5m])) > 100
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperFollowersBehind
      annotations:
        description: The leader has {{ $value }} synced followers. An ensemble of 3 members should have 2.
        summary: Some members of ZooKeeper zk are not in sync with the leader
      expr: max(synced_followers{namespace="streams",pod=~"zk-[0-9]+"}) < 2
      for: 10m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperRequestsQueue
      annotations:
        description: "Up to {{ $value }} requests are queued, more than half of this member's share of globalOutstandingLimit (1000 / 2). At that limit the member stops reading client requests. The usual cause is a slow disk: check the fsynctime metric."
        summary: Requests are queuing on {{ $labels.pod }}
      expr: max by (pod) (max_over_time(outstanding_requests{namespace="streams",pod=~"zk-[0-9]+"}[2m])) > 1000 / 2 / 2
      for: 5m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperHeapNearlyFull
      annotations:
        description: Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than 90% of the 1Gi maximum. The JVM may run out of memory.
        summary: The JVM heap of {{ $labels.pod }} is nearly full
      expr: max by (pod) (min_over_time(jvm_memory_bytes_used{namespace="streams",pod=~"zk-[0-9]+",area="heap"}[15m])) > 966367620
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperDiskFilling
      annotations:
        description: "{{ printf \"%.0f\" $value }}% of 20Gi is used. A ZooKeeper member exits when its disk is full, and the ensemble loses its quorum if more than 1 of its 3 members are down."
        summary: PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up
      expr: 100 * (1 - kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim=~"data-zk-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim=~"data-zk-[0-9]+"}) > 80
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperSizeNotWritten
      annotations:
        description: Job {{ $labels.job_name }} failed to store the number of members in ZooKeeper. A stopping member reads this number to decide whether to leave the ensemble. Do not scale ZooKeeper until the Job has succeeded.
        summary: The Job that records the size of ZooKeeper zk failed
      expr: max by (job_name) (max_over_time(kube_job_failed{namespace="streams",job_name=~"zk-size-[0-9]+-[0-9a-f]{8}",condition="true"}[1d])) > 0 and max by (job_name) (max_over_time(kube_job_status_start_time{namespace="streams",job_name=~"zk-size-[0-9]+-[0-9a-f]{8}"}[1d])) > scalar(max(max_over_time(kube_job_status_completion_time{namespace="streams",job_name=~"zk-size-[0-9]+-[0-9a-f]{8}"}[1d])) or vector(0))
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperMissing
      annotations:
        description: Only {{ $value }} of 3 pods are ready. A quorum needs 2 of the 3 members, so ZooKeeper stops if more than 1 of them are down.
        summary: Some ZooKeeper members of zk are not ready
      expr: sum(kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"}) < 3
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperUnknown
      annotations:
        description: The metric kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"} is absent, so the alerts for missing pods cannot fire. Check that the workload exists and that Prometheus scrapes kube-state-metrics.
        summary: kube-state-metrics reports no data for the ZooKeeper members of zk
      expr: absent(kube_statefulset_status_replicas_ready{namespace="streams",statefulset="zk"})
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperUnscraped
      annotations:
        description: No target that matches up{namespace="streams",pod=~"zk-[0-9]+"} is up, so the alerts on these pods' metrics cannot fire. Check that the Prometheus resource selects the PodMonitor and that Prometheus can connect to the pods.
        summary: Prometheus is not scraping the ZooKeeper members of zk
      expr: absent(up{namespace="streams",pod=~"zk-[0-9]+"} == 1)
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperMemoryNearLimit
      annotations:
        description: The container uses {{ $value | humanize1024 }}B of resident memory, more than 90% of its 2Gi limit. It will be OOM-killed if it reaches the limit.
        summary: "{{ $labels.pod }} is near its memory limit"
      expr: max by (pod) (container_memory_rss{namespace="streams",pod=~"zk-[0-9]+",container="zookeeper"}) > 1932735240
      for: 10m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperRestarting
      annotations:
        description: The server's container has restarted {{ $value }} times in an hour. Run `pravegagen status` to see why it last exited.
        summary: "{{ $labels.pod }} restarts repeatedly"
      expr: max by (pod) (changes(kube_pod_container_status_restarts_total{namespace="streams",pod=~"zk-[0-9]+",container="zookeeper"}[1h])) >= 3
      for: 1m
      labels:
        namespace: streams
        severity: warning
    - alert: ZookeeperDrainBlocked
      annotations:
        description: "PodDisruptionBudget zk (maxUnavailable: 1) has allowed no evictions for an hour. Nodes that run its ready pods cannot be drained. Check whether some of its pods are unavailable."
        summary: The PodDisruptionBudget for the ZooKeeper members of zk blocks node drains
      expr: kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="zk"} == 0
      for: 1h
      labels:
        namespace: streams
        severity: info
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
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
  fallbackScrapeProtocol: PrometheusText0.0.4
  podMetricsEndpoints:
  - path: /metrics
    port: http
  selector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
  name: bk-bookie
  namespace: streams
spec:
  groups:
  - name: bookie
    rules:
    - alert: BookieNoEnsemble
      annotations:
        description: Only {{ $value }} of 4 bookies are ready. A new ledger needs 3 (the ensemble size), so at most 1 may be down. Segment stores stop writing as soon as they need a new ledger or another bookie fails.
        summary: BookKeeper bk has too few bookies to create ledgers
      expr: sum(kube_statefulset_status_replicas_ready{namespace="streams",statefulset=~"bk-bookie"}) < 3 unless time() - min(kube_statefulset_created{namespace="streams",statefulset=~"bk-bookie"}) < 900
      for: 2m
      labels:
        namespace: streams
        severity: critical
    - alert: BookieNoAckQuorum
      annotations:
        description: Only {{ $value }} of 4 bookies are ready. A write succeeds when 2 of its 3 replicas are stored (the ack quorum), so all writes fail.
        summary: BookKeeper bk has fewer bookies than the ack quorum
      expr: sum(kube_statefulset_status_replicas_ready{namespace="streams",statefulset=~"bk-bookie"}) < 2 unless time() - min(kube_statefulset_created{namespace="streams",statefulset=~"bk-bookie"}) < 900
      for: 2m
      labels:
        namespace: streams
        severity: critical
    - alert: BookieTooFewWritable
      annotations:
        description: Only {{ $value }} of 4 bookies are writable. A new ledger needs 3 (the ensemble size), so segment stores cannot create ledgers.
        summary: BookKeeper bk has too few writable bookies
      expr: sum(bookie_SERVER_STATUS{namespace="streams",pod=~"bk-bookie-[0-9]+"} == bool 1) < 3 unless time() - min(kube_statefulset_created{namespace="streams",statefulset=~"bk-bookie"}) < 900
      for: 2m
      labels:
        namespace: streams
        severity: critical
    - alert: BookieReadOnly
      annotations:
        description: "The bookie rejects writes. The usual cause is a full disk: a bookie stops writing to a directory that is 92% full."
        summary: "{{ $labels.pod }} is read-only"
      expr: max by (pod) (bookie_SERVER_STATUS{namespace="streams",pod=~"bk-bookie-[0-9]+"}) == 0
      for: 5m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieLedgerDirectoryFull
      annotations:
        description: Only {{ $value }} of 2 ledger directories are writable. The bookie stops writing to a directory that is 92% full, and becomes read-only when all of them are.
        summary: A ledger directory of {{ $labels.pod }} is full
      expr: min by (pod) (bookie_ledger_writable_dirs{namespace="streams",pod=~"bk-bookie-[0-9]+"}) < 2
      for: 5m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieLedgerDiskFilling
      annotations:
        description: "{{ printf \"%.0f\" $value }}% of 10Gi is used. The bookie stops writing to this ledger volume at 92%. Ledgers are deleted only after their data has moved to long-term storage, so check that long-term storage accepts writes."
        summary: PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up
      expr: 100 * (1 - kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim=~"(ledger|ledger-1)-bk-bookie-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim=~"(ledger|ledger-1)-bk-bookie-[0-9]+"}) > 82
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieIndexDiskFilling
      annotations:
        description: "{{ printf \"%.0f\" $value }}% of 10Gi is used. The bookie becomes read-only when this index volume reaches 92%."
        summary: PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up
      expr: 100 * (1 - kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim=~"index-bk-bookie-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim=~"index-bk-bookie-[0-9]+"}) > 82
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieJournalDiskFilling
      annotations:
        description: "{{ printf \"%.0f\" $value }}% of 10Gi is used. BookKeeper does not monitor free space on the journal volume, and the bookie exits when it is full."
        summary: PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is filling up
      expr: 100 * (1 - kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim=~"journal-bk-bookie-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim=~"journal-bk-bookie-[0-9]+"}) > 80
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieUnderReplicated
      annotations:
        description: Auto-recovery made {{ printf "%.0f" $value }} attempts to re-replicate ledgers in the last 10 minutes. Do not remove a bookie until `bookkeeper shell listunderreplicated` lists no ledgers.
        summary: BookKeeper bk has under-replicated ledgers
      expr: sum(increase(replication_worker_rereplicate_count{namespace="streams",pod=~"bk-autorecovery-[a-z0-9]+-[a-z0-9]{5}"}[10m])) > 0
      for: 20m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieEntriesUnreadable
      annotations:
        description: All {{ printf "%.0f" $value }} attempts to re-replicate ledgers in the last 15 minutes failed. Restore any missing bookies with their volumes, because they may have the only replica. If all bookies are up, add a bookie.
        summary: BookKeeper bk cannot re-replicate ledgers
      expr: sum(increase(replication_worker_rereplicate_count{namespace="streams",pod=~"bk-autorecovery-[a-z0-9]+-[a-z0-9]{5}",success="false"}[15m])) > 0 unless sum(increase(replication_worker_rereplicate_count{namespace="streams",pod=~"bk-autorecovery-[a-z0-9]+-[a-z0-9]{5}",success="true"}[15m])) > 0
      for: 30m
      labels:
        namespace: streams
        severity: critical
    - alert: BookieHeapNearlyFull
      annotations:
        description: Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than 90% of the 1Gi maximum. The JVM may run out of memory.
        summary: The JVM heap of {{ $labels.pod }} is nearly full
      expr: max by (pod) (min_over_time(jvm_memory_bytes_used{namespace="streams",pod=~"bk-bookie-[0-9]+",area="heap"}[15m])) > 966367620
      labels:
        namespace: streams
        severity: warning
    - alert: BookieMissing
      annotations:
        description: Only {{ $value }} of 4 pods are ready. A new ledger needs 3 of the 4 bookies, so writes stop if more than 1 of them are down.
        summary: Some bookies of bk are not ready
      expr: sum(kube_statefulset_status_replicas_ready{namespace="streams",statefulset=~"bk-bookie"}) < 4
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieUnknown
      annotations:
        description: The metric kube_statefulset_status_replicas_ready{namespace="streams",statefulset=~"bk-bookie"} is absent, so the alerts for missing pods cannot fire. Check that the workload exists and that Prometheus scrapes kube-state-metrics.
        summary: kube-state-metrics reports no data for the bookies of bk
      expr: absent(kube_statefulset_status_replicas_ready{namespace="streams",statefulset=~"bk-bookie"})
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieUnscraped
      annotations:
        description: No target that matches up{namespace="streams",pod=~"bk-bookie-[0-9]+"} is up, so the alerts on these pods' metrics cannot fire. Check that the Prometheus resource selects the PodMonitor and that Prometheus can connect to the pods.
        summary: Prometheus is not scraping the bookies of bk
      expr: absent(up{namespace="streams",pod=~"bk-bookie-[0-9]+"} == 1)
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieMemoryNearLimit
      annotations:
        description: The container uses {{ $value | humanize1024 }}B of resident memory, more than 90% of its 4Gi limit. It will be OOM-killed if it reaches the limit.
        summary: "{{ $labels.pod }} is near its memory limit"
      expr: max by (pod) (container_memory_rss{namespace="streams",pod=~"bk-bookie-[0-9]+",container="bookie"}) > 3865470480
      for: 10m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieRestarting
      annotations:
        description: The server's container has restarted {{ $value }} times in an hour. Run `pravegagen status` to see why it last exited.
        summary: "{{ $labels.pod }} restarts repeatedly"
      expr: max by (pod) (changes(kube_pod_container_status_restarts_total{namespace="streams",pod=~"bk-bookie-[0-9]+",container="bookie"}[1h])) >= 3
      for: 1m
      labels:
        namespace: streams
        severity: warning
    - alert: BookieDrainBlocked
      annotations:
        description: "PodDisruptionBudget bk-bookie (maxUnavailable: 1) has allowed no evictions for an hour. Nodes that run its ready pods cannot be drained. Check whether some of its pods are unavailable."
        summary: The PodDisruptionBudget for the bookies of bk blocks node drains
      expr: kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="bk-bookie"} == 0
      for: 1h
      labels:
        namespace: streams
        severity: info
  - name: autorecovery
    rules:
    - alert: AutoRecoveryMissing
      annotations:
        description: Only {{ $value }} of 1 pods are ready. Clients are not affected, but the ledgers of a lost bookie are not re-replicated.
        summary: Some AutoRecovery pods of bk are not ready
      expr: sum(kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"}) < 1
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: AutoRecoveryUnknown
      annotations:
        description: The metric kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"} is absent, so the alerts for missing pods cannot fire. Check that the workload exists and that Prometheus scrapes kube-state-metrics.
        summary: kube-state-metrics reports no data for the AutoRecovery pods of bk
      expr: absent(kube_deployment_status_replicas_ready{namespace="streams",deployment="bk-autorecovery"})
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: AutoRecoveryUnscraped
      annotations:
        description: No target that matches up{namespace="streams",pod=~"bk-autorecovery-[a-z0-9]+-[a-z0-9]{5}"} is up, so the alerts on these pods' metrics cannot fire. Check that the Prometheus resource selects the PodMonitor and that Prometheus can connect to the pods.
        summary: Prometheus is not scraping the AutoRecovery pods of bk
      expr: absent(up{namespace="streams",pod=~"bk-autorecovery-[a-z0-9]+-[a-z0-9]{5}"} == 1)
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: AutoRecoveryRestarting
      annotations:
        description: The server's container has restarted {{ $value }} times in an hour. Run `pravegagen status` to see why it last exited.
        summary: "{{ $labels.pod }} restarts repeatedly"
      expr: max by (pod) (changes(kube_pod_container_status_restarts_total{namespace="streams",pod=~"bk-autorecovery-[a-z0-9]+-[a-z0-9]{5}",container="autorecovery"}[1h])) >= 3
      for: 1m
      labels:
        namespace: streams
        severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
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
  fallbackScrapeProtocol: PrometheusText0.0.4
  podMetricsEndpoints:
  - path: /metrics
    port: http
  selector:
    matchLabels:
      app: bookkeeper-autorecovery
      bookkeeper_cluster: bk
      component: autorecovery
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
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
  podMetricsEndpoints:
  - path: /prometheus
    port: rest
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: pv
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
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
  podMetricsEndpoints:
  - path: /prometheus
    port: rest
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: pv
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: pv-pravega
  namespace: streams
spec:
  groups:
  - name: segment-store
    rules:
    - alert: SegmentStoreNone
      annotations:
        description: None of the 3 segment stores is ready, so clients cannot read or write.
        summary: Pravega pv has no ready segment store
      expr: sum(kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}) < 1 unless time() - min(kube_statefulset_created{namespace="streams",statefulset="pv-pravega-segment-store"}) < 900
      for: 2m
      labels:
        namespace: streams
        severity: critical
    - alert: SegmentContainersMissing
      annotations:
        description: Only {{ $value }} of 4 segment containers are running. Clients cannot read or write the segments that belong to the other containers.
        summary: Some segment containers of Pravega pv are not running
      expr: (count(count by (exported_container) (increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"}[5m]) > 0)) or 0 * sum(up{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"} == 1)) < 4 unless time() - min(kube_statefulset_created{namespace="streams",statefulset="pv-pravega-segment-store"}) < 900
      for: 5m
      labels:
        namespace: streams
        severity: critical
    - alert: SegmentContainerOffline
      annotations:
        description: Clients cannot read or write the container's segments, because its BookKeeper log is disabled. Either an administrator disabled the log, or Pravega could not read it. Check the logs of {{ $labels.pod }} for the cause, and follow the page "Disaster recovery" of the pravegagen manual.
        summary: A segment container of Pravega pv is offline
      expr: max by (pod) (changes(pravega_logged_errors_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",exception="DataLogDisabledException"}[5m])) > 0
      for: 1m
      labels:
        namespace: streams
        severity: critical
    - alert: LongTermStorageFails
      annotations:
        description: "{{ $labels.pod }} has been failing to write to long-term storage for 15 minutes. Check its logs for the cause. Data accumulates on the bookies, so writes will be throttled and will eventually stop."
        summary: Pravega pv cannot write to long-term storage
      expr: max by (pod) (changes(pravega_logged_errors_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",class="StorageWriter"}[5m]) > 0 or (increase(pravega_segmentstore_bookkeeper_total_write_latency_ms_seconds_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"}[5m]) > 0 and on (pod, exported_container) increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"}[5m]) == 0) or max_over_time(pravega_logged_errors_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",class="StorageWriter",exception="StorageFullException"}[6h]) and on (pod, instance) (pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"} unless on (exported_container) increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"}[5m]) > 0)) > 0
      for: 15m
      labels:
        namespace: streams
        severity: critical
    - alert: SegmentStoreThrottled
      annotations:
        description: "{{ $labels.pod }} has been delaying writes for 15 minutes. Long-term storage or the bookies are too slow for the current write rate."
        summary: "{{ $labels.pod }} is throttling writes"
      expr: max by (pod, exported_container, throttler) (pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",throttler!="Batching"} and changes(pravega_segmentstore_container_operation_processor_delay_ms{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",throttler!="Batching"}[5m]) > 0 or changes(pravega_logged_warnings_count{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",class="Throttler"}[5m])) > 0
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreCacheNearlyFull
      annotations:
        description: The cache holds {{ $value | humanize1024 }}B. Writes are throttled above 75% of its 1Gi capacity. Data cannot be evicted from the cache until it has been written to long-term storage.
        summary: The cache of {{ $labels.pod }} is nearly full
      expr: max by (pod) (pravega_segmentstore_cache_stored_size_bytes{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"}) > 805306350
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreHeapNearlyFull
      annotations:
        description: Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than 90% of the 1Gi maximum. The JVM may run out of memory.
        summary: The JVM heap of {{ $labels.pod }} is nearly full
      expr: max by (pod) (min_over_time(sum by (pod) (jvm_memory_used_bytes{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",area="heap"})[15m:1m])) > 966367620
      labels:
        namespace: streams
        severity: warning
    - alert: LongTermStorageFilling
      annotations:
        description: "{{ printf \"%.0f\" $value }}% of 100Gi is used (PersistentVolumeClaim pv-tier2). When the volume is full, data accumulates on the bookies until they are full too. Expand the volume or shorten the retention of your streams."
        summary: The long-term storage of Pravega pv is filling up
      expr: max by (persistentvolumeclaim) (100 * (1 - kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim=~"pv-tier2"} / kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim=~"pv-tier2"})) > 85
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: LongTermStorageFull
      annotations:
        description: "{{ printf \"%.0f\" $value }}% of 100Gi is used (PersistentVolumeClaim pv-tier2). When the volume is full, data accumulates on the bookies, so writes will be throttled and will eventually stop."
        summary: The long-term storage of Pravega pv is nearly full
      expr: max by (persistentvolumeclaim) (100 * (1 - kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim=~"pv-tier2"} / kubelet_volume_stats_capacity_bytes{namespace="streams",persistentvolumeclaim=~"pv-tier2"})) > 95
      for: 5m
      labels:
        namespace: streams
        severity: critical
    - alert: LongTermStorageFullSoon
      annotations:
        description: At the growth rate of the last 6 hours, PersistentVolumeClaim pv-tier2 will use all of 100Gi within 24 hours.
        summary: The long-term storage of Pravega pv will be full within a day
      expr: max by (persistentvolumeclaim) (predict_linear(kubelet_volume_stats_available_bytes{namespace="streams",persistentvolumeclaim=~"pv-tier2"}[6h], 86400)) < 0
      for: 1h
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreMissing
      annotations:
        description: Only {{ $value }} of 3 pods are ready. The remaining segment stores take over the segment containers of a missing one. When all segment stores are ready, each runs up to 2 of the 4 containers.
        summary: Some segment stores of pv are not ready
      expr: sum(kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"}) < 3
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreUnknown
      annotations:
        description: The metric kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"} is absent, so the alerts for missing pods cannot fire. Check that the workload exists and that Prometheus scrapes kube-state-metrics.
        summary: kube-state-metrics reports no data for the segment stores of pv
      expr: absent(kube_statefulset_status_replicas_ready{namespace="streams",statefulset="pv-pravega-segment-store"})
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreUnscraped
      annotations:
        description: No target that matches up{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"} is up, so the alerts on these pods' metrics cannot fire. Check that the Prometheus resource selects the PodMonitor and that Prometheus can connect to the pods.
        summary: Prometheus is not scraping the segment stores of pv
      expr: absent(up{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+"} == 1)
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreMemoryNearLimit
      annotations:
        description: The container uses {{ $value | humanize1024 }}B of resident memory, more than 90% of its 4Gi limit. It will be OOM-killed if it reaches the limit.
        summary: "{{ $labels.pod }} is near its memory limit"
      expr: max by (pod) (container_memory_rss{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",container="pravega-segmentstore"}) > 3865470480
      for: 10m
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreRestarting
      annotations:
        description: The server's container has restarted {{ $value }} times in an hour. Run `pravegagen status` to see why it last exited.
        summary: "{{ $labels.pod }} restarts repeatedly"
      expr: max by (pod) (changes(kube_pod_container_status_restarts_total{namespace="streams",pod=~"pv-pravega-segment-store-[0-9]+",container="pravega-segmentstore"}[1h])) >= 3
      for: 1m
      labels:
        namespace: streams
        severity: warning
    - alert: SegmentStoreDrainBlocked
      annotations:
        description: "PodDisruptionBudget pv-segmentstore (maxUnavailable: 1) has allowed no evictions for an hour. Nodes that run its ready pods cannot be drained. Check whether some of its pods are unavailable."
        summary: The PodDisruptionBudget for the segment stores of pv blocks node drains
      expr: kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-segmentstore"} == 0
      for: 1h
      labels:
        namespace: streams
        severity: info
  - name: controller
    rules:
    - alert: ControllerNone
      annotations:
        description: None of the 2 controllers is ready, so clients cannot locate segments, and streams cannot be created or scaled.
        summary: Pravega pv has no ready controller
      expr: sum(kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}) < 1 unless time() - min(kube_deployment_created{namespace="streams",deployment="pv-pravega-controller"}) < 900
      for: 2m
      labels:
        namespace: streams
        severity: critical
    - alert: ControllerHeapNearlyFull
      annotations:
        description: Heap usage has been at least {{ $value | humanize1024 }}B for 15 minutes, more than 90% of the 512Mi maximum. The JVM may run out of memory.
        summary: The JVM heap of {{ $labels.pod }} is nearly full
      expr: max by (pod) (min_over_time(sum by (pod) (jvm_memory_used_bytes{namespace="streams",pod=~"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}",area="heap"})[15m:1m])) > 483183810
      labels:
        namespace: streams
        severity: warning
    - alert: ControllerMissing
      annotations:
        description: Only {{ $value }} of 2 pods are ready. One controller is enough to serve clients, and the remaining controllers take over the work of a missing one.
        summary: Some controllers of pv are not ready
      expr: sum(kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"}) < 2
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ControllerUnknown
      annotations:
        description: The metric kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"} is absent, so the alerts for missing pods cannot fire. Check that the workload exists and that Prometheus scrapes kube-state-metrics.
        summary: kube-state-metrics reports no data for the controllers of pv
      expr: absent(kube_deployment_status_replicas_ready{namespace="streams",deployment="pv-pravega-controller"})
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ControllerUnscraped
      annotations:
        description: No target that matches up{namespace="streams",pod=~"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}"} is up, so the alerts on these pods' metrics cannot fire. Check that the Prometheus resource selects the PodMonitor and that Prometheus can connect to the pods.
        summary: Prometheus is not scraping the controllers of pv
      expr: absent(up{namespace="streams",pod=~"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}"} == 1)
      for: 15m
      labels:
        namespace: streams
        severity: warning
    - alert: ControllerMemoryNearLimit
      annotations:
        description: The container uses {{ $value | humanize1024 }}B of resident memory, more than 90% of its 1Gi limit. It will be OOM-killed if it reaches the limit.
        summary: "{{ $labels.pod }} is near its memory limit"
      expr: max by (pod) (container_memory_rss{namespace="streams",pod=~"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}",container="pravega-controller"}) > 966367620
      for: 10m
      labels:
        namespace: streams
        severity: warning
    - alert: ControllerRestarting
      annotations:
        description: The server's container has restarted {{ $value }} times in an hour. Run `pravegagen status` to see why it last exited.
        summary: "{{ $labels.pod }} restarts repeatedly"
      expr: max by (pod) (changes(kube_pod_container_status_restarts_total{namespace="streams",pod=~"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}",container="pravega-controller"}[1h])) >= 3
      for: 1m
      labels:
        namespace: streams
        severity: warning
    - alert: ControllerDrainBlocked
      annotations:
        description: "PodDisruptionBudget pv-pravega-controller (maxUnavailable: 1) has allowed no evictions for an hour. Nodes that run its ready pods cannot be drained. Check whether some of its pods are unavailable."
        summary: The PodDisruptionBudget for the controllers of pv blocks node drains
      expr: kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="streams",poddisruptionbudget="pv-pravega-controller"} == 0
      for: 1h
      labels:
        namespace: streams
        severity: info
---
apiVersion: v1
data:
  pv-pravega-dashboard.json: |
    {
      "uid": "pravegagen-1a287f960ae4deb5",
      "title": "Pravega pv (streams)",
      "tags": [
        "pravega"
      ],
      "schemaVersion": 39,
      "editable": true,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {
        "from": "now-6h",
        "to": "now"
      },
      "timezone": "browser",
      "templating": {
        "list": [
          {
            "label": "Prometheus",
            "name": "datasource",
            "query": "prometheus",
            "type": "datasource"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "type": "row",
          "title": "Segment stores",
          "collapsed": false,
          "gridPos": {
            "h": 1,
            "w": 24,
            "x": 0,
            "y": 0
          },
          "panels": []
        },
        {
          "id": 2,
          "type": "timeseries",
          "title": "Ready segment stores",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 1
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(kube_statefulset_status_replicas_ready{namespace=\"streams\",statefulset=\"pv-pravega-segment-store\"})",
              "legendFormat": "ready",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(3)",
              "legendFormat": "desired",
              "refId": "B"
            }
          ]
        },
        {
          "id": 3,
          "type": "timeseries",
          "title": "Segment containers",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 1
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "count by (pod) (count by (pod, exported_container) (increase(pravega_segmentstore_storagewriter_iteration_elapsed_ms_seconds_count{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"}[$__rate_interval]) > 0))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(4)",
              "legendFormat": "total",
              "refId": "B"
            }
          ]
        },
        {
          "id": 4,
          "type": "timeseries",
          "title": "Write throughput",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 1
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "Bps"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(pravega_segmentstore_segment_write_bytes_global_total{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 5,
          "type": "timeseries",
          "title": "Events written",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 8
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ops"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(pravega_segmentstore_segment_write_events_global_total{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 6,
          "type": "timeseries",
          "title": "Read throughput",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 8
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "Bps"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(pravega_segmentstore_segment_read_bytes_global_total{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 7,
          "type": "timeseries",
          "title": "Write latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 8
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "s"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (pravega_segmentstore_segment_write_latency_ms_seconds{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 8,
          "type": "timeseries",
          "title": "Read latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 15
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "s"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (pravega_segmentstore_segment_read_latency_ms_seconds{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 9,
          "type": "timeseries",
          "title": "BookKeeper write latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 15
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "s"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (pravega_segmentstore_bookkeeper_write_latency_ms_seconds{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 10,
          "type": "timeseries",
          "title": "Most recent write throttling delay",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 15
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ms"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod, throttler) (pravega_segmentstore_container_operation_processor_delay_ms{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"})",
              "legendFormat": "{{pod}} {{throttler}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 11,
          "type": "timeseries",
          "title": "Cache usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 22
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (pravega_segmentstore_cache_stored_size_bytes{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(805306350)",
              "legendFormat": "throttling threshold",
              "refId": "B"
            }
          ]
        },
        {
          "id": 12,
          "type": "timeseries",
          "title": "Long-term storage write throughput",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 22
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "Bps"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(pravega_segmentstore_storage_slts_write_bytes_total{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 13,
          "type": "timeseries",
          "title": "Long-term storage write latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 22
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "s"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (pravega_segmentstore_storage_slts_write_latency_ms_seconds{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 14,
          "type": "timeseries",
          "title": "Long-term storage usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 29
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "percentunit"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes{namespace=\"streams\",persistentvolumeclaim=~\"pv-tier2\"} / kubelet_volume_stats_capacity_bytes{namespace=\"streams\",persistentvolumeclaim=~\"pv-tier2\"})",
              "legendFormat": "{{persistentvolumeclaim}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 15,
          "type": "timeseries",
          "title": "JVM heap usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 29
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (jvm_memory_used_bytes{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 16,
          "type": "timeseries",
          "title": "Direct memory usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 29
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (jvm_buffer_memory_used_bytes{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",id=\"direct\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 17,
          "type": "timeseries",
          "title": "Logged errors",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 36
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ops"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(pravega_logged_errors_count{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 18,
          "type": "timeseries",
          "title": "Container memory usage (RSS)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 36
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (container_memory_rss{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",container=\"pravega-segmentstore\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(3865470480)",
              "legendFormat": "90% of the 4Gi limit",
              "refId": "B"
            }
          ]
        },
        {
          "id": 19,
          "type": "timeseries",
          "title": "Container CPU usage (cores)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 36
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(container_cpu_usage_seconds_total{namespace=\"streams\",pod=~\"pv-pravega-segment-store-[0-9]+\",container=\"pravega-segmentstore\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 20,
          "type": "row",
          "title": "Controllers",
          "collapsed": false,
          "gridPos": {
            "h": 1,
            "w": 24,
            "x": 0,
            "y": 43
          },
          "panels": []
        },
        {
          "id": 21,
          "type": "timeseries",
          "title": "Ready controllers",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 44
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(kube_deployment_status_replicas_ready{namespace=\"streams\",deployment=\"pv-pravega-controller\"})",
              "legendFormat": "ready",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(2)",
              "legendFormat": "desired",
              "refId": "B"
            }
          ]
        },
        {
          "id": 22,
          "type": "timeseries",
          "title": "Streams created",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 44
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ops"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(pravega_controller_stream_created_latency_ms_seconds_count{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval]))",
              "legendFormat": "streams",
              "refId": "A"
            }
          ]
        },
        {
          "id": 23,
          "type": "timeseries",
          "title": "Transactions",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 44
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ops"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(pravega_controller_transactions_created_latency_ms_seconds_count{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval]))",
              "legendFormat": "created",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(pravega_controller_transactions_committed_latency_ms_seconds_count{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval]))",
              "legendFormat": "committed",
              "refId": "B"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(pravega_controller_transactions_aborted_latency_ms_seconds_count{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval]))",
              "legendFormat": "aborted",
              "refId": "C"
            }
          ]
        },
        {
          "id": 24,
          "type": "timeseries",
          "title": "JVM heap usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 51
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (jvm_memory_used_bytes{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 25,
          "type": "timeseries",
          "title": "Logged errors",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 51
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ops"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(pravega_logged_errors_count{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 26,
          "type": "timeseries",
          "title": "Container memory usage (RSS)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 51
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (container_memory_rss{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\",container=\"pravega-controller\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(966367620)",
              "legendFormat": "90% of the 1Gi limit",
              "refId": "B"
            }
          ]
        },
        {
          "id": 27,
          "type": "timeseries",
          "title": "Container CPU usage (cores)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 58
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(container_cpu_usage_seconds_total{namespace=\"streams\",pod=~\"pv-pravega-controller-[a-z0-9]+-[a-z0-9]{5}\",container=\"pravega-controller\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 28,
          "type": "row",
          "title": "Bookies",
          "collapsed": false,
          "gridPos": {
            "h": 1,
            "w": 24,
            "x": 0,
            "y": 65
          },
          "panels": []
        },
        {
          "id": 29,
          "type": "timeseries",
          "title": "Ready bookies",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 66
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(kube_statefulset_status_replicas_ready{namespace=\"streams\",statefulset=~\"bk-bookie\"})",
              "legendFormat": "ready",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(3)",
              "legendFormat": "ensemble size",
              "refId": "B"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(4)",
              "legendFormat": "desired",
              "refId": "C"
            }
          ]
        },
        {
          "id": 30,
          "type": "timeseries",
          "title": "Writable bookies",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 66
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(bookie_SERVER_STATUS{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\"} == bool 1)",
              "legendFormat": "writable",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(3)",
              "legendFormat": "ensemble size",
              "refId": "B"
            }
          ]
        },
        {
          "id": 31,
          "type": "timeseries",
          "title": "Entry writes",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 66
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ops"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(bookkeeper_server_ADD_ENTRY_REQUEST_count{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",success=\"true\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 32,
          "type": "timeseries",
          "title": "Failed entry writes",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 73
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ops"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(bookkeeper_server_ADD_ENTRY_REQUEST_count{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",success=\"false\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 33,
          "type": "timeseries",
          "title": "Entry write latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 73
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ms"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (bookkeeper_server_ADD_ENTRY_REQUEST{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",success=\"true\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 34,
          "type": "timeseries",
          "title": "Entry read latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 73
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ms"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (bookkeeper_server_READ_ENTRY_REQUEST{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",success=\"true\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 35,
          "type": "timeseries",
          "title": "Journal fsync latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 80
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ms"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (bookie_journal_JOURNAL_SYNC{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",success=\"true\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 36,
          "type": "timeseries",
          "title": "Journal queue length",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 80
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (bookie_journal_JOURNAL_QUEUE_SIZE{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 37,
          "type": "timeseries",
          "title": "Write throughput",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 80
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "Bps"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(bookie_WRITE_BYTES{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 38,
          "type": "timeseries",
          "title": "Read throughput",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 87
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "Bps"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(bookie_READ_BYTES{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 39,
          "type": "timeseries",
          "title": "Under-replicated ledgers found in the last hour",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 87
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(increase(auditor_NUM_UNDER_REPLICATED_LEDGERS_sum{namespace=\"streams\",pod=~\"bk-autorecovery-[a-z0-9]+-[a-z0-9]{5}\",success=\"true\"}[1h]))",
              "legendFormat": "ledgers",
              "refId": "A"
            }
          ]
        },
        {
          "id": 40,
          "type": "timeseries",
          "title": "Ledger volume usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 87
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "percentunit"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"streams\",persistentvolumeclaim=~\"(ledger|ledger-1)-bk-bookie-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"streams\",persistentvolumeclaim=~\"(ledger|ledger-1)-bk-bookie-[0-9]+\"}",
              "legendFormat": "{{persistentvolumeclaim}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(92 / 100)",
              "legendFormat": "read-only threshold",
              "refId": "B"
            }
          ]
        },
        {
          "id": 41,
          "type": "timeseries",
          "title": "Journal volume usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 94
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "percentunit"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"streams\",persistentvolumeclaim=~\"journal-bk-bookie-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"streams\",persistentvolumeclaim=~\"journal-bk-bookie-[0-9]+\"}",
              "legendFormat": "{{persistentvolumeclaim}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 42,
          "type": "timeseries",
          "title": "Index volume usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 94
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "percentunit"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"streams\",persistentvolumeclaim=~\"index-bk-bookie-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"streams\",persistentvolumeclaim=~\"index-bk-bookie-[0-9]+\"}",
              "legendFormat": "{{persistentvolumeclaim}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 43,
          "type": "timeseries",
          "title": "JVM heap usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 94
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (jvm_memory_bytes_used{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 44,
          "type": "timeseries",
          "title": "Container memory usage (RSS)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 101
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (container_memory_rss{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",container=\"bookie\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(3865470480)",
              "legendFormat": "90% of the 4Gi limit",
              "refId": "B"
            }
          ]
        },
        {
          "id": 45,
          "type": "timeseries",
          "title": "Container CPU usage (cores)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 101
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(container_cpu_usage_seconds_total{namespace=\"streams\",pod=~\"bk-bookie-[0-9]+\",container=\"bookie\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 46,
          "type": "row",
          "title": "ZooKeeper",
          "collapsed": false,
          "gridPos": {
            "h": 1,
            "w": 24,
            "x": 0,
            "y": 108
          },
          "panels": []
        },
        {
          "id": 47,
          "type": "timeseries",
          "title": "Ready members",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 109
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(kube_statefulset_status_replicas_ready{namespace=\"streams\",statefulset=\"zk\"})",
              "legendFormat": "ready",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(2)",
              "legendFormat": "quorum",
              "refId": "B"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(3)",
              "legendFormat": "desired",
              "refId": "C"
            }
          ]
        },
        {
          "id": 48,
          "type": "timeseries",
          "title": "Synced followers",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 109
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(synced_followers{namespace=\"streams\",pod=~\"zk-[0-9]+\"})",
              "legendFormat": "synced",
              "refId": "A"
            }
          ]
        },
        {
          "id": 49,
          "type": "timeseries",
          "title": "Outstanding requests",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 109
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (outstanding_requests{namespace=\"streams\",pod=~\"zk-[0-9]+\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(1000 / 2)",
              "legendFormat": "limit",
              "refId": "B"
            }
          ]
        },
        {
          "id": 50,
          "type": "timeseries",
          "title": "Update latency, 99th percentile",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 116
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ms"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (updatelatency{namespace=\"streams\",pod=~\"zk-[0-9]+\",quantile=\"0.99\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 51,
          "type": "timeseries",
          "title": "Fsync latency, median",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 116
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "ms"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (fsynctime{namespace=\"streams\",pod=~\"zk-[0-9]+\",quantile=\"0.5\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 52,
          "type": "timeseries",
          "title": "Connections",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 116
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (num_alive_connections{namespace=\"streams\",pod=~\"zk-[0-9]+\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 53,
          "type": "timeseries",
          "title": "Znodes and watches",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 123
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(znode_count{namespace=\"streams\",pod=~\"zk-[0-9]+\"})",
              "legendFormat": "znodes",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(ephemerals_count{namespace=\"streams\",pod=~\"zk-[0-9]+\"})",
              "legendFormat": "ephemeral znodes",
              "refId": "B"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(watch_count{namespace=\"streams\",pod=~\"zk-[0-9]+\"})",
              "legendFormat": "watches",
              "refId": "C"
            }
          ]
        },
        {
          "id": 54,
          "type": "timeseries",
          "title": "Data size",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 123
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(approximate_data_size{namespace=\"streams\",pod=~\"zk-[0-9]+\"})",
              "legendFormat": "data",
              "refId": "A"
            }
          ]
        },
        {
          "id": 55,
          "type": "timeseries",
          "title": "Data volume usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 123
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "percentunit"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"streams\",persistentvolumeclaim=~\"data-zk-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"streams\",persistentvolumeclaim=~\"data-zk-[0-9]+\"}",
              "legendFormat": "{{persistentvolumeclaim}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 56,
          "type": "timeseries",
          "title": "JVM heap usage",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 0,
            "y": 130
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (jvm_memory_bytes_used{namespace=\"streams\",pod=~\"zk-[0-9]+\",area=\"heap\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        },
        {
          "id": 57,
          "type": "timeseries",
          "title": "Container memory usage (RSS)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 8,
            "y": 130
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "bytes"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (pod) (container_memory_rss{namespace=\"streams\",pod=~\"zk-[0-9]+\",container=\"zookeeper\"})",
              "legendFormat": "{{pod}}",
              "refId": "A"
            },
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "vector(1932735240)",
              "legendFormat": "90% of the 2Gi limit",
              "refId": "B"
            }
          ]
        },
        {
          "id": 58,
          "type": "timeseries",
          "title": "Container CPU usage (cores)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "h": 7,
            "w": 8,
            "x": 16,
            "y": 130
          },
          "fieldConfig": {
            "defaults": {
              "min": 0,
              "unit": "short"
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (pod) (rate(container_cpu_usage_seconds_total{namespace=\"streams\",pod=~\"zk-[0-9]+\",container=\"zookeeper\"}[$__rate_interval]))",
              "legendFormat": "{{pod}}",
              "refId": "A"
            }
          ]
        }
      ]
    }
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    grafana_dashboard: "1"
  name: pv-pravega-dashboard
  namespace: streams
