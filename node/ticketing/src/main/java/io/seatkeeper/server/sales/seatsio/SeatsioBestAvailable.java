package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.sales.seatsio.SeatsioStatusChange.Target;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;

/**
 * A Seats.io request for the best available objects.
 *
 * @param categories their keys
 * @param sections tried in this order; none for any
 * @param zone empty for any
 * @param ticketTypes for the places one by one
 * @param extraData for the places one by one
 */
record SeatsioBestAvailable(
    int number,
    List<String> categories,
    List<String> sections,
    String zone,
    boolean accessible,
    List<String> ticketTypes,
    List<JsonObject> extraData) {
  static SeatsioBestAvailable of(SeatsioRequest request, SeatsioChartObjects chart) {
    Venue venue = chart.venue;
    if (!chart.config.objectCategories().isEmpty()) {
      request.rejectUnsupported(
          "Best available searches the chart's categories, and this event overrides them.",
          "categories");
    }
    int number = request.number("number", 0);
    int accessibleCount = request.number("accessibleSeats", 0);
    if (number < 1) {
      throw SeatsioRequest.rejection("Set number to the number of places wanted.");
    }
    if (accessibleCount < 0 || accessibleCount > number) {
      throw SeatsioRequest.rejection("accessibleSeats must be from 0 to number.");
    }
    if (accessibleCount != 0 && accessibleCount != number) {
      throw SeatsioRequest.rejection(
          "Seatkeeper cannot mix accessible and other seats in one best available request. Send a"
              + " separate request for each.");
    }
    List<String> categoryNames = request.texts("categories");
    List<String> keys =
        venue.categories().stream()
            .filter(category ->
                categoryNames.stream()
                    .anyMatch(name ->
                        name.equalsIgnoreCase(category.key())
                            || name.equalsIgnoreCase(category.label())))
            .map(Category::key)
            .toList();
    if (number > Limits.BEST_AVAILABLE_COUNT || (keys.isEmpty() && !categoryNames.isEmpty())) {
      throw Problem.of(Rejection.NO_BEST_AVAILABLE, "").toException();
    }
    List<JsonObject> extraData =
        request.objects("extraData").stream().map(SeatsioRequest::json).toList();
    return new SeatsioBestAvailable(
        number,
        keys,
        request.texts("sections"),
        request.text("zone"),
        accessibleCount != 0,
        request.texts("ticketTypes"),
        extraData);
  }

  /** The places that were found, one for each person. */
  List<Target> toTargets(EventMetadata metadata, Selection selection, SeatsioStatusChange change) {
    List<Target> targets = new ArrayList<>();
    for (int position = 0; position < selection.size(); position++) {
      for (int person = 0; person < selection.quantity(position); person++) {
        int at = targets.size();
        targets.add(
            new Target(
                metadata,
                selection.object(position),
                1,
                0,
                at < ticketTypes.size() ? ticketTypes.get(at) : "",
                at < extraData.size() ? extraData.get(at) : null,
                change));
      }
    }
    return targets;
  }

  /** Whether places are neighbours in one row. */
  static boolean areNeighbours(List<Target> targets) {
    Venue venue = targets.getFirst().event().venue();
    IntSummaryStatistics spots =
        targets.stream().mapToInt(target -> venue.spotOf(target.object())).summaryStatistics();
    int run = venue.runAt(spots.getMin());
    return run >= 0
        && run == venue.runAt(spots.getMax())
        && spots.getMax() - spots.getMin() + 1 == targets.size();
  }
}
