<Configuration status="warn">
  <Appenders>
    <Console name="CONSOLE"><PatternLayout pattern="%d{ISO8601} - %-5p - [%t:%C{1}@%L] - %m%n"/></Console>
    <File name="ROLLINGFILE" fileName="${sys:bookkeeper.log.dir}/bookkeeper-server.log"/>
  </Appenders>
  <Loggers>
    <Root level="${sys:bookkeeper.log.root.level}"><AppenderRef ref="CONSOLE"/></Root>
  </Loggers>
</Configuration>
