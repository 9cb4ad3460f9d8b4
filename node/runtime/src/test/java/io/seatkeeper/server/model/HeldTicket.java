package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.TICKET;
import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A valid ticket of the ledger, and the requests that its holder sends. */
record HeldTicket(Run run, Order order, Ticket ticket) {

  static List<HeldTicket> all(Run run) {
    return run.ledger.orders.stream()
        .filter(order -> order.is(Stage.BOOKED))
        .flatMap(order -> order.seats.stream().map(ticket -> new HeldTicket(run, order, ticket)))
        .toList();
  }

  static Optional<HeldTicket> pick(Run run, Predicate<Ticket> wanted) {
    return run.pick(all(run), held -> wanted.test(held.ticket));
  }

  /** The tickets that an order's buyer sees. */
  static List<JsonObject> listed(Run run, Order order) {
    return objects(run.read(order, "/tickets"), "tickets");
  }

  /** The ticket as its holder sees it. */
  JsonObject shown() {
    if (ticket.holder != null) {
      return objects(
              run.read(
                  order.event.workspace.browser(),
                  "/v1/events/%s/orders/%s/tickets?ticket=%s&key=%s"
                      .formatted(ticket.link.toArray())),
              "tickets")
          .getFirst();
    }
    List<JsonObject> alike =
        listed(run, order).stream()
            .filter(item ->
                item.getString("event").equals(ticket.event().key)
                    && item.getString("label").equals(ticket.label())
                    && List.of("", ticket.type).contains(item.getString("ticketType")))
            .toList();
    List<Ticket> own =
        order.seats.stream().filter(seat -> seat.holder == null && seat.isLike(ticket)).toList();
    Fault.require(
        "a buyer has the tickets that were neither transferred nor resold",
        alike.size() == own.size(),
        ticket);
    return alike.get(own.indexOf(ticket));
  }

  /** The values for the template of a ticket's route. */
  String[] path() {
    return new String[] {ticket.event().key, order.reference, shown().getString("ticket")};
  }

  /** Sends a PUT as the holder or as staff. */
  void put(String rest, JsonObject body) {
    String key = ticket.holder == null ? order.key : ticket.link.getLast();
    if (key.isEmpty() || run.random.nextBoolean()) {
      run.change(run.seller(order.event), "PUT " + TICKET + rest, body, path());
    } else {
      run.changeOnce(
          order.event.workspace.browser(), "PUT " + TICKET + rest, body.put("key", key), path());
    }
  }

  /** The holder's address; empty once it is erased. */
  String mail() {
    return ticket.holder == null
        ? order.mail
        : run.ledger.friends.contains(ticket.holder) ? ticket.holder.mail() : "";
  }
}
