package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problems;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The event reports of the Seats.io API: objects by group, or the number of places in each group.
 */
final class SeatsioReports {
  private static final String REPORT = "reports/events/{event}/{type}";

  /** The objects of a large house are tens of megabytes. */
  private static final int AT_ONCE = 2;

  private final SeatsioEvents events;
  private final Semaphore places = new Semaphore(AT_ONCE);

  SeatsioReports(SeatsioEvents events) {
    this.events = events;
  }

  /** Some places of an object that have one status. */
  private record Lot(SeatsioObjectState place, String status, int count) {}

  /**
   * What objects are grouped by.
   *
   * @param always the groups that are there even when they are empty
   */
  private record Dimension(Function<Lot, String> group, List<String> always) {}

  /** An event as it stood. */
  private record Seen(
      SeatsioObjectMapper words,
      List<SeatsioObjectState> places,
      Map<String, Dimension> dimensions,
      String type) {
    Dimension asked() {
      return Objects.requireNonNull(dimensions.get(type));
    }
  }

  List<Route> routes() {
    return List.of(
        report(REPORT, (_, seen) -> objects(seen, null)),
        report(REPORT + "/{group}", (exchange, seen) -> objects(seen, exchange.param("group"))),
        report(
            REPORT + "/summary",
            (_, seen) -> SeatsioRequest.answer(summaries(seen, lots(seen), seen.type, false))),
        report(
            REPORT + "/summary/deep",
            (_, seen) -> SeatsioRequest.answer(summaries(seen, lots(seen), seen.type, true))));
  }

  private Route report(String path, BiFunction<Exchange, Seen, ApiResponse> made) {
    return SeatsioRequest.route(
        HttpMethod.GET,
        path,
        exchange -> {
          EventMetadata metadata = events.latest(exchange);
          if (!places.tryAcquire(2, TimeUnit.SECONDS)) {
            throw Problems.overloaded(1).thrown();
          }
          try {
            return made.apply(exchange, seen(exchange, metadata));
          } finally {
            places.release();
          }
        });
  }

  private static Seen seen(Exchange exchange, EventMetadata metadata) {
    Venue venue = metadata.venue();
    SeatsioObjectMapper words =
        new SeatsioObjectMapper(venue, exchange.credential().tokens(), null);
    Map<String, Dimension> dimensions = dimensions(venue, words);
    String type = exchange.param("type");
    if (!dimensions.containsKey(type)) {
      throw SeatsioRequest.refusal(
          "The report type must be one of " + String.join(", ", dimensions.keySet()) + ".");
    }
    List<SeatsioObjectState> all =
        SeatsioEvents.read(
            metadata,
            (view, seen) ->
                IntStream.range(0, venue.spotCount())
                    .mapToObj(spot -> SeatsioObjectState.of(view, seen, venue.objectAt(spot)))
                    .toList());
    return new Seen(words, all, dimensions, type);
  }

  private static Map<String, Dimension> dimensions(Venue venue, SeatsioObjectMapper words) {
    Function<Lot, VenueObject> drawn = lot -> venue.object(lot.place.object());
    Function<Lot, Category> category =
        drawn.andThen(object -> venue.categories().get(object.category()));
    Function<Lot, Section> section =
        drawn.andThen(object -> venue.sections().get(object.section()));
    Function<Lot, String> reason = lot -> SeatsioObjectMapper.reason(lot.place, lot.status);
    Function<Lot, String> not = reason.andThen(why -> why.equals("available") ? "" : "not_");
    Map<String, Dimension> all = new LinkedHashMap<>();
    all.put("byStatus", new Dimension(Lot::status, List.of()));
    all.put(
        "byCategoryKey",
        orNone(
            category.andThen(Category::key),
            "NO_CATEGORY",
            venue.categories().stream().map(Category::key)));
    all.put(
        "byCategoryLabel",
        orNone(
            category.andThen(Category::label),
            "NO_CATEGORY",
            venue.categories().stream().map(Category::label)));
    all.put(
        "bySection",
        orNone(
            section.andThen(Section::label),
            "NO_SECTION",
            venue.sections().stream().map(Section::label)));
    all.put(
        "byZone",
        orNone(section.andThen(Section::zone), "NO_ZONE", venue.zones().stream().map(Zone::key)));
    all.put("byChannel", orNone(lot -> lot.place.channel(), "NO_CHANNEL", Stream.of()));
    all.put(
        "byObjectType",
        new Dimension(
            drawn.andThen(SeatsioObjectMapper::type),
            List.of("seat", "table", "booth", "generalAdmission")));
    all.put(
        "byAvailability",
        new Dimension(
            not.andThen(word -> word + "available"), List.of("available", "not_available")));
    all.put(
        "byAvailabilityReason",
        new Dimension(
            reason,
            List.of(
                "available",
                "booked",
                SeatsioObjectMapper.HELD,
                "not_for_sale",
                "disabled_by_social_distancing")));
    all.put("bySelectability", new Dimension(not.andThen(word -> word + "selectable"), List.of()));
    all.put("byLabel", new Dimension(drawn.andThen(VenueObject::label), List.of()));
    all.put(
        "byOrderId",
        new Dimension(
            orNone(lot -> words.orderId(lot.place), "NO_ORDER_ID", Stream.of()).group, List.of()));
    return all;
  }

