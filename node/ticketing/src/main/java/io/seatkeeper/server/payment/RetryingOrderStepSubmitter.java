package io.seatkeeper.server.payment;

import io.seatkeeper.core.outcome.Outcome;

/**
 * Submits an order's steps to the log and retries while it is unavailable. Each step is idempotent.
 */
@FunctionalInterface
interface RetryingOrderStepSubmitter {
  Outcome submit(OrderName order, PaymentOrderAccess.Step step) throws InterruptedException;
}
