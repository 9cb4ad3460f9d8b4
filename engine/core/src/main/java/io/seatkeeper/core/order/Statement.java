package io.seatkeeper.core.order;

import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * What a sale or a correction charged and credited: the lines, amounts and time of its receipt.
 *
 * @param adjustment the change of the order's total apart from these lines, in minor units. Of a
 *     sale, it is the order fee; of a correction, the amount retained less the allowance
 */
public record Statement(
    long wallMillis, List<OrderLine> returned, List<OrderLine> added, long adjustment) {
  public Statement {
    returned = List.copyOf(returned);
    added = List.copyOf(added);
  }

  /** The statement that changes an order's total by an amount. */
  public static Statement of(
      long wallMillis, List<OrderLine> returned, List<OrderLine> added, long amount) {
    return new Statement(
        wallMillis, returned, added, amount - OrderLine.sum(added) + OrderLine.sum(returned));
  }

  /** The change of the order's total, in minor units. */
  public long amount() {
    return OrderLine.sum(added) - OrderLine.sum(returned) + adjustment;
  }

  Statement withEvents(IntUnaryOperator numbers) {
    return new Statement(
        wallMillis, withEvents(returned, numbers), withEvents(added, numbers), adjustment);
  }

  private static List<OrderLine> withEvents(List<OrderLine> lines, IntUnaryOperator numbers) {
    return lines.stream().map(line -> line.withEvent(numbers.applyAsInt(line.event()))).toList();
  }
}
