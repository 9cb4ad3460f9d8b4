package io.seatkeeper.simulation.cluster;

/**
 * The two times that a leader stamps: log time goes on from the last entry with the world's own
 * time; wall time follows the machine's clock but never falls while one machine leads.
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
