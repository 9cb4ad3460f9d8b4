package io.seatkeeper.server.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.testsupport.Until;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * All that this process logs meanwhile, down to DEBUG and in both formats, instead of showing it.
 * Whoever uses it locks {@link #LOCK}: there is one log.
 */
public final class CapturedLog implements AutoCloseable {
  /** What JUnit's {@code ResourceLock} is to name. */
  public static final String LOCK = "log";

  private final LoggerContext context = context();
  private final Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
  private final Logger own = context.getLogger("io.seatkeeper");
  private final Level rootLevel = root.getLevel();
  private final Level ownLevel = own.getLevel();
  private final List<Appender<ILoggingEvent>> usual = new ArrayList<>();
  private final LogEncoder text = encoder(LogFormat.TEXT);
  private final LogEncoder json = encoder(LogFormat.JSON);
  private final StringBuilder textLines = new StringBuilder();
  private final List<String> jsonLines = new ArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          textLines.append(new String(text.encode(event), UTF_8));
          jsonLines.add(new String(json.encode(event), UTF_8));
        }
      };

  /** Begins. */
  public CapturedLog() {
    root.iteratorForAppenders().forEachRemaining(usual::add);
    usual.forEach(root::detachAppender);
    appender.setContext(context);
    appender.start();
    root.addAppender(appender);
    root.setLevel(Level.DEBUG);
    own.setLevel(Level.DEBUG);
  }

  /** The log's own: while another thread's first line begins it, there is only a substitute. */
  private static LoggerContext context() {
    Until.holds("the log", () -> LoggerFactory.getILoggerFactory() instanceof LoggerContext);
    return (LoggerContext) LoggerFactory.getILoggerFactory();
  }

  private LogEncoder encoder(LogFormat format) {
    LogEncoder encoder = new LogEncoder();
    encoder.setContext(context);
    encoder.setFormat(format.name());
    encoder.setPattern("%d %-5level [%thread] %logger{0} - %msg %mdc %kvp%n");
    encoder.start();
    return encoder;
  }

  /** As lines of text. */
  public String text() {
    synchronized (appender) {
      return textLines.toString();
    }
  }

  /** As lines of JSON. */
  public String json() {
    synchronized (appender) {
      return String.join("", jsonLines);
    }
  }

  /** The JSON of the lines whose message has a text in it. */
  @SuppressWarnings("unchecked")
  public List<Map<String, Object>> lines(String message) {
    List<String> all;
    synchronized (appender) {
      all = List.copyOf(jsonLines);
    }
    return all.stream()
        .map(line -> (Map<String, Object>) Json.type(Object.class).fromJson(line))
        .filter(line -> String.valueOf(line.get("message")).contains(message))
        .toList();
  }

  @Override
  public void close() {
    root.detachAppender(appender);
    appender.stop();
    root.setLevel(rootLevel);
    own.setLevel(ownLevel);
    usual.forEach(root::addAppender);
  }
}
