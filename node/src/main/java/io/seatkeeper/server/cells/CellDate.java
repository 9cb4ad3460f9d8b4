package io.seatkeeper.server.cells;

import java.util.regex.Pattern;

/** Finds the dates that a spreadsheet has made of ranges such as 1-12, as it saves them in CSV. */
public final class CellDate {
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
  private static final int SHORTEST = 4;

  private CellDate() {}

  /** Whether a cell has one. */
  public static boolean isOne(String cell) {
    return cell.length() >= SHORTEST && !SeatNames.isNumber(cell) && DATE.matcher(cell).matches();
  }
}
