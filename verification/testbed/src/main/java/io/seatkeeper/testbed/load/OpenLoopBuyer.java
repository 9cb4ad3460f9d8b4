package io.seatkeeper.testbed.load;

import org.jspecify.annotations.Nullable;

/** A simulated buyer of two seats, and their progress through the purchase. */
final class OpenLoopBuyer {
  private static final byte[] NONE = {};

  /** Makes the idempotency keys and the order another's than anybody else's. */
  final long number;

  Step step = Step.TOKEN;
  byte[] holdToken = NONE;
  OverloadTestEvent.@Nullable Pair seats;

  /** How often they were turned away in this step. */
  int refusals;

  /** How often they asked for seats: other ones each time, under another idempotency key. */
  int holds;

  /** Since when they want to ask what they ask next. */
  long wantedNanos;

  /** When their latest request was sent. */
  long sentNanos;

  /** Since when they have a hold token. */
  long preparedNanos;

  long backNanos;

  /** The next of those who come back at about the same time. */
  @Nullable OpenLoopBuyer next;

  /** What somebody asks for next. */
  enum Step {
    TOKEN,
    HOLD,
    BOOKING
  }

  OpenLoopBuyer(long number) {
    this.number = number;
  }

  /** Has what was asked for, and asks for something else next. */
  void goOn(Step to) {
    step = to;
    refusals = 0;
  }
}
