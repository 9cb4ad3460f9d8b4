package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problem.DrawingFault;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.question.SeatListImportQuestion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the errors of a drawing or seat list into an error response. */
final class ImportProblems {
  private ImportProblems() {}

  static Success requireImported(ImportResult result) {
    return switch (result) {
      case Success success -> success;
      case ImportResult.Failure failure ->
          throw invalidDrawing(failure.faults(), failure.question());
    };
  }

  /** Returns the error for an invalid drawing, with a clarifying question if there is one. */
  static RuntimeException invalidDrawing(
      List<ImportError> faults, @Nullable SeatListImportQuestion question) {
    List<DrawingFault> drawingFaults =
        faults.stream()
            .map(fault ->
                new DrawingFault(
                    fault.place(), fault.label(), fault.message(), fault.code().name()))
            .toList();
    ImportError first = faults.getFirst();
    Problem problem =
        switch (first.code()) {
          case BAD_JSON -> Problem.of(ProblemCode.JSON_MALFORMED, first.message());
          case TOO_LARGE -> Problem.of(ProblemCode.BODY_TOO_LARGE, first.message());
          case UNKNOWN_FORMAT, UNCLEAR -> Problem.of(ProblemCode.CHART_FAULTY, first.message());
          default ->
              Problem.of(
                  ProblemCode.CHART_FAULTY,
                  "The drawing cannot be used for sales: it has "
                      + (faults.size() == 1
                          ? "an error, listed with its location. Correct it"
                          : faults.size() + " errors, each listed with its location. Correct them")
                      + " and send it again.");
        };
    return problem.withFaults(drawingFaults).withQuestion(question).toException();
  }
}
