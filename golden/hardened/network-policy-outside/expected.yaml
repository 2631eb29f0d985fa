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
automountServiceAccountToken: true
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
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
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
rules:
- apiGroups:
  - ""
  resourceNames:
  - pv-pravega-segment-store-0
  - pv-pravega-segment-store-1
  - pv-pravega-segment-store-2
  resources:
  - services
  verbs:
  - get
- apiGroups:
  - ""
  resourceNames:
  - pv-pravega-segment-store-0
  - pv-pravega-segment-store-1
  - pv-pravega-segment-store-2
  resources:
  - pods
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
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
  BK_autoRecoveryDaemonEnabled: "off"
  BK_codahaleStatsGraphiteEndpoint: graphite.example.com:2003
  BK_compactionRateByEntries: "50000"
  BK_diskCheckInterval: "2000"
  BK_enableStatistics: "true"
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
  BK_statsProviderClass: org.apache.bookkeeper.stats.codahale.CodahaleMetricsProvider
  BK_useHostNameAsBookieID: "true"
  BOOKIE_EXTRA_OPTS: "-XX:+ExitOnOutOfMemoryError -Dvertx.cacheDirBase=/tmp/vertx -XX:ActiveProcessorCount=2"
  BOOKIE_MEM_OPTS: "-Xms1g -Xmx1g -XX:MaxDirectMemorySize=2g"
  PRAVEGA_CLUSTER_NAME: pv
  SEPARATE_AUTORECOVERY: "true"
  ZK_URL: zk.example.com:2182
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
  HANDOVER_JAR: UEsDBBQAAAAIAAAAIQCUkgObjRAAAGckAAAOAAAASGFuZG92ZXIuY2xhc3O1WQlgk/XZ/z1N2jdN/7QlbYGAk+qqpIUaRIfYgqMtBQK9IAVGmcO3zds2kCYxb1qoc5ub3zZ3uk3dBJ1TP791B27AIG2pB85NN+cOt2+HO9zp5g5375tjIHueN0nbtKGgfqJN/sfz/z/39c8TLx57CMAV9C8ncmDTYFfIRR6heJc+oHtDerjH29q5y+iKE/JWBsPB+FUEm6dyqxMO5GtwKhRAZYD7B8240UdwhPVwpD3YZ1gHNuSjEEUaihVmw8W76/VwIDJgxAi5nUaPHibQhtzTqX8CPEdhrgUZ0s14M4NqcBPOj8R6vHpU7+o1vNdFIrsNI2rEvB2RyEZr5MQCnKfhNQrnYyFhWTDijcb0AUbgNY2ePiMcN+ORmMGTGOP2Jid+ngS7jIZIuDvYwwh7jHjH7i2bmwilnsqmSZzFY8FwT62LBXaBwoV4LUGLxiJdhmkSqjxNaZZqK5uyUrlNj/NCrNaJebhI5Hwx4XLPdAS+mY9XbhXxeBQqUUXIHwcglDfNLJ1aEc8ShWqRTSGz2RDqZ2XFWvQ+wwWCV2EpLiXM7dN3izi69Pi2YLyXR2ZcZ9ERLs5CbhYRCYGXKVyO17GIupJICK7pgBqbHs6fpKWuSF9fJOxNnfGuj5hxIfpKhRohuoyJbuvvDAXNXiPga6sLBGIsfYFYqbAKbJzFkyHaIrG4ZX4+J5Zjtci8juDJKvPpfFlyblBYg0aC3TRC3SLimYllERdincJ6+AgqaWZpw/J5dmST3ku3UQvJRuGGbfQKz8u5QTy4EC0KreLttlh/WMMmQskEfe29scgevTNkOOFHu4YtCluxLdPVLRZYxQN6qN9o7Z5iH8nAUZvVhXLgFQI6FHbgjUxAKML3lGWzLib0Tdip4RoFHZ2E2RMgm/vDcSvAOFnp45OyDKdNLdfKLQEFA0ylvVcPsV3YPb7KrRp602z3x4Mhb10spg82Bc14AXZht4aQQh84OhVOgMguISfCN12UodJMhsdhGXcPoqKuawluz6TdhkgoxCeCkTDz6QA7WK5XIooD/eI4fYFQMGwUYA/2ahgUQq5jL7KOh1nn3cGQ4W3T48xAbRbJ7Tijq2YcZuqux1s0vFXhbbghLYtxkLX8wXSpmKEH6kKh+sG4TOd5st1UuaNejOUdwuqNzItnR72w9U4W1vEbZOfdCjfhPbxjRkNBluGibArPQrfo4n0K78cHOA3pASFkBkl2CPjNCh/ChzmaB9k1dfYAwhzPZM34Uut8+S24VcNtCh/Fx9LyzQBhXfTqZouxNxlMOuTEPoX9uIONKGwtZ2aKlCEIyx9XuAuf4BuC4YCxV3xEzM7nwD0sleo1AvLfCvfhf9iKOcrG4qaE3DP4QoeADyl8Cp/myG/2d5opD5zj8fmy+JmAf1bAD8iF2SEc+JzC53GQUGBy6IxFOFHEBwkrshBwTsFfw2HClS8lJtX3B0OBdJx04AjrNnX2ki5rrZ/VwKoVW3QgwTEguXxJNElt0DCFjxGFUYuPngk+nDiEMYUH8CCroDOJh9DoeWlhN4PAitSMZfcwjmt4ROGLeJRQ94pvtKyEs0mAo9g2zyvNFWci2oEvKzyGxwmzJgQVTHr1ZAeZ2LE4/aqw+QRhhyc7zP+XRJ9U+Dq+IWWhLBJWvRJdcaax4VsKT+Hb7LrMLmFhBpPd/WEranj9/VGOSRYNh/C/Ct/F99jFpEZKZe9LPTMey+r+C/ADhaclqjiDpt/o6o8ZHRtl+UcKP5Z6psiqNdtjXED4hQnZe0bhp7K3YMpem26aeyKxgIRaJ36OX2j4pcKvpGCrmF6UmIItGB/0btjoX2+ErPqwOBTRA+lr1sYifU78Gr/R8JzCb/E7zmYzXNOxsb3Jv4V5ZztZwIEizU0Dcx/OsKJF5xY4uLpy4A8Kz+OPrBojxvSVJcGYijaGYa456fSxCu1SLPwFf9XwN4W/S71QkgXQqsZ5FgrnQv4V1a+WEuMFhX+lNLCWGxgpC2X53wonpXPRjJAeNY2Ahhc55mWtn5PFc+PeLiMqOq+o1wNbjZjJw/E1jdsXVJzL6SRtqLk9NcAJJ+WRppFDUT45M+orLsE460q6DPElkjk2VG51cXKV2olmKSqkIk7NejgcYXs0xC+sjuIsJWrWNDCPZityUQknWGMvFy2syNdlUWTHGXqbgB7XGUaP1+ZTGc3RaK6iecQNW/mZWpI1RrdZ4QswnqLWtsaWnXUNTTu3tPjr1jaOG0JmQcY3L6DzNHqNovOJ/WNh1psbWGRxozkiMTS/sW19Y3Pj5jouky9oOgu4JYMLFF1I3NfldVnrhO3ZCqv6qQXeWe/OWgPnwZsyAttzGnnO1NyOi9ZJi7hFp8XpGtjCv143e5v1qBBfregS8rJJc+BYw4es3mC6Bs+mQKni6FJaptFlii4nbuGqZjYojpBxnQvVGNPBQu/mwJIqE5dKBdh07qdrBfEVilbQlezjzMb062dnhO/kmSqq5ZKTVnLx5pmyKe1DD2wuaOI082i1ojqqT9YIDb2cKWJGWMr4rJY+RcsuOGiNtMgHuZuktSKcdez158CjFLDkU7SBNnKs4wJ2Sn2Xbhw6CqiZWjRq5Vqf2jhBT1Dgl9yVyTwv1RbQZvJr1K5oC23NOGBJSzGbrTF2Nb1fOp4VWZDO3LClloT+NyjaLvQ7upIKMR20g4OEuTsYjRqBJeWdRpfebxrl8d6gWZ5K0+VWai7nhXAkXh4zeoIiEyMgfF6t6E0SmLWg2dgXjQ8KjqsdpGe7Mxwpj8R7jdiUe8V2zXJuXsOsMXYP6lIUkKgubzgN0vfJYreinvRic3IxSLs02q0oRH3p1s5it9nqpmx9+l5pXzZssN6tKKIoKk9RpfIUxeYYTnYaDb18xEi58NyoxOS4on4a4GTDrm+awZ6wwapePdUop4WPKfNpFs4371U0SNdJWZR0rZJpli5uu4iuV/QWeQeRljiVpcTu36boBno7C9ucKTbsqPedNb67kD8et1rKxf7epejddBMHzZjRFxkwzv4KkFpy0HtZKd2ppOyCk9aI/39A0QfpZu5pkjF4eghYNY31lxpiPqzoI3QLSyMeSUUqu8eSX5UE2I9OC7DsaU66DTbhdp+i/eJqtmh/XOZ3Kvq4+GrebmOQ4diycbPEh7sV3SPukmdc26+HTAHlRu8pukkj7vVKs7WugiOq0acyHjl84bjRY8TEOz4j5z87rZVL+yj71P2KPifat5vB6wxZ8HF6rWtpad3S0tC4s9nX1OTzc5RIv+htlXcbjhKbtvga2ye2m3wt6xo3j8+LG1pbWhob2hvXjC8VtdW1+xon32lvsFKuc7zQMTUanVSo+VrHdxi4j9UhXWu2NwoJY2xpXbtZW+3yAKXRQ5wbMyUSi/VH40Zg0p35fnY3Pc5F6UTWTlvIyrPF58yourJpmvhrr+L/2ESIil+du6fEgLPe+nJOVL4qlLP9hPS+zoBeETb2VCy13H+GB+xA4wAHcEvNxfWRCHdyMT3abMR7IwGzKI8ec9Lj9BWNvqroCfoa4cIJpMHwAF/lbbKQ8Qm9W+/iNDDI2bxv8uzJyeEndSiJQF7oQ4ZZ0cQ09UdrZ+xTMg62D0aNl7eZRDnz2crpuw16KOQPxo3aYnq0SKNvSAr4pqIv8iyPnnLSt+k7GnGbupS+yyXItONJdpJP+GvTcrn91ZdLlqfHLPF/Ko8O+j5HinFTpHErdNDTUlDqwZARqCmnYtzB3P+Ym2T6icID9Iy85WcL/qm4Ko17+mmhmJ5x0M/ZVHpTv9LwfQ76JeE8StUU41lCbJ/dI8qcOOhZDlPpBivAtY0eLyepPqJc/vyGozv1MjSPf8upLDn28r2/54AluVBOGONFS1cagym4n2diSG4SRNXEbuTjyiLWwEWGKSlJG38VKsnacf6VaZ+pueIUxe2VRv/g+vac9K7RPzPibDZQ5jgJjAu4ic7hGqAA8+kgXCA6xLMcuojnhyfNiedfmDS/kedHJs2v5fnRDHiX/LLFY5f8gGR9r0Gj9T0b8uNbjvwwyN/1UpVZFOTITyF8NsGzN3BfJXQ1VQ2DqkagHcWsqlKUHEVZ1RjmbV+cwPzZi4qrjqEcGEbFUSyq4rXFx3AJcBTLGGi5AK3gv1oaxuuPol4oA48BO9M5gnw6RmM8EnzrYLPwXTyGwu2Mb+0wNiTQPITipsUj2HyMCcIIto/galsCXYdADFvInLTx+Qd4rCFnk4Y2Baf8aJRi4lkusqTGGhtDj1waHEakafEY/NtdsdwH+ctWZVvm3253xf0jGBjBm4fxdtd/JfAuBh3Fe3OwbfEoPkhoXjKKjxD2oYYHtxOOw99SXbwqgTuX26tddydw7z6cV2bPvQ9zqnPL7Al8srrMbr8mgc+M4P5tQ6cfdX3BdXQEw80jOLYkgYdG8KUEvpLA147hm0AC3zmOBS3VCXx/H2bz1w/57ycj+NkInq0+KCKzOJwH+yms1rBLwy0rTyDnFFZo8GvsxRMSdcrvQCmJulmeIqVZh/F7VtOfBNGfLRXwxkmocTB7Eox1XHUEs4xS/KPv/hRYq1iBBTbAYHb+vjx/dVUC/9wH+yH+PrF6COe1pAYl1mChUUp0613IrX64lGwjlDt0+ik+mcOqcOEUU1hkfct8AU5bc/lO8liM3JPIsWvrNJxar+F0kcWb0PAgw+TIE1SSnpzVvOpk0TzPNC87RgViqUfYBvmjPkHKlqDi5iWP47KMxQcch6n0MM1PUPk2WRPDogrLsErpIqbVdmCMFm0fpsqWMaraLmcX26oTtGSEliZo+TDV1NjFlIZpVU1uepBnobCouApgxK+3bKZGc2spq2mTUdJsahxpaLfjGDUwPFnXN9bku3Pd+aO0no3OAnHnp9h4HLPceemtodMH3HaLdGoapU02HKdmxpQrS6O0LQf7UVBCHcyQ/QBjpTcSr5S580Zpp1DCe9dk7nUtSVAns2gY+SPUKwrUr3DMcYgO70CJzKuOUJh1eu2td4LlY8mkym1navMSZI7QHj785gS9dZtbs8T5DkucVXKSY4V1oCyf71qYvAtlfNeNfFdRiqj9cmuSp1F6Zw4e4wAjONz2SXeX0HssssedoQ4Fp9Aq9k+LTmMDHBoKkzPr/82Wm4inAP+Gn73lJDwaNS84ieV2OoGlFQszLUveAFMOMZ/tTCJRoWjJij30PuCg5RFO6R5THlEKshzHUTVC70/QhywIetiKvsf5jzvYJCTdzXjYQGmTGNUw3TrJiKqTtpLHwkjaymtlZNnKctar3a2N0W0M+rFRut0m6n968SjdQRiluzKO7cg4piUN/hP7UbhENG3Zhdudu1gm9+aw0dyXDG9DWJjGMWlvmD6ZRnfPJGuTFXfuVIKvT2OmoRqt2jZKn86xqHCkWMtn001C1sooRaOT0TpT+JpH6QCBFxwZC/dCcztrHEOnH5m8JVR+3nKEG9z2ieC4CupFzE8r/pYTqOQIx4OTWKJhedkJLLBsYC4vvYhKjYZ4lcdX8eoLmJPS2iPFOVIapuygLJWR8pO2TOFU7KQvSVrkouPL7LxP0tf571t85HvW5w+s1R/Sj+in1vxn1ucvrM9fWZ+/tj6fsz5/Z33+gf7IN17IQfJhHKI/cWA8hdP0Z8gT8F/ob3n59Hf6P3oB7v8AUEsBAhQDFAAAAAgAAAAhAJSSA5uNEAAAZyQAAA4AAAAAAAAAAAAAAIABAAAAAEhhbmRvdmVyLmNsYXNzUEsFBgAAAAABAAEAPAAAALkQAAAAAA==
  JAVA_OPTS: "-Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Dbookkeeper.write.timeout.milliseconds=10000 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -DensemblePlacementPolicy=org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy -Djdk.nio.maxCachedBufferSize=131072 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dmetrics.statistics.enable=true -Dmetrics.statsD.connect.host=statsd.example.com -Dmetrics.statsD.connect.port=8125 -Dmetrics.statsD.reporter.enable=true -Dorg.apache.bookkeeper.conf.readsystemproperties=true -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=pv -Dpravegaservice.container.count=4 -Dpravegaservice.container.parallelStarts=4 -Dpravegaservice.service.listener.port=12345 -Dpravegaservice.zk.connect.retries.interval.milliseconds=300 -DreorderReadSequenceEnabled=true -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  K8_EXTERNAL_ACCESS: "true"
  NFS_MOUNT: /mnt/tier2
  TIER2_STORAGE: FILESYSTEM
  WAIT_FOR: bk-bookie-headless:3181
  ZK_URL: zk.example.com:2182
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
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.health.frequency.seconds=1 -Dcontroller.metrics.statistics.enable=true -Dcontroller.metrics.statsD.connect.host=statsd.example.com -Dcontroller.metrics.statsD.connect.port=8125 -Dcontroller.metrics.statsD.reporter.enable=true -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=pv -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk.example.com:2182
  ZK_RETRY_SLEEP_MS: "300"
  ZK_URL: zk.example.com:2182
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
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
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
      storage: 50Gi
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
  name: pv-pravega-segment-store-0
  namespace: streams
