<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d %-5level [%thread] %logger{35} - %msg%n</pattern></encoder>
  </appender>
  <appender name="metrics" class="io.pravega.shared.metrics.MetricsLogAppender"/>
  <root level="${log.level:-INFO}"><appender-ref ref="out"/><appender-ref ref="metrics"/></root>
</configuration>
