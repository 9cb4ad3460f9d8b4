package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.model.Books.Movement;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** The settlements of events and of date ranges agree with the books to the cent. */
final class SettlementChecks {
  private SettlementChecks() {}

  static void all(Run run) {
    MoneyChecks.groups(run).forEach(dates -> ofEvents(run, dates));
    for (Workspace workspace : run.node.workspaces) {
      ofPeriod(run, workspace);
      Tills.checkAll(run, workspace, objects(run.read(workspace.reader(), "/v1/tills"), "items"));
    }
  }

  /** An order's money belongs to its first date, and each ticket to its own. */
  static void ofEvents(Run run, List<Event> group) {
    List<Order> orders = run.ledger.ordersOf(group);
    // The manual does not say which date has the retained fees of a shared order that has ended.
    boolean separable =
        orders.stream()
            .allMatch(order ->
                order.events.size() == 1 || order.is(Stage.BOOKED) || order.adjustments.isEmpty());
    Figures totals = new Figures();
    for (Event event : group) {
      List<JsonObject> sheets = objects(MoneyChecks.read(run, event, "/settlement"), "sheets");
      Fault.requireEqual(
          "an event's settlement has the money of its orders",
          shownMoney(sheets),
          money(run.ledger.ordersOf(List.of(event)))
              .add("deposits", orders.stream().mapToLong(order -> depositsIn(order, event)).sum()));
      if (separable) {
        Fault.requireEqual(
            "an event's settlement has its own seats and fees",
            addTotals(new Figures(), sheets).sums().getOrDefault("total", 0L),
            orders.stream().mapToLong(order -> share(order, event)).sum());
      }
      addTotals(totals, sheets);
    }
    Fault.requireEqual("the settlements of a run's dates add up", totals, sales(orders));
  }

  /** Deposits cover a reservation's first date before its other one. */
  private static long depositsIn(Order order, Event event) {
    long before = event == order.event ? 0 : order.totalIn(order.event);
    return Math.clamp(order.deposits() - before, 0, Math.max(0, order.totalIn(event)));
  }

  private static long share(Order order, Event event) {
    if (order.is(Stage.BOOKED)) {
      return order.totalIn(event);
    }
    return order.event == event ? order.worth() : 0;
  }

  /**
   * The node also has the sales of earlier runs, so the range is in a time zone whose day begins
   * with this one.
   */
  static void ofPeriod(Run run, Workspace workspace) {
    int second = run.began.atZone(ZoneOffset.UTC).toLocalTime().toSecondOfDay();
    ZoneOffset zone = ZoneOffset.ofTotalSeconds(second <= 43_200 ? -second : 86_400 - second);
    JsonObject settlement =
        new JsonObject(
            read(
                run,
                workspace,
                LocalDate.ofInstant(run.began, zone),
                LocalDate.ofInstant(run.now(), zone).plusDays(1),
                zone));
    List<JsonObject> sheets = objects(settlement, "sheets");
    List<Order> orders =
        run.ledger.orders.stream()
            .filter(order -> order.event.workspace.equals(workspace))
            .toList();
    Fault.requireEqual(
        "a period's settlement has the money of its orders",
        shownMoney(sheets),
        money(orders).add("deposits", orders.stream().mapToLong(Order::deposits).sum()));
    Fault.requireEqual(
        "a period's settlement has its sales", addTotals(new Figures(), sheets), sales(orders));
    Tills.checkAll(run, workspace, objects(settlement, "tills"));
  }

  /** A sale at a till is in the same day's settlement as the till, far from the venue too. */
  static void sameDay(Run run, Order order, String till) {
    Instant now = run.now();
    ZoneOffset zone = ZoneOffset.ofHours(now.atZone(ZoneOffset.UTC).getHour() < 11 ? -12 : 14);
    LocalDate day = LocalDate.ofInstant(now, zone);
    String settlement = read(run, order.event.workspace, day, day, zone);
    Fault.require(
        "a sale and its till are on the same day",
        settlement.contains(till) && settlement.contains(order.event.key),
        day + " at " + zone);
  }

  private static String read(
      Run run, Workspace workspace, LocalDate from, LocalDate until, ZoneOffset zone) {
    return run.text(
        workspace.reader(),
        "/v1/settlement?from=%s&until=%s&timeZone=%s"
            .formatted(from, until, URLEncoder.encode(zone.getId(), UTF_8)));
  }

  private static Figures addTotals(Figures totals, List<JsonObject> sheets) {
    for (JsonObject sheet : sheets) {
      totals.addFields(sheet.getJsonObject("sums"), "total").addFields(sheet, "otherDates");
    }
    return totals;
  }

  /** Over all dates of these orders, nothing is left to other dates. */
  private static Figures sales(List<Order> orders) {
    return new Figures().add("total", orders.stream().mapToLong(Order::worth).sum());
  }

  private static Figures shownMoney(List<JsonObject> sheets) {
    Figures shown = new Figures();
    for (JsonObject sheet : sheets) {
      shown.addFields(sheet, "toPay", "toReturn", "deposits", "returnedTwice");
      for (JsonObject money : objects(sheet, "money")) {
        String method = MovementChecks.methodOf(money);
        shown
            .add(method + " taken", money.getLong("taken"))
            .add(method + " returned", money.getLong("returned"));
      }
    }
    return shown;
  }

  private static Figures money(List<Order> orders) {
    Figures money = new Figures();
    for (Order order : orders) {
      money
          .add("toPay", order.owed())
          .add("toReturn", order.due())
          .add("returnedTwice", order.books.overdraft());
      for (Movement movement : order.books.movements()) {
        if (!order.is(Stage.RESERVED) && !movement.withoutEffect) {
          money.add(
              movement.method.name() + (movement.net() > 0 ? " taken" : " returned"),
              Math.abs(movement.net()));
        }
      }
    }
    return money;
  }
}
