package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot;
import io.seatkeeper.core.waitinglist.WaitingListView;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares everything that can be read from two shards, except their state hashes. */
public final class ViewComparison {
  private static final Comparator<AreaShareView> SHARE_ORDER =
      Comparator.comparing(AreaShareView::channel)
          .thenComparingLong(AreaShareView::token)
          .thenComparing(AreaShareView::order);

  private final ShardView expected;
  private final ShardView actual;
  private final List<String> differences = new ArrayList<>();

  private ViewComparison(ShardView expected, ShardView actual) {
    this.expected = expected;
    this.actual = actual;
  }

  /** Returns one sentence per difference. */
  public static List<String> differences(ShardView expected, ShardView actual, Names names) {
    ViewComparison comparison = new ViewComparison(expected, actual);
    comparison.compareShard();
    comparison.compareCatalogue();
    comparison.compareEvents(names.buyers());
    for (long token : names.tokens()) {
      comparison.same("token", token, "", expected.token(token), actual.token(token));
      comparison.same(
          "token", token, "orders", expected.openOrders(token), actual.openOrders(token));
    }
    for (RequestKey key : names.keys()) {
      comparison.same("outcome of a key", expected.outcomeOf(key), actual.outcomeOf(key));
    }
    return comparison.differences;
  }

  /**
   * Compares only the shard's counts, the changed events, objects and orders, and the request's
   * token and key.
   */
  public static List<String> touched(
      ShardView expected, ShardView actual, Request request, ApplyResult applied) {
    ViewComparison comparison = new ViewComparison(expected, actual);
    comparison.compareCounts();
    for (Change change : applied.changes()) {
      comparison.compareChanged(change);
    }
    if (request.key() != null) {
      comparison.same(
          "outcome of a key", expected.outcomeOf(request.key()), actual.outcomeOf(request.key()));
    }
    if (request.command() instanceof RoomCommand about) {
      EventView wanted = expected.event(about.event());
      EventView found = actual.event(about.event());
      comparison.same("event", about.event(), "waiting room", room(wanted), room(found));
    }
    long token = CommandTargets.tokenOf(request.command());
    if (token != 0) {
      comparison.same("token", token, "", expected.token(token), actual.token(token));
    }
    return comparison.differences;
  }

  private void compareChanged(Change change) {
    int number = change.event();
    EventView wanted = expected.event(number);
    EventView found = actual.event(number);
    if (wanted == null || found == null) {
      same("event", number, "there", wanted != null, found != null);
      return;
    }
    same("event", number, "version", wanted.version(), found.version());
    switch (change) {
      case ObjectChanged object -> compareObject(wanted, found, object.object());
      case OrderChanged order ->
          same(
              "event",
              number,
              "order",
              expected.order(number, order.order()),
              actual.order(number, order.order()));
      case EventChanged _ -> {
        same("event", number, "settings", wanted.settings(), found.settings());
        same("event", number, "sale", wanted.sale(), found.sale());
        same("event", number, "prices", wanted.prices(), found.prices());
        same("event", number, "name", wanted.name(), found.name());
        same("event", number, "deletion", wanted.deletion(), found.deletion());
      }
    }
  }

  /** Identifiers to look up, since a view cannot list them. */
  public record Names(
      Collection<Long> tokens, Collection<RequestKey> keys, Collection<String> buyers) {}

  private void same(String what, @Nullable Object wanted, @Nullable Object found) {
    same("shard", 0, what, wanted, found);
  }

  private void same(
      String of, long number, String what, @Nullable Object wanted, @Nullable Object found) {
    if (!Objects.equals(wanted, found)) {
      differences.add(
          "%s %d %s: %s was expected, found %s".formatted(of, number, what, wanted, found));
    }
  }

  private void compareShard() {
    compareCounts();
    same("deadline", expected.nextDeadlineLogMillis(), actual.nextDeadlineLogMillis());
    same("opening", expected.nextOpeningWallMillis(), actual.nextOpeningWallMillis());
    same("requestCapacity", expected.requestCapacity(), actual.requestCapacity());
    same("requestWindowMillis", expected.requestWindowMillis(), actual.requestWindowMillis());
    same(
        "events with rooms",
        numbers(expected.eventsWithRooms()),
        numbers(actual.eventsWithRooms()));
    same("events in memory", numbers(expected.residentEvents()), numbers(actual.residentEvents()));
    same("placements", expected.placements(), actual.placements());
  }

