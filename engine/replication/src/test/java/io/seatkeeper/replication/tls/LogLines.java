package io.seatkeeper.replication.tls;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;

/** A log of its own: what other tests have logged meanwhile is not in it. */
final class LogLines extends AppenderBase<ILoggingEvent> {
  private final List<String> texts = new CopyOnWriteArrayList<>();
  private final LoggerContext loggers = new LoggerContext();

  LogLines() {
    setContext(loggers);
    start();
    loggers.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(this);
  }

  Logger logger(Class<?> logging) {
    return loggers.getLogger(logging);
  }

  List<String> texts() {
    return texts;
  }

  @Override
  protected void append(ILoggingEvent event) {
    texts.add(event.getFormattedMessage());
  }
}
