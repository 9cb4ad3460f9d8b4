package io.seatkeeper.server.events.seatingcharts;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.demo.BenchmarkVenue;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.server.events.seatingcharts.VenueJsonCache.ChartKey;
import org.junit.jupiter.api.Test;

class VenueJsonCacheTest {
  private static final Venue VENUE =
      ((Success) DrawingImporter.read(BenchmarkVenue.small())).venue();

  private static void ask(VenueJsonCache cache, int charts) {
    for (int version = 1; version <= charts; version++) {
      cache.get(new ChartKey("bolt", "hall", version), VENUE);
    }
  }

  @Test
  void shouldCacheAtMostEightVenues() {
    VenueJsonCache cache = new VenueJsonCache(Long.MAX_VALUE);

    ask(cache, 10);

    assertThat(cache.size()).isEqualTo(8);
  }

  @Test
  void shouldKeepOnlyOneVenueThatFillsTheHeap() {
    VenueJsonCache cache = new VenueJsonCache(1_000);

    ask(cache, 10);

    assertThat(cache.size()).isEqualTo(1);
  }
}
