package io.seatkeeper.server.sales.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.CellCall.Empty;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.events.seatingcharts.ChartDetailsStore;
import io.seatkeeper.server.events.seatingcharts.ChartEndpoints;
import io.seatkeeper.server.events.seatingcharts.DraftDrawingStore;
import io.seatkeeper.server.events.seatingcharts.EventChartUpdater;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.SeatsioWire;
import io.seatkeeper.server.sales.seatsio.SeatsioEventList.EventSummary;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.placement.WorkspacePropagation;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The chart routes of the Seats.io API: reading charts, and publishing drafts from the chart
 * editor.
 */
final class SeatsioCharts {
  /** Seats.io's calls whose paths look like a chart's. A chart with such a key takes precedence. */
  private static final List<String> UNSUPPORTED_LISTS = List.of("tags", "archive");

  private final Shard catalogue;
  private final WorkspacePropagation propagation;
  private final SeatsioEventList eventList;
  private final SeatsioHomes homes;
  private final SeatsioEvents events;
  private final ChartEndpoints chartEndpoints;
  private final DraftDrawingStore drawings;
  private final ChartDetailsStore chartDetails;
  private final SeatsioConfigStore configs;
  private final EventChartUpdater eventChartUpdater;
  private final CommandDispatcher dispatcher;
  private final Cells cells;
  private final CellCall<Update, Empty> update;

  /**
   * Switches an event to the newest version of its chart.
   *
   * @param published the version that its cell must have copied
   * @param key the fields of the command's {@link RequestKey}
   * @param caller the name of the API key, for the audit log
   */
  @Json
  record Update(EventSummary event, int published, List<Long> key, String caller) {}

  SeatsioCharts(
      ShardRouter shards,
      EventChartUpdater eventChartUpdater,
      CommandDispatcher dispatcher,
      SeatsioEvents events,
      SeatsioConfigStore configs,
      ChartEndpoints chartEndpoints,
      DraftDrawingStore drawings,
      ChartDetailsStore chartDetails,
      Cells cells,
      SeatsioHomes homes,
      SeatsioEventList eventList,
      WorkspacePropagation propagation) {
    this.propagation = propagation;
    this.eventList = eventList;
    this.homes = homes;
    this.events = events;
    this.configs = configs;
    this.chartEndpoints = chartEndpoints;
    this.drawings = drawings;
    this.chartDetails = chartDetails;
    this.catalogue = shards.catalogue();
    this.eventChartUpdater = eventChartUpdater;
    this.dispatcher = dispatcher;
    this.cells = cells;
    this.update =
        cells.define(
            "seatsio-update-chart",
            Update.class,
            Empty.class,
            request -> CurrentApiKey.callOnBehalfOf(request.caller, () -> updateLocal(request)));
  }

  List<Route> routes() {
    return List.of(
        homes.route(HttpMethod.GET, "charts", this::list),
        homes.route(HttpMethod.GET, "charts/{chart}", this::read),
        homes.route(
            HttpMethod.GET,
            "charts/{chart}/categories",
            exchange ->
                SeatsioRequest.jsonResponse(
                    JsonObject.of(
                        "categories",
                        SeatsioEvents.categoriesToJson(find(exchange).venue().categories())))),
        homes.route(HttpMethod.GET, "charts/{chart}/version/published", this::readPublishedVersion),
        SeatsioRequest.route(
            HttpMethod.POST,
            "charts/{chart}/version/draft/actions/publish",
            CellRouting.Fixed.PRIMARY,
            this::publish));
  }

