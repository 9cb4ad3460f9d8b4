package io.seatkeeper.testbed.comparison;

import java.util.Locale;

/** The systems that can be benchmarked. */
public enum BenchmarkedSystemKind {
  POSTGRES,
  /** With two standbys; a change is answered when one of them has it on disk, too. */
  POSTGRES3,
  REDIS,
  SEATKEEPER1,
  SEATKEEPER3,
  /** One node of another build. */
  EARLIER,
  /** Three nodes of another build. */
  EARLIER3;

  /** Returns this build's system with the same number of nodes. */
  BenchmarkedSystemKind counterpart() {
    return switch (this) {
      case POSTGRES3, SEATKEEPER3, EARLIER3 -> SEATKEEPER3;
      case POSTGRES, REDIS, SEATKEEPER1, EARLIER -> SEATKEEPER1;
    };
  }

  /** Its name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
