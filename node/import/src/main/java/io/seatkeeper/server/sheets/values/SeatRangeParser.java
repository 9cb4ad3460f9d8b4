package io.seatkeeper.server.sheets.values;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a list or range of seats, such as "1-12, 12b, 13-20" or "from 1 to 19 odd". */
final class SeatRangeParser {
  private static final int MAX_IN_RANGE = 1_000;
  private static final int MAX_DIGITS = 6;
  private static final Pattern WORD =
      Pattern.compile("\\d++[A-Za-z](?![\\p{L}\\d])|\\d+|\\p{L}+|\\.{2,}|[^\\s()\\[\\].:°#]");
  private static final Pattern NO_LETTERS = Pattern.compile("[^\\p{L}]+");

  private static final Set<String> TO =
      words("- – — ~ 〜 .. ... … to thru through till until bis à au a al hasta tot até");
  private static final Set<String> AND = words(", ; + & 、 and und et y e");
  private static final Set<String> AISLES = words("| aisle gang allée couloir pasillo corridoio");
  private static final Set<String> ODD = words("odd ungerade impair impairs impar impares dispari");
  private static final Set<String> EVEN = words("even gerade pair pairs par pares pari");
  private static final Set<String> FILLER_WORDS =
      words(
          "seat seats number numbers no nos nr n from platz plätze sitz sitze von place places"
              + " siège sièges de du asiento asientos butacas del desde posto posti da dal 番 号");

  private final List<String> names = new ArrayList<>();
  private final List<Integer> aisles = new ArrayList<>();
  private final SheetRow row;
  private boolean namesSides;

  /**
   * Begins a cell.
   *
   * @param row whose other cells may say that only odd or even numbers are meant
   */
  SeatRangeParser(SheetRow row) {
    this.row = row;
  }

  private static Set<String> words(String text) {
    return Set.of(text.split(" ", -1));
  }

  static boolean isAisle(String text) {
    return AISLES.contains(text.toLowerCase(Locale.ROOT));
  }

  /** The seats; null when a word is unknown, or a range cannot be meant. */
  @Nullable SeatRangeCell read(String text) {
    List<String> part = new ArrayList<>();
    Matcher words = WORD.matcher(text);
    while (words.find()) {
      String word = words.group();
      boolean isAisle = isAisle(word);
      if (!isAisle && !AND.contains(word.toLowerCase(Locale.ROOT))) {
        part.add(word);
        continue;
      }
      if (!parsePart(part)) {
        return null;
      }
      part.clear();
      if (isAisle && !names.isEmpty()) {
        aisles.add(names.size() - 1);
      }
    }
    return parsePart(part) ? new SeatRangeCell("", "", names, aisles, namesSides) : null;
  }

  /** Takes a range, or single seats. */
  private boolean parsePart(List<String> part) {
    List<String> numbers = new ArrayList<>();
    int parity = -1;
    int joinedAt = -1;
    boolean isStrange = false;
    for (String word : part) {
      String lowerCase = word.toLowerCase(Locale.ROOT);
      if (Character.isDigit(word.charAt(0))) {
        numbers.add(word);
      } else if (TO.contains(lowerCase)) {
        joinedAt = joinedAt < 0 ? numbers.size() : joinedAt;
      } else if (ODD.contains(lowerCase) || EVEN.contains(lowerCase)) {
        parity = ODD.contains(lowerCase) ? 1 : 0;
      } else {
        isStrange |= !FILLER_WORDS.contains(lowerCase);
      }
    }
    // People say more of a side, such as "odd numbers, on the left".
    if ((isStrange && parity < 0) || names.size() > MAX_IN_RANGE) {
      return false;
    }
    if (joinedAt < 0) {
      names.addAll(numbers);
      return true;
    }
    return numbers.size() == 2
        && joinedAt == 1
        && expandRange(numbers.get(0), numbers.get(1), parity);
  }

  /** In many theatres odd numbers are on one side and even ones on the other. */
  private boolean expandRange(String first, String last, int statedParity) {
    if (!isRangeBound(first) || !isRangeBound(last)) {
      return false;
    }
    int from = Integer.parseInt(first);
    int to = Integer.parseInt(last);
    boolean isLineOfOneSide =
        (to - from) % 2 == 0 && row.cells().stream().anyMatch(SeatRangeParser::mentionsOddOrEven);
    int parity = statedParity < 0 && isLineOfOneSide ? from % 2 : statedParity;
    if ((from > to && parity < 0) || Math.abs(to - from) > MAX_IN_RANGE) {
      return false;
    }
    namesSides |= parity >= 0;
    for (int step = 0; step <= Math.abs(to - from); step++) {
      int number = from > to ? from - step : from + step;
      if (parity < 0 || number % 2 == parity) {
        names.add(Integer.toString(number));
      }
    }
    return true;
  }

  private static boolean isRangeBound(String word) {
    return word.length() <= MAX_DIGITS && SeatRangeCell.isNumber(word);
  }

  private static boolean mentionsOddOrEven(String text) {
    return NO_LETTERS
        .splitAsStream(text.toLowerCase(Locale.ROOT))
        .anyMatch(word -> ODD.contains(word) || EVEN.contains(word));
  }
}
