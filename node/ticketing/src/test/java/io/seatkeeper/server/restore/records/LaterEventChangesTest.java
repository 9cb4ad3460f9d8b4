package io.seatkeeper.server.restore.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.json.Json;
import org.junit.jupiter.api.Test;

class LaterEventChangesTest {
  @Test
  void shouldReadADocumentFromBeforeCapacitiesWerePending() {
    String stored =
        """
        {"pending":["date"],"restored":{},"later":{},"saleState":"ON_SALE"}\
        """;

    LaterEventChanges read = Json.lenientType(LaterEventChanges.class).fromJson(stored);

    assertThat(read.changes()).containsExactly(EventChange.DATE);
    assertThat(read.capacities()).isEmpty();
    assertThat(read.sameTimeAs()).isEmpty();
    assertThat(read.restoredSameTimeAs()).isEmpty();
  }
}
