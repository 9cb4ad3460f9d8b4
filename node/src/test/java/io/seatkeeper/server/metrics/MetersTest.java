package io.seatkeeper.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.TimeSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetersTest {
  private static final int SHOW = 7;

  @Test
  void shouldRememberNothingOfKeysThatNoEventHas() {
    try (Meters meters = new Meters(TimeSource.SYSTEM)) {
      meters.findEvents(key -> key.equals("show") ? SHOW : EventMeters.UNKNOWN);

      for (String key : List.of("show", "", "nowhere")) {
        meters.askedToWait(key);
      }

      assertThat(meters.rates().remembered()).containsExactly(SHOW);
    }
  }
}
