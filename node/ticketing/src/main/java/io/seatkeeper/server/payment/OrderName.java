package io.seatkeeper.server.payment;

/**
 * Identifies an order's payment.
 *
 * @param event the key of an event in which the order has items
 * @param reference unique in the event's placement group
 * @param difference empty for the order's main payment; otherwise identifies a payment of a changed
 *     order's price difference. A name must be passed back exactly as it was received
 */
public record OrderName(String event, String reference, String difference) {
  /** The name of an order's main payment. */
  public OrderName(String event, String reference) {
    this(event, reference, "");
  }

  /**
   * The name of one of the order's price difference payments; of its main payment for an empty
   * string.
   */
  public OrderName withDifference(String newDifference) {
    return new OrderName(event, reference, newDifference);
  }

  @Override
  public String toString() {
    return reference + " of " + event + (difference.isEmpty() ? "" : ", difference " + difference);
  }
}
