package io.seatkeeper.server.events.archive;

import java.time.Duration;

/**
 * How long data stays in memory.
 *
 * @param afterEnd from the end of an event
 * @param afterChange from the last change
 */
record ArchiveDelays(Duration afterEnd, Duration afterChange) {
  /** Most refunds come within a month. A new leader looks for late payments a day back. */
  static final ArchiveDelays DEFAULT = new ArchiveDelays(Duration.ofDays(30), Duration.ofDays(1));

  static final ArchiveDelays UNDER_PRESSURE =
      new ArchiveDelays(Duration.ofDays(1), Duration.ofHours(1));
}
