package io.seatkeeper.testsupport;

import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * The seeds of randomised tests. They start at 1 unless others are requested, so a contributor's
 * {@code mvn test} and the CI gate test the same cases.
 *
 * <p>{@code SEATKEEPER_FIRST_SEED} moves all tests to other seeds without shortening any; the CI
 * rotation sets it to a new number for each run. {@code -Dseatkeeper.seed} replays one seed.
 */
public final class TestSeed {
  private static final String VARIABLE = "SEATKEEPER_FIRST_SEED";
  private static final String PROPERTY = "seatkeeper.seed";
  private static final long DEFAULT = 1;

  private TestSeed() {}

  /** The seed of a test, or the first of its seeds. */
  public static long first() {
    return first(System.getProperty(PROPERTY), System.getenv(VARIABLE));
  }

  static long first(@Nullable String replaySeed, @Nullable String movedSeed) {
    String seed = replaySeed == null ? movedSeed : replaySeed;
    return seed == null ? DEFAULT : Long.parseLong(seed);
  }

  /** A different seed for each repetition of a test, starting with {@link #first()}. */
  public static long of(RepetitionInfo repetition) {
    return first() + repetition.getCurrentRepetition() - 1;
  }

  /** How many seeds a test runs: as many as usual, or one in a replay. */
  public static int count(int defaultCount) {
    return System.getProperty(PROPERTY) == null ? defaultCount : 1;
  }

  /** Consecutive seeds, starting with {@link #first()}. A replay has only that one. */
  public static LongStream series(int defaultCount) {
    long first = first();
    return LongStream.range(first, first + count(defaultCount));
  }
}
