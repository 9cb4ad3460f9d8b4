package io.seatkeeper.server.sheets.columns;

import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.question.RememberedAnswers.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The remembered answers for one list's columns, as far as they still fit its values. */
final class ColumnMemory {
  private final ListLayout layout;
  private final ColumnVocabulary vocabulary;
  private final Map<Integer, Entry> earlier = new HashMap<>();

  ColumnMemory(ListLayout layout, AnswerMemory memory, ColumnVocabulary vocabulary) {
    this.layout = layout;
    this.vocabulary = vocabulary;
    memory
        .recall(layout.key())
        .forEach(entry -> earlier.put(layout.columns().get(entry.position()), entry));
  }

  boolean has(int column) {
    return earlier.containsKey(column);
  }

  /**
   * Returns null if the column's values now suggest another meaning, or if it is not read as a
   * status and has a word such as "cancelled" that it did not have then.
   */
  @Nullable ColumnAnswer recall(ColumnProfile column, String proposal) {
    Entry entry = earlier.get(column.column());
    if (entry == null) {
      return null;
    }
    ColumnAnswer answer = ColumnAnswer.parse(entry.answer());
    ColumnAnswer seenWarnings = ColumnAnswer.parse(entry.warnings());
    boolean isStale =
        !vocabulary.canHaveYesOrNo(answer.meaning())
            && (!List.of("", entry.proposed(), answer.meaning()).contains(proposal)
                || warnings(column).stream()
                    .anyMatch(text -> seenWarnings.read(text, null) == null));
    return isStale ? null : vocabulary.withoutOverruled(answer, column);
  }

  private List<String> warnings(ColumnProfile column) {
    return column.values().stream()
        .map(ColumnProfile.Value::text)
        .filter(vocabulary::isWarning)
        .toList();
  }

  /** An answer to be remembered, with the meaning that was proposed. */
  record Answered(ColumnProfile column, ColumnAnswer answer, String proposed) {}

  /** Empty for a list without headings. */
  List<RememberedAnswers> toStore(List<Answered> answered) {
    List<Entry> entries = new ArrayList<>();
    for (Answered entry : answered) {
      Entry before = earlier.get(entry.column.column());
      ColumnAnswer warnings =
          ColumnAnswer.ofValues("", warnings(entry.column), true)
              .withDefaults(ColumnAnswer.parse(before == null ? "" : before.warnings()).values());
      entries.add(
          new Entry(
              layout.columns().indexOf(entry.column.column()),
              entry.answer.formatHashed(),
              entry.proposed,
              warnings.formatHashed()));
    }
    return layout.key().isEmpty()
        ? List.of()
        : List.of(new RememberedAnswers(layout.key(), entries));
  }
}
