package io.seatkeeper.testbed.load;

import org.jspecify.annotations.Nullable;

/** A simulated buyer of two seats, and their progress through the purchase. */
final class OpenLoopBuyer {

  /** Makes the idempotency keys and the address unique. */
  final long number;

  Step step = Step.HOLD;
  String order = "";
  String orderKey = "";
  OverloadTestEvent.@Nullable Pair seats;

  /** Rejections in the current step. */
  int rejections;

  /** Hold attempts, each for other seats and with a new idempotency key. */
  int holds;

  /** The intended send time of the next request. */
  long dueNanos;

  long sentNanos;

  long wakeNanos;

  /** The next buyer in the same slot of the timer wheel. */
  @Nullable OpenLoopBuyer next;

  enum Step {
    /** Holds the seats and opens their order. */
    HOLD,
    /** Sends the buyer and pays. */
    BOOKING
  }

  OpenLoopBuyer(long number) {
    this.number = number;
  }

  void advanceTo(Step to) {
    step = to;
    rejections = 0;
  }
}
