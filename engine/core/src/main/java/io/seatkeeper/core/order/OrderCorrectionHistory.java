package io.seatkeeper.core.order;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The changes to an order since it was confirmed: returned tickets, and amounts retained or
 * refunded as goodwill. An order with several payments has one too, because its own is not its
 * total.
 *
 * @param count the number of corrections
 * @param firstEvent the first of its events when it was paid, to which its fee belongs
 * @param charged the amount of its own payment, captured or not, in minor units
 * @param returned returned lines, at the prices paid
 * @param retainedAtEnd the amount retained when its last places were returned
 */
public record OrderCorrectionHistory(
    int count,
    int firstEvent,
    long charged,
    List<OrderLine> returned,
    List<Adjustment> adjustments,
    long retainedAtEnd) {
  public static final OrderCorrectionHistory NONE =
      new OrderCorrectionHistory(0, 0, 0, List.of(), List.of(), 0);

  public OrderCorrectionHistory {
    returned = List.copyOf(returned);
    adjustments = List.copyOf(adjustments);
  }

  /**
   * A part of an order's total in one event, other than its lines and its fee.
   *
   * @param amount positive if retained from returned places; negative for a goodwill refund
   */
  public record Adjustment(int event, long amount) {}

  public boolean isNone() {
    // Orders ask this very often, and the numbers nearly always decide it.
    return count == 0 && charged == 0 && equals(NONE);
  }

  public OrderCorrectionHistory withCharge(long amount) {
    return new OrderCorrectionHistory(
        count, firstEvent, amount, returned, adjustments, retainedAtEnd);
  }

  /** Adds a correction that returned lines and retained part of their price. */
  public OrderCorrectionHistory withCorrection(List<OrderLine> lines, long keptAmount) {
    List<OrderLine> returnedLines = new ArrayList<>(returned);
    returnedLines.addAll(lines);
    OrderCorrectionHistory history =
        new OrderCorrectionHistory(
            count + 1, firstEvent, charged, returnedLines, adjustments, retainedAtEnd);
    long left = keptAmount;
    for (OrderLine line : lines) {
      long ofLine = Math.min(left, line.amount());
      history = history.withCorrection(line.event(), ofLine);
      left -= ofLine;
    }
    return history;
  }

  public OrderCorrectionHistory withCorrection(int event, long amount) {
    if (amount == 0) {
      return this;
    }
    List<Adjustment> newAdjustments = new ArrayList<>(adjustments);
    newAdjustments.add(new Adjustment(event, amount));
    return new OrderCorrectionHistory(
        count, firstEvent, charged, returned, newAdjustments, retainedAtEnd);
  }

  /** Adds the correction that returned the last places. */
  public OrderCorrectionHistory withFinalReturn(long keptAmount) {
    return new OrderCorrectionHistory(
        count + 1, firstEvent, charged, returned, adjustments, keptAmount);
  }

  /** Takes back goodwill in some events, the latest first. */
  public OrderCorrectionHistory withoutGoodwill(long amount, IntPredicate events) {
    List<Adjustment> left = new ArrayList<>();
    long rest = amount;
    for (Adjustment adjustment : adjustments.reversed()) {
      long share = events.test(adjustment.event()) ? Math.clamp(-adjustment.amount(), 0, rest) : 0;
      rest -= share;
      if (adjustment.amount() + share != 0) {
        left.addFirst(new Adjustment(adjustment.event(), adjustment.amount() + share));
      }
    }
    return new OrderCorrectionHistory(count, firstEvent, charged, returned, left, retainedAtEnd);
  }

  /** The sum of goodwill refunds. */
  public long goodwillTotal() {
    return adjustments.stream().mapToLong(adjustment -> Math.max(0, -adjustment.amount())).sum();
  }

  public long adjustmentTotal() {
    return adjustments.stream().mapToLong(Adjustment::amount).sum();
  }

  public long adjustmentIn(int event) {
    long sum = 0;
    for (Adjustment adjustment : adjustments) {
      sum += adjustment.event() == event ? adjustment.amount() : 0;
    }
    return sum;
  }

  /** The amount retained in an event from returns that left the order other places. */
  public long retainedIn(int event) {
    long sum = 0;
    for (Adjustment adjustment : adjustments) {
      sum += adjustment.event() == event ? Math.max(0, adjustment.amount()) : 0;
    }
    return sum;
  }
}
