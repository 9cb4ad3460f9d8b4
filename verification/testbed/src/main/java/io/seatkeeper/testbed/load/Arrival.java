package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.LoadHttpRequest;
import org.jspecify.annotations.Nullable;

/** A buyer of two seats who has arrived in an open loop, and when their next request is due. */
final class Arrival {

  /** Makes the idempotency keys and the address unique. */
  final long number;

  Step step = Step.HOLD;

  /** Null before the first hold, and after one that has failed. */
  LoadEventSupply.@Nullable Pair seats;

  /** The latest hold attempt. */
  @Nullable SimulatedBuyer buyer;

  /** Set once the seats are held. Each retry sends it again. */
  @Nullable LoadHttpRequest payment;

  /** Rejections in the current step. */
  int rejections;

  /** Hold attempts, each for other seats and with a new idempotency key. */
  int holds;

  /** The intended send time of the next request. */
  long dueNanos;

  long sentNanos;

  long wakeNanos;

  /** The next buyer in the same slot of the timer wheel. */
  @Nullable Arrival next;

  enum Step {
    /** Holds the seats and opens their order. */
    HOLD,
    /** Sends the buyer and pays. */
    BOOKING
  }

  Arrival(long number) {
    this.number = number;
  }

  void advanceTo(Step to) {
    step = to;
    rejections = 0;
  }
}
