package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.IndexedVenue;
import io.seatkeeper.core.command.Bytes;

/** A venue as the catalogue stores it: encoded, which takes a fraction of the decoded size. */
public interface StoredVenue {
  Bytes bytes();

  VenueSummary summary();

  /** The decoded venue, shared while it is referenced and decoded again afterwards. Thread-safe. */
  IndexedVenue open();
}
