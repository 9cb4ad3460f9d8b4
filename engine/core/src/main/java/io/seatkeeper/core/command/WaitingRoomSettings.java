package io.seatkeeper.core.command;

/**
 * The settings of an event's waiting room.
 *
 * @param on whether buyers must come in through it
 * @param opensBeforeMillis how long before the sale opens people can join; without an announced
 *     time they can from the announcement on
 * @param drawBeforeMillis how long before the sale opens the draw closes: who joined until then has
 *     the same chance as everybody else, who comes later stands behind
 * @param insideMillis for how long who was let in may hold places
 * @param puzzle 16 random bytes that every proof of work and the draw's hash begin with
 * @param puzzleBits how many bits each answer to the puzzle must find
 * @param chainSteps how often the line's hash is hashed to make the draw's seed
 * @param beacon names the public source of chance that is mixed into the seed; empty for none
 */
public record WaitingRoomSettings(
    boolean on,
    long opensBeforeMillis,
    long drawBeforeMillis,
    long insideMillis,
    Bytes puzzle,
    int puzzleBits,
    long chainSteps,
    String beacon) {
  /** No waiting room. */
  public static final WaitingRoomSettings NONE =
      new WaitingRoomSettings(false, 0, 0, 0, Bytes.EMPTY, 0, 0);

  /** A room without a beacon. */
  public WaitingRoomSettings(
      boolean on,
      long opensBeforeMillis,
      long drawBeforeMillis,
      long insideMillis,
      Bytes puzzle,
      int puzzleBits,
      long chainSteps) {
    this(on, opensBeforeMillis, drawBeforeMillis, insideMillis, puzzle, puzzleBits, chainSteps, "");
  }
}
