package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends an order once while its buyer approves the payment, so that nobody loses their seats
 * while on the bank's page.
 */
final class PaymentApprovalOrderExtender {
  /** The longest time that an approval on a phone takes. */
  static final long MAX_MILLIS = 300_000;

  /** The time for logging in to a bank or wallet, and paying there. */
  private static final long REDIRECT_MILLIS = 900_000;

  private static final Logger LOG = LoggerFactory.getLogger(PaymentApprovalOrderExtender.class);

  private PaymentApprovalOrderExtender() {}

  static void extendIfNeeded(
      PaymentOrderAccess orders, OrderName name, OrderContext context, Standing standing)
      throws InterruptedException {
    if (isNeeded(context, standing)) {
      extend(orders, name, context, extensionMillis(context));
    }
  }

  /** Moves an order's deadline to the given time from now. On failure, the old deadline stays. */
  static void extend(PaymentOrderAccess orders, OrderName name, OrderContext context, long millis)
      throws InterruptedException {
    long payBy = context.order().payByLogMillis() - context.remainingMillis() + millis;
    try {
      Outcome outcome =
          orders.submit(name, (event, reference) -> new ProlongOrder(event, reference, payBy));
      if (outcome instanceof Rejected rejection) {
        LOG.debug("Could not extend order {}: {}", name, rejection);
      }
    } catch (ProblemException e) {
      LOG.debug("Could not extend order {}: {}", name, e.getMessage());
    }
  }

  private static long extensionMillis(OrderContext context) {
    return Math.min(isRedirected(context) ? REDIRECT_MILLIS : MAX_MILLIS, context.maxHoldMillis());
  }

  private static boolean isRedirected(OrderContext context) {
    return !context.order().annotations().attempt().isNone();
  }

  /** Whether the buyer is approving the payment, elsewhere or with little time left. */
  private static boolean isNeeded(OrderContext context, Standing standing) {
    return standing instanceof AwaitsBuyer
        && context.order().state() == OrderState.OPEN
        && !context.order().annotations().prolonged()
        && context.remainingMillis() > 0
        && context.remainingMillis() <= extensionMillis(context) / (isRedirected(context) ? 1 : 2);
  }
}
