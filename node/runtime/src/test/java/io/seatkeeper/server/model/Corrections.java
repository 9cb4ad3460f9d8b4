package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.ORDER;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Order;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Staff take tickets back and exchange them. */
final class Corrections {

  private Corrections() {}

  static void returnSeat(Run run) {
    run.order(order -> order.is(Stage.BOOKED, Stage.RESERVED))
        .ifPresent(order ->
            choose(run, order)
                .ifPresent(choice -> {
                  Ticket ticket = choice.ticket();
                  if (correct(run, order, ticket, ticket.event(), choice.body())) {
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
            choose(run, order)
                .ifPresent(choice -> {
                  Ticket ticket = choice.ticket();
                  Event event =
                      run.eventOnSale()
                          .filter(other ->
                              other.group().equals(order.event.group())
                                  && ticket.type.equals(Ticket.ADULT)
                                  && !ticket.scanned)
                          .orElse(ticket.event());
                  for (Ticket free : run.ledger.free(event, 1)) {
                    if (correct(
                        run,
                        order,
                        ticket,
                        event,
                        choice.body().put("taken", List.of(named(free))))) {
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

  /** The ticket that a request's body must take back. */
  private record Choice(Ticket ticket, JsonObject body) {}

  /**
   * Names any ticket by its number, or names a place and expects the least harmful of its tickets.
   */
  private static Optional<Choice> choose(Run run, Order order) {
    Ticket any = run.pick(order.seats);
    if (order.is(Stage.BOOKED) && run.random.nextBoolean()) {
      Transfers.checkNumbers(run, order);
      return Optional.of(new Choice(any, JsonObject.of("tickets", List.of(any.number))));
    }
    List<Ticket> alike = order.seats.stream().filter(any::isLike).toList();
    Ticket expected = Collections.min(alike.reversed(), Comparator.comparingInt(Corrections::harm));
    JsonObject place =
        any.label().equals(Fixture.FLOOR) ? named(any).put("ticketType", any.type) : named(any);
    // Among several prices, the product takes from the first line, which the model does not know.
    return Optional.of(new Choice(expected, JsonObject.of("returned", List.of(place))))
        .filter(_ -> alike.stream().allMatch(ticket -> ticket.amount() == any.amount()));
  }

  private static int harm(Ticket ticket) {
    return ticket.scanned ? 3 : ticket.holder != null ? 2 : ticket.invited != null ? 1 : 0;
  }

  private static boolean correct(Run run, Order order, Ticket ticket, Event to, JsonObject body) {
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
