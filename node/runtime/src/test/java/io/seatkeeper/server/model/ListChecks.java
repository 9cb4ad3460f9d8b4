package io.seatkeeper.server.model;

import io.seatkeeper.server.http.Pages;
import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The lists and searches of the read model agree with the ledger, page by page. */
final class ListChecks {
  private ListChecks() {}

  static void orders(Run run) {
    for (Event event : run.ledger.events) {
      Fault.requireEqual(
          "the workspace's list has each order of an event once",
          listed(run, event.workspace, "/v1/orders?limit=3&event=" + event.key, "order"),
          references(run, order -> order.events.contains(event)));
    }
    for (Workspace workspace : run.node.workspaces) {
      Predicate<Order> own = order -> order.event.workspace.equals(workspace);
      Fault.requireEqual(
          "the list of a state has exactly the orders in it",
          ofRun(run, listed(run, workspace, "/v1/orders?limit=20&state=captured", "order")),
          references(run, own.and(order -> order.states().contains("captured"))));
      Fault.requireEqual(
          "payments due are exactly the reservations",
          ofRun(run, listed(run, workspace, "/v1/payments-due?limit=2", "order")),
          references(run, own.and(order -> order.is(Stage.RESERVED))));
    }
  }

  static void events(Run run) {
    for (Workspace workspace : run.node.workspaces) {
      List<String> keys =
          run.ledger.events.stream()
              .filter(event -> event.workspace.equals(workspace))
              .map(event -> event.key)
              .sorted()
              .toList();
      List<String> byDate = new ArrayList<>();
      for (String period : List.of("upcoming", "past")) {
        byDate.addAll(listed(run, workspace, "/v1/" + period + "-events?limit=7", "key"));
      }
      Fault.requireEqual(
          "each event is either upcoming or past",
          byDate.stream().filter(keys::contains).sorted().toList(),
          keys);
    }
  }

  static void buyers(Run run) {
    for (Order order : run.ledger.orders) {
      String erased = run.ledger.erased.get(order);
      if (erased != null) {
        Fault.require("an erased buyer is not found", !finds(run, erased, order), order.reference);
      }
      if (!order.mail.isEmpty()) {
        Fault.require(
            "a buyer is found by address", finds(run, order.mail, order), order.reference);
      }
    }
  }

  static boolean finds(Run run, String text, Order order) {
    String body = JsonObject.of("text", text).encode();
    String searchResult =
        run.send("POST", "/v1/people/search", order.event.workspace.owner(), body, Map.of()).body();
    return Run.objects(new JsonObject(searchResult), "items").stream()
        .anyMatch(buyer -> buyer.getString("order").equals(order.reference));
  }

  private static List<String> listed(Run run, Workspace workspace, String path, String field) {
    return Pages.items(run.node.server(), workspace.reader(), path).stream()
        .map(item -> item.getString(field))
        .sorted()
        .toList();
  }

  /** The node also has the orders of earlier runs. */
  private static List<String> ofRun(Run run, List<String> references) {
    return references.stream().filter(references(run, _ -> true)::contains).toList();
  }

  private static List<String> references(Run run, Predicate<Order> wanted) {
    return run.ledger.orders.stream()
        .filter(wanted)
        .map(order -> order.reference)
        .sorted()
        .toList();
  }
}
