package io.seatkeeper.server.api.buyers;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.mails.MailDesk;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderEndpoints;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.people.MailRequests.Confirmation;
import io.seatkeeper.server.people.PeopleBook;
import io.seatkeeper.server.people.PeopleBook.Kept;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;

/**
 * Where the buyer of an order that costs nothing confirms the address, with what a mail to it has
 * brought: the order's key would not do, since whoever orders has that.
 */
public final class ConfirmationEndpoint {
  private static final JsonBody<Confirmation> CONFIRMATION = JsonBody.of(Confirmation.class);

  private final OrderBook orders;
  private final PeopleBook people;
  private final MailDesk desk;

  public ConfirmationEndpoint(OrderBook orders, PeopleBook people, MailDesk desk) {
    this.orders = orders;
    this.people = people;
    this.desk = desk;
  }

  public Route route() {
    return Route.put(
            "/v1/events/{event}/orders/{order}/buyer/confirmation",
            Access.OPEN,
            Endpoint.blocking(this::confirm))
        .replaying(Route.Replay.BY_ENDPOINT);
  }

  private Answer confirm(Exchange exchange) throws InterruptedException {
    String code = exchange.body(CONFIRMATION).code();
    String order = OrderEndpoints.reference(exchange);
    KnownEvent event = orders.event(exchange, order);
    boolean done = false;
    while (!done) {
      done = isConfirmed(event, order, code);
    }
    desk.look(orders.find(event, order));
    return Answer.empty(204);
  }

  /** False when the buyer was changed meanwhile, and nothing was done. */
  private boolean isConfirmed(KnownEvent event, String order, String code)
      throws InterruptedException {
    Kept kept = people.buyer(event.workspace(), event.group(), order);
    if (kept == null
        || !orders.keysOf(event).isMailCode(event.group(), order, kept.buyer().mail(), code)) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "This link does not belong to the order's mail address. Use the one in the newest"
                  + " mail.")
          .at("/code")
          .thrown();
    }
    if (!kept.buyer().unconfirmed()) {
      return true;
    }
    try {
      people.keep(
          event.workspace(),
          event.group(),
          kept.revision(),
          kept.endsWallMillis(),
          kept.buyer().whoConfirmed());
      return true;
    } catch (ProblemException refused) {
      if (refused.problem().is(Rejection.PAPER_CHANGED)) {
        return false;
      }
      throw refused;
    }
  }
}
