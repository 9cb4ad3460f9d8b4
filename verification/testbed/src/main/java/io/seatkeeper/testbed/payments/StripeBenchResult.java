package io.seatkeeper.testbed.payments;

import java.time.Duration;
import java.util.Locale;

/**
 * The figures of one payment method.
 *
 * @param payingShare of the buyers, who do not abandon their payment
 * @param longestConfirmation the longest time from a payment at the bank until its order showed it
 * @param readsEach reads of a payment at Stripe, per paid order of the whole run
 * @param rejected calls that Stripe rejected as too many, in the whole run
 * @param cpuMillisEach the nodes' processor time for each paid order, without compilation
 * @param wrong orders that were not paid, or not charged exactly once
 */
record StripeBenchResult(
    StripeBench.Method method,
    int limit,
    double payingShare,
    double paidPerSecond,
    Duration longestConfirmation,
    double readsEach,
    int rejected,
    double cpuMillisEach,
    int orders,
    int wrong) {
  static final String HEADING =
      "method     paid/s  of limit  longest wait  reads each  429s  node CPU each   orders  wrong";

  private static final double TARGET = 0.9;

  boolean meetsTarget() {
    return wrong == 0 && paidPerSecond >= TARGET * payingShare * limit;
  }

  String row() {
    return String.format(
        Locale.ROOT,
        "%-9s %7.1f %7.0f %% %11d s %11.2f %5d %11.1f ms %,8d %6d",
        method.name().toLowerCase(Locale.ROOT),
        paidPerSecond,
        100 * paidPerSecond / limit,
        longestConfirmation.toSeconds(),
        readsEach,
        rejected,
        cpuMillisEach,
        orders,
        wrong);
  }
}
