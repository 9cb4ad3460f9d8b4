package io.seatkeeper.server.telemetry;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.OutputStreamAppender;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The output format of log lines. */
public enum LogFormat {
  /** For people. */
  TEXT,
  /** One JSON object a line. */
  JSON;

  /** The environment variable that sets the format for every command. */
  public static final String VARIABLE = "SEATKEEPER_LOG_FORMAT";

  /** The property of the log's context with the node's name. */
  static final String NODE = "node";

  /** The format of that name; null for none. */
  public static @Nullable LogFormat fromName(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "text" -> TEXT;
      case "json" -> JSON;
      default -> null;
    };
  }

  /** Switches this process's log to this format, with the given node name. */
  public void activate(String node) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.putProperty(NODE, node);
      context
          .getLogger(Logger.ROOT_LOGGER_NAME)
          .iteratorForAppenders()
          .forEachRemaining(appender -> {
            if (appender instanceof OutputStreamAppender<?> stream
                && stream.getEncoder() instanceof LogEncoder encoder) {
              encoder.switchFormat(this);
            }
          });
    }
  }
}
