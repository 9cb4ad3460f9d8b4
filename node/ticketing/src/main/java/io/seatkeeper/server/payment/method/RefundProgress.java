package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.state.OrderView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the provider has done, and can do, about an order's refunds. Amounts are in minor units.
 *
 * @param order with the refunds that the provider has completed
 * @param obstacle null if the provider can make the order's next refund
 * @param underWay the part of the refund due that is pending; null if the provider did not respond
 * @param automaticPayments those of the order's payments that the provider can refund
 */
public record RefundProgress(
    OrderView order,
    @Nullable RefundObstacle obstacle,
    @Nullable Long underWay,
    List<String> automaticPayments) {}
