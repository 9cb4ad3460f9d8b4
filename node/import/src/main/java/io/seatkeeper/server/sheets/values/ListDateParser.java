package io.seatkeeper.server.sheets.values;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the dates of a list as people and spreadsheets write them. Whether 1/2/2027 is in January
 * is inferred from the list's other dates, and never guessed.
 */
public final class ListDateParser {
  private static final Pattern TIME =
      Pattern.compile(
          "(?i)(?:[ ,]+|T)(\\d\\d?):(\\d\\d)(?::\\d\\d(?:\\.\\d+)?)? ?(am|pm|uhr|h)?"
              + " ?(Z|[+-]\\d\\d:?\\d\\d)?$");
  private static final Pattern NUMBERS =
      Pattern.compile("(\\d{1,4})([-./]) ?(\\d\\d?)\\2 ?(\\d{1,4})\\.?");
  private static final Pattern PART = Pattern.compile("(\\d{1,4})(?:st|nd|rd|th|er)?|\\p{L}+");
  private static final Map<String, Integer> MONTHS = months();

  /** A date that has lost its format counts the days since this one: 40000 is in 2009. */
  private static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);

  private static final Pattern SERIAL = Pattern.compile("[4-7]\\d{4}");
  private static final int MAX_LENGTH = 60;

  private boolean hasDayFirst;
  private boolean hasMonthFirst;

  /** Thrown for an invalid or ambiguous date; the message is for the user. */
  public static final class NoDateException extends Exception {
    NoDateException(String cell, String reason) {
      super(
          ExampleCollector.truncate(cell) + " " + reason + ". Write it as in 2027-03-31.",
          null,
          false,
          false);
    }
  }

  /** Learns from all dates of a list. */
  public ListDateParser(List<String> cells) {
    for (String cell : cells) {
      Matcher numbers = NUMBERS.matcher(withoutTime(cell));
      if (numbers.matches() && numbers.group(1).length() < 3) {
        hasDayFirst |= groupAsInt(numbers, 1) > 12;
        hasMonthFirst |= groupAsInt(numbers, 3) > 12;
      }
    }
  }

  private static Map<String, Integer> months() {
    Map<String, Integer> months = new HashMap<>(Map.of("sept", 9, "mrz", 3));
    for (String language : List.of("en", "de", "fr", "es", "it")) {
      for (Month month : Month.values()) {
        for (TextStyle style :
            List.of(TextStyle.FULL, TextStyle.SHORT, TextStyle.SHORT_STANDALONE)) {
          months.put(
              ColumnHeaderNormalizer.normalise(month.getDisplayName(style, Locale.of(language))),
              month.getValue());
        }
      }
    }
    return months;
  }

  private static String withoutTime(String cell) {
    return cell.length() > MAX_LENGTH
        ? ""
        : TIME.matcher(DateCorruptedRange.displayText(cell)).replaceFirst("");
  }

  /**
   * The moment that a cell means.
   *
   * @param isEnd whether a day without a time counts to its end
   */
  public Instant read(String cell, ZoneId zone, boolean isEnd) throws NoDateException {
    try {
      LocalDate day = parseDate(cell);
      Matcher time = TIME.matcher(DateCorruptedRange.displayText(cell));
      if (!time.find()) {
        return day.plusDays(isEnd ? 1 : 0).atStartOfDay(zone).toInstant();
      }
      String half = Objects.requireNonNullElse(time.group(3), "").toLowerCase(Locale.ROOT);
      int hour = groupAsInt(time, 1);
      hour = half.equals("am") ? hour % 12 : half.equals("pm") ? hour % 12 + 12 : hour;
      ZoneId timeZone =
          time.group(4) == null ? zone : ZoneOffset.of(time.group(4).toUpperCase(Locale.ROOT));
      // Programs write a day without a time as its midnight.
      boolean isDay = isEnd && hour == 0 && groupAsInt(time, 2) == 0 && time.group(4) == null;
      return day.plusDays(isDay ? 1 : 0)
          .atTime(hour, groupAsInt(time, 2))
          .atZone(timeZone)
          .toInstant();
    } catch (DateTimeException _) {
      throw new NoDateException(cell, "is not a date");
    }
  }

  private LocalDate parseDate(String cell) throws NoDateException {
    String text = withoutTime(cell);
    if (SERIAL.matcher(text).matches()) {
      return DAY_ZERO.plusDays(Integer.parseInt(text));
    }
    Matcher numbers = NUMBERS.matcher(text);
    if (!numbers.matches()) {
      return parseWithMonthName(text, cell);
    }
    int first = groupAsInt(numbers, 1);
    int second = groupAsInt(numbers, 3);
    if (numbers.group(1).length() > 2) {
      return LocalDate.of(expandYear(first), second, groupAsInt(numbers, 4));
    }
    boolean isClear =
        numbers.group(2).equals(".") || first == second || Math.max(first, second) > 12;
    if (!isClear && hasDayFirst == hasMonthFirst) {
      throw new NoDateException(cell, "could have either the day or the month first");
    }
    boolean isMonthFirst = isClear ? second > 12 : hasMonthFirst;
    return LocalDate.of(
        expandYear(groupAsInt(numbers, 4)),
        isMonthFirst ? first : second,
        isMonthFirst ? second : first);
  }

  /** As in "31 March 2027", "Mar 31, 2027" or "31-Mar-27". */
  private static LocalDate parseWithMonthName(String text, String cell) throws NoDateException {
    List<Integer> numbers = new ArrayList<>();
    int month = 0;
    for (MatchResult part : PART.matcher(text).results().toList()) {
      if (part.group(1) == null) {
        month = MONTHS.getOrDefault(ColumnHeaderNormalizer.normalise(part.group()), month);
      } else {
        numbers.add(Integer.parseInt(part.group(1)));
      }
    }
    if (month == 0 || numbers.size() != 2) {
      throw new NoDateException(cell, "is not a date with a day, a month and a year");
    }
    List<Integer> dayFirst = numbers.getFirst() > 31 ? numbers.reversed() : numbers;
    return LocalDate.of(expandYear(dayFirst.getLast()), month, dayFirst.getFirst());
  }

  private static int expandYear(int year) {
    return year < 100 ? 2000 + year : year;
  }

  private static int groupAsInt(Matcher match, int group) {
    return Integer.parseInt(match.group(group));
  }
}
