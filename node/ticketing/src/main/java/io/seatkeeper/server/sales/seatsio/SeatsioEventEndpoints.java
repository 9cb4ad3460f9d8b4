package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.deletion.DeletedEventDocuments;
import io.seatkeeper.server.events.deletion.EventDeleter;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.seatsio.SeatsioEvents.Outer;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.commands.SetupListener;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.events.Workspaces;
import io.seatkeeper.server.state.placement.EventShardAssigner;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The event routes of the Seats.io API: create, read, rename and delete. */
final class SeatsioEventEndpoints {
  private static final int MAX_AT_ONCE = 100;
  private static final int KEY_CHARACTERS = 256;

  private static final String TABLES =
      "The chart defines how tables are sold: import another one for this event.";

  /** Seats.io lets a token hold a whole block, and be extended at will. */
  private static final EventSettings SETTINGS =
      new EventSettings(
          0,
          Limits.OBJECTS_PER_TOKEN,
          EventSettings.DEFAULT.maxHoldMillis(),
          Limits.EXTENSIONS,
          SeatsioHoldTokens.MAX_LIFETIME.toMillis());

  private final ShardRouter shards;
  private final SeatsioEventList eventList;
  private final SeatsioHomes homes;
  private final SetupListener setups;
  private final EventDirectory eventDirectory;
  private final CommandDispatcher dispatcher;
  private final SeatsioEvents events;
  private final SeatsioConfigStore configs;
  private final EventShardAssigner assigner;
  private final DeletedEventDocuments documents;
  private final EventDeleter deleter;
  private final TimeSource time;

  SeatsioEventEndpoints(
      ShardRouter shards,
      SetupListener setups,
      EventDirectory eventDirectory,
      CommandDispatcher dispatcher,
      SeatsioEvents events,
      SeatsioConfigStore configs,
      DeletedEventDocuments documents,
      EventDeleter deleter,
      SeatsioHomes homes,
      SeatsioEventList eventList,
      TimeSource time) {
    this.time = time;
    this.eventList = eventList;
    this.homes = homes;
    this.shards = shards;
    this.setups = setups;
    this.eventDirectory = eventDirectory;
    this.dispatcher = dispatcher;
    this.events = events;
    this.configs = configs;
    this.documents = documents;
    this.deleter = deleter;
    this.assigner = new EventShardAssigner(shards, eventDirectory, dispatcher, setups);
  }

  List<Route> routes() {
    return List.of(
        SeatsioRequest.route(HttpMethod.POST, "events", homes.homeOfNewEvents(), this::createOne),
        SeatsioRequest.route(
            HttpMethod.POST,
            "events/actions/create-multiple",
            homes.homeOfNewEvents(),
            this::createSeveral),
        homes.route(
            HttpMethod.GET,
            "events",
            exchange ->
                SeatsioPagination.pageById(
                    exchange,
                    eventList.all(exchange.credential().workspace()),
                    SeatsioEventList.EventSummary::number,
                    eventList::toJson)),
        homes.route(
            HttpMethod.GET,
            "events/{event}",
            exchange ->
                SeatsioRequest.jsonResponse(events.toJson(events.findFreshWithConfig(exchange)))),
        homes.route(HttpMethod.POST, "events/{event}", this::update),
        homes.route(HttpMethod.DELETE, "events/{event}", this::delete));
  }

  private ApiResponse createOne(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    return SeatsioRequest.jsonResponse(
        create(exchange, request.text("chartKey"), List.of(request)).getJsonObject(0));
  }

  private ApiResponse createSeveral(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    List<SeatsioRequest> requests = request.objects("events");
    if (requests.isEmpty() || requests.size() > MAX_AT_ONCE) {
      throw SeatsioRequest.rejection("Provide 1 to " + MAX_AT_ONCE + " events.");
    }
    return SeatsioRequest.jsonResponse(
        JsonObject.of("events", create(exchange, request.text("chartKey"), requests)));
  }

