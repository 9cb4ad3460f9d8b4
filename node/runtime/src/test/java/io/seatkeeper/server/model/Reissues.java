package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.tickets.TicketCode;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/** A corrected address ends an order's links and codes for good, whatever happens afterwards. */
final class Reissues {
  private Reissues() {}

  /** An order's key, and its buyer's tickets, from before a reissue. */
  record Withdrawn(Order order, String key, List<JsonObject> tickets) {}

  static Withdrawn before(Run run, Order order) {
    return new Withdrawn(order, order.key, HeldTicket.listed(run, order));
  }

  /** Staff reissue an order that keeps its address. */
  static void reissue(Run run) {
    run.order(
            order -> order.is(Stage.BOOKED) && !order.mail.isEmpty() && run.sendsMail(order.event))
        .ifPresent(order -> {
          run.eventually(() -> MailChecks.all(run));
          Withdrawn old = before(run, order);
          run.change(
              run.seller(order.event),
              "POST " + Run.ORDER + "/reissue",
              null,
              order.event.key,
              order.reference);
          follow(run, old);
        });
  }

  /** Takes a reissue into the ledger. */
  static void follow(Run run, Withdrawn old) {
    Order order = old.order;
    order.key = run.read(order, "").getString("key");
    run.ledger.withdrawn.add(old);
    run.history.removeIf(sent -> sent.body() != null && sent.body().contains(old.key));
    List<JsonObject> tickets = HeldTicket.listed(run, order);
    for (Ticket ticket : order.seats) {
      ticket.invited = ticket.holder == null ? null : ticket.invited;
      String page = ticket.offeredLink.split("#", 2)[0] + "#";
      tickets.stream()
          .map(item -> item.getString("link"))
          .filter(link -> link.startsWith(page))
          .forEach(link -> ticket.offeredLink = link);
    }
    checkLinks(run, old);
    run.eventually(() ->
        Fault.require(
            "the new address gets the new link",
            MailChecks.received(run, order).stream()
                .anyMatch(mail -> mail.text().contains("#key=" + order.key)),
            order.reference));
  }

  /** Follows {@link Door#checkList}, after which the lists are current. */
  static void checkAll(Run run) {
    for (Withdrawn old : run.ledger.withdrawn) {
      if (run.ledger.orders.contains(old.order)) {
        checkLinks(run, old);
        checkCodes(run, old);
      }
    }
  }

  private static void checkLinks(Run run, Withdrawn old) {
    Order order = old.order;
    for (String part : List.of("", "/tickets", "/receipt", "/buyer")) {
      Fault.requireEqual(
          "a withdrawn key opens nothing",
          status(run, order, Run.path(order) + part, old.key),
          403);
      Fault.requireEqual(
          "a reissued key opens its order",
          status(run, order, Run.path(order) + part, order.key),
          200);
    }
    for (JsonObject ticket : old.tickets) {
      Fault.requireEqual(
          "a withdrawn ticket link opens nothing", ticketStatus(run, order, ticket), 403);
    }
    for (JsonObject ticket : HeldTicket.listed(run, order)) {
      Fault.requireEqual(
          "a reissued ticket link opens its ticket", ticketStatus(run, order, ticket), 200);
    }
  }

  private static int ticketStatus(Run run, Order order, JsonObject ticket) {
    String path =
        "/v1/events/%s/orders/%s/tickets?ticket=%s"
            .formatted(ticket.getString("event"), order.reference, ticket.getString("ticket"));
    return status(run, order, path, ticket.getString("link").split("#key=", 2)[1]);
  }

  static int status(Run run, Order order, String path, String key) {
    return run.send(
            "GET", path, order.event.workspace.browser(), null, Map.of("Seatkeeper-Order-Key", key))
        .status();
  }

  private static void checkCodes(Run run, Withdrawn old) {
    Order order = old.order;
    for (Ticket ticket : order.is(Stage.BOOKED) ? order.seats : List.<Ticket>of()) {
      if (ticket.holder == null) {
        long from =
            objects(Door.list(run, ticket.event()), "parts").stream()
                .flatMap(part -> objects(part, "reissued").stream())
                .filter(
                    reissue -> reissue.getLong("order") == TicketCode.orderNumber(order.reference))
                .mapToLong(reissue -> reissue.getLong("seconds"))
                .findFirst()
                .orElse(0);
        Fault.require(
            "the door rejects withdrawn codes",
            old.tickets.stream().allMatch(oldTicket -> secondsOf(oldTicket) < from),
            order.reference);
        Fault.require(
            "the door admits reissued codes",
            secondsOf(new HeldTicket(run, order, ticket).shown()) >= from,
            order.reference);
      }
    }
  }

  /** The time in a ticket's code: the four bytes before the signature. */
  private static long secondsOf(JsonObject ticket) {
    return Integer.toUnsignedLong(
        new BigInteger(ticket.getString("code").substring(1)).shiftRight(512).intValue());
  }
}
