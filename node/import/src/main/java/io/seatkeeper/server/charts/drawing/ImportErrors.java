package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.server.question.OpenQuestion;
import io.seatkeeper.server.question.SeatListImportQuestion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the notes and a limited number of errors from one drawing's import. */
public final class ImportErrors {
  private final List<ImportError> errors = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<OpenQuestion> openQuestions = new ArrayList<>();
  private @Nullable SeatListImportQuestion question;
  private long omitted;

  public void add(String place, String label, ImportError.Code code, String message) {
    if (errors.size() < DrawingLimits.MAX_ERRORS - 1) {
      errors.add(new ImportError(place, label, code, message));
    } else {
      omitted++;
    }
  }

  /** Adds a remark that does not prevent the import: one sentence per kind. */
  public void addNote(String sentence) {
    notes.add(sentence);
  }

  /** Sets the question whose answer would resolve an error. Only the first is kept. */
  public void setQuestion(SeatListImportQuestion newQuestion) {
    question = question == null ? newQuestion : question;
  }

  public @Nullable SeatListImportQuestion question() {
    return question;
  }

  /** Records a question that is not asked, because the caller does not want any. */
  public void addOpenQuestion(SeatListImportQuestion newQuestion, String message) {
    openQuestions.add(OpenQuestion.of(newQuestion, message));
  }

  public List<OpenQuestion> openQuestions() {
    return openQuestions;
  }

  public List<String> notes() {
    return notes;
  }

  public boolean isEmpty() {
    return errors.isEmpty();
  }

  /** The faults in the order in which they were found. */
  public List<ImportError> list() {
    List<ImportError> result = new ArrayList<>(errors);
    if (omitted > 0) {
      result.add(
          new ImportError(
              "",
              "",
              ImportError.Code.MORE_FAULTS,
              "There are " + omitted + " more errors: correct these first, then import again."));
    }
    return result;
  }
}
