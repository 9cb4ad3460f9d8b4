package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.TimeSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricRegistryTest {
  private static final int SHOW = 7;

  @Test
  void shouldStoreNothingForUnknownEventKeys() {
    try (MetricRegistry metricRegistry = new MetricRegistry(TimeSource.SYSTEM)) {
      metricRegistry.setEventLookup(key -> key.equals("show") ? SHOW : EventMetrics.UNKNOWN);

      for (String key : List.of("show", "", "nowhere")) {
        metricRegistry.recordThrottled(key);
      }

      assertThat(metricRegistry.eventRates().trackedEvents()).containsExactly(SHOW);
    }
  }
}
