package io.seatkeeper.core.state;

/**
 * One version of a chart as the catalogue stores it.
 *
 * @param version counts from 1
 * @param contentHash the hash of the bytes it was stored from
 */
public record StoredChart(
    String workspace, String chart, int version, StoredVenue venue, long contentHash) {
  public ChartVersion open() {
    return new ChartVersion(this, venue.open());
  }

  public ChartView view() {
    return new ChartView(workspace, chart, version, venue.summary(), () -> venue.open().venue());
  }
}
