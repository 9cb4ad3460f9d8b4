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

  /** Replaces how the waiting room works. */
  record SetRoom(int event, WaitingRoomSettings plan) implements RoomCommand {}

  /** Replaces how the organiser wants people to be let in. */
  record SetDoor(int event, AdmissionPolicy rule) implements RoomCommand {}

  /**
   * Lets a batch of people join.
   *
   * @param root of the tree of their slips, 32 bytes
   * @param people how many they are
   */
  record LogSlips(int event, Bytes root, int people) implements RoomCommand {}

  /**
   * Tells what the draw's seed is.
   *
   * @param line the hash of the line that was drawn from
   * @param milestones from that hash to the seed, which is the last
   * @param beaconValue what the draw's beacon has said; empty where none is mixed in
   */
  record RecordSeed(int event, Bytes line, Bytes milestones, Bytes beaconValue)
      implements RoomCommand {

    /** The seed of a draw without a beacon. */
    public RecordSeed(int event, Bytes line, Bytes milestones) {
      this(event, line, milestones, Bytes.EMPTY);
    }
  }

  /**
   * Calls people, and lets them in; neither number ever falls.
   *
   * @param called everybody in a place below it is called
   * @param admitted how many may have come in through the line since the sale opened
   */
  record MoveDoor(int event, long called, long admitted) implements RoomCommand {}

  /**
   * Lets somebody in who was called: from now on the lease's token may hold places. Who asks again
   * gets the token that was let in first.
   */
  record Enter(int event, TokenLease lease, Bytes slip, MerkleProof proof) implements RoomCommand {}

  /** Lets a guest of the organiser's in, past the line. */
  record LetIn(int event, TokenLease lease) implements RoomCommand {}

  /** Gives everybody who is inside more time, with the places that they hold. */
  record AddTime(int event, long millis) implements RoomCommand {}

  /** Calls so many more people and has room for them, also while the door is paused. */
  record CallMore(int event, int people) implements RoomCommand {}

  /**
   * Proves that a hashed entry is in the queue.
   *
   * @param batch the batch with which it joined, counted from 0
   * @param leaf its number in the batch, from 0
   * @param path the hashes beside its way up the batch's tree, one after the other
   */
  record MerkleProof(int batch, int leaf, Bytes path) {}
}
