package io.seatkeeper.core.waitingroom;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;

/**
 * A visitor who was admitted from the waiting room.
 *
 * @param queueEntry the hashed queue entry; empty for a guest
 * @param proof proves that the entry was in the queue; meaningless for a guest
 * @param position in the queue, from 0; -1 for a guest
 * @param token the admitted hold token
 * @param deadlineLogMillis the end of the admission
 */
public record AdmittedVisitor(
    Bytes queueEntry, MerkleProof proof, long position, long token, long deadlineLogMillis) {
  private static final MerkleProof NO_PROOF = new MerkleProof(-1, -1, Bytes.EMPTY);

  /** A visitor who bypassed the queue. */
  public static AdmittedVisitor guest(long token, long deadlineLogMillis) {
    return new AdmittedVisitor(Bytes.EMPTY, NO_PROOF, -1, token, deadlineLogMillis);
  }

  public boolean isGuest() {
    return queueEntry.length() == 0;
  }

  public AdmittedVisitor withDeadline(long otherLogMillis) {
    return new AdmittedVisitor(queueEntry, proof, position, token, otherLogMillis);
  }
}
