package io.seatkeeper.server.api.charts;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.question.ListSample;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies about charts and their drawings. */
public final class ChartResponses {
  private ChartResponses() {}

  /** A chart's newest version. */
  @Json
  @ResponseSchema
  public record Chart(
      @ApiDoc("The chart's key.") String chart,
      @ApiDoc("Counts from 1.") int version,
      @ApiDoc("The venue's name.") String name,
      @ApiDoc("Objects; an area is one.") int objects,
      @ApiDoc("Places: objects, and the capacities of areas.") long seats,
      @ApiDoc(
              value =
                  "What the chart has otherwise than the drawing that was imported, such as"
                      + " pictures left out.",
              each = "A sentence.")
          @Nullable List<String> notes,
      @ApiDoc("What a seat list that was just imported says of prices. They are not set by that.")
          @Nullable List<ListedPrice> prices) {}

  /** A price in a seat list. */
  @Json
  @ResponseSchema
  public record ListedPrice(
      @ApiDoc("The category's key.") String category,
      @ApiDoc("With a decimal point, as in `45.5`.") String amount,
      @ApiDoc("As the list has it, perhaps with a currency.") String written) {}

  /**
   * How a drawing or seat list was read, beside the drawing that came of it.
   *
   * @param notes what it has otherwise than what was sent
   * @param list how a seat list begins; null for a drawing
   */
  @Json
  public record Reading(List<String> notes, @Nullable ListSample list) {}

  /** All charts. */
  @Json
  @ResponseSchema
  public record Charts(@ApiDoc("The newest versions.") List<Chart> items) {}

  /** A drawing that somebody has saved. */
  @Json
  public record DrawingItem(
      @ApiDoc("The chart's key.") String chart,
      @ApiDoc("The venue's name.") String name,
      @ApiDoc("Places drawn so far, with the capacities of areas.") long places,
      @ApiDoc("Rises with each save.") long revision,
      @ApiDoc(value = "When it was saved.", format = "date-time") String savedAt,
      @ApiDoc("The newest version of its chart; left out before its first import.")
          @Nullable Integer version) {}

  /** All saved drawings. */
  @Json
  @ResponseSchema
  public record DrawingItems(@ApiDoc("By chart.") List<DrawingItem> items) {}

  /** What a drawing was saved as. */
  @Json
  @ResponseSchema
  public record SavedDrawing(@ApiDoc("What the next save names in If-Match.") long revision) {}
}
