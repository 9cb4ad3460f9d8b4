package io.seatkeeper.server.events.seatingcharts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Endpoints for an event's standing capacities, and for whether its chart has been edited. */
public final class EventChartEndpoints {
  private static final String CAPACITIES = "/v1/events/{event}/capacities";

  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final EventChartUpdater updater;

  EventChartEndpoints(
      EventDirectory events, CommandDispatcher dispatcher, EventChartUpdater updater) {
    this.events = events;
    this.dispatcher = dispatcher;
    this.updater = updater;
  }

  @Json
  @ApiDoc
  public record NewCapacities(
      @ApiDoc("The standing areas to change. Others keep their capacity.")
          @FieldLimits(min = 1, max = 1000)
          List<NewCapacity> areas) {}

  @Json
  @ApiDoc
  public record NewCapacity(
      @ApiDoc("The area's label.") @FieldLimits(min = 1) String label,
      @ApiDoc("The number of places.") @FieldLimits(min = 1, max = DrawingLimits.MAX_AREA_CAPACITY)
          int capacity) {}

  @Json
  @ResponseSchema
  public record Capacities(@ApiDoc("The event's standing areas.") List<AreaCapacity> areas) {}

  @Json
  @ResponseSchema
  public record AreaCapacity(
      @ApiDoc("The area's label.") String label,
      @ApiDoc("The name that buyers see.") String name,
      @ApiDoc("The number of places.") int capacity,
      @ApiDoc(
              "The places that are sold, held or allotted to channels. The capacity cannot be"
                  + " lower.")
          int inUse) {}

  @Json
  @ResponseSchema
  public record ChartStatus(
      @ApiDoc("False if switching to the chart's latest version would change the event.")
          boolean upToDate) {}

  List<Route> routes() {
    return List.of(
        Route.read(CAPACITIES, EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Capacities.class)
            .handle(this::read),
        Route.put(CAPACITIES, EVENT, SECRET)
            .with(RETURNS_TOKEN)
            .accepting(NewCapacities.class)
            .returning(200, Capacities.class)
            .handle(this::set),
        Route.read("/v1/events/{event}/chart-status", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, ChartStatus.class)
            .handle(this::readStatus));
  }

  private ApiResponse readStatus(Exchange exchange) {
    return ApiResponse.json(200, new ChartStatus(updater.isUpToDate(events.find(exchange))));
  }

  private ApiResponse read(Exchange exchange) {
    Capacities capacities = events.find(exchange).read((_, event) -> describe(event));
    return ApiResponse.json(200, capacities);
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    Map<String, Integer> capacities = new LinkedHashMap<>();
    for (NewCapacity area : exchange.body(NewCapacities.class).areas()) {
      if (capacities.put(area.label(), area.capacity()) != null) {
        throw Problems.invalidValue("/areas", "An area is listed twice. List each one once.");
      }
    }
    Reply reply =
        dispatcher.retryWhileMoving(() -> updater.setCapacities(events.find(exchange), capacities));
    return CommandDispatcher.withCausalToken(read(exchange), reply);
  }

  private static Capacities describe(EventView event) {
    Venue venue = event.venue();
    return new Capacities(
        IntStream.range(0, venue.areaCount())
            .map(venue::objectOfArea)
            .filter(object -> !venue.object(object).isRemoved())
            .mapToObj(object -> describeArea(event, object))
            .toList());
  }

  private static AreaCapacity describeArea(EventView event, int object) {
    VenueObject area = event.venue().object(object);
    int inUse =
        event.allotments(object).stream()
            .mapToInt(
                part -> part.channel().isEmpty() ? part.held() + part.booked() : part.capacity())
            .sum();
    String name = area.displayedLabel().isEmpty() ? area.label() : area.displayedLabel();
    return new AreaCapacity(area.label(), name, area.capacity(), inUse);
  }
}
