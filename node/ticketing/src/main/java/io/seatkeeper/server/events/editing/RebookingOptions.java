package io.seatkeeper.server.events.editing;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.RunKeys;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.routes.CorrectionBodies.OtherDate;
import io.seatkeeper.server.orders.routes.CorrectionBodies.OtherDateList;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.checkin.ScannerCodeExpiry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the other dates and events that a buyer can be moved to, with the reason for each that is
 * ineligible.
 */
public final class RebookingOptions {
  private final TimeSource time;
  private final ShardRouter shards;
  private final OrderService orders;
  private final EventDetailsStore eventDetails;
  private final EventCancellationStore cancellations;

  public RebookingOptions(
      ShardRouter shards,
      OrderService orders,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      TimeSource time) {
    this.shards = shards;
    this.orders = orders;
    this.eventDetails = eventDetails;
    this.cancellations = cancellations;
    this.time = time;
  }

  private record Candidate(
      String key,
      String name,
      String group,
      boolean activeOnShard,
      boolean stopped,
      String currency) {
    static Candidate of(EventView event, boolean here) {
      return new Candidate(
          event.key(),
          event.name(),
          event.group(),
          here,
          event.sale().stopped(),
          event.prices().currency());
    }
  }

  public Route route() {
    return Route.read("/v1/events/{event}/orders/{order}/other-dates", ORDER, SECRET)
        .allowing(READER, BOX_OFFICE)
        .returning(200, OtherDateList.class)
        .handle(this::list);
  }

  private ApiResponse list(Exchange exchange) {
    EventMetadata event = orders.events().find(exchange);
    LoadedOrder loadedOrder = orders.find(event, OrderAccess.pathReference(exchange));
    SortedMap<String, Candidate> candidates = new TreeMap<>();
    for (Shard shard : shards.eventShards()) {
      for (Candidate candidate : shard.read(view -> findCandidates(view, event))) {
        candidates.merge(
            candidate.key, candidate, (first, other) -> other.activeOnShard ? other : first);
      }
    }
    List<OtherDate> items = new ArrayList<>();
    for (Candidate candidate : candidates.values()) {
      Show show = eventDetails.get(event.workspace(), candidate.key).record();
      String hindrance = ineligibilityReason(event, loadedOrder.order(), candidate, show);
      items.add(
          new OtherDate(
              candidate.key,
              candidate.name,
              show.startsAt(),
              show.timeZone(),
              hindrance,
              show.endsAt()));
    }
    items.sort(
        Comparator.comparing(
            RebookingOptions::startTime, Comparator.nullsLast(Comparator.<Instant>naturalOrder())));
    return ApiResponse.json(200, new OtherDateList(items));
  }

  private static @Nullable Instant startTime(OtherDate date) {
    return date.startsAt() == null ? null : Instant.parse(date.startsAt());
  }

  /** The events of the same group, and the other dates of the same run. */
  private static List<Candidate> findCandidates(ShardView view, EventMetadata event) {
    String run = RunKeys.of(event.key());
    return view.indexes().eventsWithPrefix(EventDirectory.groupOf(run)).stream()
        .filter(other -> other.workspace().equals(event.workspace()))
        .filter(other -> !other.key().equals(event.key()))
        .filter(other -> other.group().equals(event.group()) || RunKeys.of(other.key()).equals(run))
        .map(other -> Candidate.of(other, view.group(other.group()).state() == GroupState.ACTIVE))
        .toList();
  }

  private @Nullable String ineligibilityReason(
      EventMetadata event, OrderView order, Candidate other, Show show) {
    Instant checkInEnd = ScannerCodeExpiry.checkInEnd(ShowTimeParser.of(show));
    if (checkInEnd != null && checkInEnd.isBefore(time.instant())) {
      return "over";
    }
    if (cancellations.find(event.workspace(), other.key) != null) {
      return "called-off";
    }
    if (!other.group.equals(event.group())) {
      return "other-group";
    }
    if (other.stopped) {
      return "stopped";
    }
    if (other.currency.isEmpty() || other.currency.equals(order.currency())) {
      return null;
    }
    return order.isFree() ? "was-free" : "other-currency";
  }
}
