package io.seatkeeper.server.api.events;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.orders.CorrectionDocuments.OtherDate;
import io.seatkeeper.server.api.orders.CorrectionDocuments.OtherDateList;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderBook.Found;
import io.seatkeeper.server.api.orders.OrderEndpoints;
import io.seatkeeper.server.api.shows.CallOffBook;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import io.seatkeeper.server.api.shows.ShowTimes;
import io.seatkeeper.server.api.tickets.DoorTimes;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Says to which other dates and events a buyer can be moved, and why not to others. */
public final class OtherDates {
  private final TimeSource time;
  private final ShardRouter shards;
  private final OrderBook orders;
  private final ShowBook shows;
  private final CallOffBook calledOff;

  public OtherDates(
      ShardRouter shards,
      OrderBook orders,
      ShowBook shows,
      CallOffBook calledOff,
      TimeSource time) {
    this.time = time;
    this.shards = shards;
    this.orders = orders;
    this.shows = shows;
    this.calledOff = calledOff;
  }

  /** What a shard knows of such an event. */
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
    return Route.read(
            "/v1/events/{event}/orders/{order}/other-dates",
            Access.SECRET,
            Endpoint.blocking(this::list))
        .allowing(READER, BOX_OFFICE);
  }

  private Answer list(Exchange exchange) {
    KnownEvent event = orders.events().find(exchange);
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
            OtherDates::begins, Comparator.nullsLast(Comparator.<Instant>naturalOrder())));
    return Answer.json(200, Json.type(OtherDateList.class), new OtherDateList(items));
  }

  private static @Nullable Instant begins(OtherDate date) {
    return date.startsAt() == null ? null : Instant.parse(date.startsAt());
  }

  /** The events of the same group, and the other dates of the same run. */
  private static List<Seen> near(ShardView view, KnownEvent event) {
    String run = EventCopier.runOf(event.key());
    return view.events(event.workspace()).stream()
        .filter(other -> !other.key().equals(event.key()))
        .filter(
            other ->
                other.group().equals(event.group()) || EventCopier.runOf(other.key()).equals(run))
        .map(other -> Seen.of(other, view.group(other.group()).state() == GroupState.ACTIVE))
        .toList();
  }

  private @Nullable String hindrance(KnownEvent event, OrderView order, Seen other, Show show) {
    Instant over = DoorTimes.over(ShowTimes.of(show));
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
