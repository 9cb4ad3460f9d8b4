package io.seatkeeper.core.order;

/**
 * Tickets of an order that have the same price.
 *
 * @param object the venue index
 * @param quantity tickets: people in an area, otherwise 1
 * @param ticketType the ticket type's key; empty in a free event
 * @param price of one ticket when the order was opened, in minor units
 * @param fee the booking fee for one ticket, in minor units
 */
public record OrderLine(
    int event, int object, int quantity, String ticketType, long price, long fee) {
  /** So many of its tickets. */
  public OrderLine of(int tickets) {
    return new OrderLine(event, object, tickets, ticketType, price, fee);
  }

  /** What the line costs. */
  public long amount() {
    return quantity * (price + fee);
  }

  /** The same tickets without a price. */
  public OrderLine unpaid() {
    return new OrderLine(event, object, quantity, ticketType, 0, 0);
  }
}
