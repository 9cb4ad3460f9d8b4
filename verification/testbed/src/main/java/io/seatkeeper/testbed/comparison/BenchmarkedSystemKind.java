package io.seatkeeper.testbed.comparison;

/** The systems that can be benchmarked. */
public enum BenchmarkedSystemKind {
  POSTGRES("postgres"),
  /** With two standbys; a change is answered when one of them has it on disk, too. */
  POSTGRES3("postgres3"),
  REDIS("redis"),
  SEATKEEPER1("seatkeeper1"),
  SEATKEEPER3("seatkeeper3"),
  /** One node of another build. */
  EARLIER("earlier"),
  /** Three nodes of another build. */
  EARLIER3("earlier3");

  private final String key;

  BenchmarkedSystemKind(String key) {
    this.key = key;
  }

  /** Returns this build's system with the same number of nodes. */
  BenchmarkedSystemKind counterpart() {
    return switch (this) {
      case POSTGRES3, SEATKEEPER3, EARLIER3 -> SEATKEEPER3;
      case POSTGRES, REDIS, SEATKEEPER1, EARLIER -> SEATKEEPER1;
    };
  }

  /** Its name on the command line and in JSON. */
  @Override
  public String toString() {
    return key;
  }
}
