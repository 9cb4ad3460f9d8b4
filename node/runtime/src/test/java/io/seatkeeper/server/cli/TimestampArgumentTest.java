package io.seatkeeper.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.server.cli.exit.CommandException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The moments that people type. */
class TimestampArgumentTest {
  private static final ZoneId PARIS = ZoneId.of("Europe/Paris");
  private static final Instant NOW = Instant.parse("2026-12-18T19:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "2026-12-18 20:15:30, 2026-12-18T19:15:30Z",
    "2026-12-18T20:15, 2026-12-18T19:15:00Z",
    "2026-12-18 20:15:30.250, 2026-12-18T19:15:30.250Z",
    "2026-12-18T20:15:30.123456789Z, 2026-12-18T20:15:30.123456789Z",
    "2026-12-18 20:15 +05:30, 2026-12-18T14:45:00Z",
    "2026-12-18 20:15 America/New_York, 2026-12-19T01:15:00Z",
    "19:59, 2026-12-18T18:59:00Z",
    "20:01, 2026-12-17T19:01:00Z",
  })
  void shouldParseTypedTimestamps(String text, Instant moment) {
    assertThat(TimestampArgument.parse(text, PARIS, NOW)).isEqualTo(moment);
  }

  @ParameterizedTest
  @CsvSource({
    "yesterday, write it as",
    "2026-13-01 10:00, is not a valid time",
    "2026-12-18 25:00, is not a valid time",
    "2026-12-18 20:15 Paris, is not a valid time",
    "2026-03-29 02:30, went forward",
    "2026-10-25 02:30, occurred twice; add +02:00 or +01:00 after it",
  })
  void shouldRejectAnInvalidOrAmbiguousTimestamp(String text, String why) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> TimestampArgument.parse(text, PARIS, NOW))
        .withMessageContaining(why);
  }

  @Test
  void shouldShowATimestampInBothZones() {
    assertThat(TimestampArgument.format(Instant.parse("2026-07-01T10:00:00Z"), PARIS))
        .isEqualTo("2026-07-01 12:00:00.000 +02:00 (2026-07-01T10:00:00Z)");
  }
}
