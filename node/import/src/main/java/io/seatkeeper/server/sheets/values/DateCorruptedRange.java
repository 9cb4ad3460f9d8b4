package io.seatkeeper.server.sheets.values;

import java.util.regex.Pattern;

/**
 * Detects ranges such as 1-12 that a spreadsheet converted to dates, in the form it saves them in
 * CSV.
 */
public final class DateCorruptedRange {
  private static final String MONTH =
      "(?:jan|janv|jän|ene|gen|feb|fév|févr|fev|mar|mär|mrz|mars|mrt|apr|avr|abr|may|mai|mag|mei"
          + "|jun|juin|giu|jul|juil|lug|aug|août|ago|sep|sept|set|oct|okt|ott|out|nov|dec|dez|déc"
          + "|dic)\\.?";
  private static final String YEAR = "(?:19|20)\\d\\d";
  private static final String TIME = "(?:[ T]\\d\\d?:[\\d:]+)?";
  private static final Pattern DATE =
      Pattern.compile(
          String.join(
              "|",
              "\\d\\d?(?:[-/]|\\. ?| )" + MONTH + "(?:[-/ ]\\d{2,4})?",
              MONTH + "[-/ ]\\d{2,4}",
              "\\d\\d?[-./]\\d\\d?[-./]" + YEAR + TIME,
              YEAR + "[-./]\\d\\d?[-./]\\d\\d?" + TIME,
              "\\d\\d?[月월] ?\\d\\d?[日일]"),
          Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

  /** No text of a cell has this sign. */
  private static final String MARK = "\0";

  private static final int MIN_LENGTH = 4;

  private DateCorruptedRange() {}

  /** Returns the cell text that represents a workbook's date, given in ISO 8601. */
  public static String markWorkbookDate(String date) {
    return MARK + date;
  }

  public static boolean isWorkbookDate(String cell) {
    return cell.startsWith(MARK);
  }

  /** A cell as people would read it. */
  public static String displayText(String cell) {
    return isWorkbookDate(cell)
        ? cell.substring(MARK.length()).replaceFirst("T00:00(:00)?$", "")
        : cell;
  }

  public static boolean looksLikeDate(String cell) {
    return cell.length() >= MIN_LENGTH
        && !SeatRangeCell.isNumber(cell)
        && DATE.matcher(cell).matches();
  }
}
