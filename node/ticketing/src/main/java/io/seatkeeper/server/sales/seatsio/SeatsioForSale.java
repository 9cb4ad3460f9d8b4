package io.seatkeeper.server.sales.seatsio;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.cellcalls.Binary;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seatsio.SeatsioConfigStore.Edit;
import io.seatkeeper.server.sales.seatsio.SeatsioEventConfig.ForSale;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.buffer.Buffer;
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
  private final SeatsioHomes homes;
  private final SeatsioConfigStore configs;
  private final TimeSource time;
  private final CellCall<RemoteEdit, Validated> validate;
  private final CellCall<Validated, Binary> apply;

  /**
   * The part of a batch for an event in another cell.
   *
   * @param caller the name of the API key, for the audit log
   */
  @Json
  record RemoteEdit(String workspace, String event, Binary body, String caller) {}

  /**
   * @param revision of the event's configuration; keeps a repeated call from adding places twice
   */
  @Json
  record Validated(RemoteEdit edit, long revision) {}

  SeatsioForSale(
      SeatsioEvents events,
      SeatsioConfigStore configs,
      TimeSource time,
      SeatsioHomes homes,
      Cells cells) {
    this.homes = homes;
    this.events = events;
    this.configs = configs;
    this.time = time;
    this.validate =
        cells.define(
            "seatsio-validate-for-sale",
            RemoteEdit.class,
            Validated.class,
            this::validateForRemote);
    this.apply =
        cells.define("seatsio-edit-for-sale", Validated.class, Binary.class, this::applyForRemote);
  }

  List<Route> routes() {
    return List.of(
        homes.route(
            HttpMethod.POST, ACTIONS + "mark-as-for-sale", exchange -> markObjects(exchange, true)),
        homes.route(
            HttpMethod.POST,
            ACTIONS + "mark-as-not-for-sale",
            exchange -> markObjects(exchange, false)),
        homes.route(
            HttpMethod.POST,
            ACTIONS + "mark-everything-as-for-sale",
            exchange -> {
              var _ = configs.edit(events.findFreshWithConfig(exchange), replaceConfig(null));
              return ApiResponse.empty(204);
            }),
        homes.route(
            HttpMethod.POST,
            ACTIONS + EDIT,
            exchange ->
                SeatsioRequest.jsonResponse(
                    applyEdit(events.findFreshWithConfig(exchange), SeatsioRequest.of(exchange)))),
        SeatsioRequest.route(
            HttpMethod.POST,
            "events/actions/" + EDIT,
            homes.homeOf(exchange -> parseBatch(exchange).fieldNames().stream().limit(1).toList()),
            this::editSeveral));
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

  private static JsonObject parseBatch(Exchange exchange) throws IOException {
    return SeatsioRequest.of("events", SeatsioRequest.of(exchange).json().getValue("events"))
        .json();
  }

  /** Validates all edits first, so that a foreseeable error applies none of them. */
  private ApiResponse editSeveral(Exchange exchange) throws IOException, InterruptedException {
    JsonObject byEvent = parseBatch(exchange);
    String workspace = exchange.credential().workspace();
    events.catchUpAll();
    Map<String, SeatsioHomes.Match> remote =
        homes.findRemote(workspace, List.copyOf(byEvent.fieldNames()));
    Map<String, CommandDispatcher.Attempt<JsonObject>> edits = new LinkedHashMap<>();
    for (String key : byEvent.fieldNames()) {
      SeatsioRequest request = SeatsioRequest.of(key, byEvent.getValue(key));
      SeatsioHomes.Match match = remote.get(key);
      if (match == null) {
        validateEdit(events.find(exchange, key), request);
        edits.put(key, () -> applyEdit(events.find(exchange, key), request));
      } else {
        Validated edit =
            validate.on(
                match.cell(),
                new RemoteEdit(
                    workspace, match.key(), encode(request.json()), CurrentApiKey.name()));
        edits.put(key, () -> decode(apply.on(match.cell(), edit)));
      }
    }
    JsonObject results = new JsonObject();
    for (Map.Entry<String, CommandDispatcher.Attempt<JsonObject>> edit : edits.entrySet()) {
      try {
        results.put(edit.getKey(), edit.getValue().run());
      } catch (ProblemException e) {
        // A retry of the whole batch would add an area's places twice.
        throw e.problem().status() == 503 && !results.isEmpty()
            ? SeatsioConfigStore.appliedInPart()
            : e;
      }
    }
    return SeatsioRequest.jsonResponse(results);
  }

  private Validated validateForRemote(RemoteEdit edit) {
    EventMetadata event = events.findByNativeKey(edit.workspace, edit.event);
    validateEdit(event, new SeatsioRequest(decode(edit.body)));
    return new Validated(edit, configs.revisionOf(event));
  }

  private Binary applyForRemote(Validated request) throws InterruptedException {
    RemoteEdit edit = request.edit;
    events.catchUpAll();
    EventMetadata event = events.findByNativeKey(edit.workspace, edit.event);
    if (configs.revisionOf(event) != request.revision) {
      throw SeatsioConfigStore.appliedInPart();
    }
    return CurrentApiKey.callOnBehalfOf(
        edit.caller, () -> encode(applyEdit(event, new SeatsioRequest(decode(edit.body)))));
  }

  private static Binary encode(JsonObject json) {
    return Binary.of(json.toBuffer().getBytes());
  }

  private static JsonObject decode(Binary json) {
    return new JsonObject(Buffer.buffer(json.toBytes()));
  }

  private void validateEdit(EventMetadata event, SeatsioRequest request) {
    SeatsioConfigStore.validateEdit(
        parseEdit(request), configs.get(event), SeatsioInventory.of(event));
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
   * @param forSale null to put everything on sale
   */
  static Edit replaceConfig(@Nullable ForSale forSale) {
    return (config, inventory) -> {
      Rule rule = new Rule(config.withForSale(forSale), inventory);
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
      Map<Integer, Boolean> edits = new HashMap<>();
      Set<Integer> namedObjects = new HashSet<>();
      for (boolean forSale : List.of(true, false)) {
        for (SeatsioRequest item : request.objects(forSale ? "forSale" : "notForSale")) {
          String label = item.text("object");
          int object = SeatsioInventory.indexOf(inventory.venue, label);
          boolean lists = forSale == before.forSale();
          namedObjects.add(object);
          if (inventory.isArea(object) && item.has("quantity")) {
            int capacity = inventory.venue.object(object).capacity();
            int oldCount = objects.remove(label) ? capacity : places.getOrDefault(label, 0);
            long quantity = Math.max(0, item.number("quantity", 0));
            places.put(label, Math.clamp(oldCount + (lists ? quantity : -quantity), 0, capacity));
            places.remove(label, 0);
          } else {
            var _ = lists ? objects.add(label) : objects.remove(label);
            places.remove(label);
            edits.put(object, forSale);
          }
        }
      }
      Rule rule =
          new Rule(
              config.withForSale(
                  new ForSale(before.forSale(), List.copyOf(objects), places, before.categories())),
              inventory);
      for (int object : namedObjects) {
        boolean forSale = rule.applyTo(object);
        if (edits.getOrDefault(object, forSale) != forSale) {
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
      VenueObject venueObject = venue.object(object);
      Category category = config.categoryOf(venue, venueObject);
      String section = venue.sections().get(venueObject.section()).label();
      boolean whole =
          labels.contains(venueObject.label())
              || (!section.isEmpty() && labels.contains(section))
              || categories.contains(category.key())
              || categories.contains(category.label());
      int capacity = venueObject.capacity();
      int listedCount =
          Math.min(capacity, listed.areaPlaces().getOrDefault(venueObject.label(), 0));
      int count = whole || (listedCount > 0 && !inventory.isArea(object)) ? capacity : listedCount;
      int closedCount = listed.forSale() ? capacity - count : count;
      inventory.setForSale(object, closedCount < capacity);
      if (inventory.isArea(object)) {
        inventory.setAllotment(
            object, SeatsioInventory.NOT_FOR_SALE, closedCount < capacity ? closedCount : 0);
      }
      return closedCount < capacity;
    }
  }
}
