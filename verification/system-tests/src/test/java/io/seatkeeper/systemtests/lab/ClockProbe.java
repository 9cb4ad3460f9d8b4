package io.seatkeeper.systemtests.lab;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** A process that says what its clocks show, each time it is asked by a line. */
final class ClockProbe {
  private static final long SAME_NANOS = 5_000_000;

  private ClockProbe() {}

  /** Prints wall clock and monotonic clock, in milliseconds, for each byte of input. */
  public static void main(String[] arguments) throws IOException {
    while (System.in.read() >= 0) {
      System.out.println(look());
    }
  }

  /** Both at one moment: a busy machine may stop the process between one look and the other. */
  private static String look() {
    while (true) {
      long beforeNanos = System.nanoTime();
      long wallMillis = System.currentTimeMillis();
      long nanos = System.nanoTime();
      if (nanos - beforeNanos < SAME_NANOS) {
        return wallMillis + " " + TimeUnit.NANOSECONDS.toMillis(nanos);
      }
    }
  }
}
