package io.seatkeeper.server.pages.listing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventCalendarFeedsTest {
  private static final Instant CREATED = Instant.parse("2026-12-01T10:00:00Z");

  @Test
  void shouldMarkTheNewerCalendarEntry() {
    PublicEventListing moved =
        new PublicEventListing(
            "gala",
            "Gala",
            "",
            Instant.parse("2027-03-05T18:30:00Z"),
            null,
            null,
            ZoneOffset.UTC,
            PublicEventListing.Place.NONE,
            "",
            "",
            "",
            "",
            PublicEventListing.Sale.ON_SALE,
            null,
            -1,
            "",
            true,
            CREATED,
            CREATED.plusSeconds(90),
            new PublicEventListing.Branding("", ""),
            LegalPages.NONE);

    String calendar =
        new String(
            EventCalendarFeeds.renderCalendar(List.of(moved), "https://tickets.example"), UTF_8);

    assertThat(calendar)
        .contains("SEQUENCE:90\r\n", "DTSTAMP:20261201T100130Z\r\n", "STATUS:CONFIRMED\r\n");
  }
}
