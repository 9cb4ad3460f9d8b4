package io.seatkeeper.server.sheets.columns;

import io.seatkeeper.server.sheets.values.ColumnHeaderNormalizer;
import io.seatkeeper.server.sheets.values.DateCorruptedRange;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The values of one column, counted. Case is ignored, and placeholders count as empty. */
public final class ColumnProfile {
  /** Up to so many values can be shown and answered one by one. */
  static final int FEW = 12;

  private static final int MAX_TRACKED = 1_000;

  /** The most values of a category, such as the performances of a season. */
  private static final int MAX_CATEGORIES = 100;

  /** In a list this short, a category need not repeat a value. */
  private static final int MAX_UNREPEATED = 4;

  private static final Pattern FREE_TEXT =
      Pattern.compile(
          "not[ae]s?$|notiz|comment|kommentar|remar|bemerk|anmerk|observa|descri|company|firma");

  private final int column;
  private final String heading;
  private final int rows;
  private final List<Value> values;
  private final ValueShape shape;
  private int filled;
  private int untracked;
  private boolean saysNone;

  /** A value in its first spelling, with the number of rows that have it. */
  public record Value(String text, int rows) {}

  /**
   * @param column counted from 0
   */
  public ColumnProfile(int column, String heading, List<SheetRow> lines) {
    this.column = column;
    this.heading = heading;
    this.rows = lines.size();
    Map<String, Value> byKey = new LinkedHashMap<>();
    for (SheetRow row : lines) {
      String text = textOf(row.cell(column));
      saysNone |= row.cell(column).equalsIgnoreCase("none");
      if (!text.isEmpty()) {
        filled++;
        String key = text.toLowerCase(Locale.ROOT);
        Value before = byKey.get(key);
        if (before != null) {
          byKey.put(key, new Value(before.text, before.rows + 1));
        } else if (byKey.size() < MAX_TRACKED) {
          byKey.put(key, new Value(text, 1));
        } else {
          untracked++;
        }
      }
    }
    values =
        byKey.values().stream().sorted(Comparator.comparingInt(Value::rows).reversed()).toList();
    shape = commonShape(values);
  }

  /** A cell as it is counted, shown and answered. */
  static String textOf(String cell) {
    return CellWords.withoutPlaceholder(DateCorruptedRange.displayText(cell));
  }

  /** The shape of more than half of the values. A mixture is free text. */
  private static ValueShape commonShape(List<Value> values) {
    Map<ValueShape, Integer> counts = new EnumMap<>(ValueShape.class);
    values.forEach(value -> counts.merge(ValueShape.of(value.text), 1, Integer::sum));
    // A few words, such as "never" or "unlimited", do not hide dates or numbers.
    int terms = counts.getOrDefault(ValueShape.TERM, 0);
    for (ValueShape shape : List.of(ValueShape.DATE, ValueShape.SMALL_NUMBER)) {
      int count = counts.getOrDefault(shape, 0);
      if (count > 0 && 2 * count >= values.size() - Math.min(terms, 1)) {
        return shape;
      }
    }
    return counts.entrySet().stream()
        .filter(entry -> 2 * entry.getValue() > values.size())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(ValueShape.SENTENCE);
  }

  /** Whether ignoring the column could change who gets what, judged by its values alone. */
  public boolean mayMatter() {
    if (isConstant() || isRunningNumber() || isHeadedAsFreeText()) {
      return false;
    }
    return switch (shape) {
      case DATE, SMALL_NUMBER -> true;
      case CONTACT -> false;
      case AMOUNT -> isFewOrRepeated() || emptyRows() > 0 || anyMatch(CellWords::isNo);
      case TERM -> isFewOrRepeated();
      case IDENTIFIER, NAME, SENTENCE ->
          hasRepeats()
              || (values.size() <= MAX_UNREPEATED
                  && (anyMatch(CellWords::isYesOrNo) || shareWord()));
    };
  }

