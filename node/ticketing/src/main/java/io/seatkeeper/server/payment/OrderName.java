package io.seatkeeper.server.payment;

/**
 * Which order's payment is meant.
 *
 * @param event the key of an event that the order has something of
 * @param reference unique in the event's placement group
 * @param difference empty for the order's own payment; otherwise which payment of what a changed
 *     order costs more. Whoever is given a name gives it back as it is
 */
public record OrderName(String event, String reference, String difference) {
  /** An order's own payment. */
  public OrderName(String event, String reference) {
    this(event, reference, "");
  }

  /** One of the payments of what the order costs more; its own for an empty text. */
  public OrderName withDifference(String which) {
    return new OrderName(event, reference, which);
  }

  @Override
  public String toString() {
    return reference + " of " + event + (difference.isEmpty() ? "" : ", difference " + difference);
  }
}
