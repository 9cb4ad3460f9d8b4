package io.seatkeeper.replication.entry;

import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two timestamps that a leader puts on a log entry.
 *
 * <p>Log time advances from the last applied entry with the monotonic clock: time without a leader
 * does not count, and no wall clock can move it. Wall time follows the median of the voters' wall
 * clocks but never decreases; a jump of this machine's wall clock against the monotonic clock is
 * logged.
 */
public final class LogClock {
  /** A wall clock that differs by more than this from what the monotonic clock says has jumped. */
  static final long JUMP_MILLIS = 2_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(LogClock.class);
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final LongSupplier nanoTime;
  private final LongSupplier wallTime;
  private long baseLogMillis;
  private long baseNanos;
  private long lastWallMillis;
  private long wallAnchorMillis;
  private long wallAnchorNanos;
  private long wallClockJumps;
  private VoterClocks voters = VoterClocks.NONE;

  /**
   * @param nanoTime the monotonic clock, nanoseconds
   * @param wallTime the wall clock, milliseconds since the epoch
   */
  public LogClock(LongSupplier nanoTime, LongSupplier wallTime) {
    this.nanoTime = nanoTime;
    this.wallTime = wallTime;
  }

  /** Sets the other voters' clocks, for the median. */
  public synchronized void setVoterClocks(VoterClocks others) {
    voters = others;
  }

  /** Continues from the times of the entry applied last. */
  synchronized void continueFrom(long logMillis, long wallMillis) {
    baseLogMillis = logMillis;
    baseNanos = nanoTime.getAsLong();
    lastWallMillis = wallMillis;
    wallAnchorNanos = baseNanos;
    wallAnchorMillis = wallTime.getAsLong();
    if (wallAnchorMillis < wallMillis) {
      recordJump(wallAnchorMillis - wallMillis);
    }
  }

  /** The shard's elapsed time now, milliseconds. */
  public synchronized long logMillis() {
    return baseLogMillis + (nanoTime.getAsLong() - baseNanos) / NANOS_PER_MILLI;
  }

  /** The wall time for an entry stamped now: never less than the last one. */
  synchronized long wallMillis() {
    long now = wallTime.getAsLong();
    long nanos = nanoTime.getAsLong();
    long expected = wallAnchorMillis + (nanos - wallAnchorNanos) / NANOS_PER_MILLI;
    if (Math.abs(now - expected) > JUMP_MILLIS) {
      recordJump(now - expected);
    }
    wallAnchorMillis = now;
    wallAnchorNanos = nanos;
    lastWallMillis = Math.max(lastWallMillis, voters.median(now, nanos));
    return lastWallMillis;
  }

  /** The wall time that an entry would be stamped with now; nothing is stamped, nor noted. */
  public synchronized long peekWallMillis() {
    return Math.max(lastWallMillis, voters.median(wallTime.getAsLong(), nanoTime.getAsLong()));
  }

  public synchronized long wallClockJumps() {
    return wallClockJumps;
  }

  private void recordJump(long millis) {
    wallClockJumps++;
    LOGGER.warn(
        "The machine's wall clock jumped by {} ms. Deadlines are not affected; check the clock's"
            + " synchronisation.",
        millis);
  }
}
