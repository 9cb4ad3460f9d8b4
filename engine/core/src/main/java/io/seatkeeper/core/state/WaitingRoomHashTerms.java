package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;

/** The terms that a waiting room adds to the {@link StateHash}; one that was never used adds 0. */
final class WaitingRoomHashTerms {
  private static final long ROOM = 0x6D;
  private static final long BATCH = 0x6E;
  private static final long ENTRY = 0x6F;
  private static final long BYTES = 0x70;

  private WaitingRoomHashTerms() {}

  /** The term of all but the batches and the entries. */
  static long room(long salt, WaitingRoomView room) {
    WaitingRoomSettings plan = room.settings();
    QueueDraw draw = room.latestDraw();
    long term = StateHash.fold(salt ^ ROOM, plan.on() ? 1 : 0);
    term = StateHash.fold(term, plan.opensBeforeMillis());
    term = StateHash.fold(term, plan.drawBeforeMillis());
    term = StateHash.fold(term, plan.insideMillis());
    term = StateHash.fold(term, hashBytes(plan.puzzle()));
    term = StateHash.fold(term, plan.puzzleBits());
    term = StateHash.fold(term, plan.chainSteps());
    term = StateHash.fold(term, room.policy().paused() ? 1 : 0);
    term = StateHash.fold(term, room.policy().perMinute());
    term = foldLegacyDraw(term, draw);
    term = StateHash.fold(term, room.calledCount());
    term = StateHash.fold(term, room.admissionLimit());
    if (!plan.beacon().isEmpty()) {
      term = StateHash.fold(term, StateHash.of(plan.beacon()));
    }
    if (room.draws().size() > 1 || !draw.isLegacy()) {
      for (QueueDraw queueDraw : room.draws()) {
        term = foldDrawExtensions(foldLegacyDraw(term, queueDraw), queueDraw);
      }
    }
    return StateHash.mix(term);
  }

  private static long foldLegacyDraw(long before, QueueDraw draw) {
    long term = StateHash.fold(before, draw.closed() ? 1 : 0);
    term = StateHash.fold(term, draw.batches());
    term = StateHash.fold(term, draw.people());
    term = StateHash.fold(term, hashBytes(draw.queueHash()));
    return StateHash.fold(term, hashBytes(draw.milestones()));
  }

  /** The fields that draws have since feature version 14. */
  private static long foldDrawExtensions(long before, QueueDraw draw) {
    long term = StateHash.fold(before, draw.firstBatch());
    term = StateHash.fold(term, draw.closedWallMillis());
    term = StateHash.fold(term, StateHash.of(draw.beacon()));
    return StateHash.fold(term, hashBytes(draw.beaconValue()));
  }

  static long batch(long salt, int number, JoinBatch batch) {
    long term = StateHash.fold(salt ^ BATCH, number);
    term = StateHash.fold(term, hashBytes(batch.root()));
    return StateHash.mix(StateHash.fold(term, batch.people()));
  }

  static long entry(long salt, int number, AdmittedVisitor entry) {
    long term = StateHash.fold(salt ^ ENTRY, number);
    term = StateHash.fold(term, hashBytes(entry.queueEntry()));
    term = StateHash.fold(term, entry.proof().batch());
    term = StateHash.fold(term, entry.proof().leaf());
    term = StateHash.fold(term, hashBytes(entry.proof().path()));
    term = StateHash.fold(term, entry.position());
    term = StateHash.fold(term, entry.token());
    return StateHash.mix(StateHash.fold(term, entry.deadlineLogMillis()));
  }

  private static long hashBytes(Bytes bytes) {
    long hash = StateHash.fold(BYTES, bytes.length());
    for (byte b : bytes.toArray()) {
      hash = StateHash.fold(hash, b);
    }
    return StateHash.mix(hash);
  }
}
