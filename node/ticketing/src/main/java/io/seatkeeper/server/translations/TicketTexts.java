package io.seatkeeper.server.translations;

import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.text.Languages;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The texts of PDF tickets in one language. */
public final class TicketTexts {
  private static final int CACHED_TEXTS = 1_000;

  /**
   * A sale's tickets share a few dates and prices, and each format is slow to look up and build.
   */
  private static final Map<Record, String> FORMATTED = BoundedCache.of(CACHED_TEXTS);

  private record Start(Instant time, ZoneId zone, Locale locale) {}

  private record Amount(long amount, String currency, int digits, Locale locale) {}

  private final PageTexts texts;
  private final String language;
  private final Locale locale;

  /** Falls back to English for an unsupported language. */
  public TicketTexts(PageTexts texts, String language) {
    this.texts = texts;
    this.language = Languages.orDefault(language);
    // Pages write English dates as in Europe, too.
    this.locale = this.language.equals("en") ? Locale.UK : Locale.of(this.language);
  }

  private String text(String name) {
    return texts.text(language, name);
  }

  public String entrance() {
    return text("ticket.entrance");
  }

  public String section() {
    return text("ticket.section");
  }

  public String row() {
    return text("ticket.row");
  }

  /** The label for a kind of place: seat, table, booth or area. */
  public String placeLabel(String kind) {
    return switch (kind) {
      case "table" -> text("ticket.table");
      case "booth" -> text("ticket.booth");
      case "area" -> text("ticket.area");
      default -> text("ticket.seat");
    };
  }

  /** Names a wheelchair space or a companion seat; empty for other places. */
  public String accessibility(@Nullable String kind) {
    return switch (kind) {
      case "wheelchair" -> text("ticket.wheelchair");
      case "companion" -> text("ticket.companion");
      case null, default -> "";
    };
  }

  public String testNotice() {
    return text("ticket.test");
  }

  /** The day and the time of a show's beginning. */
  public String formatStart(Instant time, ZoneId zone) {
    return FORMATTED.computeIfAbsent(
        new Start(time, zone, locale),
        _ ->
            DateTimeFormatter.ofLocalizedDateTime(FormatStyle.FULL, FormatStyle.SHORT)
                .withLocale(locale)
                .format(time.atZone(zone)));
  }

  /** A start, and its end if one is given. Two dates in full would not fit on a ticket. */
  public String formatTimes(Instant from, @Nullable Instant to, ZoneId zone) {
    if (to == null) {
      return formatStart(from, zone);
    }
    DateTimeFormatter brief =
        DateTimeFormatter.ofLocalizedPattern("yMMMEdjm").withLocale(locale).withZone(zone);
    return brief.format(from) + " – " + brief.format(to);
  }

  public String doorsOpenAt(Instant time, ZoneId zone) {
    String at =
        DateTimeFormatter.ofLocalizedTime(FormatStyle.SHORT)
            .withLocale(locale)
            .format(time.atZone(zone));
    return text("ticket.doors").replace("{time}", at);
  }

  /** Formats an amount given in minor units. */
  public String formatAmount(long amount, String currency, int digits) {
    return FORMATTED.computeIfAbsent(
        new Amount(amount, currency, digits, locale), _ -> formatAnew(amount, currency, digits));
  }

  private String formatAnew(long amount, String currency, int digits) {
    NumberFormat format = NumberFormat.getCurrencyInstance(locale);
    format.setCurrency(Currency.getInstance(currency));
    format.setMinimumFractionDigits(digits);
    format.setMaximumFractionDigits(digits);
    return format.format(BigDecimal.valueOf(amount, digits));
  }

  public String ageLimit(int years) {
    return text("ticket.ageLimit").replace("{years}", Integer.toString(years));
  }
}
