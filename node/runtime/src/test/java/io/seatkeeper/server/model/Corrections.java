package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.ORDER;

import io.seatkeeper.server.model.Ledger.Event;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Staff take tickets back, exchange and add them, and give goodwill. */
final class Corrections {

  private Corrections() {}

  static void returnSeat(Run run) {
    run.order(order -> order.is(Stage.BOOKED, Stage.RESERVED))
        .ifPresent(order -> returnSeat(run, order, false));
  }

  static void retainFee(Run run) {
    run.order(Corrections::isPaid).ifPresent(order -> returnSeat(run, order, true));
  }

  /** Takes back all tickets of a card order, and retains a fee. */
  static void endWithFee(Run run) {
    run.order(order ->
            isPaid(order) && order.byCard() && order.seats.stream().noneMatch(seat -> seat.offered))
        .ifPresent(order -> {
          Transfers.checkNumbers(run, order);
          long kept = 1 + run.random.nextLong(order.seats.getFirst().amount());
          List<String> numbers = order.seats.stream().map(seat -> seat.number).toList();
          boolean refunds = run.random.nextBoolean();
          run.step(
              order,
              "corrections",
              JsonObject.of("tickets", numbers, "kept", kept, "refund", refunds));
          order.remove(order.seats, kept);
          if (refunds) {
            order.refundAutomatically();
          }
        });
  }

  private static boolean isPaid(Order order) {
    return order.is(Stage.BOOKED) && !order.free;
  }

  private static void returnSeat(Run run, Order order, boolean retains) {
    choose(run, order)
        .ifPresent(choice -> {
          Ticket ticket = choice.ticket();
          long kept = retains ? 1 + run.random.nextLong(ticket.amount()) : 0;
          JsonObject body = choice.body().put("kept", kept);
          boolean keepsDate =
              order.seats.stream().filter(seat -> seat.event() == ticket.event()).count() > 1;
          if (keepsDate && ticket.amount() - kept > order.roomForGoodwillIn(ticket.event())) {
            reject(run, order, body);
          } else if (correct(run, order, ticket, ticket.event(), body)) {
            order.remove(List.of(ticket), kept);
          }
        });
  }

  static void allow(Run run) {
    run.order(order -> isPaid(order) && order.roomForGoodwillIn(order.event) > 0)
        .ifPresent(order -> {
          long most = order.roomForGoodwillIn(order.event);
          long allowance = run.random.nextInt(8) == 0 ? most : 1 + run.random.nextLong(most) / 2;
          boolean refunds = run.random.nextBoolean();
          run.step(order, "corrections", JsonObject.of("allowance", allowance, "refund", refunds));
          order.giveGoodwill(allowance);
          if (refunds) {
            order.refundAutomatically();
          }
        });
  }

  /** Adds a ticket at the current price, which the buyer then owes. */
  static void addSeat(Run run) {
    run.order(order ->
            isPaid(order)
                && order.due() == 0
                && !order.event.cancelled
                && !order.event.isPaused()
                && !order.hasOffer(order.event))
        .ifPresent(order -> {
          for (Ticket free : run.ledger.free(order.event, 1)) {
            JsonObject place = named(free).put("ticketType", free.type);
            run.step(order, "corrections", JsonObject.of("taken", List.of(place)));
            order.seats.add(free);
          }
        });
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
                    JsonObject body = choice.body().put("taken", List.of(named(free)));
                    long amount =
                        event.price == ticket.event().price ? ticket.amount() : free.amount();
                    long there = event == ticket.event() ? 0 : order.totalIn(event);
                    if (order.totalIn(ticket.event()) - ticket.amount() + amount + there < 0) {
                      reject(run, order, body);
                    } else if (correct(run, order, ticket, event, body)) {
                      if (order.is(Stage.BOOKED)) {
                        order.movedFrom.add(ticket.event());
                      }
                      order.exchange(ticket, event, free.label(), amount);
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
      reject(run, order, body);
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

  private static void reject(Run run, Order order, JsonObject body) {
    run.rejected(
        run.seller(order.event),
        "POST " + ORDER + "/corrections",
        body,
        order.event.key,
        order.reference);
  }

  private static JsonObject named(Ticket ticket) {
    return JsonObject.of("event", ticket.event().key, "label", ticket.label());
  }
}