  /** As "paid by card" and "not yet paid" do, in any language. */
  private boolean shareWord() {
    return emptyRows() == 0
        && ColumnHeaderNormalizer.wordsOf(values.getFirst().text).stream()
            .filter(word -> word.length() > 3)
            .anyMatch(
                word -> allMatch(text -> ColumnHeaderNormalizer.wordsOf(text).contains(word)));
  }

  /** In a short list, only the heading tells remarks or firms of one word from statuses. */
  private boolean isHeadedAsFreeText() {
    return isUnique()
        && shape.isWords()
        && headingHas(FREE_TEXT)
        && !anyMatch(CellWords::isYesOrNo);
  }

  private boolean isFewOrRepeated() {
    return values.size() <= MAX_UNREPEATED || hasRepeats();
  }

  private boolean hasRepeats() {
    return values.size() <= FEW ? !isUnique() : hasCategories();
  }

  /** Whether all rows have the same value, or none. */
  public boolean isConstant() {
    return filled == 0 || (values.size() == 1 && filled == rows);
  }

  /** Whether a few values recur, or cover most rows beside some remarks. */
  public boolean hasCategories() {
    if (values.size() <= FEW) {
      return filled > 0 && 2 * filled >= 3 * values.size();
    }
    List<Value> frequent =
        values.stream().limit(MAX_CATEGORIES).filter(value -> value.rows >= 5).toList();
    return 2 * frequent.stream().mapToInt(Value::rows).sum() > filled;
  }

  /** Whether no two rows have the same value. */
  public boolean isUnique() {
    return filled > 0 && values.getFirst().rows == 1;
  }

  /** Whether the rows are only numbered. In a short list, 1, 2 and 3 may also be quantities. */
  private boolean isRunningNumber() {
    if (!isUnique() || filled < rows || !allMatch(text -> text.matches("\\d{1,9}"))) {
      return false;
    }
    int first = Integer.parseInt(values.getFirst().text);
    boolean isNumbering =
        shape == ValueShape.SMALL_NUMBER ? first <= 1 && rows > MAX_UNREPEATED : rows > 2;
    return (rows > FEW || (column == 0 && isNumbering))
        && IntStream.range(0, values.size())
            .allMatch(i -> Integer.parseInt(values.get(i).text) == first + i);
  }

  /** The largest small number; 0 for none. */
  public int maxNumber() {
    return values.stream()
        .filter(value -> ValueShape.of(value.text) == ValueShape.SMALL_NUMBER)
        .mapToInt(value -> Integer.parseInt(ValueShape.withoutZeroFraction(value.text)))
        .max()
        .orElse(0);
  }

  public boolean anyMatch(Predicate<String> test) {
    return values.stream().map(Value::text).anyMatch(test);
  }

  /** False for an empty column. */
  public boolean allMatch(Predicate<String> test) {
    return filled > 0 && !anyMatch(test.negate());
  }

  public int column() {
    return column;
  }

  public String heading() {
    return heading;
  }

  /** Whether any word of the heading begins with a keyword. */
  public boolean headingHas(Pattern keywords) {
    return ColumnHeaderNormalizer.wordsOf(heading).stream()
        .anyMatch(word -> keywords.matcher(word).lookingAt());
  }

  public ValueShape shape() {
    return shape;
  }

  /** The most frequent first, and at most {@value #MAX_TRACKED}. */
  public List<Value> values() {
    return values;
  }

  /** Whether an empty cell is written "none", which as a status may also mean "not paid". */
  public boolean saysNone() {
    return saysNone;
  }

  public int rows() {
    return rows;
  }

  public int emptyRows() {
    return rows - filled;
  }

  /** The rows whose value is not among {@link #values}. */
  int untrackedRows() {
    return untracked;
  }

  /** As in {@code column 3 (Status)}. */
  public String describe() {
    return "column "
        + (column + 1)
        + (heading.isEmpty() ? "" : " (" + ExampleCollector.truncate(heading) + ")");
  }
}
