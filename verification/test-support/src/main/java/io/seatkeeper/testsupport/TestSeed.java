package io.seatkeeper.testsupport;

import java.util.Random;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * The seed of a randomised test, or the first of its seeds. {@code -Dseatkeeper.seed} replays one
 * seed. {@code SEATKEEPER_FIRST_SEED} moves all tests to other seeds without shortening any: the CI
 * gate always sets it to 1, and the rotation draws a new one for each run.
 */
public final class TestSeed {
  private TestSeed() {}

  /** The requested seed, or else a random one. */
  public static long orRandom() {
    return orElse(new Random().nextInt(1_000_000_000));
  }

  /**
   * A different seed for each repetition of a test. The first repetition gets the requested one.
   */
  public static long orRandom(RepetitionInfo repetition) {
    return orRandom() + repetition.getCurrentRepetition() - 1;
  }

  /** The requested seed, or else the given one. */
  public static long orElse(long usual) {
    String first = System.getenv("SEATKEEPER_FIRST_SEED");
    return Long.getLong("seatkeeper.seed", first == null ? usual : Long.parseLong(first));
  }
}
