package io.seatkeeper.core.command;

import java.util.List;

/**
 * A promo code that discounts an order's tickets, by a percentage each or by an amount.
 *
 * @param code its name in the event, 1 to 64 characters; empty for {@link #NONE}
 * @param mostOrders the maximum number of orders that use it at a time; 0 for no limit
 * @param percent off a ticket's price, 0 to 100
 * @param amount off each ticket, in minor units; 0 when it takes percent
 * @param ticketTypes the keys of those that it is for; empty for all
 */
public record OrderCode(
    String code, int mostOrders, int percent, long amount, List<String> ticketTypes) {
  public static final OrderCode NONE = new OrderCode("", 0, 0, 0, List.of());

  /**
   * For guests and for tickets paid elsewhere, which are outside the price tiers. No organiser's
   * code has so short a name.
   */
  public static final OrderCode COMPLIMENTARY = new OrderCode("-", 0, 100, 0, List.of());

  public OrderCode {
    ticketTypes = List.copyOf(ticketTypes);
  }

  public boolean isNone() {
    return equals(NONE);
  }

  /** Returns the discounted price in minor units, rounded down. */
  public long discountedPrice(long price, String ticketType) {
    if (!ticketTypes.isEmpty() && !ticketTypes.contains(ticketType)) {
      return price;
    }
    return Math.max(0, price * (100 - percent) / 100 - amount);
  }
}
