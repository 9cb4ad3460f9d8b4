package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.load.SimulatedBuyer;
import java.io.IOException;
import java.util.SplittableRandom;

/** A benchmark client that holds and releases random seats, one request at a time. */
final class BenchClient {

  private final long number;
  private final SplittableRandom random;
  private final SimulatedBuyer buyer;
  private Step step = Step.HOLD;
  private int firstSeat;
  private int secondSeat;

  /** When the current request was queued. */
  long dueNanos;

  private enum Step {
    ENTER,
    HOLD,
    RELEASE
  }

  /** The number must be positive, and unique among the system's clients. */
  BenchClient(long number) {
    this.number = number;
    this.buyer = SimulatedBuyer.withSecretKey(BenchVenueLayout.KEY, "client-" + number);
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

  /** Makes the requests to Seatkeeper. */
  SimulatedBuyer buyer() {
    return buyer;
  }

  boolean hasHold() {
    return step == Step.RELEASE;
  }

  <R> R nextRequest(BenchProtocol<R> benchProtocol) {
    if (buyer.holdToken().isEmpty()) {
      R first = benchProtocol.encodeTokenRequest(this);
      if (first != null) {
        step = Step.ENTER;
        return first;
      }
    }
    if (step == Step.RELEASE) {
      return benchProtocol.encodeRelease(this);
    }
    firstSeat = random.nextInt(BenchVenueLayout.SEATS);
    // Another one: any of the others with the same chance.
    secondSeat =
        (firstSeat + 1 + random.nextInt(BenchVenueLayout.SEATS - 1)) % BenchVenueLayout.SEATS;
    return benchProtocol.encodeHold(this);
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
    step = step == Step.HOLD && granted ? Step.RELEASE : Step.HOLD;
    return true;
  }
}
