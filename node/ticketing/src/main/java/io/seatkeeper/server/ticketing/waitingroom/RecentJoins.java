package io.seatkeeper.server.ticketing.waitingroom;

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

  /** From so long before the close slips are remembered; a page asks again well within it. */
  public static final long BEFORE_MILLIS = 60_000;

  /** The latest ones, in about 60 MB. */
  private static final int MOST = 250_000;

  private final TimeSource time;
  private final SequencedMap<Asked, Told> asked = new LinkedHashMap<>();

  public RecentJoins(TimeSource time) {
    this.time = time;
  }

  private record Asked(int event, Bytes slip) {}

  /**
   * What became of a slip.
   *
   * @param place null when the log has not taken it, as far as is known
   */
  public record Told(@Nullable Supplier<PlaceInLine> place, long nanos) {}

  /** Remembers what a slip was told. */
  public synchronized void remember(int event, byte[] slip, @Nullable Supplier<PlaceInLine> place) {
    asked.putLast(new Asked(event, Bytes.copyOf(slip)), new Told(place, time.nanos()));
    if (asked.size() > MOST) {
      asked.pollFirstEntry();
    }
  }

  /** What a slip was told; null when it has not asked lately. */
  public synchronized @Nullable Told of(int event, byte[] slip) {
    return asked.get(new Asked(event, Bytes.copyOf(slip)));
  }

  /** Forgets those whose draw has closed. */
  public synchronized void tidy() {
    long since = time.nanos() - TimeUnit.MILLISECONDS.toNanos(BEFORE_MILLIS);
    while (!asked.isEmpty() && asked.firstEntry().getValue().nanos() - since < 0) {
      asked.pollFirstEntry();
    }
  }
}
