package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.sheets.values.ExampleCollector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The guesses, unread cells and ambiguities that the import of a seating plan reports. */
public final class PlanFindings {
  /** A problem that prevents the import. */
  public record Ambiguity(int line, String message) {}

  /** A row whose last number was read as a seat, but may be the count of the others. */
  public record PossibleTotal(int line, List<String> numbers) {}

  private final List<Ambiguity> ambiguities = new ArrayList<>();
  private final ExampleCollector unread = new ExampleCollector();
  private final ExampleCollector rulers = new ExampleCollector();
  private final ExampleCollector inferredSeats = new ExampleCollector();
  private final ExampleCollector countedSeats = new ExampleCollector();
  private final ExampleCollector rowWords = new ExampleCollector();
  private final boolean hasMarks;
  private String ignoredNumbers = "";
  private boolean hasPrintedNumbers;
  private boolean hasCountedRows;
  private @Nullable PossibleTotal possibleTotal;

  PlanFindings(boolean hasMarks) {
    this.hasMarks = hasMarks;
  }

  void addAmbiguity(int line, String message) {
    ambiguities.add(new Ambiguity(line, message));
  }

  void addIgnoredNumbers(Ambiguity reason) {
    ignoredNumbers =
        "The printed seat numbers were not used, because of line %d. %s"
            .formatted(reason.line(), reason.message());
  }

  void addUnread(String text) {
    unread.add(() -> ExampleCollector.truncate(text));
  }

  void addUnreadRuler(int line) {
    addUnread("line " + line + " (numbers without a row)");
  }

  void addUnreadNumbers(String location) {
    addUnread(location + " (numbers that are not seats)");
  }

  /** Records a line whose numbers label marks. */
  void addRuler(int line) {
    hasPrintedNumbers = true;
    rulers.add(() -> "line " + line);
  }

  void addInferredSeats(int line) {
    hasPrintedNumbers = true;
    inferredSeats.add(() -> "line " + line);
  }

  void addCountedSeats(int line) {
    countedSeats.add(() -> "line " + line);
  }

  void addRowWord(String word) {
    rowWords.add(() -> ExampleCollector.truncate(word));
  }

  void addCountedRow() {
    hasCountedRows = true;
  }

  void addPossibleTotal(int line, List<String> numbers) {
    possibleTotal = new PossibleTotal(line, numbers);
  }

  public @Nullable PossibleTotal possibleTotal() {
    return possibleTotal;
  }

  public List<Ambiguity> ambiguities() {
    return ambiguities;
  }

  /** Reports where the labels came from. */
  public void reportNotes(Consumer<String> notes) {
    if (!ignoredNumbers.isEmpty()) {
      notes.accept(ignoredNumbers + " Seats were numbered from the left.");
    } else if (hasMarks && !hasPrintedNumbers) {
      notes.accept(
          "The plan has a symbol for each seat, and no numbers: seats were numbered from the"
              + " left.");
    }
    notes.accept(
        "The sheet was read as a plan: each "
            + (hasMarks ? "marked cell" : "number")
            + " is a seat, and empty cells are aisles.");
    rulers.report(notes, "The seats have the numbers printed in line with them");
    inferredSeats.report(
        notes, "Some seats have no printed number, and continue those beside them");
    if (hasPrintedNumbers) {
      countedSeats.report(notes, "Rows without printed seat numbers were numbered from the left");
    }
    rowWords.report(notes, "These words beside the seats were read as row names");
    if (hasCountedRows) {
      notes.accept("Rows without a name beside them were counted from the top.");
    }
  }

  /** Reports the texts that are neither a seat, a label, a section nor the stage. */
  public void reportUnread(Consumer<String> notes) {
    unread.report(notes, "This text in the plan was not read");
  }
}
