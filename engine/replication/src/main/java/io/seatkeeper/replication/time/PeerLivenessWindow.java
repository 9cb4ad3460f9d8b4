package io.seatkeeper.replication.time;

import java.time.Duration;

/**
 * The period in which a peer's response counts as recent. It runs in real time, like the network,
 * so advancing a node's clock does not make its healthy peers look silent.
 */
public final class PeerLivenessWindow {
  /** A lease that has run out. */
  public static final PeerLivenessWindow EXPIRED = startingNow(Duration.ZERO);

  private final long startNanos;
  private final long durationNanos;

  private PeerLivenessWindow(long startNanos, long durationNanos) {
    this.startNanos = startNanos;
    this.durationNanos = durationNanos;
  }

  public static PeerLivenessWindow startingNow(Duration duration) {
    return new PeerLivenessWindow(TimeSource.SYSTEM.nanos(), duration.toNanos());
  }

  public boolean isValid() {
    return ageNanos() < durationNanos;
  }

  /** The real time since it began. */
  public long ageNanos() {
    return TimeSource.SYSTEM.nanos() - startNanos;
  }
}
