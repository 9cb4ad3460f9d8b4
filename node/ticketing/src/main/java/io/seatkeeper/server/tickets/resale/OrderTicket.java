package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.tickets.HeldTicket;
import io.seatkeeper.server.tickets.TicketHolders;
import io.seatkeeper.server.tickets.checkin.PhoneScans;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A valid ticket, with its order as it was read. */
record OrderTicket(LoadedOrder order, HeldTicket held) {

  /** The first matching ticket; null if there is none, or the order has no valid tickets. */
  static @Nullable OrderTicket find(
      LoadedOrder order, TicketHolders holders, Predicate<HeldTicket> filter) {
    Shard home = order.event().shard();
    return !order.order().hasTickets()
        ? null
        : holders.ticketsOf(home, order.order()).stream()
            .filter(filter)
            .findFirst()
            .map(ticket -> new OrderTicket(order, ticket))
            .orElse(null);
  }

  TicketPlace place() {
    return held.place();
  }

  boolean wasScanned(Set<PhoneScans.Ticket> scans) {
    return PhoneScans.includes(scans, order.order().reference(), held);
  }

  /** Applying the order's pending later sale would undo a change of the ticket. */
  void requireNotOnHold(PendingDecisions decisions) {
    if (decisions.isOnHold(order.order())) {
      throw Problem.of(
              ProblemCode.RESALE_NOT_OFFERED,
              "This order is being reconciled after a restore. Try again later, or ask the"
                  + " organiser.")
          .toException();
    }
  }

  /** Rejects a ticket that was scanned, or whose payment is disputed. */
  void requireUnusedAndUndisputed(ScanStore scans, DisputeStore disputes) {
    EventMetadata event = order.event();
    if (wasScanned(scans.scannedTickets(event.workspace(), event.key()))) {
      throw Problem.of(
              ProblemCode.TICKET_USED,
              "This ticket has been scanned, so it cannot be returned or transferred.")
          .toException();
    }
    if (disputes
        .disputedOrders(event.workspace(), event.group())
        .contains(order.order().reference())) {
      throw Problem.of(
              ProblemCode.PAYMENT_DISPUTED,
              "The payment for this ticket is disputed, so it cannot be returned or transferred.")
          .toException();
    }
  }
}
