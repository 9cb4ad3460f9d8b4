package io.seatkeeper.core.ledger;

import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Waiver;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records money that has gone back to a buyer at the provider, whether it was due or not. It
 * settles what is due, and the organiser gives up the rest, so that it is never refunded again.
 */
record ProviderRefundRecords(int featureVersion, Stamp stamp) {
  /**
   * The refund's share of each payment. It is recorded whole on the named payment if the order may
   * be overdrawn. Otherwise, what that has not left is taken from the order's others.
   *
   * @return empty if the order does not have the payment, or can record none of the amount
   */
  List<Movement> sharesOf(RecordProviderRefund command, OrderView order) {
    List<String> payments = order.payments().stream().map(Movement::payment).toList();
    if (VersionedFeature.OVERDRAFTS.isEnabledAt(featureVersion)
        && payments.contains(command.payment())
        && order.wasCaptured()
        && !command.keepsTickets()) {
      return List.of(Movement.refund(command.refund(), command.payment(), command.amount(), stamp));
    }
    List<String> sources =
        payments.contains(command.payment())
            ? Stream.concat(Stream.of(command.payment()), payments.stream()).distinct().toList()
            : List.of(command.payment());
    List<Movement> shares = new ArrayList<>();
    long rest = command.amount();
    for (String payment : sources) {
      long share = Math.min(rest, order.leftOf(payment));
      if (share > 0) {
        shares.add(Movement.refund(command.refund(), payment, share, stamp));
        rest -= share;
      }
    }
    return shares;
  }

  /** The order afterwards. It ends if it loses its last money, and that was not all due. */
  OrderView add(RecordProviderRefund command, OrderView order) {
    List<Movement> shares = sharesOf(command, order);
    long now = stamp.wallMillis();
    if (order.ledger().duplicatePayments().contains(command.payment())) {
      return RefundRecords.add(order, shares.getFirst(), now);
    }
    long amount = shares.stream().mapToLong(Movement::amount).sum();
    boolean ends =
        order.isPaid()
            && !command.keepsTickets()
            && amount > order.surplus()
            && amount >= order.netPaid();
    OrderView next = ends ? order.withState(OrderState.REFUND_DUE, now) : order;
    long lost = Math.min(amount, order.netPaid());
    long excess = next.wasCaptured() ? Math.max(0, lost - next.surplus()) : 0;
    Waiver waiver = next.isPaid() ? new Waiver(excess, 0) : new Waiver(0, excess);
    OrderLedger ledger = next.ledger();
    for (Movement share : shares) {
      ledger = ledger.with(share.equals(shares.getLast()) ? share.withWaiver(waiver) : share);
    }
    next = next.withLedger(ledger, now);
    return waiver.price() > 0
        ? PriceWaivers.grant(next.withIssued(order.issued()), waiver.price())
        : RefundRecords.endIfSettled(PaymentRecords.countDeposits(next), command.refund());
  }
}
