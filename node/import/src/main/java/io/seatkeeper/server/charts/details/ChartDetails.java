package io.seatkeeper.server.charts.details;

import io.avaje.jsonb.Json;
import java.util.List;
import java.util.Map;

/**
 * The parts of a Seats.io drawing that selling does not need, but their API reports. Objects are
 * named by their labels.
 *
 * @param id grows with each new chart; 0 for a chart that an earlier release stored
 * @param marks the seats that have a property, by its name in the drawing
 */
@Json
public record ChartDetails(
    long id,
    List<Storey> floors,
    Map<String, List<String>> marks,
    List<DrawnTable> tables,
    List<Box> boxes) {
  public static final ChartDetails NONE =
      new ChartDetails(0, List.of(), Map.of(), List.of(), List.of());

  /** A floor, with its sections and the objects outside them. */
  @Json
  public record Storey(
      String name, String displayName, List<String> sections, List<String> objects) {}

  /** A table and its chairs. Only one of the two is for sale. */
  @Json
  public record DrawnTable(String label, String category, List<Chair> chairs) {}

  /** A chair of a table. */
  @Json
  public record Chair(String label, String category) {}

  /** An area that one party of a variable size takes. */
  @Json
  public record Box(String label, int minOccupancy, int maxOccupancy) {}

  public ChartDetails withId(long other) {
    return new ChartDetails(other, floors, marks, tables, boxes);
  }
}
