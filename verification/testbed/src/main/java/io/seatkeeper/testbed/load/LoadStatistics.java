package io.seatkeeper.testbed.load;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** The counters and latencies of one run, updated by all buyers. */
final class LoadStatistics {
  private static final long MAX_MICROS = TimeUnit.HOURS.toMicros(1);

  private final LongAdder attempts = new LongAdder();
  private final LongAdder holds = new LongAdder();
  private final LongAdder bookings = new LongAdder();
  private final LongAdder unknown = new LongAdder();
  private final LongAdder retries = new LongAdder();
  private final LongAdder lostConnections = new LongAdder();
  private final LongAdder askedToWait = new LongAdder();
  private final Map<String, LongAdder> rejections = new ConcurrentHashMap<>();
  private final Histogram holdMicros = new ConcurrentHistogram(MAX_MICROS, 3);
  private final Histogram holdWireMicros = new ConcurrentHistogram(MAX_MICROS, 3);
  private final AtomicLong lastSaleNanos = new AtomicLong(Long.MIN_VALUE);

  void add(LoadStatistics other) {
    attempts.add(other.attempts.sum());
    holds.add(other.holds.sum());
    bookings.add(other.bookings.sum());
    unknown.add(other.unknown.sum());
    retries.add(other.retries.sum());
    lostConnections.add(other.lostConnections.sum());
    askedToWait.add(other.askedToWait.sum());
    other.rejections.forEach(
        (code, count) -> rejections.computeIfAbsent(code, _ -> new LongAdder()).add(count.sum()));
    holdMicros.add(other.holdMicros);
    holdWireMicros.add(other.holdWireMicros);
    lastSaleNanos.accumulateAndGet(other.lastSaleNanos.get(), Math::max);
  }

  /** A hold request has ended, retries included. */
  void recordHold(FinalReply reply) {
    attempts.increment();
    if (reply.ok()) {
      holds.increment();
      holdMicros.recordValue(micros(reply.latencyNanos()));
      holdWireMicros.recordValue(micros(reply.wireNanos()));
    }
    recordOutcome(reply);
  }

  /** A booking request has ended, retries included. */
  void recordBooking(FinalReply reply) {
    if (reply.ok()) {
      bookings.increment();
      lastSaleNanos.accumulateAndGet(reply.endNanos(), Math::max);
    }
    recordOutcome(reply);
  }

  /** Any other request has ended, retries included. */
  void recordOutcome(FinalReply reply) {
    switch (reply.verdict()) {
      case OK -> {
        // Counted by kind.
      }
      case FAILED -> rejections.computeIfAbsent(reply.code(), _ -> new LongAdder()).increment();
      case UNKNOWN -> unknown.increment();
    }
  }

  void recordRetry() {
    retries.increment();
  }

  void recordLostConnection() {
    lostConnections.increment();
  }

  void recordRetryAfter() {
    askedToWait.increment();
  }

  private static long micros(long nanos) {
    return Math.clamp(TimeUnit.NANOSECONDS.toMicros(nanos), 0, MAX_MICROS);
  }

  long attempts() {
    return attempts.sum();
  }

  /** Acknowledged holds. */
  long holds() {
    return holds.sum();
  }

  /** Acknowledged bookings. */
  long bookings() {
    return bookings.sum();
  }

  /** Requests with an unknown outcome. */
  long unknownOutcomes() {
    return unknown.sum();
  }

  long retries() {
    return retries.sum();
  }

  long lostConnections() {
    return lostConnections.sum();
  }

  long retryAfterCount() {
    return askedToWait.sum();
  }

  /** Rejected requests by code, in the order of the codes. */
  Map<String, Long> rejectionsByCode() {
    Map<String, Long> counts = new TreeMap<>();
    rejections.forEach((code, count) -> counts.put(code, count.sum()));
    return counts;
  }

  long rejectionCount() {
    return rejections.values().stream().mapToLong(LongAdder::sum).sum();
  }

  /** Returns the time of the last acknowledged booking, or the default if there was none. */
  long lastSaleNanos(long fallback) {
    long last = lastSaleNanos.get();
    return last == Long.MIN_VALUE ? fallback : last;
  }

  /** A percentile of acknowledged holds as the buyers felt them, in milliseconds; 0 without any. */
  double holdMillis(double percentile) {
    return holdMicros.getValueAtPercentile(percentile) / 1_000.0;
  }

  /** The same without the wait for one of the driver's connections. */
  double holdWireMillis(double percentile) {
    return holdWireMicros.getValueAtPercentile(percentile) / 1_000.0;
  }
}
