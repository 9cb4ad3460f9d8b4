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

  /** When it wanted to ask what it asks now. */
  long wantedNanos;

  private enum Step {
    ENTER,
    HOLD,
    RELEASE
  }

  /**
   * A client that begins now.
   *
   * @param number unlike that of every other client of the system; above 0
   */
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

  /** Gives it seats that it did not choose. */
  void take(int first, int second) {
    firstSeat = first;
    secondSeat = second;
  }

  /** What the system wants to see with each request. */
  byte[] pass() {
    return pass;
  }

  void keep(byte[] newPass) {
    pass = newPass;
  }

  /** Whether it has seats that it must release before it goes. */
  boolean holds() {
    return step == Step.RELEASE;
  }

  /** Its next request. */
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
   * Reads the answer.
   *
   * @return whether it is one; who was turned away asks again
   * @throws IOException when the system did something else than it was asked for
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
