package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;

/**
 * A summary of a venue that is available without decoding it.
 *
 * @param objects indexes, those of objects that are gone included
 * @param places objects that are not gone; an area is one
 * @param seats see {@link Venue#seatCount}
 */
public record VenueSummary(String name, int objects, int places, long seats) {
  public static VenueSummary of(Venue venue) {
    return new VenueSummary(
        venue.name(), venue.objectCount(), venue.spotCount(), venue.seatCount());
  }
}
