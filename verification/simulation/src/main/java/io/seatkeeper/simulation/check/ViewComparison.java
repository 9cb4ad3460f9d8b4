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
  public static List<String> differences(ShardView expected, ShardView actual, Identifiers names) {
    ViewComparison comparison = new ViewComparison(expected, actual);
    comparison.compareShard();
    comparison.compareCatalogue();
    comparison.compareEvents(names.buyers());
    for (long token : names.tokens()) {
      comparison.expectEqual("token", token, "", expected.token(token), actual.token(token));
      comparison.expectEqual(
          "token", token, "orders", expected.openOrders(token), actual.openOrders(token));
    }
    for (RequestKey key : names.keys()) {
      comparison.expectEqual("outcome of a key", expected.outcomeOf(key), actual.outcomeOf(key));
    }
    return comparison.differences;
  }

  /**
   * Compares only the shard's counts, the changed events, objects and orders, and the request's
   * token and key.
   */
  public static List<String> differencesAfterStep(
      ShardView expected, ShardView actual, Request request, ApplyResult result) {
    ViewComparison comparison = new ViewComparison(expected, actual);
    comparison.compareCounts();
    for (Change change : result.changes()) {
      comparison.compareChanged(change);
    }
    if (request.key() != null) {
      comparison.expectEqual(
          "outcome of a key", expected.outcomeOf(request.key()), actual.outcomeOf(request.key()));
    }
    if (request.command() instanceof RoomCommand roomCommand) {
      EventView expectedEvent = expected.event(roomCommand.event());
      EventView actualEvent = actual.event(roomCommand.event());
      comparison.expectEqual(
          "event",
          roomCommand.event(),
          "waiting room",
          waitingRoomState(expectedEvent),
          waitingRoomState(actualEvent));
    }
    long token = CommandTargets.tokenOf(request.command());
    if (token != 0) {
      comparison.expectEqual("token", token, "", expected.token(token), actual.token(token));
    }
    return comparison.differences;
  }

  private void compareChanged(Change change) {
    int number = change.event();
    EventView expectedEvent = expected.event(number);
    EventView actualEvent = actual.event(number);
    if (expectedEvent == null || actualEvent == null) {
      expectEqual("event", number, "there", expectedEvent != null, actualEvent != null);
      return;
    }
    expectEqual("event", number, "version", expectedEvent.version(), actualEvent.version());
    switch (change) {
      case ObjectChanged object -> compareObject(expectedEvent, actualEvent, object.object());
      case OrderChanged order ->
          expectEqual(
              "event",
              number,
              "order",
              expected.order(number, order.order()),
              actual.order(number, order.order()));
      case EventChanged _ -> {
        expectEqual("event", number, "settings", expectedEvent.settings(), actualEvent.settings());
        expectEqual("event", number, "sale", expectedEvent.sale(), actualEvent.sale());
        expectEqual("event", number, "prices", expectedEvent.prices(), actualEvent.prices());
        expectEqual("event", number, "name", expectedEvent.name(), actualEvent.name());
        expectEqual("event", number, "deletion", expectedEvent.deletion(), actualEvent.deletion());
      }
    }
  }

  /** Identifiers to look up, since a view cannot list them. */
  public record Identifiers(
      Collection<Long> tokens, Collection<RequestKey> keys, Collection<String> buyers) {}

  private void expectEqual(
      String subject, @Nullable Object expectedValue, @Nullable Object actualValue) {
    expectEqual("shard", 0, subject, expectedValue, actualValue);
  }

  private void expectEqual(
      String kind,
      long number,
      String subject,
      @Nullable Object wanted,
      @Nullable Object actualValue) {
    if (!Objects.equals(wanted, actualValue)) {
      differences.add(
          "%s %d %s: %s was expected, found %s"
              .formatted(kind, number, subject, wanted, actualValue));
    }
  }

  private void compareShard() {
    compareCounts();
    expectEqual("deadline", expected.nextDeadlineLogMillis(), actual.nextDeadlineLogMillis());
    expectEqual("opening", expected.nextOpeningWallMillis(), actual.nextOpeningWallMillis());
    expectEqual("requestCapacity", expected.requestCapacity(), actual.requestCapacity());
    expectEqual(
        "requestWindowMillis", expected.requestWindowMillis(), actual.requestWindowMillis());
    expectEqual(
        "events with rooms",
        eventNumbers(expected.eventsWithRooms()),
        eventNumbers(actual.eventsWithRooms()));
    expectEqual(
        "events in memory",
        eventNumbers(expected.residentEvents()),
        eventNumbers(actual.residentEvents()));
    expectEqual("placements", expected.placements(), actual.placements());
  }

  private void compareCounts() {
    expectEqual("index", expected.index(), actual.index());
    expectEqual("position", expected.position(), actual.position());
    expectEqual("logMillis", expected.logMillis(), actual.logMillis());
    expectEqual("wallMillis", expected.wallMillis(), actual.wallMillis());
    expectEqual("featureVersion", expected.featureVersion(), actual.featureVersion());
    expectEqual("eventCount", expected.eventCount(), actual.eventCount());
    expectEqual("orderCount", expected.orderCount(), actual.orderCount());
    expectEqual("archived", expected.archiveTotals(), actual.archiveTotals());
    expectEqual("requestCount", expected.requestCount(), actual.requestCount());
    expectEqual("firmRequestCount", expected.pinnedRequestCount(), actual.pinnedRequestCount());
  }

  private void compareCatalogue() {
    expectEqual("workspaces", expected.workspaces(), actual.workspaces());
    for (WorkspaceView workspace : expected.workspaces()) {
      String name = workspace.workspace();
      compareDocuments(name);
      List<ChartName> charts = chartNames(expected.charts(name));
      expectEqual("charts", charts, chartNames(actual.charts(name)));
      for (ChartView chart : expected.charts(name)) {
        ChartView actualChart = actual.chart(name, chart.chart());
        expectEqual(
            "chart",
            chartNames(List.of(chart)),
            actualChart == null ? null : chartNames(List.of(actualChart)));
        expectEqual(
            "chart versions",
            chartNames(expected.chartVersions(name, chart.chart())),
            chartNames(actual.chartVersions(name, chart.chart())));
      }
    }
  }

  /** All documents; and one of them by name and by a prefix, another at each position. */
  private void compareDocuments(String workspace) {
    List<StoredDocument> documents = expected.documents(workspace, "");
    expectEqual("papers", documents, actual.documents(workspace, ""));
    if (!documents.isEmpty()) {
      StoredDocument document = documents.get((int) (expected.position() % documents.size()));
      String name = document.name();
      expectEqual("paper", document, actual.document(workspace, name));
      String prefix =
          name.substring(0, (int) (expected.position() / documents.size() % (name.length() + 1)));
      expectEqual(
          "papers of " + prefix,
          expected.documents(workspace, prefix),
          actual.documents(workspace, prefix));
    }
  }

  private record ChartName(String workspace, String chart, int version, int objects) {
    static ChartName of(ChartView chart) {
      return new ChartName(
          chart.workspace(), chart.chart(), chart.version(), chart.venue().objectCount());
    }
  }

  private static List<ChartName> chartNames(List<ChartView> charts) {
    return charts.stream().map(ChartName::of).toList();
  }

  private void compareEvents(Collection<String> buyers) {
    for (WorkspaceView workspace : expected.workspaces()) {
      String name = workspace.workspace();
      expectEqual("events", eventNumbers(expected.events(name)), eventNumbers(actual.events(name)));
      expectEqual("refunds due", expected.refundsDue(name), actual.refundsDue(name));
      for (EventView event : expected.events(name)) {
        EventView actualEvent = actual.event(event.event());
        EventView byKey = actual.eventByKey(event.key());
        if (actualEvent == null || byKey == null || byKey.event() != event.event()) {
          differences.add("event " + event.event() + " is not found by number and key");
        } else {
          compareEvent(event, actualEvent, buyers);
          compareMoney(event.event());
        }
      }
    }
    expectEqual(
        "deleted events",
        eventNumbers(expected.deletedEvents()),
        eventNumbers(actual.deletedEvents()));
    for (EventView event : expected.deletedEvents()) {
      EventView actualEvent = actual.event(event.event());
      if (actualEvent != null) {
        compareEvent(event, actualEvent, buyers);
        compareMoney(event.event());
      }
    }
  }

  private static List<Integer> eventNumbers(List<EventView> events) {
    return events.stream().map(EventView::event).toList();
  }

  private void compareMoney(int event) {
    expectEqual("event", event, "money", expected.revenue(event), actual.revenue(event));
    List<OrderView> orders = expected.orders(event);
    expectEqual("event", event, "orders", orders, actual.orders(event));
    for (OrderView order : orders.subList(0, Math.min(orders.size(), 3))) {
      expectEqual("event", event, "order", order, actual.order(event, order.reference()));
    }
  }

  private void compareEvent(
      EventView expectedEvent, EventView actualEvent, Collection<String> buyers) {
    int event = expectedEvent.event();
    expectEqual("event", event, "number", expectedEvent.event(), actualEvent.event());
    expectEqual("event", event, "key", expectedEvent.key(), actualEvent.key());
    expectEqual("event", event, "workspace", expectedEvent.workspace(), actualEvent.workspace());
    expectEqual("event", event, "group", expectedEvent.group(), actualEvent.group());
    expectEqual("event", event, "name", expectedEvent.name(), actualEvent.name());
    expectEqual("event", event, "counts", expectedEvent.counts(), actualEvent.counts());
    expectEqual(
        "event", event, "free to all", expectedEvent.freeToPublic(), actualEvent.freeToPublic());
    expectEqual("event", event, "chart", expectedEvent.chart(), actualEvent.chart());
    expectEqual(
        "event", event, "chart version", expectedEvent.chartVersion(), actualEvent.chartVersion());
    expectEqual("event", event, "settings", expectedEvent.settings(), actualEvent.settings());
    expectEqual("event", event, "sale", expectedEvent.sale(), actualEvent.sale());
    expectEqual("event", event, "prices", expectedEvent.prices(), actualEvent.prices());
    expectEqual("event", event, "codes", expectedEvent.codesUsed(), actualEvent.codesUsed());
    for (TicketType type : expectedEvent.prices().ticketTypes()) {
      expectEqual(
          "event",
          event,
          "tickets of a type",
          expectedEvent.ticketsOrdered(type.key()),
          actualEvent.ticketsOrdered(type.key()));
    }
    expectEqual(
        "event",
        event,
        "waiting room",
        waitingRoomState(expectedEvent),
        waitingRoomState(actualEvent));
    expectEqual(
        "event",
        event,
        "waiting list",
        waitingListState(expectedEvent),
        waitingListState(actualEvent));
    expectEqual(
        "event", event, "returns", expectedEvent.returnOffers(), actualEvent.returnOffers());
    expectEqual(
        "event", event, "choosing", expected.activeBuyers(event), actual.activeBuyers(event));
    expectEqual("event", event, "version", expectedEvent.version(), actualEvent.version());
    expectEqual("event", event, "deletion", expectedEvent.deletion(), actualEvent.deletion());
    expectEqual("event", event, "archived", expectedEvent.archived(), actualEvent.archived());
    expectEqual("event", event, "fenced", expectedEvent.fenced(), actualEvent.fenced());
    expectEqual(
        "event",
        event,
        "created",
        expectedEvent.createdWallMillis(),
        actualEvent.createdWallMillis());
    expectEqual(
        "event",
        event,
        "objects",
        expectedEvent.venue().objectCount(),
        actualEvent.venue().objectCount());
    for (String buyer : buyers) {
      expectEqual(
          "people of " + buyer,
          event,
          "",
          expectedEvent.quantityOf(buyer),
          actualEvent.quantityOf(buyer));
    }
    for (int object = 0; object < expectedEvent.venue().objectCount(); object++) {
      compareObject(expectedEvent, actualEvent, object);
    }
  }

  private static List<Object> waitingListState(EventView event) {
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
  private static List<Object> waitingRoomState(@Nullable EventView event) {
    WaitingRoomView room = event == null ? null : event.room();
    if (room == null) {
      return List.of();
    }
    List<Object> state = new ArrayList<>();
    state.addAll(
        List.of(
            room.settings(),
            room.policy(),
            room.draws(),
            room.calledCount(),
            room.admissionLimit()));
    state.addAll(List.of(room.joinedCount(), room.guestCount()));
    for (int batch = 0; batch < room.batchCount(); batch++) {
      state.add(room.batch(batch));
      state.add(room.joinedBefore(batch));
    }
    for (int entry = 0; entry < room.admissionCount(); entry++) {
      state.add(room.admission(entry));
      state.add(Objects.requireNonNull(room.admissionOf(room.admission(entry).token())));
    }
    return state;
  }

  private void compareObject(EventView expectedEvent, EventView actualEvent, int object) {
    if (!sameState(expectedEvent, actualEvent, object)) {
      expectEqual(
          "object", object, "", describe(expectedEvent, object), describe(actualEvent, object));
    }
    if (expectedEvent.venue().areaOf(object) >= 0) {
      expectEqual(
          "area", object, "held", expectedEvent.areaHeld(object), actualEvent.areaHeld(object));
      expectEqual(
          "area",
          object,
          "booked",
          expectedEvent.areaBooked(object),
          actualEvent.areaBooked(object));
      expectEqual(
          "area",
          object,
          "allotments",
          expectedEvent.allotments(object),
          actualEvent.allotments(object));
      expectEqual(
          "area",
          object,
          "shares",
          mergeShares(expectedEvent.areaShares(object)),
          mergeShares(actualEvent.areaShares(object)));
    }
  }

  private static boolean sameState(EventView expectedEvent, EventView actualEvent, int object) {
    String status = expectedEvent.statusName(expectedEvent.statusCode(object));
    return status.equals(actualEvent.statusName(actualEvent.statusCode(object)))
        && expectedEvent.forSale(object) == actualEvent.forSale(object)
        && expectedEvent.blockReason(object).equals(actualEvent.blockReason(object))
        && expectedEvent.channel(object).equals(actualEvent.channel(object))
        && expectedEvent.extraData(object).equals(actualEvent.extraData(object))
        && expectedEvent.token(object) == actualEvent.token(object)
        && expectedEvent.order(object).equals(actualEvent.order(object));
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
  private static List<AreaShareView> mergeShares(List<AreaShareView> shares) {
    TreeMap<AreaShareView, Integer> sums = new TreeMap<>(SHARE_ORDER);
    for (AreaShareView share : shares) {
      sums.merge(share, share.quantity(), Integer::sum);
    }
    List<AreaShareView> result = new ArrayList<>();
    sums.forEach((share, sum) ->
        result.add(new AreaShareView(share.channel(), share.token(), share.order(), sum)));
    return result;
  }
}
