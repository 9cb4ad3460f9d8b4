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
 * @param unknownCount how many voters were not heard since this node started
 */
public record VoterClocks(List<Reading> others, int unknownCount) {
  /** For a log without other voters, which uses this node's clock. */
  static final VoterClocks NONE = new VoterClocks(List.of(), 0);

  public VoterClocks {
    others = List.copyOf(others);
  }

  /**
   * One reading of a voter's clock.
   *
   * @param atNanos the time of the reading, on this process's monotonic clock
   * @param errorMillis the maximum error, in either direction
   */
  public record Reading(long wallMillis, long atNanos, long errorMillis) {
    /** The extrapolated time; this node's own if the difference is within the error. */
    private long wallMillisNow(long ownMillis, long nowNanos) {
      long offset = wallMillis + TimeUnit.NANOSECONDS.toMillis(nowNanos - atNanos) - ownMillis;
      long minOffset = Math.max(0, Math.abs(offset) - errorMillis);
      return offset < 0 ? ownMillis - minOffset : ownMillis + minOffset;
    }
  }

  /**
   * The lower median of all voters' clocks: a sale that opens late can be corrected, one that opens
   * early cannot. For the same reason an unknown clock counts as early, so time does not advance
   * until a majority's clocks are known.
   */
  long median(long ownMillis, long nowNanos) {
    long[] offsets = new long[others.size() + unknownCount + 1];
    Arrays.fill(offsets, Long.MIN_VALUE);
    offsets[0] = ownMillis;
    for (int i = 0; i < others.size(); i++) {
      offsets[i + 1] = others.get(i).wallMillisNow(ownMillis, nowNanos);
    }
    Arrays.sort(offsets);
    return offsets[(offsets.length - 1) / 2];
  }
}
