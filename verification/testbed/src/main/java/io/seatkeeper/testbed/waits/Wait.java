package io.seatkeeper.testbed.waits;

import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;

/**
 * One thing that a user waits for: a row of the table.
 *
 * @param maxCalls how often it may be repeated
 * @param preparation runs before each call, and is not timed
 */
record Wait(String name, int maxCalls, Step preparation, Step call) {
  private static final int MAX_CALLS = 31;

  @FunctionalInterface
  interface Step {
    void run() throws IOException, OnSaleException, InterruptedException;
  }

  static Wait repeated(String name, Step call) {
    return prepared(name, () -> {}, call);
  }

  static Wait prepared(String name, Step preparation, Step call) {
    return new Wait(name, MAX_CALLS, preparation, call);
  }

  static Wait once(String name, Step call) {
    return new Wait(name, 1, () -> {}, call);
  }
}
