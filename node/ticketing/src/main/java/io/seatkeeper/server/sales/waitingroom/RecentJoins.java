package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.replication.time.TimeSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers who tried to join through this node shortly before a draw closes. In the final seconds
 * only their retries are accepted, and get the response that they missed, so nobody can choose a
 * draw's last entry.
 */
public final class RecentJoins {

  /** Entries are remembered from this long before the close. A page retries well within it. */
  public static final long BEFORE_MILLIS = 60_000;

  /** About 60 MB. The oldest entries are evicted. */
  private static final int MAX_ENTRIES = 250_000;

  private final TimeSource time;
  private final SequencedMap<JoinKey, JoinResult> results = new LinkedHashMap<>();

  public RecentJoins(TimeSource time) {
    this.time = time;
  }

  private record JoinKey(int event, Bytes slip) {}

  /**
   * The result of an attempt to join.
   *
   * @param place null if the entry is not known to be committed
   */
  public record JoinResult(@Nullable Supplier<PlaceInLine> place, long nanos) {}

  public synchronized void remember(
      int event, byte[] entry, @Nullable Supplier<PlaceInLine> place) {
    results.putLast(new JoinKey(event, Bytes.copyOf(entry)), new JoinResult(place, time.nanos()));
    if (results.size() > MAX_ENTRIES) {
      results.pollFirstEntry();
    }
  }

  /** Returns null if the entry made no recent attempt. */
  public synchronized @Nullable JoinResult find(int event, byte[] entry) {
    return results.get(new JoinKey(event, Bytes.copyOf(entry)));
  }

  /** Evicts the entries whose draw has closed. */
  public synchronized void evictExpired() {
    long since = time.nanos() - TimeUnit.MILLISECONDS.toNanos(BEFORE_MILLIS);
    while (!results.isEmpty() && results.firstEntry().getValue().nanos() - since < 0) {
      results.pollFirstEntry();
    }
  }
}
