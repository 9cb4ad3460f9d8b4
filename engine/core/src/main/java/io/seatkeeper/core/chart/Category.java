package io.seatkeeper.core.chart;

/**
 * A price category of a venue.
 *
 * @param key the name used by the API, unique in the venue
 * @param color a CSS colour; empty if the chart has none
 */
public record Category(String key, String label, String color, boolean accessible) {}
