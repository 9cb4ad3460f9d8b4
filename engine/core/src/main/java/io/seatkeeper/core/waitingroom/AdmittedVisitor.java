package io.seatkeeper.core.waitingroom;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;

/**
 * A visitor who was admitted from the waiting room.
 *
 * @param slip empty for a guest of the organiser's
 * @param proof shows that the slip was in line; that of a guest says nothing
 * @param position its place in line, from 0; -1 for a guest
 * @param token the hold token that may hold places since then
 * @param deadlineLogMillis until when, in log time
 */
public record AdmittedVisitor(
    Bytes slip, MerkleProof proof, long position, long token, long deadlineLogMillis) {
  private static final MerkleProof NO_PROOF = new MerkleProof(-1, -1, Bytes.EMPTY);

  /** Somebody who came past the line. */
  public static AdmittedVisitor guest(long token, long deadlineLogMillis) {
    return new AdmittedVisitor(Bytes.EMPTY, NO_PROOF, -1, token, deadlineLogMillis);
  }

  public boolean isGuest() {
    return slip.length() == 0;
  }

  /** The same with another deadline. */
  public AdmittedVisitor until(long otherLogMillis) {
    return new AdmittedVisitor(slip, proof, position, token, otherLogMillis);
  }
}
