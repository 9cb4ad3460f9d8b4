package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seatsio.SeatsioEventConfig.NamedChannel;
import io.seatkeeper.server.sales.seatsio.SeatsioReport.Item;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.http.HttpMethod;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The event and chart report routes of the Seats.io API. */
final class SeatsioReportEndpoints {
  private static final String EVENT = "reports/events/{event}";
  private static final String CHART = "reports/charts/{chart}/{type}";

  /** The objects of a large venue are tens of megabytes. */
  private static final int MAX_CONCURRENT = 2;

  private final SeatsioEvents events;
  private final SeatsioHomes homes;
  private final SeatsioCharts charts;
  private final Semaphore running = new Semaphore(MAX_CONCURRENT);

  SeatsioReportEndpoints(SeatsioEvents events, SeatsioCharts charts, SeatsioHomes homes) {
    this.homes = homes;
    this.events = events;
    this.charts = charts;
  }

  List<Route> routes() {
    return List.of(
        route(EVENT, this::allObjects),
        route(EVENT + "/{type}", exchange -> eventObjects(exchange, null)),
        route(
            EVENT + "/{type}/{group}", exchange -> eventObjects(exchange, exchange.param("group"))),
        route(EVENT + "/{type}/summary", exchange -> eventSummary(exchange, false)),
        route(EVENT + "/{type}/summary/deep", exchange -> eventSummary(exchange, true)),
        route(CHART, exchange -> chartReport(exchange, false)),
        route(CHART + "/summary", exchange -> chartReport(exchange, true)));
  }

  private Route route(String path, Function<Exchange, ApiResponse> report) {
    return homes.route(
        HttpMethod.GET,
        path,
        exchange -> {
          if (!running.tryAcquire(2, TimeUnit.SECONDS)) {
            throw Problems.overloaded(1).toException();
          }
          try {
            return report.apply(exchange);
          } finally {
            running.release();
          }
        });
  }

  private ApiResponse allObjects(Exchange exchange) {
    String key = exchange.param("event");
    if (key.endsWith(".csv") && events.findOrNull(exchange.credential().workspace(), key) == null) {
      throw SeatsioRequest.rejection("Seatkeeper has this report as JSON only. Omit .csv.");
    }
    EventMetadata event = events.findFreshWithConfig(exchange);
    SeatsioObjectMapper mapper = events.objectMapper(exchange, event, null);
    return SeatsioReport.listResponse(
        objectStates(event)
            .map(mapper::toReportItem)
            .sorted(Comparator.comparing(lot -> lot.drawn().label()))
            .toList());
  }

  private ApiResponse eventObjects(Exchange exchange, @Nullable String group) {
    EventMetadata event = events.findFreshWithConfig(exchange);
    SeatsioObjectMapper mapper = events.objectMapper(exchange, event, null);
    return eventReport(exchange, event, mapper)
        .groupedResponse(objectStates(event).map(mapper::toReportItem).toList(), group);
  }

  private ApiResponse eventSummary(Exchange exchange, boolean deep) {
    EventMetadata event = events.findFreshWithConfig(exchange);
    SeatsioObjectMapper mapper = events.objectMapper(exchange, event, null);
    return eventReport(exchange, event, mapper)
        .summaryResponse(objectStates(event).flatMap(mapper::toSummaryItems).toList(), deep);
  }

  private static SeatsioReport eventReport(
      Exchange exchange, EventMetadata event, SeatsioObjectMapper mapper) {
    List<String> channels =
        SeatsioChannels.all(mapper.chart.config, SeatsioInventory.of(event)).stream()
            .map(NamedChannel::key)
            .toList();
    return new SeatsioReport(mapper.chart, channels, exchange.param("type"));
  }

  private static Stream<SeatsioObjectState> objectStates(EventMetadata event) {
    Venue venue = event.venue();
    return SeatsioEvents.readState(
        event,
        (view, eventView) ->
            IntStream.range(0, venue.spotCount())
                .mapToObj(spot -> SeatsioObjectState.of(view, eventView, venue.objectAt(spot)))
                .toList())
        .stream();
  }

  private ApiResponse chartReport(Exchange exchange, boolean summary) {
    if (!List.of("", "published").contains(SeatsioRequest.queryValue(exchange, "version"))) {
      throw SeatsioRequest.rejection(
          "Seatkeeper reports on the published version only. Publish the draft first.");
    }
    String wholeTables = SeatsioRequest.queryValue(exchange, "bookWholeTables");
    if (!List.of("", "chart", "true", "false").contains(wholeTables)) {
      throw SeatsioRequest.rejection("bookWholeTables must be chart, true or false.");
    }
    ChartView chartView = charts.find(exchange);
    SeatsioChartObjects chart =
        new SeatsioChartObjects(
            chartView.venue(),
            events.chartDetails(chartView.workspace(), chartView.chart()),
            SeatsioEventConfig.NONE);
    List<Item> lots =
        chart.all(wholeTables).stream()
            .map(object ->
                new Item(
                    object,
                    "",
                    "",
                    true,
                    "",
                    object.kind() == ObjectKind.AREA ? object.capacity() : 1,
                    () -> chart.toJson(object)))
            .toList();
    SeatsioReport report = new SeatsioReport(chart, null, exchange.param("type"));
    return summary ? report.summaryResponse(lots, false) : report.groupedResponse(lots, null);
  }
}
