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
  AUTHORIZATION_ENABLED: "false"
  CLUSTER_NAME: pv
  CONTROLLER_URL: tcp://pv-pravega-controller:9090
  HANDOVER_JAR: UEsDBBQAAAAIAAAAIQCUkgObjRAAAGckAAAOAAAASGFuZG92ZXIuY2xhc3O1WQlgk/XZ/z1N2jdN/7QlbYGAk+qqpIUaRIfYgqMtBQK9IAVGmcO3zds2kCYxb1qoc5ub3zZ3uk3dBJ1TP791B27AIG2pB85NN+cOt2+HO9zp5g5375tjIHueN0nbtKGgfqJN/sfz/z/39c8TLx57CMAV9C8ncmDTYFfIRR6heJc+oHtDerjH29q5y+iKE/JWBsPB+FUEm6dyqxMO5GtwKhRAZYD7B8240UdwhPVwpD3YZ1gHNuSjEEUaihVmw8W76/VwIDJgxAi5nUaPHibQhtzTqX8CPEdhrgUZ0s14M4NqcBPOj8R6vHpU7+o1vNdFIrsNI2rEvB2RyEZr5MQCnKfhNQrnYyFhWTDijcb0AUbgNY2ePiMcN+ORmMGTGOP2Jid+ngS7jIZIuDvYwwh7jHjH7i2bmwilnsqmSZzFY8FwT62LBXaBwoV4LUGLxiJdhmkSqjxNaZZqK5uyUrlNj/NCrNaJebhI5Hwx4XLPdAS+mY9XbhXxeBQqUUXIHwcglDfNLJ1aEc8ShWqRTSGz2RDqZ2XFWvQ+wwWCV2EpLiXM7dN3izi69Pi2YLyXR2ZcZ9ERLs5CbhYRCYGXKVyO17GIupJICK7pgBqbHs6fpKWuSF9fJOxNnfGuj5hxIfpKhRohuoyJbuvvDAXNXiPga6sLBGIsfYFYqbAKbJzFkyHaIrG4ZX4+J5Zjtci8juDJKvPpfFlyblBYg0aC3TRC3SLimYllERdincJ6+AgqaWZpw/J5dmST3ku3UQvJRuGGbfQKz8u5QTy4EC0KreLttlh/WMMmQskEfe29scgevTNkOOFHu4YtCluxLdPVLRZYxQN6qN9o7Z5iH8nAUZvVhXLgFQI6FHbgjUxAKML3lGWzLib0Tdip4RoFHZ2E2RMgm/vDcSvAOFnp45OyDKdNLdfKLQEFA0ylvVcPsV3YPb7KrRp602z3x4Mhb10spg82Bc14AXZht4aQQh84OhVOgMguISfCN12UodJMhsdhGXcPoqKuawluz6TdhkgoxCeCkTDz6QA7WK5XIooD/eI4fYFQMGwUYA/2ahgUQq5jL7KOh1nn3cGQ4W3T48xAbRbJ7Tijq2YcZuqux1s0vFXhbbghLYtxkLX8wXSpmKEH6kKh+sG4TOd5st1UuaNejOUdwuqNzItnR72w9U4W1vEbZOfdCjfhPbxjRkNBluGibArPQrfo4n0K78cHOA3pASFkBkl2CPjNCh/ChzmaB9k1dfYAwhzPZM34Uut8+S24VcNtCh/Fx9LyzQBhXfTqZouxNxlMOuTEPoX9uIONKGwtZ2aKlCEIyx9XuAuf4BuC4YCxV3xEzM7nwD0sleo1AvLfCvfhf9iKOcrG4qaE3DP4QoeADyl8Cp/myG/2d5opD5zj8fmy+JmAf1bAD8iF2SEc+JzC53GQUGBy6IxFOFHEBwkrshBwTsFfw2HClS8lJtX3B0OBdJx04AjrNnX2ki5rrZ/VwKoVW3QgwTEguXxJNElt0DCFjxGFUYuPngk+nDiEMYUH8CCroDOJh9DoeWlhN4PAitSMZfcwjmt4ROGLeJRQ94pvtKyEs0mAo9g2zyvNFWci2oEvKzyGxwmzJgQVTHr1ZAeZ2LE4/aqw+QRhhyc7zP+XRJ9U+Dq+IWWhLBJWvRJdcaax4VsKT+Hb7LrMLmFhBpPd/WEranj9/VGOSRYNh/C/Ct/F99jFpEZKZe9LPTMey+r+C/ADhaclqjiDpt/o6o8ZHRtl+UcKP5Z6psiqNdtjXED4hQnZe0bhp7K3YMpem26aeyKxgIRaJ36OX2j4pcKvpGCrmF6UmIItGB/0btjoX2+ErPqwOBTRA+lr1sYifU78Gr/R8JzCb/E7zmYzXNOxsb3Jv4V5ZztZwIEizU0Dcx/OsKJF5xY4uLpy4A8Kz+OPrBojxvSVJcGYijaGYa456fSxCu1SLPwFf9XwN4W/S71QkgXQqsZ5FgrnQv4V1a+WEuMFhX+lNLCWGxgpC2X53wonpXPRjJAeNY2Ahhc55mWtn5PFc+PeLiMqOq+o1wNbjZjJw/E1jdsXVJzL6SRtqLk9NcAJJ+WRppFDUT45M+orLsE460q6DPElkjk2VG51cXKV2olmKSqkIk7NejgcYXs0xC+sjuIsJWrWNDCPZityUQknWGMvFy2syNdlUWTHGXqbgB7XGUaP1+ZTGc3RaK6iecQNW/mZWpI1RrdZ4QswnqLWtsaWnXUNTTu3tPjr1jaOG0JmQcY3L6DzNHqNovOJ/WNh1psbWGRxozkiMTS/sW19Y3Pj5jouky9oOgu4JYMLFF1I3NfldVnrhO3ZCqv6qQXeWe/OWgPnwZsyAttzGnnO1NyOi9ZJi7hFp8XpGtjCv143e5v1qBBfregS8rJJc+BYw4es3mC6Bs+mQKni6FJaptFlii4nbuGqZjYojpBxnQvVGNPBQu/mwJIqE5dKBdh07qdrBfEVilbQlezjzMb062dnhO/kmSqq5ZKTVnLx5pmyKe1DD2wuaOI082i1ojqqT9YIDb2cKWJGWMr4rJY+RcsuOGiNtMgHuZuktSKcdez158CjFLDkU7SBNnKs4wJ2Sn2Xbhw6CqiZWjRq5Vqf2jhBT1Dgl9yVyTwv1RbQZvJr1K5oC23NOGBJSzGbrTF2Nb1fOp4VWZDO3LClloT+NyjaLvQ7upIKMR20g4OEuTsYjRqBJeWdRpfebxrl8d6gWZ5K0+VWai7nhXAkXh4zeoIiEyMgfF6t6E0SmLWg2dgXjQ8KjqsdpGe7Mxwpj8R7jdiUe8V2zXJuXsOsMXYP6lIUkKgubzgN0vfJYreinvRic3IxSLs02q0oRH3p1s5it9nqpmx9+l5pXzZssN6tKKIoKk9RpfIUxeYYTnYaDb18xEi58NyoxOS4on4a4GTDrm+awZ6wwapePdUop4WPKfNpFs4371U0SNdJWZR0rZJpli5uu4iuV/QWeQeRljiVpcTu36boBno7C9ucKTbsqPedNb67kD8et1rKxf7epejddBMHzZjRFxkwzv4KkFpy0HtZKd2ppOyCk9aI/39A0QfpZu5pkjF4eghYNY31lxpiPqzoI3QLSyMeSUUqu8eSX5UE2I9OC7DsaU66DTbhdp+i/eJqtmh/XOZ3Kvq4+GrebmOQ4diycbPEh7sV3SPukmdc26+HTAHlRu8pukkj7vVKs7WugiOq0acyHjl84bjRY8TEOz4j5z87rZVL+yj71P2KPifat5vB6wxZ8HF6rWtpad3S0tC4s9nX1OTzc5RIv+htlXcbjhKbtvga2ye2m3wt6xo3j8+LG1pbWhob2hvXjC8VtdW1+xon32lvsFKuc7zQMTUanVSo+VrHdxi4j9UhXWu2NwoJY2xpXbtZW+3yAKXRQ5wbMyUSi/VH40Zg0p35fnY3Pc5F6UTWTlvIyrPF58yourJpmvhrr+L/2ESIil+du6fEgLPe+nJOVL4qlLP9hPS+zoBeETb2VCy13H+GB+xA4wAHcEvNxfWRCHdyMT3abMR7IwGzKI8ec9Lj9BWNvqroCfoa4cIJpMHwAF/lbbKQ8Qm9W+/iNDDI2bxv8uzJyeEndSiJQF7oQ4ZZ0cQ09UdrZ+xTMg62D0aNl7eZRDnz2crpuw16KOQPxo3aYnq0SKNvSAr4pqIv8iyPnnLSt+k7GnGbupS+yyXItONJdpJP+GvTcrn91ZdLlqfHLPF/Ko8O+j5HinFTpHErdNDTUlDqwZARqCmnYtzB3P+Ym2T6icID9Iy85WcL/qm4Ko17+mmhmJ5x0M/ZVHpTv9LwfQ76JeE8StUU41lCbJ/dI8qcOOhZDlPpBivAtY0eLyepPqJc/vyGozv1MjSPf8upLDn28r2/54AluVBOGONFS1cagym4n2diSG4SRNXEbuTjyiLWwEWGKSlJG38VKsnacf6VaZ+pueIUxe2VRv/g+vac9K7RPzPibDZQ5jgJjAu4ic7hGqAA8+kgXCA6xLMcuojnhyfNiedfmDS/kedHJs2v5fnRDHiX/LLFY5f8gGR9r0Gj9T0b8uNbjvwwyN/1UpVZFOTITyF8NsGzN3BfJXQ1VQ2DqkagHcWsqlKUHEVZ1RjmbV+cwPzZi4qrjqEcGEbFUSyq4rXFx3AJcBTLGGi5AK3gv1oaxuuPol4oA48BO9M5gnw6RmM8EnzrYLPwXTyGwu2Mb+0wNiTQPITipsUj2HyMCcIIto/galsCXYdADFvInLTx+Qd4rCFnk4Y2Baf8aJRi4lkusqTGGhtDj1waHEakafEY/NtdsdwH+ctWZVvm3253xf0jGBjBm4fxdtd/JfAuBh3Fe3OwbfEoPkhoXjKKjxD2oYYHtxOOw99SXbwqgTuX26tddydw7z6cV2bPvQ9zqnPL7Al8srrMbr8mgc+M4P5tQ6cfdX3BdXQEw80jOLYkgYdG8KUEvpLA147hm0AC3zmOBS3VCXx/H2bz1w/57ycj+NkInq0+KCKzOJwH+yms1rBLwy0rTyDnFFZo8GvsxRMSdcrvQCmJulmeIqVZh/F7VtOfBNGfLRXwxkmocTB7Eox1XHUEs4xS/KPv/hRYq1iBBTbAYHb+vjx/dVUC/9wH+yH+PrF6COe1pAYl1mChUUp0613IrX64lGwjlDt0+ik+mcOqcOEUU1hkfct8AU5bc/lO8liM3JPIsWvrNJxar+F0kcWb0PAgw+TIE1SSnpzVvOpk0TzPNC87RgViqUfYBvmjPkHKlqDi5iWP47KMxQcch6n0MM1PUPk2WRPDogrLsErpIqbVdmCMFm0fpsqWMaraLmcX26oTtGSEliZo+TDV1NjFlIZpVU1uepBnobCouApgxK+3bKZGc2spq2mTUdJsahxpaLfjGDUwPFnXN9bku3Pd+aO0no3OAnHnp9h4HLPceemtodMH3HaLdGoapU02HKdmxpQrS6O0LQf7UVBCHcyQ/QBjpTcSr5S580Zpp1DCe9dk7nUtSVAns2gY+SPUKwrUr3DMcYgO70CJzKuOUJh1eu2td4LlY8mkym1navMSZI7QHj785gS9dZtbs8T5DkucVXKSY4V1oCyf71qYvAtlfNeNfFdRiqj9cmuSp1F6Zw4e4wAjONz2SXeX0HssssedoQ4Fp9Aq9k+LTmMDHBoKkzPr/82Wm4inAP+Gn73lJDwaNS84ieV2OoGlFQszLUveAFMOMZ/tTCJRoWjJij30PuCg5RFO6R5THlEKshzHUTVC70/QhywIetiKvsf5jzvYJCTdzXjYQGmTGNUw3TrJiKqTtpLHwkjaymtlZNnKctar3a2N0W0M+rFRut0m6n968SjdQRiluzKO7cg4piUN/hP7UbhENG3Zhdudu1gm9+aw0dyXDG9DWJjGMWlvmD6ZRnfPJGuTFXfuVIKvT2OmoRqt2jZKn86xqHCkWMtn001C1sooRaOT0TpT+JpH6QCBFxwZC/dCcztrHEOnH5m8JVR+3nKEG9z2ieC4CupFzE8r/pYTqOQIx4OTWKJhedkJLLBsYC4vvYhKjYZ4lcdX8eoLmJPS2iPFOVIapuygLJWR8pO2TOFU7KQvSVrkouPL7LxP0tf571t85HvW5w+s1R/Sj+in1vxn1ucvrM9fWZ+/tj6fsz5/Z33+gf7IN17IQfJhHKI/cWA8hdP0Z8gT8F/ob3n59Hf6P3oB7v8AUEsBAhQDFAAAAAgAAAAhAJSSA5uNEAAAZyQAAA4AAAAAAAAAAAAAAIABAAAAAEhhbmRvdmVyLmNsYXNzUEsFBgAAAAABAAEAPAAAALkQAAAAAA==
  JAVA_OPTS: "-Dattributeindex.attributeSegment.rolling.size.bytes=2097152 -Dazure.container.create=false -Dazure.container=streams -Dazure.endpoint=https://acme.blob.core.windows.net -Dazure.prefix=pv/ -Dbookkeeper.ack.quorum.size=3 -Dbookkeeper.ensemble.size=3 -Dbookkeeper.ledger.size.max=536870912 -Dbookkeeper.write.outstanding.bytes.max=33554432 -Dbookkeeper.write.quorum.size=3 -Dbookkeeper.write.timeout.milliseconds=10000 -Ddurablelog.checkpoint.commit.count.min=128 -Ddurablelog.checkpoint.commit.length.total=134217728 -DensemblePlacementPolicy=org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy -Djdk.nio.maxCachedBufferSize=131072 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dorg.apache.bookkeeper.conf.readsystemproperties=true -Dpravegaservice.cache.size.max=1073741824 -Dpravegaservice.cache.utilization.percent.max=85 -Dpravegaservice.cache.utilization.percent.target=70 -Dpravegaservice.clusterName=pv -Dpravegaservice.container.count=4 -Dpravegaservice.container.parallelStarts=4 -Dpravegaservice.service.listener.port=12345 -Dpravegaservice.zk.connect.retries.interval.milliseconds=300 -DreorderReadSequenceEnabled=true -Dstorage.metadata.rollover.size.bytes.max=4194304 -Dwriter.flush.size.bytes.max=67108864 -Dwriter.rollover.size.bytes.max=134217728 -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=2g -Xmx1g"
  TIER2_STORAGE: AZURE
  WAIT_FOR: bookies:3181
  ZK_URL: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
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
  JAVA_OPTS: "-Dcontroller.container.count=4 -Dcontroller.health.frequency.seconds=1 -Dlogback.configurationFile=/etc/pravega-logging/logback.xml -Dpravegaservice.clusterName=pv -XX:+ExitOnOutOfMemoryError -XX:ActiveProcessorCount=2 -XX:HeapDumpPath=/heap-dumps/java.hprof -XX:MaxDirectMemorySize=256m -Xmx512m"
  REST_SERVER_PORT: "10080"
  TLS_ENABLED: "false"
  WAIT_FOR: zk:2181
  ZK_RETRY_SLEEP_MS: "300"
  ZK_URL: zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181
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
        pravegagen.io/checksum: e505c05fbbabf580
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
        - name: JDK_JAVA_OPTIONS
          value: "@/etc/pravega-secrets/jvm.args"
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
        - mountPath: /etc/pravega-secrets
          name: secrets
          readOnly: true
        - mountPath: /heap-dumps
          name: heap-dumps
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
              printf '"-D%s=%s"\n' azure.connection.string "$(escaped "$SECRET_0")"
          } >/etc/pravega-secrets/jvm.args
        env:
        - name: SECRET_0
          valueFrom:
            secretKeyRef:
              key: CONNECTION_STRING
              name: storage
        image: pravega/pravega:0.13.0
        imagePullPolicy: IfNotPresent
        name: secrets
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
      - emptyDir:
          medium: Memory
          sizeLimit: 1Mi
        name: secrets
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
        pravegagen.io/checksum: b78cb8a455eafdfe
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
