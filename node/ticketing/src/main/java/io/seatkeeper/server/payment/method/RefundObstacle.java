package io.seatkeeper.server.payment.method;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;

/** Why staff, and not the provider, must refund a payment. */
public enum RefundObstacle {
  NO_PROVIDER(
      ProblemCode.NO_PAYMENT_PROVIDER,
      "No payment provider is set up here. Return the money where it was taken, and record that as"
          + " a refund."),
  PAID_ELSEWHERE(
      ProblemCode.PAYMENT_ELSEWHERE,
      "The provider has no such payment. Return the money where it was taken, and record that as a"
          + " refund."),
  PAID_OFFLINE(
      ProblemCode.PAYMENT_ELSEWHERE,
      "The organiser collected this payment directly. Return the money the same way, and record"
          + " that as a refund."),
  UNSUPPORTED(
      ProblemCode.PAYMENT_ELSEWHERE,
      "The provider cannot make this partial refund. Return the amount due where it was paid, and"
          + " record that as a refund."),
  PERIOD_ENDED(
      ProblemCode.REFUND_PERIOD_ENDED,
      "The refund period of this payment method has ended. Repay the buyer another way, such as by"
          + " bank transfer, and record that as a refund.");

  private final ProblemCode code;
  private final String advice;

  RefundObstacle(ProblemCode code, String advice) {
    this.code = code;
    this.advice = advice;
  }

  public ProblemCode code() {
    return code;
  }

  public ProblemException toException() {
    return Problem.of(code, advice).toException();
  }
}
