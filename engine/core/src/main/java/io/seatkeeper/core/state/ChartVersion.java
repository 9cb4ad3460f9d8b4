package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.Venue;

/**
 * One version of a chart while it is in use.
 *
 * @param kept what the catalogue has of it
 * @param drawn is there for as long as somebody has it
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

  /** What best available knows of the venue. */
  public BestAvailableSeatIndex seatIndex() {
    return drawn.seatIndex();
  }

  /** What readers see of it. */
  public ChartView view() {
    return new ChartView(workspace(), chart(), version(), kept.drawing().facts(), drawn::venue);
  }
}
