package io.seatkeeper.server.cli;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and prints timestamps on the command line: a date, a time, and a zone unless it is the
 * local one.
 */
final class TimestampArgument {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(\\d{4}-\\d{2}-\\d{2})[T ])?(\\d{2}:\\d{2}(?::\\d{2}(?:\\.\\d{1,9})?)?)"
              + " ?([A-Za-z+-]\\S*)?");

  private static final DateTimeFormatter OUTPUT_FORMAT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS xxx", Locale.ROOT);

  private TimestampArgument() {}

  /**
   * Parses a timestamp.
   *
   * @param defaultZone the default zone
   * @param now a time without a date means its last occurrence before this instant
   * @throws CommandException if it is invalid, or a clock change skips or repeats it
   */
  static Instant parse(String text, ZoneId defaultZone, Instant now) {
    Matcher form = FORM.matcher(text.strip());
    if (!form.matches()) {
      throw invalidTime(
          text,
          "write it as 2026-12-18 20:15:30, optionally followed by +01:00, Z or Europe/Paris");
    }
    try {
      ZoneId zone = form.group(3) == null ? defaultZone : ZoneId.of(form.group(3));
      LocalTime time = LocalTime.parse(form.group(2));
      if (form.group(1) != null) {
        return toInstant(text, LocalDate.parse(form.group(1)).atTime(time), zone);
      }
      LocalDate today = now.atZone(zone).toLocalDate();
      Instant last = toInstant(text, today.atTime(time), zone);
      return last.isAfter(now) ? toInstant(text, today.minusDays(1).atTime(time), zone) : last;
    } catch (DateTimeException e) {
      throw invalidTime(text, String.valueOf(e.getMessage()));
    }
  }

  private static Instant toInstant(String text, LocalDateTime localTime, ZoneId zone) {
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(localTime);
    if (offsets.isEmpty()) {
      throw invalidTime(text, "the clocks in " + zone + " went forward and skipped it");
    }
    if (offsets.size() > 1) {
      throw invalidTime(
          text,
          "the clocks in "
              + zone
              + " went back, so it occurred twice; add "
              + offsets.get(0)
              + " or "
              + offsets.get(1)
              + " after it");
    }
    return localTime.toInstant(offsets.getFirst());
  }

  private static CommandException invalidTime(String text, String reason) {
    return new CommandException(
        ExitCode.USAGE, "'" + text + "' is not a valid time: " + reason + ".");
  }

  /** Formats an instant in a zone, followed by UTC. */
  static String format(Instant moment, ZoneId defaultZone) {
    return OUTPUT_FORMAT.format(moment.atZone(defaultZone)) + " (" + moment + ")";
  }
}
