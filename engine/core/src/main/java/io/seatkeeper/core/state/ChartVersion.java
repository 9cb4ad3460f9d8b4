package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.IndexedVenue;
import io.seatkeeper.core.chart.Venue;

/**
 * One version of a chart while it is in use.
 *
 * @param drawn stays decoded while it is referenced
 */
public record ChartVersion(StoredChart kept, IndexedVenue drawn) {
  public String workspace() {
    return kept.workspace();
  }

  public String chart() {
    return kept.chart();
  }

  /** Counts from 1. */
  public int version() {
    return kept.version();
  }

  public Venue venue() {
    return drawn.venue();
  }

  public BestAvailableSeatIndex seatIndex() {
    return drawn.seatIndex();
  }

  public ChartView view() {
    return new ChartView(workspace(), chart(), version(), kept.drawing().facts(), drawn::venue);
  }
}
