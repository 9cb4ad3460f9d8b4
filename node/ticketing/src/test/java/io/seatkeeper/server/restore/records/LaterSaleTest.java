package io.seatkeeper.server.restore.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.restore.records.LaterSale.LaterPlace;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LaterSaleTest {
  @Test
  void shouldReadAPlaceThatWasStoredWithoutChannels() {
    String stored = "{\"event\":1,\"object\":0,\"label\":\"Floor\",\"before\":0,\"after\":2}";

    assertThat(Json.lenientType(LaterPlace.class).fromJson(stored))
        .isEqualTo(new LaterPlace(1, 0, "Floor", 0, 2, Map.of()));
  }
}
