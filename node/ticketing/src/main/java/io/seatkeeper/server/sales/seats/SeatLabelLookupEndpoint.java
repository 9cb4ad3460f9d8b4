package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.SeatResponses.Found;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the objects in a pasted list: a spreadsheet column, or several labels on one line. */
public record SeatLabelLookupEndpoint(EventDirectory events) {
  /** Tried in order, and only on text that matches no label: labels may contain separators. */
  private static final List<String> SEPARATORS = List.of("[\\t\\r\\n]+", "[;\"]+", ",+", "\\h+");

  public Route route() {
    return Route.postUnkeyed("/v1/events/{event}/labels", EVENT, SECRET)
        .allowing(BOX_OFFICE)
        .accepting(SeatRequests.Pasted.class)
        .returning(200, Found.class)
        .handle(this::find);
  }

  private ApiResponse find(Exchange exchange) {
    SeatRequests.Pasted body = exchange.body(SeatRequests.Pasted.class);
    EventMetadata metadata = events.find(exchange);
    Set<String> labels = new LinkedHashSet<>();
    List<String> unknownLabels = new ArrayList<>();
    for (String line : body.lines()) {
      unknownLabels.addAll(matchLabels(metadata, line, SEPARATORS, labels));
    }
    return ApiResponse.json(200, new Found(List.copyOf(labels), unknownLabels));
  }

  /** Adds the matching labels to {@code labels}, and returns the unmatched parts. */
  private static List<String> matchLabels(
      EventMetadata metadata, String text, List<String> separators, Set<String> labels) {
    if (text.isBlank()) {
      return List.of();
    }
    int object = metadata.labels().indexOfPasted(text.strip());
    if (object >= 0) {
      labels.add(metadata.venue().object(object).label());
      return List.of();
    }
    if (separators.isEmpty()) {
      return List.of(text.strip());
    }
    Set<String> parts = new LinkedHashSet<>();
    List<String> misses = new ArrayList<>();
    for (String part : text.split(separators.getFirst(), -1)) {
      misses.addAll(matchLabels(metadata, part, separators.subList(1, separators.size()), parts));
    }
    // Split at spaces only if every part is a label, so that "row 5" is reported as written.
    if (separators.size() == 1 && !misses.isEmpty()) {
      return List.of(text.strip());
    }
    labels.addAll(parts);
    return misses;
  }
}
