package io.seatkeeper.server.ticketing.receipt;

import io.seatkeeper.core.order.OrderLine;
import org.jspecify.annotations.Nullable;

/**
 * A part of an order's total with a single tax rate. Returned items have a negative quantity.
 *
 * @param line the tickets that it is for; null for what is of the whole order
 * @param feeOf the tickets whose fee it is; null for all else
 * @param each what its buyer pays for one, in minor units
 */
public record TaxedPriceComponent(
    Kind kind,
    @Nullable OrderLine line,
    @Nullable OrderLine feeOf,
    TaxRate rate,
    long each,
    int quantity) {
  /** What is no fee of certain tickets. */
  public TaxedPriceComponent(
      Kind kind, @Nullable OrderLine line, TaxRate rate, long each, int quantity) {
    this(kind, line, null, rate, each, quantity);
  }

  /** What is paid for. */
  public enum Kind {
    TICKET,
    FEE,
    /** What the organiser keeps for places that were given back. */
    KEPT,
    /** What the order costs less besides. */
    ALLOWANCE
  }

  public long amount() {
    return each * quantity;
  }

  /** The same given back. */
  TaxedPriceComponent back() {
    return new TaxedPriceComponent(kind, line, feeOf, rate, each, -quantity);
  }
}
