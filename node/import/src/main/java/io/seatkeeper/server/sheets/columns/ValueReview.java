package io.seatkeeper.server.sheets.columns;

import io.seatkeeper.server.question.ListSample.ColumnValue;
import io.seatkeeper.server.question.ListSample.ColumnValues;
import io.seatkeeper.server.sheets.columns.ColumnProfile.Value;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the values of one column, and proposes yes or no for those that are not understood. */
final class ValueReview {
  private static final int MAX_EXAMPLES = 5;

  private final ColumnProfile column;
  private final ColumnAnswer answer;
  private final ColumnVocabulary vocabulary;
  private final boolean hasYesOrNo;
  private final List<ColumnValue> listed = new ArrayList<>();
  private final List<ColumnValue> open = new ArrayList<>();

  ValueReview(ColumnProfile column, ColumnAnswer answer, ColumnVocabulary vocabulary) {
    this.column = column;
    this.answer = answer;
    this.vocabulary = vocabulary;
    this.hasYesOrNo = vocabulary.hasYesOrNo(answer.meaning(), column);
    // The next file has other dates, so an answer for a single one would be of no use.
    boolean skipsSingles = hasYesOrNo && column.shape() == ValueShape.DATE;
    List<Value> values =
        column.values().stream()
            .filter(value -> !skipsSingles || value.rows() > 1 || !isDate(value))
            .sorted(Comparator.comparing(value -> value.rows() == 1 && read(value.text()) == null))
            .limit(ColumnProfile.FEW)
            .toList();
    values.forEach(value -> add(ColumnAnswer.keyOf(value.text()), value.text(), value.rows()));
    List<Value> others = column.values().stream().filter(value -> !values.contains(value)).toList();
    others.stream()
        .min(Comparator.comparing(value -> read(value.text()) != null))
        .ifPresent(example ->
            add(
                ColumnAnswer.OTHERS,
                example.text(),
                others.stream().mapToInt(Value::rows).sum() + column.untrackedRows()));
    if (column.emptyRows() > 0) {
      add("", "", column.emptyRows());
    }
  }

  private static boolean isDate(Value value) {
    return ValueShape.of(value.text()) == ValueShape.DATE;
  }

  private void add(String key, String text, int rows) {
    Boolean known = read(text);
    boolean isOpen = hasYesOrNo && known == null;
    ColumnValue value =
        new ColumnValue(
            key,
            ExampleCollector.truncate(text),
            rows,
            isOpen ? Boolean.valueOf(propose(text)) : known);
    listed.add(value);
    if (isOpen) {
      open.add(value);
    }
  }

  private @Nullable Boolean read(String text) {
    return hasYesOrNo ? answer.read(text, readKeyword(text)) : null;
  }

  private @Nullable Boolean readKeyword(String text) {
    return isCross(text) ? null : vocabulary.readKeyword(answer.meaning(), column, text);
  }

  /** An x is a tick, unless the column has another one. */
  private boolean isCross(String text) {
    return text.equalsIgnoreCase("x")
        && column.anyMatch(other -> !other.equalsIgnoreCase("x") && CellWords.isYes(other));
  }

  /** Without a hint, a value is the opposite of the known ones, and most rows are ordinary. */
  private boolean propose(String text) {
    boolean usual = List.of(ColumnVocabulary.STATUS, "active").contains(answer.meaning());
    Boolean hint = vocabulary.proposeAnswer(answer.meaning(), column, text);
    if (text.isEmpty() && hint == null) {
      // Beside only ticks or only dates, as under "Paid" or "Paid on", an empty cell means no.
      return usual
          && !(column.shape() == ValueShape.DATE
              || column.allMatch(CellWords::isYes)
              || column.saysNone());
    }
    if (hint != null) {
      return hint && !isCross(text);
    }
    // Two words are probably yes and no. Among empty cells, any other words are marks.
    boolean isPair = column.values().size() == 2 && column.shape() == ValueShape.TERM;
    if (column.shape() == ValueShape.DATE
        || (usual ? column.values().size() == 1 : column.emptyRows() > 0 && !isPair)) {
      return true;
    }
    if (column.values().size() > ColumnProfile.FEW && !column.hasCategories()) {
      return usual;
    }
    Value first =
        column.values().stream()
            .filter(value -> !Objects.equals(readOrHint(value.text()), !usual))
            .min(Comparator.comparing(value -> readOrHint(value.text()) == null))
            .orElseThrow();
    return first.text().equals(text) == usual;
  }

  private @Nullable Boolean readOrHint(String text) {
    Boolean known = read(text);
    return known != null ? known : vocabulary.proposeAnswer(answer.meaning(), column, text);
  }

  boolean hasYesOrNo() {
    return hasYesOrNo;
  }

  /** The values that a person must decide, each with its proposed answer. */
  List<ColumnValue> openValues() {
    return open;
  }

  ColumnAnswer proposal() {
    Map<String, Boolean> proposals = new LinkedHashMap<>();
    open.forEach(value -> proposals.put(value.key(), Boolean.TRUE.equals(value.yes())));
    return answer.withDefaults(proposals);
  }

  /** The answer without what keywords say anyway, which may be different in the next list. */
  ColumnAnswer ownAnswer() {
    return answer.without(
        listed.stream()
            .filter(value -> hasYesOrNo && value.yes() != null)
            .filter(value -> Objects.equals(value.yes(), readKeyword(value.text())))
            .map(ColumnValue::key)
            .toList());
  }

  ColumnValues values() {
    return new ColumnValues(
        column.column() + 1, ExampleCollector.truncate(column.heading()), listed);
  }

  /** As in {@code Lapsed (12 rows), Suspended (1 row)}. */
  static String examples(List<ColumnValue> values) {
    return values.stream()
            .limit(MAX_EXAMPLES)
            .map(value ->
                (value.key().equals(ColumnAnswer.OTHERS) ? "others such as " : "")
                    + (value.text().isEmpty() ? "empty" : value.text())
                    + " ("
                    + value.rows()
                    + (value.rows() == 1 ? " row)" : " rows)"))
            .collect(Collectors.joining(", "))
        + (values.size() > MAX_EXAMPLES ? " and more" : "");
  }
}
