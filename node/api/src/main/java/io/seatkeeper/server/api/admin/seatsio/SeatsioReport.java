package io.seatkeeper.server.api.admin.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import io.seatkeeper.server.exchange.ApiResponse;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups the objects of a chart or an event as Seats.io's reports do. */
final class SeatsioReport {
  private static final List<String> BY_CATEGORY = List.of("byCategoryKey", "byCategoryLabel");

  private final Map<String, Dimension> dimensions = new LinkedHashMap<>();
  private final String type;

  /**
   * Places of one object that are alike. Those of a chart have only the object and their number.
   */
  record Lot(
      VenueObject drawn,
      String status,
      String channel,
      boolean forSale,
      String order,
      int count,
      Supplier<JsonObject> info) {
    String reason() {
      return !status.equals("free") ? status : forSale ? "available" : "not_for_sale";
    }

    boolean isAvailable() {
      return status.equals("free") && forSale;
    }
  }

  /**
   * @param always the groups that are there even when they are empty
   */
  private record Dimension(Function<Lot, String> group, List<String> always) {}

  /**
   * @param channels the keys of an event's channels; null for a chart
   */
  SeatsioReport(SeatsioChartObjects chart, @Nullable List<String> channels, String type) {
    this.type = type;
    addChartDimensions(chart);
    if (channels != null) {
      addEventDimensions(channels);
    }
    if (!dimensions.containsKey(type)) {
      throw SeatsioRequest.refusal(
          "The report type must be one of " + String.join(", ", dimensions.keySet()) + ".");
    }
  }

  private void addChartDimensions(SeatsioChartObjects chart) {
    List<Category> categories = chart.config.allCategories(chart.venue);
    dimensions.put(
        "byCategoryKey",
        orNone(
            lot -> chart.category(lot.drawn).key(),
            "NO_CATEGORY",
            categories.stream().map(Category::key)));
    dimensions.put(
        "byCategoryLabel",
        orNone(
            lot -> chart.category(lot.drawn).label(),
            "NO_CATEGORY",
            categories.stream().map(Category::label)));
    dimensions.put(
        "bySection",
        orNone(
            lot -> chart.section(lot.drawn).label(),
            "NO_SECTION",
            chart.venue.sections().stream().map(Section::label)));
    dimensions.put(
        "byZone",
        orNone(
            lot -> chart.section(lot.drawn).zone(),
            "NO_ZONE",
            chart.venue.zones().stream().map(Zone::key)));
    dimensions.put(
        "byObjectType",
        new Dimension(
            lot -> chart.type(lot.drawn), List.of("seat", "table", "booth", "generalAdmission")));
    dimensions.put("byLabel", new Dimension(lot -> lot.drawn.label(), List.of()));
  }

  private void addEventDimensions(List<String> channels) {
    dimensions.put("byStatus", new Dimension(Lot::status, List.of()));
    dimensions.put(
        "byChannel", orNone(Lot::channel, SeatsioChannels.NO_CHANNEL, channels.stream()));
    dimensions.put(
        "byAvailability",
        new Dimension(
            lot -> lot.isAvailable() ? "available" : "not_available",
            List.of("available", "not_available")));
    dimensions.put(
        "byAvailabilityReason",
        new Dimension(
            Lot::reason,
            List.of(
                "available",
                "booked",
                SeatsioObjectMapper.HELD,
                "not_for_sale",
                "disabled_by_social_distancing")));
    dimensions.put(
        "bySelectability",
        new Dimension(lot -> lot.isAvailable() ? "selectable" : "not_selectable", List.of()));
    dimensions.put(
        "byOrderId",
        new Dimension(lot -> lot.order.isEmpty() ? "NO_ORDER_ID" : lot.order, List.of()));
  }

  private static Dimension orNone(Function<Lot, String> group, String none, Stream<String> named) {
    return new Dimension(
        group.andThen(name -> name.isEmpty() ? none : name),
        Stream.concat(named.filter(name -> !name.isEmpty()), Stream.of(none)).toList());
  }

  private Map<String, List<Lot>> grouped(List<Lot> lots, String by) {
    Dimension dimension = Objects.requireNonNull(dimensions.get(by));
    Map<String, List<Lot>> groups = new LinkedHashMap<>();
    dimension.always.forEach(name -> groups.put(name, new ArrayList<>()));
    lots.forEach(
        lot -> groups.computeIfAbsent(dimension.group.apply(lot), _ -> new ArrayList<>()).add(lot));
    return groups;
  }

  /**
   * @param only the one group that is wanted; null for all
   */
  ApiResponse objects(List<Lot> lots, @Nullable String only) {
    Map<String, List<Lot>> groups = grouped(lots, type);
    groups.keySet().removeIf(name -> only != null && !only.equals(name));
    Buffer json = Buffer.buffer("{");
    groups.forEach(
        (name, its) ->
            append(
                json.appendString((json.length() == 1 ? "" : ",") + Json.encode(name) + ":"), its));
    return new ApiResponse(200, ApiResponse.JSON, json.appendString("}"), List.of());
  }

  static ApiResponse list(List<Lot> lots) {
    Buffer json = Buffer.buffer();
    append(json, lots);
    return new ApiResponse(200, ApiResponse.JSON, json, List.of());
  }

  /** Writes object by object: all of them at once as trees would take ten times the memory. */
  private static void append(Buffer json, List<Lot> lots) {
    json.appendString("[");
    for (int at = 0; at < lots.size(); at++) {
      json.appendString(at == 0 ? "" : ",").appendBuffer(lots.get(at).info.get().toBuffer());
    }
    json.appendString("]");
  }

  /**
   * @param deep whether it has summaries in place of counts
   */
  ApiResponse summary(List<Lot> lots, boolean deep) {
    if (!isSummed(type)) {
      throw SeatsioRequest.refusal("There is no summary report " + type + ".");
    }
    return SeatsioRequest.answer(summaries(lots, type, deep));
  }

  private static boolean isSummed(String type) {
    return !type.equals("byLabel") && !type.equals("byOrderId");
  }

  /**
   * A group leaves out the dimensions that it is grouped by; a category's key and label are one.
   */
  private JsonObject summaries(List<Lot> lots, String by, boolean deep) {
    JsonObject all = new JsonObject();
    grouped(lots, by)
        .forEach(
            (name, its) -> {
              JsonObject summary = JsonObject.of("count", its.stream().mapToInt(Lot::count).sum());
              dimensions.forEach(
                  (other, dimension) -> {
                    if (isSummed(other) && !isSame(other, by) && !isSame(other, type)) {
                      summary.put(
                          other,
                          deep
                              ? summaries(its, other, false)
                              : its.stream()
                                  .collect(
                                      Collectors.groupingBy(
                                          dimension.group,
                                          TreeMap::new,
                                          Collectors.summingInt(Lot::count))));
                    }
                  });
              all.put(name, summary);
            });
    return all;
  }

  private static boolean isSame(String one, String other) {
    return one.equals(other) || (BY_CATEGORY.contains(one) && BY_CATEGORY.contains(other));
  }
}
