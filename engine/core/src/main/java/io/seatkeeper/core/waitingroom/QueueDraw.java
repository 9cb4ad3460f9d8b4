package io.seatkeeper.core.waitingroom;

import io.seatkeeper.core.command.Bytes;

/**
 * A draw of a waiting room's queue.
 *
 * @param firstBatch visitors of earlier batches queue before the draw
 * @param batches the number of batches when it closed; later ones queue behind it
 * @param people the number of visitors in it
 * @param queueHash the queue hash when it closed; empty until then
 * @param closedWallMillis 0 while it is open, and before feature version 14
 * @param beacon the beacon configured when it closed; empty for none
 * @param beaconValue empty until the seed is known, and if the beacon was abandoned
 * @param milestones the hash chain that ends in the seed; empty until it is known
 */
public record QueueDraw(
    boolean closed,
    int firstBatch,
    int batches,
    long people,
    Bytes queueHash,
    long closedWallMillis,
    String beacon,
    Bytes beaconValue,
    Bytes milestones) {

  /** The first draw, while it is open. */
  public static final QueueDraw OPEN = openFrom(0);

  /** A draw for those who join with a batch, or later. */
  public static QueueDraw openFrom(int firstBatch) {
    return new QueueDraw(false, firstBatch, 0, 0, Bytes.EMPTY, 0, "", Bytes.EMPTY, Bytes.EMPTY);
  }

  public QueueDraw closedWith(
      int allBatches, long itsPeople, Bytes hash, long wallMillis, String named) {
    return new QueueDraw(
        true, firstBatch, allBatches, itsPeople, hash, wallMillis, named, Bytes.EMPTY, Bytes.EMPTY);
  }

  public QueueDraw withSeed(Bytes value, Bytes way) {
    return new QueueDraw(
        closed, firstBatch, batches, people, queueHash, closedWallMillis, beacon, value, way);
  }

  /** Whether everybody in it has a place: the seed is known, or nobody was in it. */
  public boolean isDrawn() {
    return closed && (people == 0 || milestones.length() > 0);
  }

  /** Whether it uses nothing that feature version 14 added. */
  public boolean isLegacy() {
    return firstBatch == 0
        && closedWallMillis == 0
        && beacon.isEmpty()
        && beaconValue.length() == 0;
  }
}
