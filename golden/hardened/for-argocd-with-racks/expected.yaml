apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  logback.xml: |
    <configuration>
      <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern>
        </encoder>
      </appender>
      <root level="${zookeeper.console.threshold:-INFO}">
        <appender-ref ref="CONSOLE"/>
      </root>
    </configuration>
  pre-stop.sh: |
    #!/usr/bin/env bash

    zu() {
        case $1 in
        remove) set -- reconfig -remove "$3" ;;
        sync) set -- get "$3" ;;
        esac
        timeout 15 zkCli.sh -waitforconnection -server "localhost:$CLIENT_PORT" "$@" | sed -n 's/^CLUSTER_SIZE=//p'
        return "${PIPESTATUS[0]}"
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
    grep -qx java /proc/1/comm && exit 0
    [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
    idle=0
    while [ "$idle" -lt 4 ] && [ "$(cat /proc/1/comm)" != java ]; do
        pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p')
        idle=$((idle + 1))
        [ -z "$pids" ] || { idle=0; kill -TERM $pids; }
        sleep 0.3
    done
  ready.sh: |
    #!/usr/bin/env bash
    . /conf/env.sh
    id=$(cat /data/myid)
    exec 3<>"/dev/tcp/localhost/$CLIENT_PORT" || exit 1
    members=$(echo conf >&3 && cat <&3)
    if grep -q "^server\.$id=.*:participant" <<<"$members"; then
        exit 0
    fi
    if grep -q '^server\.' <<<"$members"; then
        member=$(hostname -s).$DOMAIN:$QUORUM_PORT:$LEADER_PORT:participant
        timeout 25 zkCli.sh -waitforconnection -server "localhost:$CLIENT_PORT" reconfig -add "server.$id=$member;$CLIENT_PORT"
        exit 1
    fi
    all=0
    existing=0
    while IFS='.=:' read -r _ member name _; do
        all=$((all + 1))
        if getent hosts "$name.$DOMAIN" >/dev/null; then
            existing=$((existing + 1))
        elif [ "$member" -le "$id" ]; then
            exit 1
        fi
    done < <(grep '^server\.' "$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)")
    [ $((existing * 2)) -le "$all" ]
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
  zookeeperStart.sh: |
    #!/usr/bin/env bash
    set -e
    . /conf/env.sh
    host=$(hostname -s)
    id=$((${host##*-} + 1))
    members=$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg 2>/dev/null) || true
    if ! grep -qsx "$id" /data/myid || ! grep -qs "^server\.$id=" "$members"; then
        rm -rf /data/conf /data/zoo.cfg.dynamic*
        mkdir /data/conf
        members=/data/zoo.cfg.dynamic
        for ((i = 1; i <= CLUSTER_SIZE || i <= id; i++)); do
            echo "server.$i=$CLUSTER_NAME-$((i - 1)).$DOMAIN:$QUORUM_PORT:$LEADER_PORT:participant;$CLIENT_PORT"
        done >"$members"
        echo "$id" >/data/myid
    fi
    {
        head -n -1 /conf/zoo.cfg
        echo "dynamicConfigFile=$members"
    } >/data/conf/new.cfg
    mv /data/conf/new.cfg /data/conf/zoo.cfg
    cp /conf/log*.* /conf/ready.sh /data/conf
    printf 'networkaddress.cache.%s\n' ttl=5 negative.ttl=0 >/data/conf/java.security
    export SERVER_JVMFLAGS="-Djava.security.properties=/data/conf/java.security $SERVER_JVMFLAGS"
    exec zkServer.sh --config /data/conf start-foreground
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  BK_enforceMinNumRacksPerWriteQuorum: "true"
  BK_ensemblePlacementPolicy: org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy
  BK_gcWaitTime: "10000"
  BK_httpServerEnabled: "true"
  BK_httpServerPort: "8080"
  BK_isForceGCAllowWhenNoSpace: "true"
  BK_journalMaxBackups: "1"
  BK_journalMaxSizeMB: "256"
  BK_logSizeLimit: "134217728"
  BK_lostBookieRecoveryDelay: "600"
  BK_majorCompactionInterval: "300"
  BK_minNumRacksPerWriteQuorum: "2"
  BK_minorCompactionInterval: "15"
  BK_networkTopologyScriptFileName: /etc/pravega-topology/topology.sh
  BK_reppDnsResolverClass: org.apache.bookkeeper.net.ScriptBasedMapping
  BK_useHostNameAsBookieID: "true"
  BOOKIE_EXTRA_OPTS: "-XX:+ExitOnOutOfMemoryError -Dvertx.cacheDirBase=/tmp/vertx -XX:ActiveProcessorCount=2"
  BOOKIE_MEM_OPTS: "-Xms1g -Xmx1g -XX:MaxDirectMemorySize=2g"
  PRAVEGA_CLUSTER_NAME: pv
  SEPARATE_AUTORECOVERY: "true"
  ZK_URL: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  topology.sh: |
    #!/bin/sh
    set -f
    lookup() { if command -v getent >/dev/null; then getent hosts "$1"; else nslookup "$1"; fi; }
    rack() {
        for name in "$@"; do
            pod=${name%%.*}
            statefulset=${pod%-*}
            case $statefulset in *-bookie-?*) echo "/${statefulset#*-bookie-}"; return ;; esac
        done
        return 1
    }
    for host in "$@"; do
        if ! rack "$host" && ! rack $(lookup "$host"); then
            echo "$host is not a known bookie" >&2
            exit 1
        fi
    done
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
  labels:
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
  name: bk-bookie-topology
  namespace: streams
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: pv
  CONTROLLER_URL: tcp://pv-pravega-controller:9090
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.networkTopology.script.location=/etc/pravega-topology/topology.sh -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.racks.count.min=2 -Dbookkeeper.write.quorum.racks.minimumCount.enable=true -Dbookkeeper.write.quorum.size=3 -Dbookkeeper.write.timeout.milliseconds=10000 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -DensemblePlacementPolicy=org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy -Djdk.nio.maxCachedBufferSize=131072 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dorg.apache.bookkeeper.conf.readsystemproperties=true -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=pv -Dpravegaservice.container.count=4 -Dpravegaservice.container.parallelStarts=4 -Dpravegaservice.service.listener.port=12345 -Dpravegaservice.zk.connect.retries.interval.milliseconds=300 -DreorderReadSequenceEnabled=true -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  NFS_MOUNT: /mnt/tier2
  TIER2_STORAGE: FILESYSTEM
  WAIT_FOR: bk-bookie-headless:3181
  ZK_URL: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.health.frequency.seconds=1 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=pv -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk-client:2181
  ZK_RETRY_SLEEP_MS: "300"
  ZK_URL: zk-0.zk-headless:2181,zk-1.zk-headless:2181,zk-2.zk-headless:2181
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  pravegagen.jar: UEsDBBQAAAAAAAAAIQAXS1D7IAAAACAAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQcmVtYWluLUNsYXNzOiBwcmF2ZWdhZ2VuLkFnZW50ClBLAwQUAAAACAAAACEA+TSPcOEEAAABCgAAFgAAAHByYXZlZ2FnZW4vQWdlbnQuY2xhc3OdVmlXE1cYfi5BJg5jgQiouDRal0SUVLtojdpqRE0bhBpEkaq9TC7JwGzOTFC62X3fd3+Bn/VDzLHH/oCe/qSenr43JDLBiJ7mnMyde++7Pu82f/17708AB3BTRRsiCto1rEIHQ/csn+cpk9vF1Oj0rNADho7Dhm0ERxkiieREFFEi8sv2kCQc0h3L4nYhCpUBKjSsUfCUhi50N4nKL/iBsBg6iyIY8xxXeMECw8FELkQSeIZdTD98knz4KIoYA4ur6EWfgn4N67C+WV+NjmGV75oGubCrhabkVCvBAwxbDWfI9fi8KEr/7MBzTFN4Q77w5mkZ4YYtFW/SsBlbCB1xtcxNn6EvrGMRu3Tyooo4tirYpuEZCW+sLrgo7NQYD/SSIM4uV75lHqiKUWR2aNiJXQztOjdNsilRh6EcGGaKrNLLnifsIJWhaz5tirSKJHYrGNSwB3sZ1ocUZQtEaQQLmZLQ50iky33Sui3xGIky2CmG/SE4fFG0iMYPHE80ACk5fjCUp3dDF/mAe4HwpNP7NOyXHvfUnMsvMuYlYwwMO1S8gBcVHNBwUFJtCpl7wvAIuxFhOd7Cecks4ygFR3GIoTdVEPMpUmIZNg8Mx95rOsVOHMYRBUc1vIxXCOWaY7bhpGYMU0igSUabM8OQbpEIU4/MuSYJaQXHCdfmi1FX2KOuNGM1TmBYwUkNp3CaId5MR8DYBe4VlugJmfGz585kjo0PXxm+kM2PZ8+coqDkHsdHgX4VrynIaRjBGYa1zQwn6UHB7bzmGYFolMGlRCt/Qm5nStzLUyILWxcNPFr4+Chcxhpm0Hl2dPi6LuqQaDirIY9x6h1OmeqwL9cgGyPLKB08wS0SMMGwbnkQjpcNsyBz6RwiUUwy7NS5bTtBvOZaPCjRfykL4pbwfUqfQ3HJMKXhDVyi4uQuGV9g2Jt4ksZSV5mWIq5IEW8u42yU9Yqc0xp0kM5o4DQC0Jto0cVUzKCooKTBwGwIwRA0DIord6a9rL80XJhQYcJSYGtw4FJOLZGcLVPRW4JBpab7YNPXZEn9OC2leBp8UIzaS9yUSyKbnFAwT301VJvH6CEvM05B1IwTFvVDhjWUqPrcCHfHZesgAnFd9t3+RLaV0STzuONQG/G4OyKCklPwuzrwnoobeF/BBxo+xEdUC0uchj3vzIlUjlvTBU4cfIbr1EpohnRa4d3fYYzqTIsKTlMdUWVszznOXNlNrzh4mhjHF1zx/y4XVa7Mm3z4VvbfPGV4uhufLM+cev51RfGZis/l3P6CYSAUn6UhUmv23fhKNvpk7lHTYHvtKQV+o+JbKfC75mYcbtz1+aFlbZvkmzRFhK/gR+rmTwS6gp8ZtqxMSiXbIP6NiFc2m+ZCbcU+lOkrRv4itNJ3DE2Ya7TroZW+S7Bq912w2zWC1biO2fr1JBFLtqMxJba6is5YTwVrI/tzg7ENFWy8iZ4qnr6H7UAViVsYGIwNNY6fvYfnasdVPC/lMizUZLf9g50KevsRxVt4u67mMtkTofVI7KXIffRWkR5sv49jk5E7yOSryJ6/hc0jd/D6Hzg3eRfnYxcquLingssV8ApEFXMDFVy9XXNkPTZitK5NQduUgtEN5MI7tO2n9V3S8zE+xZf1t6/p7Xu6i9HdD/gJv2ADfqXvhN87ov8BUEsDBBQAAAAIAAAAIQDde2VSyAIAANoEAAAcAAAAcHJhdmVnYWdlbi9BenVyZUJsb2Nrcy5jbGFzc7VTzU8TQRT/DW3ZdltACtQUUVtEbQFdEbVIkUgbDsViSSAYwoFMy1AWtrvN7pSIRxP/A88evHgy0QtESfRg4sGL/5Bfb7d81JgQPbjJzOy893sfv/fefPnx/gOADKZVtMGnwB9BAO0MZ7b4DtcMbla1UnlLVCRD+5Ru6nKawZdKL6sIIqRAjSCMCMNoxapp/EnDFpojLZtXhVY2rLJWs9aF4Wg5+l+wrbqwpS4chlhVyLxVq+lSinVSVrbzVsOkGH2pdPEkcsGUoirsrIJOsqnbfEdUybWpzbiRPDsnAPe7D6iIokdBbwR9iDF0/+GGIaibcpkbDeFxKDRN8WlBQT/DjG5phyE0R1RrwpQulRNClc2GuW3wXWGTxx1u6OuljQ1HyNnHFVGXumUGMUCFk5si4XJP6E5io2EYKuK44Fb1IkM61cJuUdq6Wc3Ozf0pSy8rSDIMeArKK7crxYxt892CWW9IAgle8zVJD+GygisRXEWKoefIoAXHoNKx/tD1QaUPpArp1ZyKBIbdpEZcyWouvRzGNVxXoEVwA2MMQ63VOCxAs79e7fOGLtx+hXm9LsxmCxlWTqH3e1LZdPH0iZk58lsuSFHLUqT50uLSWq5Yyj9YZGAFho68ZTqSH7bU5zaSYB5iLbeyNEswf5680eQ2s2R4nSr+Da9s8V/GOfv/SHcsSl7Znuf1JV42iIh6PGuOgnut/S4dazCGDnrLoNWPmxgHwy3vdpvud1rug7Ta3NdOkgxJuulkdAaG98Heek8jhAncJZCrfknD1kHn05E9KJPBWKAXXVwVtNcyoXjwMwbjwT10P4uFeC/OPn+B6AHiK6NJlSej5/Zx/mMoE44FYmHXgrQjw6PJWJigXQdIrMSV6OAeLu0j/Q6jCh7Fwq73TPjVz69NnGcZVzztG8qCYZL2Tvi+Y0JB1P8Nbf5xZEnmJ90U8AtQSwMEFAAAAAgAAAAhABV566EUDwAABygAAB8AAABwcmF2ZWdhZ2VuL0NvbnRhaW5lckZpbGVzLmNsYXNzxVoJYBvVmf5++RhZHieKEpIYkwSoCfIRT05IrGBInDgxseM0Dgl2WmAsjWXFI43QjEIcbko5C5Q2QKGU3qUFWgy0iu0USM9Qmpae9N7tsffSk3a7u+n1v9HIkmzJsQkttqV5x//+6/3Xe+MX/zL2HIDz6SceuFAioVRGGcoJ3n3qflXR1VhY6erbpwUtQvn6SCxitRBK/HW7JbgJC7JA3VYiEgtvTEb0kJbwQBK4KgnV8YS6XwurYS2mtBoxS43EtERbRNdMN6oIcy83h0xLiyrBzJypiMWzZXgxh0mq8bgWCxGW+Tsm0grUdRQhHxAo5sqYh9MIbstITxLm+ScvYVgPFshYiGpCWVy1BkxCv78jYigO64qphaNazDItI6Ep4pulUYIDydigrg5pCaVVNLvT44GibCatiM6rE5oaFTP8CPhY8zUyzsAiJs2S6kOEJf5c+P5kLGhFjJjS5jQClViCMyWcJeNsvCmzA5Nx8yZF1ThhrX9KbFPxRjhHxlKcSyi1NJP3f6V/auHG0e9IaKFIULU0m9s6GfVo4L3sj+iWliCs80+9qDhTEpYRzrJnY7xBjFBTthvdyeCAMKnNB4JaXOCSoBAW2WAMJaa2G1abkYyFxkEEYytkrMQqVr0WjVus+hp/ccrCO9bIOI89Be6wZrXqqsmGMjfPouxBBl2HZgkBGeuF/c2eME+QeP12Nap50IILJVwkYwM25nlcxmDdA6o50GqENNvn2t3YRFgdMZocy2xyjLFJKCLtSE1C2m67mWuWglSbjC3YyvugXZlUdebjtNz9TDt5oK7XjYsJ/gJEBkL9ZtPWTW3duYjd6CDUFoA2VzV1r8qH3F6Yee2AxS6uhXjFZqc5ceUOQn2BlerBZEJr2iC+8+F3EpYWgA8H401bWnfkw+5ijXD06Y+ERSTYLWMPLmWb6I9oeijrP7k6mjoSOUASeglrcqOIEziye6Vk98rhptXhowdvkfFWYT3CVnYahuXG5QTf5GhZCRV9EoIyQmAr8eX7xg4OZwSX0U8IFHDevUUlycPAFh3GgISIjH0YZKPPB7GjOQcJPSKChOIvhGGqOONCjYQYoa6AsoTNKcLmJigoiriMK4WCKllBWxkqrSTmgxQ3kgRP/7hyJVzFcdVIhBU1rgYHGKsaMoy4wqjbcoA4AlQXBBISeHAAV4vUeM0Ev8nobbcH+3GdjOtxAxMXuui2VCvJDF3o7yiKNlC3t6M4YzYCO4beJPb3bYQm/94CPjuFcktQ48YtwsT1COcwCbcRGkyj37pK5WSmRtWDHHrVq0wzNMh5LrE/EtRMxVylsAc6C+7gPFBgZ2yYCbviwTtk3IW7mZy5aps2xMLf6O+YAbVAx7QozSjJSnhnYUfMxh0lG3fy6Eh4F+H0oBFVtGhQMWxt57LrwT04JOM+YYcVbIcbk8FBzR59QMZ7MqOc2PojBypxLx6S8V48zDYrzCO9eayiHQXMqZCAk/no09SY0pHFtVMzk7rFu16KR0Tqfj/hTP9JMrSPbfqDogb5EOEif0dxYQun+ktiamKoK64lVFacbaofkfFRfIwjV8QSoxyUokVjaDGmTk5pKpsvR41g5BMyHhMlktSvq1anGvdxUciR5pPsRUJKO3mMG0OfbvQpUc60umlrdCP3zS67VDA9eEJUs8PsOQXMKI3HTkIT3OFJPCCWPiPj0/gM24KZsQXCJn+xHZ4+WwE3DnMwFiDjlXXGaUc5YRbBtnEyfAV77hEZn8WzrK1d7Z2buy7hrDgvzaIViWrKpiSrXRSMHozgeRlH8TkWSM9wRIj5Z8p9Iey5KgiKanvAsuJKgqtPjpZhLdQuTKpP15iNL+CLEr4k48uigls6vWUiLtlG4oNbmMJXCOcW2FEuExQuE/J2042vsm4cCAlfY88SNMOGEeYcF9SNZGh8/XjN9QIOSfgG58STgdYKzdiObCtHrGTTeQnflvEdfJfZjjt2s7mo3cwAPbvpcXxPJPPv20edAnXBTDHm8aDGI0pYPaDE1TBjs7eASf4QP5LwYxk/wT8RFk8NzhnUiR4bdJ0wP6/KHjeCSvwUP5Pwcxm/wL9kap88EA61ZlxPozL45FGdFw27s1NsUP+Gf5fwH8Kg/pP5KxJdupPxuJHgMmeVvwii3qkiUwVqPHgFv5TwKxm/xm+4LJtGdrQ9KD/OX5m0T2RSX/rAS9jCkp0Cqtrsyfl2HKrEq/i9hD/I+B/8kdD6OiBmG+6zsyOhp6ANv17MPyCY/3/hN38UrT/J+DP+wvW8ramJVwBOMqrErQTOzUSEa/2nwsprFsSMc0wU2diDR3yopFJOyVRGuH+G9dProcZpJHofq6vGhyphz+uoQiYPVfIJlqudTVpQZ/qhtvT56WT3NhzXdFFo2OABD1XRLIlmy+SlOXnXS3lwhCrOpRuCLJAZsd281N/LFTivnivTPOLCqyQsTG2pv2i1nDvkoQW0UKJqmU4XRduKaSuxe1XmbqxkUBvy0Bm0SKLFMi2hMwnrT8US+OwvDnni2okjW17YEtCBSjqbEyBxeTMrf0YwcY5MS+lcDn4Rc1eCN5DjaEgcW3JF32gYOpePLHsd1UvUIFMjLSPMmQTBntGXbu1W9WT6JqKXyZMi03Jxb1FqRg5qYmCl0P0qQai9oJO9SmtkOk9ElPKomhjUEh5ai2aJ1hEWFU04ItF4KCDg1ucl+kJFhgDm2B/1UAtdKNFFMm0QG7qkSOmc3b5yNpdtYgdbaZNEm2VqEzvon27JzfmKEThDAslWsQPLuOani2XaRh2E2aJY6uTiZLzu3+2ffkk/g+rfQ9upS6IdMr2Zdk557nXOp+KKIX1RsIgtpPhRVRyBmz1ooUtk2k17WGbTUhOWuSci1hY8FPcK8B6ZemmvOPWoptXOx6wDXf3CY9vr2sX0W2W6jC4X5XGyz3TuvSZYkIOuDOmfeR4KUkgiTaZ+CmcSf14lyeiM/m6NXSjEEi7wX1xXqNxkqE3tOze37ura2cNoJlPkQMPlH4sZsxzjL03fxlWx8oKDfKjYJcoMiZjg+a/xxliieOZKhTG0d41fUbKCx9umRGYGymYwB6qiOxKO8VYmmK+D/5CL6/WTYVtYV/e90Wf9gnxJxHXz0uzEznQmiezX0tmMdZijTK+uRvtCam36/qJ2xXJRWnXMOCEUeDcREDEgD/k6uxY6pXqheLE5idpawm/egGLiVOU7peWcHR0l2C92as+3C/cpc03hnctHcx4n95OddzOpaDr41hDWFE0GU5tUPqLV9glxBlmluPXkI+asnpjycujvksomcrHS1tPJ7ksL6qnKQSSycO0KPvdP79Ktd8LK5RNqyqJvIpmke31Qd16YermW4jCcUOOdmjVghMzZ5fQuD72bDkl0n0z30wOEs7MoIrH9xqCmdNiEeYXarwbZxIY4h0Zze8dzWXEWpQlsVWMhXTNrOwxjMBkPTClr3sJdQ3HttU2mSU69tm7ybKuq6918eg546TTWykMeeOi9Mt1Fd3v5D1t57P1i7AMy3Unv8NKe2RX0YfHWY66XPsol2lSvG3IFZjyPCjwfl+l2usNLd/DA4x56gj4p0adkelK8GZuTdYfxKk2KGbHtSV330lP2aWb6dt7LFJ4RJD8t0610m5c6eOCwGBiR6e10i5du4YEjYuCzMr2NbvbSzTzwvBg4KtONdJOXbuKBL4iBL8p0Pd3gFX/HCBtONW0I3r4i8L4o07V0nZeOE67zv6Gxmjn6uuDoJZmupmu8dA0PfEsMfFumITropYN8EmmP2ZeWqmmKV06z8m+heLOcrCPRDwjnTMs3JPpR5rqnKCifD9LAWA7xIhj8WUgDFAHRPrt3GU4X16fcnsO9MpTzzKDdI/4FyuoPg56yq1c39qEaJfb0zSjhX6C5/giknsOo8MkpzGrgTwq+EczvbDyGMhpuHGP0GMViFxrGUCuafheGO0ewfBilvH4R1qDReTZhMVbb/fSziVnReW4hXH/CYglL/or5cEkUldACksigK3m2lKESZAlhKMlCLszw6LoeEir52VWfwuoU1na6WhpTuOBxIcud/Ck/NPb8tfxMPPyy6wg/tx4LP3KMnzccf/m2AD93V7SZVwsZV879nZgPNfpaU9j8ILaVtDyKtkZfu927oJR7axt92+yeUsa9+kZfp907q5x7ZzT6uuzeXIl7sxp9b7Z7Ze6WRY8xWnrGOR2IU8JS/nTw5xB/mFGS+HNpva97BJccRU8Ke0ufRUtPie8yHrliBP1j0B39DjsbkQGOpmDwdvgS4uuy9MY0l9b7LHt2/xEc6KkuPYyDKVw7ghvHeEcdPPW+t9sgt2Yw3d4wgjuHM717mssyEPc2l1eXV5el8G6Htmjfn7WDUTxYgjG8D6guH8MHgBF8eAyPCkIfd/HE41nWn+Dln5ogwZMpPJVFlsLTzVKasi9lz480u6vd1dLTGEvhuRQ+P4ZjWRnSKF5oZmwv2s3j1RUpfJ3V91JPSYZdHvlmrtl+q3sUL5fwWbHaMwp2xFH8M6FkBP86hv/KoKZhsWe2YS7GrD9jK1sjVYkfz9JzTmDL/BPYewI7TqC3oHnehbu5JVyon+eEC/SO4L+Zg9+O4ncuOJxx/3+ZqcaMHv/Phe31y0ZxgnAUr4zir6w+YneuXzZGJWm9UnlGr8Jo0rwKq3Jo72f33YNLHdpnin+ZEgdS4RoNKXJ3NpamSG6sT5EvvSrD+1Vejwhik6JCiubbgDzNQc+Znu9Me3i6ZpTOImRgOFQ7MDvYzgXpQGOKalPkf0jEifoG7tU02qua+KwaGqUVLhylBUxmlFa7kCd6dgdKQDJj5wRTgMHzM8Q5IRWYbs5McwIrMH1BZpoTXgHxNuaJx1nSgWlkzYo4O5e1uuVBVNU3jFK7i42+NMdwJLjmXCRRK6/klO6snOdgdzP2zhR1Z3Bz8eBA+Bzc5Q0MsusJZ54LDme+WuiDn1X19V4lRZeWXpGitwynYzfdMx7a59tIWIx5dMUI9T2DsXR8d9E7+ftuzKJ7OYK+hx6kh+3W++gR+qAz9iH6iNP6GH3CmX2Mhp2xp+kzTitFo05rjJ51Ws/R55zW5+lL42u/7Iy9QF91Wl+jbzitb9J36LvM0+ks2Es4Ti+jAq/iFfpeeQV9n35IP0b13wBQSwMEFAAAAAgAAAAhAEX/2YhwBgAAngsAAB4AAABwcmF2ZWdhZ2VuL0NvbnRhaW5lckxvZ3MuY2xhc3ONVmt3E9cV3deSPLI8EEc2JMqy6QRIkSXbal4ksQmN7ZBURAaCiVMgLVykizQgj5SZKwNJKKXvhvSdtgltSNqmdV9pSxsLKGuFfmrX6tf+gf6Mrq607r6S8AMEjbx8n+ecOWfvc87M3//75w8APIKFGDoQshC2EUGnQM8xOSczZekVM7uPHFN5LdC5zfVcvV0glBycsRAV6G0I1bRbzoz7vjyVcwMdg4VQF7phW1hjYy3uELi76ss5VZRF5WUmK56Wrqf8XKUYCETz3CtPc9mTWzZnLI1FcSdPM2qO93v8Sl4FQcUPYuhFn4V1NtbjLvqwwvaU0rIgtRQIB1rS5YeSueU4prXvesWxwVzFL2ZkVeZLKvNSpXJcqaryM0aPIlKPWUgIrF3Wy1W8YuTMYvMXwwA2WPiYDQf3Cmy4vS3GV1R6UruzqgHbzggavy09BqH7bHwcW/isstQq0Lt9t+h6siwgdkYxSIVMenMUaQHEMIwRCxkbn8D9q8hpBiUQ81W1LPNqvEz9R9uE3Q6Im45i9OpBGw/hYYHInBu4jCCdzLWBuI297OCM4eYRG4/iMcNsyS0XfOUJbE7e8unLbHdjDNssPG5jOz55nYCla9pztfKlrvgC65MrtbOtc1oYx4SFSRtPYodA/GYRAaskg13qpG7QccBoPG3jU8gyZbzGcV9yJS7N3GcmPkPVFwov3z/02GlDxpSNXdjNs1mpyT2zd127GA+YdGFV7RW468bbiRrhUX4MzyJkhudszOB5lpmsVpVXEBhOfhTOWmbo4n4mTsZYOmjjBXyGiOnK9fRYHdUS2704ZOMwTMH4SvKZW9tlzv+pl8GDEybMvI0CmOZrmfG7arOTS+wT6Kwht2ijBJd7WSjcgFcL5sEDpiyO2yhjlglYUFVdYlDZGCqoWnjRhg9CfeeyYpbNo6jIa7Qq/UBxewsmssZyzcZcw3K+UvPYqU7ilIWXbLyMV1ZV/JQ0zw3NypOUTWazTe3P2ThjtNdUWoU6aayYyM7a+ILJOMsNdsxW9SlTRmej+LJAlzPuVXRJ+Y4h5quG4q8J9CeztyPyVYEHnRPKVw6RUgVHHmX6OrTi5Mu1wKxLsuCww/mat7riBMqfU+wPrzHpV9TqXnW0FshyFN8kv44bOFF8W2DTkHOkpleZOyEDJ88EMOZOuLpEwe8yZ2i3OMve6+Sv9+xgJIrXBbY4+0o0Fyit6biTlx6DdPIlBqNGnGmlHVcbv6L4AUFxZJHKIzGcwxvm7fLmLSiaMTT/yMaP8Ra15mS5pnYfNcW+CqwW42PG3Ns23sFPKNx8NLMqd/vO18qzNpmXuxm3MdL3VHbv9L5Dz02bdnKzZeYCX2ckwtMzxl0B++m945M7Dk1lc7nsNPWn3aIndc3nVd8NDW/bwYnttJD6qO11cIYsTlYKNLWGdZc/PiWr++SRMvexHSfzrBWXvlh4j/22bcU+05iWRC38nu+v1cD6fq3KJFghc1Gg4+AEA/PVizXXV42cN6S07f/Lck+a2uXbqpufFeAnwT34KX4GgXe560AP9z/HlqX9Rp7wS4H7XzT284ibV2NjzYptzGdac7kxRxr/v+T+V1y9wnWY81jqEkTqKqz9l9C1gFg63lNHfFdq+G/o6sM98+gerqO/DxvlAjan0kPxZDxVx1CojgcuUl3g1xwz6FjEvQhb6LbQa2HYYncT3C0yjtWnHdyF8RsqddKT3+J3HPnybHolQvSqi3f/SA/VsfUKRgVGw4nwFTwh8CaumdVTAn/B8GgkEYnvrCN3Hp3zi/+8igH6v2e0M30Vz3I1TfV98U9zSEQ41HEg0VnHZ0ctMx25gE2pWwoOhA8ztoT118VXE9YHDfNnU+8jlrCu4GgHnk8NLOBYInIZXvjw1miKV3pd9DJOLEAb4/082Pz6W+gxN6dbN6fnFx9fRmsDOj8033rjH2IjUfkP9hAYC39Y8y888W8CsRIcmDZJPUPZes78skHMuHMFnxeUaP7+iD+1aH2PpBqiXzNPv9AQPT0Py3i5nbx98Tyi/QPvIHzRnAy8i00tGOJfYvSNs0IdX4l/vYnFPCLx1Gj4Ks7tb8mlDVzf4NBvxL7FxYBZfMcAGDZ337t+9P2miUv44bWlyO9A59pJweDZEMcZeiPUMC/PcX5/KYgRhPgHJAyYx95Gb7r/Ms6bNafLuHBtGcsQxN0rrfwPUEsDBBQAAAAIAAAAIQDGeP+wBgQAAGAHAAAgAAAAcHJhdmVnYWdlbi9Db250cm9sbGVyQ2hlY2suY2xhc3N9VWtT20YUPRsIMs5CiXkkhTRN2jxsCrjPhBbS1BUGXIxNLZkU9+EuZjECITmSTJL2L/QPNP8inhY8zUzzvb+pr7vGYFw0HY2k1d67Z8+5e+/VH3//9juA+/gxigvo0dDLcRF9DEO74kAkbeFUk/nNXVkJGPrmLccKPmXoiSfWNUQYhmueOJBVUZVOclUGYksEoh9RXNLAOQYwyHDTcpNtr2TFdQLPtW3pJeuBZSd119m2qgRcWikXC1mGWLazqxF4llOdU3BDHJcVFtezRcNMF8q51Go6Cg3DiuwIw934+YXnZxLr/RjDFQ1XOV7HOMP4Gfr6KTd9R1b2GCL7bUEMo9kQnS1m1zjewHWGfiOtFwvpcmmFgZWU5QbHTcX5CmkzC0TbMPPksJjJpstrKXNZ+bzNcUv53Oj2WUsZxqN8YaHjrLTe4birtPbVfWnavlqf4JjEO6RjOW+Y5ePFej5npjI5CpKeL+ZMopOJYhozGpIc7+K97kPLbEknsIJnDL2eFFsMU/FQrYlsyKI5BfwBx4f4iCFq+bq7X7NlIFsJUtJwn+HqfyIsLEd6WbfqR/AxWZO+rO4TmB+4nmylR8vBj+Ie5tTZzjNMhjMKO94IKDnHO1k2c4pIo7oTKNjPOFL4nHLJk4/rlid1ZWAYC8mgjEJcoKw8yYQZR+xLvyYqUilf5FjCMomtSgK4EwKQOD+lFn7BsQLKdu4+cXIniAwj8VD/HPIa1ji+RKGrKo8dKB9Ih7B9ytKzDI5rdi5RUhuaHEWsMwy6wY70zmw5Fu862ILcrvvCnovgK4brbYMvvQOrIs/HsoSvNXzD8S2+Y7jc2TrjBLIqPaqgwD0hORrPhIor4XsOgU0G7UDYdZnfVqS6fNtw5LwFqWGbo4odOpTzvAmkskNLJOVx9v87Qjs8IQELi4cqv12OPdUXL1Zs1yce+50Ina2JVvO41W4hmpE2zUxuiWGAkt8PhBOsK5UUroX0YqqYNcvZ/JLRKnGqQN3dItOAEYjK3qqomWLTVrXk1R0qr/TTiqwFFsFoOKAi7jA/tVBGZRw6IN0Wvi/J71l3AXZxJCWtN/WEMer8DDZ6MA4HgzR26ZdwAQ/ou3bmexYx1Tdp3EM3/SXI8phGOo0ZvW9PHoFNvoS20UB/A68dIfYrRhuY+Bm8gTcbeKuJ2y/IkcGjJwf7h/of04iAmvMJ8EIL8Cf00gXsNhCfn/wFo01MrU4d4v3niL/EvQ01FZs9wie5buOl6diDiUM8fDEV0w+RbiJziNXniJDVeDUVe0RzuemJJjZa04Pk3ER5uonKqw6rIfT8hVkiNT38J65pVH4BzfaStU733qnoEXor0RFF4RCWQlAYT+gZbYXzKX7oi/wLUEsDBBQAAAAIAAAAIQAlRkC0pQQAALkIAAAiAAAAcHJhdmVnYWdlbi9EaXJlY3RNZW1vcnlXYXRjaC5jbGFzc51V2XIbRRQ9bckaS5kQx06c2NkGiINkYsssCSEKiyzLRLa8YMlLwuK0Ry1rrNGMmOlxrLDzFxRvvOQlL/hBSYUqPoDiI/gOigJuS4IoxEkZVDWjutP3nLv06ds///HwJwBv4JsYehDSENbRiwhD/zbf4UmbO1vJxc1tYUqGyDXLseTbDKF4YlVD32NOxYoneGmAuGI6DkEnLy9wGIbiifwjr+XAcfimLVJ9eI5hsGR5xDxeEzXXa4zf5tKsxKChX+VwlCER3w/a9a0gPcvZSiVWFWpQxzEcZ4j6Qk5zoqTo4fjN9uIJHSdVWb2+5J7UMMJwuu7xHbHFt4STnG4lMt/KY02lEcVpnNFwVsc5GAxnWjEDadlJ03XMwPOEI5NFqyZWqCUMWiGbWVyYLjCcyz/TNdWL9q83RhHO6xjFBYJLd4E7rq8Snk3MxhBHQsOYjpdxkeHCvoy2a1b9ZJ7ehaBedz3KIlrnXrWLiCofxoSOJCYZDpncSduE4lK0tvBmH15l+K5YEYYvtmrEafjS9YRR4T49JcNxjbInhNHeJaO9S0bZ9YzLkwShXEr+hLHMLV8YlvT/drCtmiUN8hpfX786z3e7e1uw7oiLas0TpcAURmcLfOHtWKaYMLlZERM+OU3U+O5EFK/jkobLOunzymNqKzR8KWpUhhtQ3cfbPbfc5BLpQZIqBK+lYriKlIZrOt4CiXZwHx/qfF1ZNknleHx/Yb2LtIYpHRlMUwpdmknTi4KHxa5SwFA8tx8+ihm8p+G6jhxmGeIU3xFSNpKbQbksvOSKU3ddW5SmGlJMBeXOBrkeZTadnUmv5IsMY/mDolJR5DGvYUGFWyTl/Bu49JRg8fzBPKmpebyvYxkk9UhNUJkmwySd8YPh51sIYlkBTZA1Heu4wXDxv4BJ5mYlcKpKSi0d52LU4w90fIiPGPS2WKdaPHTG47knU+vwUhYbuKWB69hUB+TEU/xoKzxhCxKphhLDSNdgDORiuS3srOepPvbnForZ5dV0fuOfgcByDIczrkODx5Gr3A5ESB1/hqMz6Vx+ZTlb2MgtbKQ3lhfX1AINzmh2PVfcyCxOZ9WHEEks45ao1t7WgCS2guRmdZ7Xi2oeUtAp15W+9HidOlRxS/6RCLwYfNCcC3Ts4DbDC4+ytpwdtyqSeV7bLHFC8DI3qbsNGhG1buuX7gPRAbUDXOdOyRb++bzrVoP6PgP5acBioy7+32I75LOxiSdXM9y2C5YUqX5EqCt31ED8VIejrgI95zjCy9jc94Wv4QuG0QPVq+ErhrPPdqXD0XbGJEXsUduIEQiUwbBFVg8qZFtd9jbZ1S7bRpjedBXTlxp9OUr/TAln7D7YD60rpE9daZ3lUXJXy8M/QrvxEFFg4PB9HJkbCzcxMNbEUBsSU6V3IAXKSUEuhVIj/fr3MPZw6hieb+LFB3jpAca/hRa6i8hI+Fbq7p+/Drwyt4fXiOnNyNgDvKPoGFwlWIR/Rw87NcV+I8KYumw6Aa5QASrAyT1k9zDXxFITxSZuNvHxWvjeXOhea5XubJgdLkptRSOrB/UWM8MnxLmLBj2ftdJn+Bxf4msM/wVQSwMEFAAAAAgAAAAhAFJDdOVADwAAsyAAABkAAABwcmF2ZWdhZ2VuL0hhbmRvdmVyLmNsYXNztVoLfFTllf+fzCR3ZvKRhIQAAyjRRpkEYpCqaAI2D4IMTh4QCCa04k3mJhmZl3NnEKht7du+tA/bCopVa0trsQUqkwS0Ym212+0+2u7+drtb1+1vf7vbfbb76nYpyp5z751kJhkD+vsVZO79vu985zvfOf/zuj9/+Prp7wBYTz/woQQuDW6FUpQRqu7U9+nNUT0+1tw7fKcxkiaUbYjEI+mbCa5Aw4APHng1+BTKoQrI+w+YaSNG8MT1eGJHJGZYG7Z6UYFKDVUKC1FNqEmm9H3GmD5mxJu36PFwYp+RIpQO81ScQFtLLzh/ZN9ihSWyyRPVzXQ3k2rwEy5PpMaa9aQ+Mm40H0wk9hpG0kg1DyUSt1pvPizHCg2XKVyOlYR1kUSzc2azaYzFjHjaTCdSBg9SfHazPejnQWTE6EzERyNjfOCYkR7au3N7iLAo0BDKu2Q6FYmPtVaz7q5QuBJvI2jJVGLEME3C9YFQkdu1NoSKCrxLT/NEqtWHpbhKtH814brA3LOC829vGBBNBRQa0EjwThMQ6kLzK6pVwxrCktkHdmQi0bCocTVcHjQzz2n9ydy1CuvwdkaFnkwa8TChqYjMc1XmcG0V61yvcIOYpoK13BnNMGxSPXrM8OBGOWzEnrEOa1FoFUpPOmGzkbtuVLgZ72DFO5SE6rkSaGhnpOTZfiQRiyXi09y3JMy0yNKpsElOqGVZ+jLD0Yg5boSDfe3hcIptKhSbFW7BFoZ6PkVfIpW28B30oQ1bxXy3EgJFzTdXO5bJuhV60Etwm0Z0VKw1v7CsuQpsU9iOfoKywZuDazCwu5gN3jzyrUN2ym0GCOsDb4WDhIgK3KYwKOHElcrENexmv5+Rb8d4KnG3Phxlg7+LTTuqR6JGuKVO7L1HwHXHLEzZcWheTFVgWGEEjEZXNMEKqS2GSRZsFGMaxhUiuJOwcIZkeyaetiKWj408PagtcH1nulW4RBVi4HjlHtejjAN3INgwoCGZu2YmHYk2t6dS+oFQxEyXIwVTQ1ohg32M+hkSWSWUJNj8VxWYsPDK07R8dgL7xTwHCP5A3mpnIhrlHZFEvFUkeXdhZLYU4MF7ONA2S7Ty4H3iPrFwNBI3yvF+fEDDB0W8D7EvWfvibPlRtktzn54eJ7QW0efuN3T7gs0s80fwUQ33KXwMH89paJpkM/9w6FQpQw+3R6MdB9IyXBooxqlhd4cPB/FJUcCn+C6B3R0NAx48wCo8e6+sfEbhs/gcr5jJaIQ1u6oYDIrILRb6vMIX8EWJa2ERZB79Dgn5IYXDeJjhG2EH1dkPCIsD+fYKOvPM/Age1fAlhcfweE6/BSRsi3Hd7DH22yFlSHZ8WeFJfIWhFbemC7OQAw+58lGFr+HrzCESDxv7e0dtMAY9+AZrpWmTkDyt8E18i7FtpvVU2twVEYsW9ZAhIT+hcBLf5khsZoZNa0GuFgwWSYNCfkrIs8KwOIUHkwpTOE0oNzmAphKcedIM3xuLCHApiYRZPovnNHxHQuHzhBV5KbffjlH9EpY6x42RvYSNgTcXB52Y4gSzahBeUPguXmTLcGggrCww8mgmboGiuT+TZMhZsej7eEnDywo/wB8QbnrLZ7MBJD0679cG5j21CDi8rPk/VPgR/ohFN1IMslqbiCXqY0WyltjnYq0e/AlDY9wpViQM/xg/0fBThT+TeFpTZI9V8/AoGi+F/KnsaJMQ/JcKPxOE+yLmZq4YJU3K9F8r/FxKRc2I6knTCGv4G7Z+0dLErku69o8YSblffYceHjBSJr9Oz2n4W0L9pey2ZUPLQ84LzvnwD/hHDb9U+Cf8c0GE5JTE8UcCR5SZiA9tlcjyr4TljtXYEGmdo2VKcnE31z4MRbndvyv8Cr/mAKbH4wm2iyHEViF3kXReFNlL8Z8K/4X/5jBk7OeAbxeVcwiH3qCkDOtpnWl0sf5v8L8afqvwfzjHxcUbVYKbjFGzPhjmcyp7+7p69rR3hvbs7Olv39w1jZfCZMacz+M1Da8rXOB6HSuLcu5kdaaN7kSYs6i3q29LV3fX9nYupq8IXYRcdEAlilzkZh2MWPOEwWLpp2N2crwo7yIq9xAXKZU524Xr0uN6us5DHj68jn0zaTrgcf1SI/VGrce02n1Uzr0UVeZqC0u2Lbo5zoCRiy1UVE017Ars2Zt4k1VjzbXuxYwreZBqabFGSxQtJW6JGucH2zR4WQ42yGgqEXMS7VrJoaFL390qBy9XtIIu49jA15jLfmFBhLT3VNBKTtpUx+kvMGtRyrIEdxrErVTpOHMzRVNXKbqaVnHOkBg4zmExZcSlSCrqC7Nw4KEGNp/FipuINlotSuJOp/4S7iqlAF2jqJnWctjkUmBWpswVZkPltI7ertF1XDXR9YQFMzL0S5ooVAJPtZbTerpRo5sUtVBrwQZLa4ov2ptid9QzUlHeWOTQ+UtiZ0rk36joZpHfM2IbxvRQGwcSc2+EW7bwmrphY0TPmAaDPWLWOfGtzspEdTwRT6TrUsZYRHRihOWeHYo6JbBrEbMrlkwfkDM6PLS5GM94oi6R5r50Fl/BsFnHzUBc4iaV0xZFQckK0ml3Sl0tk7cqCuUmu+3JHurVqE/RNtqeK52t63Zbdakrpu+XQnDrVutDA+1QtFM+GCySDwYMy7hds3VyehszHFdewq5YQYOKhoj7Eh+HB9OMjMUNNnXbbHDOCTGzxnOQzpzfpeh22iPfNGwXq5mDeHHfctIVDUtfKS2Hk+UE+WFFBnEZp5nzxYjdHcGL5gAPsYYui3Fal7hmTFtkJOeuZp2jkp46QWdUUYzYy8pShmwiXB24JMh5KCltnJPyPZSS2pFjp6TIJokXaUUZ4s5nsR3P54aMjXNU9GZD0n5FB+ggay2dcCKbO2DpuUIC8nvmBGT2SB/dA5fc+15F7xeXdCUzaRl/UNGHxKfL9hoHmI49AIckjnxU0X3iVmXGXRk9agrpx7k2pLhGn2TIFWsW5Iz9Gj1Q0GwG42ljzEiJF31G9n92TvGc82X2vQcVfV5Q4jYjBw2ZuIbzVXtPT+/Ons6uPd3BUCjYz9GEFcLVfTw9oEczbDm1bWewa8fMcijYc0vX9ulxVWdvT09X546uTdNTlX3tO4Jd+TzdnVb69k0XVKZGj+UVhMHe6RUmjrE5pE8o1hUOsASMyJG9bK0d0vhrxJ3N5YUaSaUyybQRzuPp7We31NOZVF4FkEPIhovF8cLouyE0R/2tN/NfhghR1e+H96xYcVGub2VHw+9FcsZPVI8Nh/X6uHF3/VorEMzzDTLctY/DimXmqo5EghuclJ7sNtLjibBZWUZP++ib9C2Njis6QScJV84cGonvY1bNIesw3qGP6iOcLrg7LI/lj36UH4icTfYB8pE1apj1IZYpk2ydt6Us2LjjQNJ4a4v2kfPvbZi72qlHo/2RtNFaRU9VanRKUkVW0dfpqSp8hdU05cNyOq3oDD3LYWzYbgXlk2KxWOiEGekNcx/BqmSfCnLKS3Vy9jOt1FOsgaIXuGmerx/gSMgdgUbf44LrktSu0UsF7lyMlMOmTYwruGsq4aRTjmX0RXCHTQ/xqIS8PD40M8YveHw4bz3C44fzxgM8fqSAvlq+gfN7tXwftp496LWeC1Ft0Syxnh1SJFgSlMiXTuZ1hEd3osyS6/bGCVDjJLRTWNC4CDWnUNt4BksHV2exbOGqqsbTqAMmUH8Kq3h+9eAEmqqvyWItr1/Hj+r1/JPFTaewgZfbZFsH/+uiCQRPIXRC8i09yj9ulvxL8NLj9AS/iQTb4LIkWHsGFYMsQd8EdmSx6yiWhXIHvdM+6HY+YBL6JAxXFntPcB8G1upCDDGnL/O7hpJtGoYWwyffi50LHocXkvAfOIOEsL9rAneHVp/BwcHqe0qf44er0bWuf9Bd/d7+Sdw7iQ9P4BPV92fxaSadwoMl2LV6Cg8RutdM4RHCIbTwyxOEszjY01S1MYuv3uBuqn4qi2OHsKLWXfokFjeV1rqzON5U63bfkcUzk5jYdfTCi5M4c5p3IYvvncXy46IQS+pKuF5Dm4aUhiMbzrHUM2ryydddR01Xs5rkwstO4oc5vfwx66XRVnwWf2opmVX5cyhnj1/48HMB27XxGSwwFuHPY087ZINieYtsH5O5+Xmdt425/cUhuE/w86/ajmJFj/NSY72sZAa/ePBRlDY9vwh/N4m/P3rhx7yzhFVcjVdY3ErrKePleNUay9O+ZxVKz6PErd2i4ZUtGl6ttC4qMjzJNCXyFcWWp+Q+nvXx83rnniz6BsHYv9hXDfF4VSP/hLL4N0bCf3SveRmbCiaf9ZzE/5zE77JEuxwmNVQq2rIIbq8hzebFcFpEXr6J69gZKh+coAU9Z4hhyMxWu5qyVDVJi7K0bIIub3ELgCboipbS3EuZkBXKWENX2oxdWaq3cNOi+TUHObq82dBp8RTbG+Bfv8dhQNbpjS1ef6nfO0VNjETrjn6vc+2XscBflls6euFhv1tuN0nXTtENLpyldXx0qUxN0YYSHEZ5Db2D7+s+xmJQO/FMrb9sijaJaLzWVbgWX5OlW1gDWw3vJHWL9fX1nsUeAcDDqJFx4zPUbyyigQcfQanrmKWyRr+bpS3L0m2T9E7efEeWRmYMMCbX06b9uFGYcJyx9tZ6me1Kmy1qmW2E2VY68h2WA+zrTdHeErzEwUmO87vzjqmhhHWDacdqR/lriGk4qFH5BdwGj4YKe2T9t95yOfE64HcIs+edR0CjdcvP4wY3nUNr/cpZCP0Vfu04VoBHErNWzLbgXTOR6rjlZz5pixw/WwSy3NHTOElmlu62KOirVlw/yv+4NbMp6TE+tZyf2wSME/TuPPA12agqY9XYqHqbvFmoamODu/3aGbqHSd87Re9zCS5+tnqKPkCYog8XbNtdsE2zHIM+chgVawQCFmD8/tLVMvhYCaPpE3YwPIqVuTPy1iboU7njHs+Docz4S2cLfE/uZLq/RWtyTdGnSywpPM7VvIxpm7JV3hwZfXyszzlv3RR9jsATnoKJJ6D5fS2eoxdeyF8SKb9geci9fvdM2N0I9TqW5WBw5BwazkPxy3ms0dBWew7LLUQs4anX0aDR/ZoE6SM38+xvsdix2teqSqSWcVBR62Qyr41s6nciMn2Dfxfz8xhc9G16hv/J2wRN0nMk/0PCMt74Cl6l5zlw/obO0nfLvPQifZ9ehv//AVBLAwQUAAAACAAAACEAXeaDzpAHAABZDwAAGQAAAHByYXZlZ2FnZW4vSWRlbnRpdHkuY2xhc3OdVvl/G9UR/z7LycryJsQbx0nThC5JAFmWLULbAFVIIzummMiS64s6bpuupWd5E2lX7K6cOL0PKKU39AB6n+kRimmJbHBL6AUtPf6itp/OrFay7CgxH/SD3r59M983x3dm543/vfwKgHvw7wjaEFLQrmIbtgvsOmcsGomiYRUS2blzMucJbD9uWqZ3QiAU7Z3uQBgdCiIqOqEK7C47xqIsGAVpJUby0vJMb0kgXJKekTc8Q2BPukliNHidZJSdKm7BLoJfNIoV6Qr0pP27K55ZTIw5dlk6nildX1ZTsRvdAu2uZ5BFetp2CgmjbOQWZOKSbZ+XkqQTDJ2YIIlkBD3Yq2CfirexU7tb2MBgS1ZOwdsFbr05XAT7EQrjVoGOhBk4yTfoKm7DIQJypJEXOBZNrwdvwnNMq5DcytDe2UEFRwS6W7kewWGEIuT+nZycqEAm2jKareO25dXTDB1T0Ye4wLay4bhSYH90drC3NWAYAwLiaBh3UdLmbafEkTmMu1W8E+8S6CxIL5AmCtzRIhi917+K4BjuUXCvivvwng3sqwnQTfKRilEkeuxpRqxxM9l7RsFxAa0pKuNyvuIaRQVE2L2b4QYrZjEvnQju54SmyN3JBannihXXk86drl7Prm5aOgsNqTiFYTLCKJelRTnuf1NuBdckGeJ9DPHgJs26+TfUDOMhioa+YLi6RxbWoq2HkRYw4/pcxaPXpqs7sigNV+r2vL4eAp3puEHv6IA+TuZLx39ZMixzXrqeq18wvQX/VR3HWyDpC47tSd30Btj8jIosxqikPbueke5oy0QmMc40ndiUqXqQphVMCRzwD0w7MbjkyZTjGEsjVrnikZA0ShFM4mHG+ADxkXk4zfw6o2IWH6QqK9pcZfsCcMJoUk3WZD+s4iw+Qvmig1SxSMyINnF51CgHcnMqciCwTreZs/e2KuCbpjvIYxjzAm1mXsGCwMHrXMxWvCYfC0y983QbU69BOMqgoY/VclgnZJxSYXoeZXRuqSm/7EBJhQWbwuR6tkNl27celebbWpk/zSY8osIBFVWnZzfMpBBHqR9xV6ioWMQFLr6LJhHFb/1n+GBJxSUu9hAVewQfw8cVfELFJ/EpgZ3rgZ6aGjklEHEMK2+Xahst2txV+F2S9TMM+lkVn8Oj1F1d6ZhG0bxEDt1+w1ysp5Jt7cHnVTyOL1AoOFikOd1Cc3Zwy264lUAYX6QPRZAFMnTRzMmBnG15hmlJh54qlt8Ov6ziK9zKOoMz97Rc4g/I11R8HU9SIVHkRi9dNPN+UB8K4xsCYMVvcR/99lthYaMEn8GzCr6j4rv43sZeukR0KlE66W5pLQp0bcgGBzOMHwjsGMueOptJjQ5PjKWGhjvxI/xYwU9U/BQ/o8MNCgIqgWWdU3LeqBS9TWYHdXHzjtconssChya5nXFYqUk5FcvlDsydyTJK0qWsSJ2Z8ksVv+JupNoXrEz9JIwr1HPqXbHRzhkhjN9Qj9fnZNG2CtQS7U2YYSwTNevTyoC1DvlbgeKAPmQ7Dtmou2WZG2iwYsoxB/QUWUspzjeus6SkrmtSWyXj/Dt029Gl5crSXFHGdSqGximb009KJZ3rl4qavqxtfplcn1aK/JBt0eBjedM8KVGdNFIkcMtQNjOZGskMj58dyk5lJqmIx1KT9L3Z/kB2fDTF+yE7T0rx1rNDb7rFBMd3Eulz5ynRkwZZr+AVMnB2kIp6+GJOlj2TLFLwRxqtGs042zhR8GeBIy3r6bS/NEn+lYpq3eURi4LiVMqezDdkyN8Js2AZXoUb3ekt+8LxN1M+J7h7rE8p6z3lBuFIR9/aJTeAi5jukF0qFyU3LIU47/qO7rSJnk6D2DQSRzcgBLNNEndRLbTR/B7GPvwOL0LgKu3aIGlfbdo/T/uVpv0T1IhWm/YHaf9S0z4Bjed6etZ4OPdXGrxp7aRTmkFJ8mXa6bRrp7U7tgIR67sKJRa/ih2x/qvoegHwLbsNayTF0k+TJktXYlXsWcP+mRUcSMe0g31VvGM0/jq61xCeia3hMB3cLlZwx3J8Fb0Zrb9fS1RxtIp3P4uja0jOrOF+EnmvdrKKQcJ6QBuhh7rQoHaa/qoYXcH7r/mI/X2MRRcL/J7+u9D2X/Qq2K/gD//BSYV67jVw723Hq/gT/kITTJiH4cDqQ/SeY9wTGJbuW8PkDDk8XcVM37LvJeu3E/yrpEmfMIR8zRO0sr93B5qjcfL0Q3EtofVXYTwc12SM1zUU6NTMxPu1c1UU6ay8GfU1Pyuv0//j+FuAPk53hWi9j0C8Z6DGNFnFxcvoWMVHq/h03yo+M+q7/yIUjiOv2sE4LV1VPLYhIgradg0rNIJf8zMWCuJQu/Xv9E9DQJDxI7TSh4pyTDivQWm/jPbQlQbSNrR1nuTzNxoaPYTBbyKksUN7ooovXUHt9w88GcjEApndNV921Iz8KmF3PNeM3XWS40mTR6C3l2zl3HQydp/2VBXfXA5oR9+HQOiAHyZg1yqe1r6vPfUSfsgeHlsOzPgn/hVIPkh3sBnHm0n2c2LTKn7BxPo1843CyJR7jp+15ynkfPJCg3IB6v8BUEsDBBQAAAAIAAAAIQCIGC4GzAAAAB0BAAAkAAAAcHJhdmVnYWdlbi9JZGVudGl0eUNoZWNrJENoZWNrLmNsYXNzdU+7bsJAEJzl4TOOkzihIBUVRahcUiMrEjShoz+blbFjnZHvjODXKPiAfFSUxUWoUuzs7oxGs/v9c7kCWOBVoUeYHhp95FznbOL1jo0r3DnZc/Y161BhQIhKfdRxpU0eb9KSM6fgESZ3dtm6OqlqyzqtmNBvWiP4Pt8Sgo9TxgdX1MYqPBDGd9efQhhmNzfB/2TrVrWVhGfC23+3EcK1MdwklbaWrfg72gMkVmooD/bkcAVftpFsA+mBMKEwouGxwydE0gPRSOYXz/8FUEsDBBQAAAAIAAAAIQCBaC+/vgUAAFEKAAAeAAAAcHJhdmVnYWdlbi9JZGVudGl0eUNoZWNrLmNsYXNzjVbrVxNHFP8NJNmwDIi8FFSIihpCMX1obUGtEtCGhmBJpKW1tUsyhpVlk+5uUPt+v6t92Ld9P/jUc4rHE7E9p/aTH/r3+KU9tvTOJqAgYDmHmZ2Ze+/87u8+Jn/+++vvAHbhRxVlKFfg4fDCx1BzXJvUwoZmZsKDo8dFymHw7dZN3dnLUB5sH1bhR4UClaMSfIF44pTtiAkGv6mZ2aQ+IVyF/kpUY5WCGo7VqGXY4CrkHd0Ip7JmKm9ZwnTCEc0wtFGDVDwp+mSoD7bHFiPpVlDP0JKztEmR0TLCDEfTpKw7pyJjIjXe5o4qGrFGwVqOJjQzrF1OmtyyRE5o5N/mYGxlm93tw5Wow3qODZIib8rI2kJBK0PddYzJMSt7QvqgogUbOTZhM0OVlk4n8rmcJWxbpAlOMLaEBtlXsIWh9gYYQ+JY3taMCrRhG0cQ7USsOKk7kWyaWGJRlQ46OG5DJ4OaEc4A3UCKi5lLOJZuZrolK2GO23EHMSzNMDQGozfLyfi24C6OHdLRVTnadBKOlhpPWlqKXL6bYc1ipZ68bqSFpWInyv24l6E1OSYCeonGQEoyGEhpppl1Albe7ApIyW6O3dhDQdByOWESM53BJdDElrmrW5q4T5rYt0izlCkra/ZwRCRvfidbPPSjj1jMaTJIAd0MVOAg7lcQ5ejHA8vlrEzxw6aksjK+Pz6Y6IsMxnsT5H5sRXFCcBADHHEMuggGdMPQbQpLsL+9X6J7UPo1xLCeNpZ1w48klVdgwpaRHeZ4CA/T2shmGBqWYtJN4Ec4HpVxLacwKHhsQfr2nUyJnKNnTWnwKMcTEh63BXmQthO6mRJeFP+8flC8+AlNd8h04FjWCvhxjBwI2DK2jRjj0HGcnEsLO2Xpo5SU7cvk/c1IS7ewqypMZBXkOJ6EtaDRkL7QCILXNoTIFZkblqw6HHkJu4LiWgQus/kEx0mcIjhUJREtbxOcNQtq5DoeKd6h4hk8q+A5jufxwsIO50JkUCY1Iy8Gyeet/yv3KFovMZRJdp7BKxyv4jUyQu3HoKKSlRiJLKFUQZ32DY438RZFLJunPGsoCunZ8KFiYRIPE2T8HUK5sN7kVadxRsF7HO/L1KhbQpMwuAVuUMw/RFjBWbJzQwvaTwPdyof6kkMjRweisViU0pv1U1uLZE3b0UxnWBLBUD3Ud2hwKHl0vgY8xTblkSXFsCkYW7HrU3qSTbfPDGi5ZPEhqEjoGVNz8hZ9997CwO5bNfC97hXqfJLbCr6lp+Q651HTEZaVzzkiPS8kC1vY1FknRoVFbvCoaQorYsg2QUuva5p6aiO9oKD/ZnyEj8Hwibsap/WnN6w1KDTSG0s7n9HOapqZLKfQRbBpN+n9+BxfkJA8vkqCPppPz0DZF7qEKoY/UBfvnEFD5xVs67yEdQxTaOny0LJhbsm7vE2eJm8BgSbP5Slsj3dewNbOAkIz2D6F1jh93un5DTtHLmJX7T0FdNHG3gL20/Hcbi/tnscBurZVFBAr4FBtgrZcocPT8NBzXotWKpQt6MB2mj3owh56jeQcozXDOcK9A8osidEvi2qPQr2HKWiZJV1PaUORkjT4/0JZj4K2OH2vw5cuVV9Bla93iYkzZFkycVgy0dpDXIwwTJOj3std3o0zeLwe2tlz8E2ByFF65vxIEehWOpUOkCNdTd4ZZOYdqcf4DCamZi/QJT5wVJEDcq7FkZIDa+H9Bz6P5wCB61Vw5Jr8FXPkb7Tjazr1kV4bvqGQUaMsRZQ03EzgRfpa6Fb7ZzewqmyIJalRlLtSPaFYRwGTV1App9jU7NWO0E+oChXw1AyensKGkiNyg2DXvkhDRzFaNWpNoICXf5F90sVKtF5DGTFYXT2iUI/xy/egdN9Wuk/mWfN5vD7HzdtkK1TkooB3p0sY6ddBSUdmtMSodhBVzTR8UJQpw3c0ekiqDt+7OvKrET/4/P8BUEsDBBQAAAAIAAAAIQC2jgdaoAgAAF0SAAAcAAAAcHJhdmVnYWdlbi9Kb3VybmFsU2Nhbi5jbGFzc6VYCXwUVxn/v2STyS4DWUIIpGA7YsDNudCqtAmiISZl0yVJ2S0IonHYfdkdMplZZmYD8ar32XriUYtVvKpVlCJdAmipV9Fa7/u+7/vWiuD3ZmaTTbKJlOaX38w7vve97/t/5+wDF07fC2AjQwgVqJQQkFGFaobwPnVcjeqqkYkO7t3HUw5D9SbN0JzNDJWR5h1VF/2/IJ1cJEGWsRhLGBpyljrOM2qGG9F+M28Zqp5IqQbDohHNsp2kmRjVcgysP4Qwlkqok7EM9QzXambUPxq1eWaMG47tmBaPiidxi6ayeWNUVye4FU1M2A4f87kz1GS405szU1lXsv4qeH8VIZJspYxGXMFQywWBvVNzsn2azm2GZCR+uVd2NcdddPKOpkcH1HEto+7VeYI7XSGsxqMkXCnjKigMS6ZBjJtGhkEaV/U8HxxhWBbp97lMbXctwho8RkKTjLVYR1CWv4S0VNNphuWR+GwbdTXvFjwiMprRQreluKZr4t515WjnLgnx22S0C4MEdRJphxBXQpRhxTRxwrGI6Za8pqe5FUIHKmtwNcNSmyxrK06WKx7Yith7nIzH4wnkPGouxw0Su71UFI/VDFFmcO8SLK4VLK5jWD0TspmENehiCCiOqdTgiSRum3Igq6WySpbsqximss8zneD3JBlPRjf5jWN6PBjqI3M5dwn/6ZHxFPQS5LpJZIOPwGfKaL1DwvXkCdMbvQdTPOdopiEhVrS/5x6aMUrcey3LtGpwA8Mam4LKA9vgB50i4qbBlb0T4tXpor9NQDcwC/Qy9p+JZTGC0jXYTnYdtidsH74O954QkrhJwg4ZO/HUomu4fmrxDD8YHVIdh1sU81X786bDZ7nfvDYnG+6mxBPZk25t3tORMg1H1QzhYWHskfF0PIMCikK9p7gRS7sBHxOKPlMoqgofiS3kIymGij0dQn4uYwQiIlPmWI4ywoKOOVe3LiGVJmMfRim5CKmE3ROeEzB0kT89DE8pPUycx0AOYMrIYT9DY0lCnVLdz2EBXbMpH4xELvuyhVW2HYurY2KHXpSebDgS8jLGRYVYMQ8dmT2lmzYP4SAmJDxLxrNFMlo6Te45IMm/xOL785rFB0xjIK/rdeRzz5XxPNxMPChf6BNUFyLzmqBU0pG8kRKBE+3zB660L5DxQryIvGRMzc1iNffA/IrXgeElMl6KlxHkDheQK5Gytw9ZPK2lVIe7179CxivxKsp9I5pOEjNcF1n40EIiVOBWAc2rGa6KLKx5HSrxWhmvw+tJ84woGPOcSOQJY83NsofwRglvkvFmvIVh1RwpekxdJ5OZFhlNdkx/SjyEqy/IuoxKU8xckN4q43YcdgPRXWZYH1noTJmyJWreHTLejncQG83uHcs5E25q2C3hncUESxESG5xKsDV4N0OzSJ8ihMjvqVDYok6QqbhijlBm1WylJAcdwXtFZ3TnrLpbksrfPyOVJ7OWeUBU7BDehw/I+CCOMiymwi2Qsbhtc8peK0tZTZ0gbkF8GMck3C3jOD4yoxnzigppZ+YJquXxom5DJIfjO0sN7iEj+qHfqfgJYVobKpEnqQWjCnEKpyWckfFRodiyMrwI0JyY6UYI9+KshPtkfByfKJP0t6lOKiucvCpjmfmcwClWtqiuxqdEe/Rphqb/UxbcpojCZ2h7b1+MCk3dXHLClJKi7aiG4/YqVMrjvd2J5HDv0GDP1sRwcnA4cUNsiLSNVYqekKqqv9Pdl+zdPtw93Ncdi9+0vVfskkUCPWaamARFUfV7ys2PoOj3N/eThAlHTY1uU3NJYV3qtKe8kKIpmNAyhurkLf5w8/iltaSbZuO5mTBbqatje9Nq06ymuGk9Q+vcfOtbtpxpwltMkyS01Nw27mTNtF1bjW+H8B18V8L3ZHwfP6BWZfqUZoybozwad2+nE+qIKmKagnXRWOnswVLH8A95F2xVjbSQNG6ao/lcmfI138HkRI5f3qZ35cJnm+fu9qi6ntAoqYfRUluFH4um4ycyfoqfUUyNFYPlmlJNe7KqlaCKyI0UL9N6FO0Qxi8utVuZPrKOZPi1iOHfyPitSJTU35ujdKrbCeP3onGa3+67yap/FN3wn2R8Hd8Ii/+/zm6a/VxcW4O/h/AP8Sn5zxlFP2lx4Y9h/FukhlJR/R1yJzlmUHrq0VVKj7aE8wxrL8kPJFxguHJhUsojHjE2uN+6QABX4H6co+L+GZEacCPNP4sHpuafo/mDJfPPY4v4xqVxFa3RVzI9v0CzlVRvGb3llpNgLfWQ7kHwbreBZvgivuRRsRqiD9La8ZYTCAYPHUaoRQmpRNpaQG2IbwwoYuPQ7VjSEFB4PZYTSZVytHUSKzqrG6vPiUljdUNgEqtO4dEV2NlYrbjjx1bgPqwuoHWj1CAph+5Aa+sZdOw6ifV1Gwq4RilgY10nDRqkEBfjTTQuYPMktjRIRzurp4j7ab2xuoC4t9mi1GNQyKccJaQ60Ilb0ee/t6ILt7hz772VdPwy6daE6vB5rAqw85AlrDmPgcBFAi4gISQhHAiASVQNQ+KTnDATqKylt/jcOFGU4sZJJEiQul30aCngaQUM1+0tSpyO01JW0Ojb2s5hKRtoux/BtlOgSGo/1ta6axIHdp7Gc0CF7fkVOI0Xi9HLxeiWqbXXAJN4wyncJnBbM9B+Cm9juA2Lz+DIrrp3ncR7zrZ3Bqb5NgaOiVvqvdmdWNQZaG8MFHBX+1mSfQM24jDp1ENsxfsIUdxFbw+P6yFdQLeEpARy5zUPgYDZ6gIj4Lno/eIS9vZdbC6SgwWmlgRYYlXCV1x3ZQT4V11X/BqBSN+lvgNeTYIIh153HB8q4niiBL8CjVs9DAuYdF0zHBKR7J9fTqeFAwdbSK+PTeKTx7wfUPBNerbQxd+iC36IH+Hn7uiX+BV+56/9AX92R3/B3/AvPET0IWL1H/wXF9H4P1BLAwQUAAAACAAAACEAAFFG3goNAABBGwAAHQAAAHByYXZlZ2FnZW4vTG9nZ2VkQ2h1bmtzLmNsYXNzrVh5WFzVFf8dmOHNPB4kEiC+mDSjRh0IMKYx25DGACHJ4AApg1iSaPoy84Axwwx588jWpqt2sbWrXVLbun5SP+0SG4cgVexm7b7v+76obb/uTaP0nDczMDQQi/GPmbudc8+95/zOct8XnnnoEQDraKeKIhQrcGlwo4Sw8HrjgBFIGMn+QOfe682oTSjZGE/G7U2EYn9NjwIPYbFDNGzHE4FwPLnPjG030gMR01ahoNiLUmgKyjSUYwHTDlnGAbPf6DeTgXCqv9+MtQwMJ/elCe6kMWhyuyA8vR1v0qjiPFQoWKShElWEK1JWf8AYMqIDZiA6bBl2ygr0Wcx6MGXtC7RkZ7bmJ7YaUR4eJih7h+OJmGkRNvtrws9ljxXN2R0avViM8xXoGpbgAsKighu1m7YRM2yD5RmxmGWm+T4V4WkdRmwrnuznKy3DCxQs1+DDhYSN53IcQlk0lUyyabKbE7r8Z0o8xysruDhv5oJdc6sqLkKxB5cSPDlVBGTKr6EGtYwXY2jITMYI9bOea45NHS3XaagXFZdGE8Np27Q6+HiydUDD5VjF8uxU/tKV/prZ9bxawxWiZK8DL1aAqWAt4ZJZ9GGZtnU40CX/nUmzOy7C1mC9uMIGgssfqumRHRs1bMSL+FQO/Y5UIh5lgL3UP5uKu6ZJztUGIvpKDZvRxL7ioJmwar5YbixFC7YoaNWwVfy7fl7cLDhtG5atYDthSzwVyNs7bfYPmkk7zcRmQP7ZGwLxwaFEYG8qtW+faQ6ZVqCZu1c5XXb83O1UbEObKPgqwl3+8HPfsiWV7Iv3N85TGwWhhp2IGSwWGYgwd2w4YcZaD5nRYWaImNaBeNRsFPtvQ7uGDtGdKnEwbiTiR0wvduDFCro0RNBNOL8gJPDBbCOedC7N0cDDcmy5F8fWcGHcTNtsmx5co+AlGnqxk1A+c5l54+wDcgFCdR7uznIoN8877Ma1Cq7TsAcv5dBzJglHpgEj3WEesp0AvlM49mqIgtHkSjrTM10pG/Y5AvQRinY1qxzOi+UvruF6MCIUyzRifDfCzf5dzeHnAxSN544DyUyDHJun79F6KGoO2fFUshQp0fIQB84ZiUaBNSPfZWOIChvDCg5oOIhDhCUz0leyv9u0BiPZQ7F9Emay3x7oZE1VzRbr2gQ9RzS8TNDjjiZSaVPc8YiCV8w4aveAlTpo7E1w+DmKV2l4NV7Dh+WEEhkeGpKkYrKxzi+UMMXhXPyG/G6sxlDn1MU9eB3hyqiRTKZsn1jNZw+YvgTD0pfqc/o5XfuiecymfX1WatBZE23HzbSK1+IN4rBvJNTOcsk5DuXBmwhbc7L3sqSB1MGkz05xP8FqlJ4IycX5Ot/BAVZO9mwJxr4vmfJFpU7wHTZtD24mrEsY0X3pLJNTQHDXsAs38THOfQetuM3uVudLD0cHfDyh4K3sFwVW7DL7htNGwoO3s9bEpPXMO+jLIc3n9zIA3qnhFslDnkQqamRV+W72hhqfB+8lbGjwMXx86SEz2pDbuEEuZU9jQ+4Xt9M+tt6BeGo47TtgJIbNBhVvwftEmbfOgZgeAesHNHwQt7F7pjnSOF4bkqLqDg134i7JBYdtqZuozc0lHFz8k+URDR+SZYUNarHhnEUQuCa7n9U3Xw8Lm7F+xoOKj+CjCj6m4bgk4AXTR25JGFLtlPeb9g42De8h2dqDjxO0BvbtfGkkOzyoIYNRPltfysnpnI6fpTZwdm/0YIzDbqS1K9QUDu1s7ZK9xjV8Ag+z57LgLWY0YVhmbGvcTPwfBYdl9iU4tgUccs6vE3hUwSc1fAqfnlHtzKBjT0ybdlM0yn4YZ3BLYbBTEsMEPqvhMXyOLcRHIVzqPzOKzhpYP09oLjBHNDU4mEqK76ZNy0kvDuQCPax+bs1YJDdtWiuuidsDU1XY4/iihi/hy1yZxMw8rym5YlfzLII9+CpbIJG369fxDQXf1PAtfJugz5bAtsYTgjN3X1YN62e539n1nSOSNPcBSSHf0/B9SVPegwbDr53hJ0s/FC3+SBwiNKu6fkLY9NzQOw3BH+NnGn6OX7Cq2FbZ1VDM8S0nSP9Kw6/xGw4IvFqQWxJxlkQIzKy6CuREHQpeiBekJEbWffidht/jDxxCUlwMd3HwJdzmb5vXNs9DVnx2eXK07UYyxlG7FE/iKQV/1PAn0dTKefBmNRc20nZTLOYItwbNWDYEAT4Vf8XfFPxdwz/wz3yh41i53bAH2AyDBudat7+traZNTvFvDafwH/Y0y1HcFbLw7FfJmrU1G/74Nk9L2n+G0DA/ToVDK+rmwXO4FJNUpFExuThYsB6cyeZslHb5a5wiiko0UsgjUZ2zolyWnbRHDnlEbnzESxqVKVSu0QJaSLjQUVGSERAdMCwOQOxfrGnD4uezM+at1VCkc8/69Ws27OHIvCR8BkeOkuG4nyo469AiwnKp2eakrOnhTEJVGlXTYoZuR1N7657Wji0cHwqKT8vsNw8FdhicZ61ko0o6LVHoAo2W0rIZnwZm0HHkGTRs1ibXXKsLA4mIjpj7h82k1NtniGnPMrGY5eRT6EKNLpIIsngOOlZvXzwZE+oV8uK5TXqXanSZ5NNifpUyEqmGYUi1YoJQqCYk2qnTqJ4a+OkqCmmys2+/FjHJ5RqtEnu4r+7eume90K4WTV7BFmJNhkJn0yXnclqr0Tpaz7K5mvufnJ9PETs9FCQs3d3QWr87trK+U/53N+y6vH6DUd9Xf+3LVq89KkreqNGLaBPrkfPFUFxc7izpbhZDcVoOd3Zsa4107xG7MshDjFb2VX7hJe0eqU+KpZpgXLV35ogiPIPK/Exzb3drhLdxBq0d3V0hGbqbm7pbtguhjyN7JN6fNOxhi4938czvOhvPPOwmPpSrJRVjYq/FGIhbZoiRMuEPz111N4bnemvNWMmH/uchiM77zchqZWeN7ms3hrqlHFZoB2HzuZ5DoS42+bzOwoabegzIU3Qjh6/spzwtlExKfuMiS4KUkqspFHoJYe1zq004tRZUJ7ic832RU5oukWjCvSV0JW0GURP3i6iZxy0F4y08bsVd+THu5vHWgvG9PN5WQL8dFfKBkcchZ9zGNFweO7QfctoS/rn5n+gq7i1FsRTDWFg7Cqodh9I7Cu+DUI87GcpDYWrnXZiyaIy5yrlyfjUF3RQsOYmFdSdQncHScVzETCsqLsngMp5ayU0GDRm8cBxreotHsS6DYAabgoqujKGZMI5tvfW6ortGEQp6dE8G4ZUn0DmGqwlBr+4dwy7CMdjSMwiPwgyq4yhlGf3BUr1UV3VPfQYDI/AGNV0LluilJ6COgT1Exjnu1dJzuPcHy2r1sgzS3ltuRZWIO6wrj0GV07yccFwvC7pHJj8/MvkGZ20EOh8i29OCqu7V1QxeqXsnhKk2xzQCH5+cJ6qnJjTh0r1C65nQSx7DgnG8trfiRr1kFK+f0N2fg6fiphEszmvrzawm3Z3VVVAZx1t68ytv48naE3gHNxXvEipFeu/Jko7i2AQ/XY7i9bgJCXTgYa7fjuKrXEFK+0v8Dk9wuwGfohJn/p/SUhlVMtiOstE72Kx/xKJJXAdVAb/2dyhYrFCnQi9WsF9BQkGLgm0KdgOTWCnfrM9GpMBUGNLEc+7TKOWZ01jFNMxb8uwCTqGIO0cn2R3OTntUJBz1/BtFHQ79Qnjnpp8mXuiN8DxFkI3gCXYCrrRz0G9y5oDaWgc/7+e3U+WdWMaj2ytx9y3vRwV376nEvdxVXCNwFd8vL0dHg24U+Tfz01e+/WT9g57gyQXcrsvb8b4MPiyWeyBruZM4UXEyg4eCLt3lyuAR3UUZfOZRPM4O84WKr5zE1x5FT9Ctu8fwHY7/sbUlVSW34onaDL57DL/S3VUlY/hBEQP6xxn8dJ1SrdRl8Mv6k/ht1mee4MesWq0KyG/M8rxC91arlfizqRrek/hLNd/xX+6cj5xmZynTy3LOskx6jrNMBstr9fIxIkKG2C1+qmuCem2MvFnUl8lE9dSEFizXy/RyQX3ZRFbaOnVk8ojuFTbvGKlZNlUmqqcmtKC4camwqRM3lEyOTFYfZ2vcji/jRw6K/4CnuLW4clzE6F1CF9KKKfS+BuXPIKRgQkEPPYNVLgVPup5GvYKnGVSncHEeIgzdUgef2wQiWXqH2KGcRskpqHkWdQ6WKfJ/Cbm7EFFSvuYQ9Wn2TAmv76rtZRCtfORG40HcLv17VO7dM479vSsfoNJROq/9Aaqsy9D5HfUZesEx9HFzMZvcVeVyc/eS81yInST/HWir45lYhlYu9Bzirku6r1rrrnKoqlyx21AyguUCYGfzKleV+wEKjNILx2hNEa7hGHmDi7V738jkseNT4F2KkqdRKw5Dy0+jnE5jDZ3CBXwv9keO+d1T2aHacRBAXUQbTlLjx6kymxeIrub/CqZehvOoh933cbqGel3e/wJQSwMEFAAAAAgAAAAhALK6Q8lMDwAAtyMAACAAAABwcmF2ZWdhZ2VuL0xvbmdUZXJtU3RvcmFnZS5jbGFzc61aCXwT15n/f7bskeXBGBkDoknsEkIkHwhIgMQGFtuYIJBtgg3UkIaMpbEsLM0oMyOwG3qkTdr0TJrSNJCzaROSNtl1aCLs0AXa3c3udrtH27279311d7tXN1lS93uakW3ZMj6y/v2kmXnz3ve++/t/T/7OT9+4BGArveJBEYoluGSUoJRQeVw5oQQTihYLdvUdVyMWoXRbXItbOwjF/sChMrhRJsEjoxwyYXXKUE6oMSWmasGwrsV6VCPZbekGDxAkJaqkLNUgtIbjetCZGjTVWFLVLJOnqUHTnhyMDKS1wYQyrBrBNnGrRrvtaQ61Zg8qsFRCpYxl8BJ2vluChKUx1cq+mhhp9gcWzGiOP6GY5TKqsYI1lp1kEm5fNDkJqwjLssZIW/FEsMdQ1W7V8mAlir1suffIuA7X81ZKJKKm2Eqt/vCk6botI67FmsOT63ltc2DKc39ai1hxXQu2xtt0zUwnVYNVXINaCe+VsQY3MvOz8q4aJ5hf+6GbH+IRtTUdT0RVg2n1x2Ns+n7daFciA4Q1/jl2DRxy4ybCku6ergMtd7Qfawu3hDo8uBl+CQEZdajP88ruYdNSkyw4W0/VThDWFRA8MHNIQiNh5fRhh20PGlDsxgaCJ5JQ4slOJaluF4ObZNyCW4WaUylVixIa57WbQ7ZZkNgiYytuI7gt3X5JWO4vwGA5msBcbpOxHRxsS/Jsx8GnRHn76qnb2wHaHDgilu6U0YJW1nzcbE+mrOFsuB5xYxehqKHWg924Q8IeGSHszdenw5PruB7XOK6mbtA2oBjd6r1pVYuozVPGQxzUSl9CLaRnEQdhGR3oZJETekQR9iZ4Z870grBfxp04wLzGhIw1/oIu2p1OpRJxx0F7ZBzEIUKZiF7H2zb6r7ksMFNnEt5H2LQQB7f38uAwjsg4Kgy6ijlwwjWUTCVUsT4rrRvvZ9lDnR3tHV0HeoXqj8m4Rxi1lJWpJEwv59z9EiKErXPlB03XU0Fnl/Yhy1ByfPRBldEvLL4sbjoTOvWuVIceVSVw4G2ei7SzaLcS4ZvhNkNV+OrBcQxKSMhIQssFjOOFWT2EdSUqUrorwTeEhjx/SSimmZdm8hY1C+IpGfeC17vjwol4R8KKPLOHnHEOCAtpCSdknBRiemdOYW8fUMxOdcgSc4dlfAD3MWcaD0wPMsfu5YjhgzI+hA8TqibtZ+sgrnLK3uoPHA0vTHUhrV9n2e7HRyV8TMYDwjk2LZwES8McidQjaH1cxifwEIsxyWVYGdbTVs9wikvV5nmUqhnLODg/hU9L+IyMz+JzHDcLpsBVs23Pwc597buOOfmacMsiGJHwCKF9EQVmre3/nBLTqT1qIiVy98N4VKCXLxB2+MOLLlpciIR3fFHGY/gS59+ICIicfQjf9i/GK+ZcM0WcqeU6omuRtGHw9GB3ZECNphNqtH1IjaR5mcN8c2CBDLHSzxBunXNRXCSz/KUSnmB0NNfKpB4ZNIMhrUNN8poO1WL8ZymCklqOx/GUjKfxDOGGHO6aDsly6XzvImBYYVoclWfxZeEczxGO+/+/qBY2VM4+WUd6HF+V8Txe4AC2Hcmh0JKDxHF/aE52ko4KbWbyFDp/67MO3HhR6OAlwqPvJkAKAMx3DesDh0RJ/bqMl0Wyq5ye7ETC+nkZvyCy1dIDXeFwqPOOXOaR8Con8SxPzEaoq31IIOFs/f0GIaDptalEOhbXalOGfiIeVc1aa0CtTXCX0sgWSNY6PDI2GsHrQj+ZafgqB+8YoI5yuT9mZqFnMJJI89VYzyQ1K24NC/2+IeMivikQj6rFrIGu/llI7fXgEi5LuCLjW/g2oWJySodicdX2WHpIs9qHFNF5ufx7AyEPfhm/IuFNGb+KXyNsWajK9yhaNMGJ28NuGM09hAvC2MWR5qL6HfyGhO/K+E381jwwzSw9D8srWCTE/IvlZG/oaGsoUDg823SR1yyBW3enrbRhB8bvyPgevk8oUU4qcVb5Nv98VxdElb+ba9psnKxZakxUqB/g92X8Af5QwB7NOqQk0moWn4fc+GN2AuGXScUYVI1adlfRNPyJ6Dv+dFq7kcP7s7Ybbvw5h0ktNyrs67peqypGgt3zL/FXEv5axt/gbzlgpnTsIceDWfyUYpjM02r/0dap+ttv6FxiLUZGzcIP/17GPwgnLD9pMHyzlS6s/08y/hn/wvg2qrKSmE7fok04b+tJ+FfCdbnwbx221BbDULjsptKcQ9iTkh78CP8uAvvHLKAQ7JDg9T9l/Bf+m+1k5+XDcWuA8xv3kmz9AwXCIhSeSDGTpOfPptjyJzL+F2/Z+M5GettmbyPnI/n/zaOOT9ev2NiDt/GOjJ9i3G6gwtlslXXFvRIRoWWhVDt1a7ee1qITybdk3PlzUwkBHpLILVGZTB4qJ/imeJ/QuhLXVGN3PCGQtysRN9kG/f5FH5pcW6dm1nJBx4DltIQqJFoqUyUty2t08uaJo4y4Fm3Rhqf3KV1ZcZVEs4eqaLlE1TKtmNan5KawsuPmfkM1WRKx7yqZfOKwrSSS0E1Vovfk6liW9Z4BQz8pzO2h1XS9TDdQDcNRbv9FQ8tETJVz5KqpDjSxQtQqei/zMFGrcjo22Q/pRpnWCj8sVYdY1aZE6/LSVauuJ1RF89BN5JcpIISR++yxbMpyUz3Xn5mkg2LouJ42WNT1akqPDGxcP/F2w/p+Nu/GMripUab1FGSN9oQ62rsO9jA2soWw4kk1uCttZLtn1udG2iTRLTLdKvzUO3MKFzMBFFTeJGqW0RbaKtFtMt1OTYTrCwZRDy8/qIkEL3W3t3V17uom1ISvOZX52EbbJdoh4076OcK6+UUnR6Z/7xyUC5UOaiHcfA1cyWJPxJhEbYSbZt2DcdPEVA+1026J7pBpD4Xy3GxiChclgciVtCgAK/O65knHctM+LlQRRdN0q1acOZqmAE7UwfmVOgl1sx4/FvDQ/czITBzmd9MBAgU8qKBV4lh6i5sOEYruWu/BbnqfTL10hGPGTCWEHf2FUjW37jMGxeK7ZHo/3c340j5/CcU0TidtihC4IEw74qZ7WMOGrlunBqL95gFx05eODKrWqQnPPsXB2B8fEvT7ZIoI+lJSsbhdM93ElGm7m7ibKQ7WrxVz4jIdp8EsDksllIjakuC8cNu11Tb7cWYJ7L/lIlp0mVJ0L2cZvd8JCmHIvYFC0SWRmXcO2sItS5tIQ8I6nBo6Wg7sa2c7LBEHtJYygVZcbXpUFce0lhIZ7FBSPfZ8F+MD9qCH3n1fsYC+d/YfHVi8+xg1LYigRB8kbF7UoQ9bcyKMTAdid2SBnMjQswApiT7KXn20VaIHuBnOR4uGkeb2MDolNmUbpuSoLhtQzOmFs6w7HtMUO/ns2dbTNDO77Jgvqt3W09O8oznA37xzQkn2RZW1mnpy7QamPPcPDDM3LoBeD0n0GY7/ApHKiWhbJOH82FTJ1YgNYCgp7nsH9Ki5tJQe8dDn6VGJviDTafoiYc0kibh2Qh9Ug+Esy6JT7s8d3JQnpz59d6oUziJ7Axt/mmvDuj44cRgzS1zmLcweaC3qpQN5r7k2MPNtm5JIdDP+bq6kL3HR8M9P7ay/M9zx0FmZPkmfqsR9PPAUN9/0tEzP0LOcvPrsqBS5Na8XjOjJpK7ZZrZDNtdwVNKzTOUrHvTR0+wwIY2dMnsIrDK4eIFwyyKSAvv4jDM+iV7KFby5DCfR1/OiqtBUTnP2ZGzgFrAIRAZ3CavIQiffpzmtFuECVgu0wveV4scMvnrFT57ZazVW8LWcZ5XgJV5xgp9GUYxSvg7UXQDVNb4Oqa4xgyWvo+oiVvZegK/JVd/gc72B1UAGN3jXjmJdU4mv5E3U+FwX0cBT1nuDGWz0lfBXBpvHcHsRDtf5XGNg9HEGUsM5eLxtPtco2l/Hvld5L6KT/L0DxePMYKkEt4QaCbslVEho4hugkwfHma9CL4uyY7vZJYZoGEVCCrqL5woZf1L3BroEo91XcLijIYPezkbvXRncfRbV/EpxXvVlED3DAGDEGxtFPAO9ySX4NQW/j4i7IcIVxIScYzhFaCr1lV7aIhVvcVe7q6XnEPeVVrs3NZX5yjL4CKvr7jPYL+4fPI9PPo/Sc2j1lfjKLuLhXtbq5+vHcNrF9B5v8vg8xRdxttfnGcOThPoLeHYMXylGU/lFuHvrGn3lV1BxAedGHnDTufHHzo0nWISvnccrLwhmL2KkN6fx86zsRlvhF/Da5QmldqPsHTRKOMwaoqviJ29rHOvEtUaiD9jjPCYhJtEpbpxwFTdLuP9t7BhnpyiZNg3cdxWV04eYsAuEEd7lw/QRW+d4hn1QeM5wnfdCBmM7a8pOPynYrBnFL37T3Vm8xVXtarz0HPtC3Wuo8l4YxS9Vux5svFTtijZWs45/XWJj/PYV/CCD39tSUl3yFG6cKuEfsXR1GfzQ+2eTYla7qkvu2eI6N/5i4yj+YmRC6uVwXcVS1zssJ93PYu+nt1CWZbuUnX2EPsYTH8SPHcaPQmJxgFab8ZbastNPw/UqX85ixQSzfzeGfywSHOb4r790ET/qZZv92xj+w5V9M+nMEoquosK1Kn9TcbjmbNrEcVbM19VZauwS/1Nki/92Bldf6VhORa+whoUo1ZQjWgo6KDEgyxfk42h1aF5hMYQgpiBZRa5RKg3Xvwlf/RjJhAx5t/NTGT+tJFz3Mt+vse/PwdfBT97cU1lnQ2OGrmu4XGcTqh2jNTZ3dFOGbj6LpXVVxLYYKzv9BCTXObiKX2Z2yuHDJlqNrdiOnXy1ma4XHnijxO3i26CwRKvHsUT8pwZ300skMYu/St4CrS3eSTnPonYm9z18H8VZuRI8JnS1o/48NWRow3nanKHmEY5n2vUtEaPl4u4K4fIUh6mivY7HsLM0XKDwZaYJ3ruCdjrXVodFGUWdErVfhZe/p2qXPiFyKD3EltiK25wMWScyLV9vmNioS2z0GvbxpYrutN1zJAtrSTTIzrrlvEqsc/NUKUPdwllQ6RFVzJnxgPjfFb5GWZyeKjpYkqHDIhNdKnkWXp+reFNdho6ecTQuQuQMmn0u16YqOpYh5QzW1zsscZb4YRVFszlBUOpnZ8jQwNSEPOmqFSi+Kgz06Z0cKYxY3PTZCZ5XZHUGeJZTYpS0b1BDlmvWyef4u5bt8zB/HqPH+SPunqAn6cvO3XN899VsnSnCw/Q8sV/Ri/Q1ehm+nwFQSwMEFAAAAAgAAAAhAPH/Em+qCAAAVxQAABkAAABwcmF2ZWdhZ2VuL01ldGFkYXRhLmNsYXNzrVgJXBTXGf8/2N1Z1kHXVUhRk6DdxAXENQnRVNQGV6wrKxBBiNjWDLtPGB1mtjOzKOldmza9r/RK2/S09i7auFJJkx6paVN7n+l93/fd9PzezLDAssCmv/D7LW9n3vf9v+9999sH/3PhXgBb8M8QKlApwSfDjwBD+KgyqsQ1RR+Kdw0e5WmbIbBN1VV7B0NlrKGvCkFUSQjJWAKZYUXWVEb5kDLE9fg+bisZxVYYJCWTMbllMURS03g9tqnqQ60CYamMZYJ9SVrLWTY3O5URHsJyRCSskLESNQxR1Yh74PG0MTJi6HGLp3Omao/F93b07OFalpukr2YomW7Fso4bZma3aYwwXB2bK7Rh7qsQLsNjJNTJWIXVDFctIG+gozfVc8BWNTrRaovbPWKDD3QkNJXrdrdpkCq2yml3fQnZJbRxzHi5jCtwJdk37cAw1KcMcyiuZJX0MI/fahjHOCfg+IBhdDjfSOW1WCfhsTKiuIrhioXJGYJDpKut2JyhIdawCHrUobRIyHrEJDTIaEQT2aUsLvK5arVp6ih3wmQgQsHVLGMj4rSTNY20Ew318ynRr9j0wj3gNSISr2VoKWHK5MLsDX0SWigAHL4c+Ys8qZOrTDJvPGGMZDUK0UGN787Z5L8QrkNlEFsYWDwChsfJ2IpWhmpP3/3cymnklkOeIosCts5zujZrTE8nFE0bVNLHon2Gmpl6cA68XcYOPJ7BJ8gYbi4VQo8UN1WcxmQbcd42GTuRIFlHDVVnWBlrmEtZhXbslvAEGXuQpMgpKdv1fvuJNM/aqqFHE0aGXF/R1cHQlCqbo1UCMaxwVKD8S3YVtiXsY7is2BA7c6qW4WYIKeG5bvJVIRDrFbtevN8vowe9lFVKNsv1DENzWeXAQ24Noo+qVn3G4Fa9btj1im4d5+ZWB/pmAX2wCHHKvPMiCs5DMp6IJ1FC2oa7WWz6Qk3ai8Mi/m9hqCmlNzkxiEEZaVEig8qgZWg5m4so4jKOgHAD/IRq2ZRs15fgH5gnQkXZjotMdgJSlXEUxyhxqXzscgr6llJYi0E1HNopgepxS1nh0Gl0UkAUnoUehowsnkJdgvRIDJM1Ke2oIJU+13SKpuj8rUtgwZaQkzGK4wxLZ29TpBpHyM+xOXwhjOFWCU+V8TQ8fb4SWzgjQ4h06+OmRSo7lS8pFH+mjGfh2WRAayEDHtqZLMMdJ/FcCbfJeB6eP6s7T8WRpOoZfqKLTuOPJZNC/km8QMYL8SKGKis3aHl0tWK3VDd+CV4q4WUyXo5XUIWer9rv4kesaDJDcbWsq7u983BbInX4QGdP2+52itQZRmwzTWXMsWQVXoU7JLxaxmvwWoYrSyInTE7tY59TPELd7ft7kj297Z2UvmtTi9A7kfp6GXfiDaKFOu8ZDpa0c7GTF8UumZpjqBQy7xIy38ww9uiIWjSL5koJ4q3k28K0EsTbKfTiTdEgTjFABMBpGe/Cu8mkJs9qSpq3aRrDDeXNJqXkvZfh8vqYJ9Di5qia5htnzG7bg3g/tdEGYZ8PyhgXk6Q/rRkWl3CWsmgaMqkTi5nL2jwzI9fvxjkJeRnnMTEryHuHyVBUw6u9njv1PLt4um9bBcwFGZNCeJU6JSdE3ewjMu7FfWQkSlaGjbH58q5kixJt82MyPo5PUMVNuz2fF5XnqSYwIOGTs9pWW842EsIOYkqgtuu2yUDO4r1imKwmF6eP7VOyve5+qCDbEvOAU2FaSvavRaJGwmdphC7nkCTHtenmsueOWSVeGKVQm6Pz99rplCDv9KhDuiJGptJRWcyybS7JDoLxH6fpnCD6Smfioom1CAG5R1NGBjNKVMxZ0WsYusueBJMLplphJCsSscm5vCww4mbaR0mewxjeaRg2FXclS/euYSNjLQvg2yF8B9+V8D0Z38cPGNZNi1T1UYKKpxxp4qZ2REnbhjlG3XVk5tOlmbb0mFwBexQ9o3ErmiKdctnWBQ84i7F3LMv/v01X5MK8DXN3xRTcQ5HRGsZDZJUfi5npJzK+gYfC+BlDLFamd4j3F4L3lzK+hq8zyEld52ZCo9umuPEE3KuPhN8yxB/hgC7h9+SexZlI6Ew26r5Fc5KEPzOsWahrU9mjvi3hbzQ6leVaCf+YVbJLkdLpXWJsIgNV0O3pflQiLH4UoJtfWNzuaa0QF1xaxXc/VhPVRfq2WvziQOuyxvNgjU3nIDVuOIfqMxB/QTxQIKwhwgpaqxqbJhCeQK1LArouBWhDkNzhfANONN6NNRcRFkse9XlcfSdWNU5i7UF6Iy1fH76ADaD2sukc1kziuoPncX1K0EY2N13ADQDLY1tTHjeexa5TaJ7E3oOTSBFVZ6Qrj5sEBi2RA/RPUOXRn8fAeTz5PqERw6cg2m7lytp/oUOidvFpevbR+720PojPeLquolMLXZcKwY2Eo1TmkRl3TiQ4xEkuQSB+Dp/3eK4lHB+tkWmeDXkMj3eyccInLLK05mkQAOuS6Gk21hfwRZIrsOi269h9xUz5+vi+CZguWDXBzQDrLAb7kuPSL9P/r+CrnoKnaFei9bbmi6gpAG9ozuNEHs8Yd562+up84bgvj+ds9tf478L2Ol9ljT+P27cGBEddQNjhAdR6D/cEz+LFZ/HKPF7XLxhr/L5bHN7T/71/EmPklTdu9Tu0vg0uZR2Bvam/zj9e8MZS+Gr/jbCEk2zjw2SjmceoELcnL8Q2ej5ZN+Xut7jurnY9fRO5OfK2yDvyeKfrJybucR5vixP3QKxUqLxnGifyPhdoCmFcGNdBaKVVSK9zozfkRu8HTiOUmsCH8vjwGc/Jy3HGO1gQlUvpWnUmEA6JouQB1RKMCJNQ4+oJ3JPHR/udVCEaKnoeTbUjnD5uFlXgmx7jt8gGP8SP6CO+/RQ/p8+vnNgLYD0NdL++sQ6/we/wh4D4ZeASLtKzRusfIS4Pf8Jf6P1f8Xc8jLr/AVBLAwQUAAAACAAAACEAhE3YCeABAADsAgAAGgAAAHByYXZlZ2FnZW4vUGF0Y2hlcyQxLmNsYXNzbVJdT9RAFD3jrnQpRaCAivhRtWjLbqg+GB9WTbTZRBNAEwwPvpihnXQHutPaGZD4T/wZvKyJD/4Af5TxtmuEAPNw750759xz7838/vPzF4Dn6Nm4gpaFtoOrmGJY2edHXGupTSSOyyoakBmk0hQVw9QLqaR5xdAKwl0bHUxbsB3MwLnI2xJmWKQxz3OG2UyYyX2bjwTDUhBu1vAo5yqLdkwlVdbv4BrDDC9LodI3eZEc2JjHggXXwSKWGObPM6gf8eWQ55phOThT7/3evkhMP/zUwXWGZ/5n76VXVvxIZDwTauP1t8NKNAJ6Y6IW+E963kgYnnLDe57vh/16uJsOVnCLwapEmfNEnJP513a4a+E2jXSqEH3gJhkK7T9laMdFSsS2oA0y3J3wL90SFaJF7RieHGzx8iPfy4lnD44TURpZKG3hIYN3So+5UoWJi1Epc/EfxjA3UEleaGptUtvCIwb3YncOAoQE/yrNsNnGphxJQ7sMzjYZmzinsB9ekmPobAtt3haaRnPeKSWq5kFoeFilX1Wf2tK/AsMdihbIszqz/gPspAHQVnCPYPVzQL4mLHbHsNzZMea+Y7rrLo9x46SBemRbYC7uU9CmxAO6+k28hsdYbwTX0CVv0+tqo4C/UEsDBBQAAAAIAAAAIQCYlz13tgAAAPkAAAAeAAAAcHJhdmVnYWdlbi9QYXRjaGVzJFBhdGNoLmNsYXNzZU47CsJAFJwXk2yMX7TxABZapbSwFEFBNJX9GpaYEDbBXUSvZuEBPJT4kkILXzM/3jCv9+MJYIGBgEOYVBd5ValMlY5iaZOzMtMGBVzCMJdXGRVSp9HhlKvEEjxZVcWdH2e7OjQmMzZaFUzisiyW8yMhXN8SVdms1EagTRj/Wr4JIdgrYzelsQJdwuh/B6G71VpdmvJaek3gA4QW6iOe6MFnLVi5jAEchMwddNBjDNkj5n0/+ABQSwMEFAAAAAgAAAAhAPCbJrJ+CgAAgRUAABgAAABwcmF2ZWdhZ2VuL1BhdGNoZXMuY2xhc3OdWAl4FGcZfv9csywTEoYECOcAC+xuYLekckgINgmhTboJMQkgUK3D7p9kyOzMdnY2EDxaFet9X0/rXQ+8hapLSiz1rNpWrXe9631UrdYLL+r3z0w2m2RD0TxPMvMf3/X+7/f93+S+S+cvANjOIkGUoVxChYxKVDHUHtNGtbihmUPxfUeP8aTDULVLN3VnN0N5OHJAIamAjHkIMlRqmYwxxrAiHElkbG2UD2lD3Iz3ak5ymGdD7rM5CBnVEhbIqEEtgzJ7I4Okm1lHMwyGleG5NQnjDAGFHKY/5QhIqGdYJBzOZvWsE2836KXXsowg6kRMSxkaplYTlpbitrdHc4aDWIblElbIWIlVDPVTcbtbvN0MdUPc6R/LOjw9bbqBQi4pQfEugSrAXMOwLDzHpsgB4eI6GSGsZ6ghHLmZKrjGsMkTLA6L5psjJWfnYyPCEiLiVKIMS+cCkJZmqyW0yBsJm3wkPV87TiR5xtEtU0KMYfHUQkI3R0hzh21b9jxchS0SmmRcjSdNY44HGBHGyhF/6j0QdCvea+um0+/YXEs3S9jGsKRIxqHFobacbhBAQWxFeQBPZmgUcTg71aRmmpajZkQgqjOsZ9WjYqtqDaq9Xrw7VSHVLGMXWoi0HqYMm4vPwDPSHEnMYbdZqHiKUHHNDEkvGZ5Ask1GO/YQRx3LWyT+hGeL0N69uFbCdTI60TUJ/HR8KCkyYmSYBGCpEIhBCXRL6JGxD70MC4tO1nHPlpKNyLuHJw3N5qlu7gxbKZpcEo4cKaaB462QU33olzAgY7+IQZm9hXwihT1amgdwkEE1tPTRlBZyq4B35AlraF+G25qgTjYUxCEclnBExg14+nSC+OgEKe1tJ3tQF6QvGeZh4daNMp4pfJJFMupDpubkbPLhKEOLL5NzdCOetMxkzraJL3HNsdJ6Mt7qPhLWjDNvI9ZzzWwWDqZkcAwSYfhNOc3IznBj8tgPB0AedtKRjGoOVwd1UzPUqUSLdVk5m6b6iaZqVvxpUU1+fI4d4QhZPoYRCYaMNMwZh7dX5wZhXZHWRjjDzhKoJGad9fTS4KloFgzJyLgJVLACWirlK14cLrE3ciAAytWNoS2xLHfCIoaYyU84HRkrORwWCbdJpTU6gHAkEnHJMirjuKCvTNWb204bH7RsLoEuhOVT+nssZ6+VM1OFihLAs6gQOcNcNSwro1qj3FbFiAtD2SBO4DmienYFcDPxLWUdtHWHi0ieJ+P5eAFhNYvUDOE5k3wGySW8kHKyRIXcEsQplIuwXizjJXgpcVNcSnYuTXRiWFWMGT+RsalEZuyOlO5Ytp+LL5fxCrxSyGW7rZQ+qPOUe2USdV5NWSdiTNIdJyqWV5vaDCs5EsRr8ToJr5fxBryRAqEqYHLHGfMYTQWAC9bEew3NIXjTe7iQdF2qSWsn9ug20bObpy17zDXWVQnvR/VebgGCeAveKuFtMt6OdzAsmAKq271rykkP3eXhrq4IgX6HeO3s9EJ6t4z34L0kQ5C3Wy4cSQr4ckW1wMqp7c0BvI9hdaiJkiJMEUVUYTiW1s1w2KDUjKihpk1u8f6AqLwfFA1F19yFNoAPk9MJwcGPYlTCGf8aKWE5gDsZ9ocJ1Jh/5LGkoRN6saxbZGN6OmPE+ri4k6+1rVym36HsjqjZMTMpqO4Oie/ifZ9p6Cb39mbDkQA+TlTMZVK0I6ENdQ72cJ7iqQDyggGDajh0o7phgxrAOBXKWFY/SXrUlhZ1S0RNWumMlnQmRcJeNp2XMSGyab6XTa2DjrgG78YFCffI+BQ+TSScgkQ3R60RHvdYfZ1mpgzRR1VRSo3kMgyRabdOqc2hhLu1WZj4rIzP4fPEKL+8eUudVJe0WQ1M8xXqvXL7CXxBxhfxJcLNsdrGHJ60UlT3Kuiaagvifjwg4csyvoKvMqy/Ip2EYYpTheb+LVgfPtI2q1sjGn2NYev/xoxuzaSiYYve7RsyvolvERGJGlQ2nzgfXKOiGf6OjIfwXUqq43TrtXtcoLpYKGKXq+venITvMzRRpfBdj3uuxz3X48L1uACyLTc4yO1+buuaQQS0hfUfyvgRfkxU8SAquD7dwiy0xPXwE4ZoEV5ZSjBCI6adpMs41ir+tg/nzJF+b16A9DMZP8cv6CzJFBXDtXO3YlTz4vv7Ei5Av5LxawFQjQDILZIJPa07WQm/ZQgVhe17EHc9iHseuEgE8DtqDYp95UOijgsBTgObLp3YsJV1YsMuc+wYFQ2Tu+cwYGvJEQ+rP8h4VDiiCEf601S8ud1Gq4Y1JOFPDLuKfSmyEPcsxIWFuG8h3u/OTdkJ4M8MO+b00Qc3KRA1tDFy0euw/DZCuPdXGX8rEMm9p/tH9AzBdJFh+5yu+ZhNKY4XnxpduV379vf1tCYo7NmnxVDtllfNdA5oRo62V7Ye3t/XQWIDfa3t13f0EbP6Olr3iJeKdjeRF7o9e7/nhDDDRaURc6TKsS2BKumlBEuOdGuZAe2owSVWMe17ZGDYto57C/SNWl+yf6X6UWgyshKbR3W3aJf7+SCyTTd4YRvDvEI7SeS+kkzYFd1NyUAdjN/8zggkdDV99RUvFccdarrc4pbLLV5FRa2HZ8VVf5TuH2qmqYelI7W1jN/Y11SxRUFWx+oltlhmSxh9/K6dVS4Trn6S0AY1cUFS0zA/XTx6IHyFdXuOprSE4MBYhv9/i57Jy8uWuGfaKVH7qWlsrkWUUFlOucJWyKzGHa0So9UyW+CO1ojRWplVu6OQGK2XmSw+o+VOylTv3wXiaq30P6GrvPjp01dGGTVYFViGf+CfYPgXjcrwGI3/XTR+mMb/KRo/QuNLReMHUU1/K1FFM4/TzEJ6MnpWRs+BnXV7uACNJ5fXu4tAw3lIwDjmnycJ76m4z0kRVhCp90Xmnceioi1B8f8YfwunMEQwuyZQd+gcFicaJ7Dk0DgazmF1HmsPRhvvwoYynMbKxJ2IT2Arbdqu7MhjZ2Meu/NozaPjrKthFdag0X9uBmNiTkKZJrHyBjJJ9Yq2CZO3olxEgBuieVyfaLzQUr575Yo7sLdxZdPOioaKPJ6qHMjjadsqxfszFC2P5Laq+srbsKq+6nZUncbiqDIUHYeeh9VQoWTzyEXPnCpnpx+fmMCJQ8rJc3j2PaTfc2EpKi4hKLFKxi4hJqGPsYtQLqKSCR+qUMYC9OERFPeO798O8k/gti6qPDePWyZwimK+NY8Xkb8vux3VrpFXCSPRMwUzJLJmhsZHCxpbCORyem4Zx2vq8KZ0HW4bx5uviSrvzONdk5ieJkwJ8vcrH6IXF9iPuPoxQ+1DBbVNpFTY3qCcTUSVj7m+ero+4Z3PTuXcpK67SuqifoB0CF0rSJPQVds4jk+O4zMU67153HfwbEGqgkBpZEFBXTa/NihSxfdjOT0FYDVR5cE8vj6ObyvfG8cPZoiSSHVBZLMvsjSqPJzHT+/FQveFZH+p/MaXLQC7ZJqSBaXsPuLK/l75Y0m7NaVEHnNF/qL8fbYIylmthxM24hSjNCMFFUyh+Qa2jH69t5WFN7Xwto5+N9D+ZeT4RqopG6sC9HXp/dyPu1kYDf8FUEsDBBQAAAAIAAAAIQAWKx9oFAIAAIMDAAAYAAAAcHJhdmVnYWdlbi9SZWZ1c2FsLmNsYXNzfVJbbxJBGD0DtGzpVpHSUlsv47WwINT7A8aEUhNRShOhmD6ZKYywzWaX7A6lP0sfhMQm/gB/lPGbLF5S0H2YPWfnm/OdPfN9//H1G4DneJpABNE4YiYWsMiweiJORckRbq/06qwjB8r2XIbFF7Zrq5cMa9n6n4Km8m23V861l2BgKY6EiWWYDKmBL05lT/SkW3onPw4D4TAY8sxWVa8rGVgtQQcu6Y6XGdaztXmacVxhyFzc2B3aTlf6CSSxqs+nGaLZXFvzdRMZbJBXMRhIt8vwYJ7X+j8UywY2GWLcDrgWu6bFrl/QODg+kR31X42bDFaBHw8VV33JO84wUNLfDnhXKMFHIuAj31ZKunxkqz43cIshW+StPrUNpFKkxTvCdT3FO33Sl0XelIrbJOdR9R2GOBc9YbtFbfKeifvYpmiVF/pgSGdn3ZV12lGGZCB9Wzht6Qd0qYe1PbqJNwwrVc8NlHBVWzhDuYDwYSS7X2vuV1rV11HiFQbzsPG2cfC+8WGv0qrobw0KLLzReOiWQq/PCX02wnmhzg5NGTvkPEKdYthEDhYY8sQiKGADRZi/eYn4zl/8IaVDo0hY+6Qxo51HhDJ62Om9bBUmYNbWF8Q/T3+Ypn9alKYS3dSwkpX8BCthhYHHeDKt2CVDWubZOYyjcySPJkhZY6ylrtKSH2MrdYNAQQP+C9wmMMbdCbKfwoY/AVBLAwQUAAAACAAAACEA/7AS3lAXAAB6NAAAIgAAAHByYXZlZ2FnZW4vU2VnbWVudFN0b3JlQ2hlY2suY2xhc3PlWnl4VOXVP+fNcm/CBUKCYIDAQKNMFhJUQAVFkhAkMiQpCSBgoTeTm2RkMhNnSYytrbbWpRtd7AJ2sZu0VetSGQK2YPe9tXv79bO73fe9ivL9znvvbGTCJ9Ln+f74eMjc+27nPe9Zfuecd+aLzx49RkQXq9eUk6Iig4otKqFSpopr7VG7OWxHBpu7+q51ggmm0stCkVBiLVORv25bOZlUZlC5RdPIYlowErNHnUF70Ik09ziDw04k0ZOIxpy2ISe4l8mKO7FRJ9YWjQyEBpku99cFQtFmb01z3F0QlwXN7sxmt9GDRijotCZD4f708jVl2HqGRTOpAjwFPZJrzoJgJSRQaVEVzcbZBh0cdREY1AJIJkLh5oFkJJgIRXGy5MhIOOTE1pTTHJpr0LkWVdM8pkuf995MZdgw/X6B/7S7ejzlKGWNQQuYLjyT7d29RIYLLVpEPiYj7o4wrQicOSVIj6nSoBcwrZtyNT5hGs2h4ZFwc180unev44yAXCteN+nXLFfnWXQ+LQVXMi/kxJlaA2dLF/qaT3UW1VMDTBUCX28n7EB0sHd8xOnAWkdI2iJs7HaGtunuUJtDEQa6jJoMarZoOV3AtPbsyDGVt3Z1bdrU3t7dvgVCPnvuTLrIohW0kmlaMu7EW9OC5p0GXcxUlePLm52E3Y/FIsBLLVpNa5hMCHDn3q1bAkyz/bk22ZOIhSKusC+3aK3MnSHWHU7GE06s0x52ymkVrROEaWFa6p+8dHJP3Tbht82i9dSOrYc9fpjOCRRgE3tfSRsN6rDoKtrEtDDrTgCKYDIWg7Sa2693gklICUeeE3HGeoJDTn8y7PT3DsUcu787Gg3Dp/wduRCQszozPU3GE7UW7GaLOqkLjDreIFPzGZIpOen9E3o9FvXSVphAdCyyzYnFtYnyVTK03aKrZWhWKBKMihEnHG+GSTuZqj3xNLkImYxp+94QCjsmXYNVbnfTSCwKN0lA/+W0m/YY9GKLbOrLCwA949DfMKwFyux2548zXfLc9FfIPuZQv0UODYiXu2jI1H42MaHWa4H2EIUMutaivQQttpw1RbAI+YaT/fDD7f5C5/tPML2bIhZFaYRpelbG2ifPzYtE2RF90pgcE5N2+QvP+U9JNGnRqET5Eq0t8e/rLRqnG2CXoXgPzDfm7Nyk84KdMvhSi24U55+pgaI3BvfXyYCMvdyim2Rs/ilj3XY8PhaN9XfbiSFBiVdY9EpBiVIgVG84Lgb/KotupdskXrmwDyjPxYBANDLY68SGe9xRMH4Hvdqg11j0Wnod07yppzIVQ2RwrNv9Z5FFnKGb152e9330BoPeaNGb6M35iNzRD7IhccBiQSumRn9BJMyjn16kCb/Ford6umvzgEO6327RfjoA8Y6mcQb6vEps8x0WvVNGzIgdifaGhh3RxrstulvgZ2YWfnrw6khi+F6L3kfvB2AM2fHNdmyvE+saEFMuyJLYjEn3WHSQPgh9Y/fQAE5XXXj2Tjf1/LBF99J9yJ6ceMLuC4fiQ1PT32bQR5Ci5IxtcQaScTts0IOQrVYb1N7R1X590BlJaAB9GMkQDpsYcmI+zw58Wvc+HMl3LazWF3OCsFen34dJvpC3Wzk9QI9IgDuECFUILsD9Ejps0UTaQVr3Bpz+QSfmGv5RetSgj1n0cVFQxanLBYzi7cMjiXGDjjPNPXXcM8hyOkZFJn0S4skYs/R92qLP0GchY3sE5g7TWeZ/LoCdRoIyuOXnLfoCfRGaDWaDOmQ7mYxJX4Zsc5OysD5mXBj5qkVf05lEIupON+jrCElZB+qNOc5me8SkbyKGe0fwslSJZwk7FHFieEtGEgIq37boO/RdUHBzaXe4TUa1EXeU0/fpvwz6gWz73+mNNLcdkYQzKCh/Tibe55/ih0w1pzDgwU9T2B6PJvX+P7boJ/RTKAz7ey4c0INMK08X1rz0NW+JztHK6ef0pEG/sOiXIqcLzpgC0CEC1Zj0aybfFPxL1tzkzvotjMn2JbDQNxZKDIGIz/YNa8816feQmO0bEVSAyuEIMs+kP06m3O+mmVnK5ciEnzTpL0i0spbQ5FpC0wgs3qS/QUXNDbUm/YOJxAH+ZdG/JQEpjzkjYTvotITDJj2NiJFD4Ya9TelMUJMRp3rGomdFWLN0ZEnjoLiViZSJzp9i+RAqKzsWHBpv6ofzCyVWFheJOVVpShvTE9bL+DQu4VKDDYtNLkO4ztos7JVJRQeYp/snF2r/f3py8xXIBLb8OE8DJDISiEr/KYOS3t/BMyyeKahihqNBnaYC4nmWxZVchc64k0jAGZHnzPKfStzkc0A1o0yxufiILVFoH8+1+FwxCAu5c2d6QPQ3z+L5jLq5aEQ89BL/GZwqt8vkmcLnImFesg1ebPESyeHKJTC7ca+ca4HofB5KpUIZmrC51GK/oH2pcz38K25yPcwo1G9yI+A+GdkbAftCZo9MRk1Zxcthzf7nmGof5QstvohXCP3rknY4fkpcSh9vp8mrYPGSiCwDrg/7PJTw+U2+BNG4ztfnhDEY9yWiOuJ5AcBn8mqm8xp9Y0Oh4JBvDNExiOMnEBdDET0xoxMfTsGXobzg5SavBUMaa0BgXTY7y4B8NryY3Ar/vdzk9dC0z470+3ZGo25177MTWL5hMkTDwREmIjhZUzIWMnkjRNqEqVcBF1sBbghCHEA05M2nBMEC2s4Pgiajuluks4BI1MsBfNEBnBS8eFw3iVm80OIt3CMltqvC9bpq9RfU2+TUBPtIaaf3yZf2doBOWtpSvaNrB9PqJl+PgxRlxAk2pQs/UVcim1Q2uqM3AAa18LbGQlqaJu+C/D21hmLAdGc0FE3GfaN2OOnEcZj76RGTdzPt9G2IQuY+1MxphhqFB58jKUnaYprcWRGftmccMDs3nmaxABMvxiGmZKLRB5Ixx83AMupfiuFoODnsMsl9AjJBhBp/R+HE6w52LB4QX5sFuWYSBamJ4YmreMjikNx9FsfHI0Hp2GtxmFH4msEhaD8mJULt1I6nfTuAM6+ZxlHxekDBjPwRk5Fq1NT5vBwm7ut2deUT9Gr09SXFnoFJ89MGls49M0lPvEkQbNTiMb5erhkiidh4j1xZ5mMjusDFDfwSg19q8Y38srxQpReYIejE1lcUc/LWdnj9IHAT32zwKyx+pQitcvIUIBQY7XSuT8jcV1l8K98mqQc6Tr0cSl9Y8h3pnDsN4rXtcohpfDu/xuLXCoFSBN5Nju56vcX7pEsunbaJLYim32jxmxh1kREcAmkHmWzg9JcRp4H1Ar5Xzm/htxr8NovfzvtRVxSoKrL32tBMf1xXPji4/6q6q0rI/ddi8juZ1ov3upmUixFTVxVjsVAC+ZUvJJpP+EZD8VBf2BEYFTx5t8V3S4FUEQOOh2JOD6CxO6xD3TF+r2DZ+1AQg4EpoUuofMDie/ggNJAYikXHtkZg+fGWoJQ9IsU6fyFxFHYmkz9k8Yelzqn2OOqMak/a7iaQyAPjMus+i++XSm2aHM/xoiL6H7D4QQnvpS6GirE+bPFH+RF0xRMIIfC7+Xl26fYKD3isqSTFKYsP8wTkngA0SK5duAAsdKneHXP6Q0g2HFj5UYazfszij/OxdFE1eUOYoB0Z32wngig1F/tPT1Nq2n38mMWfYFRhJfro2aCdzX6mqtH50xZ/hlGqzdDGksleXFctGC4+D6XW+WAQe92I4dmcycirzt0T11d4zekAlS5XTUaVVuHGr9wg81UQkyATBbgLNIlNwg5Nfpzp0v891AiOhxLxU1C8yeRvMI01+XqxVzq9kIRBwkcICYPGeJ3z92vAF57y3CTu649q34gP2XCaUKLJ1yoG6evDsfX0aCw0GIrYYS8wCJW+ZHCvk8Dm34I40xJoxtEk1/oOivA6OZ0NiB0ZF0mY/D2muxrlDG6ULeCvcTxC4bB2Wed5y8PXG/UNR0cdzbkbAUB9JE8Xfc6A4APqOpdBnDkNMDNNRjHbXBhQcCTXsUQ8uTcUBv8wH9IycVB7LD/BP5Y4+hOm+sIXSwXhgJ+gR8Wrf27xk/wLnQJrTNgQgl/W5BHK209DySr+lcW/5t9I5E3YWLCiYJCNxgabbXjBkNOcyR+ahSVMsRNA7d/x7w3+g8V/lMuqhaef7kaUtkQIRSr/mf9i8F8t+hr/LR2y9daSDUu+XABU10gY/odUgVUm/wt+WfA6yCeh5CmLnxacLApHB0W+z1j8LJ9E8PBk5F1UzClw6A4tWsWWUrkrdCVaRj9XxZYqUchYZrZt3Nq5qX39np7eri0tV7YzXfR8bh2UqcoMVW6paSiBaW7eBeUg4mzbEJJZVBBlHh8dSIiO+093kTm14gvb1ll/03emt7DbTDUDEKgxQKexXhamKpi6dVgukII9X4cvo1Wq0lJVUusadj8yyngcdqTOgR2pOUw3+v9vC/V96lxLVat50DAqqZAdDt2AkHPelLlVNpDtakV6rRZYqkYthJ26JaAb7BH//Lta67Z5sFX0q3K1RL3AULWWOk+dn3fL6X4BhwXxMHTq5lNQkB8BV1eSqDu8sDY5RypT9arBUI2WWqaasEBTjcCekCPGUHiI10f67RiMWLdhxiVbezfsQXE7LzBpsjdJCmi13FIXqAtdwGgdT8i3Mgv9Uy8RWagVaqWhVlnqYnVJXhGwdWsHythZUhPL64ZYdNgjOVuEFMifCY9cQV8VHtZY6jJ1uegl2Rf37oJR5xS8s1RXZL/9g3c12Tq/68jcUO/my0yFmnqp7SV+vr5x35TzVyP7vF+tt1S73KWUQwabYbWYaKorma72dejcIS6R2r2m8UloDjoxcZbwONwGLhhMSPHn+JZ0jTqxGNDRjXGSRC9J3xMM25EkArc/AaxGqqE6ULPXNYlZbbJUQOqykmAYCQnihdo0TXWpbkO90FJbFIrsZWfk9UhG40PJRL/cC0XH5FZqUgVnqK3Zm+dJiX+tl/6bXdvat2zpWA+8nQ78QfCKuEUKhgJdbS29HV2d0Fmg68qePd0tvRshP/2+vr1bGub6lt6WPeiBx7QFtvb0tm/Z09myGdTKdnZ1pb/wr+ht2dQuG+3paW/r6lyP407vae/tDbTv2dwRCHRIu62lbWN7dry4LSrfV06HyQf3wj97bTgJNs98wQF7K4olI4YaSBdj2oIy4+CgJzQYsRPJGNZdfOq122XP5ZvftfIFR9ge7uu3a90vdWqX69uWQjlvoEBFiCwapwfCIwbE7BEEiaFof3xmqRouVxEVNdSIpa5TwJcl2b1DkVGYT3NAbythZcAOQvHjUPlwbuvLuZjmLXI32AiUQBVTG0BkSY6sOe1J8xbqEPq8Bt0tT7+2bvJomx0O9yD/XFPBt0EqyXKar0YtctSY3DPlfe0QjA4Po0DR8nUDZboorFBjWHtDOS1RoxW8Au83Io9TL7NUSF1boW7SX6tNpRyrIyJftITteFwgbFrer1aMzDfoJXoFntptDIVy/rznJH1D3ZH+DceUU1EuupNpOZmkiFUvzaZ5aht9Ee/bEXGUWov21dk216C9I9ump9DemdM+ifaunPYf0L4mZ/0VaL8op92O9m7amml/H+092bZahPaLc8YPUKX8fE1+diY/wdLP82mpfq6glfq5ntr1s5O6NA+30m362Qs68rzae96tn7PwV0Kl2MvG2z14ZzzH6g8T10+QcYim19c/QtOPysQUnfMYzT9ENV7XYq9rySGqla6aFPkfpsZ7yCg+SMVFh+jC+kdp1Q535BL3cdlhuuIQtdaXTNCGQxSon03dh2iL+9j2ELZm1YfPGlInqY3YgGrk46SMSEPhg1UQzWJw+gB6ppHlcb9TfomI5+rKHZW7JuhFmyYoWJ+iwQkaTtF1KUoEGnLOsbkxRWP7aQYeL8Hfyybo5oYHMwzMIH6WLjHoqEFzDPhHdkdW/Rl5fRJ9kp7cgcPd8jmq1ILBX2CCbj9Et+CtdYJeH2hI0Z0HaCEeb0PXtjv3Y6Y0cGQI+a5D9C5pvudymbefrPqGBSn6wEEypfdDB2nZZo8QlrQuloUyazE6t4BsSePxR+mBHZUPHaaPHn8ILK6jXbSb7vcOsojMOSeozqB9J+gcfoqKWw26/xmqwWcx/5vK0idTDuyrkqu8kz0NK1N43oVdalOUStGR/VT7KB3bcZgeq/xEij4lPD1Cn8Nb5ZfwkaKvHKRyb3bgUXp8R+U3XJV/a4K+V/mE+/6jFP2s8leutMzK3xykksrfVf7Bs50U/anyzw2Vf638e4r+WfmUS+tEun1St5lBbYKLD3N5VlmdVNy0Abo6SfXaQPBKhkmr8F9rMPv/JOSTnmEWnIH/alA73xAEMpPWYA8RyDJi7Rqz08z/3T3uLY/w9CwnBilLOMHSBzOybIJViiyX1Ke4ItBQxbMneM4Rri6i7WjUoHeh1xJClN1efgzh0uBu2Bksjf3u9iXF98lLin2bGz9LsxpT/AKYREOKz99PJUX3NVZxXRWjuaxzGbaoS3FTii/YL8s8FVbxStEhtsajii/G5zL9dik+sXx2itfo9uX68wr92eKOXZEea3Pb7en2la4drC52Db7O26u6WI92eEaT4k1V3OlOneBuWO/9O04zsxeN9BlkcJvbrkm3r85hcKdL9TBfczyjkjlUUnaCqg2u5RM0D7o5QW8UJWftvly+cPHUvMpDwHrhqqLT46teU39Rzk570jvZWmfQ94fpkKfvUWhO9L1HVPRZbTEX7te4AIX1H6Dih9zDDcoDSrr2CCNxkv7CyrkuVxzxrOAyRyyhonNpbq4ny29iPMvZhWEDz/P0bpVPaVtIb+ki9VoxzCOcZDrCCLeri6uLj/DLmfZTQN5uYXqMb19d0lBdcoRfjQYdBZHVpTX7qa66VDpfxwT7OkDzsjO87urSCX7D8YMnH1xwgC4V8Cu78y5ajpd3TfCds/nAne+gJQJfmZO/wz0sJLVJ5AtMEzjkdx2k81cX11cXexOzFiF4mOL3YHKK319zAHJOH/KD2FMwlO9dsJ8W4Ywf8c74EFPDUT5EeD2iSBxHBlN8fLvg5wQdo09k8HMBWdXr+BmqYINvepq6niJ16UaA55Lp5iIzDzzvzoh8teus9IRnp53LtC5FQq7AVxU3aBdrAhDobhNcfuo4+B3I8YZTzOBz+vML+vNLeU5xTvF+8mUWfSXjy19L43JpFX896xoyfb1YQxV/M2sKF06987czFL+bpZIN1pvIOCG/aj+6Dh42h0/SDirRGLsPIfsoy0+KLsJ/g46dhGXmDRVnhtAse5ra84z4XrrPk2iRF2gfdyGuygulWxAIXYleDhUvyJjV92FWM8SsqvgHYkKP8hOShrR6IeUw/6hzWYp/up9m1XtdsJaDtLQevT87SIu0peUsSPEvU/zbCf4TTCyzNZTZgBjQMMF/h+noJTqmb5EXvjcjyn9CZqDmWlhGZ9qH/y32tpuCNJCxt2oy54oca/C31OAnroStzZ+JmLIvz9ie5F9kcpASnfW8X2DmAFVlwilSMfG9hkwcTvGJhkwYTSlyQ4lGIwnND6uie3KkOU+GG9JC0EmNMg7SFRkYWzmlwajpOYilZhayGYtK5y6ukIPO5zV5J7s/rXS6GXmWnGwgzagbOQHBXu6B0KPf1KwJNXuz5teVb+OEmptS82erRRNqsc6tDuTDjFo6CWayvJWRMk/QNQaX5DF2Dx/0GHsz+orxHPfINbpn/4hL7GFVl1LNE+qilLq0qMJMqdWdy6rU2gm1TsfghRkeWjR6qbasNeRI1BuoUhvSzqc2FohuSI9PUHdOPNOGFIDk3Hi20ktbfG4s0hlLSl2llaNEZIEjqpNpe/b0RcQzKsqlisuERDecLapvyIH/hizquzZzX044UjXrkGepvbIxFakw/uIqoa733sa9t5eol6qXq5sl3GLRMqTZr1hXTUM0R72Syvh2yP+W0jLVy29Rryo11a3qdvVqqv4fUEsBAhQDFAAAAAAAAAAhABdLUPsgAAAAIAAAABQAAAAAAAAAAAAAAIABAAAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQDFAAAAAgAAAAhAPk0j3DhBAAAAQoAABYAAAAAAAAAAAAAAIABUgAAAHByYXZlZ2FnZW4vQWdlbnQuY2xhc3NQSwECFAMUAAAACAAAACEA3XtlUsgCAADaBAAAHAAAAAAAAAAAAAAAgAFnBQAAcHJhdmVnYWdlbi9BenVyZUJsb2Nrcy5jbGFzc1BLAQIUAxQAAAAIAAAAIQAVeeuhFA8AAAcoAAAfAAAAAAAAAAAAAACAAWkIAABwcmF2ZWdhZ2VuL0NvbnRhaW5lckZpbGVzLmNsYXNzUEsBAhQDFAAAAAgAAAAhAEX/2YhwBgAAngsAAB4AAAAAAAAAAAAAAIABuhcAAHByYXZlZ2FnZW4vQ29udGFpbmVyTG9ncy5jbGFzc1BLAQIUAxQAAAAIAAAAIQDGeP+wBgQAAGAHAAAgAAAAAAAAAAAAAACAAWYeAABwcmF2ZWdhZ2VuL0NvbnRyb2xsZXJDaGVjay5jbGFzc1BLAQIUAxQAAAAIAAAAIQAlRkC0pQQAALkIAAAiAAAAAAAAAAAAAACAAaoiAABwcmF2ZWdhZ2VuL0RpcmVjdE1lbW9yeVdhdGNoLmNsYXNzUEsBAhQDFAAAAAgAAAAhAFJDdOVADwAAsyAAABkAAAAAAAAAAAAAAIABjycAAHByYXZlZ2FnZW4vSGFuZG92ZXIuY2xhc3NQSwECFAMUAAAACAAAACEAXeaDzpAHAABZDwAAGQAAAAAAAAAAAAAAgAEGNwAAcHJhdmVnYWdlbi9JZGVudGl0eS5jbGFzc1BLAQIUAxQAAAAIAAAAIQCIGC4GzAAAAB0BAAAkAAAAAAAAAAAAAACAAc0+AABwcmF2ZWdhZ2VuL0lkZW50aXR5Q2hlY2skQ2hlY2suY2xhc3NQSwECFAMUAAAACAAAACEAgWgvv74FAABRCgAAHgAAAAAAAAAAAAAAgAHbPwAAcHJhdmVnYWdlbi9JZGVudGl0eUNoZWNrLmNsYXNzUEsBAhQDFAAAAAgAAAAhALaOB1qgCAAAXRIAABwAAAAAAAAAAAAAAIAB1UUAAHByYXZlZ2FnZW4vSm91cm5hbFNjYW4uY2xhc3NQSwECFAMUAAAACAAAACEAAFFG3goNAABBGwAAHQAAAAAAAAAAAAAAgAGvTgAAcHJhdmVnYWdlbi9Mb2dnZWRDaHVua3MuY2xhc3NQSwECFAMUAAAACAAAACEAsrpDyUwPAAC3IwAAIAAAAAAAAAAAAAAAgAH0WwAAcHJhdmVnYWdlbi9Mb25nVGVybVN0b3JhZ2UuY2xhc3NQSwECFAMUAAAACAAAACEA8f8Sb6oIAABXFAAAGQAAAAAAAAAAAAAAgAF+awAAcHJhdmVnYWdlbi9NZXRhZGF0YS5jbGFzc1BLAQIUAxQAAAAIAAAAIQCETdgJ4AEAAOwCAAAaAAAAAAAAAAAAAACAAV90AABwcmF2ZWdhZ2VuL1BhdGNoZXMkMS5jbGFzc1BLAQIUAxQAAAAIAAAAIQCYlz13tgAAAPkAAAAeAAAAAAAAAAAAAACAAXd2AABwcmF2ZWdhZ2VuL1BhdGNoZXMkUGF0Y2guY2xhc3NQSwECFAMUAAAACAAAACEA8Jsmsn4KAACBFQAAGAAAAAAAAAAAAAAAgAFpdwAAcHJhdmVnYWdlbi9QYXRjaGVzLmNsYXNzUEsBAhQDFAAAAAgAAAAhABYrH2gUAgAAgwMAABgAAAAAAAAAAAAAAIABHYIAAHByYXZlZ2FnZW4vUmVmdXNhbC5jbGFzc1BLAQIUAxQAAAAIAAAAIQD/sBLeUBcAAHo0AAAiAAAAAAAAAAAAAACAAWeEAABwcmF2ZWdhZ2VuL1NlZ21lbnRTdG9yZUNoZWNrLmNsYXNzUEsFBgAAAAAUABQAzQUAAPebAAAAAA==
data:
  README: The JAR has the Java agent of the servers, and the handover. Its source is libpravegagen/java in pravegagen.
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
    argocd.argoproj.io/sync-wave: "6"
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
      storage: 50Gi
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  publishNotReadyAddresses: true
  selector:
    app: zk
    kind: ZookeeperMember
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/sync-wave: "0"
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
  annotations:
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    argocd.argoproj.io/sync-wave: "1"
  labels:
    app.kubernetes.io/component: zookeeper-size
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
  name: zk-size-3-aee444b0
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
      automountServiceAccountToken: false
      containers:
      - command:
        - bash
        - "-c"
        - |
          timeout 300 bash -c 'size=3
          configured=$(sed -n '\''s/^CLUSTER_SIZE=//p'\'' <<<"${ENV_SH-}")
          if ((configured > size && (size < 3 || size * 2 <= configured))); then
              echo "the ConfigMap still has $configured members, and a scale-down to $size is unsafe; restore the replica count"
              exit 1
          fi
          if ! getent hosts zk-headless; then
              getent hosts kubernetes.default.svc || { echo '\''DNS lookups are failing'\''; exit 1; }
              echo '\''the ensemble is not running yet, so there is no size to update'\''
              exit 0
          fi
          until timeout 10 bash -c '\''exec 3<>/dev/tcp/zk-client/2181; echo srvr >&3; cat <&3'\'' | grep -q '\''^Mode: '\''; do
              echo '\''waiting for the ensemble to have a quorum'\''
              sleep 5
          done
          zk() { timeout 60 zkCli.sh -server zk-client:2181 "$@"; }
          zk create /zookeeper-operator '\'''\''
          zk create /zookeeper-operator/zk CLUSTER_SIZE=3
          zk set /zookeeper-operator/zk CLUSTER_SIZE=3
          zk get /zookeeper-operator/zk | grep -qx CLUSTER_SIZE=3 || exit 1
          for _ in 1 2 3 4 5 6; do
              members=$(zk config | sed -n '\''s/^server\.\([0-9]*\)=\([^:]*\):.*;\(.*:\)\{0,1\}\([0-9]*\)$/\1 \2 \4/p'\'')
              surplus=$(awk -v size="$size" '\''$1 > size'\'' <<<"$members")
              [ -z "$members" ] || [ -n "$surplus" ] || exit 0
              unreachable=
              while read -r id host port; do
                  [ -z "$id" ] || timeout 5 bash -c "exec 3<>/dev/tcp/$host/$port" || unreachable+=${unreachable:+,}$id
              done <<<"$surplus"
              [ -z "$unreachable" ] || zk reconfig -remove "$unreachable"
              sleep 5
          done
          [ -n "$members" ] && [ -z "$unreachable" ]
          ' || [ $? = 124 ]
        env:
        - name: ENV_SH
          valueFrom:
            configMapKeyRef:
              key: env.sh
              name: zk-configmap
              optional: true
        image: zookeeper:3.9.6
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
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "2"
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
        - bash
        - /conf/zookeeperStart.sh
        env:
        - name: ENVOY_SIDECAR_STATUS
          valueFrom:
            fieldRef:
              fieldPath: metadata.annotations['sidecar.istio.io/status']
        - name: ZK_SERVER_HEAP
          value: "1024"
        image: zookeeper:3.9.6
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
            - bash
            - "-c"
            - exec 3<>/dev/tcp/localhost/2181 && echo ruok >&3 && cat <&3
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
            - bash
            - /data/conf/ready.sh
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
            - bash
            - "-c"
            - exec 3<>/dev/tcp/localhost/2181 && echo ruok >&3 && cat <&3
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
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "3"
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie-a
  namespace: streams
spec:
  minReadySeconds: 20
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 2
  selector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
      pravegagen.io/zone: a
  serviceName: bk-bookie-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: conf,logs
        pravegagen.io/checksum: 246b28f66de63810
      labels:
        app: bookkeeper-cluster
        app.kubernetes.io/component: bookie
        app.kubernetes.io/instance: bk
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: bookkeeper
        app.kubernetes.io/part-of: pravega
        bookkeeper_cluster: bk
        component: bookie
        pravegagen.io/zone: a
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
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - a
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
        - mountPath: /etc/pravega-topology
          name: topology
          readOnly: true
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
      volumes:
      - configMap:
          defaultMode: 493
          name: bk-bookie-topology
        name: topology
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
kind: StatefulSet
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "4"
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie-b
  namespace: streams
spec:
  minReadySeconds: 20
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 1
  selector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
      pravegagen.io/zone: b
  serviceName: bk-bookie-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: conf,logs
        pravegagen.io/checksum: 246b28f66de63810
      labels:
        app: bookkeeper-cluster
        app.kubernetes.io/component: bookie
        app.kubernetes.io/instance: bk
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: bookkeeper
        app.kubernetes.io/part-of: pravega
        bookkeeper_cluster: bk
        component: bookie
        pravegagen.io/zone: b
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
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - b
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
        - mountPath: /etc/pravega-topology
          name: topology
          readOnly: true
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
      volumes:
      - configMap:
          defaultMode: 493
          name: bk-bookie-topology
        name: topology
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
kind: StatefulSet
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    argocd.argoproj.io/sync-wave: "5"
  labels:
    app: bookkeeper-cluster
    app.kubernetes.io/component: bookie
    app.kubernetes.io/instance: bk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: bookkeeper
    app.kubernetes.io/part-of: pravega
    bookkeeper_cluster: bk
    component: bookie
  name: bk-bookie-c
  namespace: streams
spec:
  minReadySeconds: 20
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 1
  selector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
      pravegagen.io/zone: c
  serviceName: bk-bookie-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: conf,logs
        pravegagen.io/checksum: 246b28f66de63810
      labels:
        app: bookkeeper-cluster
        app.kubernetes.io/component: bookie
        app.kubernetes.io/instance: bk
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: bookkeeper
        app.kubernetes.io/part-of: pravega
        bookkeeper_cluster: bk
        component: bookie
        pravegagen.io/zone: c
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
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - c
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
        - mountPath: /etc/pravega-topology
          name: topology
          readOnly: true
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
      volumes:
      - configMap:
          defaultMode: 493
          name: bk-bookie-topology
        name: topology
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
  annotations:
    argocd.argoproj.io/sync-wave: "7"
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
        pravegagen.io/checksum: 246b28f66de63810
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
        - mountPath: /etc/pravega-topology
          name: topology
          readOnly: true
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
      - configMap:
          defaultMode: 493
          name: bk-bookie-topology
        name: topology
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
  annotations:
    argocd.argoproj.io/sync-wave: "6"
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
        pravegagen.io/checksum: a1135466f048b1c9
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
            - curl -fsS --noproxy '*' -m 4 -o /dev/null http://localhost:6061/v1/health/liveness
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
            - "[ \"$(curl -fsS --noproxy '*' -m 4 http://localhost:6061/v1/health/readiness)\" = true ]"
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
            - curl -fsS --noproxy '*' -m 4 -o /dev/null http://localhost:6061/v1/health/liveness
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
        - mountPath: /etc/pravega-topology
          name: topology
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
      - configMap:
          defaultMode: 493
          name: bk-bookie-topology
        name: topology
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
  annotations:
    argocd.argoproj.io/sync-wave: "7"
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
            - "[ \"$(curl -fsS --noproxy '*' -m 4 http://localhost:10080/v1/health/readiness)\" = true ]"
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
