package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.payment.method.OrderPayment;

/**
 * Decides the next step from an order's state and its payment's status. Buyers' payments, late
 * provider notifications and the reconciler all use this one table.
 */
final class NextPaymentStep {
  private NextPaymentStep() {}

  /** One step, by the log or by the provider. */
  enum Step {
    /** Both sides agree, or there is nothing to be done yet. */
    NOTHING,
    /** The log books the places. */
    CONFIRM,
    /** The log books the places of an expired order, if they are still free. */
    CONFIRM_LATE,
    /** The log ends the order; its places stay with the token. */
    FAIL,
    /** The log frees the places of a confirmed order. */
    VOID,
    /** The log records the capture. */
    RECORD_PAYMENT,
    /** The log records the refund. */
    RECORD_REFUND,
    /** The provider captures the payment. */
    CAPTURE,
    /** The provider voids the authorisation. */
    GIVE_UP,
    /** The provider refunds a payment that arrived after its order had ended. */
    REFUND_LATE,
    /** The provider refunds a duplicate payment: the order already has another. */
    REFUND
  }

  /** The next step for an order that is not free. */
  static Step decide(OrderView order, Standing standing) {
    String attempt = order.annotations().attempt().payment();
    boolean late =
        order.state() == OrderState.EXPIRED
            && OrderPayment.methodOf(order) != null
            && (standing.equals(new Authorised(attempt)) || standing.equals(new Taken(attempt)));
    return late ? Step.CONFIRM_LATE : decideWithoutLateBooking(order, standing);
  }

  /** The next step once {@link Step#CONFIRM_LATE} has been rejected. */
  static Step decideWithoutLateBooking(OrderView order, Standing standing) {
    return switch (standing) {
      case Unknown _, Pending _ -> Step.NOTHING;
      case AwaitsBuyer _ -> whenAwaitingBuyer(order);
      case Declined _ -> whenDeclined(order);
      case Authorised authorised ->
          whenAuthorised(order, isOwnPayment(order, authorised.payment()));
      case Taken taken -> whenCaptured(order, taken.payment());
      case GivenUp over -> whenVoided(order, isOwnPayment(order, over.payment()));
      case Returned back -> whenRefunded(order, back.refund(), isOwnPayment(order, back.payment()));
    };
  }

  private static boolean isOwnPayment(OrderView order, String payment) {
    return order.payment().isEmpty() || order.payment().equals(payment);
  }

  private static Step whenAwaitingBuyer(OrderView order) {
    return switch (order.state()) {
      case OPEN -> Step.NOTHING;
      case CONFIRMED, CAPTURED, FAILED, EXPIRED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED ->
          Step.GIVE_UP;
    };
  }

  private static Step whenDeclined(OrderView order) {
    return switch (order.state()) {
      case OPEN -> Step.FAIL;
      // A confirmed one has another payment: its own was reserved, and would be given up.
      case CONFIRMED, CAPTURED, FAILED, EXPIRED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED ->
          Step.NOTHING;
    };
  }

  private static Step whenAuthorised(OrderView order, boolean own) {
    return switch (order.state()) {
      case OPEN -> Step.CONFIRM;
      case CONFIRMED -> own ? Step.CAPTURE : Step.GIVE_UP;
      case CAPTURED, REFUND_DUE, REFUNDED -> own ? Step.NOTHING : Step.GIVE_UP;
      case FAILED, EXPIRED, CANCELLED, VOIDED -> Step.GIVE_UP;
    };
  }

  private static Step whenCaptured(OrderView order, String payment) {
    boolean own = isOwnPayment(order, payment);
    if (order.ledger().duplicatePayments().contains(payment)) {
      // A person returns it.
      return Step.NOTHING;
    }
    // After a failed refund, or one that staff have begun, the rest is theirs.
    if (own
        && OrderPayment.isLate(order)
        && order.refunded() == 0
        && order.ledger().reversals().isEmpty()) {
      return Step.REFUND_LATE;
    }
    return switch (order.state()) {
      case OPEN -> Step.CONFIRM;
      case CONFIRMED, FAILED, EXPIRED, CANCELLED, VOIDED -> own ? Step.RECORD_PAYMENT : Step.REFUND;
      case CAPTURED, REFUND_DUE, REFUNDED -> own ? Step.NOTHING : Step.REFUND;
    };
  }

  private static Step whenVoided(OrderView order, boolean own) {
    return switch (order.state()) {
      case OPEN -> Step.FAIL;
      case CONFIRMED -> own ? Step.VOID : Step.NOTHING;
      case CAPTURED, FAILED, EXPIRED, CANCELLED, VOIDED, REFUND_DUE, REFUNDED -> Step.NOTHING;
    };
  }

  private static Step whenRefunded(OrderView order, String refund, boolean own) {
    return switch (order.state()) {
      case OPEN -> Step.FAIL;
      case CONFIRMED -> own ? Step.VOID : Step.NOTHING;
      // It may be one that came back: that money is due.
      case REFUND_DUE ->
          own && !order.ledger().reversals().contains(refund) ? Step.RECORD_REFUND : Step.NOTHING;
      case CAPTURED, FAILED, EXPIRED, CANCELLED, VOIDED, REFUNDED -> Step.NOTHING;
    };
  }
}
