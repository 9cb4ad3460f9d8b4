package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.orders.ExternallyPaidOrders;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.checkin.PhoneScans;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers tickets for return and withdraws them. The engine resells them. Not for event loops. */
record ReturnService(
    Shard catalogue,
    OrderService orders,
    OrderOperations operations,
    ScanStore scans,
    ResalePolicy resalePolicy,
    TicketHolders holders,
    DisputeStore disputes,
    PendingDecisions decisions) {
  private static final Logger LOG = LoggerFactory.getLogger(ReturnService.class);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  Reply offerForReturn(OrderTicket ticket) throws InterruptedException {
    EventMetadata event = ticket.order().event();
    if (!resalePolicy.currentSettings(event).returns()) {
      throw Problem.of(
              ProblemCode.RESALE_NOT_OFFERED,
              "Event " + event.key() + " does not take returns now. Ask the organiser.")
          .toException();
    }
    if (ExternallyPaidOrders.includes(ticket.order().order())) {
      throw Problem.of(
              ProblemCode.RESALE_NOT_OFFERED,
              "This ticket was not paid here, so it cannot be refunded. Ask the organiser.")
          .toException();
    }
    ticket.requireUnusedAndUndisputed(scans, disputes);
    ticket.requireNotOnHold(decisions);
    if (!ticket.held().invitations().isEmpty()) {
      throw Problem.of(
              ProblemCode.TRANSFER_PENDING,
              "This ticket has been sent to somebody. Cancel the transfer first.")
          .toException();
    }
    Reply reply =
        operations.changeTicket(ticket.order(), TicketAction.OFFER_RETURN, ticket.place(), 0);
    recordGoodwill(ticket.order());
    return reply;
  }

  /** The seller is then shown, and gets, the right refund. */
  private void recordGoodwill(LoadedOrder seller) throws InterruptedException {
    try {
      operations.recordGoodwill(seller);
    } catch (ProblemException e) {
      LOG.info(
          "Could not record a refund that was made at the provider for order {}: {}",
          seller.order().reference(),
          e.getMessage());
    }
  }

  /**
   * Ends an order that is about to be paid, or its claim, if its returned ticket must not be sold
   * any more.
   */
  void checkBeforePayment(EventMetadata home, String reference) throws InterruptedException {
    Map<String, List<ReturnIndex.Offer>> claims =
        home.shard().read(view -> claimsByEvent(view, view.order(home.number(), reference)));
    for (Map.Entry<String, List<ReturnIndex.Offer>> entry : claims.entrySet()) {
      ShardReads.catchUp(List.of(catalogue), CATCH_UP_TIMEOUT);
      EventMetadata event = orders.findEvent(WorkspaceScope.of(home), entry.getKey(), reference);
      for (String seller :
          entry.getValue().stream().map(ReturnIndex.Offer::order).distinct().toList()) {
        recordGoodwill(orders.find(event, seller));
      }
      withdrawUnsellable(event, entry.getValue());
    }
  }

  private static Map<String, List<ReturnIndex.Offer>> claimsByEvent(
      ShardView view, @Nullable OrderView order) {
    return order == null
        ? Map.of()
        : view.returnsClaimedBy(order).stream()
            .collect(
                Collectors.groupingBy(
                    offer -> Objects.requireNonNull(view.event(offer.ticket().event())).key()));
  }

  Reply withdraw(OrderTicket ticket) throws InterruptedException {
    ticket.requireNotOnHold(decisions);
    return operations.changeTicket(ticket.order(), TicketAction.WITHDRAW_RETURN, ticket.place(), 0);
  }

  /**
   * Gives sellers back the tickets that must not be resold any more. One task and many payments may
   * ask at once.
   */
  synchronized void withdrawUnsellable(EventMetadata event, List<ReturnIndex.Offer> offers)
      throws InterruptedException {
    ResalePolicy.EffectiveSettings current = resalePolicy.currentSettings(event);
    Set<PhoneScans.Ticket> scannedTickets = scans.scannedTickets(event.workspace(), event.key());
    Set<String> disputedOrders = disputes.disputedOrders(event.workspace(), event.group());
    for (ReturnIndex.Offer offer : offers) {
      TicketChange ticket = offer.ticket();
      LoadedOrder seller = orders.find(event, offer.order());
      OrderTicket heldTicket =
          scannedTickets.isEmpty()
              ? null
              : OrderTicket.find(
                  seller, holders, candidate -> candidate.place().equals(ticket.place()));
      boolean used = heldTicket != null && heldTicket.wasScanned(scannedTickets);
      TicketChange returnOffer =
          seller
              .order()
              .annotations()
              .tickets()
              .offerOf(ticket.event(), ticket.object(), ticket.ordinal());
      boolean sellable =
          current.returns()
              && !used
              && !disputedOrders.contains(offer.order())
              && !ExternallyPaidOrders.includes(seller.order());
      if (!sellable && returnOffer != null) {
        CommandDispatcher.tryRun(
            () -> tryEndOffer(seller, returnOffer, used, current.cancelled()),
            Rejection.RETURN_RESERVED,
            Rejection.ORDER_CORRECTED,
            Rejection.ORDER_STEP_NOT_POSSIBLE,
            Rejection.ORDER_ENDED);
      }
    }
  }

  /**
   * Returns whether the offer has ended. A buyer who has begun to pay keeps the place, unless the
   * seller is inside.
   *
   * @param quietly whether the seller is not told, because the event is cancelled
   */
  private boolean tryEndOffer(
      LoadedOrder seller, TicketChange ticket, boolean used, boolean quietly)
      throws InterruptedException {
    if (!ticket.buyerOrder().isEmpty()) {
      LoadedOrder buyer = orders.find(seller.event(), ticket.buyerOrder());
      if (buyer.order().state() == OrderState.OPEN) {
        operations.cancel(buyer, null);
      } else if (!used) {
        return false;
      } else if (OfflinePayment.deferredOf(buyer.order()) == null) {
        operations.voidPayment(buyer, null);
      } else {
        String type =
            buyer.order().lines().stream().anyMatch(ticket::matchesLine) ? ticket.ticketType() : "";
        operations.removePlaces(
            buyer, List.of(new OrderItem(ticket.event(), ticket.object(), 1, type)));
      }
    }
    operations.changeTicket(
        seller,
        quietly ? TicketAction.WITHDRAW_RETURN : TicketAction.EXPIRE_RETURN,
        ticket.place(),
        0);
    return true;
  }
}
