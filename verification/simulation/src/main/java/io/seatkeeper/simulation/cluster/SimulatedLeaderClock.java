package io.seatkeeper.simulation.cluster;

/**
 * The source of a leader's two timestamps. Log time continues from the last entry at the pace of
 * simulation time. Wall time follows the machine's clock, but never goes backwards under the same
 * leader.
 */
final class SimulatedLeaderClock {
  private long baseLogMillis;
  private long baseWorldMillis;
  private long lastWallMillis;

  /** Goes on from the times of an entry; what passed without a leader does not count. */
  void continueFrom(long logMillis, long wallMillis, long worldMillis) {
    baseLogMillis = logMillis;
    baseWorldMillis = worldMillis;
    lastWallMillis = wallMillis;
  }

  long logMillis(long worldMillis) {
    return baseLogMillis + worldMillis - baseWorldMillis;
  }

  long wallMillis(long machineWallMillis) {
    lastWallMillis = Math.max(lastWallMillis, machineWallMillis);
    return lastWallMillis;
  }
}
