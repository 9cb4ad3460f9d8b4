package io.seatkeeper.server.api.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.houses.EventCharts;
import io.seatkeeper.server.api.houses.HousesPart;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.exchange.Answer;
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

/** Their charts: read, and published from the drawing table. */
final class OuterCharts {
  private final Shard catalogue;
  private final OuterEvents events;
  private final HousesPart houses;
  private final EventCharts eventCharts;

  OuterCharts(Ground ground, OuterEvents events, HousesPart houses) {
    this.catalogue = ground.catalogue();
    this.events = events;
    this.houses = houses;
    this.eventCharts = new EventCharts(ground.shards(), ground.sender(), ground.setups());
  }

  List<Route> routes() {
    return List.of(
        OuterCall.route(HttpMethod.GET, "charts", this::list),
        OuterCall.route(HttpMethod.GET, "charts/{chart}", this::read),
        OuterCall.route(
            HttpMethod.GET,
            "charts/{chart}/categories",
            exchange ->
                OuterCall.answer(
                    JsonObject.of("categories", OuterEvents.categories(find(exchange).venue())))),
        OuterCall.route(HttpMethod.GET, "charts/{chart}/version/published", this::published),
        OuterCall.route(
            HttpMethod.POST, "charts/{chart}/version/draft/actions/publish", this::publish));
  }

  private ChartView find(Exchange exchange) {
    OuterEvents.catchUp(catalogue);
    String key = exchange.param("chart");
    ChartView chart = catalogue.read(view -> view.chart(exchange.credential().workspace(), key));
    if (chart == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, key).thrown();
    }
    return chart;
  }

  private Answer list(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    List<KnownEvent> all = events.all(workspace);
    String filter = String.join("", OuterCall.query(exchange, "filter")).toLowerCase(Locale.ROOT);
    // No chart has a tag here.
    boolean tagged = !OuterCall.query(exchange, "tag").isEmpty();
    List<ChartView> charts =
        catalogue.read(view -> view.charts(workspace)).stream()
            .filter(
                chart -> !tagged && chart.facts().name().toLowerCase(Locale.ROOT).contains(filter))
            .sorted(Comparator.comparingLong(OuterCharts::id).reversed())
            .toList();
    return OuterPage.of(exchange, charts, OuterCharts::id, chart -> document(exchange, chart, all));
  }

  /** Charts have no numbers here: one that stays follows from the key. */
  private static long id(ChartView chart) {
    byte[] hash = WorkspaceKeys.sha256().digest(chart.chart().getBytes(UTF_8));
    return (Integer.toUnsignedLong(ByteBuffer.wrap(hash).getInt()) >>> 1) | 1;
  }

  private Answer read(Exchange exchange) {
    ChartView chart = find(exchange);
    Venue venue = chart.venue();
    JsonObject document =
        document(exchange, chart, events.all(chart.workspace()))
            .put("venueType", venueType(venue))
            .put("validation", JsonObject.of("errors", JsonArray.of(), "warnings", JsonArray.of()));
    if (!venue.zones().isEmpty()) {
      document.put(
          "zones",
          venue.zones().stream()
              .map(zone -> JsonObject.of("key", zone.key(), "label", zone.label()))
              .toList());
    }
    return OuterCall.answer(document);
  }

  private JsonObject document(Exchange exchange, ChartView chart, List<KnownEvent> all) {
    List<KnownEvent> its =
        all.stream().filter(event -> event.chart().equals(chart.chart())).toList();
    JsonObject document =
        JsonObject.of(
            "id",
            id(chart),
            "key",
            chart.chart(),
            "name",
            chart.facts().name(),
            "status",
            its.isEmpty() ? "NOT_USED" : "PUBLISHED",
            "tags",
            JsonArray.of(),
            "archived",
            false);
    if (OuterCall.query(exchange, "expand").contains("events")) {
      document.put("events", its.stream().map(events::document).toList());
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

  private Answer published(Exchange exchange) {
    Venue venue = find(exchange).venue();
    return OuterCall.answer(
        JsonObject.of(
            "name",
            venue.name(),
            "venueType",
            venueType(venue),
            "categories",
            JsonObject.of("list", OuterEvents.categories(venue))));
  }

  /** There, events show what is published. */
  private Answer publish(Exchange exchange) throws InterruptedException, ExecutionException {
    ChartView chart = find(exchange);
    if (!houses.charts.publish(exchange, chart.chart(), houses.drawings)) {
      throw OuterCall.refusal(
          "The chart has no draft. Draw one in the box office, or save one with PUT"
              + " /v1/charts/{chart}/drawing.");
    }
    for (KnownEvent event : events.all(chart.workspace())) {
      if (event.chart().equals(chart.chart())) {
        eventCharts.change(exchange.requestKey(event.group(), null, event.number()), event, 0);
      }
    }
    return Answer.empty(204);
  }
}
