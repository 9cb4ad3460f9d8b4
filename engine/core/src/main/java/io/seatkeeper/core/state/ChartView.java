package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One version of a chart.
 *
 * @param version counts from 1
 * @param summary available without decoding the venue
 */
public record ChartView(
    String workspace,
    String chart,
    int version,
    VenueSummary summary,
    Supplier<Venue> venueLoader) {
  public ChartView(String workspace, String chart, int version, Venue venue) {
    this(workspace, chart, version, VenueSummary.of(venue), () -> venue);
  }

  /** May decode the venue: do not call it under a shard's lock or on an event loop. */
  public Venue venue() {
    return venueLoader.get();
  }

  /** Versions are immutable, so the name identifies one. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ChartView view
        && workspace.equals(view.workspace)
        && chart.equals(view.chart)
        && version == view.version;
  }

  @Override
  public int hashCode() {
    return Objects.hash(workspace, chart, version);
  }
}
