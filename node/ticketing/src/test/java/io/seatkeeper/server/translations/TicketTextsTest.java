package io.seatkeeper.server.translations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class TicketTextsTest {
  private final PageTexts texts = new PageTexts();
  private final TicketTexts english = new TicketTexts(texts, "en");
  private final TicketTexts german = new TicketTexts(texts, "de");

  @Test
  void shouldFormatTheSameAmountByLanguageCurrencyAndDigits() {
    assertThat(english.formatAmount(1250, "EUR", 2)).isEqualTo("€12.50");
    assertThat(german.formatAmount(1250, "EUR", 2)).startsWith("12,50");
    assertThat(english.formatAmount(1250, "GBP", 2)).isEqualTo("£12.50");
    assertThat(english.formatAmount(1250, "EUR", 0)).isEqualTo("€1,250");
  }

  @Test
  void shouldFormatTheSameStartByLanguageAndZone() {
    Instant start = Instant.parse("2030-05-01T18:00:00Z");

    assertThat(english.formatStart(start, ZoneId.of("Europe/Berlin"))).contains("May", "20:00");
    assertThat(german.formatStart(start, ZoneId.of("Europe/Berlin"))).contains("Mai", "20:00");
    assertThat(english.formatStart(start, ZoneId.of("Europe/London"))).contains("May", "19:00");
  }
}
