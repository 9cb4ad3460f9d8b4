package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.method.OfflinePayment;
import org.jspecify.annotations.Nullable;

/**
 * The log's side of a payment: reads orders and submits their steps, on whichever shard holds their
 * event.
 */
public interface PaymentOrderAccess {
  /**
   * An order as this node sees it, with the data that its payment depends on.
   *
   * @param remainingMillis the time until it expires; 0 unless it is open
   * @param maxHoldMillis the longest hold that its event allows, from any moment
   */
  record OrderContext(OrderView order, Mode mode, long remainingMillis, long maxHoldMillis) {
    /** The order's payment, as its provider is told about it. */
    public Charge toCharge(OrderName name) {
      return new Charge(
          name,
          mode,
          order.idempotencyId(),
          order.currency(),
          order.charged(),
          OfflinePayment.of(order) == null ? order.payment() : "",
          remainingMillis);
    }
  }

  /** Builds a step's command for the order's event. */
  @FunctionalInterface
  interface Step {
    OrderCommand toCommand(int event, String reference);

    /** The step's key in the idempotency cache; null for none. */
    default @Nullable RequestKey key() {
      return null;
    }
  }

  /** A step that tells later retries of a request that it has already taken effect. */
  record KeyedStep(Step step, @Nullable RequestKey key) implements Step {
    @Override
    public OrderCommand toCommand(int event, String reference) {
      return step.toCommand(event, reference);
    }
  }

  /** Submits a step, and retries while the log is unavailable. */
  @FunctionalInterface
  interface RetryingSubmitter {
    Outcome submit(OrderName order, Step step) throws InterruptedException;
  }

  /** The order; null if it does not exist or was deleted. */
  @Nullable OrderContext find(OrderName order);

  /**
   * Like {@link #find}, but reflects every change that was acknowledged to anyone before this call.
   */
  @Nullable OrderContext findLatest(OrderName order);

  /**
   * Whether nothing may happen to an order automatically: after a restore, it may be known to have
   * a later state.
   */
  default boolean isOnHold(OrderName order) {
    return false;
  }

  /** Whether a change would keep the order's later state from being applied after a restore. */
  default boolean hasPendingSale(OrderView order) {
    return false;
  }

  /**
   * Submits a step; a rejection is returned, not thrown. Once this returns, reads of the order
   * reflect the step.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if the log does not respond
   */
  Outcome submit(OrderName order, Step step) throws InterruptedException;

  /**
   * Checks that the order's shard has switched to feature version 34.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it has not
   */
  default void requireLedger(OrderName name) {}

  /** Whether another cell answers for an order. A provider reports those of all cells. */
  default boolean isInAnotherCell(OrderName name) {
    return false;
  }

  /** Whether the rules outside the engine let an expired order have its places after all. */
  default boolean allowsLateBooking(OrderName name) {
    return true;
  }

  /** Whether the order's shard has the feature version that extends an order more than once. */
  default boolean allowsRepeatedExtensions(OrderName name) {
    return true;
  }

  /** How many orders may use an order's promo code; 0 for any number. */
  default int promoCodeLimit(OrderName name) {
    return 0;
  }
}
