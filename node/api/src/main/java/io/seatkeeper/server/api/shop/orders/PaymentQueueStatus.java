package io.seatkeeper.server.api.shop.orders;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Order;
import io.seatkeeper.server.api.shop.orders.OrderBodies.PaymentLine;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProcessor;
import io.seatkeeper.server.payment.PaymentQueuePosition;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells buyers their position in the payment queue. */
public final class PaymentQueueStatus {
  private static final long MAX_PAUSE_SECONDS = 10;

  private static final String OPEN = OrderMapper.state(OrderState.OPEN);

  private final PaymentProcessor payments;

  public PaymentQueueStatus(PaymentProcessor payments) {
    this.payments = payments;
  }

  /** The line before an order's payment; null when there is none worth speaking of. */
  public @Nullable PaymentLine before(String event, String order) {
    PaymentQueuePosition line = payments.ahead(new OrderName(event, order));
    return line == null
        ? null
        : new PaymentLine(
            line.payments(),
            Math.ceilDiv(line.waitMillis(), TimeUnit.SECONDS.toMillis(1)),
            line.inTime());
  }

  /** An order as one of its events shows it, with the line before its payment. */
  Order shown(String event, Order order) {
    return order.state().equals(OPEN) ? order.behind(before(event, order.order())) : order;
  }

  /** When whoever stands in a line should ask again: seldom at its end, often near its head. */
  public static long pauseSeconds(@Nullable PaymentLine line) {
    return line == null ? 1 : Math.clamp(line.waitSeconds() / 3, 1, MAX_PAUSE_SECONDS);
  }
}
