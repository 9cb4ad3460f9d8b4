package io.seatkeeper.testbed.cluster;

import java.util.SplittableRandom;

/** The schedule for killing nodes: at a fixed interval, one node chosen from a seed. */
public final class NodeKillSchedule {
  private final long everyMillis;
  private final SplittableRandom random;
  private long nextMillis;

  /** An interval of 0 disables kills. */
  public NodeKillSchedule(long everyMillis, long seed) {
    this.everyMillis = everyMillis;
    this.random = new SplittableRandom(seed);
    this.nextMillis = everyMillis;
  }

  /**
   * The number of the node to kill now, from 0; -1 for none.
   *
   * @param elapsedMillis since the sale began
   */
  public int nodeToKill(long elapsedMillis, int nodes) {
    if (everyMillis == 0 || elapsedMillis < nextMillis) {
      return -1;
    }
    nextMillis = elapsedMillis + everyMillis;
    return random.nextInt(nodes);
  }
}
