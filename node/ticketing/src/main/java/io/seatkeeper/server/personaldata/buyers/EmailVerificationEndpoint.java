package io.seatkeeper.server.personaldata.buyers;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.mail.notifications.MailRequests.Confirmation;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventMetadata;

/**
 * Confirms the email address of a free order's buyer, using a code sent to that address. The order
 * key would prove nothing, because whoever places the order has it.
 */
public record EmailVerificationEndpoint(
    OrderService orders, PersonalDataStore personalData, NotificationService notifications) {
  public Route route() {
    return Route.put("/v1/events/{event}/orders/{order}/buyer/confirmation", ORDER, OPEN)
        .replaying(Route.Replay.BY_ENDPOINT)
        .accepting(Confirmation.class)
        .returning(204)
        .handle(this::confirm);
  }

  private ApiResponse confirm(Exchange exchange) throws InterruptedException {
    String code = exchange.body(Confirmation.class).code();
    String order = OrderAccess.pathReference(exchange);
    EventMetadata metadata = orders.findEvent(exchange, order);
    boolean done = false;
    while (!done) {
      done = tryConfirm(metadata, order, code);
    }
    notifications.queueDueMails(orders.find(metadata, order));
    return ApiResponse.empty(204);
  }

  /** Returns false, and changes nothing, if the buyer was modified concurrently. */
  private boolean tryConfirm(EventMetadata metadata, String order, String code)
      throws InterruptedException {
    StoredBuyer record = personalData.buyer(metadata.workspace(), metadata.group(), order);
    if (record == null
        || !orders
            .keysOf(metadata)
            .isMailCode(metadata.group(), order, record.buyer().mail(), code)) {
      // The error below would tell a stranger that a draft exists.
      orders.events().rejectDraft(metadata.key());
      throw Problems.invalidValue(
          "/code",
          "This link does not match the order's email address. Use the link in the most recent"
              + " email.");
    }
    if (!record.buyer().unconfirmed()) {
      return true;
    }
    try {
      personalData.saveBuyer(
          metadata.workspace(),
          metadata.group(),
          record.revision(),
          record.endsWallMillis(),
          record.buyer().asConfirmed());
      return true;
    } catch (ProblemException e) {
      if (e.problem().is(Rejection.PAPER_CHANGED)) {
        return false;
      }
      throw e;
    }
  }
}
