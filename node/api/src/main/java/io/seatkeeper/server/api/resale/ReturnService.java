package io.seatkeeper.server.api.resale;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.orders.OrderOperations;
import io.seatkeeper.server.api.orders.OrderService.Found;
import io.seatkeeper.server.api.orders.OrdersFeature;
import io.seatkeeper.server.api.payments.DisputeStore;
import io.seatkeeper.server.api.tickets.ResalePolicy;
import io.seatkeeper.server.api.tickets.TicketsFeature;
import io.seatkeeper.server.payment.OfflinePayment;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.ticketing.ticket.PhoneScans;
import io.seatkeeper.server.ticketing.ticket.TicketCode;
import io.seatkeeper.server.ticketing.ticket.TicketPlace;
import java.util.List;
import java.util.Set;

/** Offers tickets for return and withdraws them. The engine resells them. Not for event loops. */
final class ReturnService {
  private final OrdersFeature orders;
  private final TicketsFeature tickets;
  private final DisputeStore disputes;

  ReturnService(OrdersFeature orders, TicketsFeature tickets, DisputeStore disputes) {
    this.orders = orders;
    this.tickets = tickets;
    this.disputes = disputes;
  }

  Reply offer(OrderTicket ticket) throws InterruptedException {
    EventMetadata event = ticket.order().event();
    if (!tickets.resale.of(event).returns()) {
      throw Problem.of(
              ProblemCode.RESALE_NOT_OFFERED,
              "Event " + event.key() + " does not take returns now. Ask the organiser.")
          .thrown();
    }
    ticket.requireUnencumbered(tickets.scans, disputes);
    if (!tickets
        .access
        .invitations(ticket.order().order(), event.key(), ticket.place())
        .isEmpty()) {
      throw Problem.of(
              ProblemCode.TRANSFER_PENDING,
              "This ticket has been sent to somebody. Cancel the transfer first.")
          .thrown();
    }
    return orders.operations.changeTicket(
        ticket.order(), TicketAction.OFFER_RETURN, ticket.place(), 0);
  }

  Reply withdraw(OrderTicket ticket) throws InterruptedException {
    return orders.operations.changeTicket(
        ticket.order(), TicketAction.WITHDRAW_RETURN, ticket.place(), 0);
  }

  /**
   * Gives sellers back the tickets that must no longer be resold. Those being bought are left for
   * the next call.
   */
  void withdrawUnsellable(EventMetadata event, List<ReturnIndex.Offer> offers)
      throws InterruptedException {
    ResalePolicy.Current current = tickets.resale.of(event);
    Set<PhoneScans.Ticket> scanned = tickets.scans.scanned(event.workspace(), event.key());
    Set<String> disputed = disputes.disputedOrders(event.workspace(), event.group());
    for (ReturnIndex.Offer offer : offers) {
      TicketChange ticket = offer.ticket();
      boolean used =
          !scanned.isEmpty()
              && scanned.contains(
                  new PhoneScans.Ticket(
                      ticket.object(), ticket.ordinal(), TicketCode.orderNumber(offer.order())));
      if (current.returns() && !used && !disputed.contains(offer.order())) {
        continue;
      }
      if (ticket.buyerOrder().isEmpty()) {
        TicketPlace place =
            new TicketPlace(ticket.event(), ticket.object(), ticket.ordinal(), ticket.ticketType());
        OrderOperations.tolerating(
            () ->
                orders.operations.changeTicket(
                    orders.orders.find(event, offer.order()),
                    TicketAction.WITHDRAW_RETURN,
                    place,
                    0),
            Rejection.RETURN_RESERVED,
            Rejection.ORDER_CORRECTED,
            Rejection.ORDER_STEP_NOT_POSSIBLE);
      } else if (used || current.ended()) {
        endReservation(orders.orders.find(event, ticket.buyerOrder()));
      }
    }
  }

  /** A reservation must not be paid at the door while the seller is inside. */
  private void endReservation(Found buyer) throws InterruptedException {
    if (buyer.order().awaitsPayment() && OfflinePayment.later(buyer.order()) != null) {
      OrderOperations.tolerating(
          () -> orders.operations.voidPayment(buyer, null),
          Rejection.ORDER_STEP_NOT_POSSIBLE,
          Rejection.ORDER_ENDED);
    }
  }
}
