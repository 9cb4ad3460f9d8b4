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
  /** The number of milestones; the last one is the seed. */
  public static final int MILESTONES = 64;

  private DrawSeedChain() {}

  /** The start of the chain: the queue hash, combined with the beacon's value if there is one. */
  public static byte[] startHash(byte[] queueHash, byte[] beaconValue) {
    return beaconValue.length == 0
        ? queueHash.clone()
        : new QueueDrawHasher().hashConcatenation(queueHash, beaconValue);
  }

  /**
   * Computes all milestones, concatenated.
   *
   * @param queueHash the {@link #startHash}
   * @param steps the total number of hash iterations
   * @param wanted polled at each milestone; false cancels
   * @return null if cancelled
   */
  public static byte @Nullable [] milestones(byte[] queueHash, long steps, BooleanSupplier wanted) {
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] milestones = new byte[MILESTONES * QueueDrawHasher.BYTES];
    byte[] hash = queueHash.clone();
    for (int part = 0; part < MILESTONES; part++) {
      if (!wanted.getAsBoolean()) {
        return null;
      }
      hashes.hashRepeatedly(hash, stepsOf(part, steps));
      System.arraycopy(hash, 0, milestones, part * QueueDrawHasher.BYTES, QueueDrawHasher.BYTES);
    }
    return milestones;
  }

  /** Whether one part of a chain, counted from 0, leads from the milestone before it to its own. */
  public static boolean isSegmentValid(byte[] queueHash, long steps, byte[] milestones, int part) {
    byte[] hash = part == 0 ? queueHash.clone() : milestone(milestones, part - 1);
    new QueueDrawHasher().hashRepeatedly(hash, stepsOf(part, steps));
    return Arrays.equals(hash, milestone(milestones, part));
  }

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
