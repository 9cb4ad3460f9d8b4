package io.seatkeeper.server.events.seatingcharts;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.question.OpenQuestion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for seating charts and their drawings. */
public final class ChartResponses {
  private ChartResponses() {}

  /** A chart's newest version. */
  @Json
  @ResponseSchema
  public record Chart(
      @ApiDoc("The chart's key.") String chart,
      @ApiDoc("The chart version, starting at 1.") int version,
      @ApiDoc("The venue's name.") String name,
      @ApiDoc("The number of objects; an area counts as one.") int objects,
      @ApiDoc("The number of places: objects plus the capacities of areas.") long seats,
      @ApiDoc(
              value =
                  "Differences between the chart and the imported drawing, such as omitted"
                      + " pictures.",
              itemDescription = "A sentence.")
          @Nullable List<String> notes,
      @ApiDoc(
              "The prices found in the seat list that was just imported. The import does not set"
                  + " them.")
          @Nullable List<ListedPrice> prices,
      @ApiDoc(OpenQuestion.LIST) @Nullable List<OpenQuestion> openQuestions) {}

  /** A price in a seat list. */
  @Json
  @ResponseSchema
  public record ListedPrice(
      @ApiDoc("The category's key.") String category,
      @ApiDoc("The amount with a decimal point, such as `45.5`.") String amount,
      @ApiDoc("The price as written in the list, possibly with a currency.") String written) {}

  /**
   * The metadata of an import preview.
   *
   * @param notes differences between the resulting drawing and the upload
   * @param list the first rows of a seat list; null for a drawing
   */
  @Json
  public record Reading(
      List<String> notes, @Nullable ListSample list, @Nullable List<OpenQuestion> openQuestions) {}

  /** All charts. */
  @Json
  @ResponseSchema
  public record Charts(@ApiDoc("The latest version of each chart.") List<Chart> items) {}

  /** A saved draft. */
  @Json
  public record DrawingItem(
      @ApiDoc("The chart's key.") String chart,
      @ApiDoc("The venue's name.") String name,
      @ApiDoc("The number of places drawn so far, including the capacities of areas.") long places,
      @ApiDoc("Increases with each save.") long revision,
      @ApiDoc(value = "When it was saved.", format = "date-time") String savedAt,
      @ApiDoc("The latest version of its chart; absent before the first import.")
          @Nullable Integer version) {}

  /** All saved drawings. */
  @Json
  @ResponseSchema
  public record DrawingItems(@ApiDoc("The drawings, sorted by chart.") List<DrawingItem> items) {}

  /** The result of saving a draft. */
  @Json
  @ResponseSchema
  public record SavedDrawing(
      @ApiDoc("The revision to send in If-Match with the next save.") long revision) {}
}
