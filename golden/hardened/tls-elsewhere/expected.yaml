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
    keep_only_properties() {
        local name rest kept word="^[[:space:]]*(([^[:space:]\"']|\"[^\"]*\"|'[^']*')+)(.*)$"
        for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS JVMFLAGS; do
            rest=${!name-} kept=''
            while [[ $rest =~ $word ]]; do
                rest=${BASH_REMATCH[3]}
                case ${BASH_REMATCH[1]//[\"\']/} in -Dcom.sun.management.*) ;; -D*) kept+=" ${BASH_REMATCH[1]}" ;; esac
            done
            if [[ $kept ]]; then export "$name=${kept# }"; else unset "$name"; fi
        done
    }
    case $0 in *[rR]eady.sh | *pre-stop.sh | *Teardown.sh) keep_only_properties ;; esac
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
  pravegagen.jar: UEsDBBQAAAAAAAAAIQAXS1D7IAAAACAAAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQcmVtYWluLUNsYXNzOiBwcmF2ZWdhZ2VuLkFnZW50ClBLAwQUAAAACAAAACEACjpNl6ABAACYBAAAFgAAAHByYXZlZ2FnZW4vcGF0Y2hlcy50c3atUstu4zAMPMffEgvYT3B66D5QIIiD3hmZtgXLkkpRab1fv/QjSVu02QbohX6MZoYaEoPXbR47E+IqYtOj4zyyJ1zV5mVlvAoER2xALeCEqbFCg0q3yXUWBiRVDpGx/+0TObBZbShyPsHfqgt/E2F+sF7/V3eRmhiqGOvdqFrO/7MTWfsk7ivtHZO3Fum90AVRpyYJoVeE2lMVVTl9lrPcbvq5vkbvjgwHi2f+n8f918mL9xYpGsnF8ey+gYif8Bhit/S4PB6QoQKGvSAxeybDkijozvrmllEhHUW+9ZFVC64ave68c6jZeLcnEUTKeuw9DTkSefpkYA6ZB3VIdS0KxUFuCJo3A+Mm1YWVSYOczqTxCkmm1QeYHK5NzBpxOWVl+mDVbqLfk0+hZGB8ACdLQOctCEi9iVF033d5Qb4URYVW8LFB9h06tR/rI5KpDdIvaWV9S6Db+eAOnxJG3pLXGKOnmzSKENBVZ252ye3NrV/F+fGVX+/ibBNRJ9meQUHiVt1T0IW8/EQrAuurTDmqmrEcf4xLs6ClgEbjmFL2D1BLAwQUAAAACAAAACEAUt46uIABAABnAwAAFwAAAHByYXZlZ2FnZW4vcmVsZWFzZXMudHN2tZLLrR0wCETXeVVQwRMYA3Y5fEz/JYS7S6Rkl+yQZRgOM/hN+I0/WBxxdV/YVuRLecOO3O1SAXqQ9sVo0EthR2+Bob3jhQ3OK+1hODzRrgpN6LOJy2UDIdpNnUYgC7FA4wRyZU3bsqZ8fDtWKfCNEislBYndNu+bQUOuPSlf4OUUIlgCIfy2n3CDvN0sSXqgwnvxG5Yv/Cb6G5lL7ny9QE211YL/yHh9Rml3/EqGcciZZ/FFVutwNdDZJ2sE7pRyTp09MhQUA5exgOtKzoR8oLRs9+o76n6fv8oWcI1YzqE8ZCW3GGe9ZGdiobnYYwqtDKQP2fq/ZCPVubL1dzLzmnUODlkRYxDGeHZu9j6VQ/be6mCZxLhFLpRG8LF/HFxhEGFSG6sQJjjqe74M2RzE5DPuQ8b/jCz9PRt37FdGuuXVHkNzBX2OfqZ8sffI1YDhnkGfdj52JpfXB2zdVbnMFTRLJ3gtCS44LaesIW6N1XLGvdpu796RgeqxXdNLv34CUEsDBBQAAAAIAAAAIQDsVegCmgkAANYUAAAWAAAAcHJhdmVnYWdlbi9BZ2VudC5jbGFzc51YB3wT1xn/P0v2yeIAW2baGAwxQbJli0CTEgS0no2pjCkyJuAm9JAe9uHTnXI6GdyRTpruvWib7pbugtMKY0qSrrRN093SvffeO4F+73SSJVuy3f5+oHv37v/N963nB69O3wvg0azNiwq4JLhlVKKKoeaEMq6ENEUfCQ0cO8FjFkPVLlVXrT0MLn9gqBoeVEvwylgCmeBJUxnnI8oI10Md9CPgo0rqQFpnYEc8WEaQVFpvF1zbY0YioehxD2oY4IUPdRJWyFiJVUVyoxMpiycYloxwa79pJLlpTTDs8EcKIJap6iPhuTuBuVserCFdmryoR4OEdTIasb5Yno1jqEwlNZUM2FJCUmC4FOMmho2q0e74gOzTLdPQNG62p7g5To9+RdWF4E0yrkMz+YbfkVa0FMPKQhlZR4cD5K/rGbwzbHx0RH4ZAbQwuGOKppE8v2Ni2lK1EEFjadMkv4e66LNyTONhL4Jok9AuI4StDL6CE9qvWLFRTuIrlWRSI6ceKVRD1VOWmU4IZn35pWKphh4u5/qySgSGfGDwe7Edj5Jwo4ybKNawpkCXvjgRqNZE1yiPjZF5SSVFim3yL8jYi5uxU0JYxi7sZlhVGIFpa3S/lh4hSxgkYY/tM7f/SGDIg8cwbCs4rRQfEQamLMPkufMaNVJWe5TWaoxHLcW0uOlBB8NSB9xmo32UMn4fXPB70MNQF1dNOr+2BE8Y5kTbSeFkCY9jWFegWreN6bchhwTCi164vJRNe2U8HhGKDZMnuULx11Ii/voKtii59Lwv9mFAwn4ZT8ABhuUzoC7N9mcd5dABnjLSZox3pIgZVyizAv6ymaMadPjJtJWFUjAN4qCEIRmHcCuxK4FhkOkR79C0zglLBJfbHxjurMYRDEt4oozbcDuFrU2oE2VsVDFT3CKxVAoUM96VfRdBeXCw9+gOhvrIHLADCotcepKoVArDBv9wZ3mk8E09YjLi4MRaU3WhWkNR9qRs/UOOqT64MSKSZlTwLsQdT+sxkQahXmcRXoITGJOgyUiAKt3qMjypZCaU5EztKsOtvE5eJHGHBFNGChQZDXNwXaJOxCgoybgqy4ioKYKtL2VlHmkrPy7jJE5RksSy2wxb/fPRBOaWKwlPZlg2QyNki3B5qoyniU5SGdOMFJfw9FzY2MSDo6ZxUkSvF3fimTKehWdTeinxeDSdTJo8leJxqhOF8ZmnsItKJU7LeC7uYqjW+Un6RqFXujmUqZNZkl5FmDVBDn4+XiDhhTJehBeT50qS9JzisXTWx00kNErcNZ7lE6V6Gk9rPJ7DMBz0L0ZwGe3m8HOKUbgaL8XLJLxcxivwSobG0iLUBD+oix4mRXu6BvZ1RymUI/NCKRpejddIeK2M1+EMQ9v/pBaV35Tz6ZBqjfaqp3i8m2sKtZbb/KVK1t69C6izkF9601ba5NR738CwIhTn4yGq0QlVt/tUm2aMLMHdeJOEN8t4C95K7S9fIY6rGhcdkNK7wjjOEC4RM8Nlw6iIA8X+2ylKiz8MJLk+kBRqVOOdeJeEszLejfdQzBTjcoVvBs9QO3jg4L6ujsGeoz239kUH+/ZR99gUWYiOovd9eL+ED8j4ID6US7M8QS/9UMguOWmqFs8NObljKbanwGxRQKM0pnCdom44Us7Gcn45X9gkBnpOxbjjEh/ukfFhfIRqopGmCF2Z7zf7SbNcv5FwIVdOCw6hM61qcW56kYHLg2mG62OKrhtWk21akzVK/2eioClBZYSa7s4mQfBRGZdxL1VHGnm4TrWizb+YsdERGRYs7hcsPjaLMje0zUv5CRmfxKcYPJaRO4AV/hIzqhefxmckfFbGg/hcgQcLXEM5nRRvmj5resyZQA3v8/iChC/K+BK+TDFVlH4WJRjNlmIcyL2sLNLE2Q4LLl+V8TV8nTr5qKJZoqH3BYYkfKNoas6WMy+u4FuiIX971lSRz/jSml7Bd2V8T8xv1dStuxWai3QPfkCDerUXP8KPJfxExk/xs+IhKpqdwqJiCHPmxlq6bYixTwyTMSWbTXRPOeLFL/BLCb+S8Wv8psgZnYahcYVg0riipfkAlYJVNCBG5iDIFb8TmvyeRpICJbry43ludO0y4tw+Hp6geb90ZVncnB0YomZIiR4b61eSg8J/dGb5JBIzkpXdbF6g4YlmHCbnRtURSgqqmAw3L4JkV4kCuIf4uPkp0VVW+ftKHScNnpqSOBZXmrMjbPN2hp3z+2Bmho3MDikSt8xhZxvbvI3iztlwXNx8w+zozR2ZRBFUOG7kfTeXB92NaoiMLgCmkuzn1qgRTy2vYm4vq2RVEpNk5mHVVIYLD27cGOOhiM2HKJTj2WZONTZR+PZQ8a3KJsoKuIVKOBXl5ohhjKWT4QXCpIBwcCLJ/7+PWZHz0wbmfhUXrigV13ANWzK7aDmlj5y1lC4wbJnMGK7W4OpyD6sVOeOqYXXiKheIlLvvNdu/gsNKwWGVjEds8jUi+Ym8nkr8AsV2Rol1gkWjjIexvob+MbqV+/2LjDUi3yTIr5Pxb/yHrjJ9uk6JLS5PPCUxuo5vXtRRSsyfmx7LQqkH5cCtBJ7fN5Tq9hM30BWxAqCw9oo/udCqmt4rUUU7f6C3WoiQBypbLoCdB2zAH/EnAonPd9GtxkXPsUlIZ+A+774Hkm+pb/kUan2rM1jr2tYf9G3IYOMZNLb6Nk9jCzCF1mmSS89t7insOIutQd8eG7Kl1ffYaXQ6kC4b4iKIr9tzCb2HL+CWKfSdt7X9M8TfeFzSw7hRQn0Qf6F3N+2fI3v+ir+RUkK9u2nPTc+Iz9OSQX/kEuoPt2YQnQQxO5rBsWkcBy5CrSBRxkWkK3A/JvpbH4BEsKcEz4lljVieRfW+YFsGzwjeR6ZLaMcOumHsRge66ZnVJwT3I7hJwqCEiWu0V0Ga0RuYhDuvkXdd2XdJENBPZYHSf6dVBf5BytNl3XF9M4kRvl3TMo3nCF88L9hwuuH0JF5yEa+ScCh7Gh78E/9yKG6nYxMUu32vd11G/RTe2Oq+jLcddk3iHdEpvPfQWTT2T2LyEjJk/5TvYgaXghncl8HHM3hgCg/VZ/CV8/Z5r0EDqZW1S0IF3bXPra3xiih2ZDU6J197CVcOt1J0fLM/6M7gO8FzQiuCUr440DoyTfCUWnzfp5jIASgnnSiqsz8TYAo/nMLPbUDeOddqvKIAzIX+di4UFUwE8x66ILrgYl4ms+XOqob5nNWK/N5qZ28ta2Dr7dUGtpH+NxMPH/HazLawANayFmxnwSrPfwFQSwMEFAAAAAgAAAAhALy/BRHuAQAAZgMAACAAAABwcmF2ZWdhZ2VuL0F1dGhQbHVnaW5zJDEkMS5jbGFzc3VSbWsTQRB+Jkl7ebm012iTWmttatRLUj3jF4WI0ATFQipiX0D6QZZkuZzEvXC3CfRfqVQLCv4Af5Q4l0shxGZhb2dnnntm9pn58/fnbwDP8DSDBJIGUiaWsEzYHAZiLF3hSuXsj3T/3WDkeiqsNCoNwrLue2HlCaM6i2DNLNLIGMiayMEkFD+JsXCU1M7J+07bV0p2tecr5nrhKU+/JKzZnVlMs3pqYIWwNXF6vtM613I/CMT5gRqO9JEOpPicgYU1AwUTN3CTsLGoGkJuLAaV7kCEoQwJhTjVQCjXYSZPuc0MiigZ2DBxC5uEclwL5+32RRByTUdaqJ4Ieu34zixLJ8evPz6PVPgPPAWxClu4Y2DbxF3sEKz5tIS0K3X0NObbthcTVc9aWeSxG8l5j1PbZ63qKaFuL+7AvJyEVNvvSYLRjfUnJO3IvcIlzIhKKNnVzpXsM4EmYfWV6g78kCs/lLrv90zs4REz+EOpZrtqzzezc33/mTL9Vob6jR9qAzxRxeufQzAP+J+gHXcQOzytaR5csqxoXtlK8s6hAsJ9tkrRNEeeWv07qLZ3CeMrokV4gIdTUH5y530VslGdhspITULrv5D/ULsAXWD1G9Z/4PYlyl8m8CRq/E3xBNbxmK0EHDT4LLBlIV6J+PgHUEsDBBQAAAAIAAAAIQASka9RZQEAAFECAAAeAAAAcHJhdmVnYWdlbi9BdXRoUGx1Z2lucyQxLmNsYXNzdVFbSwJBGD2fmutlvWR57UIPPqz6sPjUgxGEGAYWUST0OOiwbqyzsjv6u+ohhIJ+QD8qmlXpZn4wfJc5nO/MnPePlzcAxziMI4SwhoiOLUQJpYnHZtxiFhfm2VSOrp2pZQu/2iQkZ8ypDhzm+9wn5HoPbMZMhwnLvJWeLaxWAjHENSR0JKETyguA4NK8u+kpCGfjLhNDh3uE6IktbHlKCBu1voY0obJpcbWZQArZgHSb0DB6m4Ct3s+FrVqfkDfWVQbzSNsdckLanXDRdoXgA2m7gmAYfzh+td/IFiHTEQPH9RXjJZcjd6ihRCj8r01HBXvqA33uzewBP7cdvnjJurblaCptx+yI6Zh7bLUudsV92XV9SdAvlAyvvTQCR8q/mLKSstnAQVWF1EkiB8KOqgqqDyaJeuMZVJ9De0IQEewi/4WJLDGvSN3XG3NkHheYsLoJkEWUsb9gLuJA5dyKM4jUMn0CUEsDBBQAAAAIAAAAIQDb0AyS5gUAACILAAAcAAAAcHJhdmVnYWdlbi9BdXRoUGx1Z2lucy5jbGFzc41W63cTRRT/TWgzaboIpqWQgjy0QtrSBBSFNlBp01YqaalNW2yr4jYZ2oXtbtjdFOobRcUHim+LbwXxkwc9klZ7jvrJD/5FHo+KdzYJTfrgmA+ZnZl779zH7/5m/vj3518A7MW3fniwiqNMQTm8DDVpS50S4+q4MCJtGWeiT8+Ma4bNUD0unMS07YjJmK7adtxUU8JiCIbq4yfUKTWiq8Z4pGgr6ocPFRx+BZVQGNYtK8Xg3a8ZmtPKUBtawVD9kB+3YQ3HWgW3I1DqY0JYU8KKm+Qk2RKGOqYLhlWh+pEKCqxawTrUMPgmVDsvw9yNDQqCckPR7JhpOJap68KSqdgo3d3EUBYakeduxhaOrQq24U6GtQv+DUxYQk0xrE5mLEsYTmFeXZKO3GpUmqlTcLebBls48kRxximK0YcdDAd6Ogfamrp7uyI2BaUlhR3RzHA+1rA9oVoiFbYFnag502GVihOO0RKdrqm67Uc9GjgaFexEU4mvCcfSjHGZnVMZEiQfijN9ZOyESDrR+hEfIiWpDRelVmZmt4J7cC9DZd67Lk1murHYVu6kaD4FGUfTI51GZlJYqqOZRtSH+xiabhmlG5XE3SHVSLkl8WGvgn3yYIUQ2C9sM2OREkcLw/rFR7dnND0ltZqxXxbygAsFquMDOMjRpqAdsQIUXfdisvBJ6R3lpUzXbIchHFrB/+K42ixLnY6TPFW3E10cDyo4hG6GqmVkCICaI62YBPiaULGd7vx6tBKHEefoUdArMR5YKsLACca9hBwp26fgYfST0wYtLAZevqgcA5Q2d9kQTmSwP+5HAkMKjuIRBr+ZFgblTaiTlMqCvmZGuo10xsltUHQjGOV4VMFjeLwQXakMHSFh3qbr7dOOkHkM1Y+2V+AJqBxjCpKgxtiW84I0kwRkagKqGJVYtVKx3Jz0ygcHuo7tIyaILxHOC0Ulyo/LyhKet4RG21eWlFVvhqbgBE4S9tU0BUt+NK2M16U4ikoTk9IEEcemUOxWgiNIKzglEVee1E1bcNiFdBW4wDwt2ckPCxkFUzhN9KGmUolMOm0J2xbk3YZQfBmNfCzTCp7EU4Qlxyy0dGnV8+H48AzD4qZKuzweHlNtLRnuI+I5bVqpokbz4TkijaLuH6T2dEnlrIIX8CKBzxJpXU1Sz3eUMDXlO0HMIoykiK60voyXHC9RvMvfNnW7/TiHV2Sdzy+iq0LJhnx4jfK7oN9SoBMJ8Tek6gWG1rxqHv3RpYZK9nN4zmeEzqjEW7jI8baCd/Auw20LPZnrao95nKFuOTaNl4pGJQO9r+ADfEgEKhY4hQpVzDYLdLQiiVL9D7X1dsQ7+xPEEksDIlDR/WJTczlDqp6hclXG+js7OnsHutvipFIWM1O0yDUpo+skTo2YPNmjpgdyd6e/80xSpF1K5PiyuOWP3NxhqEho44bqZCzSiP7/O2B/aT1ayd3KXmE7PWJyjPDG8Q21/0qgqNtNVNNtGMJyr05hYxfdSz56x5ShFh9hBgyXaObBHpp/XDTfjoC87+k7IB8EroZHXvQk8QnNttLMQ2N1wxzYLDgNq6+jqmHjdaz/HvLnw6c3pfdilSu9aR6e4dpZ4qvaS/A3/oiqGfjncEdjFndJLYbP6J+eG3+jmsPjpQW6yEiZjLCt9N6Srn/X4OoFGgPbswjNoCIQnsOua7S6fgZKY2APrV5CRUPjLO6/No/m4VlEe9zZHFqz6Oht+gkPMYp1mD6OMPyGREtZsCyLwZbynfOoHw6WZzH8A47NQmQxsdafhX40WP47tssN8yo2t3jltDo/VVp40BvkWThB769Xb1zemcWZwNOBZ7N4XvpFgY/CwVkisfO4gIs05sLsQ0XNmvJ/UMXRzHH4Bg7CS0Fz1OcWOBKcSJJxWDfoOceX7nFpi/58f8LzF53zuVsmhi/wlVvEr+GXL5Bc/rCD8ieLsHEe54YbZvFyfB6JYRZ4lVLz+hzenMN719zKLTXjwWX68tJ4Dldw1UWF/M79ruSG/wBQSwMEFAAAAAgAAAAhAN17ZVLIAgAA2gQAABwAAABwcmF2ZWdhZ2VuL0F6dXJlQmxvY2tzLmNsYXNztVPNTxNBFP8Nbdl2W0AK1BRRW0RtAV0RtUiRSBsOxWJJIBjCgUzLUBa2u83ulIhHE/8Dzx68eDLRC0RJ9GDiwYv/kF9vt3zUmBA9uMnM7Lz3ex+/9958+fH+A4AMplW0wafAH0EA7QxntvgO1wxuVrVSeUtUJEP7lG7qcprBl0ovqwgipECNIIwIw2jFqmn8ScMWmiMtm1eFVjasslaz1oXhaDn6X7CturClLhyGWFXIvFWr6VKKdVJWtvNWw6QYfal08SRywZSiKuysgk6yqdt8R1TJtanNuJE8OycA97sPqIiiR0FvBH2IMXT/4YYhqJtymRsN4XEoNE3xaUFBP8OMbmmHITRHVGvClC6VE0KVzYa5bfBdYZPHHW7o66WNDUfI2ccVUZe6ZQYxQIWTmyLhck/oTmKjYRgq4rjgVvUiQzrVwm5R2rpZzc7N/SlLLytIMgx4CsortyvFjG3z3YJZb0gCCV7zNUkP4bKCKxFcRYqh58igBceg0rH+0PVBpQ+kCunVnIoEht2kRlzJai69HMY1XFegRXADYwxDrdU4LECzv17t84Yu3H6Feb0uzGYLGVZOofd7Utl08fSJmTnyWy5IUctSpPnS4tJarljKP1hkYAWGjrxlOpIfttTnNpJgHmItt7I0SzB/nrzR5DazZHidKv4Nr2zxX8Y5+/9IdyxKXtme5/UlXjaIiHo8a46Ce639Lh1rMIYOesug1Y+bGAfDLe92m+53Wu6DtNrc106SDEm66WR0Bob3wd56TyOECdwlkKt+ScPWQefTkT0ok8FYoBddXBW01zKhePAzBuPBPXQ/i4V4L84+f4HoAeIro0mVJ6Pn9nH+YygTjgViYdeCtCPDo8lYmKBdB0isxJXo4B4u7SP9DqMKHsXCrvdM+NXPr02cZxlXPO0byoJhkvZO+L5jQkHU/w1t/nFkSeYn3RTwC1BLAwQUAAAACAAAACEA7+2pqSACAACAAwAAIQAAAHByYXZlZ2FnZW4vQXp1cmVCbG9ja3NQYXRjaC5jbGFzc41STW/TQBB9m6R1PhyapnyUttBQQknSYPeCkAhFtFHh0i81JUhc0DZeEjfurmVvIuAPceHCpSAOHDnwoxDjJDSpoBKWVrOafe/NzPP8/PXtO4BHsNOIIW4gYWIK0wy5E97ntsdl294/PhEtzTD9xJWufsoQL5WbBpIMi37A+6LN20Lamx96gdjyVKsbHnDd6iSRZqi4yhphrFCrgJAWj4DWAF7v9GS3McynYSJr4IqJGeQY5qL6YeiG2q57dDlQymNIvHWlw7BS2hm319CBK9u18jAlhbZfHu7UksgzGI56Fbh6oH3VxDVcZ0i1hd4VuqNI5/E/dC5THvUy4pL+PEOG+76QzmDqJBYYHhbfFDYKY1esCVesIbhUXK8WToXmDte8WigWy7UMlnDLwG0TyyiQ9ROuDqxkMAPhe7wl6tzzQoaN0oWWtkSH910V1P5rmib50jjaP9x8sc2Q/xvAkK0rGWoudZN7PUGu15VDIemGe0I4goybv9DAn/9TK78mckPzVneX+0f82CPWFI3tvb+cQu2kt9+1hK9dqmqgylCYAHIpla6rU9/1xDnMgEXLN0btKf1c9aRzDsA6DNpnRsYyLOAOVijepUWPIYU4RdpxyhTpNkuRRZnKF7DPiD6Ge1gdPa8SJUZxZi2fOkPmB4zERyTinwaw+wOlWPZZJFFCmZARZ4lKRJwccfKzZ5jL38jf/IrFoXqFzjS9r+EB8BtQSwMEFAAAAAgAAAAhAM9UTNFPCAAAVhEAABcAAABwcmF2ZWdhZ2VuL0NhbGxlci5jbGFzc61XiXsTxxX/jSV5ZXmcBpnDAoJNQxLJRxScEojsgI0xoOKrloCaNHEXaSwLpF2xu3JwSpu2aUl6N72dpvQM9KCNMYmw4zb0TNqkd9P7Pv+Ifnxt3+yujQDbn5NUn72zM/Pmnb/33uzz/3n6GQBb8c8AKuBR4OXwoZLh+iPqmBrNqVom2n/4iEhZDJXtWS1rbWfwhCMHquBHlYIARzU4w4qCoY6JjJoRWrRLzeWEwaCkdM0Sx+lkR09Wj7oUUblq6JIkagpjzB5SRSNrjUfVojUaHVW1tNzspEmXw6EtgOvwKgXXc6xAkGH7K2MnVSsahtDobWc48v9QbiXHKqxm4BlhDRhZLZUtqDmGdcTdduQ8l/nNNgV1DLeUybYFSMakWDalWlld6z6eEgX54sdahg201WCIY0VhWg2jqtmg6Q0pQ6QlvZozA1iD9TJ8NzCsCvdcDmDCIqGZtsiBAAWtXlI0MHSFX6ndDghezXEjNjH4B7sT/fsHu7oZQo7sopXNRQ2REcejA6plCUMjV92MWxSEOSJoZFizCB0FKK9aqVGJotvLLekaVY2EdICWEm2Ra8T0OodITDNaFNzKEcVtC4jpnWPuijFtTB+qQituV/Aaji24Y5HY7HUcsWlAGPmsaVJo6LC3r7+P7L4CSUudaJOB2MZxJ2KkQ8ZQyaFphrsWCtpL4NmMdo67QBnqyxh6sSBhEI9cy9OPDkKqIdS0MFpsygB2okvBLo5u7L4i+Z0jlPzkdcLYVchySkNb5JA0aC9HHK9lqMqr4xQoLSPIhwuYtICRtut7OHql372D3Z27/OgnoaZFWubl5us4BuVmtdwc3j+wqzPZrSDJUFdWeRIik6dk6EylhGn6cYAhcGvT8NExSz2cE9LG10tEDC2SHocknO/meAPuISPm4Jxg2FoeA5MgKNJXpYeMiW5k77eTdlCYetEggPoxTHlRLl/lOIwUWZFTTSuupcXx/pFFtIlLesExAvJ+lVk8bLqRWB2OLxTUamRxRMFRjhzyDFtelsrEXR/ZJ8YPqLmiSEqt41oipRdoY9vyInntUoCip3MUcIzsSOn5AimT1Blqyxl2a8U82SyNMDksacFKfWTQhugeiVBXD0kwxnEfjlPi6COubjeHl6VJFe7HmxSc4Hgz3sKwceH6Z9cJqnEjWXJ25OBgPNmdGE72Dw/uSSQJfL2J4YPx5N5hG4cD3YO98UQi3t9HMGGUBW/F2xS8neNBvIPhhvKmOC+gV1hqWrVUQgEVb9XSjaSaocTa8lIcbCuZEBaF/SQeUvAwx7tkqau5Ypd8lDW78wVrXObnezjei/dRTlwWS14OL4ilk/gAxwdlLfBL16hZzVTwoblSWka7s5jNUYwCeAQe2Qg/yvExfJzhOmqEZZWKoT68ZCkjmRN4VMEnOR6TSq5bgtbh7k761LyQ0k9xfBqfoZqhFgpCo2rasixQuPpTrn6OIhirxhfwuILTHGekFmsWad6yagtrTvSXOL4sqf2W7jD146x0nOPmWABfwxMKJjnOYYq6OOVANKPrmZwg2OXzukbd1RyN7qWHU2opX1u3yAZELluCeHdRS8nkJVw/iacUlDguYJpwbSutkQNTlPimsMhU8pVqpLucOYHNtz+5e3gbw9qea4hdIgrI05hV8HWOb+AZhhuXoQlhS67N9Yz9i7buxaUuaXGXnhZt0uPflMH+1lUxnmtGi8ZYJsF3OL4ru65ftZtEUvfjWcrEBmfaYOkNkur7HD/A8xRlQ4wUTRnv9mX35vmiOn95o6veD6lILY/Yjx9TA27Iytud1UBXaf0+kSalXsB6mSI/4/g5fkGVVHVPU/k7sGjlWODaufwLhYJfMtz5svpIPF/IBfAiPH78hmFfwdBisWh4R8yU9ToWvvve6D1NEZpHw06HP3FUjLeMyabTYvfKE+WXk8jcgciOyA55g/wdx+/xB/sDI1/I5sSSub7ALZSuGBJJsvFGeq75cKHtGkqY1NFetWC3QBsGx4pZg962L+Tq5To0QhcSf3sq535G8bimCaOLrgKmvIFWl5FiM4Gwgj7MPKiT9xF6Wyuv2TQG5QcXjVVg8iJPzz/SbDVRS/pA4wWwxqanoJyD/Pnpg+lPLs024sZo3DCNmn2NJdQ+h5pZrBkKhi5g3cVZ+Ifo8IZJomD4s32WXcIqhYo6kznjcvkXFNoBTk1hY1MJN/U2l9D0KJQpbJ5spIWtfc3eEtpi3mafHHzNlXKoDO4I0bxzAvUtRHkadY0hb4i29kygagr7zqBSMgj2uVSdRDXwOGKhyuD+Eg5O4LbGKRySRzy0dG8JbywhPYNRD0hiTAkpLSVop+APKWfgbZlsuWzFHVAuoVZB83/RDoV0V7CTZgpa7Rf5B/lsxSXQjbK1g/7/bfuOLrOuzU/Ai0oaH5RKNDXPwLDl9kklT8PnPWuvz6BYYavjDXntDU77+05jvffsFMYnEHQsr5G7NPo8Z5uap/FAzBfyPYtIyDeDdzLK8BrnVN0ZrAj5KEzvnsH7K2hd8ZJpnrPzhq2F/xLqSNtLqKfnSmaPJ2s8HTLI1Old5YdIeQmN3lk8MnQBH258EkoJH5nBJxhp+6ngZ+nhrNXO4PP2Wglf7HGpg1+h+TS+2jSF8zOYkXZfpO1JOL+/4K+umO2ELg+NEQmCbxMotMdQ3+hyoenF4PeIU5PDvYTnLp6bt4RgGaaBKq7La7Or8k2zeGHoCrVrJaMfXWZ0AT9xVKmQH1Pu8U7iKI+HXYgSQCew1rW7ad7Wn3rgwm5eEwUVm2ws+PE3irjDrt5mBtTO4kXS5FfncSj462n89jw2OknG8HeZejS2Upz+0RH6H1BLAwQUAAAACAAAACEAFXnroRQPAAAHKAAAHwAAAHByYXZlZ2FnZW4vQ29udGFpbmVyRmlsZXMuY2xhc3PFWglgG9WZ/n75GFkeJ4oSkhiTBKgJ8hFPTkisYEicODGx4zQOCXZaYCyNZcUjjdCMQhxuSjkLlDZAoZTepQVaDLSK7RRIz1Calp703u2x99KTdru76fW/0ciSbMmxCS22pXnH//7r/dd74xf/MvYcgPPpJx64UCKhVEYZygnefep+VdHVWFjp6tunBS1C+fpILGK1EEr8dbsluAkLskDdViISC29MRvSQlvBAErgqCdXxhLpfC6thLaa0GjFLjcS0RFtE10w3qghzLzeHTEuLKsHMnKmIxbNleDGHSarxuBYLEZb5OybSCtR1FCEfECjmypiH0whuy0hPEub5Jy9hWA8WyFiIakJZXLUGTEK/vyNiKA7riqmFo1rMMi0joSnim6VRggPJ2KCuDmkJpVU0u9PjgaJsJq2IzqsTmhoVM/wI+FjzNTLOwCImzZLqQ4Ql/lz4/mQsaEWMmNLmNAKVWIIzJZwl42y8KbMDk3HzJkXVOGGtf0psU/FGOEfGUpxLKLU0k/d/pX9q4cbR70hooUhQtTSb2zoZ9WjgveyP6JaWIKzzT72oOFMSlhHOsmdjvEGMUFO2G93J4IAwqc0Hglpc4JKgEBbZYAwlprYbVpuRjIXGQQRjK2SsxCpWvRaNW6z6Gn9xysI71sg4jz0F7rBmteqqyYYyN8+i7EEGXYdmCQEZ64X9zZ4wT5B4/XY1qnnQggslXCRjAzbmeVzGYN0DqjnQaoQ02+fa3dhEWB0xmhzLbHKMsUkoIu1ITULabruZa5aCVJuMLdjK+6BdmVR15uO03P1MO3mgrteNiwn+AkQGQv1m09ZNbd25iN3oINQWgDZXNXWvyofcXph57YDFLq6FeMVmpzlx5Q5CfYGV6sFkQmvaIL7z4XcSlhaADwfjTVtad+TD7mKNcPTpj4RFJNgtYw8uZZvoj2h6KOs/uTqaOhI5QBJ6CWtyo4gTOLJ7pWT3yuGm1eGjB2+R8VZhPcJWdhqG5cblBN/kaFkJFX0SgjJCYCvx5fvGDg5nBJfRTwgUcN69RSXJw8AWHcaAhIiMfRhko88HsaM5Bwk9IoKE4i+EYao440KNhBihroCyhM0pwuYmKCiKuIwrhYIqWUFbGSqtJOaDFDeSBE//uHIlXMVx1UiEFTWuBgcYqxoyjLjCqNtygDgCVBcEEhJ4cABXi9R4zQS/yehttwf7cZ2M63EDExe66LZUK8kMXejvKIo2ULe3ozhjNgI7ht4k9vdthCb/3gI+O4VyS1Djxi3CxPUI5zAJtxEaTKPfukrlZKZG1YMcetWrTDM0yHkusT8S1EzFXKWwBzoL7uA8UGBnbJgJu+LBO2TchbuZnLlqmzbEwt/o75gBtUDHtCjNKMlKeGdhR8zGHSUbd/LoSHgX4fSgEVW0aFAxbG3nsuvBPTgk4z5hhxVshxuTwUHNHn1Axnsyo5zY+iMHKnEvHpLxXjzMNivMI715rKIdBcypkICT+ejT1JjSkcW1UzOTusW7XopHROp+P+FM/0kytI9t+oOiBvkQ4SJ/R3FhC6f6S2JqYqgrriVUVpxtqh+R8VF8jCNXxBKjHJSiRWNoMaZOTmkqmy9HjWDkEzIeEyWS1K+rVqca93FRyJHmk+xFQko7eYwbQ59u9ClRzrS6aWt0I/fNLrtUMD14QlSzw+w5BcwojcdOQhPc4Uk8IJY+I+PT+AzbgpmxBcImf7Ednj5bATcOczAWIOOVdcZpRzlhFsG2cTJ8BXvuERmfxbOsrV3tnZu7LuGsOC/NohWJasqmJKtdFIwejOB5GUfxORZIz3BEiPlnyn0h7LkqCIpqe8Cy4kqCq0+OlmEt1C5Mqk/XmI0v4IsSviTjy6KCWzq9ZSIu2Ubig1uYwlcI5xbYUS4TFC4T8nbTja+ybhwICV9jzxI0w4YR5hwX1I1kaHz9eM31Ag5J+AbnxJOB1grN2I5sK0esZNN5Cd+W8R18l9mOO3azuajdzAA9u+lxfE8k8+/bR50CdcFMMebxoMYjSlg9oMTVMGOzt4BJ/hA/kvBjGT/BPxEWTw3OGdSJHht0nTA/r8oeN4JK/BQ/k/BzGb/Av2RqnzwQDrVmXE+jMvjkUZ0XDbuzU2xQ/4Z/l/AfwqD+k/krEl26k/G4keAyZ5W/CKLeqSJTBWo8eAW/lPArGb/Gb7gsm0Z2tD0oP85fmbRPZFJf+sBL2MKSnQKq2uzJ+XYcqsSr+L2EP8j4H/yR0Po6IGYb7rOzI6GnoA2/Xsw/IJj/f+E3fxStP8n4M/7C9bytqYlXAE4yqsStBM7NRIRr/afCymsWxIxzTBTZ2INHfKikUk7JVEa4f4b10+uhxmkkeh+rq8aHKmHP66hCJg9V8gmWq51NWlBn+qG29PnpZPc2HNd0UWjY4AEPVdEsiWbL5KU5eddLeXCEKs6lG4IskBmx3bzU38sVOK+eK9M84sKrJCxMbam/aLWcO+ShBbRQomqZThdF24ppK7F7VeZurGRQG/LQGbRIosUyLaEzCetPxRL47C8OeeLaiSNbXtgS0IFKOpsTIHF5Myt/RjBxjkxL6VwOfhFzV4I3kONoSBxbckXfaBg6l48sex3VS9QgUyMtI8yZBMGe0Zdu7Vb1ZPomopfJkyLTcnFvUWpGDmpiYKXQ/SpBqL2gk71Ka2Q6T0SU8qiaGNQSHlqLZonWERYVTTgi0XgoIODW5yX6QkWGAObYH/VQC10o0UUybRAbuqRI6ZzdvnI2l21iB1tpk0SbZWoTO+ifbsnN+YoROEMCyVaxA8u45qeLZdpGHYTZoljq5OJkvO7f7Z9+ST+D6t9D26lLoh0yvZl2Tnnudc6n4oohfVGwiC2k+FFVHIGbPWihS2TaTXtYZtNSE5a5JyLWFjwU9wrwHpl6aa849aim1c7HrANd/cJj2+vaxfRbZbqMLhflcbLPdO69JliQg64M6Z95HgpSSCJNpn4KZxJ/XiXJ6Iz+bo1dKMQSLvBfXFeo3GSoTe07N7fu6trZw2gmU+RAw+UfixmzHOMvTd/GVbHygoN8qNglygyJmOD5r/HGWKJ45kqFMbR3jV9RsoLH26ZEZgbKZjAHqqI7Eo7xViaYr4P/kIvr9ZNhW1hX973RZ/2CfEnEdfPS7MTOdCaJ7NfS2Yx1mKNMr65G+0Jqbfr+onbFclFadcw4IRR4NxEQMSAP+Tq7FjqleqF4sTmJ2lrCb96AYuJU5Tul5ZwdHSXYL3Zqz7cL9ylzTeGdy0dzHif3k513M6loOvjWENYUTQZTm1Q+otX2CXEGWaW49eQj5qyemPJy6O+SyiZysdLW08nuSwvqqcpBJLJw7Qo+90/v0q13wsrlE2rKom8imaR7fVB3Xph6uZbiMJxQ452aNWCEzNnl9C4PvZsOSXSfTPfTA4Szsygisf3GoKZ02IR5hdqvBtnEhjiHRnN7x3NZcRalCWxVYyFdM2s7DGMwGQ9MKWvewl1Dce21TaZJTr22bvJsq6rr3Xx6DnjpNNbKQx546L0y3UV3e/kPW3ns/WLsAzLdSe/w0p7ZFfRh8dZjrpc+yiXaVK8bcgVmPI8KPB+X6Xa6w0t38MDjHnqCPinRp2R6UrwZm5N1h/EqTYoZse1JXffSU/ZpZvp23ssUnhEkPy3TrXSblzp44LAYGJHp7XSLl27hgSNi4LMyvY1u9tLNPPC8GDgq0410k5du4oEviIEvynQ93eAVf8cIG041bQjeviLwvijTtXSdl44TrvO/obGaOfq64Oglma6ma7x0DQ98Swx8W6YhOuilg3wSaY/Zl5aqaYpXTrPyb6F4s5ysI9EPCOdMyzck+lHmuqcoKJ8P0sBYDvEiGPxZSAMUAdE+u3cZThfXp9yew70ylPPMoN0j/gXK6g+DnrKrVzf2oRol9vTNKOFfoLn+CKSew6jwySnMauBPCr4RzO9sPIYyGm4cY/QYxWIXGsZQK5p+F4Y7R7B8GKW8fhHWoNF5NmExVtv99LOJWdF5biFcf8JiCUv+ivlwSRSV0AKSyKArebaUoRJkCWEoyUIuzPDouh4SKvnZVZ/C6hTWdrpaGlO44HEhy538KT809vy1/Ew8/LLrCD+3Hgs/coyfNxx/+bYAP3dXtJlXCxlXzv2dmA81+lpT2PwgtpW0PIq2Rl+73buglHtrG33b7J5Sxr36Rl+n3TurnHtnNPq67N5ciXuzGn1vtntl7pZFjzFaesY5HYhTwlL+dPDnEH+YUZL4c2m9r3sElxxFTwp7S59FS0+J7zIeuWIE/WPQHf0OOxuRAY6mYPB2+BLi67L0xjSX1vsse3b/ERzoqS49jIMpXDuCG8d4Rx089b632yC3ZjDd3jCCO4czvXuayzIQ9zaXV5dXl6Xwboe2aN+ftYNRPFiCMbwPqC4fwweAEXx4DI8KQh938cTjWdaf4OWfmiDBkyk8lUWWwtPNUpqyL2XPjzS7q93V0tMYS+G5FD4/hmNZGdIoXmhmbC/azePVFSl8ndX3Uk9Jhl0e+Wau2X6rexQvl/BZsdozCnbEUfwzoWQE/zqG/8qgpmGxZ7ZhLsasP2MrWyNViR/P0nNOYMv8E9h7AjtOoLeged6Fu7klXKif54QL9I7gv5mD347idy44nHH/f5mpxowe/8+F7fXLRnGCcBSvjOKvrD5id65fNkYlab1SeUavwmjSvAqrcmjvZ/fdg0sd2meKf5kSB1LhGg0pcnc2lqZIbqxPkS+9KsP7VV6PCGKTokKK5tuAPM1Bz5me70x7eLpmlM4iZGA4VDswO9jOBelAY4pqU+R/SMSJ+gbu1TTaq5r4rBoapRUuHKUFTGaUVruQJ3p2B0pAMmPnBFOAwfMzxDkhFZhuzkxzAiswfUFmmhNeAfE25onHWdKBaWTNijg7l7W65UFU1TeMUruLjb40x3AkuOZcJFErr+SU7qyc52B3M/bOFHVncHPx4ED4HNzlDQyy6wlnngsOZ75a6IOfVfX1XiVFl5ZekaK3DKdjN90zHtrn20hYjHl0xQj1PYOxdHx30Tv5+27Mons5gr6HHqSH7db76BH6oDP2IfqI0/oYfcKZfYyGnbGn6TNOK0WjTmuMnnVaz9HnnNbn6Uvja7/sjL1AX3VaX6NvOK1v0nfou8zT6SzYSzhOL6MCr+IV+l55BX2ffkg/RvXfAFBLAwQUAAAACAAAACEAAkj9hXkGAADrCwAAHgAAAHByYXZlZ2FnZW4vQ29udGFpbmVyTG9ncy5jbGFzc41W6XdTRRT/TZP0pekrlBTQeFp8LEKatI0rQotoW1ACKVtrlUVhSIbkQfoS35uUiqAi7juKCyiLa90VpQHkHPCTnuO/4Bf/DI9HrXde0yU0oOnpLHfuvXPv7y7zfv3nx0sA7sS5AKrg0eDV4UM1Q/0ePshjWW6lYxt27RFJyVC9wrRMuZLBE27u1+BnmOUyFaSZjfXZQvTwfAAaPDWoha6hTscMzGS4Pm/zQZHmaWHFunOW5KYl7EQu7TD4k7QXlqTlzMSkMlLU4ccssiImBul4o51LCsfJ2U4ADZitYY6OubiOoWGK6h4heYpLzuB1JCd7bw8nJp3olbZppTuaEzk7HeN5nsyI2P5cbq8QeWHHlByxcNmhIcQwY1IukbPSvidGx34BNGGehht1GJjPMO/ausi9tJDd0hwQLmZrfXB/S+oVQDfpWIwldFeWS+HIDbaZNi2eZWBr/WgmgVh0kR9RBgTQijYNMR0345ayyIw5xRCwRT7Lk6IzS/LLKrhdCYhppABZdZuO23EHg2/QdEzyIBpOVIC4gr54c7+KzZ06lmG5CmzGzKZsYTEsCl/1djfYCdORHbXowAoNd+lYibvHAzBxTPpMKWwuczbD3PBU6XiJTho60aWhW8cqrGYITmdh0DLcWS+GpBuOrUriPh1rEKeUsVzy7PBUXMYSnzJxHYluTz12S8vygyoYPTrWYwPRBrik2FPyzqnk41aVLlRSmxmuu/K0q0DwCDuATfCo4X4d/XiAaozn88JKMbSG/0/MSmrIxC2UODGlaZuO7XiIEJO58fQo92oi2g3YoWMnVMHYgtOdSytlzn/US/O2LuVmUkcKlOYzKOPXFwa6J6JPQMcDSCOjwdSxB3vHu4Z7SZyqPy0oMv48tx1B26tg6eoY0GEhR7gP8mxBbNitciE+1bWSOsqFR2BrcHRIFBjqyjoL2ZQvyCvqpBTq6ZQK+aCqd5+OITxKdZISeZkh7OOK+piOAy41mStYMoDH8YSGJ3UcwlNlTaWHKxnPAB8i3nA83uxKP63jGSVdlyv1gm6lRfnynI7nVVJrprN6IC8fVZX6nB8vMdQYnVZOZoRtqNi/orLoVYbGcliuzJXXGW4z9glbGDyVEimD76YKMUiLkcwWHLXO8JRBTdSWdCpzhiPsQUEt6A2qqyntYLPYXXB41o+jlEKG6Rh+vM2wsMXYVZBl6vZxx0hSjil1+0yZIcZ3KS1Jb3qA2ruRHH8VnDY/jjMsMfoypM4RUpLhRpJb5KSRzJAzos3oFdIwpbLLj/cJFIOnSbgtgCM4qV6vU1fJoX7F8YGOD/ERSY1po6xPXLtfXiMzpkPRQRG5N765t2/H/b2qCU3XTOGlN5CwtWS/ymIG/b7Nnd2rd/TEE4l4L8n3mmmLy4JNR4vL38QVFVJ9W9dK0hn5v226uZ9C1Z1LkfI6qt/kXlLbx3dlaR9YPZSkZDbJOg3fUt+uWPnr3GmCVcMZegfLzbLtQp4iPYXnB4aqbV3kqi0eKZi2cBNbVW/Fd2SSb5UqLnr1aunbBPRlcQM+xidg+JR2Vain/TCWTOwXEIU+OGj/mbv/HEH1xLprKkt3fqY0D7mzz/3/gvZf0uoArb00d0TOgUUuQttyDjUjCESD9UUE10daf0HNbNwwjNrWIhpnYwEfwaJItCUYDkaKaPEUcesZEmf4isYYqkYxH14NtRoaNLRq1CUZ7UbJj3JqFe28+JqEqsmSb/AdjfQIj1nFasmqGjr7LdpSxNILaGdo94a8F3APwzH8olb3MvyE1nZfyBdcW0TiOKqHR3+/iCayf2N7dfQiNtGql8T7gg/SEPLRUMTWUHURD7dratp1EgsjV2Vs8u4k30Laz6MvhrRLrvpDkbMIhHznsfs8siHtAvIePBBpGsGgS/TuXOqPEMv+Of7zODiC/eqSRiIsOnoC9erkcOnk8PDoHZOozUP1X+rTsfMvLCB0/sZGAkjD93V/YM2fBMhUkKB6Ismp0M2lmb6UEFBmXcCzY9rU7yxGSuH9moKrAv6yuv2ky3p4GJqyciXF74Xj8Dc2nYb3jKI0fYyFJTiCLxIKLi1VxMvB18YwGYYvGGn3XsSRLSW+qILtTRoaFdtbtGhSi3cUkF51dmyc9N6YinM4cXnC85montHNyHnqfp3kuuuqlw6P0FyccKINHvoDQgrMwVNoiDZSANSapvM4fXkSSw/Y9VO1/AtQSwMEFAAAAAgAAAAhACfgsz0TDQAA/iUAACEAAABwcmF2ZWdhZ2VuL0NvbnRyb2xsZXJBY2Nlc3MuY2xhc3O9WQl8FNUZ/3+5ZrN5hGQhwEI41AU2By7IJQlgQohJyAVJAAExDpvZZCHZXXdnI+BVa09ra1tbLdTeCrVqK7RdEmjVXthaa++qvW1rL3vfHmi/NzPZ7GaXGJIgP7Iz773vfff13jz+ysmHAaymmxRkEOb4g55QWO3XulVPpEcNa12eFrVP26r7eyN2ZCFbQY6AAhuhYK/ar3p61UC3p3XPXs2rE3LW+gN+fT0h012yzcFo7QJ5EDwORwOELndTAnpvMKCHg729WtgT0cOa2udRQ35Pdzjk9fQv89TEV11tmtqlhevCwWiIZ33+7mhY1f3BQGVJ0zALbdFAQN3Tq1XakY+pCgoECuFggSxy3VogAWe116tFIoRs1adrYcJmt4kqynJ6fNGAV+L3tEdDoV6/Fq5MR6dk1B0OEOwOZKBIamAGYdeEZW8I+ILpRXYgE0V2ODFbwRyBYswlVI2HWruxaiqZMKVb080ZSZqwwV3SNH6sBvt2zMcCBRcIXIiLCOsnho5gkyx6gyGNMN2dqBsG8ge6DXoLBRZJYrlxcRzsyG5plxJChTt1V+rMWdSejTKBcixhB2fkBN/4jNyoHdim9ka1Dok20cxncS4plUdgKZYRHEzY9ObWkGbGBaFtwpZyjcBZmYvlWKFgpcAqThZomVz0HCxttdUbO7e3NXTUcjieD+7XCFRI1rMNIg7kYK003jrC1e6J+vXO18oGCi6TxBw2VLOzdLbV2VGDjQpqBS5HXVIyNV2ONRLR1bAe2e7XewhFady0ZKdE0iCwCY2ce3u1QLcE5dzbIBeaBVrQyn4fie6JWDiL3A1po2QL2hS0C3RgK2FSkzTBacQdi8KkrAQT1SNN/ggHjMOdqDg5V5mH7bhCwQ6BndhFyE9e5pD369KqQc7aM5J2N1jzjGE3rlLQKXA1VKaRCkJQetRIi7ZfN9S1U+7wCnSB80hWwJhOTidmgatUwDpcN4HMGtXt8GOvgn0CvegjFCaWJ1WCMm/eaDisBXRprpKmFAB2Zj+CAiFcw8Ztq21v3dpWU9tOWN2UWrwjGiPz6wc8alTv8VTzTzDsP2hYpk2LBKNhr6yYPszOg46ogn6Ba7GfsHJcqAhTg76hsLDy8qXnnGCtqVwcxHUKrhe4ATcSFidwFOegXg10SfVu1sJ9/kiEWeGiniVTCSEpBY62o1La5A0CN+ONrPywdk3UH2bG16djfKwoS7ZJpG8SeLMsPXYvq4T9rkPttuOteJuCtwvcincQ5qZtT5o1Xe1SdXbeKWHNGwx31Zj7CWvGpM30uSIf7xR4F243sBpC1vQwCIu6eGw2MmR6j8B7cQd7Xp964Bz3Gzy8X+BOuT9H28/xHFHwAcLMkbAbov5eTid23IVsGz7IbZweXOA1qC3Qe7QFYSPbLOiW6WaBhPqQwIfxEcaqhkJaoIuwxD0WJ7PoVNrwMQJ5JKZPCNwjbWbTgyaMFPqIwFF80vAOXzSi9hLWpsWfzj3iUVK736uFjHIkneBTAvfjAULesG+w7648l2gxclq7JvPSp1niUUJWD+5jB9sUCQa2a3s65MCGhzjJRbTuPs40Eaavha0gtuE4QSSu5OJz+LyCmMAJDBAuSJ8ADW6GesfCjtbG2pbO9oa6loaWus7G2h2ciNNVnhqcFDiFL5i93IYDuiYj2F2ya4Ok+rDAI3iUzV9dwymuvdPE2tHR1NnAyGtrWls2cuIjrndfxlcUfFXgazjN1IcJNQR0rdvIqv2yxWr1ybKRVAQtCOblQXxdnm2+QWgckxl2bUiwQ7MaqkyDVQbNg/imwBPSqabqwZpgX0j16iaKPDyJbyv4juwNOI7mjNJE5OF7+L6CH8i+1TZU1ZIaUhldPxJ4Ck+ztEZoSGkXucecbX8s8BOZavOMXmzr5o3VHbV2/Aw/V/ALgV/KulB5luKnhfuNR2KJMAuBDIHNaljtY7sW6MGhUjEcW78S+DV+w/ZXjaatg9v6dWMOrnS5V8Fvh1zAUGW9Gulh69hZwt8L/EHaISvAh9o8PI8/KfizwF/wV06KSbYkZAR9I+LR6gJSZ0pG+IEdz+Hv0pX+IVucEYvSIwj/Evi35CSfvb65uq2xc3Nb7eUNV0gz/Ffgf9IMWS2tLbWyLr8o8JJU/oygb8RRwaixUo4zAq/gVe5mQlF9RM19La4TpzgxEQnKkAnaxi2SQcZGWZwQOAFfy7bl/BvkjJtPOYIUYkfMNnIL4aIUOdOEO9n5+Ed5hNpJOScxPpoiKN+osazIxn5d3lZI9goEFUopCoz0qhmNKXehOmtLp2mCphtRwt2K1KCdZki+ZhJqJuGQztjIKWj2kHkTliXxYkFzpTWnB31JGw1ObDTfKD1GhTP0fIGgC4kxzbBqttwj5Teji4Nqy2TfqmyT5wGmvYUWCVospXAkSyF1zO5ZE+ziR6Gp4IRlwq2TzNKoh6vRj17cqLT7uwOqHpU93fHXkbG1qf6/fnRm0+5gDUdDXSM1XNil9Woj5m6enCumCSn7vvPPw6TpdXqyVw+1LsJ0aDO+CDdO5HLAxDkxlR45zwxMmj7nsz5rzKNru9U9JmVswi2TdT82IYXe/3pwMWlalbl3Iwd7t5FxOsxie/2Eb6wmpMEpXEm9+7jIW3a957yyM2mq3O8+503nfPN/FtINI7qjtaOeL6xubH26Hop7il61b0+X6jK+XbhWczM17q8XyYjnWIhTPc61irB10m5Jk6m6h6mOlj1cK8f9EeWs9+vJjBRZjCTmf9cKwtxhBlPKhWs5oX6SPu1sI8y2SKVUd9clw4sp7YBr2fBiSjfmWspN8IZgkI/yYTXUrOk9wa7I1BxqslMztSjUKmgzbSFcOKwRf6Cfje5pMjDKuygfH1iD4QN8MuxLHD2ReMywNpkEzGNZxNUUDO6Lhka/oUra2HEgpI1v0SQ5+t6S1FV5p9rOx5rKAthYKx2y5d4qqIEu4tF2ObpCUL0xktdXtEtQHV3Oo91ydJWgWmN0tRypgjbi9gJoPNElJzRBG6imAHJ3j5zwC6qiah7tk6NeQevpMu44GgIBLVzTq0YiWkQhPgAvH4dDEWad/RJ+6ghvY6LJH/vsiZ/VClMihjGkfLLJjV9qK7Q/+dPxyPM5e07CCV2h6wgLx+Q6Ct1AmDc6KCHHBMYy5CML8t9MZMiv1CBy86iQD9zEz+zSE8g8ZgDkUgmVIsNYlsAZ/MwrKz2JXGAAUx6SMFTGPxlUzsBL0gNPSwt8MXnSAU9PAV7KwMvSA89MC3wJLbeA3cg0RC0ujWFWDPOazaerpWxJ+UksTtm9gnevpFXW7mmsDklKYUqlQCLgaga8lNZYgDUMlinJMfqLj+OSI1CyjiIrc13xYUw15y69F9llD5UWn0SliYmoQioYmflV9DIKyEJcCbv8JG8hnm4JaystO4n1ySysZcin8LRlvKUMJ403s9RRFcOGQ0xXvtTH0MSc0DBFBRlFVQqzbJcnZmv3btaSFKCKmd08CM6xTWWDuJJwCB5+2UN4FL7mAfQcR6A8hjCr0ny4BhHJxHEciOGmo68+eSxOJg8ZL8OuYPeLWMGkCnGHRcrDhDINRssYXwy3DOAt64oPSREHcFvxA3EMOWC9FHHMydt4a/MWa/Nq3tpcXloWw7sPo1zufN8huMpP4a4dJ3DIcTiGu1mSux0f5R8GujuGj8dw7yPD7Nkk8lUK/Iz+zjhvCy1150uM9522rDjMUjYyRBVzJO904h6mGHovPoUHdzg+4zh2HJ+NYbD0OL44gC+dwGMxPJ5otXUFdpnOLILzeK+Ux1E6iG9JJdc0s7q/Syg39jAsJ0ITlpqZfB5PviRlZ+nmtfCPqyLLmTWAH1ZkO7NPY1r5Emc26+QQco/jmaOYwmNe/WkMz1bknMJzO9h8PGPYzJkTw+8G8McT+FuF4sxh+CGvXWWbcwgLndmPIV/u/qfhTkUS5D/3xkGOop6hNg4hfCETFbnlzlxJye5UnLlOO6MfxMuZ2F5kO4zpTruxvUAyJN1qCI9cXDRkuGmUycZaMmQ5Z9aw6ZzKAGUPe3EVpryKMuQomE9sRfZn8z/QoODgGZTwr4LnqwwXyquirDNYZ0AczKyiF0CLWbVcdCwzrLHcagmrtolFKo1RLv8JQ67msnLTv8vL2OefNbVmMSMttDHunZdZaFylbJHm8tOco8oHaOphFJmRUzZIjgwOlmcY2bGEFMCRUsjMFTIyrpMWMs1CVj/MUxH/zRqkOQZPzApr9AhKhxaMGCgui6tyHiuvPJ3v54HOoM7UGpOsi5OcZeUQMYzytmOWlPXxXFFsQRWUDtAChnLx38IEyIY45FwLsjAJkqZuN4tLBm3i3zbYqBGZ1Ebt/Ge+bYu/7Yi/XRl/67Te9pCXfNZbd/xtL7/1Md5NrNgtFKAQnDSDn9fAyW8BCvNzPj8jPLLzU+fxcp6JVjnh43E/jw/StXSgykkH6Xq6Ec7/A1BLAwQUAAAACAAAACEAvIY04z8EAAC0BwAAIAAAAHByYXZlZ2FnZW4vQ29udHJvbGxlckNoZWNrLmNsYXNzfVVrV9tGEL0LBBlnocQ8kkKaJm0eNgWcvpOapnGECWqETW2ZFLepK8xiRITkSDJJ+sof6B9ofkO/4NOCT3NO872/qa9ZYTAuPv1gab0ze+fO7J3RH3//9juAD/Esih70KujjOIV+huEtc8dM2qZTTebWtkQlYOifsxwruMXQG0+sKIgwjNQ8c0dUzapwkksiMNfNwBxAFKcVcI5BDDFcstxkyytZcZ3Ac21beMl6YNlJ1XU2rCoBl+6Vi3mdIaa3oxYCz3KqKQk3zHFGYnFVLxaMTL6cTS9lolAwIsmOMlyLnzx4ciexMoBxnFVwjuNVTDBMHKOvHnFTN0XlIUNku5UQw5jeJc+Q2XmO13CBYaCQUYv5TLl0j4GVpOUixyXJ+SzlZuSJdsHIkcOCpmfKy2ljUfq8yXFZ+lzs9FlOFwr3c/n5trPM9SrHNZlrf90Xhu3L8wmOKRl9LF00FnN5rZQ2tFy2nMmm7+iZeekxzTGDWcp0MVcwygfwai5rpLUslVHNFbMGEdaiuI63FbzD8S7e67xWbV04gRU8ZejzhLnOMB3vWo2E3uVQSgJ/wEleNxiilq+62zVbBCKUUEnBRwzn/nMHpuUIT3erfgRzZE36orpNYH7geiIUUOjgR3ETt+Ttf8Iw1Z1RNwFEkKZitHU4e4RIq7oTSFiVYx4ZUpsnHtUtT6jSwDDeRWOaRLxLuj3Uyqxjbgu/ZlaEzFzj+BSkiN6qIICrXQASJ7fkwSWOLHJEwX3sZA8RGUbjXf0/Q15BgcNAsaNvDxxIMZSHafukk+MMDro6lSjJgPc5Pscqw5AbbArvWMjxeMfF5sVG3TftVARfMFxoGXzh7VgVcbKWD/CVgjLH16AmOtMOrTmBqAqPeixwD0mOxbWuyT1AhWMdREXZMe26yG1IUh2+LThyrmJTgcWxBWrg2EneBFLZpCOCdKz//8xoladLwbrVQzboNocjJ+epiu36QkGtXaHjPRGOl8utIaMUMoahZUlCgyR+PzCdYEVmSeWazyyki7pR1nN3C+EQoA5U3XUyDRYCs/JwyawZ5potXTdNP12niyP8ihlYrkOS8+r0jGaeVERN7vgKvqHGbmdzZCGVaQ5dmmqbvi/I7/vOpuzgTdmFb5LMOH0vGFz0YgKPMERrjz4kPbhN//1j/1OIyWlL6z760beFLAGtVFozel+Z2gebegFltYGBBl7ZR+xXjDUw+RN4A6838EYTV3bJkaFOTw72D01NphABIIId3GgBDodwFKaB+M/hiuExhesJrT9SeElgq4G35qZ+wVgTyaXpPbz/HPEXuLkqt2KpfXyc7TSenondntzDnd3p2MIeFpvQ97D8HBGyrrycjpVoLzsz2cSX4fYQOTexNtPExss252H0/kUTUMH1kT9xXqGGfRKWg+Ep/ZyjkozSW+YQkRT2YO+2sviWntGw2N/hh/7Iv1BLAwQUAAAACAAAACEAw7FFEdAIAABSFgAAIwAAAHByYXZlZ2FnZW4vQ29udHJvbGxlck1ldGFkYXRhLmNsYXNzrVgJeBRXHf+9ZDeTbB4lCaltoNBQQ7s5YKE1tk0iQpYNJGyyNLtJgYI4zE42Q2ZntrOzAYq0XtV64lGrrXe1oBUtpX5LAC1Uq9WK9b7v+75vRfT/Zjeb3Vxs+ML3MbPz3v++/3n6wqnHAdzIXB6UoFSCi8ONMoaqPfKo7NNlI+YL7d6jKjZDWYdmaPZahlJv42AFylEhwcNRCc6wNGHJo2pMjqmGz28atmXqumr1qrYclW2ZQUqq1qimqAyrg5rpy0L7lByoTwDQawI5nMFor8BlWCihiqMaNQzVE4J1mqauygaDK9I/EGBYFJxy1+5BLS6X8CyOK3Alw6q5MSeaMdXePGqPaxK2TYtOO7yNM6khAHwjo7a8W1d9mwcj4l2A7Yi0mGMJrmKoJPKBfaqSohuG5UTWUSFla7qgqqQsSzVs3zhIeyWW4WoJ9RzLcQ3DTZcqBDlYGVaVEecmsE9L2kmGB715BgzblmbE2qc5mY1n0rZUOe4LJVRLtjXTEBZV99ntF1FrBrX9Zjyhq44WXSk75diuHA0cK3At2U7eK2t2yOpL6bpwSbE0GoOTY5vIXgYvRyOaKMzV21OyTua43DsVsHG7By1YKWEVhw+rGZbkWSM5LFtq1Ncnx9UBkoJIXEHuDTsm6TKtflWOqtZGy0wlGK6dxtaNU49ErFzPcQOew1CRI8YQKspVPUXbVcJzGVryPatrAjLrzwxbcuaQFktlPOtBK27iuBltlN0kWUSOkcLVBREcVm2K2A48T8JajudjHcOCgluydjKr0ZICzAK+7TVUojo5/NhAuW6rScKrLwAfShmKEMq3hRygKbKtEt8ubJSwiaMbPeSJGWiTBEOabquUfTd7Z6c4s3weBNEroY8jhC2kyhQ4v8gRhSKdTOS2TUfzZdMpnAN05O/nCCNC9lUyx1Q9vbPhTBPZ5RhkqL1tR+LAet1IxQ+uWrnzwJqW61tXH/RgK7ZJ2M5xG3YUFPxM9BDbuGxTlZicCuPRul2EwAs4duGFBLs7pelRYcbNk2rjxQKpYZqzzgwxMuxuKBKiHCqGKGlmpqvIOgm1xdQ1ZT/ZeEjbp0YZmr3dswmTj0S8hqFJ2MMxAqonG+dJBwr5ZKFwSW+xIs2fId0Q/9YBQssEx+0gwapF6Tap8YW1O9TO/bbwdNDbM5/uG4bNkcIoDQ22TCG1c9qyN5/89nHsxx0UAk5AioyZG30i8iIclHAnx114cWFe7E/aKlWM6mwdjWhxtVfTdS3pzEQ9oli/lONleDkDV4iyrY4XmTvn3lovKmhPz5za5is4XinapttpmxJexdA1Uyt3eMoJzRezEopvdE3eZNTgz1MsbMt2KunBPXgNx2vxuvEmJU4ZbpllSpobh4bMi2bBQ3iDhDdyvAlvZuidV+pUxLrWdwcH+mmUDM2z4BLewnD1hMO7CT4m6+KWxi9FTQiPSnjreKPKi4pscHtwH0rL8QBDnSIbhmnXZyKs3h5W6zNi1QuYd3C8E++itiYnEqpBCbCyqEljPIXK8R4G5hOUHuR4H97PUE4NK9sRar3Tzij34rBYG47M0CgGhds+yPGw8JkUHvD7A+GwODvK8WFxtiAc6Q+s790V2NodjoQ9eATHJDzKcRyPUdEvLsZpMlDMBJXXJm/RaZGpikBHBU5gTMJJjlM4TdvMtPgi3QdoAxI6BPyhvg1hcmlwVtB2ocvHOR7HGUoN0xLnZooo9Hh7LoI5h9x+BE9wfAKfJBPsMTVjspuyk4CETzF4ZyNKIZiLRQ+ewmckfJbjaXyO4aqCdIjHaTDKgVLilKWMvZZMY21Lvv8jw5a5V0haEG8TpxI+P6nPzrBOOCtLjl/DBtpi+ky7y0wZ0dxpOb5AoerkhGm1ieHmSxxfFpONJ2nLlp28VbOHaWnwU6RFQv27Ius3MtRMjVaKRspoQjHsQVlPUVxd1h8KBkODgf5dndsiAXI6o3lyYaS7NxAaiOzKhQLrLhWhRE7wm1FCK00l6XmDd677biMNbOXDctJZzRiuK6pzNG4n1bLKZybx1uLwJk3rIhdtWRnplRNZ/hVhLWbImQzrvhSaHVMh1go+lqqYVtSfkXli+r5Ih5xW800dkbapAb+22I2wIxIhkRrpSamjy/HdUbkhz5YNtOZVdZqmTdEoJ2iNHjajyYVl+I0Hv8XvJPye4w/4I8M1ExJoxqg5ovqCDi2xeA/JYkCn6lQZz/86l690FinDYJNsRHU12RA0zZFUYnZLFCBG9ifUS7vMsJwdt3HqrV/W9bBG+1EVmsgqfxGzxl85fokdVSL7eLdhqJZfl5NJMV8unnl8k/AvypdL6LuUx1M7LxWlzA8J/2VYM+cqQ71s2jojUaZjRVFek1gJrXmzg5KYGWCsIbuVUAVx4Up8BV8lLl+jrxI8g8X4Or6R+47T9zfxrdz3t9Ej/gZHvwW+G2V08x36qoaQFHA3nQB71OlzFfguvjfl+jFImetyfB8/yF43ER0hzbLjWHAcUhqLmpqZ86PuJJa6MYZnp3Hd0SzeD/EjghZ4W0kCUQfbCLapeQzNFWmsIeCzaO1teQoSO4LlLWnceBKUbKewHjiJQAmR23wSt5TgLDqOETbDj+nJUXIeSyS07pTQgZ842v6UuP0MP89K+TB9ldH77uaagTRufQDu0qNj2Okag5xGrBbxNEzilkxjb58Qps0lxKpzrRzDARLsJWO4+yzuSePVbe4693G8/jC8p3HvttO4b9sJvK3m/jTe3kT/a95NjzoXPdJ47wk8dEYAf+AhVIr3hw5Dch2Bq/RoTvBFcFdeEItrq4StEg4tLF1HbUiM31krLSUvC+NXE/WP1OKjx5FO42NpnD3mGDSj6i8IZUUOpY0QhENqm0joY0HS5tNP4Nz9cLNjzWccYi4y/ZMTpgtIePI8OD3H6VV5RFZmTbeITgSW1FTzTBpfzHiyBL9ykBl+TV78E/6Mv+HvTjS4abVqxT9QR7P+P/Fveh+iX/9ZV4dzOI8LFFr/Y4yVou7/UEsDBBQAAAAIAAAAIQATCyiPzwQAAEIJAAArAAAAcHJhdmVnYWdlbi9Db250cm9sbGVyUGVybWlzc2lvbnNQYXRjaC5jbGFzc71W3VPUVhT/XVhIXKKVKCh+1FVXzQosYitWQFpYV6QC4i7Sqm3tJXtZoiGJyQ2C/bDO9A/oa1/74rPtzKrtjNPHTv+T/gedTqf0JMvHwqL1qfuQ3Hvuueec3+98ZH//5+eXAM7jcRINaFSQ0NCEZobdd/ki77G5U+65NntXmJKhedByLDnE0GhkZhSoDCc8ny+KMi8LpyfnOtJ3bVv4U8JfsILAcp1giktzXkWS4YLlZle1s+a6ajYQ/mL8MkPfkstZHsr57KjvmcO0uCJsT/gqNAbNCiKJ61sPRSmJXXhLwW4NrdAZ9kShkr9A9uRsWky5rs2woyzkhKArJYZ+Y3wDTlH6llMeqJdkxmsMrd4dULGXbPE13yraGc6l76QuphzxILWBP5vjESAj0oyoEEsyk+WmKYJg2jXSvZmBFuxHh4IDGg7iEBFcw11ME4H0hWdzU0SmAoaLxqaARsQ8X7Rcf+CNsMyoeJth6LWsE83ZcvRY7M1upK9Ih5YpxhY8OyI6peEojlHSiU+GU8Z/8RanYCCJNE4oOKnhFAyG1joNhn1k8JIwbe6LEnkPpB+a0vXp5JCRub3Z5sYxJeQ0w8la4tcjp5TxEpc8GwYipjyJLnQryGrowRny+AqbDC2WQ5zI4TkpaNe2HciZHVBwVsM7eJdBLeSv38gXp4uUx6puKC27Z5xMU577cF7BexouoJ9h1+ZjumuREx67bTcyNbfHVuVkYRAXFQxpeB8fMOj1KgzKPA8mqcjibrwV3RjRkMMlhoQTi/eu2a7p4QEFlze1dhVclKwrGsbwIWWqJitr7WMYb9ws4wzpqAWEIy2TS5Ffos6WYtgpTflu1AwFEYS2DBRMruaj1upIaNkl4ScxgUYV1xn6rLmUUW39vMNnbVEyMplUupfab9sKGI4bLhsZKGqYxg2aWtzzhEMoul+JYpsQCMpHUSH64n4oAtmVisoplfYiEBREOh0V1wRuariF25RT6Vavb+V91Y+KT4la0xdESUFwcjDqu6Gn4g6JQ6+0VcxJXBK22CI2yTzlp0ZG0OessgpB06NqnjwKvqCCQjlCurnQ9ykZRVFeoFdwVSzPcDsU0xGZKiyqrjjhNlEpaWJPu/eEE1XwPQ02Fhga3DmG74z6Uvo/JZmtPUZpLeYLM/kCxV/PNsPOuLu5I2OwKqhhDr92FNKML1plh8vQJyrTW/wN1vsYIi+JnFsi7SaqMHuZYf+meb32JaLJQfEUJTfvTXAv5l3BQ4YDrx5xDMn8kim8KCHUKV8xpGpUueO4pL7gWbZYV1PwiOHghtakKy+7oVNaV6AaHTTt+AOOMzTJGkAB0/MAHLi09uhfQAPu054GHO2DeC/RSG/6Q0CSkFat9GaR5PQzsKeIfgyLeECq0XEFCTINPO7Ud+gtFezU9+htz7GvUz9cwZGJrgqOT3a/7Es09jW1NbUlfkB7d1vT2f7mjmY9U0Hnt03sycofP6L3Bc4xTHa/AFHxPc7RYpjhV+T7E10diQpG9au/YOLmM1zTpyooRKKCPkOPCj4mb09WfnsaB7ZEz+NIrOAYmhUoCnYpSCtYZgThT3T8DVXB4F/oxxek2EwYvsTXUPHNOtyjMRqgTf9E/0z/XJ/VS/qcPv8cd39CbxU+/gVQSwMEFAAAAAgAAAAhAEXoBYCZBQAA6QkAACIAAABwcmF2ZWdhZ2VuL0RpcmVjdE1lbW9yeVdhdGNoLmNsYXNzlVbZdxNVGP/dJu2Q9BZL2coijIIYSmlABbFFIU1TTElbTNIFXMp0ctNMSWbqzKS0uOC+76LI8qLnePrC8RyK1tYHjk8++Df4j+hR63cnSQmlnIM5mTv3u9++3O+b3//95SaAx3E1iBr4FPg5alHH0DiuTWrhvGaOhftHx4XuMtQdNkzDfYrBF9o9GMQqBBQEOerBbyNP52yhZRga9KJtC9OtwOtCuxPLqToCWI37FDRyrEETw9YJW5sUY9qYMMNdhk1qe0XBsqeHNFfPMQSss2ZFXNOdwoJYh/UKNnBsRPNtNqWmHVcUGFaZmmmljYLwnOgJYjO2KNjKcT+2May+xZCwzDEGZVLLF0V/lmFtqKfaeon2bFc5HsCDZFlec9yYbVs26V1OKNXs5HhIGhXI08mgFBvEwwgp2M3Rgj0MzVWuxzMUN8OdjuaEfoaBO0K3zIyTMkydLPeTLT21KP22BcmKMMc+7KeQ5zQnaVmFuHnCsvKej6ck/lGOxyS+XtfMY7Z1VmKl9Qc5Zf4QhSWrGfmiLRwGFl+FdoYr6ZxQHTFWIENUx7VsoZJsejKqaalZWwg14+VHLXgJUrOWrR7cp5YtbVOTmuEI1XCdCkHeKBiuSlR7h4fbe7Wp6vSmjHOiVeJskSnqQi2HwhH2pKGLNl3Tc6LNIaK2gjbVFqA0H+Z4ErIUrSJV5vpSxA0rfMI2TDflUjkUKOxHEVHQyRFFF6VwBRpK8YSE8iYJCVXljdAGZU7WeTeOKXiaI44eym1VliK0kHK/mDLotSEUX4k/gAR6FfRx9OMEwy7SbwrXnQ6PFrNZYYdlKkSmc9oVncVsJJ+3dM2VRaR0xbojA4k0QyhxbzzkbwJJjhSIqa4gyAKdYR/dunvj7/U4SMoghhQMc5zEKYbW/8NMpVqqighdfI2qqaly54uukQ8nDMftqMdzeF7BCxwjOF25c0toqkXDFXYpBhtu446Xz0nCKHQFGQ4hi7rpThIKH1Vrn5hyJe0YRw4GJcqkg+V9qNTcOhTQPdu+kq+eKyX36jGOAocp4xLUc0XzjDTZUTDBsGMl3miFpsJvSdedu2jyqCuUNoockzhLHUPeNhlvx7vQcR8agQDO4SUFL8uyeoVqZLm8AXPiLoXVkrhXWq8UznO85lnh+SsvapBUv8HxJt5aSnenJ4jadyh+Z7WVxZK0d/Cugvc43pdp23gXOsqdLfKCLr+CDxk2V6Wq6PZnSw3D67QKPq5k38Mni6apjeapQzbG+9Kx5GAkMZKKRfv7ulLUGqOW6bia6Xq910eds5ZhTXcknhhIxlIj8b6RyEiyf0giaJwFYsPx9Ei0vysmD3zkaOdAd3csOdJ5Mh2T0pKxdPJkRbqkofHhj1oZUl5viwnLrgyDhpSr6Wd6tYl0yTSfXTSxn3pvDRg+oiHajE9wiPafkpAafEaj4vMq+AuCv6yCLxD8VRU8RfDXVfBF9MhJSvseOZi8M2rx0l2ioclO6zcEraE3k6ctP4Nd9yZJAJeW0CFik7+181Bm0fA9+Lzcb7qB7ZKY4bIMC1gTba8scV2EHzIWp4jrBhpmsf03bKR1DjvmsWsdWi9cheKfgd93uGXLZQTm0eatj1yC4ptBoOVHHPCf/gkH5KaRfwf/9aYnemfR0TqHI3Wt84jdUr4HinqULdLXR42C1eQMrTF6ovQskqOlU2/lCMrxWDbyB3Ktjt5Tszg+h2fmMLCAZxmOtyxAYxQCjTZUhL9iPLFnATREPXRvaxl9pLWMtvr2LuBFhnb/Jn8Zp8qdh7TbazfVLoC6TdPUt6j1X5tZ/GNm8ebM4lXftSUXdkL5W378jP6DbQrGvc1mBRZtdvyJGvr/RbYG5egu237IqxqgeRbTFfNfncPrc3h7yH/tOMmWWPoIwgdlHZSaAYUg/AdQSwMEFAAAAAgAAAAhAGdMNkNSAwAAfQUAACAAAABwcmF2ZWdhZ2VuL0Vwb2NoU2tpcHNQYXRjaC5jbGFzc3VUS3fTRhT+htge4YqSGBwIlFa0AWRwbEJbQxOSlrzaUufBcQ89bVcTeZBF5BlVGqdk3z/RLrrohjUb08c5sO8vYgVcySEPYnSO5nnn3m/u9935/+W/zwDcxL0ijmGEI2cjjwLD6EOxLeqhUH59ffOh9AxD4XagAjPPMOJW7luwGG4FuhbFYlv6opZIvyuVSYyOZS1thS9rXqentkKxI+NaaycxsntX92IlwiKKeI/DtnEC7zOcSoMlSZCY+mJIgw2tQwrjS4p6xW3uQ2mZOFD+bKV54IDJjswWMYoxjpKNUzjNMHbEgqFEDpekF4pYtlel6eg2LZ5xKz8fcjfYIX/jOMNx1sYEztHZoyYMnByuia5kOO1WjsK08AGDE4ruZltMiigKdwZJaGp/PZKxMIFWyWQRH+IjDsfGRXx8KPEDNwzFxIjYJD8EpsNQHpaPn1K0kzYupVBtQtUKfCVML5YWrjDM7Z7pmSCse1p5vTgmrurC6G7g1e9kXVPvZXbgfIFYkELNpgArNq7iGmlA/tITYfIWjIFCCIaFKYZvozjYFkY6DwKi2tkViC9VbZf9lieUk6TNnKPkr++wcCsUuY7rHNM2buDTtzhdCWRIFOS6YovyPzMkK0NEclg4mYtMOJ/baOAmgyXa7V3H4+4Q21T3X5AmJ6dJ78ZN71BT8pFZjrTXcU0nSKoO7REBbqVSyTQ0a+M25oiVQCUyNgvyARXIO2i8z/Elw/n9uGvarOieai8/8mSUysXCHYazpiOdUOvI0dsydtKZTAEkRcxjMS3gOY5lhnP7ia1nCFtbQZRsCON1OL4mqR3Yz1YpnYu6TejymVop0qEkvClNAspwomWEt7Uqou/FZig5VulOQwuJ9LsHP+HYoJI4YCWU0mZRd6MglHtmuI4leo4YVuhtOkY/PUk0+4ZGY9SzdOXqU7AnSD9SHO6SWbr9J0ZwnHr/Won3cXy12sfJtalnjdxII1/Ol3N/YWWqnL8xU5go9FEune/jQoOn409Kl/twG1aZ/44LZesPFB6jXC1Vq3+j1sdnE4XSrT5mnvyWZ49f/fMf5n8sffUUC8+z8N9Rewm5V/TyFDiWOIocoxxNRkBfYppjnLEXGHtB11gj0wJhXSem8BpQSwMEFAAAAAgAAAAhANn2hSfkAgAAiQUAABwAAABwcmF2ZWdhZ2VuL0ZpcnN0Q2h1bmtzLmNsYXNzlVRrTxNBFD1jK0vroCgg4gPru63FFZ9IwQfVKlhALWr8OLbDstDubnZnffwOf4Sf8cOSaGL8pIm/w19hiHqnW8JDTLBNdnbm3rnnnHtm9vuvj58BXMezNHYhYSDJsRsdDN2L4pUwG8KxzNmXi7KmGDrGbMdWNxkS2RyldyJlIM2xB5xhzHZNzxevpCXMQFpN6ahAub409VNY0mxKJepCCXO6/TLnCycQNWW7DlW0JAGMZSvrqFXl245VzMVLobIbZs11aqHvU22z5Da9BlV62ZDlUIW+LKaxF/sMdHPsxwGGszvbxpBcdG1i0JvNVbZKLhroZRjZsbRqHF1TmEYPDnL04xBDFwks236gSguhs7QVrq3VwGGGazuGa5VaBxvAUY5jGowT2Ix8E2Npo45zZHCCHKxLUk+i+7br9DNN+BTHaZ3aFWwkrCNnOc7pCKdIRWwI5DjyOB9vaS2W3NAhO5PZybjmEMcFmAz9G3dWlfDV7Px8IFupU3HqMMclnZrSqdKx1ILmf4XjKq4R/9AjrcR/PFvZuSvxwlqjSGcKI7hhYJSjiLFNR736NlCySefRDYlVX9wkQnpEHVLUJyma5BJdgf6t7ZsI7UZd+mmMI9GJOwy5NpHRjG05RCzIiMy8sBuynpnXfc289m0lM8rN6D0ljru4RwqF50mnzjD077vwN2pRl7jP8UC736ncOJjGFB4aqHBMa996thHDYHh61nAMzDIcbHfUko65bn5A/pTcOrW9u+67Xrkl4rlmT5HqfzixzdUvbncO6SjR6agtTQtvTl9VA083u9RKxDBm6Julf7voT18tMDyi2X4aGY278ytgy62EFB7jSTv8DglKBrz8+QhGhK4v6JkuROj7huSyHmeGvmIwP7QWHIhwZDSp54MDyZn3v38UWIST+nGmkIiQLaQiFPTjYp52X/6A658w/mIFtw7cjjBBGBMRyhEmNRPqV4tgYhW9BnpWkTQw9xODwB9QSwMEFAAAAAgAAAAhADCjz1vBAQAAsAIAACEAAABwcmF2ZWdhZ2VuL0ZpcnN0Q2h1bmtzUGF0Y2guY2xhc3NtkltPE0EUx/+HQresK8IiiHhbdSW7SrYYjRorJtrQB1KRhASfx+6wHdzObHamhH4sXjDxwQ/ghzLOVkKbwCRzO/M71zl//v76DeAtnrmYQc3BrIc51AmLx+yENXMms+bX78e8Zwj1D0IK85FQi+LDBhqEd0IlRclOeMYSzbMBl0YbVfKkWlnGk15/KH/kbMTL5GCkDR/sqmEpWd6AS/BZUeSjdoV8SlNhhJIuPNx0sODhFhYJy1UQWgttmu3cHvaVygnzGTdfuOmrlPA+6k4CPTClkFnrqiTuThm60G014BP2xFEQha8ToXcGhRlFcbCxEYRvgu3tYKsbBxfJZVwmHVFqMw5WJ2mpig4TOU+/lcJwHYUvN4PwVdxycRsrDlY93MGazfCqW4InpOal+cyPbKUIK9dkEB86WCfcm7hvTrnfZ6bXd3DfftIUMJYSZtsqtVbnxrUlrEXda2poHRDcndMeL6qqawdPCMEUyKRUpq0Ghc3xEnMQ2pgm1J4yHTWU6SWALdy1XWQh21IzdtpOsrcH9rRkd6okz3+CzlANwkM8slj1vI7aWGHhhe/48+e44S+dY/k/F9hZt6+P8RT4B1BLAwQUAAAACAAAACEAy4q8bPYDAABEBwAAFwAAAHByYXZlZ2FnZW4vR3JhbnRzLmNsYXNzjVVbU9tGFP42vkg2ogQlruv0EpKW1DI2bkhDW5kEHKCEllu5pYSQVIitEciyKsskmeGxf4I+9oVX2s6YTDOTPnYmvyaPfUhKz8pAuHbweLSrs993zp6rXv775wsAX2A1jnMISQgriCDKcH7FWDPytuGU8uOLK9z0GaI9lmP5txlCaW1WhswQMZbKlhNHHE0SFAXNeOcQc8r3LKdETP5TzbCrDIn0yFG9Be2+jPMMF1zP0fVMdnKwOPBoZmKgOD1YEJpVBRdwkUGyqoNl138amCfKuwyQ8B5D8qi9OzXLXuJeHEmEZLzPwLJC0YcKPsJlunTVtS1yJ33wLg1mYVibPy6M4QquSvhYwSdoZ2h1PWONl4wSd/JDnuH45FdkaLI4Ns2QarBrvmXnPV7iT/IThu9zzyFXPkVagqYgg469Sx/HkZ9lwzeXucdw4+AF+5cNb4rCyB2TF7RjZkYbJDKTQ6eEvILPRNCSp+D2zVQldDFcfWtn2LbJN7volWpl7viDT0zu+lbFkfE5Q4vlrBm2tdRWEn7rbSLE3QpVz5eUY8N1ubPEkDshrtrIKUkqCBW6ggJ6GGS/slcxF9PHKYS9jtuiPnuPVNKelVnhflHBHfRTTkpepeYK5PAJumQMEuSxZ/lcxhBD86HCkzFMHgUi2n/LoATVma+aFZfrcSqIUQVjGKc4Ui1xz7AZrp3Jb1L3HUM+nU9XfY8b5fVV/jRHQa3xnG8s2nydhBSXXHB5TZ9/mF/o0HplTDFcOo2j6SKKMyIRs2comxOyION7apNOGfepveY7F0S/PFCwgIfkocdd2zA5w8Cpms9ukUz9wNCeFm6uB+HXbqXnHzzuzJGf6V49v/+i9YqeWVRggqpKMitl17L5/9bXCX3HEO6vLBEtZJiUpOYp3zBXRw13WgROgkWD54SWp1rsMe1g3FHNXaHRCFACxACgXZjeaUiShNNbK600ixDJbIP9BvGL4UeMN47ZBsEVWrsyqlRHbANRtWUrU0er2CW2niM5t01zY3cdzaiXztXxwVjuRXc41B1JRBLhX/Eql4h06dHf0ZaK1nFNl1KkKvsLLj/H9bldpnqjjpvi+GYdX23j1l8pKVxHnzpARrvlhLwBqWMT4aweE3tZ/XoTEfWuHt+jfyPoUoQozzDS0KI3pSRS2Pc32lOxXVyqic7UCQGON1D0vLeJoSOIyUBddF/dQXT2EPLu24OfI2xzp6UjW8c0SbaCoJfoOYMmJbZD4zsqIS4hGfyXGUX9DfRAlHuNBOsj+WvxKUoWSfgGw8FRfAf9x4n/UAbjooV3s5hAKMhiLKPeU+fqmN8KMiljZT/RiQBAEPXRMxh/oK2RbPwHUEsDBBQAAAAIAAAAIQBSQ3TlQA8AALMgAAAZAAAAcHJhdmVnYWdlbi9IYW5kb3Zlci5jbGFzc7VaC3xU5ZX/n8wkd2bykYSEAAMo0UaZBGKQqmgCNg+CDE4eEAgmtOJN5iYZmZdzZxCobe3bvrQP2wqKVWtLa7EFKpMEtGJttdvtPtru/na7W9ftb3+72322++p2Kcqec++dZCYZA/r7FWTu/b7vfOc73zn/87o/f/j66e8AWE8/8KEELg1uhVKUEaru1PfpzVE9PtbcO3ynMZImlG2IxCPpmwmuQMOADx54NfgUyqEKyPsPmGkjRvDE9XhiRyRmWBu2elGBSg1VCgtRTahJpvR9xpg+ZsSbt+jxcGKfkSKUDvNUnEBbSy84f2TfYoUlsskT1c10N5Nq8BMuT6TGmvWkPjJuNB9MJPYaRtJINQ8lErdabz4sxwoNlylcjpWEdZFEs3Nms2mMxYx42kwnUgYPUnx2sz3o50FkxOhMxEcjY3zgmJEe2rtze4iwKNAQyrtkOhWJj7VWs+6uULgSbyNoyVRixDBNwvWBUJHbtTaEigq8S0/zRKrVh6W4SrR/NeG6wNyzgvNvbxgQTQUUGtBI8E4TEOpC8yuqVcMawpLZB3ZkItGwqHE1XB40M89p/cnctQrr8HZGhZ5MGvEwoamIzHNV5nBtFetcr3CDmKaCtdwZzTBsUj16zPDgRjlsxJ6xDmtRaBVKTzphs5G7blS4Ge9gxTuUhOq5EmhoZ6Tk2X4kEYsl4tPctyTMtMjSqbBJTqhlWfoyw9GIOW6Eg33t4XCKbSoUmxVuwRaGej5FXyKVtvAd9KENW8V8txICRc03VzuWyboVetBLcJtGdFSsNb+wrLkKbFPYjn6CssGbg2swsLuYDd488q1DdsptBgjrA2+Fg4SICtymMCjhxJXKxDXsZr+fkW/HeCpxtz4cZYO/i007qkeiRrilTuy9R8B1xyxM2XFoXkxVYFhhBIxGVzTBCqkthkkWbBRjGsYVIriTsHCGZHsmnrYilo+NPD2oLXB9Z7pVuEQVYuB45R7Xo4wDdyDYMKAhmbtmJh2JNrenUvqBUMRMlyMFU0NaIYN9jPoZElkllCTY/FcVmLDwytO0fHYC+8U8Bwj+QN5qZyIa5R2RRLxVJHl3YWS2FODBezjQNku08uB94j6xcDQSN8rxfnxAwwdFvA+xL1n74mz5UbZLc5+eHie0FtHn7jd0+4LNLPNH8FEN9yl8DB/PaWiaZDP/cOhUKUMPt0ejHQfSMlwaKMapYXeHDwfxSVHAp/gugd0dDQMePMAqPHuvrHxG4bP4HK+YyWiENbuqGAyKyC0W+rzCF/BFiWthEWQe/Q4J+SGFw3iY4RthB9XZDwiLA/n2CjrzzPwIHtXwJYXH8HhOvwUkbItx3ewx9tshZUh2fFnhSXyFoRW3pguzkAMPufJRha/h68whEg8b+3tHbTAGPfgGa6Vpk5A8rfBNfIuxbab1VNrcFRGLFvWQISE/oXAS3+ZIbGaGTWtBrhYMFkmDQn5KyLPCsDiFB5MKUzhNKDc5gKYSnHnSDN8biwhwKYmEWT6L5zR8R0Lh84QVeSm3345R/RKWOseNkb2EjYE3FwedmOIEs2oQXlD4Ll5ky3BoIKwsMPJoJm6Bork/k2TIWbHo+3hJw8sKP8AfEG56y2ezASQ9Ou/XBuY9tQg4vKz5P1T4Ef6IRTdSDLJam4gl6mNFspbY52KtHvwJQ2PcKVYkDP8YP9HwU4U/k3haU2SPVfPwKBovhfyp7GiTEPyXCj8ThPsi5mauGCVNyvRfK/xcSkXNiOpJ0whr+Bu2ftHSxK5LuvaPGEm5X32HHh4wUia/Ts9p+FtC/aXstmVDy0POC8758A/4Rw2/VPgn/HNBhOSUxPFHAkeUmYgPbZXI8q+E5Y7V2BBpnaNlSnJxN9c+DEW53b8r/Aq/5gCmx+MJtoshxFYhd5F0XhTZS/GfCv+F/+YwZOzngG8XlXMIh96gpAzraZ1pdLH+b/C/Gn6r8H84x8XFG1WCm4xRsz4Y5nMqe/u6eva0d4b27Ozpb9/cNY2XwmTGnM/jNQ2vK1zgeh0ri3LuZHWmje5EmLOot6tvS1d31/Z2LqavCF2EXHRAJYpc5GYdjFjzhMFi6adjdnK8KO8iKvcQFymVOduF69LjerrOQx4+vI59M2k64HH9UiP1Rq3HtNp9VM69FFXmagtLti26Oc6AkYstVFRNNewK7NmbeJNVY8217sWMK3mQammxRksULSVuiRrnB9s0eFkONshoKhFzEu1ayaGhS9/dKgcvV7SCLuPYwNeYy35hQYS091TQSk7aVMfpLzBrUcqyBHcaxK1U6ThzM0VTVym6mlZxzpAYOM5hMWXEpUgq6guzcOChBjafxYqbiDZaLUriTqf+Eu4qpQBdo6iZ1nLY5FJgVqbMFWZD5bSO3q7RdVw10fWEBTMy9EuaKFQCT7WW03q6UaObFLVQa8EGS2uKL9qbYnfUM1JR3ljk0PlLYmdK5N+o6GaR3zNiG8b0UBsHEnNvhFu28Jq6YWNEz5gGgz1i1jnxrc7KRHU8EU+k61LGWER0YoTlnh2KOiWwaxGzK5ZMH5AzOjy0uRjPeKIukea+dBZfwbBZx81AXOImldMWRUHJCtJpd0pdLZO3KgrlJrvtyR7q1ahP0Tbaniudret2W3WpK6bvl0Jw61brQwPtULRTPhgskg8GDMu4XbN1cnobMxxXXsKuWEGDioaI+xIfhwfTjIzFDTZ122xwzgkxs8ZzkM6c36Xodtoj3zRsF6uZg3hx33LSFQ1LXykth5PlBPlhRQZxGaeZ88WI3R3Bi+YAD7GGLotxWpe4ZkxbZCTnrmado5KeOkFnVFGM2MvKUoZsIlwduCTIeSgpbZyT8j2UktqRY6ekyCaJF2lFGeLOZ7Edz+eGjI1zVPRmQ9J+RQfoIGstnXAimztg6blCAvJ75gRk9kgf3QOX3PteRe8Xl3QlM2kZf1DRh8Sny/YaB5iOPQCHJI58VNF94lZlxl0ZPWoK6ce5NqS4Rp9kyBVrFuSM/Ro9UNBsBuNpY8xIiRd9RvZ/dk7xnPNl9r0HFX1eUOI2IwcNmbiG81V7T0/vzp7Orj3dwVAo2M/RhBXC1X08PaBHM2w5tW1nsGvHzHIo2HNL1/bpcVVnb09PV+eOrk3TU5V97TuCXfk83Z1W+vZNF1SmRo/lFYTB3ukVJo6xOaRPKNYVDrAEjMiRvWytHdL4a8SdzeWFGkmlMsm0Ec7j6e1nt9TTmVReBZBDyIaLxfHC6LshNEf9rTfzX4YIUdXvh/esWHFRrm9lR8PvRXLGT1SPDYf1+rhxd/1aKxDM8w0y3LWPw4pl5qqORIIbnJSe7DbS44mwWVlGT/vom/QtjY4rOkEnCVfOHBqJ72NWzSHrMN6hj+ojnC64OyyP5Y9+lB+InE32AfKRNWqY9SGWKZNsnbelLNi440DSeGuL9pHz722Yu9qpR6P9kbTRWkVPVWp0SlJFVtHX6akqfIXVNOXDcjqt6Aw9y2Fs2G4F5ZNisVjohBnpDXMfwapknwpyykt1cvYzrdRTrIGiF7hpnq8f4EjIHYFG3+OC65LUrtFLBe5cjJTDpk2MK7hrKuGkU45l9EVwh00P8aiEvDw+NDPGL3h8OG89wuOH88YDPH6kgL5avoHze7V8H7aePei1ngtRbdEssZ4dUiRYEpTIl07mdYRHd6LMkuv2xglQ4yS0U1jQuAg1p1DbeAZLB1dnsWzhqqrG06gDJlB/Cqt4fvXgBJqqr8liLa9fx4/q9fyTxU2nsIGX22RbB//rogkETyF0QvItPco/bpb8S/DS4/QEv4kE2+CyJFh7BhWDLEHfBHZksesoloVyB73TPuh2PmAS+iQMVxZ7T3AfBtbqQgwxpy/zu4aSbRqGFsMn34udCx6HF5LwHziDhLC/awJ3h1afwcHB6ntKn+OHq9G1rn/QXf3e/kncO4kPT+AT1fdn8WkmncKDJdi1egoPEbrXTOERwiG08MsThLM42NNUtTGLr97gbqp+Kotjh7Ci1l36JBY3lda6szjeVOt235HFM5OY2HX0wouTOHOadyGL753F8uOiEEvqSrheQ5uGlIYjG86x1DNq8snXXUdNV7Oa5MLLTuKHOb38Meul0VZ8Fn9qKZlV+XMoZ49f+PBzAdu18RksMBbhz2NPO2SDYnmLbB+Tufl5nbeNuf3FIbhP8POv2o5iRY/zUmO9rGQGv3jwUZQ2Pb8IfzeJvz964ce8s4RVXI1XWNxK6ynj5XjVGsvTvmcVSs+jxK3douGVLRperbQuKjI8yTQl8hXFlqfkPp718fN6554s+gbB2L/YVw3xeFUj/4Sy+DdGwn90r3kZmwomn/WcxP+cxO+yRLscJjVUKtqyCG6vIc3mxXBaRF6+ievYGSofnKAFPWeIYcjMVruaslQ1SYuytGyCLm9xC4Am6IqW0txLmZAVylhDV9qMXVmqt3DTovk1Bzm6vNnQafEU2xvgX7/HYUDW6Y0tXn+p3ztFTYxE645+r3Ptl7HAX5ZbOnrhYb9bbjdJ107RDS6cpXV8dKlMTdGGEhxGeQ29g+/rPsZiUDvxTK2/bIo2iWi81lW4Fl+TpVtYA1sN7yR1i/X19Z7FHgHAw6iRceMz1G8sooEHH0Gp65ilska/m6Uty9Jtk/RO3nxHlkZmDDAm19Om/bhRmHCcsfbWepntSpstaplthNlWOvIdlgPs603R3hK8xMFJjvO7846poYR1g2nHakf5a4hpOKhR+QXcBo+GCntk/bfecjnxOuB3CLPnnUdAo3XLz+MGN51Da/3KWQj9FX7tOFaARxKzVsy24F0zkeq45Wc+aYscP1sEstzR0zhJZpbutijoq1ZcP8r/uDWzKekxPrWcn9sEjBP07jzwNdmoKmPV2Kh6m7xZqGpjg7v92hm6h0nfO0XvcwkufrZ6ij5AmKIPF2zbXbBNsxyDPnIYFWsEAhZg/P7S1TL4WAmj6RN2MDyKlbkz8tYm6FO54x7Pg6HM+EtnC3xP7mS6v0Vrck3Rp0ssKTzO1byMaZuyVd4cGX18rM85b90UfY7AE56CiSeg+X0tnqMXXshfEim/YHnIvX73TNjdCPU6luVgcOQcGs5D8ct5rNHQVnsOyy1ELOGp19Gg0f2aBOkjN/Psb7HYsdrXqkqklnFQUetkMq+NbOp3IjJ9g38X8/MYXPRteob/ydsETdJzJP9DwjLe+Apepec5cP6GztJ3y7z0In2fXob//wFQSwMEFAAAAAgAAAAhAF3mg86QBwAAWQ8AABkAAABwcmF2ZWdhZ2VuL0lkZW50aXR5LmNsYXNznVb5fxvVEf8+y8nK8ibEG8dJ04QuSQBZli1C2wBVSCM7ppjIkuuLOm6brqVneRNpV+yunDi9DyilN/QAep/pEYppiWxwS+gFLT3+orafzqxWsuwoMR/0g96+fTPfN8d3ZueN/738CoB78O8I2hBS0K5iG7YL7DpnLBqJomEVEtm5czLnCWw/blqmd0IgFO2d7kAYHQoiKjqhCuwuO8aiLBgFaSVG8tLyTG9JIFySnpE3PENgT7pJYjR4nWSUnSpuwS6CXzSKFekK9KT9uyueWUyMOXZZOp4pXV9WU7Eb3QLtrmeQRXradgoJo2zkFmTikm2fl5KkEwydmCCJZAQ92Ktgn4q3sVO7W9jAYEtWTsHbBW69OVwE+xEK41aBjoQZOMk36CpuwyECcqSRFzgWTa8Hb8JzTKuQ3MrQ3tlBBUcEulu5HsFhhCLk/p2cnKhAJtoymq3jtuXV0wwdU9GHuMC2suG4UmB/dHawtzVgGAMC4mgYd1HS5m2nxJE5jLtVvBPvEugsSC+QJgrc0SIYvde/iuAY7lFwr4r78J4N7KsJ0E3ykYpRJHrsaUascTPZe0bBcQGtKSrjcr7iGkUFRNi9m+EGK2YxL50I7ueEpsjdyQWp54oV15POna5ez65uWjoLDak4hWEywiiXpUU57n9TbgXXJBnifQzx4CbNuvk31AzjIYqGvmC4ukcW1qKth5EWMOP6XMWj16arO7IoDVfq9ry+HgKd6bhB7+iAPk7mS8d/WTIsc166nqtfML0F/1Udx1sg6QuO7Und9AbY/IyKLMaopD27npHuaMtEJjHONJ3YlKl6kKYVTAkc8A9MOzG45MmU4xhLI1a54pGQNEoRTOJhxvgA8ZF5OM38OqNiFh+kKivaXGX7AnDCaFJN1mQ/rOIsPkL5ooNUsUjMiDZxedQoB3JzKnIgsE63mbP3tirgm6Y7yGMY8wJtZl7BgsDB61zMVrwmHwtMvfN0G1OvQTjKoKGP1XJYJ2ScUmF6HmV0bqkpv+xASYUFm8LkerZDZdu3HpXm21qZP80mPKLCARVVp2c3zKQQR6kfcVeoqFjEBS6+iyYRxW/9Z/hgScUlLvYQFXsEH8PHFXxCxSfxKYGd64Gemho5JRBxDCtvl2obLdrcVfhdkvUzDPpZFZ/Do9RdXemYRtG8RA7dfsNcrKeSbe3B51U8ji9QKDhYpDndQnN2cMtuuJVAGF+kD0WQBTJ00czJgZxteYZpSYeeKpbfDr+s4ivcyjqDM/e0XOIPyNdUfB1PUiFR5EYvXTTzflAfCuMbAmDFb3Ef/fZbYWGjBJ/Bswq+o+K7+N7GXrpEdCpROuluaS0KdG3IBgczjB8I7BjLnjqbSY0OT4ylhoY78SP8WMFPVPwUP6PDDQoCKoFlnVNy3qgUvU1mB3Vx847XKJ7LAocmuZ1xWKlJORXL5Q7MnckyStKlrEidmfJLFb/ibqTaF6xM/SSMK9Rz6l2x0c4ZIYzfUI/X52TRtgrUEu1NmGEsEzXr08qAtQ75W4HigD5kOw7ZqLtlmRtosGLKMQf0FFlLKc43rrOkpK5rUlsl4/w7dNvRpeXK0lxRxnUqhsYpm9NPSiWd65eKmr6sbX6ZXJ9WivyQbdHgY3nTPClRnTRSJHDLUDYzmRrJDI+fHcpOZSapiMdSk/S92f5Adnw0xfshO09K8dazQ2+6xQTHdxLpc+cp0ZMGWa/gFTJwdpCKevhiTpY9kyxS8EcarRrNONs4UfBngSMt6+m0vzRJ/pWKat3lEYuC4lTKnsw3ZMjfCbNgGV6FG93pLfvC8TdTPie4e6xPKes95QbhSEff2iU3gIuY7pBdKhclNyyFOO/6ju60iZ5Og9g0Ekc3IASzTRJ3US200fwexj78Di9C4Crt2iBpX23aP0/7lab9E9SIVpv2B2n/UtM+AY3nenrWeDj3Vxq8ae2kU5pBSfJl2um0a6e1O7YCEeu7CiUWv4odsf6r6HoB8C27DWskxdJPkyZLV2JV7FnD/pkVHEjHtIN9VbxjNP46utcQnomt4TAd3C5WcMdyfBW9Ga2/X0tUcbSKdz+Lo2tIzqzhfhJ5r3ayikHCekAboYe60KB2mv6qGF3B+6/5iP19jEUXC/ye/rvQ9l/0Ktiv4A//wUmFeu41cO9tx6v4E/5CE0yYh+HA6kP0nmPcExiW7lvD5Aw5PF3FTN+y7yXrtxP8q6RJnzCEfM0TtLK/dweao3Hy9ENxLaH1V2E8HNdkjNc1FOjUzMT7tXNVFOmsvBn1NT8rr9P/4/hbgD5Od4VovY9AvGegxjRZxcXL6FjFR6v4dN8qPjPqu/8iFI4jr9rBOC1dVTy2ISIK2nYNKzSCX/MzFgriULv17/RPQ0CQ8SO00oeKckw4r0Fpv4z20JUG0ja0dZ7k8zcaGj2EwW8ipLFDe6KKL11B7fcPPBnIxAKZ3TVfdtSM/CphdzzXjN11kuNJk0egt5ds5dx0Mnaf9lQV31wOaEffh0DogB8mYNcqnta+rz31En7IHh5bDsz4J/4VSD5Id7AZx5tJ9nNi0yp+wcT6NfONwsiUe46ftecp5HzyQoNyAer/AVBLAwQUAAAACAAAACEAiBguBswAAAAdAQAAJAAAAHByYXZlZ2FnZW4vSWRlbnRpdHlDaGVjayRDaGVjay5jbGFzc3VPu27CQBCc5eEzjpM4oSAVFUWoXFIjKxI0oaM/m5WxY52R74zg1yj4gHxUlMVFqFLs7O6MRrP7/XO5AljgVaFHmB4afeRc52zi9Y6NK9w52XP2NetQYUCISn3UcaVNHm/SkjOn4BEmd3bZujqpass6rZjQb1oj+D7fEoKPU8YHV9TGKjwQxnfXn0IYZjc3wf9k61a1lYRnwtt/txHCtTHcJJW2lq34O9oDJFZqKA/25HAFX7aRbAPpgTChMKLhscMnRNID0UjmF8//BVBLAwQUAAAACAAAACEAOf8rk70FAABRCgAAHgAAAHByYXZlZ2FnZW4vSWRlbnRpdHlDaGVjay5jbGFzc41W61cTRxT/DWyyYRkQeSmoEBU1QDF9aG1BrRLQhoZgSaSltbVLMoaVZZPublD7fr+rfdi3fT/41HOqxxOxPaf2kx/69/ilPbb0ziagIGg5h5mdmXvv/O7vPiZ//vvr7wB24EcNZShXoXD44GeoOapP6WFTtzLhobGjIuUy+HcaluHuZigPtY9oCKBChcZRCb5APHHCccUkQ8DSrWzSmBSewkAlqrFCRQ3HStQyrPMU8q5hhlNZK5W3bWG54YhumvqYSSpKij4Z6kPtscVIelTUM7TkbH1KZPSMsMLRNCkb7onIuEhNtHmjhkasUrGaownNDKuXkya3bJETOvm3MRS7uc2e9pFK1GEtxzpJkS9lZh2hopWh7hrG5LidPSZ90NCC9RwbsJGhSk+nE/lczhaOI9IEJxRbQoPsq9jEUHsdjGFxJO/oZgXasIUjhHYiVhw33Eg2TSyxqEYHnRy3oYtBywh3kG4gxcXMJVzbsDI9kpUwx+24gxiWZhgaQ9Eb5WR8W3AXxzbp6IocbboJV09NJG09RS7fzbBqsVJv3jDTwtawHeUB3MvQmhwXQaNEYzAlGQymdMvKukE7b3UHpWQPx07soiDouZywiJmu0BJoYsvc1SNN3CdN7FmkWcqUm2v2ckQkbwE3WzwMoJ9YzOkySEHDClZgP+5XEeUYwAPL5axM8YOWpLIyvjc+lOiPDMX7EuR+7KbihGA/BjniGPIQDBqmaTgUltBA+4BE96D0a5hhLW0s60YASSqv4KQjIzvC8RAeprWZzTA0LMWkl8CPcDwq41pOYVDx2IL07T+eEjnXyFrS4GGOJyQ87gjyIO0kDCslfCj++QKgePFjuuGS6eCRrB0M4Ag5EHRkbBsxzmHgKDmXFk7KNsYoKduXyfsbkZZuYVc0WMiqyHE8CXtBoyF9oRMEn2MKkSsyNyJZdTnyEnYFxbUIXGbzMY7jOEFwqEoiet4hOKsW1Mg1PFK8U8MzeFbFcxzP44WFHc6DyKBO6WZeDJHPm/9X7lG0XmIok+w8g1c4XsVrZITaj0lFJSsxEllCqYI67Rscb+Itilg2T3nWUBQysuEDxcIkHibJ+DuEcmG9yatO4pSK9zjel6lRt4QmYfAK3KSYf4iwitNk57oWtJcGupUP9yeHRw8PRmOxKKU3G6C2Fslajqtb7ogkgqF6uP/A0HDy8HwNKMU2pciSYtgQit2061N6kk2vzwzquWTxIahIGBlLd/M2fffdwsDOWzXw3d4V2nySOyq+pafkGudRyxW2nc+5Ij0vJAtbONRZJ8eETW7wqGUJO2LKNkFLn2eaemojvaCg/2Z8hI/B8Im3mqD1p9etdag00htLO5/RzkqamSynjgtgZ72kD+BzfEFC8vgKCfppPjkDdU/HRVQx/IG6eNcMGrouY0vXRaxhmEZLt0LLhrkl7/Y1KU2+AoJNyqVpbI13ncfmrgI6ZrB1Gq1x+rxT+Q3bRy9gR+09BXTTxu4C9tLx3G4f7Z7DPrq2VRQQK+BAbYK2PKGDZ6HQc16LViqUTejEVpoVdGMXvUZyjtGa4Qzh3gZ1lsTol0W1olLvYSpaZklXKW2oUpKGwF8o61XRFqfvNfjSo+oraPL1LjFxiixLJg5KJlp7iYtRhrPkqO9St2/9DB6vh376DPzTIHLU3jk/UgS6lU6lA+RId5NvBpl5R+oxMYPJ6dnzdIkfHFXkgJxrcajkwGr4/oFfUfYRuD4Vh67KXzGH/kY7vqZTP+m14RsKGTXKUkRJw8sEXqSvhW51fi4FlhpiSWoM5Z5Ub0ess4Cpy6iUU2x69kpnx0+o6ijgqRk8PY11JUfkBsGufZGGzmK0arSaYAEv/yL7pIeVaL2KMmKwunpUpR4TkO9B6b7NdJ/Ms+ZzeH2Om7fJVkeRiwLeLSafJn8dlHRkRkuMWidR1UzDB0WZMnxHo0JSdfje05FfjfjBH/gPUEsDBBQAAAAIAAAAIQDdAUg/nggAAFUSAAAcAAAAcHJhdmVnYWdlbi9Kb3VybmFsU2Nhbi5jbGFzc6VYCXwUVxn/v2Q3k10GsiwhEKDtiBQ32ZClrUqbIBpiIptuDtkABbFx2H3ZHTKZWWZmA/Gq99l64lGLVbyqVZRiuySgpV5Fa73v+77vWysUvzc7m2ySTaQ0P3477837vu993/87hwcePnUvgE0MQVShWoJPhh81DKH96pga01UjE+vft5+nHIaazZqhOVsYqiNNO/0XvL8AcS6SIMtYjCUMDTlLHeMZNcONWI+ZtwxVT6ZUg2HRsGbZzqCZHNFyDKwniBCWSgjLWIZ6hms1M+axxmyeGeWGYzumxWPil6TFUtm8MaKr49yKJcdth4960hlqM9zpypmprKtZjx/Fv6ogabZSRiNWMdRxQWDv0pxst6Zzm2EwkrjUK9ubEi46eUfTY33qmJZR9+k8yZ32INbgMgmXy7gCCsOSaRATppFhkMZUPc/7hxmWRXo8KVPH7YuwFo+VsE7GlVhPUFa+hKxU02mG5ZHEbB+1N+0RMiIymtBMt6W4pmvi3vWVaOe+Euq3yNggHBLQSaWdQl0JMYYV08RJxyKhW/OanuZWEK2orsXVDEtt8qytOFmuFMFWxNnjZTwBT6TgUXM5bpDaG8pVKYqaocoM6e1CxLVCxHUMa2ZCNpOwFu0MPsUxlVo8idRtUQ5mtVRWyZJ/FcNU9hddJ+Q9WcZT0EFx45hFGQz1kbmS20X8dMp4KroIct0ksv5HETMVrN4p4WkUCdMHXYdSPOdopiEhXvJ/MTw0Y4Skd1mWadXieoa1NiVVEWyDH3JKiJsGV/aNi0ebi36vgK5vFugV/D8Ty1IGpUWObpeRxCBlEGVZpzAuWbSUoZ1AewRwlDOTu3ZSxAzZ47bnmFbXgiBuwG4Je2Q8A3sZGsuKSadpOKpmcMvLX5+u2ZQLw5FL1mHeOHRTznYsro6KE3pQat6IIQnPkqGK6rhiHjoGf0o3bR5ECmkJXMYwMjPILZ7hh2IDquNwi6qi/0DedPisBJ03Kwg2jUpzZG862rS3NVVCRLhpRIYOun+JcFPpIJ52S2JchIIpQiEnsii+UBZZDFV7W4X+jow8xkQVMUdzhPmCqTvXNkqfQxiX8GwZzxHFaOk0XTEAyYdLLH4gr1m8zzT68roepph7nozn4yYChuqFPk59ITLvBeVXD+eNlEicWLe3cD32QhkvwosJg1E1N0vUXIb5nR8Gw0tlvAwvp7BzuAg7JVLx9gGLp7WU6nD3+lfKeBVeTbVvWNNJY4brIgszLaRCFW4R0LyG4YrIwpaHUY3XyXg93kCWZ0TDmIcjmSeMNbfKHsabJLxZxlvwVobVc7ToNHWdXGZa5DTZMb0tyRBVYEHRFUyaEuaC9DYZt+GIG2bua4aNkYV4KrQt0fNul/EOvJPEaHbXaM4ZdwN/j4R3lQosVYl4/1SBrcV7GJpE+RRlhAKZGoUt+gS5iivmMFVWzVbKMuwo3icmoztm9d2yUv6BGaV8MGuZB0XHDuL9+KCMD+EYw2Jq3AIZi9s2p9xcWS5qioOkBfARHJdwl4wT+OiMYazYVMg6M09QLU+UbBsgPRwvWGpxDznRK39tilcUp62hFnmSRjDqEJM4JeG0jI8Jw5ZVkEWA5sRON4K4F2ck3CfjE/hkhZLWqzqprAhyf8Yy8zmBU7xiU12DT4vx6DMM6/5P0XOHIkqfge1d3fEbGMJzyQlTqna2oxqOO6tQK090dSQHh7oG+ju3JYcG+4eS18cHyNp4tZgJqat6Jx3dg13bhzqGujviiR3bu8QpecTXaaZJSEA0VW+m3PIomn5PUw9pmHTU1EivmhsU3qVJeyoKKZsCSS1jqE7e4o+0l13cSLp5Np5bCLOVujq6L62umzUUr9vIEJ1bbz3PVnJNaKtpkoaWmuvlTtZM23U1+E4Q38X3JHxfxg/wQxpVprk0Y8wc4bGEeztxqMOqyGlK1kWj5bsHywPDYypesE010kLThGmO5HMVWvh8jIPjOX5ph8UrF+Ztmnvaqep6UqOiHkJznR8/ES31pzJ+hp9TTo2WkuWacks7s6qVpI7IjRSv0FhLfgjhlxfbi6dZ1pMOvxE5/FsZvxOFkuZ7c4S4OpwQ/iDGgvn9voe8+icxDf9ZxjfwzZD497fZQ7NXi+tq8Y8g/ik+Jf81o+kPWlzEYwj/EaWhXFXvhMJJjhtUnjp1lcqjLeEcw5UXFQcSHma4fGFSqiNFYlzlfusCPqzC/ThLzf2zojRgB+0/hwem9p+n/YNl+y9gq/jGpbWf3tFXMv1+kXYrqd8yesrNJ8Ga6yHdg8Bd7gDN8CV8uUjFaok+QO9ONN+NQODwEQSblaBKpNEC6oJ8k08RB4dvw5IGn8LrsZxI/Mqx6ARWtNU01pwVm8aaBt8EVk/iMVXY1VijuOvHVeE+rCkguklqkJTDtyMaPY3W3SexMXxVAdcoBWwKt9GiQQpysd5M6wK2TGBrg3SsrWaKuIfeN9YUkCgeNiv16Bf6KccIqVa04RZ0e89taMfN7r743EY2foVsW4ea0Dms9rFzkCWsPYc+3wUCzichKCHk84FJ1A2D4pOcMBOoXEZPv4tKAU8P75jArkT0LJay3uj9hMwknsnQcrykIR3vIyXDWfoh+v0FGOEDJWvs3mjL7gkc3HUKzwU1thdU4RReIlavEKubp969FpjAGydxq8Btbd+GSbyd4VYsPo2ju8PvPon3ntnQ5pu+vtF3XCgTLu7uQKCvZUMBd7acIc3F4H2ELFpDQsXzKJ3fSc8iGh2QzmOVhBsJiofAzsOUkHJhEeAIYKoIFTp3YblAsVVd3AuQxCs/vuqGKSOgv+aG4NfpSvoe9QLvalJBBPL6E/hwCaO7y7Ap0DpaxKeACTckQ0GRwR7/cuIWgRto9hXw8Ql86njxP07wLfptpou/TRf8CD/GL9zVr/Br/N5790f8xV39FX/Hv/EQ0QdJ1H9xHhfQ+D9QSwMEFAAAAAgAAAAhAO1iEjVMBgAApgsAACIAAABwcmF2ZWdhZ2VuL0xvZ2dlZENodW5rcyRUYWlsLmNsYXNznVbpcxRFFP91MtnZzHYAQ1hYBIkKujlguROyGCERYeMmwSRGAyp2dpvNkM3sMjM5QPFAURFPxAPB+4gHYkFJMKYK/SSlH/zuv2D5B1gUEl9PNpAQKA1btdPHO/v3Xr/Xv1368RyAKnynI49hbtYWfTIlUtKKxDOplEzWd/Va3Y4BDQU6fBw6/Ayzdok+EUkLKxVp7twlEy6Db71pmW4tQ364rF2HQbo8pl7XTEfiptUtk1uE09UosgYKUVCIIszQMZNjFm5iWHAdu4vbhJkm5QlvxTAzfkUpqYoqNbM5SjCHgYuEa/bJ+hwrayjA2K9EcYU45iuugs49rnQ8kkZ/RbqFY5Ei6dJybTNHBAMMIt7OsRhLGAr7heU6jRlbekfcNq681EAZynVUcFRiKcOMK9A0CreLmHvEAJkNNzSUNQQQwXIdKzhWYhVDRcZORURWJLpkpDOT6e6WMivtSCJtkidEMCMtUhBsVjJNVjWbFgyrlab4f0rGZTIl7U1jJ4oGsAZrdVRxVGMdw7LpiTP4U9JViz0MK8LTM7+HjEexXsddHLW4m6FyOsIMReOm61TgCIZw2fY6FZmNHHWopw0nISyF8Pa6snZ10E0c96osLUikM47UsYVh9pWotHXZmX7RmZYGNqOB4z7EyYhIJlt7s1lbOo4kkOeF49eQiKrMbhrX5iXhRtsWe+Km4xpoVFnNcD9HC1opZ1s21Te33MMQmpCztkzJgchW4brStqI6Hph0l1oJbStViAfxkI4Ojm3YznCrR7fMTCTRJWxHusRGGSFsuiLemjAxYq3NO6qr16zbsYJhfnyKRI4zaqANj6g7/CjDIsLr+pxl7QYeg9DRyZFActJtnnQIujY9wqVY2gyrJqKmNLXK3b3SShBwUzBoHBMil3YipaOLw1TXbO51+CjMO00rqaObioXHQ06rjPACELOyvS6hJ0WP0tfDYSFDCeC4wna9+xozsAu71dFJlU5Hj8VUMInYQopy1SfiyFQPJaHj0jWPqC8VpEiPdEVSuIJw9zYac+vFV61bpW2KtLlX2gYcFKhPP8cAKIcDSemMUxnKcjCR4QmOj2M0oapSgjzOsPZ/O+iVvnF3AtiHJ3U8xfE0nhmvS7lq7ChQKOUZguHYVLMKmWfH01x52bxpICGzrpmxdBygDLsi0dJruWaPvExXVl/geBEHqWiYlCCCnFRmJmZALLdPleEQXtbxCserKvjFU1koWF3CaZIDruJ9neMNHKZcsGiDoSR8DcwM7MURjrfwNslS7WgSPfJq1rGLRubfxVEd73Ecw3EqApN6C0WNYhPbubHTIcQZqsNTbV0Dums79AHHh+qEftPZ6HUpaiitZsoSbq9qKNsnt7X1U12N31gSRGujhFZ9JklGiqhuJLpJfZuqZdQvVT+po61+qiUMK8PxabSjKDWhdio8lwPv6PhyUp29TKFTN0nH3ZJRWcdjliXt+rSgOquKuervOr4leG/0GlKBve5FxHLqE5rX6mephwaV549olYeP6U+PBm8+Pzcu8kaNZvTGIc5PaLUA+eohgFnlZ5FfPoLCjrMInAE/lev+9DTIcdaSpOK8s/x7FJcgeOQ4FtJ0XglupmkxTReWoJSmujYILf+E98L4lL4FyFuyQUl+hs/JttL1J20W0Xg4qFX5gr7SI8dwsHwItx3F/qCvBHdIQ5T+gHCVvyLoD/qGsawANUbQVxUIBoJ+Yl4yxnxLecgIBoaxOh/DqGEYwoZgwJBVgcHRP0LGLyDyMKhBDaK0JqA2gpc3eA0PBUJ8CLFQ4Kcxm1W+wdG+U+RhJfUlk3pnFv2U2Ztzx1gL/0Vo2iVUaDrWaBdQ1qRj8yih7tdRpCOi0Y8oupKgj/9v5F2gF9YXHubKZp5q5zk0/4IP6oV1sryDMKw4d0CcwTw1X2jQbOEIGikQzY2nsXUEbR0Vp9F+Fg8PYUfT0iHIo1g7gl0dFTRPV5xT3+RZZGu0yvwROCTXG9KG0Pcz9g7jiXwMjv5eow2O/lo5jOcZmpYO4yUGUkGT1xiIq0aj4HEl82ZIG8Y7+TiPOWr5/lEUKZ+KlU/Fg6PnFTpV6ITE/tz4XA6dBfD9o15++3TsdHUMXoB2ET4dh6ovkEwevvIykOFrGotpVkTzbygzHZzASRT+C1BLAwQUAAAACAAAACEAv//wh2AJAADDFAAAHQAAAHByYXZlZ2FnZW4vTG9nZ2VkQ2h1bmtzLmNsYXNzrVgJeFRXFf7vLHmzXCAEQju0VaoUJyHDSyhCSSKQDIkkTBJM0iAEKC8zN5NHXmbGN28IFOPaqhVx3xC1alUsbsWSSQJacKu1rnXfrWvdtfrpZ1Ebz30zSSY0KQ0pH/OWe889+/nPeXnw8bP3AdjAFvvggFOBi8ONIobiA9pBTTW0RFxt6zkgohZDUa2e0K1NDM5gWZcCD8Nimyhj6Ya6TUv3tWgpHxQ4vfCDK1jAsRCLGK5KmdpBEdfiIqFGkvG4iIX7Mon+NMMiQ0tb7UKLNSQsUxdyJTLFktjVSFaLOUqwhORHk4lePc5QH9GTap6pmhbxAZGw0lbSFKq8khxVH0gZak8y2d8vREqYaj09brcfwzaPGh9KsUzBVRxXI8CwLmnGVS2lRfuEGs2YGrFRe01tQAwmzX41nFtpnFho1KL0ephB6cnoRkyYDFuCZZEr4bGyPseBDL0G1yq4juMZeCbDkgKftQhLi2mWRvK0WMwUafJTSWQqPh3ku4Q06Xo8S8GzOVbiBoba+ajDsICcnaCw55gztAefKHGeJit4DiXHpVzzuz6sgtODcgbPRKTlUgVHCGsoF7RUSiRiDKEZ9ZqFqe3lSo4q6WJ/1MikLWG2knqS9Y0c6/BckmclJ4xeGiyb2c8bOG6STvYm6HCaHCAUVDPcMIM/TGGZh9V2eW1LiE5dCtuIWllmz2NwBZvKuiTHzRxbUEda2fQ7koYepQTbH5zJxe1TJPONgRQd5tiKBga3nc0MVXPNZbtKn8+xDU2Uo3l6BnWOXPzYjoiCFo5WiUChOZ0m9dOWZloKdjBsvXJ8IIDK+8iHNrTLMHUw3BWcP+TM0RsFQEilSAdMEql20OlYxhCxhkMimqEDHcI8qEdFTVmXDMLNHF3YKYGJpNuA2hh5OnxRI52xi2O3DIxPtgFdM/RbKev3EFZNlUjDoahIWXoy4SNl9nHcIundUSOZJlICsA1zVSYiYnFhpn2IIqZAcPTKEl00JTFMLYTMXBgX1g4t2k88ZD170MfA15ABE+ApORzg6IdB3ulN2lVPBXsZ9LC513iQIKs7Gtqb6iJNuxvaJa8Ux4tASV5MgreKqKGZItaoC+MpQJIpeg1CVtUmJ89ayCg4yDGIQ9PwcBodIXJaWHXRKMG/3mMICR27JXRYuJXjCF5MbZlUYVhVKD3XuqdJzy8peAk10oJwRJMDA8mESitpYdrR1WQg1S5yP91FrCO/LMyVO3WrbxKnh/AyjpfjFYRdMTFxlvRbFuyun0GwB7dRBIyJuL4Kr1bwGo478FqGQEHXo6qxND0hzEbdkIns7s254aYZ7Htyf09a/DrKk6mqiuhpQovXM1w7y3yyslPTDR+OwenHUbyJ4814C7k9bVtHM1CT3Hsbx9vxDuoEgxrlcgvlsr23Wx45LgPzLoZSAvmZ9Hk3w6YrK4iprD6B93LcifeR9yn8ud2mmK1DsyzaD3DchQ9SkdJuASQZOkkiiJ4O9QVyojYFbegFgEDJuh8f5jiJj1CfTFIHlsMbw53B5jmxmT+YPgW1pWrbtETMEKT2KXxUwcc4Po5PTCSBHYtIUvZ55aBmZERbL7kp2FwYKrlNfekenFbwKY57pZ9Xz0Fyzu8RmnLrYjFbdXNAxPwYRlbBCMcoxqiwp428FLpUxrpsns9e2e7x/D8p5jMc90kZnNRoM7eKXi1jWNIdFzg+K63xGmRilzRfkt8qU/oLHF/E/XTGJDvqCVQHNZOCvDY4J583N5d1Sc/tU/DlaT2is89MDmoEYT48gK9wfBVfIx/QZNuRSaXkdCtI2NWF1k+eqJEsh/ENjm/iITnB5TAivV0cllU2g3t2S/pvc3wH36WhkRxbZ1ADKAle8pkhu+cxfJ/jB/KDpShq1788+iOOH+MntGRnSFoqVlZwNpw0JEQTPtodcp8cYfZ58DDDjuDmdNmeQ5WV9Fubv1fl7/ZvzZF1Q9375NPeI1UVVZVr1w1t3rOmIbQntjrUJq971nRXhjZqod7Q3iM3rh/y4Zf4lYJfc/wGv53oE7YSpoiLQ+oOzaJhNiEHsORASpe59ySN6IkH7SHudxy/xx/I3PaGcFv7VkLkWckV/Glat6qjaSQsG71mdyd/S1tH5y3hbTe3bqf5idFguIDyn0a0hGVnm5O+OpdSV7XJ6nd1NkiqZjetwkU/yj57p6G1s72pocNep0X6766v6wxvk8dXUPZ26PGEZmUk6lZNj2ntpWV86fumGoY7gpEZPrSeBnya8/RGjSWcjJEZCzosKjkyoFM6UiGvYMt81VGYg7JhTipRaCaHOUp7RWJBqxhkWD7V1i8tAYWRuo7ueobOWYlqL+vbgXwUVLsLT8ZEhstTS1iT+xuEv1WkrRYx0ENTBCVLE32smva0JotUyQ8nClvIsP7KhhwSUTDmUHjkNIBKKhIHheSP8GK5rBXKw+X4M/5Ca3+lZwf+Ru+P4u+T7/+g938WvP+L3v9dQP8YSuSfN+i5RH5A2Xea4e37Qiwiuos23X/sunDjv/T8P3o6hSLIshgsHwErPwdl1wi8w/CVVwyjuHwUS1efwfIsVpzDKtoJlpRlsZqWVLplsTaL9eewcZdzBDVZbMqifhiN5WfQOIZmBuLWtqtCvoZG8IJhdNJjZxYvPAle7SrPYm/Adf40KUYTNQbQTU+PkyIBOMbp1aXAr+AaBeMKo+RV0O1hTruqGZGCuZgbTmkBOwsFnO6hCRX3Z9FD6pXEczqOQi8ZyCLZUuHKIl3Bsjh8AUO089KSV47i9gs42noOx+jkG6pdefur3aExvJGCFVtfVFp0AucDdPStxzESKi0awzsduIATWbxng7JMydn0froVj+JD1d6Ae5kyirsD3jF8klFjvnsMZ5zYGXAFvETjszeX4qy98WknMTqVxXmflj82hs858mtZfD7gvR/lktOXGM1KK6p9cmHZ5AKv9gd8AX8WDwZ85yeZj+HrDhxH0Ul4bysaPzleL3cC7jF8y4GA6wy+N4YfMmqoDtyOh/AwNc9HKI0epXvO//1QxilzFOl/VqSAhtujCo4pGCbcHKcB2zvDDkXrHhmkB8ZRDN8sBIqUQRfPY3BcxJKLcBdE1M5O5qFn+tijq8zN6yBhC1icc/JPc5n1M4bTNo57mHeStNQmBLwlPx/FL+7FIzkSB/PlJRxjfrvGnLgepYxT3Q2xBWyRSzZsPyvG8v8DUEsDBBQAAAAIAAAAIQCh1yzs1w8AABUlAAAgAAAAcHJhdmVnYWdlbi9Mb25nVGVybVN0b3JhZ2UuY2xhc3OtWgl8E+eV/z9b9sjyAEbGgGgSXEKI5AMBCZDYwGIbOwhkm2IDBZKQQRrbAmlGGY0At3R7kTZttm2S0rSQgzRtYpomDZAgbEjB6e4mu93ufXfPtnt376ubLKn7vpmRbNkyPlL/ftLMfPN973vn/733yd/96eWrANbTVQ+KUCzBJaMEpYSKQ8oRJRhXtN5g58FDasQklG6IaTFzE6HYH9hdBjfKJHhklEMmLEkayhG1V+lVtWBY13q7VSPRZeoGDxAkJaokTdUgNIdjetCZGkypvQlVM1M8TQ2m7MnBSF9aOxxX+lUj2CJu1WiXPc2h1ujBXMyTUCFjPryEze+VIGFer2par3Ijjf7AjBnN8icUs0BGFRayxqxJKcLdsyYnYTFhvmWMtBmLB7sNVe1STQ8WodjLlnufjJtwM2+lRCJqkq3U7A+Pmq7LNGJab2N4dD2vbQyMee5JaxEzpmvB5liLrqXSCdVgFS9FtYT3y1iGW5n5SXlXjSPMr/3QxQ+xiNqcjsWjqsG0emK9bPoe3WhVIn2EZf4pdg3sduM2wpyu7s6dTfe0HmgJN4XaPbgdfgkBGTWozfPKrv6UqSZYcLaeqh0hrCggeGDikIR6wqLxww7bHtSh2I1VBE8krsQSHUpC3SgG18i4A3cKNSeTqhYl1E9rN4dsoyCxTsZ63EVwm7r9krDAX4DBcjSAudwgYyM42Obk2Y6DT4ny9lVjt7cDtDGwTyzdLKMJzaz5WKo1kTT7rXDd58YWQlFdtQdtuEfCVhkhbMvXp8OT65Ae0ziuxm7Q0qcYXeqDaVWLqI1jxkMc1MrBuFpIzyIOwjLa0cEix/WIIuxN8E6c6cEOfEDCThld6M6HEicKWrVokrli6Yv0HoLiD8/aJRun5SSC+d0y9ljMq87uQneb3dhHKMsOsW+4ca+M+3A/oSQZVyKMHndNGoFT7OoF4QEZCg6y0XqFsZf6C8ZqVzqZjMecSI3KUMFaKRMw5oTdav8NlwUmOo8EjtE1M1GrvZcHvTgk47Dw7MXMgWOxUCIZV8V6y+xucKC6Qx3tre2dO/cKPeoyksK7S9mrlHjKy8nnAQmMlOunAkpN15M5vzhmGkqWDwNpGUeE68+PpZwJHXpnsl2PqhKOEdZORdpZ1KZE+Ka/xVAVvnrwIXxYwnEZH8EvZpHDCUdLD2FdiYrc5orzDaEuL3DiSiqVh7d5ixoF8Y/J+Dg+wfqJiWjiHQkL88wecsYZGU7gIQmfkvFpIaZ34hQO+z4l1aEeM8Xcz8j4LB5hzjQeGI82jt3LcRSfk/F5fIFQOWo/WwcxVVjEH9gfnpnqQlqPzrI9hsclfFHGSeEca2ZOgqVhjgQGC1pPyPgyvsJijHIZVvr1tNndn+SoWzuNnD1hGQf6aTwp4SkZT+MZjpsZU+DyoWXrro7trVsOOImLcMcsGJHwLKF1FrC23PZ/zg3p5FY1nhRJ7AyeE2Xc1wib3gtUBnYL73hexgsY4EQUEQGRtQ/hO/7ZeMWUa8aIM7ZuiehaJG0YPD3YFelTo+m4Gm09pkbSvMxhvjEwQ4ZY6d8g3DnlopgAs/ylEr7JZeJUKxN65HAqGNLa1QSvaVdNLoRNRVBSy3EWL8v4Fl4h3JItQMfXplk43zaLerQwLY7KF3FeOMcFwiH/z4tqYUNl7WM50lm8JuMiMhzAtiM5FJqyvUHMH5qSnYSjQpuZPIVO3/qNImkPCh0MER7/+dYS772/CewWKfWKjNcF2FWMBzsBWFdlXBNoNW9nZzgc6rgnizwS3mAQt3hiNkKdrcdES2Dl318mBDS9OhlP98a06qShH4lF1VS12adWx7ldq2cLJKodHrlIHMavCv28Oa7QzJYuXKn/Gqf7AymrBg9G4mm+GiuZpGbGzH6h3+/K+A18T5R+qtZr9nX2TEJqmwe/hd+W8Dsyfhe/R5g7OqVdMbkm8Zh6SDNbjymiBXX5twVCHvwB/lDCH8n4Y/wJYd1MVb5V0aJxBm4Pu2E0+xAuWM/PjjQn1e/jzyT8uYy/wF9Oo6aZpPljeQWLhF7/bDnZFtrfHAoUDs8WXeCaKQr4trSZNuzA+GsZP8APuZpVjioxVvkG/3RXF6wq/ybbvdoNg2aqvSJD/Qh/J+Pv8Q+i7NHM3Uo8rVqNSsiNf2InEH6ZUIzDqlHN7iq6p38WDdi/jOu7so3PpH2XG//GYVLN5Tr7uq5Xq4oRZ/f8D/ynhP+S8d/4Hw6YMf1GyPFgUcwrRop5WuLf3zxWfzsMnVOsyZVRo/DDn8j4P+GE5UcNLt9spQvrvyPj/3Gd69uoykpiOgdnbcJpW0/CTwk3ZcO/ud9UmwxD4bSbTDOGsCclPHiXwIFNxAIKwRiXv0/FMrmohO1k4/KemNnH+MZNNVt/Z4GwCIVzEDNKevpsii0lmdxUZtd3dqW3YfJ+ehqSU/k08vh4/YqNPeShOTLNpXl2AxW20MpyxW0SzSc0zZRqh2626WktmgPfkhHnz01VBHhoES2WyCfTEnofwTfG+4TWlZimGm2xuKi8XfFYim3Q45/16dGNdZqyLBd0DFhON9MtEi2VqZren9fo5M0TZzoxLdqk9Y/vUzotcZV4o4dupeUS3SbTinF9SnYKKzuW2mGoKZZE7OuXKSBOHUsicT2lSlSbzWMW6919hn5UmNtDNVQv00oKcjmqRKOioWUiKZUxcvFYB8qtELmKVjMPuVyV1XFK+OEdMt0p/LBUPcaqTkm0Lg+umnU9riqah9bSXTLdLYSRD9pjFmS5qZHzz0TSQTF0SE8bLOpKNalH+lavzL1dtbKHzbu6DG7aKNMm+gXWaHeovbVzVzfXRrYQZiyhBrekDat7Zn02UbNELTJtEX7qnTiFk5koFFTeJJoqoza6R6KtMoVoG+HmgkHUzct3aQLgpa7Wls6OLV2EpeEbTmU+wtQuUYcMhToJK6YXnRyZ/m1TUC6UOugDhNtvUFey2LkYk4jZv23SPbhuyk310C7aLdEemT5Ie/PcLDeFk5KoyJW0SACL8rrmUcdy035OVBFF03SzWhy+plKicKL7BL7eT6i58SlQvoc+wIxMrMP8nI/poDhdustN7OIU8GAu+cVJ/To3MUoV3bvSgzY6JNNh4pgqSSXjwqL+QqDNTXyBk7c20mTSKcmVpn0SE+rVGFhaFCF6wYJtn5u4WL/N0HXzeF+0J7VT3BxMRw6r5vGcjx/nsOyJHRP0TZnSgr6UUExu3FJuOsqSbHSTOJkM1i4Xcz4s03FxgsYVmXWG1hSPl8D+WyCc/2MyfZw+waCh9zg+LuyyLVAoWCQ6kXe+28QdSItAFaFsjvT2pp3bW3cyfoiDZ1PJFR+uFj2qiuNnU4kcbleS3fZ8F6d7doiH33ubMIM2dvIfU1i8X+IiaEYEJfo8Ye2sznDYJLmoSDkVc7tVlwnAnaQukuiL7Jr7GbG+xL1tfvFnGGnu9qJjQk22q44s1fl9Smp8HizrivVqio0lWzd0N0wEi03TLVI3dHc3bmoM8DfvHFcSB6PKck09unwVU576h5OJGxcoRhlcnuZwLhBujCsbInHnR7QKTi5sAENJchvbp0dT80rpqx56jr4m0ddlep5eICwbJRHTjuiH1WDYYlk0vj3Zc5jyxNin742Vwllkb2CXk6nlYV0/nDtbmQSd8hZa51OzeulUsDdcG5j4tkWJx7u4nG6soLOcA/zTUzvr70UBmN+U6TQ9WYFHeOBb3EvTKzKdo/OMQAftqBQAmdfaRfREQtdsM9shm+0fKug8U3nNA4NeYYcJaeyU1pmuyrXCJcIdswAF9vEJR3YSXc7mr6kMJ9HreVFVaCrDnD0Zq7ijKwLRJ1GKxfQQOvj+UwyrRXgLS0TxwfcV4kca67rHunrFT7rWtQoL+TqHZ5dgiFd+mp/eQDHTAh6suQSqqb8IqaY+gzkXUXkFi/Zegq/BVVvnc13GEiCDW7zLB7GiocRX8iaW+lxXUMdTVnqDGaz2lfBXBmuHcHcR9tT4XEPgUugUpLoBeLwtPtcgWi9ie01t3SA6L2LXed6U6GH+3oTiEea0VIJbwlIJbRLmSmjgG6CDB0eYwUIvi6yxNlbJfbjfEaeJhSviq78mgw/y5rUDWJrlci8zyMOrvS38VWtzey7HhYSi8v3WniJBO+QWC23zVa55Dbv4s30Q+89ZicxNn6HPokjMonuZQaHhn9RcxgGhpsgwetvrMoh11HvjGWinUcWvHnReGRmYp7iqOOc9Ooj+DD7a4BLa+qTQ1qPi7mHCMI4KLQ+B00NDqa/06jqpeJ27yl0lPYeYr7TKvaahzFeWwaNsLO0Udoj7L13AqedROoBmX4mv7ArO7GWbfrV2CF93Mb2zDR6fp/gKXtzr8wzhJULtJZwbwqvFaCi/Avfemnpf+TDmXsKlcyfcNDDyxMBInEW4fAHffkEwewXDe7Oa/A4rr95W4CX8yrWcDrtQ9i7qJfSyHum6+IeCEyNYIa5LJXrEHucxCUcl+hw3rbiO2yU89g42jbBLloybBrzDNqEvMGEXhEpAj9Jjts5xhs0u/La/xvtWBr++eWnZyacEm0sH8ZuvuzuK17mqXPVXn2NPZLNVet8axO9XuR6qv1rlitZXsY7/VGJj/NUwfpTB364rqSp5GreOlfAfbV/5sfdfR8WsclWVPLDONTBytn4Q/z7qOQvguo55rndZTnqcxd5Bb6PMYruU3WeYTvLEJ1ham/H97GkuvjbbjDdVl518Bq7zfDmNhTlm/3cIbxcJDrP81169gnf3ss1GhqjIZb05P9Z3r2Oua3H+puLEztm0gaO8mK9LLGq1Q1RqER8mT4bkl9sXkPdly88XoIoqHKKloF0SVYwT5MtodmgOsxhCkJQgWUkLBmlhuPZN+Jj6TYQMLdvIT2X8dDvhppf4fpl9PwBfOz95s09lHXX1Gaqru1ZjE1o1RGsc7tZmaP1pzKuppAZWVdnJJyG5BuAqfonZKYcPa6gG67ERm/lqM10rPPBWiXvQd0BhiWpGGO+KBVDQzZKYxV8lb4OWF2+mrGfRLib3A/wQxZZccR4TutpUe4E2ZGjzBWrN0PZzHM/U/QZVnEK5uBumimtjHKaS9jkew85Sd4nuvWbB0Bwu8Hc4150OizKKOiTadR1e/h6rXfqKQHI6xZZYn0OgGgeBbsltdMDaiBS+VFJkFMaEMwSE1ax1C3iVWOdmpUoZUoWzoMIjcqkz44T4zyC+RlmcnkrqLclQTCDR1ZJn4fW5itfwJolTjsZFiJxCo8/lWlNJD2YodQorax2WGCV+XElHLEwQlI6xM2ToQ2PTwairzkXxdWGgpzZzpHDd5KZncjwvtHQGeBbQRwbpo6/SBotr1skZ/q5m+zzLnwH6Bn/E3Uv0Ml1w7l7lu4tWlivCGcrQIIfgEF2hb8P3M1BLAwQUAAAACAAAACEAaA6Ka+wBAAA0AwAAIgAAAHByYXZlZ2FnZW4vTWVtb3J5RXJyb3JzUGF0Y2guY2xhc3OFkl1v0zAYhc+7dUsWAqwZH2MfEGBjyQYJdwiKkNYypEndWglpXLuN22bK4shxBxXiR3FTJC74AfwohJOitWhDRLJiJ+e857H9/vz1/QeAFwgtzGHeQMXGAhYJy6fsnIUJS/thq3PKu4qw+DpOY/WGMO/5JyZMgheLIOVKjYLOsNfjMtjv5EqyrqqPFK8Pe/tJIrpMCWnBwjUDto3ruEFYKYrneZyrsJHoSVuIRJftc52y4zWn0e+VjNN+zW/OGFRpqZlYJthRLDVbvUw34RA2vcNDvxmLsOQKJ1zhH56ahVu4beCOjbtYJVQvlSUsaYojrgYiIry6guV/dBOvxlsjvPzsZpKd8z7r8zR4W7Ie8TMhRx+Y6g4CyTMh1YGUQnp+zVUDKT66W7zmfjGxQVgr6gZFVNAaqlZvYi3lFu7jgQHXxkM8IjiXCQgmi6JGkaMv6l8b+ftM/RMDW4SNKXQ4k5m3i2IGnujumFG0JxGVhog4YYFlWTIirHrNKy5ZJxCsg09dnqlYpLmBpwR3RsjSVKiGOMvihF/IDASE9anqWKh3YphGFwI8x2PdvoRt3ctzeugW1qsdPavqNxVfdr+BvqJ49HHA17Li9zYqpeHenmOMseTcdKpjrDh6ua6XY2xOLLt6LGrhHp4BvwFQSwMEFAAAAAgAAAAhAPH/Em+qCAAAVxQAABkAAABwcmF2ZWdhZ2VuL01ldGFkYXRhLmNsYXNzrVgJXBTXGf8/2N1Z1kHXVUhRk6DdxAXENQnRVNQGV6wrKxBBiNjWDLtPGB1mtjOzKOldmza9r/RK2/S09i7auFJJkx6paVN7n+l93/fd9PzezLDAssCmv/D7LW9n3vf9v+9999sH/3PhXgBb8M8QKlApwSfDjwBD+KgyqsQ1RR+Kdw0e5WmbIbBN1VV7B0NlrKGvCkFUSQjJWAKZYUXWVEb5kDLE9fg+bisZxVYYJCWTMbllMURS03g9tqnqQ60CYamMZYJ9SVrLWTY3O5URHsJyRCSskLESNQxR1Yh74PG0MTJi6HGLp3Omao/F93b07OFalpukr2YomW7Fso4bZma3aYwwXB2bK7Rh7qsQLsNjJNTJWIXVDFctIG+gozfVc8BWNTrRaovbPWKDD3QkNJXrdrdpkCq2yml3fQnZJbRxzHi5jCtwJdk37cAw1KcMcyiuZJX0MI/fahjHOCfg+IBhdDjfSOW1WCfhsTKiuIrhioXJGYJDpKut2JyhIdawCHrUobRIyHrEJDTIaEQT2aUsLvK5arVp6ih3wmQgQsHVLGMj4rSTNY20Ew318ynRr9j0wj3gNSISr2VoKWHK5MLsDX0SWigAHL4c+Ys8qZOrTDJvPGGMZDUK0UGN787Z5L8QrkNlEFsYWDwChsfJ2IpWhmpP3/3cymnklkOeIosCts5zujZrTE8nFE0bVNLHon2Gmpl6cA68XcYOPJ7BJ8gYbi4VQo8UN1WcxmQbcd42GTuRIFlHDVVnWBlrmEtZhXbslvAEGXuQpMgpKdv1fvuJNM/aqqFHE0aGXF/R1cHQlCqbo1UCMaxwVKD8S3YVtiXsY7is2BA7c6qW4WYIKeG5bvJVIRDrFbtevN8vowe9lFVKNsv1DENzWeXAQ24Noo+qVn3G4Fa9btj1im4d5+ZWB/pmAX2wCHHKvPMiCs5DMp6IJ1FC2oa7WWz6Qk3ai8Mi/m9hqCmlNzkxiEEZaVEig8qgZWg5m4so4jKOgHAD/IRq2ZRs15fgH5gnQkXZjotMdgJSlXEUxyhxqXzscgr6llJYi0E1HNopgepxS1nh0Gl0UkAUnoUehowsnkJdgvRIDJM1Ke2oIJU+13SKpuj8rUtgwZaQkzGK4wxLZ29TpBpHyM+xOXwhjOFWCU+V8TQ8fb4SWzgjQ4h06+OmRSo7lS8pFH+mjGfh2WRAayEDHtqZLMMdJ/FcCbfJeB6eP6s7T8WRpOoZfqKLTuOPJZNC/km8QMYL8SKGKis3aHl0tWK3VDd+CV4q4WUyXo5XUIWer9rv4kesaDJDcbWsq7u983BbInX4QGdP2+52itQZRmwzTWXMsWQVXoU7JLxaxmvwWoYrSyInTE7tY59TPELd7ft7kj297Z2UvmtTi9A7kfp6GXfiDaKFOu8ZDpa0c7GTF8UumZpjqBQy7xIy38ww9uiIWjSL5koJ4q3k28K0EsTbKfTiTdEgTjFABMBpGe/Cu8mkJs9qSpq3aRrDDeXNJqXkvZfh8vqYJ9Di5qia5htnzG7bg3g/tdEGYZ8PyhgXk6Q/rRkWl3CWsmgaMqkTi5nL2jwzI9fvxjkJeRnnMTEryHuHyVBUw6u9njv1PLt4um9bBcwFGZNCeJU6JSdE3ewjMu7FfWQkSlaGjbH58q5kixJt82MyPo5PUMVNuz2fF5XnqSYwIOGTs9pWW842EsIOYkqgtuu2yUDO4r1imKwmF6eP7VOyve5+qCDbEvOAU2FaSvavRaJGwmdphC7nkCTHtenmsueOWSVeGKVQm6Pz99rplCDv9KhDuiJGptJRWcyybS7JDoLxH6fpnCD6Smfioom1CAG5R1NGBjNKVMxZ0WsYusueBJMLplphJCsSscm5vCww4mbaR0mewxjeaRg2FXclS/euYSNjLQvg2yF8B9+V8D0Z38cPGNZNi1T1UYKKpxxp4qZ2REnbhjlG3XVk5tOlmbb0mFwBexQ9o3ErmiKdctnWBQ84i7F3LMv/v01X5MK8DXN3xRTcQ5HRGsZDZJUfi5npJzK+gYfC+BlDLFamd4j3F4L3lzK+hq8zyEld52ZCo9umuPEE3KuPhN8yxB/hgC7h9+SexZlI6Ew26r5Fc5KEPzOsWahrU9mjvi3hbzQ6leVaCf+YVbJLkdLpXWJsIgNV0O3pflQiLH4UoJtfWNzuaa0QF1xaxXc/VhPVRfq2WvziQOuyxvNgjU3nIDVuOIfqMxB/QTxQIKwhwgpaqxqbJhCeQK1LArouBWhDkNzhfANONN6NNRcRFkse9XlcfSdWNU5i7UF6Iy1fH76ADaD2sukc1kziuoPncX1K0EY2N13ADQDLY1tTHjeexa5TaJ7E3oOTSBFVZ6Qrj5sEBi2RA/RPUOXRn8fAeTz5PqERw6cg2m7lytp/oUOidvFpevbR+720PojPeLquolMLXZcKwY2Eo1TmkRl3TiQ4xEkuQSB+Dp/3eK4lHB+tkWmeDXkMj3eyccInLLK05mkQAOuS6Gk21hfwRZIrsOi269h9xUz5+vi+CZguWDXBzQDrLAb7kuPSL9P/r+CrnoKnaFei9bbmi6gpAG9ozuNEHs8Yd562+up84bgvj+ds9tf478L2Ol9ljT+P27cGBEddQNjhAdR6D/cEz+LFZ/HKPF7XLxhr/L5bHN7T/71/EmPklTdu9Tu0vg0uZR2Bvam/zj9e8MZS+Gr/jbCEk2zjw2SjmceoELcnL8Q2ej5ZN+Xut7jurnY9fRO5OfK2yDvyeKfrJybucR5vixP3QKxUqLxnGifyPhdoCmFcGNdBaKVVSK9zozfkRu8HTiOUmsCH8vjwGc/Jy3HGO1gQlUvpWnUmEA6JouQB1RKMCJNQ4+oJ3JPHR/udVCEaKnoeTbUjnD5uFlXgmx7jt8gGP8SP6CO+/RQ/p8+vnNgLYD0NdL++sQ6/we/wh4D4ZeASLtKzRusfIS4Pf8Jf6P1f8Xc8jLr/AVBLAwQUAAAACAAAACEAB5wX/foEAABxCgAAHQAAAHByYXZlZ2FnZW4vUGFzc3dvcmRGaWxlLmNsYXNztVbrdxNVEP/dPHqT7eXRQIEioihiWloCVUrbgFDKKxhIJVAIRes22Zal2924u33hA1R8K749px/1Sz/rh5DKgeNn/yYPde4mTRuScDx6zOPuvXPnzsyd+c3M/vno94cADuEnBT74OQICQTQxbLyhzqgxQzUnYqmxG1rWZWg6rJu6+wqDP9o+zBGqYkq7tm5OhKAwiGlHs3Oqq+5z59xmCKzjWC+wARsZIt4JU7di47qhxYZU9zqDzxpniEeTj0uLj9SS2pO1EuIcEYZN3sa0qxuxAdtW55O643JsZthWfSKpm5OpvKtbpoIt2MqxTaAN21cEVPhO0eDQrbU5EkST7mg91SPJRtLj7VfD2IGnOXYKPINnGXZVWLPXVdvRXLqUauZUOzdYWpMWJZFOjfb2HuwbPcCwPVlzoswZl7Y/J/A8dpPDbU3NDRgG6ZYWH6traGNRZZd6npNOizdjD17kiMqYtTOsr96mIEZrjihowV4JnU6Gtuia3UHLMAg9nj+GQ9jHACl+v8ABdDOEspbpqrpJZreuBUAJc+RCyfyywEH0MHDdzGlzqfEGvAnJ2yvQh36GgKPf1DyoeuTDAkdA0OXO9FjpEpujiUTdmx8TGJAZEMwammorGMQJjpMCp3B6BfGrICO7m7NWfj41foFMIYUd0ZFa00hTHSpHgkBXB+MhvMrA+hVwnBM4jxQZ4+QNnayO1smSauEVGa/RKZmJjoI0LnJcEhjGZYYteVud0SbUCc2MpbWsrbllpAckjFZVVMOnvVaFggyucowIXMPrDH3EXxYdcwhaWi7maNlpW3fnY1l7Pu9a8qBlTgypjjNr2bkh28pqjmPZFJaxad3IaTS7Rtj614J2N6AfL0kni0fxJocqMIYsw5X/SxF53rsQw5H/cp24RIAmMI4JCX7n5FTenfcwfVWBjhsckwIGpqpS9NKlxAkqIzYVFmuqtKjOV0mLy/OWQB5vUQ66VimiMikaxNkRcDHNsEEzPZtXbGXYE21YpNeSOGYZtj5OLvtLwQz8crgp8DbeoaKr5vOaSdK7/pH01fjOwJI5fEvgtiwvfjWX4/igpgekSPpqD7gj8BE+pqDNUlAoh50nFFBPa8LVbHXM0J5QVB/vC6saG7WwT8k/a1JzxcMyOSk3B62cfExRraQUjtbrjMMM66ihZCfPqfmL0jyOuxTSerWYAHJyLqt59jgc3640PzIpkarscHxP8fU2Kog9rZl0dyNdXld4qQslTNoaNMhuWU12PjlFsB+f0BuH/PjoS+8cYPiMVi30pCaBYMc9sF89hjA+xxfERNvsZ2JU6Mk6/N2BB+AZfyScLqI5eR8tmb3+B9hUROsC1u39DU8VsWsRTUW8cA8d5zojXUuI+bCAHZ3e/CUfOpdwiGEJcT8NR6l4BzseFnH8D5w53/WwJ+DvCbYGWwO/4HZXa7C7v6mtKXI2WECyn5PyYEn5UDoTaOP+bmlDERf6Q0VcKeCNtlABuQWIIq4XYC4iKAl2f7jzPmYy9zAnjxQwHzlLQ1u4MuMBSS3g3SW858PlO0G2uHyrI9BN9+KkoJMuRdP3i/jwsnQNw5c03gVfRjt8HGc4vW35QthIv2Xp1zLJXyJxfPWXbOx7HqGFdhhbxhmESzxE9Ugc3CNw0DSzTCoaMpD0DJe6e+WLY5mH7Pma/k2k/Rt8R8d/oJVCz1GqIj8i/DdQSwMEFAAAAAgAAAAhAGtNLjdYAgAACgQAABgAAABwcmF2ZWdhZ2VuL1BhdGNoJDEuY2xhc3ONU2tPE0EUPdNWdrsMtlYQ8YGoqG2h1ic+loe2qdEoaAIhsXwatpOyuOyuu0NDYvwj/gsSKYkm/gB/lPHOFpW0fHCT3Tt755wzZ+6d+fnr2w8Aj1DLIoW0gQzHKQwxFMJIdGRbtKVffSeUszV9l8HqCG/aEZ4nJSHebIuOqHrCb1dXVeT6bVtrmBxZLWAm2KAldXKYg2OEYVgn3fhFsOu3GFIbTQs55A2c4SjgLMOEloxjN1ZVuRdG1QZ9Gi1XBRHD0Lzru2qRIV0srVsYwzkD4xznMTHIW5ZqK2jVySnDSFuq3v+K2CHfo8XSoHMLF3HJwGWOSVxhyPcDaHn5cVd4McNY8Rj97ea2dJRdahq4yjDeT6vtul5LRhamkDcxzcA+6fFNjlsokqYIQ6krUSkOWhp0eaRmmyiT0metNMtR0QUwVdDD6MJUOe6A2mVEMvSEI/s8/9FfZyidkB/MbDQ1NlOnZlKQ1A+GyR7zxJon0iOrSjgflkW4JjY94lmNPUeGyg382MAThql/9Lrw/UDVg53Q9eRfGEOu4TteEJOFnraBeWpN/8HkWMQSAz/arDZAXVo47q+uanJLdNwgsv9nv9q+uSJj9TKIaav8le/LqO6RmIyp5ik6s0A6n9c3BaCYPYp0xmkmRW8B98Bwn0Yan6E4Wp45ACvPHsAoVw5glQ9xeh/6YXiAh4TS6NdIJ/y5mS4xvoJ1ceELMvsz3zH1/hDXCte7uEF5g0KhRJ8uCHmbMlY6s7afqM1pd2A5utWgpRke0+/TZGxjAc8SizaeU7RoNpWYwG9QSwMEFAAAAAgAAAAhAO/sZNhDAgAAzwMAABYAAABwcmF2ZWdhZ2VuL1BhdGNoLmNsYXNzjVNtTxNBEH6mPXrluAJWEBTFU1FboFbE11T9QMHEBCoJhKSQmCy9tRxe9y53C8G/4m/wi19KIka/+5uMca41vJO4ye3OTp6ZeebZuV9/vv0A8AwvTKQI+TASu7IpmlKVl4VubE3MWCAYNnqQIWReesrTrwnFwuK22BVlX6hmeUVHnmpWzno21otrFrLoNWHZ6INNGEpAcezFulzVc3JL7HpBRLA8FetopyWVJox3k3dRci+Mygu8LbieDqJKcc1EP2HsCFEL9JtgR7kLew0Zai9QJgYJI6fZzO14visjCwPIJ+1cJqQLxbUshgm23pJOQ/i+E3xwEsSIjVFc5YZFGErlEkrnNFxcvKBGJYsxFs3xlJO0f8PGOG4SzKbUNdGSrELhbGwlqXvLxu0EmtVB12shh4mE7l3C8HkcWI77hMHT72aiyN4j+LvNbdlgbXu4If8TYfS4xlWfjeUg8Dkdv8WhkLGJBwTnGFAoFehq0Ao9Xx7CmK4X16R0pXtx4nUWpBq43LwdydAXDVllvWPCqxMBhzNR+Z8BS+jmVrRofFwS4arY9KWJp4TUBlfrq8lYL8nWpoy4iv1WKRl1+Mg4A9xDAclKG4RJTPGMT/MtgxRKrDihjIdsz7Cvn28pPlPGl05EgjPYl0MvHmH2H+o9xxp8zhvfjXo6vVqbPADVp6ZL+0i3YZbSs5/Brlz9AAP1fVzKD7VxZYq//DXeJtu4zkcbzj7u/PzKeQiPec+CfqNq4skJdin+XbscCM/ZsjpWZ/0FUEsDBBQAAAAIAAAAIQCLq6rt/QUAAH4MAAAaAAAAcHJhdmVnYWdlbi9QYXRjaFBvb2wuY2xhc3OdVvl3E1UU/l6S9qXpQEtLgbBGKJC0xSAgYINVUqpU04IWW9riMk0mzdDJTEwmhbqLuCsqLijuuOAuKqaUHpGfPf4F/iX6A+J9M4EsTaHHntNZ3tz7vXu/+9378se/5y8A2IZJDxxwcrgkVKGaofGgPC5nMmrGDHZq9LDXMDSG6h2qrpodDE5/oJ/DzeAt2EUMOaakbWvZTHjgQS2HJGEe5jM0CcOgJuujNqBtzbBwVDH7JjKmkixZ9voDkYoeIQ846kWUCxiW+mcxCvR70IiFHE0SFmExbZNKy+PKqDyq6EGKLpqwE6qTUylFj10NmqHNhixOndZDgYqrDcSdV8JSLCNu5GhUSZkM2/yRSpvlIYJZU9WC8aweNVVDD4bVTkPPZJMUcy1WYCXHKgk+3MAwr2DdI6cYeNxId8lRCnG1/zpIIvs1aOZYK2Ed1lOaZSzZaL1yUmFYW8xhn5lW9dHQDO5DAjAgoQWtDIuoZLuUqCanlZjY00xno6ZBRdvsH57hWAyVVuKaEiUCC04hjg0M9QWbPSMHycSDIDZy3CRhEzYzrLgmBkOtrhzqpndZj1JG60vCsAFL4sgvcdxMW5fXSghnm9DXdoaGYqapCsRsLbagXUIIOxjcaqZXUWJKjGHJTNlYNR8SVe2QcBtuZ3AYcYYF/kAZqIAMS+jELoYqEqQ2MTsedd0dhFEA2C1nEgTiQRecNRR6t4S7cDcVOCqcFCp1U6TU2pRHNIUK2oNejj0S9uKefL+X2ZCmx2UtKzCWlATdaWiiBqQ6ir0P+zjuk9CPAWqzSkYUjGnsTKdlyqvJHxiuVInBfFL5hE0rZQ/2Y1jCAdzP4FEzPUZMjauCbRo/Q+LjgxIegkz4pEhbzQtL5kZezm5EifwDzR4oiHOMSkhALVGdbUj0Z1KaagoJVWiK4ZlrtRiDxpGUoMNgmF9IP0J5kEKihm7Kqi7K4K8gyiGOhxlWFT50E2mjstZnyqbSdVgMFCKQg/wXl28ezqoazToP0nC6Mc6wzEwoPqtyPiPuSwkxKxmfkVTNjE9YHZYwgUfEpLKGHsOG67R+yT4hAfGYhMcF4W7TsD96kMKTolueKsvwCly/qNMRCc/gKBXRNMITphI1YlQqF0khLNrjOQnP4wWqaipLlG2vwNOc2llAvSThZaEWrma6kilzwo1XGVYKXiw6fAk544smyEmJ+XTDZ/UIx2sMywviExFaai06yo7hDZHkcSpDhSSHw/Z585aEt8VhU0cFV9Jm0ani6rRSrulTR3XZzKbp2V82W3ZUwu0gAomYdJaaKFxh50ip4ELl46rsnU4VUlZ0jJ73CZ1wfEitX6EhqVRX1UcEfXJlQFg2V78wHLl+TBXy6gjNLfU5WTFImpwcicnNdAg0b6S2DhuGSWeDnOpRzIQRy9RV4wsPvsRpjq8kfI1v6AgtQKn6uDGmBCMWBnnIcVkcKjSrapPFb38Wp5p3sjfYLesxTck0RwxjLJsKzcbITMd9Eynl/320t7y2b2Dm105Z0/pUUwnV47uyITd7p/XXcfwg5P2jhFM4Xi+6QOrW9fxvPYX08Qv9jJgTORy/Uj9e25QGlG2MjbSpA+LPSXc6ken6Dr21wWWt+1omwVqmwQfPoWYSdTk0DLS2nMcSYArLHfjJ8j1B/w68Czfew0lCIgS2jhBqaf2vlnNY7fwNa3Lw060thxsvYkvvNBoH2yaxtd21weuawi0OcuTncOsZ63WnA9PoGpzEne1VXtdZ7M4hMoV7GdqrvdUXtnLnVneTu4mfQsJb3eTe1F7jrbmI/e0eryeHoZOoPo3uVvH8QMNIDjHnpikcFBusnkZqcBppAjYbsjkcsmzonsOjk3jid2+VtSAuT0/hWScGjrrZ6csnvFVTeJFRcvMEQMMrtu0Zyo7hfbq2g19CkGMLR+NlrEcNBzX+GMcKe816+IAx4BJWcbRx7N/8Dxb8japGfET+LsL5OM/ip/UOoQFaEXVYRjVx0r2OanBssJUYez2HNwds2h34jK4SmX5ORt/ie5yxCuKhlZ9xFjl4/wNQSwMEFAAAAAgAAAAhAISy25q7AwAAIAcAACEAAABwcmF2ZWdhZ2VuL1BhdGNoZWRDbGFzc2VzJDEuY2xhc3ONVdtyG0UQPSOtM7qssZCTOE4cCGCH1c0y4RKwTBxLcYiIJJvIGBwDYa0dS2uWXdXuSpC3vPMFfEFeoSqRC1IV8wRVfBNgetYXElkCVCXN7pnu091nelq///XzUwBXYUYRQphDUTGCUwwX2q7eFU29Kez8qu43WsIoWbrnCW/6DYZTfsv0pufIrDLUriAZIyqiiDHwrm5N65bFMFbZ0bt6vuObVr6qtwsxqBjleEHFGBIMZ4JdS7eb+YCn4uiGcCnigmmb/jWG81ploEkhtR5FEuMcp1WcwVmGyaGpMaiecLvCPWKfGMLJcY42/9mr+65pN4sd06LdGCZwXqZ9gSGspdZjuIiXOF5WcQmvMCT63UgFV7QtvSEYzmqlUqrSb1GQlK+pmMYMVay328I2GHLaScOTvodJFSJ4nXxnG7IKSZdSkUaGIeI7R2mc1gaGVpFTMYs8w3hT+HeE53TchljyyEDoXzOkhudhOvmy3e74B6YkG/XIpT5Ja45/0+nYxvK3DdH2TceOYQ5vSv3eomMfxL0exzu4yvGuivcwzzD6XOcwxBuO7eum7d0W9/soVrZ2RMMvpO5KigUV74NaJ0xlMVweZHcS4rjOENosxlBEieOGimXcJGkG1EvtRIuxZFnF+77sLkVLSccQbqko40PK1BDbpi0CHQYLuVksl1P9XViQwSsqqrLFRhqW4wmOlaMkAru1lut8o29ZIoYaPlJxB3USSjeMeqfddgV1O3XQuWcDHnuQwBwfP1vSynNn84k8m08Z0gPSHcLHcEP7l4kw5Jb1TQRJo5Qcg65JlFQzDlWb+Y9rcKAYFV/39cZXRLQmk+K4RzOnz4ohdlwpvUTrZtPW/Y5LEbX/E2UhfY0CjS3b8kjIoir8lmOoENimu0dzxdymhkxqAwqL1ITn33I8akS1bNvCPdSGZkaIbiAQSiTkyARopUksEfqOYQMMd+lpit4VWhPpzGOwdO4xeDq7i/iPkB8Fm/gMYWnJRsl/hLDv0o/AHuHFJ5jY2MVkJjGbyPcw1cOrycv004PWQ7aa/Q3qE8xtZHZxZY88eOYnvB3C9xg/fCmE8AsWH4Jne1iqpTO5cO5pDx/MK9lfA+z2pPJDjZ6T8vkh4vNKblLpYTW3Vw14Kcn1PUpwBvewQ83qwEOXVqCJB1gj7EGwMnxO2Coif+AKR3GKLt/in3KuL3J8sX/wLxXiuEh7YBy1fcShHEMEBCjfJ6LQASyBNXwZyMOosfVA1C2SqRFgSRiUg8SSaNEak66BnPgbUEsDBBQAAAAIAAAAIQAi7jUFHwUAAFoKAAAfAAAAcHJhdmVnYWdlbi9QYXRjaGVkQ2xhc3Nlcy5jbGFzc51WW1cbVRT+ThIYSKctUKDSK9LSTi6QUrWtBJEGWosFikKpAa09JIcwdDKJMxMkXuqt3u+PvvpgX3UtC0bWqj64dC1/hT/D5UPrPpMACYHKctbKzMmZs/f+9ne+vc/8ef/newDO4ms/PPAq8KmoQS1DwwJf5BGDm6nIldkFkXAYavt0U3f6GbxaYEpBHcMJd1HO0Y1IImMmcpYlTCcyuD68xO35UZ71Q4G3HrugKtitYg/2MrRlLb4oUjwlzMg4dxLzIjlocNsWNkPdbN4RiUxSMOwd2QhBnqJ+NKJJwT4VzWhhaNlA6VqPZHhSWAzNKeFM5G1HpCum27TAyJYWUYluv4pH0Mag2sJaFNaa0f6HmBxUcQiHiZGFxTTRUbZSN23HyqUlH8PrQ+7oGTO6C0fRruBRFR04xnB8J0YMe3gyOWlx057LWGmJq1vbOpyL8aJuiLLV0cCUH504oeCkCg2Biv2dcCzdTDEolsgaPEGst2qDg+VMFVcQ8BDCCrpUdCPCsLtia4gEIp1IKIdVlE40UD2loIfBMxOTZDym4nE8wbCPHAyTxHTulKkhpG2zAYGZzS9IHmdxTsGTKnoRJfVsek85UogxnqYcm7VtMnxKRT+eZthFknY4EXtZ5ElpW6U1reA8w9GNF8OGQZo2JmjTxIWlhMjKvVMwSCraHCuW0w3Kwo8YvPJ2UcUzuERVxrNZYSYZurRqfNWQS26idXiWoaldt9u5YQmezLcbkqWkdD2iYlTSUedkikZ+DOCKLPTxTYmthZmSRDyvYgKThCibc84bBrnXNlWjbANTDI0bs+sVfxUvyACTCqYZDm5b7Md7ZEW/qOIlWc71tDvjXHYOP+J4WTq4wTCkjWxrH91GG1VAZUKzKhIgZmtvivyE1GrjmgbchTRFAphDSsG8Ch0LFRJ3Dep0R1jcyViyRspth0vz5MBAWoGpIgOqiabqJSTCeW6PiSXH7aTT0sJSYYP++0x3ulKbJbVJohZVvIolIkpubknSnf+hk43KeE3F63iDtEg0D4mEQUwnqVnLzpEgYOSrQ6soKkvMGRQ6UraICvcWQ2DHnYewTugpkzs5i4qus3Jf+qqRz8T6SakBbWetNEDq8w26J0W9sxaU4Yb2UFmUx6siqjhhCzrCdCcfGbcydBbJYEOZNHUDAhiYiZEyqMYTNymHST5rUPjE/w/ZF+zfaVQvHQIKPiZdVfc+Bk3bEb2StFo64PQ56mv+9TZlK/iCoX2T27GMczGTM5Pry6gxjgnbGRXpWSElow6bprBK5YhTdCh6wPAmvGiQJz2N36IPDA/eRpM8XmncJM9MevroV4N3aMW7NIqQhYeex4IrYMFVKPEV1N+FP/gTGu6iNRi6iwOhYAFHPPgB8mJ4D7fJRBrHyFktPQOh4I9o/Q4d4d9xpOsPHKC//nBDpKF7GccLCHrwK07dgY997zp4n+4KPCcHFAJehPkB3T/EZMnvrZLf6+RH+mot4LQHo+F7/d4zvhbf4W/RF27xne6tCbXVLONMAX0efIOOVQzEVxGjDIbc+WVcaBqm2zIur2Dsl9s+dufBbxJaqIDnivkUweyB9z6aFXzE2Lm/iZwipk/o/ilh8rqYluQHGj2vruJqXDpZwbXRcNHTKuLxoMS5jJnwCq6P0TRnKIAU2utr8xVwkxHAQ3L0CiMyOntruiTE3DLy1+48+GsDSiM899GjIKSgUYHxD32sfOZuGsPn67g8+LI0F8dXNPK7I/f6F1BLAwQUAAAACAAAACEAghmIH/4CAABgBQAAHAAAAHByYXZlZ2FnZW4vUGF0Y2hlcyRSb3cuY2xhc3N9VNlW01AU3bdNm1ACYqEgCI4MnaBYFZUiCnUALYOUQajTpcQSLGlNUnz1wS/xxVddSwpL1+ID/AS/xCfx3AJCB+1Dcnvu2ftM++TH7297AG6Ae+CAU4akwgU3Q9MG3+KRLDcykZnVDS1tM7hHdEO3Rxmc/sBiHRTUyfCoqIfK0Jo3+ZaW4RnNiMxyO72uWd1zuXcMksE3NQZv4pgvaZu6kYkpaGRgYQ+acFqGV0UzWsriHvgxuKx8Vqf4ff5qkkCq2laPVrTJOKOiHR0MjSWHgq1nIwndIh5H7jVDj/8k8qDEWCBR7hsTVXaq6MI5BtnSzC3NtCjHSjcFFxg8ec3c1C1LzxmipksqLqObuqa9LfAsoXz+GgFXRIReFX3wM6i6NfuXg3pTugyqCJXCp7PcsjRLRj9DW2XR4wU9u6aZCiIM9cezGPAgjCtipNGKBI76t6jgGoXqFykPqSSEm5Ryep2bY9QpyT8ZiHswjJiMERW3QcNvPuaIkxtP25pJMe3cQp4aEOeWJnBxgQvjrooxjBMjp0tjjaGTbhL/SD4mcrin4j4eMNRZhVXrUAA+SqM6dcE/IfgnGfprlfafOGE4xSMh4FMV8HIt1IArmCFRllQuSJ6omEOSQbFzR4pt8dfIl2pK6hmD2wWTWtRdoaGRasAoQVr9qVpDoxbHc2uaEJ1IIy6kwdCQtHn6zRTPz/PVrCYjRdNK1UpEmdYseyJn2TJe0G5W7y5pcdIwaJwHmqOVp2XGIMnRQV8LieZEW0+nJrEaYJinswML9J+EXLKHyuwC5cIiWZboNA5nyTIU3AELhpzRbcjBkBT1NhRxahe+bZwNhlxR7/kiLm6jJxhyn7gKfMHB7ymSh3zvic9N76XvCC97B3YwmAh+hey9Spip8N6oc0jySV0f0Rv2SdFhV6jd5Szi+i5uFXGn3SUVES/i4dIHiX3a/ykodvAoVMRj7zSZi5j9TNQMy/Rsg2MfHXDJUGSEZawwBvyiih14Vqr0OV7S20PuCp1foeMPUEsDBBQAAAAIAAAAIQChJIY9kgwAAMEbAAAYAAAAcHJhdmVnYWdlbi9QYXRjaGVzLmNsYXNztVkJfBTlFf+/bJKZbAZZNhwuCA6XbEIODhFMEIEQIBggJiFo8JpsJsmQzcw6M5sQj3rVHvawtdUWbas96UErWBoSsFZrq621933f92Fbaw9aS983O5vsbjaB2l/5hd2Z73vX997/HV/yzL9PPAZgLd0eRAECEgoVFKGYENqvDWg1cc3sqdnduV+PuYTi9YZpuBsIgWh5uwyZUJrQ3Fiv7lS7zkAQQZRKUBRMwznMn7C1Ab1H69HNmk38wfxFrtYZ1wlLok3jwltd2zB76spTS0nXiNc0GY5bV4oQZkgIKyjDTMI52dtsjOPautZPmBfN5E2tCqn8VRfmo81WMAfnsnYtkYgPEc7Pou9OmjHXsMyarf4DK56LeRLOUzAfCwhzJpHNXujXEoR10SmlTWUbQVWwEIsIha4uzrTqDI4ZE99s611GTHN1z9olCpbiAnZJtxF3dZtwcXRqpsmNCiKKcgkVCpajkn07ga7eiscZDJbtsD7XSsViQb4QjFF6NlYrqMEKghRLLRNWRKfiKW/KxR87rACzhazVCi4UoZG645q7U0sEcRHWSlin4GLUEsIZyGvR47rmMOakAd122Avj6BuHWvlEr0tYT4hkCGr2gN5VH9ccR3eCqMMGkSiXEsozg2aYfJJkP8O9pnHsUUshoV3CJkLZuPJNtq0NCQuC2ChSb0sW2poMs0/v2q45vd4R6xEQKbFNwXY0EmSDI62xpwizs7zf6K+z1y9Dk4SdCnZhN3tlIgl7pVdzdukHXC+lOwTH5Qpa0MqINL3lmdE8gZCwh7VOcI6zpMUaDKINexVcgSsJQa86eC7LleS7uYSp9ym4ClcLZKR8y6UjN0Al7O5rFVwHjQ/eOeTqMauLYzo9g459xOCNoUuCrqAbPawx18Jmy4rzSe0ko2BznlTLVZsjvnyCujoYCvajj1OB4WV0c3UJR3O52gVdvwJT0AW0rq5SJHC9BFuBIwIzLYue/WA4Df0Jd0j4JqlgAIMiGlo/Hzg80WaBiSEh/AbCrOjEWJV3SLgpjTpvo+FATE8IREp4GYdxfEMAjp3VYNuWLWy8VcFtuJ1tTiTd8TqXKTyPunxoeXka1xmGb04a8S7dDuIOBGS8kstycypaquGopuWqmmqncrdL7RS0Ml7NYjKI3F49TaIKMa9R8Fq8jkPBdV43uwhVk1fTiYbUCRF3K3iDAK7sWqlNGfew7+pU0ToMtsRvd7WqjDcTCipZ8X14i4S3KjiI+7OaZkoAh26/ZTDeNmYaU9+r2a369UndjOmZTvQSk1tkvooUxNvwdgnvUPAgHsoucn76caTiVk8ODNLnbg8jgHcpeDfeI1wUExggLMzfCzcb9ZbpcO0SVSSB9yk4hPeLemvZDVqsl7AoegY2MR98kNHVxkFydJuzQ4QsHT0Zhwm3VaosTx3sNWK9qs4UQyn3qv1Jx/U8PlSttnBftGzdC7bRz6dd5qhxo9PWbEN3KlXDjMWTXXxAdQeb4zictZWqZnKgkq5qMZPtbajCTa6jat3sYJbFplimXi1c+hEFD+MIu8TWu5OOntMeRALnc6aMR7g9cCFx1EHD7bVYm7DQh4cqBB9T8DEM89ghUpdjsziav5xkCpYxwhgfj2z1oGYM6H54ZZwg8Iz1KD4u4TEFn8Dj2YAbclydx5LSHt1ttq2EbrtDOWmbVeemTgu25ZMEqhQA/5SCT+MpPorDWcCoWZYPYPvy16bPKPgsnuFcsboJS6P7Ji0ZmZNfAs8q+Dy+wGHp04daddY5IwupvMTjQCG+JOanL+fMEpk9ffKx6av4moSvK/gGvplVgz1tsq33WwN6Y7dIkTPMUh0i2t9W8B18l1uS4bTZSX23vcfsM61BMydVYpYZS9q2GA/qtXg8lesdMr5PuHfvOJD6K1XGou2oMc1Uda7XXHp42bBVjmq/4YhBxqlW93Dlyy2TqtWdTrNqtc1SU5nO3Jqr2obTx+nR5QlTd7TvVC2vEahVWybB3CUyfsixu8aDwY8V/ERgTrH1RFyL6VsN23Fl/IxRqLpWKq1SuV4t4xdM56VDFVNbthvmYelXojH/mhA9Q2FuSZqm5xpxpfitgt/h916CJnSNY1ORh7sxH3d5eymewx8l/EnBn8VMM3/KQHCpjvGjhL8w2sbFbeahQdfMIJ7HXxX8TXRspTO11q7Fk7pA0owwijFbzM7/VPAvvMilUlR9r/5fNGnhP8PMnMBphTOQxHAhFHENOTcrCXxi785CAWyTqJCHnnz7EhVnjQBtvbY1KM4cpCLcLVMJ6wnKVMpVShRsr1oK7Hl9WBTirOom0zTGhBqVaTq3nPJqVaIZuVM311ItzuGjMoVm0iz2rX5AlI7Z0cZ89bQEj9Ichc6lCEu0xLgxK0VmWJxqhun61xOZ5rFvPftq1SDNpwUSna+QKjpiWR4GJk6It7jJ0xQtUmgxLeH4GU7zWB7x0XnwDdEFCi0TQ5TM0HA1nuNlKucRduzgfOzlXChUnpjVbs2I6121YuygKh47qDpn2sgzDWVPG8KcFQqt9AbfVNKIC9XeTY3tDS2sRjRSVzNdD2J8+21paG7Y1HZta0P97l1bGMrUGOCrLd9RCuu9UbjjLC8hUw69eatTO1vT6mqxPu5ZbWJJojrukmejjd03Nmw6Em3IiFHj7rEdQkmr0WNqbtLmg1j/p4Osb5qQ0nUbvNOtjb4kzg5CS05LX9+U/06UaexY6gkZEw9BaP0fheZLLwZQXOvv7NKWeMPIkjWEyuhkcvNaleb3qsGSC3MXVhOWT2jBkyroyGVf5XXw/+acmWdKyVhJWH2mM+X5hUeumBX57w1TnaV0Fw+pO/X+Ti+HQ4wRl3VoiZ06N/QuZ3oxtQSpldok2qNQO+3lmSAT4gNWn17T5NnAHFq3Juo/T26l/Zlvz2bnhceUUrCd5904m9NkWX3JRN2U414WY9tQQn9pmymVU/OWT9wVGdVq8MwUIr5kXRA9q+vjdJn2BblaXqWgiK4WHWRfPoiH6FoRuXx7k8UuhBs4Np08vlFMoZ20K0S6+HXi5LFm8h5B3qvQZdQUEj99OePw5DfjdubuF9ymQo20I0Q7eOF6sWArtI22h1DMC0mxMKDQVjzEbwfE25BCW6ghRA3cuRpNU7fr078oCbBZEvEtfulZYUOiWwkLpiblJpQixgoeawu4yRRgLq3CIE8iq7234/x+Ia1Jv9NFUHi1iCcgorW8MgPcnvi7qOI46CjEPxlzaB0CYrvgTiYtBeiFsDSCklHwDHECs4BRRAqw/ATOF4+LCzCCZaOoKsDjCO2q8slWir1VWXsjWFNbeBJ1V7K2S2qLTmLjlcexubb4JOr5oaFWYt6thFo5Io9iB/E1XRNPzcTMbbUlkZJhtEdKjqEjUnQM14ygszYYKXwawUhRJDiM3tRXPBIchUW4H6FIsaB2R3GgAHsPYQaTS5ESsX9LgBdOP3ASd7DiO4UQOfyKQ5jjL4RfNYy7IoX8MYzX82f4jeLjTZHiEdybWhzBAxHJ03MQhUcj0gm8U5z3vQWIFD6FhREpLekDaUnhD6U5P5zeOyr22LMfTe3UyuHj4dERnAw/MYwnR/A0H5l1fI5vryUn8EUh/yt8EF/v/dhVOYJvHcS2cWXfY0Hp5yciJSlrhbRMNeEfhEeH8SOx89MxkyIynyj889D6iHwCvwRH7TdHGSl34kk8hRv975sZNRczREyUnoaFEolqJdwn4TkJIe+hzntISLgMeBFrJLTx2ynM3yxR0SlMO4WCZgl3nEYZ5Ml4UcAUvLCo+kXc422EaD3rLGTdl9ClHoo38lWDb3D8JDC8jhEssB+qGMUfBFSeH8YLh5sKD3ur4i8cN/rfafsZ/TvZIl/aJpbGt39fWg1ziYxYXOF5fhR/F2D+h4/58BMjOOXD+b4jIl18IZtZyMM44gvpZCGF/N3OQv7NQqhASBI4pqJhkspI5gAHVu30Y1VGjNu7KlIRKiOFPyu9p3P4c3kqRruqOEChrVUjFD6aobee9T6Ih/x0XoaAZ/y8R2j2mOy5QrYPZTrPYw4FRZWaUAM4V47421vHZI5vswFpbi6B/vYqPqrw89zlx2jhQQ7CcpFxtLSAE0MqPITCwGFhre/3wMzARmJ+rqk+/0qff+mYvVFhLwvxPFDheYAqUymXVs8F3Wef7VsXZI4Or/KkT8A9wqeZ46soZRNrKjzbDnulLkC7U8jiltXMT9sh0eW8egV10DXe03WkUZe/1k2G97Sf4mT5uwl/1yGX/6foBukGEogTfwJp45ZwE9fgm+kWug2R/wBQSwMEFAAAAAgAAAAhAJd8M3IaAgAAlwMAACYAAABwcmF2ZWdhZ2VuL1JlYWRlckNvbXBhY3Rpb25QYXRjaC5jbGFzc5VTbU/TUBR+LoO1jKmsA0HxpSqOFrAD0Zg4MVGixmQDIpHET+ba3pVLutumvSPiv/LLSDTxB/ijjKcMYXHzg21ue+65T5/znHN6fv769gPAEzwqYQwFA+NlTKDIMH3Ij3g94iqs73w6FL5mKD6TSurnDAXH3TdhMrx3HBl7ScqPRMg9P5JCaS/TqeAdT3aSyHsneCDSN2ncTfY018K1s2Ple6HQp1vHdXN7R0VSiT42c1wTJYbH/0fc4oqHIjVRZqh0k4BcTR6+bW8LEYighMu4YmC6jAoshmqeW5bJTNe3IjJ24zhimCQlLaEP4oDhqdO8yH9Pp1KFjWGP2xwgOvu2YWCGYe5v7MuujEhwCVUUTMwxlGTbdhY/2rWanTuvlXEdC1RjniRCkYIHzr/ijaBtmLjJYHuZ/EI1tTc37XXX9uNOwn39pwaO28gD3S7Dxh0GU8d9CoYZZ5iYsPewaOB+GTUsMVjDmTJMSZWJVL9oa5EyzI5SvG/AJWVnnQyFqvc7t9UXJ2O1y7V/YGCFfrkB1KmXYXwrDgTDBFUlOmaYd5ojWkdRqJ6vPvsiyQkzA+sUcgDIlYp1HlFG4hxmYINh4QK1HevXcVcF5wCswaGZYFimARmjRXNBu1WyKvRmuWf5BOwr8os6Bo9g+fEGCnQDS5bRWrEmrakeLn1H9cMJZq2rPcyv0rJu0KOHWz3c7RPUaRWJYA0Pgd9QSwMEFAAAAAgAAAAhAO0UX8koAgAApwMAABgAAABwcmF2ZWdhZ2VuL1JlZnVzYWwuY2xhc3N9U2tPGkEUPcNDVlwrRRSrfUyf8irYl36gaYKgKS1iU5DGT2aEKawhC9kdxJ/VfigkNekP6I9qekdoa4S6H2bvmTlz7p1zZ37++v4DwBa2gvDAG4DPhB8zDIsn4lRk2sJuZnbO6rKrrI7NMPPasi31hmEpVvpHqCjHspvZeG0WBmYDCJqYg8kQ7jriVDZFU9qZj/JzzxVtBkOeWSrfaUgGVgzShhs64wLDcqw4TTOAmwzRqwvbPavdkE4QISzq/REGbyxe03jZRBQrVKvodqXdYHg6rdbSfxSzBlYZfNxyuRa7rcXuXNHYPz6RdXWtxj2GRIof9xRXLcnr7Z6rpLPu8oZQgveFy/uOpZS0ed9SLW7gPkMszastSutKpUiL14VtdxSvt0hfpnlFKm6RXIfYDxkCXDSFZad1kY9NPME6Was6ozoYIrHJ6rLabS9DyJWOJdo16bjU1INigTrxjmE+37FdJWxVE+2e9GP0MZLdK1b2ctX8Wy/hHIP5QYOj3VyxtFPQc7s0d1B+X97/VD4q5Ko5PVcmE0ddDoxOQI0oTWnEpK3TjJ68SFls0Gk8lMmPVcSRAEOSkAcprCAN8y/OEN64hJ8Rfn4JvyAH6bpS7L1QW6CVlxRF9YOg/1wiNQRLrH1D4OvYFHohY1KEKLoIIxHKJYeYHzEMvMLmmLEN34XM5jmMw3OEDocIJwZYCt+iITnAWvguBSkd8D/BAwoGeDRE7Mso4W9QSwMEFAAAAAgAAAAhAMo9zGmHBwAADQ8AABgAAABwcmF2ZWdhZ2VuL1JlbGVhc2UuY2xhc3OdV3l4G0cV/418rLyaJIoaO1XapKHYVHYaK6RAGiukOMLBMbITrDQhdkuYSBN549WuursydjGU+74pR8JR7gAtkLZUsRMogVKOUu77vu/jf/rlS3izkm3Jlt1+6NO3OzPvnPd+783sI5fOPQhgB/6jI4AGDY0cTWhmCJ8QEyJuCisX33/shMx4DM27DMvwdjM0xDoP6QiiRYPOEQJnaF1gT5rCdVO2yEqHYV1Oeukp15P5muVorDNVVyKhYTXDFT6t6BlmvNdxxFTKcL0gwgwhw44XHDEhcyKuPIhwXIF1DJzMDEvXLjoZ6TJsiVVpT3uOYeUSFYO+0j6rmJeO8AzbSuhow3oNV3JEsWFuIz5X0jZN2jgxkcpGk3xg6I4to6Za/bzPpHwVrlYR3aj2nKqnO9F5KIRrsFnDkziuxZMZVi+wpXyjQcNTZmwKXFus2tC+ynoihA48RcN1HDF0MkSWsjBoY8IdkpOen78RJbGF43pspb1Z/vK6mqSUs075iNeAoRxNDU9lWL94dU/RMCmHOrahQUc3nsbxdDyDLDuyYIqMVO4nk51Lc6MkbuTYiR5CmSgUpJVl2Lp8EpfaTASxi2S7MwpKSt1ujpvwLIqdZ5cZF++volHFfg9HEs9WprPZXtNcIVUjGvYyrF0g9gt3LC09HX2qePYREn2aJb34zcMpHf14LkdKORIiiB5wbM/O2GYQQ5SFE8JRUTrA8TwMk3V5W1GYBLXW2NI0dI4oXQc5bsYhQohNIUrallX2i2HD3NYqhhdolMDn04bmiQPCqaHrOIwRjlHcwrCKXCT6XsOUxENpX6Q1oXzYHcJRvFCD4Dim3F61EAwKBG2LgqiUZjkkjjPoC0qr6t7npwDEKyRSPQZDwwmOcVAGIpUqz0krPixNKVySDmbGZGbcLebVhpfR0zmgw4KtocBxG5y5avJjmbIVDEKe3S8n50DRGhuog4ogaCfcKRt2uz13QscEXqRhkmMKt1NoqvzrpQexN3nimNpj++M0H78xaJimNjdaD49H8VKOO1QZa4bbly94U0G8nIFtVmB5Jcer8Goy5hZMg4xeV8/YaH2Yv5bjdXg9Q8CmtHTERuugbLGbSuyNHG9S1RHK2JYnDMulEtHxFrxVw9s43o531DTNqlwQpF3PkYLSdVVN3suryjV6JSJ0/tzJ8S68mzqRJ1XD21zDfrxo+VCNH3Bk1sgIT5Jf78VJDac43of3z3WipbrJg+OG6akTZ2dsZY0r+cfwQY678CGKATUnc6rXLSOpo76bB21F3luZ+r5+hOOj+BhDS14UymSGPbEnIFzHLUWvuBbCJ3Bawyc5PoVPU5RX4KXC9AuHev9AC9XaPRyfwWcJ5Om+4UN9w0eTqd50mgq0yp4jc3IyfkB4FEB1Tp7BvRru47hftbO2JSnvszxnikBL9T4k8lLHAyhpOMsxg9maFNXoJYG88KiwKUc3VIM5OSacNLVEaWVqs1MWHywLkVvn8QUNX+R4UJXM+mX45s24QVxgGK26R8RE0RubVo+CWcwZ1nTGNKigpzN2Pm/TjFDvqCPAmXZlLk8Ul45TOe2SfzI7rSbUBTrj3V23zJ0+D+ArHA/hq2SUlBT8Utj6OF2hNthUCUk7S2LahHRcv8W3xxYXZ52+Re047YnM+CDBrNyN9L7JjCz4lxgN35q7WtH29+2fpxAu00bOEl7RIYkbFxvatdTO7vrG15oifywr2uf6dPs2Vfqp+lChM41a+i6KdvlWGd5j2xRbRxQGpTdmZ901zfihjh/hxxp+wvFT/Izh2gWjhjVhj8t4yrdIEuK4yFAuCIGhfPXs0erAV4TKBvqFlTWl256y7fFiIbF0Q8sJHpwqyP+PWDa5smznUmpSmGaaLoGJMIYpKr9Uh+WvOL6D74bV/7fL3BkG1jTh9zr+gD9q+BPHn1WPqKrb241CfMQoVOq2meo26WTC+OuKORuglrGPLg+Of2mXBKp/UCN8QhHW8C+GTSuzkh9lZrrCjdEXCaj5blCdikZNNKdvE1p5mGZr6c3UatdZsHuhfkF8DV9HgyKzAjHq9O6YgZY6j1VHtkTWlLB2Bq1ncdVg1yw2MQxtnUU7w0n00KCL4QK6exqv33Ie246cxfZoY7g7HC/hhhJ2RBL0KOGZZQ2z6A3g8OnLD51HH3E+Z6jyJmFfb09TtKmi+VY18lX39zRHm0sYiAyWsP8UmtgZNU1fwOEebWtUK+FICbfO4gUBnELz6csX1FJmBrkdwbZgy50nEY42tgVnkPdZyPhdEXcGxcX2dszbezHZa5zFSxjp2xRtbtweeVkJr5jBa9TqGwLEG4w2N2w/c/ryw+yMH+dv0HMn9Eu4WkNQwzUaOh7DTZdwpYaj/r/jIto19F/ERg2H/4uNjyFwESFa76ERvknijaTmETxKowC+TfGnu1wlXV20otK1qauEN5/DO4FZvCeAc/iAGn04QI+PM0o0/cK6QnZFbkNFbvV9uJtEP1fC50s4d08l39+bh0OrzwW0RL40gy/fj7vLkAjg+/Rso/cPCBg/xy/wa3/0G/wOf8HfiKaT4N/xT/wb0f8BUEsDBBQAAAAIAAAAIQBKUZJQ3QAAAE0BAAAjAAAAcHJhdmVnYWdlbi9TZWNyZXRGaWxlcyRSZWFkZXIuY2xhc3NtT8FOwkAQfVNLtxRUUOLNG4dy6tFEjRcjgYRAIv2BtU6akmZLdlfit3nwA/go4wAJB2Uu8968NzN525+vbwB3uFIICLdrqzdc6pJNtuTCsh9XNbvhK+t3tgohobfSG53V2pTZ4m3FhSeEVmTCIB3N/ooPhOTls+C1rxrjFNqE672narLp4qgQ2suqNNp/WCa00lGey2b6mN//v/h06kk8Z+cnjfMKl4Sb0zEI3akxbJ9r7dyORodcEUA4w65IErYQIYASFso8RiIoQEccB9TF+b5foCc9EQ8J7kfxL1BLAwQUAAAACAAAACEAS9zy410DAAD2BgAAHAAAAHByYXZlZ2FnZW4vU2VjcmV0RmlsZXMuY2xhc3OdVF1z20QUPWs7kSMrxFH6naaFNk1tB6q0obRUaYCYpA04H63dlk7Lw8beuGpkSbNaZxqe+SG88RpeIHQGhmeG38IvYIArWflwnSYMnpFXe++559577q5+//v1rwBu4amOFNIaMgb60M+Qf8k3ueVyr2mtrL0UdcXQP+N4jpplSBeKj7PIMpiB5JuiyZvCu7bpu+2WCLPQGTKWUHUdBgY1vGNgCPkuwupWqESLIdcUalX6gZBqi+F2oXIAoqTjNe1eS7HXpMHspo/NOZzASQ2nDJzGGSo19nuOb607rrBWuXrBkPLXGexD8j57a+IuBtsk7c4ZGMV5aloK3mC4WTgMWKzsS2VVRV0KtUDOcPwhBQlpZ3GBATrexXsaLhm4jHGGU4fH0CSiVCuSYb5wDG/lzTF2CZiYcpjAVQ2FqJEiw9iRlAwnCodwaJhkGInN1PjiyvyrugiU43saPmAoxI62clyr7nv1tpTCU1bZbwWuiEB7aB0WpjRcN3AD07uEe1Im7etR+52xEPVb9O4ZYBY3GbRng/rXk8+/0TGMWwZuRyfTkCJweV0sODKkY54p+w3BMNBwJDXmy639HMeeB4bBquL1jSUe1PiaKzTM7jYRx+71SfxVp+lx1ZaUa26mdqdX0tljhjtTq9mzNv0V6aHMLm+tNfh4JM74FKm0l4wkyy2LUC2J1pqQtMvP+b4KleTBklAv/EY41I8FHfdwX8OigS/wJcOl/Xocb9PfEFYl5qcIvs4TYXKtg7s/DsqUBHUS3OdeIyq84vsb7cA+8qJ3Bda2AvH/nJ2UR8cWe71l7rpVRwk7jyKpshxdyRUDn2E6jwdvnv2keDpCi54nZNnlYRjfz86ANDxiuPKfJNHwhOHC0VDi7YAxRUWlEP36aKXvNRg+pt0wrSyyln4C+yEGZHEHduK+SNDIPWJq5sAOcplfMPw0XaruYGQ7AY9iOgGPEnMEHiq9xlnAHNvBxd8wvAukDxQBIuDntGZoPZ25W/oZVxi2l8/3fYe+ye1vU+z7f/4kd4oCBlBK1veJd4YCckj/hRRb0HBXwydkSOHTvB5JnTCfQTouwSjt4Jr5oTn2Iz7q5J+jJ0O+EiHKyfsEVUJYepsnawVLWMVDspjENkGCVfuzqOExvsLZfwFQSwMEFAAAAAgAAAAhAPUPBaKHAwAAZAYAAB4AAABwcmF2ZWdhZ2VuL1NlZ21lbnRBY2Nlc3MuY2xhc3ONVG1T20YQfg7bSBZKCmpoIPQlSdNiG4yaJi2tTQLGMYTWBhobkhAS5iLf2Aqy7EpnT/sv+jX8gXzhQ0s7TqedyQ/ob2I6XdmGobGTiT7cam93n93be/b++fevVwDmsadhCCEFYR0RDDOMPuMtbjrcrZgbT58JSzIML9iuLW8zhGLxbRUqQ9gTvKxBw4gCXcc5nP9fYFF6tlth0HzJPenft2WVYTyWf90jHd9RMUq4FSFVGAxjeduXRVn3eEVkq0133w+SXNAxjg+oDvFjkzv+a1DdKgkqiglMKrikYwofMkzbdbPh8ZaocJM3ZdXM0HKXu2VHeNc2hVezfd+uuwQXvpfL3GGI598xIh1k+ljHJ0GakSB4b2vzTqaUU3GFgSWi+BTXFHym43NMM0z0MCvCNYuiUhOuzFiW8CmzUsytFnLrJYbJ7oma0nZMT1TET+Yml1J4blpDHAkFMzpmkWS4+AY/AqtxaVWFx3DjbH+yVe4VqXPCtUQ63pem0A2iNCa+UHBdx5e4MSBN4QS8l8bv0GFHwVcnzmcudrlpO2XhabiJkIpvGPSG56ZSpm/VGyIVbKd0pLFAd8obDeGWGZKD6JF/A3Cn2ts6FrHEEKl49WYjYMVaf0A6SLasIwu6YVXWT6h5ITbAV8UKOZm+JHrXUirukra335L8qSNUfEf8NPfFz8kWd5oi2dklpzwxJ7Z4ZXdud27RjMcePTEfz8TN/p2OCC5zXccGNqmRVr3WsB3x1rMPIAR1s5RZzuf2ilsrK2sPGIz+aIZzWWKq5K7cDqolkmfrZRKqR1SwPUEdvzUw67vOAGUoSm7tF3ijFHSCrtKqt4RHvJgeADxo9qmaBcvpvS36musKL+tw3xe+gscMU28phebuTDG4ThM3RM/ZEA3mD7gHhmJHW8WlYAbpP0wavW9kKZE2RpKRjCRegv2G4ItiC9s98wY5B3BmwlDaiB5gPGG81/nRE8ZYG+8/hxJ+gXBoYeo5oke4+ALDR/joVwphuE/reUSmQkvsGBpbVqimKB7gYQ/8D6olTPKXhHG5AxUJHx7h6kwbscJsG3MHiIQO/8bNhy/xtTHfxrez4TZukWwjs57oGZKkG7nAGDk1EtgB5nsOicBhtWs4G7PWF3NylsPT6g1ERo4xqsA8Rk2BRieBip3T7o13ekctM77/E4XfcbXbQYZHtGokJ7CLJ0uT/wFQSwMEFAAAAAgAAAAhAKg0Z/xnAwAAQwYAACMAAABwcmF2ZWdhZ2VuL1NlZ21lbnRDb3VudHNQYXRjaC5jbGFzc4VUXXPTRhQ9N7Ej4SiUKJjPpnVbF2RibGIIaRM+SpzQBpyPWsZthgdmY20cEVnySOsMPLe/pC995sXMtFN+QF/4OzzRXtmehBADmlmttHvuPXfPvXv/ffvXKwDz+DWFEYxqSBhIYoxw6qnYF0VP+M3ixvZT2VCEsVuu76o7hFErV9egHwHZKnT9po4UwYpUEMpCpEIpWoVQNoLQiQp279eWzZb0VbW3qMMgXOqj9/aV2PbkAfxhvXYEq+Ek4ez7fEsd13NkmMJEHPskYbodin3ZFE3pFwf25aDjq2hTqMaujinCGTcoDFCFRuCrMPA8GRZiH2kDZ3CWTyrabek7hKtW5X3KxVzlA1Esxi7OG7iAiwRdBf1NwmnruAljp/GFhi8NZPAVYSoGRJEbqWLZ44/NIPBY6KZk3S9/MIiBgeqZLOr4hnmt1dUHy8u5egrf4pKGywYs5AiTx/CEk+y+HPicqE6Dk/Cx4x5YHsKZb4aQy85lbmcOVR/k+VHbEUpGhT35fMV3rOxcjk98FQUNRQPXMDvI5RC3BMP1IxmqJbnDhUFIDwuqruM6YX54Ko/U36YMYxIuhH5kSyKSOuYI41Fnu+UquyE8GWdj3sB3+J5wglVZk2o34PwvDOH+lER9W1ZnkZDPlj6hTpX9yMjKlmKBbscC8QUzj/vT8QNhbvh5lYj2Bp4HE9sIphA13ol0LLGonR5nf1vHMsHJPvlYbKGMOi25ulOV8e2XnMMn+YzadaN8JjrCYcdq5zPymWx0+DOfyc7yKPG40T/TfQM/xhkf7+f13o6SoYZVbh/vXNbe/SSkyhvrtepGpbJSZRmOS02Y6NWK8FVdeB0uj0Q5cHhK8pX1nhPOWZUhV4kLhi1tJRp7a6JdizuNBmaYejyMIrXyrCHbymUiDY8ImXc8Ct8PuFxbbdeTBzANvxAuHqLWA3Wfu45zAOCSP8X9lfATjwt4gIc8V7jxjsDkgbjn8soaf03yTPHKlZegF4gfwjo2GBZv/4YEQwEn+Q+0rVHzhL2VMMfttfyrO6M3E+nE9B+YzacTpYXkzN+Y2HqJz0yzi9Pnk/zq4lwXn5tfd5E1r3SR/z1Bf/73esYsmTe6uGkudHFrxrxr3ot/yl2svOhxb/J7AiNvkdbwM9EbXIfNS2McUA114H9QSwMEFAAAAAgAAAAhAPnqAKn/AwAA4wcAACgAAABwcmF2ZWdhZ2VuL1NlZ21lbnRQZXJtaXNzaW9uc1BhdGNoLmNsYXNzlVVdc9tEFD3bxJbruKVRSdqmfCjGUKlx5CZAgLhpcZyUhHyZxIQZGKazlde2Wlkyq7WHTKdvDD+EF577Yhge+gP4J/wDnihXtuM4OJTgGUvavXf3nnvu2bu///XbCwAfYT+JCxjTMJ5CDHGGK495m+c87tdye48eC0cxxO+6vqvuMYyZ1qGGBEO6KXlb1HhN+LkDUWsIX5WEbLhh6AZ+WOLKqSeQZFh3A7vvaoc9v1AFUtBAtoW060Go7IrwyK5opQqeCN8uR89DId2qK+Rmo+klkGK4JkUYtKQjdqLdRVj0uNvYEkdJXMZrGq6kMAmd4WoEn2CEKkceYVgKAo/hYk2oHaHqQYVh2dw+SfFASdev5UdnrO2hjfpr8wm8zpCTQrWkb5xQYPcpKDiOCEPbCSi10MwsZI3MopVPYhrXNFxP4QZmGPTRfRm0UKjVoHLEMHUGOuswgTcYiuchs879ikeDUs9xX3zXEqEqySCCFsiIrbdSeBsGVZNIYbhl/lfyXR4p9zTDRDsqy1G3Qklk8K6G91K4BZNhcmQJzVGENeF4XIrKcaqmeW6ybzN8m3lorBiZZoRfVMyev93mXkvsVU2zp1DLyCxYEdnZfy+KJCJcgmEGTSG7YrOs/ASymNdgp5DDHZL+kKq7GmZISdH0uCOK3PMooRXzFNJVUedtN5D5cymKqrjIcKkhZE30wYUJfMBQdauGOTtELWnHJurKnDyVGaXWHfeLuVk5mVobnJ3eQjKkTwVIW5bRE2xXiEspOvKkwpTrk2oogSoJKIFPGPL/R12FZlP4lYGqEsgzTDtScCXKkvuhS6v7CCKZrKRwD/dJ+yN6IE6tswTxzdmKKDC2peSR8dSIKFPDjcKYXTH8ludZxqlpe5TWEoUfwHsllUOU8Jaq2wV6bBwfsJN+Z++vF9YefllaK5TXrfwzw4m0Y5j/XN3ddv17RzSjIFSVaivkhPdpj9WBpQ/zK+kq6n+VV9Z/JJf02VVIZwfx8sd6MJ4xjG/sHZSpMKMlIKUWKTfFfXUYHbcEHjBkziMS2rUYVARDjDebHvW066dOzXFXpgNBMQ4Ud57s8GaZP/KEhm3qgGfWniE5ICjUsMdgDHlx3w9UMWg03SEeNXzBcPPEazdQD4KWXxk44A40uvwYdQGGGayiSO81uhUvYJ3+iC5EmvmMvibpzaKZ27+APUf0Y9jAJrlF5h8xRlsBX8/pF/WJDi7pVzuYmtNvdvDmTlaf7eAdfVa3fsVcVl+IBu938OGc/jGZ9eUO7u7Ov1gaH1uKTcWmxn/C9PxUbHE5fiOuf0puP8TYzy//eN6N+Dk9Z3DhJe4jrkHTcFlDRsMWI2x/0v2yQ/Y4YdpFCfgbUEsDBBQAAAAIAAAAIQCfn3ZOKBoAAKQ6AAAiAAAAcHJhdmVnYWdlbi9TZWdtZW50U3RvcmVDaGVjay5jbGFzc+VaeXxU5bl+3y+TzMnkACFhC+uAKJOFxBVlU5IQJDJZSgII3oqTySEZmczEmQkYW6u2tVWrtVZoDdpFa6GttIqSIUAraK12r9337fZ2X2x7bXurKPd5v3NmI5NUpL/f/ePyC3POt3/fuzzv834zX3z1yJNEdLF61kOKCtzkMqmQiphKrw3sCNSFA5Geuraua61ggqloRSgSSlzKVOCr3Oghg4rd5DGphEym2f2xwA6rJ9BjReo6rJ4+K5LoSERjVmOvFdzOZMat2A4r1hiNbAv1MK30VfpD0TpnTF3cHhCXAXV2zzq70IFCKGg1DITC3anhy4ux9ESTJlEp9hR0plx+BhOWQQJlJpXTFJytx8JR52GDWgADiVC4bttAJJgIRXGygf7+cMiKLffQNJruphkmVdBMpqWve22mYiyYej/PN+6qzp6ylLLcTbOZzj+d5e21RIZzTZpHXiZ33G5hutB/+jNBekxlbjqLadWYo/EJ06gL9fWH67qi0e3bLasf0zXgdZ1+zezqbJPOoUXYlfQLWXGmBv+Zzgt9zaJKk6qoGqYKga8OJAL+aE/nYL/VjLGWTBkQYWO107RNe4WFWTPCQBdTrZvqTDqXzmO69MymY/I0tLWtW9fU1N60HkI+890ZdIFJF9JFTCUDcSvekBI0b3HTxUzlWb7cYiUC3RgsAlxq0jJazmRAgFu2b1jvZ5riy7bJjkQsFLGFvdKkS6XvRLHu8EA8YcVaA32Wh5bQKkGYeqZFvtFDR9dUbpT9Npq0mpqwdJ+zH6ap/jzbxNqX01o3NZt0Ba1jmptxJwBFcCAWg7Tqmq63ggOQEo48LWLt7Aj2Wt0DYau7szdmBbrbo9EwfMrXnA0BWaPT3VPTOKLWgm0xqZXasFHLaWSqO81pCk86/2S+DpM6aQNMILozstGKxbWJ8hXStMmkK6VpcigSjIoRJyynh0FbmCoc8dTaCDkQ0/a9JhS2DPoPjLKra/tjUbhJAvr30NW01U3XmBSgrpwA0DEI/fXBWqDMdrv/INMlr01/+exjGnWbZNE28XIbDZmaziQmLHRKmLuXQm661qTtBC3Wn/GM2CLkGx7ohh9u8uU7379j01dTxKQo9TNNyMhY++SMnEiUadEnjckx0ekqX/4+/y6JDpi0Q6J8odaW+Pf1Jg3SDbDLULwD5huztqzTvGCLNL7ZpBvF+SdpoOiMwf01GZC2m0y6WdpmndLWHojHd0Zj3e2BRK+gxFtNepugRBEQqjMcLwM7QZB5x7+Otb3ReALnCiTq6uFVHcFAOHUkD91Kt5l0u+x7QiiO5t6mSKALLiju9C6T7qS7JBraQQWBIhth/NFIT6cV6+uwWyGWu+k9brrHpPfSvUwzx+7K5IJC4La3+c6Ao5wmiFSOv/fd9D43vd+k+2goF++buzFtSNzbJVjIVOPLi7M586cG6YnvN+kBxzIaHViS6g+a9CH6MMS7I4VisJYrxPIfMukj0mJEApFoZ6jPEm181KS9Am6TMuDWgVdLaOfHTPo4fQJw1BuItwRi261Y2zZxlLxbEos0aL9Jn6RPwZqwemgbTleRv/cWm9g+ZtIBehzczIIhdYVD8d6x59/opoMgQFlt661tA/FA2E1JyFarDWpvbmu6Pmj1JzQ8j4Bq4bCJXivmdezAq3XvxZG818InvDErCG+wur3o5A05q3lomI5I+DyK+JcPjLD7BfQZk55MuV/Ddr/V3WPFbLc6Tk+56WmTPisKKj11uEBdvKmvPzHops8xTT+13TFIDz1DBQZ9HuJJG7PUfdGkL9GXIeNAP8wdprPY91rCQQpniuH0XzXpa/Q8NBvMUAbIdvQ0Bn0Dss2mfGF9zLhs5FsmfVvzFLi/7u6m7yLgZRyoM2ZZLYF+g74PhuAcweHAEi0TgVDEiuFtIJIQyPqhST+iH2MGm6nbzY3Sqo242UM/pZ+56eey7H+mFtK7bY4krB6JIVPTbCL3FP/FNOeUDTjwUxsODEYH9Pq/MunX9BsoDOs7LuzXjUwXjRc0HXKcM0QzQA/9jn7vpj+Y9EeR03mnPQPQIQLVGPQCk3eM/Qsnr7V7/QXGFPAmMNC7M5ToxSTegLdPe65B/w2JBbz9ggpQORxB+hn0t9Ezd9skNjOzBzz79wb9D2hcxhJqbUuo7YfFG/QSVFRXvdCgE0wkDvCqSSeF3nhiVn84ELTqw2GDGfEoa4YbttemeKaeBk7FBSa7RFiTddxK4aC4lcFIl88ZY3gv8rZALNg7WNsN59czGSYXizmV65nWpjqslvYSLmHTzRNMnsiTEKUyNgt7ZVLRbcwTfKPTwP8/NdlsCDKBLX+HJwMSuQxA4TulsXKjwVOEjEe6+6Mh8ebdPA2JPk+Hxl4TOi03uAIThKNBTZ8R9XmWybPFggq1/SBc8FyT5zESaSNuJRIYBEY22XfqRg1egB2mDUPsN96vJ9jNC00+W4zLBMtvTTWILSwy2ceVsOF+8fZLfKchoeyqYmy72uQKel7eFps8hZ6Xo9SZfK6QTo/EejuUevh8BAm+ALldPkopu73I5CUSQIqs6+GycYMvgWWGug1ehggyENkewSlkmq3wN15p8qV8mXS+biAQjp8St1Jb3mIwuF65EJXFwP0+r4MiXp9ss1EkDgEiAayo9HZZYXSLexNRHRudUOE1+HKms2u8O3tDwV7vTsTRIE6VQAQNRXTHtMS92BwjQwzwdINBW4s0KmGClgyPS4eDTCAyGHkdrzT4DdCjNxDp9m6JRu1bBm8ggeEdo8EcUICAEsEZawdiIYPBaFQtum4CgjYABhGueDPiJm85JVzm0WVuuDQYSdw8zRciUYcteKPbcFLsxdl1rRjn1SZv5Wsk1bc1s1pnz7681j+axGAdmPpkvU6utBHgJ6SkLbcIXllsm8k9DLI0IUVf2sVHmCrHIE/5/O1apmW13g4LlKjfCtam0lhReiJDYmvs1hsAu1oFG2IhrRODkfbNdIwjFEMMsXaEogNx745AeMCKQyRP0BGDo0xbvGui0Jw3Yu1MHatGTuK1hAKlLLDW7hXxamPHDjN946kt5tnEdTjEmJuo8WLKmGUzvrQRLUJzNDzQZ2+S4wJqcPppvub8RO9u3mHyTnHEydBOmphIhg83XcKDJt8gN7mu+GAkKBVvNvlGfgtgKtgLG4pJSrJwbBDUju/HmZeX8M0CCbcwTcxtMfhtMPlKr8OZ4t52W1deQbgab9eAeMWtiK0pM01x3TTJitcKyr3T5Nv4do3Tidhgh1zA5uInqrCLd/Gdbr7L5Hfz3TmhUQ8wQtBJQF+4TMsZ2+zUY4J7+L1uvtfkXSK0stFdAF/YaKt1fUL6vs/k9/N9QnVQcepVV+r6lfekOH4K6Bc2ySFKeIgfMPkDMkERAv06S1d9yOQPS5VcoW0UWxBNP2TyR/hhLB7sxdQWHMs//tXKONCfx4M9vJf3ufljJn+ckTXNyOOImVt6aKY7rjMtHNx3ReUVhWT/qzcY+dNqwQCbudlIM3YWszMWSoDPeUOi+YR3RygeQqotYCxA8ZjJByQhK40hLoRiVgcAtt2Op8/wE4KISKpmYwNjAqDMkjT5ECOZKk/0xqI7N0Rg+fH6oKRZIsVc0EmJI78zGXzE5KOSV1U4O2qNak/aZBNW8M649PqMyU/yMaCpHM+yQ+Y42aQkn/yUyU8LPSiyQVEM+RmTP8fPoiqeQJDqg4vk2KxdK/vDY3kZFfDnTf4CfxE6SQA2hPePh6e5Xx+0x6zuEOiLBQ/4Mn/FzV81+Wv8fCrBG70gzDMQGWwJJIJA8vm+8eeUI+7mb5j8Tf4WOJEWS4ZcZZjYWPcF/B2Tv8vfA7ZoQ0qzH9uN8wakH0DhlV4Yy3Y7Jjn2aPCPYN1b4/qysi4VAlOps8E/gbXZETI7jP0Mk0kYiwL4BbbEXmGjBiOTW/qvw5BgfCgRPwXhaw1GZrez1tuJtVJURiiJhJYQKInGf80fu3UwkD3luFDc2x3VfhPvDcChQolab4MYq7cLx9bdo7FQTygSCDtBQ2bpGghutxI66v/K5F8Lyk2EK7aJYPUlG7jab5kmVcohA0Dh/kERiMG/Z7q/Ro5ih/M8Lh3HIxQOa6+2XrdYvJ1Rb190h6UPYAcJzN6fo5Iua5tACFJNe4Mh+0B/NPlPcqDiULyxF1TG6nbzn3PRLB0CtbPyC/xXCaHIL6vy32GNhQR/M/nv/A/YhYMEmA6orFcFf52TM1nOmprH/hNCT1mfvoyMF9Pv+GWTT/ArkH3j2g2t65pWb+3obFtffzkY7QWvJ4HnF+ipYjIUmYqVklwkFkVuSBXZe3PGtUvTcrdywePHaHWrotzG7CN7VKEyIElVzHT7GJI84y/oTvd6c6NHFagS2ZWp86Jxbjv9Y5zLmWSiqSapUkRfR9tMc8fRMCA9FREnGQq5ZV3+CAgHs9FefDb3Cs9Q00w1Xc3QaZdeck0o8S/sCna5RM001Sw1WwhdIoABF+blbtFYT10AANpr1aVpaZ0oCV0CieUeNVfNcyuvqebLnevc8bvbRKUxEeqzPOostdCtzjbp2+qcFBPUS4u8Ja3LE6sRcUqUTy4zvIaqAqTnvdVEPrZX1ZhqsYTfgnC0B+at6kx1rjoPnMSRkXPfNi3PoZshHoy4wFQXZo/QFyqGWsJ0CyhqICJo2gWY7UUSJPhk55GnpJGpUIBdxL1hcFyhrUGxF+8goPV1xwOFHLlU467OLhxyrJAxt2u2lIcZv961imEqK0y1Ui5S3YFuEP14XPRwGfSgVjHd6Pu/va/ZrRpM1ahWA8uRJocC4dANcLqzx6S8GQ5xVQOyHrXGVJertdCznd+nOFih76oG/WWxusJU65QfKcK2ABicc68hX283G6oVNi8yDkWQh6VvIzMsYpk2xnZTvUGth/V3W/FgLNRlZ7CZ/XUK3ZRvjvJlsA4+FPzGozaqTW51pak2qy059+32F83YczwMj7OZ9kZDIaOfr28qkJE6pGY0ey5WV6utbnWNqQIKqfl8PWsEAIzsIYaUVBw30h2IAeV0GQcv3NC5ZisMcKZ/VGenE9RyXHWbylLbbJ9vGEzIt49zfWMPEXWoXhVyq2tNtV2Fc9LDDRuaoeDJcucir2ti0T5nyimiJ39uT8BSL31L9hA1Vb+6TkxjoCvufCuBDDjv7bmKZ77lBmbWBjTzb04D7dWi8B1MiwJOSuDtGvSO2R+apyfU9aYalJs4D2TQAsdBR0O9ielKb7NmjnHhafYln1eIWdCKib+GB+G5iFnBhFwLWN4FbTusWAwAZ2OLpFcLUvdQfYHIAGibLwG4BdFUNzKpyloJRTeZ6mbJ2AuDYWCQ2PpNgvs3lai3q1vd6h2meqe6jWnxacVK5Crx3oFEt1wtRnfKJemoBN+t7sh8ETIqL1zoZIdG28am9eubV4OzTEB4QhCK2DksmvxtjfWdzW3wLqOpdXV7W3NrJ3Tob7u8Y2t7fSec1aPfVze1S8FYXd9ZvxU1cOJG/4aOzqb1W1vrWzBx8Za2ttQPXUo769c1yZpbO5oa21pXd2DdjqbOTn/T1pZmv79Zyo31jWubMu2TWurXr8OA+s7Oppb2zo4C+KEH7tUYla/vJ8AzgtuBJJ3iuthT+hu5uH2HIt8Iy8GDzk+BCmIDEbf6UCrD18aXHoPNdoR6IoHEgHCGi0+9713xWn4ccal8SxcO9HV1Bxba30wuPFdfBOZLlvx5rhnAOCEosCnwrVigH4SsN9odn1Sk9nrUPvUxt/q4qT6hHmFakFk7FNkBy6vz62WFwm0LBGEugzCUvuzSl7MRzxlkL7AWAIPUeKEfjGGgf/m4J80ZqMnr62q0lxx/bOXo1sZAONyBjGV5Kd8HqXzKQ7PUoyZZ6jG5As357iwY7etDZqvla5PS1E1DqXoMY5/w0AL1KF6GPXSrerSUL8P7iNC5w6Z6SH2kVB3VXxKPpSWzOSJfG4YD8bjAYEnOL7zc6V+bFOoReGqvc6unERpfkxrc6pnU753G7MpUZHemc8kgRaxupxk0U72Lnsf7nfAWpWIo35Ups7S/O6tcjvLdWWVC+T1Z5UKU78mU6UWU35vV7kf53qzyepR30Yb0+pNR3p1V7kD5fZkyP4Ly+5U/3X4flclPQeUnnPJzRv08hxbp54V0kX6upib9bKU2vac76S49FrmTfoIu6PpOrCPPK53nXv2civ+FVIR+Q3jbi3ccmnZWHSKuGiH3ME2oqjpIE47QZKIkTT1Os4ZpjlM136laMEwLpWpOknyPU81ecrv2katgmM6vOkpLNtstl9iPFYfosmFqqCocoTXD5K+aQu3DtN5+bDyApVntweccUiepkdgNVcrHSWmRgsIHq/tRdGGnw6gpIdPZ/Rb5lS+ey8o2l101Qm9cN0LBqiT1jFBfkq5LUsJfnXWOlpok7RyiiXi8Cf/fMkK3VD+W3sBE4lfpEjcdd9M0Nxwra0X1AN3grDiXlOZDZRDVEXq7M/WtSXrnfqnOGsXqA2kpP406IVK3QyR3PEdlWpz47x+hdw/THXhrGKFd/uok7dlDc/H4AKo27hpCTylAUFDNg8P0sBT3rZR+Q2RWVc9O0iP7yJDaR/fR4hZnIgxpmC8DMYM5H5Xrd+2hwppjR2l4c9mhQ3T42AFscRVdRVfTE87x55Ex7QRVumn3CZrKL5GrwU1PvEJz8Onif1Jx6mTqg7Daeex1TvYKbFUkIhtemKRPJ+nYEC08Ss9sPkTPlj2XpC/Ing7SV/BW9nV8JOmb+8jj9PYfpe9sLvuebSg/GKGflP3Cfv9lkn5b9idbWkbZn/dRYdlfy150LC5Jfy/7R3XZP8teTtIr5Ux6MlbpikK7wo35RthziEszSm4lV+0a6PgkVWnDwiu5DVqCP635zN9JSCjVw8jbA3/qw9rhHkRY7uFerGGbSIF2qbKqci5P8lQ8ZuAxwjMf06aj5P7UEd9B9BXxtVYleY6/upznj/BZh/mcAtqEwoyUAF62RXbHQa5KN5aPbqxxGjPn7STXSVpgH4RL8OQSfbaidFWBXaVrp762julTK/nlkn0SboeBw8TZZ2+r0LVfXpJc21LzLE2uSfJ5sMXqJF84RIUF+2vK+eJyXprk5a2LcZaLIZ8krxiSYY7tlPMq23gwRwPeynk1PhfrtzX4xAzzk7xWl6/Qn3792Wq3+VNt7XZ5farcadvgMpftbJXOchUu3brRMdgkX1nOV9ldR/iN8JwnNo/TM4BC6hjSGJTyCFu6EMra3XZ7ykPcdyyto2lUWHyCKtx8Pp+gmZDvCdolUs44nEe+83Ssa4kD2FWypdJWZ1NVevZI1kr9qZViKas7SkcdqxuE5sTqukS8z9IUPM4f0oAEYQ/sIdcB+2TXywM6e9NhvolJ6sdUzluzxfH2jODSpyykghk0PRtF5DdsjvF0odmNZ41eEC6t7SG1rB1cLhUXOczvYDrMIPjLXBWuw/wepiHyy9tupuM8tKywuqLwMN+PAh3HJMuK5gxRZUWRVH5Qpl2xh2ZmejjVFUUj/OCxfScfm72HlgryFu+6n87Fy8Mj/NEp/MiuB2iBYGf69J9Mn/5KkTEAVbCYgcHnLHNVVbicjhmTEDBO8uPonOThOXtoYlX6lIex6ISq6jlJ/rRIePYQzcNJjzsn/SxT9RF+jvD6JUXiQtKY5K9vEgg/TMcQW1IQPpvMmasYiMxuvudlanuJ1NK1wO8FEyfMM3Lw+0Ba8kPw8CI8l1VrfwJKnaWFZEDt3z5m+7LrgNhya7UDZzbUoNcSV7UNbQ40aQ+eOtW1h6Y4fRENUupbUohzhrL8aLQNfV9//lB//jjHo6YWDpE3Pe6naSD4eSqgFJXzLzKuJd1XYDu/HKKLxl3xN+mZfpc9GseXU/hsv5iPmf4wRDOrjvILm7MM9BD/JckvbspQmBYqmep+hVbCeblgFZ9EdC3SEWQ3SxXL7wy34c9Nz5yE+ee2udJtKBevLF6Yo7BfpwlInRBdPCU2NJTz/5zqJvuzPE5NW8U50/wJ09gwUuVMU+7E28f5pb35Zpi8CmFQvkBwlt9AxRo6LoN9vKqhvOogn3yOzq46qgpEOnccVYVaShKEheIcUu5DyjPMJ6WjWO8vk2pCZg0XqWJfDiwcoMcd41zr0Kaf2nGj3CFG60Fr7K2uhLfMTvmpmgw/nSh+Wq7KxSdT+nL4AfTVuljvenKVUwXv20eLqhYn1dR9NE+7btaApKpIqjkjagF8Nr005FyNgFs9ohbBC/UQzdDW40VmT+kB7jxEvpTlqUrYFya3fTdt1wKSqlo8+WoK0ra0J7dRyfRViAZz8H+Rm1+4HF48axKIy+6TyHAKU4bDL+DhsJTdQphPaSlwilXZ8pXLekeZ3xDp4zkihr6HytMMC5xeELE6Tc2SqrY6Q6yS6vwUMti+cQEYKL+4h6rH8zZ1UcbHZNgeLWg74lwy7sCLs4KLWpqZJeN6BrmmL1jyMjXlmPuTfMw56Y8BcmJJD6bZiU21EC0dfgqKoN/U8hF1aat0c+Bn8YiqT6qmfbR0mQvmVl61+aBqdl2zZVg1l3oeoqIK17G0llu0lkdUW1q3BfunqI4RtUET9z25YURdNSqMuPbDFhbRUlqhMwg52gIqKj5J55MrrdsSSYyGQdPxqV6i2TU5hz7EI86h70WdS8K9s2CNLKctUJZ7XL0xqYIjqiep+gpKjaSKtC4uV7ERldA4Pje9ywEdv9TOjL1mKctpKFc3pKBUvTkPx0FOd4Las1iNNvWboRUbjlajRuCoVkDiWeGzfDKp3mLzE81uk+oWbQLqrQIqh9XbmLKgF3Y8cUKpR24u0jzJ5jjzqqqz+EB1hgbkAbs5AnbqYQ2PLvVRKlD71SfVAeft8fTbQectqQ6pI+rTun8hLUbS+JlVFdRL09STVMxDXKKOFRWr23mvOl5kqKfUZ9XnqOJ/AVBLAwQUAAAACAAAACEAu9N2oNkFAADoCwAAHAAAAHByYXZlZ2FnZW4vU2VydmVyTG9naW4uY2xhc3OdVvl3E1UU/l6TdNJ0Km2gBSqLYMG0lUYW2YoITVMppLR2o1AVp8kjHTqZiTOTQsR93z3u4oY7LqilaAlwRH/iB49/EsfjfZNJuoXKMef0zdvuvd+997vv9q9/Ll8FsA2XAiiDR4JXhg/lDNXHlXElrCl6Mtw9cpzHbYbyXaqu2rsZPKHGwQr4USEhIKMSMkNd2lTGeVJJcj3cx81xbsaMpKqT0GB3bKAryrAk5mjUVSN8TNV4uEexR1sl3MKwbPZBTNXHutO2augBVKNGQlDGYixhWDz7XgcNFkOlarWrJgE0zCzDplApM8OxG5lobTziRx3Dahd/S1xTuW63KBl7tEUzlER7VldSajyAZVguoV7GrVjBUDMdnTbD0LhCngaS3C4ual0czpU+21T1pGNqFYPXNjM8gNuwRsJaGbejYVa0+7KWzVPkl8XtHtNIc9Mmv7aX0FfCwvwtP9Yz1JfyLsXtUSMhgIRkNKKJTCZnmlwfuikDggh3ytiAFnJtoC/ay3BL/hZFW+SIknwXw9K5gm0ZVUtwM4AwPAFsxhYJd8vYim0M8kxxBolgHVRSNFsSKgFAaNghYydaiW1KOs31BMOGmwLvYqAg3cPAdgoY98rYg72kyTYEdYjZBZuzKRVABO0SojI6cN9c/sdNbrv09JpcITyhkry8gTedMvaLOPhtI78bQAxdEg7K6EZPgS0ZW9XCbYrFt27Jky+qxw3yhmFFAfKMKw3uKeWrF30S+mUMYJBhTRFWfFQxiXMERNETipmI5Nfkg2+gv+PodqJRbN5l9xLBHsJhCUdkDOOB2Xx2PCBnRHlkbRGTVaEbK2ocbgvgIRyV8LAMBSOF56GEK0Q07sz6jYKRutBwW8kioBT4bGOM65U4hqSEURkqjjME52eFCGdyy9DG+XTaStBoLh2GoMlIgWpfUq1oKi1KiB5Kqvk0w/JSBejg8YP88GUsbloCmi0jg3GHfnnyVxdyWagmQdKTMrJ4lKFCU60C0WpCjcNz6+4xhpUztw4adoeR0RPRk3HuvrCn4PHjSYYqF+EGTbzbgt1Py3hGhKgiUXheg9QpnhOEf554Q7hKc76hlxhPRBM6XpTxEl4md0QVdJOn0dB/SMXm9p1ZReJuSXiVoZmccnWFLWIPT4QtHs+Yqp0Ni/iGI7RFwVYVjcJTTRGm2SDFmfwe6Gyngt9PbkcM3SLC24OKluE+5H+MEPf0Rjs6h4ghpej0Lr1FpVJK9R4hQpI415URkb8qKqf4WJeS7s+va6kM9tJVASyuiBz0Z9O0Xzd/X9CD6sbQtewAoZfwCcOiOTmmyi8m05JwptAl6byzu3hCWnYRzHz3rqYmZVu2qaS7nA5gLSrHVwF8jW8kfCvjLL5jWDvts6qPE5BwTEmNJBSSUI4pbq+tTM1c/T2zVFyhvIF99J6IDMcMYyyTbl2wkc0SFJH5f4d5kwvLNs4/jSia1qfavLUaP8ztNi71KFjnAtTyfpLxEcarRa3KnbrOzYimWJYoRMl9niRMUvktyHbiSX4i4TeGdTcVPwkX6QVd+CrpzV/GRoJaBoZX4EU9XsPrNH+DGF6GN2lN/7rRvF40b+f7Ft4unr+Dcpr7nPE92qmhL6Ovr+ki2HmnTPx4H7p7vI1ExG/NJCTP76jKYdFpVAZrc1h6Gj7PuWBtcGUOqw95z4n6wgc0elFWK3R+SMJ5JUHXRnlwXQ53TORrEaeL5yfgccwMTaL5GrZeQfjwRWykxRQ2TWF7cBcNzmp3Dm00n8K+WA4Hmidx/xQOTeHBCUIXjF8CLwPdiNHNMYHSIGtn4W2eKGKrgmfHdayQMLSH/hAQySbTAkS7E1CgUeh6xNF1CRTyKZw40HQNFU1XvWdQeQWnCNvjfzR5Nk1rrUDZdayU8LGET50AMHxGUfy8GOQGN4rLgk/k8NQFSJfxLAnn8MKf2HwBzfm4l+ELGmWS+ZIC8j1+xM/4xUmgh1pnDBNk6Dy9vhfK/fiVcOWw/F9QSwMEFAAAAAgAAAAhAKJ1U6s/CwAAiRYAACAAAABwcmF2ZWdhZ2VuL1N0b3JhZ2VFbmRwb2ludC5jbGFzc51YCVwU1xn/v4VlhmWiOIgGjBEFze4CuygGdcEg4hJpOdRVI7KYDrsDjO7ObGZmMSYk6Z2mR3ofpvdpm/Qgpl3RNEfTNm3S9L7TpveVtul9pK2J/d7sLnKHlt9v5817893f9/7vezz67Ln7AWxh7R64UCCgUIIbRQylR5VRJZhQ9OFg7+BRNWYzFLVoumZfxVDg9R0UIDIsd4jStpYI7jGNlGrammp5IKDAgxJIAi6RsARLGZZdJMxKsxiWmOp1ac1Uewy9J51IMGzwds1U2uybvSSTvcskyCgjk5RYTE2RbVtyvDNsyfM7y0NpPWZrhh7cqbUbupVOqmazB+VYIWClhEtRwbBNM4IpUxlVh5WgpQ4nVd22bMNUaWKOqmYwO4nQRIupO9NaIq6aJGtIG2YQhgwzrMRGGNZ5n0MrD98qcniKtpiRTBKRw7L/REqNX3SiGKtxuYA1EqqwNp8Zh7DLiCkJlaFwX2/vfga5a+Yn8q8aNQLWS9iAK6ZlNWKbmk5ml9hGl3Gc3FAs9WIOpsqYmoMsF4mthI9Xip+hdp7Qz+byHeTm1EmoR4BBHFGskXYjrjoF1SmigcEVaeQkmyQ0YjOllypESVCtlM9VGodFNDF4wof2h3t2hXdFGkVsZXC3HT6wLywiRGHZvasjIqKFiDo6u8KRvsj+cLcIquBVMUPXSUgg5iQvkDa1gEEJNrW46sEOtAnYKaEdu/Kl6yjeaRgJVdEp1aNKIq32DjGs8B6eGp4cBcWnA1cL2C2hE89jWDNPonPROkFW60pSjTNc7Z0dtrl2xXMIdBLUJaEbPeT8sGpPml7jfU5eHtg9VE2zYyRiHwNEUK0VZ1cPmBr39SB39BqGvkWZP0dlLMqhPgmH0U/lQg4xXLkIT+aq3AEcEXCthBdAYajM8Q+rOlEYJr2E9XjK0HQOeLphJpWZyDRp8qwlETEKTFtSucHQq3g5UmmXz4iiqQ4TGIignec74o3pY2mrftgY5YNmGdHj/jE1zd9UGq2Yrz7gHwv4RWi0N2o28r1xTEICSQbJVFMJJaZ2aKZFtm5dOPLzGy3AYFg5czmHbR7oKBBhUhFNulXFF20JaYxyAE6lVJ0Kt35RIcqJbeYirpdwAjcQDthGHouWe+fMWDXGJNzEaQtpKVlMKbxFwgvxIoZLwu2Ra3vausORPW3tYYaKKVhEoVavD+5RbFs1+ZZ8CV4q4GUSXo5b8x7PpqPNnVTs2IhKPjdO9al9RDEjhEeqHlOnHStZ9u4sE6m5Da8U8CoJr8Zr5lDTnRdeOKTxuBH00XZ7LQOr4qyvl/AG7qh72DTSKRFvoviouYIU8RaC63w9OdvxbXSMJjhKjxiWHdrW0NAg4g5yYSQ+ZB0wEyLeQYUS2tqwqcHbuj04VuPz4F14t4D3SHgv3jf9PDhh2SrVVRFtLlWn1C7zTvWyW0lRfX+A9EX29+5ruzp8bfjQnt59+0vwIZwS8GEJH8GdlI9pHKScpPWau9QhJZ2YWaWz0WD+Q59n76MSPsb3rPu6tGGrIj5B8BsNBPxeCsVY2kyM5QPl49R3SziNeygWhAwpjZ+SgTlKtNO3QMEI+JSEDM4wlFkOeR5YegisrZkRiqh2cwnO4pyAeyV8GvdNi0aEQ1YRiVEVCvKqaZzZVW4SDY6rD0h4EJ+h/CiWUzB7TDWuxRSbvKjyztnTTFKQDZ/F5wR8XsLD+MK0Cpymh6wZ0hI2L8Vt3oUlzm+rDIZHJDyKL1FaCAoSJxxcXnwr1pF7caz+soSv4Ku0J5K8dLZ6F2SY3ygu6usSvsEzUGQZpq3GPfgWvi3gOxK+i+9R+GexthuJBNWZYVJahaNURA4eNS0KAGaKcAx4XMIP8EOn/JxlhgbvQjxz1DzHuR9J+DHHuYID+zo5PvxUws84ruRAyuJrv+CY8UveJHXOA5+/lvAbh0uzwsmUfULEb0lkNFDDT8PfS3iKb6ti3mtpQ5oaF/FHbq7V2B+oH3AOoGjAauRbbTQVU6MBn7e1ZTsNinMkKMetKJ1uSa7oz9y8v8zo1/KnAeHc36hMAmpiMMCJ/yHhn3iaAI4gzVY03eL7Yt6AE/e/KZ9bG8Y2b6aj9TwhZkjEszQES+jBBOaSWAErpMbFEaFTc0AFrvL9TD25y6BurXkOs/rnPbemSWjmSookUkP3nuJsY6DdoPIOcD5yXC8yGlzBGpFdQidk/5FAtH+gdsxLLwO1vvpovDYa8EY38ql/zFmsH1GVeEK1LJ/I6NrEAh62jMkCK5PYcn4slE1pVzrjdDvRePMoGcd1B5JS1A+IbAV1eUeySrzRQFbZjRvrNt3U6qM8jsa8PJO+Vkq+wC6VWAVPfgnhdB7dREZ3kwPeVovyHOo/Emwd8IeCQV/r5GwHvUf7+49EBwb80QGyPBRsra5rHvBzhlCD30ue+XytnLiaVskUZ/QF/IRtbDUBM7t8wY5hDjQWWRXDpXrey+0BP9mzfcPY+k1NdKxRYbR1tx3u7Zm8BE2VSkDMr162otsHeeNOh2/23qFMayH/twvf4rorUh2xldgxOgz3K4P8FCpJKMnBuFJjDNXQhadl8ZenuYSLLbFE7lJeSi0+2W4qqW7VHjHi1tIiVudh9SwgsKDEGthGupheFKHpo8YxNdjlGEMcypDCcYiqqSQ5dfbY1CzlmLIKdis6L9WaLsM4lk41L9h+TmPk19v/72NW5cK8vtlf25VEIqLRQVbKGhmuWFwPcnCpm13Jt0iTxLbw1qYglbZLsZTCGiLYZM0Su4J5S/nmkTqpJTPbE4plqZbAWhnWLypmAmtjuHxhUqrsLDEaCKtdAApQydaydQR51TRzYZBuRnRG0Hsl74lpLKJVNz0Zq+H/K6EzmsAIbv8ZsLvB/0QCyvXZz64HiVSicfm9EPrOoLjbX9c3Ac8151AKan5oubKvrvY0Lstg3Rl4e2pDha4md0VhBrV3cVm3cNHjoWe20bjzgWAHXzQBzw4aN2HtQ4/QOFhwv9+gcV9FoRzMYONJdBQ0uU9hB82vdOZNhXzeQPMtznyDm8+raL7Nma8o4vNSmjc78yKhyV3uvhMgXMz+FdJvLf1upd/j9HuSvrF6eXvBBFonEM7g+U1F5UUkqV7ulffKkQkcyODQBKKn4JYHQ0K9HJf3OoSH5CF5JIOjIbFCkAcddavvhU7BScnXZWBViPTI4HgGNxJvhTA+TWKo+DRurijO4MUhT46ropjUcEZPBq+YIuz23NrrsvK4IXuzryTyjXlriJemb5bfKp+ctFl+O6c8Oj6Bd8rvl/eexQcLqGGs5qQ54bUTuItkyR/PCnRPYDxUUpfBJ89igq5JJRncfxYPuVB3Dl8Eda2PuejxNYLP2yfwzbP4vovLGwcP4gZ63gH5AuIUdpQLqBYgCKikF6qrpfQnrTuPDayNFp7BNud7NZ88DVxAJ0pmM8GZ3wYmQL9A1bkAiYtI6PUC1fMc2peslOHhV/lcsT9BbLwSMqfxhJ8SRGnoqs3gJyexpJZK9ucZ/IqKR9477syyVS0/6QRzAr/rrpP/kMGfTmJpnfzXDP5+B5EOjte6ifRhlDqj/C+HQJT3nkJlPpH/oSA7X7PB7smtU7itep6EZwrvQ3VfQW0RkVCZXDjL3AxnWTEd6MzjKM+lfTLe5Sg6j9Xkv+s8/OTq8sKD9CRXn5p0tZeQgONBo7+MSWRUy6qTqMppJtetMraEnhOsNF9dEhGWO5V9UY8HpMDHdpPwUg8HtJzwchLNhRf7azNsJa+rHHD4JnFljYMqQFkZq5xgl92DJ8rYGufl5izKuJifnitorEUB28Q204+/bWXbWAvb7mhn7Cq2g+1ExX8BUEsDBBQAAAAIAAAAIQBSKoOqUAkAAIERAAAdAAAAcHJhdmVnYWdlbi9TdG9yYWdlUHJvb2YuY2xhc3OdVwl4FGcZfv/NJrPZ/FzhDFenCu1mc2wrFTBLgbCEsiGEQlIoQa2T3clmyGZm2ZkNoFbrgVpvLR7QQ2ur8ahWnpIlW7RUa6nW23rf933Uu0VK/L7ZI7skqI/Jszvff8z7ff/7Xf8+fuHBhwCsEV4/PKhS4JWoRo3A7P3aiBZKamYitKN/vx5zBGrWGabhrBeoCjTuVuATmONuyjhGMrRVswd7dMcPBVW1qINUMENiJmYJLEyltRE9oSV0M9TjWGkSrk9b1oDAzLSuxSOW6WiGqadtgVldk4iEFlYwh96fnOsyzCE9zrq2ayk/Zud1zZOYjwUCtRkzNqjHaEclEu0lpEVT7HUxFuYxlkgsZQw5YGXMeJduJpxBmxeWS1zGCz79kKObcT3Ok5dLPAvPFlDs/HkElnaVnbLLMhO9enq4cNowv7JS4gpcSeQlrYRAQ+X2REKPRwYz5pAdrkMjggqaJJrRIjCjghDSaNgdwynnsOuFvlqEcJWCqyWewzYuKgMt0UroxKwvRmPddOw6XIPnKlgtsQZrK/CJDj6m6aQPu6rmBBovcgfb1iYRxjraaDh6WqMDCiyo2BgtzNPu9digYKNEO5+kfuoWOs6gZncTs7w3IrEZHQJekyYE5hVRy4KQ3HidwNwKm1d0sMV12IKoRCcD1CR0Z5t+WEFX0eUuRJQISOhpP7ahW2IHrudDmM5uLZnRXTqjDLJLoodBfATiLim4QcCzb5OfnLhH4kbsJRM5cElRILpvE+fCvqJRrqKOQzE95RiW6ccL8EIFN0m8CFpFTvUcth19mLSYmmn1GsN5Azo5UGIScegciUbadnaRog6TdIlO9lxCYhAGaR5h08iviyq4j1jJJNFEqon9ISQVDEuYsCjVypPI5myOWanDOygJA4HpAcpx+RUXsU0BeW21YYUKoRay9cQwxxW5Uw8V0iE0rDtaXHO0kBvU2wsjPw7AkchghBxP9HZrfO5KP/c4acNMhP04BHLgiyVegpcKLL50chGHSTdb+SzzA1OhGjtZ78skXs4+qCW9+exmf75C4pV4FUFYGYcs5MIRmA6iPFt36QMZW0uSiUfwGgWvlXgdbi0S7L7FFtIJXRexVXMDneVH5OUwO/MNEm/Em8jzqQw5ZG1garhPnZkmJxjqLRJvxdvIq2l92BohUq4I/M/vUrU5Woxfcmx0Ryl+fXinwIaYZpqWo3LIq86grlIBs1VrwJUL3ldjpSKuDqStYXet37KGDN324za8m7vKMYHgNOSWzfQOpq2DWn9SDzfuZvfcLnEHNyPqEwcyRlrv1g9upjjiLLlL4j14r4DfLSDuNOVIn4L3VeaZq4NPea/E+5mhqgR3qSMYlfigGxBJcoeb6H58GB9RcJ/ER/GxymIajdMhDedwhNsLpaat04Hjdo9hxohrL/m3sxr5v/ai0KLgZLF5ldmyKWMk41yFHkCVD6cE2pgrLnnqwTTV1CKzFn2lS/y66WWrwxnbUbVUStfSqmGqDJKTeBCnyfM8zYWiZdoAvoQZYYb4JEM8dNGb08TM1DcflvgUZ7PPsfKL7OxH2NmfuUQyUrE8S71gaj758FkKQs6NFuoOw2qhlKgBLgWPS3ye9VSnklpM9+GLAusbVZKHbJesmNs7SdSc/DhJRBF9FBwuq9T5aLftNKt2Jjao0qwPXxaItapRRzVsVTPVYgVQuS42q1a66IG8Ha0qNUDVTumx1oLtrRw4zmQhUh1LNRxbTaX1EcPK2Kqb/61+PIpH/PganlDwdYlv4JuVN6Ly5k9Fg7OM4plKXoBay6VK+7e5EH+Haud061zuvifxfW66PsNup8kRnVPghxI/wo8F6grZalOTvMhNRa/3cZf8KZe2n3F/j5aHQaGPureBX0j8kiF9RUhW/muJ37C3JNd4Cmz3cGzA7yR+zwWvjgpedKC936bQZpQ/SvyJUaq0eJyp+rPEXzjvq2NJy6YG/LeKPGrPOFaEF7hS0A1m5w3Rjt6bejoiO7o399CYbj62o5Ua+4xIe2Rrx+R6bY+RMDUnk6a1FZUXnHXTnHJ9WGBf5WVy3TRF7P/riC76qv+OflHz4LeoXfyHG+clr5eNu6leRay47saaW1UFlldgVdwcw32NfcRhj0O5Rsb15jn3l1oExayMmrQ5Qvll842k2r2P4Soq0h4I/BV+LMbfoZP8DyqLHpyg8T/Lxvejnm/TJNfzFdl90g8HWn/KXX+axnS/L43P0Xhp2fhfNL6sYuzhG5QrU4+gZw19qnGedjxD0nWoon8gHDwFETwNZe8p1I7BT+JsEuvHMJfEhSQ2jGHx5OyyYNMY1GDzGFacKNT4C5ggJQQqhuBFLT1nBk/Cn0OACpRo8zadRGsOqwRyeB5V+uqG6hyuFTiG1SxtEngYW9pqgg01OWzlwbYstvNgJw96s9g9ito2pUFp845OnF12jGwcx/PH0E9K5uZAV4tx7M8hVQF9Ywn6AEGfhNpQk4WdxcE1ygKF5ZuP3oEZwcLsLWdoy2J3sEAZx6tzeH0V9jC+O5fDmz3YMzpxb4P3LJbw1hzezlpmncZte+vf0eA9hXedWXoMSjCL46X141C8o/BW3UeUr0I3dqIPQjBjEcgLWCYUUKteP0GLioI6BSFRmFLoCs7iOVSfg8d/HvU0+QzWKjjgfQorlyqzNgoXyUvQfUQ+XRAKLlhJPma/PkFmLJtkvaupQIzTVKR8e5C23HkczUxPc4H7u4kiPkB+nMM9Hpo8ksUHjt5VOM0Y7sy/d2VzwUW8PI4PzcP9R2/HnGAZ1C1nRiduzRvi8jWf5H536wnamsdbl0dbueQ4Lmc6T+MBirSx+mwW42xZFp/I4swpfPoMx1uev42oPY9ZLncR/r1eN8lZXYQ+E7SnbNpDojiHFuJy2UZxHo2V5NHlt5AUYZrz0DN0Go+WDHmsZMjnSKr/An01sfAl+nIt+8rH3TTw8K+ivBfwJAFxvp2lF1c0Z/HVHL4l0N1ScMI9LaXg9DZ4KcIocunx3eNY7gZddT7imLmiPIohN0Zp+AMPhdbV+Y0N3lKs+peM4yc5/NxDCjYw3K8ew5qgl/w1ihCPby4ClDt1fl4JZZQb97+t4kDvm4T7A+meJH4Rqs9jphuM11IwKrg7/DSaiNcyQgW3rQKh8+jJKz7mIYsn8yVDCCbZTytbcI2oqqn9N1BLAwQUAAAACAAAACEAAjYmFn4GAACZFgAAHgAAAHByYXZlZ2FnZW4vU3RyZWFtVXBkYXRlcy5jbGFzc91Y+VMTVxz/PCBZCMshnulhkSIuVyPeFkpFAooGsFwW2touyZJEwm66uwHpfd/3ZbX2tEpPRTsjoDOd/tD+0ulf5EyP79uEEgjHinGcEQbe9T0+3+O973v75z+XfwWwE7+4kIFMAVkiHHAyFB6Vh2VPRFaDnvb+o4rfZHDWhdWwWc+QKZX3uJCNHAEuEbkQGfJnyFtlM8SQrSrHTK82ojJkSd5yr4B8hpUWVcwMRzwNui6P+sKG6UIeMnOxAkUCVopYhdXT0iw6TkLSwqaiy6amM6yRyn0zyy2J+dpcrMU6AW4Rt+F2hqJUEgYhJBttBMuyoI9z3CliPe4iiKo1vWpadpLdtQI2zELeKkdLm1RTHxVwN8OGJJP6DVOX/SYn6AwPRSOKRZaLYmwUUcb1OIOKeVAhTmmWh71arD+icMIKEZWcMJsIe+RITHFhE6pF3AMPQ27AorPmLRu8LtRgi4CtIrbxKKyL6vKwEpSDiurpNHVFHuqOBmRTMUjzoDLapAa4uB0ixXsXuWOYC2ofYFhNEfLNhVPrQgnu5elQy7BJSnVM6kx5Dw/kfSLqcT8BlAMBLnseur4iSroGEXvRyOCQo9HIKMNVKSmwfk31x3RdUU1Po8Z9acqEqTlmxnSl1hfWPAlTOaGpa5GIonsMirJC/7nhCftbiY88IHfypWTEtBxWgwvOzMXQdEzxx3ieLaDalI3BhMo5mrtoxag9kJy0AzHVb4Y11dOc6JCrm9AsYJ+I/WhhKLPnB8oIM6SofF4zaLRPWlRJuV335uAgfAJaRbShnaF1IW9b1srRsCeoR/2e4RoSNb1aGk+8uCs6TdmMGaXxhvKuuaHF193RxNDuS6toOgQeQIeAThFd6GbYsbw0ie8+LpK6pyU7SdNnJyPbo/wgokhwW+i8WSrVbMerCAyH+WZ6kOFJaZkZasfMJbK4iEpIH8fxEENUSnNs51W9NzxrCz0i4ggepcMuJKuBCEWvRVqC6xr2hIx+AX4RAZBgyVZqWRmU3X3I29DV0raPocJnl42qTpBhWxK5EZJ1JZDMpQxzqMkea+IzLgwgzI/towRTshdWKucRDAlQRWiIMmxfVg4xuEZ0qtQWDIYjs1JgIfwzwbfY7EeEB1wXYYBUFfjjy0pg+mSsm6/s2BVNF4JGLUBS8igY/kEq6F18lSGHqmgHSeQVtSQ5t/g1ZZZ8a4IYOsNBVY5DOjWXoc43z62iLrUQp87U0295WqXRfURXjNiQ0jLQoXBvKQHGHNdbkZc8dK6rkC9cpK/1LFs8G9iYXT/UpfnQq7+VHZt+ZzG4I/JQf0AunZvLpVsY67iV75c3sNqmuooqJ9EFlcUcXsPwR7rvAEne7NHCgeRxV0jXRngICXp6lS5i42aGczf0vmX/vmAzYAJeZii1Q0oFYa+mmfxJGyXkIS1gFDjxmguv4w0Bb4p4C29TEZzBHFaHtUHF47N8xW0doLewptPDLncoefRXcmVOMMUV7LdubUapT9MGY9HFPTSLsWs0qixvMa5ycd7y1NVGORLppJtObSHepefawneN5Cly3/v8wf6BiGfwbCE+YhiRbs6+JSifcCjHRbyAFwtxgqFDSnuyFeIzhl32vhzM667POcYvRDyH5wvxFcOwdJNOALFFVRW9MSIbhmIIOE03w1mXLQZH4pPQWYbV834Som2Q9FFIwPcMzemBKeBHhq3LkMVQlCqNXk/TYs8zbLS1VQVcYFi/OCnJjRNTSGvooch/BGodcNLzNUajFdQyah0VE2AXLIIc/l0rsVyGLIutoKxgEsLxkxAKxpBVdp6mKDM4HzLy9mQSzwiOESXniZLwLGoPXUFe7wQKfBVTKGRorZrCGoYT2E2dOxh+Q3Fb5RWU9FZPoZQPN1Gn3OpcQtUkNk9i+wR2T6EuA4fH/v29cvx/pfnI+BsFAlYIWHsV9RiluQw8QSiexFMJFMU0yqZ2VUVFlTvL7aiuXOO8jD3AJXjHLTvjXE8XuvjJkLDXS9hzqPW4sy/iwBlyy3hlVXUWc2dN4ZATbkdVNRfTY4lxZ19GL+89PAMtE8xFEmnzJCTmU5vJNVVYWmmNNn9ibScFw0nterfjIh47S1ivYKC3smrDBEKXMDgGgU3i8RnhFDp3o4CXCPYrlomZeJX+3sF7+DDR+xifWr2TOIUv8TVRVVCMivENvnXmoARnMEYGfocf8BPcOEi9n/e4cQ7juAj3f1BLAwQUAAAACAAAACEAaOmUjuoEAAB8CgAAGQAAAHByYXZlZ2FnZW4vVXNlckZpbGUuY2xhc3OdVm1XE1cQfi6JXAirREAQ39pSLEmALtYqraH4gljRQCgBFGxrL5tLWFl24+4Gxb73Z/QP9Isf0Fbw5bSnn/qhpz+pp6dzNwsGCFSbczZ7d+7MM8/MnZndP/95/huAfvwQQw0iHFEN+1DLEL8jloVuCbugZ+fuSMNnqB0wbdMfZIgkktP1qEM9R0xDAzSG5qIrlmVBFKStT3nSvWJakiFaFP4CQ0smALNNR58nuT5O0nSMAA5oaEScgRsl15U2+TidSGZILUTTRclfKFqlgmnrc8IzDTL1vHuOm79IG1eFnbekm65DEwM4Whh6K2y9BeHKvO5JAjf9lQAr4DbumrZhFoUVQzNaVbxtDIcSmZcR53xSKaST0zG04wjHUQ3HcJxBf01qDPVKzXHNB5SN6SouypJNjpvU0jvSoFfgdo5Ld8n0PNOxvTTHGwyJAKfkm5ZuOHaYTn3IWSpa0ie14fuGLKqFiugtDR14m0FTuKRnGsInfr3VUrArQY6TDMerkdz0VY8uJDiSGlLoZuh6xYiobsayY8MMr56DJqrhXg3vQidjV4o8w9lEpkpNUkAV0pw0XOkrudc5QVZUTKquT2l4D6cZ6sayt6dywxM5hlOvXZUxnMFZjn4NH+BDhtbqbqmrFN0slcpw4j+oZba35MbpVIrqkKZjUW12Xa70WMLzR528OW/K/KS5JHs8qkSOjxgOb23JjGkvZsMCOY8LHBc1XMIQNfZWvZD0AUX6ok81MlfylWAiUa3Hd9bTrcxufjeCCWp4VBSDkxjWcAUfM+y3HEpBflq66rwZGrfpNmAE1ziua8hglNS37FKO5d2SsLxtXb6RxFnVE5EGjOMTjgkNOUwyNO0MhwrCd8px0ExLJHdGp4CmNdxQAyWmhqUpLEq4imRGw6yqqdpyJDQZcmbBFn7Jpc47szWcgd3mRCXtQTrntqpZT05TEww5eQKOLAhvl9k2S2nK+cJYJIeTYk6Nay4M1blemO+R+aEFslBkY5s97XHMb1QFeR3Jbu5QegYMK3xFxC85ju/5riiOShqAea+xFndiWITFsaTBhsPQ8ZKUaS87i1QNYmkuL8hCzAvDd9wVhoalyqe/KiMJjcoOym3ndWYcZ7FUTO+ZwS2GkytF+f82yy73tk3u3B0SlpUzfZmO4+72OgrPtpHDU+9HX4OBeFy9IrUR25buEDW0J+kM7jMc3WM4Ut4qxiPHlzQT9hwuVJjlBcc3DCdfKckc3zGc2FuVcMvK6KN4amhMR3FETVdaNalPB7rXqB4Hw61g/Slds8E+p2sfPqOdz2nVSnJlH0utg6W6n4A/Qvl3G1+EOv2kH6F7W2oN+5sOvkDzTPc6Dq3h8I3ow9HIQ1IDvfNbcIJWgta1YJOcnoC5CpCaAKRFgXSv4c0/wKM/IRrZRIjjIDpDhHpEGi8wGpid9EAfCSGIThBRujcGID3EYHXsMd5ZDezrEatkcE0x6FBfQqHxMWIQ+Ek9Rw/wGH1P8f7vaF8Nwq1RNUH/SnOG3Ciu51O/gDedi/yKgacYzHTT4+VnuFqDH9HxAu0z6xgb7VE6z5BlWMNUqucJbqosXibpTQVcplMH9jfOcRqn+eCsGCTJCopm4LAtOAOgIUT9GX2PQlYL9K+RmkmMinBRwjJJjtBTF+5h5UI7HtAr8avaOnyNb/E92v8FUEsDBBQAAAAIAAAAIQDP5uB0wAoAAKsVAAAWAAAAcHJhdmVnYWdlbi9Vc2Vycy5jbGFzc5VYd2Ab5RX/PUv2yfLFSeQEcKYgS97EhCTIIYmdQVxsx8RJqBNaepYu9hH5JO5OSUwHHXTTRafTAYW27qBtEogt4xLobqEtHbS0lO69F22BAul7p5Ml23JK/Yfuu/ve9+bvjc8PPHvPGQAbaFsQJfAp8KsoRRlh3nXaEa0poZn9Tbv7rtNjDqFsk2EazmaCL1KzX0GAMN8lSjtGommXZg/06E4QCnzlqICqYI6KSsxlVilLO6L3a/262bTP1i2bEIjrsYRm6XHC3I48E2bQomA+oclINnmnmrS0M5BKpPsNs6lPs41YU7dm20eTVryVN3ZpZjyhW0HMy4pdoGIhziNU5gS0xmK6zRLXdvyfLFmRCwhLp51qEoptSdN2NNOxA1hEKG0TFhVYgqUKlqlYjjBhyfRzPbp1RLf45CGjn3C+kywQ1W0lU7rlGDrreUGkpsAh+R1W5yJCuJg63a4lWdYBrGTurlGNeSsb432HjIQewGoCgoigRkGtijrUExYUk0ao6Ncd732IsDHSkcdDj2MZZn/LzC81Mz9JTBpVNOFixs8Ve1q79vawyCydycaIWux9Z4Dta2brp250GObh3SnHSJpBrMOlCtar2ICNhKqpdDv5h3Uu048ZtsOL5kgxCQc7ZuPeUnMgiChYh00qLsfmKfDPWkJQDHvHYEq8wfg/oGArYXmeqj2R4KAkehzN0Xcci+ku3wDaCBebuuEM6FY4LdgPm0krrIVTHuDCokmYgRqOufFLM2SD2ILtkoY7CAuLOF6S7wr2wbS0EidUoB3PU3Clig50EkIzvUAoSR4itBThe3DWiE71YxA7sVv062aoFfV0zX6J+x4VPdhL8MsGm9JRRGF2+X7mMl1wW9pIxCWt98EnP70qDuAgR1hLpXSTq0ZD5LnAz2PTEsALCOWNKUs/YiTTtnC8VsWLoHElcpK5AC+IzALgmIq4GKLmGIjmQd44pKJfimUwkdTiV1hSEhQYOXiyS9p3T2JBwWHCojz/PWnTMQYLsTJIWBzTTDPphIVfmEHjYeaQlRwMi9ZJ8UNqmvnZ+nxO8y0OezRcDgdpBUdUHMWxqRgfsh2d5fuSaUcildO/m9k4zEzXBjnsN+DFCl6i4qWCzKoiNJwkKXlLcL7eiJcreIWKV+JVU1tAK/+wED8nKz/Oi7QXR/ircyLc0tRqWdpQB2d3EDcJJNbhdSpejzdwUFhwvDWR4GyWGrC6OCALaqpwaanAzXiTgjereAveyu1i6jbDwnB0S3OSlmhYeLrd+84cbsHbFbxDxTulYIRmkrA3BjS7Sz/mCO27VbwHw2y3yR+mg80LYQDvJVBYatH7VXwAt3J3sVMJ8VOkCODba4qkbAU+iNsV3KHiQ/gwYc6U7soR1uLxaWUlh58DAYwITqJBfAwfV/AJFXfik9zlC4KXBbmwiSXyzv4fTUCcfXsAJzh/+70kOUVYNTVOmsPEfWknW81bc28S6rtVnMYoRynGsXb0vfpgaqdbUvqeU1uaXvdnkVS82CnIzGhLu7kG5dvSPSom8BmO1FGLQUPoLYrAArVcfPRx7ZuuWJ5vcV2kul8ro859Ku6XHAzKQGZoCeMG10+fU/F5KcplcT2hO26F+qKKL+HL7qdYMs7arSkWsllg9FUVDwiGAtybHM0wban8X1PxdXyDEcDYnqU/cXP8JksqNqtw6hsxTUwsKHzf5ixOm4fN5FHTLXhBPITtIuu7Kr4nshQtJsSMm+9z7Svgaw/IjNdk67E0O38oK0d6ixSlmJHSEkE8gu1SxH+o4jGZQsq7W3t6rt69Z3uPuPPHKn6Cn7IES7eTiSN68USbpQ3+HL9Q8EsVv8KvuUwUZEmPzkh1vKnELwUqz7doYSoUFsBvGUzih3AAv+dZOGzY4bhhC2Ti9eE+PabxZthwwhwBHifYZbI1OVJI2P+o4k/4M5s1qDmxAdFizXOb4LgG/JVVbkwm4gH8nZF/1Eqa/QXjSjI7x4Qr8Dj+qeBfKv4tbTTbwSfjMOl+VoEHyS5tUBfcPqniKfyHYyBxSloMW8L+WRWbyY3dVQxU3hi9slu3Bg3bZkzZ7pDyZBDP4qzC6CKiklzDc2shz+z6+nWcQazddjc1uFwvmVLpsyQrvd2WIPmpVKEyTihSciWhCKE0jGIp1lZO5RRUqEIlleYQLpxEQ4xBbOsOk7IdmhXfln3noJXu27vzWh53F3XMIPaI2M4ozeVhjObxOBo52DY7Zc3+AIW4vUQVWkC4aMbo2mr1pwc5P/OJSXyRisgU4iQP66bAUGaTrtbOHdFcEoUNM5y1XxS5QKVq4itRgL3aNuQI7pZFzqHRwbYgLaGlCi1TaTnxtWnx1MB38tWNE2q70a9LU5YJ/Pq0Cyq29GAbo5X4UlTpAaIh21w4L2mlSqskrcvjhsW9LWkNBWgNv7rjVKNzzAlQTb6xNeTgbQeozss9W6EG1ucccGN2PUa/qTk8sxNWTL3GbpoJgc0tnFjb3CJcyf7xuEhqMBgiHee6MHLsuJMzPmKHO7XUXkl3hS7NDUiukPycSRt4o0hFZ7BPEnFgVC1fjvVzDtRF8lChTbPcjQv02DxLDyiSrgyZTbGE9+8Ftd002fIEB8W9iU6hU7w0w1oucyUgqkcZFskFE+DnY+4zJP944L1GXpdQE78vxHmylguJ+4y7z3KQ/LeDKeXUGvj4HVhcOwaqnYDSO4by0wjych4vQ6dRdRLyR7QWmneIxbiHfKHqE9lN3E/N3ubDLnfgjrpxLOYZcUVo1SjWdJ5Cg+9erM3gks31o7hsGPOXHsecCWzpDbWOYdt9LHBnbz2TRDPYNYau07jK/TSBfazH1Xzm+aFr+GcULywk6ls6DKV2FPoI1kX9HnEowYQscBRm6HpeVvt5xQejpadgV5eOYshfXZrBy06yUw7BxPUY8J7XsRGXuBb6n0Gjwum9pU2hdRczIV962K9i4ePws43A8ARuYnGv6WBRGbx2HG8kdNaP422EYRzgxbvYL4h2NYSOs8z3Rf21dyNY7fc1j+O2Elxd52krX8S6j7ianim9TYj8zSMoDa3K4KNZm8fxKT4ycvaO0KeJ7T+ZwV11/BzLYLyT2VaxtHsJozhTn8FnT7rxEjvaxY4FCm5WcMtZXIlSBRXZN7ZNofUocd/2nRVQTN/zZff47QnMp43Mzs9kA8z6MopO88WDdRl8obPe19wlRjaM4yslOI4N/HIVh+FBN9QP9Ya+NYbv3Ccf60bx8HFU8rJPlsOwJvBIb8MYfnDiFB7l8z8qQQY/i/oldoyWFXI8F97fsE8axGW/yzpHmNb7m6v9GfzhOJbzknmE/uIymWTFe8NQJ6UU8vubx89jNem981H2DOrYFeyChYGn5Z8x0dVPIZDzBbWwP7i5e8hv5Vzy8TMiLuCA/IPg+mEYcyVEdYzhJ0aguubz+ukTk4IUlCzbpdDlCMrk6rn2GhYh7C6dQLQ3g2dqR8l3igJjVFlF8wVQHSMo75Rk6Kg7U3orKsWkKlooJtSdcBO0GkuoypMxB75rFKp6muNM6+dNhvMhlsljk2fCRpZYws8LOSiXHeeqwAJH6fy67CNDiznb/CPw++6c1L0UJcu3ci2jLZNFpcnlAayoogszxL+r3SDchYYqirgfar0Pj+aKy1a3gpXQ5VRPrVuryY9nqQ3l/wVQSwMEFAAAAAgAAAAhAEvzgmnpAAAALgEAACcAAABwcmF2ZWdhZ2VuL1dyaXRlQmFja2xvZyROZXh0V3JpdGUuY2xhc3N1Tz1Pw0AMfU6a5oMA5VtiQUgMbZewsSAk6AIdylbma2tFKdEF3Z0i+rMYEBIDP4AfhfBlYOMs+1n287Pv++fzC8AVjjIECGP0ckToEwZr1aqiVrosHhdrXjpC/7rSlbshhMPRPEWCNEaWYws54fzFqJZLVbIunkzl+E4tn+umvJjxq+sKhGixcWwJNCVkhi2blle3ItwbTkdzgUmzEloyY+vuG+ti7BNO/hEm5A9as5nUylqvmv5twqXcFsivAgz8dfBvu0MSj7AjuCvZMUIxIBt/gMZn74jfOq6f83EPB74r7ETyQ5z+AlBLAwQUAAAACAAAACEAjAT2uksIAADkEAAAHQAAAHByYXZlZ2FnZW4vV3JpdGVCYWNrbG9nLmNsYXNzpVd5dBPHGf+NZXtteQDZmDsBTBwiG1MBSdM4ogm2MGAhy4AcU+hBxtJgL17tKrsrF7XN633fKW0DSXq39Eja4mCD4bVNr7RN6X2f6X2ffzev7Te7iy3FxriN3tPuzDcz3/H7rtnH/n3h0wCegX+GUYWQhmqOGtQyRI6JMREzhDkc6x86JrMuQ+123dTd2xhC0bZBDXUMjd6moqsbsT3CGekThTA0hOrRAK5hEcdiLGFYUbDFmBwWw9KMHbR1V3aL7KhhDTOExZA1JjMjwpYMS1Iz3IhTXEMjnZ2hpXRzVOam5UR8Oc0cy5SQmruKsigVZQXHSkXhtnSkPSZc3TKdMFZjjYZrOK7FWoaNM2yzlpkt2rY03ZhwrbyejXV5r5RlkoahYel6BifDWI8WDRs4rkMrw+IZfPqEO0J78uI4qRFNJtXe1djIcQOiRHcUh+posm1QadfOsQkdtDHV29c7wMCSNVC/CGhxC7Zq2MZxI25iWFQBB0MDaeoK3XT2yhLDsmjqyR6Ktx1WLG7m5M5byF22zBO6ZOxcW2eTNNzK0HIFX7Wm5XHXIygR2zmeCRUIhSLZdssc/BckMUwm7+DoQjdZR94q5uV+5UWGTdHUwjwU91HdydGjUK3zfS5z9ejEbo49HtRDJVc6Su8kx16kGDTd6ckX3JLnWQItjX4N+zj2q8jfrluxAIWYI4fzJNdxLVvGPM52bMRy3NiIMHMGTTIeLWGZJhlEgUZhVxBFRx6QIqebw2FSI6MyKqrE38ExiIPkmVFZyqioaIy2ldlJpHgDDuGwhmdzPAfPrYgB70AdOcAmEGyG5RVnewM6MTiCOzUIjiFkGZpmb6FgNMmZDM3ROX0icVTDMMeISpSyMpApOa7Mkw6mMK0BPS8Vxsc4RhXG4cvAd7kKzjyHqbBc5Hs1QEN5qsBxF0iHRnLB8YJulzLZEZkrGjJHuXC4Hi6KGsY4ng/Kpg5yhSldtzQrEHYb1pAwesZo3HNcZoueXXW96cxAVzrRw/C01P9yNN5EGfgCjhfiRRQSdpHceDCaukIqxBccmmXoHiiaphgyZNzPdmBbPV6Cl2p4GcfL8QqGa+dkqmC+g4ouhVVfbyrVm+lJ9Kd3ZhjWpebdT2508SqOV+M1BIsTQMxwZ3QunZJXYdZ2ZTCnvber6BZtGVdh/jqO1+MNFOZjwihKh2FlRagmLMPwk4VgZ3gTx5vxFgpKylGys4UKZdnmo0XT2xrbZ8ucnhWuEnEP3qbhBMfb8Q6K4rk4e5VAVb/eo4rl/AxVBbgH93KcxCnS2nFtKSjO11Ro7VNjGe9Filfhfo4H8C6qXKJQMEpdjt8wro/Oqf6ApZZ3BVOy4T14r4b3cbwfH6jochVyGOrzouCfZeiOLoDzHDqr9UDvBnwIpzV8mOMjKrvXzLNXda5iXkXpxzgeVCHakO5K9wcRGCb6xzk+gU8S1K7VpxuG7vhtLqnK+jjHw6qsN0mV5FQAylvxBCY1nOM4r3SIVsaWblKZMoUR22cI96hl53fKgjRzFGt0Q6AWu5O4Zd0+cq5dupxLEW/A6F8TtFKobv0Ix2dVqw7ldQqIRZm+rlTqSHdXYm+qfzfNqWg7rjDdQRWlpOmBnkzPgcGugd7+9BE/2Qj+jD5sChXZDHbl/WR76qn0iXjqqo02flucAE1YOZJdWyzkKFQZRhfcGJ+aenSLGVSYuaQVGTug6gTFiyHyQznROtuprdu8e8bVjWpLzstmK8MN0eRC+Bym1A/4lF0dWrdQPG7PGsFNtSFNRYWCZUjaFJ2RbssiEGxR6JPuiJVzltTiu2F8D9/X8AOOH+JHDBtm6qNujlmjMpbyhNAJcVRkCUG6NTTky2eXyotqcMgXsMeD12lNWdZosVB+KaIc083h+JUODpQK8v9b9EXOf7Zt9mpCGEZG4RpB7RINP1U5/DOOb6A7gpsIpl8owi85voavR/Drhfr6cAS/vcJVNUlMf6+Y/oHjq7gUwSXqcb0Uf3bCEI6j2kb9NCcNf6XKuiCQNfydYe38Wymf/M3YSgpUUbmoows7XctptBqfozfD52lchc00/0LZ/G40qW8amn/Rmz9K82VPmq+smFepi6k3pmuPJ4mpDyx6fkndAhDy6tbG9nNg7RehHTqH+gmEaRihYdMEls5Ql5/xql0Lvoyv+OfZIvrcqifa45vqN01iVYs4j3WTuH55zTjaFEE2YzORTtwHrfo0qkM3ay31Jx7Ajcu0U4i2n0W4YwqxKmp8a2iytCOgPL0Kj6BzCvEQDrYTm9vP0MLy6YVb61bVPYrG9kNnkVhVdxa75AQSiuM6xWQKvYwYLlXiaZ4QpArJv52O91EsaCfJOtp2GtqMtIOXyWGfvLTjIjoPtZzDAV+JM155f4ye16Bh4w72BLaymifU51jn+saEhi1N6rGYQKZviQDacYK5mt73Tit1CqJCqfux31+jz7ApPEs9nsfIwHSfp8Jlc9OEYG4CuofB5gAVZftmMl2Q6bTTYDj9n5NqRyBJGWOdRPWZ9uoJWONw2jddQAloxt3jePEkXllmUx3p+S/odAfdoJpmoP9+Cg2lf097iDiQCl0++9cyrL+AN4K0fSsh1z5NncI7GS7gPrXy7ip6fJBRp034DvT6YlhlWsC+kcDyOiad3/VQsEzZHSxvIfRC9F41jo+u7TgLXU7iIVJ+OpIenFa/BlUrdrBIlSoWwWl1PVJpVauEn/HDtg7fnA776zzLgBXncbYZU/lmXKQobcanzuMzD6PNPxDCt+hZTUc68W0arSfKd+j/Y/yE/mr0czyOX3mj3+B3+CP+FIjupKz+M2XuX/A3/AOr/gtQSwMEFAAAAAgAAAAhADmOmn8gAgAAyQMAACIAAABwcmF2ZWdhZ2VuL1dyaXRlQmFja2xvZ1BhdGNoLmNsYXNzhVNdU9NAFD1Loak1Kg2CKKBRi6RQU7+ZseJDizzxNaODz0uzpoF0N5Nsq/wsX6rjgz/AH+V401YatI7Z2dmvc8+5OXf3x89v3wFsYrOIKeQMTJuYQZ5h9oT3eC3k0q8dHJ+IlmbIvwpkoF8z5JzKUQEFhq1AuVHMe8LnbiL8jpA60SoWtIh7InbbKtFum0svpEVTSUk8gZLvYt46FXERRVw2YJq4gqsMc6likgSJrjVDmhwqFZKWL0h6zdkd5/NWx4H065XdTIAehNQLmGXYj+Kgx7WwPwSSh/YoQV9I930caNEg8VD59vFo3LKl+PgvlFOpF2FhzsB1E/NYYChlVXcCEXoM0x1+KhheTshyQpIXEx9QkMgibhq4ZWIJy3+IDKIYCtzzRnoLzgSKtCa36awbefTzB10qBTlPOTTOtEhSAdvEXdwjdvJ0W7RCHgtvT+i2Ikrnvw4PkWRxmWF1ZJ47FHO00jzMSFbtcjl17gHWDDgmKlhnsP5mYzASoRvKO2OYn5TBkYEqw/K4OrVsdQ65brUNuHRdM4jBLhWlqTwqygyPopDoFy949vuCkQJD8c2nlojSm5kYeMZgZ4BcSqWbqhMFoTiHGXjBsDRG7Su9o7rSOwfgETboPTE8pMc1RZ3eFK1qNCvRyNKd9S9gn5F+jOCPCZYeV5CjBqxsWEYfl/aq1rXqV5T6uFG1Vvq4Y93vY3UY9oR6nsKe4jnwC1BLAQIUAxQAAAAAAAAAIQAXS1D7IAAAACAAAAAUAAAAAAAAAAAAAACAAQAAAABNRVRBLUlORi9NQU5JRkVTVC5NRlBLAQIUAxQAAAAIAAAAIQAKOk2XoAEAAJgEAAAWAAAAAAAAAAAAAACAAVIAAABwcmF2ZWdhZ2VuL3BhdGNoZXMudHN2UEsBAhQDFAAAAAgAAAAhAFLeOriAAQAAZwMAABcAAAAAAAAAAAAAAIABJgIAAHByYXZlZ2FnZW4vcmVsZWFzZXMudHN2UEsBAhQDFAAAAAgAAAAhAOxV6AKaCQAA1hQAABYAAAAAAAAAAAAAAIAB2wMAAHByYXZlZ2FnZW4vQWdlbnQuY2xhc3NQSwECFAMUAAAACAAAACEAvL8FEe4BAABmAwAAIAAAAAAAAAAAAAAAgAGpDQAAcHJhdmVnYWdlbi9BdXRoUGx1Z2lucyQxJDEuY2xhc3NQSwECFAMUAAAACAAAACEAEpGvUWUBAABRAgAAHgAAAAAAAAAAAAAAgAHVDwAAcHJhdmVnYWdlbi9BdXRoUGx1Z2lucyQxLmNsYXNzUEsBAhQDFAAAAAgAAAAhANvQDJLmBQAAIgsAABwAAAAAAAAAAAAAAIABdhEAAHByYXZlZ2FnZW4vQXV0aFBsdWdpbnMuY2xhc3NQSwECFAMUAAAACAAAACEA3XtlUsgCAADaBAAAHAAAAAAAAAAAAAAAgAGWFwAAcHJhdmVnYWdlbi9BenVyZUJsb2Nrcy5jbGFzc1BLAQIUAxQAAAAIAAAAIQDv7ampIAIAAIADAAAhAAAAAAAAAAAAAACAAZgaAABwcmF2ZWdhZ2VuL0F6dXJlQmxvY2tzUGF0Y2guY2xhc3NQSwECFAMUAAAACAAAACEAz1RM0U8IAABWEQAAFwAAAAAAAAAAAAAAgAH3HAAAcHJhdmVnYWdlbi9DYWxsZXIuY2xhc3NQSwECFAMUAAAACAAAACEAFXnroRQPAAAHKAAAHwAAAAAAAAAAAAAAgAF7JQAAcHJhdmVnYWdlbi9Db250YWluZXJGaWxlcy5jbGFzc1BLAQIUAxQAAAAIAAAAIQACSP2FeQYAAOsLAAAeAAAAAAAAAAAAAACAAcw0AABwcmF2ZWdhZ2VuL0NvbnRhaW5lckxvZ3MuY2xhc3NQSwECFAMUAAAACAAAACEAJ+CzPRMNAAD+JQAAIQAAAAAAAAAAAAAAgAGBOwAAcHJhdmVnYWdlbi9Db250cm9sbGVyQWNjZXNzLmNsYXNzUEsBAhQDFAAAAAgAAAAhALyGNOM/BAAAtAcAACAAAAAAAAAAAAAAAIAB00gAAHByYXZlZ2FnZW4vQ29udHJvbGxlckNoZWNrLmNsYXNzUEsBAhQDFAAAAAgAAAAhAMOxRRHQCAAAUhYAACMAAAAAAAAAAAAAAIABUE0AAHByYXZlZ2FnZW4vQ29udHJvbGxlck1ldGFkYXRhLmNsYXNzUEsBAhQDFAAAAAgAAAAhABMLKI/PBAAAQgkAACsAAAAAAAAAAAAAAIABYVYAAHByYXZlZ2FnZW4vQ29udHJvbGxlclBlcm1pc3Npb25zUGF0Y2guY2xhc3NQSwECFAMUAAAACAAAACEARegFgJkFAADpCQAAIgAAAAAAAAAAAAAAgAF5WwAAcHJhdmVnYWdlbi9EaXJlY3RNZW1vcnlXYXRjaC5jbGFzc1BLAQIUAxQAAAAIAAAAIQBnTDZDUgMAAH0FAAAgAAAAAAAAAAAAAACAAVJhAABwcmF2ZWdhZ2VuL0Vwb2NoU2tpcHNQYXRjaC5jbGFzc1BLAQIUAxQAAAAIAAAAIQDZ9oUn5AIAAIkFAAAcAAAAAAAAAAAAAACAAeJkAABwcmF2ZWdhZ2VuL0ZpcnN0Q2h1bmtzLmNsYXNzUEsBAhQDFAAAAAgAAAAhADCjz1vBAQAAsAIAACEAAAAAAAAAAAAAAIABAGgAAHByYXZlZ2FnZW4vRmlyc3RDaHVua3NQYXRjaC5jbGFzc1BLAQIUAxQAAAAIAAAAIQDLirxs9gMAAEQHAAAXAAAAAAAAAAAAAACAAQBqAABwcmF2ZWdhZ2VuL0dyYW50cy5jbGFzc1BLAQIUAxQAAAAIAAAAIQBSQ3TlQA8AALMgAAAZAAAAAAAAAAAAAACAAStuAABwcmF2ZWdhZ2VuL0hhbmRvdmVyLmNsYXNzUEsBAhQDFAAAAAgAAAAhAF3mg86QBwAAWQ8AABkAAAAAAAAAAAAAAIABon0AAHByYXZlZ2FnZW4vSWRlbnRpdHkuY2xhc3NQSwECFAMUAAAACAAAACEAiBguBswAAAAdAQAAJAAAAAAAAAAAAAAAgAFphQAAcHJhdmVnYWdlbi9JZGVudGl0eUNoZWNrJENoZWNrLmNsYXNzUEsBAhQDFAAAAAgAAAAhADn/K5O9BQAAUQoAAB4AAAAAAAAAAAAAAIABd4YAAHByYXZlZ2FnZW4vSWRlbnRpdHlDaGVjay5jbGFzc1BLAQIUAxQAAAAIAAAAIQDdAUg/nggAAFUSAAAcAAAAAAAAAAAAAACAAXCMAABwcmF2ZWdhZ2VuL0pvdXJuYWxTY2FuLmNsYXNzUEsBAhQDFAAAAAgAAAAhAO1iEjVMBgAApgsAACIAAAAAAAAAAAAAAIABSJUAAHByYXZlZ2FnZW4vTG9nZ2VkQ2h1bmtzJFRhaWwuY2xhc3NQSwECFAMUAAAACAAAACEAv//wh2AJAADDFAAAHQAAAAAAAAAAAAAAgAHUmwAAcHJhdmVnYWdlbi9Mb2dnZWRDaHVua3MuY2xhc3NQSwECFAMUAAAACAAAACEAodcs7NcPAAAVJQAAIAAAAAAAAAAAAAAAgAFvpQAAcHJhdmVnYWdlbi9Mb25nVGVybVN0b3JhZ2UuY2xhc3NQSwECFAMUAAAACAAAACEAaA6Ka+wBAAA0AwAAIgAAAAAAAAAAAAAAgAGEtQAAcHJhdmVnYWdlbi9NZW1vcnlFcnJvcnNQYXRjaC5jbGFzc1BLAQIUAxQAAAAIAAAAIQDx/xJvqggAAFcUAAAZAAAAAAAAAAAAAACAAbC3AABwcmF2ZWdhZ2VuL01ldGFkYXRhLmNsYXNzUEsBAhQDFAAAAAgAAAAhAAecF/36BAAAcQoAAB0AAAAAAAAAAAAAAIABkcAAAHByYXZlZ2FnZW4vUGFzc3dvcmRGaWxlLmNsYXNzUEsBAhQDFAAAAAgAAAAhAGtNLjdYAgAACgQAABgAAAAAAAAAAAAAAIABxsUAAHByYXZlZ2FnZW4vUGF0Y2gkMS5jbGFzc1BLAQIUAxQAAAAIAAAAIQDv7GTYQwIAAM8DAAAWAAAAAAAAAAAAAACAAVTIAABwcmF2ZWdhZ2VuL1BhdGNoLmNsYXNzUEsBAhQDFAAAAAgAAAAhAIurqu39BQAAfgwAABoAAAAAAAAAAAAAAIABy8oAAHByYXZlZ2FnZW4vUGF0Y2hQb29sLmNsYXNzUEsBAhQDFAAAAAgAAAAhAISy25q7AwAAIAcAACEAAAAAAAAAAAAAAIABANEAAHByYXZlZ2FnZW4vUGF0Y2hlZENsYXNzZXMkMS5jbGFzc1BLAQIUAxQAAAAIAAAAIQAi7jUFHwUAAFoKAAAfAAAAAAAAAAAAAACAAfrUAABwcmF2ZWdhZ2VuL1BhdGNoZWRDbGFzc2VzLmNsYXNzUEsBAhQDFAAAAAgAAAAhAIIZiB/+AgAAYAUAABwAAAAAAAAAAAAAAIABVtoAAHByYXZlZ2FnZW4vUGF0Y2hlcyRSb3cuY2xhc3NQSwECFAMUAAAACAAAACEAoSSGPZIMAADBGwAAGAAAAAAAAAAAAAAAgAGO3QAAcHJhdmVnYWdlbi9QYXRjaGVzLmNsYXNzUEsBAhQDFAAAAAgAAAAhAJd8M3IaAgAAlwMAACYAAAAAAAAAAAAAAIABVuoAAHByYXZlZ2FnZW4vUmVhZGVyQ29tcGFjdGlvblBhdGNoLmNsYXNzUEsBAhQDFAAAAAgAAAAhAO0UX8koAgAApwMAABgAAAAAAAAAAAAAAIABtOwAAHByYXZlZ2FnZW4vUmVmdXNhbC5jbGFzc1BLAQIUAxQAAAAIAAAAIQDKPcxphwcAAA0PAAAYAAAAAAAAAAAAAACAARLvAABwcmF2ZWdhZ2VuL1JlbGVhc2UuY2xhc3NQSwECFAMUAAAACAAAACEASlGSUN0AAABNAQAAIwAAAAAAAAAAAAAAgAHP9gAAcHJhdmVnYWdlbi9TZWNyZXRGaWxlcyRSZWFkZXIuY2xhc3NQSwECFAMUAAAACAAAACEAS9zy410DAAD2BgAAHAAAAAAAAAAAAAAAgAHt9wAAcHJhdmVnYWdlbi9TZWNyZXRGaWxlcy5jbGFzc1BLAQIUAxQAAAAIAAAAIQD1DwWihwMAAGQGAAAeAAAAAAAAAAAAAACAAYT7AABwcmF2ZWdhZ2VuL1NlZ21lbnRBY2Nlc3MuY2xhc3NQSwECFAMUAAAACAAAACEAqDRn/GcDAABDBgAAIwAAAAAAAAAAAAAAgAFH/wAAcHJhdmVnYWdlbi9TZWdtZW50Q291bnRzUGF0Y2guY2xhc3NQSwECFAMUAAAACAAAACEA+eoAqf8DAADjBwAAKAAAAAAAAAAAAAAAgAHvAgEAcHJhdmVnYWdlbi9TZWdtZW50UGVybWlzc2lvbnNQYXRjaC5jbGFzc1BLAQIUAxQAAAAIAAAAIQCfn3ZOKBoAAKQ6AAAiAAAAAAAAAAAAAACAATQHAQBwcmF2ZWdhZ2VuL1NlZ21lbnRTdG9yZUNoZWNrLmNsYXNzUEsBAhQDFAAAAAgAAAAhALvTdqDZBQAA6AsAABwAAAAAAAAAAAAAAIABnCEBAHByYXZlZ2FnZW4vU2VydmVyTG9naW4uY2xhc3NQSwECFAMUAAAACAAAACEAonVTqz8LAACJFgAAIAAAAAAAAAAAAAAAgAGvJwEAcHJhdmVnYWdlbi9TdG9yYWdlRW5kcG9pbnQuY2xhc3NQSwECFAMUAAAACAAAACEAUiqDqlAJAACBEQAAHQAAAAAAAAAAAAAAgAEsMwEAcHJhdmVnYWdlbi9TdG9yYWdlUHJvb2YuY2xhc3NQSwECFAMUAAAACAAAACEAAjYmFn4GAACZFgAAHgAAAAAAAAAAAAAAgAG3PAEAcHJhdmVnYWdlbi9TdHJlYW1VcGRhdGVzLmNsYXNzUEsBAhQDFAAAAAgAAAAhAGjplI7qBAAAfAoAABkAAAAAAAAAAAAAAIABcUMBAHByYXZlZ2FnZW4vVXNlckZpbGUuY2xhc3NQSwECFAMUAAAACAAAACEAz+bgdMAKAACrFQAAFgAAAAAAAAAAAAAAgAGSSAEAcHJhdmVnYWdlbi9Vc2Vycy5jbGFzc1BLAQIUAxQAAAAIAAAAIQBL84Jp6QAAAC4BAAAnAAAAAAAAAAAAAACAAYZTAQBwcmF2ZWdhZ2VuL1dyaXRlQmFja2xvZyROZXh0V3JpdGUuY2xhc3NQSwECFAMUAAAACAAAACEAjAT2uksIAADkEAAAHQAAAAAAAAAAAAAAgAG0VAEAcHJhdmVnYWdlbi9Xcml0ZUJhY2tsb2cuY2xhc3NQSwECFAMUAAAACAAAACEAOY6afyACAADJAwAAIgAAAAAAAAAAAAAAgAE6XQEAcHJhdmVnYWdlbi9Xcml0ZUJhY2tsb2dQYXRjaC5jbGFzc1BLBQYAAAAAOQA5ANQQAACaXwEAAAA=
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
    pravegagen.io/default-clients: pv-pravega-segmentstore-headless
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
    pravegagen.io/default-clients: pv-pravega-controller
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
          component: bookie
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: bookkeeper
      podSelector:
        matchLabels:
          app: bookkeeper-autorecovery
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
          component: bookie
    - podSelector:
        matchLabels:
          app: bookkeeper-autorecovery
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
    pravegagen.io/default-clients: pv-pravega-segmentstore-headless
  name: pv-segmentstore
  namespace: streams
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-controller
          pravega_cluster: pv
    - podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-segmentstore
          pravega_cluster: pv
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: stream-check
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: admin
          app.kubernetes.io/instance: pv
          app.kubernetes.io/name: pravega
    - podSelector: {}
    ports:
    - port: 12345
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
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: pv
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
    pravegagen.io/default-clients: pv-pravega-controller
  name: pv-pravega-controller
  namespace: streams
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-controller
          pravega_cluster: pv
    - podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-segmentstore
          pravega_cluster: pv
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: stream-check
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: admin
          app.kubernetes.io/instance: pv
          app.kubernetes.io/name: pravega
    - podSelector: {}
    ports:
    - port: 10080
      protocol: TCP
    - port: 9090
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
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: pv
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
    velero.io/exclude-from-backup: "true"
  name: zk-size-3-1e5c853c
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
        velero.io/exclude-from-backup: "true"
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - bash
        - "-c"
        - |
          size=3
          configured=$(sed -n 's/^CLUSTER_SIZE=//p' <<<"${ENV_SH-}")
          if ((configured > size)); then
              echo "the ConfigMap has $configured members instead of $size: either a later input has replaced this Job, or the scale-down was rejected"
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
        pravegagen.io/checksum: 613323fa8b1b63ea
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
        pravegagen.io/checksum: 8161e02e8d420ee4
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
