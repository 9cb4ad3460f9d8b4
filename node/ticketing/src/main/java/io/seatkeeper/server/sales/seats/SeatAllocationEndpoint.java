package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.SeatResponses.AreaShares;
import io.seatkeeper.server.sales.seats.SeatResponses.BlockedShare;
import io.seatkeeper.server.sales.seats.SeatResponses.Plan;
import io.seatkeeper.server.sales.seats.SeatResponses.Share;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves an event's allocations: its channels and blocks, object by object. */
public record SeatAllocationEndpoint(EventDirectory events) {
  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/plan", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Plan.class)
            .handle(this::read));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    Plan plan = event.read((_, view) -> describeAllocations(view));
    return ApiResponse.json(200, plan);
  }

  private static Plan describeAllocations(EventView event) {
    Venue venue = event.venue();
    Map<String, List<String>> channels = new TreeMap<>();
    Map<String, List<String>> blocks = new TreeMap<>();
    List<AreaShares> areas = new ArrayList<>();
    for (int object = 0; object < venue.objectCount(); object++) {
      String label = venue.object(object).label();
      addToGroup(channels, event.channel(object), label);
      addToGroup(blocks, event.blockReason(object), label);
      if (venue.areaOf(object) >= 0 && venue.spotOf(object) >= 0) {
        areas.add(new AreaShares(label, SeatDetailsEndpoints.allotments(event, object)));
      }
    }
    return new Plan(
        event.version(),
        channels.entrySet().stream()
            .map(entry -> new Share(entry.getKey(), entry.getValue()))
            .toList(),
        blocks.entrySet().stream()
            .map(entry -> new BlockedShare(entry.getKey(), entry.getValue()))
            .toList(),
        areas);
  }

  private static void addToGroup(Map<String, List<String>> groups, String name, String label) {
    if (!name.isEmpty()) {
      groups.computeIfAbsent(name, _ -> new ArrayList<>()).add(label);
    }
  }
}
