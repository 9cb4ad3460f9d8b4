package io.seatkeeper.server.api.admin.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.admin.seatsio.SeatsioConfigStore.Edit;
import io.seatkeeper.server.api.admin.seatsio.SeatsioEventConfig.ForSale;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The for-sale routes of the Seats.io API. A configuration is stored as it was sent, and sets the
 * engine's for-sale flags.
 */
final class SeatsioForSale {
  private static final String ACTIONS = "events/{event}/actions/";
  private static final String EDIT = "edit-for-sale-config";

  private final SeatsioEvents events;
  private final SeatsioConfigStore configs;
  private final TimeSource time;

  SeatsioForSale(SeatsioEvents events, SeatsioConfigStore configs, TimeSource time) {
    this.events = events;
    this.configs = configs;
    this.time = time;
  }

  List<Route> routes() {
    return List.of(
        SeatsioRequest.route(
            HttpMethod.POST, ACTIONS + "mark-as-for-sale", exchange -> markObjects(exchange, true)),
        SeatsioRequest.route(
            HttpMethod.POST,
            ACTIONS + "mark-as-not-for-sale",
            exchange -> markObjects(exchange, false)),
        SeatsioRequest.route(
            HttpMethod.POST,
            ACTIONS + "mark-everything-as-for-sale",
            exchange -> {
              var _ = configs.edit(events.findFreshWithConfig(exchange), replaceConfig(null));
              return ApiResponse.empty(204);
            }),
        SeatsioRequest.route(
            HttpMethod.POST,
            ACTIONS + EDIT,
            exchange ->
                SeatsioRequest.jsonResponse(
                    applyEdit(events.findFreshWithConfig(exchange), SeatsioRequest.of(exchange)))),
        SeatsioRequest.route(HttpMethod.POST, "events/actions/" + EDIT, this::editSeveral));
  }

  private ApiResponse markObjects(Exchange exchange, boolean forSale)
      throws IOException, InterruptedException {
    var _ =
        configs.edit(
            events.findFreshWithConfig(exchange),
            replaceConfig(parseConfig(SeatsioRequest.of(exchange), forSale)));
    return SeatsioRequest.jsonResponse(rateLimitInfo());
  }

