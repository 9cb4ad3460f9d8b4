package io.seatkeeper.simulation.workload;

/** The clock that command generators read. */
public interface GeneratorClock {
  /** The log's own time: the latest one. */
  long logMillis();

  /** The wall time of those who announce something. */
  long announcedMillis();
}
