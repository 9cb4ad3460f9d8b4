package io.seatkeeper.server.sheets.values;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A cell that describes the location of its seats, such as "Stalls Row A Seat 1" or "Row A, 1-24".
 *
 * @param section empty where the cell has none
 * @param seats the rest, without the word for a seat
 */
public record SeatPhrase(String section, String row, String seats) {
  /** The word for a row, in the languages of the headers. */
  public static final String ROW = "(?:row|reihe|rang|rangée|fila|fileira|rij|rad|rząd|řada)";

  private static final String SEAT =
      "(?:seats?|platz|plätze|sitze?|places?|sièges?|asientos?|butacas?|post[oi]|stoel|lugar)";
  private static final String BETWEEN = "[ ,;:./-]";
  private static final int MAX_LENGTH = 200;
  private static final Pattern WESTERN =
      Pattern.compile(
          "(?iu)(?:(.*?)"
              + BETWEEN
              + "++)??"
              + ROW
              + BETWEEN
              + "++([\\p{L}\\d]{1,4})"
              + BETWEEN
              + "++(?:"
              + SEAT
              + BETWEEN
              + "*+)?(?:n[or°º]\\.? ?)?(.*\\d.*)");

  /** The signs for row and seat stand behind their names. */
  private static final Pattern ASIAN =
      Pattern.compile("(.*?) ?([A-Za-z]{1,3}|\\d{1,4}) ?[列排열행] ?(\\d.*?) ?[番号號座번]席?");

  /** Reads a cell; null when it names no row. */
  public static @Nullable SeatPhrase of(String cell) {
    if (cell.length() > MAX_LENGTH) {
      return null;
    }
    for (Pattern pattern : List.of(WESTERN, ASIAN)) {
      Matcher place = pattern.matcher(cell);
      if (place.matches()) {
        return new SeatPhrase(
            Objects.requireNonNullElse(place.group(1), ""), place.group(2), place.group(3));
      }
    }
    return null;
  }
}
