package io.seatkeeper.testbed.history;

import java.util.List;

/**
 * The part of a history that concerns one object.
 *
 * @param tokens how many hold tokens it knows, the {@link #PHANTOM} and {@link #STRANGER} in it
 * @param orders how many orders, the {@link #STRANGER} in it
 * @param heldBefore what strangers held at the beginning
 * @param bookedBefore what strangers had booked at the beginning
 * @param phantomMicros from when on a request of which nobody knows what it took may have taken
 *     this; {@link ObjectOperation#NEVER} when there was none
 * @param steps in the order in which they started
 */
record ObjectHistory(
    String label,
    int capacity,
    int tokens,
    int orders,
    int heldBefore,
    int bookedBefore,
    long phantomMicros,
    List<ObjectOperation> steps) {
  /** The token of whatever took the object and was never heard of again. */
  static final int PHANTOM = 0;

  /** The token and the order of whoever had the object before the history begins. */
  static final int STRANGER = 1;

  ObjectHistory {
    steps = List.copyOf(steps);
  }

  ObjectHistory withSteps(List<ObjectOperation> others) {
    return new ObjectHistory(
        label, capacity, tokens, orders, heldBefore, bookedBefore, phantomMicros, others);
  }
}
