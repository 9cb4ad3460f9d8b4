package io.seatkeeper.testbed.comparison;

import java.io.IOException;
import java.util.SplittableRandom;

/** A benchmark client that repeats one workload, one request at a time. */
final class BenchClient {
  private static final byte[] NOTHING = {};

  private final long number;
  private final BenchWorkload workload;
  private final SplittableRandom random;
  private Step step = Step.HOLD;
  private int firstSeat;
  private int secondSeat;
  private byte[] holdToken = NOTHING;

  /** The intended send time of the current request. */
  long dueNanos;

  private enum Step {
    ENTER,
    HOLD,
    RELEASE
  }

  /** The number must be positive, and unique among the system's clients. */
  BenchClient(long number, BenchWorkload workload) {
    this.number = number;
    this.workload = workload;
    this.random = new SplittableRandom(number);
  }

  long number() {
    return number;
  }

  int firstSeat() {
    return firstSeat;
  }

  int secondSeat() {
    return secondSeat;
  }

  void assignSeats(int first, int second) {
    firstSeat = first;
    secondSeat = second;
  }

  byte[] holdToken() {
    return holdToken;
  }

  void setHoldToken(byte[] newPass) {
    holdToken = newPass;
  }

  boolean hasHold() {
    return step == Step.RELEASE;
  }

  <R> R nextRequest(BenchProtocol<R> benchProtocol) {
    if (workload == BenchWorkload.ECHO) {
      return benchProtocol.encodePing();
    }
    if (holdToken.length == 0) {
      R first = benchProtocol.encodeTokenRequest();
      if (first != null) {
        step = Step.ENTER;
        return first;
      }
    }
    if (step == Step.RELEASE) {
      return benchProtocol.encodeRelease(workload.venue(), this);
    }
    if (workload == BenchWorkload.BEST_AVAILABLE2) {
      return benchProtocol.encodeHoldBest(workload.venue(), this);
    }
    firstSeat = random.nextInt(workload.seats());
    // Another one: any of the others with the same chance.
    secondSeat = (firstSeat + 1 + random.nextInt(workload.seats() - 1)) % workload.seats();
    return benchProtocol.encodeHold(workload.venue(), this);
  }

  /**
   * Returns false if the system was overloaded and the request must be repeated.
   *
   * @throws IOException if the response is unexpected
   */
  boolean handleResponse(BenchProtocol<?> benchProtocol) throws IOException {
    if (benchProtocol.isOverloaded()) {
      return false;
    }
    if (step == Step.ENTER) {
      benchProtocol.readHoldToken(this);
      step = Step.HOLD;
      return true;
    }
    boolean granted = benchProtocol.isGranted();
    if (step == Step.RELEASE && !granted) {
      throw new IOException("seats that were held could not be released");
    }
    if (workload == BenchWorkload.SOLD_OUT && granted) {
      throw new IOException("seats that were sold could be held");
    }
    boolean holds = step == Step.HOLD && granted && workload != BenchWorkload.ECHO;
    if (holds && workload == BenchWorkload.BEST_AVAILABLE2) {
      benchProtocol.readBestSeats(this);
    }
    step = holds ? Step.RELEASE : Step.HOLD;
    return true;
  }
}
