package io.seatkeeper.server.accounting.taxes;

import io.seatkeeper.core.order.OrderLine;
import org.jspecify.annotations.Nullable;

/**
 * A part of an order's total with a single tax rate. Returned items have a negative quantity.
 *
 * @param line the tickets that it is for; null if it applies to the whole order
 * @param feeOf the tickets whose fee it is; otherwise null
 * @param unitPrice the gross unit price, in minor units
 */
public record TaxedPriceComponent(
    Kind kind,
    @Nullable OrderLine line,
    @Nullable OrderLine feeOf,
    TaxRate rate,
    long unitPrice,
    int quantity) {
  public TaxedPriceComponent(
      Kind kind, @Nullable OrderLine line, TaxRate rate, long unitPrice, int quantity) {
    this(kind, line, null, rate, unitPrice, quantity);
  }

  public enum Kind {
    TICKET,
    FEE,
    /** An amount that the organiser retains for returned seats. */
    KEPT,
    /** Any other reduction of the order's total. */
    ALLOWANCE
  }

  /** The tickets whose price or fee it is; null if it applies to the whole order. */
  public @Nullable OrderLine tickets() {
    return line == null ? feeOf : line;
  }

  public long amount() {
    return unitPrice * quantity;
  }

  public TaxedPriceComponent negate() {
    return new TaxedPriceComponent(kind, line, feeOf, rate, unitPrice, -quantity);
  }
}
