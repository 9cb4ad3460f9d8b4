package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import org.jspecify.annotations.Nullable;

/**
 * How the money of a movement travelled, which its reference says.
 *
 * @param name as in {@link PaymentMethodName}; empty for a retained fee
 * @param till the till that counts it; null for none
 */
public record MovementMethod(String name, @Nullable String till) {
  /** A refund has its payment's method, unless a till has made it. */
  public static MovementMethod of(OrderView order, Movement movement) {
    MovementMethod atTill = atTill(movement.reference());
    if (atTill != null) {
      return atTill;
    }
    if (movement.payment().isEmpty()) {
      return new MovementMethod("", null);
    }
    // No till has counted this refund, so it must not appear among the tills' money.
    return new MovementMethod(
        atTill(movement.payment()) == null
            ? PaymentMethodName.of(order, movement.payment())
            : PaymentMethodName.SHOP,
        null);
  }

  /** Parses the reference of a payment or refund; null if it names no till. */
  public static @Nullable MovementMethod atTill(String reference) {
    String[] parts = reference.split("/", 3);
    Way way = parts.length == 3 ? Way.fromApiName(parts[0]) : null;
    return way == null || way.isDeferred() ? null : new MovementMethod(way.apiName(), parts[1]);
  }
}
