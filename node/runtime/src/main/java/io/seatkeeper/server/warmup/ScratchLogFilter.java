package io.seatkeeper.server.warmup;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the log lines of a scratch cluster, unless the level is TRACE. Its threads are recognised
 * by their context class loader, which they inherit. An inheritable thread-local would change the
 * code path of starting a thread.
 */
final class ScratchLogFilter extends Filter<ILoggingEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(ScratchLogFilter.class);
  private static final ScratchLogFilter INSTANCE = new ScratchLogFilter();

  private ScratchLogFilter() {}

  /** Must be closed: a library's shared thread may have inherited it. */
  static final class Mark extends ClassLoader implements AutoCloseable {
    private volatile boolean closed;

    private Mark() {
      super(Thread.currentThread().getContextClassLoader());
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  /** Silences this thread, and all threads that descend from it. */
  static synchronized Mark silenceCurrentThread() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context
          .getLogger(Logger.ROOT_LOGGER_NAME)
          .iteratorForAppenders()
          .forEachRemaining(appender -> {
            if (!appender.getCopyOfAttachedFiltersList().contains(INSTANCE)) {
              appender.addFilter(INSTANCE);
            }
          });
    }
    Mark mark = new Mark();
    Thread.currentThread().setContextClassLoader(mark);
    return mark;
  }

  @Override
  public FilterReply decide(ILoggingEvent event) {
    boolean scratch =
        Thread.currentThread().getContextClassLoader() instanceof Mark mark && !mark.closed;
    return scratch && !LOG.isTraceEnabled() ? FilterReply.DENY : FilterReply.NEUTRAL;
  }
}
