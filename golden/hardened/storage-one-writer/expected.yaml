apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: one
  name: one-pravega-segment-store
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: several
  name: several-pravega-segment-store
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: one
  name: one-pravega-controller
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: several
  name: several-pravega-controller
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: one
  CONTROLLER_URL: tcp://one-pravega-controller:9090
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=one -Dpravegaservice.container.count=4 -Dpravegaservice.service.listener.port=12345 -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  NFS_MOUNT: /mnt/tier2
  TIER2_STORAGE: FILESYSTEM
  WAIT_FOR: bk:3181
  ZK_URL: zk:2181
kind: ConfigMap
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: one
  name: one-pravega-segmentstore
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: several
  CONTROLLER_URL: tcp://several-pravega-controller:9090
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=several -Dpravegaservice.container.count=4 -Dpravegaservice.service.listener.port=12345 -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  NFS_MOUNT: /mnt/tier2
  TIER2_STORAGE: FILESYSTEM
  WAIT_FOR: bk:3181
  ZK_URL: zk:2181
kind: ConfigMap
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: several
  name: several-pravega-segmentstore
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: one
  CONTROLLER_SERVER_PORT: "9090"
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.retention.bucket.count=8 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=one -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk:2181
  ZK_URL: zk:2181
kind: ConfigMap
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: one
  name: one-pravega-controller
---
apiVersion: v1
data:
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: several
  CONTROLLER_SERVER_PORT: "9090"
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.retention.bucket.count=8 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=several -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk:2181
  ZK_URL: zk:2181
kind: ConfigMap
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: several
  name: several-pravega-controller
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
      <root level="INFO">
        <appender-ref ref="CONSOLE"/>
        <appender-ref ref="METRICS"/>
      </root>
    </configuration>
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: one-pravega-logging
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
      <root level="INFO">
        <appender-ref ref="CONSOLE"/>
        <appender-ref ref="METRICS"/>
      </root>
    </configuration>
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: several-pravega-logging
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    client.lifecycle.config.k8s.io/deletion: detach
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/component: long-term-storage
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: one-tier2
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 50Gi
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    client.lifecycle.config.k8s.io/deletion: detach
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/component: long-term-storage
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
  name: several-tier2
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
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: one
  name: one-pravega-segmentstore-headless
spec:
  clusterIP: None
  ports:
  - name: server
    port: 12345
    protocol: TCP
    targetPort: server
  selector:
    app: pravega-cluster
    component: pravega-segmentstore
    pravega_cluster: one
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: several
  name: several-pravega-segmentstore-headless
spec:
  clusterIP: None
  ports:
  - name: server
    port: 12345
    protocol: TCP
    targetPort: server
  selector:
    app: pravega-cluster
    component: pravega-segmentstore
    pravega_cluster: several
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: one
  name: one-pravega-controller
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
    pravega_cluster: one
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: several
  name: several-pravega-controller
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
    pravega_cluster: several
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: one
  name: one-segmentstore
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: one
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: several
  name: several-segmentstore
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: several
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: one
  name: one-pravega-controller
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: one
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: several
  name: several-pravega-controller
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: several
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: one
  name: one-pravega-segment-store
