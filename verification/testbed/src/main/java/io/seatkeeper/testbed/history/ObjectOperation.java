package io.seatkeeper.testbed.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One request's effect on, or observation of, one object; or the expiry of a hold.
 *
 * @param token the number of the hold token among those of the object; -1 for none
 * @param order the number of the order among those of the object; -1 for none
 * @param startMicros it took effect at this moment or later
 * @param endMicros it took effect before this moment; {@link #NEVER} when it may not have at all
 * @param entry the line that tells of it; null for a hold's end by itself
 * @param observation what a read showed; null for everything else
 * @param predecessors what came before it by the client's own causal order, besides what ended
 *     before it began
 */
record ObjectOperation(
    Kind kind,
    int token,
    int order,
    int quantity,
    long startMicros,
    long endMicros,
    @Nullable HistoryEntry entry,
    @Nullable ObjectObservation observation,
    List<ObjectOperation> predecessors) {
  /** Later than everything. */
  static final long NEVER = Long.MAX_VALUE;

  /** Earlier than everything. */
  static final long EVER = Long.MIN_VALUE;

  enum Kind {
    /** A token takes free places. */
    HOLD,
    /** An order gets what a token holds, or free places when there is no token. */
    BOOK,
    /** A token gives back what it holds. */
    GIVE_BACK,
    /** An order gives back what it has booked. */
    UNBOOK,
    /** A token ends: all that it holds is free, and it holds nothing any more. */
    END,
    /** A rejection: there were not so many free places. */
    NO_ROOM,
    /** A rejection: the token did not hold so much. */
    NOT_HELD,
    /** A rejection: the order had not booked so much. */
    NOT_BOOKED,
    /** A read. */
    SEE;

    /** Whether it changes nothing. */
    boolean isObservation() {
      return this == NO_ROOM || this == NOT_HELD || this == NOT_BOOKED || this == SEE;
    }
  }

  ObjectOperation {
    predecessors = List.copyOf(predecessors);
  }

  boolean mustHappen() {
    return endMicros != NEVER;
  }

  /** Whether it is a read that must show what its causal token stands for, and nothing newer. */
  boolean isSessionRead() {
    return kind == Kind.SEE && entry != null && entry.reading() == HistoryEntry.Consistency.SESSION;
  }

  ObjectOperation withObservation(ObjectObservation less) {
    return new ObjectOperation(
        kind, token, order, quantity, startMicros, endMicros, entry, less, predecessors);
  }

  ObjectOperation withPredecessors(List<ObjectOperation> others) {
    return new ObjectOperation(
        kind, token, order, quantity, startMicros, endMicros, entry, observation, others);
  }
}
