package io.seatkeeper.server.question;

import io.avaje.jsonb.Json;
import java.util.List;

/**
 * A question about a seat list that only a person can answer, by sending the list again with the
 * option set.
 *
 * @param code what is unclear, for programs
 * @param option the query parameter that answers
 * @param proposal the most likely value for it
 * @param about the columns that are unclear, counted from 1; none when it is about the whole list
 * @param choices the values to choose from; for columns, what each one of {@code about} can have
 * @param list the list's beginning, read as proposed
 */
@Json
public record SeatListImportQuestion(
    Code code,
    String option,
    String proposal,
    List<Integer> about,
    List<Choice> choices,
    ListSample list) {
  /** The kinds of ambiguity. The names are part of the API and never change. */
  public enum Code {
    /** Its letters read differently in several code pages. */
    ENCODING,
    /** Several sheets of the workbook have seats. */
    SHEET,
    /** There is no header row. */
    NO_HEADERS,
    /** A column may have the row or the section. */
    ROW_OR_SECTION,
    /** Two columns are called the same thing. */
    TWO_COLUMNS,
    /** Seats are duplicated, unless an unrecognised column holds their section. */
    MISSING_SECTION,
    /** A number may be the name of one seat, or how many there are. */
    NAME_OR_COUNT,
    /** A seat number may be the first of several. */
    FIRST_SEAT,
    /** Numbers may be prices or the names of categories. */
    PRICE_OR_CATEGORY,
    /** The seats of a row may stand in several orders. */
    ORDER,
    /** The last number in each row of a plan in cells may be a seat or the row's total. */
    ROW_TOTALS,
    /** The list has several venues. */
    VENUE,
    /** A list of buyers has several shows: which one is this event? */
    SHOW,
    /** A column that was not recognised may decide who gets which tickets. */
    UNKNOWN_COLUMN,
    /** Some values of a status or yes-or-no column are not understood, or mean unpaid. */
    STATUS,
    /** Some guests resemble ones that were imported before. */
    SIMILAR,
    /** The list has errors, which other meanings of its columns may resolve. */
    COLUMNS,
    /** A guest list names no seats, so the import would choose them. */
    NO_SEATS
  }

  /**
   * A possible value of the option.
   *
   * @param example how the list reads with it; empty if the value is self-explanatory
   */
  @Json
  public record Choice(String value, String example) {}

  public SeatListImportQuestion {
    about = List.copyOf(about);
    choices = List.copyOf(choices);
  }
}
