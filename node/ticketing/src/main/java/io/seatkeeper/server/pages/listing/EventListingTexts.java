package io.seatkeeper.server.pages.listing;

import io.seatkeeper.server.events.details.EventSpan;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.TicketTexts;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The texts of an event's listing in one language. */
public final class EventListingTexts {
  private final PageTexts texts;
  private final String language;
  private final Locale locale;

  public EventListingTexts(PageTexts texts, String language) {
    this.texts = texts;
    this.language = language;
    this.locale = language.equals("en") ? Locale.UK : Locale.of(language);
  }

  public String text(String name) {
    return texts.text(language, name);
  }

  /** The parts of a date that a skeleton such as {@code yMMMd} names, in the language's order. */
  String formatDate(ZonedDateTime time, String skeleton) {
    return DateTimeFormatter.ofLocalizedPattern(skeleton).withLocale(locale).format(time);
  }

  /** The day and time of one date, or the first and last day of several. */
  public String formatDates(List<PublicEventListing> dates) {
    List<ZonedDateTime> starts =
        dates.stream()
            .flatMap(date -> Stream.ofNullable(date.starts()).map(time -> time.atZone(date.zone())))
            .toList();
    if (starts.isEmpty()) {
      return "";
    }
    ZonedDateTime first = starts.getFirst();
    PublicEventListing lastDate = dates.getLast();
    Instant ends = lastDate.ends();
    ZonedDateTime last =
        ends != null && EventSpan.lastsSeveralDays(lastDate.starts(), ends, lastDate.zone())
            ? ends.atZone(lastDate.zone())
            : starts.getLast();
    if (!first.toLocalDate().equals(last.toLocalDate())) {
      return formatDate(first, "MMMd") + " – " + formatDate(last, "yMMMd");
    }
    String day = formatDate(first, "MMMEd");
    return starts.size() == 1 ? day + " · " + formatTime(first.toInstant(), first.getZone()) : day;
  }

  String formatMonth(Instant time, ZoneId zone) {
    return formatDate(time.atZone(zone), "yMMMM");
  }

  /** A whole date with its weekday. */
  String formatDay(Instant time, ZoneId zone) {
    return DateTimeFormatter.ofLocalizedDate(FormatStyle.FULL)
        .withLocale(locale)
        .format(time.atZone(zone));
  }

  String formatTime(Instant time, ZoneId zone) {
    return DateTimeFormatter.ofLocalizedTime(FormatStyle.SHORT)
        .withLocale(locale)
        .format(time.atZone(zone));
  }

  private String dayAndTime(Instant time, ZoneId zone) {
    return DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.SHORT)
        .withLocale(locale)
        .format(time.atZone(zone));
  }

  public String saleStatus(PublicEventListing show) {
    Instant opens = show.onSaleAt();
    return switch (show.sale()) {
      case ON_SALE -> text("shows.onSale");
      case SOLD_OUT -> text("shows.soldOut");
      case PAUSED -> text("shows.paused");
      case OVER -> text("shows.over");
      case CALLED_OFF -> text("shows.calledOff");
      case NOT_YET -> text("shows.notYet");
      case ANNOUNCED ->
          opens == null
              ? text("shows.notYet")
              : text("shows.opens").replace("{time}", dayAndTime(opens, show.zone()));
    };
  }

  /** The lowest price; empty if the event cannot be bought or has no price. */
  String lowestPrice(PublicEventListing show) {
    if (!show.sale().showsPrices() || show.minAmount() < 0 || show.currency().isEmpty()) {
      return "";
    }
    return text("shows.from").replace("{price}", formatPrice(show.minAmount(), show.currency()));
  }

  /** Formats an amount in minor units. */
  public String formatPrice(long amount, String currencyCode) {
    int digits = Currency.getInstance(currencyCode).getDefaultFractionDigits();
    return new TicketTexts(texts, language).formatAmount(amount, currencyCode, digits);
  }
}
