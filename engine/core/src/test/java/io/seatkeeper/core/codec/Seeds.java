package io.seatkeeper.core.codec;

import io.seatkeeper.testsupport.TestSeed;
import java.util.Random;

/** Runs a property over many seeds and names the one that breaks it. */
public final class Seeds {
  private Seeds() {}

  /** What must hold for every seed. */
  public interface Property {
    void check(Random random) throws Exception;
  }

  /** Checks a property for so many seeds of {@link TestSeed}. */
  public static void each(Class<?> test, int seeds, Property property) {
    for (long seed : TestSeed.series(seeds).toArray()) {
      try {
        property.check(new Random(seed));
      } catch (Exception | AssertionError e) {
        throw new AssertionError(
            "seed "
                + seed
                + " breaks it; replay with: mvn -pl engine/core -am test -Dtest="
                + test.getSimpleName()
                + " -Dseatkeeper.seed="
                + seed,
            e);
      }
    }
  }
}
