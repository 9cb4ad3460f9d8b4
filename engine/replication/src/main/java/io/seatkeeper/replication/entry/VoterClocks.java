package io.seatkeeper.replication.entry;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The last reported wall clocks of a log's other voters.
 *
 * <p>Each is extrapolated with this node's monotonic clock, so an unreachable voter still counts,
 * and a jump of this node's own wall clock does not affect it.
 *
 * @param others the clocks that were heard
 * @param unheard how many voters were not heard since this node started
 */
public record VoterClocks(List<Heard> others, int unheard) {
  /** Of a log without other voters: the node goes by its own clock. */
  static final VoterClocks NONE = new VoterClocks(List.of(), 0);

  public VoterClocks {
    others = List.copyOf(others);
  }

  /**
   * A clock that was read.
   *
   * @param wallMillis what it showed
   * @param atNanos when, by this process' monotonic clock
   * @param errorMillis how wrong that may be, either way
   */
  public record Heard(long wallMillis, long atNanos, long errorMillis) {
    /** What it shows now; as this node's own clock where the two may well agree. */
    private long wallMillisNow(long ownMillis, long nowNanos) {
      long ahead = wallMillis + TimeUnit.NANOSECONDS.toMillis(nowNanos - atNanos) - ownMillis;
      long sure = Math.max(0, Math.abs(ahead) - errorMillis);
      return ahead < 0 ? ownMillis - sure : ownMillis + sure;
    }
  }

  /**
   * The median of all voters' clocks. Of two in the middle it is the earlier one: a sale that opens
   * late can still be opened, one that opened early is sold. For the same reason a clock that was
   * not heard counts as early: until a majority's are known, time stands still.
   */
  long median(long ownMillis, long nowNanos) {
    long[] all = new long[others.size() + unheard + 1];
    Arrays.fill(all, Long.MIN_VALUE);
    all[0] = ownMillis;
    for (int at = 0; at < others.size(); at++) {
      all[at + 1] = others.get(at).wallMillisNow(ownMillis, nowNanos);
    }
    Arrays.sort(all);
    return all[(all.length - 1) / 2];
  }
}
