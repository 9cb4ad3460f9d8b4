package io.seatkeeper.server.tickets;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;

/** Decides which orders have tickets: those whose seats are booked and whose payment is settled. */
public final class TicketEligibility {
  private TicketEligibility() {}

  /** Whether an order's places have tickets that let people in. */
  public static boolean hasTickets(OrderView order) {
    return order.hasTickets();
  }

  /** Whether an order may still get tickets, once its money has come. */
  public static boolean awaitsPayment(OrderView order) {
    return order.state() == OrderState.OPEN
        || (order.state() == OrderState.CONFIRMED && !order.isFree());
  }
}
