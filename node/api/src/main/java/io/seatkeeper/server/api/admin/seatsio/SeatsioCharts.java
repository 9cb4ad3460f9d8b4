package io.seatkeeper.server.api.admin.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.admin.seatsio.SeatsioEvents.EventSummary;
import io.seatkeeper.server.api.inventory.charts.ChartDetailsStore;
import io.seatkeeper.server.api.inventory.charts.ChartEndpoints;
import io.seatkeeper.server.api.inventory.charts.DraftDrawingStore;
import io.seatkeeper.server.api.inventory.charts.EventChartUpdater;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.SetupListener;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.cell.Cells;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;

/**
 * The chart routes of the Seats.io API: reading charts, and publishing drafts from the chart
 * editor.
 */
final class SeatsioCharts {
  private final Shard catalogue;
  private final SeatsioEvents events;
  private final ChartEndpoints chartEndpoints;
  private final DraftDrawingStore drawings;
  private final ChartDetailsStore chartDetails;
  private final SeatsioConfigStore configs;
  private final EventChartUpdater eventChartUpdater;

  SeatsioCharts(
      ShardRouter shards,
      SetupListener setups,
      CommandDispatcher dispatcher,
      SeatsioEvents events,
      SeatsioConfigStore configs,
      ChartEndpoints chartEndpoints,
      DraftDrawingStore drawings,
      ChartDetailsStore chartDetails,
      Cells cells) {
    this.events = events;
    this.configs = configs;
    this.chartEndpoints = chartEndpoints;
    this.drawings = drawings;
    this.chartDetails = chartDetails;
    this.catalogue = shards.catalogue();
    this.eventChartUpdater = new EventChartUpdater(shards, dispatcher, setups, cells);
  }

  List<Route> routes() {
    return List.of(
        SeatsioRequest.route(HttpMethod.GET, "charts", this::list),
        SeatsioRequest.route(HttpMethod.GET, "charts/{chart}", this::read),
        SeatsioRequest.route(
            HttpMethod.GET,
            "charts/{chart}/categories",
            exchange ->
                SeatsioRequest.jsonResponse(
                    JsonObject.of(
                        "categories",
                        SeatsioEvents.categoriesToJson(find(exchange).venue().categories())))),
        SeatsioRequest.route(
            HttpMethod.GET, "charts/{chart}/version/published", this::readPublishedVersion),
        SeatsioRequest.route(
            HttpMethod.POST, "charts/{chart}/version/draft/actions/publish", this::publish));
  }

  ChartView find(Exchange exchange) {
    SeatsioEvents.catchUp(catalogue);
    String key = exchange.param("chart");
    ChartView chart = catalogue.read(view -> view.chart(exchange.credential().workspace(), key));
    if (chart == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, key).toException();
    }
    return chart;
  }

  private ApiResponse list(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    List<EventSummary> all = events.all(workspace);
    String filter =
        String.join("", SeatsioRequest.queryValues(exchange, "filter")).toLowerCase(Locale.ROOT);
    // No chart has a tag here.
    boolean tagged = !SeatsioRequest.queryValues(exchange, "tag").isEmpty();
    List<ChartView> charts =
        catalogue.read(view -> view.charts(workspace)).stream()
            .filter(
                chart ->
                    !tagged && chart.summary().name().toLowerCase(Locale.ROOT).contains(filter))
            .sorted(Comparator.comparingLong(this::id).reversed())
            .toList();
    return SeatsioPagination.pageById(
        exchange,
        charts,
        this::id,
        chart ->
            addExpandedFields(
                toJson(exchange, chart, all),
                chart,
                SeatsioRequest.queryValues(exchange, "expand")));
  }

  /** A chart that an earlier release stored has no id: a constant one follows from its key. */
  private long id(ChartView chart) {
    long stored = chartDetails.get(chart.workspace(), chart.chart()).record().id();
    if (stored != 0) {
      return stored;
    }
    byte[] hash = WorkspaceKeys.sha256().digest(chart.chart().getBytes(UTF_8));
    return (Integer.toUnsignedLong(ByteBuffer.wrap(hash).getInt()) >>> 1) | 1;
  }

  private ApiResponse read(Exchange exchange) {
    ChartView chart = find(exchange);
    JsonObject document = toJson(exchange, chart, events.all(chart.workspace()));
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

  private JsonObject toJson(Exchange exchange, ChartView chart, List<EventSummary> all) {
    List<EventSummary> its =
        all.stream().filter(event -> event.chart().equals(chart.chart())).toList();
    JsonObject document =
        JsonObject.of(
            "id",
            id(chart),
            "key",
            chart.chart(),
            "name",
            chart.summary().name(),
            "status",
            its.isEmpty() ? "NOT_USED" : "PUBLISHED",
            "tags",
            JsonArray.of(),
            "archived",
            false);
    if (SeatsioRequest.queryValues(exchange, "expand").contains("events")) {
      document.put(
          "events",
          its.stream()
              .limit(SeatsioPagination.queryNumber(exchange, "eventsLimit", Long.MAX_VALUE))
              .map(events::find)
              .map(events::toJson)
              .toList());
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
    if (!chartEndpoints.publishDraft(exchange, chart.chart(), drawings)) {
      throw SeatsioRequest.rejection(
          "The chart has no draft. Draw one in the box office, or save one with PUT"
              + " /v1/charts/{chart}/drawing.");
    }
    for (EventSummary event : events.all(chart.workspace())) {
      // Archived events are over, and keep the chart that they were sold with.
      if (event.chart().equals(chart.chart()) && !event.archived()) {
        EventMetadata metadata = events.find(event);
        eventChartUpdater.switchVersion(
            exchange.keys().requestKey(metadata.group(), null, metadata.number()), metadata, 0);
        var _ = configs.edit(events.find(event), SeatsioForSale::reapply);
      }
    }
    return ApiResponse.empty(204);
  }
}
