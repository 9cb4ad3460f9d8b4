package io.seatkeeper.core.pricing;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.OrderLine;
import java.util.List;

/** An order's price, and the amount that its code saves. */
public record Quote(
    String currency, List<OrderLine> lines, long orderFee, long total, long discount) {
  public static final Quote NOTHING = new Quote("", List.of(), 0, 0, 0);

  /**
   * Whether lines are of exactly these items; an item without a ticket type matches any.
   *
   * @param split whether such an item may have been split over several tiers
   */
  public static boolean matchesItems(List<OrderLine> lines, List<OrderItem> items, boolean split) {
    int at = 0;
    for (OrderItem item : items) {
      int shortfall = item.quantity();
      do {
        if (at == lines.size() || !matches(lines.get(at), item)) {
          return false;
        }
        shortfall -= lines.get(at++).quantity();
      } while (shortfall > 0 && split && item.ticketType().isEmpty());
      if (shortfall != 0) {
        return false;
      }
    }
    return at == lines.size();
  }

  private static boolean matches(OrderLine line, OrderItem item) {
    return line.event() == item.event()
        && line.object() == item.object()
        && (item.ticketType().isEmpty() || item.ticketType().equals(line.ticketType()));
  }
}
