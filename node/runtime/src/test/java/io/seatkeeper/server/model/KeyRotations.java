package io.seatkeeper.server.model;

import io.seatkeeper.server.http.TestArchives;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A rotation of the signing key changes nothing that a buyer holds, unless it ends the old keys.
 */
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

  /**
   * Ends some scenarios: nothing that was issued works any longer, and all holders get new tickets.
   */
  static void endOldKeys(Run run) {
    Workspace workspace = run.popular().workspace;
    if (run.random.nextInt(4) > 0) {
      return;
    }
    List<HeldTicket> tickets =
        HeldTicket.all(run).stream()
            .filter(held -> held.order().event.workspace.equals(workspace))
            .filter(held -> held.ticket().event().starts.isAfter(run.now()))
            // A real node archives only events that are over.
            .filter(held -> !isArchived(run, held.order().event.key))
            .toList();
    List<Order> orders = tickets.stream().map(HeldTicket::order).distinct().toList();
    run.beginStep(0);

    run.changeOnce(workspace.owner(), "POST /v1/signing-keys", JsonObject.of("endOld", true));

    Map<Order, List<String>> printed = new HashMap<>();
    orders.forEach(order -> printed.put(order, codes(run, order)));
    for (HeldTicket held : tickets) {
      if (held.ticket().holder != null) {
        checkHolder(run, held);
      }
    }
    for (Order order : orders) {
      Fault.requireEqual(
          "an ended key opens nothing",
          Reissues.status(run, order, Run.path(order), order.key),
          403);
      if (!order.mail.isEmpty() && run.sendsMail(order.event)) {
        run.eventually(() -> requireNewLink(run, order));
      } else {
        // The queued email of a buyer with an address may complete the reissue with new codes.
        run.awaitTasks();
        Fault.requireEqual(
            "tickets printed after an end stay valid",
            codes(run, order),
            printed.getOrDefault(order, List.of()));
      }
    }
  }

  private static boolean isArchived(Run run, String event) {
    return TestArchives.isArchived(run.node.homeOf(event), event);
  }

  private static void requireNewLink(Run run, Order order) {
    String key = run.read(order, "").getString("key");
    Fault.require(
        "a buyer gets a new link once the keys have ended",
        HeldTicket.listed(run, order).isEmpty()
            || run.newMails(order.mail, ".*").anyMatch(text -> text.contains("#key=" + key)),
        order.reference);
  }

  private static void checkHolder(Run run, HeldTicket held) {
    Ticket ticket = held.ticket();
    String path = "/v1/events/%s/orders/%s/tickets?ticket=%s".formatted(ticket.link.toArray());
    Fault.requireEqual(
        "an ended key opens no ticket",
        Reissues.status(run, held.order(), path, ticket.link.getLast()),
        403);
    if (!held.mail().isEmpty() && run.sendsMail(ticket.event())) {
      run.eventually(() ->
          Fault.require(
              "a recipient gets a new link once the keys have ended",
              run.newMails(held.mail(), "Your tickets.*")
                  .map(text -> Transfers.linkIn(text).getLast())
                  .anyMatch(key -> Reissues.status(run, held.order(), path, key) == 200),
              held.mail()));
    }
  }

  private static List<String> codes(Run run, Order order) {
    return HeldTicket.listed(run, order).stream().map(ticket -> ticket.getString("code")).toList();
  }

  private static List<String> credentials(List<JsonObject> tickets) {
    return tickets.stream()
        .map(ticket -> ticket.getString("code") + ticket.getString("link"))
        .toList();
  }
}
