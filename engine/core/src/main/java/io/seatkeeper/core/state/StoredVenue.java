package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Bytes;

/** A venue as the catalogue stores it: encoded, which takes a fraction of the decoded size. */
public interface StoredVenue {
  Bytes bytes();

  /** What is told of it without reading it. */
  VenueSummary facts();

  /**
   * The venue itself: the same one for all who have it now, and read anew for who asks after that.
   * Any thread may ask.
   */
  IndexedVenue open();
}