spec:
  minReadySeconds: 20
  podManagementPolicy: Parallel
  replicas: 1
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: one
  serviceName: one-pravega-segmentstore-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: heap-dumps
        pravegagen.io/checksum: c5e460489cc9a5a3
      labels:
        app: pravega-cluster
        app.kubernetes.io/component: segment-store
        app.kubernetes.io/instance: one
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: pravega
        app.kubernetes.io/part-of: pravega
        component: pravega-segmentstore
        pravega_cluster: one
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - segmentstore
        command:
        - sh
        - "-c"
        - |
          set -e
          # A segment container creates its znode before its first file. Files without the znode therefore belong to another cluster.
          check_storage() (
              metadata=/segmentstore/containers password=/dev/null cluster=pravega-cluster root='' server=''
              eval set -- '$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS' $JAVA_OPTS ${NFS_MOUNT:+-Dfilesystem.root=$NFS_MOUNT} \
                  '-Dpravegaservice.zk.connect.uri=$ZK_URL' $PRAVEGA_SEGMENTSTORE_OPTS
              for option; do
                  shift
                  value=${option#*=}
                  case ${option#-Dpravegaservice.} in
                  -Dfilesystem.root=*) root=$value ;;
                  -Dbookkeeper.zk.metadata.path=* | -Dbookkeeper.zkMetadataPath=*) metadata=${value%/} ;;
                  -Dzookeeper.* | -Djava* | -Djdk.* | -Dlogback.*) set -- "$@" "$option" ;;
                  dataLog*=INMEMORY) return 0 ;;
                  clusterName=*) cluster=$value ;;
                  zk.connect.uri=* | zkURL=*) server=$value ;;
                  zk.connect.security.enable=[TtYy1]* | secureZK=[TtYy1]*)
                      set -- "$@" -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty ;;
                  zk.*.trustStore.location=* | zkTrustStore=*) set -- "$@" "-Dzookeeper.ssl.trustStore.location=$value" ;;
                  zk.*.trustStore.pwd.location=?* | zkTrustStorePasswordPath=?*) password=$value ;;
                  esac
              done
              [ -n "$(find "$root/_system/containers" -type f 2>/dev/null | head -n 1)" ] || return 0
              until answer=$(sed 's/^\s*//; s/\s*$//; s/[\\"]/\\&/g; s/..*/"-Dzookeeper.ssl.trustStore.password=&"/' "$password" |
                  java @/dev/stdin -XX:TieredStopAtLevel=1 -cp '/opt/pravega/lib/*' "$@" org.apache.zookeeper.ZooKeeperMain \
                      -server "$server" stat "/pravega/$cluster$metadata" 2>&1); do
                  case $answer in *'Node does not exist'*)
                      echo "Long-term storage in $root contains Pravega data, but ZooKeeper at $server has no segment containers for cluster $cluster." \
                          "For a new cluster, use empty storage. For an existing cluster, correct the address or restore ZooKeeper's volumes." |
                          tee /dev/termination-log || true
                      return 78 ;;
                  esac
                  echo "Waiting for ZooKeeper at $server: $(echo "$answer" | grep -E 'Error|Exception' | tail -n 1)"
                  sleep 2
              done
          )
          check_storage
          exec /opt/pravega/scripts/entrypoint.sh "$@"
        - start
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
            name: one-pravega-segmentstore
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - |
                # PID 1 can be a shell that does not forward signals, so this hook sends SIGTERM to its children. It skips zombies, which never exit.
                # In a shared PID namespace, PID 1 is not part of this container.
                [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
                while pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p') && [ -n "$pids" ]; do
                    [ "$(cat /proc/1/comm)" != java ] || exit 0
                    kill -TERM $pids
                    sleep 1
                done
        livenessProbe:
          exec:
            command:
            - /bin/sh
            - "-c"
            - curl -fsS -m 4 -o /dev/null http://localhost:6061/v1/health/liveness
          failureThreshold: 4
          periodSeconds: 15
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
          # Mode bits do not show ACLs, NFS ID mapping or a read-only mount, so the check creates a file.
          for directory in /mnt/tier2 /mnt/tier2/_system; do
              [ -e "$directory" ] || continue
              if result=$(mktemp "$directory/.write-check.XXXXXX" 2>&1); then
                  rm -f "$result"
                  continue
              fi
              echo "$result"
              # The segment store must start on a full volume, because it is needed to delete data.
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
      serviceAccountName: one-pravega-segment-store
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-segmentstore
            pravega_cluster: one
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-segmentstore
            pravega_cluster: one
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: one-pravega-logging
        name: logging
      - emptyDir: {}
        name: heap-dumps
      - name: tier2
        persistentVolumeClaim:
          claimName: one-tier2
  updateStrategy:
    type: RollingUpdate
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: several
  name: several-pravega-segment-store
spec:
  minReadySeconds: 20
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: several
  serviceName: several-pravega-segmentstore-headless
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: heap-dumps
        pravegagen.io/checksum: c5a8503d58dfb7b7
      labels:
        app: pravega-cluster
        app.kubernetes.io/component: segment-store
        app.kubernetes.io/instance: several
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: pravega
        app.kubernetes.io/part-of: pravega
        component: pravega-segmentstore
        pravega_cluster: several
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - segmentstore
        command:
        - sh
        - "-c"
        - |
          set -e
          # A segment container creates its znode before its first file. Files without the znode therefore belong to another cluster.
          check_storage() (
              metadata=/segmentstore/containers password=/dev/null cluster=pravega-cluster root='' server=''
              eval set -- '$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS' $JAVA_OPTS ${NFS_MOUNT:+-Dfilesystem.root=$NFS_MOUNT} \
                  '-Dpravegaservice.zk.connect.uri=$ZK_URL' $PRAVEGA_SEGMENTSTORE_OPTS
              for option; do
                  shift
                  value=${option#*=}
                  case ${option#-Dpravegaservice.} in
                  -Dfilesystem.root=*) root=$value ;;
                  -Dbookkeeper.zk.metadata.path=* | -Dbookkeeper.zkMetadataPath=*) metadata=${value%/} ;;
                  -Dzookeeper.* | -Djava* | -Djdk.* | -Dlogback.*) set -- "$@" "$option" ;;
                  dataLog*=INMEMORY) return 0 ;;
                  clusterName=*) cluster=$value ;;
                  zk.connect.uri=* | zkURL=*) server=$value ;;
                  zk.connect.security.enable=[TtYy1]* | secureZK=[TtYy1]*)
                      set -- "$@" -Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty ;;
                  zk.*.trustStore.location=* | zkTrustStore=*) set -- "$@" "-Dzookeeper.ssl.trustStore.location=$value" ;;
                  zk.*.trustStore.pwd.location=?* | zkTrustStorePasswordPath=?*) password=$value ;;
                  esac
              done
              [ -n "$(find "$root/_system/containers" -type f 2>/dev/null | head -n 1)" ] || return 0
              until answer=$(sed 's/^\s*//; s/\s*$//; s/[\\"]/\\&/g; s/..*/"-Dzookeeper.ssl.trustStore.password=&"/' "$password" |
                  java @/dev/stdin -XX:TieredStopAtLevel=1 -cp '/opt/pravega/lib/*' "$@" org.apache.zookeeper.ZooKeeperMain \
                      -server "$server" stat "/pravega/$cluster$metadata" 2>&1); do
                  case $answer in *'Node does not exist'*)
                      echo "Long-term storage in $root contains Pravega data, but ZooKeeper at $server has no segment containers for cluster $cluster." \
                          "For a new cluster, use empty storage. For an existing cluster, correct the address or restore ZooKeeper's volumes." |
                          tee /dev/termination-log || true
                      return 78 ;;
                  esac
                  echo "Waiting for ZooKeeper at $server: $(echo "$answer" | grep -E 'Error|Exception' | tail -n 1)"
                  sleep 2
              done
          )
          check_storage
          exec /opt/pravega/scripts/entrypoint.sh "$@"
        - start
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
            name: several-pravega-segmentstore
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - |
                # PID 1 can be a shell that does not forward signals, so this hook sends SIGTERM to its children. It skips zombies, which never exit.
                # In a shared PID namespace, PID 1 is not part of this container.
                [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
                while pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p') && [ -n "$pids" ]; do
                    [ "$(cat /proc/1/comm)" != java ] || exit 0
                    kill -TERM $pids
                    sleep 1
                done
        livenessProbe:
          exec:
            command:
            - /bin/sh
            - "-c"
            - curl -fsS -m 4 -o /dev/null http://localhost:6061/v1/health/liveness
          failureThreshold: 4
          periodSeconds: 15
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
          # Mode bits do not show ACLs, NFS ID mapping or a read-only mount, so the check creates a file.
          for directory in /mnt/tier2 /mnt/tier2/_system; do
              [ -e "$directory" ] || continue
              if result=$(mktemp "$directory/.write-check.XXXXXX" 2>&1); then
                  rm -f "$result"
                  continue
              fi
              echo "$result"
              # The segment store must start on a full volume, because it is needed to delete data.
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
      serviceAccountName: several-pravega-segment-store
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-segmentstore
            pravega_cluster: several
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-segmentstore
            pravega_cluster: several
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: several-pravega-logging
        name: logging
      - emptyDir: {}
        name: heap-dumps
      - name: tier2
        persistentVolumeClaim:
          claimName: several-tier2
  updateStrategy:
    type: RollingUpdate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: one
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: one
  name: one-pravega-controller
spec:
  progressDeadlineSeconds: 1800
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: one
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: heap-dumps
        pravegagen.io/checksum: 3fc30b28d8c6d379
      labels:
        app: pravega-cluster
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: one
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: pravega
        app.kubernetes.io/part-of: pravega
        component: pravega-controller
        pravega_cluster: one
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app: pravega-cluster
                  component: pravega-controller
                  pravega_cluster: one
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - controller
        envFrom:
        - configMapRef:
            name: one-pravega-controller
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - |
                # PID 1 can be a shell that does not forward signals, so this hook sends SIGTERM to its children. It skips zombies, which never exit.
                # In a shared PID namespace, PID 1 is not part of this container.
                [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
                while pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p') && [ -n "$pids" ]; do
                    [ "$(cat /proc/1/comm)" != java ] || exit 0
                    kill -TERM $pids
                    sleep 1
                done
        livenessProbe:
          failureThreshold: 4
          httpGet:
            path: /v1/health/liveness
            port: rest
          periodSeconds: 15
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
      serviceAccountName: one-pravega-controller
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-controller
            pravega_cluster: one
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: one-pravega-logging
        name: logging
      - emptyDir: {}
        name: heap-dumps
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: several
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: several
  name: several-pravega-controller
spec:
  progressDeadlineSeconds: 1800
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: several
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: heap-dumps
        pravegagen.io/checksum: dab2c8090d6d46fa
      labels:
        app: pravega-cluster
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: several
        app.kubernetes.io/managed-by: pravegagen
        app.kubernetes.io/name: pravega
        app.kubernetes.io/part-of: pravega
        component: pravega-controller
        pravega_cluster: several
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app: pravega-cluster
                  component: pravega-controller
                  pravega_cluster: several
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - controller
        envFrom:
        - configMapRef:
            name: several-pravega-controller
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - |
                # PID 1 can be a shell that does not forward signals, so this hook sends SIGTERM to its children. It skips zombies, which never exit.
                # In a shared PID namespace, PID 1 is not part of this container.
                [ "$(cat /proc/1/cgroup)" = "$(cat /proc/self/cgroup)" ] || exit 0
                while pids=$(cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ZX] 1 .*/\1/p') && [ -n "$pids" ]; do
                    [ "$(cat /proc/1/comm)" != java ] || exit 0
                    kill -TERM $pids
                    sleep 1
                done
        livenessProbe:
          failureThreshold: 4
          httpGet:
            path: /v1/health/liveness
            port: rest
          periodSeconds: 15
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
      serviceAccountName: several-pravega-controller
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app: pravega-cluster
            component: pravega-controller
            pravega_cluster: several
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: several-pravega-logging
        name: logging
      - emptyDir: {}
        name: heap-dumps
