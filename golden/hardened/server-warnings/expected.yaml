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
  publishNotReadyAddresses: true
  selector:
    app: zk
    kind: ZookeeperMember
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
  name: zk-size-3-621f5809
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
        velero.io/exclude-from-backup: "true"
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: beta.kubernetes.io/instance-type
                operator: In
                values:
                - m5.large
            weight: 1
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: node-role.kubernetes.io/master
                operator: DoesNotExist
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
      nodeSelector:
        beta.kubernetes.io/arch: amd64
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
              - key: beta.kubernetes.io/instance-type
                operator: In
                values:
                - m5.large
            weight: 1
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: node-role.kubernetes.io/master
                operator: DoesNotExist
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              topologyKey: topology.kubernetes.io/zone
            weight: 1
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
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
      - image: proxy:1.2
        name: proxy
        ports:
        - containerPort: 2181
      enableServiceLinks: false
      nodeSelector:
        beta.kubernetes.io/arch: amd64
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
        maxSkew: 1
        topologyKey: failure-domain.beta.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - gitRepo:
          repository: https://example.com/source.git
        name: source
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
