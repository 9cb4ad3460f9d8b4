package io.seatkeeper.server.api.admin.seatsio;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.server.api.admin.seatsio.SeatsioEventConfig.NamedChannel;
import io.seatkeeper.server.api.admin.seatsio.SeatsioReport.Lot;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problems;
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
  private static final int AT_ONCE = 2;

  private final SeatsioEvents events;
  private final SeatsioCharts charts;
  private final Semaphore running = new Semaphore(AT_ONCE);

  SeatsioReportEndpoints(SeatsioEvents events, SeatsioCharts charts) {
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
    return SeatsioRequest.route(
        HttpMethod.GET,
        path,
        exchange -> {
          if (!running.tryAcquire(2, TimeUnit.SECONDS)) {
            throw Problems.overloaded(1).thrown();
          }
          try {
            return report.apply(exchange);
          } finally {
            running.release();
          }
        });
  }

  private ApiResponse allObjects(Exchange exchange) {
    if (exchange.param("event").endsWith(".csv")) {
      throw SeatsioRequest.refusal("Seatkeeper has this report as JSON only. Omit .csv.");
    }
    EventMetadata event = events.latestWithConfig(exchange);
    SeatsioObjectMapper mapper = events.mapper(exchange, event, null);
    return SeatsioReport.list(
        states(event)
            .map(mapper::whole)
            .sorted(Comparator.comparing(lot -> lot.drawn().label()))
            .toList());
  }

  private ApiResponse eventObjects(Exchange exchange, @Nullable String group) {
    EventMetadata event = events.latestWithConfig(exchange);
    SeatsioObjectMapper mapper = events.mapper(exchange, event, null);
    return report(exchange, event, mapper)
        .objects(states(event).map(mapper::whole).toList(), group);
  }

  private ApiResponse eventSummary(Exchange exchange, boolean deep) {
    EventMetadata event = events.latestWithConfig(exchange);
    SeatsioObjectMapper mapper = events.mapper(exchange, event, null);
    return report(exchange, event, mapper)
        .summary(states(event).flatMap(mapper::places).toList(), deep);
  }

  private static SeatsioReport report(
      Exchange exchange, EventMetadata event, SeatsioObjectMapper mapper) {
    List<String> channels =
        SeatsioChannels.all(mapper.chart.config, SeatsioInventory.of(event)).stream()
            .map(NamedChannel::key)
            .toList();
    return new SeatsioReport(mapper.chart, channels, exchange.param("type"));
  }

  private static Stream<SeatsioObjectState> states(EventMetadata event) {
    Venue venue = event.venue();
    return SeatsioEvents.read(
        event,
        (view, seen) ->
            IntStream.range(0, venue.spotCount())
                .mapToObj(spot -> SeatsioObjectState.of(view, seen, venue.objectAt(spot)))
                .toList())
        .stream();
  }

  private ApiResponse chartReport(Exchange exchange, boolean summary) {
    if (!List.of("", "published").contains(SeatsioRequest.parameter(exchange, "version"))) {
      throw SeatsioRequest.refusal(
          "Seatkeeper reports on the published version only. Publish the draft first.");
    }
    String wholeTables = SeatsioRequest.parameter(exchange, "bookWholeTables");
    if (!List.of("", "chart", "true", "false").contains(wholeTables)) {
      throw SeatsioRequest.refusal("bookWholeTables must be chart, true or false.");
    }
    ChartView found = charts.find(exchange);
    SeatsioChartObjects chart =
        new SeatsioChartObjects(
            found.venue(),
            events.details(found.workspace(), found.chart()),
            SeatsioEventConfig.NONE);
    List<Lot> lots =
        chart.all(wholeTables).stream()
            .map(
                drawn ->
                    new Lot(
                        drawn,
                        "",
                        "",
                        true,
                        "",
                        drawn.kind() == ObjectKind.AREA ? drawn.capacity() : 1,
                        () -> chart.of(drawn)))
            .toList();
    SeatsioReport report = new SeatsioReport(chart, null, exchange.param("type"));
    return summary ? report.summary(lots, false) : report.objects(lots, null);
  }
}
