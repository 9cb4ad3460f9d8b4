package io.seatkeeper.server.api.houses;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.charts.ListSample;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers about charts and their drawings. */
public final class ChartAnswers {
  private ChartAnswers() {}

  /** A chart's newest version. */
  @Json
  @Answered
  public record Chart(
      @Says("The chart's key.") String chart,
      @Says("Counts from 1.") int version,
      @Says("The venue's name.") String name,
      @Says("Objects; an area is one.") int objects,
      @Says("Places: objects, and the capacities of areas.") long seats,
      @Says(
              value =
                  "What the chart has otherwise than the drawing that was imported, such as"
                      + " pictures left out.",
              each = "A sentence.")
          @Nullable List<String> notes,
      @Says("What a seat list that was just imported says of prices. They are not set by that.")
          @Nullable List<ListedPrice> prices) {}

  /** A price in a seat list. */
  @Json
  @Answered
  public record ListedPrice(
      @Says("The category's key.") String category,
      @Says("With a decimal point, as in `45.5`.") String amount,
      @Says("As the list has it, perhaps with a currency.") String written) {}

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
  @Answered
  public record Charts(@Says("The newest versions.") List<Chart> items) {}

  /** A drawing that somebody has saved. */
  @Json
  public record DrawingItem(
      @Says("The chart's key.") String chart,
      @Says("The venue's name.") String name,
      @Says("Places drawn so far, with the capacities of areas.") long places,
      @Says("Rises with each save.") long revision,
      @Says(value = "When it was saved.", format = "date-time") String savedAt,
      @Says("The newest version of its chart; left out before its first import.")
          @Nullable Integer version) {}

  /** All saved drawings. */
  @Json
  @Answered
  public record DrawingItems(@Says("By chart.") List<DrawingItem> items) {}

  /** What a drawing was saved as. */
  @Json
  @Answered
  public record SavedDrawing(@Says("What the next save names in If-Match.") long revision) {}
}
