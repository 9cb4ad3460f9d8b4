package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One version of a chart.
 *
 * @param version counts from 1
 * @param facts what is known without reading the venue
 * @param drawing gives the venue
 */
public record ChartView(
    String workspace, String chart, int version, VenueSummary facts, Supplier<Venue> drawing) {
  /** A version whose venue is at hand. */
  public ChartView(String workspace, String chart, int version, Venue venue) {
    this(workspace, chart, version, VenueSummary.of(venue), () -> venue);
  }

  /** The venue. It may have to be read: not under a shard's lock, and not on an event loop. */
  public Venue venue() {
    return drawing.get();
  }

  /** A version never changes, so its name tells it apart. */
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
