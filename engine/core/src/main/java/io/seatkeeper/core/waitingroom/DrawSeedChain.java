package io.seatkeeper.core.waitingroom;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The seed of a draw: the hash of all queue entries, rehashed sequentially so many times that
 * nobody can try out other sets of entries before the hash is published.
 *
 * <p>Intermediate milestones let anyone verify the segments in parallel, on any number of cores.
 */
public final class DrawSeedChain {
  /** How many milestones there are; the last one is the seed. */
  public static final int MILESTONES = 64;

  private DrawSeedChain() {}

  /**
   * Where the way to the seed begins: at the line's hash, with a beacon's value if there is one.
   */
  public static byte[] start(byte[] line, byte[] beaconValue) {
    return beaconValue.length == 0 ? line.clone() : new QueueDrawHasher().both(line, beaconValue);
  }

  /**
   * All milestones, one after the other.
   *
   * @param line the {@link #start}
   * @param steps how often it is hashed in all
   * @param wanted asked at each milestone whether to go on
   * @return null when it was not wanted any more
   */
  public static byte @Nullable [] milestones(byte[] line, long steps, BooleanSupplier wanted) {
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] milestones = new byte[MILESTONES * QueueDrawHasher.BYTES];
    byte[] hash = line.clone();
    for (int part = 0; part < MILESTONES; part++) {
      if (!wanted.getAsBoolean()) {
        return null;
      }
      hashes.repeat(hash, stepsOf(part, steps));
      System.arraycopy(hash, 0, milestones, part * QueueDrawHasher.BYTES, QueueDrawHasher.BYTES);
    }
    return milestones;
  }

  /** Whether one part of a chain, counted from 0, leads from the milestone before it to its own. */
  public static boolean isRight(byte[] line, long steps, byte[] milestones, int part) {
    byte[] hash = part == 0 ? line.clone() : milestone(milestones, part - 1);
    new QueueDrawHasher().repeat(hash, stepsOf(part, steps));
    return Arrays.equals(hash, milestone(milestones, part));
  }

  /** The seed that milestones lead to. */
  public static byte[] seed(byte[] milestones) {
    return milestone(milestones, MILESTONES - 1);
  }

  private static byte[] milestone(byte[] milestones, int part) {
    return Arrays.copyOfRange(
        milestones, part * QueueDrawHasher.BYTES, (part + 1) * QueueDrawHasher.BYTES);
  }

  private static long stepsOf(int part, long steps) {
    return steps * (part + 1) / MILESTONES - steps * part / MILESTONES;
  }
}
