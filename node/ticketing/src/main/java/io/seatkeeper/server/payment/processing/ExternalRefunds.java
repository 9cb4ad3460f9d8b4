package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.Step;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records money that went back to a buyer at the provider, by a refund or a lost dispute. It
 * settles what is due, and the rest lowers the order's total, so that it is never refunded again.
 * An order whose last money goes this way is cancelled.
 *
 * <p>This takes several commands. Each follows from the order alone, so any node can continue when
 * the provider reports the same money again.
 */
final class ExternalRefunds {
  private static final Logger LOG = LoggerFactory.getLogger(ExternalRefunds.class);

  /** An order that spans several events is reduced in each. */
  private static final int MAX_STEPS = 100;

  private final PaymentOrderAccess orders;

  ExternalRefunds(PaymentOrderAccess orders) {
    this.orders = orders;
  }

  /** The cause of an external refund, which decides when its order may be cancelled. */
  private enum Kind {
    /**
     * Once it is recorded, it looks like goodwill, after which staff want the tickets to stay
     * valid. The order is therefore cancelled first.
     */
    REFUND,
    /**
     * An order that was cancelled first would promise its buyer a refund. It is cancelled last,
     * because a chargeback can be recognised afterwards.
     */
    CHARGEBACK,
    /** An earlier release told the organiser that the tickets stay valid, and so they do. */
    LEGACY_CHARGEBACK
  }

  private record Money(Kind kind, String reference, String payment, long amount) {}

  /** Records a completed refund. Returns the rejection that prevented it, or null. */
  @Nullable Rejected recordRefund(OrderName name, String refund, String payment, long amount)
      throws InterruptedException {
    return record(name, new Money(Kind.REFUND, refund, payment, amount));
  }

  /**
   * Records a lost dispute.
   *
   * @param legacy whether an earlier release stored the loss
   */
  void recordLoss(OrderName name, Dispute dispute, boolean legacy) throws InterruptedException {
    Kind kind = legacy ? Kind.LEGACY_CHARGEBACK : Kind.CHARGEBACK;
    String reference = Chargebacks.referenceOf(dispute.id());
    Rejected rejection =
        record(name, new Money(kind, reference, dispute.payment(), dispute.amount()));
    if (rejection != null) {
      LOG.warn(
          "Could not record on order {} that dispute {} was lost: {}",
          name,
          dispute.id(),
          rejection);
    }
  }

  /** Makes the money of a dispute that was lost at first due again, if it bought no tickets. */
  void recordWin(OrderName name, Dispute dispute) throws InterruptedException {
    String reference = Chargebacks.referenceOf(dispute.id());
    OrderView order = findUnlessPending(name);
    if (order == null || recordsOf(order, reference).isEmpty()) {
      return;
    }
    if (order.isPaid() && !isDuplicate(order, dispute.payment())) {
      // No command raises the total again, so the buyer would be owed the price of valid tickets.
      LOG.warn(
          "Dispute {} was won after it was lost, but order {} still counts it as a refund; if you"
              + " cancel the order, refund that amount at the provider",
          dispute.id(),
          name);
    } else if (orders.submit(name, (event, id) -> new RecordRefundFailure(event, id, reference))
        instanceof Rejected rejection) {
      LOG.warn(
          "Could not record on order {} that dispute {} was won: {}",
          name,
          dispute.id(),
          rejection);
    }
  }

  /** A change would keep a later sale from being applied after a restore. */
  private @Nullable OrderView findUnlessPending(OrderName name) {
    OrderContext context = orders.findLatest(name);
    return context == null || orders.hasPendingSale(context.order()) ? null : context.order();
  }

  private @Nullable Rejected record(OrderName name, Money money) throws InterruptedException {
    boolean unplanned = money.kind == Kind.CHARGEBACK;
    OrderView order = findUnlessPending(name);
    for (int steps = 0; order != null && steps < MAX_STEPS; steps++) {
      if (!isRecordable(order, money)) {
        return null;
      }
      unplanned |= money.kind == Kind.REFUND && excess(order, money) > 0;
      Step step =
          unplanned && mustCancelNow(order, money) ? CancelOrder::new : nextStep(order, money);
      if (step == null) {
        warnOfRetainedFee(name, order, money);
        return null;
      }
      Outcome outcome = orders.submit(name, step);
      OrderView latest = findUnlessPending(name);
      // Another node may be recording the same money, or staff may be changing the order.
      if (outcome instanceof Rejected rejection && Objects.equals(latest, order)) {
        return rejection;
      }
      order = latest;
    }
    return null;
  }

