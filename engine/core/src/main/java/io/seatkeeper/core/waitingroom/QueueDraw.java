package io.seatkeeper.core.waitingroom;

import io.seatkeeper.core.command.Bytes;

/**
 * A draw of a waiting room's queue.
 *
 * @param closed whether nobody gets into it any more
 * @param firstBatch the first batch in it; people of earlier ones stand before
 * @param batches how many batches had joined when it closed; people of later ones stand behind
 * @param people how many are in it
 * @param line the hash of all who had joined by then; empty until the draw is closed
 * @param closedWallMillis when that was; 0 while it is open, and before behaviour version 14
 * @param beacon the one that was named then; empty for none
 * @param beaconValue what it said; empty until the seed is known, and where it was given up
 * @param milestones the way to the seed, which is the last; empty until it is known
 */
public record QueueDraw(
    boolean closed,
    int firstBatch,
    int batches,
    long people,
    Bytes line,
    long closedWallMillis,
    String beacon,
    Bytes beaconValue,
    Bytes milestones) {

  /** The first draw, while people can get into it. */
  public static final QueueDraw OPEN = openFrom(0);

  /** A draw for those who join with a batch, or later. */
  public static QueueDraw openFrom(int firstBatch) {
    return new QueueDraw(false, firstBatch, 0, 0, Bytes.EMPTY, 0, "", Bytes.EMPTY, Bytes.EMPTY);
  }

  /** The same draw once it is closed. */
  public QueueDraw closedWith(
      int allBatches, long itsPeople, Bytes hash, long wallMillis, String named) {
    return new QueueDraw(
        true, firstBatch, allBatches, itsPeople, hash, wallMillis, named, Bytes.EMPTY, Bytes.EMPTY);
  }

  /** The same draw once its seed is known. */
  public QueueDraw seeded(Bytes value, Bytes way) {
    return new QueueDraw(
        closed, firstBatch, batches, people, line, closedWallMillis, beacon, value, way);
  }

  /** Whether everybody in it has a place: the seed is known, or nobody was in it. */
  public boolean isDrawn() {
    return closed && (people == 0 || milestones.length() > 0);
  }

  /** Whether it has no more than a draw had before behaviour version 14. */
  public boolean isPlain() {
    return firstBatch == 0
        && closedWallMillis == 0
        && beacon.isEmpty()
        && beaconValue.length() == 0;
  }
}
