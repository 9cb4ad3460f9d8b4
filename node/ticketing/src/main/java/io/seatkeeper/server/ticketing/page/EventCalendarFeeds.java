package io.seatkeeper.server.ticketing.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.text.PlainTextRenderer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Renders events for calendars (RFC 5545) and feed readers (RFC 4287). */
final class EventCalendarFeeds {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Longer lines are folded: they continue after a space. */
  private static final int LINE_BYTES = 75;

  /** The duration of an event without an end time. */
  private static final Duration LASTS = Duration.ofHours(2);

  private EventCalendarFeeds() {}

  /** The shows that have a date, as a calendar. */
  static byte[] calendar(List<PublicEventListing> shows, String origin) {
    StringBuilder text = new StringBuilder();
    line(text, "BEGIN", "VCALENDAR");
    line(text, "VERSION", "2.0");
    line(text, "PRODID", "-//Seatkeeper//Shows//EN");
    for (PublicEventListing show : shows) {
      Instant starts = show.starts();
      if (starts != null) {
        Instant ends = show.ends() == null ? starts.plus(LASTS) : show.ends();
        line(text, "BEGIN", "VEVENT");
        line(text, "UID", show.event() + "@" + host(origin));
        line(text, "DTSTAMP", STAMP.format(show.changed()));
        line(text, "SEQUENCE", sequence(show));
        line(text, "STATUS", isCalledOff(show) ? "CANCELLED" : "CONFIRMED");
        line(text, "DTSTART", STAMP.format(starts));
        line(text, "DTEND", STAMP.format(ends));
        line(text, "SUMMARY", escaped(show.name()));
        line(text, "LOCATION", escaped(show.place().whole()));
        line(text, "DESCRIPTION", escaped(PlainTextRenderer.of(show.text())));
        line(text, "URL", origin + EventListingPage.path(show));
        line(text, "END", "VEVENT");
      }
    }
    line(text, "END", "VCALENDAR");
    return text.toString().getBytes(UTF_8);
  }

  private static boolean isCalledOff(PublicEventListing show) {
    return show.sale() == PublicEventListing.Sale.CALLED_OFF;
  }

  /** The revision number: calendars ignore an entry with a lower one than they already have. */
  private static String sequence(PublicEventListing show) {
    return Long.toString(Duration.between(show.created(), show.changed()).toSeconds());
  }

  private static String host(String origin) {
    return origin.replaceFirst("^https?://", "");
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\")
        .replace(";", "\\;")
        .replace(",", "\\,")
        .replace("\r\n", "\n")
        .replace("\r", "\n")
        .replace("\n", "\\n");
  }

  private static void line(StringBuilder text, String name, String value) {
    if (value.isEmpty()) {
      return;
    }
    String whole = name + ":" + value;
    int bytes = 0;
    for (int at = 0; at < whole.length(); at += Character.charCount(whole.codePointAt(at))) {
      String character = Character.toString(whole.codePointAt(at));
      int length = character.getBytes(UTF_8).length;
      if (bytes + length > LINE_BYTES) {
        text.append("\r\n ");
        bytes = 1;
      }
      text.append(character);
      bytes += length;
    }
    text.append("\r\n");
  }

  /** The shows as an Atom feed, the newest first. */
  static byte[] feed(List<PublicEventListing> shows, EventListingTexts texts, String origin) {
    Instant changed =
        shows.stream()
            .map(PublicEventListing::changed)
            .max(Instant::compareTo)
            .orElse(Instant.EPOCH);
    StringBuilder xml =
        new StringBuilder(
            """
            <?xml version="1.0" encoding="utf-8"?>
            <feed xmlns="http://www.w3.org/2005/Atom">
            <id>%1$s/</id><title>%2$s</title><updated>%3$s</updated>
            <link rel="self" href="%1$s/shows.atom"/><link href="%1$s/"/>
            """
                .formatted(xml(origin), xml(texts.text("shows.title")), changed));
    shows.stream()
        .sorted((one, other) -> other.changed().compareTo(one.changed()))
        .forEach(show -> xml.append(entry(show, texts, origin)));
    return xml.append("</feed>\n").toString().getBytes(UTF_8);
  }

  private static String entry(PublicEventListing show, EventListingTexts texts, String origin) {
    Instant starts = show.starts();
    String when =
        starts == null
            ? ""
            : "%s, %s. ".formatted(texts.day(starts, show.zone()), texts.time(starts, show.zone()));
    return """
    <entry><id>%1$s</id><link href="%1$s"/><title>%2$s</title><updated>%3$s</updated>
    <author><name>%4$s</name></author><summary>%5$s</summary></entry>
    """
        .formatted(
            xml(origin + EventListingPage.path(show)),
            xml(show.name()),
            show.changed(),
            xml(show.organiser().isEmpty() ? host(origin) : show.organiser()),
            xml((isCalledOff(show) ? texts.sale(show) + ". " : "") + when + show.place().whole()));
  }

  /** Also replaces the control characters that XML cannot represent. */
  private static String xml(String text) {
    return PageDocument.escape(text.replaceAll("[\\p{Cntrl}&&[^\\t\\n]]", " "));
  }
}
