package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.sheets.columns.AnswerMemory;
import io.seatkeeper.server.sheets.columns.ColumnAnswer;
import io.seatkeeper.server.sheets.columns.ColumnVocabulary;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to the parameter {@code unpaid}. It is remembered only for the statuses that it was
 * given for, so that a new status is asked about.
 *
 * @param given {@code book} or {@code skip}; empty for none
 * @param layout the key under which it is remembered; empty for none
 */
public record UnpaidRule(String given, String layout, ColumnAnswer remembered) {
  public static final String OPTION = "unpaid";
  public static final String BOOK = "book";
  public static final String SKIP = "skip";

  public static UnpaidRule of(String choice, String layoutOfList, AnswerMemory memory) {
    String layout = layoutOfList.isEmpty() ? "" : layoutOfList + "-" + OPTION;
    return new UnpaidRule(
        choice,
        layout,
        memory.recall(layout).stream()
            .map(entry -> ColumnAnswer.parse(entry.answer()))
            .findFirst()
            .orElse(ColumnAnswer.IGNORED));
  }

  /**
   * Whether rows with a status that is neither valid nor ended are booked; null if that is open.
   */
  public @Nullable Boolean books(String status) {
    return given.isEmpty() ? remembered.read(status, null) : Boolean.valueOf(given.equals(BOOK));
  }

  public List<RememberedAnswers> toRemember(Collection<String> statuses) {
    if (given.isEmpty() || layout.isEmpty() || statuses.isEmpty()) {
      return List.of();
    }
    String entry =
        ColumnAnswer.ofValues(ColumnVocabulary.STATUS, statuses, given.equals(BOOK))
            .withDefaults(remembered.values())
            .formatHashed();
    return List.of(
        new RememberedAnswers(layout, List.of(new RememberedAnswers.Entry(0, entry, "", ""))));
  }
}