  ChartView find(Exchange exchange) {
    ChartView chart = findOrNull(exchange);
    if (chart == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, exchange.param("chart")).toException();
    }
    return chart;
  }

  private @Nullable ChartView findOrNull(Exchange exchange) {
    SeatsioEvents.catchUp(catalogue);
    String key = exchange.param("chart");
    return catalogue.read(view -> view.chart(exchange.credential().workspace(), key));
  }

  private ApiResponse list(Exchange exchange) throws InterruptedException {
    String workspace = exchange.credential().workspace();
    List<EventSummary> events = eventList.all(workspace);
    String filter =
        String.join("", SeatsioRequest.queryValues(exchange, "filter")).toLowerCase(Locale.ROOT);
    // No chart has a tag here.
    boolean tagged = !SeatsioRequest.queryValues(exchange, "tag").isEmpty();
    List<ChartView> charts =
        catalogue.read(view -> view.charts(workspace)).stream()
            .filter(chart ->
                !tagged && chart.summary().name().toLowerCase(Locale.ROOT).contains(filter))
            .sorted(Comparator.comparingLong(this::id).reversed())
            .toList();
    return SeatsioPagination.pageById(
        exchange,
        charts,
        this::id,
        page -> {
          List<JsonObject> items = new ArrayList<>();
          for (ChartView chart : page) {
            items.add(
                addExpandedFields(
                    toJson(exchange, chart, events),
                    chart,
                    SeatsioRequest.queryValues(exchange, "expand")));
          }
          return items;
        });
  }

  /** A chart that an earlier release stored has no id: a constant one follows from its key. */
  private long id(ChartView chart) {
    long storedId = chartDetails.get(chart.workspace(), chart.chart()).record().id();
    if (storedId != 0) {
      return storedId;
    }
    byte[] hash = WorkspaceKeys.sha256().digest(chart.chart().getBytes(UTF_8));
    return (Integer.toUnsignedLong(ByteBuffer.wrap(hash).getInt()) >>> 1) | 1;
  }

  private ApiResponse read(Exchange exchange) throws InterruptedException {
    ChartView chart = findOrNull(exchange);
    if (chart == null) {
      String key = exchange.param("chart");
      throw (UNSUPPORTED_LISTS.contains(key)
              ? Problem.of(ProblemCode.PATH_UNKNOWN, SeatsioWire.UNSUPPORTED)
              : Problem.of(Rejection.CHART_UNKNOWN, key))
          .toException();
    }
    JsonObject document = toJson(exchange, chart, eventList.all(chart.workspace()));
    return SeatsioRequest.jsonResponse(
        addExpandedFields(
            document,
            chart,
            chart.venue().zones().isEmpty()
                ? List.of("venueType", "validation")
                : List.of("venueType", "validation", "zones")));
  }

  private static JsonObject addExpandedFields(
      JsonObject document, ChartView chart, List<String> fields) {
    if (fields.contains("venueType")) {
      document.put("venueType", venueType(chart.venue()));
    }
    if (fields.contains("validation")) {
      document.put(
          "validation", JsonObject.of("errors", JsonArray.of(), "warnings", JsonArray.of()));
    }
    if (fields.contains("zones")) {
      document.put(
          "zones",
          chart.venue().zones().stream()
              .map(zone -> JsonObject.of("key", zone.key(), "label", zone.label()))
              .toList());
    }
    return document;
  }

  private JsonObject toJson(Exchange exchange, ChartView chart, List<EventSummary> events)
      throws InterruptedException {
    List<EventSummary> chartEvents =
        events.stream().filter(event -> event.chart().equals(chart.chart())).toList();
    JsonObject document =
        JsonObject.of(
            "id",
            id(chart),
            "key",
            chart.chart(),
            "name",
            chart.summary().name(),
            "status",
            chartEvents.isEmpty() ? "NOT_USED" : "PUBLISHED",
            "tags",
            JsonArray.of(),
            "archived",
            false);
    if (SeatsioRequest.queryValues(exchange, "expand").contains("events")) {
      document.put(
          "events",
          eventList.toJson(
              chartEvents.stream()
                  .limit(SeatsioPagination.queryNumber(exchange, "eventsLimit", Long.MAX_VALUE))
                  .toList()));
    }
    return document;
  }

  private static String venueType(Venue venue) {
    if (!venue.zones().isEmpty()) {
      return "WITH_ZONES";
    }
    return venue.sections().stream().allMatch(section -> section.label().isEmpty())
        ? "SIMPLE"
        : "WITH_SECTIONS_AND_FLOORS";
  }

  private ApiResponse readPublishedVersion(Exchange exchange) {
    Venue venue = find(exchange).venue();
    return SeatsioRequest.jsonResponse(
        JsonObject.of(
            "name",
            venue.name(),
            "venueType",
            venueType(venue),
            "categories",
            JsonObject.of("list", SeatsioEvents.categoriesToJson(venue.categories()))));
  }

  /** In Seats.io, events follow the published version of their chart. */
  private ApiResponse publish(Exchange exchange) throws InterruptedException, ExecutionException {
    ChartView chart = find(exchange);
    if (cells.hasEventsElsewhere()) {
      // Keeps the draft while a cell is missing.
      var _ = eventList.all(chart.workspace());
    }
    if (!chartEndpoints.publishDraft(exchange, chart.chart(), drawings)) {
      throw SeatsioRequest.rejection(
          "The chart has no draft. Draw one in the box office, or save one with PUT"
              + " /v1/charts/{chart}/drawing.");
    }
    propagation.awaitPropagationSince(Map.of());
    int version = find(exchange).version();
    for (EventSummary event : eventList.all(chart.workspace())) {
      // Archived events are over, and keep the chart that they were sold with.
      if (event.chart().equals(chart.chart()) && !event.archived()) {
        RequestKey key =
            exchange.keys().requestKey(EventDirectory.groupOf(event.key()), null, event.number());
        Update request =
            new Update(
                event,
                version,
                List.of(key.identityHigh(), key.identityLow(), key.digestHigh(), key.digestLow()),
                CurrentApiKey.name());
        // The event may have changed its cell since it was listed.
        var _ = dispatcher.retryWhileMoving(() -> update.onAll(request));
      }
    }
    return ApiResponse.empty(204);
  }

  private Empty updateLocal(Update request) throws InterruptedException {
    EventSummary event = request.event;
    if (homes.isLocal(event.workspace(), event.key())) {
      if (catalogue.read(
          view -> view.chart(event.workspace(), event.chart(), request.published) == null)) {
        throw EventDirectory.notCaughtUp();
      }
      List<Long> key = request.key;
      eventChartUpdater.followPublishedVersion(
          new RequestKey(key.get(0), key.get(1), key.get(2), key.get(3)),
          events.findByNativeKey(event.workspace(), event.key()));
      var _ =
          configs.edit(
              events.findByNativeKey(event.workspace(), event.key()), SeatsioForSale::reapply);
    }
    return new Empty();
  }
}
