package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.IndexedVenue;
import io.seatkeeper.core.chart.Venue;

/**
 * One version of a chart while it is in use.
 *
 * @param indexed stays decoded while it is referenced
 */
public record ChartVersion(StoredChart stored, IndexedVenue indexed) {
  public String workspace() {
    return stored.workspace();
  }

  public String chart() {
    return stored.chart();
  }

  /** Counts from 1. */
  public int version() {
    return stored.version();
  }

  public Venue venue() {
    return indexed.venue();
  }

  public BestAvailableSeatIndex seatIndex() {
    return indexed.seatIndex();
  }

  public ChartView view() {
    return new ChartView(workspace(), chart(), version(), stored.venue().summary(), indexed::venue);
  }
}
