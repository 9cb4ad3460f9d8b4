package io.seatkeeper.simulation.workload;

/** The clock that command generators read. */
public interface GeneratorClock {
  /** Returns the latest log time. */
  long logMillis();

  /** Returns the wall time from which organisers schedule sales. */
  long trueWallMillis();
}
