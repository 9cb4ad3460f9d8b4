package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Order;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** A rotation of the signing key changes nothing that a buyer holds. */
final class KeyRotations {
  private KeyRotations() {}

  static void rotate(Run run) {
    Workspace workspace = run.popular().workspace;
    List<Order> booked =
        run.ledger.orders.stream()
            .filter(order -> order.is(Stage.BOOKED) && order.event.workspace.equals(workspace))
            .limit(3)
            .toList();
    List<List<JsonObject>> tickets =
        booked.stream().map(order -> HeldTicket.listed(run, order)).toList();
    List<String> keys = booked.stream().map(order -> run.read(order, "").getString("key")).toList();
    String before = run.read(workspace.owner(), "/v1/ticket-key").getString("publicKey");

    run.changeOnce(workspace.owner(), "POST /v1/signing-keys", new JsonObject());

    Fault.require(
        "scanners keep the earlier key as a retired one",
        Run.objects(run.read(workspace.owner(), "/v1/ticket-key"), "keys")
            .contains(JsonObject.of("publicKey", before, "retired", true)),
        before);
    for (int at = 0; at < booked.size(); at++) {
      Order order = booked.get(at);
      Fault.requireEqual(
          "a rotation keeps an order's key", run.read(order, "").getString("key"), keys.get(at));
      Fault.requireEqual(
          "a rotation keeps the codes and links of tickets",
          credentials(HeldTicket.listed(run, order)),
          credentials(tickets.get(at)));
    }
  }

  private static List<String> credentials(List<JsonObject> tickets) {
    return tickets.stream().map(each -> each.getString("code") + each.getString("link")).toList();
  }
}
