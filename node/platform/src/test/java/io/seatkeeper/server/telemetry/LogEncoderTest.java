package io.seatkeeper.server.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import io.seatkeeper.server.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class LogEncoderTest {
  private final LoggerContext context = new LoggerContext();

  @Test
  void shouldWriteALineAsOneFlatJsonObject() {
    context.putProperty(LogFormat.NODE, "n2");
    LoggingEvent event = event("two\nlines \"quoted\"", null, Map.of("requestId", "r-1"));
    event.setKeyValuePairs(
        List.of(new KeyValuePair("shard", "s1"), new KeyValuePair("index", 42L)));

    String line = encoded("json", event);

    assertThat(line).endsWith("}\n").containsOnlyOnce("\n");
    assertThat(parsed(line))
        .containsEntry("time", "2026-03-01T19:59:59.123Z")
        .containsEntry("level", "WARN")
        .containsEntry("logger", "io.seatkeeper.Thing")
        .containsEntry("thread", "s1-batcher")
        .containsEntry("node", "n2")
        .containsEntry("message", "two\nlines \"quoted\"")
        .containsEntry("requestId", "r-1")
        .containsEntry("shard", "s1")
        .hasEntrySatisfying("index", index -> assertThat(index.toString()).startsWith("42"));
  }

  @Test
  void shouldWriteAnExceptionIntoItsLine() {
    LoggingEvent event =
        event("broke", new IllegalStateException("the disk", new Error("full")), Map.of());

    String line = encoded("json", event);

    assertThat(line).containsOnlyOnce("\n");
    assertThat(String.valueOf(parsed(line).get("exception")))
        .startsWith("java.lang.IllegalStateException: the disk")
        .contains("shouldWriteAnExceptionIntoItsLine")
        .contains("Caused by: java.lang.Error: full");
  }

  @Test
  void shouldWriteTextByDefault() {
    assertThat(encoded("text", event("hello", null, Map.of()))).isEqualTo("WARN hello\n");
  }

  private String encoded(String format, LoggingEvent event) {
    LogEncoder encoder = new LogEncoder();
    encoder.setContext(context);
    encoder.setFormat(format);
    encoder.setPattern("%level %msg%n");
    encoder.start();
    return new String(encoder.encode(event), UTF_8);
  }

  private LoggingEvent event(
      String message, @Nullable Throwable thrown, Map<String, String> about) {
    LoggingEvent event = new LoggingEvent();
    event.setLoggerContextRemoteView(context.getLoggerContextRemoteView());
    event.setMDCPropertyMap(about);
    event.setLoggerName("io.seatkeeper.Thing");
    event.setThreadName("s1-batcher");
    event.setLevel(Level.WARN);
    event.setMessage(message);
    event.setInstant(Instant.parse("2026-03-01T19:59:59.123Z"));
    if (thrown != null) {
      event.setThrowableProxy(new ThrowableProxy(thrown));
    }
    return event;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> parsed(String line) {
    return (Map<String, Object>) Json.type(Object.class).fromJson(line);
  }
}
