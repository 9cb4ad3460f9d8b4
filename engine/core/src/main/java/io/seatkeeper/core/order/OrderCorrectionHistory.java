package io.seatkeeper.core.order;

import java.util.ArrayList;
import java.util.List;

/**
 * The changes to an order since it was confirmed: returned tickets, amounts retained or refunded as
 * goodwill, and additional payments.
 *
 * @param count how often it was corrected
 * @param firstEvent the first of its events when it was paid, to which its fee belongs
 * @param charged what its own payment took, or is to take, in minor units
 * @param returned lines it gave back, with what was paid for them
 * @param adjustments what it costs besides its lines and its fee
 * @param keptAtEnd what was kept when it gave back the last of its places
 * @param payments further payments, which count for what it costs
 */
public record OrderCorrectionHistory(
    int count,
    int firstEvent,
    long charged,
    List<OrderLine> returned,
    List<Adjustment> adjustments,
    long keptAtEnd,
    List<FurtherPayment> payments) {
  /** Of an order that is as it was paid. */
  public static final OrderCorrectionHistory NONE =
      new OrderCorrectionHistory(0, 0, 0, List.of(), List.of(), 0, List.of());

  public OrderCorrectionHistory {
    returned = List.copyOf(returned);
    adjustments = List.copyOf(adjustments);
    payments = List.copyOf(payments);
  }

  /**
   * What an order costs in an event besides its lines and its fee.
   *
   * @param amount more than 0 for what was kept of places given back; less for what was given back
   *     without places
   */
  public record Adjustment(int event, long amount) {}

  /** A payment besides the order's own, and what it took. */
  public record FurtherPayment(String payment, long amount) {}

  public boolean isNone() {
    return equals(NONE);
  }

  public OrderCorrectionHistory charging(long amount) {
    return new OrderCorrectionHistory(
        count, firstEvent, amount, returned, adjustments, keptAtEnd, payments);
  }

  /** With one more payment. */
  public OrderCorrectionHistory with(FurtherPayment payment) {
    List<FurtherPayment> more = new ArrayList<>(payments);
    more.add(payment);
    return new OrderCorrectionHistory(
        count, firstEvent, charged, returned, adjustments, keptAtEnd, more);
  }

  /** After one more correction, which gave lines back and kept a part of their price. */
  public OrderCorrectionHistory with(List<OrderLine> lines, long kept) {
    List<OrderLine> back = new ArrayList<>(returned);
    back.addAll(lines);
    OrderCorrectionHistory more =
        new OrderCorrectionHistory(
            count + 1, firstEvent, charged, back, adjustments, keptAtEnd, payments);
    long left = kept;
    for (OrderLine line : lines) {
      long ofLine = Math.min(left, line.amount());
      more = more.with(line.event(), ofLine);
      left -= ofLine;
    }
    return more;
  }

  /** With another amount in what an event's part costs. */
  public OrderCorrectionHistory with(int event, long amount) {
    if (amount == 0) {
      return this;
    }
    List<Adjustment> more = new ArrayList<>(adjustments);
    more.add(new Adjustment(event, amount));
    return new OrderCorrectionHistory(
        count, firstEvent, charged, returned, more, keptAtEnd, payments);
  }

  /** After the correction that gave the last places back. */
  public OrderCorrectionHistory atEnd(long kept) {
    return new OrderCorrectionHistory(
        count + 1, firstEvent, charged, returned, adjustments, kept, payments);
  }

  /** All that was given back without places. */
  public long allowance() {
    return adjustments.stream().mapToLong(each -> Math.max(0, -each.amount())).sum();
  }

  /** What all adjustments come to. */
  public long adjusted() {
    return adjustments.stream().mapToLong(Adjustment::amount).sum();
  }

  /** What the adjustments in an event come to. */
  public long adjustedIn(int event) {
    return adjustments.stream()
        .filter(each -> each.event() == event)
        .mapToLong(Adjustment::amount)
        .sum();
  }

  /** What was kept in an event of places that were given back while it had others. */
  public long keptIn(int event) {
    return adjustments.stream()
        .filter(each -> each.event() == event && each.amount() > 0)
        .mapToLong(Adjustment::amount)
        .sum();
  }
}
