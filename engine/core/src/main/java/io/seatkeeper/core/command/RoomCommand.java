package io.seatkeeper.core.command;

/**
 * Commands about an event's waiting room. Those that add time or visitors need an idempotency key;
 * the others are naturally idempotent.
 *
 * <p>A visitor who joins is identified by a hashed queue entry (a slip), the hash of a secret; see
 * {@code core.waitingroom}.
 */
public sealed interface RoomCommand extends Command {
  /** The event's number. */
  int event();

  /** Replaces the waiting room's settings. */
  record SetRoom(int event, WaitingRoomSettings plan) implements RoomCommand {}

  /** Replaces the admission policy. */
  record SetDoor(int event, AdmissionPolicy rule) implements RoomCommand {}

  /**
   * Adds a batch of visitors to the queue.
   *
   * @param root the Merkle root of their queue entries, 32 bytes
   * @param people the batch size
   */
  record LogSlips(int event, Bytes root, int people) implements RoomCommand {}

  /**
   * Records a draw's seed.
   *
   * @param line the queue hash of the draw
   * @param milestones from that hash to the seed, which is the last
   * @param beaconValue empty if no beacon is mixed in
   */
  record RecordSeed(int event, Bytes line, Bytes milestones, Bytes beaconValue)
      implements RoomCommand {

    /** The seed of a draw without a beacon. */
    public RecordSeed(int event, Bytes line, Bytes milestones) {
      this(event, line, milestones, Bytes.EMPTY);
    }
  }

  /**
   * Advances admission; neither number ever decreases.
   *
   * @param called all queue positions below it are called
   * @param admitted the total number of admissions from the queue allowed so far
   */
  record MoveDoor(int event, long called, long admitted) implements RoomCommand {}

  /**
   * Admits a called visitor, whose token may then hold places. A retry returns the token that was
   * admitted first.
   */
  record Enter(int event, TokenLease lease, Bytes slip, MerkleProof proof) implements RoomCommand {}

  /** Admits a guest of the organiser, bypassing the queue. */
  record LetIn(int event, TokenLease lease) implements RoomCommand {}

  /** Extends the deadlines of all admitted visitors and their holds. */
  record AddTime(int event, long millis) implements RoomCommand {}

  /** Calls more visitors and allows their admission, even while admission is paused. */
  record CallMore(int event, int people) implements RoomCommand {}

  /**
   * Proves that a hashed entry is in the queue.
   *
   * @param batch the batch with which it joined, counted from 0
   * @param leaf its number in the batch, from 0
   * @param path the concatenated sibling hashes, from leaf to root
   */
  record MerkleProof(int batch, int leaf, Bytes path) {}
}
