package io.seatkeeper.core.command;

/**
 * The settings of an event's waiting room.
 *
 * @param on whether buyers must pass through it
 * @param opensBeforeMillis the queue opens this long before the sale, or as soon as the sale is
 *     scheduled if that has no start time
 * @param drawBeforeMillis the draw closes this long before the sale; earlier visitors have equal
 *     chances, and later ones queue behind them
 * @param insideMillis the time for which an admitted visitor may hold places
 * @param puzzle 16 random bytes that every proof of work and the draw's hash begin with
 * @param puzzleBits the difficulty of the proof of work
 * @param chainSteps the hash iterations from the queue hash to the draw's seed
 * @param beacon the public randomness beacon that is mixed into the seed; empty for none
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
