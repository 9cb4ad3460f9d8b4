package io.seatkeeper.simulation.modelcheck;

import java.util.SplittableRandom;

/** Chances that two subjects with the same seed have alike, and a copy goes on with. */
final class MoveDice {
  private final long seed;
  private long thrown;

  MoveDice(long seed) {
    this.seed = seed;
  }

  MoveDice copy() {
    MoveDice copy = new MoveDice(seed);
    copy.thrown = thrown;
    return copy;
  }

  /** True in {@code percent} of 100 cases. */
  boolean chance(int percent) {
    return between(0, 99) < percent;
  }

  /** A number from {@code min} to {@code max}, both included. */
  int between(int min, int max) {
    thrown++;
    return new SplittableRandom(seed * 1_000_003 + thrown).nextInt(min, max + 1);
  }
}
