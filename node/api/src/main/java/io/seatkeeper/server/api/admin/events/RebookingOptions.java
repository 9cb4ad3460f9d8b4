package io.seatkeeper.server.api.admin.events;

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
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Show;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.shop.orders.CorrectionBodies.OtherDate;
import io.seatkeeper.server.api.shop.orders.CorrectionBodies.OtherDateList;
import io.seatkeeper.server.api.shop.orders.OrderEndpoints;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.api.shop.tickets.ScannerTokenExpiry;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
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
  private final EventDetailsStore shows;
  private final EventCancellationStore calledOff;

  public RebookingOptions(
      ShardRouter shards,
      OrderService orders,
      EventDetailsStore shows,
      EventCancellationStore calledOff,
      TimeSource time) {
    this.shards = shards;
    this.orders = orders;
    this.shows = shows;
    this.calledOff = calledOff;
    this.time = time;
  }

  private record Seen(
      String key, String name, String group, boolean here, boolean stopped, String currency) {
    static Seen of(EventView event, boolean here) {
      return new Seen(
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
    Found found = orders.find(event, OrderEndpoints.reference(exchange));
    SortedMap<String, Seen> near = new TreeMap<>();
    for (Shard shard : shards.ofEvents()) {
      for (Seen seen : shard.read(view -> near(view, event))) {
        near.merge(seen.key, seen, (one, other) -> other.here ? other : one);
      }
    }
    List<OtherDate> items = new ArrayList<>();
    for (Seen seen : near.values()) {
      Show show = shows.of(event.workspace(), seen.key).record();
      String hindrance = hindrance(event, found.order(), seen, show);
      items.add(new OtherDate(seen.key, seen.name, show.startsAt(), show.timeZone(), hindrance));
    }
    items.sort(
        Comparator.comparing(
            RebookingOptions::begins, Comparator.nullsLast(Comparator.<Instant>naturalOrder())));
    return ApiResponse.json(200, new OtherDateList(items));
  }

  private static @Nullable Instant begins(OtherDate date) {
    return date.startsAt() == null ? null : Instant.parse(date.startsAt());
  }

  /** The events of the same group, and the other dates of the same run. */
  private static List<Seen> near(ShardView view, EventMetadata event) {
    String run = EventCopier.runOf(event.key());
    return view.indexes().eventsWithPrefix(EventDirectory.groupOf(run)).stream()
        .filter(other -> other.workspace().equals(event.workspace()))
        .filter(other -> !other.key().equals(event.key()))
        .filter(
            other ->
                other.group().equals(event.group()) || EventCopier.runOf(other.key()).equals(run))
        .map(other -> Seen.of(other, view.group(other.group()).state() == GroupState.ACTIVE))
        .toList();
  }

  private @Nullable String hindrance(EventMetadata event, OrderView order, Seen other, Show show) {
    Instant over = ScannerTokenExpiry.over(ShowTimeParser.of(show));
    if (over != null && over.isBefore(time.instant())) {
      return "over";
    }
    if (calledOff.of(event.workspace(), other.key) != null) {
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
