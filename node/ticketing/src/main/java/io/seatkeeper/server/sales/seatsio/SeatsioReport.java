package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import io.seatkeeper.server.requests.ApiResponse;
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
  record Item(
      VenueObject drawn,
      String status,
      String channel,
      boolean forSale,
      String order,
      int count,
      Supplier<JsonObject> info) {
    String availabilityReason() {
      return !status.equals("free") ? status : forSale ? "available" : "not_for_sale";
    }

    boolean isAvailable() {
      return status.equals("free") && forSale;
    }
  }

  /**
   * @param always the groups that are there even when they are empty
   */
  private record Dimension(Function<Item, String> group, List<String> always) {}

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
      throw SeatsioRequest.rejection(
          "The report type must be one of " + String.join(", ", dimensions.keySet()) + ".");
    }
  }

  private void addChartDimensions(SeatsioChartObjects chart) {
    List<Category> categories = chart.config.allCategories(chart.venue);
    dimensions.put(
        "byCategoryKey",
        dimensionWithDefault(
            item -> chart.category(item.drawn).key(),
            "NO_CATEGORY",
            categories.stream().map(Category::key)));
    dimensions.put(
        "byCategoryLabel",
        dimensionWithDefault(
            item -> chart.category(item.drawn).label(),
            "NO_CATEGORY",
            categories.stream().map(Category::label)));
    dimensions.put(
        "bySection",
        dimensionWithDefault(
            item -> chart.section(item.drawn).label(),
            "NO_SECTION",
            chart.venue.sections().stream().map(Section::label)));
    dimensions.put(
        "byZone",
        dimensionWithDefault(
            item -> chart.section(item.drawn).zone(),
            "NO_ZONE",
            chart.venue.zones().stream().map(Zone::key)));
    dimensions.put(
        "byObjectType",
        new Dimension(
            item -> chart.objectType(item.drawn),
            List.of("seat", "table", "booth", "generalAdmission")));
    dimensions.put("byLabel", new Dimension(item -> item.drawn.label(), List.of()));
  }

  private void addEventDimensions(List<String> channels) {
    dimensions.put("byStatus", new Dimension(Item::status, List.of()));
    dimensions.put(
        "byChannel",
        dimensionWithDefault(Item::channel, SeatsioChannels.NO_CHANNEL, channels.stream()));
    dimensions.put(
        "byAvailability",
        new Dimension(
            item -> item.isAvailable() ? "available" : "not_available",
            List.of("available", "not_available")));
    dimensions.put(
        "byAvailabilityReason",
        new Dimension(
            Item::availabilityReason,
            List.of(
                "available",
                "booked",
                SeatsioObjectMapper.HELD,
                "not_for_sale",
                "disabled_by_social_distancing")));
    dimensions.put(
        "bySelectability",
        new Dimension(item -> item.isAvailable() ? "selectable" : "not_selectable", List.of()));
    dimensions.put(
        "byOrderId",
        new Dimension(item -> item.order.isEmpty() ? "NO_ORDER_ID" : item.order, List.of()));
  }

  private static Dimension dimensionWithDefault(
      Function<Item, String> group, String defaultName, Stream<String> names) {
    return new Dimension(
        group.andThen(name -> name.isEmpty() ? defaultName : name),
        Stream.concat(names.filter(name -> !name.isEmpty()), Stream.of(defaultName)).toList());
  }

  private Map<String, List<Item>> groupBy(List<Item> items, String dimensionName) {
    Dimension dimension = Objects.requireNonNull(dimensions.get(dimensionName));
    Map<String, List<Item>> groups = new LinkedHashMap<>();
    dimension.always.forEach(name -> groups.put(name, new ArrayList<>()));
    items.forEach(item ->
        groups.computeIfAbsent(dimension.group.apply(item), _ -> new ArrayList<>()).add(item));
    return groups;
  }

  /**
   * @param onlyGroup the one group that is wanted; null for all
   */
  ApiResponse groupedResponse(List<Item> items, @Nullable String onlyGroup) {
    Map<String, List<Item>> groups = groupBy(items, type);
    groups.keySet().removeIf(name -> onlyGroup != null && !onlyGroup.equals(name));
    Buffer json = Buffer.buffer("{");
    groups.forEach((name, groupItems) ->
        appendJsonArray(
            json.appendString((json.length() == 1 ? "" : ",") + Json.encode(name) + ":"),
            groupItems));
    return new ApiResponse(200, ApiResponse.JSON, json.appendString("}"), List.of());
  }

  static ApiResponse listResponse(List<Item> items) {
    Buffer json = Buffer.buffer();
    appendJsonArray(json, items);
    return new ApiResponse(200, ApiResponse.JSON, json, List.of());
  }

  /** Writes object by object: all of them at once as trees would take ten times the memory. */
  private static void appendJsonArray(Buffer json, List<Item> items) {
    json.appendString("[");
    for (int i = 0; i < items.size(); i++) {
      json.appendString(i == 0 ? "" : ",").appendBuffer(items.get(i).info.get().toBuffer());
    }
    json.appendString("]");
  }

  /**
   * @param deep whether it has summaries in place of counts
   */
  ApiResponse summaryResponse(List<Item> items, boolean deep) {
    if (!hasSummary(type)) {
      throw SeatsioRequest.rejection("There is no summary report " + type + ".");
    }
    return SeatsioRequest.jsonResponse(summaries(items, type, deep));
  }

  private static boolean hasSummary(String type) {
    return !type.equals("byLabel") && !type.equals("byOrderId");
  }

  /**
   * A group leaves out the dimensions that it is grouped by; a category's key and label are one.
   */
  private JsonObject summaries(List<Item> items, String dimensionName, boolean deep) {
    JsonObject result = new JsonObject();
    groupBy(items, dimensionName)
        .forEach((name, groupItems) -> {
          JsonObject summary =
              JsonObject.of("count", groupItems.stream().mapToInt(Item::count).sum());
          dimensions.forEach((other, dimension) -> {
            if (hasSummary(other)
                && !isSameDimension(other, dimensionName)
                && !isSameDimension(other, type)) {
              summary.put(
                  other,
                  deep
                      ? summaries(groupItems, other, false)
                      : groupItems.stream()
                          .collect(
                              Collectors.groupingBy(
                                  dimension.group,
                                  TreeMap::new,
                                  Collectors.summingInt(Item::count))));
            }
          });
          result.put(name, summary);
        });
    return result;
  }

  private static boolean isSameDimension(String first, String other) {
    return first.equals(other) || (BY_CATEGORY.contains(first) && BY_CATEGORY.contains(other));
  }
}
