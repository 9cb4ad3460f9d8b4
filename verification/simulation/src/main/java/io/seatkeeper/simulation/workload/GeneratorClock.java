package io.seatkeeper.simulation.workload;

/** The times that people go by who make commands. */
public interface GeneratorClock {
  /** The log's own time: the latest one. */
  long logMillis();

  /** The wall time of those who announce something. */
  long announcedMillis();
}
