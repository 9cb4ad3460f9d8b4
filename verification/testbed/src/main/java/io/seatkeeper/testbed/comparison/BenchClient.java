package io.seatkeeper.testbed.comparison;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** A benchmark client that repeats one workload, one request at a time. */
final class BenchClient {
  private static final byte[] NOTHING = {};

  private final long number;
  private final BenchWorkload workload;
  private final BenchProtocol benchProtocol;
  private final SplittableRandom random;
  private Step step = Step.HOLD;
  private int firstSeat;
  private int secondSeat;
  private byte[] pass = NOTHING;

  /** The intended send time of the current request. */
  long wantedNanos;

  private enum Step {
    ENTER,
    HOLD,
    RELEASE
  }

  /** The number must be positive, and unique among the system's clients. */
  BenchClient(long number, BenchWorkload workload, BenchProtocol benchProtocol) {
    this.number = number;
    this.workload = workload;
    this.benchProtocol = benchProtocol;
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

  void take(int first, int second) {
    firstSeat = first;
    secondSeat = second;
  }

  byte[] pass() {
    return pass;
  }

  void keep(byte[] newPass) {
    pass = newPass;
  }

  boolean holds() {
    return step == Step.RELEASE;
  }

  ByteBuffer ask() {
    if (workload == BenchWorkload.ECHO) {
      return benchProtocol.look();
    }
    if (pass.length == 0) {
      ByteBuffer first = benchProtocol.enter();
      if (first != null) {
        step = Step.ENTER;
        return first;
      }
    }
    if (step == Step.RELEASE) {
      return benchProtocol.release(workload.house(), this);
    }
    if (workload == BenchWorkload.BEST_AVAILABLE2) {
      return benchProtocol.holdBest(workload.house(), this);
    }
    firstSeat = random.nextInt(workload.seats());
    // Another one: any of the others with the same chance.
    secondSeat = (firstSeat + 1 + random.nextInt(workload.seats() - 1)) % workload.seats();
    return benchProtocol.hold(workload.house(), this);
  }

  /**
   * Returns false if the system was overloaded and the request must be repeated.
   *
   * @throws IOException if the response is unexpected
   */
  boolean hear() throws IOException {
    if (benchProtocol.turnedAway()) {
      return false;
    }
    if (step == Step.ENTER) {
      benchProtocol.entered(this);
      step = Step.HOLD;
      return true;
    }
    boolean granted = benchProtocol.granted();
    if (step == Step.RELEASE && !granted) {
      throw new IOException("seats that were held could not be released");
    }
    if (workload == BenchWorkload.SOLD_OUT && granted) {
      throw new IOException("seats that were sold could be held");
    }
    boolean holds = step == Step.HOLD && granted && workload != BenchWorkload.ECHO;
    if (holds && workload == BenchWorkload.BEST_AVAILABLE2) {
      benchProtocol.takeBest(this);
    }
    step = holds ? Step.RELEASE : Step.HOLD;
    return true;
  }
}
