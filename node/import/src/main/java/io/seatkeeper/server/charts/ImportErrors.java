package io.seatkeeper.server.charts;

import io.seatkeeper.server.question.SeatListImportQuestion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the notes and a limited number of errors from one drawing's import. */
final class ImportErrors {
  private final List<ImportError> faults = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private @Nullable SeatListImportQuestion question;
  private long more;

  void add(String place, String label, ImportError.Code code, String message) {
    if (faults.size() < DrawingImporter.MAX_FAULTS - 1) {
      faults.add(new ImportError(place, label, code, message));
    } else {
      more++;
    }
  }

  /** Adds a remark that does not prevent the import: one sentence per kind. */
  void note(String sentence) {
    notes.add(sentence);
  }

  /** Sets the question whose answer would resolve an error. Only the first is kept. */
  void ask(SeatListImportQuestion asked) {
    question = question == null ? asked : question;
  }

  @Nullable SeatListImportQuestion question() {
    return question;
  }

  List<String> notes() {
    return notes;
  }

  boolean isEmpty() {
    return faults.isEmpty();
  }

  /** The faults in the order in which they were found. */
  List<ImportError> list() {
    List<ImportError> all = new ArrayList<>(faults);
    if (more > 0) {
      all.add(
          new ImportError(
              "",
              "",
              ImportError.Code.MORE_FAULTS,
              "There are " + more + " more errors: correct these first, then import again."));
    }
    return all;
  }
}