  private static Dimension orNone(Function<Lot, String> group, String none, Stream<String> named) {
    return new Dimension(
        group.andThen(name -> name.isEmpty() ? none : name),
        Stream.concat(named.filter(name -> !name.isEmpty()), Stream.of(none)).toList());
  }

  private static Map<String, List<Lot>> grouped(List<Lot> lots, Dimension by) {
    Map<String, List<Lot>> groups = new LinkedHashMap<>();
    by.always.forEach(name -> groups.put(name, new ArrayList<>()));
    lots.forEach(
        lot -> groups.computeIfAbsent(by.group.apply(lot), _ -> new ArrayList<>()).add(lot));
    return groups;
  }

  /** Written object by object: all of them at once as trees would take ten times the memory. */
  private static ApiResponse objects(Seen seen, @Nullable String only) {
    List<Lot> whole =
        seen.places.stream().map(place -> new Lot(place, seen.words.status(place), 1)).toList();
    Map<String, List<Lot>> groups = grouped(whole, seen.asked());
    groups.keySet().removeIf(name -> only != null && !only.equals(name));
    Buffer json = Buffer.buffer("{");
    groups.forEach(
        (name, lots) -> {
          json.appendString(
              (json.length() == 1 ? "" : ",") + io.vertx.core.json.Json.encode(name) + ":[");
          for (int at = 0; at < lots.size(); at++) {
            json.appendString(at == 0 ? "" : ",")
                .appendBuffer(seen.words.of(lots.get(at).place).toBuffer());
          }
          json.appendString("]");
        });
    return new ApiResponse(200, ApiResponse.JSON, json.appendString("}"), List.of());
  }

  private static List<Lot> lots(Seen seen) {
    if (!isSummed(seen.type)) {
      throw SeatsioRequest.refusal("There is no summary report " + seen.type + ".");
    }
    List<Lot> lots = new ArrayList<>();
    seen.places.forEach(
        place ->
            seen.words
                .places(place)
                .forEach((status, count) -> lots.add(new Lot(place, status, count))));
    lots.removeIf(lot -> lot.count == 0);
    return lots;
  }

  private static boolean isSummed(String type) {
    return !type.equals("byLabel") && !type.equals("byOrderId");
  }

  /**
   * A summary of each group leaves its own dimension out; a deep one has summaries in place of
   * counts.
   */
  private static JsonObject summaries(Seen seen, List<Lot> lots, String type, boolean deep) {
    JsonObject all = new JsonObject();
    grouped(lots, Objects.requireNonNull(seen.dimensions.get(type)))
        .forEach(
            (name, its) -> {
              JsonObject summary = JsonObject.of("count", its.stream().mapToInt(Lot::count).sum());
              seen.dimensions.forEach(
                  (other, dimension) -> {
                    if (isSummed(other) && !other.equals(type) && !other.equals(seen.type)) {
                      summary.put(
                          other,
                          deep
                              ? summaries(seen, its, other, false)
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
}
