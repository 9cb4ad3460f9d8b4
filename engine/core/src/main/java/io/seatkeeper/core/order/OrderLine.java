package io.seatkeeper.core.order;

import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import java.util.List;

/**
 * Tickets of an order that have the same price.
 *
 * @param object the venue index
 * @param quantity tickets: people in an area, otherwise 1
 * @param ticketType the ticket type's key; empty in a free event
 * @param price of one ticket when the order was opened, in minor units
 * @param fee the booking fee for one ticket, in minor units
 * @param typeName the ticket type's name when the ticket was ordered; empty before feature version
 *     20, and in a free event
 */
public record OrderLine(
    int event, int object, int quantity, String ticketType, long price, long fee, String typeName) {
  public OrderLine(int event, int object, int quantity, String ticketType, long price, long fee) {
    this(event, object, quantity, ticketType, price, fee, "");
  }

  public OrderLine withQuantity(int tickets) {
    return new OrderLine(event, object, tickets, ticketType, price, fee, typeName);
  }

  public OrderLine withEvent(int otherEvent) {
    return new OrderLine(otherEvent, object, quantity, ticketType, price, fee, typeName);
  }

  /** Whether an item names these tickets. One without a ticket type names any. */
  public boolean matches(OrderItem item) {
    return event == item.event()
        && object == item.object()
        && (item.ticketType().isEmpty() || item.ticketType().equals(ticketType));
  }

  /** Equal for the lines of one object in one event. */
  public long objectKey() {
    return ((long) event << Integer.SIZE) | object;
  }

  public static long sum(List<OrderLine> lines) {
    return lines.stream().mapToLong(OrderLine::amount).sum();
  }

  /** Adds the tickets to some lines, as part of the last one if that has equal tickets. */
  public void appendTo(List<OrderLine> lines) {
    int before =
        !lines.isEmpty() && lines.getLast().withQuantity(quantity).equals(this)
            ? lines.removeLast().quantity
            : 0;
    lines.add(withQuantity(before + quantity));
  }

  public long amount() {
    return quantity * (price + fee);
  }

  /** The same tickets without a price. */
  public OrderLine withoutPrice() {
    return new OrderLine(event, object, quantity, ticketType, 0, 0, typeName);
  }

  /** The ticket type's name as it was sold, or else its current name, or else its key. */
  public String typeNameIn(Prices current) {
    if (!typeName.isEmpty()) {
      return typeName;
    }
    TicketType type = current.ticketType(ticketType);
    return type == null ? ticketType : type.name();
  }
}
