package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.server.charts.details.ChartDetails;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.OpenQuestion;
import io.seatkeeper.server.question.RememberedAnswers;
import io.seatkeeper.server.question.SeatListImportQuestion;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of importing a drawing: a venue, or all of the drawing's errors. */
public sealed interface ImportResult {
  /**
   * The drawing is without fault.
   *
   * @param notes what the venue has otherwise than the drawing, in sentences for people
   * @param list how a seat list was read; null for a drawing
   * @param prices by category, as a list writes them
   * @param answers those that came with a seat list, to be remembered once it is stored
   */
  record Success(
      Venue venue,
      List<String> notes,
      @Nullable ListSample list,
      Map<String, String> prices,
      ChartDetails details,
      List<OpenQuestion> openQuestions,
      List<RememberedAnswers> answers)
      implements ImportResult {
    public Success {
      notes = List.copyOf(notes);
    }
  }

  /**
   * The drawing cannot be sold from.
   *
   * @param faults at least one, in the order in which they were found; at most {@link
   *     DrawingLimits#MAX_ERRORS}, the last one then saying that there are more
   * @param question whose answer would make them go away; null for none
   */
  record Failure(List<ImportError> faults, @Nullable SeatListImportQuestion question)
      implements ImportResult {
    public Failure {
      faults = List.copyOf(faults);
    }
  }
}
