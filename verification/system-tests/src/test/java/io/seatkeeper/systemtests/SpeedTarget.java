package io.seatkeeper.systemtests;

/**
 * A benchmark's target, which depends on the machine's speed. A miss is printed; it fails the test
 * with {@code -Dseatkeeper.speed-targets=true} (docs/internals/contributing.md).
 */
final class SpeedTarget {
  private static final boolean ENFORCED = Boolean.getBoolean("seatkeeper.speed-targets");

  private SpeedTarget() {}

  static void check(String target, Runnable assertion) {
    try {
      assertion.run();
    } catch (AssertionError miss) {
      if (ENFORCED) {
        throw miss;
      }
      String figures = String.valueOf(miss.getMessage()).strip().replaceAll("\\s+", " ");
      System.out.println("Speed target missed: " + target + ". " + figures);
    }
  }
}
