package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.http.Pages;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The overview, the event list and the refunds due agree with the books to the cent. */
final class MoneyChecks {
  private MoneyChecks() {}

  /** Compares the figures that these orders are part of. */
  static void afterStep(Run run, List<Order> changed) {
    List<Order> withMoney =
        changed.stream().filter(order -> !order.books.movements().isEmpty()).toList();
    withMoney.forEach(order -> MovementChecks.list(run, order));
    groupsOf(run, changed.stream().filter(order -> !order.free).toList())
        .forEach(dates -> figures(run, dates));
    for (List<Event> dates : groupsOf(run, withMoney)) {
      runDates(run, dates);
      SettlementChecks.ofEvents(run, dates);
      ExportChecks.tables(run, dates);
    }
    for (Workspace workspace :
        withMoney.stream().map(order -> order.event.workspace).distinct().toList()) {
      refundsDue(run, workspace);
      Tills.checkOpen(run, workspace);
      SettlementChecks.ofPeriod(run, workspace);
      ExportChecks.sqlSnapshot(run, workspace);
    }
  }

  /** The dates that can share an order, for every group. */
  static Collection<List<Event>> groups(Run run) {
    return run.ledger.events.stream()
        .collect(Collectors.groupingBy(Event::group, TreeMap::new, Collectors.toList()))
        .values();
  }

  private static List<List<Event>> groupsOf(Run run, List<Order> orders) {
    return groups(run).stream()
        .filter(dates -> orders.stream().anyMatch(order -> dates.contains(order.event)))
        .toList();
  }

  static void figures(Run run) {
    groups(run).forEach(dates -> figures(run, dates));
  }

  /** Money taken = money kept + refunded + listed as due. */
  private static void figures(Run run, List<Event> group) {
    for (List<Event> dates : separable(run, group)) {
      Figures shown = new Figures();
      for (Event event : dates) {
        shown.addFields(
            read(run, event, "/figures").getJsonObject("money"),
            "open",
            "authorised",
            "captured",
            "refundDue",
            "refunded",
            "kept",
            "owed",
            "revenue");
      }
      Figures expected = new Figures();
      for (Order order : run.ledger.ordersOf(dates)) {
        expected
            .add("open", order.is(Stage.OPEN) ? order.total() : 0)
            .add("authorised", order.is(Stage.AUTHORISED, Stage.RESERVED) ? order.outstanding() : 0)
            .add("captured", order.books.net() - order.due() - order.retained())
            .add("refundDue", order.due())
            .add("refunded", order.books.refunded())
            .add("kept", order.retained())
            .add("owed", order.owed())
            .add("revenue", order.books.net());
      }
      Fault.requireEqual("the figures account for all money", shown, expected);
    }
  }

  /** The manual does not say how dates share an order's money, so such dates count together. */
  private static List<List<Event>> separable(Run run, List<Event> group) {
    return run.ledger.ordersOf(group).stream().anyMatch(order -> order.events.size() > 1)
        ? List.of(group)
        : group.stream().map(List::of).toList();
  }

  private static void runDates(Run run, List<Event> group) {
    revenue(run, group, objects(read(run, group.getFirst(), "/run"), "dates"));
  }

  static void eventList(Run run) {
    for (Workspace workspace : run.node.workspaces) {
      List<JsonObject> runs =
          Stream.of("/v1/runs?limit=100", "/v1/runs?limit=100&past=true")
              .flatMap(path -> Pages.items(run.node.entry(), workspace.reader(), path).stream())
              .toList();
      List<JsonObject> dates =
          runs.stream().flatMap(item -> objects(item, "dates").stream()).toList();
      groups(run).stream()
          .filter(group -> group.getFirst().workspace.equals(workspace))
          .forEach(group -> revenue(run, group, dates));
      for (JsonObject item : runs) {
        Fault.requireEqual(
            "a run has the revenue of its dates",
            paid(List.of(item)),
            paid(objects(item, "dates")));
      }
    }
  }

  private static void revenue(Run run, List<Event> group, List<JsonObject> shown) {
    for (List<Event> dates : separable(run, group)) {
      List<String> keys = dates.stream().map(event -> event.key).toList();
      Fault.requireEqual(
          "the event list has the money received, less refunds",
          paid(shown.stream().filter(date -> keys.contains(date.getString("key"))).toList()),
          run.ledger.ordersOf(dates).stream().mapToLong(order -> order.books.net()).sum());
    }
  }

  private static long paid(List<JsonObject> shown) {
    return shown.stream()
        .flatMap(item -> objects(item, "paid").stream())
        .mapToLong(amount -> amount.getLong("amount"))
        .sum();
  }

  static void refundsDue(Run run) {
    run.node.workspaces.forEach(workspace -> refundsDue(run, workspace));
  }

  private static void refundsDue(Run run, Workspace workspace) {
    List<JsonObject> items =
        objects(run.read(workspace.reader(), "/v1/refunds-due?limit=1000"), "items");
    for (Order order : run.ledger.orders) {
      List<JsonObject> listed =
          items.stream().filter(item -> item.getString("order").equals(order.reference)).toList();
      Fault.requireEqual(
          "a workspace lists exactly its own refunds due",
          listed.size(),
          order.due() > 0 && order.event.workspace.equals(workspace) ? 1 : 0);
      listed.forEach(item -> MovementChecks.amounts(order, item));
    }
  }

  static JsonObject read(Run run, Event event, String rest) {
    return run.read(event.workspace.reader(), "/v1/events/" + event.key + rest);
  }
}
