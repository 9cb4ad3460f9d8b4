package io.seatkeeper.server.payment;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import org.jspecify.annotations.Nullable;

/** A provider declined to perform a request, for a stated reason. The request moved no money. */
public final class NotDoneException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ProblemCode code;
  private final String reason;
  private final @Nullable String pointer;

  private NotDoneException(ProblemCode code, String reason) {
    this(code, reason, null);
  }

  private NotDoneException(ProblemCode code, String reason, @Nullable String pointer) {
    super(reason);
    this.pointer = pointer;
    this.code = code;
    this.reason = reason;
  }

  /** The order has too little time left for a payment to be likely to finish. */
  public static NotDoneException tooLate() {
    return new NotDoneException(
        ProblemCode.ORDER_ENDS_SOON,
        "The order expires in a few seconds, too soon for a payment. The card was not charged:"
            + " order again.");
  }

  /** The provider rejects the shop's keys or prices, regardless of buyer and card. */
  public static NotDoneException refused() {
    return new NotDoneException(
        ProblemCode.PROVIDER_REFUSES,
        "The payment provider rejects this shop's requests. This request moved no money. Tell the"
            + " shop: its nodes' logs say what to correct.");
  }

  /** The buyer's form offers a method beside cards that the shop cannot take any more. */
  public static NotDoneException methodUnavailable() {
    return new NotDoneException(
        ProblemCode.VALUE_INVALID,
        "A payment method is not available for this order, and nothing was charged. Read the"
            + " event's payment-ways, and show the form again.",
        "/card/methods");
  }

  /** The provider does not know the token that stands for the card. */
  public static NotDoneException unknownToken() {
    return new NotDoneException(
        ProblemCode.PROVIDER_REFUSES,
        "The payment provider does not know this card token, so the card was not charged. If the"
            + " token came from the order's page, tell the shop: its publishable key and its secret"
            + " key belong to different accounts.");
  }

  /** The buyer's bank is reclaiming the money in a dispute. */
  public static NotDoneException disputed() {
    return new NotDoneException(
        ProblemCode.PAYMENT_DISPUTED,
        "The buyer's bank is disputing this payment, so it cannot be refunded. Respond to the"
            + " dispute first; the list of disputes shows the deadline.");
  }

  /**
   * The provider rejects a refund.
   *
   * @param reason the provider's error code and its reference for the request
   */
  public static NotDoneException refundRejected(String reason) {
    return new NotDoneException(
        ProblemCode.REFUND_REJECTED,
        "The provider rejected the refund ("
            + reason
            + "). Check the payment and your balance in its dashboard, and retry once the cause is"
            + " gone. If the payment cannot be refunded, repay the buyer another way, and record"
            + " that as a refund.");
  }

  /** The error response for the caller. */
  public ProblemException toProblem() {
    Problem problem = Problem.of(code, reason);
    return (pointer == null ? problem : problem.withPointer(pointer)).toException();
  }
}
