package io.seatkeeper.server.ticketing.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.text.Letterhead;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShowFeedsTest {
  private static final Instant CREATED = Instant.parse("2026-12-01T10:00:00Z");

  @Test
  void shouldTellCalendarsWhichEntryIsNewer() {
    ListedShow moved =
        new ListedShow(
            "gala",
            "Gala",
            "",
            Instant.parse("2027-03-05T18:30:00Z"),
            null,
            null,
            ZoneOffset.UTC,
            ListedShow.Place.NONE,
            "",
            "",
            "",
            "",
            ListedShow.Sale.ON_SALE,
            null,
            -1,
            "",
            true,
            CREATED,
            CREATED.plusSeconds(90),
            Letterhead.NONE);

    String calendar =
        new String(ShowFeeds.calendar(List.of(moved), "https://tickets.example"), UTF_8);

    assertThat(calendar)
        .contains("SEQUENCE:90\r\n", "DTSTAMP:20261201T100130Z\r\n", "STATUS:CONFIRMED\r\n");
  }
}
