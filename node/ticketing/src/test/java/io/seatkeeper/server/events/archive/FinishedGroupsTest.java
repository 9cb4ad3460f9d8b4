package io.seatkeeper.server.events.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.json.Json;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FinishedGroupsTest {
  private static final String DETAILS =
      """
      {"startsAt":"2027-01-09T19:00:00Z","endsAt":"2027-01-09T22:00:00Z",
       "saleEndsAt":"2027-01-09T18:00:00Z"}
      """;

  @Test
  void shouldNotEndBeforeAScheduledClosingOfTheSale() {
    Show show = Json.type(Show.class).fromJson(DETAILS.getBytes(UTF_8));

    assertThat(FinishedGroups.endTime(show, false, () -> Instant.EPOCH)).isEqualTo(Instant.MAX);
    assertThat(FinishedGroups.endTime(show, true, () -> Instant.EPOCH))
        .isEqualTo("2027-01-09T22:00:00Z");
  }
}
