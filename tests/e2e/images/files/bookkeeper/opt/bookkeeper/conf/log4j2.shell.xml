<!-- As in Apache's image, the shell logs to a file in its working directory, and only a few loggers also print to the console. -->
<Configuration status="warn">
  <Appenders>
    <Console name="CONSOLE"><PatternLayout pattern="%d{ABSOLUTE} %-5p %m%n"/></Console>
    <File name="ROLLINGFILE" fileName="${sys:bookkeeper.shell.log.dir:-.}/${sys:bookkeeper.shell.log.file:-bookkeeper-shell.log}"/>
  </Appenders>
  <Loggers>
    <Root level="${sys:bookkeeper.shell.root.level:-INFO}"><AppenderRef ref="${sys:bookkeeper.shell.root.appender:-ROLLINGFILE}"/></Root>
    <Logger name="org.apache.bookkeeper.tools.cli.commands" level="INFO"><AppenderRef ref="CONSOLE"/></Logger>
    <Logger name="org.apache.bookkeeper.client.BookKeeperAdmin" level="INFO"><AppenderRef ref="CONSOLE"/></Logger>
    <Logger name="org.apache.bookkeeper.bookie.BookieShell" level="INFO"><AppenderRef ref="CONSOLE"/></Logger>
  </Loggers>
</Configuration>
