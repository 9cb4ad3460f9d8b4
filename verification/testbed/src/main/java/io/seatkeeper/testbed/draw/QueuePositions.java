package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;

/** Computes queue positions from hashed queue entries (slips). */
final class QueuePositions {
  /** The result for a batch or leaf that does not exist. */
  static final long NOWHERE = -1;

  /** The result for an entry that is not at its claimed location. */
  static final long OF_ANOTHER = -2;

  private final PublicQueueDraw draw;
  private final long[] before;
  private final QueueDrawHasher hashes = new QueueDrawHasher();

  QueuePositions(PublicQueueDraw draw) {
    this.draw = draw;
    this.before = new long[draw.batches().size() + 1];
    for (int batch = 0; batch < draw.batches().size(); batch++) {
      before[batch + 1] = before[batch] + draw.batches().get(batch).people();
    }
  }

  long queueLength() {
    return before[before.length - 1];
  }

  /** The position of a queue entry, from 0, or one of the numbers above. */
  long position(PublicQueueDraw.Place place) {
    if (place.batch() < 0 || place.batch() >= draw.batches().size()) {
      return NOWHERE;
    }
    JoinBatch batch = draw.batches().get(place.batch());
    if (place.leaf() < 0 || place.leaf() >= batch.people()) {
      return NOWHERE;
    }
    byte[] slip = place.slip().toArray();
    byte[] root = hashes.rootFromProof(slip, place.leaf(), batch.people(), place.path().toArray());
    if (root == null || !batch.root().equals(Bytes.copyOf(root))) {
      return OF_ANOTHER;
    }
    PublicQueueDraw.Draw ownDraw = draw.drawOf(place.batch());
    if (ownDraw == null) {
      return before[place.batch()] + place.leaf();
    }
    byte[] seed =
        ownDraw.milestones().length() == 0
            ? new byte[QueueDrawHasher.BYTES]
            : DrawSeedChain.seed(ownDraw.milestones().toArray());
    return before[ownDraw.firstBatch()] + hashes.drawPosition(seed, slip, ownDraw.participants());
  }
}
