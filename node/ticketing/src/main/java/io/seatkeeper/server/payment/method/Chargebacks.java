package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.state.OrderView;
import java.util.List;

/** Tells lost disputes from the refunds among which an order records them. */
public final class Chargebacks {
  private static final String PREFIX = "dispute/";

  private Chargebacks() {}

  /** The reference of the refund that stands for a lost dispute. */
  public static String referenceOf(String dispute) {
    return PREFIX + dispute;
  }

  public static boolean isChargeback(String refund) {
    return refund.startsWith(PREFIX);
  }

  /** The amount of an order that banks have charged back, in minor units. */
  public static long amountOf(OrderView order) {
    return order.refunds().stream()
        .filter(refund -> isChargeback(refund.refund()))
        .mapToLong(Refund::amount)
        .sum();
  }

  /**
   * An order's failed refunds, without the chargebacks that a late win has undone. Those say
   * nothing against refunding to the same card.
   */
  public static List<String> failedRefundsOf(OrderView order) {
    return order.annotations().failedRefunds().stream()
        .filter(refund -> !isChargeback(refund))
        .toList();
  }
}
