apiVersion: v1
automountServiceAccountToken: true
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
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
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
rules:
- apiGroups:
  - ""
  resourceNames:
  - pv-pravega-segment-store-0
  resources:
  - services
  verbs:
  - get
- apiGroups:
  - ""
  resourceNames:
  - pv-pravega-segment-store-0
  resources:
  - pods
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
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
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pv-pravega-segment-store
subjects:
- kind: ServiceAccount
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
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: pv
  CONTROLLER_URL: tcp://pv-pravega-controller:9090
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dmetrics.prometheus.enable=true -Dmetrics.statistics.enable=true -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=pv -Dpravegaservice.container.count=4 -Dpravegaservice.rest.listener.host=0.0.0.0 -Dpravegaservice.service.listener.port=12345 -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  K8_EXTERNAL_ACCESS: "true"
  NFS_MOUNT: /mnt/tier2
  TIER2_STORAGE: FILESYSTEM
  WAIT_FOR: bk.elsewhere:3181
  ZK_URL: zk.elsewhere:2181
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
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.metrics.prometheus.enable=true -Dcontroller.metrics.statistics.enable=true -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=pv -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk.elsewhere:2181
  ZK_URL: zk.elsewhere:2181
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
    argocd.argoproj.io/sync-wave: "4"
    client.lifecycle.config.k8s.io/deletion: detach
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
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
      storage: 1Ti
  storageClassName: shared
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "0"
    external-dns.alpha.kubernetes.io/hostname: pv-pravega-segment-store-0.example.com.
    external-dns.kubernetes.io/hostname: pv-pravega-segment-store-0.example.com.
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: segment-store
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-segmentstore
    pravega_cluster: pv
  name: pv-pravega-segment-store-0
  namespace: streams
spec:
  externalTrafficPolicy: Local
  ports:
  - name: server
    port: 12345
    protocol: TCP
    targetPort: 12345
  selector:
    statefulset.kubernetes.io/pod-name: pv-pravega-segment-store-0
  type: LoadBalancer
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
  - name: rest
    port: 6061
    protocol: TCP
    targetPort: rest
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
apiVersion: v1
kind: Service
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "0"
    external-dns.alpha.kubernetes.io/hostname: pv-pravega-controller-external.example.com.
    external-dns.kubernetes.io/hostname: pv-pravega-controller-external.example.com.
    link.argocd.argoproj.io/rest: http://pv-pravega-controller-external.example.com:10080/v1/scopes
  labels:
    app: pravega-cluster
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: pv
    app.kubernetes.io/managed-by: pravegagen
    app.kubernetes.io/name: pravega
    app.kubernetes.io/part-of: pravega
    component: pravega-controller
    pravega_cluster: pv
  name: pv-pravega-controller-external
  namespace: streams
spec:
  externalTrafficPolicy: Local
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
  type: LoadBalancer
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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "4"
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
  minReadySeconds: 20
  podManagementPolicy: Parallel
  replicas: 1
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
        pravegagen.io/checksum: 0cc8ef9fd36ec297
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
      automountServiceAccountToken: true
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
      - emptyDir: {}
        name: heap-dumps
      - name: tier2
        persistentVolumeClaim:
          claimName: pv-tier2
  updateStrategy:
    type: RollingUpdate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "5"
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
        pravegagen.io/checksum: 5f762560ce57f099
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
      serviceAccountName: pv-pravega-controller
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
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
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  annotations:
    argocd.argoproj.io/sync-wave: "6"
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
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 1
      stabilizationWindowSeconds: 300
  maxReplicas: 3
  metrics:
  - containerResource:
      container: pravega-controller
      name: cpu
      target:
        averageUtilization: 70
        type: Utilization
    type: ContainerResource
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: pv-pravega-controller
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  annotations:
    argocd.argoproj.io/sync-options: SkipDryRunOnMissingResource=true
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
  annotations:
    argocd.argoproj.io/sync-options: SkipDryRunOnMissingResource=true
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
  podMetricsEndpoints:
  - path: /prometheus
    port: rest
  selector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: pv
