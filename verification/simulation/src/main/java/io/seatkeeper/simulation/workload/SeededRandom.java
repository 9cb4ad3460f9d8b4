package io.seatkeeper.simulation.workload;

import java.util.List;
import java.util.SplittableRandom;

/** A seeded source of random values. */
public final class SeededRandom {
  private final SplittableRandom random;

  public SeededRandom(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** True in {@code percent} of 100 cases. */
  public boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** True once in {@code times} on average. */
  public boolean onceIn(int times) {
    return random.nextInt(times) == 0;
  }

  /** A number from {@code min} to {@code max}, both included. */
  public int between(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  /** A position in something that has {@code size} of them. */
  public int nextIndex(int size) {
    return random.nextInt(size);
  }

  public long anyLong() {
    return random.nextLong();
  }

  public <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @SafeVarargs
  public final <T> T oneOf(T first, T... others) {
    int choice = random.nextInt(others.length + 1);
    return choice == 0 ? first : others[choice - 1];
  }
}