  private void compareCounts() {
    same("index", expected.index(), actual.index());
    same("position", expected.position(), actual.position());
    same("logMillis", expected.logMillis(), actual.logMillis());
    same("wallMillis", expected.wallMillis(), actual.wallMillis());
    same("behaviourVersion", expected.behaviourVersion(), actual.behaviourVersion());
    same("eventCount", expected.eventCount(), actual.eventCount());
    same("orderCount", expected.orderCount(), actual.orderCount());
    same("archived", expected.archived(), actual.archived());
    same("requestCount", expected.requestCount(), actual.requestCount());
    same("firmRequestCount", expected.firmRequestCount(), actual.firmRequestCount());
  }

  private void compareCatalogue() {
    same("workspaces", expected.workspaces(), actual.workspaces());
    for (WorkspaceView workspace : expected.workspaces()) {
      String name = workspace.workspace();
      compareDocuments(name);
      List<ChartName> charts = names(expected.charts(name));
      same("charts", charts, names(actual.charts(name)));
      for (ChartView chart : expected.charts(name)) {
        ChartView found = actual.chart(name, chart.chart());
        same("chart", names(List.of(chart)), found == null ? null : names(List.of(found)));
        same(
            "chart versions",
            names(expected.chartVersions(name, chart.chart())),
            names(actual.chartVersions(name, chart.chart())));
      }
    }
  }

  /** All documents; and one of them by name and by a prefix, another at each position. */
  private void compareDocuments(String workspace) {
    List<StoredDocument> all = expected.papers(workspace, "");
    same("papers", all, actual.papers(workspace, ""));
    if (!all.isEmpty()) {
      StoredDocument document = all.get((int) (expected.position() % all.size()));
      String name = document.name();
      same("paper", document, actual.paper(workspace, name));
      String prefix =
          name.substring(0, (int) (expected.position() / all.size() % (name.length() + 1)));
      same(
          "papers of " + prefix,
          expected.papers(workspace, prefix),
          actual.papers(workspace, prefix));
    }
  }

  private record ChartName(String workspace, String chart, int version, int objects) {
    static ChartName of(ChartView chart) {
      return new ChartName(
          chart.workspace(), chart.chart(), chart.version(), chart.venue().objectCount());
    }
  }

  private static List<ChartName> names(List<ChartView> charts) {
    return charts.stream().map(ChartName::of).toList();
  }

  private void compareEvents(Collection<String> buyers) {
    for (WorkspaceView workspace : expected.workspaces()) {
      String name = workspace.workspace();
      same("events", numbers(expected.events(name)), numbers(actual.events(name)));
      same("refunds due", expected.refundsDue(name), actual.refundsDue(name));
      for (EventView event : expected.events(name)) {
        EventView found = actual.event(event.event());
        EventView byKey = actual.eventByKey(event.key());
        if (found == null || byKey == null || byKey.event() != event.event()) {
          differences.add("event " + event.event() + " is not found by number and key");
        } else {
          compareEvent(event, found, buyers);
          compareMoney(event.event());
        }
      }
    }
    same("deleted events", numbers(expected.deletedEvents()), numbers(actual.deletedEvents()));
    for (EventView event : expected.deletedEvents()) {
      EventView found = actual.event(event.event());
      if (found != null) {
        compareEvent(event, found, buyers);
        compareMoney(event.event());
      }
    }
  }

  private static List<Integer> numbers(List<EventView> events) {
    return events.stream().map(EventView::event).toList();
  }

  private void compareMoney(int event) {
    same("event", event, "money", expected.money(event), actual.money(event));
    List<OrderView> orders = expected.orders(event);
    same("event", event, "orders", orders, actual.orders(event));
    for (OrderView order : orders.subList(0, Math.min(orders.size(), 3))) {
      same("event", event, "order", order, actual.order(event, order.reference()));
    }
  }

