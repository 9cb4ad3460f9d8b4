package io.seatkeeper.server.api.inventory.charts;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.api.inventory.charts.VenueJsonCache.ChartKey;
import io.seatkeeper.server.charts.BenchmarkVenue;
import io.seatkeeper.server.charts.DrawingImporter;
import io.seatkeeper.server.charts.ImportResult.Success;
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
  void shouldKeepTheLastEight() {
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
