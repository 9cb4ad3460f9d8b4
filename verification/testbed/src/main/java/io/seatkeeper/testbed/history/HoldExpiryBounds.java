package io.seatkeeper.testbed.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Bounds on when a hold expires, measured by the clients' clock.
 *
 * <p>Deadlines are in the log's elapsed time, which follows the leader's monotonic clock and stalls
 * while there is no leader. Apart from clock drift, it never runs faster than the clients' clock,
 * so a hold cannot expire until its remaining time has passed since its request was sent. How much
 * slower it ran is unknown: a period in which no change was acknowledged promptly may have had no
 * leader, and is not counted.
 */
final class HoldExpiryBounds {
  /** Two clocks differ by at most one part in so many. */
  private static final long DRIFT = 1_000;

  /** The allowance for rounding to milliseconds. */
  private static final long ROUNDING_MICROS = 5_000;

  /** The allowance for unnoticed leader changes, and for the tick that expires holds. */
  private static final long SLACK_MICROS = 3_000_000;

  /** A change acknowledged as fast as this shows that there was a leader meanwhile. */
  private static final long PROMPT_MICROS = 100_000;

  /** Between prompt changes closer than this there was a leader. */
  private static final long GAP_MICROS = 250_000;

  private final List<Gap> silence = new ArrayList<>();

  /** The last prompt change so far; before the first one nobody knows either. */
  private long lastMicros;

  /** A time in which nobody knows whether there was a leader. */
  private record Gap(long fromMicros, long untilMicros) {}

  HoldExpiryBounds(List<HistoryEntry> entries) {
    List<HistoryEntry> prompt =
        entries.stream()
            .filter(HoldExpiryBounds::isPrompt)
            .sorted(Comparator.comparingLong(HistoryEntry::startMicros))
            .toList();
    for (HistoryEntry entry : prompt) {
      if (entry.endMicros() - lastMicros > GAP_MICROS) {
        silence.add(new Gap(lastMicros, entry.endMicros()));
      }
      lastMicros = Math.max(lastMicros, entry.startMicros());
    }
  }

  private static boolean isPrompt(HistoryEntry entry) {
    return entry.ok()
        && !entry.action().isRead()
        && entry.action() != HistoryEntry.Action.TOKEN
        && entry.endMicros() - entry.startMicros() <= PROMPT_MICROS;
  }

  /** Returns the earliest possible expiry of an acknowledged hold. */
  static long earliestEndMicros(HistoryEntry hold) {
    long remaining = hold.remainingMillis() * 1_000;
    return hold.startMicros() + Math.max(0, remaining - remaining / DRIFT - ROUNDING_MICROS);
  }

  /** Returns the latest possible expiry; {@link ObjectOperation#NEVER} if unknown. */
  long latestEndMicros(HistoryEntry hold) {
    long remaining = hold.remainingMillis() * 1_000;
    long latest = hold.endMicros() + remaining + remaining / DRIFT + SLACK_MICROS;
    for (Gap gap : silence) {
      if (gap.untilMicros() > hold.startMicros() && gap.fromMicros() < latest) {
        latest += gap.untilMicros() - Math.max(gap.fromMicros(), hold.startMicros());
      }
    }
    return latest <= lastMicros ? latest : ObjectOperation.NEVER;
  }
}
