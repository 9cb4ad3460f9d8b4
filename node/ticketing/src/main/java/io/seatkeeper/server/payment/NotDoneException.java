package io.seatkeeper.server.payment;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;

/** A provider did not do what it was asked, and says why: no money moves because of it. */
public final class NotDoneException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ProblemCode code;
  private final String why;

  private NotDoneException(ProblemCode code, String why) {
    super(why);
    this.code = code;
    this.why = why;
  }

  /** So little of an order's time is left that a payment would hardly be finished. */
  public static NotDoneException tooLate() {
    return new NotDoneException(
        ProblemCode.ORDER_ENDS_SOON,
        "The order ends in a few seconds, too soon for a payment. The card was not charged: order"
            + " again.");
  }

  /** The provider refuses the shop's keys or prices: whoever pays, and whichever card. */
  public static NotDoneException refused() {
    return new NotDoneException(
        ProblemCode.PROVIDER_REFUSES,
        "The payment provider refuses what this shop asks of it. This request moved no money. Tell"
            + " the shop: its nodes' logs say what is to be corrected.");
  }

  /** The buyer's bank takes the money back itself. */
  public static NotDoneException disputed() {
    return new NotDoneException(
        ProblemCode.PAYMENT_DISPUTED,
        "The buyer's bank is taking this payment back, so that it cannot be refunded. Answer the"
            + " bank first; the list of disputes says until when.");
  }

  /** What whoever asked is told. */
  ProblemException refusal() {
    return Problem.of(code, why).thrown();
  }
}
