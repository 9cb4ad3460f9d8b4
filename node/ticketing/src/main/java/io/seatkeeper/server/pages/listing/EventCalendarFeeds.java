package io.seatkeeper.server.pages.listing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.text.HtmlTemplate;
import io.seatkeeper.server.text.Markdown;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders events for calendars (RFC 5545) and feed readers (RFC 4287). */
final class EventCalendarFeeds {
  private static final HtmlTemplate FEED = HtmlTemplate.load("pages/feed");
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Longer lines are folded: they continue after a space. */
  private static final int LINE_BYTES = 75;

  /** The duration of an event without an end time. */
  private static final Duration DEFAULT_DURATION = Duration.ofHours(2);

  private EventCalendarFeeds() {}

  /** The shows that have a date, as a calendar. */
  static byte[] renderCalendar(List<PublicEventListing> shows, String origin) {
    StringBuilder text = new StringBuilder();
    appendLine(text, "BEGIN", "VCALENDAR");
    appendLine(text, "VERSION", "2.0");
    appendLine(text, "PRODID", "-//Seatkeeper//Shows//EN");
    for (PublicEventListing show : shows) {
      Instant starts = show.starts();
      if (starts != null) {
        Instant ends = show.ends() == null ? starts.plus(DEFAULT_DURATION) : show.ends();
        appendLine(text, "BEGIN", "VEVENT");
        appendLine(text, "UID", show.event() + "@" + host(origin));
        appendLine(text, "DTSTAMP", STAMP.format(show.changed()));
        appendLine(text, "SEQUENCE", sequenceNumber(show));
        appendLine(text, "STATUS", isCancelled(show) ? "CANCELLED" : "CONFIRMED");
        appendLine(text, "DTSTART", STAMP.format(starts));
        appendLine(text, "DTEND", STAMP.format(ends));
        appendLine(text, "SUMMARY", escapeCalendarText(show.name()));
        appendLine(text, "LOCATION", escapeCalendarText(show.place().fullAddress()));
        appendLine(text, "DESCRIPTION", escapeCalendarText(Markdown.toPlainText(show.text())));
        appendLine(text, "URL", origin + EventListingPage.eventPath(show));
        appendLine(text, "END", "VEVENT");
      }
    }
    appendLine(text, "END", "VCALENDAR");
    return text.toString().getBytes(UTF_8);
  }

  private static boolean isCancelled(PublicEventListing show) {
    return show.sale() == PublicEventListing.Sale.CALLED_OFF;
  }

  /** The revision number: calendars ignore an entry with a lower one than they already have. */
  private static String sequenceNumber(PublicEventListing show) {
    return Long.toString(Duration.between(show.created(), show.changed()).toSeconds());
  }

  private static String host(String origin) {
    return origin.replaceFirst("^https?://", "");
  }

  private static String escapeCalendarText(String text) {
    return text.replace("\\", "\\\\")
        .replace(";", "\\;")
        .replace(",", "\\,")
        .replace("\r\n", "\n")
        .replace("\r", "\n")
        .replace("\n", "\\n");
  }

  private static void appendLine(StringBuilder text, String name, String value) {
    if (value.isEmpty()) {
      return;
    }
    String line = name + ":" + value;
    int bytes = 0;
    for (int i = 0; i < line.length(); i += Character.charCount(line.codePointAt(i))) {
      String character = Character.toString(line.codePointAt(i));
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
  static byte[] renderAtom(List<PublicEventListing> shows, EventListingTexts texts, String origin) {
    Instant updateTime =
        shows.stream()
            .map(PublicEventListing::changed)
            .max(Instant::compareTo)
            .orElse(Instant.EPOCH);
    List<FeedEntry> entries =
        shows.stream()
            .sorted((first, other) -> other.changed().compareTo(first.changed()))
            .map(show -> feedEntry(show, texts, origin))
            .toList();
    String title = texts.text("shows.title");
    return FEED.render(
            Map.of("origin", origin, "title", title, "updated", updateTime, "entries", entries))
        // XML cannot represent these control characters, not even as entities.
        .replaceAll("[\\p{Cntrl}&&[^\\t\\n]]", " ")
        .getBytes(UTF_8);
  }

  record FeedEntry(String path, String title, Instant updated, String author, String summary) {}

  private static FeedEntry feedEntry(
      PublicEventListing show, EventListingTexts texts, String origin) {
    Instant starts = show.starts();
    String when =
        starts == null
            ? ""
            : "%s, %s. "
                .formatted(
                    texts.formatDay(starts, show.zone()), texts.formatTime(starts, show.zone()));
    return new FeedEntry(
        EventListingPage.eventPath(show),
        show.name(),
        show.changed(),
        show.organiser().isEmpty() ? host(origin) : show.organiser(),
        (isCancelled(show) ? texts.saleStatus(show) + ". " : "")
            + when
            + show.place().fullAddress());
  }
}
