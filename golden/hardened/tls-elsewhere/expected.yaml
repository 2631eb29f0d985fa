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
  namespace: zookeeper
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
  namespace: bookkeeper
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

    if [[ ! -L /data/tls/renewed || $(readlink /data/tls/renewed) != $(readlink /etc/zookeeper-tls/..data) ]]; then
        mkdir -p /data/tls
        ln -sf /etc/zookeeper-tls/*.jks /data/tls
        ln -sfn "$(readlink /etc/zookeeper-tls/..data)" /data/tls/renewed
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
    client.certReload=true
    client.portUnification=true
    portUnification=false
    serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
    ssl.clientAuth=none
    ssl.enabledProtocols=TLSv1.3,TLSv1.2
    ssl.keyStore.location=/data/tls/keystore.jks
    ssl.quorum.hostnameVerification=false
    ssl.quorum.keyStore.location=/data/tls/keystore.jks
    ssl.quorum.trustStore.location=/data/tls/truststore.jks
    ssl.trustStore.location=/data/tls/truststore.jks
    sslQuorum=true
    sslQuorumReloadCertFiles=true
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
  labels:
    app: zk
    app.kubernetes.io/component: zookeeper
    app.kubernetes.io/instance: zk
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/part-of: pravega
    release: zk
  name: zk-configmap
  namespace: zookeeper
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
  BK_tlsCertFilesRefreshDurationSeconds: "300"
  BK_tlsProviderFactoryClass: org.apache.bookkeeper.tls.TLSContextFactory
  BK_useHostNameAsBookieID: "true"
  BOOKIE_EXTRA_OPTS: "-XX:+ExitOnOutOfMemoryError -Dvertx.cacheDirBase=/tmp/vertx -XX:ActiveProcessorCount=2 -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.ssl.trustStore.location=/etc/zookeeper-tls/truststore.jks"
  BOOKIE_MEM_OPTS: "-Xms1g -Xmx1g -XX:MaxDirectMemorySize=2g"
  PRAVEGA_CLUSTER_NAME: pv
  SEPARATE_AUTORECOVERY: "true"
  ZK_URL: zk-client.zookeeper.svc.cluster.local:2181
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
  namespace: bookkeeper
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: pv
  CONTROLLER_URL: tcp://pv-pravega-controller:9090
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.connect.security.tls.enable=true -Dbookkeeper.connect.security.tls.trustStore.location=/etc/bookkeeper-tls/truststore.jks -Dbookkeeper.connect.security.trustStore.pwd.location=/etc/bookkeeper-tls/password -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Dbookkeeper.write.timeout.milliseconds=10000 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -DensemblePlacementPolicy=org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy -Djdk.nio.maxCachedBufferSize=131072 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dorg.apache.bookkeeper.conf.readsystemproperties=true -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=pv -Dpravegaservice.container.count=4 -Dpravegaservice.container.parallelStarts=4 -Dpravegaservice.service.listener.port=12345 -Dpravegaservice.zk.connect.retries.interval.milliseconds=300 -Dpravegaservice.zk.connect.security.enable=true -Dpravegaservice.zk.connect.security.tls.trustStore.location=/etc/zookeeper-tls/truststore.jks -Dpravegaservice.zk.connect.security.tls.trustStore.pwd.location=/etc/zookeeper-tls/password -DreorderReadSequenceEnabled=true -DtlsProviderFactoryClass=org.apache.bookkeeper.tls.TLSContextFactory -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  NFS_MOUNT: /mnt/tier2
  TIER2_STORAGE: FILESYSTEM
  WAIT_FOR: bk-bookie-headless.bookkeeper.svc:3181
  ZK_URL: zk-client.zookeeper.svc.cluster.local:2181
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
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.health.frequency.seconds=1 -Dcontroller.zk.connect.security.enable=true -Dcontroller.zk.connect.security.tls.trustStore.location=/etc/zookeeper-tls/truststore.jks -Dcontroller.zk.connect.security.tls.trustStore.pwd.location=/etc/zookeeper-tls/password -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=pv -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk-client.zookeeper.svc.cluster.local:2181
  ZK_RETRY_SLEEP_MS: "300"
  ZK_URL: zk-client.zookeeper.svc.cluster.local:2181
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
  pravegagen.jar: UEsDBBQAAAAAAAAAIQAXS1D7IAAAACAAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQcmVtYWluLUNsYXNzOiBwcmF2ZWdhZ2VuLkFnZW50ClBLAwQUAAAACAAAACEA+TSPcOEEAAABCgAAFgAAAHByYXZlZ2FnZW4vQWdlbnQuY2xhc3OdVmlXE1cYfi5BJg5jgQiouDRal0SUVLtojdpqRE0bhBpEkaq9TC7JwGzOTFC62X3fd3+Bn/VDzLHH/oCe/qSenr43JDLBiJ7mnMyde++7Pu82f/17708AB3BTRRsiCto1rEIHQ/csn+cpk9vF1Oj0rNADho7Dhm0ERxkiieREFFEi8sv2kCQc0h3L4nYhCpUBKjSsUfCUhi50N4nKL/iBsBg6iyIY8xxXeMECw8FELkQSeIZdTD98knz4KIoYA4ur6EWfgn4N67C+WV+NjmGV75oGubCrhabkVCvBAwxbDWfI9fi8KEr/7MBzTFN4Q77w5mkZ4YYtFW/SsBlbCB1xtcxNn6EvrGMRu3Tyooo4tirYpuEZCW+sLrgo7NQYD/SSIM4uV75lHqiKUWR2aNiJXQztOjdNsilRh6EcGGaKrNLLnifsIJWhaz5tirSKJHYrGNSwB3sZ1ocUZQtEaQQLmZLQ50iky33Sui3xGIky2CmG/SE4fFG0iMYPHE80ACk5fjCUp3dDF/mAe4HwpNP7NOyXHvfUnMsvMuYlYwwMO1S8gBcVHNBwUFJtCpl7wvAIuxFhOd7Cecks4ygFR3GIoTdVEPMpUmIZNg8Mx95rOsVOHMYRBUc1vIxXCOWaY7bhpGYMU0igSUabM8OQbpEIU4/MuSYJaQXHCdfmi1FX2KOuNGM1TmBYwUkNp3CaId5MR8DYBe4VlugJmfGz585kjo0PXxm+kM2PZ8+coqDkHsdHgX4VrynIaRjBGYa1zQwn6UHB7bzmGYFolMGlRCt/Qm5nStzLUyILWxcNPFr4+Chcxhpm0Hl2dPi6LuqQaDirIY9x6h1OmeqwL9cgGyPLKB08wS0SMMGwbnkQjpcNsyBz6RwiUUwy7NS5bTtBvOZaPCjRfykL4pbwfUqfQ3HJMKXhDVyi4uQuGV9g2Jt4ksZSV5mWIq5IEW8u42yU9Yqc0xp0kM5o4DQC0Jto0cVUzKCooKTBwGwIwRA0DIord6a9rL80XJhQYcJSYGtw4FJOLZGcLVPRW4JBpab7YNPXZEn9OC2leBp8UIzaS9yUSyKbnFAwT301VJvH6CEvM05B1IwTFvVDhjWUqPrcCHfHZesgAnFd9t3+RLaV0STzuONQG/G4OyKCklPwuzrwnoobeF/BBxo+xEdUC0uchj3vzIlUjlvTBU4cfIbr1EpohnRa4d3fYYzqTIsKTlMdUWVszznOXNlNrzh4mhjHF1zx/y4XVa7Mm3z4VvbfPGV4uhufLM+cev51RfGZis/l3P6CYSAUn6UhUmv23fhKNvpk7lHTYHvtKQV+o+JbKfC75mYcbtz1+aFlbZvkmzRFhK/gR+rmTwS6gp8ZtqxMSiXbIP6NiFc2m+ZCbcU+lOkrRv4itNJ3DE2Ya7TroZW+S7Bq912w2zWC1biO2fr1JBFLtqMxJba6is5YTwVrI/tzg7ENFWy8iZ4qnr6H7UAViVsYGIwNNY6fvYfnasdVPC/lMizUZLf9g50KevsRxVt4u67mMtkTofVI7KXIffRWkR5sv49jk5E7yOSryJ6/hc0jd/D6Hzg3eRfnYxcquLingssV8ApEFXMDFVy9XXNkPTZitK5NQduUgtEN5MI7tO2n9V3S8zE+xZf1t6/p7Xu6i9HdD/gJv2ADfqXvhN87ov8BUEsDBBQAAAAIAAAAIQDde2VSyAIAANoEAAAcAAAAcHJhdmVnYWdlbi9BenVyZUJsb2Nrcy5jbGFzc7VTzU8TQRT/DW3ZdltACtQUUVtEbQFdEbVIkUgbDsViSSAYwoFMy1AWtrvN7pSIRxP/A88evHgy0QtESfRg4sGL/5Bfb7d81JgQPbjJzOy893sfv/fefPnx/gOADKZVtMGnwB9BAO0MZ7b4DtcMbla1UnlLVCRD+5Ru6nKawZdKL6sIIqRAjSCMCMNoxapp/EnDFpojLZtXhVY2rLJWs9aF4Wg5+l+wrbqwpS4chlhVyLxVq+lSinVSVrbzVsOkGH2pdPEkcsGUoirsrIJOsqnbfEdUybWpzbiRPDsnAPe7D6iIokdBbwR9iDF0/+GGIaibcpkbDeFxKDRN8WlBQT/DjG5phyE0R1RrwpQulRNClc2GuW3wXWGTxx1u6OuljQ1HyNnHFVGXumUGMUCFk5si4XJP6E5io2EYKuK44Fb1IkM61cJuUdq6Wc3Ozf0pSy8rSDIMeArKK7crxYxt892CWW9IAgle8zVJD+GygisRXEWKoefIoAXHoNKx/tD1QaUPpArp1ZyKBIbdpEZcyWouvRzGNVxXoEVwA2MMQ63VOCxAs79e7fOGLtx+hXm9LsxmCxlWTqH3e1LZdPH0iZk58lsuSFHLUqT50uLSWq5Yyj9YZGAFho68ZTqSH7bU5zaSYB5iLbeyNEswf5680eQ2s2R4nSr+Da9s8V/GOfv/SHcsSl7Znuf1JV42iIh6PGuOgnut/S4dazCGDnrLoNWPmxgHwy3vdpvud1rug7Ta3NdOkgxJuulkdAaG98Heek8jhAncJZCrfknD1kHn05E9KJPBWKAXXVwVtNcyoXjwMwbjwT10P4uFeC/OPn+B6AHiK6NJlSej5/Zx/mMoE44FYmHXgrQjw6PJWJigXQdIrMSV6OAeLu0j/Q6jCh7Fwq73TPjVz69NnGcZVzztG8qCYZL2Tvi+Y0JB1P8Nbf5xZEnmJ90U8AtQSwMEFAAAAAgAAAAhABV566EUDwAABygAAB8AAABwcmF2ZWdhZ2VuL0NvbnRhaW5lckZpbGVzLmNsYXNzxVoJYBvVmf5++RhZHieKEpIYkwSoCfIRT05IrGBInDgxseM0Dgl2WmAsjWXFI43QjEIcbko5C5Q2QKGU3qUFWgy0iu0USM9Qmpae9N7tsffSk3a7u+n1v9HIkmzJsQkttqV5x//+6/3Xe+MX/zL2HIDz6SceuFAioVRGGcoJ3n3qflXR1VhY6erbpwUtQvn6SCxitRBK/HW7JbgJC7JA3VYiEgtvTEb0kJbwQBK4KgnV8YS6XwurYS2mtBoxS43EtERbRNdMN6oIcy83h0xLiyrBzJypiMWzZXgxh0mq8bgWCxGW+Tsm0grUdRQhHxAo5sqYh9MIbstITxLm+ScvYVgPFshYiGpCWVy1BkxCv78jYigO64qphaNazDItI6Ep4pulUYIDydigrg5pCaVVNLvT44GibCatiM6rE5oaFTP8CPhY8zUyzsAiJs2S6kOEJf5c+P5kLGhFjJjS5jQClViCMyWcJeNsvCmzA5Nx8yZF1ThhrX9KbFPxRjhHxlKcSyi1NJP3f6V/auHG0e9IaKFIULU0m9s6GfVo4L3sj+iWliCs80+9qDhTEpYRzrJnY7xBjFBTthvdyeCAMKnNB4JaXOCSoBAW2WAMJaa2G1abkYyFxkEEYytkrMQqVr0WjVus+hp/ccrCO9bIOI89Be6wZrXqqsmGMjfPouxBBl2HZgkBGeuF/c2eME+QeP12Nap50IILJVwkYwM25nlcxmDdA6o50GqENNvn2t3YRFgdMZocy2xyjLFJKCLtSE1C2m67mWuWglSbjC3YyvugXZlUdebjtNz9TDt5oK7XjYsJ/gJEBkL9ZtPWTW3duYjd6CDUFoA2VzV1r8qH3F6Yee2AxS6uhXjFZqc5ceUOQn2BlerBZEJr2iC+8+F3EpYWgA8H401bWnfkw+5ijXD06Y+ERSTYLWMPLmWb6I9oeijrP7k6mjoSOUASeglrcqOIEziye6Vk98rhptXhowdvkfFWYT3CVnYahuXG5QTf5GhZCRV9EoIyQmAr8eX7xg4OZwSX0U8IFHDevUUlycPAFh3GgISIjH0YZKPPB7GjOQcJPSKChOIvhGGqOONCjYQYoa6AsoTNKcLmJigoiriMK4WCKllBWxkqrSTmgxQ3kgRP/7hyJVzFcdVIhBU1rgYHGKsaMoy4wqjbcoA4AlQXBBISeHAAV4vUeM0Ev8nobbcH+3GdjOtxAxMXuui2VCvJDF3o7yiKNlC3t6M4YzYCO4beJPb3bYQm/94CPjuFcktQ48YtwsT1COcwCbcRGkyj37pK5WSmRtWDHHrVq0wzNMh5LrE/EtRMxVylsAc6C+7gPFBgZ2yYCbviwTtk3IW7mZy5aps2xMLf6O+YAbVAx7QozSjJSnhnYUfMxh0lG3fy6Eh4F+H0oBFVtGhQMWxt57LrwT04JOM+YYcVbIcbk8FBzR59QMZ7MqOc2PojBypxLx6S8V48zDYrzCO9eayiHQXMqZCAk/no09SY0pHFtVMzk7rFu16KR0Tqfj/hTP9JMrSPbfqDogb5EOEif0dxYQun+ktiamKoK64lVFacbaofkfFRfIwjV8QSoxyUokVjaDGmTk5pKpsvR41g5BMyHhMlktSvq1anGvdxUciR5pPsRUJKO3mMG0OfbvQpUc60umlrdCP3zS67VDA9eEJUs8PsOQXMKI3HTkIT3OFJPCCWPiPj0/gM24KZsQXCJn+xHZ4+WwE3DnMwFiDjlXXGaUc5YRbBtnEyfAV77hEZn8WzrK1d7Z2buy7hrDgvzaIViWrKpiSrXRSMHozgeRlH8TkWSM9wRIj5Z8p9Iey5KgiKanvAsuJKgqtPjpZhLdQuTKpP15iNL+CLEr4k48uigls6vWUiLtlG4oNbmMJXCOcW2FEuExQuE/J2042vsm4cCAlfY88SNMOGEeYcF9SNZGh8/XjN9QIOSfgG58STgdYKzdiObCtHrGTTeQnflvEdfJfZjjt2s7mo3cwAPbvpcXxPJPPv20edAnXBTDHm8aDGI0pYPaDE1TBjs7eASf4QP5LwYxk/wT8RFk8NzhnUiR4bdJ0wP6/KHjeCSvwUP5Pwcxm/wL9kap88EA61ZlxPozL45FGdFw27s1NsUP+Gf5fwH8Kg/pP5KxJdupPxuJHgMmeVvwii3qkiUwVqPHgFv5TwKxm/xm+4LJtGdrQ9KD/OX5m0T2RSX/rAS9jCkp0Cqtrsyfl2HKrEq/i9hD/I+B/8kdD6OiBmG+6zsyOhp6ANv17MPyCY/3/hN38UrT/J+DP+wvW8ramJVwBOMqrErQTOzUSEa/2nwsprFsSMc0wU2diDR3yopFJOyVRGuH+G9dProcZpJHofq6vGhyphz+uoQiYPVfIJlqudTVpQZ/qhtvT56WT3NhzXdFFo2OABD1XRLIlmy+SlOXnXS3lwhCrOpRuCLJAZsd281N/LFTivnivTPOLCqyQsTG2pv2i1nDvkoQW0UKJqmU4XRduKaSuxe1XmbqxkUBvy0Bm0SKLFMi2hMwnrT8US+OwvDnni2okjW17YEtCBSjqbEyBxeTMrf0YwcY5MS+lcDn4Rc1eCN5DjaEgcW3JF32gYOpePLHsd1UvUIFMjLSPMmQTBntGXbu1W9WT6JqKXyZMi03Jxb1FqRg5qYmCl0P0qQai9oJO9SmtkOk9ElPKomhjUEh5ai2aJ1hEWFU04ItF4KCDg1ucl+kJFhgDm2B/1UAtdKNFFMm0QG7qkSOmc3b5yNpdtYgdbaZNEm2VqEzvon27JzfmKEThDAslWsQPLuOani2XaRh2E2aJY6uTiZLzu3+2ffkk/g+rfQ9upS6IdMr2Zdk557nXOp+KKIX1RsIgtpPhRVRyBmz1ooUtk2k17WGbTUhOWuSci1hY8FPcK8B6ZemmvOPWoptXOx6wDXf3CY9vr2sX0W2W6jC4X5XGyz3TuvSZYkIOuDOmfeR4KUkgiTaZ+CmcSf14lyeiM/m6NXSjEEi7wX1xXqNxkqE3tOze37ura2cNoJlPkQMPlH4sZsxzjL03fxlWx8oKDfKjYJcoMiZjg+a/xxliieOZKhTG0d41fUbKCx9umRGYGymYwB6qiOxKO8VYmmK+D/5CL6/WTYVtYV/e90Wf9gnxJxHXz0uzEznQmiezX0tmMdZijTK+uRvtCam36/qJ2xXJRWnXMOCEUeDcREDEgD/k6uxY6pXqheLE5idpawm/egGLiVOU7peWcHR0l2C92as+3C/cpc03hnctHcx4n95OddzOpaDr41hDWFE0GU5tUPqLV9glxBlmluPXkI+asnpjycujvksomcrHS1tPJ7ksL6qnKQSSycO0KPvdP79Ktd8LK5RNqyqJvIpmke31Qd16YermW4jCcUOOdmjVghMzZ5fQuD72bDkl0n0z30wOEs7MoIrH9xqCmdNiEeYXarwbZxIY4h0Zze8dzWXEWpQlsVWMhXTNrOwxjMBkPTClr3sJdQ3HttU2mSU69tm7ybKuq6918eg546TTWykMeeOi9Mt1Fd3v5D1t57P1i7AMy3Unv8NKe2RX0YfHWY66XPsol2lSvG3IFZjyPCjwfl+l2usNLd/DA4x56gj4p0adkelK8GZuTdYfxKk2KGbHtSV330lP2aWb6dt7LFJ4RJD8t0610m5c6eOCwGBiR6e10i5du4YEjYuCzMr2NbvbSzTzwvBg4KtONdJOXbuKBL4iBL8p0Pd3gFX/HCBtONW0I3r4i8L4o07V0nZeOE67zv6Gxmjn6uuDoJZmupmu8dA0PfEsMfFumITropYN8EmmP2ZeWqmmKV06z8m+heLOcrCPRDwjnTMs3JPpR5rqnKCifD9LAWA7xIhj8WUgDFAHRPrt3GU4X16fcnsO9MpTzzKDdI/4FyuoPg56yq1c39qEaJfb0zSjhX6C5/giknsOo8MkpzGrgTwq+EczvbDyGMhpuHGP0GMViFxrGUCuafheGO0ewfBilvH4R1qDReTZhMVbb/fSziVnReW4hXH/CYglL/or5cEkUldACksigK3m2lKESZAlhKMlCLszw6LoeEir52VWfwuoU1na6WhpTuOBxIcud/Ck/NPb8tfxMPPyy6wg/tx4LP3KMnzccf/m2AD93V7SZVwsZV879nZgPNfpaU9j8ILaVtDyKtkZfu927oJR7axt92+yeUsa9+kZfp907q5x7ZzT6uuzeXIl7sxp9b7Z7Ze6WRY8xWnrGOR2IU8JS/nTw5xB/mFGS+HNpva97BJccRU8Ke0ufRUtPie8yHrliBP1j0B39DjsbkQGOpmDwdvgS4uuy9MY0l9b7LHt2/xEc6KkuPYyDKVw7ghvHeEcdPPW+t9sgt2Yw3d4wgjuHM717mssyEPc2l1eXV5el8G6Htmjfn7WDUTxYgjG8D6guH8MHgBF8eAyPCkIfd/HE41nWn+Dln5ogwZMpPJVFlsLTzVKasi9lz480u6vd1dLTGEvhuRQ+P4ZjWRnSKF5oZmwv2s3j1RUpfJ3V91JPSYZdHvlmrtl+q3sUL5fwWbHaMwp2xFH8M6FkBP86hv/KoKZhsWe2YS7GrD9jK1sjVYkfz9JzTmDL/BPYewI7TqC3oHnehbu5JVyon+eEC/SO4L+Zg9+O4ncuOJxx/3+ZqcaMHv/Phe31y0ZxgnAUr4zir6w+YneuXzZGJWm9UnlGr8Jo0rwKq3Jo72f33YNLHdpnin+ZEgdS4RoNKXJ3NpamSG6sT5EvvSrD+1Vejwhik6JCiubbgDzNQc+Znu9Me3i6ZpTOImRgOFQ7MDvYzgXpQGOKalPkf0jEifoG7tU02qua+KwaGqUVLhylBUxmlFa7kCd6dgdKQDJj5wRTgMHzM8Q5IRWYbs5McwIrMH1BZpoTXgHxNuaJx1nSgWlkzYo4O5e1uuVBVNU3jFK7i42+NMdwJLjmXCRRK6/klO6snOdgdzP2zhR1Z3Bz8eBA+Bzc5Q0MsusJZ54LDme+WuiDn1X19V4lRZeWXpGitwynYzfdMx7a59tIWIx5dMUI9T2DsXR8d9E7+ftuzKJ7OYK+hx6kh+3W++gR+qAz9iH6iNP6GH3CmX2Mhp2xp+kzTitFo05rjJ51Ws/R55zW5+lL42u/7Iy9QF91Wl+jbzitb9J36LvM0+ks2Es4Ti+jAq/iFfpeeQV9n35IP0b13wBQSwMEFAAAAAgAAAAhAEX/2YhwBgAAngsAAB4AAABwcmF2ZWdhZ2VuL0NvbnRhaW5lckxvZ3MuY2xhc3ONVmt3E9cV3deSPLI8EEc2JMqy6QRIkSXbal4ksQmN7ZBURAaCiVMgLVykizQgj5SZKwNJKKXvhvSdtgltSNqmdV9pSxsLKGuFfmrX6tf+gf6Mrq607r6S8AMEjbx8n+ecOWfvc87M3//75w8APIKFGDoQshC2EUGnQM8xOSczZekVM7uPHFN5LdC5zfVcvV0glBycsRAV6G0I1bRbzoz7vjyVcwMdg4VQF7phW1hjYy3uELi76ss5VZRF5WUmK56Wrqf8XKUYCETz3CtPc9mTWzZnLI1FcSdPM2qO93v8Sl4FQcUPYuhFn4V1NtbjLvqwwvaU0rIgtRQIB1rS5YeSueU4prXvesWxwVzFL2ZkVeZLKvNSpXJcqaryM0aPIlKPWUgIrF3Wy1W8YuTMYvMXwwA2WPiYDQf3Cmy4vS3GV1R6UruzqgHbzggavy09BqH7bHwcW/isstQq0Lt9t+h6siwgdkYxSIVMenMUaQHEMIwRCxkbn8D9q8hpBiUQ81W1LPNqvEz9R9uE3Q6Im45i9OpBGw/hYYHInBu4jCCdzLWBuI297OCM4eYRG4/iMcNsyS0XfOUJbE7e8unLbHdjDNssPG5jOz55nYCla9pztfKlrvgC65MrtbOtc1oYx4SFSRtPYodA/GYRAaskg13qpG7QccBoPG3jU8gyZbzGcV9yJS7N3GcmPkPVFwov3z/02GlDxpSNXdjNs1mpyT2zd127GA+YdGFV7RW468bbiRrhUX4MzyJkhudszOB5lpmsVpVXEBhOfhTOWmbo4n4mTsZYOmjjBXyGiOnK9fRYHdUS2704ZOMwTMH4SvKZW9tlzv+pl8GDEybMvI0CmOZrmfG7arOTS+wT6Kwht2ijBJd7WSjcgFcL5sEDpiyO2yhjlglYUFVdYlDZGCqoWnjRhg9CfeeyYpbNo6jIa7Qq/UBxewsmssZyzcZcw3K+UvPYqU7ilIWXbLyMV1ZV/JQ0zw3NypOUTWazTe3P2ThjtNdUWoU6aayYyM7a+ILJOMsNdsxW9SlTRmej+LJAlzPuVXRJ+Y4h5quG4q8J9CeztyPyVYEHnRPKVw6RUgVHHmX6OrTi5Mu1wKxLsuCww/mat7riBMqfU+wPrzHpV9TqXnW0FshyFN8kv44bOFF8W2DTkHOkpleZOyEDJ88EMOZOuLpEwe8yZ2i3OMve6+Sv9+xgJIrXBbY4+0o0Fyit6biTlx6DdPIlBqNGnGmlHVcbv6L4AUFxZJHKIzGcwxvm7fLmLSiaMTT/yMaP8Ra15mS5pnYfNcW+CqwW42PG3Ns23sFPKNx8NLMqd/vO18qzNpmXuxm3MdL3VHbv9L5Dz02bdnKzZeYCX2ckwtMzxl0B++m945M7Dk1lc7nsNPWn3aIndc3nVd8NDW/bwYnttJD6qO11cIYsTlYKNLWGdZc/PiWr++SRMvexHSfzrBWXvlh4j/22bcU+05iWRC38nu+v1cD6fq3KJFghc1Gg4+AEA/PVizXXV42cN6S07f/Lck+a2uXbqpufFeAnwT34KX4GgXe560AP9z/HlqX9Rp7wS4H7XzT284ibV2NjzYptzGdac7kxRxr/v+T+V1y9wnWY81jqEkTqKqz9l9C1gFg63lNHfFdq+G/o6sM98+gerqO/DxvlAjan0kPxZDxVx1CojgcuUl3g1xwz6FjEvQhb6LbQa2HYYncT3C0yjtWnHdyF8RsqddKT3+J3HPnybHolQvSqi3f/SA/VsfUKRgVGw4nwFTwh8CaumdVTAn/B8GgkEYnvrCN3Hp3zi/+8igH6v2e0M30Vz3I1TfV98U9zSEQ41HEg0VnHZ0ctMx25gE2pWwoOhA8ztoT118VXE9YHDfNnU+8jlrCu4GgHnk8NLOBYInIZXvjw1miKV3pd9DJOLEAb4/082Pz6W+gxN6dbN6fnFx9fRmsDOj8033rjH2IjUfkP9hAYC39Y8y888W8CsRIcmDZJPUPZes78skHMuHMFnxeUaP7+iD+1aH2PpBqiXzNPv9AQPT0Py3i5nbx98Tyi/QPvIHzRnAy8i00tGOJfYvSNs0IdX4l/vYnFPCLx1Gj4Ks7tb8mlDVzf4NBvxL7FxYBZfMcAGDZ337t+9P2miUv44bWlyO9A59pJweDZEMcZeiPUMC/PcX5/KYgRhPgHJAyYx95Gb7r/Ms6bNafLuHBtGcsQxN0rrfwPUEsDBBQAAAAIAAAAIQDGeP+wBgQAAGAHAAAgAAAAcHJhdmVnYWdlbi9Db250cm9sbGVyQ2hlY2suY2xhc3N9VWtT20YUPRsIMs5CiXkkhTRN2jxsCrjPhBbS1BUGXIxNLZkU9+EuZjECITmSTJL2L/QPNP8inhY8zUzzvb+pr7vGYFw0HY2k1d67Z8+5e+/VH3//9juA+/gxigvo0dDLcRF9DEO74kAkbeFUk/nNXVkJGPrmLccKPmXoiSfWNUQYhmueOJBVUZVOclUGYksEoh9RXNLAOQYwyHDTcpNtr2TFdQLPtW3pJeuBZSd119m2qgRcWikXC1mGWLazqxF4llOdU3BDHJcVFtezRcNMF8q51Go6Cg3DiuwIw934+YXnZxLr/RjDFQ1XOV7HOMP4Gfr6KTd9R1b2GCL7bUEMo9kQnS1m1zjewHWGfiOtFwvpcmmFgZWU5QbHTcX5CmkzC0TbMPPksJjJpstrKXNZ+bzNcUv53Oj2WUsZxqN8YaHjrLTe4birtPbVfWnavlqf4JjEO6RjOW+Y5ePFej5npjI5CpKeL+ZMopOJYhozGpIc7+K97kPLbEknsIJnDL2eFFsMU/FQrYlsyKI5BfwBx4f4iCFq+bq7X7NlIFsJUtJwn+HqfyIsLEd6WbfqR/AxWZO+rO4TmB+4nmylR8vBj+Ie5tTZzjNMhjMKO94IKDnHO1k2c4pIo7oTKNjPOFL4nHLJk4/rlid1ZWAYC8mgjEJcoKw8yYQZR+xLvyYqUilf5FjCMomtSgK4EwKQOD+lFn7BsQLKdu4+cXIniAwj8VD/HPIa1ji+RKGrKo8dKB9Ih7B9ytKzDI5rdi5RUhuaHEWsMwy6wY70zmw5Fu862ILcrvvCnovgK4brbYMvvQOrIs/HsoSvNXzD8S2+Y7jc2TrjBLIqPaqgwD0hORrPhIor4XsOgU0G7UDYdZnfVqS6fNtw5LwFqWGbo4odOpTzvAmkskNLJOVx9v87Qjs8IQELi4cqv12OPdUXL1Zs1yce+50Ina2JVvO41W4hmpE2zUxuiWGAkt8PhBOsK5UUroX0YqqYNcvZ/JLRKnGqQN3dItOAEYjK3qqomWLTVrXk1R0qr/TTiqwFFsFoOKAi7jA/tVBGZRw6IN0Wvi/J71l3AXZxJCWtN/WEMer8DDZ6MA4HgzR26ZdwAQ/ou3bmexYx1Tdp3EM3/SXI8phGOo0ZvW9PHoFNvoS20UB/A68dIfYrRhuY+Bm8gTcbeKuJ2y/IkcGjJwf7h/of04iAmvMJ8EIL8Cf00gXsNhCfn/wFo01MrU4d4v3niL/EvQ01FZs9wie5buOl6diDiUM8fDEV0w+RbiJziNXniJDVeDUVe0RzuemJJjZa04Pk3ER5uonKqw6rIfT8hVkiNT38J65pVH4BzfaStU733qnoEXor0RFF4RCWQlAYT+gZbYXzKX7oi/wLUEsDBBQAAAAIAAAAIQAlRkC0pQQAALkIAAAiAAAAcHJhdmVnYWdlbi9EaXJlY3RNZW1vcnlXYXRjaC5jbGFzc51V2XIbRRQ9bckaS5kQx06c2NkGiINkYsssCSEKiyzLRLa8YMlLwuK0Ry1rrNGMmOlxrLDzFxRvvOQlL/hBSYUqPoDiI/gOigJuS4IoxEkZVDWjutP3nLv06ds///HwJwBv4JsYehDSENbRiwhD/zbf4UmbO1vJxc1tYUqGyDXLseTbDKF4YlVD32NOxYoneGmAuGI6DkEnLy9wGIbiifwjr+XAcfimLVJ9eI5hsGR5xDxeEzXXa4zf5tKsxKChX+VwlCER3w/a9a0gPcvZSiVWFWpQxzEcZ4j6Qk5zoqTo4fjN9uIJHSdVWb2+5J7UMMJwuu7xHbHFt4STnG4lMt/KY02lEcVpnNFwVsc5GAxnWjEDadlJ03XMwPOEI5NFqyZWqCUMWiGbWVyYLjCcyz/TNdWL9q83RhHO6xjFBYJLd4E7rq8Snk3MxhBHQsOYjpdxkeHCvoy2a1b9ZJ7ehaBedz3KIlrnXrWLiCofxoSOJCYZDpncSduE4lK0tvBmH15l+K5YEYYvtmrEafjS9YRR4T49JcNxjbInhNHeJaO9S0bZ9YzLkwShXEr+hLHMLV8YlvT/drCtmiUN8hpfX786z3e7e1uw7oiLas0TpcAURmcLfOHtWKaYMLlZERM+OU3U+O5EFK/jkobLOunzymNqKzR8KWpUhhtQ3cfbPbfc5BLpQZIqBK+lYriKlIZrOt4CiXZwHx/qfF1ZNknleHx/Yb2LtIYpHRlMUwpdmknTi4KHxa5SwFA8tx8+ihm8p+G6jhxmGeIU3xFSNpKbQbksvOSKU3ddW5SmGlJMBeXOBrkeZTadnUmv5IsMY/mDolJR5DGvYUGFWyTl/Bu49JRg8fzBPKmpebyvYxkk9UhNUJkmwySd8YPh51sIYlkBTZA1Heu4wXDxv4BJ5mYlcKpKSi0d52LU4w90fIiPGPS2WKdaPHTG47knU+vwUhYbuKWB69hUB+TEU/xoKzxhCxKphhLDSNdgDORiuS3srOepPvbnForZ5dV0fuOfgcByDIczrkODx5Gr3A5ESB1/hqMz6Vx+ZTlb2MgtbKQ3lhfX1AINzmh2PVfcyCxOZ9WHEEks45ao1t7WgCS2guRmdZ7Xi2oeUtAp15W+9HidOlRxS/6RCLwYfNCcC3Ts4DbDC4+ytpwdtyqSeV7bLHFC8DI3qbsNGhG1buuX7gPRAbUDXOdOyRb++bzrVoP6PgP5acBioy7+32I75LOxiSdXM9y2C5YUqX5EqCt31ED8VIejrgI95zjCy9jc94Wv4QuG0QPVq+ErhrPPdqXD0XbGJEXsUduIEQiUwbBFVg8qZFtd9jbZ1S7bRpjedBXTlxp9OUr/TAln7D7YD60rpE9daZ3lUXJXy8M/QrvxEFFg4PB9HJkbCzcxMNbEUBsSU6V3IAXKSUEuhVIj/fr3MPZw6hieb+LFB3jpAca/hRa6i8hI+Fbq7p+/Drwyt4fXiOnNyNgDvKPoGFwlWIR/Rw87NcV+I8KYumw6Aa5QASrAyT1k9zDXxFITxSZuNvHxWvjeXOhea5XubJgdLkptRSOrB/UWM8MnxLmLBj2ftdJn+Bxf4msM/wVQSwMEFAAAAAgAAAAhANn2hSfkAgAAiQUAABwAAABwcmF2ZWdhZ2VuL0ZpcnN0Q2h1bmtzLmNsYXNzlVRrTxNBFD1jK0vroCgg4gPru63FFZ9IwQfVKlhALWr8OLbDstDubnZnffwOf4Sf8cOSaGL8pIm/w19hiHqnW8JDTLBNdnbm3rnnnHtm9vuvj58BXMezNHYhYSDJsRsdDN2L4pUwG8KxzNmXi7KmGDrGbMdWNxkS2RyldyJlIM2xB5xhzHZNzxevpCXMQFpN6ahAub409VNY0mxKJepCCXO6/TLnCycQNWW7DlW0JAGMZSvrqFXl245VzMVLobIbZs11aqHvU22z5Da9BlV62ZDlUIW+LKaxF/sMdHPsxwGGszvbxpBcdG1i0JvNVbZKLhroZRjZsbRqHF1TmEYPDnL04xBDFwks236gSguhs7QVrq3VwGGGazuGa5VaBxvAUY5jGowT2Ix8E2Npo45zZHCCHKxLUk+i+7br9DNN+BTHaZ3aFWwkrCNnOc7pCKdIRWwI5DjyOB9vaS2W3NAhO5PZybjmEMcFmAz9G3dWlfDV7Px8IFupU3HqMMclnZrSqdKx1ILmf4XjKq4R/9AjrcR/PFvZuSvxwlqjSGcKI7hhYJSjiLFNR736NlCySefRDYlVX9wkQnpEHVLUJyma5BJdgf6t7ZsI7UZd+mmMI9GJOwy5NpHRjG05RCzIiMy8sBuynpnXfc289m0lM8rN6D0ljru4RwqF50mnzjD077vwN2pRl7jP8UC736ncOJjGFB4aqHBMa996thHDYHh61nAMzDIcbHfUko65bn5A/pTcOrW9u+67Xrkl4rlmT5HqfzixzdUvbncO6SjR6agtTQtvTl9VA083u9RKxDBm6Julf7voT18tMDyi2X4aGY278ytgy62EFB7jSTv8DglKBrz8+QhGhK4v6JkuROj7huSyHmeGvmIwP7QWHIhwZDSp54MDyZn3v38UWIST+nGmkIiQLaQiFPTjYp52X/6A658w/mIFtw7cjjBBGBMRyhEmNRPqV4tgYhW9BnpWkTQw9xODwB9QSwMEFAAAAAgAAAAhAFJDdOVADwAAsyAAABkAAABwcmF2ZWdhZ2VuL0hhbmRvdmVyLmNsYXNztVoLfFTllf+fzCR3ZvKRhIQAAyjRRpkEYpCqaAI2D4IMTh4QCCa04k3mJhmZl3NnEKht7du+tA/bCopVa0trsQUqkwS0Ym212+0+2u7+drtb1+1vf7vbfbb76nYpyp5z751kJhkD+vsVZO79vu985zvfOf/zuj9/+Prp7wBYTz/woQQuDW6FUpQRqu7U9+nNUT0+1tw7fKcxkiaUbYjEI+mbCa5Aw4APHng1+BTKoQrI+w+YaSNG8MT1eGJHJGZYG7Z6UYFKDVUKC1FNqEmm9H3GmD5mxJu36PFwYp+RIpQO81ScQFtLLzh/ZN9ihSWyyRPVzXQ3k2rwEy5PpMaa9aQ+Mm40H0wk9hpG0kg1DyUSt1pvPizHCg2XKVyOlYR1kUSzc2azaYzFjHjaTCdSBg9SfHazPejnQWTE6EzERyNjfOCYkR7au3N7iLAo0BDKu2Q6FYmPtVaz7q5QuBJvI2jJVGLEME3C9YFQkdu1NoSKCrxLT/NEqtWHpbhKtH814brA3LOC829vGBBNBRQa0EjwThMQ6kLzK6pVwxrCktkHdmQi0bCocTVcHjQzz2n9ydy1CuvwdkaFnkwa8TChqYjMc1XmcG0V61yvcIOYpoK13BnNMGxSPXrM8OBGOWzEnrEOa1FoFUpPOmGzkbtuVLgZ72DFO5SE6rkSaGhnpOTZfiQRiyXi09y3JMy0yNKpsElOqGVZ+jLD0Yg5boSDfe3hcIptKhSbFW7BFoZ6PkVfIpW28B30oQ1bxXy3EgJFzTdXO5bJuhV60Etwm0Z0VKw1v7CsuQpsU9iOfoKywZuDazCwu5gN3jzyrUN2ym0GCOsDb4WDhIgK3KYwKOHElcrENexmv5+Rb8d4KnG3Phxlg7+LTTuqR6JGuKVO7L1HwHXHLEzZcWheTFVgWGEEjEZXNMEKqS2GSRZsFGMaxhUiuJOwcIZkeyaetiKWj408PagtcH1nulW4RBVi4HjlHtejjAN3INgwoCGZu2YmHYk2t6dS+oFQxEyXIwVTQ1ohg32M+hkSWSWUJNj8VxWYsPDK07R8dgL7xTwHCP5A3mpnIhrlHZFEvFUkeXdhZLYU4MF7ONA2S7Ty4H3iPrFwNBI3yvF+fEDDB0W8D7EvWfvibPlRtktzn54eJ7QW0efuN3T7gs0s80fwUQ33KXwMH89paJpkM/9w6FQpQw+3R6MdB9IyXBooxqlhd4cPB/FJUcCn+C6B3R0NAx48wCo8e6+sfEbhs/gcr5jJaIQ1u6oYDIrILRb6vMIX8EWJa2ERZB79Dgn5IYXDeJjhG2EH1dkPCIsD+fYKOvPM/Age1fAlhcfweE6/BSRsi3Hd7DH22yFlSHZ8WeFJfIWhFbemC7OQAw+58lGFr+HrzCESDxv7e0dtMAY9+AZrpWmTkDyt8E18i7FtpvVU2twVEYsW9ZAhIT+hcBLf5khsZoZNa0GuFgwWSYNCfkrIs8KwOIUHkwpTOE0oNzmAphKcedIM3xuLCHApiYRZPovnNHxHQuHzhBV5KbffjlH9EpY6x42RvYSNgTcXB52Y4gSzahBeUPguXmTLcGggrCww8mgmboGiuT+TZMhZsej7eEnDywo/wB8QbnrLZ7MBJD0679cG5j21CDi8rPk/VPgR/ohFN1IMslqbiCXqY0WyltjnYq0e/AlDY9wpViQM/xg/0fBThT+TeFpTZI9V8/AoGi+F/KnsaJMQ/JcKPxOE+yLmZq4YJU3K9F8r/FxKRc2I6knTCGv4G7Z+0dLErku69o8YSblffYceHjBSJr9Oz2n4W0L9pey2ZUPLQ84LzvnwD/hHDb9U+Cf8c0GE5JTE8UcCR5SZiA9tlcjyr4TljtXYEGmdo2VKcnE31z4MRbndvyv8Cr/mAKbH4wm2iyHEViF3kXReFNlL8Z8K/4X/5jBk7OeAbxeVcwiH3qCkDOtpnWl0sf5v8L8afqvwfzjHxcUbVYKbjFGzPhjmcyp7+7p69rR3hvbs7Olv39w1jZfCZMacz+M1Da8rXOB6HSuLcu5kdaaN7kSYs6i3q29LV3fX9nYupq8IXYRcdEAlilzkZh2MWPOEwWLpp2N2crwo7yIq9xAXKZU524Xr0uN6us5DHj68jn0zaTrgcf1SI/VGrce02n1Uzr0UVeZqC0u2Lbo5zoCRiy1UVE017Ars2Zt4k1VjzbXuxYwreZBqabFGSxQtJW6JGucH2zR4WQ42yGgqEXMS7VrJoaFL390qBy9XtIIu49jA15jLfmFBhLT3VNBKTtpUx+kvMGtRyrIEdxrErVTpOHMzRVNXKbqaVnHOkBg4zmExZcSlSCrqC7Nw4KEGNp/FipuINlotSuJOp/4S7iqlAF2jqJnWctjkUmBWpswVZkPltI7ertF1XDXR9YQFMzL0S5ooVAJPtZbTerpRo5sUtVBrwQZLa4ov2ptid9QzUlHeWOTQ+UtiZ0rk36joZpHfM2IbxvRQGwcSc2+EW7bwmrphY0TPmAaDPWLWOfGtzspEdTwRT6TrUsZYRHRihOWeHYo6JbBrEbMrlkwfkDM6PLS5GM94oi6R5r50Fl/BsFnHzUBc4iaV0xZFQckK0ml3Sl0tk7cqCuUmu+3JHurVqE/RNtqeK52t63Zbdakrpu+XQnDrVutDA+1QtFM+GCySDwYMy7hds3VyehszHFdewq5YQYOKhoj7Eh+HB9OMjMUNNnXbbHDOCTGzxnOQzpzfpeh22iPfNGwXq5mDeHHfctIVDUtfKS2Hk+UE+WFFBnEZp5nzxYjdHcGL5gAPsYYui3Fal7hmTFtkJOeuZp2jkp46QWdUUYzYy8pShmwiXB24JMh5KCltnJPyPZSS2pFjp6TIJokXaUUZ4s5nsR3P54aMjXNU9GZD0n5FB+ggay2dcCKbO2DpuUIC8nvmBGT2SB/dA5fc+15F7xeXdCUzaRl/UNGHxKfL9hoHmI49AIckjnxU0X3iVmXGXRk9agrpx7k2pLhGn2TIFWsW5Iz9Gj1Q0GwG42ljzEiJF31G9n92TvGc82X2vQcVfV5Q4jYjBw2ZuIbzVXtPT+/Ons6uPd3BUCjYz9GEFcLVfTw9oEczbDm1bWewa8fMcijYc0vX9ulxVWdvT09X546uTdNTlX3tO4Jd+TzdnVb69k0XVKZGj+UVhMHe6RUmjrE5pE8o1hUOsASMyJG9bK0d0vhrxJ3N5YUaSaUyybQRzuPp7We31NOZVF4FkEPIhovF8cLouyE0R/2tN/NfhghR1e+H96xYcVGub2VHw+9FcsZPVI8Nh/X6uHF3/VorEMzzDTLctY/DimXmqo5EghuclJ7sNtLjibBZWUZP++ib9C2Njis6QScJV84cGonvY1bNIesw3qGP6iOcLrg7LI/lj36UH4icTfYB8pE1apj1IZYpk2ydt6Us2LjjQNJ4a4v2kfPvbZi72qlHo/2RtNFaRU9VanRKUkVW0dfpqSp8hdU05cNyOq3oDD3LYWzYbgXlk2KxWOiEGekNcx/BqmSfCnLKS3Vy9jOt1FOsgaIXuGmerx/gSMgdgUbf44LrktSu0UsF7lyMlMOmTYwruGsq4aRTjmX0RXCHTQ/xqIS8PD40M8YveHw4bz3C44fzxgM8fqSAvlq+gfN7tXwftp496LWeC1Ft0Syxnh1SJFgSlMiXTuZ1hEd3osyS6/bGCVDjJLRTWNC4CDWnUNt4BksHV2exbOGqqsbTqAMmUH8Kq3h+9eAEmqqvyWItr1/Hj+r1/JPFTaewgZfbZFsH/+uiCQRPIXRC8i09yj9ulvxL8NLj9AS/iQTb4LIkWHsGFYMsQd8EdmSx6yiWhXIHvdM+6HY+YBL6JAxXFntPcB8G1upCDDGnL/O7hpJtGoYWwyffi50LHocXkvAfOIOEsL9rAneHVp/BwcHqe0qf44er0bWuf9Bd/d7+Sdw7iQ9P4BPV92fxaSadwoMl2LV6Cg8RutdM4RHCIbTwyxOEszjY01S1MYuv3uBuqn4qi2OHsKLWXfokFjeV1rqzON5U63bfkcUzk5jYdfTCi5M4c5p3IYvvncXy46IQS+pKuF5Dm4aUhiMbzrHUM2ryydddR01Xs5rkwstO4oc5vfwx66XRVnwWf2opmVX5cyhnj1/48HMB27XxGSwwFuHPY087ZINieYtsH5O5+Xmdt425/cUhuE/w86/ajmJFj/NSY72sZAa/ePBRlDY9vwh/N4m/P3rhx7yzhFVcjVdY3ErrKePleNUay9O+ZxVKz6PErd2i4ZUtGl6ttC4qMjzJNCXyFcWWp+Q+nvXx83rnniz6BsHYv9hXDfF4VSP/hLL4N0bCf3SveRmbCiaf9ZzE/5zE77JEuxwmNVQq2rIIbq8hzebFcFpEXr6J69gZKh+coAU9Z4hhyMxWu5qyVDVJi7K0bIIub3ELgCboipbS3EuZkBXKWENX2oxdWaq3cNOi+TUHObq82dBp8RTbG+Bfv8dhQNbpjS1ef6nfO0VNjETrjn6vc+2XscBflls6euFhv1tuN0nXTtENLpyldXx0qUxN0YYSHEZ5Db2D7+s+xmJQO/FMrb9sijaJaLzWVbgWX5OlW1gDWw3vJHWL9fX1nsUeAcDDqJFx4zPUbyyigQcfQanrmKWyRr+bpS3L0m2T9E7efEeWRmYMMCbX06b9uFGYcJyx9tZ6me1Kmy1qmW2E2VY68h2WA+zrTdHeErzEwUmO87vzjqmhhHWDacdqR/lriGk4qFH5BdwGj4YKe2T9t95yOfE64HcIs+edR0CjdcvP4wY3nUNr/cpZCP0Vfu04VoBHErNWzLbgXTOR6rjlZz5pixw/WwSy3NHTOElmlu62KOirVlw/yv+4NbMp6TE+tZyf2wSME/TuPPA12agqY9XYqHqbvFmoamODu/3aGbqHSd87Re9zCS5+tnqKPkCYog8XbNtdsE2zHIM+chgVawQCFmD8/tLVMvhYCaPpE3YwPIqVuTPy1iboU7njHs+Docz4S2cLfE/uZLq/RWtyTdGnSywpPM7VvIxpm7JV3hwZfXyszzlv3RR9jsATnoKJJ6D5fS2eoxdeyF8SKb9geci9fvdM2N0I9TqW5WBw5BwazkPxy3ms0dBWew7LLUQs4anX0aDR/ZoE6SM38+xvsdix2teqSqSWcVBR62Qyr41s6nciMn2Dfxfz8xhc9G16hv/J2wRN0nMk/0PCMt74Cl6l5zlw/obO0nfLvPQifZ9ehv//AVBLAwQUAAAACAAAACEAXeaDzpAHAABZDwAAGQAAAHByYXZlZ2FnZW4vSWRlbnRpdHkuY2xhc3OdVvl/G9UR/z7LycryJsQbx0nThC5JAFmWLULbAFVIIzummMiS64s6bpuupWd5E2lX7K6cOL0PKKU39AB6n+kRimmJbHBL6AUtPf6itp/OrFay7CgxH/SD3r59M983x3dm543/vfwKgHvw7wjaEFLQrmIbtgvsOmcsGomiYRUS2blzMucJbD9uWqZ3QiAU7Z3uQBgdCiIqOqEK7C47xqIsGAVpJUby0vJMb0kgXJKekTc8Q2BPukliNHidZJSdKm7BLoJfNIoV6Qr0pP27K55ZTIw5dlk6nildX1ZTsRvdAu2uZ5BFetp2CgmjbOQWZOKSbZ+XkqQTDJ2YIIlkBD3Yq2CfirexU7tb2MBgS1ZOwdsFbr05XAT7EQrjVoGOhBk4yTfoKm7DIQJypJEXOBZNrwdvwnNMq5DcytDe2UEFRwS6W7kewWGEIuT+nZycqEAm2jKareO25dXTDB1T0Ye4wLay4bhSYH90drC3NWAYAwLiaBh3UdLmbafEkTmMu1W8E+8S6CxIL5AmCtzRIhi917+K4BjuUXCvivvwng3sqwnQTfKRilEkeuxpRqxxM9l7RsFxAa0pKuNyvuIaRQVE2L2b4QYrZjEvnQju54SmyN3JBannihXXk86drl7Prm5aOgsNqTiFYTLCKJelRTnuf1NuBdckGeJ9DPHgJs26+TfUDOMhioa+YLi6RxbWoq2HkRYw4/pcxaPXpqs7sigNV+r2vL4eAp3puEHv6IA+TuZLx39ZMixzXrqeq18wvQX/VR3HWyDpC47tSd30Btj8jIosxqikPbueke5oy0QmMc40ndiUqXqQphVMCRzwD0w7MbjkyZTjGEsjVrnikZA0ShFM4mHG+ADxkXk4zfw6o2IWH6QqK9pcZfsCcMJoUk3WZD+s4iw+Qvmig1SxSMyINnF51CgHcnMqciCwTreZs/e2KuCbpjvIYxjzAm1mXsGCwMHrXMxWvCYfC0y983QbU69BOMqgoY/VclgnZJxSYXoeZXRuqSm/7EBJhQWbwuR6tkNl27celebbWpk/zSY8osIBFVWnZzfMpBBHqR9xV6ioWMQFLr6LJhHFb/1n+GBJxSUu9hAVewQfw8cVfELFJ/EpgZ3rgZ6aGjklEHEMK2+Xahst2txV+F2S9TMM+lkVn8Oj1F1d6ZhG0bxEDt1+w1ysp5Jt7cHnVTyOL1AoOFikOd1Cc3Zwy264lUAYX6QPRZAFMnTRzMmBnG15hmlJh54qlt8Ov6ziK9zKOoMz97Rc4g/I11R8HU9SIVHkRi9dNPN+UB8K4xsCYMVvcR/99lthYaMEn8GzCr6j4rv43sZeukR0KlE66W5pLQp0bcgGBzOMHwjsGMueOptJjQ5PjKWGhjvxI/xYwU9U/BQ/o8MNCgIqgWWdU3LeqBS9TWYHdXHzjtconssChya5nXFYqUk5FcvlDsydyTJK0qWsSJ2Z8ksVv+JupNoXrEz9JIwr1HPqXbHRzhkhjN9Qj9fnZNG2CtQS7U2YYSwTNevTyoC1DvlbgeKAPmQ7Dtmou2WZG2iwYsoxB/QUWUspzjeus6SkrmtSWyXj/Dt029Gl5crSXFHGdSqGximb009KJZ3rl4qavqxtfplcn1aK/JBt0eBjedM8KVGdNFIkcMtQNjOZGskMj58dyk5lJqmIx1KT9L3Z/kB2fDTF+yE7T0rx1rNDb7rFBMd3Eulz5ynRkwZZr+AVMnB2kIp6+GJOlj2TLFLwRxqtGs042zhR8GeBIy3r6bS/NEn+lYpq3eURi4LiVMqezDdkyN8Js2AZXoUb3ekt+8LxN1M+J7h7rE8p6z3lBuFIR9/aJTeAi5jukF0qFyU3LIU47/qO7rSJnk6D2DQSRzcgBLNNEndRLbTR/B7GPvwOL0LgKu3aIGlfbdo/T/uVpv0T1IhWm/YHaf9S0z4Bjed6etZ4OPdXGrxp7aRTmkFJ8mXa6bRrp7U7tgIR67sKJRa/ih2x/qvoegHwLbsNayTF0k+TJktXYlXsWcP+mRUcSMe0g31VvGM0/jq61xCeia3hMB3cLlZwx3J8Fb0Zrb9fS1RxtIp3P4uja0jOrOF+EnmvdrKKQcJ6QBuhh7rQoHaa/qoYXcH7r/mI/X2MRRcL/J7+u9D2X/Qq2K/gD//BSYV67jVw723Hq/gT/kITTJiH4cDqQ/SeY9wTGJbuW8PkDDk8XcVM37LvJeu3E/yrpEmfMIR8zRO0sr93B5qjcfL0Q3EtofVXYTwc12SM1zUU6NTMxPu1c1UU6ay8GfU1Pyuv0//j+FuAPk53hWi9j0C8Z6DGNFnFxcvoWMVHq/h03yo+M+q7/yIUjiOv2sE4LV1VPLYhIgradg0rNIJf8zMWCuJQu/Xv9E9DQJDxI7TSh4pyTDivQWm/jPbQlQbSNrR1nuTzNxoaPYTBbyKksUN7ooovXUHt9w88GcjEApndNV921Iz8KmF3PNeM3XWS40mTR6C3l2zl3HQydp/2VBXfXA5oR9+HQOiAHyZg1yqe1r6vPfUSfsgeHlsOzPgn/hVIPkh3sBnHm0n2c2LTKn7BxPo1843CyJR7jp+15ynkfPJCg3IB6v8BUEsDBBQAAAAIAAAAIQCIGC4GzAAAAB0BAAAkAAAAcHJhdmVnYWdlbi9JZGVudGl0eUNoZWNrJENoZWNrLmNsYXNzdU+7bsJAEJzl4TOOkzihIBUVRahcUiMrEjShoz+blbFjnZHvjODXKPiAfFSUxUWoUuzs7oxGs/v9c7kCWOBVoUeYHhp95FznbOL1jo0r3DnZc/Y161BhQIhKfdRxpU0eb9KSM6fgESZ3dtm6OqlqyzqtmNBvWiP4Pt8Sgo9TxgdX1MYqPBDGd9efQhhmNzfB/2TrVrWVhGfC23+3EcK1MdwklbaWrfg72gMkVmooD/bkcAVftpFsA+mBMKEwouGxwydE0gPRSOYXz/8FUEsDBBQAAAAIAAAAIQCBaC+/vgUAAFEKAAAeAAAAcHJhdmVnYWdlbi9JZGVudGl0eUNoZWNrLmNsYXNzjVbrVxNHFP8NJNmwDIi8FFSIihpCMX1obUGtEtCGhmBJpKW1tUsyhpVlk+5uUPt+v6t92Ld9P/jUc4rHE7E9p/aTH/r3+KU9tvTOJqAgYDmHmZ2Ze+/87u8+Jn/+++vvAHbhRxVlKFfg4fDCx1BzXJvUwoZmZsKDo8dFymHw7dZN3dnLUB5sH1bhR4UClaMSfIF44pTtiAkGv6mZ2aQ+IVyF/kpUY5WCGo7VqGXY4CrkHd0Ip7JmKm9ZwnTCEc0wtFGDVDwp+mSoD7bHFiPpVlDP0JKztEmR0TLCDEfTpKw7pyJjIjXe5o4qGrFGwVqOJjQzrF1OmtyyRE5o5N/mYGxlm93tw5Wow3qODZIib8rI2kJBK0PddYzJMSt7QvqgogUbOTZhM0OVlk4n8rmcJWxbpAlOMLaEBtlXsIWh9gYYQ+JY3taMCrRhG0cQ7USsOKk7kWyaWGJRlQ46OG5DJ4OaEc4A3UCKi5lLOJZuZrolK2GO23EHMSzNMDQGozfLyfi24C6OHdLRVTnadBKOlhpPWlqKXL6bYc1ipZ68bqSFpWInyv24l6E1OSYCeonGQEoyGEhpppl1Albe7ApIyW6O3dhDQdByOWESM53BJdDElrmrW5q4T5rYt0izlCkra/ZwRCRvfidbPPSjj1jMaTJIAd0MVOAg7lcQ5ejHA8vlrEzxw6aksjK+Pz6Y6IsMxnsT5H5sRXFCcBADHHEMuggGdMPQbQpLsL+9X6J7UPo1xLCeNpZ1w48klVdgwpaRHeZ4CA/T2shmGBqWYtJN4Ec4HpVxLacwKHhsQfr2nUyJnKNnTWnwKMcTEh63BXmQthO6mRJeFP+8flC8+AlNd8h04FjWCvhxjBwI2DK2jRjj0HGcnEsLO2Xpo5SU7cvk/c1IS7ewqypMZBXkOJ6EtaDRkL7QCILXNoTIFZkblqw6HHkJu4LiWgQus/kEx0mcIjhUJREtbxOcNQtq5DoeKd6h4hk8q+A5jufxwsIO50JkUCY1Iy8Gyeet/yv3KFovMZRJdp7BKxyv4jUyQu3HoKKSlRiJLKFUQZ32DY438RZFLJunPGsoCunZ8KFiYRIPE2T8HUK5sN7kVadxRsF7HO/L1KhbQpMwuAVuUMw/RFjBWbJzQwvaTwPdyof6kkMjRweisViU0pv1U1uLZE3b0UxnWBLBUD3Ud2hwKHl0vgY8xTblkSXFsCkYW7HrU3qSTbfPDGi5ZPEhqEjoGVNz8hZ9997CwO5bNfC97hXqfJLbCr6lp+Q651HTEZaVzzkiPS8kC1vY1FknRoVFbvCoaQorYsg2QUuva5p6aiO9oKD/ZnyEj8Hwibsap/WnN6w1KDTSG0s7n9HOapqZLKfQRbBpN+n9+BxfkJA8vkqCPppPz0DZF7qEKoY/UBfvnEFD5xVs67yEdQxTaOny0LJhbsm7vE2eJm8BgSbP5Slsj3dewNbOAkIz2D6F1jh93un5DTtHLmJX7T0FdNHG3gL20/Hcbi/tnscBurZVFBAr4FBtgrZcocPT8NBzXotWKpQt6MB2mj3owh56jeQcozXDOcK9A8osidEvi2qPQr2HKWiZJV1PaUORkjT4/0JZj4K2OH2vw5cuVV9Bla93iYkzZFkycVgy0dpDXIwwTJOj3std3o0zeLwe2tlz8E2ByFF65vxIEehWOpUOkCNdTd4ZZOYdqcf4DCamZi/QJT5wVJEDcq7FkZIDa+H9Bz6P5wCB61Vw5Jr8FXPkb7Tjazr1kV4bvqGQUaMsRZQ03EzgRfpa6Fb7ZzewqmyIJalRlLtSPaFYRwGTV1App9jU7NWO0E+oChXw1AyensKGkiNyg2DXvkhDRzFaNWpNoICXf5F90sVKtF5DGTFYXT2iUI/xy/egdN9Wuk/mWfN5vD7HzdtkK1TkooB3p0sY6ddBSUdmtMSodhBVzTR8UJQpw3c0ekiqDt+7OvKrET/4/P8BUEsDBBQAAAAIAAAAIQDdAUg/nggAAFUSAAAcAAAAcHJhdmVnYWdlbi9Kb3VybmFsU2Nhbi5jbGFzc6VYCXwUVxn/v2Q3k10GsiwhEKDtiBQ32ZClrUqbIBpiIptuDtkABbFx2H3ZHTKZWWZmA/Gq99l64lGLVbyqVZRiuySgpV5Fa73v+77vWysUvzc7m2ySTaQ0P3477837vu993/87hwcePnUvgE0MQVShWoJPhh81DKH96pga01UjE+vft5+nHIaazZqhOVsYqiNNO/0XvL8AcS6SIMtYjCUMDTlLHeMZNcONWI+ZtwxVT6ZUg2HRsGbZzqCZHNFyDKwniBCWSgjLWIZ6hms1M+axxmyeGeWGYzumxWPil6TFUtm8MaKr49yKJcdth4960hlqM9zpypmprKtZjx/Fv6ogabZSRiNWMdRxQWDv0pxst6Zzm2EwkrjUK9ubEi46eUfTY33qmJZR9+k8yZ32INbgMgmXy7gCCsOSaRATppFhkMZUPc/7hxmWRXo8KVPH7YuwFo+VsE7GlVhPUFa+hKxU02mG5ZHEbB+1N+0RMiIymtBMt6W4pmvi3vWVaOe+Euq3yNggHBLQSaWdQl0JMYYV08RJxyKhW/OanuZWEK2orsXVDEtt8qytOFmuFMFWxNnjZTwBT6TgUXM5bpDaG8pVKYqaocoM6e1CxLVCxHUMa2ZCNpOwFu0MPsUxlVo8idRtUQ5mtVRWyZJ/FcNU9hddJ+Q9WcZT0EFx45hFGQz1kbmS20X8dMp4KroIct0ksv5HETMVrN4p4WkUCdMHXYdSPOdopiEhXvJ/MTw0Y4Skd1mWadXieoa1NiVVEWyDH3JKiJsGV/aNi0ebi36vgK5vFugV/D8Ty1IGpUWObpeRxCBlEGVZpzAuWbSUoZ1AewRwlDOTu3ZSxAzZ47bnmFbXgiBuwG4Je2Q8A3sZGsuKSadpOKpmcMvLX5+u2ZQLw5FL1mHeOHRTznYsro6KE3pQat6IIQnPkqGK6rhiHjoGf0o3bR5ECmkJXMYwMjPILZ7hh2IDquNwi6qi/0DedPisBJ03Kwg2jUpzZG862rS3NVVCRLhpRIYOun+JcFPpIJ52S2JchIIpQiEnsii+UBZZDFV7W4X+jow8xkQVMUdzhPmCqTvXNkqfQxiX8GwZzxHFaOk0XTEAyYdLLH4gr1m8zzT68roepph7nozn4yYChuqFPk59ITLvBeVXD+eNlEicWLe3cD32QhkvwosJg1E1N0vUXIb5nR8Gw0tlvAwvp7BzuAg7JVLx9gGLp7WU6nD3+lfKeBVeTbVvWNNJY4brIgszLaRCFW4R0LyG4YrIwpaHUY3XyXg93kCWZ0TDmIcjmSeMNbfKHsabJLxZxlvwVobVc7ToNHWdXGZa5DTZMb0tyRBVYEHRFUyaEuaC9DYZt+GIG2bua4aNkYV4KrQt0fNul/EOvJPEaHbXaM4ZdwN/j4R3lQosVYl4/1SBrcV7GJpE+RRlhAKZGoUt+gS5iivmMFVWzVbKMuwo3icmoztm9d2yUv6BGaV8MGuZB0XHDuL9+KCMD+EYw2Jq3AIZi9s2p9xcWS5qioOkBfARHJdwl4wT+OiMYazYVMg6M09QLU+UbBsgPRwvWGpxDznRK39tilcUp62hFnmSRjDqEJM4JeG0jI8Jw5ZVkEWA5sRON4K4F2ck3CfjE/hkhZLWqzqprAhyf8Yy8zmBU7xiU12DT4vx6DMM6/5P0XOHIkqfge1d3fEbGMJzyQlTqna2oxqOO6tQK090dSQHh7oG+ju3JYcG+4eS18cHyNp4tZgJqat6Jx3dg13bhzqGujviiR3bu8QpecTXaaZJSEA0VW+m3PIomn5PUw9pmHTU1EivmhsU3qVJeyoKKZsCSS1jqE7e4o+0l13cSLp5Np5bCLOVujq6L62umzUUr9vIEJ1bbz3PVnJNaKtpkoaWmuvlTtZM23U1+E4Q38X3JHxfxg/wQxpVprk0Y8wc4bGEeztxqMOqyGlK1kWj5bsHywPDYypesE010kLThGmO5HMVWvh8jIPjOX5ph8UrF+Ztmnvaqep6UqOiHkJznR8/ES31pzJ+hp9TTo2WkuWacks7s6qVpI7IjRSv0FhLfgjhlxfbi6dZ1pMOvxE5/FsZvxOFkuZ7c4S4OpwQ/iDGgvn9voe8+icxDf9ZxjfwzZD497fZQ7NXi+tq8Y8g/ik+Jf81o+kPWlzEYwj/EaWhXFXvhMJJjhtUnjp1lcqjLeEcw5UXFQcSHma4fGFSqiNFYlzlfusCPqzC/ThLzf2zojRgB+0/hwem9p+n/YNl+y9gq/jGpbWf3tFXMv1+kXYrqd8yesrNJ8Ga6yHdg8Bd7gDN8CV8uUjFaok+QO9ONN+NQODwEQSblaBKpNEC6oJ8k08RB4dvw5IGn8LrsZxI/Mqx6ARWtNU01pwVm8aaBt8EVk/iMVXY1VijuOvHVeE+rCkguklqkJTDtyMaPY3W3SexMXxVAdcoBWwKt9GiQQpysd5M6wK2TGBrg3SsrWaKuIfeN9YUkCgeNiv16Bf6KccIqVa04RZ0e89taMfN7r743EY2foVsW4ea0Dms9rFzkCWsPYc+3wUCzichKCHk84FJ1A2D4pOcMBOoXEZPv4tKAU8P75jArkT0LJay3uj9hMwknsnQcrykIR3vIyXDWfoh+v0FGOEDJWvs3mjL7gkc3HUKzwU1thdU4RReIlavEKubp969FpjAGydxq8Btbd+GSbyd4VYsPo2ju8PvPon3ntnQ5pu+vtF3XCgTLu7uQKCvZUMBd7acIc3F4H2ELFpDQsXzKJ3fSc8iGh2QzmOVhBsJiofAzsOUkHJhEeAIYKoIFTp3YblAsVVd3AuQxCs/vuqGKSOgv+aG4NfpSvoe9QLvalJBBPL6E/hwCaO7y7Ap0DpaxKeACTckQ0GRwR7/cuIWgRto9hXw8Ql86njxP07wLfptpou/TRf8CD/GL9zVr/Br/N5790f8xV39FX/Hv/EQ0QdJ1H9xHhfQ+D9QSwMEFAAAAAgAAAAhAABRRt4KDQAAQRsAAB0AAABwcmF2ZWdhZ2VuL0xvZ2dlZENodW5rcy5jbGFzc61YeVhc1RX/HZjhzTweJBIgvpg0o0YdCDCmMduQxgAhyeAAKYNYkmj6MvOAMcMMefPI1qardrG1q11S27p+Uj/tEhuHIFXsZu2+7/u+qG2/7k2j9Jw3MzA0EIvxj5m7nXPPvef8znLfF5556BEA62iniiIUK3BpcKOEsPB644ARSBjJ/kDn3uvNqE0o2RhPxu1NhGJ/TY8CD2GxQzRsxxOBcDy5z4xtN9IDEdNWoaDYi1JoCso0lGMB0w5ZxgGz3+g3k4Fwqr/fjLUMDCf3pQnupDFocrsgPL0db9Ko4jxUKFikoRJVhCtSVn/AGDKiA2YgOmwZdsoK9FnMejBl7Qu0ZGe25ie2GlEeHiYoe4fjiZhpETb7a8LPZY8VzdkdGr1YjPMV6BqW4ALCooIbtZu2ETNsg+UZsZhlpvk+FeFpHUZsK57s5ystwwsULNfgw4WEjedyHEJZNJVMsmmymxO6/GdKPMcrK7g4b+aCXXOrKi5CsQeXEjw5VQRkyq+hBrWMF2NoyEzGCPWznmuOTR0t12moFxWXRhPDadu0Ovh4snVAw+VYxfLsVP7Slf6a2fW8WsMVomSvAy9WgKlgLeGSWfRhmbZ1ONAl/51JszsuwtZgvbjCBoLLH6rpkR0bNWzEi/hUDv2OVCIeZYC91D+birumSc7VBiL6Sg2b0cS+4qCZsGq+WG4sRQu2KGjVsFX8u35e3Cw4bRuWrWA7YUs8FcjbO232D5pJO83EZkD+2RsC8cGhRGBvKrVvn2kOmVagmbtXOV12/NztVGxDmyj4KsJd/vBz37IlleyL9zfOUxsFoYadiBksFhmIMHdsOGHGWg+Z0WFmiJjWgXjUbBT7b0O7hg7RnSpxMG4k4kdML3bgxQq6NETQTTi/ICTwwWwjnnQuzdHAw3JsuRfH1nBh3EzbbJseXKPgJRp6sZNQPnOZeePsA3IBQnUe7s5yKDfPO+zGtQqu07AHL+XQcyYJR6YBI91hHrKdAL5TOPZqiILR5Eo60zNdKRv2OQL0EYp2NasczovlL67hejAiFMs0Ynw3ws3+Xc3h5wMUjeeOA8lMgxybp+/ReihqDtnxVLIUKdHyEAfOGYlGgTUj32VjiAobwwoOaDiIQ4QlM9JXsr/btAYj2UOxfRJmst8e6GRNVc0W69oEPUc0vEzQ444mUmlT3PGIglfMOGr3gJU6aOxNcPg5ildpeDVew4flhBIZHhqSpGKysc4vlDDF4Vz8hvxurMZQ59TFPXgd4cqokUymbJ9YzWcPmL4Ew9KX6nP6OV37onnMpn19VmrQWRNtx820itfiDeKwbyTUznLJOQ7lwZsIW3Oy97KkgdTBpM9OcT/BapSeCMnF+TrfwQFWTvZsCca+L5nyRaVO8B02bQ9uJqxLGNF96SyTU0Bw17ALN/Exzn0HrbjN7lbnSw9HB3w8oeCt7BcFVuwy+4bTRsKDt7PWxKT1zDvoyyHN5/cyAN6p4RbJQ55EKmpkVflu9oYanwfvJWxo8DF8fOkhM9qQ27hBLmVPY0PuF7fTPrbegXhqOO07YCSGzQYVb8H7RJm3zoGYHgHrBzR8ELexe6Y50jheG5Ki6g4Nd+IuyQWHbambqM3NJRxc/JPlEQ0fkmWFDWqx4ZxFELgmu5/VN18PC5uxfsaDio/gowo+puG4JOAF00duSRhS7ZT3m/YONg3vIdnag48TtAb27XxpJDs8qCGDUT5bX8rJ6ZyOn6U2cHZv9GCMw26ktSvUFA7tbO2SvcY1fAIPs+ey4C1mNGFYZmxr3Ez8HwWHZfYlOLYFHHLOrxN4VMEnNXwKn55R7cygY09Mm3ZTNMp+GGdwS2GwUxLDBD6r4TF8ji3ERyFc6j8zis4aWD9PaC4wRzQ1OJhKiu+mTctJLw7kAj2sfm7NWCQ3bVorronbA1NV2OP4ooYv4ctcmcTMPK8puWJX8yyCPfgqWyCRt+vX8Q0F39TwLXyboM+WwLbGE4Izd19WDetnud/Z9Z0jkjT3AUkh39PwfUlT3oMGw6+d4SdLPxQt/kgcIjSrun5C2PTc0DsNwR/jZxp+jl+wqthW2dVQzPEtJ0j/SsOv8RsOCLxakFsScZZECMysugrkRB0KXogXpCRG1n34nYbf4w8cQlJcDHdx8CXc5m+b1zbPQ1Z8dnlytO1GMsZRuxRP4ikFf9TwJ9HUynnwZjUXNtJ2UyzmCLcGzVg2BAE+FX/F3xT8XcM/8M98oeNYud2wB9gMgwbnWre/ra2mTU7xbw2n8B/2NMtR3BWy8OxXyZq1NRv++DZPS9p/htAwP06FQyvq5sFzuBSTVKRRMbk4WLAenMnmbJR2+WucIopKNFLII1Gds6Jclp20Rw55RG58xEsalSlUrtECWki40FFRkhEQHTAsDkDsX6xpw+LnszPmrdVQpHPP+vVrNuzhyLwkfAZHjpLhuJ8qOOvQIsJyqdnmpKzp4UxCVRpV02KGbkdTe+ue1o4tHB8Kik/L7DcPBXYYnGetZKNKOi1R6AKNltKyGZ8GZtBx5Bk0bNYm11yrCwOJiI6Y+4fNpNTbZ4hpzzKxmOXkU+hCjS6SCLJ4DjpWb188GRPqFfLiuU16l2p0meTTYn6VMhKphmFItWKCUKgmJNqp06ieGvjpKgppsrNvvxYxyeUarRJ7uK/u3rpnvdCuFk1ewRZiTYZCZ9Ml53Jaq9E6Ws+yuZr7n5yfTxE7PRQkLN3d0Fq/O7ayvlP+dzfsurx+g1HfV3/ty1avPSpK3qjRi2gT65HzxVBcXO4s6W4WQ3FaDnd2bGuNdO8RuzLIQ4xW9lV+4SXtHqlPiqWaYFy1d+aIIjyDyvxMc293a4S3cQatHd1dIRm6m5u6W7YLoY8jeyTenzTsYYuPd/HM7zobzzzsJj6UqyUVY2KvxRiIW2aIkTLhD89ddTeG53przVjJh/7nIYjO+83IamVnje5rN4a6pRxWaAdh87meQ6EuNvm8zsKGm3oMyFN0I4ev7Kc8LZRMSn7jIkuClJKrKRR6CWHtc6tNOLUWVCe4nPN9kVOaLpFowr0ldCVtBlET94uomcctBeMtPG7FXfkx7ubx1oLxvTzeVkC/HRXygZHHIWfcxjRcHju0H3LaEv65+Z/oKu4tRbEUw1hYOwqqHYfSOwrvg1CPOxnKQ2Fq512YsmiMucq5cn41Bd0ULDmJhXUnUJ3B0nFcxEwrKi7J4DKeWslNBg0ZvHAca3qLR7Eug2AGm4KKroyhmTCObb31uqK7RhEKenRPBuGVJ9A5hqsJQa/uHcMuwjHY0jMIj8IMquMoZRn9wVK9VFd1T30GAyPwBjVdC5bopSegjoE9RMY57tXSc7j3B8tq9bIM0t5bbkWViDusK49BldO8nHBcLwu6RyY/PzL5BmdtBDofItvTgqru1dUMXql7J4SpNsc0Ah+fnCeqpyY04dK9QuuZ0Esew4JxvLa34ka9ZBSvn9Ddn4On4qYRLM5r682sJt2d1VVQGcdbevMrb+PJ2hN4BzcV7xIqRXrvyZKO4tgEP12O4vW4CQl04GGu347iq1xBSvtL/A5PcLsBn6ISZ/6f0lIZVTLYjrLRO9isf8SiSVwHVQG/9ncoWKxQp0IvVrBfQUJBi4JtCnYDk1gp36zPRqTAVBjSxHPu0yjlmdNYxTTMW/LsAk6hiDtHJ9kdzk57VCQc9fwbRR0O/UJ456afJl7ojfA8RZCN4Al2Aq60c9BvcuaA2loHP+/nt1PlnVjGo9srcfct70cFd++pxL3cVVwjcBXfLy9HR4NuFPk389NXvv1k/YOe4MkF3K7L2/G+DD4slnsga7mTOFFxMoOHgi7d5crgEd1FGXzmUTzODvOFiq+cxNceRU/QrbvH8B2O/7G1JVUlt+KJ2gy+ewy/0t1VJWP4QRED+scZ/HSdUq3UZfDL+pP4bdZnnuDHrFqtCshvzPK8QvdWq5X4s6ka3pP4SzXf8V/unI+cZmcp08tyzrJMeo6zTAbLa/XyMSJChtgtfqprgnptjLxZ1JfJRPXUhBYs18v0ckF92URW2jp1ZPKI7hU27xipWTZVJqqnJrSguHGpsKkTN5RMjkxWH2dr3I4v40cOiv+Ap7i1uHJcxOhdQhfSiin0vgblzyCkYEJBDz2DVS4FT7qeRr2CpxlUp3BxHiIM3VIHn9sEIll6h9ihnEbJKah5FnUOlinyfwm5uxBRUr7mEPVp9kwJr++q7WUQrXzkRuNB3C79e1Tu3TOO/b0rH6DSUTqv/QGqrMvQ+R31GXrBMfRxczGb3FXlcnP3kvNciJ0k/x1oq+OZWIZWLvQc4q5Luq9a665yqKpcsdtQMoLlAmBn8ypXlfsBCozSC8doTRGu4Rh5g4u1e9/I5LHjU+BdipKnUSsOQ8tPo5xOYw2dwgV8L/ZHjvndU9mh2nEQQF1EG05S48epMpsXiK7m/wqmXobzqIfd93G6hnpd3v8CUEsDBBQAAAAIAAAAIQCyukPJTA8AALcjAAAgAAAAcHJhdmVnYWdlbi9Mb25nVGVybVN0b3JhZ2UuY2xhc3OtWgl8E9eZ/3+27JHlwRgZA6JJ7BJCJB8ISIDEBhbbmCCQbYIN1JCGjKWxLCzNKDMjsBt6pE3a9Eya0jSQs2kTkjbZdWgi7NAF2t3N7na7R9u9u/d9dXe7VzdZUvd7mpFt2TI+sv79pJl58973vvv7f0/+zk/fuARgK73iQRGKJbhklKCUUHlcOaEEE4oWC3b1HVcjFqF0W1yLWzsIxf7AoTK4USbBI6McMmF1ylBOqDElpmrBsK7FelQj2W3pBg8QJCWqpCzVILSG43rQmRo01VhS1SyTp6lB054cjAyktcGEMqwawTZxq0a77WkOtWYPKrBUQqWMZfASdr5bgoSlMdXKvpoYafYHFsxojj+hmOUyqrGCNZadZBJuXzQ5CasIy7LGSFvxRLDHUNVu1fJgJYq9bLn3yLgO1/NWSiSipthKrf7wpOm6LSOuxZrDk+t5bXNgynN/WotYcV0LtsbbdM1MJ1WDVVyDWgnvlbEGNzLzs/KuGieYX/uhmx/iEbU1HU9EVYNp9cdjbPp+3WhXIgOENf45dg0ccuMmwpLunq4DLXe0H2sLt4Q6PLgZfgkBGXWoz/PK7mHTUpMsOFtP1U4Q1hUQPDBzSEIjYeX0YYdtDxpQ7MYGgieSUOLJTiWpbheDm2TcgluFmlMpVYsSGue1m0O2WZDYImMrbiO4Ld1+SVjuL8BgOZrAXG6TsR0cbEvybMfBp0R5++qp29sB2hw4IpbulNGCVtZ83GxPpqzhbLgecWMXoaih1oPduEPCHhkh7M3Xp8OT67ge1ziupm7QNqAY3eq9aVWLqM1TxkMc1EpfQi2kZxEHYRkd6GSRE3pEEfYmeGfO9IKwX8adOMC8xoSMNf6CLtqdTqUSccdBe2QcxCFCmYhex9s2+q+5LDBTZxLeR9i0EAe39/LgMI7IOCoMuoo5cMI1lEwlVLE+K60b72fZQ50d7R1dB3qF6o/JuEcYtZSVqSRML+fc/RIihK1z5QdN11NBZ5f2IctQcnz0QZXRLyy+LG46Ezr1rlSHHlUlcOBtnou0s2i3EuGb4TZDVfjqwXEMSkjISELLBYzjhVk9hHUlKlK6K8E3hIY8f0koppmXZvIWNQviKRn3gte748KJeEfCijyzh5xxDggLaQknZJwUYnpnTmFvH1DMTnXIEnOHZXwA9zFnGg9MDzLH7uWI4YMyPoQPE6om7WfrIK5yyt7qDxwNL0x1Ia1fZ9nux0clfEzGA8I5Ni2cBEvDHInUI2h9XMYn8BCLMcllWBnW01bPcIpL1eZ5lKoZyzg4P4VPS/iMjM/icxw3C6bAVbNtz8HOfe27jjn5mnDLIhiR8AihfREFZq3t/5wS06k9aiIlcvfDeFSgly8QdvjDiy5aXIiEd3xRxmP4EuffiAiInH0I3/YvxivmXDNFnKnlOqJrkbRh8PRgd2RAjaYTarR9SI2keZnDfHNggQyx0s8Qbp1zUVwks/ylEp5gdDTXyqQeGTSDIa1DTfKaDtVi/GcpgpJajsfxlIyn8Qzhhhzumg7Jcul87yJgWGFaHJVn8WXhHM8Rjvv/v6gWNlTOPllHehxflfE8XuAAth3JodCSg8Rxf2hOdpKOCm1m8hQ6f+uzDtx4UejgJcKj7yZACgDMdw3rA4dESf26jJdFsqucnuxEwvp5Gb8gstXSA13hcKjzjlzmkfAqJ/EsT8xGqKt9SCDhbP39BiGg6bWpRDoW12pThn4iHlXNWmtArU1wl9LIFkjWOjwyNhrB60I/mWn4KgfvGKCOcrk/ZmahZzCSSPPVWM8kNStuDQv9viHjIr4pEI+qxayBrv5ZSO314BIuS7gi41v4NqFickqHYnHV9lh6SLPahxTRebn8ewMhD34ZvyLhTRm/il8jbFmoyvcoWjTBidvDbhjNPYQLwtjFkeai+h38hoTvyvhN/NY8MM0sPQ/LK1gkxPyL5WRv6GhrKFA4PNt0kdcsgVt3p620YQfG78j4Hr5PKFFOKnFW+Tb/fFcXRJW/m2vabJysWWpMVKgf4Pdl/AH+UMAezTqkJNJqFp+H3PhjdgLhl0nFGFSNWnZX0TT8ieg7/nRau5HD+7O2G278OYdJLTcq7Ou6XqsqRoLd8y/xVxL+Wsbf4G85YKZ07CHHg1n8lGKYzNNq/9HWqfrbb+hcYi1GRs3CD/9exj8IJyw/aTB8s5UurP9PMv4Z/8L4NqqykphO36JNOG/rSfhXwnW58G8dttQWw1C47KbSnEPYk5Ie/Aj/LgL7xyygEOyQ4PU/ZfwX/pvtZOflw3FrgPMb95Js/QMFwiIUnkgxk6Tnz6bY8icy/hdv2fjORnrbZm8j5yP5/82jjk/Xr9jYg7fxjoyfYtxuoMLZbJV1xb0SEaFloVQ7dWu3ntaiE8m3ZNz5c1MJAR6SyC1RmUweKif4pnif0LoS11RjdzwhkLcrETfZBv3+RR+aXFunZtZyQceA5bSEKiRaKlMlLctrdPLmiaOMuBZt0Yan9yldWXGVRLOHqmi5RNUyrZjWp+SmsLLj5n5DNVkSse8qmXzisK0kktBNVaL35OpYlvWeAUM/KcztodV0vUw3UA3DUW7/RUPLREyVc+SqqQ40sULUKnov8zBRq3I6NtkP6UaZ1go/LFWHWNWmROvy0lWrridURfPQTeSXKSCEkfvssWzKclM915+ZpINi6LieNljU9WpKjwxsXD/xdsP6fjbvxjK4qVGm9RRkjfaEOtq7DvYwNrKFsOJJNbgrbWS7Z9bnRtok0S0y3Sr81DtzChczARRU3iRqltEW2irRbTLdTk2E6wsGUQ8vP6iJBC91t7d1de7qJtSErzmV+dhG2yXaIeNO+jnCuvlFJ0emf+8clAuVDmoh3HwNXMliT8SYRG2Em2bdg3HTxFQPtdNuie6QaQ+F8txsYgoXJYHIlbQoACvzuuZJx3LTPi5UEUXTdKtWnDmapgBO1MH5lToJdbMePxbw0P3MyEwc5nfTAQIFPKigVeJYeoubDhGK7lrvwW56n0y9dIRjxkwlhB39hVI1t+4zBsXiu2R6P93N+NI+fwnFNE4nbYoQuCBMO+Kme1jDhq5bpwai/eYBcdOXjgyq1qkJzz7FwdgfHxL0+2SKCPpSUrG4XTPdxJRpu5u4mykO1q8Vc+IyHafBLA5LJZSI2pLgvHDbtdU2+3FmCey/5SJadJlSdC9nGb3fCQphyL2BQtElkZl3DtrCLUubSEPCOpwaOloO7GtnOywRB7SWMoFWXG16VBXHtJYSGexQUj32fBfjA/agh959X7GAvnf2Hx1YvPsYNS2IoEQfJGxe1KEPW3MijEwHYndkgZzI0LMAKYk+yl59tFWiB7gZzkeLhpHm9jA6JTZlG6bkqC4bUMzphbOsOx7TFDv57NnW0zQzu+yYL6rd1tPTvKM5wN+8c0JJ9kWVtZp6cu0Gpjz3DwwzNy6AXg9J9BmO/wKRyoloWyTh/NhUydWIDWAoKe57B/SoubSUHvHQ5+lRib4g02n6ImHNJIm4dkIfVIPhLMuiU+7PHdyUJ6c+fXeqFM4iewMbf5prw7o+OHEYM0tc5i3MHmgt6qUDea+5NjDzbZuSSHQz/m6upC9x0fDPT+2svzPc8dBZmT5Jn6rEfTzwFDff9LRMz9CznLz67KgUuTWvF4zoyaSu2Wa2QzbXcFTSs0zlKx700dPsMCGNnTJ7CKwyuHiBcMsikgL7+IwzPoleyhW8uQwn0dfzoqrQVE5z9mRs4BawCEQGdwmryEIn36c5rRbhAlYLtML3leLHDL56xU+e2Ws1VvC1nGeV4CVecYKfRlGMUr4O1F0A1TW+DqmuMYMlr6PqIlb2XoCvyVXf4HO9gdVABjd4145iXVOJr+RN1PhcF9HAU9Z7gxls9JXwVwabx3B7EQ7X+VxjYPRxBlLDOXi8bT7XKNpfx75XeS+ik/y9A8XjzGCpBLeEGgm7JVRIaOIboJMHx5mvQi+LsmO72SWGaBhFQgq6i+cKGX9S9wa6BKPdV3C4oyGD3s5G710Z3H0W1fxKcV71ZRA9wwBgxBsbRTwDvckl+DUFv4+IuyHCFcSEnGM4RWgq9ZVe2iIVb3FXu6ul5xD3lVa7NzWV+coy+Air6+4z2C/uHzyPTz6P0nNo9ZX4yi7i4V7W6ufrx3DaxfQeb/L4PMUXcbbX5xnDk4T6C3h2DF8pRlP5Rbh76xp95VdQcQHnRh5w07nxx86NJ1iEr53HKy8IZi9ipDen8fOs7EZb4Rfw2uUJpXaj7B00SjjMGqKr4idvaxzrxLVGog/Y4zwmISbRKW6ccBU3S7j/bewYZ6comTYN3HcVldOHmLALhBHe5cP0EVvneIZ9UHjOcJ33QgZjO2vKTj8p2KwZxS9+091ZvMVV7Wq89Bz7Qt1rqPJeGMUvVbsebLxU7Yo2VrOOf11iY/z2Ffwgg9/bUlJd8hRunCrhH7F0dRn80Ptnk2JWu6pL7tniOjf+YuMo/mJkQurlcF3FUtc7LCfdz2Lvp7dQlmW7lJ19hD7GEx/Ejx3Gj0JicYBWm/GW2rLTT8P1Kl/OYsUEs383hn8sEhzm+K+/dBE/6mWb/dsY/sOVfTPpzBKKrqLCtSp/U3G45mzaxHFWzNfVWWrsEv9TZIv/dgZXX+lYTkWvsIaFKNWUI1oKOigxIMsX5ONodWheYTGEIKYgWUWuUSoN178JX/0YyYQMebfzUxk/rSRc9zLfr7Hvz8HXwU/e3FNZZ0Njhq5ruFxnE6odozU2d3RThm4+i6V1VcS2GCs7/QQk1zm4il9mdsrhwyZaja3Yjp18tZmuFx54o8Tt4tugsESrx7FE/KcGd9NLJDGLv0reAq0t3kk5z6J2Jvc9fB/FWbkSPCZ0taP+PDVkaMN52pyh5hGOZ9r1LRGj5eLuCuHyFIepor2Ox7CzNFyg8GWmCd67gnY611aHRRlFnRK1X4WXv6dqlz4hcig9xJbYitucDFknMi1fb5jYqEts9Br28aWK7rTdcyQLa0k0yM665bxKrHPzVClD3cJZUOkRVcyZ8YD43xW+Rlmcnio6WJKhwyITXSp5Fl6fq3hTXYaOnnE0LkLkDJp9LtemKjqWIeUM1tc7LHGW+GEVRbM5QVDqZ2fI0MDUhDzpqhUovioM9OmdHCmMWNz02QmeV2R1BniWU2KUtG9QQ5Zr1snn+LuW7fMwfx6jx/kj7p6gJ+nLzt1zfPfVbJ0pwsP0PLFf0Yv0NXoZvp8BUEsDBBQAAAAIAAAAIQDx/xJvqggAAFcUAAAZAAAAcHJhdmVnYWdlbi9NZXRhZGF0YS5jbGFzc61YCVwU1xn/P9jdWdZB11VIUZOg3cQFxDUJ0VTUBlesKysQQYjY1gy7TxgdZrYzsyjpXZs2va/0Stv0tPYu2rhSSZMeqWlTe5/pfd/33fT83sywwLLApr/w+y1vZ973/b/vfffbB/9z4V4AW/DPECpQKcEnw48AQ/ioMqrENUUfincNHuVpmyGwTdVVewdDZayhrwpBVEkIyVgCmWFF1lRG+ZAyxPX4Pm4rGcVWGCQlkzG5ZTFEUtN4Pbap6kOtAmGpjGWCfUlay1k2NzuVER7CckQkrJCxEjUMUdWIe+DxtDEyYuhxi6dzpmqPxfd29OzhWpabpK9mKJluxbKOG2Zmt2mMMFwdmyu0Ye6rEC7DYyTUyViF1QxXLSBvoKM31XPAVjU60WqL2z1igw90JDSV63a3aZAqtsppd30J2SW0ccx4uYwrcCXZN+3AMNSnDHMormSV9DCP32oYxzgn4PiAYXQ430jltVgn4bEyoriK4YqFyRmCQ6SrrdicoSHWsAh61KG0SMh6xCQ0yGhEE9mlLC7yuWq1aeood8JkIELB1SxjI+K0kzWNtBMN9fMp0a/Y9MI94DUiEq9laClhyuTC7A19ElooABy+HPmLPKmTq0wybzxhjGQ1CtFBje/O2eS/EK5DZRBbGFg8AobHydiKVoZqT9/93Mpp5JZDniKLArbOc7o2a0xPJxRNG1TSx6J9hpqZenAOvF3GDjyewSfIGG4uFUKPFDdVnMZkG3HeNhk7kSBZRw1VZ1gZa5hLWYV27JbwBBl7kKTIKSnb9X77iTTP2qqhRxNGhlxf0dXB0JQqm6NVAjGscFSg/Et2FbYl7GO4rNgQO3OqluFmCCnhuW7yVSEQ6xW7XrzfL6MHvZRVSjbL9QxDc1nlwENuDaKPqlZ9xuBWvW7Y9YpuHefmVgf6ZgF9sAhxyrzzIgrOQzKeiCdRQtqGu1ls+kJN2ovDIv5vYagppTc5MYhBGWlRIoPKoGVoOZuLKOIyjoBwA/yEatmUbNeX4B+YJ0JF2Y6LTHYCUpVxFMcocal87HIK+pZSWItBNRzaKYHqcUtZ4dBpdFJAFJ6FHoaMLJ5CXYL0SAyTNSntqCCVPtd0iqbo/K1LYMGWkJMxiuMMS2dvU6QaR8jPsTl8IYzhVglPlfE0PH2+Els4I0OIdOvjpkUqO5UvKRR/poxn4dlkQGshAx7amSzDHSfxXAm3yXgenj+rO0/FkaTqGX6ii07jjyWTQv5JvEDGC/EihiorN2h5dLVit1Q3fgleKuFlMl6OV1CFnq/a7+JHrGgyQ3G1rKu7vfNwWyJ1+EBnT9vudorUGUZsM01lzLFkFV6FOyS8WsZr8FqGK0siJ0xO7WOfUzxC3e37e5I9ve2dlL5rU4vQO5H6ehl34g2ihTrvGQ6WtHOxkxfFLpmaY6gUMu8SMt/MMPboiFo0i+ZKCeKt5NvCtBLE2yn04k3RIE4xQATAaRnvwrvJpCbPakqat2kaww3lzSal5L2X4fL6mCfQ4uaomuYbZ8xu24N4P7XRBmGfD8oYF5OkP60ZFpdwlrJoGjKpE4uZy9o8MyPX78Y5CXkZ5zExK8h7h8lQVMOrvZ479Ty7eLpvWwXMBRmTQniVOiUnRN3sIzLuxX1kJEpWho2x+fKuZIsSbfNjMj6OT1DFTbs9nxeV56kmMCDhk7PaVlvONhLCDmJKoLbrtslAzuK9YpisJhenj+1Tsr3ufqgg2xLzgFNhWkr2r0WiRsJnaYQu55Akx7Xp5rLnjlklXhilUJuj8/fa6ZQg7/SoQ7oiRqbSUVnMsm0uyQ6C8R+n6Zwg+kpn4qKJtQgBuUdTRgYzSlTMWdFrGLrLngSTC6ZaYSQrErHJubwsMOJm2kdJnsMY3mkYNhV3JUv3rmEjYy0L4NshfAfflfA9Gd/HDxjWTYtU9VGCiqccaeKmdkRJ24Y5Rt11ZObTpZm29JhcAXsUPaNxK5oinXLZ1gUPOIuxdyzL/79NV+TCvA1zd8UU3EOR0RrGQ2SVH4uZ6ScyvoGHwvgZQyxWpneI9xeC95cyvoavM8hJXedmQqPbprjxBNyrj4TfMsQf4YAu4ffknsWZSOhMNuq+RXOShD8zrFmoa1PZo74t4W80OpXlWgn/mFWyS5HS6V1ibCIDVdDt6X5UIix+FKCbX1jc7mmtEBdcWsV3P1YT1UX6tlr84kDrssbzYI1N5yA1bjiH6jMQf0E8UCCsIcIKWqsamyYQnkCtSwK6LgVoQ5Dc4XwDTjTejTUXERZLHvV5XH0nVjVOYu1BeiMtXx++gA2g9rLpHNZM4rqD53F9StBGNjddwA0Ay2NbUx43nsWuU2iexN6Dk0gRVWekK4+bBAYtkQP0T1Dl0Z/HwHk8+T6hEcOnINpu5craf6FDonbxaXr20fu9tD6Iz3i6rqJTC12XCsGNhKNU5pEZd04kOMRJLkEgfg6f93iuJRwfrZFpng15DI93snHCJyyytOZpEADrkuhpNtYX8EWSK7DotuvYfcVM+fr4vgmYLlg1wc0A6ywG+5Lj0i/T/6/gq56Cp2hXovW25ouoKQBvaM7jRB7PGHeetvrqfOG4L4/nbPbX+O/C9jpfZY0/j9u3BgRHXUDY4QHUeg/3BM/ixWfxyjxe1y8Ya/y+Wxze0/+9fxJj5JU3bvU7tL4NLmUdgb2pv84/XvDGUvhq/42whJNs48Nko5nHqBC3Jy/ENno+WTfl7re47q52PX0TuTnytsg78nin6ycm7nEeb4sT90CsVKi8Zxon8j4XaAphXBjXQWilVUivc6M35EbvB04jlJrAh/L48BnPyctxxjtYEJVL6Vp1JhAOiaLkAdUSjAiTUOPqCdyTx0f7nVQhGip6Hk21I5w+bhZV4Jse47fIBj/Ej+gjvv0UP6fPr5zYC2A9DXS/vrEOv8Hv8IeA+GXgEi7Ss0brHyEuD3/CX+j9X/F3PIy6/wFQSwMEFAAAAAgAAAAhAICeMlgkBwAA7w4AAB0AAABwcmF2ZWdhZ2VuL1Bhc3N3b3JkRmlsZS5jbGFzc7VXC3cTxxX+xpI80noIRMEEQZI6LaGyjKPilJdECI4LiRph0ZhAeKR0LQ32wnpX2V0ZO+m7pO93m7bQd/pw33VoK+TQEPpu05a++1tycjihd9YrW7bXOT7tqY+PZvfOnXu/ufe7d2ZffOW5KwB24N8a2hDhiArE0M6w5rQ+rmdN3RrJloZPy7LH0L7bsAxvD0Mk3X2YI75AachzDGukAxo6OITAKtzEkPTnLcPOnjJMmT2oe6MMbfYphny6uHht/vhSUXdxqYV8HGsYRM2VTkX39Lu9CU+5TQrcgrUM3JGubY5LhnR6hQY1rMOtHOsFUtjAcGvV0cfliD4iLZp33bO2U9lPygya7Y1K5xHy7DLclQ6zFTioeYaZPaBX8xy3MdwyL+t3HH2yaLieho2IaHgNujjuFHgtXteM57weeeko29XJ0qmHaQ8EIJNuDdJsYvKFQneIlOMuchwSU7Xb1wuk0U0ptfQxWaJ8bF4+Vq2iOHoYYir0rjLTK3A3spQMR+qVZqjmAx8amYVQOLYK9OEeypvh7hurepM+vY51YBu2c+wQ2IldDKsWBJVwO3LMVjlegDvYefdSUQfy2M1xr8Ae3Mdw07w5lQpyqVcId2eYsWMa+nE/x4DAm7CPYRdtKiBI1h3VHVnJurJccwxvMlt2JquerXZnWyPNeBx07LJ0XduhPQ7XDLMi6elEurv4XxvatIz8/lnrFNYH8CBHQeDNeIjh0f+XI6KCvyGGe/+X7eRVhA8IDCpGrpaWr93U4jhIFbmYOQEADSVVQyUMCRzCI8QLvVqVFgHqXRGfmwGL4wgDyyk6HhU4huNkyZTWiGpXxMaCmnhM4K04yZBwa8Ouv1oRphDK6hJ0gWGUGeKePRQor02H6CqeS4FTIIVItUZU3BlCwhVyfBsMgdM4Q+jHdbMmqX2sT7c2pAHbNEnVsK18AmOwOGyBKh5nuHOuYMuUO1d6BFC3KrpTGZh9J1taYah0cufObbtObmXYUFyyItCkzqMcL+wAJUpLqao8a6hhnOOswAQmm61xTk/1WVodO0u8ofJ2QztJy94LnnT0YVPml4dzvLgclOWOlyeJDJrK+TsE3ol3MURP24bFsLc1Ncr8kHy8RnyVoYhCs53H1gTei/dxnBN4Cu9feIZOup4cIyLYigids+sJ20Fa7JEJqY8Rug8y7Dg0Kl3Z5ffhrlGquS7LpjfltqsaFM6WLspfF9VhV8XwZyo52tOH8RGOjwp8DB9vxn6hA2pSVfVmWov6YbOIDmv4JD7F8WmBz+CzhL/ltOynH0IelRMGDevShbD1HJ9rVnTQga0zsvKg7o5Sa9fwtLqFnF9CIKU1T6AvCnwJXyaekydXcbMvlCiLUz9vxO/rNXxV4Gv4enCA9ZsmKSj67X0V2oVRrLXG1IHiJ/obAt/Et6gFGIoRnur/6xZUYyGQk/YUvsPxXYHvqZMwuVSFsjKqu4NSXXWm8AOBH+JHFGeLBIsbS9ANFH2nBZ7FRUJQti1PNyza2cZlKawCwvFTgZ+hrk5jqyIn1M0gSj3Ob4AN1QBn/LSGd70aLgv8XN0HNBXOWXkcV8ja8VXaYz0nnojjKgOUsV8K/Aq/9gNfNfWy3G847uLmFxhe0cWE47etTcxP2qA9VCuPqo6yb6Is/bRz/J6hOzSPepliPWBXyNqcOu2eJNSHomO6agDr0mF31MN0P6FuWT5D/D2kKo0CMGfC5fhLS6UVSi1Y/kb3F39i7qB8QFqUcHMoeG8BkhgyRizdqzlk/aGV3Dx3rySSe/KUgoJFTgdM6huK+3e8+pmPrXTva4P6i9FI3wpg+AO93UwjU9LMJbBnfYUEXsQfSYmmWZFUO2iMZyJ9kefBG0gUe5KrZ3BzGxroPHAZG49ewu2DmVjmSgN3XMWmXDQVvbI9Ftne3tneGXsG51LRzva+HE/R2s25eE8y4y9OxQMbW3KJVKKON5zH+i1K+MY2HOlVDzl6mMJ9DeytY79SKeY00riMEnl8Sypex8PJw/ST0tQPV4JH6zhBL3W8bQaVCI6ca2dTN57MRJvQt8yArgYXYdK704B3JPlEbwNvz0V7Z/Buhgu4/SLeEzhIfkCZjc6aq+NDkVS0gU+oCDH8iX77ELuBe8A5NnFoHNs4iM6bGAXzFezjakL9v4T8S4hd9yX4M61rp8hew1+pnOirBRE/CU/RGKXx6GU8Tb4/X8wQwC80cOECYj3TGQLcwFdm8AzDAdrCtxnOI0sP32e4Cj7Y60evfQobe1VAfnweq3toW5t7Z4MwdeNaz/Qc7A0KTCfBvQ7BMXUdtxGwl7H2ZYKl4EVJ7xr+Tk9t+AeBpO+NgCnr/TlAZCKZNbk6flLHpWmfMJr6nJglDN37Iz7P1mQaeC75fPKFOn4xXUy+MO1LOyDwm2D8XYCImFjk5HPeO8M/fauMLsT9+BcS/wFQSwMEFAAAAAgAAAAhAIRN2AngAQAA7AIAABoAAABwcmF2ZWdhZ2VuL1BhdGNoZXMkMS5jbGFzc21SXU/UQBQ94650KUWggIr4UbVoy26oPhgfVk202UQTQBMMD76YoZ10B7rT2hmQ+E/8GbysiQ/+AH+U8bZrhADzcO+dO+fcc+/N/P7z8xeA5+jZuIKWhbaDq5hiWNnnR1xrqU0kjssqGpAZpNIUFcPUC6mkecXQCsJdGx1MW7AdzMC5yNsSZlikMc9zhtlMmMl9m48Ew1IQbtbwKOcqi3ZMJVXW7+AawwwvS6HSN3mRHNiYx4IF18EilhjmzzOoH/HlkOeaYTk4U+/93r5ITD/81MF1hmf+Z++lV1b8SGQ8E2rj9bfDSjQCemOiFvhPet5IGJ5yw3ue74f9eribDlZwi8GqRJnzRJyT+dd2uGvhNo10qhB94CYZCu0/ZWjHRUrEtqANMtyd8C/dEhWiRe0Ynhxs8fIj38uJZw+OE1EaWSht4SGDd0qPuVKFiYtRKXPxH8YwN1BJXmhqbVLbwiMG92J3DgKEBP8qzbDZxqYcSUO7DM42GZs4p7AfXpJj6GwLbd4WmkZz3iklquZBaHhYpV9Vn9rSvwLDHYoWyLM6s/4D7KQB0FZwj2D1c0C+Jix2x7Dc2THmvmO66y6PceOkgXpkW2Au7lPQpsQDuvpNvIbHWG8E19Alb9PraqOAv1BLAwQUAAAACAAAACEAmJc9d7YAAAD5AAAAHgAAAHByYXZlZ2FnZW4vUGF0Y2hlcyRQYXRjaC5jbGFzc2VOOwrCQBScF5NsjF+08QAWWqW0sBRBQTSV/RqWmBA2wV1Er2bhATyU+JJCC18zP94wr/fjCWCBgYBDmFQXeVWpTJWOYmmTszLTBgVcwjCXVxkVUqfR4ZSrxBI8WVXFnR9nuzo0JjM2WhVM4rIslvMjIVzfElXZrNRGoE0Y/1q+CSHYK2M3pbECXcLofwehu9VaXZryWnpN4AOEFuojnujBZy1YuYwBHITMHXTQYwzZI+Z9P/gAUEsDBBQAAAAIAAAAIQDqRNja6woAAEUWAAAYAAAAcHJhdmVnYWdlbi9QYXRjaGVzLmNsYXNznVgJfBRXGf8/csyyDASmCRDOARaY3cAuCS2thGCTENqkm4AJh9BqHXZfkmlmZ7Yzs4Hg0aq14n0frT9/aj3wtlRdUqKt9ahaq/Wod73rXa1arfWifm9m2GySDUXzg8y7vuv/He97ue/smbsAXMq2RDEHVRKqZdSglmHhdfqonjJ1ayi158h1POMx1O4wLMPbyVClxQ8oRBWRMRdRhho9nzfHGFZo8XTe0Uf5kD7ErdRe3csMczfmf1ujkDFfwgIZdVjIoMw8yCAZluvppsmwUpudkxDOEFFIYfpVhYiEBoaLhMKua7heqtOkwV7bNqOoFzYtZWic3E3bepY7wRndG45iGZZLWCFjJVYxNEza7R8JTjPUD3FvYMz1eG7KciOZXJGC7F0CVYC5hmGZNsuh+AGh4joZMaxnqCMcuZUtqcawKSAsN4vWW+MVV+dhIzQJceGVBMPS2QCkrZlsCS3SRsKmEMlA165jGZ73DNuSkGRYPLmRNqwR4tzlOLYzF1vQLKFFxlZcPCVyAsAoYOwCxU9DAIJhp/Y6huUNeA7Xc60StjEsKaPxaHOoo2CYBFAUl6AqgqcxNAk7vO1qRrcs21PzwhDVGzZc9Yg4qtqD6t7A3u2qoGqVsQNtFLQBpgyby30QCGmNp2eR2ypYPF2wuHwaZZAMT0HZIaMTuyhGPTvYpPjRZpLQ2d24QsKVMrrRcw74qfhQUuTFzLQIwEomUASl0SuhT8Ye7GVYVOZZz/ctJRsF7y6eMXWHZ3u5N2xnaXGJFr+6PAy8YIeU6seAhH0y9gsblJlHSCdi2KfneAQHGVRTzx3J6jG/CgQuT9tDe/Lc0UXouLEoDuGwhKtlXINnTQ2QEJ0opb3juQcNEfQVzTws1LpWxnOETrJIRmPI0r2CQzocYWgLaQqeYaYytpUpOA7FS0r37JyRSbX7n7Q9zecdFPVct1qFglkZHIMUMPz6gm6609Q45/bDEZCG3eSSUd3j6qBh6aY6mWjJHrvg0NIAhanqil9tqsWPznJCi5Pk6zAiwZSRgzXNebsNbhLW1Tl9hDNsr4BKeoavp5aGgEWriJC8jOtBBSuiZ7Mh48VahbPxAxFQrm6MNSdd7mnChqTFj3ldeTszrImE26TSHjlAi8fjfrCMyjgqwlem6s0dr4MP2g6XQBfC8kn+fba32y5Y2VJFieC5VIi8Ya6atp1X7VHuqGLGhSA3imN4vqiePRHcQEHox1bncMEaac9mDUEvjHqhjBfhxQTbjPhm0GbN92nxHsFLGPqMQVWLXZw03K5c3hvT4uqGDWpsm9rWpm5Jx8v9t9twXM/XxE1mHTu/WzdMnj3oGB53tVgzobM1TjxfSkmStf1lCS+j/K9QjZujOIEqAeErZbwKr6Y8EBegU8hR6DKsKvcPP5Z3qBznnS4y33bCvH+tjNfh9YLO7bWzxqDBs/71TGH6RspwgWeG7lNRHYM62GHamZEo3oy3SHirjFtwKyFFFcfinjcWZA8VGy4iNLXX1D1yZW4XF5S+SnU5/dguw6FU6OU52xnzhfXUIPhRg8GNQBTvxLsk3Cbj3XgPw4JJT/T691oV8aG+QevpiZOD3yeG3d2BSe+X8QF8kGjIp522D0eGDD5fAS9lwORx8sCHGVbHWigBNbIorgrByZxhaZpJZSCuxlo2+RfFR0WV/5hoXnpmL+oRnCKl0yLeP45RCZ8Ir6wKkiMoMuzXCNRk6PJkxjQIvaTrF/SkkcubyX4u7v8rHLuQH/CoksRVd8zKiLTyp5RbYrzHMg2LB2ddLR7BOMV6IZ+lE2l9qHuwj/Msz0ZwRkSACOBrRdhG8CkqyknXOE58RAQ3x9WMncvrGe8ciRZk7l0y7haZOy/I3PZBT1y59+CzEj4n4/P4AgXhJCSGNWqP8FSQNlfqVtYUPVstpe9IIc8Qn3LDVTocS/tHW4WIL8r4Er5MERWW0mCrm2qgPqNZar1AvhcuP42vyLgfXyXcPLtjzOMZO0s1tpquxI4oHsDXJXxDxjfxLYb1F8STMMxyug14eOM2aFd3zOgMKYy+zXDJ/xYZvbpFRcMRfeJ3ZXwP36dApNCgEv3U+eALFY33D2U8hB9RUh2lG7YziAWqoaUqeb47JFiT8BOGFqoUoeqpQPVUoHpKqJ4SQHYUBge5M8AdQzcpAB0h/Wcyfo5fUKgEEJVUnyphBlriKvolQ6IML5cSjNBI6sfp4k+2i99+KR4I1gVIv5bxG/yWfEmiqBiunb3to5qX2t+f9gH6vYxHBEB1AiC/SKaNnOG5Ev7IECszO9Qg5WuQCjTwkYjgT9SGlOvKh0QdFwScJg5dcMlh2/WSw37kOEkqGhb3/bDP0TMjAVZ/kfGYUEQRigzkqHhzp4N2TXtIwt8YdpTrUiYhFUhICQmpUEJqwF+blBPB3xkum1XHENyMQNTUx0jFoJsLWxah3j9k/LMUSH5PMDBi5F2x9W8Z/xFbDWJr8pbs5wQ6JyCfZLh0VuVDVCdFp8r9Sndpz579/X3taQJmpj8Z5vsFWLe8A7pZoOM17Yf393cR2b7+9s6ruvop9vq72neJQXWnn+qL/BfEQKCEEMNFLRJrxMpzbIE78aUUzIz06vl9+hGTS2zelNfRvmHHPhpszCe7K3bTVGFKLY8rMXr5qmWn/MeMyEfqIUrHGOaWmlsK/wvJlR2JnZQu1E+Frfg0Q2Jb6Q1avlVud6zlfJvN59vcQmWvj7uiGThCNxS19tRRk0sdPR8+M+pq2bIoW85WSGylzFax1ZSRMwpq2udPFPqgLq5Qaivm5cpn92sXWNlnaZErEO4by/P/bzMQeX7aCjdRJ6XyAHWDrQuRIFTWUsqwdTJb7M/Wi9kGmTX4M03M4jKr92dNYrZJZheJR73cTbkc/PFCXL414YO+NrCfHuIy5lALVo1lDEz8E7M5eJzmVWXzh2leXTZ/lOY1ZfMHsYB+16CWVmppZRFoj741idNgp/wuL8Kk0vZ6fxNoPAMJGMe8M0QRfBX/e44kUiJpCEnmnsFFZUei4q9D4RFOZgh1dkyg/tBpLE43TWDJoXE0nsbqItYeTDTdiQ1zcBIr03cgNYFL6NClymVFbG8qYmcR7UV0nfI5rMIaNIXfzcR9Lo0lzNElFm0kkVTRMMcXeTOqhAW4JlHEVemmu9qqdq5ccRt2N61s2V7dWF3EM5QDRTxzW40YP1vRi8hsq22ouQWrGmpvRe1JLE4oQ4lxGEXYjdWKW0QhcftNVezkkxMTOHZIOX4az7ub+AcqLEX1WUQlJjN2FkkJ/Yw9AeUJ1LAFtFtLOtXRMygqymqoXyOZI3Cbn1BeUMSNyk2+AAHcNJJHSiSXkUmCZF1CuZlIJnCCYHp5Ea8gE19zK+b7er1B6OUzCjQjkjXTOD5W4thGfqmib/M43lSPt+Xq8fZxvOPyhPLeIk6ec8OHyA3kpY8ot9PA98UdFRV9qMS2hZgKZ21QPplOKKd9XQNedwYu3a5MnOP16Yq8qMlAlc9rBXESvBY2jeMz47iXbL2viK8dPFWiqiZQmtgiEe1MWRgV2RXqsTzEuC6hPFjEd8bxA+XH4/jpNFIiqS+RbA5JliaUh4v41b1Y5A+I9nfKH0LaErBLpjBpqCT3UZ/2z8pfK8pdXCJZFZIoCeVxn+SJcfxLOTuTimBZEkCFjTjBltI4gWrWSOsqeVoNR7HSaGNplKD/m+n8MtJ9I1WiZG2EXq3BzwO4h6XQ+F9QSwMEFAAAAAgAAAAhABYrH2gUAgAAgwMAABgAAABwcmF2ZWdhZ2VuL1JlZnVzYWwuY2xhc3N9UltvEkEYPQO0bOlWkdJSWy/jtbAg1PsDxoRSE1FKE6GYPpkpjLDNZpfsDqU/Sx+ExCb+AH+U8ZssXlLQfZg9Z+eb8509833/8fUbgOd4mkAE0ThiJhawyLB6Ik5FyRFur/TqrCMHyvZchsUXtmurlwxr2fqfgqbybbdXzrWXYGApjoSJZZgMqYEvTmVP9KRbeic/DgPhMBjyzFZVrysZWC1BBy7pjpcZ1rO1eZpxXGHIXNzYHdpOV/oJJLGqz6cZotlcW/N1ExlskFcxGEi3y/Bgntf6PxTLBjYZYtwOuBa7psWuX9A4OD6RHfVfjZsMVoEfDxVXfck7zjBQ0t8OeFcowUci4CPfVkq6fGSrPjdwiyFb5K0+tQ2kUqTFO8J1PcU7fdKXRd6Uitsk51H1HYY4Fz1hu0Vt8p6J+9imaJUX+mBIZ2fdlXXaUYZkIH1bOG3pB3Sph7U9uok3DCtVzw2UcFVbOEO5gPBhJLtfa+5XWtXXUeIVBvOw8bZx8L7xYa/SquhvDQosvNF46JZCr88JfTbCeaHODk0ZO+Q8Qp1i2EQOFhjyxCIoYANFmL95ifjOX/whpUOjSFj7pDGjnUeEMnrY6b1sFSZg1tYXxD9Pf5imf1qUphLd1LCSlfwEK2GFgcd4Mq3YJUNa5tk5jKNzJI8mSFljrKWu0pIfYyt1g0BBA/4L3CYwxt0Jsp/Chj8BUEsDBBQAAAAIAAAAIQD/sBLeUBcAAHo0AAAiAAAAcHJhdmVnYWdlbi9TZWdtZW50U3RvcmVDaGVjay5jbGFzc+VaeXhU5dU/581yb8IFQoJggMBAo0wWElRABUWSECQyJCkJIGChN5ObZGQyE2dJjK2tttalG13sAnaxm7RV61IZArZg9721e/v1s7vd972K8v3Oe+9sZMIn0uf5/vh4yNz7buc971l+55x35ovPHj1GRBer15SToiKDii0qoVKmimvtUbs5bEcGm7v6rnWCCabSy0KRUGItU5G/bls5mVRmULlF08hiWjASs0edQXvQiTT3OIPDTiTRk4jGnLYhJ7iXyYo7sVEn1haNDIQGmS731wVC0WZvTXPcXRCXBc3uzGa30YNGKOi0JkPh/vTyNWXYeoZFM6kCPAU9kmvOgmAlJFBpURXNxtkGHRx1ERjUAkgmQuHmgWQkmAhFcbLkyEg45MTWlNMcmmvQuRZV0zymS5/33kxl2DD9foH/tLt6POUoZY1BC5guPJPt3b1EhgstWkQ+JiPujjCtCJw5JUiPqdKgFzCtm3I1PmEazaHhkXBzXzS6d6/jjIBcK1436dcsV+dZdD4tBVcyL+TEmVoDZ0sX+ppPdRbVUwNMFQJfbyfsQHSwd3zE6cBaR0jaImzsdoa26e5Qm0MRBrqMmgxqtmg5XcC09uzIMZW3dnVt2tTe3t2+BUI+e+5MusiiFbSSaVoy7sRb04LmnQZdzFSV48ubnYTdj8UiwEstWk1rmEwIcOferVsCTLP9uTbZk4iFIq6wL7dorcydIdYdTsYTTqzTHnbKaRWtE4RpYVrqn7x0ck/dNuG3zaL11I6thz1+mM4JFGATe19JGw3qsOgq2sS0MOtOAIpgMhaDtJrbr3eCSUgJR54TccZ6gkNOfzLs9PcOxRy7vzsaDcOn/B25EJCzOjM9TcYTtRbsZos6qQuMOt4gU/MZkik56f0Tej0W9dJWmEB0LLLNicW1ifJVMrTdoqtlaFYoEoyKESccb4ZJO5mqPfE0uQiZjGn73hAKOyZdg1Vud9NILAo3SUD/5bSb9hj0Yots6ssLAD3j0N8wrAXK7HbnjzNd8tz0V8g+5lC/RQ4NiJe7aMjUfjYxodZrgfYQhQy61qK9BC22nDVFsAj5hpP98MPt/kLn+08wvZsiFkVphGl6VsbaJ8/Ni0TZEX3SmBwTk3b5C8/5T0k0adGoRPkSrS3x7+stGqcbYJeheA/MN+bs3KTzgp0y+FKLbhTnn6mBojcG99fJgIy93KKbZGz+KWPddjw+Fo31d9uJIUGJV1j0SkGJUiBUbzguBv8qi26l2yReubAPKM/FgEA0MtjrxIZ73FEwfge92qDXWPRaeh3TvKmnMhVDZHCs2/1nkUWcoZvXnZ73ffQGg95o0ZvozfmI3NEPsiFxwGJBK6ZGf0EkzKOfXqQJv8Wit3q6a/OAQ7rfbtF+OgDxjqZxBvq8SmzzHRa9U0bMiB2J9oaGHdHGuy26W+BnZhZ+evDqSGL4XoveR+8HYAzZ8c12bK8T6xoQUy7IktiMSfdYdJA+CH1j99AATlddePZON/X8sEX30n3Inpx4wu4Lh+JDU9PfZtBHkKLkjG1xBpJxO2zQg5CtVhvU3tHVfn3QGUloAH0YyRAOmxhyYj7PDnxa9z4cyXctrNYXc4KwV6ffh0m+kLdbOT1Aj0iAO4QIVQguwP0SOmzRRNpBWvcGnP5BJ+Ya/lF61KCPWfRxUVDFqcsFjOLtwyOJcYOOM809ddwzyHI6RkUmfRLiyRiz9H3aos/QZyFjewTmDtNZ5n8ugJ1GgjK45ect+gJ9EZoNZoM6ZDuZjElfhmxzk7KwPmZcGPmqRV/TmUQi6k436OsISVkH6o05zmZ7xKRvIoZ7R/CyVIlnCTsUcWJ4S0YSAirftug79F1QcHNpd7hNRrURd5TT9+m/DPqBbPvf6Y00tx2RhDMoKH9OJt7nn+KHTDWnMODBT1PYHo8m9f4/tugn9FMoDPt7LhzQg0wrTxfWvPQ1b4nO0crp5/SkQb+w6JcipwvOmALQIQLVmPRrJt8U/EvW3OTO+i2MyfYlsNA3FkoMgYjP9g1rzzXp95CY7RsRVIDK4Qgyz6Q/Tqbc76aZWcrlyISfNOkvSLSyltDkWkLTCCzepL9BRc0NtSb9g4nEAf5l0b8lASmPOSNhO+i0hMMmPY2IkUPhhr1N6UxQkxGnesaiZ0VYs3RkSeOguJWJlInOn2L5ECorOxYcGm/qh/MLJVYWF4k5VWlKG9MT1sv4NC7hUoMNi00uQ7jO2izslUlFB5in+ycXav9/enLzFcgEtvw4TwMkMhKISv8pg5Le38EzLJ4pqGKGo0GdpgLieZbFlVyFzriTSMAZkefM8p9K3ORzQDWjTLG5+IgtUWgfz7X4XDEIC7lzZ3pA9DfP4vmMurloRDz0Ev8ZnCq3y+SZwuciYV6yDV5s8RLJ4colMLtxr5xrgeh8HkqlQhmasLnUYr+gfalzPfwrbnI9zCjUb3Ij4D4Z2RsB+0Jmj0xGTVnFy2HN/ueYah/lCy2+iFcI/euSdjh+SlxKH2+nyatg8ZKILAOuD/s8lPD5Tb4E0bjO1+eEMRj3JaI64nkBwGfyaqbzGn1jQ6HgkG8M0TGI4ycQF0MRPTGjEx9OwZehvODlJq8FQxprQGBdNjvLgHw2vJjcCv+93OT10LTPjvT7dkajbnXvsxNYvmEyRMPBESYiOFlTMhYyeSNE2oSpVwEXWwFuCEIcQDTkzacEwQLazg+CJqO6W6SzgEjUywF80QGcFLx4XDeJWbzQ4i3cIyW2q8L1umr1F9Tb5NQE+0hpp/fJl/Z2gE5a2lK9o2sH0+omX4+DFGXECTalCz9RVyKbVDa6ozcABrXwtsZCWpom74L8PbWGYsB0ZzQUTcZ9o3Y46cRxmPvpEZN3M+30bYhC5j7UzGmGGoUHnyMpSdpimtxZEZ+2ZxwwOzeeZrEAEy/GIaZkotEHkjHHzcAy6l+K4Wg4OewyyX0CMkGEGn9H4cTrDnYsHhBfmwW5ZhIFqYnhiat4yOKQ3H0Wx8cjQenYa3GYUfiawSFoPyYlQu3Ujqd9O4Azr5nGUfF6QMGM/BGTkWrU1Pm8HCbu63Z15RP0avT1JcWegUnz0waWzj0zSU+8SRBs1OIxvl6uGSKJ2HiPXFnmYyO6wMUN/BKDX2rxjfyyvFClF5gh6MTWVxRz8tZ2eP0gcBPfbPArLH6lCK1y8hQgFBjtdK5PyNxXWXwr3yapBzpOvRxKX1jyHemcOw3ite1yiGl8O7/G4tcKgVIE3k2O7nq9xfukSy6dtoktiKbfaPGbGHWRERwCaQeZbOD0lxGngfUCvlfOb+G3Gvw2i9/O+1FXFKgqsvfa0Ex/XFc+OLj/qrqrSsj912LyO5nWi/e6mZSLEVNXFWOxUAL5lS8kmk/4RkPxUF/YERgVPHm3xXdLgVQRA46HYk4PoLE7rEPdMX6vYNn7UBCDgSmhS6h8wOJ7+CA0kBiKRce2RmD58ZaglD0ixTp/IXEUdiaTP2Txh6XOqfY46oxqT9ruJpDIA+My6z6L75dKbZocz/GiIvofsPhBCe+lLoaKsT5s8Uf5EXTFEwgh8Lv5eXbp9goPeKypJMUpiw/zBOSeADRIrl24ACx0qd4dc/pDSDYcWPlRhrN+zOKP87F0UTV5Q5igHRnfbCeCKDUX+09PU2raffyYxZ9gVGEl+ujZoJ3Nfqaq0fnTFn+GUarN0MaSyV5cVy0YLj4Ppdb5YBB73Yjh2ZzJyKvO3RPXV3jN6QCVLldNRpVW4cav3CDzVRCTIBMFuAs0iU3CDk1+nOnS/z3UCI6HEvFTULzJ5G8wjTX5erFXOr2QhEHCRwgJg8Z4nfP3a8AXnvLcJO7rj2rfiA/ZcJpQosnXKgbp68Ox9fRoLDQYithhLzAIlb5kcK+TwObfgjjTEmjG0STX+g6K8Do5nQ2IHRkXSZj8Paa7GuUMbpQt4K9xPELhsHZZ53nLw9cb9Q1HRx3NuRsBQH0kTxd9zoDgA+o6l0GcOQ0wM01GMdtcGFBwJNexRDy5NxQG/zAf0jJxUHssP8E/ljj6E6b6whdLBeGAn6BHxat/bvGT/AudAmtM2BCCX9bkEcrbT0PJKv6Vxb/m30jkTdhYsKJgkI3GBptteMGQ05zJH5qFJUyxE0Dt3/HvDf6DxX+Uy6qFp5/uRpS2RAhFKv+Z/2LwXy36Gv8tHbL11pINS75cAFTXSBj+h1SBVSb/C35Z8DrIJ6HkKYufFpwsCkcHRb7PWPwsn0Tw8GTkXVTMKXDoDi1axZZSuSt0JVpGP1fFlipRyFhmtm3c2rmpff2ent6uLS1XtjNd9HxuHZSpygxVbqlpKIFpbt4F5SDibNsQkllUEGUeHx1IiI77T3eRObXiC9vWWX/Td6a3sNtMNQMQqDFAp7FeFqYqmLp1WC6Qgj1fhy+jVarSUlVS6xp2PzLKeBx2pM6BHak5TDf6/28L9X3qXEtVq3nQMCqpkB0O3YCQc96UuVU2kO1qRXqtFliqRi2EnboloBvsEf/8u1rrtnmwVfSrcrVEvcBQtZY6T52fd8vpfgGHBfEwdOrmU1CQHwFXV5KoO7ywNjlHKlP1qsFQjZZappqwQFONwJ6QI8ZQeIjXR/rtGIxYt2HGJVt7N+xBcTsvMGmyN0kKaLXcUheoC13AaB1PyLcyC/1TLxFZqBVqpaFWWepidUleEbB1awfK2FlSE8vrhlh02CM5W4QUyJ8Jj1xBXxUe1ljqMnW56CXZF/fuglHnFLyzVFdkv/2DdzXZOr/ryNxQ7+bLTIWaeqntJX6+vnHflPNXI/u8X623VLvcpZRDBpthtZhoqiuZrvZ16NwhLpHavabxSWgOOjFxlvA43AYuGExI8ef4lnSNOrEY0NGNcZJEL0nfEwzbkSQCtz8BrEaqoTpQs9c1iVltslRA6rKSYBgJCeKF2jRNdaluQ73QUlsUiuxlZ+T1SEbjQ8lEv9wLRcfkVmpSBWeordmb50mJf62X/ptd29q3bOlYD7ydDvxB8Iq4RQqGAl1tLb0dXZ3QWaDryp493S29GyE//b6+vVsa5vqW3pY96IHHtAW29vS2b9nT2bIZ1Mp2dnWlv/Cv6G3Z1C4b7elpb+vqXI/jTu9p7+0NtO/Z3BEIdEi7raVtY3t2vLgtKt9XTofJB/fCP3ttOAk2z3zBAXsriiUjhhpIF2PagjLj4KAnNBixE8kY1l186rXbZc/lm9+18gVH2B7u67dr3S91apfr25ZCOW+gQEWILBqnB8IjBsTsEQSJoWh/fGapGi5XERU11IilrlPAlyXZvUORUZhPc0BvK2FlwA5C8eNQ+XBu68u5mOYtcjfYCJRAFVMbQGRJjqw57UnzFuoQ+rwG3S1Pv7Zu8mibHQ73IP9cU8G3QSrJcpqvRi1y1JjcM+V97RCMDg+jQNHydQNluiisUGNYe0M5LVGjFbwC7zcij1Mvs1RIXVuhbtJfq02lHKsjIl+0hO14XCBsWt6vVozMN+glegWe2m0MhXL+vOckfUPdkf4Nx5RTUS66k2k5maSIVS/NpnlqG30R79sRcZRai/bV2TbXoL0j26an0N6Z0z6J9q6c9h/QviZn/RVovyin3Y72btqaaX8f7T3ZtlqE9otzxg9Qpfx8TX52Jj/B0s/zaal+rqCV+rme2vWzk7o0D7fSbfrZCzryvNp73q2fs/BXQqXYy8bbPXhnPMfqDxPXT5BxiKbX1z9C04/KxBSd8xjNP0Q1Xtdir2vJIaqVrpoU+R+mxnvIKD5IxUWH6ML6R2nVDnfkEvdx2WG64hC11pdM0IZDFKifTd2HaIv72PYQtmbVh88aUiepjdiAauTjpIxIQ+GDVRDNYnD6AHqmkeVxv1N+iYjn6sodlbsm6EWbJihYn6LBCRpO0XUpSgQacs6xuTFFY/tpBh4vwd/LJujmhgczDMwgfpYuMeioQXMM+Ed2R1b9GXl9En2SntyBw93yOarUgsFfYIJuP0S34K11gl4faEjRnQdoIR5vQ9e2O/djpjRwZAj5rkP0Lmm+53KZt5+s+oYFKfrAQTKl90MHadlmjxCWtC6WhTJrMTq3gGxJ4/FH6YEdlQ8dpo8efwgsrqNdtJvu9w6yiMw5J6jOoH0n6Bx+iopbDbr/GarBZzH/m8rSJ1MO7KuSq7yTPQ0rU3jehV1qU5RK0ZH9VPsoHdtxmB6r/ESKPiU8PUKfw1vll/CRoq8cpHJvduBRenxH5TdclX9rgr5X+YT7/qMU/azyV660zMrfHKSSyt9V/sGznRT9qfLPDZV/rfx7iv5Z+ZRL60S6fVK3mUFtgosPc3lWWZ1U3LQBujpJ9dpA8EqGSavwX2sw+/8k5JOeYRacgf9qUDvfEAQyk9ZgDxHIMmLtGrPTzP/dPe4tj/D0LCcGKUs4wdIHM7JsglWKLJfUp7gi0FDFsyd4zhGuLqLtaNSgd6HXEkKU3V5+DOHS4G7YGSyN/e72JcX3yUuKfZsbP0uzGlP8AphEQ4rP308lRfc1VnFdFaO5rHMZtqhLcVOKL9gvyzwVVvFK0SG2xqOKL8bnMv12KT6xfHaK1+j25frzCv3Z4o5dkR5rc9vt6faVrh2sLnYNvs7bq7pYj3Z4RpPiTVXc6U6d4G5Y7/07TjOzF430GWRwm9uuSbevzmFwp0v1MF9zPKOSOVRSdoKqDa7lEzQPujlBbxQlZ+2+XL5w8dS8ykPAeuGqotPjq15Tf1HOTnvSO9laZ9D3h+mQp+9RaE70vUdU9FltMRfu17gAhfUfoOKH3MMNygNKuvYII3GS/sLKuS5XHPGs4DJHLKGic2lurifLb2I8y9mFYQPP8/RulU9pW0hv6SL1WjHMI5xkOsIIt6uLq4uP8MuZ9lNA3m5heoxvX13SUF1yhF+NBh0FkdWlNfuprrpUOl/HBPs6QPOyM7zu6tIJfsPxgycfXHCALhXwK7vzLlqOl3dN8J2z+cCd76AlAl+Zk7/DPSwktUnkC0wTOOR3HaTzVxfXVxd7E7MWIXiY4vdgcorfX3MAck4f8oPYUzCU712wnxbhjB/xzvgQU8NRPkR4PaJIHEcGU3x8u+DnBB2jT2TwcwFZ1ev4Gapgg296mrqeInXpRoDnkunmIjMPPO/OiHy166z0hGenncu0LkVCrsBXFTdoF2sCEOhuE1x+6jj4HcjxhlPM4HP68wv680t5TnFO8X7yZRZ9JePLX0vjcmkVfz3rGjJ9vVhDFX8zawoXTr3ztzMUv5ulkg3Wm8g4Ib9qP7oOHjaHT9IOKtEYuw8h+yjLT4ouwn+Djp2EZeYNFWeG0Cx7mtrzjPheus+TaJEXaB93Ia7KC6VbEAhdiV4OFS/ImNX3YVYzxKyq+AdiQo/yE5KGtHoh5TD/qHNZin+6n2bVe12wloO0tB69PztIi7Sl5SxI8S9T/NsJ/hNMLLM1lNmAGNAwwX+H6eglOqZvkRe+NyPKf0JmoOZaWEZn2of/Lfa2m4I0kLG3ajLnihxr8LfU4CeuhK3Nn4mYsi/P2J7kX2RykBKd9bxfYOYAVWXCKVIx8b2GTBxO8YmGTBhNKXJDiUYjCc0Pq6J7cqQ5T4Yb0kLQSY0yDtIVGRhbOaXBqOk5iKVmFrIZi0rnLq6Qg87nNXknuz+tdLoZeZacbCDNqBs5AcFe7oHQo9/UrAk1e7Pm15Vv44Sam1LzZ6tFE2qxzq0O5MOMWjoJZrK8lZEyT9A1BpfkMXYPH/QYezP6ivEc98g1umf/iEvsYVWXUs0T6qKUurSowkyp1Z3LqtTaCbVOx+CFGR5aNHqptqw15EjUG6hSG9LOpzYWiG5Ij09Qd04804YUgOTceLbSS1t8bizSGUtKXaWVo0RkgSOqk2l79vRFxDMqyqWKy4REN5wtqm/Igf+GLOq7NnNfTjhSNeuQZ6m9sjEVqTD+4iqhrvfexr23l6iXqpermyXcYtEypNmvWFdNQzRHvZLK+HbI/5bSMtXLb1GvKjXVrep29Wqq/h9QSwECFAMUAAAAAAAAACEAF0tQ+yAAAAAgAAAAFAAAAAAAAAAAAAAAgAEAAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAMUAAAACAAAACEA+TSPcOEEAAABCgAAFgAAAAAAAAAAAAAAgAFSAAAAcHJhdmVnYWdlbi9BZ2VudC5jbGFzc1BLAQIUAxQAAAAIAAAAIQDde2VSyAIAANoEAAAcAAAAAAAAAAAAAACAAWcFAABwcmF2ZWdhZ2VuL0F6dXJlQmxvY2tzLmNsYXNzUEsBAhQDFAAAAAgAAAAhABV566EUDwAABygAAB8AAAAAAAAAAAAAAIABaQgAAHByYXZlZ2FnZW4vQ29udGFpbmVyRmlsZXMuY2xhc3NQSwECFAMUAAAACAAAACEARf/ZiHAGAACeCwAAHgAAAAAAAAAAAAAAgAG6FwAAcHJhdmVnYWdlbi9Db250YWluZXJMb2dzLmNsYXNzUEsBAhQDFAAAAAgAAAAhAMZ4/7AGBAAAYAcAACAAAAAAAAAAAAAAAIABZh4AAHByYXZlZ2FnZW4vQ29udHJvbGxlckNoZWNrLmNsYXNzUEsBAhQDFAAAAAgAAAAhACVGQLSlBAAAuQgAACIAAAAAAAAAAAAAAIABqiIAAHByYXZlZ2FnZW4vRGlyZWN0TWVtb3J5V2F0Y2guY2xhc3NQSwECFAMUAAAACAAAACEA2faFJ+QCAACJBQAAHAAAAAAAAAAAAAAAgAGPJwAAcHJhdmVnYWdlbi9GaXJzdENodW5rcy5jbGFzc1BLAQIUAxQAAAAIAAAAIQBSQ3TlQA8AALMgAAAZAAAAAAAAAAAAAACAAa0qAABwcmF2ZWdhZ2VuL0hhbmRvdmVyLmNsYXNzUEsBAhQDFAAAAAgAAAAhAF3mg86QBwAAWQ8AABkAAAAAAAAAAAAAAIABJDoAAHByYXZlZ2FnZW4vSWRlbnRpdHkuY2xhc3NQSwECFAMUAAAACAAAACEAiBguBswAAAAdAQAAJAAAAAAAAAAAAAAAgAHrQQAAcHJhdmVnYWdlbi9JZGVudGl0eUNoZWNrJENoZWNrLmNsYXNzUEsBAhQDFAAAAAgAAAAhAIFoL7++BQAAUQoAAB4AAAAAAAAAAAAAAIAB+UIAAHByYXZlZ2FnZW4vSWRlbnRpdHlDaGVjay5jbGFzc1BLAQIUAxQAAAAIAAAAIQDdAUg/nggAAFUSAAAcAAAAAAAAAAAAAACAAfNIAABwcmF2ZWdhZ2VuL0pvdXJuYWxTY2FuLmNsYXNzUEsBAhQDFAAAAAgAAAAhAABRRt4KDQAAQRsAAB0AAAAAAAAAAAAAAIABy1EAAHByYXZlZ2FnZW4vTG9nZ2VkQ2h1bmtzLmNsYXNzUEsBAhQDFAAAAAgAAAAhALK6Q8lMDwAAtyMAACAAAAAAAAAAAAAAAIABEF8AAHByYXZlZ2FnZW4vTG9uZ1Rlcm1TdG9yYWdlLmNsYXNzUEsBAhQDFAAAAAgAAAAhAPH/Em+qCAAAVxQAABkAAAAAAAAAAAAAAIABmm4AAHByYXZlZ2FnZW4vTWV0YWRhdGEuY2xhc3NQSwECFAMUAAAACAAAACEAgJ4yWCQHAADvDgAAHQAAAAAAAAAAAAAAgAF7dwAAcHJhdmVnYWdlbi9QYXNzd29yZEZpbGUuY2xhc3NQSwECFAMUAAAACAAAACEAhE3YCeABAADsAgAAGgAAAAAAAAAAAAAAgAHafgAAcHJhdmVnYWdlbi9QYXRjaGVzJDEuY2xhc3NQSwECFAMUAAAACAAAACEAmJc9d7YAAAD5AAAAHgAAAAAAAAAAAAAAgAHygAAAcHJhdmVnYWdlbi9QYXRjaGVzJFBhdGNoLmNsYXNzUEsBAhQDFAAAAAgAAAAhAOpE2NrrCgAARRYAABgAAAAAAAAAAAAAAIAB5IEAAHByYXZlZ2FnZW4vUGF0Y2hlcy5jbGFzc1BLAQIUAxQAAAAIAAAAIQAWKx9oFAIAAIMDAAAYAAAAAAAAAAAAAACAAQWNAABwcmF2ZWdhZ2VuL1JlZnVzYWwuY2xhc3NQSwECFAMUAAAACAAAACEA/7AS3lAXAAB6NAAAIgAAAAAAAAAAAAAAgAFPjwAAcHJhdmVnYWdlbi9TZWdtZW50U3RvcmVDaGVjay5jbGFzc1BLBQYAAAAAFgAWAGIGAADfpgAAAAA=
data:
  README: The JAR has the Java agent of the servers, and the handover. Its source is libpravegagen/java in pravegagen.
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
      <logger name="io.grpc.netty" level="WARN"/>
      <logger name="org.apache.http" level="WARN"/>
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
  namespace: zookeeper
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
  namespace: zookeeper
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
  namespace: zookeeper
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
  namespace: bookkeeper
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  namespace: zookeeper
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: zk
          kind: ZookeeperMember
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: zookeeper-size
          app.kubernetes.io/instance: zk
          app.kubernetes.io/name: zookeeper
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: zookeeper-check
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: bookkeeper
      podSelector:
        matchLabels:
          app: bookkeeper-cluster
          bookkeeper_cluster: bk
          component: bookie
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: bookkeeper
      podSelector:
        matchLabels:
          app: bookkeeper-autorecovery
          bookkeeper_cluster: bk
          component: autorecovery
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: bookkeeper
      podSelector:
        matchLabels:
          app.kubernetes.io/component: bookie-copies
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: bookkeeper
      podSelector:
        matchLabels:
          app.kubernetes.io/component: bookie-decommission
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: streams
      podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-segmentstore
          pravega_cluster: pv
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: streams
      podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-controller
          pravega_cluster: pv
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: streams
      podSelector:
        matchLabels:
          app.kubernetes.io/component: metadata-removal
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: streams
      podSelector:
        matchLabels:
          app.kubernetes.io/component: admin
          app.kubernetes.io/instance: pv
          app.kubernetes.io/name: pravega
    ports:
    - port: 2181
      protocol: TCP
    - port: 4143
      protocol: TCP
    - port: 15008
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app: zk
          kind: ZookeeperMember
    ports:
    - port: 2888
      protocol: TCP
    - port: 3888
      protocol: TCP
  - from:
    - namespaceSelector: {}
    ports:
    - port: 7000
      protocol: TCP
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
  podSelector:
    matchLabels:
      app: zk
      kind: ZookeeperMember
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  namespace: bookkeeper
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: bookkeeper-cluster
          bookkeeper_cluster: bk
          component: bookie
    - podSelector:
        matchLabels:
          app: bookkeeper-autorecovery
          bookkeeper_cluster: bk
          component: autorecovery
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: streams
      podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-segmentstore
          pravega_cluster: pv
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: streams
      podSelector:
        matchLabels:
          app.kubernetes.io/component: admin
          app.kubernetes.io/instance: pv
          app.kubernetes.io/name: pravega
    ports:
    - port: 3181
      protocol: TCP
    - port: 4143
      protocol: TCP
    - port: 15008
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: bookie-decommission
    ports:
    - port: 3181
      protocol: TCP
    - port: 8080
      protocol: TCP
    - port: 4143
      protocol: TCP
    - port: 15008
      protocol: TCP
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
  podSelector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  namespace: bookkeeper
spec:
  ingress:
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
  podSelector:
    matchLabels:
      app: bookkeeper-autorecovery
      bookkeeper_cluster: bk
      component: autorecovery
  policyTypes:
  - Ingress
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
  namespace: zookeeper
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
  namespace: bookkeeper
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
  name: zk-size-3-14fe0036
  namespace: zookeeper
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
  namespace: zookeeper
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
        pravegagen.io/checksum: 3984653c381a61d2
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
        - name: JDK_JAVA_OPTIONS
          value: "@/etc/pravega-secrets/jvm.args"
        image: zookeeper:3.9.6
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /conf/pre-stop.sh
        livenessProbe:
          failureThreshold: 3
          initialDelaySeconds: 60
          periodSeconds: 10
          tcpSocket:
            port: client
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
          failureThreshold: 90
          periodSeconds: 10
          tcpSocket:
            port: client
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /conf
          name: conf
        - mountPath: /etc/pravega-secrets
          name: secrets
          readOnly: true
        - mountPath: /logs
          name: logs
        - mountPath: /etc/zookeeper-tls
          name: zookeeper-tls
        workingDir: /data
      enableServiceLinks: false
      initContainers:
      - command:
        - /bin/sh
        - "-c"
        - |
          umask 077
          escaped() {
              printf '%s' "$1" | sed -e 's/[\\"]/\\&/g' -e '$!s/$/\\n/' | tr -d '\n'
          }
          {
              printf '"-D%s=%s"\n' zookeeper.ssl.keyStore.passwordPath "$(escaped /etc/zookeeper-tls/password)"
              printf '"-D%s=%s"\n' zookeeper.ssl.trustStore.passwordPath "$(escaped /etc/zookeeper-tls/password)"
              printf '"-D%s=%s"\n' zookeeper.ssl.quorum.keyStore.passwordPath "$(escaped /etc/zookeeper-tls/password)"
              printf '"-D%s=%s"\n' zookeeper.ssl.quorum.trustStore.passwordPath "$(escaped /etc/zookeeper-tls/password)"
          } >/etc/pravega-secrets/jvm.args
        image: zookeeper:3.9.6
        imagePullPolicy: IfNotPresent
        name: secrets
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
        volumeMounts:
        - mountPath: /etc/pravega-secrets
          name: secrets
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
          medium: Memory
          sizeLimit: 1Mi
        name: secrets
      - emptyDir:
          sizeLimit: 256Mi
        name: logs
      - name: zookeeper-tls
        secret:
          items:
          - key: keystore.jks
            path: keystore.jks
          - key: truststore.jks
            path: truststore.jks
          - key: password
            path: password
          secretName: zk-tls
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
  namespace: bookkeeper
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
        pravegagen.io/checksum: dddda1b751e82b12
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
        - name: JDK_JAVA_OPTIONS
          value: "@/etc/pravega-secrets/jvm.args"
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
        - mountPath: /etc/pravega-secrets
          name: secrets
          readOnly: true
        - mountPath: /opt/bookkeeper/conf
          name: conf
        - mountPath: /opt/bookkeeper/logs
          name: logs
        - mountPath: /var/private/tls
          name: tls
        - mountPath: /etc/zookeeper-tls
          name: zookeeper-tls
      enableServiceLinks: false
      initContainers:
      - command:
        - /bin/sh
        - "-c"
        - |
          umask 077
          escaped() {
              printf '%s' "$1" | sed -e 's/[\\"]/\\&/g' -e '$!s/$/\\n/' | tr -d '\n'
          }
          {
              printf '"-D%s=%s"\n' zookeeper.ssl.trustStore.password "$(escaped "$SECRET_0")"
          } >/etc/pravega-secrets/jvm.args
        env:
        - name: SECRET_0
          valueFrom:
            secretKeyRef:
              key: password
              name: zk-tls
        image: pravega/bookkeeper:0.13.0
        imagePullPolicy: IfNotPresent
        name: secrets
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
        - mountPath: /etc/pravega-secrets
          name: secrets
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
          medium: Memory
          sizeLimit: 1Mi
        name: secrets
      - emptyDir:
          sizeLimit: 16Mi
        name: conf
      - emptyDir:
          sizeLimit: 1Gi
        name: logs
      - name: tls
        secret:
          items:
          - key: keystore.jks
            path: bookie.keystore.jks
          - key: truststore.jks
            path: bookie.truststore.jks
          - key: password
            path: bookie.keystore.passwd
          - key: password
            path: bookie.truststore.passwd
          secretName: bk-tls
      - name: zookeeper-tls
        secret:
          items:
          - key: truststore.jks
            path: truststore.jks
          secretName: zk-tls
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
  namespace: bookkeeper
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
        pravegagen.io/checksum: dddda1b751e82b12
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
        - name: JDK_JAVA_OPTIONS
          value: "@/etc/pravega-secrets/jvm.args"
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
        - mountPath: /etc/pravega-secrets
          name: secrets
          readOnly: true
        - mountPath: /opt/bookkeeper/conf
          name: conf
        - mountPath: /opt/bookkeeper/logs
          name: logs
        - mountPath: /var/private/tls
          name: tls
        - mountPath: /etc/zookeeper-tls
          name: zookeeper-tls
      enableServiceLinks: false
      initContainers:
      - command:
        - /bin/sh
        - "-c"
        - |
          umask 077
          escaped() {
              printf '%s' "$1" | sed -e 's/[\\"]/\\&/g' -e '$!s/$/\\n/' | tr -d '\n'
          }
          {
              printf '"-D%s=%s"\n' zookeeper.ssl.trustStore.password "$(escaped "$SECRET_0")"
          } >/etc/pravega-secrets/jvm.args
        env:
        - name: SECRET_0
          valueFrom:
            secretKeyRef:
              key: password
              name: zk-tls
        image: pravega/bookkeeper:0.13.0
        imagePullPolicy: IfNotPresent
        name: secrets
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
        - mountPath: /etc/pravega-secrets
          name: secrets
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
          medium: Memory
          sizeLimit: 1Mi
        name: secrets
      - emptyDir:
          sizeLimit: 16Mi
        name: conf
      - emptyDir:
          sizeLimit: 1Gi
        name: logs
      - name: tls
        secret:
          items:
          - key: keystore.jks
            path: bookie.keystore.jks
          - key: truststore.jks
            path: bookie.truststore.jks
          - key: password
            path: bookie.keystore.passwd
          - key: password
            path: bookie.truststore.passwd
          secretName: bk-tls
      - name: zookeeper-tls
        secret:
          items:
          - key: truststore.jks
            path: truststore.jks
          secretName: zk-tls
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
        pravegagen.io/checksum: c85bda7d8a45826f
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
          value: tier2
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
        image: pravega/pravega:0.14.0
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
        - mountPath: /heap-dumps
          name: heap-dumps
        - mountPath: /etc/zookeeper-tls
          name: zookeeper-tls
        - mountPath: /etc/bookkeeper-tls
          name: bookkeeper-tls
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
        image: pravega/pravega:0.14.0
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
      - name: zookeeper-tls
        secret:
          items:
          - key: truststore.jks
            path: truststore.jks
          - key: password
            path: password
          secretName: zk-tls
      - name: bookkeeper-tls
        secret:
          items:
          - key: truststore.jks
            path: truststore.jks
          - key: password
            path: password
          secretName: bk-tls
      - name: tier2
        persistentVolumeClaim:
          claimName: tier2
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
        pravegagen.io/checksum: dc57b02b0141d05c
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
        image: pravega/pravega:0.14.0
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
        - mountPath: /etc/zookeeper-tls
          name: zookeeper-tls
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
      - name: zookeeper-tls
        secret:
          items:
          - key: truststore.jks
            path: truststore.jks
          - key: password
            path: password
          secretName: zk-tls
