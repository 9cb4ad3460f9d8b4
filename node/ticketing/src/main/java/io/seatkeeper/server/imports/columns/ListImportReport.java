package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.seatlist.SeatListSampler;
import io.seatkeeper.server.imports.columns.ListImportBodies.LeftOutRow;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problem.DrawingFault;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the notes and a bounded number of errors from one list import. */
public final class ListImportReport {
  private static final int MAX_FAULTS = 200;

  private final List<DrawingFault> faults = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<LeftOutRow> leftOut = new ArrayList<>();
  private int leftOutRows;
  private int errorCount;
  private @Nullable SeatListImportQuestion offered;

  /** Records an error. The label names the offending value, and may be empty. */
  public void addError(int line, String label, ImportError.Code code, String message) {
    if (errorCount++ < MAX_FAULTS) {
      faults.add(
          new DrawingFault("line " + line, ExampleCollector.truncate(label), message, code.name()));
    }
  }

  public void addSkippedRow(SheetRow row, String label, String reason) {
    if (leftOutRows++ < MAX_FAULTS) {
      leftOut.add(new LeftOutRow(row.number(), ExampleCollector.truncate(label), reason));
    }
  }

  int leftOutRows() {
    return leftOutRows;
  }

  List<LeftOutRow> leftOut() {
    return leftOut;
  }

  /** Sends a question along with any errors, because another answer may resolve them. */
  void attachQuestion(SeatListImportQuestion question) {
    offered = question;
  }

  public void addNote(String sentence) {
    notes.add(sentence);
  }

  public List<String> notes() {
    return notes;
  }

  /** Rejects the whole list if any row has an error. */
  public void requireNoErrors() {
    if (errorCount > 0) {
      throw Problem.of(
              ProblemCode.LIST_FAULTY,
              "Nothing was imported. The errors (%d%s) are listed by line. Correct them and send the list again."
                  .formatted(
                      errorCount,
                      errorCount > MAX_FAULTS ? ", first " + MAX_FAULTS + " shown" : ""))
          .withFaults(faults)
          .withQuestion(offered)
          .toException();
    }
  }

  public static RuntimeException rejection(
      String place,
      ImportError.Code code,
      String message,
      @Nullable SeatListImportQuestion question) {
    return Problem.of(
            code == ImportError.Code.TOO_LARGE
                ? ProblemCode.BODY_TOO_LARGE
                : ProblemCode.LIST_FAULTY,
            message)
        .withFaults(List.of(new DrawingFault(place, "", message, code.name())))
        .withQuestion(question)
        .toException();
  }

  /** The rejection that asks the caller to choose one of several names with a query parameter. */
  public static RuntimeException choiceRequired(
      SeatListImportQuestion.Code code,
      String option,
      Collection<String> names,
      List<SheetRow> lines) {
    List<String> choices = names.stream().limit(MAX_FAULTS * 5L).toList();
    return rejection(
        "",
        ImportError.Code.UNCLEAR,
        "Specify which %s to import, as in %s=%s. The list has %d."
            .formatted(option, option, ExampleCollector.truncate(choices.getFirst()), names.size()),
        new SeatListImportQuestion(
            code,
            option,
            choices.getFirst(),
            List.of(),
            choices.stream().map(name -> new SeatListImportQuestion.Choice(name, "")).toList(),
            SeatListSampler.sample(lines, 0, SeatListColumnMapping.fromOption(List.of()))));
  }
}
