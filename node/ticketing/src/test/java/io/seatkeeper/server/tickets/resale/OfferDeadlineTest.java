package io.seatkeeper.server.tickets.resale;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfferDeadlineTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @CsvSource({
    "2027-01-10T12:00:00+01:00, 4, 2027-01-10T16:00:00+01:00",
    "2027-01-10T18:00:00+01:00, 4, 2027-01-10T22:00:00+01:00",
    "2027-01-10T21:00:00+01:00, 4, 2027-01-11T11:00:00+01:00",
    "2027-01-10T23:30:00+01:00, 4, 2027-01-11T12:00:00+01:00",
    "2027-01-10T03:00:00+01:00, 4, 2027-01-10T12:00:00+01:00",
    "2027-01-10T20:00:00+01:00, 30, 2027-01-12T22:00:00+01:00",
    "2027-03-27T21:00:00+01:00, 4, 2027-03-28T11:00:00+02:00"
  })
  void shouldCountOnlyDaytimeAtTheVenue(Instant now, int hours, Instant expected) {
    assertThat(OfferDeadline.compute(now, Duration.ofHours(hours), BERLIN, Instant.MAX))
        .isEqualTo(expected);
  }

  @Test
  void shouldEndWhenTheListCloses() {
    Instant now = Instant.parse("2027-01-10T11:00:00Z");
    Instant closes = now.plusSeconds(600);

    assertThat(OfferDeadline.compute(now, Duration.ofHours(4), BERLIN, closes)).isEqualTo(closes);
  }
}
