package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.state.OrderView;
import java.util.List;

/** Generates part payments, and the refunds, chargebacks and reversals that providers report. */
record LedgerCommandGenerator(SeededRandom random) {
  /** How often the next command for an order is one of these. */
  static int percentFor(OrderView order) {
    if (order.awaitsPayment()) {
      return order.ledger().deposits().isEmpty() ? 25 : 40;
    }
    return order.wasCaptured() ? 25 : 3;
  }

  Command nextCommand(int event, OrderView order) {
    if (!order.refunds().isEmpty() && random.chance(35)) {
      String refund = random.oneOf(order.refunds()).reference();
      return new RecordRefundFailure(event, order.reference(), refund);
    }
    List<Movement> payments = order.movements().stream().filter(Movement::isPayment).toList();
    if (payments.isEmpty() || random.chance(order.outstanding() > 0 ? 60 : 10)) {
      return new RecordPartPayment(
          event,
          order.reference(),
          random.chance(88) ? "part-" + random.between(1, 9) : random.oneOf(order.payment(), ""),
          amountAround(order.outstanding()),
          random.oneOf(RecordPartPayment.ANY, order.outstanding(), order.outstanding(), 7L));
    }
    String payment = random.onceIn(20) ? "unknown" : random.oneOf(payments).payment();
    String refund = random.oneOf("dashboard-", "dispute/") + random.between(1, 6);
    return new RecordProviderRefund(
        event,
        order.reference(),
        random.onceIn(40) ? "" : refund,
        payment,
        amountAround(random.oneOf(order.leftOf(payment), order.netPaid(), order.refundDue())),
        random.chance(15));
  }

  private long amountAround(long amount) {
    return random.onceIn(30)
        ? random.oneOf(0L, -1L, 1L << 40)
        : Math.max(1, random.oneOf(amount, amount, amount / 2, amount / 3, amount + 100));
  }
}
