package io.seatkeeper.server.orders.routes;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.PaymentLine;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.payment.processing.PaymentQueuePosition;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells buyers their position in the payment queue. */
public final class PaymentQueueStatus {
  private static final long MAX_PAUSE_SECONDS = 10;

  private final PaymentProcessor payments;

  public PaymentQueueStatus(PaymentProcessor payments) {
    this.payments = payments;
  }

  /** Returns null if the wait is negligible. */
  public @Nullable PaymentLine positionOf(String event, String order) {
    PaymentQueuePosition position = payments.queuePosition(new OrderName(event, order));
    return position == null
        ? null
        : new PaymentLine(
            position.payments(),
            Math.ceilDiv(position.waitMillis(), TimeUnit.SECONDS.toMillis(1)),
            position.inTime());
  }

  Order withPosition(String event, Order order) {
    return order.state() == OrderState.OPEN
        ? order.withQueuePosition(positionOf(event, order.order()))
        : order;
  }

  /** Returns the polling interval, which shrinks towards the head of the queue. */
  public static long retryAfterSeconds(@Nullable PaymentLine position) {
    return position == null ? 1 : Math.clamp(position.waitSeconds() / 3, 1, MAX_PAUSE_SECONDS);
  }
}
