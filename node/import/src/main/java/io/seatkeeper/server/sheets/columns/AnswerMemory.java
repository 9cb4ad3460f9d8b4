package io.seatkeeper.server.sheets.columns;

import io.seatkeeper.server.question.RememberedAnswers;
import java.util.List;

/** Looks up the answers given for earlier lists. */
@FunctionalInterface
public interface AnswerMemory {
  AnswerMemory EMPTY = _ -> List.of();

  /** Empty if no list with this layout was answered. */
  List<RememberedAnswers.Entry> recall(String layout);
}