  private void compareEvent(EventView wanted, EventView found, Collection<String> buyers) {
    int event = wanted.event();
    same("event", event, "number", wanted.event(), found.event());
    same("event", event, "key", wanted.key(), found.key());
    same("event", event, "workspace", wanted.workspace(), found.workspace());
    same("event", event, "group", wanted.group(), found.group());
    same("event", event, "name", wanted.name(), found.name());
    same("event", event, "counts", wanted.counts(), found.counts());
    same("event", event, "free to all", wanted.freeToAll(), found.freeToAll());
    same("event", event, "chart", wanted.chart(), found.chart());
    same("event", event, "chart version", wanted.chartVersion(), found.chartVersion());
    same("event", event, "settings", wanted.settings(), found.settings());
    same("event", event, "sale", wanted.sale(), found.sale());
    same("event", event, "prices", wanted.prices(), found.prices());
    same("event", event, "codes", wanted.codesUsed(), found.codesUsed());
    for (TicketType type : wanted.prices().ticketTypes()) {
      same(
          "event",
          event,
          "tickets of a type",
          wanted.ticketsOrdered(type.key()),
          found.ticketsOrdered(type.key()));
    }
    same("event", event, "waiting room", room(wanted), room(found));
    same("event", event, "waiting list", waitingList(wanted), waitingList(found));
    same("event", event, "returns", wanted.returns(), found.returns());
    same("event", event, "choosing", expected.choosing(event), actual.choosing(event));
    same("event", event, "version", wanted.version(), found.version());
    same("event", event, "deletion", wanted.deletion(), found.deletion());
    same("event", event, "archived", wanted.archived(), found.archived());
    same("event", event, "fenced", wanted.fenced(), found.fenced());
    same("event", event, "created", wanted.createdWallMillis(), found.createdWallMillis());
    same("event", event, "objects", wanted.venue().objectCount(), found.venue().objectCount());
    for (String buyer : buyers) {
      same("people of " + buyer, event, "", wanted.peopleOf(buyer), found.peopleOf(buyer));
    }
    for (int object = 0; object < wanted.venue().objectCount(); object++) {
      compareObject(wanted, found, object);
    }
  }

  private static List<Object> waitingList(EventView event) {
    WaitingListView list = event.waitingList();
    WaitingListSnapshot snapshot = list.snapshot();
    return List.of(
        snapshot,
        list.offers(),
        Stream.of(WaitingListEntry.Status.values()).map(list::count).toList(),
        snapshot.entries().stream()
            .filter(entry -> entry.status() == WaitingListEntry.Status.WAITING)
            .map(list::position)
            .toList());
  }

  /** Returns everything readable of an event's waiting room, as one comparable value. */
  private static List<Object> room(@Nullable EventView event) {
    WaitingRoomView room = event == null ? null : event.room();
    if (room == null) {
      return List.of();
    }
    List<Object> all = new ArrayList<>();
    all.addAll(List.of(room.plan(), room.rule(), room.draws(), room.called(), room.admitted()));
    all.addAll(List.of(room.people(), room.guests()));
    for (int batch = 0; batch < room.batches(); batch++) {
      all.add(room.batch(batch));
      all.add(room.peopleBefore(batch));
    }
    for (int entry = 0; entry < room.entries(); entry++) {
      all.add(room.entry(entry));
      all.add(Objects.requireNonNull(room.entryOf(room.entry(entry).token())));
    }
    return all;
  }

  private void compareObject(EventView wanted, EventView found, int object) {
    if (!sameState(wanted, found, object)) {
      same("object", object, "", describe(wanted, object), describe(found, object));
    }
    if (wanted.venue().areaOf(object) >= 0) {
      same("area", object, "held", wanted.areaHeld(object), found.areaHeld(object));
      same("area", object, "booked", wanted.areaBooked(object), found.areaBooked(object));
      same("area", object, "allotments", wanted.allotments(object), found.allotments(object));
      same(
          "area",
          object,
          "shares",
          added(wanted.areaShares(object)),
          added(found.areaShares(object)));
    }
  }

  private static boolean sameState(EventView wanted, EventView found, int object) {
    String status = wanted.statusName(wanted.statusCode(object));
    return status.equals(found.statusName(found.statusCode(object)))
        && wanted.forSale(object) == found.forSale(object)
        && wanted.blockReason(object).equals(found.blockReason(object))
        && wanted.channel(object).equals(found.channel(object))
        && wanted.extraData(object).equals(found.extraData(object))
        && wanted.token(object) == found.token(object)
        && wanted.order(object).equals(found.order(object));
  }

  private static String describe(EventView view, int object) {
    return "event %d, %s, forSale %s, block '%s', channel '%s', extra data '%s', token %d, order '%s'"
        .formatted(
            view.event(),
            view.statusName(view.statusCode(object)),
            view.forSale(object),
            view.blockReason(object),
            view.channel(object),
            view.extraData(object),
            view.token(object),
            view.order(object));
  }

  /** Sorts the shares, and sums those of one owner in one allotment. */
  private static List<AreaShareView> added(List<AreaShareView> shares) {
    TreeMap<AreaShareView, Integer> sums = new TreeMap<>(SHARE_ORDER);
    for (AreaShareView share : shares) {
      sums.merge(share, share.quantity(), Integer::sum);
    }
    List<AreaShareView> added = new ArrayList<>();
    sums.forEach(
        (share, sum) ->
            added.add(new AreaShareView(share.channel(), share.token(), share.order(), sum)));
    return added;
  }
}