  /** Validates all events first, so that a foreseeable error creates none of them. */
  private JsonArray create(Exchange exchange, String chart, List<SeatsioRequest> requests)
      throws InterruptedException {
    String workspace = exchange.credential().workspace();
    events.catchUpAll();
    ChartView chartView = Workspaces.requireChart(shards.catalogue(), workspace, chart, 0);
    List<Outer> outers = new ArrayList<>();
    for (SeatsioRequest request : requests) {
      RequestKey key = exchange.keys().requestKey(workspace, null, outers.size());
      String eventKey = request.text("eventKey");
      Outer outer =
          new Outer(
              eventKey.isEmpty()
                  ? new UUID(key.identityHigh(), key.identityLow()).toString()
                  : eventKey,
              parseDate(request),
              request.text("name").isEmpty(),
              null);
      EventMetadata namesake = events.findOrNull(workspace, outer.key());
      if (namesake != null && namesake.shard().read(view -> view.outcomeOf(key)) == null) {
        throw Problem.of(Rejection.EVENT_EXISTS, outer.key()).toException();
      }
      if (outers.stream().anyMatch(other -> other.key().equals(outer.key()))) {
        throw SeatsioRequest.rejection("Duplicate event keys are not allowed");
      }
      requireSupported(request);
      if (namesOtherChart(request, chart)) {
        throw SeatsioRequest.rejection(
            "All events of one call use its chartKey. Send a separate call for each chart.");
      }
      if (hasConfigFields(request)) {
        SeatsioConfigStore.validateEdit(
            configEdit(request),
            SeatsioEventConfig.NONE,
            new SeatsioInventory(chartView.venue(), null));
      }
      outers.add(outer);
    }
    Map<String, SeatsioHomes.Match> remote =
        homes.findRemote(workspace, outers.stream().map(Outer::key).toList());
    if (!remote.isEmpty()) {
      throw Problem.of(Rejection.EVENT_EXISTS, remote.keySet().iterator().next()).toException();
    }
    JsonArray responses = new JsonArray();
    for (Outer outer : outers) {
      SeatsioRequest request = requests.get(responses.size());
      String name = request.text("name");
      RequestKey key = exchange.keys().requestKey(workspace, null, responses.size());
      EventMetadata event =
          dispatcher.retryWhileMoving(() -> create(workspace, chart, outer, name, key));
      if (hasConfigFields(request)) {
        var _ = configs.edit(event, configEdit(request));
      }
      responses.add(events.toJson(event));
    }
    return responses;
  }

  private EventMetadata create(
      String workspace, String chart, Outer outer, String name, RequestKey key)
      throws InterruptedException {
    String inner = SeatsioEvents.nativeKey(workspace, outer.key());
    EventShardAssigner.EventPlacement place =
        assigner.assignAndProvision(workspace, inner, chart, 0);
    events.storeAttributes(workspace, inner, outer);
    CreateEvent command =
        new CreateEvent(
            workspace,
            inner,
            name.isEmpty() ? outer.key() : name,
            chart,
            place.chartVersion(),
            SETTINGS);
    Reply reply = dispatcher.submit(place.shard(), new Request(command, key));
    setups.onApplied(command);
    EventMetadata metadata = eventDirectory.find(WorkspaceScope.of(workspace), inner);
    if (!reply.repeated()) {
      documents.clearReusedKey(metadata);
    }
    return metadata;
  }

  private static boolean hasConfigFields(SeatsioRequest request) {
    return Stream.of("channels", "forSaleConfig", "categories", "objectCategories")
        .anyMatch(request.json()::containsKey);
  }

  private static SeatsioConfigStore.Edit configEdit(SeatsioRequest request) {
    return (before, inventory) -> {
      SeatsioEventConfig config = before.withCategories(request, inventory.venue);
      JsonObject forSale = request.object("forSaleConfig");
      if (forSale != null) {
        SeatsioRequest forSaleRequest = new SeatsioRequest(forSale);
        config =
            config.withForSale(
                SeatsioForSale.parseConfig(forSaleRequest, forSaleRequest.flag("forSale")));
      }
      config = SeatsioForSale.reapply(config, inventory);
      return request.has("channels")
          ? SeatsioChannels.replace(request.objects("channels")).apply(config, inventory)
          : config;
    };
  }

