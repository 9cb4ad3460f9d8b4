package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.ORDER;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Order;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Staff take tickets back and exchange them. */
final class Corrections {

  private Corrections() {}

  static void returnSeat(Run run) {
    run.order(order -> order.is(Stage.BOOKED, Stage.RESERVED))
        .ifPresent(order ->
            ticketOf(run, order)
                .ifPresent(ticket -> {
                  if (correct(run, order, ticket, ticket.event(), new JsonObject())) {
                    order.remove(List.of(ticket));
                  }
                }));
  }

  /**
   * Names no type, so the ticket keeps its own. It keeps its price unless the other date has
   * another.
   */
  static void exchangeSeat(Run run) {
    run.order(order -> order.is(Stage.BOOKED, Stage.RESERVED) && !order.free && order.due() == 0)
        .ifPresent(order ->
            ticketOf(run, order)
                .ifPresent(ticket -> {
                  Event event =
                      run.eventOnSale()
                          .filter(other ->
                              other.group().equals(order.event.group())
                                  && ticket.type.equals(Ticket.ADULT)
                                  && !ticket.scanned)
                          .orElse(ticket.event());
                  for (Ticket free : run.ledger.free(event, 1)) {
                    if (correct(
                        run, order, ticket, event, JsonObject.of("taken", List.of(named(free))))) {
                      if (order.is(Stage.BOOKED)) {
                        order.movedFrom.add(ticket.event());
                      }
                      ticket.moveTo(
                          event,
                          free.label(),
                          event.price == ticket.event().price ? ticket.amount() : free.amount());
                      order.events.add(event);
                      Fault.requireEqual(
                          "an exchange keeps the ticket's type and price",
                          run.read(order, "").getLong("total"),
                          order.total());
                    }
                  }
                }));
  }

  /** A ticket that a request can name: the last of equal ones. */
  private static Optional<Ticket> ticketOf(Run run, Order order) {
    List<Ticket> alike = order.seats.stream().filter(run.pick(order.seats)::isLike).toList();
    return Optional.of(alike.getLast())
        .filter(last ->
            alike.size() == 1
                || alike.stream()
                    .allMatch(ticket -> ticket.isUntouched() && ticket.amount() == last.amount()));
  }

  private static boolean correct(Run run, Order order, Ticket ticket, Event to, JsonObject body) {
    body.put(
        "returned",
        List.of(
            ticket.label().equals(Fixture.FLOOR)
                ? named(ticket).put("ticketType", ticket.type)
                : named(ticket)));
    if (order.hasOffer(ticket.event()) || order.hasOffer(to)) {
      run.rejected(
          run.seller(to), "POST " + ORDER + "/corrections", body, order.event.key, order.reference);
      return false;
    }
    boolean claims =
        order.is(Stage.RESERVED)
            && run.ledger.validTickets().anyMatch(other -> other.offered && other.isLike(ticket));
    return run.changeUnless(
            claims ? "TICKET_TYPE_SOLD_OUT" : "",
            run.seller(order.event),
            "POST " + ORDER + "/corrections",
            body,
            order.event.key,
            order.reference)
        .isPresent();
  }

  private static JsonObject named(Ticket ticket) {
    return JsonObject.of("event", ticket.event().key, "label", ticket.label());
  }
}
