package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.TimeSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricRegistryTest {
  private static final int SHOW = 7;

  @Test
  void shouldRememberNothingOfKeysThatNoEventHas() {
    try (MetricRegistry metricRegistry = new MetricRegistry(TimeSource.SYSTEM)) {
      metricRegistry.findEvents(key -> key.equals("show") ? SHOW : EventMetrics.UNKNOWN);

      for (String key : List.of("show", "", "nowhere")) {
        metricRegistry.askedToWait(key);
      }

      assertThat(metricRegistry.rates().remembered()).containsExactly(SHOW);
    }
  }
}
