package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.server.text.Languages;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.TicketTexts;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The texts of a settlement workbook in one language, matching its page. */
public final class SettlementTexts {
  private final PageTexts texts;
  private final String language;

  /** Falls back to English for an unsupported language. */
  public SettlementTexts(PageTexts texts, String language) {
    this.texts = texts;
    this.language = Languages.orDefault(language);
  }

  /** One of the texts of {@code settlement-sheet.js}, by its name there. */
  public String text(String name) {
    return texts.text(language, "books." + name);
  }

  public String[] texts(String... names) {
    return Stream.of(names).map(name -> name.isEmpty() ? "" : text(name)).toArray(String[]::new);
  }

  /**
   * An event's name and date.
   *
   * @param startsAt null if not set
   */
  public String eventTitle(String name, @Nullable String startsAt, String zone) {
    return startsAt == null
        ? name
        : name
            + ", "
            + new TicketTexts(texts, language)
                .formatStart(OffsetDateTime.parse(startsAt).toInstant(), ZoneId.of(zone));
  }
}