  /** The engine does not correct an order that has ended. */
  private static void warnOfRetainedFee(OrderName name, OrderView order, Money money) {
    if (!order.isPaid() && order.retained() > 0 && unrecorded(order, money) > 0) {
      LOG.warn(
          "{} returned a fee that the cancelled order {} still shows as retained; correct it in"
              + " your accounts",
          money.reference,
          name);
    }
  }

  /**
   * A duplicate payment that was refunded at once is unknown to its order. A report of money that
   * has come back since is out of date.
   */
  private static boolean isRecordable(OrderView order, Money money) {
    return (payments(order).contains(money.payment) || isDuplicate(order, money.payment))
        && !order.annotations().failedRefunds().contains(money.reference);
  }

  private static boolean mustCancelNow(OrderView order, Money money) {
    if (!order.isPaid() || isDuplicate(order, money.payment)) {
      return false;
    }
    long left = payments(order).stream().mapToLong(payment -> leftOf(order, payment)).sum();
    if (left == 0) {
      // Staff may have given the rest back as goodwill since.
      return order.refunds().reversed().stream()
          .filter(refund -> !isDuplicate(order, refund.payment()))
          .limit(1)
          .anyMatch(refund -> refund.refund().equals(money.reference));
    }
    // A cancelled order keeps its retained fees, whose refund could then not be recorded.
    boolean retains =
        order.events().stream().anyMatch(event -> order.corrections().retainedIn(event) > 0);
    return money.kind == Kind.REFUND && !retains && unrecorded(order, money) >= left;
  }

  private static @Nullable Step nextStep(OrderView order, Money money) {
    long excess = excess(order, money);
    if (excess > 0 && order.isPaid() && !isDuplicate(order, money.payment)) {
      for (int event : order.events()) {
        long amount = Math.min(excess + order.owed(), order.amountIn(event));
        if (amount > 0) {
          int corrections = order.corrections().count();
          return (_, reference) ->
              new CorrectOrder(event, reference, corrections, List.of(), List.of(), 0, amount);
        }
      }
    }
    long unrecorded = unrecorded(order, money);
    List<String> duePayments = duePayments(order, money);
    if (unrecorded <= 0 || duePayments.isEmpty()) {
      return null;
    }
    String target =
        duePayments.contains(money.payment) && order.refundDueOf(money.payment) >= unrecorded
            ? money.payment
            : duePayments.getFirst();
    long amount = Math.min(unrecorded, order.refundDueOf(target));
    return (event, reference) ->
        new RecordRefund(event, reference, money.reference, target, amount);
  }

  /** The part of the money that is neither recorded nor due. */
  private static long excess(OrderView order, Money money) {
    return unrecorded(order, money)
        - duePayments(order, money).stream().mapToLong(order::refundDueOf).sum();
  }

  /**
   * The engine takes one record of a refund for each payment, and refunds earlier payments first.
   * The rest can therefore follow only after a record that used up its payment.
   */
  private static long unrecorded(OrderView order, Money money) {
    List<Refund> records = recordsOf(order, money.reference);
    return records.stream().anyMatch(refund -> leftOf(order, refund.payment()) > 0)
        ? 0
        : money.amount - records.stream().mapToLong(Refund::amount).sum();
  }

  private static List<Refund> recordsOf(OrderView order, String reference) {
    return order.refunds().stream().filter(refund -> refund.refund().equals(reference)).toList();
  }

  /** A duplicate payment is settled by itself; all others share the order's balance. */
  private static List<String> duePayments(OrderView order, Money money) {
    List<String> related =
        isDuplicate(order, money.payment) ? List.of(money.payment) : payments(order);
    return related.stream().filter(payment -> order.refundDueOf(payment) > 0).toList();
  }

  /** The captured payments that count towards an order's total, earliest first. */
  static List<String> payments(OrderView order) {
    return Stream.concat(
            order.wasCaptured() ? Stream.of(order.payment()) : Stream.empty(),
            order.corrections().payments().stream().map(FurtherPayment::payment))
        .toList();
  }

  private static boolean isDuplicate(OrderView order, String payment) {
    return order.ledger().secondPayments().contains(payment);
  }

  private static long leftOf(OrderView order, String payment) {
    long amount =
        payment.equals(order.payment()) ? order.charged() : order.extraPaymentAmount(payment);
    return amount - order.ledger().refundedOf(payment);
  }
}