  private static void requireSupported(SeatsioRequest request) {
    request.rejectUnsupported(
        "To stop the event's sales, mark its objects as not for sale.", "isInThePast");
    request.rejectUnsupported("It has no seasons.", "forSalePropagated");
    JsonObject tables = request.object("tableBookingConfig");
    if (tables != null && !"INHERIT".equals(tables.getValue("mode"))) {
      request.rejectUnsupported(TABLES, "tableBookingConfig");
    }
    // Older clients send these three. An empty key removes a ruleset.
    request.rejectUnsupported(TABLES, "bookWholeTables", "tableBookingModes");
    if (request.differs("socialDistancingRulesetKey", "")) {
      request.rejectUnsupported(
          "Mark the seats that must stay empty as not for sale.", "socialDistancingRulesetKey");
    }
    if (Math.max(request.text("eventKey").length(), request.text("name").length())
        > KEY_CHARACTERS) {
      throw SeatsioRequest.rejection(
          "An event's key and name can have at most " + KEY_CHARACTERS + " characters.");
    }
  }

  /** An empty key names no chart: clients without optional strings send it for none. */
  private static boolean namesOtherChart(SeatsioRequest request, String chart) {
    return request.differs("chartKey", "") && request.differs("chartKey", chart);
  }

  /** Empty if the request has no date. */
  private static String parseDate(SeatsioRequest request) {
    try {
      return request.has("date") ? LocalDate.parse(request.text("date")).toString() : "";
    } catch (DateTimeException _) {
      throw SeatsioRequest.rejection("The date must be in the format 2027-03-05.");
    }
  }

  private ApiResponse update(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    EventMetadata metadata = events.findFreshWithConfig(exchange);
    Outer outer = events.attributesOf(metadata);
    requireSupported(request);
    if (namesOtherChart(request, metadata.chart())) {
      throw SeatsioRequest.rejection(
          "An event's chart cannot be changed. Publish a new version of its chart, or create"
              + " another event.");
    }
    if (request.differs("eventKey", outer.key())) {
      throw SeatsioRequest.rejection(
          "An event's key cannot be changed, because tickets and links contain it. Change its name"
              + " instead.");
    }
    String date = parseDate(request);
    if (!PromoCodeStore.pricesOf(metadata).isFree()) {
      request.rejectUnsupported(
          "The event has prices, which follow the chart's categories: change those in the chart"
              + " editor.",
          "objectCategories");
    }
    if (hasConfigFields(request)) {
      var _ = configs.edit(metadata, configEdit(request));
    }
    String now = time.instant().truncatedTo(ChronoUnit.MILLIS).toString();
    events.updateAttributes(
        metadata,
        before ->
            new Outer(
                before.key(),
                date.isEmpty() ? before.date() : date,
                before.unnamed() && !request.has("name"),
                now));
    if (request.has("name")) {
      UpdateEvent rename =
          new UpdateEvent(metadata.number(), request.text("name"), SettingsChange.NONE);
      dispatcher.submit(metadata, Request.unkeyed(rename));
    }
    return ApiResponse.empty(204);
  }

  /**
   * Seats.io deletes an event despite its bookings, and its clients cannot pause a sale. That holds
   * here only for their own events, and not before their date.
   */
  private ApiResponse delete(Exchange exchange) throws InterruptedException {
    EventMetadata metadata = events.findFresh(exchange);
    documents.requireDeletable(metadata);
    Outer outer = events.attributesOf(metadata);
    if (SeatsioEvents.nativeKey(metadata.workspace(), outer.key()).equals(metadata.key())) {
      deleter.deleteAndEndSale(metadata, outer.end());
    } else {
      deleter.delete(metadata, false);
    }
    documents.releaseKey(metadata);
    return ApiResponse.empty(204);
  }
}