spec:
  externalTrafficPolicy: Local
  loadBalancerIP: 10.0.0.9
  ports:
  - name: server
    port: 12345
    protocol: TCP
    targetPort: 12345
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: pv-pravega-segment-store-0
  type: LoadBalancer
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
  name: pv-pravega-segment-store-1
  namespace: streams
spec:
  externalTrafficPolicy: Local
  loadBalancerIP: 10.0.0.9
  ports:
  - name: server
    port: 12346
    protocol: TCP
    targetPort: 12345
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: pv-pravega-segment-store-1
  type: LoadBalancer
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
  name: pv-pravega-segment-store-2
  namespace: streams
spec:
  externalTrafficPolicy: Local
  loadBalancerIP: 10.0.0.9
  ports:
  - name: server
    port: 12347
    protocol: TCP
    targetPort: 12345
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: pv-pravega-segment-store-2
  type: LoadBalancer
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
  namespace: streams
spec:
  egress:
  - ports:
    - port: 53
      protocol: TCP
    - port: 53
      protocol: UDP
    - port: 5353
      protocol: TCP
    - port: 5353
      protocol: UDP
  - ports:
    - port: 3181
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app: bookkeeper-cluster
          bookkeeper_cluster: bk
          component: bookie
  - ports:
    - port: 2182
      protocol: TCP
  - ports:
    - port: 2003
      protocol: TCP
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
    - podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-segmentstore
          pravega_cluster: pv
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: admin
          app.kubernetes.io/instance: pv
          app.kubernetes.io/name: pravega
    ports:
    - port: 3181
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
  podSelector:
    matchLabels:
      app: bookkeeper-cluster
      bookkeeper_cluster: bk
      component: bookie
  policyTypes:
  - Ingress
  - Egress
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
  namespace: streams
