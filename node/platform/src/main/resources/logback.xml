<configuration>
  <!-- Logs go to standard error: standard output belongs to the commands' own answers. -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.seatkeeper.server.telemetry.LogEncoder">
      <format>${SEATKEEPER_LOG_FORMAT:-text}</format>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0} - %msg%replace( \(request %X{requestId}\)){' \(request \)', ''}%n</pattern>
    </encoder>
  </appender>
  <logger name="io.seatkeeper" level="${SEATKEEPER_LOG_LEVEL:-INFO}" />
  <root level="WARN">
    <appender-ref ref="stderr" />
  </root>
</configuration>
