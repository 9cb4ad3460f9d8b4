package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.BestAvailableSeatIndex;
import io.seatkeeper.core.chart.Venue;

/** A venue with derived data that is computed once for all its events. */
public record IndexedVenue(Venue venue, BestAvailableSeatIndex seatIndex) {}
