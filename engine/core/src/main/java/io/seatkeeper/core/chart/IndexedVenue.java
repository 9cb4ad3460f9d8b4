package io.seatkeeper.core.chart;

/** A venue with derived data that is computed once for all its events. */
public record IndexedVenue(Venue venue, BestAvailableSeatIndex seatIndex) {}
