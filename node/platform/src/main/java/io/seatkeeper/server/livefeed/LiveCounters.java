package io.seatkeeper.server.livefeed;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The live feed's counters since start-up, for metrics. */
public final class LiveCounters {
  final AtomicInteger watching = new AtomicInteger();
  final LongAdder sent = new LongAdder();
  final LongAdder encoded = new LongAdder();
  final LongAdder resynchronised = new LongAdder();
  final LongAdder resumed = new LongAdder();
  final LongAdder overflowed = new LongAdder();
  final LongAdder rejected = new LongAdder();
  final LongAdder laggedOut = new LongAdder();

  LiveCounters() {}

  public int watchers() {
    return watching.get();
  }

  /** Messages written to watchers, heartbeats left out. */
  public long messages() {
    return sent.sum();
  }

  /** Groups of changes encoded, each for all watchers of its event. */
  public long batches() {
    return encoded.sum();
  }

  /** Full maps resent to watchers. */
  public long resyncs() {
    return resynchronised.sum();
  }

  /** Reconnections that received only the missed changes. */
  public long resumptions() {
    return resumed.sum();
  }

  /** Times that changes were dropped from a full buffer, or missed. */
  public long overflows() {
    return overflowed.sum();
  }

  /** Connections rejected at the limit of watchers. */
  public long rejections() {
    return rejected.sum();
  }

  /** Connections closed because nobody read from them. */
  public long laggards() {
    return laggedOut.sum();
  }
}
