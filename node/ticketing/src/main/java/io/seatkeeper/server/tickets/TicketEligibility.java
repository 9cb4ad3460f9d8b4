package io.seatkeeper.server.tickets;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;

/** Decides which orders without tickets may still get them. */
public final class TicketEligibility {
  private TicketEligibility() {}

  /** Whether an order may still get tickets, once its money has come. */
  public static boolean awaitsPayment(OrderView order) {
    return order.state() == OrderState.OPEN
        || (order.state() == OrderState.CONFIRMED && !order.isFree());
  }
}