spec:
  egress:
  - ports:
    - port: 53
      protocol: TCP
    - port: 53
      protocol: UDP
    - port: 5353
      protocol: TCP
    - port: 5353
      protocol: UDP
  - ports:
    - port: 3181
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app: bookkeeper-cluster
          bookkeeper_cluster: bk
          component: bookie
  - ports:
    - port: 2182
      protocol: TCP
  - ports:
    - port: 2003
      protocol: TCP
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: bookkeeper-autorecovery
          bookkeeper_cluster: bk
          component: autorecovery
    ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      app: bookkeeper-autorecovery
      bookkeeper_cluster: bk
      component: autorecovery
  policyTypes:
  - Ingress
  - Egress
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
  name: pv-segmentstore
  namespace: streams
spec:
  egress:
  - ports:
    - port: 53
      protocol: TCP
    - port: 53
      protocol: UDP
    - port: 5353
      protocol: TCP
    - port: 5353
      protocol: UDP
  - ports:
    - port: 9090
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app: pravega-cluster
          component: pravega-controller
          pravega_cluster: pv
  - ports:
    - port: 12345
      protocol: TCP
    - port: 12346
      protocol: TCP
    - port: 12347
      protocol: TCP
  - ports:
    - port: 3181
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app: bookkeeper-cluster
          bookkeeper_cluster: bk
          component: bookie
  - ports:
    - port: 2182
      protocol: TCP
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.0.0.1/32
    - ipBlock:
        cidr: fd00::1/128
  - ports:
    - port: 8125
      protocol: UDP
  ingress:
  - ports:
    - port: 12345
      protocol: TCP
  podSelector:
    matchLabels:
      app: pravega-cluster
      component: pravega-segmentstore
      pravega_cluster: pv
  policyTypes:
  - Ingress
  - Egress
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
  name: pv-pravega-controller
  namespace: streams
spec:
  egress:
  - ports:
    - port: 53
      protocol: TCP
    - port: 53
      protocol: UDP
    - port: 5353
      protocol: TCP
    - port: 5353
      protocol: UDP
  - ports:
    - port: 12345
      protocol: TCP
    - port: 12346
      protocol: TCP
    - port: 12347
      protocol: TCP
  - ports:
    - port: 2182
      protocol: TCP
  - ports:
    - port: 8125
      protocol: UDP
  ingress:
  - ports:
    - port: 10080
      protocol: TCP
    - port: 9090
      protocol: TCP
  podSelector:
    matchLabels:
      app: pravega-cluster
      component: pravega-controller
      pravega_cluster: pv
  policyTypes:
  - Ingress
  - Egress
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
        pravegagen.io/checksum: 213627579e0b3987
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
        pravegagen.io/checksum: 213627579e0b3987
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
        pravegagen.io/checksum: 009e66ea9235db50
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
      automountServiceAccountToken: true
      containers:
      - args:
        - segmentstore
        command:
        - sh
        - "-c"
        - |
          set -e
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
        pravegagen.io/checksum: ce884ab36affcec0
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
