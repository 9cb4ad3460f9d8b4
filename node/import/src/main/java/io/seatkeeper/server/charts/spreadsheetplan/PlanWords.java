package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.sheets.values.ColumnHeaderNormalizer;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SeatPhrase;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises the texts of a seating plan whose position does not tell what they are. */
public final class PlanWords {
  /** Up to LXXXIX. */
  private static final String ROMAN = "(?=[IVXL]{4})(?:XL|L?X{0,3})(?:IX|IV|V?I{0,3})";

  private static final Pattern ROW =
      Pattern.compile(
          "(?iu)"
              + SeatPhrase.ROW
              + "[ .:]*([\\p{L}\\d]{1,4}|"
              + ROMAN
              + ")|r(\\d{1,3})|(\\p{L}{1,3}|"
              + ROMAN
              + ")");
  private static final Set<String> STAGE =
      Set.of(
          "stage",
          "screen",
          "buhne",
          "leinwand",
          "scene",
          "ecran",
          "escenario",
          "pantalla",
          "palco",
          "palcoscenico",
          "schermo",
          "podium");

  /** Labels between rows that do not name a section. */
  private static final Set<String> PASSAGE_WORDS =
      Set.of(
          "aisle",
          "gangway",
          "exit",
          "entrance",
          "door",
          "stairs",
          "gang",
          "ausgang",
          "eingang",
          "treppe",
          "allee",
          "sortie",
          "entree",
          "pasillo",
          "salida",
          "entrada",
          "corridoio",
          "uscita",
          "ingresso");

  private static final Set<String> SIDE_HEADINGS =
      Set.of(
          "total",
          "count",
          "seats",
          "places",
          "platze",
          "sitze",
          "anzahl",
          "summe",
          "capacity",
          "cost",
          "prices",
          "preise");

  private static final Set<String> COLUMN_WORDS = Set.of("col", "column", "columns", "spalte");
  private static final Pattern CAPTION_SEPARATOR = Pattern.compile("[/\\\\|]");
  private static final Pattern ROMAN_NUMERAL = Pattern.compile("[IVXL]{1,8}");
  private static final Pattern NUMBERED = Pattern.compile("(\\D*)(\\d{1,4})\\D?");

  private PlanWords() {}

  public static boolean isStage(String text) {
    return STAGE.contains(ColumnHeaderNormalizer.normalise(text));
  }

  public static boolean isPassage(String text) {
    return PASSAGE_WORDS.contains(ColumnHeaderNormalizer.normalise(text));
  }

  /** Whether a text is a row's name wherever it stands, as A, VII and Row 7 are. */
  public static boolean isRowName(String text) {
    return ROW.matcher(text).matches();
  }

  /** Returns a row label without the word for a row. */
  public static String rowName(String text) {
    Matcher row = ROW.matcher(text);
    return row.matches()
        ? Stream.of(row.group(1), row.group(2), row.group(3))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(text)
        : text;
  }

  /** Whether a text says what the labels beside it are, as Seat, No. and Row/Seat do. */
  public static boolean isCaption(String text) {
    return text.length() > 1
        && !isUpperCasePair(text)
        && CAPTION_SEPARATOR.splitAsStream(text).allMatch(PlanWords::isCaptionWord);
  }

  /** Rows run from AA to ZZ, past NO and NR. */
  private static boolean isUpperCasePair(String text) {
    return text.length() == 2 && text.chars().allMatch(Character::isUpperCase);
  }

  private static boolean isCaptionWord(String word) {
    Column meaning = SeatListColumnMapping.meaningOf(word);
    return meaning == Column.ROW
        || meaning == Column.SEAT
        || SeatListColumnMapping.possibleMeanings(word).contains(Column.SEAT)
        || COLUMN_WORDS.contains(ColumnHeaderNormalizer.normalise(word));
  }

  /** Whether a text heads a column of prices, categories or seat counts. */
  public static boolean isSideHeading(String text) {
    Column column = SeatListColumnMapping.meaningOf(text);
    return column == Column.PRICE
        || column == Column.CATEGORY
        || column == Column.COUNT
        || SIDE_HEADINGS.contains(ColumnHeaderNormalizer.normalise(text))
        || (text.length() == 1 && Character.getType(text.charAt(0)) == Character.CURRENCY_SYMBOL);
  }

  /** Whether two labels could name adjacent rows. Venues skip labels such as 13 and I. */
  public static boolean areInSequence(String first, String other) {
    int distance = distance(first, other);
    return distance == 1 || distance == 2;
  }

  /** Returns how many rows apart two labels are; -1 if they are not of one series. */
  public static int distance(String oneLabel, String otherLabel) {
    String first = rowName(oneLabel).toUpperCase(Locale.ROOT);
    String other = rowName(otherLabel).toUpperCase(Locale.ROOT);
    Matcher oneNumber = NUMBERED.matcher(first);
    Matcher otherNumber = NUMBERED.matcher(other);
    if (first.equals(other)) {
      return 0;
    }
    if (oneNumber.matches() && otherNumber.matches()) {
      int step = Integer.parseInt(oneNumber.group(2)) - Integer.parseInt(otherNumber.group(2));
      return oneNumber.group(1).equals(otherNumber.group(1)) ? Math.max(1, Math.abs(step)) : -1;
    }
    if (first.length() + other.length() > 2
        && ROMAN_NUMERAL.matcher(first).matches()
        && ROMAN_NUMERAL.matcher(other).matches()) {
      return Math.abs(romanValue(first) - romanValue(other));
    }
    int last = first.length() - 1;
    boolean isSeries =
        first.length() == other.length()
            && (first.regionMatches(0, other, 0, last) || (isDoubled(first) && isDoubled(other)));
    return isSeries ? Math.abs(first.charAt(last) - other.charAt(last)) : -1;
  }

  private static boolean isDoubled(String name) {
    return name.chars().distinct().count() == 1;
  }

  private static int romanValue(String numeral) {
    List<Integer> digits = List.of(1, 5, 10, 50);
    int value = 0;
    int previous = 0;
    for (int i = 0; i < numeral.length(); i++) {
      int digit = digits.get("IVXL".indexOf(numeral.charAt(i)));
      value += digit > previous ? digit - 2 * previous : digit;
      previous = digit;
    }
    return value;
  }
}
