package io.seatkeeper.replication.tls;

import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs rejected peers and the reasons: a few lines a minute, then only a count of the rest. Safe
 * for concurrent use.
 */
final class RejectionLog {
  static final int MAX_LINES = 10;
  static final long WINDOW_NANOS = 60_000_000_000L;

  private static final int MAX_CHARACTERS = 300;

  private final LongSupplier nanoTime;
  private final Logger logger;
  private long windowNanos;
  private int lines;
  private long suppressed;

  RejectionLog(LongSupplier nanoTime, Logger logger) {
    this.nanoTime = nanoTime;
    this.logger = logger;
    this.windowNanos = nanoTime.getAsLong();
  }

  /** Logs a rejection, after truncating and sanitising the peer's text. */
  synchronized void logRejection(String peer, String reason) {
    long now = nanoTime.getAsLong();
    if (now - windowNanos >= WINDOW_NANOS) {
      if (suppressed > 0) {
        logger.warn("Rejected the certificates of {} more peer connections", suppressed);
      }
      windowNanos = now;
      lines = 0;
      suppressed = 0;
    }
    if (lines < MAX_LINES) {
      lines++;
      logger.warn("Rejected the certificate of {}: {}", sanitise(peer), sanitise(reason));
    } else {
      suppressed++;
    }
  }

  private static String sanitise(String text) {
    String excerpt = text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) : text;
    return excerpt.replaceAll("\\p{Cntrl}", "?");
  }
}