  /** These calls are not limited here, but clients require both fields. */
  private JsonObject rateLimitInfo() {
    return JsonObject.of(
        "rateLimitRemainingCalls",
        9,
        "rateLimitResetDate",
        time.instant().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS).toString());
  }

  private ApiResponse editSeveral(Exchange exchange) throws IOException, InterruptedException {
    JsonObject byEvent =
        SeatsioRequest.of("events", SeatsioRequest.of(exchange).json().getValue("events")).json();
    events.catchUpAll();
    for (String key : byEvent.fieldNames()) {
      EventMetadata event = events.find(exchange, key);
      SeatsioConfigStore.validateEdit(
          parseEdit(SeatsioRequest.of(key, byEvent.getValue(key))),
          configs.get(event),
          SeatsioInventory.of(event));
    }
    JsonObject results = new JsonObject();
    for (String key : byEvent.fieldNames()) {
      results.put(
          key,
          applyEdit(events.find(exchange, key), SeatsioRequest.of(key, byEvent.getValue(key))));
    }
    return SeatsioRequest.jsonResponse(results);
  }

  private JsonObject applyEdit(EventMetadata event, SeatsioRequest request)
      throws InterruptedException {
    ForSale now = Objects.requireNonNull(configs.edit(event, parseEdit(request)).forSale());
    return JsonObject.of("forSaleConfig", toJson(now), "rateLimitInfo", rateLimitInfo());
  }

  static ForSale parseConfig(SeatsioRequest request, boolean forSale) {
    return new ForSale(
        forSale,
        request.texts("objects"),
        request.quantities("areaPlaces"),
        request.texts("categories"));
  }

  static JsonObject toJson(ForSale config) {
    return JsonObject.of(
        "forSale",
        config.forSale(),
        "objects",
        config.objects(),
        "areaPlaces",
        config.areaPlaces(),
        "categories",
        config.categories());
  }

  /**
   * @param wanted null to put everything on sale
   */
  static Edit replaceConfig(@Nullable ForSale wanted) {
    return (config, inventory) -> {
      Rule rule = new Rule(config.withForSale(wanted), inventory);
      for (int spot = 0; spot < inventory.venue.spotCount(); spot++) {
        rule.applyTo(inventory.venue.objectAt(spot));
      }
      return rule.config;
    };
  }

  /** Applies the configuration again, after the chart or the categories have changed. */
  static SeatsioEventConfig reapply(SeatsioEventConfig config, SeatsioInventory inventory) {
    return config.forSale() == null
        ? config
        : replaceConfig(config.forSale()).apply(config, inventory);
  }

  private static Edit parseEdit(SeatsioRequest request) {
    return (config, inventory) -> {
      ForSale before = Objects.requireNonNullElse(config.forSale(), ForSale.EVERYTHING);
      Set<String> objects = new LinkedHashSet<>(before.objects());
      Map<String, Integer> places = new LinkedHashMap<>(before.areaPlaces());
      Map<Integer, Boolean> wanted = new HashMap<>();
      Set<Integer> named = new HashSet<>();
      for (boolean forSale : List.of(true, false)) {
        for (SeatsioRequest item : request.objects(forSale ? "forSale" : "notForSale")) {
          String label = item.text("object");
          int object = SeatsioInventory.indexOf(inventory.venue, label);
          boolean lists = forSale == before.forSale();
          named.add(object);
          if (inventory.isArea(object) && item.has("quantity")) {
            int capacity = inventory.venue.object(object).capacity();
            int listed = objects.remove(label) ? capacity : places.getOrDefault(label, 0);
            long quantity = Math.max(0, item.number("quantity", 0));
            places.put(label, Math.clamp(listed + (lists ? quantity : -quantity), 0, capacity));
            places.remove(label, 0);
          } else {
            var _ = lists ? objects.add(label) : objects.remove(label);
            places.remove(label);
            wanted.put(object, forSale);
          }
        }
      }
      Rule rule =
          new Rule(
              config.withForSale(
                  new ForSale(before.forSale(), List.copyOf(objects), places, before.categories())),
              inventory);
      for (int object : named) {
        boolean forSale = rule.applyTo(object);
        if (wanted.getOrDefault(object, forSale) != forSale) {
          throw SeatsioRequest.rejection(
              "The configuration lists the section or category of "
                  + inventory.venue.object(object).label()
                  + ". Replace the configuration instead.");
        }
      }
      return rule.config;
    };
  }

  /** A configuration, as it applies to single objects. */
  private static final class Rule {
    private final SeatsioEventConfig config;
    private final SeatsioInventory inventory;
    private final ForSale listed;
    private final Set<String> labels;
    private final Set<String> categories = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    Rule(SeatsioEventConfig config, SeatsioInventory inventory) {
      this.config = config;
      this.inventory = inventory;
      this.listed = Objects.requireNonNullElse(config.forSale(), ForSale.EVERYTHING);
      this.labels = new HashSet<>(listed.objects());
      categories.addAll(listed.categories());
    }

    /** Returns whether any of the object is for sale. */
    boolean applyTo(int object) {
      Venue venue = inventory.venue;
      VenueObject drawn = venue.object(object);
      Category category = config.categoryOf(venue, drawn);
      String section = venue.sections().get(drawn.section()).label();
      boolean whole =
          labels.contains(drawn.label())
              || (!section.isEmpty() && labels.contains(section))
              || categories.contains(category.key())
              || categories.contains(category.label());
      int all = drawn.capacity();
      int some = Math.min(all, listed.areaPlaces().getOrDefault(drawn.label(), 0));
      int count = whole || (some > 0 && !inventory.isArea(object)) ? all : some;
      int closed = listed.forSale() ? all - count : count;
      inventory.setForSale(object, closed < all);
      if (inventory.isArea(object)) {
        inventory.setAllotment(object, SeatsioInventory.NOT_FOR_SALE, closed < all ? closed : 0);
      }
      return closed < all;
    }
  }
}
